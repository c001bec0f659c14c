//! Writes the English text about a suspicious step of a trace: what the step does, which lines it conflicts with, and
//! what would settle an undecided verdict.
//!
//! An *entry* is one step, passed by its index `at`. A *finding* is a step that the trace does not justify. A
//! *decision* is one slot of one independent run (*instance*) of the protocol, and a *proposal* is a value that a
//! ballot carries for a decision.

use crate::base::{Ballot, ProcessId, Value, Vote, shorten};
use crate::protocol::Mutation;

use super::explain::Explanation;
use crate::conform::checking::finding::{Finding, Reason};
use crate::conform::checking::index::{Proposal, last_vote};
use crate::conform::checking::promises::Obstacle;
use crate::conform::checking::proposers::missing;
use crate::conform::checking::validator::Validator;
use crate::conform::reading::header::Basis;
use crate::conform::reading::trace::{Entry, Step, highest, rank};

/// The largest number of characters of a name or value in a sentence.
const MAX_SHOWN: usize = 60;
/// The largest number of items of a list in a sentence, and of related lines.
pub const MAX_LISTED: usize = 8;

/// Writes sentences about one validated trace.
#[derive(Clone, Copy)]
pub struct Describer<'a>(pub &'a Validator<'a>);

/// Joins items as in "a, b and c".
pub fn and(items: impl Iterator<Item = String>) -> String {
    let mut items: Vec<String> = items.take(MAX_LISTED + 1).collect();
    let is_long = items.len() > MAX_LISTED;
    match items.pop() {
        Some(_) if is_long => format!("{} and others", items.join(", ")),
        Some(last) if !items.is_empty() => format!("{} and {last}", items.join(", ")),
        last => last.unwrap_or_default(),
    }
}

/// Formats a count as in "1 step" or "2 steps".
pub fn count(number: usize, one: &str, many: &str) -> String {
    format!("{number} {}", if number == 1 { one } else { many })
}

