//! What a click on the stage does: it selects an item, or applies the tool for a fault to it.

use crate::base::ProcessId;
use crate::simulation::{Command, Selector};

use super::cluster::crash_or_restart;
use crate::state::{Action, ClusterAction, Mode, Page, StageItem, Tool, ViewAction};

impl Page {
    /// Turns the selection of a tool's target into the tool's command, and leaves any other action as it is.
    pub(in crate::state) fn with_tool(&self, action: Action) -> Action {
        let Action::View(ViewAction::Select(Some(item))) = action else {
            return action;
        };
        let command = match (self.stage.tool, item) {
            (Tool::Crash, StageItem::Process(process)) => {
                let is_up = self.run().cluster().process(process).map(|it| it.up);
                crash_or_restart(process, is_up == Some(true))
            }
            (Tool::Drop, StageItem::Message(id)) => Command::Drop {
                message: Selector::Id(id),
            },
            _ => return action,
        };
        Action::Cluster(ClusterAction::Do(command))
    }

    pub(in crate::state) fn select(&mut self, item: Option<StageItem>) {
        match (self.stage.tool, item) {
            (Tool::Drag, _) => {
                match item {
                    Some(_) if self.time.mode == Mode::Reading => self.time.mode = Mode::Paused,
                    // Pause, or else the message would arrive before the user had chosen what to do with it.
                    Some(StageItem::Message(_)) => self.hold_playback(),
                    Some(_) if self.is_sandbox() => self.hold_playback(),
                    _ => {}
                }
                self.stage.selected = item;
            }
            (Tool::Partition, Some(StageItem::Process(id))) => self.pick(id),
            // A miss keeps the tool.
            _ => {}
        }
    }

    pub(in crate::state) fn set_tool(&mut self, tool: Tool) {
        self.end_tool();
        (self.stage.tool, self.stage.selected) = (tool, None);
    }

    pub(in crate::state) fn end_tool(&mut self) {
        self.stage.tool = Tool::Drag;
        self.stage.picked.clear();
    }

    /// Holds playback while the active tool has something to pick, and resumes it once the user has chosen.
    pub(in crate::state) fn wait_for_choice(&mut self) {
        match self.stage.tool {
            Tool::Drag if self.stage.selected.is_none() => self.resume(),
            Tool::Drag => {}
            Tool::Drop if !self.has_messages_under_way() => self.resume(),
            Tool::Crash | Tool::Drop | Tool::Partition => self.hold_playback(),
        }
    }

    /// Returns whether a message is in flight or held.
    pub fn has_messages_under_way(&self) -> bool {
        self.run().cluster().count_under_way() > 0
    }

    /// Adds a process to one side of the partition that is being made, or removes it again.
    fn pick(&mut self, id: ProcessId) {
        if self.stage.picked.contains(&id) {
            self.stage.picked.retain(|&other| other != id);
        } else {
            self.stage.picked.push(id);
        }
    }

    /// Pauses while the user picks an action. In the sandbox, playback resumes afterward.
    fn hold_playback(&mut self) {
        if self.time.mode == Mode::Playing {
            self.time.resumes =
                self.is_sandbox() && self.notes.next_stop.take().is_none() && !self.is_manual();
            self.pause();
        }
    }

    /// Resumes playback, if it was only waiting for the user.
    pub(in crate::state) fn resume(&mut self) {
        if std::mem::take(&mut self.time.resumes) {
            self.time.mode = Mode::Playing;
        }
    }
}
