//! Starts new runs: after a change of the cluster, the rules or the settings, or on Restart.
//!
//! A *run* is a scenario plus the user's commands. A run is *fresh* until its first step, and *touched* once the user
//! has given a command. The *session* holds all runs, of which one is shown. A scenario's `script` and `asked` hold its
//! planned commands. A *late* process is one that joins during the run. To `settle` a scenario is to decide which of
//! its late processes take part from the start, and to remove the rest. A *note* is a caption for one moment of a run,
//! and a *narration* is a set of notes that was added to a run, by a user or automatically. An *embed* is this page
//! inside a frame of another site, the *host page*.

use std::sync::Arc;

use paxos_scenario::question::matters_to_check;

use crate::base::i18n::{add_sentence, sentences};
use crate::base::{mark, t};
use crate::history::Run;
use crate::protocol::{AnyMutation, Extensions};
use crate::scenario::{Authoring, Scenario};
use crate::simulation::Setup;
use crate::simulation::{Command, Fact, Millis, Names, Uneven};

use crate::state::runs::history::OPEN;
use crate::state::runs::undo_step::{Replaced, SavedState};
use crate::state::{Comparing, Editing, Lessons, Mode, Page, Runs, TimeAction, Timing};

/// The description of a change that needs a new run.
#[derive(Clone)]
pub(in crate::state) struct Change {
    /// A sentence that says what changed.
    pub(in crate::state) why: String,
    /// Why the change cannot be made within the current run, if the notice has room for that.
    pub(in crate::state) because: Option<&'static str>,
}

/// Returns whether a process of built-in single-decree Paxos both proposes and accepts.
pub fn has_paxos_servers(setup: &Setup) -> bool {
    Page::is_single_decree(setup)
        && setup
            .processes
            .iter()
            .any(|spec| spec.roles.proposer && spec.roles.acceptor)
}

/// Turns the scenario of a run that has left manual delivery into one that is timed from the start. Timers and clients
/// then act by themselves, so the script loses the actions that took their place.
pub(super) fn make_timed(scenario: &mut Scenario) {
    let setup = &mut scenario.setup;
    (setup.network.hand, setup.extensions.is_loopback_off) = (false, false);
    let has_workload = setup.workload.is_some();
    scenario.keep_entries(&mut |_, command| match command {
        Command::Timeout { .. } | Command::Release { .. } => false,
        Command::Propose { .. } => !has_workload,
        _ => command.message().is_none(),
    });
}

impl Page {
    /// Returns the scenario to model-check: the current cluster, its script, and those of the user's commands that a
    /// check can depend on.
    pub fn as_played(&self) -> Scenario {
        let mut scenario = self.repeated();
        let given: Vec<Command> = {
            let run = &*self.run();
            let repeated =
                |(_, command): (_, &Command)| run.with_message_by_ordinal(command.clone());
            run.commands().map(repeated).collect()
        };
        // Of the user's commands, keep only those that matter to a check.
        scenario
            .keep_entries(&mut |_, command| matters_to_check(command) || !given.contains(command));
        // Include the values that are typed but not proposed yet, as proposals at the end of the script.
        let run = &*self.run();
        let now = run.cluster().now();
        let end = scenario.script.last().map_or(now, |(at, _)| now.max(*at));
        let typed = self.typed_proposals().into_iter();
        scenario.script.extend(typed.map(|command| (end, command)));
        scenario.settle(&|name| self.takes_part(name));
        scenario
    }

    /// Starts a run of this scenario, and returns whether the old run stays in the session. It stays if the user has
    /// given a command in it, or if the new run comes from a `change` and anything has happened in the old one.
    pub(in crate::state) fn begin(&mut self, scenario: Scenario, change: Option<Change>) -> bool {
        let keep = change.is_some() && !self.run().is_fresh();
        self.begin_keeping_if(scenario, change, keep)
    }

