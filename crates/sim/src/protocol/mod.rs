//! The protocols, and the [`Protocol`] trait through which the simulator runs them.
//!
//! | module | protocol |
//! |---|---|
//! | [`single`] | single-decree Paxos, which chooses one value |
//! | [`multi`] | Multi-Paxos, which chooses a replicated log of commands |
//! | [`naive`] | the first-vote protocol, whose failure to make progress motivates Paxos |
//! | [`actor`] | a small interface for a protocol of your own |
//!
//! [`Any`] forwards to the built-in protocol that a run's setup names. Code above the simulator uses `Cluster<Any>`.
//!
//! # Terms
//!
//! - A *node* is the protocol state of one process.
//! - A *step* records, as data, what a handler did and why. A handler takes a message, changes one node and returns a
//!   step. The outgoing message follows from the step, and its recipients follow from the message.
//! - The *observer* sees every step of every process as it happens. Unlike any process, it therefore knows which values
//!   are chosen and which invariants hold. The protocol's handlers never read it.
//! - A *mutation* is a switch that breaks one rule of a protocol, or replaces it with a safe variant.
//! - Under *manual delivery*, the user picks each message to deliver, and no timer runs.
//! - A *held* message is paused in the network until a command releases or delivers it.
//!
//! To read the time, send further messages and set timers, [`Protocol::on_start`], [`Protocol::on_step`] and
//! [`Protocol::on_timer`] get a [`Context`].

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
mod labels;
mod membership;
pub mod multi;
mod mutations;
pub mod naive;
mod name;
mod nodes;
mod obstacle;
mod parameters;
pub(crate) mod prospects;
mod rounds;
#[doc(hidden)]
pub mod rule;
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
#[doc(hidden)]
pub use labels::Labels;
pub use membership::{Change, Configuration, Membership};
pub use mutations::{Mutation, Mutations};
pub use name::{NoSuchRule, ProtocolName};
pub use nodes::{Nodes, One};
pub use obstacle::Obstacle;
pub use parameters::{Parameters, PrepareTo};
#[doc(hidden)]
pub use rounds::Rounds;
pub use summary::{Attempt, Milestone, StepSummary};
pub use tally::{Tally, ballot_of};

// This file needs to import these names anyway. They are `pub` so that their deprecated paths in this module keep
// working.
#[doc(hidden)]
pub use crate::base::{Amnesia, Ballot, ProcessId, ProcessSet, Value, Vote};
#[doc(hidden)]
pub use single::Learner;

/// A consensus protocol, as the simulator runs it.
///
/// All functions are deterministic and have no `self`: the simulator owns the state and passes it in. To write your own
/// protocol, the much smaller [`actor::Actor`] trait is usually enough.
pub trait Protocol: Clone + Debug + PartialEq + Eq {
    /// The settings that all nodes share. They do not change during a run.
    type Config: Debug + PartialEq + Eq;
    /// The protocol state of one process, for all of its roles.
    type Node: Clone + Debug + PartialEq + Eq;
    /// A message between processes.
    type Message: HasKind + Clone + Debug + PartialEq + Eq;
    /// A record of what a node did, and why.
    type Step: Clone + Debug + PartialEq + Eq;
    /// The global view of a run. It sees every step as it happens, so it knows which values are chosen and which
    /// invariants hold.
    type Observer: Clone + Debug + PartialEq + Eq;

    /// Builds the shared settings from the parameters of a run.
    fn config(parameters: Parameters) -> Self::Config;

