//! The [`Cluster`] type, which holds all state of a simulation: its construction and its accessors.
//!
//! The other files of this module add its behavior. `advance.rs` has the event loop.
//!
//! The *script* is the list of commands that are scheduled for later. A *held* message is paused in the network until a
//! command releases or delivers it. A *mutation* is a switch that deliberately breaks one rule of the protocol, or
//! replaces it with a safe variant.

use std::sync::Arc;

use litemap::LiteMap;

use crate::base::{ProcessId, Quorums, Roles, Value, Vote};
use crate::protocol::{
    Any, Extensions, Mutations, Obstacle, Parameters, Protocol, Sent, Tally, TimerName,
};

use super::links::Links;
use super::process::AllNodes;
use super::queue::{Scheduled, SharedQueue};
use super::rng::Rng;
use super::transit::{Due, Transit};
use super::violations::Violations;
use super::waiting::Waiting;
use super::{Asked, Command, Envelope, Event, Fact, Millis, Network, Process, Setup, SetupError};

/// The number of *looks* (small operations, such as examining one tally of votes) that take about as long as one event.
/// A run's *cost* estimates how long it takes to replay, in events.
const LOOKS_PER_EVENT: u64 = 256;

/// A simulated cluster: its processes, network, timers and virtual time. A clone continues independently.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cluster<P: Protocol = Any> {
    pub(super) now: Millis,
    pub(super) setup: Arc<Config<P>>,
    pub(super) network: Network,
    pub(super) links: Links,
    pub(super) processes: Vec<Process<P>>,
    /// The text of each value. A `Value` is an index into this list.
    values: Vec<Arc<str>>,
    /// The indexes of `values`, sorted by text. A replicated log adds a value for every command, so lookups use binary
    /// search.
    by_text: Vec<u32>,
    /// The protocol's global view. It sees every step as it happens, and so knows what is chosen.
    pub(super) observer: P::Observer,
    /// The violations so far, or `None` if the invariants are not checked.
    pub(super) violations: Option<Violations>,
    pub(super) rng: Rng,
    /// The messages that are in flight or held.
    pub(super) transit: Transit<P::Message>,
    /// The commands that are scheduled for a time.
    pub(super) script: SharedQueue<Scheduled>,
    /// The commands that replay what a user did, each after a given number of events, in order.
    pub(super) replayed: SharedQueue<Asked>,
    /// The running timers, ordered by when they fire.
    pub(super) timers: LiteMap<Due, (ProcessId, TimerName)>,
    /// The timers that are set under manual delivery, with their durations. They start when it ends.
    pub(super) stopped_timers: Vec<(ProcessId, TimerName, Millis)>,
    /// The commands that wait for a message to be sent.
    pub(super) waiting: Waiting,
    /// The counter that orders things that are due at the same instant.
    next_order: u64,
    /// The number of timers that were started before the script was scheduled. Timers and script entries take their
    /// tie-breaking order from one counter, so subtracting this gives an entry's position in the script.
    #[doc(hidden)]
    pub initial_timers: u32,
    /// The id of the next message.
    pub(super) next_message: u64,
    /// The number of events so far.
    pub(super) recorded: u64,
    /// The cost of the operations that produced no event, measured in events.
    extra_work: u64,
}

/// The settings that do not change during a run. Clones of a cluster share them.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Config<P: Protocol> {
    /// The roles of each process.
    roles: Vec<Roles>,
    pub(super) quorums: Quorums,
    pub(super) mutations: Mutations,
    /// The durable state that every crash of an acceptor loses.
    pub(super) amnesia: crate::base::Amnesia,
    pub(super) retry: super::Retry,
    /// The time between two heartbeats of a leader, if leaders send any.
    pub(super) heartbeat: Option<Millis>,
    /// The pause between a client's commands, if clients keep sending them.
    pub(super) workload: Option<Millis>,
    pub(super) extensions: Extensions,
    /// The process names, for the texts of membership changes such as "replace A with D". Empty if the membership is
    /// fixed.
    pub(super) names: Vec<Arc<str>>,
    /// The protocol's own settings.
    pub(super) protocol: P::Config,
}

