//! All that can be done to the page, in groups: each has a reducer of its own.

use std::rc::Rc;

use crate::base::ProcessId;
use crate::goals::Goal;
use crate::history::{BranchId, RunId};
use crate::protocol::AnyMutation;
use crate::protocol::ProtocolName;
use crate::scenario::{Narration, Place, Scenario, Subject};
use crate::simulation::{Command, Millis, Roles, Setup, Uneven};
use crate::view::acts::HeldBack;
use crate::view::frame::View;
use crate::view::profile::Timing;

use super::{Dialog, Experiment, LineRef, LogAction, Screen, Stop, Tab, TeachAction, Thing, Tool};

/// A gesture of the reader, the clock's word that something is due, or what another page asks for.
#[derive(Clone, Debug)]
pub enum Action {
    /// Of the screens.
    Screen(ScreenAction),
    /// Of the time that the picture shows.
    Time(TimeAction),
    /// Of branches and runs.
    History(HistoryAction),
    /// Of the cluster on the stage.
    Cluster(ClusterAction),
    /// Of the network in the reader's hand.
    Hand(HandAction),
    /// Of two runs beside each other.
    Compare(CompareAction),
    /// Of scenarios, links and files.
    Open(OpenAction),
    /// Of the notes of a scenario.
    Story(StoryAction),
    /// Writing notes on the run.
    Narrate(NarrateAction),
    /// Of what teachers have.
    Teach(TeachAction),
    /// Of the reader's goal.
    Goal(GoalAction),
    /// Of what is seen, with nothing changed in the session.
    View(ViewAction),
    /// Of a dialog.
    Dialog(DialogAction),
    /// Of what the page says about itself.
    Notice(NoticeAction),
    /// Of the code editor.
    #[cfg(feature = "programs")]
    Code(super::program::CodeAction),
}

/// What can be done to the screens.
#[derive(Clone, Debug)]
pub enum ScreenAction {
    /// Show this one.
    Enter(Screen),
    /// Go back, or on, to where the reader was.
    Return(Stop),
}

/// What can be done to time.
#[derive(Clone, Debug)]
pub enum TimeAction {
    /// Let it pass; where the page tells the story, it stands still at each note while that is read.
    Play,
    /// Let it pass without the story.
    PlayThrough,
    /// Let it stand still, where the picture is.
    Pause,
    /// Something is due at the instant that the picture shows.
    Due,
    /// Go to the next thing that happens.
    Step,
    /// Let the next thing happen now: the way to it was drawn to its end.
    FinishStep,
    /// Go back to before the last thing that happened.
    StepBack,
    /// Begin the same scenario anew.
    Restart,
    /// Change the pace.
    SetSpeed(f64),
    /// Show the shown line at this time.
    Seek(Millis),
    /// Show the moment directly after the event with this index among all that are recorded.
    SeekEvent(usize),
    /// Show this time, and let happen what has not happened until then.
    RunTo(Millis),
}

/// What can be done to branches and runs.
#[derive(Clone, Debug)]
pub enum HistoryAction {
    /// Take the last change back.
    Undo,
    /// Do again what was taken back.
    Redo,
    /// Show another branch of the run.
    ShowBranch(BranchId),
    /// Give a branch a name.
    NameBranch(BranchId, String),
    /// Delete a branch for good.
    DeleteBranch(BranchId),
    /// Show the run with this index.
    ShowRun(RunId),
    /// Do again here what was done in another run.
    Replay(RunId),
}

/// What can be done to a cluster.
#[derive(Clone, Debug)]
pub enum ClusterAction {
    /// Ask for something in the running cluster, and see what comes of it.
    Do(Command),
    /// The page around asks for something in the running cluster: time stands or goes on as before.
    Apply(Command),
    /// Put a process on the stage.
    Add(Roles, Option<Place>),
    /// Put a process somewhere else.
    Move(ProcessId, Place),
    /// Take a process off the stage.
    Remove(ProcessId),
    /// Swap a server for a new one through the log.
    Replace(ProcessId),
    /// Change the settings of membership changes and leases.
    SetExtensions(crate::protocol::Extensions),
    /// Change the timers of the servers and the pace of the clients.
    SetTiming(Timing),
    /// Carry out an experiment on a live cluster.
    Experiment(Experiment),
    /// Give a process other roles.
    SetRoles(ProcessId, Roles),
    /// Give a process another name.
    Rename(ProcessId, String),
    /// Break a rule, or keep it again.
    SetMutation(AnyMutation, bool),
    /// Take quorums of these sizes, for promises and for votes.
    SetQuorums(u16, u16),
    /// The same where it matters who is in them: sizes if they decide, and what else does.
    SetUneven(Option<u16>, Option<u16>, Uneven),
    /// Propose the value that was typed on this process, together with those on other proposers.
    ProposeDraft(ProcessId),
    /// Start or stop injecting random faults.
    SetChaos(bool),
    /// Put all processes where the page would.
    Tidy,
}

