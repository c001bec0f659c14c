//! The results that replicas have computed, as tracked by the observer, which sees the steps of all processes.
//!
//! A `Reply` carries only the number of commands that its server had executed. The command's result is looked up here.

use std::sync::Arc;

use crate::base::{ProcessId, Value};

use super::{Request, Store};

/// The result of every command that each replica has executed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Results {
    /// The parsed commands, indexed by value. A value that is not a store command has `None`.
    requests: Vec<Option<Arc<Request>>>,
    /// The state of each replica, indexed by process id.
    replicas: Vec<Computed>,
}

/// One replica's store and results.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Computed {
    store: Store,
    /// Its executed commands with their results.
    done: Vec<(Value, Option<i64>)>,
}

impl Results {
    pub(super) fn new(processes: usize) -> Self {
        Self {
            requests: Vec::new(),
            replicas: vec![Default::default(); processes],
        }
    }

    /// Parses and stores the text of a command.
    pub(super) fn define(&mut self, command: Value, text: &str) {
        let place = command.0 as usize;
        self.requests
            .resize(self.requests.len().max(place + 1), None);
        self.requests[place] = Request::parse(text).ok().map(Arc::new);
    }

    pub(super) fn request(&self, command: Value) -> Option<&Request> {
        self.requests.get(command.0 as usize)?.as_deref()
    }

    /// Applies a command to a server's store, and records its result.
    pub(super) fn execute(&mut self, server: ProcessId, command: Value) {
        let request = self
            .requests
            .get(command.0 as usize)
            .and_then(Option::as_deref);
        if let Some(Computed { store, done }) = self.replicas.get_mut(usize::from(server.0)) {
            done.push((command, request.and_then(|request| store.apply(request))));
        }
    }

    /// Returns the result of `command` on a server that had executed `after` commands. The outer `None` means that the
    /// command was not among those, and the inner `None` is a key that is not set. With leases, the leader answers a
    /// read without putting it in the log, so a read returns the latest value of its key.
    pub(super) fn result_of(
        &self,
        server: ProcessId,
        command: Value,
        after: u32,
        has_leases: bool,
    ) -> Option<Option<i64>> {
        let done = self
            .replicas
            .get(usize::from(server.0))?
            .done
            .get(..after as usize)?;
        let latest = |is_match: &dyn Fn(Value) -> bool| {
            let found = done.iter().rfind(|(other, _)| is_match(*other));
            found.map(|(_, result)| *result)
        };
        match self.request(command) {
            Some(Request::Get(key)) if has_leases => {
                let has_key = |other| self.request(other).is_some_and(|its| its.key() == key);
                Some(latest(&has_key).flatten())
            }
            _ => latest(&|other| other == command),
        }
    }
}
