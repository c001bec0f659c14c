//! The headings of the notes (playback captions) that are generated for a counterexample. They also distinguish
//! generated notes from those that a scenario's author wrote.

use paxos_scenario::scenario::EventNote;

pub const OPENING: &str = "Counterexample";
pub const FIXED: &str = "A former counterexample";
pub const DIFFERENCE: &str = "The edit first matters here";
pub const SPREAD: &str = "The difference spreads";
pub const LATE: &str = "A late message";
pub const DUPLICATE: &str = "A duplicate";
pub const CRASH: &str = "A crash";
pub const REUSE: &str = "A number is used again";
pub const CHOICE: &str = "The other value is proposed";
pub const DECISION: &str = "A value is learned";
pub const LEADER: &str = "A new leader";
pub const COMMIT: &str = "A value is committed";
pub const ANSWER: &str = "A client is answered";
/// The heading of the note that marks where the failing retries start in a violation of progress. The web page adds
/// this note, and `explain`, which rewrites the other generated notes, leaves it in place.
pub const RETRIES: &str = "The retries start";
/// The heading that the web page uses instead of [`RETRIES`] if a client's command needs more than one round trip,
/// which the option `steadyState` forbids. `explain` leaves this note in place too.
pub const SLOW: &str = "Too many round trips";
pub const VIOLATION: &str = "The violation";
const HEADINGS: [&str; 16] = [
    OPENING, FIXED, DIFFERENCE, SPREAD, LATE, DUPLICATE, CRASH, REUSE, CHOICE, DECISION, LEADER,
    COMMIT, ANSWER, RETRIES, SLOW, VIOLATION,
];

/// Returns whether a note was generated, rather than written by an author.
pub fn is_generated(note: &EventNote) -> bool {
    HEADINGS.contains(&&*note.title)
}
