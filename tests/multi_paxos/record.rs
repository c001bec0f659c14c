//! An independent check of a Multi-Paxos run that looks only at the messages sent.
//!
//! Each slot is checked against the definitions in Lamport's TLA+ module `Voting`. Each message of phases 1 and 2 must
//! also be a step of `tests/tla/MultiPaxos.tla` in its `view` style, in which a leader bases all its proposals in a
//! ballot on one quorum of promises, its *view*.

use std::collections::{BTreeMap, BTreeSet};

use paxos_playground::base::{Ballot, ProcessId, ProcessSet, Quorums, Value, Vote};
use paxos_playground::protocol::AnyMessage;
use paxos_playground::protocol::multi::{Message, NOOP, SlotVote};
use paxos_playground::simulation::{Envelope, Event, Fact, Setup};

/// The value and the voters of each slot and ballot.
type Votes = BTreeMap<(u32, Ballot), (Value, ProcessSet)>;

/// What the messages reveal about the leader of one ballot.
#[derive(Default)]
struct Leader {
    /// The first slot that the leader's `Prepare` covers.
    from: u32,
    /// The votes that each acceptor reported in its promise.
    promises: BTreeMap<ProcessId, Vec<SlotVote>>,
    /// The quorums of promises that justify all the leader's `Accept`s so far, or `None` before its first `Accept`.
    views: Option<Vec<Vec<ProcessId>>>,
}

/// The promises, proposals and votes of a run, reconstructed from its messages.
pub struct Record {
    quorums: Quorums,
    votes: Votes,
    /// The highest ballot that each acceptor has promised or voted in.
    promised: BTreeMap<ProcessId, Ballot>,
    /// The value proposed in each slot and ballot.
    proposed: BTreeMap<(u32, Ballot), Value>,
    leaders: BTreeMap<Ballot, Leader>,
    /// A description of each rule violation found.
    pub problems: Vec<String>,
}

impl Leader {
    /// Returns whether the promises of `view` allow `value` in `slot`, given the values already `sent` in this ballot.
    fn allows(
        &self,
        view: &[ProcessId],
        sent: &BTreeMap<u32, Value>,
        slot: u32,
        value: Value,
    ) -> bool {
        let reports = || view.iter().flat_map(|who| &self.promises[who]);
        let here = reports().filter(|report| report.slot == slot);
        let best = here.max_by_key(|report| report.vote.ballot);
        let last_slot = reports().map(|report| report.slot).max().unwrap_or(0);
        // The highest reported vote must be adopted, and a gap below the last reported slot gets a no-op. Any other
        // slot needs a command that is new in this ballot, after all earlier slots have been proposed.
        match best {
            Some(report) => report.vote.value == value,
            None if slot < last_slot => value == NOOP,
            None => {
                let in_order = (self.from..slot).all(|before| sent.contains_key(&before));
                value != NOOP && in_order && !sent.values().any(|other| *other == value)
            }
        }
    }
}

impl Record {
    /// Builds the record from a run's events.
    pub fn of(setup: &Setup, events: &[Event]) -> Self {
        let mut record = Self {
            quorums: setup.quorums().unwrap(),
            votes: BTreeMap::new(),
            promised: BTreeMap::new(),
            proposed: BTreeMap::new(),
            leaders: BTreeMap::new(),
            problems: Vec::new(),
        };
        // A broadcast, or any other repeat of a message by its sender, counts as one message.
        let mut seen = BTreeSet::new();
        for event in events {
            if let Fact::Sent(envelope) = &event.fact
                && let AnyMessage::Multi(message) = &envelope.message
                && seen.insert((envelope.from, format!("{message:?}")))
            {
                record.sent(envelope, message);
            }
        }
        record
    }

    /// Returns the number of slots with a chosen command.
    pub fn chosen(&self) -> usize {
        let chosen = self
            .votes
            .iter()
            .filter(|(_, (_, voted_by))| self.is_quorum(voted_by));
        chosen
            .map(|((slot, _), _)| *slot)
            .collect::<BTreeSet<u32>>()
            .len()
    }

    fn is_quorum(&self, voted_by: &ProcessSet) -> bool {
        self.quorums.votes().is_filled_by(voted_by)
    }

