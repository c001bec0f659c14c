//! One process of Multi-Paxos, and who gets what.

use crate::base::{
    Amnesia, Ballot, Durable, Phrase, ProcessId, Roles, Token, Value, Vocabulary, Vote,
};
use crate::protocol::audiences::Audiences;
use crate::protocol::single::Learner;
use crate::protocol::{
    Attempt, CannotTry, InvariantSet, Nodes, Obstacle, Parameters, Protocol, ProtocolName, Pulse,
    Received, Seen, Sent, StepSummary, Tally, Timing, Tried, Unfinished,
};

use super::{
    Acceptor, AcceptorStep, Client, ClientStep, Config, Leader, LeaderStep, Message, Mutation,
    Mutations, Observer, Phase, Replica, Step, summary, words,
};

/// A log that processes agree on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Multi;

/// The roles of one process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    /// Its leader role, if it may be asked for commands.
    pub leader: Option<Leader>,
    /// Its acceptor role.
    pub acceptor: Option<Acceptor>,
    /// Its replica role. Whoever answers clients has one.
    pub replica: Option<Replica>,
    /// The client, which is no server.
    pub client: Option<Client>,
}

impl Node {
    /// Up to which slot it knows the log to be chosen.
    pub fn chosen(&self) -> u32 {
        self.replica.as_ref().map_or(0, Replica::chosen)
    }

    /// On one machine the leader knows what its acceptor has promised, and in which ballot its replica hears of votes.
    fn compare_notes(&mut self, message: Option<&Message>) {
        let Some(leader) = &mut self.leader else {
            return;
        };
        leader.hears_of(self.acceptor.as_ref().and_then(Acceptor::promised));
        match message {
            Some(Message::Accepted { ballot, .. }) => leader.hears_of(Some(*ballot)),
            Some(Message::Tell { vote, .. }) => leader.hears_of(Some(vote.ballot)),
            _ => {}
        }
        leader.gives_way();
    }

    /// How many bytes its log takes, which grows for as long as it runs.
    pub fn bytes(&self) -> usize {
        let votes = self.acceptor.as_ref().map_or(&[][..], Acceptor::votes);
        let known = self.replica.as_ref().map_or(&[][..], Replica::slots);
        let asked = self.leader.as_ref().map_or(&[][..], Leader::log);
        // A replica also keeps a list of commands and how far each is.
        size_of_val(votes) + size_of_val(known) + size_of_val(asked) + 5 * known.len()
    }

    /// What its acceptor has stored: the promise, and the vote in the last slot.
    pub fn stored(&self) -> Option<Durable> {
        let acceptor = self.acceptor.as_ref()?;
        let last = acceptor.votes().iter().rev().flatten().next();
        Some(Durable::new(acceptor.promised(), last.copied()))
    }

    /// What follows from a message besides: more slots to ask votes for, slots to execute, clients to answer.
    fn go_on(&mut self, config: &Config) -> Option<Step> {
        let chosen = self.chosen();
        if let Some(leader) = &mut self.leader {
            if let Some(step) = leader.next(chosen) {
                return Some(Step::Leader(step));
            }
            let replica = self.replica.as_ref()?;
            let is_done = |command| replica.may_answer(command, config.mutations);
            if let Some(step) = leader.answer(replica.done().len() as u32, is_done) {
                return Some(Step::Leader(step));
            }
        }
        let executed = self.replica.as_mut()?.execute(config.mutations);
        executed.map(Step::Replica)
    }

    /// Somebody wants a command: a client, where that is a process.
    fn on_request(
        &mut self,
        config: &Config,
        command: Value,
        client: Option<ProcessId>,
    ) -> Tried<Step> {
        let chosen = self.chosen();
        let leader = self.leader.as_mut().ok_or(CannotTry::NotAProposer)?;
        if let Some(client) = client {
            leader.owes(command, client);
        }
        match &mut self.replica {
            // Nobody remembers that it was asked before.
            Some(replica) if config.mutations.has(Mutation::NoSessions) => {
                replica.overlook(command)
            }
            Some(replica) if replica.has_executed(command) => {
                let after = replica.done().len() as u32;
                return Ok(Step::Leader(leader.answered(command, after)));
            }
            _ => {}
        }
        // Where leaders send heartbeats it will hear if that one is gone.
        if let Some(to) = leader.other_leader().filter(|_| leader.has_heartbeats()) {
            return Ok(Step::Leader(leader.pass_on(command, to)));
        }
        let step = leader.on_request(command, chosen, config.mutations);
        step.map(Step::Leader).ok_or(CannotTry::OutOfRounds)
    }

