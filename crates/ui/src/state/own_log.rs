//! The reducer for trace validation: tracks the import of a trace from the user's own Paxos, and shows its replay.

use crate::scenario::Scenario;
use crate::scenario::TRACE;
use crate::view::wrong_line::wrong_line;

use super::{Dialog, Judged, LogAction, OwnLog, Page, TimeAction};

impl Page {
    pub(super) fn reduce_log(&mut self, action: LogAction) {
        match action {
            LogAction::Begin(name) => {
                (self.dialog, self.imports.trace_error) = (None, None);
                self.imports.trace = Some(OwnLog::Read(name));
            }
            LogAction::Judged(judged) => {
                // The stage must not show an earlier trace beside this verdict, and only the sandbox has room for one.
                if judged.scenario.is_none() && (self.scenario().id == TRACE || !self.is_sandbox())
                {
                    self.open_sandbox(true);
                }
                let run = judged.scenario.as_deref().map(|scenario| {
                    self.show_log(scenario.clone());
                    self.session.borrow().run().id()
                });
                // If the replay has a note on the offending line, screen readers already read that.
                if !self.has_story() || run.is_none() {
                    self.feedback.live_region = format!("{}: {}.", judged.name, judged.says).into();
                }
                self.imports.trace = Some(OwnLog::Judged(judged, run));
            }
            LogAction::Failed(why) => {
                self.imports.trace = None;
                (self.dialog, self.imports.trace_error) = (Some(Dialog::Log), Some(why.into()));
            }
            LogAction::Close => self.imports.trace = None,
        }
    }

    /// Plays a trace's scenario to its end, and then seeks to the line that violates Paxos, if there is one.
    fn show_log(&mut self, scenario: Scenario) {
        let until = scenario.until;
        self.goal = None;
        self.stage.selected = None;
        self.begin_and_keep(scenario, None, true);
        self.reduce_time(TimeAction::RunTo(until));
        let wrong = self
            .session
            .borrow()
            .run()
            .built_in()
            .and_then(wrong_line)
            .map(|wrong| wrong.mark.event);
        if let Some(event) = wrong {
            self.reduce_time(TimeAction::SeekEvent(event));
        }
    }

    /// Returns the validation result, if the shown run replays its trace or the trace has no replay.
    pub fn judged(&self) -> Option<&Judged> {
        match &self.imports.trace {
            Some(OwnLog::Judged(judged, run)) => {
                let shown = self.session.borrow().run().id();
                run.is_none_or(|run| run == shown).then_some(judged)
            }
            _ => None,
        }
    }
}
