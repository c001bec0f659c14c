//! The oracle that predicts the sentences with which the simulator describes events. It reconstructs every promise and
//! vote of a run from the messages, and computes the expected sentences from them. This file covers acceptors, chosen
//! values, crashes and timeouts. A `Mutation` breaks a rule of Paxos or replaces it with a safe variant.

use std::collections::{BTreeMap, BTreeSet};

use paxos_playground::base::{Ballot, ProcessId, Value, Vote};
use paxos_playground::protocol::single::{AcceptorStep, Message, Mutation, Mutations};
use paxos_playground::protocol::{AnyStep, single};
use paxos_playground::simulation::{Envelope, Event, Fact, Millis, Names, PrepareTo, Setup};

use super::learners::Heard;
use super::proposers::Attempt;

/// The kinds of sentences that are compared. The tests require each kind to occur.
pub const KINDS: &[&str] = &[
    "promised",
    "already",
    "promised-again",
    "prepare-refused",
    "voted",
    "voted-again",
    "accept-refused",
    "not-promised",
    "has-voted",
    "chosen",
    "chosen-again",
    "two-chosen",
    "started",
    "promise-counted",
    "own",
    "adopted",
    "insisted",
    "misled",
    "promise-ignored",
    "vote-counted",
    "vote-quorum",
    "vote-ignored",
    "nack-possible",
    "nack-too-few",
    "nack-ignored",
    "counted",
    "counted-in-any",
    "learned",
    "learned-across",
    "confirmed",
    "contradicted",
    "unneeded",
    "crashed",
    "restarted",
    "timed-out",
    "backs-off",
];

/// The kind and text of an expected sentence, or `None` if the event is not compared.
type Expected = Option<(&'static str, String)>;

/// An acceptor's stored state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Stored {
    pub promised: Option<Ballot>,
    pub vote: Option<Vote>,
}

/// The state of a run, reconstructed from its messages.
pub struct Record {
    pub mutations: Mutations,
    pub prepare_to: PrepareTo,
    pub acceptors: Vec<ProcessId>,
    pub phase1: usize,
    pub phase2: usize,
    pub stored: BTreeMap<ProcessId, Stored>,
    /// Each process's stored state before and after its last crash.
    storage: BTreeMap<ProcessId, (Stored, Stored)>,
    /// Every vote that was ever cast.
    pub cast: BTreeSet<(Ballot, Value, ProcessId)>,
    pub chosen: Vec<Vote>,
    /// The ballot and value of every `Accept` sent.
    pub sent: Vec<Vote>,
    pub proposed_values: BTreeSet<Value>,
    /// The state of each proposer.
    pub attempts: BTreeMap<ProcessId, Attempt>,
    /// The state of each learner.
    pub heard: BTreeMap<ProcessId, Heard>,
    /// The message delivered last, which the next step handles.
    arrived: Option<Envelope>,
    /// The time at which each proposer that is backing off will retry.
    retries: BTreeMap<ProcessId, Millis>,
    /// The names of the invariants that have failed.
    pub failed: BTreeSet<&'static str>,
}

impl Record {
    pub fn new(setup: &Setup) -> Self {
        let with = |wanted: fn(&paxos_playground::simulation::Roles) -> bool| {
            let all = setup.ids().filter(move |&id| wanted(&setup.spec(id).roles));
            all.collect::<Vec<ProcessId>>()
        };
        let acceptors = with(|roles| roles.acceptor);
        let proposers = with(|roles| roles.proposer);
        let majority = acceptors.len() / 2 + 1;
        let shared = setup.mutations.has(Mutation::SharedBallots);
        let attempts = proposers.iter().map(|&id| {
            let ballot_owner = if shared { proposers[0] } else { id };
            (id, Attempt::of(ballot_owner))
        });
        Self {
            mutations: setup.mutations,
            prepare_to: setup.prepare_to,
            phase1: setup.phase1.map_or(majority, usize::from),
            phase2: setup.phase2.map_or(majority, usize::from),
            stored: acceptors
                .iter()
                .map(|&id| (id, Stored::default()))
                .collect(),
            acceptors,
            storage: BTreeMap::new(),
            cast: BTreeSet::new(),
            chosen: Vec::new(),
            sent: Vec::new(),
            proposed_values: BTreeSet::new(),
            attempts: attempts.collect(),
            heard: with(|roles| roles.learner)
                .into_iter()
                .map(|id| (id, Heard::default()))
                .collect(),
            arrived: None,
            retries: BTreeMap::new(),
            failed: BTreeSet::new(),
        }
    }

