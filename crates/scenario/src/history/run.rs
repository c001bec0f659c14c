//! [`Run`]: a recorded simulation with a cursor. This file has its construction, stepping and seeking, and each file in
//! `run/` adds one more feature.
//!
//! - A *step* is one command of the user, or one thing that the simulator does by itself.
//! - A *branch* is one version of the run, and the *cursor* is the position on it that the user sees.
//! - Undo *cuts* a branch: it hides the undone command and everything after it.
//! - A *keyframe* is a copy of the whole cluster, from which seeking replays.
//! - *Work* is the cost of a replay: the number of events, plus a surcharge for expensive operations.
//!
//! [The parent module](super) has the details.

mod branches;
mod carry_over;
mod identity;
mod join;
mod key_events;
mod manual_delivery;
mod narration;
mod other_rules;
mod playback;
mod repeat;
pub(super) mod restore;
mod rounds;

use std::sync::{Arc, OnceLock};

use litemap::LiteMap;

use crate::base::ProcessId;
use crate::base::Vote;
use crate::protocol::{Any, Protocol};
use crate::scenario::{Narration, Place, Scenario, View, tidy};
use crate::simulation::{Cluster, Command, Event, Millis, Names, SetupError};

use super::branch::{BRANCH_COST, Branch, Recorded, commands_before};
use super::identity::RunId;
use super::keyframes::KeyframePolicy;
use super::memory;
use super::position::Position;
use super::recording::{Recording, advance_clock, replay};
use super::shared_list::Events;
use super::stops::Stops;
use super::undone::Undone;

pub use join::JoinError;
pub use key_events::is_fault;
pub use repeat::GivenCommand;

/// The most work to spend on simulating ahead of the cursor when another thread computes the steps, as it does for a
/// protocol that the user wrote. The limit is low because each such step needs a round trip to that thread.
const MAX_REMOTE_WORK: u64 = 1_500;

/// The distance between keyframes, in events, when another thread computes the steps. It is short because replaying
/// such a step is slow: it takes time proportional to the length of the step's message.
const REMOTE_KEYFRAME_DISTANCE: u32 = 128;

/// A recorded simulation: a scenario, all branches that the user has tried, and a cursor on the current branch.
///
/// [The module's documentation](super) explains branches, seeking and undo.
#[derive(Clone, Debug)]
pub struct Run<P: Protocol = Any> {
    id: RunId,
    scenario: Arc<Scenario>,
    /// An author's notes (captions for playback), which replace the scenario's notes.
    narration: Option<Arc<Narration>>,
    /// Whether the ballot table is on.
    shows_table: bool,
    /// The view that an author has chosen, unless `source` names it.
    view: Option<View>,
    /// The language tag of the scenario's file, which a file keeps and a link does not.
    lang: Option<String>,
    /// The text script that the scenario is compiled from.
    source: Option<Arc<str>>,
    /// The cached positions at which playback pauses for a note of the narration, or else of the scenario.
    stops: OnceLock<Arc<Stops>>,
    /// All branches, sorted by id.
    branches: Vec<Branch>,
    /// The index of the current branch in `branches`.
    shown: usize,
    /// The position of an undone command, if the current branch is cut there. The rest of the branch is then hidden.
    cut: Option<Position>,
    cursor: Position,
    /// The state at the cursor.
    cluster: Cluster<P>,
    /// The recording of the whole current branch, including what lies beyond the cursor and the cut.
    recording: Recording<P>,
    /// The texts of all values on the current branch, indexed by value number.
    values: Vec<Arc<str>>,
    /// [`Cluster::known_slots`] at the end of the current branch.
    known_slots: Vec<(u32, Vote)>,
    /// The redo stack, with the most recent undo last.
    undone: Vec<Undone>,
    /// The id of the next branch to be opened.
    next_branch: u32,
}

impl Run {
    /// Creates a run of a scenario at time 0, before any step.
    ///
    /// # Errors
    /// Fails if the scenario's setup is invalid.
    pub fn new(scenario: Arc<Scenario>) -> Result<Self, SetupError> {
        Self::with_keyframes(scenario, KeyframePolicy::default())
    }

    /// Like [`Run::new`], with a custom trade-off between memory and the speed of seeking.
    ///
    /// # Errors
    /// Fails if the scenario's setup is invalid.
    pub fn with_keyframes(
        scenario: Arc<Scenario>,
        policy: KeyframePolicy,
    ) -> Result<Self, SetupError> {
        Self::start(scenario, policy)
    }

