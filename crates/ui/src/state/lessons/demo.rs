//! The cluster on the front page, in which a click crashes or restarts a process.

use crate::base::i18n::sentences;
use crate::base::{ProcessId, t};
use crate::scenario::{Place, Scenario, first};
use crate::simulation::{Command, DelayRange, Fact, Millis, Names, Obstacle};
use crate::view::address::{Controls, Wanted};
use crate::view::frame::Frame;

use crate::state::editing::cluster::crash_or_restart;
use crate::state::{Mode, Page, Runs, Screen};

/// Returns the coordinate frame in which the front page draws the cluster, for an element of this size. It is the
/// `viewBox` of the still picture in `index.html`, so the first click moves no process.
pub fn front_frame(size: Frame) -> Frame {
    match size.width <= 400.0 {
        true => Frame::new(390.0, 360.0),
        false => Frame::new(980.0, 380.0),
    }
}

/// The positions of the acceptors, which are centered above the Play button.
const ACCEPTORS: [(f64, f64); 3] = [(490.0, 70.0), (550.0, 300.0), (490.0, 530.0)];
/// The delay of every message, in virtual milliseconds.
const DELAY: u32 = 60;
/// In the animation of `www/front.css`, a wave of messages starts at this interval, in real milliseconds.
const WAVE: u32 = 1_800;
/// A wave arrives this long before the next one starts.
const WAVE_GAP: u32 = 100;

impl Page {
    /// Creates a separate, running page for the front page's cluster, so that the user's session stays unchanged. It
    /// continues from the state that the animation shows after `elapsed` milliseconds, and crashes the named processes.
    pub fn demo(crashed: &[String], elapsed: u32, reduced_motion: fn() -> bool) -> Self {
        let mut scenario = Scenario {
            notes: Vec::new(),
            ..first()
        };
        scenario.setup.network.delay =
            DelayRange::new(DELAY, DELAY).expect("equal bounds are in order");
        for (place, (x, y)) in scenario.places[1..].iter_mut().zip(ACCEPTORS) {
            *place = Place { x, y };
        }
        let crashed = Vec::from_iter(crashed.iter().filter_map(|name| scenario.setup.id_of(name)));
        // Open the page as if its URL had requested an embed with minimal controls.
        let wanted = Wanted {
            scenario,

            embed: Some(Controls::Minimal),
            ..Wanted::first()
        };
        let mut page = Self::new(&wanted, reduced_motion);
        page.screen = Screen::Front;
        page.seek_with(|run| run.run_until(Millis(((elapsed + WAVE_GAP) * DELAY / WAVE).into())));
        for process in crashed {
            page.toggle_process(process);
        }
        page.time.mode = Mode::Playing;
        page.time.latest_mode.set(page.clock_mode());
        page.update_clock();
        page
    }

    /// Returns whether this is the cluster on the front page.
    pub fn is_demo(&self) -> bool {
        self.screen == Screen::Front && self.embed.is_some()
    }

    /// Crashes or restarts a process. The proposer has no timer, so a restart has it try again if the learner still
    /// needs that.
    pub(in crate::state) fn toggle_process(&mut self, process: ProcessId) {
        let (scenario, [_, learned]) = (self.scenario(), self.decided());
        let mut run = self.run_to_command();
        let Some(is_up) = run.cluster().process(process).map(|state| state.up) else {
            return;
        };
        run.apply(crash_or_restart(process, is_up));
        if let Some((_, proposal)) = scenario.script.first()
            && !is_up
            && learned.is_none()
            && run.cluster().check(proposal).is_ok()
        {
            run.apply(proposal.clone());
        }
        drop(run);
        self.time.mode = Mode::Playing;
    }

    /// Says what the last crash or restart has shown.
    pub fn demo_caption(&self) -> String {
        let run = &*self.run();
        let cluster = run.cluster();
        let names = Names::new(&run.scenario().setup, cluster);
        let (mut action, mut is_chosen, mut was_chosen) = (String::new(), false, false);
        let mut has_voted = false;
        for event in run.events().iter() {
            let (process, is_back) = match event.fact {
                Fact::Crashed { process, .. } => (process, false),
                Fact::Restarted { process, .. } => (process, true),
                ref fact => {
                    is_chosen |= matches!(fact, Fact::Chosen { .. });
                    continue;
                }
            };
            let name = names.name(process);
            action = match is_back {
                true => t!("{name} is back."),
                false => t!("{name} crashed."),
            };
            was_chosen = is_chosen;
            let tallies = cluster.votes_cast();
            has_voted = tallies.iter().any(|tally| tally.voted_by.contains(process));
        }
        let [chosen, learned] = self.decided();
        let is_retrying = matches!(run.commands().last(), Some((_, Command::Propose { .. })))
            && learned.is_none()
            && !self.is_idle()
            && cluster.obstacle().is_none();
        let outcome = match (chosen, cluster.obstacle()) {
            (Some(value), _) if was_chosen && is_retrying => {
                t!("“{value}” stays chosen, and a new ballot finds it again.")
            }
            (None, _) if is_retrying => {
                t!("The proposer tries again, with a higher ballot.").into()
            }
            (Some(value), _) if was_chosen && !has_voted => {
                t!("“{value}” stays chosen: a majority has voted for it.")
            }
            (Some(value), _) if was_chosen => {
                t!("“{value}” stays chosen: votes survive a crash.")
            }
            (Some(value), _) => t!("“{value}” is chosen: two of three votes are enough."),
            (None, Some(Obstacle::TooFewAcceptors { .. })) => {
                t!("Nothing can be chosen until you bring a majority back.").into()
            }
            (None, Some(_)) => {
                t!("Nothing can be chosen until you bring the proposer back.").into()
            }
            (None, None) => t!("Nothing is chosen yet, and the run goes on.").into(),
        };
        sentences([action, outcome])
    }
}
