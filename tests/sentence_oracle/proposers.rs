//! The proposer's part of the oracle that predicts the sentences describing events: tracks each proposer's current
//! ballot, and computes the sentence for each of its steps. A sentence's kind is a label that shows which cases the
//! tests have covered, and `next` is always what happened in the following event.

use paxos_playground::base::{Ballot, ProcessId, Value, Vote};
use paxos_playground::protocol::single::{Invariant, Message, Mutation, Mutations, ProposerStep};
use paxos_playground::simulation::{Envelope, Fact, Names, PrepareTo};

use super::record::{Record, list, quoted, vote_text};

/// The kind and text of an expected sentence, or `None` if the event is not compared.
type Expected = Option<(&'static str, String)>;

/// A proposer's state in its current ballot, reconstructed from the messages that it sent and received.
#[derive(Clone, Debug)]
pub struct Attempt {
    /// The process id that this proposer puts in its ballots: its own, or the first proposer's with the broken rule
    /// `SharedBallots`.
    pub ballot_owner: ProcessId,
    /// The highest round that the proposer remembers using.
    pub last_round: u32,
    pub ballot: Option<Ballot>,
    own_value: Option<Value>,
    /// The recipients of this ballot's `Prepare`.
    prepared: Vec<ProcessId>,
    /// The promises counted so far: the acceptor, the ballot that it promised, and the vote that it reported.
    promises: Vec<(ProcessId, Ballot, Option<Vote>)>,
    /// The value sent in `Accept`, or `None` during phase 1.
    pub value: Option<Value>,
    votes: Vec<ProcessId>,
    /// Whether the proposer has a quorum of votes.
    done: bool,
    refusals: Vec<ProcessId>,
}

impl Attempt {
    pub fn of(ballot_owner: ProcessId) -> Self {
        Self {
            ballot_owner,
            last_round: 0,
            ballot: None,
            own_value: None,
            prepared: Vec::new(),
            promises: Vec::new(),
            value: None,
            votes: Vec::new(),
            done: false,
            refusals: Vec::new(),
        }
    }

    /// Resets everything but the ballot owner and the last round, as a crash does.
    pub fn forget(&mut self) {
        let last_round = self.last_round;
        *self = Self::of(self.ballot_owner);
        self.last_round = last_round;
    }

    pub fn unfinished(&self) -> Option<Ballot> {
        self.ballot.filter(|_| !self.done)
    }

    /// Records the recipient if the message is a `Prepare` of the current ballot.
    pub fn sends(&mut self, envelope: &Envelope) {
        if let Some(&Message::Prepare { ballot }) = envelope.message.single()
            && Some(ballot) == self.ballot
        {
            self.prepared.push(envelope.to);
        }
    }

    /// Returns the highest reported vote, and the vote that the proposer adopts under `mutations`.
    fn reported_votes(&self, mutations: Mutations) -> (Option<Vote>, Option<Vote>) {
        let reports = self.promises.iter().filter_map(|(.., vote)| *vote);
        // Among votes of the same ballot, take the one reported first.
        let ballots = || reports.clone().map(|vote| vote.ballot);
        let first_in = |ballot: Option<Ballot>| {
            let mut reports = reports.clone();
            reports.find(|vote| Some(vote.ballot) == ballot)
        };
        let highest = first_in(ballots().max());
        let taken = if mutations.has(Mutation::AnyVote) {
            reports.clone().next_back()
        } else if mutations.has(Mutation::LowestVote) {
            first_in(ballots().min())
        } else if mutations.has(Mutation::MostVotes) {
            let times = |value| reports.clone().filter(|vote| vote.value == value).count();
            let most = reports.clone().map(|vote| times(vote.value)).max();
            reports.clone().find(|vote| Some(times(vote.value)) == most)
        } else {
            highest
        };
        (highest, taken)
    }

    /// Returns the acceptors that have promised, and a clause on why they are not a true quorum for `ballot`. The
    /// clause is empty for a true quorum.
    fn quorum(&self, ballot: Ballot, need: usize, names: &Names) -> (Vec<ProcessId>, String) {
        let mut who: Vec<ProcessId> = self.promises.iter().map(|(who, ..)| *who).collect();
        who.sort();
        who.dedup();
        let older = self
            .promises
            .iter()
            .filter(|(_, given, _)| *given != ballot);
        let older: Vec<String> = older
            .map(|(who, given, _)| {
                format!(
                    "{} promised {}",
                    names.name(*who),
                    names.ballot_text(*given)
                )
            })
            .collect();
        let but = if who.len() < need {
            ", although one was counted more than once (broken rule)".into()
        } else if older.is_empty() {
            String::new()
        } else {
            format!(", although {} (broken rule)", older.join(", "))
        };
        (who, but)
    }

    fn begin(&mut self, ballot: Ballot, own_value: Value) {
        self.forget();
        self.last_round = ballot.round.0;
        (self.ballot, self.own_value) = (Some(ballot), Some(own_value));
    }
}

impl Record {
    /// Records a proposer's step and returns its expected sentence. `arrived` is the last delivered message, with its
    /// sender.
    pub fn proposer(
        &mut self,
        process: ProcessId,
        step: &ProposerStep,
        arrived: Option<(ProcessId, Message)>,
        next: Option<&Fact>,
        names: &Names,
    ) -> Expected {
        let me = names.name(process);
        if let ProposerStep::Started {
            ballot, own_value, ..
        } = *step
        {
            return self.started(process, ballot, own_value, names);
        }
        let (from, message) = arrived.expect("a message was delivered before this step");
        let (message_ballot, attempt) = (message.ballot(), &self.attempts[&process]);
        let ballot = names.ballot_text(message_ballot);
        let kind = match message {
            Message::Promise { .. } => ("promise-ignored", "ignores a promise for"),
            Message::Accepted { .. } => ("vote-ignored", "ignores a vote in"),
            _ => ("nack-ignored", "ignores a Nack for"),
        };
        let ignored = |why: &str| Some((kind.0, format!("{me} {} {ballot}: {why}", kind.1)));
        // With `StalePromise`, a promise for one of the proposer's own earlier ballots is counted too.
        let stale = |current: Ballot| {
            matches!(message, Message::Promise { .. })
                && self.mutations.has(Mutation::StalePromise)
                && message_ballot < current
                && message_ballot.proposer == attempt.ballot_owner
        };
        let forgets = self.mutations.has(Mutation::ForgetfulProposer);
        match attempt.ballot {
            None => return ignored("it has no active ballot"),
            Some(current) if current != message_ballot && !stale(current) => {
                let current = names.ballot_text(current);
                return ignored(&format!("it has moved on to {current}"));
            }
            _ => {}
        }
        let repeated = "it has already counted that acceptor";
        match message {
            Message::Promise { .. } if attempt.value.is_some() => {
                ignored("it already had a quorum")
            }
            Message::Promise { .. }
                if attempt.promises.iter().any(|(who, ..)| *who == from)
                    && !self.mutations.has(Mutation::CountsMessages) =>
            {
                ignored(repeated)
            }
            Message::Promise { vote, .. } => {
                self.promised(process, (from, message_ballot, vote), next, names)
            }
            Message::Accepted { value, .. } => match attempt.value {
                None if forgets => ignored("it does not remember sending that Accept"),
                Some(own) if own != value && forgets => {
                    ignored("it does not remember sending that Accept")
                }
                None => ignored("another proposer sent that Accept"),
                Some(own) if own != value => {
                    ignored("it is for another proposer’s value in the same ballot")
                }
                _ if attempt.done => ignored("it already knows which value is chosen"),
                _ if attempt.votes.contains(&from) => ignored(repeated),
                _ => self.voted_for(process, from, value, next, names),
            },
            Message::Nack { .. } if attempt.done => {
                assert!(
                    self.chosen
                        .iter()
                        .any(|chosen| chosen.ballot == message_ballot)
                );
                ignored("it knows that ballot’s value is chosen")
            }
            Message::Nack { .. } if attempt.refusals.contains(&from) => ignored(repeated),
            Message::Nack { promised, .. } => self.refused(process, from, promised, names),
            _ => panic!("a proposer hears {message:?}"),
        }
    }

    fn started(
        &mut self,
        process: ProcessId,
        ballot: Ballot,
        own_value: Value,
        names: &Names,
    ) -> Expected {
        let attempt = self.attempts.get_mut(&process).expect("it is a proposer");
        let left = attempt.unfinished();
        assert!(ballot.round.0 > attempt.last_round && ballot.proposer == attempt.ballot_owner);
        attempt.begin(ballot, own_value);
        self.proposed_values.insert(own_value);
        self.cancel_retry(process);
        let whom = match self.prepare_to {
            PrepareTo::All => "to every acceptor",
            PrepareTo::Majority => "to just enough acceptors for a quorum",
        };
        let left = left.map(|left| format!(", and abandons {}", names.ballot_text(left)));
        let (me, ballot) = (names.name(process), names.ballot_text(ballot));
        let own_value = quoted(own_value, names);
        let sentence = format!(
            "{me} starts ballot {ballot} to propose {own_value}: it sends Prepare({ballot}) {whom}{}",
            left.unwrap_or_default()
        );
        Some(("started", sentence))
    }

    fn promised(
        &mut self,
        process: ProcessId,
        promise: (ProcessId, Ballot, Option<Vote>),
        next: Option<&Fact>,
        names: &Names,
    ) -> Expected {
        let mutations = self.mutations;
        let attempt = self.attempts.get_mut(&process).expect("it is a proposer");
        attempt.promises.push(promise);
        let (from, given, vote) = promise;
        let (me, current) = (
            names.name(process),
            attempt.ballot.expect("the proposer has a current ballot"),
        );
        let ballot = names.ballot_text(current);
        let (have, need) = (attempt.promises.len(), self.phase1);
        if have < need {
            let voter = names.name(from);
            let vote =
                vote.map(|vote| format!(". It reports a vote for {}", vote_text(vote, names)));
            let sentence = format!(
                "{voter}’s promise reaches {me}: {have} of {need} needed for {ballot}{}{}",
                match given == current {
                    true => String::new(),
                    false => format!(
                        ", although it was given for {} (broken rule)",
                        names.ballot_text(given)
                    ),
                },
                vote.unwrap_or_default()
            );
            return Some(("promise-counted", sentence));
        }
        let own_value = attempt.own_value.expect("a ballot starts with a value");
        let (highest, taken) = attempt.reported_votes(mutations);
        let (kind, value, reason) = pick_value(highest, taken, own_value, mutations, names);
        let (who, but) = attempt.quorum(current, need, names);
        attempt.value = Some(value);
        let accept = format!("Accept({ballot}, {})", names.value_text(value));
        let instead = match kind == "adopted" && value != own_value {
            true => format!(" instead of {}", quoted(own_value, names)),
            false => String::new(),
        };
        let who = list(&who, names);
        let sends = Vote {
            ballot: current,
            value,
        };
        self.expect(Invariant::AcceptIsSafe, self.is_safe(sends), next);
        self.sent.push(sends);
        let overruled = highest.is_some_and(|highest| highest.value != value);
        let broken = match kind == "misled" || (kind == "insisted" && overruled) {
            true => " (broken rule)",
            false => "",
        };
        let sentence = format!(
            "{me} has promises from {who}, a quorum for {ballot}{but}{reason}{accept}{instead}{broken}"
        );
        Some((kind, sentence))
    }

    fn voted_for(
        &mut self,
        process: ProcessId,
        from: ProcessId,
        value: Value,
        next: Option<&Fact>,
        names: &Names,
    ) -> Expected {
        let attempt = self.attempts.get_mut(&process).expect("it is a proposer");
        let current = attempt.ballot.expect("the proposer has a current ballot");
        assert!(
            self.cast.contains(&(current, value, from)),
            "{from:?} did not vote"
        );
        attempt.votes.push(from);
        attempt.votes.sort();
        let (me, ballot) = (names.name(process), names.ballot_text(current));
        let (have, need) = (attempt.votes.len(), self.phase2);
        if have < need {
            let voter = names.name(from);
            let sentence =
                format!("{voter}’s vote reaches {me}: {have} of {need} needed for {ballot}");
            return Some(("vote-counted", sentence));
        }
        attempt.done = true;
        let who = list(&attempt.votes, names);
        self.cancel_retry(process);
        assert!(self.chosen.contains(&Vote {
            ballot: current,
            value
        }));
        self.expect(Invariant::LearnedImpliesChosen, true, next);
        let value = quoted(value, names);
        let sentence =
            format!("{me} knows that {value} is chosen: it has heard that {who} voted in {ballot}");
        Some(("vote-quorum", sentence))
    }

    fn refused(
        &mut self,
        process: ProcessId,
        from: ProcessId,
        promised: Ballot,
        names: &Names,
    ) -> Expected {
        let attempt = self.attempts.get_mut(&process).expect("it is a proposer");
        attempt.refusals.push(from);
        let (counted, prepared, need) = match attempt.value {
            None => {
                let promised = attempt.promises.iter().map(|(who, ..)| *who);
                (promised.collect(), attempt.prepared.clone(), self.phase1)
            }
            Some(_) => (attempt.votes.clone(), self.acceptors.clone(), self.phase2),
        };
        // The acceptors that can still be part of a quorum: those already counted, and those that have not refused.
        let candidates = prepared
            .iter()
            .filter(|who| counted.contains(who) || !attempt.refusals.contains(who));
        let (kind, rest) = match candidates.count() >= need {
            true => ("nack-possible", "A quorum is still possible"),
            false => (
                "nack-too-few",
                "Too few acceptors remain for a quorum, so a higher ballot is probably needed",
            ),
        };
        let (me, from) = (names.name(process), names.name(from));
        let ballot = names.ballot_text(attempt.ballot.expect("the proposer has a current ballot"));
        let promised = names.ballot_text(promised);
        let sentence =
            format!("{me} hears that {from} refuses {ballot}: it has promised {promised}. {rest}");
        Some((kind, sentence))
    }
}

/// Returns the kind of sentence for a quorum of promises, the value to propose, and the clause that explains the value.
fn pick_value(
    highest: Option<Vote>,
    taken: Option<Vote>,
    own_value: Value,
    mutations: Mutations,
    names: &Names,
) -> (&'static str, Value, String) {
    match (highest, taken) {
        (Some(highest), Some(taken)) => {
            let must = format!(
                ". The highest vote reported is for {}",
                vote_text(highest, names)
            );
            if mutations.has(Mutation::OwnValueAlways) {
                let but = match highest.value == own_value {
                    true => ", which is also its own value: it sends ",
                    false => ", but it sends ",
                };
                ("insisted", own_value, must + but)
            } else if taken.ballot != highest.ballot {
                let instead = vote_text(taken, names);
                let but = format!(", but it adopts {instead} and sends ");
                ("misled", taken.value, must + &but)
            } else {
                let must = format!(
                    ". The highest vote reported is for {}",
                    vote_text(taken, names)
                );
                ("adopted", taken.value, must + ", so it must send ")
            }
        }
        _ => {
            let free = ". No vote was reported, so it is free to send ";
            ("own", own_value, free.into())
        }
    }
}