    /// Records an event, and returns the kind and text of its expected sentence, if the oracle predicts one. `next` is
    /// what happened in the following event.
    pub fn observe(&mut self, event: &Event, next: Option<&Fact>, names: &Names) -> Expected {
        match &event.fact {
            Fact::Delivered(envelope) => {
                self.arrived = Some(envelope.clone());
                None
            }
            Fact::Sent(envelope) => {
                if let Some(attempt) = self.attempts.get_mut(&envelope.from) {
                    attempt.sends(envelope);
                }
                None
            }
            Fact::Step {
                process,
                step: AnyStep::Single(single::Step::Acceptor(step)),
            } => self.acceptor(*process, step, next, names),
            Fact::Step {
                process,
                step: AnyStep::Single(single::Step::Proposer(step)),
            } => {
                let arrived = self.arrived.as_ref();
                let arrived = arrived.map(|envelope| (envelope.from, paxos_message(envelope)));
                self.proposer(*process, step, arrived, next, names)
            }
            Fact::Step {
                process,
                step: AnyStep::Single(single::Step::Learner(_)),
            } => {
                let envelope = self
                    .arrived
                    .as_ref()
                    .expect("a message was delivered before this step");
                let (from, message) = (envelope.from, paxos_message(envelope));
                let Message::Accepted { ballot, value } = message else {
                    panic!("a learner hears {message:?}");
                };
                self.learner(*process, from, Vote { ballot, value }, next, names)
            }
            Fact::Chosen { vote, .. } => Some(self.choice(*vote, names)),
            Fact::Crashed { process, lost, .. } => {
                let sentence = self.crash(*process, lost.promise, lost.vote, names);
                Some(("crashed", sentence))
            }
            Fact::Restarted { process, .. } => Some(("restarted", self.restart(*process, names))),
            Fact::TimedOut {
                process, by_hand, ..
            } => self.timed_out(*process, *by_hand, event, names),
            Fact::BacksOff { process, until, .. } => {
                let left = self.attempts[process].unfinished();
                let ballot =
                    names.ballot_text(left.expect("the proposer has an unfinished ballot"));
                self.retries.insert(*process, *until);
                let who = names.name(*process);
                Some((
                    "backs-off",
                    format!(
                        "{who} no longer expects a quorum for ballot {ballot}: without one, it \
                         tries a higher ballot at {until} ms"
                    ),
                ))
            }
            _ => None,
        }
    }

    fn timed_out(
        &mut self,
        process: ProcessId,
        is_manual: bool,
        event: &Event,
        names: &Names,
    ) -> Expected {
        let left = self.attempts[&process].unfinished();
        let ballot = names.ballot_text(left.expect("the proposer has an unfinished ballot"));
        let who = names.name(process);
        let due = self.retries.remove(&process);
        assert!(
            is_manual || due.is_none_or(|due| due == event.at),
            "{event:?}"
        );
        let sentence = match is_manual {
            true => format!("{who} stops waiting for ballot {ballot} and tries a higher one"),
            false => format!("Ballot {ballot} times out: {who} tries a higher one"),
        };
        Some(("timed-out", sentence))
    }

    /// Cancels the proposer's pending retry.
    pub fn cancel_retry(&mut self, process: ProcessId) {
        self.retries.remove(&process);
    }

    fn acceptor(
        &mut self,
        process: ProcessId,
        step: &AcceptorStep,
        next: Option<&Fact>,
        names: &Names,
    ) -> Expected {
        let arrived = self.arrived.as_ref();
        let message = paxos_message(arrived.expect("a message was delivered before this step"));
        let ballot = message.ballot();
        match message {
            Message::Prepare { .. } => self.on_prepare(process, ballot, names),
            Message::Accept { value, .. } => {
                self.on_accept(process, Vote { ballot, value }, next, names)
            }
            _ => panic!("{step:?} for {message:?}"),
        }
    }

