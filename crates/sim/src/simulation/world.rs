//! The state of a cluster.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::base::{ProcessId, Quorums, Roles, Value, Vote};
use crate::protocol::{
    Any, Extensions, Mutations, Obstacle, Parameters, Protocol, Sent, Tally, TimerName,
};

use super::links::Links;
use super::plan::{Plan, Scheduled};
use super::process::All;
use super::rng::Rng;
use super::transit::{Due, Transit};
use super::waiting::Waiting;
use super::watch::Watch;
use super::{Asked, Command, Envelope, Event, Fact, Millis, Network, Process, Setup, SetupError};

/// Looks at something small that take as long as an event.
const LOOKS: u64 = 256;

/// All state of a running cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cluster<P: Protocol = Any> {
    pub(super) now: Millis,
    pub(super) setup: Arc<Config<P>>,
    pub(super) network: Network,
    pub(super) links: Links,
    pub(super) processes: Vec<Process<P>>,
    values: Vec<Arc<str>>,
    /// Their places, in the order of the texts: each command of a log is another one.
    by_text: Vec<u32>,
    /// Sees every step at the instant at which it is made, and so knows what is chosen.
    pub(super) observer: P::Observer,
    pub(super) watch: Option<Watch>,
    pub(super) rng: Rng,
    pub(super) transit: Transit<P::Message>,
    /// Commands whose time is to come.
    pub(super) script: Plan<Scheduled>,
    /// Commands that come after so many events, in their order.
    pub(super) asked: Plan<Asked>,
    /// The running timers, and whose they are.
    pub(super) timers: BTreeMap<Due, (ProcessId, TimerName)>,
    /// Commands whose message is to come.
    pub(super) waiting: Waiting,
    /// How much was put on a date so far: the order of what happens at the same instant.
    next_order: u64,
    /// How many timers were started before the script was scheduled.
    #[doc(hidden)]
    pub initial_timers: u32,
    pub(super) next_message: u64,
    /// How many events there were.
    pub(super) recorded: u64,
    /// What there was to do beyond those, in events.
    beyond: u64,
}

/// What does not change while a run lasts.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Config<P: Protocol> {
    /// The roles of each process.
    roles: Vec<Roles>,
    pub(super) quorums: Quorums,
    pub(super) mutations: Mutations,
    /// What every crash of an acceptor loses.
    pub(super) amnesia: crate::base::Amnesia,
    pub(super) retry: super::Retry,
    /// The time between two heartbeats of a leader, if leaders send any.
    pub(super) heartbeat: Option<Millis>,
    /// The pause between a client's commands, if clients keep sending them.
    pub(super) workload: Option<Millis>,
    pub(super) extensions: Extensions,
    /// The names that membership changes use in the log. Empty if the membership is fixed.
    pub(super) names: Vec<Arc<str>>,
    /// What the protocol knows.
    pub(super) protocol: P::Config,
}

impl Cluster {
    /// A cluster at time 0, in which nothing has happened, of the protocol that its setup names.
    ///
    /// # Errors
    /// If the setup is unsound, with the name of the field.
    pub fn new(setup: &Setup) -> Result<Self, SetupError> {
        Self::of_protocol(setup)
    }
}