    /// Checks a message that was sent against the rules, and adds it to the record.
    fn sent(&mut self, envelope: &Envelope, message: &Message) {
        let from = envelope.from;
        match *message {
            Message::Prepare { ballot, from } => {
                self.leaders.entry(ballot).or_default().from = from;
            }
            Message::Promise { ballot, ref votes } => {
                if self
                    .promised
                    .get(&from)
                    .is_some_and(|promised| *promised >= ballot)
                {
                    self.problems
                        .push(format!("{from:?} promises {ballot:?} too late"));
                }
                self.promised.insert(from, ballot);
                let first = self.leaders.entry(ballot).or_default().from;
                if votes[..] != self.last_votes(from, first) {
                    self.problems
                        .push(format!("{from:?} does not report its votes in {ballot:?}"));
                }
                let leader = self.leaders.entry(ballot).or_default();
                leader.promises.insert(from, votes.to_vec());
            }
            Message::Accept {
                ballot,
                slot,
                value,
                ..
            } => {
                self.check_phase2a(slot, ballot, value);
                self.check_value_is_safe(slot, ballot, value);
            }
            Message::Accepted {
                ballot,
                slot,
                value,
            } => {
                let known = self.votes.get(&(slot, ballot));
                let again = known.is_some_and(|(_, voted_by)| voted_by.contains(from));
                let promised = self.promised.get(&from).copied();
                // Repeating an earlier vote is allowed, even after a higher promise.
                if promised > Some(ballot) && !again {
                    self.problems
                        .push(format!("{from:?} votes below its promise"));
                }
                self.promised
                    .insert(from, promised.max(Some(ballot)).unwrap_or(ballot));
                let vote = self.votes.entry((slot, ballot));
                let vote = vote.or_insert_with(|| (value, ProcessSet::new()));
                vote.1.insert(from);
                if self.proposed.get(&(slot, ballot)) != Some(&value) {
                    self.problems
                        .push(format!("{from:?} votes for a value that was not proposed"));
                }
            }
            _ => {}
        }
    }

    /// Returns the acceptor's last vote in each slot, starting at slot `from`.
    fn last_votes(&self, acceptor: ProcessId, from: u32) -> Vec<SlotVote> {
        let mut last = BTreeMap::new();
        // Ballots are visited in ascending order, so a later vote replaces an earlier one.
        for ((slot, ballot), (value, voted_by)) in &self.votes {
            if *slot >= from && voted_by.contains(acceptor) {
                let vote = Vote {
                    ballot: *ballot,
                    value: *value,
                };
                last.insert(*slot, SlotVote { slot: *slot, vote });
            }
        }
        last.into_values().collect()
    }

    /// Checks `Phase2a` of the specification: a single quorum's promises must allow every `Accept` of the ballot.
    fn check_phase2a(&mut self, slot: u32, ballot: Ballot, value: Value) {
        if self.proposed.contains_key(&(slot, ballot)) {
            // A retransmission is not a new step.
            return;
        }
        let sent: BTreeMap<u32, Value> = self
            .proposed
            .iter()
            .filter(|((_, proposed_in), _)| *proposed_in == ballot)
            .map(|((slot, _), value)| (*slot, *value))
            .collect();
        let need = usize::from(self.quorums.phase1());
        let leader = self.leaders.entry(ballot).or_default();
        // At the ballot's first `Accept`, every quorum among the promises so far is a candidate. The subsets are
        // enumerated as bit masks.
        let mut views = leader.views.take().unwrap_or_else(|| {
            let promised: Vec<ProcessId> = leader.promises.keys().copied().collect();
            let sets = 0..1_u32 << promised.len();
            let sets = sets.filter(|set| set.count_ones() as usize == need);
            let members = |set: u32| {
                let places = (0..promised.len()).filter(move |place| set >> place & 1 == 1);
                places.map(|place| promised[place]).collect()
            };
            sets.map(members).collect()
        });
        views.retain(|view| leader.allows(view, &sent, slot, value));
        if views.is_empty() {
            let what = format!("no quorum's promises allow {value:?} in slot {slot}, {ballot:?}");
            self.problems.push(what);
        }
        leader.views = Some(views);
    }

    /// Checks the rules of `Voting`: a ballot has one value per slot, and that value is safe at the ballot.
    fn check_value_is_safe(&mut self, slot: u32, ballot: Ballot, value: Value) {
        let known = *self.proposed.entry((slot, ballot)).or_insert(value);
        if known != value {
            self.problems
                .push(format!("slot {slot} has two values in {ballot:?}"));
        }
        for ((vote_slot, lower), (other, voted_by)) in &self.votes {
            if *vote_slot != slot || *lower >= ballot || *other == value {
                continue;
            }
            // The lower ballot could still choose its different value if a quorum has voted in it or may yet do so. An
            // acceptor may still vote in it as long as that acceptor has not promised a higher ballot.
            let possible_voters = self.quorums.acceptors().iter().filter(|id| {
                voted_by.contains(*id) || self.promised.get(id).is_none_or(|its| its <= lower)
            });
            if self.is_quorum(&possible_voters.collect()) {
                let what = format!("{value:?} is not safe in slot {slot}, {ballot:?}: {lower:?}");
                self.problems.push(what);
            }
        }
    }
}