    fn on_prepare(&mut self, process: ProcessId, ballot: Ballot, names: &Names) -> Expected {
        let who = names.name(process);
        let (mutations, stored) = (self.mutations, self.stored[&process]);
        let text_of = |ballot: Ballot| names.ballot_text(ballot);
        let has = self.has_or_remembers();
        let again = match stored.promised {
            Some(same) if same == ballot => mutations
                .has(Mutation::AnswersEqualPrepare)
                .then(|| ", which it has already promised".to_owned()),
            Some(higher) if higher > ballot => mutations
                .has(Mutation::AnswersAnyPrepare)
                .then(|| format!(", and keeps its promise for {}", text_of(higher))),
            _ => None,
        };
        if let Some(why) = again {
            let report = self.report(stored, names);
            let sentence = format!(
                "{who} answers the Prepare for {}{why}{report}",
                text_of(ballot)
            );
            return Some(("promised-again", sentence));
        }
        if stored.promised == Some(ballot) {
            let sentence = format!(
                "{who} does nothing: it has already promised {}",
                text_of(ballot)
            );
            return Some(("already", sentence));
        }
        if let Some(higher) = stored.promised.filter(|promised| *promised > ballot) {
            let (low, high) = (text_of(ballot), text_of(higher));
            let sentence = format!("{who} refuses Prepare({low}): it has promised {high}");
            return Some(("prepare-refused", sentence));
        }
        let reason = match stored.promised {
            None => format!(": it {has} no earlier promise"),
            Some(lower) => format!(": higher than {}", text_of(lower)),
        };
        let report = self.report(stored, names);
        self.stored.get_mut(&process).unwrap().promised = Some(ballot);
        let sentence = format!("{who} promises {}{reason}{report}", text_of(ballot));
        Some(("promised", sentence))
    }

    fn on_accept(
        &mut self,
        process: ProcessId,
        vote: Vote,
        next: Option<&Fact>,
        names: &Names,
    ) -> Expected {
        let who = names.name(process);
        let (mutations, stored) = (self.mutations, self.stored[&process]);
        let text_of = |ballot: Ballot| names.ballot_text(ballot);
        let has = self.has_or_remembers();
        let ballot = vote.ballot;
        let ignores = mutations.has(Mutation::AcceptIgnoresPromise);
        if let Some(higher) = stored
            .promised
            .filter(|promised| *promised > ballot && !ignores)
        {
            let (low, high) = (text_of(ballot), text_of(higher));
            let sentence = format!("{who} refuses to vote in ballot {low}: it has promised {high}");
            return Some(("accept-refused", sentence));
        }
        if let Some((kind, why)) = self.reason_not_to_vote(stored, vote, names) {
            let low = text_of(ballot);
            return Some((kind, format!("{who} does not vote in ballot {low}{why}")));
        }
        let keeps_highest = mutations.has(Mutation::KeepsHighestVote);
        let keeps = keeps_highest || mutations.has(Mutation::AcceptKeepsPromise);
        let higher = stored.vote.filter(|known| known.ballot > ballot);
        let now = Stored {
            promised: if keeps { stored.promised } else { Some(ballot) },
            vote: higher.filter(|_| keeps_highest).or(Some(vote)),
        };
        self.stored.insert(process, now);
        if now == stored && stored.vote == Some(vote) {
            let sentence = format!("{who} repeats its vote for {}", vote_text(vote, names));
            return Some(("voted-again", sentence));
        }
        let reason = match stored.promised {
            None => format!(": it {has} no promise"),
            Some(same) if same == ballot => format!(": it {has} no higher promise"),
            Some(lower) if lower < ballot => {
                format!(": higher than {}, its last promise", text_of(lower))
            }
            Some(higher) => {
                let high = text_of(higher);
                format!(" although it has promised {high} (broken rule)")
            }
        };
        self.votes(process, vote, next);
        let remark = match now.vote == Some(vote) {
            true if now.promised < Some(ballot) => ". The vote does not raise its promise".into(),
            true => String::new(),
            false => format!(
                ". It keeps its vote for {}",
                vote_text(now.vote.expect("the acceptor has a higher vote"), names)
            ),
        };
        Some((
            "voted",
            format!("{who} votes for {}{reason}{remark}", vote_text(vote, names)),
        ))
    }

