//! The small types that describe what the user has selected: playback mode, tool, dialog, tab and screen.
//!
//! The *stage* is the picture of the cluster. A *card* is the popover of an item on it. A *note* is a text attached to
//! a moment of a run.

use crate::base::{ProcessId, mark};
use crate::history::{BranchId, RunId};
use crate::simulation::MessageId;

/// The playback mode.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Mode {
    /// Playback is paused.
    Paused,
    /// Playback is running.
    Playing,
    /// Playback is animating a single step, and pauses after it.
    Stepping,
    /// Playback waits while a note is read, and then continues.
    Reading,
    /// Playback is running backward to a note.
    Rewinding,
}

impl Mode {
    /// Returns whether playback is running, or will continue once a note is read.
    pub fn is_playing(self) -> bool {
        matches!(self, Self::Playing | Self::Reading)
    }

    /// Returns whether virtual time is stopped.
    pub fn is_still(self) -> bool {
        matches!(self, Self::Paused | Self::Reading)
    }
}

/// An item on the stage that can be selected to open its card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StageItem {
    /// A process.
    Process(ProcessId),
    /// A message in flight or held.
    Message(MessageId),
    /// The network link between two processes, in no particular direction.
    Link(ProcessId, ProcessId),
}

/// The pointer tool of the stage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tool {
    /// Drags processes, and pans the stage.
    #[default]
    Drag,
    /// Crashes the next process that is picked, or restarts it.
    Crash,
    /// Drops the next message that is picked.
    Drop,
    /// Partitions the network along a line, or between the picked processes and the rest.
    Partition,
}

/// Identifies a branch within the session.
pub type BranchRef = (RunId, BranchId);

/// A modal dialog.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialog {
    /// The solution of an exercise.
    Solution,
    /// The list of scenarios, which also opens files.
    Scenarios,
    /// The list of challenges.
    Challenges,
    /// Asks ten generated questions.
    Test,
    /// Shares the shown run as a link or a file.
    Share,
    /// Gives the HTML that embeds the shown run in another page.
    Embed,
    /// Takes a trace of the user's own Paxos implementation.
    Trace,
    /// Explains the picture and the keyboard shortcuts.
    Help,
}

/// What the panel shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    /// The event list.
    Events,
    /// The messages in flight.
    Messages,
    /// The state of every process, and the counters.
    State,
    /// The ballot table.
    Ballots,
    /// A diagram of the run.
    Diagram,
    /// The switches that break rules, the pseudocode and the invariants.
    Rules,
    /// The run as a text script.
    Text,
    /// The model checker.
    Check,
    /// The settings for quorums, the network and timers.
    Settings,
}

impl Tab {
    /// The views that share the tab Events.
    pub const LISTS: [Self; 4] = [Self::Events, Self::Messages, Self::State, Self::Ballots];

    /// Returns the English name, under which the tab is also saved.
    pub fn name(self) -> &'static str {
        match self {
            Self::Events => mark!("Events"),
            Self::Messages => mark!("Messages"),
            Self::State => mark!("State"),
            Self::Ballots => mark!("Ballots"),
            Self::Diagram => mark!("Diagram"),
            Self::Rules => mark!("Rules"),
            Self::Text => mark!("Text"),
            Self::Check => mark!("Check"),
            Self::Settings => mark!("Settings"),
        }
    }
}

/// A screen, which decides what surrounds the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Screen {
    /// The front page.
    Front,
    /// A scenario with its notes.
    Lesson,
    /// The sandbox, with all tools and panels.
    Build,
    /// Two runs side by side.
    Compare,
}

impl Screen {
    const ALL: [Self; 4] = [Self::Front, Self::Lesson, Self::Build, Self::Compare];

    /// Returns the screen's name in CSS classes and in the browser's history.
    pub fn name(self) -> &'static str {
        match self {
            Self::Front => "front",
            Self::Lesson => "lesson",
            Self::Build => "build",
            Self::Compare => "compare",
        }
    }

    /// Returns the screen with this name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|screen| screen.name() == name)
    }
}

/// An entry of the browser's history.
#[derive(Clone, Debug, PartialEq)]
pub struct HistoryEntry {
    /// The screen that was shown.
    pub screen: Screen,
    /// The run that was shown.
    pub run: RunId,
    /// The id of the run's scenario, to reopen it if the run is gone.
    pub scenario: String,
    /// The id of the active challenge, or an empty string.
    pub challenge: String,
}

/// A one-click experiment on a running Multi-Paxos cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Experiment {
    /// Crashes the leader.
    CrashLeader,
    /// Partitions the leader from all other processes.
    IsolateLeader,
    /// Crashes the leader after it has skipped a slot.
    LeaveGap,
    /// Replaces a follower through the replicated log.
    ReplaceServer,
    /// Isolates a leaseholder whose clock is too slow, and reads from it.
    StaleRead,
}

impl Experiment {
    /// All experiments, with the labels of their buttons.
    pub const ALL: [(Self, &str); 5] = [
        (Self::CrashLeader, mark!("Crash the leader")),
        (Self::IsolateLeader, mark!("Isolate the leader")),
        (Self::LeaveGap, mark!("Leave a gap")),
        (Self::ReplaceServer, mark!("Replace a server")),
        (Self::StaleRead, mark!("Get a stale read")),
    ];
}

/// A view of the Diagram tab. It applies to the runs that are like the one for which it was picked.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PickedDiagram {
    /// The view.
    pub view: crate::scenario::View,
    /// Whether that run had real delays, unlike a script or manual delivery.
    pub is_timed: bool,
    /// The view that its author had chosen.
    pub authored: Option<crate::scenario::View>,
}
