//! Summarizes the events of one line of a text script in a caption.

use crate::base::i18n::{full_stop, list, sentences};
use crate::base::{Ballot, Phrase, ProcessId, ProcessSet, Value, Vocabulary as _, Vote, t};
use crate::protocol::{Any, Invariant};
use crate::scenario::wording::sentence;
use crate::simulation::{Cluster, Envelope, Event, Fact, LossReason, Names};

use super::dialect::{Act, Dialect, Placed, Reason, act_in};

/// The most slots that a sentence lists.
const MAX_LISTED: usize = 6;

/// Spells out a small number.
pub(super) fn number(count: usize) -> String {
    String::from(match count {
        0 => t!("number" @ "no"),
        1 => t!("number" @ "one"),
        2 => t!("number" @ "two"),
        3 => t!("number" @ "three"),
        4 => t!("number" @ "four"),
        5 => t!("number" @ "five"),
        6 => t!("number" @ "six"),
        7 => t!("number" @ "seven"),
        8 => t!("number" @ "eight"),
        9 => t!("number" @ "nine"),
        _ => return count.to_string(),
    })
}

/// Returns a clause such as "P has one promise and needs two".
pub(super) fn promises_so_far(name: &str, (count, need): (u16, u16)) -> String {
    let (have, need) = (number(count.into()), number(need.into()));
    t!(
        "{name} has {have} promise and needs {need}"
            | "{name} has {have} promises and needs {need}"
    )
}

/// Names a value or a message with its slot, if there is a log.
pub(super) fn in_slot(item: String, slot: Option<u32>) -> String {
    match slot {
        Some(slot) => t!("{item} in slot {slot}"),
        None => item,
    }
}

/// Joins one phrase per slot as "a, b and c". A long list keeps its end, which is the news.
pub(super) fn listed(mut phrases: Vec<String>) -> String {
    if phrases.len() <= MAX_LISTED {
        return list(phrases);
    }
    let count = phrases.len() - 3;
    let (latest, number) = (list(phrases.split_off(count)), number(count));
    t!("{latest}, after {number} earlier slot" | "{latest}, after {number} earlier slots")
}

/// Names a vote, such as "“x” in 1.P", or "“x” in slot 2 (ballot 1.P)".
pub(super) fn vote_text(names: &Names, (slot, vote): Placed) -> String {
    let (value, ballot) = (names.value_text(vote.value), names.ballot_text(vote.ballot));
    match slot {
        None => t!("“{value}” in {ballot}", ballot = named(names, vote.ballot)),
        Some(slot) => t!("“{value}” in slot {slot} (ballot {ballot})"),
    }
}

/// Names a ballot in a sentence. A label such as `5` or `n` needs the noun, which `1.P` does not.
pub(super) fn named(names: &Names, ballot: Ballot) -> String {
    let has_label = names.setup().extensions.labels.get(ballot).is_some();
    let ballot = names.ballot_text(ballot);
    match has_label {
        true => t!("ballot {ballot}"),
        false => ballot,
    }
}

/// Describes the cluster before anything has happened.
pub(super) fn opening(cluster: &Cluster) -> String {
    let quorums = cluster.quorums();
    let (promises, votes, all) = (
        quorums.phase1(),
        quorums.phase2(),
        quorums.acceptors().len(),
    );
    if promises == votes {
        t!("A quorum is {votes} of {all} acceptors.")
    } else {
        t!("Phase 1 needs {promises} of {all} acceptors, and phase 2 needs {votes}.")
    }
}

/// Returns the entry with this key, which is added if it is new. The lists of one line are short.
fn entry<K: PartialEq, V: Default>(list: &mut Vec<(K, V)>, key: K) -> &mut V {
    let place = list
        .iter()
        .position(|(other, _)| *other == key)
        .unwrap_or_else(|| {
            list.push((key, V::default()));
            list.len() - 1
        });
    &mut list[place].1
}