/// What can be done with the network in hand.
#[derive(Clone, Copy, Debug)]
pub enum HandAction {
    /// Take it in hand, with all that has happened so far.
    Take,
    /// Let it work by itself again, from the beginning.
    GiveBack,
    /// Let all messages arrive but these; none any more are held back.
    HoldOnly(Option<HeldBack>),
}

/// What can be done to two runs that are shown beside each other.
#[derive(Clone, Debug)]
pub enum CompareAction {
    /// Show the run with this rule and without it.
    Rule(AnyMutation),
    /// The same with the rule that has the most to show in this run.
    AnyRule,
    /// Show two lines of the session, the first one on the left.
    Lines([LineRef; 2]),
    /// Show the run beside a branch or run that differs from it, or else as for `AnyRule`.
    Telling,
    /// Swap the sides.
    Swap,
    /// Go on with the run of this side alone, from the moment that is shown: 0 is the left one.
    Keep(usize),
    /// Go back to where the reader was before.
    Close,
}

/// What can be opened.
#[derive(Clone, Debug)]
pub enum OpenAction {
    /// A built-in scenario.
    BuiltIn(&'static str),
    /// The sandbox, with the user's own cluster if one is shown, or else with a new one.
    Sandbox,
    /// The sandbox with the starting cluster of a protocol.
    Starter(ProtocolName),
    /// The sandbox with no processes.
    Blank,
    /// The lesson after the one that has ended: it is performed.
    Next(&'static str),
    /// The run of a link.
    Link(String),
    /// A scenario that the reader wrote.
    Own(Rc<Scenario>, Option<Box<Narration>>),
    /// A scenario that the checker found; it is played.
    Counterexample(Rc<Scenario>),
    /// A run that goes round between these times.
    Loop(Rc<Scenario>, (Millis, Millis)),
    /// A scenario that the page around sent, in place of what is there.
    Sent(Rc<Scenario>, Option<Box<Narration>>),
    /// Nothing, for this reason: the page around sent no scenario that can be opened.
    Nothing(String),
    /// What the reader has brought, which has to be read first.
    Unread(Brought),
    /// A log of somebody's own Paxos.
    Log(LogAction),
    /// What was in files: scenarios, or sessions.
    Files {
        /// The name of each, and its text or why there is none.
        files: Vec<(String, Result<String, Unread>)>,
        /// How many more there are, which are left alone.
        left: u32,
    },
}

/// What a reader drops, chooses or pastes.
#[derive(Clone, Debug)]
pub enum Brought {
    /// Files.
    #[cfg(target_arch = "wasm32")]
    Files(web_sys::FileList),
    /// A text.
    Text(String),
}

/// Why a file was not read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unread {
    /// It has more bytes than what is kept.
    TooLarge,
    /// The browser does not give it.
    Refused,
}

/// What can be done to a story.
#[derive(Clone, Debug)]
pub enum StoryAction {
    /// Play until the moment of the next note, if there is one; go there at once if asked twice.
    Next,
    /// Rewind to the note before the one that is shown, and from the first one to the beginning.
    Back,
    /// Go to the moment of this note.
    GoTo(usize),
    /// Let the note that is shown be read, and then play on from one to the next.
    Begin,
    /// The note that is shown was read.
    GoOn,
    /// Discard the user's experiment, and show the original lesson where it was left.
    Resume,
}

/// What an author can do to a run's notes. A number is an index into [`Narration::notes`].
#[derive(Clone, Debug)]
pub enum NarrateAction {
    /// Open or close the editor.
    Edit(bool),
    /// Add a note on the latest event, and select it.
    Add,
    /// Select a note and show its moment.
    Select(usize),
    /// Replace a note's text.
    SetText(usize, String),
    /// Replace a note's heading.
    SetHeading(usize, String),
    /// Point a note at a process or message, or at nothing.
    Point(usize, Option<Subject>),
    /// Attach a note to the latest event.
    Move(usize),
    /// Delete a note.
    Delete(usize),
    /// Replace the run's title.
    SetTitle(String),
    /// Let the run narrate itself between the notes, or show only the notes.
    SetCommentary(bool),
    /// Start at the latest event, or at the run's own start again.
    TrimStart(bool),
    /// End at the latest event, or at the run's own end again.
    TrimEnd(bool),
}

/// What can be done to a goal.
#[derive(Clone, Debug)]
pub enum GoalAction {
    /// Go after it, or after none any more.
    Pursue(Option<&'static Goal>),
    /// Every schedule of this cluster was tried, and none breaks it.
    Proved(Box<Setup>, String),
}

/// What can be done to the view.
#[derive(Clone, Debug)]
pub enum ViewAction {
    /// Open the card of a thing, or of none. With the partition tool, pick a process for one side or put it back.
    Select(Option<Thing>),
    /// Change what the pointer does on the stage.
    SetTool(Tool),
    /// Change what the details show.
    ShowTab(Tab),
    /// Open or close the details.
    ShowDetails(bool),
    /// Open or close the space-time diagram.
    ShowDiagram(bool),
    /// Open or close the ballot table.
    ShowBallots(bool),
    /// Type a value on a process, without proposing it yet.
    Draft(ProcessId, String),
    /// Show another part of the plane.
    SetView(View),
    /// Show what one process knows, or all there is.
    SeeAs(Option<ProcessId>),
}

/// What can be done to a dialog.
#[derive(Clone, Copy, Debug)]
pub enum DialogAction {
    /// Open it, in place of the one that is open.
    Open(Dialog),
    /// Close it, unless another one is open by now.
    Close(Dialog),
}

/// What can be said.
#[derive(Clone, Debug)]
pub enum NoticeAction {
    /// Say something that the reader should not miss.
    Warn(String),
    /// What another page had saved was put aside for the session of this one.
    SessionPutAside,
    /// Say why something cannot be done now.
    Explain(&'static str),
    /// Say what a gesture outside the session has done to those who do not see it.
    Announce(String),
    /// Close a notice.
    Dismiss(u32),
}

impl Action {
    /// Whether the clock sends it, and no reader.
    pub(super) fn is_by_clock(&self) -> bool {
        matches!(
            self,
            Self::Time(TimeAction::Due) | Self::Story(StoryAction::GoOn)
        )
    }

