//! The [`Actor`] trait, and the [`Step`] through which its handlers send messages and set timers.

use std::fmt::Debug;
use std::panic::Location;
use std::sync::Arc;

use crate::base::{ProcessId, Roles, Value, Vocabulary};
use crate::protocol::TimerName;

/// The state of one process, with its handlers. Handlers must be deterministic.
pub trait Actor: Clone + Debug + Eq {
    /// The type of the messages that processes send each other.
    type Message: Clone + Debug + Eq;

    /// Creates the initial state of a process.
    fn new(roles: Roles) -> Self;

    /// Runs when the process starts or restarts. It runs from a timer, so it is skipped under manual delivery, where
    /// the user picks each message to deliver and no timer runs.
    fn on_start(&mut self, _: &mut Step<Self::Message>) {}

    /// Runs when a `propose` command gives the process a value. Only proposers and clients get one.
    fn on_request(&mut self, value: Value, step: &mut Step<Self::Message>);

    /// Runs when a message arrives.
    fn on_message(
        &mut self,
        from: ProcessId,
        message: &Self::Message,
        step: &mut Step<Self::Message>,
    );

    /// Runs when a timer fires.
    fn on_timer(&mut self, _: TimerName, _: &mut Step<Self::Message>) {}

    /// Runs when the process crashes, which also cancels its timers. Discard all volatile state here.
    fn on_crash(&mut self) {}

    /// Returns the named fields that are drawn on the process in an animation, with `None` for an empty field.
    ///
    /// There is room for two fields on an acceptor, and one for each other role. A process that is only a learner shows
    /// its first field that is not empty. Long names and values are shortened.
    fn fields(&self, names: &dyn Vocabulary) -> Vec<(&'static str, Option<String>)>;

    /// Returns the text that is drawn on a message.
    fn label(message: &Self::Message, names: &dyn Vocabulary) -> String;
}

/// The effects of one handler call. The simulator applies them after the handler returns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step<M> {
    me: ProcessId,
    roles: Arc<[Roles]>,
    /// The description from [`Step::say`], and the source line of that call.
    pub(super) sentence: Option<(String, &'static Location<'static>)>,
    pub(super) messages: Vec<(ProcessId, M)>,
    /// The timers to set, with their delay in milliseconds, or to cancel (`None`).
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

    /// Returns the process that runs the handler. Ids count from 0 in the order of the setup.
    pub fn me(&self) -> ProcessId {
        self.me
    }

    /// Returns all other processes.
    pub fn others(&self) -> Vec<ProcessId> {
        let all = (0..).map(ProcessId).take(self.roles.len());
        all.filter(|id| *id != self.me).collect()
    }

    /// Returns the other processes that have exactly these roles.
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

    /// Describes the step with the words that follow the process's name, such as "votes yes". An animation captions
    /// only steps that have a description.
    #[track_caller]
    pub fn say(&mut self, predicate: impl Into<String>) {
        self.sentence = Some((predicate.into(), Location::caller()));
    }

    /// Returns the source line that called [`Step::say`].
    pub fn source(&self) -> Option<&'static Location<'static>> {
        self.sentence.as_ref().map(|(_, source)| *source)
    }
}
