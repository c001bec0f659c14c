//! What the user can do next in manual delivery: start a ballot, in a round of their choice, or deliver messages.

use crate::Active;
use crate::base::i18n::full_stop;
use crate::base::{Round, t};
use crate::history::{Position, Run};
use crate::protocol::Protocol;
use crate::simulation::{Command, Names};
use crate::view::acts::{Act, acts, foreseen};
use crate::view::broadcasts::Exchange;

use crate::state::{Build, Editing, Page};

impl Page {
    /// Returns the possible actions. They include proposing the typed values, and a new value for each idle proposer.
    pub fn next_actions(&self) -> Vec<Act<<Active as Protocol>::Message>> {
        let run = &*self.run();
        let names = Names::new(&run.scenario().setup, run.cluster());
        let act = |command| Act {
            says: names.plan(&command),
            command,
            envelope: None,
            chooses: false,
        };
        let others = self.without_waiting(|| acts(run)).0;
        let typed = self.prepared().into_iter().flat_map(|id| self.proposal(id));
        let new = typed.filter(|command| others.iter().all(|other| other.command != *command));
        let mut all = Vec::from_iter(new.map(act));
        all.extend(others);
        if self.builds_freely() && !self.profile().input.is_sequence {
            let mut values = ["X", "Y", "Z"]
                .map(String::from)
                .into_iter()
                .chain((4..).map(|number| format!("V{number}")));
            // “X” would be mistaken for an author's “x”.
            let taken = run.cluster().values();
            let value: std::sync::Arc<str> = values
                .find(|value| !taken.iter().any(|it| it.eq_ignore_ascii_case(value)))
                .unwrap_or_default()
                .into();
            for process in run.scenario().setup.ids() {
                let value = value.clone();
                let command = Command::Propose { process, value };
                let has_act = all.iter().any(|it| it.command.process() == Some(process));
                if !has_act && run.cluster().check(&command).is_ok() {
                    all.push(act(command));
                }
            }
        }
        all
    }

    fn builds_freely(&self) -> bool {
        self.is_sandbox() && self.challenge.is_none() && self.takes_proposals()
    }

    /// Returns whether the user can pick the round of the next ballot.
    pub fn offers_rounds(&self) -> bool {
        self.builds_freely() && self.is_manual() && Self::is_single_decree(&self.scenario().setup)
    }

    /// Returns the text of the field for the round. While every round is picked, it counts on as textbooks do.
    pub fn next_round(&self) -> String {
        if let Some(typed) = &self.sandbox.round {
            return typed.clone();
        }
        let run = &*self.run();
        let (setup, cluster) = (&run.scenario().setup, run.cluster());
        let mut rounds = setup.ids().flat_map(|id| {
            (0..cluster.ballots_started(id))
                .map(move |index| setup.extensions.rounds.get(id, index))
        });
        let highest = rounds
            .try_fold(None, |highest, round| Some(Some(round?).max(highest)))
            .flatten();
        highest.map_or_default(|Round(round)| (round + 1).to_string())
    }

    /// If a command starts a ballot, gives that ballot the typed round, which may need a new run. Returns whether the
    /// command may go ahead.
    pub(in crate::state) fn try_pick_round(&mut self, command: &Command) -> bool {
        if !self.offers_rounds() {
            return true;
        }
        let Ok(run) = self
            .with_typed_round(command)
            .map_err(|why| self.notify(why))
        else {
            return false;
        };
        if run.id() == self.run().id() {
            *self.run_mut() = run;
        } else {
            self.session.borrow_mut().add(run);
            self.on_run_switched();
        }
        if matches!(command, Command::Propose { .. } | Command::Timeout { .. }) {
            self.sandbox.round = None;
        }
        true
    }

    /// Returns the run in which a command has the typed round.
    fn with_typed_round(&self, command: &Command) -> Result<Run, String> {
        let mut run = self.run().clone();
        let (Command::Propose { process, .. } | Command::Timeout { process }) = *command else {
            return Ok(run);
        };
        let text = self.next_round();
        let typed = Some(text.trim()).filter(|text| !text.is_empty());
        let round = typed
            .map(|text| text.parse().map(Round))
            .transpose()
            .map_err(|_| t!("A round is a whole number, such as 3."))?;
        let is_planned = run.cluster().planned().any(|(.., it)| it == command);
        if (self.sandbox.round.is_some() || !is_planned)
            && let Some(run) = run.built_in_mut()
        {
            *run = run
                .with_round(process, round)
                .map_err(|why| full_stop(&why))?;
        }
        Ok(run)
    }

    /// Describes what a command would do.
    pub fn foreseen(&self, command: &Command) -> String {
        if !self.offers_rounds() {
            return foreseen(&self.run(), command);
        }
        self.with_typed_round(command)
            .map_or_else(|why| why, |run| foreseen(&run, command))
    }

    /// Delivers messages as one step of Undo.
    pub(in crate::state) fn deliver(&mut self, exchange: &Exchange) {
        if !self.is_manual() {
            return;
        }
        let (commands, _) = exchange.foresee(&self.run());
        let (run, before) = self.edit_count();
        for command in commands {
            self.do_command(command);
        }
        let (_, after) = self.edit_count();
        self.history.started_together.push((run, before..after));
    }

    /// Returns the index of the first event of the user's latest gesture, which may have taken several steps.
    pub fn gesture_start(&self) -> usize {
        let run = &*self.run();
        // A picked future is one step of Undo, but too long for one summary.
        if self.future_caption(run).is_some() {
            return run.last_step();
        }
        let group = self.history.started_together.iter().rfind(|(id, steps)| {
            *id == run.id() && steps.end == run.cursor().steps && !steps.is_empty()
        });
        group.map_or(run.last_step(), |(_, steps)| {
            run.events_at(Position {
                steps: steps.start,
                ..run.cursor()
            })
        })
    }
}
