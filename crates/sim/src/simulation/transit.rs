//! The messages that are in flight or held, ordered by arrival, with an optional index for finding one.
//!
//! A *held* message is paused in the network until a command releases or delivers it. An [`Nth`] names a message by its
//! kind, sender, receiver and count.

use std::collections::BTreeMap;
use std::sync::Arc;

use litemap::LiteMap;

use crate::base::ProcessId;
use crate::protocol::{HasKind, Kind};

use super::{Envelope, MessageId, Millis, Nth, Refusal, Selector};

/// The time at which something is due, and its order among the things that are due at the same instant.
pub(super) type Due = (Millis, u64);

/// With up to this many messages, searching them is faster than maintaining an index.
const MAX_SCAN: usize = 96;

/// The number of messages sent, indexed by kind.
type Counts = [u32; Kind::ALL.len()];

/// All messages that are in flight or held, and counts of the messages sent so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Transit<M> {
    moving: BTreeMap<Due, Envelope<M>>,
    held: BTreeMap<Due, Envelope<M>>,
    /// The message counts, indexed by sender and then by receiver.
    sent: Vec<Vec<Counts>>,
    /// Whether a command, such as `drop`, has ever selected a particular message.
    was_selected: bool,
    /// The messages that a command has delayed.
    pub(super) delayed: LiteMap<MessageId, ()>,
    /// The index, which exists only while there are many messages and a command has selected one. Clones share it until
    /// one of them changes.
    index: Option<Arc<Index>>,
}

/// An index that finds a message by id or by [`Nth`] without a scan. Most runs never select a message, and need none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Index {
    /// When each message is due, under its id alone and under its [`Nth`] and id.
    due: BTreeMap<(Option<Nth>, MessageId), Due>,
}

impl Index {
    fn add(&mut self, envelope: &Envelope<impl HasKind>, order: u64) {
        for key in index_keys(envelope) {
            self.due.insert(key, (envelope.arrives, order));
        }
    }

    fn remove(&mut self, envelope: &Envelope<impl HasKind>) {
        for key in index_keys(envelope) {
            self.due.remove(&key);
        }
    }

    /// Returns when a message that is not held is due.
    fn due(&self, id: MessageId) -> Option<&Due> {
        self.due.get(&(None, id))
    }

    /// Returns the id of the oldest remaining message among an original and its duplicates.
    fn oldest(&self, which: Nth) -> Option<MessageId> {
        // Duplicates have the same `Nth` and a higher id, so the oldest is first in the range.
        let all = |id| (Some(which), MessageId(id));
        let mut found = self.due.range(all(0)..=all(u64::MAX));
        found.next().map(|(&(_, id), _)| id)
    }
}

fn index_keys<M: HasKind>(envelope: &Envelope<M>) -> [(Option<Nth>, MessageId); 2] {
    let which = Nth {
        kind: envelope.message.kind(),
        from: envelope.from,
        to: envelope.to,
        nth: envelope.nth,
    };
    [(None, envelope.id), (Some(which), envelope.id)]
}

/// Returns the key of a held message, which is due at no time.
fn held_key(id: MessageId) -> Due {
    (Millis(0), id.0)
}

impl<M: HasKind + Clone> Transit<M> {
    pub(super) fn new(processes: usize) -> Self {
        Self {
            moving: BTreeMap::new(),
            held: BTreeMap::new(),
            sent: vec![Vec::new(); processes],
            was_selected: false,
            delayed: Default::default(),
            index: None,
        }
    }

    /// Counts one more message of this kind from `from` to `to`, and returns the new count.
    pub(super) fn count(&mut self, kind: Kind, from: ProcessId, to: ProcessId) -> u32 {
        // The table grows only as needed, because most pairs in a large cluster never communicate.
        let by_receiver = &mut self.sent[usize::from(from.0)];
        let to = usize::from(to.0);
        if by_receiver.len() <= to {
            by_receiver.resize(to + 1, Counts::default());
        }
        let sent = &mut by_receiver[to][kind as usize];
        *sent = sent.saturating_add(1);
        *sent
    }

