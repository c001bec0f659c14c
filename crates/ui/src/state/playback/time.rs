//! The reducer for playback: playing, pausing, stepping and seeking, and catching the run up with the clock.
//!
//! A *note* is a text attached to a moment of a run. `Run::beats` lists the notes with their moments. With a
//! *workload*, clients keep sending commands. *Chaos* is the mode that injects random faults. `room` is the replay cost
//! that the run may reach before the session is too large to save.

use crate::base::t;
use crate::history::Run;
use crate::simulation::Millis;
use crate::view::ticks;

use crate::state::editing::chaos::{inject, violation};
use crate::state::lessons::quiz::has_reached;
use crate::state::runs::capacity::{is_full, room};
use crate::state::{Lessons, Mode, Page, Runs, TimeAction};

/// Playback pauses whenever the run's events reach a multiple of this number, to warn the user that every event stays
/// in memory for seeking.
const EVENTS_PER_PAUSE: usize = 200_000;

/// Returns the number of recorded events, in whole multiples of `EVENTS_PER_PAUSE`.
fn length(run: &Run) -> usize {
    run.recorded().len() / EVENTS_PER_PAUSE
}

/// Simulates from the end of the branch up to `time`. Returns `false` if it stopped early because the run grew too
/// long.
fn play_on(run: &mut Run, time: Millis, room: u64) -> bool {
    // Start at the end, so that recorded events are not simulated again.
    run.seek_event(usize::MAX);
    let before = length(run);
    while run.next_due().is_some_and(|due| due <= time) {
        if length(run) > before || is_full(run, room) {
            return false;
        }
        run.step();
    }
    true
}

/// Simulates from the end of the branch through the last fault that chaos would inject by `time`.
fn inject_until(run: &mut Run, time: Millis, room: u64) {
    run.seek_event(usize::MAX);
    loop {
        let at = run.cluster().next_fault_at();
        if at > time || !play_on(run, at, room) || run.is_waiting() || violation(run).is_some() {
            return;
        }
        inject(run, at);
    }
}

/// Seeks to `time`, simulating what is not recorded yet. Without a workload, stops at the scenario's end.
fn run_to(run: &mut Run, time: Millis, room: u64) {
    if run.end().time >= time {
        return run.seek(time);
    }
    let time = match run.scenario().setup.workload {
        Some(_) => time,
        None => time.min(run.scenario().until),
    };
    if play_on(run, time, room) {
        run.run_until(time);
    }
}

impl Page {
    pub(in crate::state) fn reduce_time(&mut self, action: TimeAction) {
        let starts =
            matches!(action, TimeAction::Play | TimeAction::Step) && !self.prepared().is_empty();
        if starts {
            self.propose_all(self.prepared());
            self.notes.next_stop = None;
        }
        match action {
            // Proposing the typed values counts as the step.
            TimeAction::Step if starts => self.pause(),
            TimeAction::Play if self.plays_with_notes() => self.play_with_notes(),
            TimeAction::Play | TimeAction::PlayThrough => self.time.mode = Mode::Playing,
            TimeAction::Pause => self.pause(),
            TimeAction::Due => self.pause_if_over(),
            // Manual delivery has nothing to animate, so a step performs one action at once.
            TimeAction::Step if self.is_manual() => {
                self.act();
                self.time.mode = Mode::Paused;
            }
            // Pressing Step during a step's animation finishes that step at once, and starts the next.
            TimeAction::Step if self.time.mode == Mode::Stepping => {
                self.finish_step();
                // `finish_step` has paused playback, but the second step still has to be animated.
                self.time.mode = Mode::Stepping;
            }
            TimeAction::Step if self.is_idle() => self.time.mode = Mode::Paused,
            TimeAction::Step => self.time.mode = Mode::Stepping,
            TimeAction::FinishStep => self.finish_step(),
            TimeAction::StepBack => self.seek_with(|run| {
                ticks::rewind(run);
                let time = run.cursor().time;
                while run.step_back() && run.cluster().is_scripted() && run.cursor().time == time {}
            }),
            TimeAction::Restart => self.restart(),
            TimeAction::SetSpeed(speed) => self.time.speed = speed,
            TimeAction::Seek(time) => {
                self.seek_with(|run| run.seek(time));
                self.mention_branches();
            }
            TimeAction::SeekEvent(index) => self.seek_with(|run| run.seek_event(index)),
            TimeAction::RunTo(time) => {
                let before = length(&self.run());
                let room = room(&self.session.borrow());
                let has_chaos = self.has_chaos(&self.run());
                self.seek_with(|run| {
                    if has_chaos {
                        inject_until(run, time, room);
                    }
                    play_on(run, time, room);
                    match run.next_due() {
                        Some(due) if due > time => run_to(run, time, room),
                        // Do not advance the clock if nothing is pending, or if `play_on` stopped early.
                        _ => run.seek(time),
                    }
                });
                self.stop_chaos_at_violation();
                // Show a notice if either limit stopped the run early.
                self.notify_if_long(before);
                self.is_full();
            }
        }
    }