    /// Renames a process. The protocol ignores names, so the recording stays valid.
    ///
    /// # Errors
    /// Fails without changing anything if the name is invalid (see [`is_name`](crate::simulation::is_name)) or already
    /// in use.
    pub fn rename(&mut self, id: ProcessId, name: &str) -> Result<(), SetupError> {
        let mut scenario = Scenario::clone(&self.scenario);
        // Rename in a copy, so that an error leaves the run unchanged.
        scenario.rename(id, name)?;
        let old = self.scenario.setup.processes.get(usize::from(id.0));
        if let (Some(narration), Some(old)) = (&mut self.narration, old) {
            Arc::make_mut(narration).rename(&old.name, name);
        }
        // Membership changes, which are enabled if `window` is set, put server names into the replicated log. So replay
        // the run with the new name. If it is too long to replay, the log keeps the old names.
        if scenario.setup.extensions.window.is_some() && self.replay_as(scenario.clone()).is_ok() {
            return Ok(());
        }
        self.scenario = Arc::new(scenario);
        // Clear the cached stops, because their captions contain process names.
        self.stops = OnceLock::new();
        Ok(())
    }
}

impl<P: Protocol + 'static> Run<P> {
    /// Downcasts to a run of a built-in protocol, if it is one.
    #[doc(hidden)]
    #[inline(always)]
    pub fn built_in(&self) -> Option<&Run> {
        (self as &dyn std::any::Any).downcast_ref()
    }

    /// Like [`Run::built_in`], but returns a mutable reference.
    #[doc(hidden)]
    #[inline(always)]
    pub fn built_in_mut(&mut self) -> Option<&mut Run> {
        (self as &mut dyn std::any::Any).downcast_mut()
    }

    /// Returns the cluster at the cursor as far as process `id` knows it. For a replicated log, this knowledge is
    /// derived from only the last 10,000 events.
    pub fn known_by(&self, id: ProcessId) -> Cluster<P> {
        // A run of a replicated log may be endless, and the page shows only its latest slots.
        let max_events = if self.scenario.setup.protocol.has_log() {
            10_000
        } else {
            usize::MAX
        };
        let events = self.events();
        self.cluster.known_by(
            id,
            events.iter().skip(events.len().saturating_sub(max_events)),
        )
    }
}

impl<P: Protocol> Run<P> {
    /// Like [`Run::new`], but every process runs the protocol `P`, whichever protocol the scenario names.
    ///
    /// # Errors
    /// Fails if the scenario's setup is invalid.
    pub fn of_protocol(scenario: Arc<Scenario>) -> Result<Self, SetupError> {
        Self::start(scenario, KeyframePolicy::default())
    }

    fn start(scenario: Arc<Scenario>, policy: KeyframePolicy) -> Result<Self, SetupError> {
        let cluster = scenario.cluster_of()?;
        Ok(Self::of_scripted(scenario, cluster, policy))
    }

    /// Creates a run from `cluster`, which must be a new cluster with the scenario's setup, and schedules the script in
    /// it.
    #[doc(hidden)]
    pub fn with_cluster(scenario: Arc<Scenario>, cluster: Cluster<P>) -> Self {
        let cluster = scenario.scripted(cluster);
        let mut policy = KeyframePolicy::default();
        // `Some` means that another thread computes the steps.
        if cluster.is_waiting().is_some() {
            policy.every = REMOTE_KEYFRAME_DISTANCE;
        }
        Self::of_scripted(scenario, cluster, policy)
    }

    /// Creates a run of another scenario with the same protocol implementation.
    fn sibling(&self, scenario: Scenario) -> Result<Self, SetupError> {
        let cluster = self.cluster.started_again(&scenario.setup)?;
        Ok(Self::with_cluster(Arc::new(scenario), cluster))
    }

    /// Lets the cluster take a new step, and returns whether it did. If the step has to wait for another thread, rolls
    /// the cluster back and returns `false`.
    fn try_step(&mut self, step: impl FnOnce(&mut Cluster<P>) -> bool) -> bool {
        // `Cluster::is_waiting` is `Some` exactly if another thread computes the steps. Only then is a copy needed.
        let before = self.cluster.is_waiting().map(|_| self.cluster.clone());
        let has_happened = step(&mut self.cluster);
        match before.filter(|_| self.is_waiting()) {
            Some(before) => {
                self.cluster = before;
                false
            }
            None => has_happened,
        }
    }

    /// Returns whether the run cannot continue until another thread has computed a step.
    #[doc(hidden)]
    pub fn is_waiting(&self) -> bool {
        self.cluster.is_waiting() == Some(true)
    }

