//! The protocols, and the boundary between them and everything else.
//!
//! Each protocol is a folder: its roles as pure state machines, what it says in words, and who may see
//! what of it. [`single`] is single-decree Paxos; [`naive`] is what one tries before, and why that is not
//! enough. [`Protocol`] is what the simulation needs of any of them, and [`Any`] is one of them, decided
//! when a run begins: everything above the simulation sees `Cluster<Any>`.
//!
//! A handler takes a message, changes one node and returns a *step*: what it did and why, as data. The message to be
//! sent follows from the step, and its recipients from the message. For local time, further messages and timers,
//! [`Protocol::on_start`], [`Protocol::on_step`] and [`Protocol::on_timer`] get a [`Context`].

pub mod actor;
mod any;
mod any_mutation;
mod audiences;
mod by_name;
mod context;
mod election;
mod extension;
mod forward;
mod invariants;
mod kind;
mod membership;
pub mod multi;
mod mutations;
pub mod naive;
mod name;
mod nodes;
mod obstacle;
mod parameters;
pub mod single;
mod summary;
mod tally;

use std::fmt::Debug;
use std::sync::Arc;

use crate::base::{Durable, Phrase, Roles, Token, Vocabulary};

pub use any::{Any, AnyConfig, AnyMessage, AnyNode, AnyObserver, AnyStep};
pub use any_mutation::AnyMutation;
pub use context::{Context, TimerName, Timing, Unfinished};
pub(crate) use context::{Effect, Running};
pub use election::Pulse;
pub use extension::{Countdown, ExtensionRule, ExtensionRules, Extensions, LeaseTerms, Notice};
pub use invariants::{Invariant, InvariantSet};
pub use kind::Kind;
pub use membership::{Change, Configuration, Membership};
pub use mutations::{Mutation, Mutations};
pub use name::{NoSuchRule, ProtocolName};
pub use nodes::{Nodes, One};
pub use obstacle::Obstacle;
pub use parameters::{Parameters, PrepareTo};
pub use summary::{Attempt, Milestone, StepSummary};
pub use tally::{Tally, ballot_of};

// These are deprecated paths too. This file needs them, and a private import would shadow the glob above.
#[doc(hidden)]
pub use crate::base::{Amnesia, Ballot, ProcessId, ProcessSet, Value, Vote};
#[doc(hidden)]
pub use single::Learner;

/// A protocol by which processes agree on a value.
pub trait Protocol: Clone + Debug + PartialEq + Eq {
    /// What does not change while a run lasts.
    type Config: Debug + PartialEq + Eq;
    /// The state of one process: its roles.
    type Node: Clone + Debug + PartialEq + Eq;
    /// What one process says to another.
    type Message: HasKind + Clone + Debug + PartialEq + Eq;
    /// What a node did, and why.
    type Step: Clone + Debug + PartialEq + Eq;
    /// Who sees every step at the instant at which it is made, and so knows what is chosen and which
    /// invariants hold, as nobody in the cluster can.
    type Observer: Clone + Debug + PartialEq + Eq;

    /// What the nodes of a run have in common.
    fn config(parameters: Parameters) -> Self::Config;