/// Returns the acceptors whose reported vote came after the quorum, and would have changed a proposal.
pub(super) fn late_reports(events: &[Event]) -> ProcessSet {
    // For each slot, the highest ballot that the quorum reported, and the proposed value.
    let mut slots: Vec<(_, (Option<Ballot>, Option<Value>))> = Vec::new();
    let (mut has_quorum, mut late) = (false, ProcessSet::new());
    for event in events {
        match (&event.fact, act_in(event)) {
            (_, Some((_, Act::Elected))) => has_quorum = true,
            (_, Some((_, Act::Proposed(slot, value, _)))) => {
                has_quorum = true;
                entry(&mut slots, slot).1 = Some(value);
            }
            (Fact::Delivered(envelope), _) => {
                for (slot, vote) in Any::reports(&envelope.message) {
                    let (highest, proposed) = entry(&mut slots, slot);
                    if !has_quorum {
                        *highest = Some(vote.ballot).max(*highest);
                    } else if *highest < Some(vote.ballot) && *proposed != Some(vote.value) {
                        late.insert(envelope.from);
                    }
                }
            }
            _ => {}
        }
    }
    late
}

/// What several processes can do alike, in one sentence.
#[derive(PartialEq)]
enum Deed {
    Promise {
        ballot: String,
    },
    Report {
        votes: Vec<String>,
    },
    Vote {
        votes: String,
    },
    Reject {
        ballot: String,
        promised: String,
    },
    IgnorePrepare {
        ballot: String,
    },
    Ignore,
    Receive {
        arrival: Arrival,
        message: String,
        senders: String,
    },
}

/// What is remarkable about a message's arrival.
#[derive(PartialEq)]
enum Arrival {
    Twice,
    Duplicate,
    Delayed,
}

impl Deed {
    /// Says that `count` processes do this.
    fn sentence(&self, who: &Phrase, count: u16) -> String {
        match self {
            Self::Promise { ballot } => t!("{who} promises {ballot}." | "{who} promise {ballot}."),
            Self::Report { votes } => match &votes[..] {
                [vote] => {
                    t!("{who} reports a vote for {vote}." | "{who} report a vote for {vote}.")
                }
                _ => t!(
                    "{who} reports votes for {votes}." | "{who} report votes for {votes}.",
                    votes = listed(votes.clone())
                ),
            },
            Self::Vote { votes } => t!("{who} votes for {votes}." | "{who} vote for {votes}."),
            Self::Reject { ballot, promised } => {
                t!("{who} rejects {ballot}, having promised {promised}."
                    | "{who} reject {ballot}, having promised {promised}.")
            }
            Self::IgnorePrepare { ballot } => t!("{who} ignores a second Prepare for {ballot}."
                | "{who} ignore a second Prepare for {ballot}."),
            Self::Ignore => t!("{who} ignores the message." | "{who} ignore the message."),
            Self::Receive {
                arrival,
                message,
                senders,
            } => match arrival {
                Arrival::Twice => t!("{who} receives the {message} from {senders} twice."
                    | "{who} receive the {message} from {senders} twice."),
                Arrival::Duplicate => t!("{who} receives a duplicate {message} from {senders}."
                    | "{who} receive a duplicate {message} from {senders}."),
                Arrival::Delayed => t!("{who} receives a delayed {message} from {senders}."
                    | "{who} receive a delayed {message} from {senders}."),
            },
        }
    }
}

struct Caption<'a> {
    names: &'a Names<'a>,
    /// Whether the line itself names replies, whose arrival is then the news.
    are_replies: bool,
    /// What processes did alike, and the processes.
    deeds: Vec<(Deed, ProcessSet)>,
    /// The votes in slots that each acceptor casts.
    votes: Vec<(ProcessId, Vec<Placed>)>,
    /// How far a proposer got. Only the last such sentence is still true.
    progress: String,
    /// A leader, and what it does in each slot.
    plan: Option<(ProcessId, Vec<String>)>,
    is_elected: bool,
    /// The commands that are chosen for the first time, with their slots.
    chosen: Vec<(u32, Value)>,
    outcomes: Vec<String>,
    learners: ProcessSet,
}

