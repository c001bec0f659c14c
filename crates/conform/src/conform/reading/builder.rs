//! Collects the steps that the readers of all formats find, and builds the parsed trace ([`Log`]) from them.
//!
//! Names, values and ballots get provisional numbers as they appear. The protocol, the acceptors and the order of
//! ballots and slots can be determined only once all lines are read.
//!
//! An *entry* is one step. A *place* is the `key` and `slot` of a line. An *instance* is one independent run of the
//! protocol, and a *participant* is one process (*node*) in one instance.

use std::sync::Arc;

use crate::base::{Ballot, ProcessId, Value, Vote, shorten};
use crate::protocol::ProtocolName;
use crate::protocol::multi::SlotVote;
use crate::scenario::fields::Field;
use crate::scenario::json::Node;
use crate::simulation::PROCESS_LIMIT;

use super::ballots::{self, Label};
use super::changes::CHANGE;
use super::header::{Declarations, Header};
use super::source::Source;
use super::tables::{NONE, Numbered, Rows, Texts, ranks, sorted};
use super::ties::{Order, Ties, is_tie};
use super::trace::{Entry, Log, Participant, Place, Slot, Step, Votes, numbered, rank};

/// An error: a line number and a message. Line 0 means that the user's options are at fault, not a line of the trace.
pub type LineError = (u32, String);

/// A trace that is being read. Until [`Builder::finish`], an entry's `participant` holds the number of its node, and
/// its `slot` the number of its [`Place`].
#[derive(Debug, Default)]
pub struct Builder {
    pub declarations: Declarations,
    pub source: Source,
    pub keys: Texts,
    pub values: Texts,
    /// The reported votes in ballot 0 for an empty value. Such a report means "no vote", unless an acceptor in the
    /// trace really casts that vote.
    pub zero_votes: Vec<Vote>,
    /// Whether any vote that a promise reports has a slot field of its own.
    pub reports_slots: bool,
    /// The first timestamp's whole part, which is subtracted from all timestamps.
    pub origin: Option<i64>,
    nodes: Texts,
    /// The parts of ballots that follow the round, such as a proposer's name.
    tails: Texts,
    ballots: Numbered<Label>,
    places: Numbered<Place>,
    entries: Vec<Entry>,
    votes: Vec<SlotVote>,
}

impl Builder {
    /// Returns the number of steps so far.
    pub fn len(&self) -> usize {
        self.entries.len()
    }

    /// Reads a ballot without numbering it. Returns `None` for a spelling of "no ballot".
    pub fn label(&mut self, name: &str, node: &Node) -> Result<Option<Label>, String> {
        let label = ballots::read(node, &mut self.tails);
        label.map_err(|why| format!("{name} is {}, but {why}", Field::alone(node).shown()))
    }

    /// Returns whether this ballot is of the same kind as the earlier ones.
    pub fn fits(&self, label: Label) -> bool {
        self.ballots
            .items()
            .first()
            .is_none_or(|first| first.kind == label.kind)
    }

    /// Returns a provisional number for a ballot.
    pub fn number(&mut self, name: &str, label: Label) -> Result<Ballot, String> {
        if !self.fits(label) {
            let [shown, first] = [label, self.ballots.items()[0]]
                .map(|label| shorten(&label.show(self.tails.list()), 60));
            return Err(format!(
                "{name} is {shown}, which cannot be compared with the earlier ballot {first}"
            ));
        }
        Ok(numbered(self.ballots.number(label)))
    }

    /// Reads and numbers a required ballot.
    pub fn ballot(&mut self, name: &str, node: &Node) -> Result<Ballot, String> {
        match self.label(name, node)? {
            Some(label) => self.number(name, label),
            None => Err(format!(
                "{name} is {}, which is not a ballot",
                Field::alone(node).shown()
            )),
        }
    }

    /// Returns the number of a value, given as canonical JSON.
    pub fn value(&mut self, json: &str) -> Value {
        Value(self.values.abridged(json))
    }

    /// Stores the votes that a promise reports, and returns their range.
    pub fn report(&mut self, votes: impl IntoIterator<Item = (Place, Vote)>) -> Votes {
        let first = self.votes.len() as u32;
        for (place, vote) in votes {
            let slot = self.places.number(place);
            self.votes.push(SlotVote { slot, vote });
        }
        Votes {
            first,
            count: self.votes.len() as u32 - first,
        }
    }

    pub fn push(&mut self, line: u32, time: f64, node: &str, place: Place, step: Step) {
        let (participant, slot) = (self.nodes.whole(node), self.places.number(place));
        self.entries.push(Entry {
            line,
            participant,
            slot,
            time,
            step,
        });
    }