impl Cluster {
    /// Creates a cluster at time 0, running the built-in protocol that the setup names.
    ///
    /// # Errors
    /// Fails if the setup is invalid.
    pub fn new(setup: &Setup) -> Result<Self, SetupError> {
        Self::of_protocol(setup)
    }
}

impl<P: Protocol + 'static> Cluster<P> {
    /// Returns this cluster as a `Cluster<Any>`, if it runs a built-in protocol.
    #[doc(hidden)]
    #[inline(always)]
    pub fn built_in(&self) -> Option<&Cluster> {
        (self as &dyn std::any::Any).downcast_ref()
    }

    /// Returns the text to propose to a server so that it counts as a new command. A server treats a command that it
    /// has already executed as a retry, so such a text gets a tag like `#2`.
    pub fn asked_anew(&self, process: ProcessId, text: &Arc<str>) -> Arc<str> {
        let known = self.values().iter().position(|known| known == text);
        let replica = self
            .built_in()
            .and_then(|cluster| cluster.process(process))
            .and_then(|process| process.node.multi()?.replica.as_ref());
        // For a protocol that is not built in, the simulator cannot see which commands were executed. So it assumes
        // that this one was.
        let is_opaque = self.built_in().is_none() && P::takes_commands(self.config());
        let is_done = is_opaque
            || known
                .zip(replica)
                .is_some_and(|(place, replica)| replica.has_executed(Value(place as u32)));
        match is_done {
            true => self.numbered(text),
            false => text.clone(),
        }
    }
}

impl<P: Protocol> Cluster<P> {
    /// Creates a cluster at time 0 that runs the protocol `P`, whichever protocol the setup names.
    ///
    /// # Errors
    /// Fails if the setup is invalid, like [`Cluster::new`].
    pub fn of_protocol(setup: &Setup) -> Result<Self, SetupError> {
        Self::with_config(setup, P::config)
    }

    /// Like [`Cluster::of_protocol`], for a protocol whose settings need more than a setup provides. `config` builds
    /// those settings.
    #[doc(hidden)]
    pub fn with_config(
        setup: &Setup,
        config: impl FnOnce(Parameters) -> P::Config,
    ) -> Result<Self, SetupError> {
        // This is the only place where the simulator validates a setup, so the rest of it assumes a valid one.
        setup.validate()?;
        let parameters = setup.parameters()?;
        let quorums = parameters.quorums.clone();
        let protocol = config(parameters);
        let process = |id| Process {
            joined: !setup.late.contains(id),
            ..Process::new(P::node(&protocol, id, setup.spec(id).roles))
        };
        let values = P::values(&protocol);
        let mut cluster = Self {
            now: Millis(0),
            network: setup.network,
            links: Links::default(),
            processes: setup.ids().map(process).collect(),
            values: Vec::new(),
            by_text: Vec::new(),
            observer: P::observer(&protocol),
            violations: Some(Violations::default()),
            rng: Rng::new(setup.seed),
            transit: Transit::new(setup.processes.len()),
            script: SharedQueue::default(),
            replayed: SharedQueue::default(),
            timers: LiteMap::new(),
            stopped_timers: Vec::new(),
            waiting: Waiting::default(),
            next_order: 0,
            initial_timers: 0,
            next_message: 0,
            recorded: 0,
            extra_work: 0,
            setup: Arc::new(Config {
                roles: setup.processes.iter().map(|spec| spec.roles).collect(),
                quorums,
                mutations: setup.mutations,
                amnesia: setup.amnesia(),
                retry: setup.retry,
                heartbeat: setup.heartbeat,
                workload: setup.workload,
                extensions: setup.extensions,
                names: match setup.extensions.window {
                    Some(_) => setup
                        .processes
                        .iter()
                        .map(|spec| spec.name.clone())
                        .collect(),
                    None => Vec::new(),
                },
                protocol,
            }),
        };
        for &value in values {
            cluster.intern(&value.into());
        }
        for id in setup.ids().filter(|id| !setup.late.contains(*id)) {
            cluster.start(id, &mut Vec::new());
        }
        cluster.initial_timers = cluster.next_order as u32;
        Ok(cluster)
    }

