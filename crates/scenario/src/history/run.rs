//! A run, and the moment of it that is shown.

mod branches;
mod carry_over;
mod identity;
mod in_hand;
mod join;
mod key_events;
mod narration;
mod repeat;
pub(super) mod restore;
mod story;
mod under;

use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};

use crate::base::ProcessId;
use crate::protocol::{Any, Protocol};
use crate::scenario::{Narration, Place, Scenario, tidy};
use crate::simulation::{Cluster, Command, Event, Millis, SetupError};

use super::branch::{BRANCH_COST, Branch, Recorded, commands_before};
use super::identity::RunId;
use super::keyframes::KeyframePolicy;
use super::line::{Line, replay, wait};
use super::log::Events;
use super::memory;
use super::position::Position;
use super::stops::Stops;
use super::undone::Undone;

pub use join::JoinError;
pub use key_events::is_fault;
pub use repeat::GivenCommand;

/// The most events of a forecast whose steps each take a round trip to another thread.
const REMOTE_WORK: u64 = 1_500;

/// The events between two keyframes of such a run. Replaying one of its steps costs as much as its message is long.
const REMOTE_KEYFRAMES: u32 = 128;

/// One run: what it started from, every future that it has had, and the moment that is shown.
///
/// The rules are in the documentation of [the module](super).
#[derive(Clone, Debug)]
pub struct Run<P: Protocol = Any> {
    id: RunId,
    scenario: Arc<Scenario>,
    /// An author's notes, which replace the scenario's.
    narration: Option<Arc<Narration>>,
    /// The stops of either, once they are needed.
    stops: OnceLock<Arc<Stops>>,
    /// In the order of their ids.
    branches: Vec<Branch>,
    /// The position in `branches` of the one that is shown.
    shown: usize,
    /// Where the shown line ends if not at the end of its branch: before a command that was
    /// undone.
    cut: Option<Position>,
    cursor: Position,
    /// The state at the cursor.
    cluster: Cluster<P>,
    /// All of the shown branch, also what lies beyond the cursor and the cut.
    line: Line<P>,
    /// The texts of the values of that line.
    values: Vec<Arc<str>>,
    /// What redo returns to, the latest last.
    undone: Vec<Undone>,
    next_branch: u32,
}

impl Run {
    /// A run of a scenario, at time 0, with the script still to come.
    ///
    /// # Errors
    /// If the scenario's setup is unsound.
    pub fn new(scenario: Arc<Scenario>) -> Result<Self, SetupError> {
        Self::with_keyframes(scenario, KeyframePolicy::default())
    }

    /// A run with a choice of how much memory to spend on quick seeking.
    ///
    /// # Errors
    /// If the scenario's setup is unsound.
    pub fn with_keyframes(
        scenario: Arc<Scenario>,
        policy: KeyframePolicy,
    ) -> Result<Self, SetupError> {
        Self::start(scenario, policy)
    }

    /// Gives a process another name. Names mean nothing to the protocol, so the run stays.
    ///
    /// # Errors
    /// If the name is none (see [`is_name`](crate::simulation::is_name)) or taken; then nothing changes.
    pub fn rename(&mut self, id: ProcessId, name: &str) -> Result<(), SetupError> {
        let mut scenario = Scenario::clone(&self.scenario);
        // Tried on a copy, so that a name that is refused leaves the run as it was.
        scenario.rename(id, name)?;
        let old = self.scenario.setup.processes.get(usize::from(id.0));
        if let (Some(narration), Some(old)) = (&mut self.narration, old) {
            Arc::make_mut(narration).rename(&old.name, name);
        }
        // Membership changes name their servers in the log. A run that is too long to replay keeps the old names there.
        if scenario.setup.extensions.window.is_some() && self.replay_as(scenario.clone()).is_ok() {
            return Ok(());
        }
        self.scenario = Arc::new(scenario);
        // Notes call processes by their names, so their texts are made anew.
        self.stops = OnceLock::new();
        Ok(())
    }
}

impl<P: Protocol + 'static> Run<P> {
    /// The same run, if it is of a built-in protocol.
    #[doc(hidden)]
    #[inline(always)]
    pub fn built_in(&self) -> Option<&Run> {
        (self as &dyn std::any::Any).downcast_ref()
    }

    /// The same, to be changed.
    #[doc(hidden)]
    #[inline(always)]
    pub fn built_in_mut(&mut self) -> Option<&mut Run> {
        (self as &mut dyn std::any::Any).downcast_mut()
    }

    /// Returns the cluster at the cursor as one of its processes knows it; for a replicated log, from the last 10,000 events.
    pub fn known_by(&self, id: ProcessId) -> Cluster<P> {
        // Of a replicated log only the latest slots are shown, and its runs have no end.
        let most = if self.scenario.setup.protocol.has_log() {
            10_000
        } else {
            usize::MAX
        };
        let events = self.events();
        self.cluster
            .known_by(id, events.iter().skip(events.len().saturating_sub(most)))
    }
}

