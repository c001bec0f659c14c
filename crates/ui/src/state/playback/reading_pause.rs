//! The limit that the sandbox's caption puts on the pace of playback.

use crate::simulation::Millis;

/// The time that playback leaves for reading a caption. Playback slows down just enough for the caption to last that
/// long.
#[derive(Clone, Copy, Debug)]
pub struct ReadingPause {
    /// The reading time at speed 1, in real milliseconds.
    pub duration: f64,
    /// Whether the caption is about the latest step.
    pub is_new: bool,
    /// The virtual time at which the caption appeared.
    pub from: Millis,
    /// The virtual time at which it will be replaced, if that is soon.
    pub until: Option<Millis>,
}

impl ReadingPause {
    /// Returns the highest pace that leaves enough time.
    pub(in crate::state) fn pace(self) -> f64 {
        self.until.map_or(f64::INFINITY, |until| {
            until.since(self.from).0.max(1) as f64 / self.duration
        })
    }
}