    /// Returns how much of `work` to spend on simulating ahead: all of it, unless another thread computes the steps.
    pub(crate) fn affordable(&self, work: u64) -> u64 {
        self.cluster
            .is_waiting()
            .map_or(work, |_| work.min(MAX_REMOTE_WORK))
    }

    /// Creates a run from a new cluster in which the script is already scheduled.
    fn of_scripted(scenario: Arc<Scenario>, cluster: Cluster<P>, policy: KeyframePolicy) -> Self {
        let script = scenario.commands().count();
        let shows_table = scenario.starts_with_table();
        Self {
            id: RunId::next(),
            recording: Recording::new(&cluster, script, policy),
            scenario,
            narration: None,
            source: None,
            shows_table,
            view: None,
            lang: None,
            stops: OnceLock::new(),
            values: Vec::new(),
            known_slots: Vec::new(),
            branches: vec![Branch::first()],
            shown: 0,
            cut: None,
            cursor: Position::default(),
            cluster,
            undone: Vec::new(),
            next_branch: 1,
        }
    }

    /// Returns the run's scenario, with the current names and screen positions of its processes.
    pub fn scenario(&self) -> &Arc<Scenario> {
        &self.scenario
    }

    /// Moves a process on the screen. The protocol ignores where it is drawn, so the recording stays valid. Does
    /// nothing if the id is unknown.
    pub fn move_process(&mut self, id: ProcessId, to: Place) {
        let places = &mut Arc::make_mut(&mut self.scenario).places;
        if let Some(place) = places.get_mut(usize::from(id.0)) {
            *place = to;
        }
    }

    /// Resets all processes to the automatic layout.
    pub fn tidy(&mut self) {
        let scenario = Arc::make_mut(&mut self.scenario);
        scenario.places = tidy(&scenario.setup.processes);
    }

    /// Returns whether a process with this name is present at the cursor.
    pub fn has(&self, name: &str) -> bool {
        let id = self.scenario.setup.id_of(name);
        id.is_some_and(|id| self.cluster.process(id).is_some())
    }

    /// Returns the cluster at the cursor.
    pub fn cluster(&self) -> &Cluster<P> {
        &self.cluster
    }