impl<P: Protocol + 'static> Cluster<P> {
    /// The same cluster, if it runs a built-in protocol.
    #[doc(hidden)]
    #[inline(always)]
    pub fn built_in(&self) -> Option<&Cluster> {
        (self as &dyn std::any::Any).downcast_ref()
    }

    /// How to ask a server for a command that reads like this. One that it has carried out is done, however often somebody
    /// asks: whoever wants it once more wants another one, which has a number.
    pub fn asked_anew(&self, process: ProcessId, text: &Arc<str>) -> Arc<str> {
        let known = self.values().iter().position(|known| known == text);
        let replica = self
            .built_in()
            .and_then(|cluster| cluster.process(process))
            .and_then(|process| process.node.multi()?.replica.as_ref());
        // The simulator cannot see what a program has executed.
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
    /// The same of the protocol that is this type's parameter, whatever the setup names.
    ///
    /// # Errors
    /// As [`Cluster::new`].
    pub fn of_protocol(setup: &Setup) -> Result<Self, SetupError> {
        Self::with_config(setup, P::config)
    }

    /// The same for a protocol whose configuration holds more than a setup says.
    #[doc(hidden)]
    pub fn with_config(
        setup: &Setup,
        config: impl FnOnce(Parameters) -> P::Config,
    ) -> Result<Self, SetupError> {
        // Here and nowhere else: what follows relies on it.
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
            watch: Some(Watch::default()),
            rng: Rng::new(setup.seed),
            transit: Transit::new(setup.processes.len()),
            script: Plan::default(),
            asked: Plan::default(),
            timers: BTreeMap::new(),
            waiting: Waiting::default(),
            next_order: 0,
            initial_timers: 0,
            next_message: 0,
            recorded: 0,
            beyond: 0,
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

    /// Returns the same cluster as it goes on under the configuration of another one, which has the same
    /// processes.
    pub fn under_rules_of(&self, other: &Self) -> Self {
        let setup = other.setup.clone();
        Self {
            setup,
            ..self.clone()
        }
    }

    /// A cluster at time 0 with the same processes and protocol, and another setup.
    #[doc(hidden)]
    pub fn started_again(&self, setup: &Setup) -> Result<Self, SetupError> {
        Self::with_config(setup, |it| P::config_again(self.config(), it))
    }

    /// See [`Protocol::is_waiting`].
    #[doc(hidden)]
    pub fn is_waiting(&self) -> Option<bool> {
        P::is_waiting(self.config())
    }

    /// What the protocol's observer has seen.
    #[doc(hidden)]
    pub fn observer(&self) -> &P::Observer {
        &self.observer
    }

    /// The virtual time.
    pub fn now(&self) -> Millis {
        self.now
    }

    /// The acceptors of the current configuration and what makes a quorum of them.
    pub fn quorums(&self) -> &Quorums {
        self.membership()
            .map_or(&self.setup.quorums, |all| &all.current().quorums)
    }

    /// The run's settings for membership changes and leases.
    pub fn extensions(&self) -> Extensions {
        self.setup.extensions
    }

    /// What the protocol knows of the whole cluster.
    #[doc(hidden)]
    pub fn config(&self) -> &P::Config {
        &self.setup.protocol
    }

    /// Which rules are broken.
    pub fn mutations(&self) -> Mutations {
        self.setup.mutations
    }

    /// The network's settings as they are now.
    pub fn network(&self) -> Network {
        self.network
    }

    /// Whether what one process sends to another now would be stopped on its link.
    pub fn is_cut(&self, from: ProcessId, to: ProcessId) -> bool {
        self.links.is_cut(from, to)
    }

    /// For each sender, whom it does not reach; empty as long as nothing is cut. A process reaches
    /// itself even if it is in its set, which it may share with others.
    pub fn cuts(&self) -> &[Arc<crate::base::ProcessSet>] {
        self.links.all_cut()
    }

    /// The delays that a direction of a link has of its own, if it does not have the network's.
    pub fn link_delay(&self, from: ProcessId, to: ProcessId) -> Option<super::DelayRange> {
        self.links.delay(from, to)
    }

    /// A process, if there is one with this id, and it has joined.
    pub fn process(&self, id: ProcessId) -> Option<&Process<P>> {
        let process = self.processes.get(usize::from(id.0));
        process.filter(|process| process.joined)
    }

    /// The roles of a process; none, if there is no process with this id.
    pub fn roles(&self, id: ProcessId) -> Roles {
        let roles = self.setup.roles.get(usize::from(id.0));
        roles.copied().unwrap_or_default()
    }

    /// All processes that are there, in the order of their ids.
    pub fn processes(&self) -> impl Iterator<Item = (ProcessId, &Process<P>)> {
        let all = (0..).map(ProcessId).zip(&self.processes);
        all.filter(|(_, process)| process.joined)
    }

    /// The text of a value of this run.
    pub fn text(&self, value: Value) -> &Arc<str> {
        &self.values[value.0 as usize]
    }

    /// The texts of all values so far, by their numbers.
    pub fn values(&self) -> &[Arc<str>] {
        &self.values
    }

    /// The first value that was chosen, with its ballot.
    pub fn chosen(&self) -> Option<Vote> {
        P::chosen(&self.observer)
    }

    /// The first command that was chosen for a slot of a log, which is counted from 1.
    pub fn chosen_in(&self, slot: u32) -> Option<Vote> {
        P::chosen_in(&self.observer, slot)
    }

    /// Who voted for what in every ballot so far, as nobody in the cluster can know it.
    pub fn votes_cast(&self) -> &[Tally] {
        P::votes_cast(&self.observer)
    }

    /// The messages on their way, in the order in which they will arrive.
    pub fn in_flight(&self) -> impl Iterator<Item = &Envelope<P::Message>> {
        self.transit.moving()
    }

    /// The messages that are held, in the order in which they were sent.
    pub fn held(&self) -> impl Iterator<Item = &Envelope<P::Message>> {
        self.transit.held()
    }

    /// All that has been sent and neither arrived nor was lost: first what is on its way, then what
    /// is held.
    pub fn under_way(&self) -> impl Iterator<Item = &Envelope<P::Message>> {
        self.in_flight().chain(self.held())
    }

    /// The first of them, in the order of their numbers: there may be a million.
    pub fn by_number(&self, most: usize) -> Vec<&Envelope<P::Message>> {
        let mut all: Vec<&Envelope<P::Message>> = self.under_way().take(most).collect();
        all.sort_by_cached_key(|envelope| envelope.id.0);
        all
    }

    /// How many messages are under way.
    pub fn count_under_way(&self) -> usize {
        self.transit.len()
    }

    /// The commands that wait for a message that was not sent yet, oldest first. At the end of a
    /// run these have named a message that never was.
    pub fn waiting(&self) -> Vec<&Command> {
        self.waiting.all()
    }

    /// What is to be done when its time comes, in that order: when, and the number of the entry, by
    /// which [`Command::Cancel`] drops it. What comes after so many events has none.
    pub fn planned(&self) -> impl Iterator<Item = (Millis, Option<u32>, &Command)> {
        let script = self.script.left().iter();
        let script = script.map(|&((at, order), ref command)| {
            (at, Some(entry_of(order, self.initial_timers)), command)
        });
        let asked = self.asked.left().iter();
        script.chain(asked.map(|asked| (asked.at, None, &asked.command)))
    }

    /// The value that the script is going to have a process propose next.
    #[doc(hidden)]
    pub fn planned_value(&self, id: ProcessId) -> Option<&Arc<str>> {
        self.planned().find_map(|(_, _, command)| match command {
            Command::Propose { process, value } if *process == id => Some(value),
            _ => None,
        })
    }

    /// Whether this entry is planned, or anything at all, such as what waits for its message.
    pub(super) fn is_planned(&self, entry: Option<u32>) -> bool {
        let mut planned = self.planned();
        match entry {
            None => planned.next().is_some() || !self.waiting.is_empty(),
            _ => planned.any(|(_, known, _)| known == entry),
        }
    }

    /// Drops what is planned: this entry, or all and what waits for its message.
    pub(super) fn cancel(&mut self, entry: Option<u32>, events: &mut Vec<Event<P>>) {
        let mut dropped = Vec::new();
        self.script.rest_mut().retain(|((_, order), command)| {
            let known = Some(entry_of(*order, self.initial_timers));
            let stays = entry.is_some() && known != entry;
            if !stays {
                dropped.push((known, command.clone()));
            }
            stays
        });
        // Without a number all is dropped, and so is what waits for a message that may never be sent.
        if entry.is_none() {
            let asked = std::mem::take(&mut self.asked);
            let asked = asked.left().iter().cloned();
            dropped.extend(asked.map(|asked| (None, asked.command)));
            let waiting = std::mem::take(&mut self.waiting).into_all();
            dropped.extend(waiting.map(|command| (None, command)));
        }
        for (entry, command) in dropped {
            self.record(events, Fact::Cancelled { command, entry });
        }
    }

    /// How many events there were since the run began.
    pub fn recorded(&self) -> u64 {
        self.recorded
    }

    /// What the run has cost since it began, in events: those that there were, and what takes longer
    /// than they do. It says how much playing the same again will cost, so budgets go by it.
    pub fn work(&self) -> u64 {
        self.recorded + self.beyond
    }

    /// How much is kept that grows with a run: the messages under way, the votes that are known, and
    /// the commands that wait.
    pub fn kept(&self) -> usize {
        let processes = self.processes.iter();
        let learners = processes.filter_map(|process| P::learner(&process.node));
        let known = learners.map(|learner| learner.tallies().len());
        let votes = known.sum::<usize>() + self.votes_cast().len();
        self.transit.len() + self.waiting.len() + votes
    }

    /// Whether a message was named, so that there is an index of all.
    #[doc(hidden)]
    pub fn names_messages(&self) -> bool {
        self.transit.has_index()
    }

    /// Why nothing can be chosen with the processes that are up now, if so: not even by what is on its
    /// way, with the votes that crashed acceptors cast.
    pub fn obstacle(&self) -> Option<Obstacle> {
        let sent = |envelope: &Envelope<P::Message>| Sent {
            from: envelope.from,
            to: envelope.to,
            message: envelope.message.clone(),
        };
        let under_way: Vec<_> = self.under_way().map(sent).collect();
        let nodes = All(&self.processes);
        P::obstacle(&self.observer, &self.setup.protocol, &nodes, &under_way)
    }

    pub(super) fn process_mut(&mut self, id: ProcessId) -> &mut Process<P> {
        &mut self.processes[usize::from(id.0)]
    }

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

    /// This text; if this run has it already, with the first number behind it that makes it a new one.
    pub(super) fn numbered(&self, text: &Arc<str>) -> Arc<str> {
        let is_known = |text: &str| {
            let place = |place: &u32| self.values[*place as usize].as_ref().cmp(text);
            self.by_text.binary_search_by(place).is_ok()
        };
        if !is_known(text) {
            return text.clone();
        }
        let with = |number: u32| format!("{text} #{number}");
        // The same command may come thousands of times: first how many there are, roughly, and then exactly.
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

    pub(super) fn next_order(&mut self) -> u64 {
        self.next_order += 1;
        self.next_order
    }

    /// Something takes as long as so many looks at something small: some hundred are an event.
    pub(super) fn spend(&mut self, looks: usize) {
        // Rounded down: the few looks of a usual step are part of its event.
        self.beyond += looks as u64 / LOOKS;
    }

    pub(super) fn record(&mut self, events: &mut Vec<Event<P>>, fact: Fact<P>) {
        // Counted here and nowhere else, so that the number of an event is its place in the whole
        // run.
        self.recorded += 1;
        events.push(Event { at: self.now, fact });
    }
}

/// The number of an entry of the script, which is scheduled right after the initial timers.
fn entry_of(order: u64, initial_timers: u32) -> u32 {
    // Places are counted from 1, entries from 0.
    (order - 1) as u32 - initial_timers
}