    /// Like [`Self::begin`], but `keep` says whether the old run stays even if the user has given no command in it.
    pub(in crate::state) fn begin_keeping_if(
        &mut self,
        scenario: Scenario,
        change: Option<Change>,
        keep: bool,
    ) -> bool {
        let why = change.as_ref().map(|change| change.why.clone());
        let is_saved = self.begin_replaying(scenario, why, keep, None);
        if is_saved && let Some(change) = change {
            self.notify_of_change(change, true);
        }
        is_saved
    }

    /// Like [`Self::begin_keeping_if`], but shows no notice, and the new run replays each branch of the run `replayed`.
    fn begin_replaying(
        &mut self,
        mut scenario: Scenario,
        why: Option<String>,
        keep: bool,
        replayed: Option<&Run>,
    ) -> bool {
        let is_change = why.is_some();
        if is_change {
            scenario.forget_story();
            Self::mark_changed(&mut scenario);
            scenario.summary = String::new();
            scenario.setup.extensions.starts_above_promise |= has_paxos_servers(&scenario.setup)
                && scenario
                    .commands()
                    .all(|(_, command)| command.message().is_none());
        }
        let left = self.run().id();
        // Notes that the user has not written may be untrue of the new run, so they stay with the old run.
        let own_notes = self.own_narration();
        let leaves_notes = is_change && own_notes != self.narration();
        let is_saved = self.begin_run(scenario, why, keep || leaves_notes, replayed);
        if !is_change {
            self.switch_drafts(left);
        }
        if leaves_notes && self.run().id() != left {
            self.set_narration(own_notes);
        }
        is_saved
    }

    /// Shows the notice about a change. It offers Undo only if the run before it `is_saved`.
    pub(super) fn notify_of_change(&mut self, Change { why, because }: Change, is_saved: bool) {
        let consequence = match because {
            Some(reason) => t!("{reason}, so this is a new run."),
            None if self.run().branches().len() > 1 => {
                t!("Each branch is replayed from the start.").into()
            }
            None => t!("The run starts over.").into(),
        };
        let mut notice = vec![why.as_str(), &consequence];
        notice.extend(is_saved.then_some(t!("Undo brings back the old run.")));
        self.notify_of_new_run(&notice);
    }

    /// Shows the one notice about a new run: what has changed, and what follows from it.
    pub(in crate::state) fn notify_of_new_run(&mut self, notice: &[&str]) {
        if self.embed.is_none() {
            // Screen readers announce the notice, so clear the live region, which would repeat it.
            self.feedback.live_region = "".into();
            self.notify(sentences(notice.iter().map(|&it| it.into())));
        }
    }

    /// Starts a run. `edit` is the label for Undo, if the run comes from an edit of the old one. Returns whether the
    /// old run stays in the session.
    fn begin_run(
        &mut self,
        mut scenario: Scenario,
        edit: Option<String>,
        keep: bool,
        replayed: Option<&Run>,
    ) -> bool {
        if edit.is_some() && self.run().has_left_manual() {
            make_timed(&mut scenario);
        }
        // An embed has no list of runs, so keep the old run only if Undo can return to it.
        let reachable = self.embed.is_none() || edit.is_some();
        // The notes carry over to the new run if it comes from an edit. If something else is opened, they stay with the
        // old run.
        let narration = self.narration();
        let leaves_notes = narration.is_some() && edit.is_none();
        // So does the typed script, whose words the Text panel keeps showing.
        let source = self.run().authoring().source;
        let has_source = source.is_some();
        let keep = reachable && (keep || leaves_notes || has_source || self.run().is_touched());
        let (was, before) = (self.run().id(), self.scenario());
        let has_same_setup = before.setup == scenario.setup;
        // Playback continues if clients keep sending commands, or did so before this edit.
        let stays_live = self.time.mode == Mode::Playing
            && (scenario.setup.workload.is_some()
                || edit.is_some() && before.setup.workload.is_some());
        let table = (edit.is_some() && self.offers_ballots()).then(|| self.shows_ballots());
        let begun = self.put_run(Arc::new(scenario), keep);
        if let Err(error) = begun {
            self.refuse(&error);
            return false;
        }
        if let Some(run) = replayed.and_then(|old| self.run().with_branches_of(old)) {
            *self.session.borrow_mut().run_mut() = run;
        }
        self.set_authoring(Authoring {
            narration: narration.filter(|_| !leaves_notes),
            table,
            view: None,
            lang: None,
            source: source.filter(|_| edit.is_some()),
        });
        self.feedback.live_region = edit.as_deref().unwrap_or_default().into();
        let by = self.run().id();
        match edit {
            Some(what) if keep => self.record_edit(what, SavedState::Run(was)),
            Some(what) => {
                let scenario = before;
                self.record_edit(what, SavedState::Replaced(Replaced { was, by, scenario }));
            }
            // The cluster is unchanged, so edits to the old run, such as a rename, can still be undone in the new one.
            None if has_same_setup && !keep => drop(self.substitute_run(was)),
            None => self.record_switch(OPEN, was),
        }
        // The notices were about the old run.
        self.feedback.notices.clear();
        self.stage.picked.clear();
        self.history.redo_stack.clear();
        self.time.past_end = false;
        self.sync_clock();
        if !stays_live {
            self.time.mode = Mode::Paused;
        }
        keep
    }

