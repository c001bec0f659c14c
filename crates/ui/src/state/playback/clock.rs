//! Converts real time into virtual time. The browser, or a test, supplies the ticks.
//!
//! A *note* is a text attached to a moment of a run. The *pace* is the number of virtual milliseconds that pass per
//! real millisecond, at speed 1.

use crate::view::flights::CROWD;

use crate::state::{Action, Build, Editing, LessonAction, Mode, Page, SideBySide, TimeAction};

/// How long a single step is animated, in real milliseconds.
const STEP_TIME: f64 = 320.0;
/// The time between events when nothing is animated, at speed 1, in real milliseconds.
const JUMP_INTERVAL: f64 = 900.0;
/// With many messages in flight, the events of this many real milliseconds are shown together. Otherwise nearly every
/// frame would have an event, and so a rendering.
const BATCH: f64 = 150.0;

const DUE: Action = Action::Time(TimeAction::Due);
const FINISH_STEP: Action = Action::Time(TimeAction::FinishStep);

/// When the page needs [`Page::tick`] to be called.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clock {
    /// Never.
    Stopped,
    /// At this interval, in real milliseconds.
    Timer(u32),
    /// On every animation frame.
    Frames,
}

impl Page {
    /// Returns the clock that the page needs now.
    pub fn clock(&self) -> Clock {
        // With manual delivery no time passes between events, so there is nothing to animate.
        let jumps =
            || (self.time.reduced_motion)() || self.side_by_side().is_none() && self.is_manual();
        match self.clock_mode() {
            Mode::Paused => Clock::Stopped,
            Mode::Reading => Clock::Timer(self.reading_time().unwrap_or_default()),
            Mode::Stepping if jumps() => Clock::Timer(0),
            Mode::Playing if jumps() => {
                let pause = self.time.reading_pause.get().filter(|pause| pause.is_new);
                let interval = pause.map_or(JUMP_INTERVAL, |pause| pause.duration);
                Clock::Timer((interval / self.time.speed) as u32)
            }
            Mode::Stepping | Mode::Playing | Mode::Rewinding => Clock::Frames,
        }
    }

    /// Returns the displayed virtual time, in milliseconds.
    pub fn shown_instant(&self) -> f64 {
        self.side_by_side()
            .map_or(&self.time.instant, |side_by_side| &side_by_side.instant)
            .get()
    }

    /// Advances the shown time, and returns the action that has become due, if any.
    ///
    /// `frame` is the real milliseconds since the previous frame, or `None` for the tick of a timer.
    pub fn tick(&self, frame: Option<f64>) -> Option<Action> {
        match (self.side_by_side(), frame) {
            _ if self.is_stalled() => None,
            (Some(side_by_side), _) => self.tick_comparison(side_by_side, frame),
            (None, Some(passed)) => self.glide(passed),
            (None, None) => Some(self.jump()),
        }
    }

    /// Advances the clock that two compared runs share: smoothly in a frame, or straight to the next event for a timer.
    fn tick_comparison(&self, side_by_side: &SideBySide, frame: Option<f64>) -> Option<Action> {
        let end = side_by_side.comparison.end.0 as f64;
        let next = side_by_side.next.min(end);
        let glide =
            |passed| side_by_side.instant.get() + passed * side_by_side.pace * self.time.speed;
        side_by_side.instant.set(frame.map_or(next, glide));
        let rate = side_by_side.pace * self.time.speed;
        let [left, right] = side_by_side.pages.each_ref().map(|page| page.batch(rate));
        let stop = side_by_side.pause.unwrap_or(end);
        let due = (next + left.max(right)).min(stop).max(next);
        (frame.is_none() || side_by_side.instant.get() >= due).then_some(DUE)
    }

    /// Returns whether so many messages are in flight that the reader follows no single one.
    pub fn is_crowded(&self) -> bool {
        self.run().cluster().count_under_way() > CROWD
    }

    /// Returns the virtual milliseconds for which an event waits, so that it is shown together with later ones. `rate`
    /// is the virtual milliseconds per real one.
    fn batch(&self, rate: f64) -> f64 {
        if self.is_crowded() { BATCH * rate } else { 0.0 }
    }

    /// Handles the tick of a timer, which ends a wait or moves the displayed time straight to the next event.
    fn jump(&self) -> Action {
        match self.time.mode {
            Mode::Reading => Action::Lesson(LessonAction::FinishReading),
            Mode::Stepping => FINISH_STEP,
            _ => {
                let run = &*self.run();
                if let Some(due) = self.next_due(run).filter(|_| !self.is_manual()) {
                    // A one-click experiment (such as “Crash the leader”) has too many events to show each one, so
                    // advance at least at the experiment's pace.
                    let leap = self.experiment_pace(run).unwrap_or(0.0) * JUMP_INTERVAL;
                    let instant = (due.0 as f64).max(self.time.instant.get() + leap);
                    let note = self.time.next_note_at.get();
                    self.time.instant.set(instant.min(note));
                }
                DUE
            }
        }
    }

    /// Handles an animation frame, `passed` real milliseconds after the previous one.
    fn glide(&self, passed: f64) -> Option<Action> {
        let run = &*self.run();
        let (now, shown) = (run.cluster().now().0 as f64, self.time.instant.get());
        let note = self.time.next_note_at.get();
        match (self.time.mode, self.next_due(run).map(|due| due.0 as f64)) {
            (Mode::Rewinding, _) => {
                let instant = shown + passed * self.time.pace.get();
                self.time.instant.set(instant.max(0.0));
                // The pace is negative while rewinding. Update the run whenever the displayed time goes back past an
                // event, and when it reaches the note that is the target.
                (instant <= now.max(note)).then_some(DUE)
            }
            (Mode::Stepping, None) => Some(FINISH_STEP),
            (Mode::Stepping, Some(due)) => {
                // Cover the time to the next event in `STEP_TIME`, however long that is.
                let instant = shown + (due - now).max(1.0) * passed / STEP_TIME;
                if instant >= due {
                    return Some(FINISH_STEP);
                }
                self.time.instant.set(instant);
                None
            }
            (_, None) => Some(DUE),
            (_, Some(due)) => {
                // Stop exactly at the next caption, or the rest of this frame would count as its reading time.
                let caption = self.time.reading_pause.get().and_then(|pause| pause.until);
                let caption = caption.map_or(f64::INFINITY, |at| (at.0 as f64).max(due));
                let instant = shown + passed * self.time.pace.get() * self.time.speed;
                let instant = instant.min(caption);
                self.time.instant.set(instant);
                let batch = self.batch(self.time.pace.get() * self.time.speed);
                (instant >= (due + batch).min(note).min(caption)).then_some(DUE)
            }
        }
    }
}