    /// A client’s request: who follows passes it on. Asked again it leads itself, for the leader may be gone, unless
    /// heartbeats say so.
    fn on_client(
        &mut self,
        config: &Config,
        command: Value,
        client: ProcessId,
        again: bool,
    ) -> Option<Step> {
        let done = self.replica.as_ref()?.has_executed(command);
        let leader = self.leader.as_ref()?;
        let again = again && !leader.has_heartbeats();
        match leader.other_leader() {
            Some(to) if !again && !done => Some(Step::Leader(LeaderStep::PassedOn {
                command,
                client,
                to,
            })),
            _ => self.on_request(config, command, Some(client)).ok(),
        }
    }

    /// What one role does with a message that concerns it.
    fn hear_first(&mut self, config: &Config, from: ProcessId, message: &Message) -> Option<Step> {
        let (quorums, mutations) = (&config.quorums, config.mutations);
        Some(match *message {
            Message::Prepare {
                ballot,
                from: first,
            } => {
                let acceptor = self.acceptor.as_mut()?;
                Step::Acceptor(acceptor.on_prepare(ballot, first, mutations))
            }
            Message::Accept {
                ballot,
                slot,
                value,
                ..
            } => {
                let acceptor = self.acceptor.as_mut()?;
                Step::Acceptor(acceptor.on_accept(slot, ballot, value, mutations))
            }
            Message::Promise { ballot, ref votes } => {
                let leader = self.leader.as_mut()?;
                Step::Leader(leader.on_promise(from, ballot, votes, quorums, mutations))
            }
            Message::Nack { ballot, promised } => {
                let leader = self.leader.as_mut()?;
                Step::Leader(leader.on_nack(from, ballot, promised, quorums))
            }
            Message::Accepted {
                ballot,
                slot,
                value,
            } => {
                let vote = Vote { ballot, value };
                Step::Replica(
                    self.replica
                        .as_mut()?
                        .on_accepted(from, slot, vote, quorums),
                )
            }
            Message::Tell { slot, vote, .. } => {
                Step::Replica(self.replica.as_mut()?.on_tell(slot, vote))
            }
            Message::Request {
                client,
                command,
                again,
                ..
            } => return self.on_client(config, command, client, again),
            Message::Reply { command, after, .. } => {
                let client = self.client.as_mut()?;
                let servers = &config.audiences.proposers;
                Step::Client(client.on_reply(from, command, after, servers))
            }
            // Answered slot by slot: see `receive`.
            Message::Ask { .. } | Message::Heartbeat { .. } => return None,
        })
    }

    /// A heartbeat: first it knows who leads, then it passes on what it was asked for, and asks for slots that it lacks.
    fn on_heartbeat(&mut self, ballot: Ballot, chosen: u32, turn: usize) -> Option<Step> {
        let mut turn = turn;
        if let Some(leader) = &mut self.leader {
            if turn == 0 {
                return leader.on_heartbeat(ballot).map(Step::Leader);
            }
            turn -= 1;
            let commands = leader.to_pass_on();
            if let Some(&command) = commands.get(turn) {
                return Some(Step::Leader(leader.pass_on(command, ballot.proposer)));
            }
            turn -= commands.len();
        }
        let replica = self.replica.as_mut().filter(|_| turn == 0)?;
        let asks = replica.on_heartbeat(ballot.proposer, chosen);
        asks.map(Step::Replica)
    }
}

impl Protocol for Multi {
    type Config = Config;
    type Node = Node;
    type Message = Message;
    type Step = Step;
    type Observer = Observer;

    fn config(parameters: Parameters) -> Config {
        let audiences = Audiences::new(parameters.roles);
        let roles = (0..).map(ProcessId).zip(&audiences.roles);
        let replicas = roles.filter(|(_, roles)| roles.learner || roles.proposer);
        Config {
            quorums: parameters.quorums,
            mutations: parameters.log_mutations,
            nack: parameters.nack,
            replicas: replicas.map(|(id, _)| id).collect(),
            audiences,
            patience: parameters.patience,
        }
    }