    /// Returns the verb that sentences use for an acceptor's promise: "has", or "remembers" if promises can be
    /// forgotten.
    fn has_or_remembers(&self) -> &'static str {
        if self.mutations.amnesia().promise {
            "remembers"
        } else {
            "has"
        }
    }

    /// Returns the part of a promise's sentence that describes the reported vote.
    fn report(&self, stored: Stored, names: &Names) -> String {
        let Some(vote) = stored.vote else {
            return String::new();
        };
        if self.mutations.has(Mutation::PromiseHidesVote) {
            return ". It does not report its vote (broken rule)".into();
        }
        let promised = stored.promised.filter(|promised| {
            self.mutations.has(Mutation::PromiseAsVoteBallot) && *promised != vote.ballot
        });
        match promised {
            None => format!(". It reports its vote for {}", vote_text(vote, names)),
            Some(ballot) => format!(
                ". It reports a vote for {}, which it cast in {} (broken rule)",
                vote_text(Vote { ballot, ..vote }, names),
                names.ballot_text(vote.ballot)
            ),
        }
    }

    /// Returns the sentence kind and the reason, if a changed rule keeps the acceptor from voting.
    fn reason_not_to_vote(
        &self,
        stored: Stored,
        vote: Vote,
        names: &Names,
    ) -> Option<(&'static str, String)> {
        let has = |mutation| self.mutations.has(mutation);
        let strict = has(Mutation::StrictAccept) && !has(Mutation::AcceptIgnoresPromise);
        if strict && stored.promised != Some(vote.ballot) {
            return Some(("not-promised", ", which it has not promised".into()));
        }
        let known = stored.vote.filter(|known| *known != vote)?;
        let once = has(Mutation::FirstVoteOnly);
        let one = has(Mutation::OneVotePerBallot) && known.ballot == vote.ballot;
        let why = || format!(": it has voted for {}", vote_text(known, names));
        (once || one).then(|| ("has-voted", why()))
    }

    /// Records a vote, and asserts that the next event reports a chosen value exactly if this vote completes a quorum.
    fn votes(&mut self, process: ProcessId, vote: Vote, next: Option<&Fact>) {
        let new = self.cast.insert((vote.ballot, vote.value, process));
        let complete = new && self.voters(vote).len() == self.phase2;
        let reported =
            matches!(next, Some(Fact::Chosen { vote: reported, .. }) if *reported == vote);
        assert_eq!(complete, reported, "{vote:?} and then {next:?}");
    }

    /// Returns the acceptors that voted for this value in this ballot.
    pub fn voters(&self, vote: Vote) -> Vec<ProcessId> {
        let is_this_vote = |&&(ballot, value, _): &&(Ballot, Value, ProcessId)| {
            (ballot, value) == (vote.ballot, vote.value)
        };
        self.cast
            .iter()
            .filter(is_this_vote)
            .map(|&(.., who)| who)
            .collect()
    }

    /// Records that a vote is chosen, and returns the kind and text of the expected sentence.
    fn choice(&mut self, vote: Vote, names: &Names) -> (&'static str, String) {
        let conflicting = self.chosen.iter().find(|old| old.value != vote.value);
        let again = self.chosen.iter().any(|old| old.value == vote.value);
        let value = quoted(vote.value, names);
        let (kind, begin) = match conflicting {
            Some(other) => {
                let other = quoted(other.value, names);
                let begin = format!("Two values are chosen! {other} earlier, and now {value}: ");
                ("two-chosen", begin)
            }
            None if again => {
                let begin = format!("{value} is chosen again, as it must be: ");
                ("chosen-again", begin)
            }
            None => ("chosen", format!("{value} is chosen: ")),
        };
        self.chosen.push(vote);
        let voters = self.voters(vote);
        let (have, total) = (voters.len(), self.acceptors.len());
        let (who, ballot) = (list(&voters, names), names.ballot_text(vote.ballot));
        (
            kind,
            format!("{begin}{who}, {have} of {total}, voted in ballot {ballot}"),
        )
    }

    /// Records a crash and returns its sentence. `promise` and `vote` say which stored state is lost.
    fn crash(&mut self, who: ProcessId, promise: bool, vote: bool, names: &Names) -> String {
        let forgets = self.mutations.has(Mutation::ForgetfulProposer);
        let proposes = self.attempts.contains_key(&who);
        if let Some(attempt) = self.attempts.get_mut(&who) {
            attempt.forget();
            if forgets {
                attempt.last_round = 0;
            }
        }
        if let Some(heard) = self.heard.get_mut(&who) {
            *heard = Heard::default();
        }
        self.cancel_retry(who);
        let before = self.stored.get(&who).copied().unwrap_or_default();
        let mut after = before;
        if vote {
            after.vote = None;
        }
        if promise {
            after.promised = after.vote.map(|vote| vote.ballot);
        }
        if let Some(stored) = self.stored.get_mut(&who) {
            *stored = after;
        }
        self.storage.insert(who, (before, after));
        let name = names.name(who);
        if !promise && !vote && forgets && proposes {
            return format!("{name} crashes and forgets which ballots it has used (broken rule)");
        }
        if !promise && !vote {
            return format!("{name} crashes: only its stored state survives");
        }
        if has_lost_state(before, after) {
            return format!(
                "{name} crashes and loses {}",
                lost_state_text(before, after, names)
            );
        }
        let nothing_lost = match promise {
            _ if before == Stored::default() => "Its storage is lost, but it was empty",
            true => "Its stored promise is lost, but its vote implies it",
            false => "It had no stored vote to lose",
        };
        format!("{name} crashes. {nothing_lost}")
    }

    fn restart(&self, who: ProcessId, names: &Names) -> String {
        let (before, after) = self.storage[&who];
        let name = names.name(who);
        let forgets = !self.mutations.amnesia().is_none() && self.acceptors.contains(&who);
        if forgets && before == Stored::default() {
            return format!("{name} restarts. It had no promise or vote to forget");
        }
        if !has_lost_state(before, after) {
            return format!("{name} restarts from its stored state");
        }
        format!(
            "{name} restarts without {}",
            lost_state_text(before, after, names)
        )
    }
}

