//! What the reader can choose to see and to do things with.

use crate::base::ProcessId;
use crate::history::{BranchId, RunId};
use crate::simulation::MessageId;

/// What time does.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Mode {
    /// It stands still.
    Paused,
    /// It passes.
    Playing,
    /// It passes quickly until the next thing happens.
    Stepping,
    /// It stands still while a note is read, and then passes again.
    Reading,
    /// It goes back to a note.
    Rewinding,
}

impl Mode {
    /// Whether time passes by itself, or will do so once a note is read.
    pub fn is_playing(self) -> bool {
        matches!(self, Self::Playing | Self::Reading)
    }

    /// Whether nothing moves.
    pub fn is_still(self) -> bool {
        matches!(self, Self::Paused | Self::Reading)
    }
}

/// A thing of the stage that has a card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Thing {
    /// A process.
    Process(ProcessId),
    /// A message in flight or held.
    Message(MessageId),
    /// The link between two processes, in no particular direction.
    Link(ProcessId, ProcessId),
}

/// What the pointer does on the stage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tool {
    /// It drags processes, and the stage under them.
    #[default]
    Hand,
    /// It draws a line that parts the network.
    Partition,
}

/// Which line of which run of the session.
pub type LineRef = (RunId, BranchId);

/// A dialog that covers the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialog {
    /// The solution of an exercise.
    #[cfg(feature = "programs")]
    Solution,
    /// The scenarios, and files.
    Scenarios,
    /// The goals.
    Goals,
    /// An address or a file of what is shown.
    Share,
    /// What authors of other pages paste.
    Embed,
    /// A place for a log of one's own Paxos.
    Log,
    /// What is seen, and what the keys do.
    Help,
}

/// What the details show.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tab {
    /// What happened, and why.
    #[default]
    Events,
    /// The pseudocode, the rule switches and the invariants.
    Mutations,
    /// What is on its way.
    Messages,
    /// What every process holds, and the counts.
    State,
}

/// What the page shows around its stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Screen {
    /// The first one, with its three doors.
    Front,
    /// A scenario and its story.
    Lesson,
    /// All tools and details.
    Build,
    /// Two runs beside each other.
    Compare,
}

impl Screen {
    const ALL: [Self; 4] = [Self::Front, Self::Lesson, Self::Build, Self::Compare];

    /// Its name in classes and in the browser's history.
    pub fn name(self) -> &'static str {
        match self {
            Self::Front => "front",
            Self::Lesson => "lesson",
            Self::Build => "build",
            Self::Compare => "compare",
        }
    }

    /// The one with this name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|screen| screen.name() == name)
    }
}

/// Where the reader was: the screen, the run, and its scenario, in case the run is gone.
#[derive(Clone, Debug, PartialEq)]
pub struct Stop {
    /// The screen.
    pub screen: Screen,
    /// The run.
    pub run: RunId,
    /// The id of its scenario.
    pub scenario: String,
    /// The id of the goal that the reader was after; empty if it was none.
    pub goal: String,
}

/// An experiment on a live cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Experiment {
    /// Crashes the leader.
    CrashLeader,
    /// Partitions the leader from all other processes.
    IsolateLeader,
    /// Crashes the leader after it has skipped a slot.
    LeaveGap,
    /// Replaces a follower through the log.
    ReplaceServer,
    /// Isolates a leaseholder whose clock is too slow, and reads from it.
    StaleRead,
}

impl Experiment {
    /// All experiments, with the labels of their buttons.
    pub const ALL: [(Self, &str); 5] = [
        (Self::CrashLeader, "Crash the leader"),
        (Self::IsolateLeader, "Isolate the leader"),
        (Self::LeaveGap, "Leave a gap"),
        (Self::ReplaceServer, "Replace a server"),
        (Self::StaleRead, "Get a stale read"),
    ];
}
