//! [`Session`]: the list of runs that a user has opened, of which one is current.

use std::sync::Arc;

use crate::protocol::{Any, Protocol};
use crate::scenario::Scenario;
use crate::simulation::SetupError;

use super::{Run, RunId};

/// A list of runs, oldest first, of which one is current.
///
/// Single-decree Paxos cannot change its acceptors or quorums, so such a change starts a new run, and the session keeps
/// the old one. Proposers and learners can join a run in progress ([`Run::join`]).
#[derive(Clone, Debug)]
pub struct Session<P: Protocol = Any> {
    runs: Vec<Run<P>>,
    current: usize,
}

impl Session {
    /// Creates a session with one new run of a scenario.
    ///
    /// # Errors
    /// Fails if the scenario's setup is invalid.
    pub fn new(scenario: Arc<Scenario>) -> Result<Self, SetupError> {
        Ok(Self {
            runs: vec![Run::new(scenario)?],
            current: 0,
        })
    }

    /// Starts a new run and makes it current. It is appended if `keep` is set, and otherwise replaces the current run.
    ///
    /// # Errors
    /// Fails without changing anything if the scenario's setup is invalid.
    pub fn begin(&mut self, scenario: Arc<Scenario>, keep: bool) -> Result<(), SetupError> {
        self.put(Run::new(scenario)?, keep);
        Ok(())
    }
}

