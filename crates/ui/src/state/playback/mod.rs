//! Time: playing a run, and what the page shows of it.

pub(super) mod announce;
pub(super) mod clock;
pub(super) mod forecast;
pub mod log_room;
pub(super) mod reading_pause;
pub(super) mod rests;
pub(super) mod time;