    /// Says how to open a branch, for as long as the user's first rewind of their own run lasts.
    fn mention_branches(&mut self) {
        let can_branch = {
            let run = &*self.run();
            run.is_touched() && run.branches().len() == 1 && run.cursor().steps < run.end().steps
        };
        let is_first = self
            .sandbox
            .branch_tip
            .is_none_or(|action| action + 1 == self.user_actions);
        if can_branch && is_first && self.explains_play() {
            self.sandbox.branch_tip = Some(self.user_actions);
            self.notify(t!("Change something here, and a new branch begins.").into());
        }
    }

    /// Pauses playback at the run's own time.
    pub(in crate::state) fn pause(&mut self) {
        self.time.mode = Mode::Paused;
        self.sync_clock();
    }

    /// Sets the displayed time to the run's own time.
    pub(in crate::state) fn sync_clock(&mut self) {
        let now = self.run().cluster().now();
        self.time.instant.set(now.0 as f64);
    }

    /// Moves the run to another moment with `seek`, and pauses there.
    pub(in crate::state) fn seek_with(&mut self, seek: impl FnOnce(&mut Run)) {
        seek(self.session.borrow_mut().run_mut());
        self.pause();
    }

    /// Advances the run to the displayed time. Events are executed only while playing, not while a single step is
    /// animated.
    pub(in crate::state) fn catch_up(&mut self) {
        if self.time.mode.is_still() {
            return;
        }
        if self.time.mode == Mode::Rewinding {
            return self.rewind();
        }
        let mut session = self.session.borrow_mut();
        let room = room(&session);
        let run = session.run_mut();
        let time = self.time_to_catch_up_with(run);
        let note = self.notes.next_stop;
        let arrived = |run: &Run| note.is_some_and(|note| run.has_come(note));
        let question = self.question_stop(run);
        let is_at_question = |run: &Run| has_reached(run, question);
        let before = length(run);
        // Execute one event at a time, because any of them may stop playback.
        while self.time.mode == Mode::Playing && self.next_due(run).is_some_and(|due| due <= time) {
            if is_full(run, room) {
                self.time.mode = Mode::Paused;
                break;
            }
            let had_conflict = self.has_conflict(run);
            match self.next_fault(run) {
                Some(at) => inject(run, at),
                None => drop(run.step()),
            }
            let chaos_found_violation = self.has_chaos(run) && violation(run).is_some();
            let is_violated = chaos_found_violation || !had_conflict && self.has_conflict(run);
            if arrived(run) || is_at_question(run) || length(run) > before || is_violated {
                self.time.mode = Mode::Paused;
            }
        }
        // Advance to the displayed time only if an event is still pending. Otherwise the run ends at its last event.
        if self.time.mode != Mode::Paused && self.next_due(run).is_some_and(|due| due > time) {
            run.run_until(time);
            if arrived(run) {
                self.time.mode = Mode::Paused;
            }
        }
        if self.time.mode == Mode::Paused {
            let (arrived, is_at_question) = (arrived(run), is_at_question(run));
            // Release the session, because the calls below borrow it themselves. Each reports one possible reason for
            // the pause.
            drop(session);
            self.notify_if_long(before);
            self.is_full();
            self.stop_chaos_at_violation();
            self.sync_clock();
            if is_at_question {
                self.arrive_at_question();
            } else if arrived && let Some(note) = note {
                self.arrive_at_note(note);
            }
        }
    }

    /// Returns whether the caption below the stage explains each turning point. Elsewhere, notes do that.
    pub fn explains_play(&self) -> bool {
        self.is_sandbox() && self.embed.is_none()
    }

