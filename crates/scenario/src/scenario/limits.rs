//! What may not be exceeded: by a scenario file, and by what is played. All of it is far above what
//! a person needs, and far below what would keep a reader waiting or use up the memory.
//!
//! What playing costs is counted in events ([`Cluster::work`](crate::simulation::Cluster::work)): each
//! event is one, and what takes longer, such as a partition of a thousand processes, is as many as
//! take that long.

/// Bytes of the whole file.
pub const FILE: usize = 1_000_000;
/// Bytes of a session that is kept, which bounds all that is in it.
pub const KEPT: usize = 5_000_000;
/// Characters of an id.
pub const ID: usize = 60;
/// Characters of a title, of the scenario or of a note.
pub const TITLE: usize = 120;
/// Characters of a summary, or of the text of a note.
pub const TEXT: usize = 2_000;
/// Characters of a value, typed or from a file.
pub const VALUE: usize = 100_000;
/// Characters of the name of a process.
pub const NAME: usize = crate::simulation::NAME_LIMIT;
/// Processes.
pub const PROCESSES: usize = crate::simulation::PROCESS_LIMIT;
/// Entries of the script.
pub const SCRIPT: usize = 10_000;
/// Notes.
pub const NOTES: usize = 1_000;
/// Things that one note speaks of.
pub const ABOUT: usize = 20;
/// How far a run is played to find the moments of its notes, in events: about 50 ms in a browser.
pub const STORY_EVENTS: u64 = 50_000;
/// Any time or delay, in milliseconds: more than eleven days.
pub const MILLIS: u32 = 1_000_000_000;
/// No time of a session is later, in milliseconds: no clock of a browser can show more.
pub const LATEST: u64 = 1 << 53;
/// The highest seed: the last whole number that every reader of JSON takes as it is.
pub const SEED: u64 = (1 << 53) - 1;
/// The highest number of a message among those of its kind between two processes.
pub const NTH: u32 = 1_000_000;
/// What one run costs at most, in events, unless somebody asks for more: all of them are kept, but
/// for those that the command line only prints.
pub const EVENTS: u64 = 1_000_000;
/// Messages under way, votes that learners know of and commands that wait, at any time of a run.
pub const KEPT_STATE: usize = 1_000_000;
/// Events that all clusters of a page keep together, if JavaScript drives them.
pub const ALL_EVENTS: usize = 8_000_000;
/// What all branches of a link cost together when they are played again, in events.
pub const LINK_EVENTS: u64 = 50_000;
/// What all runs of a kept session cost together when they are played again, in events.
pub const KEPT_EVENTS: u64 = 2_000_000;
