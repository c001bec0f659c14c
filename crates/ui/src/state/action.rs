//! The actions that change the page, grouped by the reducer that handles them.
//!
//! A *run* is a scenario plus the user's commands. A command given in the past opens a new *branch* of the run. The
//! *session* holds all runs, of which one is shown. The *stage* is the picture of the cluster. A *card* is the popover
//! of the selected process, message or network link. A *note* is a text attached to a moment of a run. A *lesson* is a
//! built-in scenario with notes. A *narration* is a set of notes that was added to a run, by a user or automatically.
//! An *embed* is this page inside a frame of another site, the *host page*.

use std::rc::Rc;
use std::sync::Arc;

use crate::base::ProcessId;
use crate::goals::Goal;
use crate::history::{BranchId, RunId};
use crate::protocol::{AnyMutation, ProtocolName};
use crate::scenario::{Authoring, Place, Scenario, Subject};
use crate::simulation::{Command, Millis, Roles, Setup, Uneven};
use crate::view::acts::HeldBack;
use crate::view::broadcasts::Exchange;
use crate::view::frame::View;
use crate::view::profile::Timing;

use super::{
    BranchRef, Dialog, Experiment, HistoryEntry, PickedDiagram, Screen, StageItem, Tab,
    TeachAction, Tool, TraceAction,
};

/// An input to the reducer: a user's gesture, a tick of the clock, or a request from the host page of an embed.
#[derive(Clone, Debug)]
pub enum Action {
    /// Switches screens.
    Screen(ScreenAction),
    /// Controls playback.
    Time(TimeAction),
    /// Undoes, redoes, or manages branches and runs.
    History(HistoryAction),
    /// Changes the cluster, or gives it a command.
    Cluster(ClusterAction),
    /// Controls manual delivery.
    Delivery(DeliveryAction),
    /// Controls the comparison of two runs.
    Compare(CompareAction),
    /// Opens a scenario, a link or a file.
    Open(OpenAction),
    /// Moves between the notes of a lesson or narration.
    Lesson(LessonAction),
    /// Edits the run's notes.
    Narrate(NarrateAction),
    /// Controls quiz mode and presentation mode.
    Teach(TeachAction),
    /// Starts, ends or completes a challenge.
    Challenge(ChallengeAction),
    /// Changes what is displayed, without changing the session.
    View(ViewAction),
    /// Opens or closes a dialog.
    Dialog(DialogAction),
    /// Shows or dismisses a notice.
    Notice(NoticeAction),
    /// An input from the editor for users' JavaScript programs, or from the workers that run them.
    Code(super::EditorAction),
}

/// An action that switches screens.
#[derive(Clone, Debug)]
pub enum ScreenAction {
    /// Shows this screen.
    Enter(Screen),
    /// Returns to an entry of the browser's history, after Back or Forward.
    Return(HistoryEntry),
    /// Shows the screen that suits the link that was just opened.
    SuitLink {
        /// Whether a run with notes should be shown as a lesson.
        prefers_lesson: bool,
    },
}

/// An action that controls playback.
#[derive(Clone, Debug)]
pub enum TimeAction {
    /// Starts playback. In a lesson, playback waits at each note while the note is read.
    Play,
    /// Starts playback without waiting at notes.
    PlayThrough,
    /// Pauses at the displayed time.
    Pause,
    /// Sent by the clock when the displayed time has reached an event or a note.
    Due,
    /// Advances to the next event.
    Step,
    /// Sent by the clock when the animation of a single step ends. Executes the step.
    FinishStep,
    /// Goes back to just before the latest step.
    StepBack,
    /// Restarts the scenario.
    Restart,
    /// Sets the playback speed; 1 is normal.
    SetSpeed(f64),
    /// Seeks to this time on the shown branch.
    Seek(Millis),
    /// Seeks to just after the recorded event with this index.
    SeekEvent(usize),
    /// Seeks to this time, simulating any part of the run that is not recorded yet.
    RunTo(Millis),
}

/// An action on the undo history, the branches or the runs.
#[derive(Clone, Debug)]
pub enum HistoryAction {
    /// Undoes the last change.
    Undo,
    /// Redoes the last undone change.
    Redo,
    /// Shows another branch of the run.
    ShowBranch(BranchId),
    /// Renames a branch.
    NameBranch(BranchId, String),
    /// Deletes a branch. This cannot be undone.
    DeleteBranch(BranchId),
    /// Shows another run of the session.
    ShowRun(RunId),
    /// Repeats the user's commands from another run in the shown run.
    Replay(RunId),
}