    /// Returns the texts of the values that exist before any proposal, such as the no-op. They are numbered from 0.
    fn values(_: &Self::Config) -> &'static [&'static str] {
        &[]
    }

    /// Creates a node in its initial state.
    fn node(config: &Self::Config, id: ProcessId, roles: Roles) -> Self::Node;

    /// Asks a node to get a value chosen.
    ///
    /// # Errors
    /// Fails if the node cannot propose, for example because it is not a proposer.
    fn propose(config: &Self::Config, node: &mut Self::Node, value: Value) -> Tried<Self::Step>;

    /// Like [`Protocol::propose`], for a protocol whose handlers read the value's text.
    #[doc(hidden)]
    fn propose_text(
        config: &Self::Config,
        node: &mut Self::Node,
        value: Value,
        _text: &Arc<str>,
    ) -> Tried<Self::Step> {
        Self::propose(config, node, value)
    }

    /// Returns the step that a process takes when it restarts, if it takes one.
    #[doc(hidden)]
    fn on_restart(_: &Self::Config, _: &mut Self::Node) -> Option<Self::Step> {
        None
    }

    /// Tells a node the time before one of its handlers runs. The time is `None` under manual delivery.
    #[doc(hidden)]
    fn set_time(_: &mut Self::Node, _: &Self::Observer, _now: Option<u64>) {}

    /// Returns whether a node has set a timer itself, as a user's program can. Under manual delivery, the `timeout`
    /// command fires that timer.
    #[doc(hidden)]
    fn has_timer(_: &Self::Node) -> bool {
        false
    }

    /// Returns the replies that a step sends to clients. Only the observer knows which client sent a command.
    #[doc(hidden)]
    fn replies(
        _: &Self::Config,
        _: &Self::Observer,
        _: &Self::Step,
    ) -> Vec<(ProcessId, Self::Message)> {
        Vec::new()
    }

    /// Returns whether a process's messages to itself bypass the network.
    #[doc(hidden)]
    fn has_loopback() -> bool {
        true
    }

    /// Builds the shared settings for another run of the same processes, given the settings of this run.
    #[doc(hidden)]
    fn config_again(_: &Self::Config, parameters: Parameters) -> Self::Config {
        Self::config(parameters)
    }

    /// Returns whether any of a process's state survives a crash.
    #[doc(hidden)]
    fn has_storage(_: &Self::Config) -> bool {
        true
    }

    /// For a protocol whose steps are computed on another thread, returns whether a step is still missing. A run
    /// records nothing until that step has arrived. Returns `None` for any other protocol.
    #[doc(hidden)]
    fn is_waiting(_: &Self::Config) -> Option<bool> {
        None
    }

    /// Returns the handler, sender and effects of a step, for a protocol whose code the user can edit. They identify
    /// the step in another version of that code.
    #[doc(hidden)]
    fn step_key(_: &Self::Step) -> Option<(String, Option<ProcessId>, String)> {
        None
    }

    /// Returns whether proposals are commands for a key-value store rather than arbitrary values.
    #[doc(hidden)]
    fn takes_commands(_: &Self::Config) -> bool {
        false
    }

    /// Returns the name that descriptions of events use for a message kind.
    #[doc(hidden)]
    fn kind_name(_: &Self::Config, kind: Kind) -> &str {
        kind.name()
    }

    /// Handles a timeout: the node retries its unfinished work, or sends its next heartbeat.
    ///
    /// # Errors
    /// Fails if the node has nothing to retry, or cannot start another ballot.
    fn retry(config: &Self::Config, node: &mut Self::Node) -> Tried<Self::Step>;

    /// Returns what a node is waiting for and would retry after a timeout, if anything.
    fn unfinished(node: &Self::Node) -> Option<Unfinished>;

    /// Handles a message, one step per call.
    ///
    /// A message can cause several steps, for example one in each role of the node. The simulator calls this with
    /// `turn` = 0, 1, 2 and so on, until it returns `None`.
    fn receive(
        config: &Self::Config,
        node: &mut Self::Node,
        from: ProcessId,
        message: &Self::Message,
        turn: usize,
    ) -> Option<Received<Self::Step>>;

    /// Updates `node`, which stands for the sender of `message`, with what the message reveals about that sender. This
    /// reconstructs what one process can know about the others. If the message reports a vote, returns the step that
    /// cast it.
    fn hear(node: &mut Self::Node, message: &Self::Message) -> Option<Self::Step>;

    /// Crashes a node, which erases its volatile state and the `lost` parts of its durable state. For an acceptor,
    /// returns the stored state before and after the crash.
    fn crash(
        config: &Self::Config,
        node: &mut Self::Node,
        lost: Amnesia,
    ) -> Option<(Durable, Durable)>;

    /// Returns the message that a step sends, if any.
    fn message(config: &Self::Config, step: &Self::Step) -> Option<Self::Message>;

    /// Returns the recipient of a message at `index` in sending order, or `None` after the last recipient.
    fn recipient(config: &Self::Config, message: &Self::Message, index: usize)
    -> Option<ProcessId>;

    /// Returns whether a sender really sends a message to one of its recipients. It may skip a process that has left
    /// the cluster.
    fn sends_to(_: &Self::Config, _sender: &Self::Node, _: &Self::Message, _to: ProcessId) -> bool {
        true
    }

    /// Returns whether a command with this text is a read that a process may answer without consensus.
    fn is_local_read(_: &Self::Config, _text: &str) -> bool {
        false
    }

    /// Gives a node information that does not come in a message.
    fn notify(_: &Self::Config, _: &mut Self::Node, _: &Notice) {}

    /// Gives the observer information that does not come in a step.
    fn saw_notice(_: &mut Self::Observer, _: &Notice) {}

    /// Returns which acceptors decide each slot, for a replicated log whose membership can change.
    fn membership(_: &Self::Observer) -> Option<&Membership> {
        None
    }

    /// Returns whether a node is trying to get a membership change chosen.
    fn is_changing_membership(_: &Self::Node) -> bool {
        false
    }

    /// Creates an observer that knows no steps yet, and only as much about the membership as this node does.
    fn observer_at(config: &Self::Config, _: &Self::Node) -> Self::Observer {
        Self::observer(config)
    }

    /// Returns how a step affects the retry timer.
    fn timer(step: &Self::Step) -> Timing;

    /// Returns how a step affects a server's election and heartbeat timers. `Some` overrides [`Protocol::timer`].
    fn pulse(_: &Self::Node, _: &Self::Step) -> Option<Pulse> {
        None
    }

    /// Runs when a process starts, restarts or joins. By default, a server starts its election timeout.
    ///
    /// No events are recorded while a cluster is created, so send first messages from a timer of 0 ms.
    fn on_start(_: &Self::Config, node: &mut Self::Node, context: &mut Context<Self::Message>) {
        election::start(Self::unfinished(node), context);
    }

    /// Runs after each step of a process. By default, its timers follow [`Protocol::pulse`] or else
    /// [`Protocol::timer`].
    fn on_step(
        _: &Self::Config,
        node: &mut Self::Node,
        step: &Self::Step,
        context: &mut Context<Self::Message>,
    ) {
        match Self::pulse(node, step) {
            Some(pulse) => election::after_step(pulse, context),
            None => context.retry(Self::timer(step)),
        }
    }

    /// Runs when a timer fires. By default, this calls [`Protocol::retry`].
    ///
    /// # Errors
    /// Fails if the node takes no step. The context's effects are then discarded.
    fn on_timer(
        config: &Self::Config,
        node: &mut Self::Node,
        _: TimerName,
        context: &mut Context<Self::Message>,
    ) -> Tried<Self::Step> {
        let left = Self::unfinished(node).ok_or(CannotTry::NothingToTry)?;
        let step = Self::retry(config, node)?;
        election::after_timer(left, context);
        Ok(step)
    }

    /// Tells the observer that a value was proposed.
    fn saw_proposal(observer: &mut Self::Observer, value: Value);

    /// Creates the observer for a new run.
    fn observer(config: &Self::Config) -> Self::Observer;

    /// Tells the observer that a process took a step. Returns what the step chose and which invariants it violated.
    fn saw_step(
        observer: &mut Self::Observer,
        config: &Self::Config,
        nodes: &dyn Nodes<Self::Node>,
        process: ProcessId,
        step: &Self::Step,
    ) -> Seen;

    /// Tells the observer that a crash erased some of an acceptor's stored state. Returns the violated invariants.
    fn saw_loss(
        observer: &mut Self::Observer,
        config: &Self::Config,
        process: ProcessId,
        node: &Self::Node,
    ) -> Seen;

    /// Returns the proposals, with their slots, that new leaders already knew to be chosen.
    #[doc(hidden)]
    fn known_slots(_: &Self::Observer) -> &[(u32, Vote)] {
        &[]
    }

    /// Returns the invariants that apply to this protocol.
    fn invariants(config: &Self::Config) -> InvariantSet;

    /// Turns off the observer's invariant checks, to measure the simulator's raw speed.
    fn unwatch(observer: &mut Self::Observer);

    /// Returns the number of entries that the observer retains: proposals that may still be chosen, or log slots.
    fn remembered(observer: &Self::Observer) -> usize;

    /// Estimates the heap memory of a node, in bytes, for the memory budget of a run's history.
    #[doc(hidden)]
    fn heap_bytes(_: &Self::Node) -> usize {
        0
    }

    /// Returns the first value that was chosen, with its ballot. For a replicated log, this refers to slot 1.
    fn chosen(observer: &Self::Observer) -> Option<Vote>;

    /// Returns the first value that was chosen in a log slot, with its ballot. Slots count from 1.
    fn chosen_in(_: &Self::Observer, _slot: u32) -> Option<Vote> {
        None
    }

    /// Returns the votes that were cast so far, grouped by ballot and value.
    fn votes_cast(observer: &Self::Observer) -> &[Tally];

    /// Returns the state of a node's proposer, if it has one.
    fn attempt(node: &Self::Node) -> Option<Attempt<'_>>;

    /// Returns the node's learner, if it has one. All single-value protocols share this type.
    fn learner(node: &Self::Node) -> Option<&Learner>;

    /// Returns a protocol-independent summary of a step.
    fn summary(step: &Self::Step) -> StepSummary<'_>;

    /// Returns the reason why the processes that are up cannot choose a value, if there is one. `under_way` lists the
    /// messages that are in flight or held.
    fn obstacle(
        observer: &Self::Observer,
        config: &Self::Config,
        nodes: &dyn Nodes<Self::Node>,
        under_way: &[Sent<Self::Message>],
    ) -> Option<Obstacle>;

    /// Describes a step and its reason in a sentence.
    fn describe(
        names: &dyn Vocabulary,
        config: &Self::Config,
        process: ProcessId,
        step: &Self::Step,
    ) -> Phrase;

    /// Formats a message, such as `Accept(1.P, Hello)`.
    fn describe_message(names: &dyn Vocabulary, message: &Self::Message) -> Token;
}

