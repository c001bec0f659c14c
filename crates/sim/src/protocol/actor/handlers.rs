//! The handlers of an actor, and what they can do.

use std::fmt::Debug;
use std::panic::Location;
use std::sync::Arc;

use crate::base::{ProcessId, Roles, Value, Vocabulary};
use crate::protocol::TimerName;

/// The state of one process, with its handlers. Handlers must be deterministic.
pub trait Actor: Clone + Debug + Eq {
    /// What processes send each other.
    type Message: Clone + Debug + Eq;

    /// The state of a process that has done nothing yet.
    fn new(roles: Roles) -> Self;

    /// The process has started or restarted. This runs on a timer, so manual delivery skips it.
    fn on_start(&mut self, _: &mut Step<Self::Message>) {}

    /// A `propose` command has given the process a value. Only proposers and clients get one.
    fn on_request(&mut self, value: Value, step: &mut Step<Self::Message>);

    /// A message has arrived.
    fn on_message(
        &mut self,
        from: ProcessId,
        message: &Self::Message,
        step: &mut Step<Self::Message>,
    );

    /// A timer has fired.
    fn on_timer(&mut self, _: TimerName, _: &mut Step<Self::Message>) {}

    /// The process has crashed, which cancels its timers. Discard here whatever is not on disk.
    fn on_crash(&mut self) {}

    /// The named fields that the process shows, with `None` for an empty one. A card has room for two fields of an
    /// acceptor, and one for each other role. A process that is only a learner shows its first field that is not empty.
    /// Long names and values are shortened.
    fn fields(&self, names: &dyn Vocabulary) -> Vec<(&'static str, Option<String>)>;

    /// The text on a message.
    fn label(message: &Self::Message, names: &dyn Vocabulary) -> String;
}

/// What one call of a handler did. The simulator applies its effects after the handler returns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step<M> {
    me: ProcessId,
    roles: Arc<[Roles]>,
    pub(super) sentence: Option<(String, &'static Location<'static>)>,
    pub(super) messages: Vec<(ProcessId, M)>,
    pub(super) timers: Vec<(TimerName, Option<u64>)>,
}

impl<M: Clone> Step<M> {
    pub(super) fn new(me: ProcessId, roles: Arc<[Roles]>) -> Self {
        Self {
            me,
            roles,
            sentence: None,
            messages: Vec::new(),
            timers: Vec::new(),
        }
    }

    /// The process that runs the handler. Ids count from 0 in the order of the setup.
    pub fn me(&self) -> ProcessId {
        self.me
    }

    /// All other processes.
    pub fn others(&self) -> Vec<ProcessId> {
        let all = (0..).map(ProcessId).take(self.roles.len());
        all.filter(|id| *id != self.me).collect()
    }

    /// The other processes that have exactly these roles.
    pub fn peers(&self, roles: Roles) -> Vec<ProcessId> {
        let all = (0..).map(ProcessId).zip(self.roles.iter());
        let peers = all.filter(|(id, its)| *id != self.me && **its == roles);
        peers.map(|(id, _)| id).collect()
    }

    /// Sends a message.
    pub fn send(&mut self, to: ProcessId, message: M) {
        self.messages.push((to, message));
    }

    /// Sends a message to each of the [`Step::peers`] with these roles.
    pub fn broadcast(&mut self, roles: Roles, message: &M) {
        for to in self.peers(roles) {
            self.send(to, message.clone());
        }
    }

    /// Starts or restarts a timer, in milliseconds.
    pub fn set_timer(&mut self, name: TimerName, after: u64) {
        self.timers.push((name, Some(after)));
    }

    /// Stops a timer if it is running.
    pub fn cancel_timer(&mut self, name: TimerName) {
        self.timers.push((name, None));
    }

    /// Describes the step by what follows the process's name, such as "votes yes". An animation captions only such steps.
    #[track_caller]
    pub fn say(&mut self, predicate: impl Into<String>) {
        self.sentence = Some((predicate.into(), Location::caller()));
    }

    /// The source line that called [`Step::say`].
    pub fn source(&self) -> Option<&'static Location<'static>> {
        self.sentence.as_ref().map(|(_, source)| *source)
    }
}