    /// Shows a new run of a scenario. It is added after the old run if `keep` is set, and otherwise replaces it.
    pub(in crate::state) fn put_run(
        &mut self,
        scenario: Arc<Scenario>,
        keep: bool,
    ) -> Result<(), String> {
        let run = self.start_run(scenario)?;
        self.session.borrow_mut().put(run, keep);
        Ok(())
    }

    /// Returns the shown run's scenario with the user's commands merged into its script.
    ///
    /// A command on a message applies to the message with the same kind, route and ordinal. Manual deliveries are left
    /// out, and so are script entries that the user has canceled. All processes keep their ids, even those that never
    /// joined. Processes that the user added take part from the start.
    fn repeated(&self) -> Scenario {
        let mut scenario = Scenario::clone(&self.scenario());
        let run = &*self.run();
        let dropped: Vec<u32> = run
            .recorded()
            .iter()
            .filter_map(|event| match event.fact {
                Fact::Cancelled { entry, .. } => entry,
                _ => None,
            })
            .collect();
        scenario.keep_entries(&mut |index, _| !dropped.contains(&(index as u32)));
        let is_manual = scenario.setup.network.hand;
        for (at, command) in run.commands() {
            if is_manual && command.message().is_some() || matches!(command, Command::Cancel { .. })
            {
                continue;
            }
            if let Command::Join { process } = command {
                scenario.setup.late.remove(*process);
                scenario.keep_entries(&mut |_, scripted| scripted != command);
                scenario.asked.retain(|asked| asked.command != *command);
                continue;
            }
            let script = &scenario.script;
            // The user's command goes after any script entries with the same time.
            let after = script.partition_point(|&(other, _)| other <= at.time);
            scenario.insert_entry(after, at.time, run.with_message_by_ordinal(command.clone()));
        }
        scenario
    }

    /// Returns whether a change of the rules or settings replays each branch. The branches of a run that has left
    /// manual delivery do not fit the timed run that replaces it.
    fn replays_branches(&self) -> bool {
        let run = &*self.run();
        run.branches().len() > 1 && !run.has_left_manual()
    }

    /// Returns the scenario to repeat with other rules or settings. Branches that it `replays` keep their own commands.
    fn scenario_to_repeat(&self, replays: bool) -> Scenario {
        if replays {
            return Scenario::clone(&self.scenario());
        }
        self.repeated()
    }

    /// Starts a [scenario to repeat](Self::scenario_to_repeat) with other rules or settings, and returns whether the old
    /// run stays in the session.
    fn begin_repeated(&mut self, mut scenario: Scenario, why: String, replays: bool) -> bool {
        let old = replays.then(|| self.run().clone());
        if old.is_none() {
            // Removing the late processes that never join may renumber the others, so it comes after every change that
            // names them.
            scenario.settle_unscripted(&|_| false);
        }
        let keep = old.is_some() || !self.run().is_fresh();
        self.begin_replaying(scenario, Some(why), keep, old.as_ref())
    }