/// An action that changes the cluster or gives it a command.
#[derive(Clone, Debug)]
pub enum ClusterAction {
    /// Applies a command from the user, and starts playback if the command sets something in motion.
    Do(Command),
    /// Applies a command from the host page of an embed, without starting or pausing playback.
    DoForHost(Command),
    /// Adds a process, at the given place or else at a free one.
    Add(Roles, Option<Place>),
    /// Moves a process on the stage.
    Move(ProcessId, Place),
    /// Removes a process.
    Remove(ProcessId),
    /// Replaces a server with a new one, through a membership change in the replicated log.
    Replace(ProcessId),
    /// Changes the settings of membership changes and leases.
    SetExtensions(Box<crate::protocol::Extensions>),
    /// Changes the servers' timers and the clients' request rate.
    SetTiming(Timing),
    /// Runs a one-click experiment, such as crashing the leader, on a Multi-Paxos cluster.
    Experiment(Experiment),
    /// Changes the roles of a process.
    SetRoles(ProcessId, Roles),
    /// Renames a process.
    Rename(ProcessId, String),
    /// Switches a mutation, which is a broken rule or a safe variant, on or off.
    SetMutation(AnyMutation, bool),
    /// Switches off all broken rules, as one step of Undo.
    RemoveBugs,
    /// Sets the quorum sizes for promises and for votes.
    SetQuorums(u16, u16),
    /// Sets custom quorums: the sizes for promises and for votes, if any, and the acceptors' weights or explicit quorum
    /// sets.
    SetCustomQuorums(Option<u16>, Option<u16>, Uneven),
    /// Proposes the value typed on this process, together with those typed on other proposers.
    ProposeDraft(ProcessId),
    /// Proposes only the value typed on this process.
    ProposeAlone(ProcessId),
    /// Plays a branch in which this value is chosen.
    PlayFuture(Arc<str>),
    /// Looks for a way to get two values chosen: in this run, or else with the model checker.
    FindFailure,
    /// Starts or stops injecting random faults.
    SetChaos(bool),
    /// Moves all processes to their default places.
    Tidy,
}

/// An action on manual delivery, in which the user decides which message arrives next.
#[derive(Clone, Debug)]
pub enum DeliveryAction {
    /// Switches to manual delivery, keeping everything that has happened so far.
    Manual,
    /// Switches back to timed delivery, in a run that starts from the beginning.
    Timed,
    /// Continues playback, delivering all messages except the given ones. `None` lifts the restriction and pauses.
    HoldOnly(Option<HeldBack>),
    /// Delivers several messages as one step of Undo.
    Deliver(Exchange),
    /// Sets the text of the field with the round of the next ballot.
    SetRound(String),
}

/// An action on Compare, which shows two runs side by side.
#[derive(Clone, Debug)]
pub enum CompareAction {
    /// Compares the run with and without breaking this rule of Paxos.
    Rule(AnyMutation),
    /// Like `Rule`, with the rule that changes the run most.
    AnyRule,
    /// Compares two branches of the session, the first on the left.
    Branches([BranchRef; 2]),
    /// Compares the run with a branch or run that differs from it. If there is none, acts like `AnyRule`.
    Automatic,
    /// Swaps the sides.
    Swap,
    /// Leaves Compare and continues with one side's run, from the displayed moment. Side 0 is the left one.
    Keep(usize),
    /// Returns to the previous screen.
    Close,
}