    /// Whether what was said of an earlier gesture stays: the reader is still at it.
    pub(super) fn leaves_notices(&self) -> bool {
        self.is_by_clock()
            || matches!(
                self,
                Self::Cluster(ClusterAction::Move(..))
                    | Self::View(ViewAction::Select(_) | ViewAction::Draft(..))
            )
    }

    /// Whether the note that the reader went to stays.
    pub(super) fn leaves_note(&self) -> bool {
        // The clock's may be the one at which the note was reached.
        self.leaves_notices()
            || matches!(
                self,
                Self::View(
                    ViewAction::SetView(_)
                        | ViewAction::ShowTab(_)
                        | ViewAction::ShowDetails(_)
                        | ViewAction::ShowDiagram(_)
                        | ViewAction::ShowBallots(_)
                ) | Self::Notice(NoticeAction::Announce(_))
                    | Self::Story(_)
                    | Self::Teach(_)
            )
    }

    /// Whether it creates something that the user would not want to lose.
    pub(super) fn is_work(&self) -> bool {
        matches!(
            self,
            Self::Cluster(_)
                | Self::Narrate(_)
                | Self::Open(OpenAction::Own(..) | OpenAction::Files { .. })
        )
    }

    /// Whether the page stays on its way to a note: nothing was done to time or to the cluster.
    pub(super) fn leaves_time(&self) -> bool {
        matches!(
            self,
            Self::Time(TimeAction::Due | TimeAction::SetSpeed(_))
                | Self::View(_)
                | Self::Dialog(_)
                | Self::Notice(_)
                | Self::Teach(
                    TeachAction::AskFirst(_)
                        | TeachAction::Answer(_)
                        | TeachAction::Present(_)
                        | TeachAction::Blank
                )
                | Self::Cluster(ClusterAction::Move(..))
        )
    }

    /// Whether this goes on building the cluster, in which what was done is still to be done again.
    pub(super) fn goes_on_building(&self) -> bool {
        matches!(
            self,
            Self::Cluster(
                ClusterAction::Add(..)
                    | ClusterAction::Remove(_)
                    | ClusterAction::SetRoles(..)
                    | ClusterAction::Rename(..)
                    | ClusterAction::Tidy
            ) | Self::View(_)
                | Self::Time(TimeAction::SetSpeed(_))
                | Self::Notice(NoticeAction::Announce(_))
        )
    }

    /// Whether this opens something that the user brought.
    pub(super) fn opens_file(&self) -> bool {
        matches!(
            self,
            Self::Open(OpenAction::Unread(_) | OpenAction::Files { .. })
        )
    }

    /// Whether this needs the sandbox's tools.
    pub(super) fn builds(&self) -> bool {
        matches!(
            self,
            Self::Cluster(
                ClusterAction::Add(..)
                    | ClusterAction::Remove(_)
                    | ClusterAction::SetRoles(..)
                    | ClusterAction::Rename(..)
                    | ClusterAction::SetChaos(_)
            ) | Self::View(ViewAction::SetTool(_))
        ) || !crate::PROGRAMS && matches!(self, Self::View(ViewAction::Draft(..)))
    }

    /// Whether this touches something on the stage.
    pub(super) fn touches(&self) -> bool {
        matches!(
            self,
            Self::Cluster(ClusterAction::Do(_) | ClusterAction::Move(..))
                | Self::View(ViewAction::Select(_) | ViewAction::SetView(_))
        )
    }
}