    fn values(_: &Config) -> &'static [&'static str] {
        &["no-op"]
    }

    fn node(config: &Config, id: ProcessId, roles: Roles) -> Node {
        Node {
            leader: roles.proposer.then(|| Leader::new(id, config.patience)),
            acceptor: roles.acceptor.then(Acceptor::default),
            replica: (roles.learner || roles.proposer).then(Replica::default),
            client: roles.client.then(|| Client::new(id)),
        }
    }

    fn propose(config: &Config, node: &mut Node, value: Value) -> Tried<Step> {
        let Some(client) = &mut node.client else {
            return node.on_request(config, value, None);
        };
        let step = client.want(value, &config.audiences.proposers);
        step.map(Step::Client).ok_or(CannotTry::NoServer)
    }

    fn retry(config: &Config, node: &mut Node) -> Tried<Step> {
        if let Some(client) = &mut node.client {
            let step = client.retry(&config.audiences.proposers);
            return step.map(Step::Client).ok_or(CannotTry::NothingToTry);
        }
        let chosen = node.chosen();
        let leader = node.leader.as_mut().ok_or(CannotTry::NotAProposer)?;
        if leader.has_heartbeats() {
            let step = leader.time_is_over(chosen, config.mutations);
            return step.map(Step::Leader).ok_or(CannotTry::OutOfRounds);
        }
        if leader.waiting().is_empty() {
            return Err(CannotTry::NothingToTry);
        }
        let step = leader.retry(chosen, config.mutations);
        step.map(Step::Leader).ok_or(CannotTry::OutOfRounds)
    }

    fn unfinished(node: &Node) -> Option<Unfinished> {
        if let Some(client) = &node.client {
            return client.wanted().next().map(Unfinished::Command);
        }
        let leader = node.leader.as_ref()?;
        let ballot = leader.unfinished().map(Unfinished::Ballot);
        leader.waits_for().or(ballot)
    }

    fn receive(
        config: &Config,
        node: &mut Node,
        from: ProcessId,
        message: &Message,
        turn: usize,
    ) -> Option<Received<Step>> {
        let step = match *message {
            Message::Ask { from: first, .. } => {
                let slot = first.checked_add(u32::try_from(turn).ok()?)?;
                node.replica.as_ref()?.tell(from, slot).map(Step::Replica)
            }
            Message::Heartbeat { ballot, chosen } => node.on_heartbeat(ballot, chosen, turn),
            _ if turn == 0 => {
                let step = node.hear_first(config, from, message);
                node.compare_notes(Some(message));
                step
            }
            // With what a leader says of the log a replica sees what it lacks.
            Message::Accept { ballot, chosen, .. } if turn == 1 => {
                let replica = node.replica.as_mut()?;
                replica
                    .on_chosen(ballot.proposer, chosen)
                    .map(Step::Replica)
            }
            Message::Promise { .. } | Message::Accepted { .. } | Message::Tell { .. } => {
                node.go_on(config)
            }
            // With an answer its turn comes to the next command.
            Message::Reply { .. } if turn == 1 => {
                let client = node.client.as_mut()?;
                client.next(&config.audiences.proposers).map(Step::Client)
            }
            _ => None,
        };
        Some(Received {
            step: step?,
            looks: 0,
        })
    }

    fn hear(node: &mut Node, message: &Message) -> Option<Step> {
        let acceptor = node.acceptor.as_mut()?;
        match *message {
            Message::Promise { ballot, .. } => {
                acceptor.on_prepare(ballot, u32::MAX, Mutations::default());
                None
            }
            Message::Accepted {
                ballot,
                slot,
                value,
            } => {
                let step = acceptor.on_accept(slot, ballot, value, Mutations::default());
                Some(Step::Acceptor(step))
            }
            _ => None,
        }
    }

    fn crash(_: &Config, node: &mut Node, lost: Amnesia) -> Option<(Durable, Durable)> {
        if let Some(leader) = &mut node.leader {
            leader.forget();
        }
        if let Some(replica) = &mut node.replica {
            replica.forget();
        }
        if let Some(client) = &mut node.client {
            client.forget();
        }
        let before = node.stored()?;
        node.acceptor.as_mut()?.forget(lost);
        node.compare_notes(None);
        Some((before, node.stored()?))
    }

    fn message(config: &Config, step: &Step) -> Option<Message> {
        let message = step.message();
        message.filter(|message| config.nack || !matches!(message, Message::Nack { .. }))
    }

    fn recipient(config: &Config, message: &Message, index: usize) -> Option<ProcessId> {
        let one = |id| (index == 0).then_some(id);
        match *message {
            Message::Prepare { .. } | Message::Accept { .. } => {
                config.audiences.acceptors.get(index).copied()
            }
            Message::Promise { ballot, .. } | Message::Nack { ballot, .. } => one(ballot.proposer),
            Message::Accepted { .. } => config.replicas.get(index).copied(),
            Message::Heartbeat { ballot, .. } => {
                let own = config.replicas.binary_search(&ballot.proposer);
                let skips = own.is_ok_and(|own| own <= index);
                config.replicas.get(index + usize::from(skips)).copied()
            }
            Message::Ask { of, .. } => one(of),
            Message::Tell { to, .. } | Message::Request { to, .. } | Message::Reply { to, .. } => {
                one(to)
            }
        }
    }

    fn timer(step: &Step) -> Timing {
        match *step {
            // Also when it only waits for its turn: all may have been answered meanwhile, and the time stopped.
            Step::Leader(
                LeaderStep::Began { .. } | LeaderStep::Queued { .. } | LeaderStep::Asked { .. },
            )
            | Step::Client(ClientStep::Asked { .. }) => Timing::Begins,
            // If it wants more, the next request begins a time of its own.
            Step::Client(ClientStep::Told { .. }) => Timing::Ends,
            Step::Leader(LeaderStep::Answered { left: 0, .. }) => Timing::Ends,
            Step::Leader(LeaderStep::Refused {
                ballot,
                hopeless: true,
                ..
            }) => Timing::Hopeless(ballot),
            _ => Timing::Unchanged,
        }
    }

    fn pulse(node: &Node, step: &Step) -> Option<Pulse> {
        let leader = node.leader.as_ref().filter(|its| its.has_heartbeats())?;
        Some(match step {
            _ if leader.leads() => Pulse::Leads,
            Step::Leader(LeaderStep::Heard { .. })
            | Step::Acceptor(AcceptorStep::Voted { .. } | AcceptorStep::VotedAgain { .. }) => {
                Pulse::Hears
            }
            Step::Leader(LeaderStep::Began { .. })
            | Step::Acceptor(AcceptorStep::Promised { .. }) => Pulse::Begins,
            _ => Pulse::Waits,
        })
    }

    fn observer(config: &Config) -> Observer {
        Observer::new(config.audiences.roles.len())
    }

    fn saw_proposal(observer: &mut Observer, value: Value) {
        observer.saw_proposal(value);
    }

    fn saw_step(
        observer: &mut Observer,
        config: &Config,
        _: &dyn Nodes<Node>,
        process: ProcessId,
        step: &Step,
    ) -> Seen {
        observer.saw_step(config, process, step)
    }

    fn saw_loss(_: &mut Observer, _: &Config, _: ProcessId, _: &Node) -> Seen {
        // That something is forgotten breaks nothing by itself: only what follows may.
        Seen::default()
    }

    fn invariants(_: &Config) -> InvariantSet {
        ProtocolName::MultiPaxos.invariants()
    }

    fn unwatch(observer: &mut Observer) {
        observer.unwatch();
    }

    fn remembered(observer: &Observer) -> usize {
        observer.remembered()
    }

    fn chosen(observer: &Observer) -> Option<Vote> {
        observer.chosen(1)
    }

    fn chosen_in(observer: &Observer, slot: u32) -> Option<Vote> {
        observer.chosen(slot)
    }

    fn votes_cast(observer: &Observer) -> &[Tally] {
        observer.votes_cast()
    }

    fn attempt(node: &Node) -> Option<Attempt<'_>> {
        let leader = node.leader.as_ref()?;
        let (phase, promised_by) = match leader.phase() {
            Phase::Idle => ("idle", None),
            Phase::Preparing { promised_by, .. } => ("preparing", Some(promised_by)),
            Phase::Leading { promised_by, .. } => ("accepting", Some(promised_by)),
        };
        Some(Attempt {
            phase,
            ballot: leader.ballot(),
            own_value: leader.waiting().first().copied(),
            value: None,
            promised_by,
            voted_by: None,
        })
    }

    fn learner(_: &Node) -> Option<&Learner> {
        // It learns slot by slot, and no value as such.
        None
    }

    fn summary(step: &Step) -> StepSummary<'_> {
        summary::step(step)
    }

    fn obstacle(
        _: &Observer,
        config: &Config,
        nodes: &dyn Nodes<Node>,
        _: &[Sent<Message>],
    ) -> Option<Obstacle> {
        let quorums = &config.quorums;
        let of = quorums.acceptors().len();
        if of == 0 {
            return Some(Obstacle::NoAcceptor);
        }
        let up = quorums.acceptors().iter().filter(|id| nodes.is_up(*id));
        let up = up.collect();
        if quorums.votes().is_filled_by(&up) {
            return Obstacle::of_proposers(nodes, |node| node.leader.is_some());
        }
        let (up, need) = quorums.votes().count(&up);
        Some(Obstacle::TooFewAcceptors { up, need, of })
    }

    fn describe(names: &dyn Vocabulary, _: &Config, process: ProcessId, step: &Step) -> Phrase {
        words::step(names, process, step)
    }

    fn describe_message(names: &dyn Vocabulary, message: &Message) -> Token {
        words::message(names, message)
    }
}
