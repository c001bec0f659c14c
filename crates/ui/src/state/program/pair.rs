//! Pairs: two example programs side by side, running one timed script to which the user can add faults.

use std::rc::Rc;

use paxos_program::ProgramFile;

use super::action::PairAction;
use super::catalog::{Caption, Entry};
use super::loading::{self, Loaded, program_of};
use crate::base::ProcessId;
use crate::compare::{Comparison, Side};
use crate::history::Run;
use crate::scenario::{Scenario, limits};
use crate::simulation::{Command, Millis};
use crate::state::editing::cluster::crash_or_restart;
use crate::state::{Action, Build, Page, TimeAction};

/// How long both runs go on after the last added command, in milliseconds.
const AFTERMATH: u64 = 4_000;

/// Cuts two programs into the same number of sections, to show them side by side. A section starts at a comment line
/// that both have, and that follows a blank line in the first.
pub fn aligned(sources: [&str; 2]) -> Vec<[Vec<&str>; 2]> {
    let [left, right] = sources.map(|it| Vec::from_iter(it.lines()));
    let (mut sections, mut start) = (Vec::new(), [0, 0]);
    for (index, line) in left.iter().enumerate() {
        let starts_section = line.starts_with("//") && index > 0 && left[index - 1].is_empty();
        let twin = right.iter().skip(start[1] + 1).position(|it| it == line);
        if let Some(end) = twin.filter(|_| starts_section).map(|it| start[1] + 1 + it) {
            sections.push([
                left[start[0]..index].to_vec(),
                right[start[1]..end].to_vec(),
            ]);
            start = [index, end];
        }
    }
    sections.push([left[start[0]..].to_vec(), right[start[1]..].to_vec()]);
    sections
}

/// Returns the scenario that the pair comes with.
fn original(pair: &Entry) -> Option<Scenario> {
    let mut file = pair.scenario.clone()?;
    file["program"] = "".into();
    let file = ProgramFile::parse("", &file.to_string()).ok()?;
    file.written_scenario().cloned()
}

/// Returns a run's scenario with the user's commands in its script. Commands that name a message are left out, because
/// the other program has different messages.
fn script_of(run: &Run) -> Scenario {
    let mut scenario = Scenario::clone(run.scenario());
    let asked = std::mem::take(&mut scenario.asked)
        .into_iter()
        .map(|it| (it.at, it.command));
    for (at, command) in asked.chain(run.commands().map(|(at, it)| (at.time, it.clone()))) {
        add(&mut scenario, at, command);
    }
    scenario.keep_entries(&mut |_, it| it.message().is_none());
    scenario
}

/// Inserts a command into the script, and extends the scenario so that its effects are seen.
fn add(scenario: &mut Scenario, at: Millis, command: Command) {
    let place = scenario.script.partition_point(|it| it.0 <= at);
    scenario.insert_entry(place, at, command);
    scenario.until = scenario.until.max(Millis(at.0 + AFTERMATH));
}

/// Returns the command to append to a script for this action. Whether a toggle crashes or restarts (isolates or
/// reconnects) is read from the script, not from the run, because a click can come before the previous one has taken
/// effect.
fn command_for(action: PairAction, scenario: &Scenario) -> Option<Command> {
    let mut latest = scenario.script.iter().rev().map(|it| &it.1);
    Some(match action {
        PairAction::Show | PairAction::Reset => return None,
        PairAction::Crash(process) => {
            let is_down = latest.find_map(|it| match it {
                Command::Crash { process: id, .. } if *id == process => Some(true),
                Command::Restart { process: id } if *id == process => Some(false),
                _ => None,
            });
            crash_or_restart(process, is_down != Some(true))
        }
        PairAction::Isolate(process) => {
            let groups = latest.find_map(|it| match it {
                Command::Partition { groups } => Some(&groups[..]),
                Command::Heal { link: None } => Some(&[]),
                _ => None,
            });
            let is_alone = |id: &ProcessId| groups.is_some_and(|it| it.contains(&vec![*id]));
            let is_server = |id: &ProcessId| !scenario.setup.spec(*id).roles.client;
            let ids = scenario.setup.ids();
            // Toggle whether this server is isolated, and leave the other isolated servers as they are.
            let (alone, others): (Vec<_>, Vec<_>) =
                ids.partition(|it| is_server(it) && is_alone(it) != (*it == process));
            if alone.is_empty() {
                return Some(Command::Heal { link: None });
            }
            let groups = alone
                .into_iter()
                .map(|it| vec![it])
                .chain([others])
                .collect();
            Command::Partition { groups }
        }
        PairAction::Send(process) => {
            let sent = latest.filter(|it| matches!(it, Command::Propose { .. }));
            let value = format!("set x {}", sent.count() + 1).into();
            Command::Propose { process, value }
        }
    })
}