    /// Repeats the run with another setting, which cannot change within a run for the reason `because`.
    fn begin_with_fixed(&mut self, scenario: Scenario, why: String, because: &'static str) {
        // The user may not have read the notice yet when a button is pressed twice.
        let had_notice = !self.feedback.notices.is_empty();
        let is_saved = self.begin_repeated(scenario, why.clone(), self.replays_branches());
        if is_saved || had_notice {
            let because = Some(because);
            self.notify_of_change(Change { why, because }, is_saved);
        }
    }

    /// Repeats the run with a broken rule or a safe variant switched on or off, or with several bugs off.
    pub(in crate::state) fn set_rules(&mut self, rules: &[AnyMutation], broken: bool) {
        let Some(&mutation) = rules.first() else {
            return;
        };
        // Manual deliveries are not repeated, so such a run cannot get back to where it was.
        let is_timed = !self.scenario().setup.network.hand;
        // To the user it is the same run, so acting before one of its commands must still open a branch.
        let replays = self.replays_branches() || is_timed && self.run().is_touched();
        let mut scenario = self.scenario_to_repeat(replays);
        for &rule in rules {
            scenario.setup.set_rule(rule, broken);
        }
        let rule = mutation.label();
        let why = if rules.len() > 1 {
            t!("The bugs are off.").into()
        } else if broken {
            t!("“{rule}” is on.")
        } else {
            t!("“{rule}” is off.")
        };
        let (old, now) = (self.run().id(), self.run().cluster().now());
        let was_playing = self.time.mode == Mode::Playing;
        let is_saved = self.begin_repeated(scenario, why.clone(), replays);
        let is_own = self.is_sandbox() && self.embed.is_none();
        if is_own && is_timed && now > Millis(0) && self.run().id() != old {
            self.return_with_rule(mutation, now, why);
        } else if is_saved {
            self.notify_of_change(Change { why, because: None }, true);
        }
        if is_own && was_playing {
            self.reduce_time(TimeAction::Play);
        }
    }

    /// Repeats the run with other settings for membership changes and leases.
    pub(in crate::state) fn set_extensions(&mut self, extensions: Extensions) {
        let mut scenario = self.scenario_to_repeat(self.replays_branches());
        scenario.set_extensions(extensions);
        let setup = &mut scenario.setup;
        // A `window` turns membership changes on. Those use majorities, so drop any custom quorums.
        if extensions.window.is_some() {
            (setup.phase1, setup.phase2, setup.uneven) = (None, None, Uneven::default());
        }
        // Leases need heartbeats. If there are none, add four per timeout.
        if extensions.lease.is_some() {
            setup
                .heartbeat
                .get_or_insert(Millis(setup.retry.timeout.0.div_ceil(4)));
        }
        self.begin_with_settings(scenario);
    }

    pub(in crate::state) fn set_timing(&mut self, timing: Timing) {
        let mut scenario = self.scenario_to_repeat(self.replays_branches());
        let setup = &mut scenario.setup;
        let was_live = setup.workload.is_some();
        (setup.heartbeat, setup.retry.timeout, setup.workload) =
            (timing.heartbeat, timing.timeout, timing.workload);
        // While clients keep sending commands, playback ignores the scenario's end. When they stop, extend that end, so
        // that playback does not halt at it.
        if was_live && timing.workload.is_none() {
            scenario.until = scenario.until.max(Millis(60_000));
        }
        self.begin_with_settings(scenario);
    }

    fn begin_with_settings(&mut self, scenario: Scenario) {
        let why = t!("The settings have changed.").into();
        let because = t!("settings" @ "They are fixed within a run");
        self.begin_with_fixed(scenario, why, because);
    }

    pub(in crate::state) fn set_quorums(
        &mut self,
        phase1: Option<u16>,
        phase2: Option<u16>,
        uneven: Uneven,
    ) {
        let mut scenario = self.scenario_to_repeat(self.replays_branches());
        let setup = &mut scenario.setup;
        (setup.phase1, setup.phase2, setup.uneven) = (phase1, phase2, uneven);
        // Custom quorums would not fit another set of members, so turn membership changes (the `window`) off.
        let mut extensions = scenario.setup.extensions;
        let mut why = String::from(t!("The quorums have changed."));
        if extensions.window.take().is_some() {
            add_sentence(&mut why, t!("Membership changes are now off."));
            scenario.set_extensions(extensions);
        }
        self.begin_with_fixed(
            scenario,
            why,
            t!("settings" @ "They are fixed within a run"),
        );
    }

