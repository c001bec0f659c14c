//! The runs of a session.

use std::sync::Arc;

use crate::protocol::{Any, Protocol};
use crate::scenario::Scenario;
use crate::simulation::SetupError;

use super::{Run, RunId};

/// All runs of a session, oldest first.
///
/// Other acceptors, or quorums, are another configuration, for which single-decree Paxos has no rule:
/// it begins another run, and the old one stays. Proposers and learners join a run ([`Run::join`]).
#[derive(Clone, Debug)]
pub struct Session<P: Protocol = Any> {
    runs: Vec<Run<P>>,
    current: usize,
}

impl Session {
    /// A session with one run.
    ///
    /// # Errors
    /// If the scenario's setup is unsound.
    pub fn new(scenario: Arc<Scenario>) -> Result<Self, SetupError> {
        Ok(Self {
            runs: vec![Run::new(scenario)?],
            current: 0,
        })
    }

    /// Begins a new run, after the old one or in its place.
    ///
    /// # Errors
    /// If the scenario's setup is unsound; then nothing changes.
    pub fn begin(&mut self, scenario: Arc<Scenario>, keep: bool) -> Result<(), SetupError> {
        self.put(Run::new(scenario)?, keep);
        Ok(())
    }
}

impl<P: Protocol + 'static> Session<P> {
    /// A session with these runs, of which this one is shown; `None` if it is not there.
    pub(super) fn of(runs: Vec<Run<P>>, current: usize) -> Option<Self> {
        (current < runs.len()).then_some(Self { runs, current })
    }

    /// A session with this run.
    pub fn from_run(run: Run<P>) -> Self {
        Self {
            runs: vec![run],
            current: 0,
        }
    }

    /// Returns the run that is shown.
    pub fn run(&self) -> &Run<P> {
        &self.runs[self.current]
    }

    /// Returns the run that is shown, to be changed.
    pub fn run_mut(&mut self) -> &mut Run<P> {
        &mut self.runs[self.current]
    }

    /// Returns all runs, oldest first.
    pub fn runs(&self) -> &[Run<P>] {
        &self.runs
    }

    /// Returns what it costs to open the session again once it was kept, in events: at most
    /// [`limits::KEPT_EVENTS`](crate::scenario::limits::KEPT_EVENTS), or it cannot be.
    pub fn work(&self) -> u64 {
        self.runs.iter().map(Run::work).sum()
    }

    /// Returns which run is shown, as readers count them: from 1.
    pub fn number(&self) -> usize {
        self.current + 1
    }

    /// Returns which run this is, as readers count them; `None` if it is not there any more.
    pub fn number_of(&self, id: RunId) -> Option<usize> {
        self.index(id).map(|index| index + 1)
    }

    /// Returns the run with this id, if it is still there.
    pub fn get(&self, id: RunId) -> Option<&Run<P>> {
        self.index(id).map(|index| &self.runs[index])
    }

    fn index(&self, id: RunId) -> Option<usize> {
        self.runs.iter().position(|run| run.id() == id)
    }

    /// Shows another run. Returns `false`, and changes nothing, if it is not there any more.
    pub fn show(&mut self, id: RunId) -> bool {
        let index = self.index(id);
        self.current = index.unwrap_or(self.current);
        index.is_some()
    }

    /// Adds a run that comes from elsewhere, and shows it.
    pub fn add(&mut self, run: Run<P>) {
        self.runs.push(run);
        self.current = self.runs.len() - 1;
    }

    /// Shows a new run, after the old one or in its place.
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
    fn another_configuration_is_another_run_and_the_old_one_is_kept() {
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
    fn a_run_can_take_the_place_of_another() {
        let mut session = session();
        session.run_mut().run_until(Millis(100));
        let same = session.run().scenario().clone();
        assert_eq!(session.begin(same, false), Ok(()));
        assert_eq!(session.runs().len(), 1);
        assert!(session.run().is_fresh());
    }

    #[test]
    fn what_the_script_does_does_not_touch_a_run_and_what_somebody_asks_for_does() {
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
    fn what_lies_ahead_is_told_with_its_values() {
        for (id, _) in crate::scenario::BUILT_IN {
            let mut run = Run::new(Arc::new(built_in(id).unwrap())).unwrap();
            run.run_until(Millis(3_000));
            let told = |run: &Run| -> Vec<String> {
                let names = Names::new(&run.scenario().setup, run.cluster());
                let names = names.knowing(run.values());
                let recorded = run.recorded();
                recorded
                    .iter()
                    // The result in a reply is known once a server has computed it.
                    .map(|event| names.fact(&event.fact).to_string())
                    .filter(|says| !says.contains("Reply("))
                    .map(|says| says.split(". Result: ").next().unwrap().to_owned())
                    .collect()
            };
            let at_the_end = told(&run);
            run.seek(Millis(0));
            assert_eq!(told(&run), at_the_end, "{id}");
            let Some(process) = run.scenario().setup.id_of("P") else {
                continue;
            };
            let value = "something else".into();
            run.apply(Command::Propose { process, value });
            run.run_until(Millis(3_000));
            let other = told(&run);
            run.seek(Millis(0));
            assert_eq!(told(&run), other, "{id}, on a branch");
        }
    }

    #[test]
    fn an_unfinished_stage_is_kept_and_shared_too() {
        let mut session = session();
        let mut empty = Scenario::clone(session.run().scenario());
        empty.script.clear();
        for left in (0..empty.setup.processes.len()).rev() {
            assert_eq!(session.begin(Arc::new(empty.clone()), true), Ok(()));
            let shared = Run::from_link(&session.run().to_link()).unwrap();
            assert_eq!(shared.scenario().setup, empty.setup, "{left} left");
            let kept = Session::restore(&session.save()).unwrap();
            assert_eq!(kept.run().scenario().setup, empty.setup, "{left} left");
            empty.remove(ProcessId(left as u16));
        }
    }

    #[test]
    fn an_unsound_scenario_changes_nothing() {
        let mut session = session();
        session.run_mut().run_until(Millis(100));
        let mut unsound = Scenario::clone(session.run().scenario());
        unsound.setup.phase1 = Some(9);
        assert!(session.begin(Arc::new(unsound), true).is_err());
        assert_eq!(session.runs().len(), 1);
    }
}