    /// Returns a copy of this cluster that continues with the settings and rules of `other`, which must have the same
    /// processes.
    pub fn under_rules_of(&self, other: &Self) -> Self {
        let setup = other.setup.clone();
        Self {
            setup,
            ..self.clone()
        }
    }

    /// Creates a cluster at time 0 with the same processes and protocol as this one, from another setup.
    #[doc(hidden)]
    pub fn started_again(&self, setup: &Setup) -> Result<Self, SetupError> {
        Self::with_config(setup, |it| P::config_again(self.config(), it))
    }

    /// Returns whether a step that is computed on another thread is still missing. See [`Protocol::is_waiting`].
    #[doc(hidden)]
    pub fn is_waiting(&self) -> Option<bool> {
        P::is_waiting(self.config())
    }

    /// Returns the protocol's observer.
    #[doc(hidden)]
    pub fn observer(&self) -> &P::Observer {
        &self.observer
    }

    /// Returns the current virtual time.
    pub fn now(&self) -> Millis {
        self.now
    }

    /// Returns the current acceptors and their quorums.
    pub fn quorums(&self) -> &Quorums {
        self.membership()
            .map_or(&self.setup.quorums, |all| &all.current().quorums)
    }

    /// Returns the run's settings for membership changes and leases.
    pub fn extensions(&self) -> Extensions {
        self.setup.extensions
    }

    /// Returns the protocol's shared settings.
    #[doc(hidden)]
    pub fn config(&self) -> &P::Config {
        &self.setup.protocol
    }

    /// Returns the run's single-decree mutations.
    pub fn mutations(&self) -> Mutations {
        self.setup.mutations
    }

    /// Returns the network's current settings.
    pub fn network(&self) -> Network {
        self.network
    }

    /// Returns whether the network link from `from` to `to` is cut.
    pub fn is_cut(&self, from: ProcessId, to: ProcessId) -> bool {
        self.links.is_cut(from, to)
    }

    /// Returns whether two processes can reach each other.
    #[doc(hidden)]
    pub fn are_linked(&self, one: ProcessId, other: ProcessId) -> bool {
        !self.is_cut(one, other) && !self.is_cut(other, one)
    }

    /// Returns, for each sender, the processes that it cannot reach. Empty if nothing is cut.
    ///
    /// Senders may share a set, so a set may contain its own sender. A process always reaches itself nonetheless.
    pub fn cuts(&self) -> &[Arc<crate::base::ProcessSet>] {
        self.links.all_cut()
    }

    /// Returns the delay of the link from `from` to `to`, or `None` if it uses the network's.
    pub fn link_delay(&self, from: ProcessId, to: ProcessId) -> Option<super::DelayRange> {
        self.links.delay(from, to)
    }

    /// Returns a process, if it exists and has joined.
    pub fn process(&self, id: ProcessId) -> Option<&Process<P>> {
        let process = self.processes.get(usize::from(id.0));
        process.filter(|process| process.joined)
    }

    /// Returns the roles of a process. An unknown process has none.
    pub fn roles(&self, id: ProcessId) -> Roles {
        let roles = self.setup.roles.get(usize::from(id.0));
        roles.copied().unwrap_or_default()
    }

    /// Iterates over the processes that have joined, in id order.
    pub fn processes(&self) -> impl Iterator<Item = (ProcessId, &Process<P>)> {
        let all = (0..).map(ProcessId).zip(&self.processes);
        all.filter(|(_, process)| process.joined)
    }

    /// Returns the text of a value of this run.
    pub fn text(&self, value: Value) -> &Arc<str> {
        &self.values[value.0 as usize]
    }

    /// Returns the texts of all values so far, indexed by value.
    pub fn values(&self) -> &[Arc<str>] {
        &self.values
    }

    /// Returns the texts of the values so far, without the protocol's own, such as the no-op.
    #[doc(hidden)]
    pub fn proposed_values(&self) -> &[Arc<str>] {
        &self.values[P::values(&self.setup.protocol).len()..]
    }

    /// Returns the first value that was chosen, with its ballot. For a replicated log, this refers to slot 1.
    pub fn chosen(&self) -> Option<Vote> {
        P::chosen(&self.observer)
    }