    /// Returns the events up to the cursor.
    pub fn events(&self) -> Events<'_, P> {
        Events::of(
            &self.recording.events,
            self.recording.events_at(self.cursor.steps),
        )
    }

    /// Returns all recorded events of the current branch, including those after the cursor.
    pub fn recorded(&self) -> Events<'_, P> {
        Events::of(
            &self.recording.events,
            self.recording.events_at(self.end().steps),
        )
    }

    /// Returns the texts of all recorded values, indexed by value number. The cluster at the cursor may know fewer.
    pub fn values(&self) -> &[Arc<str>] {
        &self.values
    }

    /// Returns these names with what they need to describe the recorded events after the cursor.
    #[doc(hidden)]
    pub fn foreseeing<'a>(&'a self, names: Names<'a, P>) -> Names<'a, P> {
        names
            .knowing(&self.values)
            .with_known_slots(&self.known_slots)
    }

    /// Returns the number of events before a position on the current branch.
    #[doc(hidden)]
    pub fn events_at(&self, place: Position) -> usize {
        self.recording.events_at(place.steps)
    }

    /// Returns the index of the first event of the last step before the cursor.
    pub fn last_step(&self) -> usize {
        self.recording
            .events_at(self.cursor.steps.saturating_sub(1))
    }

    /// Returns the cluster as it was one step before the cursor, or `None` at the start.
    pub fn before_last_step(&self) -> Option<Cluster<P>> {
        let to = self
            .recording
            .after_steps(self.cursor.steps.checked_sub(1)?);
        // Only the keyframes and the state at the cursor are stored, so replay from a keyframe.
        let frame = self.recording.keyframes.before(to.steps);
        let mut cluster = frame.cluster.clone();
        let commands = &self.branch().commands;
        replay(&mut cluster, frame.steps, to, commands, |_, _| ());
        Some(cluster)
    }

    /// Returns the cursor: the position that the user sees.
    pub fn cursor(&self) -> Position {
        self.cursor
    }

    /// Returns the end of the current branch, or the position where undo has cut it.
    pub fn end(&self) -> Position {
        self.cut.unwrap_or(self.branch().end)
    }

    /// Returns the position where undo has cut the current branch, if it has.
    pub(super) fn cut(&self) -> Option<Position> {
        self.cut
    }

    /// Returns whether no step has been taken on any branch.
    pub fn is_fresh(&self) -> bool {
        self.branches.iter().all(|branch| branch.end.steps == 0)
    }

    /// Returns whether the user has given a command on any branch.
    pub fn is_touched(&self) -> bool {
        self.branches.len() > 1 || self.branch().commands.len() > 0
    }

    /// Returns the user's commands on the current branch with their positions, including those after the cursor.
    pub fn commands(&self) -> impl Iterator<Item = (Position, &Command)> {
        let commands = &self.branch().commands;
        let count = commands_before(commands, self.end().steps);
        let given = commands.range(0..count);
        given.map(|recorded| (recorded.at, &recorded.command))
    }

    /// Returns the time of the next step: the recorded one if the cursor is in the past, or else the simulator's next.
    pub fn next_due(&self) -> Option<Millis> {
        // The recording takes precedence, because its next step may be a user command.
        if self.cursor.steps < self.end().steps {
            return self.recording.time_of_next(self.cursor.steps);
        }
        self.cluster.next_due().filter(|_| !self.is_waiting())
    }

    /// Applies a command at the cursor. If the cursor is in the past, this opens a branch.
    pub fn apply(&mut self, command: Command) {
        self.apply_forking_if(command, false);
    }

    /// Like [`Self::apply`], but if `forks` is set, the command opens a branch even at the end of the current one.
    #[doc(hidden)]
    pub fn apply_forking_if(&mut self, command: Command, forks: bool) {
        let mut events = Vec::new();
        let apply = |cluster: &mut Cluster<P>| {
            cluster.apply(command.clone(), &mut events);
            true
        };
        if !self.try_step(apply) {
            return;
        }
        // As in an editor, a new command clears the redo stack.
        self.undone.clear();
        self.on_events_changed();
        let at = self.cursor;
        // A command given at a cut is not marked as having opened a branch. Undoing it therefore cuts the new branch,
        // instead of returning to the old one and revealing its hidden steps.
        let inside = self.cut.is_none() && (forks || at.steps < self.branch().end.steps);
        let opened_from = inside.then(|| self.branch().id);
        if forks {
            self.open_branch();
        }
        self.record(&mut events);
        let branch = self.branch_mut();
        // The branch now ends at this command, so the position at which the user last left it must not lie later.
        branch.left_at = branch.left_at.min(at);
        branch.commands.push(Recorded {
            at,
            command,
            opened_from,
        });
    }

    /// Takes the next step, which is the recorded one if the cursor is in the past. Returns `false` if no step is
    /// pending.
    pub fn step(&mut self) -> bool {
        self.reuse_matching_branch();
        if self.cursor.steps < self.end().steps {
            self.move_cursor(self.recording.after_steps(self.cursor.steps + 1));
            return true;
        }
        let mut events = Vec::new();
        let happened = self.try_step(|cluster| cluster.step(&mut events));
        if happened {
            self.record(&mut events);
        }
        happened
    }

    /// Moves the cursor to the end of the last step if time has passed since, or else back by one step. Returns `false`
    /// at the start.
    pub fn step_back(&mut self) -> bool {
        let after = self.recording.after_steps(self.cursor.steps);
        if after < self.cursor {
            self.move_cursor(after);
            return true;
        }
        let before = self.cursor.steps.checked_sub(1);
        before
            .map(|steps| self.move_cursor(self.recording.after_steps(steps)))
            .is_some()
    }

    /// Takes every step that is due by `time`, recorded ones first, and advances the clock to `time`. Never moves
    /// backward.
    pub fn run_until(&mut self, time: Millis) {
        while self.next_due().is_some_and(|due| due <= time) && self.step() {}
        // Leave the clock alone if it has already reached `time`, or if a step is still waiting for another thread.
        if self.cursor.time >= time || self.is_waiting() {
            return;
        }
        advance_clock(&mut self.cluster, time);
        self.cursor.time = time;
        // If the cursor is after the last step, the passing of time extends the branch. Otherwise only the cursor
        // moves.
        if self.cursor.steps == self.end().steps {
            let cut = self.cut.as_mut();
            let end = cut.unwrap_or(&mut self.branches[self.shown].end);
            end.time = end.time.max(time);
        }
    }

    /// Moves the cursor to `time`, after all recorded steps of that millisecond, or to the end of the branch if that is
    /// earlier. Takes no new step.
    pub fn seek(&mut self, time: Millis) {
        self.move_cursor(self.recording.at_time(time, self.end()));
    }

    /// Moves the cursor to just after the step that produced the event at `index` in [`Run::recorded`], or after the
    /// last step if `index` is too large.
    pub fn seek_event(&mut self, index: usize) {
        self.move_cursor(self.recording.at_event(index, self.end()));
    }

    /// Moves the cursor to `position`, or to the nearest position on the current branch.
    pub fn seek_to(&mut self, position: Position) {
        self.move_cursor(self.nearest(position));
    }

    /// Clamps a position to one that exists on the current branch.
    fn nearest(&self, position: Position) -> Position {
        let end = self.end();
        let steps = position.steps.min(end.steps);
        let stop = self.recording.after_steps(steps);
        let commands = &self.branch().commands;
        let next = commands.get(commands_before(commands, steps));
        // Find the latest time that the clock can show before the next step.
        let last = match (
            next.filter(|next| next.at.steps == steps),
            steps < end.steps,
        ) {
            (_, false) => end.time,
            (Some(command), true) => command.at.time,
            // The simulator takes a step as soon as it is due, so stop one millisecond earlier.
            (None, true) => {
                let due = self.recording.time_of_next(steps);
                Millis(due.map_or(0, |due| due.0.saturating_sub(1)))
            }
        };
        let time = position.time.min(last).max(stop.time);
        Position { steps, time }
    }

    /// Returns the run's memory use in bytes, estimated on the high side.
    pub fn memory(&self) -> usize {
        let mut seen = LiteMap::new();
        let heap_size = |recorded: &Recorded| memory::of_command(&recorded.command);
        let mut branch =
            |branch: &Branch| size_of::<Branch>() + branch.commands.bytes(&mut seen, heap_size);
        let branches: usize = self.branches.iter().map(&mut branch).sum();
        let undone = self.undone.capacity() * size_of::<Undone>();
        size_of::<Self>() + self.recording.bytes(&self.cluster) + branches + undone
    }

    /// Returns the work of replaying all branches, as opening a share link or saved session does.
    pub fn work(&self) -> u64 {
        let size = self.scenario.setup.processes.len() as u64;
        let branches = self.branches.iter();
        let each = branches.map(|branch| BRANCH_COST + size + branch.work);
        size + each.sum::<u64>()
    }

    /// Returns the number of keyframes of the current branch.
    pub fn keyframes(&self) -> usize {
        self.recording.keyframes.len()
    }

    fn branch_mut(&mut self) -> &mut Branch {
        &mut self.branches[self.shown]
    }

    /// Records a new step that the cluster has just taken at the cursor.
    fn record(&mut self, events: &mut Vec<Event<P>>) {
        // The branch already has a different future from here, so preserve it and fork.
        if self.cursor.steps < self.branch().end.steps {
            self.open_branch();
        }
        self.recording.push(events, &self.cluster);
        // The cluster's values and the cached ones share a prefix, so copy only the new ones.
        let new = self.cluster.values().get(self.values.len()..);
        self.values.extend_from_slice(new.unwrap_or_default());
        let new = self.cluster.known_slots().get(self.known_slots.len()..);
        self.known_slots.extend_from_slice(new.unwrap_or_default());
        self.cursor = Position {
            steps: self.cursor.steps + 1,
            time: self.cluster.now(),
        };
        // Update the work at every step, so that callers can stop before a session becomes too large to reopen.
        let work = self.cluster.work() + self.cursor.steps;
        let end = self.cursor;
        let branch = self.branch_mut();
        branch.end = end;
        branch.work = work;
    }

    /// Moves the cursor to a position that exists on the current branch.
    fn move_cursor(&mut self, to: Position) {
        let frame = self.recording.keyframes.before(to.steps);
        let ahead = self.cursor.steps <= to.steps && self.cursor.time <= to.time;
        // At a cut, the clock may have run past the time of the undone command. The current state is then not on the
        // recorded branch, so the replay cannot continue from it.
        let next = self.recording.time_of_next(self.cursor.steps);
        let on_branch = self.cursor.steps == to.steps || next >= Some(self.cursor.time);
        // Copying a keyframe costs about as much as replaying a few hundred events, so it pays only if it skips more.
        let done = self.recording.events_at(self.cursor.steps);
        let near = frame.events <= done + 256;
        // A cluster only runs forward. Start from a keyframe to go back, or if that is faster.
        let from = if ahead && near && on_branch {
            self.cursor.steps
        } else {
            self.cluster = frame.cluster.clone();
            frame.steps
        };
        let commands = &self.branches[self.shown].commands;
        replay(&mut self.cluster, from, to, commands, |_, _| ());
        self.cursor = to;
    }
}
