//! Plays a future in which a value is chosen, or in which a bug gets two values chosen.

use std::sync::Arc;

use paxos_scenario::history::Run as BuiltInRun;
use paxos_scenario::possible::future;

use crate::base::i18n::add_sentence;
use crate::base::t;
use crate::history::{BranchId, Run, RunId};
use crate::protocol::Invariant;
use crate::scenario::limits::STORY_EVENTS;
use crate::simulation::{Command, Millis, shorten_value};
use crate::state::editing::cluster::crash;
use crate::state::features::Future;
use crate::state::{Mode, Page};

/// The milliseconds between an added crash and its restart, and from there to the next command.
const OUTAGE: u64 = 20;

fn mark_of(run: &Run) -> (RunId, BranchId, usize) {
    (run.id(), run.branch().id(), run.commands().count())
}

/// Continues a run on a new branch so that two values will be chosen. Until that is enough, the network heals, crashed
/// processes restart, and one of the run's proposals is repeated after its end. If crashes erase state, more and more
/// acceptors crash and restart before that proposal. Returns the run at the last of these commands.
fn continued_to_failure(run: &BuiltInRun) -> Option<BuiltInRun> {
    let will_fail = |run: &BuiltInRun| {
        let end = run.played_ahead(STORY_EVENTS);
        end.cluster().failure(Invariant::Agreement).is_some()
    };
    let own = run.branch().id();
    let add =
        |run: &mut BuiltInRun, command| run.apply_forking_if(command, run.branch().id() == own);
    let (mut run, scenario) = (run.clone(), run.scenario());
    run.seek_to(run.end());
    run.run_until(scenario.script.last().map_or_default(|(at, _)| *at));
    let restarts = scenario
        .setup
        .ids()
        .map(|process| Command::Restart { process });
    for repair in [Command::Heal { link: None }].into_iter().chain(restarts) {
        if run.cluster().check(&repair).is_ok() {
            add(&mut run, repair);
            if will_fail(&run) {
                return Some(run);
            }
        }
    }
    let mut run = run.played_ahead(STORY_EVENTS);
    if run.next_due().is_some() {
        return None;
    }
    let setup = &scenario.setup;
    let forgets = !setup.amnesia().is_none();
    let mut forgetful = setup
        .ids()
        .filter(|&id| forgets && setup.spec(id).roles.acceptor);
    loop {
        let scripted = scenario.script.iter().map(|(_, command)| command);
        for command in scripted.chain(run.commands().map(|(_, command)| command)) {
            if matches!(command, Command::Propose { .. }) && run.cluster().check(command).is_ok() {
                let mut continued = run.clone();
                add(&mut continued, command.clone());
                if will_fail(&continued) {
                    return Some(continued);
                }
            }
        }
        let process = forgetful.find(|&id| run.cluster().check(&crash(id)).is_ok())?;
        for command in [crash(process), Command::Restart { process }] {
            add(&mut run, command);
            run.run_until(Millis(run.cursor().time.0 + OUTAGE));
        }
    }
}

impl Page {
    /// Returns the caption of a future that the user has picked. Its commands are not the user's own moves.
    pub fn future_caption(&self, run: &Run) -> Option<String> {
        let future = self.history.future.as_ref()?;
        let value = shorten_value(&future.value);
        (future.mark == mark_of(run))
            .then(|| t!("Only the messages that lead to “{value}” arrive in time."))
    }

    /// Returns whether the page may say which values can still be chosen. That would give away a quiz's answer, and no
    /// single process knows it.
    pub fn tells_possible(&self) -> bool {
        !self.is_quiz_on() && self.seen_as(&self.run()).is_none()
    }

    /// Plays a branch in which this value is chosen, as one step of Undo.
    pub(in crate::state) fn play_future(&mut self, value: &Arc<str>) {
        if self.is_full() {
            return;
        }
        let (cursor, branch) = (self.run().cursor(), self.run().branch().id());
        let found = self.run().built_in().and_then(|run| future(run, value));
        let Some(mut found) = found else {
            return self.explain(t!("no short future chooses this value"));
        };
        if found.branch().id() != branch {
            let name = t!("{value} wins", value = shorten_value(value));
            let _ = found.rename_branch(found.branch().id(), &name);
        }
        let group = (found.id(), cursor.steps..found.cursor().steps);
        found.seek_to(cursor);
        self.play_instead(found);
        self.history.started_together.push(group);
        let (value, mark) = (value.clone(), mark_of(&self.run()));
        self.history.future = Some(Future { value, mark });
    }

    /// Makes the user's own run choose two values if it can be continued so, and otherwise asks the model checker.
    pub(in crate::state) fn find_failure(&mut self) {
        if self.is_full() {
            return;
        }
        let found = self.run().built_in().and_then(continued_to_failure);
        let Some(found) = found else {
            self.start_check();
            self.panels.seeks_failure = true;
            return;
        };
        let given = self.run().commands().count();
        let mut notice = String::from(t!("Your run continues in a new branch."));
        let added = || found.commands().skip(given).map(|(_, command)| command);
        let count = added()
            .filter(|command| matches!(command, Command::Crash { .. }))
            .count();
        let mut has_crashed = false;
        for command in added() {
            let name = |id| found.scenario().setup.spec(id).shown();
            let sentence = match *command {
                // One sentence stands for all crashes, and for their restarts.
                Command::Crash { .. } | Command::Restart { .. } if has_crashed => continue,
                Command::Crash { .. } => {
                    has_crashed = true;
                    t!("{count} acceptor crashes and restarts."
                        | "{count} acceptors crash and restart.")
                }
                Command::Restart { process } => t!("{name} restarts.", name = name(process)),
                Command::Propose { process, .. } => {
                    t!("{name} proposes again.", name = name(process))
                }
                _ => t!("The network heals.").into(),
            };
            add_sentence(&mut notice, &sentence);
        }
        let first = found.commands().nth(given).map(|(at, _)| at);
        self.play_instead(found);
        self.group_commands_since(given);
        // Play from the first added command, so that the user sees what leads to the failure.
        if let Some(first) = first {
            self.session.borrow_mut().run_mut().seek_to(first);
            self.sync_clock();
        }
        self.notify(notice);
    }

    /// Replaces the shown run with a continuation of it, and plays that.
    fn play_instead(&mut self, continued: BuiltInRun) {
        if let Some(run) = self.run_to_command().built_in_mut() {
            *run = continued;
        }
        self.sync_clock();
        (self.stage.selected, self.sandbox.chaos) = (None, None);
        self.end_tool();
        self.time.past_end = true;
        self.time.mode = Mode::Playing;
    }
}