    /// Returns the trace, or an error together with the `Source`, which maps the error's line number to a file.
    pub fn finish(mut self) -> Result<Log, Box<(Source, LineError)>> {
        match self.settle_header() {
            Ok((header, acceptors)) => Ok(self.into_log(header, acceptors)),
            Err(wrong) => Err(Box::new((self.source, wrong))),
        }
    }

    /// Builds the header and checks the steps against it. Also returns each node's id among the acceptors, if it is
    /// one.
    fn settle_header(&mut self) -> Result<(Header, Vec<Option<ProcessId>>), LineError> {
        let mut header = self
            .declarations
            .finish(|| self.seen_acceptors())
            .map_err(|why| (self.declarations.blame(&why), why))?;
        if !self.source.cut.is_empty() {
            header.complete = Some(false);
        }
        let mut acceptors = vec![None; self.nodes.list().len() as usize];
        for (id, name) in (0..).zip(&header.acceptors) {
            if let Some(node) = self.nodes.find(name) {
                acceptors[node as usize] = Some(ProcessId(id));
            }
        }
        self.check_node_names(&header, &acceptors)?;
        let has_slots = self
            .places
            .items()
            .iter()
            .any(|place| place.slot == Slot::Number);
        let has_votes = self.entries.iter().any(|entry| entry.step.is_in_slot());
        if let Some(line) = self
            .declarations
            .changes
            .first_line()
            .filter(|_| has_votes && !has_slots)
        {
            return Err((
                line,
                "from names a slot, but no step has a slot number".into(),
            ));
        }
        self.settle_protocol(&mut header)?;
        Ok((header, acceptors))
    }

    /// Checks that each node that promises or votes is an acceptor or plausibly a *standby*: a server that answers, but
    /// is not counted in quorums.
    fn check_node_names(
        &self,
        header: &Header,
        acceptors: &[Option<ProcessId>],
    ) -> Result<(), LineError> {
        // A node that is not an acceptor is taken for a standby, unless its name is probably misspelled: it differs
        // from an acceptor's only in case, or no acceptor has a step.
        let mut steps = self
            .entries
            .iter()
            .filter(|entry| entry.step.needs_acceptor());
        let is_member = |entry: &Entry| acceptors[entry.participant as usize].is_some();
        let has_members = self.source.membership.is_some() || steps.clone().any(is_member);
        // A standby's vote in a ballot that no acceptor takes part in suggests an undeclared membership change, so that
        // is an error too.
        let mut known = std::collections::HashSet::new();
        let has_outsiders = self.source.membership.is_none() && !steps.clone().all(is_member);
        known.extend(
            steps
                .clone()
                .filter(|entry| has_outsiders && is_member(entry))
                .map(|entry| entry.step.ballot()),
        );
        let is_stray = |entry: &Entry| {
            has_outsiders
                && matches!(entry.step, Step::Accept { .. })
                && !known.contains(&entry.step.ballot())
        };
        let is_misspelled = |entry: &&Entry| {
            let name = self.nodes.list().get(entry.participant);
            !is_member(entry)
                && (!has_members
                    || is_stray(entry)
                    || header
                        .acceptors
                        .iter()
                        .any(|known| known.eq_ignore_ascii_case(name.trim())))
        };
        if let Some(entry) = steps.find(is_misspelled) {
            let (name, known) = (
                shorten(self.nodes.list().get(entry.participant), 60),
                shorten(&header.acceptors.join(", "), 200),
            );
            let why = format!(
                "node is {name:?}, which is not an acceptor ({known}); if it joined later, declare the change, as in {CHANGE}"
            );
            return Err((entry.line, why));
        }
        Ok(())
    }

    /// Returns the names of the nodes that promise or vote.
    fn seen_acceptors(&self) -> Vec<Arc<str>> {
        let mut seen = Numbered::default();
        for entry in self
            .entries
            .iter()
            .filter(|entry| entry.step.needs_acceptor())
        {
            seen.number(entry.participant);
        }
        let names = seen
            .items()
            .iter()
            .take(PROCESS_LIMIT)
            .map(|&node| Arc::from(self.nodes.list().get(node)));
        let names: Vec<Arc<str>> = names.collect();
        // Quorums cannot be built without an acceptor, so return an empty name if there is none. The verdict does not
        // use this placeholder.
        if names.is_empty() {
            vec!["".into()]
        } else {
            names
        }
    }

