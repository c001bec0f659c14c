//! Manual delivery, in which no message arrives until the user delivers it: switching it on and off, listing the
//! possible actions, and picking one automatically during playback.
//!
//! The simulator calls this mode `in_hand`. An `Act` is one possible next action.

use crate::base::t;
use crate::history::{Run, RunId};
use crate::scenario::Scenario;
use crate::view::acts::{HeldBack, is_at_rest, next_act};
use crate::view::ticks;

use crate::state::editing::new_run::Change;
use crate::state::editing::new_run::has_paxos_servers;
use crate::state::edition::has_tools;
use crate::state::{DeliveryAction, ManualDelivery, Mode, Page};

/// A run with more steps than this cannot switch to manual delivery, because switching replays all of them.
const MAX_STEPS: u64 = 20_000;

/// Returns whether the run's script has commands on single messages, such as deliveries.
pub(in crate::state) fn script_names_messages(run: &Run) -> bool {
    let mut script = run.scenario().script.iter();
    script.any(|(_, command)| command.message().is_some())
}

impl Page {
    pub(in crate::state) fn reduce_delivery(&mut self, action: DeliveryAction) {
        match action {
            DeliveryAction::Manual if !self.lists_next_actions() => self.switch_to_manual(),
            DeliveryAction::Timed if self.is_manual() => self.switch_to_timed(),
            DeliveryAction::Manual | DeliveryAction::Timed => {}
            DeliveryAction::Deliver(exchange) if has_tools() => self.deliver(&exchange),
            DeliveryAction::Deliver(_) => {}
            DeliveryAction::SetRound(text) => self.sandbox.round = Some(text),
            DeliveryAction::HoldOnly(its) => {
                self.stage.held_back = its;
                self.stage.selected = None;
                self.time.mode = match its {
                    Some(_) => Mode::Playing,
                    None => Mode::Paused,
                };
            }
        }
    }

    /// Returns whether the shown run is in manual delivery.
    pub fn is_manual(&self) -> bool {
        self.run().cluster().is_in_hand()
    }

    /// Returns which messages are held back while playback delivers all others.
    pub fn held_back(&self) -> Option<HeldBack> {
        self.stage.held_back
    }

    /// Continues in a copy of the run with manual delivery. If nothing has happened yet, the copy replaces the run.
    fn switch_to_manual(&mut self) {
        if self.is_full() {
            return;
        }
        let (fresh, manual_run) = {
            let run = &*self.run();
            let short = run.cursor().steps <= MAX_STEPS;
            (
                run.is_fresh(),
                short.then(|| run.manual(has_paxos_servers(&run.scenario().setup))),
            )
        };
        let Some(manual_run) = manual_run else {
            let text = t!("This run is too long to switch to manual delivery. Restart it first.");
            return self.warn(text.into());
        };
        let manual_run = match manual_run {
            Ok(manual_run) => manual_run,
            Err(why) => return self.refuse(&why),
        };
        let what = t!("Manual delivery is on");
        if fresh {
            let change = Change {
                why: what.into(),
                because: None,
            };
            self.begin(Scenario::clone(manual_run.scenario()), Some(change));
        } else {
            let has_branches = self.run().branches().len() > 1;
            self.switch_run(what, |session| {
                session.add(manual_run);
                true
            });
            if has_branches {
                self.notify(
                    t!("This is a copy of one branch. Undo brings back the others.").into(),
                );
            }
        }
        self.history.switched_to_manual = Some(self.progress());
        self.stage.held_back = None;
        self.pause();
        self.feedback.live_region =
            t!("You are the network now: no message arrives until you deliver it.").into();
    }

    /// Lets the network deliver by itself again, from the moment shown.
    fn switch_to_timed(&mut self) {
        // If nothing was done in manual delivery, the run that it was copied from continues, with its own timing.
        if self.history.switched_to_manual == Some(self.progress()) {
            self.reverse_last_edit(t!("Manual delivery is off"));
        }
        if self.is_manual() {
            self.end_manual_delivery();
        }
        if !self.is_manual() {
            self.stage.held_back = None;
            self.feedback.live_region = t!("Manual delivery is off.").into();
            // Start playback, so that the user sees the network deliver by itself.
            self.time.mode = Mode::Playing;
        }
    }

    /// Returns a value that changes with each step and each edit.
    fn progress(&self) -> ((RunId, u64), usize) {
        (self.edit_count(), self.history.undo_stack.len())
    }

    /// Returns whether nothing more will happen without a command from the user.
    pub fn is_at_rest(&self) -> bool {
        let run = &*self.run();
        is_at_rest(run, self.stage.held_back) && !self.has_chaos(run)
    }

    /// In manual delivery, performs the next action on the user's behalf during playback. Returns `false` if playback
    /// should stop.
    pub(in crate::state) fn act(&mut self) -> bool {
        let acted = !self.is_at_rest() && !self.is_full() && {
            // Pick a new action only if no recorded or scripted step is left.
            if self.is_idle() {
                let next = next_act(self.run().cluster(), self.stage.held_back);
                next.map(|command| self.run_to_command().apply(command))
                    .is_some()
            } else {
                let mut session = self.session.borrow_mut();
                let run = session.run_mut();
                let goes_on =
                    |run: &Run| !script_names_messages(run) || Self::continues_after_script(run);
                let has_stepped = run.step();
                ticks::finish(run);
                has_stepped && (run.next_due().is_some() || goes_on(run))
            }
        };
        self.sync_clock();
        acted
    }
}
