//! The display names of a run's processes, ballots, values and messages.
//!
//! A *token* is a piece of a sentence that records what it is, such as a process's name or a ballot.

use std::sync::Arc;

use crate::base::i18n::{list, translate};
use crate::base::{
    Ballot, Phrase, ProcessId, ProcessSet, Token, Value, Vocabulary, Vote, shorten, shorten_name,
    t, tp,
};
use crate::protocol::{Any, Kind, Protocol};
use crate::simulation::{Cluster, Envelope, Millis, Setup};

/// The most characters of a value that the description of an event shows.
const MAX_VALUE_CHARS: usize = 24;

/// Escapes and shortens a value, as descriptions of events show it.
pub fn shorten_value(value: &str) -> String {
    shorten(value, MAX_VALUE_CHARS)
}

/// Formats the processes, ballots, values and events of one run for display.
pub struct Names<'a, P: Protocol = Any> {
    pub(super) setup: &'a Setup,
    pub(super) cluster: &'a Cluster<P>,
    /// The same cluster, if it runs a built-in protocol. Only then can `result_text` look up the result that a server's
    /// reply to a client carries.
    pub(super) built_in: Option<&'a Cluster>,
    values: &'a [Arc<str>],
    /// See [`Cluster::known_slots`].
    known_slots: &'a [(u32, Vote)],
    /// The maximum number of characters of a value.
    pub(super) value_limit: usize,
    /// The maximum number of characters of the proposer's name in a ballot.
    name_limit: usize,
}

impl<P: Protocol> Clone for Names<'_, P> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<P: Protocol> Copy for Names<'_, P> {}

impl<P: Protocol> Vocabulary for Names<'_, P> {
    fn name(&self, id: ProcessId) -> Arc<str> {
        // A refused command may name a process that does not exist, and its sentence still needs a name.
        let spec = self.setup.processes.get(usize::from(id.0));
        spec.map_or_else(|| format!("#{}", id.0).into(), |spec| spec.name.clone())
    }

    fn ballot_text(&self, ballot: Ballot) -> String {
        // `Ballot::NONE` is a placeholder, and is never shown.
        if ballot.is_none() {
            return String::new();
        }
        self.ballot_with(ballot, &|name| shorten_name(name, self.name_limit))
    }

    fn value_text(&self, value: Value) -> String {
        // The event may come from a later state of the run, with a value that this cluster does not have yet. Show its
        // number in that case.
        let text = self.values.get(value.0 as usize);
        let Some(text) = text else {
            return format!("value {}", value.0);
        };
        // A membership change, such as "replace A with D", gets more room so that its server names are not cut off.
        let changes = self.cluster.membership();
        if self.value_limit == MAX_VALUE_CHARS && changes.is_some_and(|all| all.is_change(value)) {
            return shorten(text, 3 * MAX_VALUE_CHARS);
        }
        let short = shorten(text, self.value_limit);
        let is_alike =
            |other: &Arc<str>| other != text && shorten(other, self.value_limit) == short;
        // If two values would look the same when cut off, show their ends too. Skip this with many values, as in a
        // replicated log, where comparing them would be too slow.
        match short.ends_with('…') && self.values.len() <= 16 && self.values.iter().any(is_alike)
        {
            true => shorten_among(text, self.values, self.value_limit),
            false => short,
        }
    }

    fn was_known(&self, slot: u32, proposal: Vote) -> bool {
        self.known_slots.contains(&(slot, proposal))
    }

    fn result_text(&self, by: Option<ProcessId>, command: Value, after: u32) -> Option<String> {
        let cluster = self.built_in.filter(|its| its.is_request(command))?;
        // If the replying server is not given, the result is shown only if all servers that have one agree on it.
        let servers = self.setup.ids().filter(|id| by.is_none_or(|by| by == *id));
        let mut results = servers.filter_map(|id| cluster.result(id, command, after));
        let result = results.next()?;
        // The server had executed `after` commands when it replied. If this command is not the last of them, the same
        // text was proposed twice, and the reply repeats the earlier result. Say so, except for a read that the leader
        // answers from its own state, which is never in the log.
        let replica = by.and_then(|by| cluster.process(by)?.node.multi()?.replica.as_ref());
        let latest = replica.and_then(|its| its.done().get(after.checked_sub(1)? as usize));
        let is_repeat = latest.is_some_and(|latest| *latest != command);
        let is_repeat = is_repeat && !Any::is_local_read(cluster.config(), cluster.text(command));
        results.all(|other| other == result).then(|| {
            match result.map_or(t!("nothing").into(), |number| number.to_string()) {
                result if is_repeat => t!("{result}, from its earlier execution"),
                result => result,
            }
        })
    }
}

impl<'a, P: Protocol + 'static> Names<'a, P> {
    /// Creates the names for a cluster that was built from this setup.
    pub fn new(setup: &'a Setup, cluster: &'a Cluster<P>) -> Self {
        Self {
            built_in: cluster.built_in(),
            ..Self::of_protocol(setup, cluster)
        }
    }
}

impl<'a, P: Protocol> Names<'a, P> {
    /// Like [`Names::new`], for a cluster of any protocol.
    pub fn of_protocol(setup: &'a Setup, cluster: &'a Cluster<P>) -> Self {
        Self {
            setup,
            cluster,
            built_in: None,
            values: cluster.values(),
            known_slots: cluster.known_slots(),
            value_limit: MAX_VALUE_CHARS,
            name_limit: MAX_VALUE_CHARS,
        }
    }