impl<P: Protocol> Run<P> {
    /// Like [`Run::new`], but every process runs the protocol `P`, whichever one the scenario names.
    ///
    /// # Errors
    /// If the scenario's setup is unsound.
    pub fn of_protocol(scenario: Arc<Scenario>) -> Result<Self, SetupError> {
        Self::start(scenario, KeyframePolicy::default())
    }

    fn start(scenario: Arc<Scenario>, policy: KeyframePolicy) -> Result<Self, SetupError> {
        let cluster = scenario.cluster_of()?;
        Ok(Self::of_scripted(scenario, cluster, policy))
    }

    /// A run of the scenario's script in a new cluster of its setup.
    #[doc(hidden)]
    pub fn with_cluster(scenario: Arc<Scenario>, cluster: Cluster<P>) -> Self {
        let cluster = scenario.scripted(cluster);
        let mut policy = KeyframePolicy::default();
        if cluster.is_waiting().is_some() {
            policy.every = REMOTE_KEYFRAMES;
        }
        Self::of_scripted(scenario, cluster, policy)
    }

    /// A run of another scenario with the same processes.
    fn sibling(&self, scenario: Scenario) -> Result<Self, SetupError> {
        let cluster = self.cluster.started_again(&scenario.setup)?;
        Ok(Self::with_cluster(Arc::new(scenario), cluster))
    }

    /// Lets the cluster take a step that is not recorded yet. If its protocol has to wait for it, nothing changes.
    fn attempt(&mut self, step: impl FnOnce(&mut Cluster<P>) -> bool) -> bool {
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

    /// Whether the run cannot go on until another thread has computed a step.
    #[doc(hidden)]
    pub fn is_waiting(&self) -> bool {
        self.cluster.is_waiting() == Some(true)
    }

    /// Limits the work of a forecast, if another thread computes the steps.
    pub(crate) fn affordable(&self, work: u64) -> u64 {
        self.cluster
            .is_waiting()
            .map_or(work, |_| work.min(REMOTE_WORK))
    }

    fn of_scripted(scenario: Arc<Scenario>, cluster: Cluster<P>, policy: KeyframePolicy) -> Self {
        let script = scenario.commands().count();
        Self {
            id: RunId::next(),
            line: Line::new(&cluster, script, policy),
            scenario,
            narration: None,
            stops: OnceLock::new(),
            values: Vec::new(),
            branches: vec![Branch::first()],
            shown: 0,
            cut: None,
            cursor: Position::default(),
            cluster,
            undone: Vec::new(),
            next_branch: 1,
        }
    }

    /// Returns what the run started from, with its processes where they stand now.
    pub fn scenario(&self) -> &Arc<Scenario> {
        &self.scenario
    }

    /// Puts a process somewhere else. Places mean nothing to the protocol, so the run stays; a process
    /// that the run does not have changes nothing.
    pub fn move_process(&mut self, id: ProcessId, to: Place) {
        let places = &mut Arc::make_mut(&mut self.scenario).places;
        if let Some(place) = places.get_mut(usize::from(id.0)) {
            *place = to;
        }
    }

    /// Puts all processes where a scenario that names no places has them.
    pub fn tidy(&mut self) {
        let scenario = Arc::make_mut(&mut self.scenario);
        scenario.places = tidy(&scenario.setup.processes);
    }

    /// Returns whether a process of this name is there at the cursor.
    pub fn has(&self, name: &str) -> bool {
        let id = self.scenario.setup.id_of(name);
        id.is_some_and(|id| self.cluster.process(id).is_some())
    }

    /// Returns the cluster at the cursor.
    pub fn cluster(&self) -> &Cluster<P> {
        &self.cluster
    }

    /// Returns all that has happened at the cursor.
    pub fn events(&self) -> Events<'_, P> {
        Events::of(&self.line.events, self.line.events_at(self.cursor.steps))
    }