/// Describes a line's events. `are_replies` says that the line itself names replies, whose arrival is then the news.
pub fn describe(names: &Names, events: &[Event], are_replies: bool) -> String {
    let mut caption = Caption {
        names,
        are_replies,
        deeds: Vec::new(),
        votes: Vec::new(),
        progress: String::new(),
        plan: None,
        is_elected: false,
        chosen: Vec::new(),
        outcomes: Vec::new(),
        learners: ProcessSet::new(),
    };
    caption.arrivals(events);
    for event in events {
        match act_in(event) {
            Some((process, Act::Proposed(Some(slot), value, reason))) => {
                let action = leader_action(names, &event.fact, (slot, value), reason);
                let (_, actions) = caption.plan.get_or_insert((process, Vec::new()));
                actions.push(action);
            }
            Some((process, act)) => caption.add_act(process, act),
            None => caption.add_fact(&event.fact),
        }
    }
    caption.losses(events);
    let late = late_reports(events);
    if !late.is_empty() {
        caption.outcomes.push(t!(
            "The report from {who} arrives after the quorum, too late to count.",
            who = names.list(&late)
        ));
    }
    caption.finish()
}

impl Caption<'_> {
    fn finish(mut self) -> String {
        let names = self.names;
        for (process, votes) in std::mem::take(&mut self.votes) {
            let value = |(slot, vote): &Placed| {
                in_slot(format!("“{}”", names.value_text(vote.value)), *slot)
            };
            let votes = listed(votes.iter().map(value).collect());
            self.did(process, Deed::Vote { votes });
        }
        let deeds = self
            .deeds
            .iter()
            .map(|(deed, processes)| deed.sentence(&names.list(processes), processes.len()));
        let mut all = Vec::from_iter(deeds.chain([self.progress]));
        if let Some((leader, plan)) = self.plan {
            let (name, actions) = (names.name(leader), listed(plan));
            all.push(match self.is_elected {
                true => t!("a leader" @ "It {actions}."),
                false => t!("{name} skips phase 1 and {actions}."),
            });
        }
        let count = self.chosen.len();
        all.push(match self.chosen[..] {
            [] => String::new(),
            [(slot, value)] => t!(
                "“{value}” is chosen in slot {slot}.",
                value = names.value_text(value)
            ),
            _ if count > MAX_LISTED => {
                t!("{count} more slot is chosen." | "{count} more slots are chosen.")
            }
            ref chosen => t!(
                "Slots {slots} are chosen.",
                slots = list(chosen.iter().map(|it| it.0.to_string()).collect())
            ),
        });
        all.extend(self.outcomes);
        if !self.learners.is_empty() {
            let who = names.list(&self.learners);
            all.push(t!("The value is now known to {who}."));
        }
        sentences(all)
    }

    fn did(&mut self, process: ProcessId, deed: Deed) {
        entry(&mut self.deeds, deed).insert(process);
    }

    /// Says which duplicates and delayed replies each process receives.
    fn arrivals(&mut self, events: &[Event]) {
        // The senders, and whether an original and a duplicate arrive.
        let mut arrivals: Vec<(_, (ProcessSet, [bool; 2]))> = Vec::new();
        for event in events {
            if let Fact::Delivered(it) = &event.fact {
                let (senders, arrives) = entry(&mut arrivals, (it.to, it.message.kind()));
                senders.insert(it.from);
                arrives[usize::from(it.copy)] = true;
            }
        }
        for ((receiver, kind), (senders, arrives)) in arrivals {
            let arrival = match arrives {
                [true, true] => Arrival::Twice,
                [false, _] => Arrival::Duplicate,
                _ if self.are_replies => Arrival::Delayed,
                _ => continue,
            };
            let (message, senders) = (
                self.names.kind_title(kind),
                self.names.list(&senders).to_string(),
            );
            self.did(
                receiver,
                Deed::Receive {
                    arrival,
                    message,
                    senders,
                },
            );
        }
    }

    /// Says which messages do not arrive, and why.
    fn losses(&mut self, events: &[Event]) {
        let names = self.names;
        let mut lost: Vec<(_, (ProcessSet, ProcessSet))> = Vec::new();
        for event in events {
            let Fact::Lost {
                envelope: Envelope {
                    from, to, message, ..
                },
                why,
            } = &event.fact
            else {
                continue;
            };
            // With a log, votes go to every server. That some cannot get them would be repeated in every line.
            if message.slot().is_none() || !message.kind().is_answer() || self.are_replies {
                let what =
                    (*why != LossReason::ReceiverDown).then(|| (message.kind(), message.slot()));
                let (senders, receivers) = entry(&mut lost, (what, *why));
                senders.insert(*from);
                receivers.insert(*to);
            }
        }
        for ((what, why), (senders, receivers)) in lost {
            let (from, to) = (names.list(&senders), names.list(&receivers));
            let is_partition = matches!(why, LossReason::CutWhenSent | LossReason::CutOnTheWay);
            self.outcomes.push(
                match what.map(|(kind, slot)| in_slot(names.kind_title(kind), slot)) {
                    None => t!(
                        "{who} is down and receives nothing."
                            | "{who} are down and receive nothing.",
                        who = to,
                        count = receivers.len()
                    ),
                    Some(message) if is_partition => {
                        t!("The {message} from {from} to {to} is lost in the partition.")
                    }
                    Some(message) => t!("The {message} from {from} to {to} is lost."),
                },
            );
        }
    }

    fn add_fact(&mut self, fact: &Fact) {
        let names = self.names;
        let outcome = match *fact {
            Fact::Chosen {
                slot: Some(slot),
                vote,
                before: None,
                ..
            } => {
                return self.chosen.push((slot, vote.value));
            }
            Fact::Chosen {
                slot, vote, before, ..
            } => {
                let value = names.value_text(vote.value);
                match (before.map(|before| before.value == vote.value), slot) {
                    (None, _) => t!("“{value}” is chosen."),
                    (Some(true), None) => t!("“{value}” is chosen again."),
                    (Some(true), Some(slot)) => t!("“{value}” is chosen again in slot {slot}."),
                    (_, None) => t!("“{value}” is chosen too, which violates agreement."),
                    (_, Some(slot)) => {
                        t!("“{value}” is chosen too in slot {slot}, which violates agreement.")
                    }
                }
            }
            Fact::Violated { invariant }
                if invariant != Invariant::Agreement && self.outcomes.is_empty() =>
            {
                invariant.violation().into()
            }
            Fact::Partitioned { ref groups } if groups.len() != 2 => {
                let side = |group: &Vec<ProcessId>| {
                    names.list(&group.iter().copied().collect()).to_string()
                };
                let groups = Vec::from_iter(groups.iter().map(side)).join("; ");
                t!("A partition leaves these groups: {groups}.")
            }
            Fact::Healed { link: None } => t!("The partition heals.").into(),
            Fact::Partitioned { .. } | Fact::Crashed { .. } | Fact::Restarted { .. } => {
                sentence(names, fact)
            }
            _ => return,
        };
        if !self.outcomes.contains(&outcome) {
            self.outcomes.push(outcome);
        }
    }

    fn add_act(&mut self, process: ProcessId, act: Act) {
        let names = self.names;
        match act {
            Act::Promised(ballot, votes) => {
                self.did(
                    process,
                    Deed::Promise {
                        ballot: named(names, ballot),
                    },
                );
                if !votes.is_empty() {
                    let votes = votes.into_iter().map(|vote| vote_text(names, vote));
                    self.did(
                        process,
                        Deed::Report {
                            votes: votes.collect(),
                        },
                    );
                }
            }
            Act::Voted(vote @ (None, _)) => self.did(
                process,
                Deed::Vote {
                    votes: vote_text(names, vote),
                },
            ),
            Act::Voted(vote) => {
                let votes = entry(&mut self.votes, process);
                if !votes.contains(&vote) {
                    votes.push(vote);
                }
            }
            Act::Rejected(ballot, promised) => {
                let (ballot, promised) = (named(names, ballot), names.ballot_text(promised));
                self.did(process, Deed::Reject { ballot, promised });
            }
            Act::AlreadyPromised(ballot) => self.did(
                process,
                Deed::IgnorePrepare {
                    ballot: named(names, ballot),
                },
            ),
            Act::Silent => self.did(process, Deed::Ignore),
            Act::Learned => drop(self.learners.insert(process)),
            Act::Finished(_) if !self.are_replies => self.progress.clear(),
            Act::Unneeded if !self.progress.is_empty() => {}
            act => {
                self.is_elected |= matches!(act, Act::Elected);
                self.progress = progress(names, process, &act);
            }
        }
    }
}

