//! Implements [`Protocol`] for Multi-Paxos: which handler takes a message, who receives it, and how steps affect
//! timers.
//!
//! A *node* is the protocol state of one process. A *step* records what one handler did, and why. The *observer* sees
//! every step of every process, so it knows which values are chosen and which invariants hold. A *lease* lets the
//! leader answer reads from its own state. It needs a quorum of *grants*, in which acceptors pledge to serve no other
//! leader for a fixed time.

use crate::base::{Amnesia, Durable, Phrase, ProcessId, Roles, Token, Value, Vocabulary, Vote};
use crate::protocol::audiences::Audiences;
use crate::protocol::single::Learner;
use crate::protocol::{
    Attempt, CannotTry, Invariant, InvariantSet, Membership, Nodes, Notice, Obstacle, Parameters,
    Protocol, ProtocolName, Pulse, Received, Seen, Sent, StepSummary, Tally, Timing, Tried,
    Unfinished,
};

use super::{
    Acceptor, AcceptorStep, Client, ClientStep, Config, Leader, LeaderStep, Lease, LeaseStep,
    Member, Message, Mutations, Node, Observer, Phase, Replica, ReplicaStep, Request, Step, member,
    sentences, summary,
};

/// The Multi-Paxos [`Protocol`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Multi;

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
            extensions: parameters.extensions,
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
            member: config
                .extensions
                .window
                .map(|window| Box::new(Member::new(config, id, window))),
            lease: config
                .extensions
                .lease
                .filter(|_| !roles.client)
                .map(|terms| Box::new(Lease::new(id, terms))),
        }
    }

    fn propose(config: &Config, node: &mut Node, value: Value) -> Tried<Step> {
        let Some((client, servers)) = node.client_and_servers(config) else {
            return node.on_request(config, value, None);
        };
        client
            .want(value, servers)
            .map(Step::Client)
            .ok_or(CannotTry::NoServer)
    }

    fn retry(config: &Config, node: &mut Node) -> Tried<Step> {
        match node.client_and_servers(config) {
            Some((client, servers)) => client
                .retry(servers)
                .map(Step::Client)
                .ok_or(CannotTry::NothingToTry),
            None => node.on_timeout(config),
        }
    }

    fn unfinished(node: &Node) -> Option<Unfinished> {
        if let Some(client) = &node.client {
            return client.wanted().next().map(Unfinished::Command);
        }
        let leader = node.leader.as_ref().filter(|_| !node.has_left())?;
        let ballot = leader.unfinished().map(Unfinished::Ballot);
        let election = leader.picked_round.map(|_| Unfinished::Leader);
        leader.waits_for().or(ballot).or(election)
    }

    fn receive(
        config: &Config,
        node: &mut Node,
        from: ProcessId,
        message: &Message,
        turn: usize,
    ) -> Option<Received<Step>> {
        let step = match *message {
            // The simulator calls this with increasing `turn`, and each call sends one more chosen slot.
            Message::Ask { from: first, .. } => {
                let slot = first.checked_add(u32::try_from(turn).ok()?)?;
                node.replica.as_ref()?.tell(from, slot).map(Step::Replica)
            }
            Message::Heartbeat { ballot, chosen } => node.on_heartbeat(ballot, chosen, turn),
            Message::Renewal {
                ballot,
                chosen,
                asked,
            } => node.on_renewal(config, ballot, chosen, asked, turn),
            // The sender has missed a membership change, so it gets the slots up to that change instead of a promise.
            Message::Prepare { from: first, .. } if node.is_superseded(first) => {
                let slot = Some(first + turn as u32).filter(|slot| node.is_superseded(*slot))?;
                node.replica.as_ref()?.tell(from, slot).map(Step::Replica)
            }
            _ if turn == 0 => {
                let step = node.first_step(config, from, message);
                node.share_ballots_with_leader(Some(message));
                step
            }
            // The second step: the replica compares its log with the leader's chosen prefix, and may ask for missing
            // slots.
            Message::Accept { ballot, chosen, .. } if turn == 1 => {
                let replica = node.replica.as_mut()?;
                replica
                    .on_chosen(ballot.proposer, chosen)
                    .map(Step::Replica)
            }
            Message::Promise { .. } | Message::Accepted { .. } | Message::Tell { .. } => {
                node.follow_up_step(config)
            }
            // The second step: the client sends its next command.
            Message::Reply { .. } if turn == 1 => {
                let (client, servers) = node.client_and_servers(config)?;
                client.next(servers).map(Step::Client)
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
                // Only the promise matters here, so pass `u32::MAX` as the first slot to skip collecting any votes.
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

    fn crash(config: &Config, node: &mut Node, lost: Amnesia) -> Option<(Durable, Durable)> {
        if let Some(leader) = &mut node.leader {
            leader.forget();
        }
        if let Some(replica) = &mut node.replica {
            replica.forget();
        }
        if let Some(client) = &mut node.client {
            client.forget();
        }
        if let Some(lease) = &mut node.lease {
            lease.forget(config, lost.promise);
        }
        let before = node.stored()?;
        node.acceptor.as_mut()?.forget(lost);
        node.share_ballots_with_leader(None);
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
            Message::Promise { ballot, .. }
            | Message::Nack { ballot, .. }
            | Message::Grant { ballot, .. } => one(ballot.proposer),
            // This goes to every server, because the leader's own acceptor grants too. `sends_to` leaves out the
            // clients.
            Message::Renewal { .. } => {
                (index < config.audiences.roles.len()).then_some(ProcessId(index as u16))
            }
            Message::Accepted { .. } => config.replicas.get(index).copied(),
            Message::Heartbeat { ballot, .. } => {
                // A heartbeat goes to every replica except the leader itself.
                let leader_index = config.replicas.binary_search(&ballot.proposer);
                let skips = leader_index.is_ok_and(|leader_index| leader_index <= index);
                config.replicas.get(index + usize::from(skips)).copied()
            }
            Message::Ask { of, .. } => one(of),
            Message::Tell { to, .. } | Message::Request { to, .. } | Message::Reply { to, .. } => {
                one(to)
            }
        }
    }

    fn sends_to(config: &Config, sender: &Node, message: &Message, to: ProcessId) -> bool {
        let is_for_servers = matches!(message, Message::Renewal { .. });
        !(is_for_servers && config.audiences.roles[usize::from(to.0)].client)
            && sender.sends_to(config, message, to)
    }

    fn notify(config: &Config, node: &mut Node, notice: &Notice) {
        match (notice, &mut node.lease, &mut node.member) {
            (Notice::Clock(now), Some(lease), _) => lease.clock = *now,
            (Notice::Round(round), ..) => {
                if let Some(leader) = &mut node.leader {
                    leader.pick_round(*round);
                }
            }
            (Notice::Read(command), Some(lease), _) => lease.define_read(*command),
            (Notice::Change(command, change), _, Some(member)) => {
                member.membership.define(*command, change.clone())
            }
            (Notice::Members(members), _, Some(member)) => {
                let old = member.update_servers(member::servers(config, members));
                if let Some(client) = &mut node.client {
                    client.update_servers(&old, &member.servers);
                }
            }
            _ => {}
        }
    }

    fn saw_notice(observer: &mut Observer, notice: &Notice) {
        match (notice, &mut observer.membership) {
            (Notice::Change(command, change), Some(membership)) => {
                membership.define(*command, change.clone())
            }
            (Notice::Text(command, text), _) => observer.results.define(*command, text),
            _ => {}
        }
    }

    fn membership(observer: &Observer) -> Option<&Membership> {
        observer.membership.as_deref()
    }

    fn is_local_read(config: &Config, text: &str) -> bool {
        config.extensions.lease.is_some() && matches!(Request::parse(text), Ok(Request::Get(_)))
    }

    fn is_changing_membership(node: &Node) -> bool {
        let (Some(member), Some(leader)) = (&node.member, &node.leader) else {
            return false;
        };
        leader
            .waiting()
            .iter()
            .any(|command| member.membership.is_change(*command))
    }

    fn observer_at(config: &Config, node: &Node) -> Observer {
        let membership = node.member.as_ref().map(|member| member.membership.clone());
        Observer::new(config.audiences.roles.len(), membership)
    }

    fn timer(step: &Step) -> Timing {
        match *step {
            // A queued or deferred command also starts the timer, which may have stopped when earlier commands were
            // answered.
            Step::Leader(
                LeaderStep::Began { .. }
                | LeaderStep::Queued { .. }
                | LeaderStep::Asked { .. }
                | LeaderStep::Deferred { .. },
            )
            | Step::Client(ClientStep::Asked { .. }) => Timing::Begins,
            // If the client has more commands, its next request starts the timer again.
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
        if node.has_left() {
            return Some(Pulse::Stops);
        }
        if matches!(step, Step::Replica(ReplicaStep::Asked { .. })) && node.is_catching_up() {
            // `Hears` restarts the timeout, so that this server tries again if its catch-up request gets no answer.
            return Some(Pulse::Hears);
        }
        let leader = node.leader.as_ref().filter(|its| its.has_heartbeats())?;
        Some(match step {
            _ if leader.leads() => Pulse::Leads,
            // A server that is not a member, or that has granted a lease to another, tries again after a full timeout.
            Step::Replica(ReplicaStep::Asked { .. }) if !node.may_lead() => Pulse::Hears,
            Step::Lease(LeaseStep::Bound { ballot: None, .. })
            | Step::Leader(LeaderStep::Heard { .. })
            | Step::Acceptor(AcceptorStep::Voted { .. } | AcceptorStep::VotedAgain { .. }) => {
                Pulse::Hears
            }
            Step::Leader(LeaderStep::Began { .. })
            | Step::Acceptor(AcceptorStep::Promised { .. }) => Pulse::Begins,
            _ => Pulse::Waits,
        })
    }

    fn observer(config: &Config) -> Observer {
        let membership = config
            .extensions
            .window
            .map(|window| Membership::new(window, config.quorums.clone()));
        Observer::new(config.audiences.roles.len(), membership)
    }

    fn saw_proposal(observer: &mut Observer, value: Value) {
        observer.saw_proposal(value);
    }

    fn saw_step(
        observer: &mut Observer,
        config: &Config,
        nodes: &dyn Nodes<Node>,
        process: ProcessId,
        step: &Step,
    ) -> Seen {
        // Under a broken rule of membership changes, a leader may count the votes of the wrong acceptors. Tell the
        // observer whose votes it counts, because those decide what is chosen.
        if let (Step::Leader(LeaderStep::Asked { ballot, slot, .. }), true) =
            (step, config.extensions.broken != Default::default())
            && let Some(leader) = nodes.get(usize::from(process.0))
            && let Some(voters) = Member::voters(
                &leader.node.member,
                &leader.node.leader,
                config,
                *slot,
                *ballot,
            )
        {
            observer.saw_voters(*slot, *ballot, voters);
        }
        observer.saw_step(config, process, step)
    }

    fn saw_loss(_: &mut Observer, _: &Config, _: ProcessId, _: &Node) -> Seen {
        // Lost storage violates no Multi-Paxos invariant by itself. Only later steps can.
        Seen::default()
    }

    fn known_slots(observer: &Observer) -> &[(u32, Vote)] {
        &observer.known_slots
    }

    fn invariants(config: &Config) -> InvariantSet {
        let of_leases = InvariantSet::of(config.extensions.lease.map(|_| Invariant::FreshReads));
        ProtocolName::MultiPaxos.invariants().union(of_leases)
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
        // A replica learns each slot separately, so there is no single learner.
        None
    }

    fn summary(step: &Step) -> StepSummary<'_> {
        summary::step(step)
    }

    fn obstacle(
        observer: &Observer,
        config: &Config,
        nodes: &dyn Nodes<Node>,
        under_way: &[Sent<Message>],
    ) -> Option<Obstacle> {
        let quorums = observer
            .membership
            .as_ref()
            .map_or(&config.quorums, |membership| &membership.current().quorums);
        let total = quorums.acceptors().len();
        if total == 0 {
            return Some(Obstacle::NoAcceptor);
        }
        // An established leader needs only a phase-2 quorum, and messages in flight may still establish one.
        let leads = |node: &Node| {
            node.leader
                .as_ref()
                .is_some_and(|leader| matches!(leader.phase(), Phase::Leading { .. }))
        };
        let is_electing = |sent: &Sent<Message>| {
            matches!(
                sent.message,
                Message::Prepare { .. } | Message::Promise { .. }
            )
        };
        let needs_promises = !nodes
            .all()
            .any(|(_, server)| server.up && leads(server.node))
            && !under_way.iter().any(is_electing);
        let up = quorums.acceptors().iter().filter(|id| nodes.is_up(*id));
        let up = up.collect();
        let mut needed = [quorums.votes()]
            .into_iter()
            .chain(needs_promises.then(|| quorums.promises()));
        let Some(lacking) = needed.find(|quorum| !quorum.is_filled_by(&up)) else {
            return Obstacle::of_proposers(nodes, |node| node.leader.is_some());
        };
        let (up, need) = lacking.count(&up);
        Some(Obstacle::TooFewAcceptors {
            up,
            need,
            of: total,
        })
    }

    fn describe(names: &dyn Vocabulary, _: &Config, process: ProcessId, step: &Step) -> Phrase {
        sentences::step(names, process, step)
    }

    fn describe_message(names: &dyn Vocabulary, message: &Message) -> Token {
        sentences::message(names, message)
    }
}