/// An action that opens something.
#[derive(Clone, Debug)]
pub enum OpenAction {
    /// A built-in scenario.
    BuiltIn(&'static str),
    /// The sandbox, where the user builds a cluster. It keeps the shown cluster if that run has no notes, and otherwise
    /// starts a new one.
    Sandbox,
    /// The sandbox with the starting cluster of a protocol.
    Starter(ProtocolName),
    /// Five servers, each with all three roles.
    Servers,
    /// A text script, in its panel.
    Script(String),
    /// The text script after an edit in this line. It replaces the run of the previous text.
    Edited(String, usize),
    /// The text script with an empty note after the line that is playing.
    Annotated,
    /// The sandbox with no processes.
    Blank,
    /// The next lesson, which plays by itself if the previous one did.
    Next(&'static str),
    /// The run that a share link encodes.
    Link(String),
    /// A scenario that the user wrote.
    Own(Rc<Scenario>, Box<Authoring>),
    /// A counterexample from the model checker, which starts playing at once.
    Counterexample(Rc<Scenario>),
    /// A counterexample for *Find a failing run*. It is ignored if the user has closed the model checker since.
    Failure(Rc<Scenario>),
    /// A livelock from the model checker. Playback loops between the two times.
    Loop(Rc<Scenario>, (Millis, Millis)),
    /// A scenario from the host page of an embed. It replaces the shown run.
    Sent(Rc<Scenario>, Box<Authoring>),
    /// An error message to show in place of the stage, because the embed has no valid scenario.
    Nothing(String),
    /// Files or text from the user, which still have to be read.
    Import(UserInput),
    /// A trace of the user's own Paxos implementation.
    Trace(TraceAction),
    /// The contents of scenario files or session files.
    Files {
        /// The name of each file, with its text or the reason that it could not be read.
        files: Vec<(String, Result<String, ReadError>)>,
        /// The number of further files that were skipped, because too many were given at once.
        left: u32,
    },
}

/// Input that the user has dropped, chosen or pasted.
#[derive(Clone, Debug)]
pub enum UserInput {
    /// Dropped or chosen files.
    #[cfg(target_arch = "wasm32")]
    Files(web_sys::FileList),
    /// Pasted text.
    Text(String),
}

/// Why a file was not read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadError {
    /// The file exceeds the size limit.
    TooLarge,
    /// The browser failed to read the file.
    Refused,
}

/// An action that moves between the notes of a lesson or narration.
#[derive(Clone, Debug)]
pub enum LessonAction {
    /// Plays to the next note, if there is one. Jumps there if playback is already heading for it.
    Next,
    /// Rewinds to the previous note, or from the first note to the start.
    Back,
    /// Goes to the note with this index.
    GoTo(usize),
    /// Shows the note with this index at once, without playing or rewinding.
    JumpTo(usize),
    /// Waits while the current note is read, and then plays from note to note.
    Begin,
    /// Sent by the clock when the reading time of the shown note is over.
    FinishReading,
    /// Leaves the user's changed copy of a lesson, and shows the original lesson where the user left it.
    Resume,
    /// Shows the original lesson at the start of its exercise.
    Try,
}

/// An action that edits a run's notes. A number is an index into `Narration::notes`.
#[derive(Clone, Debug)]
pub enum NarrateAction {
    /// Opens or closes the editor.
    Edit(bool),
    /// Adds a note on the latest event, and selects the note.
    Add,
    /// Selects a note and shows its moment.
    Select(usize),
    /// Replaces a note's text.
    SetText(usize, String),
    /// Replaces a note's heading.
    SetHeading(usize, String),
    /// Points a note at a process or message, or at nothing.
    Point(usize, Option<Subject>),
    /// Points a note at the ballot table.
    PointAtTable(usize),
    /// Attaches a note to the latest event.
    Move(usize),
    /// Deletes a note.
    Delete(usize),
    /// Replaces the run's title.
    SetTitle(String),
    /// Turns the automatic commentary between the notes on or off.
    SetCommentary(bool),
    /// Starts the narration at the latest event, or with `false` at the start of the run.
    TrimStart(bool),
    /// Ends the narration at the latest event, or with `false` at the end of the run.
    TrimEnd(bool),
}

/// An action on challenges.
#[derive(Clone, Debug)]
pub enum ChallengeAction {
    /// Starts this challenge (a [`Goal`]), or with `None` leaves the current one.
    Start(Option<&'static Goal>),
    /// Reports that the model checker found no violation in this cluster, with a sentence that says so.
    Proved(Box<Setup>, String),
}

/// An action that changes what is displayed, but not the session.
#[derive(Clone, Debug)]
pub enum ViewAction {
    /// Selects an item, or with `None` nothing. While a tool for faults is active, applies it to the item instead.
    Select(Option<StageItem>),
    /// Selects the pointer tool.
    SetTool(Tool),
    /// Opens the panel at a tab.
    ShowTab(Tab),
    /// Picks the view of the Diagram tab.
    PickDiagram(PickedDiagram),
    /// Opens the model checker, and starts it.
    StartCheck,
    /// Closes the panel.
    ClosePanel,
    /// Opens or closes the ballot table.
    ShowBallots(bool),
    /// Brings the ballot table or the stage forward, where the two take turns.
    TurnToBallots(bool),
    /// Sets the value typed on a process, without proposing it.
    Draft(ProcessId, String),
    /// Pans or zooms the stage.
    SetView(View),
    /// Shows only what this process knows, or with `None` everything.
    SeeAs(Option<ProcessId>),
}

/// An action that opens or closes a dialog.
#[derive(Clone, Copy, Debug)]
pub enum DialogAction {
    /// Opens this dialog, replacing any other.
    Open(Dialog),
    /// Closes this dialog. Does nothing if another one is open by now.
    Close(Dialog),
}

/// An action that shows or dismisses a notice.
#[derive(Clone, Debug)]
pub enum NoticeAction {
    /// Shows an error notice.
    Warn(String),
    /// Reports that another tab's saved session was moved to the recovered sessions, to make room for this tab's.
    OtherSessionMoved,
    /// Explains why something is not possible now.
    Explain(&'static str),
    /// Tells screen readers about a change outside the session.
    Announce(String),
    /// Closes the notice with this id.
    Dismiss(u32),
}

impl Action {
    /// Returns whether the action comes from the clock, not from the user.
    pub(super) fn is_by_clock(&self) -> bool {
        matches!(
            self,
            Self::Time(TimeAction::Due) | Self::Lesson(LessonAction::FinishReading)
        )
    }

