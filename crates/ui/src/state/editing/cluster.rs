//! The reducer for actions on the cluster: the user's commands, and edits to the processes and settings.
//!
//! A *card* is the popover of the selected process, message or network link. In *manual delivery*, no message arrives
//! until the user delivers it.

use crate::base::{Amnesia, ProcessId, t};
use crate::history::Run;
use crate::simulation::{Command, Refusal, Uneven, refusal};

use crate::state::edition::has_tools;
use crate::state::runs::undo_step::SavedState;
use crate::state::{ClusterAction, Editing, Mode, Page};

/// Returns the command for a crash that keeps the disk.
pub(in crate::state) fn crash(process: ProcessId) -> Command {
    let amnesia = Amnesia::NONE;
    Command::Crash { process, amnesia }
}

/// Returns the command that crashes a running process, or restarts one that is down.
pub fn crash_or_restart(process: ProcessId, is_up: bool) -> Command {
    if is_up {
        crash(process)
    } else {
        Command::Restart { process }
    }
}

impl Page {
    pub(in crate::state) fn reduce_cluster(&mut self, action: ClusterAction) {
        let (run, branches) = (self.run().id(), self.run().branches().len());
        let next_notice = self.feedback.next_notice;
        self.change_cluster(action);
        let has_own_notice = self.feedback.next_notice != next_notice;
        let has_branched = self.run().id() == run && self.run().branches().len() > branches;
        if self.is_sandbox() && has_branched && !has_own_notice {
            self.notify(t!("Acting in the past began a new branch. The old one is kept.").into());
        }
    }

    fn change_cluster(&mut self, action: ClusterAction) {
        match action {
            // In manual delivery, the list of next actions proposes a typed value as a plain command, so clear the
            // input field afterward.
            ClusterAction::Do(command @ Command::Propose { .. }) if self.is_manual() => {
                self.do_command(command);
                self.drop_proposed_drafts();
            }
            ClusterAction::Do(command) => self.do_command(command),
            ClusterAction::DoForHost(command) => self.run_to_command().apply(command),
            ClusterAction::Move(id, place) => {
                self.rearrange(t!("undo" @ "move"), &|run| run.move_process(id, place))
            }
            // The small build for embeds, which has no tools, supports only the actions above.
            _ if !has_tools() => {}
            ClusterAction::Add(roles, place) => self.add(roles, place),
            ClusterAction::ProposeDraft(id) => self.propose_draft(id, self.prepared()),
            ClusterAction::ProposeAlone(id) => self.propose_draft(id, vec![id]),
            ClusterAction::Remove(id) => self.remove(id),
            ClusterAction::Replace(id) => self.replace(id),
            ClusterAction::SetExtensions(extensions) => self.set_extensions(*extensions),
            ClusterAction::SetTiming(timing) => self.set_timing(timing),
            ClusterAction::Experiment(experiment) => self.run_experiment(experiment),
            ClusterAction::SetRoles(id, roles) => self.set_roles(id, roles),
            ClusterAction::Rename(id, name) if !Self::CHANGES_PROCESSES_MID_RUN => {
                self.begin_renamed(id, name.trim())
            }
            ClusterAction::Rename(..) if self.source().is_some() => {
                self.explain(t!("this run is written as text, so change the name there"))
            }
            ClusterAction::Rename(id, name) => self.rename(id, name.trim()),
            ClusterAction::SetMutation(mutation, broken) => self.set_rules(&[mutation], broken),
            ClusterAction::RemoveBugs => {
                let mut bugs = self.scenario().setup.rules();
                bugs.retain(|rule| !rule.is_variant());
                self.set_rules(&bugs, false);
            }
            ClusterAction::SetQuorums(phase1, phase2) => {
                self.set_quorums(Some(phase1), Some(phase2), Uneven::default())
            }
            ClusterAction::SetCustomQuorums(phase1, phase2, uneven) => {
                self.set_quorums(phase1, phase2, uneven)
            }
            ClusterAction::PlayFuture(value) => self.play_future(&value),
            ClusterAction::FindFailure => self.find_failure(),
            ClusterAction::SetChaos(on) => self.set_chaos(on),
            ClusterAction::Tidy => {
                self.rearrange(t!("undo" @ "tidy up"), &Run::tidy);
                self.feedback.live_region = t!("Rearranged.").into();
            }
        }
    }

    /// Moves processes with `change`, as one step for Undo. `what` is the label of that step.
    fn rearrange(&mut self, what: &str, change: &dyn Fn(&mut Run)) {
        let old_places = self.scenario().places.clone();
        change(self.session.borrow_mut().run_mut());
        if self.scenario().places != old_places {
            let run = self.run().id();
            self.record_edit(what.into(), SavedState::Placed(run, old_places));
        }
    }

    /// Applies a command from the user, and starts playback if it sets something in motion.
    pub(in crate::state) fn do_command(&mut self, command: Command) {
        // A fast second click can name a process or a message that is gone. Recording such a command would make the
        // run's share link unreadable. A command on a message that is not sent yet is valid: it waits for the message.
        let checked = self.run().cluster().check(&command);
        if let Err(why) = checked
            && why != Refusal::MessageNotSent
        {
            return self.explain(refusal(why));
        }
        // Close the selected item's card, which would cover the result. Return to the default tool, because a
        // tool for faults is for one use only.
        if self.has_card() {
            self.stage.selected = None;
        }
        self.end_tool();
        // Before anything has happened, a proposal or a cancellation edits the scenario's script instead. Each of these
        // calls returns `true` if it has dealt with the command.
        let (is_manual, left) = (self.is_manual(), self.run().id());
        if !is_manual && self.try_replace_scripted_proposal(&command)
            || self.try_remove_from_script(&command)
            || self.is_full()
            || !self.try_pick_round(&command)
        {
            return;
        }
        let was_at_rest = self.is_at_rest();
        let had_messages_in_flight = self.has_messages_in_flight();
        self.run_to_command().apply(command);
        // If the command has needed a new run, one Undo returns to the old one.
        self.record_switch(t!("undo" @ "pick another round"), left);
        // In manual delivery, the user's action stops automatic playback.
        if is_manual {
            self.pause();
        }
        // Start playback only if the command woke an idle cluster, so that a user who is single-stepping is not
        // interrupted. In manual delivery all messages are held rather than in flight, so playback does not start.
        if !had_messages_in_flight && self.has_messages_in_flight()
            || was_at_rest && !is_manual && !self.is_at_rest()
        {
            self.time.mode = Mode::Playing;
        }
    }

    fn has_messages_in_flight(&self) -> bool {
        self.run().cluster().in_flight().next().is_some()
    }
}