    /// Infers an undeclared protocol, and checks that either all lines or none have a `key`, and likewise a `slot`.
    /// Otherwise one misspelled field would move a step to another instance or slot.
    fn settle_protocol(&self, header: &mut Header) -> Result<(), LineError> {
        // For each of four cases, the first line without the field (index 0) and with it (index 1). The cases are: 0 a
        // key, 1 a slot in phase 1, 2 a slot after phase 1, 3 a slot in a reported vote.
        let mut first = [[None; 2]; 4];
        let place = |number: u32| self.places.items()[number as usize];
        let has_slot = |place: Place| matches!(place.slot, Slot::Number | Slot::Text);
        let mut named_slot = None;
        for entry in self
            .entries
            .iter()
            .filter(|entry| !matches!(entry.step, Step::Crash | Step::Restart))
        {
            let mut note = |what: usize, has: bool| {
                first[what][usize::from(has)].get_or_insert(entry.line);
            };
            let own = place(entry.slot);
            note(0, own.key != NONE);
            note(
                if matches!(entry.step, Step::Prepare { .. } | Step::Promise { .. }) {
                    1
                } else {
                    2
                },
                has_slot(own),
            );
            if let Step::Promise { votes, .. } = entry.step {
                let real = self.votes[votes.range()]
                    .iter()
                    .filter(|report| !self.zero_votes.contains(&report.vote));
                real.for_each(|report| note(3, has_slot(place(report.slot))));
            }
            named_slot = named_slot.or((own.slot == Slot::Text).then_some(entry.line));
        }
        let [key, early, late, reported] = first;
        // If the lines after phase 1 have slots and those of phase 1 do not, one promise covers many slots, as in
        // Multi-Paxos.
        let promises_span_slots = late[1].is_some() && early[0].is_some() && early[1].is_none();
        if !header.is_protocol_declared && (promises_span_slots || self.reports_slots) {
            header.protocol = ProtocolName::MultiPaxos;
        }
        let is_multi = header.protocol.has_log();
        if let Some(line) = named_slot.filter(|_| is_multi) {
            return Err((line, "slot must be a whole number in Multi-Paxos".into()));
        }
        // Decide which lines must agree on having a slot: those after phase 1, together with the reported votes in
        // Multi-Paxos, or with the lines of phase 1 otherwise.
        let other = if is_multi { reported } else { early };
        let slot = [0, 1].map(|has| late[has].into_iter().chain(other[has]).min());
        for (name, lines) in [("key", key), ("slot", slot)] {
            if let [Some(without), Some(with)] = lines {
                return Err((
                    without,
                    format!("{name} is missing, but {} has one", self.source.cite(with)),
                ));
            }
        }
        Ok(())
    }

    fn into_log(self, header: Header, acceptors: Vec<Option<ProcessId>>) -> Log {
        // The `into_…` calls free the hash tables before the passes below, to lower the peak memory use.
        let mut trace = Log {
            header,
            source: self.source,
            entries: self.entries,
            participants: Vec::new(),
            votes: self.votes,
            nodes: self.nodes.into_list(),
            acceptors,
            instances: Vec::new(),
            keys: self.keys.into_list(),
            values: self.values.into_list(),
            ballots: self.ballots.into_items(),
            tails: self.tails.into_list(),
            ties: Ties::Usual,
            slots: Vec::new(),
            first_slots: Vec::new(),
        };
        drop_zero_votes(&mut trace, self.zero_votes);
        number_places(&mut trace, self.places);
        order_ballots(&mut trace);
        sort_reports(&mut trace);
        trace
    }
}

/// Removes from all promises the reports that only mean "no vote": those of `zeros` that no acceptor has cast.
fn drop_zero_votes(trace: &mut Log, mut zeros: Vec<Vote>) {
    zeros.retain(|&vote| {
        !trace
            .entries
            .iter()
            .any(|entry| entry.step == Step::Accept { vote })
    });
    for entry in trace.entries.iter_mut().filter(|_| !zeros.is_empty()) {
        if let Step::Promise { votes, .. } = &mut entry.step {
            let range = votes.range();
            votes.count = 0;
            for at in range {
                if !zeros.contains(&trace.votes[at].vote) {
                    trace.votes[(votes.first + votes.count) as usize] = trace.votes[at];
                    votes.count += 1;
                }
            }
        }
    }
}