    /// Returns whether the current notices stay open, because the user has not moved on to something else.
    pub(super) fn keeps_notices(&self) -> bool {
        self.is_by_clock()
            || matches!(
                self,
                Self::Cluster(ClusterAction::Move(..) | ClusterAction::SetQuorums(..))
                    | Self::View(
                        ViewAction::Select(_) | ViewAction::Draft(..) | ViewAction::ClosePanel
                    )
            )
    }

    /// Returns whether the user has turned to something other than picking the target of a fault.
    pub(super) fn ends_tool(&self) -> bool {
        matches!(
            self,
            Self::Time(TimeAction::Play | TimeAction::PlayThrough | TimeAction::Restart)
                | Self::Cluster(ClusterAction::SetChaos(true) | ClusterAction::Experiment(_))
                | Self::Screen(_)
                | Self::Open(_)
                | Self::Lesson(LessonAction::Next | LessonAction::Begin)
                | Self::Challenge(ChallengeAction::Start(_))
                | Self::Teach(TeachAction::Present(_))
        )
    }

    /// Returns whether the note that the user went to stays shown.
    pub(super) fn keeps_shown_note(&self) -> bool {
        // `keeps_notices` includes the clock's actions. They must keep the note, because such an action may have just
        // reached it.
        self.keeps_notices()
            || matches!(
                self,
                Self::View(
                    ViewAction::SetView(_)
                        | ViewAction::ShowTab(_)
                        | ViewAction::PickDiagram(_)
                        | ViewAction::StartCheck
                        | ViewAction::ClosePanel
                        | ViewAction::ShowBallots(_)
                        | ViewAction::TurnToBallots(_)
                ) | Self::Notice(NoticeAction::Announce(_))
                    | Self::Lesson(_)
                    | Self::Teach(_)
            )
    }

    /// Returns whether the action creates something that the user would not want to lose, such as a command or a note.
    pub(super) fn is_work(&self) -> bool {
        matches!(
            self,
            Self::Cluster(_)
                | Self::Narrate(_)
                | Self::Delivery(DeliveryAction::Deliver(_))
                | Self::Open(
                    OpenAction::Own(..) | OpenAction::Edited(..) | OpenAction::Files { .. }
                )
        )
    }

    /// Returns whether playback keeps heading for the next note, because the action affects neither time nor the run.
    pub(super) fn keeps_next_stop(&self) -> bool {
        matches!(
            self,
            Self::Time(TimeAction::Due | TimeAction::SetSpeed(_))
                | Self::View(_)
                | Self::Dialog(_)
                | Self::Notice(_)
                | Self::Teach(
                    TeachAction::SetQuiz(_)
                        | TeachAction::Answer(_)
                        | TeachAction::Present(_)
                        | TeachAction::Blank
                )
                | Self::Cluster(ClusterAction::Move(..))
        )
    }

    /// Returns whether the action continues building the cluster. The notice that offers to replay the user's earlier
    /// commands in the new cluster then stays open.
    pub(super) fn continues_building(&self) -> bool {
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

    /// Returns whether the action opens the user's files or pasted text.
    pub(super) fn opens_file(&self) -> bool {
        matches!(
            self,
            Self::Open(OpenAction::Import(_) | OpenAction::Files { .. })
        )
    }

    /// Returns whether the action needs the sandbox's tools, which only an embed with full controls offers.
    /// `has_drafts` says that values can be typed without them.
    pub(super) fn needs_tools(&self, has_drafts: bool) -> bool {
        matches!(
            self,
            Self::Cluster(
                ClusterAction::Add(..)
                    | ClusterAction::Remove(_)
                    | ClusterAction::SetRoles(..)
                    | ClusterAction::Rename(..)
                    | ClusterAction::SetChaos(_)
            ) | Self::View(ViewAction::SetTool(_))
        ) || !has_drafts && matches!(self, Self::View(ViewAction::Draft(..)))
    }

    /// Returns whether the action interacts with the stage.
    pub(super) fn uses_stage(&self) -> bool {
        matches!(
            self,
            Self::Cluster(ClusterAction::Do(_) | ClusterAction::Move(..))
                | Self::View(ViewAction::Select(_) | ViewAction::SetView(_))
        )
    }
}