    /// Returns all that is recorded of the shown line, what lies beyond the cursor included.
    pub fn recorded(&self) -> Events<'_, P> {
        Events::of(&self.line.events, self.line.events_at(self.end().steps))
    }

    /// Returns the texts of the values of all that is recorded, by their numbers: more than the
    /// cluster at the cursor knows.
    pub fn values(&self) -> &[Arc<str>] {
        &self.values
    }

    /// Returns how many events there were at a place of the shown line.
    pub(super) fn events_at(&self, place: Position) -> usize {
        self.line.events_at(place.steps)
    }

    /// Returns how many events there were before the last step at the cursor.
    pub fn last_step(&self) -> usize {
        self.line.events_at(self.cursor.steps.saturating_sub(1))
    }

    /// Returns the cluster as it was before the last step at the cursor; `None` at the start.
    pub fn before_last_step(&self) -> Option<Cluster<P>> {
        let to = self.line.stop(self.cursor.steps.checked_sub(1)?);
        // Only one state is kept beside the keyframes; any other is played again when somebody asks.
        let frame = self.line.keyframes.before(to.steps);
        let mut cluster = frame.cluster.clone();
        let commands = &self.branch().commands;
        replay(&mut cluster, frame.steps, to, commands, |_, _| ());
        Some(cluster)
    }

    /// Returns the moment that is shown.
    pub fn cursor(&self) -> Position {
        self.cursor
    }

    /// Returns the end of the shown line.
    pub fn end(&self) -> Position {
        self.cut.unwrap_or(self.branch().end)
    }

    /// Returns where the shown line ends before a command that was taken back, if it does.
    pub(super) fn cut(&self) -> Option<Position> {
        self.cut
    }

    /// Returns whether nothing has ever happened, on any branch.
    pub fn is_fresh(&self) -> bool {
        self.branches.iter().all(|branch| branch.end.steps == 0)
    }

    /// Returns whether the user asked for anything beyond the script, on any branch.
    pub fn is_touched(&self) -> bool {
        self.branches.len() > 1 || self.branch().commands.len() > 0
    }

    /// Returns the user's commands on the shown line, with their places, those beyond the cursor
    /// included.
    pub fn commands(&self) -> impl Iterator<Item = (Position, &Command)> {
        let commands = &self.branch().commands;
        let count = commands_before(commands, self.end().steps);
        let given = commands.range(0..count);
        given.map(|recorded| (recorded.at, &recorded.command))
    }

    /// Returns when the next thing happens if nobody interferes: as recorded, or else by itself.
    pub fn next_due(&self) -> Option<Millis> {
        // What is recorded is shown, and not decided again.
        if self.cursor.steps < self.end().steps {
            return self.line.time_of_next(self.cursor.steps);
        }
        self.cluster.next_due().filter(|_| !self.is_waiting())
    }

    /// Carries out a command now. In the past this opens a branch.
    pub fn apply(&mut self, command: Command) {
        let mut events = Vec::new();
        let apply = |cluster: &mut Cluster<P>| {
            cluster.apply(command.clone(), &mut events);
            true
        };
        if !self.attempt(apply) {
            return;
        }
        // Whoever acts has decided: there is nothing to redo on this way.
        self.undone.clear();
        self.on_events_changed();
        let at = self.cursor;
        // Behind a cut it is the branch itself that goes on in another way: undo leads back into
        // it.
        let inside = self.cut.is_none() && at.steps < self.branch().end.steps;
        let opened_from = inside.then(|| self.branch().id);
        self.record(&mut events);
        let branch = self.branch_mut();
        // That time had passed here without the command is gone.
        branch.left_at = branch.left_at.min(at);
        branch.commands.push(Recorded {
            at,
            command,
            opened_from,
        });
    }

    /// Lets the next thing happen; in the past, the next that is recorded. `false` if nothing is
    /// left.
    pub fn step(&mut self) -> bool {
        self.join_known_future();
        if self.cursor.steps < self.end().steps {
            self.go(self.line.stop(self.cursor.steps + 1));
            return true;
        }
        let mut events = Vec::new();
        let happened = self.attempt(|cluster| cluster.step(&mut events));
        if happened {
            self.record(&mut events);
        }
        happened
    }

    /// Goes back to before the last thing that happened, or to directly after it if time has passed
    /// since. `false` at the start.
    pub fn step_back(&mut self) -> bool {
        let after = self.line.stop(self.cursor.steps);
        if after < self.cursor {
            self.go(after);
            return true;
        }
        let before = self.cursor.steps.checked_sub(1);
        before.map(|steps| self.go(self.line.stop(steps))).is_some()
    }

    /// Lets time pass, and what is due happen: as recorded where it is, and then by itself. Time
    /// never goes back here.
    pub fn run_until(&mut self, time: Millis) {
        while self.next_due().is_some_and(|due| due <= time) && self.step() {}
        // Time may have come here by a command that waited, or by a step of this very instant.
        if self.cursor.time >= time || self.is_waiting() {
            return;
        }
        wait(&mut self.cluster, time);
        self.cursor.time = time;
        // At the end of the line the clock has gone further than ever; inside it, only the cursor has
        // moved.
        if self.cursor.steps == self.end().steps {
            let cut = self.cut.as_mut();
            let end = cut.unwrap_or(&mut self.branches[self.shown].end);
            end.time = end.time.max(time);
        }
    }

    /// Shows the shown line at this time, with everything recorded up to and at that instant; at
    /// its end, if that is earlier. Nothing new happens.
    pub fn seek(&mut self, time: Millis) {
        self.go(self.line.at_time(time, self.end()));
    }

    /// Shows the shown line directly after the step that brought the event at this index of
    /// [`Run::recorded`], or after the last step.
    pub fn seek_event(&mut self, index: usize) {
        self.go(self.line.at_event(index, self.end()));
    }

    /// Shows a place that was once seen on the shown line; what is not on it gives the nearest
    /// place before.
    pub fn seek_to(&mut self, position: Position) {
        self.go(self.nearest(position));
    }

    /// Returns the place on the shown line itself, or the nearest one before.
    fn nearest(&self, position: Position) -> Position {
        let end = self.end();
        let steps = position.steps.min(end.steps);
        let stop = self.line.stop(steps);
        let commands = &self.branch().commands;
        let next = commands.get(commands_before(commands, steps));
        // How long time could pass here before the next thing came.
        let last = match (
            next.filter(|next| next.at.steps == steps),
            steps < end.steps,
        ) {
            (_, false) => end.time,
            (Some(command), true) => command.at.time,
            // What happens by itself does so as soon as the clock shows its time.
            (None, true) => {
                let due = self.line.time_of_next(steps);
                Millis(due.map_or(0, |due| due.0.saturating_sub(1)))
            }
        };
        let time = position.time.min(last).max(stop.time);
        Position { steps, time }
    }

    /// Returns how many bytes the run takes, estimated on the high side.
    pub fn memory(&self) -> usize {
        let mut seen = BTreeSet::new();
        let beside = |recorded: &Recorded| memory::of_command(&recorded.command);
        let mut branch =
            |branch: &Branch| size_of::<Branch>() + branch.commands.bytes(&mut seen, beside);
        let branches: usize = self.branches.iter().map(&mut branch).sum();
        let undone = self.undone.capacity() * size_of::<Undone>();
        size_of::<Self>() + self.line.bytes(&self.cluster) + branches + undone
    }

    /// Returns what it costs to play all branches again, in events, as opening a kept session does.
    pub fn work(&self) -> u64 {
        let size = self.scenario.setup.processes.len() as u64;
        let branches = self.branches.iter();
        let each = branches.map(|branch| BRANCH_COST + size + branch.work);
        size + each.sum::<u64>()
    }

    /// Returns how many keyframes there are on the shown line.
    pub fn keyframes(&self) -> usize {
        self.line.keyframes.len()
    }

    fn branch_mut(&mut self) -> &mut Branch {
        &mut self.branches[self.shown]
    }

    /// Records a step that was just done from the cursor on, and was not recorded before.
    fn record(&mut self, events: &mut Vec<Event<P>>) {
        // Something else has happened here before: that future stays whole, and this one is a branch.
        if self.cursor.steps < self.branch().end.steps {
            self.open_branch();
        }
        self.line.push(events, &self.cluster);
        // Those before are the same: both are from the start of this line.
        let new = self.cluster.values().get(self.values.len()..);
        self.values.extend_from_slice(new.unwrap_or_default());
        self.cursor = Position {
            steps: self.cursor.steps + 1,
            time: self.cluster.now(),
        };
        // Noted with every step, since a session that costs more than can be opened again is not to
        // be kept.
        let work = self.cluster.work() + self.cursor.steps;
        let end = self.cursor;
        let branch = self.branch_mut();
        branch.end = end;
        branch.work = work;
    }

    /// Puts the cursor on a place of the shown line.
    fn go(&mut self, to: Position) {
        let frame = self.line.keyframes.before(to.steps);
        let ahead = self.cursor.steps <= to.steps && self.cursor.time <= to.time;
        // Before a cut, time can have passed beyond that of the command which was undone there.
        let next = self.line.time_of_next(self.cursor.steps);
        let on_line = self.cursor.steps == to.steps || next >= Some(self.cursor.time);
        // To copy a state costs about as much as to play a few hundred events.
        let done = self.line.events_at(self.cursor.steps);
        let near = frame.events <= done + 256;
        // A state can only go forward. To go back, and where it is quicker, play on from a keyframe.
        let from = if ahead && near && on_line {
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