impl<P: Protocol + 'static> Session<P> {
    /// Creates a session from its runs. Returns `None` if the index `current` is out of range.
    pub(super) fn of(runs: Vec<Run<P>>, current: usize) -> Option<Self> {
        (current < runs.len()).then_some(Self { runs, current })
    }

    /// Creates a session that contains only this run.
    pub fn from_run(run: Run<P>) -> Self {
        Self {
            runs: vec![run],
            current: 0,
        }
    }

    /// Returns the current run.
    pub fn run(&self) -> &Run<P> {
        &self.runs[self.current]
    }

    /// Returns the current run for modification.
    pub fn run_mut(&mut self) -> &mut Run<P> {
        &mut self.runs[self.current]
    }

    /// Returns all runs, oldest first.
    pub fn runs(&self) -> &[Run<P>] {
        &self.runs
    }

    /// Returns the cost of replaying all runs, as reopening the saved session does: the number of events, plus a
    /// surcharge for expensive operations. A session that costs more than
    /// [`limits::KEPT_EVENTS`](crate::scenario::limits::KEPT_EVENTS) cannot be reopened.
    pub fn work(&self) -> u64 {
        self.runs.iter().map(Run::work).sum()
    }

    /// Returns the number of the current run, counting from 1.
    pub fn number(&self) -> usize {
        self.current + 1
    }

    /// Returns the number of a run, counting from 1, or `None` if it is not in the session.
    pub fn number_of(&self, id: RunId) -> Option<usize> {
        self.index(id).map(|index| index + 1)
    }

    /// Returns the run with this id, if it is in the session.
    pub fn get(&self, id: RunId) -> Option<&Run<P>> {
        self.index(id).map(|index| &self.runs[index])
    }

    fn index(&self, id: RunId) -> Option<usize> {
        self.runs.iter().position(|run| run.id() == id)
    }

    /// Makes a run current. Returns `false` and changes nothing if it is not in the session.
    pub fn show(&mut self, id: RunId) -> bool {
        let index = self.index(id);
        self.current = index.unwrap_or(self.current);
        index.is_some()
    }

    /// Appends a run and makes it current.
    pub fn add(&mut self, run: Run<P>) {
        self.runs.push(run);
        self.current = self.runs.len() - 1;
    }

    /// Makes a new run current. It is appended if `keep` is set, and otherwise replaces the current run.
    #[doc(hidden)]
    pub fn put(&mut self, run: Run<P>, keep: bool) {
        match keep {
            true => self.add(run),
            false => *self.run_mut() = run,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Amnesia;
    use crate::base::ProcessId;
    use crate::scenario::{Place, built_in};
    use crate::simulation::{Command, Millis, Names, Roles};

    fn session() -> Session {
        Session::new(Arc::new(built_in("hello").unwrap())).unwrap()
    }

    #[test]
    fn a_new_configuration_adds_a_run_and_preserves_the_old_one() {
        let mut session = session();
        session.run_mut().run_until(Millis(100));
        let (first, seen) = (session.run().id(), session.run().events().to_vec());
        let mut larger = Scenario::clone(session.run().scenario());
        larger.add(Roles::ACCEPTOR, Place { x: 0.0, y: 0.0 });
        assert_eq!(session.begin(Arc::new(larger), true), Ok(()));
        assert_eq!(session.run().cluster().quorums().acceptors().len(), 4);
        assert_eq!(session.run().cluster().now(), Millis(0));
        assert!(session.show(first));
        assert_eq!(session.run().events(), seen);
        assert_eq!(session.run().cluster().quorums().acceptors().len(), 3);
    }

    #[test]
    fn a_new_run_can_replace_the_current_one() {
        let mut session = session();
        session.run_mut().run_until(Millis(100));
        let same = session.run().scenario().clone();
        assert_eq!(session.begin(same, false), Ok(()));
        assert_eq!(session.runs().len(), 1);
        assert!(session.run().is_fresh());
    }

    #[test]
    fn only_user_commands_mark_a_run_as_touched() {
        let mut session = session();
        session.run_mut().run_until(Millis(100));
        assert!(!session.run().is_touched());
        let process = session.run().scenario().setup.id_of("A").unwrap();
        session.run_mut().apply(Command::Crash {
            process,
            amnesia: Amnesia::NONE,
        });
        assert!(session.run().is_touched());
    }

    #[test]
    fn events_after_the_cursor_are_described_with_their_values() {
        for (id, _) in crate::scenario::BUILT_IN {
            let mut run = Run::new(Arc::new(built_in(id).unwrap())).unwrap();
            run.run_until(Millis(3_000));
            // Leave out replies and results, because a result is known only once a server has computed it.
            let sentences = |run: &Run| -> Vec<String> {
                let names = Names::new(&run.scenario().setup, run.cluster());
                let names = run.foreseeing(names);
                let recorded = run.recorded();
                recorded
                    .iter()
                    .map(|event| names.fact(&event.fact).to_string())
                    .filter(|says| !says.contains("Reply("))
                    .map(|says| says.split(". Result: ").next().unwrap().to_owned())
                    .collect()
            };
            let at_the_end = sentences(&run);
            run.seek(Millis(0));
            assert_eq!(sentences(&run), at_the_end, "{id}");
            let Some(process) = run.scenario().setup.id_of("P") else {
                continue;
            };
            let value = "something else".into();
            run.apply(Command::Propose { process, value });
            run.run_until(Millis(3_000));
            let other = sentences(&run);
            run.seek(Millis(0));
            assert_eq!(sentences(&run), other, "{id}, on a branch");
        }
    }

    #[test]
    fn an_incomplete_cluster_can_be_saved_and_linked() {
        let mut session = session();
        let mut empty = Scenario::clone(session.run().scenario());
        empty.script.clear();
        for left in (0..empty.setup.processes.len()).rev() {
            assert_eq!(session.begin(Arc::new(empty.clone()), true), Ok(()));
            let shared = Run::from_link(&session.run().to_link()).unwrap();
            assert_eq!(shared.scenario().setup, empty.setup, "{left} left");
            let restored = Session::restore(&session.save()).unwrap();
            assert_eq!(restored.run().scenario().setup, empty.setup, "{left} left");
            empty.remove(ProcessId(left as u16));
        }
    }

    #[test]
    fn an_invalid_scenario_leaves_the_session_unchanged() {
        let mut session = session();
        session.run_mut().run_until(Millis(100));
        let mut unsound = Scenario::clone(session.run().scenario());
        unsound.setup.phase1 = Some(9);
        assert!(session.begin(Arc::new(unsound), true).is_err());
        assert_eq!(session.runs().len(), 1);
    }
}