    /// Returns the setup that the process names come from.
    #[doc(hidden)]
    pub fn setup(&self) -> &'a Setup {
        self.setup
    }

    /// Returns the cluster that the values come from.
    #[doc(hidden)]
    pub fn cluster(&self) -> &'a Cluster<P> {
        self.cluster
    }

    /// Returns these names with another table of values, for events that are later than the cluster's state.
    pub fn knowing(self, values: &'a [Arc<str>]) -> Self {
        Self { values, ..self }
    }

    /// Like [`Names::knowing`], for [`Cluster::known_slots`].
    #[doc(hidden)]
    pub fn with_known_slots(self, known_slots: &'a [(u32, Vote)]) -> Self {
        Self {
            known_slots,
            ..self
        }
    }

    /// Returns these names with values cut to `value_limit` characters, and the proposer's name in a ballot to half
    /// of that.
    pub fn shortened(self, value_limit: usize) -> Self {
        let name_limit = value_limit / 2;
        Self {
            value_limit,
            name_limit,
            ..self
        }
    }

    /// Returns the token for a process's name, with invisible characters escaped.
    pub fn process(&self, id: ProcessId) -> Token {
        Vocabulary::process(self, id)
    }

    /// Returns the unescaped name of a process. An unknown process is named by its number.
    pub fn name(&self, id: ProcessId) -> Arc<str> {
        Vocabulary::name(self, id)
    }

    /// Returns the token for a ballot, such as `1.P`.
    pub fn ballot(&self, ballot: Ballot) -> Token {
        Vocabulary::ballot(self, ballot)
    }

    /// Returns a ballot as plain text: the label that a text script gave it, or else the round, a dot and the
    /// proposer's name, shortened if it is long.
    pub fn ballot_text(&self, ballot: Ballot) -> String {
        Vocabulary::ballot_text(self, ballot)
    }

    /// Returns a ballot's label, or else its round. The proposer's name follows as `abbreviate` writes it, unless the
    /// label alone identifies the ballot.
    #[doc(hidden)]
    pub fn ballot_with(&self, ballot: Ballot, abbreviate: &dyn Fn(&str) -> String) -> String {
        let name = || abbreviate(&self.name(ballot.proposer));
        match self.setup.extensions.labels.shown(ballot) {
            Some((label, false)) => shorten(label, usize::MAX),
            Some((label, true)) => format!("{}.{}", shorten(label, usize::MAX), name()),
            None => format!("{}.{}", ballot.round.0, name()),
        }
    }

    /// Returns the token for a value, in quotation marks.
    pub fn value(&self, value: Value) -> Token {
        Vocabulary::value(self, value)
    }

    /// Returns a value as plain text, shortened if it is long.
    pub fn value_text(&self, value: Value) -> String {
        Vocabulary::value_text(self, value)
    }

    /// Formats a set of processes as a list, such as "A, B and C".
    pub fn list(&self, set: &ProcessSet) -> Phrase {
        Vocabulary::list(self, set)
    }

    /// Returns a ballot as plain text with the proposer's full name, so that different ballots never look the same.
    pub fn whole_ballot(&self, ballot: Ballot) -> String {
        match ballot.is_none() {
            true => String::new(),
            false => format!("{}.{}", ballot.round.0, self.name(ballot.proposer)),
        }
    }

    /// Formats a message, such as `Accept(1.P, Hello)`.
    pub fn message(&self, message: &P::Message) -> Token {
        P::describe_message(self, message)
    }

    /// Returns the name that descriptions of events use for a message kind.
    #[doc(hidden)]
    pub fn kind(&self, kind: Kind) -> &'a str {
        P::kind_name(self.cluster.config(), kind)
    }

    /// Returns the name of a message kind as it is drawn on a message, such as `Prepare`.
    #[doc(hidden)]
    pub fn kind_title(&self, kind: Kind) -> String {
        self.built_in
            .map_or_else(|| self.kind(kind).into(), |_| kind.title())
    }

    /// Describes the roles with which a process joins, such as "a server".
    pub(super) fn roles(&self, id: ProcessId) -> String {
        let spec = self.setup.processes.get(usize::from(id.0));
        let roles = spec.iter().flat_map(|spec| spec.roles.names());
        let roles = Vec::from_iter(roles.map(|name| translate(name).into()));
        match roles.len() {
            // A server is a proposer, an acceptor and a learner.
            3 => t!("a server").into(),
            _ => list(roles),
        }
    }

    /// Formats a time of the run, such as "120 ms".
    pub fn moment(&self, at: Millis) -> String {
        self.cluster.moment(at)
    }

    /// Describes a message with its sender and receiver, such as "Prepare(1.P) from P to A".
    pub fn travels(&self, envelope: &Envelope<P::Message>) -> Phrase {
        let (from, to) = (self.process(envelope.from), self.process(envelope.to));
        tp!(
            "{message} from {from} to {to}",
            message = self.message(&envelope.message)
        )
    }
}

/// Shortens a text to both of its ends or, if one of `others` has the same ends, to the part where the two differ.
fn shorten_among(text: &str, others: &[Arc<str>], limit: usize) -> String {
    let ends = shorten_name(text, limit);
    let is_alike = |other: &&Arc<str>| &***other != text && shorten_name(other, limit) == ends;
    let Some(other) = others.iter().find(is_alike) else {
        return ends;
    };
    let shared = text
        .chars()
        .zip(other.chars())
        .take_while(|(one, other)| one == other);
    let rest: String = text
        .chars()
        .skip(shared.count().saturating_sub(limit / 3))
        .collect();
    shorten(&format!("…{rest}"), limit)
}