    pub(super) fn was_sent(&self, which: Nth) -> bool {
        let Nth {
            kind,
            from,
            to,
            nth,
        } = which;
        let by_receiver = self.sent.get(usize::from(from.0));
        let counts = by_receiver.and_then(|by_receiver| by_receiver.get(usize::from(to.0)));
        nth > 0 && counts.is_some_and(|counts| nth <= counts[kind as usize])
    }

    pub(super) fn next_due(&self) -> Option<Due> {
        self.moving.keys().next().copied()
    }

    pub(super) fn pop_next(&mut self) -> Option<Envelope<M>> {
        let (_, envelope) = self.moving.pop_first()?;
        if let Some(index) = &mut self.index {
            Arc::make_mut(index).remove(&envelope);
            self.update_index();
        }
        Some(envelope)
    }

    /// Adds a message that is in flight or held. `order` breaks ties between messages that arrive at the same instant.
    pub(super) fn put(&mut self, envelope: Envelope<M>, order: u64) {
        if let Some(index) = &mut self.index {
            Arc::make_mut(index).add(&envelope, order);
        }
        // A held message has no arrival time, so it stays out of the delivery queue.
        if envelope.held {
            self.held.insert(held_key(envelope.id), envelope);
        } else {
            self.moving.insert((envelope.arrives, order), envelope);
        }
        self.update_index();
    }

    /// Allows the index to be built, because a command is about to select a message. Returns the number of messages on
    /// the first call and 0 afterward, as an estimate of the time that this takes.
    pub(super) fn enable_index(&mut self) -> usize {
        if std::mem::replace(&mut self.was_selected, true) {
            return 0;
        }
        self.update_index();
        self.len()
    }

    /// Builds the index above `MAX_SCAN` messages, and drops it below half that. The gap between the two thresholds
    /// keeps rebuilding rare.
    #[inline]
    fn update_index(&mut self) {
        match self.index {
            None if self.was_selected && self.len() > MAX_SCAN => self.build_index(),
            Some(_) if self.len() < MAX_SCAN / 2 => self.index = None,
            _ => {}
        }
    }

    #[cold]
    fn build_index(&mut self) {
        let mut index = Index::default();
        for (due, envelope) in &self.moving {
            index.add(envelope, due.1);
        }
        for envelope in self.held.values() {
            // The index does not use a held message's tie-breaking order, so pass 0.
            index.add(envelope, 0);
        }
        self.index = Some(Arc::new(index));
    }

    /// Returns the selected message, or the reason why it is not in the network.
    pub(super) fn find(&self, selector: Selector) -> Result<&Envelope<M>, Refusal> {
        let found = match selector {
            Selector::Id(id) => self.find_id(id),
            Selector::Nth(which) => self.find_nth(which),
        };
        found.ok_or(match selector {
            Selector::Nth(which) if !self.was_sent(which) => Refusal::MessageNotSent,
            _ => Refusal::MessageGone,
        })
    }

    fn find_id(&self, id: MessageId) -> Option<&Envelope<M>> {
        if let Some(held) = self.held.get(&held_key(id)) {
            return Some(held);
        }
        match &self.index {
            Some(index) => self.moving.get(index.due(id)?),
            None => self.moving.values().find(|envelope| envelope.id == id),
        }
    }

    /// Returns the oldest remaining message among an original and its duplicates.
    fn find_nth(&self, which: Nth) -> Option<&Envelope<M>> {
        if let Some(index) = &self.index {
            return self.find_id(index.oldest(which)?);
        }
        let is_match = |envelope: &&Envelope<M>| {
            (envelope.nth, envelope.from, envelope.to) == (which.nth, which.from, which.to)
                && envelope.message.kind() == which.kind
        };
        let all = self.moving.values().chain(self.held.values());
        // Compare ids rather than arrival times, because a duplicate may overtake its original.
        all.filter(is_match).min_by_key(|envelope| envelope.id)
    }