    /// The values that a run has from the start.
    fn values(_: &Self::Config) -> &'static [&'static str] {
        &[]
    }

    /// A node that has done nothing yet.
    fn node(config: &Self::Config, id: ProcessId, roles: Roles) -> Self::Node;

    /// A client asks this node to get a value chosen.
    ///
    /// # Errors
    /// Why it cannot try.
    fn propose(config: &Self::Config, node: &mut Self::Node, value: Value) -> Tried<Self::Step>;

    /// The same for a protocol whose handlers read the value's text.
    #[doc(hidden)]
    fn propose_text(
        config: &Self::Config,
        node: &mut Self::Node,
        value: Value,
        _text: &Arc<str>,
    ) -> Tried<Self::Step> {
        Self::propose(config, node, value)
    }

    /// The step that a process takes when it restarts, if it takes one.
    #[doc(hidden)]
    fn on_restart(_: &Self::Config, _: &mut Self::Node) -> Option<Self::Step> {
        None
    }

    /// Tells a node the time before one of its handlers runs. Manual delivery has no time.
    #[doc(hidden)]
    fn set_time(_: &mut Self::Node, _: &Self::Observer, _now: Option<u64>) {}

    /// Whether a node has a timer of its own, which the `timeout` command fires in manual delivery.
    #[doc(hidden)]
    fn has_timer(_: &Self::Node) -> bool {
        false
    }

    /// The replies of a step to clients. Only the observer knows which client has sent a command.
    #[doc(hidden)]
    fn replies(
        _: &Self::Config,
        _: &Self::Observer,
        _: &Self::Step,
    ) -> Vec<(ProcessId, Self::Message)> {
        Vec::new()
    }

    /// Whether a process's messages to itself bypass the network.
    #[doc(hidden)]
    fn has_loopback() -> bool {
        true
    }

    /// The configuration for another run of the same processes.
    #[doc(hidden)]
    fn config_again(_: &Self::Config, parameters: Parameters) -> Self::Config {
        Self::config(parameters)
    }

    /// Whether any of a process's state survives a crash.
    #[doc(hidden)]
    fn has_storage(_: &Self::Config) -> bool {
        true
    }

    /// If steps are computed on another thread: whether a step is missing. A run records nothing until it has arrived.
    #[doc(hidden)]
    fn is_waiting(_: &Self::Config) -> Option<bool> {
        None
    }

    /// What identifies a step in another version of the protocol's code: its handler, its sender and its effects.
    #[doc(hidden)]
    fn step_key(_: &Self::Step) -> Option<(String, Option<ProcessId>, String)> {
        None
    }

    /// Whether a node takes commands for a key-value store, instead of values.
    #[doc(hidden)]
    fn takes_commands(_: &Self::Config) -> bool {
        false
    }

    /// What sentences call the messages of a kind.
    #[doc(hidden)]
    fn kind_name(_: &Self::Config, kind: Kind) -> &str {
        kind.name()
    }

    /// Its time is over. What it was asked for is not finished, and it tries again; or its next heartbeat is due.
    ///
    /// # Errors
    /// Why it cannot try.
    fn retry(config: &Self::Config, node: &mut Self::Node) -> Tried<Self::Step>;

    /// What a node has not finished, if there is something.
    fn unfinished(node: &Self::Node) -> Option<Unfinished>;

    /// A message reaches a node. It may concern several roles of it, one after the other: `turn` counts
    /// them from 0, and `None` says that there is none left.
    fn receive(
        config: &Self::Config,
        node: &mut Self::Node,
        from: ProcessId,
        message: &Self::Message,
        turn: usize,
    ) -> Option<Received<Self::Step>>;

    /// Notes in a node what a message tells of its sender, for who knows it by its messages alone. Returns the
    /// vote that it tells of, as the step that cast it.
    fn hear(node: &mut Self::Node, message: &Self::Message) -> Option<Self::Step>;

    /// A node stops: it loses what is volatile, and of what is durable this. Returns what an acceptor has
    /// stored before and after.
    fn crash(
        config: &Self::Config,
        node: &mut Self::Node,
        lost: Amnesia,
    ) -> Option<(Durable, Durable)>;

    /// The message that a step sends.
    fn message(config: &Self::Config, step: &Self::Step) -> Option<Self::Message>;

    /// Who gets a message: the first, second, … of them, in the order in which it is sent to them.
    fn recipient(config: &Self::Config, message: &Self::Message, index: usize)
    -> Option<ProcessId>;

    /// Whether a sender sends a message to one of its recipients. It may know that one of them has left the cluster.
    fn sends_to(_: &Self::Config, _sender: &Self::Node, _: &Self::Message, _to: ProcessId) -> bool {
        true
    }

    /// Whether a command with this text is a read that a process may answer without consensus.
    fn is_local_read(_: &Self::Config, _text: &str) -> bool {
        false
    }

    /// A process finds something out without a message.
    fn notify(_: &Self::Config, _: &mut Self::Node, _: &Notice) {}

    /// The observer finds out the same.
    fn saw_notice(_: &mut Self::Observer, _: &Notice) {}

    /// The configurations of a log whose membership can change.
    fn membership(_: &Self::Observer) -> Option<&Membership> {
        None
    }

    /// Whether a node is trying to get a membership change chosen.
    fn is_changing_membership(_: &Self::Node) -> bool {
        false
    }

    /// An observer that starts from what one node knows about the membership.
    fn observer_at(config: &Self::Config, _: &Self::Node) -> Self::Observer {
        Self::observer(config)
    }

    /// What a step means for the time that an attempt has.
    fn timer(step: &Self::Step) -> Timing;

    /// What a step means for the time of a server, if leaders send heartbeats: then that goes by who leads, and not by
    /// [`Protocol::timer`].
    fn pulse(_: &Self::Node, _: &Self::Step) -> Option<Pulse> {
        None
    }

    /// A process has started, restarted or joined. By default, a server starts its election timeout.
    ///
    /// No events are recorded while a cluster is created, so send first messages from a timer of 0 ms.
    fn on_start(_: &Self::Config, node: &mut Self::Node, context: &mut Context<Self::Message>) {
        election::start(Self::unfinished(node), context);
    }

    /// A process has made a step. By default, its timers follow [`Protocol::pulse`] or else [`Protocol::timer`].
    fn on_step(
        _: &Self::Config,
        node: &mut Self::Node,
        step: &Self::Step,
        context: &mut Context<Self::Message>,
    ) {
        match Self::pulse(node, step) {
            Some(pulse) => election::keep(pulse, context),
            None => context.retry(Self::timer(step)),
        }
    }

    /// A timer has fired. By default, this calls [`Protocol::retry`].
    ///
    /// # Errors
    /// Why the node makes no step. The context's effects are then discarded.
    fn on_timer(
        config: &Self::Config,
        node: &mut Self::Node,
        _: TimerName,
        context: &mut Context<Self::Message>,
    ) -> Tried<Self::Step> {
        let left = Self::unfinished(node).ok_or(CannotTry::NothingToTry)?;
        let step = Self::retry(config, node)?;
        election::expire(left, context);
        Ok(step)
    }

    /// Somebody asks for this value.
    fn saw_proposal(observer: &mut Self::Observer, value: Value);

    /// The observer of a run that begins.
    fn observer(config: &Self::Config) -> Self::Observer;

    /// A process made this step.
    fn saw_step(
        observer: &mut Self::Observer,
        config: &Self::Config,
        nodes: &dyn Nodes<Self::Node>,
        process: ProcessId,
        step: &Self::Step,
    ) -> Seen;

    /// A crash has lost what an acceptor had stored.
    fn saw_loss(
        observer: &mut Self::Observer,
        config: &Self::Config,
        process: ProcessId,
        node: &Self::Node,
    ) -> Seen;

    /// The invariants that say something about this protocol.
    fn invariants(config: &Self::Config) -> InvariantSet;

    /// The observer watches no invariant any more, for measuring raw speed.
    fn unwatch(observer: &mut Self::Observer);

    /// How much the observer keeps in mind: what may still be chosen, or the slots of a log.
    fn remembered(observer: &Self::Observer) -> usize;

    /// An estimate of the heap memory of a node, in bytes, for the budgets of a history.
    #[doc(hidden)]
    fn heap_bytes(_: &Self::Node) -> usize {
        0
    }

    /// The first choice, if there is one.
    fn chosen(observer: &Self::Observer) -> Option<Vote>;

    /// The first choice for a slot of a log, which is counted from 1.
    fn chosen_in(_: &Self::Observer, _slot: u32) -> Option<Vote> {
        None
    }

    /// Who voted for what in every ballot so far.
    fn votes_cast(observer: &Self::Observer) -> &[Tally];

    /// The attempt of a node to get a value chosen, if it may try.
    fn attempt(node: &Self::Node) -> Option<Attempt<'_>>;

    /// The learner of a node, if it is one: all protocols count votes alike.
    fn learner(node: &Self::Node) -> Option<&Learner>;

    /// What a step is about.
    fn summary(step: &Self::Step) -> StepSummary<'_>;

    /// Why nothing can be chosen with the processes that are up, if so.
    fn obstacle(
        observer: &Self::Observer,
        config: &Self::Config,
        nodes: &dyn Nodes<Self::Node>,
        under_way: &[Sent<Self::Message>],
    ) -> Option<Obstacle>;

    /// A step, as a sentence with its reason.
    fn describe(
        names: &dyn Vocabulary,
        config: &Self::Config,
        process: ProcessId,
        step: &Self::Step,
    ) -> Phrase;

    /// A message, as it is written.
    fn describe_message(names: &dyn Vocabulary, message: &Self::Message) -> Token;
}