impl Describer<'_> {
    pub fn value(self, value: Value) -> String {
        shorten(self.0.trace.value(value), MAX_SHOWN)
    }

    pub fn acceptors(self, ids: impl Iterator<Item = ProcessId>) -> String {
        and(ids.map(|id| shorten(&self.0.trace.header.acceptors[usize::from(id.0)], MAX_SHOWN)))
    }

    /// Returns the name of the process that takes the step of entry `at`.
    pub fn node(self, at: u32) -> String {
        shorten(self.0.trace.node(self.0.trace.entry(at)), MAX_SHOWN)
    }

    fn ballot(self, ballot: Ballot) -> String {
        shorten(
            &self.0.trace.label(ballot).show(&self.0.trace.tails),
            MAX_SHOWN,
        )
    }

    fn ballot_of(self, at: u32) -> String {
        self.0
            .trace
            .entry(at)
            .step
            .ballot()
            .map(|ballot| self.ballot(ballot))
            .unwrap_or_default()
    }

    fn vote(self, vote: Vote) -> String {
        format!(
            "{} in ballot {}",
            self.value(vote.value),
            self.ballot(vote.ballot)
        )
    }

    /// Returns the start of a sentence that locates a step, such as "in slot 3, " or "in instance k, ". It is empty if
    /// the trace names neither.
    fn place(self, entry: &Entry, slot: Option<u32>) -> String {
        let (trace, instance) = (self.0.trace, self.0.trace.participant(entry).instance);
        let slot = slot
            .and_then(|slot| trace.slot(instance, slot))
            .map(|slot| format!("slot {slot}"));
        let key = trace
            .instance_name(instance)
            .map(|key| format!("instance {}", shorten(&key, MAX_SHOWN)));
        let place = slot
            .into_iter()
            .chain(key)
            .reduce(|slot, key| format!("{slot} of {key}"));
        place.map_or_else(String::new, |place| format!("in {place}, "))
    }

    /// Describes a step. For a promise, that includes what it reports for this slot.
    pub fn step(self, at: u32, slot: u32) -> String {
        let (entry, who) = (self.0.trace.entry(at), self.node(at));
        match entry.step {
            Step::Prepare { ballot } => format!("{who} starts ballot {}", self.ballot(ballot)),
            Step::Promise { ballot, .. } => {
                let report = self
                    .0
                    .trace
                    .reports(entry)
                    .filter(|_| entry.slot <= slot)
                    .map(|reports| highest(reports, slot));
                let report = report.map(|vote| {
                    vote.map_or(" and reports no vote".into(), |vote| {
                        format!(" and reports {}", self.vote(vote))
                    })
                });
                format!(
                    "{who} promises ballot {}{}",
                    self.ballot(ballot),
                    report.unwrap_or_default()
                )
            }
            Step::Propose { vote } => format!("{who} proposes {}", self.vote(vote)),
            Step::Accept { vote } => format!("{who} votes for {}", self.vote(vote)),
            Step::Learn { value } => format!("{who} learns {}", self.value(value)),
            Step::Crash => format!("{who} crashes"),
            Step::Restart => format!("{who} restarts"),
        }
    }

    /// Returns the slot that a finding is about.
    pub fn slot(self, Finding { entry, why, .. }: Finding) -> u32 {
        let (trace, entry) = (self.0.trace, self.0.trace.entry(entry));
        match why {
            Reason::HidesVote(vote) => trace.entry(vote).slot,
            Reason::NeverCast(place) => {
                trace.reports(entry).unwrap_or_default()[place as usize].slot
            }
            _ => entry.slot,
        }
    }

    /// Describes what is wrong with a step, and returns the entries that show it.
    pub fn finding(self, finding: Finding) -> (String, Vec<u32>) {
        let Finding { entry: at, why, .. } = finding;
        let (index, entry, slot) = (&self.0.index, self.0.trace.entry(at), self.slot(finding));
        let (who, step) = (self.node(at), self.step(at, slot));
        let (says, related) = match why {
            Reason::BelowPromise(promise) => (
                format!("{step} after promising ballot {}", self.ballot_of(promise)),
                vec![promise],
            ),
            Reason::HidesVote(vote) => (
                format!(
                    "{step}, but it has voted for {}",
                    self.vote(index.vote(vote))
                ),
                [vote]
                    .into_iter()
                    .chain(last_vote(index, at, slot).filter(|&last| last > vote))
                    .collect(),
            ),
            Reason::NeverCast(place) => self.never_cast(finding, place),
            Reason::BallotHasOtherValue(rival) => {
                let other = self.value(index.proposal(rival).1.value);
                (
                    format!("{step}, but that ballot already carries {other}"),
                    vec![index.author(rival)],
                )
            }
            Reason::Overwrites(lower) => (
                format!("{step}, but {}", self.settled(lower)),
                self.votes(lower),
            ),
            Reason::Disagrees(other) => self.disagrees(&step, other, slot),
            Reason::LearnedEarly(vote) => (
                format!("{step} before it is chosen, going by the timestamps"),
                vec![vote],
            ),
            Reason::Variant(variant) => (
                format!(
                    "{who} {} ({}), which --strict does not allow",
                    variant.meaning(),
                    variant.name()
                ),
                Vec::new(),
            ),
            Reason::BelowVote(higher) => (
                format!(
                    "{step} after voting for {}, and seems to have forgotten the higher vote",
                    self.vote(index.vote(higher))
                ),
                vec![higher],
            ),
            Reason::Unjustified | Reason::NotChosen | Reason::Circular | Reason::Premature => {
                match entry.step {
                    Step::Learn { value } => self.unchosen(&step, entry, value, why),
                    _ => self.unjustified(&step, at, why),
                }
            }
        };
        let is_about_all_slots = matches!(
            (why, entry.step),
            (Reason::Variant(_), Step::Promise { .. })
        );
        (
            self.place(entry, (!is_about_all_slots).then_some(slot)) + &says,
            related,
        )
    }

    /// Describes a promise whose report at position `place` is a vote that the trace does not have.
    fn never_cast(self, finding: Finding, place: u32) -> (String, Vec<u32>) {
        let (index, at, slot) = (&self.0.index, finding.entry, self.slot(finding));
        let (entry, who) = (self.0.trace.entry(at), self.node(at));
        let vote = self.0.trace.reports(entry).unwrap_or_default()[place as usize].vote;
        let decision = self
            .0
            .trace
            .decision(self.0.trace.participant(entry).instance, slot);
        let rivals = index
            .proposals_of(&[decision, rank(vote.ballot)])
            .filter(|&its| index.proposal(its).1 != vote);
        let related = rivals
            .chain(index.other_choice(decision, vote.value))
            .take(1)
            .map(|its| index.author(its));
        let never = if index
            .late_vote(at, slot)
            .is_some_and(|late| index.vote(late) == vote)
        {
            "it casts that vote only later"
        } else if finding.is_certain {
            "it never cast that vote"
        } else {
            "that vote is not in the trace"
        };
        (
            format!(
                "{who} promises ballot {} and reports {}, but {never}",
                self.ballot_of(at),
                self.vote(vote)
            ),
            related.collect(),
        )
    }

    /// Describes a learned value that conflicts with entry `other`: another `learn`, or a step of a chosen proposal.
    fn disagrees(self, step: &str, other: u32, slot: u32) -> (String, Vec<u32>) {
        if matches!(self.0.trace.entry(other).step, Step::Learn { .. }) {
            return (
                format!("{step}, but {}", self.step(other, slot)),
                vec![other],
            );
        }
        let choice = self.0.index.group[other as usize];
        (
            format!("{step}, but {}", self.settled(choice)),
            self.votes(choice),
        )
    }

    /// Returns the entry of each acceptor's first vote for a proposal, up to [`MAX_LISTED`].
    fn votes(self, proposal: Proposal) -> Vec<u32> {
        let mut voters = crate::base::ProcessSet::new();
        let first = self
            .0
            .index
            .votes_for(proposal)
            .filter(|(by, _)| voters.insert(*by));
        first.map(|(_, at)| at).take(MAX_LISTED).collect()
    }

    /// Says why a proposal binds all higher ballots: it is chosen, or every phase 1 quorum would report it.
    fn settled(self, proposal: Proposal) -> String {
        let Vote { ballot, value } = self.0.index.proposal(proposal).1;
        let (ballot, value) = (self.ballot(ballot), self.value(value));
        match self
            .0
            .trace
            .quorums(self.0.index.proposal(proposal).0)
            .votes()
            .is_filled_by(&self.0.index.voters(proposal))
        {
            true => format!("{value} is chosen in ballot {ballot}"),
            false => format!(
                "every phase 1 quorum has an acceptor that voted for {value} in ballot {ballot}"
            ),
        }
    }

    /// Describes a proposal or vote that its ballot's promises do not allow.
    fn unjustified(self, step: &str, at: u32, why: Reason) -> (String, Vec<u32>) {
        match self.0.obstacle(at, why) {
            Some(Obstacle::Bound(promise, vote)) => {
                let (who, value) = (self.node(promise.entry), self.value(vote.value));
                let reports = match self.0.trace.reports(self.0.trace.entry(promise.entry)) {
                    Some(_) => "reports",
                    None => "promised after voting for",
                };
                let until = match why {
                    Reason::Premature => "; going by the timestamps, the other promises come later",
                    _ => "",
                };
                (
                    format!(
                        "{step}, but {who} {reports} {}, so the value must be {value}{until}",
                        self.vote(vote)
                    ),
                    vec![promise.entry],
                )
            }
            other => {
                let (have, need) = if let Some(Obstacle::TooFew { have, need }) = other {
                    (have, need)
                } else {
                    (0, 0)
                };
                let when = match why {
                    Reason::Circular => "at that point; the rest come later",
                    Reason::Premature => "at that time, going by the timestamps",
                    _ => "in the trace",
                };
                let says = format!(
                    "{step}, but that ballot has {have} of {} {when}",
                    count(need.into(), "required promise", "required promises")
                );
                (
                    says,
                    self.0
                        .index
                        .promises_for(at)
                        .iter()
                        .map(|promise| promise.entry)
                        .take(MAX_LISTED)
                        .collect(),
                )
            }
        }
    }

    /// Describes a learned value that is not chosen, citing the ballot that came closest.
    fn unchosen(self, step: &str, entry: &Entry, value: Value, why: Reason) -> (String, Vec<u32>) {
        let index = &self.0.index;
        let proposals = index
            .proposals_of(&[self.0.trace.decision_of(entry)])
            .filter(|&its| index.proposal(its).1.value == value);
        let best = proposals
            .max_by_key(|&its| index.voters(its).len())
            .filter(|&its| !index.voters(its).is_empty());
        let says = match best {
            _ if why == Reason::Circular => format!("{step} before the votes that choose it"),
            Some(best) => {
                let (who, ballot) = (
                    self.acceptors(index.voters(best).iter()),
                    self.ballot(index.proposal(best).1.ballot),
                );
                format!(
                    "{step}, but no quorum votes for it in one ballot: only {who} in ballot {ballot}"
                )
            }
            None if !self.0.trace.header.changes.is_empty() => {
                format!("{step}, but no member votes for it")
            }
            None => format!("{step}, but the trace has no vote for it"),
        };
        (says, best.map(|best| self.votes(best)).unwrap_or_default())
    }

    /// Returns advice on what to log or declare to settle a finding that missing lines could explain.
    pub fn help(self, Finding { entry: at, why, .. }: Finding, causes: &[Explanation]) -> String {
        let (trace, index, who) = (self.0.trace, &self.0.index, self.node(at));
        let advice = match why {
            Reason::HidesVote(_) => {
                return format!("{who} has learned that slot, so it may have discarded its vote. If so, log the first slot that the promise covers as \"slot\".");
            }
            Reason::BallotHasOtherValue(_) | Reason::Disagrees(_) => return "A file's last line has no line break, so its value may be cut off. If it is whole, add the line break.".into(),
            _ if trace.header.basis == Basis::Majorities => {
                return "This format does not say what a quorum is, so majorities were assumed. Declare the quorums with --phase1 and --phase2.".into();
            }
            Reason::NeverCast(_) => format!("The trace may have been rotated: include {who}'s earlier lines. If {who} reports values that it learned, log its learn steps."),
            Reason::BelowPromise(promise) if trace.source.file_of(trace.entry(promise).line) != trace.source.file_of(trace.entry(at).line) => {
                return format!("{who}'s lines are in several files. List them oldest first, or join them into one.");
            }
            Reason::BelowPromise(_) => format!("This may be a retransmission of a vote that is not in the trace: include {who}'s earlier lines."),
            Reason::Premature => "Earlier promises may be missing: log every promise before sending it.".into(),
            _ if matches!(trace.entry(at).step, Step::Learn { .. }) => "Votes may be missing: log every accept step of every acceptor.".into(),
            _ => {
                let (proposing, promises) = (trace.entry(at), index.promises_for(at));
                let mut of_ballot = index.promises.with(&[trace.participant(proposing).instance, rank(index.vote(at).ballot)]);
                if of_ballot.any(|[.., promise]| trace.entry(promise).slot > proposing.slot) {
                    return "Some promises of this ballot cover only later slots, going by their \"slot\" or \"from\". If that field \
                            means something else, hide it, as in --map from=unused.".into();
                }
                let is_first = promises.is_empty() && trace.entry(at).step.ballot().is_some_and(|ballot| trace.ballots.first() == Some(&trace.label(ballot)));
                let skips = if is_first { " If the first ballot skips phase 1 by design, pass --variant first-ballot-skips-phase-1." } else { "" };
                match self.acceptors(missing(trace.quorums_at(at), &promises).iter()) {
                    others if others.is_empty() => "Log the vote that each promise reports, and log each step before sending its message.".into(),
                    _ if is_first && trace.header.is_complete() => format!("If no promise is missing, this is a bug.{skips}"),
                    others => format!("Promises from {others} may be missing: log them, or pass --partial to assume them.{skips}"),
                }
            }
        };
        if trace.header.is_complete() || !trace.source.cut.is_empty() {
            return advice;
        }
        let cause = causes
            .first()
            .map(|cause| format!(" (likely cause: {})", cause.name));
        format!(
            "{advice} If no line is missing, this is a bug{}: pass --complete to say so.",
            cause.unwrap_or_default()
        )
    }

    /// Describes two values that are chosen for one decision, and returns the entries of their votes.
    pub fn disagreement(self, proposals: [Proposal; 2]) -> (String, Vec<u32>) {
        let (trace, index) = (self.0.trace, &self.0.index);
        let [one, other] = proposals.map(|proposal| {
            let lines = and(self
                .votes(proposal)
                .into_iter()
                .map(|at| trace.source.cite(trace.entry(at).line)));
            format!("{} ({lines})", self.vote(index.proposal(proposal).1))
        });
        let entry = trace.entry(index.author(proposals[0]));
        let says = format!(
            "{}two values are chosen: {one} and {other}",
            self.place(entry, Some(entry.slot))
        );
        (
            says,
            proposals.map(|proposal| self.votes(proposal)).concat(),
        )
    }
}

/// Names the likeliest cause of a violation by process `who`, and up to three alternatives.
pub fn causes(who: &str, all: &[Explanation]) -> Option<String> {
    let (first, rest) = all.split_first()?;
    let name = |cause: &Explanation| match cause.if_restarted {
        true => format!("{}, if {who} restarted", cause.name),
        false => cause.name.into(),
    };
    // `amnesia` is left out, because the narrower rule that loses only the promise or the vote is already listed.
    let others: Vec<String> = rest
        .iter()
        .filter(|cause| cause.name != Mutation::Amnesia.name())
        .take(3)
        .map(name)
        .collect();
    Some(match others.is_empty() {
        true => format!("Likely cause: {}", name(first)),
        false => format!(
            "Likely cause: {} (or {})",
            name(first),
            others.join(", or ")
        ),
    })
}