    /// Removes and returns a message.
    pub(super) fn take(&mut self, id: MessageId) -> Option<Envelope<M>> {
        // One removal is often followed by more, so the index is worth building.
        self.enable_index();
        let envelope = match (self.held.remove(&held_key(id)), &self.index) {
            (Some(held), _) => held,
            (None, Some(index)) => self.moving.remove(index.due(id)?)?,
            (None, None) => {
                let (&due, _) = self.moving.iter().find(|(_, envelope)| envelope.id == id)?;
                self.moving.remove(&due)?
            }
        };
        if let Some(index) = &mut self.index {
            Arc::make_mut(index).remove(&envelope);
        }
        Some(envelope)
    }

    /// Removes all messages except those from `sender`.
    pub(super) fn retain_sent_by(&mut self, sender: ProcessId) {
        (self.was_selected, self.index) = (false, None);
        self.moving.retain(|_, envelope| envelope.from == sender);
        self.held.retain(|_, envelope| envelope.from == sender);
    }

    pub(super) fn has_index(&self) -> bool {
        self.index.is_some()
    }

    /// Returns the number of messages that are in flight or held.
    pub(super) fn len(&self) -> usize {
        self.moving.len() + self.held.len()
    }

    pub(super) fn moving(&self) -> impl Iterator<Item = &Envelope<M>> {
        self.moving.values()
    }

    pub(super) fn held(&self) -> impl Iterator<Item = &Envelope<M>> {
        self.held.values()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::ProcessId;
    use crate::nemesis::Nemesis;
    use crate::simulation::{Cluster, Command};

    /// Returns whether the index and a scan agree on every message, both by id and by `Nth`.
    fn finds_all(cluster: &Cluster) -> bool {
        let transit = &cluster.transit;
        let mut plain = transit.clone();
        plain.index = None;
        let mut all = transit.moving().chain(transit.held());
        all.all(|envelope| {
            let &Envelope {
                id, from, to, nth, ..
            } = envelope;
            let kind = envelope.message.kind();
            let named = Nth {
                kind,
                from,
                to,
                nth,
            };
            let selectors = [Selector::Id(id), Selector::Nth(named)];
            selectors
                .into_iter()
                .all(|its| transit.find(its) == plain.find(its))
        })
    }

    #[test]
    fn index_agrees_with_a_scan() {
        let mut looked = 0;
        for seed in 0..6 {
            let mut cluster = Cluster::new(&Nemesis::setup(seed, 2, 30, 1)).unwrap();
            let mut nemesis = Nemesis::with_every_fault(seed);
            let mut events = Vec::new();
            for step in 0..200 {
                let command = nemesis.command(&cluster);
                cluster.apply(command, &mut events);
                cluster.step(&mut events);
                // Compare only at every eighth step: the comparison is quadratic, and an error in the index outlasts a
                // few steps.
                assert!(step % 8 != 0 || finds_all(&cluster), "{seed}");
                if let Some(index) = &cluster.transit.index {
                    looked += cluster.transit.len();
                    assert_eq!(index.due.len(), 2 * cluster.transit.len());
                }
            }
        }
        assert!(looked > 10_000, "{looked}");
    }

    #[test]
    fn holding_many_messages_builds_the_index() {
        let mut cluster = Cluster::new(&Nemesis::setup(0, 1, 100, 1)).unwrap();
        let (process, value, mut events) = (ProcessId(0), "Hello".into(), Vec::new());
        cluster.apply(Command::Propose { process, value }, &mut events);
        assert!(cluster.transit.index.is_none(), "no message was selected");
        cluster.apply(Command::Hold { message: None }, &mut events);
        assert!(cluster.transit.index.is_some());
    }
}