/// A message that has a [`Kind`], by which simulator commands such as `drop` can select it.
pub trait HasKind {
    /// Returns the message's kind.
    fn kind(&self) -> Kind;

    /// Returns the [`Value`] in the message, if any. That is a number, which has a meaning only within one run.
    #[doc(hidden)]
    fn numbered_value(&self) -> Option<Value> {
        None
    }
}

/// A step, or the reason why the node could not take one.
pub type Tried<Step> = Result<Step, CannotTry>;

/// The reason why a node cannot propose or retry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CannotTry {
    /// The node has no proposer role.
    NotAProposer,
    /// The node is a client, and there is no server to send to.
    NoServer,
    /// The node has nothing to retry.
    NothingToTry,
    /// The node has used its highest possible round.
    OutOfRounds,
}

/// The result of handling a message.
#[derive(Clone, Debug)]
pub struct Received<Step> {
    /// The step that the node took.
    pub step: Step,
    /// The number of entries that the handler had to examine or move. The simulator adds this to the run's cost, which
    /// estimates how long a replay takes.
    pub looks: usize,
}

/// The observer's findings about one step.
#[derive(Clone, Debug, Default)]
pub struct Seen {
    /// The value that this step's vote caused to be chosen, if any.
    pub chosen: Option<Choice>,
    /// The invariants that this step violates, whether or not they were violated before.
    pub broken: InvariantSet,
    /// The number of entries that the observer examined, first for the vote or promise and then for the acceptor's new
    /// state. The simulator adds both to the run's cost.
    pub looks: [usize; 2],
    /// The new sets of acceptors that this step has determined, by completing the choice of a membership change.
    pub configurations: Vec<Configuration>,
}

/// A choice: a quorum has voted for a value in one ballot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// The slot, if the protocol has a replicated log.
    pub slot: Option<u32>,
    /// The value, with its ballot.
    pub vote: Vote,
    /// The acceptors that voted for it.
    pub voted_by: ProcessSet,
    /// An earlier choice, if there was one. If there were several, one with a different value is preferred.
    pub before: Option<Vote>,
}

/// A message that is in flight or held.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sent<Message> {
    /// The sender.
    pub from: ProcessId,
    /// The receiver.
    pub to: ProcessId,
    /// The content.
    pub message: Message,
}