    /// Restarts the scenario with the processes that have joined. The sandbox also keeps the user's proposals.
    pub(in crate::state) fn restart(&mut self) {
        // An embed returns to its author's run.
        if let Some(authored) = &self.authored {
            *self.session.borrow_mut().run_mut() = (**authored).clone();
            return self.go_to_start();
        }
        // A narration's notes refer to this exact run, so rewind it instead of starting a new one. An embed can start a
        // new one, because its scenario includes the author's commands.
        let narration = self.narration();
        let is_narrated_run = self.teaching.presents || narration != Some(Default::default());
        if narration.is_some() && is_narrated_run && self.embed.is_none() || self.source().is_some()
        {
            return self.go_to_start();
        }
        let mut scenario = Scenario::clone(&self.scenario());
        // In a challenge, proposals are part of the attempt, so Restart discards them.
        let keeps = self.is_sandbox() && self.challenge.is_none();
        let is_touched = {
            let run = &*self.run();
            for (at, command) in run.commands() {
                if keeps && matches!(command, Command::Propose { .. }) {
                    let after = scenario
                        .script
                        .partition_point(|&(other, _)| other <= at.time);
                    scenario.insert_entry(after, at.time, command.clone());
                    scenario.forget_story();
                }
            }
            scenario.settle_unscripted(&|name| run.has(name) || keeps && self.takes_part(name));
            run.is_touched()
        };
        let shows_ballots = self.shows_ballots();
        self.begin_run(
            scenario,
            (keeps && is_touched).then(|| t!("undo" @ "restart").into()),
            false,
            None,
        );
        self.show_ballots(shows_ballots);
        if narration.is_some() {
            self.set_narration(narration);
            self.go_to_start();
        }
    }

    /// If `command` is a `Cancel` and nothing has happened yet, removes the canceled entries from the script. Returns
    /// whether it did so.
    pub(in crate::state) fn try_remove_from_script(&mut self, command: &Command) -> bool {
        let &Command::Cancel { entry } = command else {
            return false;
        };
        let fresh = self.run().is_fresh();
        // An embed keeps its author's script, so in an embed the cancellation is an ordinary command.
        if !fresh || self.embed.is_some() {
            return false;
        }
        let mut scenario = Scenario::clone(&self.scenario());
        match entry {
            Some(entry) => scenario.keep_entries(&mut |index, _| index != entry as usize),
            None => {
                scenario.script.clear();
                scenario.asked.clear();
            }
        }
        let change = Change {
            why: t!("Removed from the script.").into(),
            because: Some(t!("Nothing has happened yet")),
        };
        self.begin(scenario, Some(change));
        true
    }

    /// If `command` is a `Propose` and nothing has happened yet, replaces that process's scripted proposal with it.
    /// Returns whether it did so.
    pub(in crate::state) fn try_replace_scripted_proposal(&mut self, command: &Command) -> bool {
        let Command::Propose { process, value } = command else {
            return false;
        };
        let fresh = self.run().is_fresh();
        let mut scenario = Scenario::clone(&self.scenario());
        let planned = |planned: &Command| matches!(planned, Command::Propose { process: other, .. } if other == process);
        if !fresh || !scenario.script.iter().any(|(_, its)| planned(its)) {
            return false;
        }
        let notes_still_apply = scenario.propose_instead(*process, value);
        scenario.summary = String::from(mark!("With your own value."));
        // If the new value invalidates the notes, keep the old run so that they are not lost. A built-in lesson can
        // simply be reopened.
        let keep = !notes_still_apply && self.is_own();
        let what = Names::new(&scenario.setup, self.run().cluster())
            .command(command)
            .to_string();
        self.begin_run(scenario, Some(what), keep, None);
        // Start playback, so that the user sees the result of the proposal.
        self.play_with_notes();
        true
    }
}
