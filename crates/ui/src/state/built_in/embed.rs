//! Prepares a run for an *embed*, which is this page inside a frame of another site. Its *author* is the person who
//! recorded the run.

use std::sync::Arc;

use crate::history::Run;
use crate::state::{Page, Runs};
use crate::view::address::Controls;

impl Page {
    /// Prepares the run that an embed has just opened: makes sure that restarting it repeats the author's commands, and
    /// generates notes if the embed has minimal controls, no narration, and more to show than an endless stream of
    /// client commands. Outside an embed, this only clears `authored`, the saved copy of the author's run.
    pub(super) fn narrate_embed(&mut self) {
        let scenario = self.scenario();
        let is_live = scenario.setup.workload.is_some() && scenario.commands().next().is_none();
        self.authored = None;
        if self.embed.is_none() || !self.is_narrated() {
            // Generate notes from the key events, unless the run is only an endless stream of client commands.
            if self.embed == Some(Controls::Minimal) && !is_live {
                self.narrate_itself();
            }
            // If the run includes its author's commands, keep a copy for Restart to return to.
            let is_restorable = self.embed.is_some_and(|it| it != Controls::Full);
            if is_restorable && self.run().is_touched() {
                let run = self.run().clone();
                self.authored = Some(run.into());
            }
            return;
        }
        // This is a narrated embed. The author's commands become part of the scenario, so that the Replay button
        // repeats them.
        let mut scenario = self.as_scenario();
        if let Some(end) = self.run().stops().end {
            scenario.until = end.time;
        }
        if let Ok(mut run) = Run::new(Arc::new(scenario)) {
            run.set_authoring(self.run().authoring());
            *self.run_mut() = run;
        }
        self.go_to_start();
    }
}
