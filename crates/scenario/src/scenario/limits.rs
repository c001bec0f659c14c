//! Limits on the size of scenario files and on the length of runs. They are far above what a person needs, and far
//! below what would freeze the page or exhaust memory.
//!
//! The cost of simulating a run is its *work*, measured in events
//! ([`Cluster::work`](crate::simulation::Cluster::work)). An ordinary event costs 1. A slower operation, such as
//! partitioning a thousand processes, costs proportionally more.

/// The maximum size of a scenario file, in bytes.
pub const FILE: usize = 1_000_000;
/// The maximum size of a saved session, in bytes. It also bounds the length of every list and string in one.
pub const KEPT: usize = 5_000_000;
/// The maximum length of a scenario's id, in characters.
pub const ID: usize = 60;
/// The maximum length of the title of a scenario or of a note (one of its captions), in characters.
pub const TITLE: usize = 120;
/// The maximum length of a summary or of a note's text, in characters.
pub const TEXT: usize = 2_000;
/// The maximum length of a proposed value, in characters.
pub const VALUE: usize = 100_000;
/// The maximum length of a process's name, in characters.
pub const NAME: usize = crate::simulation::NAME_LIMIT;
/// The maximum number of processes.
pub const PROCESSES: usize = crate::simulation::PROCESS_LIMIT;
/// The maximum number of entries in a script.
pub const SCRIPT: usize = 10_000;
/// The maximum number of notes.
pub const NOTES: usize = 1_000;
/// The maximum number of processes and messages that one note refers to.
pub const ABOUT: usize = 20;
/// The maximum work spent on simulating a run in advance, to find the points at which its notes are shown. That much
/// takes about 50 ms in a browser.
pub const STORY_EVENTS: u64 = 50_000;
/// The maximum time or delay in a scenario file, in milliseconds: more than eleven days.
pub const MILLIS: u32 = 1_000_000_000;
/// The maximum time in a share link or saved session, in milliseconds. JavaScript numbers are not exact beyond it.
pub const LATEST: u64 = 1 << 53;
/// The maximum seed: the largest integer that every JSON parser reads exactly.
pub const SEED: u64 = (1 << 53) - 1;
/// The maximum ordinal of a message among those of its kind between two processes.
pub const NTH: u32 = 1_000_000;
/// The default limit on the work of one run. It also bounds memory, since a run usually stores all of its events.
pub const EVENTS: u64 = 1_000_000;
/// The maximum total of in-flight messages, counted votes and waiting commands in a cluster at any one time.
pub const KEPT_STATE: usize = 1_000_000;
/// The maximum number of events that all clusters of the JavaScript module store together.
pub const ALL_EVENTS: usize = 8_000_000;
/// The maximum work of replaying all branches of a share link.
pub const LINK_EVENTS: u64 = 50_000;
/// The maximum work of replaying all runs of a saved session.
pub const KEPT_EVENTS: u64 = 2_000_000;

/// The maximum size of a text script, in bytes.
#[doc(hidden)]
pub const TEXT_FILE: usize = 100_000;

/// The maximum number of lines in a text script, without comments and blank lines. Each can become a note.
#[doc(hidden)]
pub const TEXT_LINES: usize = NOTES;

/// The maximum number of processes in a text script.
#[doc(hidden)]
pub const TEXT_PROCESSES: usize = 30;

/// The maximum number of messages in a text script, and of commands. Its run then stays within [`STORY_EVENTS`].
#[doc(hidden)]
pub const TEXT_MESSAGES: usize = 6_000;
/// The maximum length of a language tag.
pub(crate) const LANGUAGE: usize = 35;