/// A message, of which every kind has a name.
pub trait HasKind {
    /// Its kind.
    fn kind(&self) -> Kind;

    /// The value that it refers to by number, if any.
    #[doc(hidden)]
    fn numbered_value(&self) -> Option<Value> {
        None
    }
}

/// A step, or why it could not be made.
pub type Tried<Step> = Result<Step, CannotTry>;

/// Why a node cannot try to get a value chosen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CannotTry {
    /// It has no proposer role.
    NotAProposer,
    /// A client without a server.
    NoServer,
    /// It was asked for nothing.
    NothingToTry,
    /// It has used up its ballots.
    OutOfRounds,
}

/// What became of a message.
#[derive(Clone, Debug)]
pub struct Received<Step> {
    /// What the node did with it.
    pub step: Step,
    /// How many small things were looked at for that: what takes long is charged to a run.
    pub looks: usize,
}

/// What an observer saw in a step.
#[derive(Clone, Debug, Default)]
pub struct Seen {
    /// A value is chosen: by this vote.
    pub chosen: Option<Choice>,
    /// The invariants that do not hold now, whether or not they did before.
    pub broken: InvariantSet,
    /// How many small things were looked at, for each of what was watched.
    pub looks: [usize; 2],
    /// The configurations that this step has determined.
    pub configurations: Vec<Configuration>,
}

/// A value is chosen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// For which slot, if it is one of a log.
    pub slot: Option<u32>,
    /// The value, with its ballot.
    pub vote: Vote,
    /// Who voted for it.
    pub voted_by: ProcessSet,
    /// What had been chosen before: another value, if any was, or else the same.
    pub before: Option<Vote>,
}

/// A message that has neither arrived nor was lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sent<Message> {
    /// The sender.
    pub from: ProcessId,
    /// The receiver.
    pub to: ProcessId,
    /// What it says.
    pub message: Message,
}