/// Says what a leader does in a slot, without naming the leader: one sentence lists several of these.
fn leader_action(
    names: &Names,
    fact: &Fact,
    (slot, value): (u32, Value),
    reason: Reason,
) -> String {
    let ballot = match fact {
        Fact::Step { step, .. } => step.summary().ballot,
        _ => None,
    };
    let is_known = ballot.is_some_and(|ballot| names.was_known(slot, Vote { ballot, value }));
    let value = names.value_text(value);
    match reason {
        _ if is_known => t!("a leader’s action" @ "repeats the chosen “{value}” in slot {slot}"),
        Reason::Own => t!("a leader’s action" @ "proposes “{value}” in slot {slot}"),
        Reason::Adopted => t!("a leader’s action" @ "adopts “{value}” in slot {slot}"),
        Reason::Gap => t!("a leader’s action" @ "fills slot {slot} with “{value}”"),
        Reason::Insisted | Reason::Misled => {
            t!("a leader’s action" @ "overrides a vote with “{value}” in slot {slot}")
        }
    }
}

/// Says how far a proposer has got.
fn progress(names: &Names, proposer: ProcessId, act: &Act) -> String {
    let name = &names.name(proposer);
    // A later line can send any lost message again.
    let is_stuck = |slot| names.cluster().is_rejected_for_good(proposer, slot);
    match *act {
        Act::CountedPromise(_) if is_stuck(None) => {
            t!("{name} can no longer get a quorum of promises.")
        }
        Act::CountedVote(slot, _) if is_stuck(slot) => match slot {
            None => t!("{name} can no longer get a quorum of votes."),
            Some(slot) => t!("{name} can no longer get a quorum of votes in slot {slot}."),
        },
        Act::Started(ballot, value) => {
            let ballot = names.ballot_text(ballot);
            match value.map(|value| names.value_text(value)) {
                Some(value) => t!("{name} starts ballot {ballot} for “{value}”."),
                None => t!("{name} starts ballot {ballot}."),
            }
        }
        Act::Queued(value) => t!(
            "{name} is still in phase 1, so “{value}” waits.",
            value = names.value_text(value)
        ),
        Act::CountedPromise(counted) => full_stop(&promises_so_far(name, counted)),
        Act::Elected => t!("{name} has a quorum and leads."),
        Act::Proposed(_, value, reason) => {
            let value = names.value_text(value);
            match reason {
                Reason::Own | Reason::Gap => {
                    t!("{name} has a quorum and is free to propose “{value}”.")
                }
                Reason::Adopted => t!("{name} has a quorum and adopts “{value}”."),
                Reason::Insisted => t!("{name} has a quorum but insists on “{value}”."),
                Reason::Misled => {
                    t!("{name} has a quorum but skips the highest vote and adopts “{value}”.")
                }
            }
        }
        Act::CountedVote(slot, (count, need)) => {
            let (have, need) = (number(count.into()), number(need.into()));
            match slot {
                None => t!("{name} has {have} vote and needs {need}."
                    | "{name} has {have} votes and needs {need}."),
                Some(slot) => t!("{name} has {have} vote and needs {need} in slot {slot}."
                    | "{name} has {have} votes and needs {need} in slot {slot}."),
            }
        }
        Act::Finished(None) => t!("{name} now knows that the value is chosen."),
        Act::Finished(Some(slot)) => t!("{name} now knows that slot {slot} is chosen."),
        Act::CaughtUp(slot) => t!("{name} now knows the log up to slot {slot}."),
        Act::Abandoned(ballot) => t!(
            "{name} has abandoned {ballot} and ignores its replies.",
            ballot = names.ballot_text(ballot)
        ),
        _ => t!("{name} no longer needs these replies."),
    }
}