    /// Returns whether two values are chosen in the sandbox, a read is stale, or a program has failed. Playback stops
    /// when that happens, unless it is heading for a note.
    fn has_conflict(&self, run: &Run) -> bool {
        self.explains_play() && self.notes.next_stop.is_none() && Self::has_stopping_violation(run)
    }

    /// Returns the displayed time, or an earlier one at which playback must stop.
    fn time_to_catch_up_with(&self, run: &Run) -> Millis {
        let shown = Millis(self.time.instant.get() as u64);
        let until = run.scenario().until;
        // A single step may go past the scenario's end, because the user asked for it.
        let time = match self.time.mode {
            Mode::Playing if self.stops_at_end(run) => shown.min(until),
            _ => shown,
        };
        // Do not go beyond the next note.
        let timed_note = self.note_ahead(run);
        // Ignore the note if the user's command has made it obsolete, because it will never be reached.
        let timed_note = timed_note.filter(|_| !run.is_changed());
        timed_note.map_or(time, |timed_note| time.min(timed_note.time))
    }

    /// Shows a notice if the run has passed another multiple of `EVENTS_PER_PAUSE` events since its `length` was `before`.
    fn notify_if_long(&mut self, before: usize) {
        if length(&self.run()) > before {
            let count = self.run().recorded().len();
            let text = t!(
                "Paused: this run has {count} events, and each one uses memory. Press Play to continue."
            );
            self.notify(text);
        }
    }

    /// Handles the clock's `Due`: performs the next action in manual delivery, and pauses if nothing is pending or the
    /// scenario has ended.
    fn pause_if_over(&mut self) {
        if self.time.mode != Mode::Playing {
            return;
        }
        if self.is_manual() {
            let question = self.question_stop(&self.run());
            let had_conflict = self.has_conflict(&self.run());
            let continues = self.act() && had_conflict == self.has_conflict(&self.run());
            if has_reached(&self.run(), question) {
                self.arrive_at_question();
            } else if !continues {
                self.pause();
            }
            return;
        }
        // The run of a livelock loops back to the start of its cycle, which would repeat the same way with higher
        // ballots.
        if (self.is_idle() || self.is_at_end())
            && let Some((begin, _)) = self.shown_cycle()
        {
            self.seek_with(|run| run.seek(begin));
            self.time.mode = Mode::Playing;
            return;
        }
        if self.is_idle() {
            match self.notes.next_stop.take() {
                // No event is pending, so time would never reach the note. Jump there.
                Some(note) => self.go_to_note(note),
                None => self.pause(),
            }
        } else if self.is_at_end() {
            self.time.past_end = true;
            self.pause();
            let time = self.run().scenario().until;
            let text = t!("The scenario ends here, at {time} ms. Press Play to continue.");
            self.notify(text);
        }
    }

    /// Returns whether the event that is now due lies after the end of the scenario.
    fn is_at_end(&self) -> bool {
        let run = &*self.run();
        let now = Millis(self.time.instant.get() as u64);
        let due = run.next_due().filter(|&due| due <= now);
        self.stops_at_end(run) && due.is_some_and(|due| due > run.scenario().until)
    }

    /// Returns whether playback pauses at the scenario's `until`. With a workload or chaos there is always more to see,
    /// unless the author of an embedded run has set its end.
    fn stops_at_end(&self, run: &Run) -> bool {
        let is_trimmed = self.embed.is_some() && run.narration().is_some_and(|it| it.end.is_some());
        let is_endless = run.scenario().setup.workload.is_some() || self.has_chaos(run);
        !self.time.past_end && (is_trimmed || !is_endless)
    }

    /// Returns whether no event or fault is pending.
    pub(in crate::state) fn is_idle(&self) -> bool {
        self.next_due(&self.run()).is_none()
    }

    /// Executes the next step at once, and pauses.
    fn finish_step(&mut self) {
        if !self.is_full() {
            let mut session = self.session.borrow_mut();
            let run = session.run_mut();
            run.step();
            // A wave of a text script is one step.
            while run.cluster().is_scripted()
                && run.next_due() == Some(run.cursor().time)
                && run.step()
            {}
            // A user who steps past the scenario's end needs no notice that it has ended.
            self.time.past_end |= run.cursor().time > run.scenario().until;
        }
        self.pause();
    }
}