/// Returns whether a crash lost any information. A lost promise that the remaining vote implies does not count.
fn has_lost_state(before: Stored, after: Stored) -> bool {
    before.promised > after.promised || before.vote != after.vote
}

/// Describes what a crash has lost and what remains.
fn lost_state_text(before: Stored, after: Stored, names: &Names) -> String {
    let mut lost = Vec::new();
    if before.promised > after.promised {
        let ballot = before
            .promised
            .expect("lost state existed before the crash");
        lost.push(format!("its promise for {}", names.ballot_text(ballot)));
    }
    if before.vote != after.vote {
        let vote = before.vote.expect("lost state existed before the crash");
        lost.push(format!("its vote for {}", vote_text(vote, names)));
    }
    let left = match (after.vote, after.promised) {
        (Some(vote), _) => format!("its vote for {} remains", vote_text(vote, names)),
        (None, Some(ballot)) => format!("its promise for {} remains", names.ballot_text(ballot)),
        (None, None) => "nothing remains".into(),
    };
    format!("{}; {left}", lost.join(" and "))
}

pub fn quoted(value: Value, names: &Names) -> String {
    format!("“{}”", names.value_text(value))
}

/// Formats a vote, for example as `“Hello” in ballot 1.P`.
pub fn vote_text(vote: Vote, names: &Names) -> String {
    let ballot = names.ballot_text(vote.ballot);
    format!("{} in ballot {ballot}", quoted(vote.value, names))
}

/// Formats names as in "A, B and C".
pub fn list(who: &[ProcessId], names: &Names) -> String {
    let all: Vec<_> = who.iter().map(|&id| names.name(id).to_string()).collect();
    match all.split_last() {
        Some((last, [])) => last.clone(),
        Some((last, rest)) => format!("{} and {last}", rest.join(", ")),
        None => String::new(),
    }
}

/// Returns the envelope's message. All runs here use single-decree Paxos.
fn paxos_message(envelope: &Envelope) -> Message {
    *envelope.message.single().expect("a message of Paxos")
}