    /// Returns the first command that was chosen in a log slot, with its ballot. Slots count from 1.
    pub fn chosen_in(&self, slot: u32) -> Option<Vote> {
        P::chosen_in(&self.observer, slot)
    }

    /// Returns all votes that were cast so far, grouped by ballot and value. For a replicated log, this refers to slot
    /// 1.
    pub fn votes_cast(&self) -> &[Tally] {
        P::votes_cast(&self.observer)
    }

    /// Iterates over the messages in flight, in order of arrival.
    pub fn in_flight(&self) -> impl Iterator<Item = &Envelope<P::Message>> {
        self.transit.moving()
    }

    /// Iterates over the held messages, in sending order.
    pub fn held(&self) -> impl Iterator<Item = &Envelope<P::Message>> {
        self.transit.held()
    }

    /// Iterates over all messages in the network: first those in flight, and then the held ones.
    pub fn under_way(&self) -> impl Iterator<Item = &Envelope<P::Message>> {
        self.in_flight().chain(self.held())
    }

    /// Returns the first `most` messages of [`Cluster::under_way`], sorted by id. The limit matters because a large run
    /// can have a million messages.
    pub fn by_number(&self, most: usize) -> Vec<&Envelope<P::Message>> {
        let mut all: Vec<&Envelope<P::Message>> = self.under_way().take(most).collect();
        all.sort_by_cached_key(|envelope| envelope.id.0);
        all
    }

    /// Returns the number of messages that are in flight or held.
    pub fn count_under_way(&self) -> usize {
        self.transit.len()
    }

    /// Returns the commands that wait for a message to be sent, oldest first. At the end of a run, these name messages
    /// that were never sent.
    pub fn waiting(&self) -> Vec<&Command> {
        self.waiting.all()
    }

    /// Iterates over the scheduled commands, each with its time and the entry number that [`Command::Cancel`] takes.
    /// Commands from [`Cluster::schedule_after`] come last, and have no number.
    pub fn planned(&self) -> impl Iterator<Item = (Millis, Option<u32>, &Command)> {
        let script = self.script.remaining().iter();
        let script = script.map(|&((at, order), ref command)| {
            (at, Some(entry_of(order, self.initial_timers)), command)
        });
        let asked = self.replayed.remaining().iter();
        script.chain(asked.map(|asked| (asked.at, None, &asked.command)))
    }

    /// Returns the next value that the script will make a process propose.
    #[doc(hidden)]
    pub fn planned_value(&self, id: ProcessId) -> Option<&Arc<str>> {
        self.planned().find_map(|(_, _, command)| match command {
            Command::Propose { process, value } if *process == id => Some(value),
            _ => None,
        })
    }

    /// Returns whether a script entry is still scheduled. For `None`, returns whether any command is scheduled or
    /// waiting.
    pub(super) fn is_planned(&self, entry: Option<u32>) -> bool {
        let mut planned = self.planned();
        match entry {
            None => planned.next().is_some() || !self.waiting.is_empty(),
            _ => planned.any(|(_, known, _)| known == entry),
        }
    }

    /// Removes one script entry, or for `None` all scheduled and waiting commands.
    pub(super) fn cancel(&mut self, entry: Option<u32>, events: &mut Vec<Event<P>>) {
        let mut dropped = Vec::new();
        self.script.remaining_mut().retain(|((_, order), command)| {
            let known = Some(entry_of(*order, self.initial_timers));
            let stays = entry.is_some() && known != entry;
            if !stays {
                dropped.push((known, command.clone()));
            }
            stays
        });
        // Canceling everything also removes the replayed commands, and those that wait for a message that may never be
        // sent.
        if entry.is_none() {
            let asked = std::mem::take(&mut self.replayed);
            let asked = asked.remaining().iter().cloned();
            dropped.extend(asked.map(|asked| (None, asked.command)));
            let waiting = std::mem::take(&mut self.waiting).into_all();
            dropped.extend(waiting.map(|command| (None, command)));
        }
        for (entry, command) in dropped {
            self.record(events, Fact::Cancelled { command, entry });
        }
    }

