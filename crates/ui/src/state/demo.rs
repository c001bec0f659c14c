//! The cluster on the front page, in which a click crashes or restarts a process.

use crate::base::ProcessId;
use crate::scenario::{Scenario, first};
use crate::view::address::{Controls, Wanted};
use crate::view::frame::Frame;

use super::cluster::crash;
use super::{Mode, Page, Screen};

/// Returns the coordinate frame in which the front page draws the cluster, for an element of this size. It is the
/// `viewBox` of the still picture in `index.html`, so the first click moves no process.
pub fn front_frame(size: Frame) -> Frame {
    match size.width <= 400.0 {
        true => Frame::new(390.0, 360.0),
        false => Frame::new(980.0, 380.0),
    }
}

impl Page {
    /// Creates a separate, running page for the front page's cluster, so that the user's session stays unchanged. The
    /// named processes start out crashed.
    pub fn demo(crashed: &[String], reduced_motion: fn() -> bool) -> Self {
        let scenario = Scenario {
            notes: Vec::new(),
            ..first()
        };
        let crashed = crashed.iter().filter_map(|name| scenario.setup.id_of(name));
        let crashed = crashed.collect();
        // Open the page as if its URL had requested an embed with minimal controls.
        let wanted = Wanted {
            scenario,
            speed: 2.0,
            embed: Some(Controls::Minimal),
            ..Wanted::first()
        };
        let mut page = Self::new(&wanted, reduced_motion);
        page.screen = Screen::Front;
        page.restart_with_crashed(crashed);
        page.time.latest_mode.set(page.clock_mode());
        page.update_clock();
        page
    }

    /// Returns whether this is the cluster on the front page.
    pub fn is_demo(&self) -> bool {
        self.screen == Screen::Front && self.embed.is_some()
    }

    /// Handles a click on a process, which crashes or restarts it. A crash during playback, before a value is chosen,
    /// happens within the current run. Any other click starts the scenario over, with the new set of crashed processes.
    pub(super) fn toggle_process(&mut self, process: ProcessId) {
        let mut crashed: Vec<ProcessId> = {
            let session = self.session.borrow();
            let cluster = session.run().cluster();
            // Ignore a late click that names a process of the previous run. Recording it would make the saved session
            // unreadable.
            if cluster.process(process).is_none() {
                return;
            }
            cluster
                .processes()
                .filter(|(_, its)| !its.up)
                .map(|(id, _)| id)
                .collect()
        };
        let is_undecided = self.session.borrow().run().cluster().chosen().is_none();
        if crashed.contains(&process) {
            crashed.retain(|other| *other != process);
        } else if self.time.mode == Mode::Playing && is_undecided {
            return self.run_to_command().apply(crash(process));
        } else {
            crashed.push(process);
        }
        self.restart_with_crashed(crashed);
    }

    /// Plays the scenario from the start, with these processes crashed.
    fn restart_with_crashed(&mut self, crashed: Vec<ProcessId>) {
        self.begin_keeping_if(Scenario::clone(&self.scenario()), None, false);
        for process in crashed {
            self.run_to_command().apply(crash(process));
        }
        self.time.mode = Mode::Playing;
    }
}