/// Replaces each entry's provisional node and place with its final `participant` and `slot`.
fn number_places(trace: &mut Log, mut places: Numbered<Place>) {
    // The instance and the slot of each place.
    let mut located = vec![(0, 1); places.items().len()];
    if trace.is_multi() {
        // Each key is an instance. Its slots are renumbered from 1, in order and without gaps.
        let all = places.into_items();
        let key = |place: &Place| (place.key, place.slot != Slot::None, place.number);
        let mut last: Option<Place> = None;
        let has_slots = all.iter().any(|place| place.slot == Slot::Number);
        for number in sorted(all.len(), &|one, other| {
            key(&all[one]).cmp(&key(&all[other]))
        }) {
            let place = all[number as usize];
            let is_new = last.is_none_or(|last| last.key != place.key);
            if is_new {
                trace.instances.push(place.without_slot());
                trace.first_slots.push(trace.slots.len() as u32);
            }
            // A line without a slot covers all slots, so it shares its number with the first slot.
            match last
                .filter(|last| !is_new && (last.slot == Slot::None || last.number == place.number))
            {
                Some(_) => {
                    *trace
                        .slots
                        .last_mut()
                        .expect("the key's first place has added one") = place.number
                }
                None => trace.slots.push(place.number),
            }
            let instance = trace.instances.len() - 1;
            located[number as usize] = (
                instance as u32,
                trace.slots.len() as u32 - trace.first_slots[instance],
            );
            last = Some(place);
        }
        trace.first_slots.push(trace.slots.len() as u32);
        if !has_slots {
            trace.slots.clear();
        }
    } else {
        // Each place is an instance with one slot. A promise's `from` field (the first slot that it covers) means
        // something only in Multi-Paxos, so it is ignored here.
        for (number, (instance, _)) in located.iter_mut().enumerate() {
            let place = places.items()[number];
            *instance = if place.slot == Slot::From {
                places.number(place.without_slot())
            } else {
                number as u32
            };
        }
        trace.instances = places.into_items();
    }
    let mut participants = Numbered::default();
    for entry in &mut trace.entries {
        let (instance, slot) = located[entry.slot as usize];
        (entry.participant, entry.slot) = (
            participants.number(Participant {
                node: entry.participant,
                instance,
            }),
            slot,
        );
    }
    trace.participants = participants.into_items();
    for report in &mut trace.votes {
        report.slot = located[report.slot as usize].1;
    }
}

/// Renumbers the ballots in ascending order. Ballots of the same round are *tied*, and are put in the order that the
/// acceptors seem to use.
fn order_ballots(trace: &mut Log) {
    let order = |ties| Order {
        ties,
        tails: &trace.tails,
        proposers: &trace.header.proposers,
    };
    let mut last = vec![NONE; trace.participants.len()];
    // Collect the pairs of tied ballots that an acceptor has taken part in one after the other.
    let mut tied = Vec::new();
    for entry in trace
        .entries
        .iter()
        .filter(|entry| entry.step.needs_acceptor())
    {
        let now = entry.step.ballot().map_or(NONE, rank);
        let before = std::mem::replace(&mut last[entry.participant as usize], now);
        if before != NONE
            && before != now
            && is_tie(
                &trace.ballots[before as usize],
                &trace.ballots[now as usize],
            )
        {
            tied.push([before, now].map(|number| &trace.ballots[number as usize]));
        }
    }
    // An acceptor's ballots should rise, so pick the tie-break under which they fall least often, unless the header
    // declares the order of the proposers.
    let descents = |ties: &Ties| {
        tied.iter()
            .filter(|[one, other]| order(*ties).compare(one, other).is_gt())
            .count()
    };
    let undeclared = trace
        .ballots
        .first()
        .filter(|_| trace.header.proposers.is_empty());
    let candidates = undeclared.map_or(&[][..], |label| Ties::candidates(label.kind));
    let ties = candidates
        .iter()
        .copied()
        .min_by_key(descents)
        .unwrap_or(Ties::Usual);
    let ascending = sorted(trace.ballots.len(), &|one, other| {
        order(ties).compare(&trace.ballots[one], &trace.ballots[other])
    });
    let ranks = ranks(&ascending);
    trace.ties = ties;
    trace.ballots = ascending
        .iter()
        .map(|&number| trace.ballots[number as usize])
        .collect();
    let renumber = |ballot: &mut Ballot| *ballot = numbered(ranks[rank(*ballot) as usize]);
    for entry in &mut trace.entries {
        match &mut entry.step {
            Step::Prepare { ballot } | Step::Promise { ballot, .. } => renumber(ballot),
            Step::Propose { vote } | Step::Accept { vote } => renumber(&mut vote.ballot),
            Step::Learn { .. } | Step::Crash | Step::Restart => {}
        }
    }
    trace
        .votes
        .iter_mut()
        .for_each(|report| renumber(&mut report.vote.ballot));
}

/// Sorts each promise's reported votes by slot and ballot.
fn sort_reports(trace: &mut Log) {
    for entry in &trace.entries {
        let Step::Promise {
            votes: votes @ Votes { count: 2.., .. },
            ..
        } = entry.step
        else {
            continue;
        };
        let reports = &mut trace.votes[votes.range()];
        let mut rows = Rows::default();
        reports.iter().for_each(|SlotVote { slot, vote }| {
            rows.push([*slot, rank(vote.ballot), vote.value.0, 0])
        });
        rows.sort();
        for (report, [slot, ballot, value, _]) in reports.iter_mut().zip(rows.iter(0..rows.len())) {
            *report = SlotVote {
                slot,
                vote: Vote {
                    ballot: numbered(ballot),
                    value: Value(value),
                },
            };
        }
    }
}
