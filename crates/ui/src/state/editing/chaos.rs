//! Chaos mode: whenever playback or the slider passes the recorded end of a run, the page injects random faults as if
//! the user had given those commands.

use crate::base::t;
use crate::history::Run;
use crate::simulation::{Command, Millis};

use crate::state::edition::has_tools;
use crate::state::playback::forecast::is_fault;
use crate::state::{Editing, Mode, Page, Runs};

/// The number of attempts to draw a fault.
const MAX_DRAWS: u64 = 32;

/// Describes the first invariant that is violated, if any.
pub(in crate::state) fn violation(run: &Run) -> Option<String> {
    let (_, at) = Page::violation(run)?;
    Some(match at.map(|at| run.cluster().moment(at)) {
        Some(moment) => t!("an invariant was violated at {moment}"),
        None => t!("an invariant was violated").into(),
    })
}

/// Runs until the time `at`, and injects a random fault if one is possible. An idle cluster has nothing to disturb, so
/// there a proposal comes first.
pub(in crate::state) fn inject(run: &mut Run, at: Millis) {
    run.run_until(at);
    if run.next_due().is_none() {
        inject_where(run, |command| matches!(command, Command::Propose { .. }));
        if run.next_due().is_some() {
            return;
        }
    }
    inject_where(run, |_| true);
}

/// Injects the first random fault that `is_wanted`, if one is possible.
fn inject_where(run: &mut Run, is_wanted: fn(&Command) -> bool) {
    let seed = run.scenario().setup.seed;
    let mut drawn = (0..MAX_DRAWS).map_while(|draw| run.cluster().fault(seed ^ draw));
    let roles = |id| run.cluster().roles(id);
    let has_effect = |fault: &Command| match fault {
        Command::Cut { link } => Page::may_talk(roles(link.from), roles(link.to)),
        _ => true,
    };
    if !run.is_waiting()
        && let Some(fault) = drawn.find(|fault| is_wanted(fault) && has_effect(fault))
    {
        run.apply(fault);
    }
}

impl Page {
    /// Returns whether chaos is on in this run. Undo can return a run to manual delivery, which has no chaos.
    #[inline(always)]
    pub fn has_chaos(&self, run: &Run) -> bool {
        has_tools() && self.sandbox.chaos == Some(run.id()) && !run.cluster().is_in_hand()
    }

    /// Returns when the next fault is due, unless an event comes earlier. Returns `None` while the recorded past is
    /// replayed, which already has its faults.
    pub(in crate::state) fn next_fault(&self, run: &Run) -> Option<Millis> {
        let is_live = self.has_chaos(run)
            && self.time.mode == Mode::Playing
            && run.cursor().steps == run.end().steps
            // A worker may still be computing the next step of a user's program. No time passes until it answers, so no
            // fault is due.
            && !run.is_waiting();
        let at = is_live.then(|| run.cluster().next_fault_at())?;
        run.next_due().is_none_or(|due| at <= due).then_some(at)
    }

    /// Returns when the next event or fault is due.
    pub(in crate::state) fn next_due(&self, run: &Run) -> Option<Millis> {
        self.next_fault(run).or(run.next_due())
    }

    /// Turns chaos on or off. If it cannot be turned on, shows a notice that says why.
    pub(in crate::state) fn set_chaos(&mut self, on: bool) {
        if !on {
            return self.sandbox.chaos = None;
        }
        self.prepare_for_chaos();
        if self.is_manual() {
            self.explain(t!("in manual delivery you inject every fault yourself"));
        } else if self.run().cluster().quorums().acceptors().is_empty() {
            self.explain(t!(
                "there is nothing to break yet; add an acceptor or a server first"
            ));
        } else if violation(&self.run()).is_some() {
            self.explain(t!(
                "an invariant is already violated; rewind or restart first"
            ));
        } else {
            let id = self.run().id();
            self.sandbox.chaos = Some(id);
            self.time.mode = Mode::Playing;
            // Propose the typed values, as Play does.
            self.propose_all(self.prepared());
            // The first fault comes at once, unless the recorded past is being replayed. It is never a repair, which
            // would undo a fault of the user's.
            let (now, end) = (self.run().cursor(), self.run().end());
            if now.steps == end.steps {
                inject_where(&mut self.run_to_command(), is_fault);
            }
            self.notify(t!("Chaos injects random faults and proposals as the run plays.").into());
        }
    }

    /// Turns chaos off if the run now violates an invariant.
    pub(in crate::state) fn stop_chaos_at_violation(&mut self) {
        if !self.has_chaos(&self.run()) {
            return;
        }
        let found = violation(&self.run());
        if let Some(reason) = found {
            self.sandbox.chaos = None;
            self.notify(t!(
                "Chaos stopped: {reason}. Rewind to see how it happened."
            ));
        }
    }
}
