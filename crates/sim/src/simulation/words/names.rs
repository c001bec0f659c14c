//! What processes, ballots and values are called.

use std::sync::Arc;

use crate::base::{
    Ballot, Phrase, ProcessId, ProcessSet, Token, Value, Vocabulary, phrase, shorten, shorten_name,
};
use crate::protocol::{Any, Kind, Protocol};
use crate::simulation::{Cluster, Envelope, Millis, Setup};

/// How many characters of a value are shown.
const VALUE_SHOWN: usize = 24;

/// A value as it is shown in sentences, however long it is and whatever is in it.
pub fn shorten_value(value: &str) -> String {
    shorten(value, VALUE_SHOWN)
}

/// What ids and values are called in one run.
pub struct Names<'a, P: Protocol = Any> {
    setup: &'a Setup,
    pub(super) cluster: &'a Cluster<P>,
    /// The same cluster, if it runs a built-in protocol, whose replies have results.
    pub(super) built_in: Option<&'a Cluster>,
    values: &'a [Arc<str>],
    pub(super) shown: usize,
    named: usize,
}

impl<P: Protocol> Clone for Names<'_, P> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<P: Protocol> Copy for Names<'_, P> {}

impl<P: Protocol> Vocabulary for Names<'_, P> {
    fn name(&self, id: ProcessId) -> Arc<str> {
        // A command may name somebody who is not there, and the sentence that refuses it needs a
        // name.
        let spec = self.setup.processes.get(usize::from(id.0));
        spec.map_or_else(|| format!("#{}", id.0).into(), |spec| spec.name.clone())
    }

    fn ballot_text(&self, ballot: Ballot) -> String {
        // Votes of a protocol without ballots have `Ballot::NONE`, which nobody should read.
        if ballot.is_none() {
            return String::new();
        }
        let name = shorten_name(&self.name(ballot.proposer), self.named);
        format!("{}.{name}", ballot.round.0)
    }

    fn value_text(&self, value: Value) -> String {
        // An event may be told before its cluster has seen it, and the value in it.
        let text = self.values.get(value.0 as usize);
        let Some(text) = text else {
            return format!("value {}", value.0);
        };
        // A sentence has room for the servers that a change names.
        let changes = self.cluster.membership();
        if self.shown == VALUE_SHOWN && changes.is_some_and(|all| all.is_change(value)) {
            return shorten(text, 3 * VALUE_SHOWN);
        }
        let short = shorten(text, self.shown);
        let is_alike = |other: &Arc<str>| other != text && shorten(other, self.shown) == short;
        // Values that begin alike show their ends. A log has too many to compare.
        match short.ends_with('…') && self.values.len() <= 16 && self.values.iter().any(is_alike)
        {
            true => shorten_name(text, self.shown),
            false => short,
        }
    }

    fn result_text(&self, by: Option<ProcessId>, command: Value, after: u32) -> Option<String> {
        let cluster = self.built_in.filter(|its| its.is_request(command))?;
        // A message does not name its sender, so its result is known if the servers agree on it.
        let servers = self.setup.ids().filter(|id| by.is_none_or(|by| by == *id));
        let mut results = servers.filter_map(|id| cluster.result(id, command, after));
        let result = results.next()?;
        // The same text is the same command, so a repeat gets the old result. A leaseholder's read is never logged.
        let replica = by.and_then(|by| cluster.process(by)?.node.multi()?.replica.as_ref());
        let latest = replica.and_then(|its| its.done().get(after.checked_sub(1)? as usize));
        let is_repeat = latest.is_some_and(|latest| *latest != command);
        let remark = match is_repeat && !Any::is_local_read(cluster.config(), cluster.text(command))
        {
            true => ", from its earlier execution",
            false => "",
        };
        results
            .all(|other| other == result)
            .then(|| result.map_or("nothing".into(), |number| number.to_string()) + remark)
    }
}

impl<'a, P: Protocol + 'static> Names<'a, P> {
    /// The names of a cluster that was made of this setup.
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
            shown: VALUE_SHOWN,
            named: VALUE_SHOWN,
        }
    }

    /// The setup whose processes it names.
    #[doc(hidden)]
    pub fn setup(&self) -> &'a Setup {
        self.setup
    }

    /// The same for events that the cluster has still to see, with the texts of their values.
    pub fn knowing(self, values: &'a [Arc<str>]) -> Self {
        Self { values, ..self }
    }

    /// The same, with only so many characters of a value, and half as many of a ballot's owner.
    pub fn shortened(self, shown: usize) -> Self {
        let named = shown / 2;
        Self {
            shown,
            named,
            ..self
        }
    }

    /// The name of a process, as it is shown.
    pub fn process(&self, id: ProcessId) -> Token {
        Vocabulary::process(self, id)
    }

    /// The name as it is; a process that is not there has a number.
    pub fn name(&self, id: ProcessId) -> Arc<str> {
        Vocabulary::name(self, id)
    }

    /// A ballot: the round, a dot, the proposer.
    pub fn ballot(&self, ballot: Ballot) -> Token {
        Vocabulary::ballot(self, ballot)
    }

    /// A ballot as plain text.
    pub fn ballot_text(&self, ballot: Ballot) -> String {
        Vocabulary::ballot_text(self, ballot)
    }

    /// A value in quotation marks.
    pub fn value(&self, value: Value) -> Token {
        Vocabulary::value(self, value)
    }

    /// A value as plain text, shortened.
    pub fn value_text(&self, value: Value) -> String {
        Vocabulary::value_text(self, value)
    }

    /// A list such as "A, B and C".
    pub fn list(&self, set: &ProcessSet) -> Phrase {
        Vocabulary::list(self, set)
    }

    /// The same with the whole name of its owner: no two read alike.
    pub fn whole_ballot(&self, ballot: Ballot) -> String {
        match ballot.is_none() {
            true => String::new(),
            false => format!("{}.{}", ballot.round.0, self.name(ballot.proposer)),
        }
    }

    /// A message as the papers write it.
    pub fn message(&self, message: &P::Message) -> Token {
        P::describe_message(self, message)
    }

    /// What the messages of a kind are called.
    #[doc(hidden)]
    pub fn kind(&self, kind: Kind) -> &'a str {
        P::kind_name(self.cluster.config(), kind)
    }

    /// The same as it is written on a message, such as `Prepare`.
    #[doc(hidden)]
    pub fn kind_title(&self, kind: Kind) -> String {
        self.built_in
            .map_or_else(|| self.kind(kind).into(), |_| kind.title())
    }

    /// What a process joins as.
    pub(super) fn roles(&self, id: ProcessId) -> String {
        let spec = self.setup.processes.get(usize::from(id.0));
        let roles: Vec<&str> = spec.map_or_else(Vec::new, |spec| spec.roles.names().collect());
        match roles.len() {
            3 => "as a server".into(),
            _ => format!("as {}", roles.join(" and ")),
        }
    }

    /// A moment of the run, such as "120 ms".
    pub fn moment(&self, at: Millis) -> String {
        self.cluster.moment(at)
    }

    /// A message and its way, such as "Prepare(1.P) from P to A".
    pub fn travels(&self, envelope: &Envelope<P::Message>) -> Phrase {
        phrase![
            self.message(&envelope.message),
            " from ",
            self.process(envelope.from),
            " to ",
            self.process(envelope.to)
        ]
    }
}