/// Returns the time at which a scenario first differs from the pair's original, if it does.
fn departure(scenario: &Scenario, original: &Scenario) -> Option<u64> {
    if scenario.setup != original.setup {
        return Some(0);
    }
    let entries = scenario.script.iter().zip(&original.script);
    let same = entries.take_while(|(a, b)| a == b).count();
    [scenario, original]
        .iter()
        .filter_map(|it| Some(it.script.get(same)?.0.0))
        .min()
}

impl Page {
    /// Returns the pair that is shown side by side, if any.
    pub fn shown_pair(&self) -> Option<&Entry> {
        self.editor
            .pair()
            .filter(|_| self.editor.shows_pair && self.side_by_side().is_some())
    }

    /// Returns the captions of the side with this name that are still true. They end where the user has changed the
    /// script (`departure`).
    pub fn captions_of(&self, name: &str) -> &[Caption] {
        let catalog = &self.editor.catalog;
        let is_named = |id: &str| catalog.get(id).is_some_and(|it| it.title == name);
        let side = self
            .shown_pair()
            .and_then(|it| it.sides.iter().find(|it| is_named(&it.example)));
        let notes = side.map_or(&[][..], |it| &it.notes);
        &notes[..notes.partition_point(|it| self.editor.departure.is_none_or(|end| it.at < end))]
    }

    /// Applies an action to the pair's script, and starts the task that simulates the script with both programs.
    pub(super) fn load_pair(&mut self, action: PairAction) {
        let (editor, run) = (&self.editor, self.run().clone());
        let Some((pair, original)) = editor.pair().and_then(|it| Some((it, original(it)?))) else {
            return;
        };
        let now = Millis(self.side_by_side().map_or(0, |it| it.instant.get() as u64));
        let is_log = !self.is_manual() && self.program().takes_requests();
        // The shown run's script suits the pair only if it is a timed run of a replicated log. While a task is still
        // running, build on its script (`next_pair`).
        let mut scenario = match (action, &editor.next_pair) {
            (PairAction::Reset, _) => original.clone(),
            (PairAction::Show, _) if !is_log => original.clone(),
            (PairAction::Show, _) | (_, None) => script_of(&run),
            (_, Some(scenario)) => Scenario::clone(scenario),
        };
        let plays = !matches!(action, PairAction::Show | PairAction::Reset);
        if plays {
            // Drop the rest of the script, because a later entry could undo the user's fault.
            let past = scenario.script.partition_point(|it| it.0 <= now);
            scenario.keep_entries(&mut |index, _| index < past);
        }
        if let Some(command) =
            command_for(action, &scenario).filter(|_| scenario.script.len() < limits::SCRIPT)
        {
            add(&mut scenario, now, command);
        }
        let other = editor.catalog.get(&pair.sides[0].example);
        let other = other.map_or("", |it| &it.source);
        let sources = [other.into(), program_of(&run).source().clone()];
        let remote = editor.runner.remote.clone();
        self.user_actions += u32::from(!matches!(action, PairAction::Show));
        self.editor.departure = departure(&scenario, &original);
        self.editor.next_pair = Some(scenario.clone().into());
        self.run_urgently(Box::pin(async move {
            let runs = loading::play_both(&remote, &scenario, sources).await;
            Some(Loaded::Paired(runs, now, plays))
        }));
    }

    /// Shows both runs. The second, which is that of the editor's program, also becomes the session's shown run, so
    /// that it can be shared and continued.
    pub(super) fn show_pair(&mut self, runs: [Run; 2], at: Millis, plays: bool) {
        let catalog = Rc::clone(&self.editor.catalog);
        let Some(pair) = self.editor.pair() else {
            return;
        };
        let mut examples = pair.sides.iter().filter_map(|it| catalog.get(&it.example));
        let mut own = runs[1].clone();
        let side = |run: Run| {
            let name = match examples.next() {
                Some(it) if **program_of(&run).source() == it.source => it.title.clone(),
                Some(it) => format!("{}, edited", it.title),
                None => String::new(),
            };
            Side::new(run, name, String::new())
        };
        let mut comparison = Comparison::new(self.without_waiting(|| runs.map(side)).0);
        // Two programs differ from their first step on, so do not mark where the runs diverge.
        comparison.parting = None;
        if self.run().scenario() != own.scenario() {
            own.seek_to(Default::default());
            let keeps = self.run().is_touched();
            self.session.borrow_mut().put(own, keeps);
            self.on_run_switched();
        }
        (self.editor.shows_pair, self.editor.next_pair) = (true, None);
        self.show_comparison(comparison, Some(at.0 as f64));
        if plays {
            self.editor.runner.do_next(Action::Time(TimeAction::Play));
        }
    }
}