    /// Returns the number of events since the run began.
    pub fn recorded(&self) -> u64 {
        self.recorded
    }

    /// Returns the cost of the run so far, measured in events: the events themselves, plus the equivalent of any other
    /// expensive operations. This predicts how long a replay takes, so limits on a run's length are based on it.
    pub fn work(&self) -> u64 {
        self.recorded + self.extra_work
    }

    /// Returns the number of retained items that grow with a run: messages in the network, vote tallies and waiting
    /// commands.
    pub fn kept(&self) -> usize {
        let processes = self.processes.iter();
        let learners = processes.filter_map(|process| P::learner(&process.node));
        let known = learners.map(|learner| learner.tallies().len());
        let votes = known.sum::<usize>() + self.votes_cast().len();
        self.transit.len() + self.waiting.len() + votes
    }

    /// Returns whether the cluster currently maintains its lookup index of the messages in the network.
    #[doc(hidden)]
    pub fn has_message_index(&self) -> bool {
        self.transit.has_index()
    }

    /// Returns the reason why the processes that are up cannot choose a value, if there is one. The single-value
    /// protocols also take into account the messages in flight, and the votes of acceptors that have since crashed.
    pub fn obstacle(&self) -> Option<Obstacle> {
        let sent = |envelope: &Envelope<P::Message>| Sent {
            from: envelope.from,
            to: envelope.to,
            message: envelope.message.clone(),
        };
        let under_way: Vec<_> = self.under_way().map(sent).collect();
        let nodes = AllNodes(&self.processes);
        P::obstacle(&self.observer, &self.setup.protocol, &nodes, &under_way)
    }

    pub(super) fn process_mut(&mut self, id: ProcessId) -> &mut Process<P> {
        &mut self.processes[usize::from(id.0)]
    }

    /// Returns the value with this text, and adds it to the table if it is new.
    pub(super) fn intern(&mut self, text: &Arc<str>) -> Value {
        let known = |place: &u32| self.values[*place as usize].as_ref().cmp(text.as_ref());
        match self.by_text.binary_search_by(known) {
            Ok(found) => Value(self.by_text[found]),
            Err(before) => {
                let place = self.values.len() as u32;
                self.values.push(text.clone());
                self.by_text.insert(before, place);
                Value(place)
            }
        }
    }

    /// Returns `text` if it is a new value in this run, and otherwise `text` with the first unused tag, such as `#2`.
    pub(super) fn numbered(&self, text: &Arc<str>) -> Arc<str> {
        let is_known = |text: &str| {
            let place = |place: &u32| self.values[*place as usize].as_ref().cmp(text);
            self.by_text.binary_search_by(place).is_ok()
        };
        if !is_known(text) {
            return text.clone();
        }
        let with = |number: u32| format!("{text} #{number}");
        // The same text can occur thousands of times, so find the tag by doubling and then bisecting.
        let mut free = 2;
        while is_known(&with(free)) {
            free *= 2;
        }
        let mut taken = free / 2;
        while free - taken > 1 {
            let middle = taken + (free - taken) / 2;
            match is_known(&with(middle)) {
                true => taken = middle,
                false => free = middle,
            }
        }
        with(free).into()
    }

    /// Returns a new tie-breaker, which sorts after everything that was scheduled earlier for the same instant.
    pub(super) fn next_order(&mut self) -> u64 {
        self.next_order += 1;
        self.next_order
    }

    /// Adds `looks` small operations to the cost of the run.
    pub(super) fn charge(&mut self, looks: usize) {
        // Round down, because the few operations of an ordinary step are part of its event's cost.
        self.extra_work += looks as u64 / LOOKS_PER_EVENT;
    }

    /// Appends an event at the current time.
    pub(super) fn record(&mut self, events: &mut Vec<Event<P>>, fact: Fact<P>) {
        // Events are counted only here, so the count is always the index of the next event.
        self.recorded += 1;
        events.push(Event { at: self.now, fact });
    }
}

/// Converts a scheduling order to a script entry number. The script is scheduled right after the initial timers.
fn entry_of(order: u64, initial_timers: u32) -> u32 {
    // Orders count from 1, and entries from 0.
    (order - 1) as u32 - initial_timers
}
