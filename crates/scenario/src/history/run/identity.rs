//! The methods of [`Run`] that identify the run, its current branch and its messages.

use crate::protocol::{HasKind as _, Protocol};
use crate::simulation::{Fact, MessageId};

use super::super::identity::{LineId, RunId, Sent};
use super::Run;

impl<P: Protocol + 'static> Run<P> {
    /// Returns the run's id, which its clones share.
    pub fn id(&self) -> RunId {
        self.id
    }

    /// Returns an id for the current branch (a "line") that is unique across runs.
    pub fn line_id(&self) -> LineId {
        LineId {
            run: self.id,
            branch: self.branch().id(),
        }
    }

    /// Returns the message with this id, if it was sent before the position that the user sees.
    pub fn sent(&self, id: MessageId) -> Option<Sent<P::Message>> {
        let events = self.events();
        let messages = events.iter().rev().filter_map(|event| match &event.fact {
            Fact::Sent(envelope) | Fact::Duplicated { envelope, .. } => Some(envelope),
            _ => None,
        });
        // Message ids increase, and callers usually want a recent one, so search backward and stop early.
        let mut messages = messages.take_while(|envelope| envelope.id >= id);
        let envelope = messages.find(|envelope| envelope.id == id)?;
        let value = envelope
            .message
            .numbered_value()
            .map(|value| self.cluster.text(value).clone());
        let envelope = envelope.clone();
        Some(Sent { envelope, value })
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::base::ProcessId;
    use crate::history::Session;
    use crate::scenario::{Scenario, built_in};
    use crate::simulation::{Command, Millis};

    fn hello() -> Arc<Scenario> {
        Arc::new(built_in("hello").unwrap())
    }

    fn propose(run: &mut Run, value: &str) {
        run.apply(Command::Propose {
            process: ProcessId(0),
            value: value.into(),
        });
    }

    #[test]
    fn a_new_run_gets_a_new_id_and_a_clone_does_not() {
        let mut session = Session::new(hello()).unwrap();
        let first = session.run().clone();
        assert_eq!(first.id(), session.run().id());
        session.begin(hello(), false).unwrap();
        assert_ne!(first.id(), session.run().id());
        assert_ne!(first.line_id(), session.run().line_id());
        let link = session.run().to_link();
        let linked = Run::from_link(&link).unwrap();
        assert_ne!(linked.id(), session.run().id());
        assert_eq!(session.number_of(session.run().id()), Some(1));
        assert_eq!(session.number_of(first.id()), None);
        assert!(!session.show(first.id()));
    }

    #[test]
    fn each_branch_has_its_own_id() {
        let mut run = Run::new(hello()).unwrap();
        run.run_until(Millis(500));
        let branch = run.line_id();
        run.seek(Millis(0));
        assert_eq!(run.line_id(), branch, "to look elsewhere changes nothing");
        propose(&mut run, "World");
        assert_ne!(run.line_id(), branch);
        run.undo();
        assert_eq!(run.line_id(), branch);
    }

    #[test]
    fn messages_with_equal_ids_on_two_branches_differ_by_value() {
        let mut scenario = built_in("hello").unwrap();
        scenario.script.clear();
        let mut run = Run::new(Arc::new(scenario)).unwrap();
        propose(&mut run, "Hello");
        run.run_until(Millis(120));
        let accept = |run: &Run| {
            let events = run.recorded();
            let found = events.iter().find_map(|event| match &event.fact {
                Fact::Sent(envelope) if envelope.message.value().is_some() => Some(envelope.id),
                _ => None,
            });
            found.unwrap()
        };
        let id = accept(&run);
        let sent = run.sent(id);
        assert!(sent.is_some());
        run.run_until(Millis(1_000));
        assert_eq!(run.sent(id), sent, "whatever became of it");
        run.seek(Millis(0));
        assert_eq!(run.sent(id), None, "not yet");
        run.undo();
        propose(&mut run, "World");
        run.run_until(Millis(120));
        assert_eq!(accept(&run), id);
        assert_ne!(run.sent(id), sent);
    }
}
