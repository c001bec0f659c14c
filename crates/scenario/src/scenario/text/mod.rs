//! *Text scripts*: runs of Paxos and Multi-Paxos that are written one phase per line.
//!
//! ```text
//! acceptors A B C
//! P proposes x
//! P prepare -> A B
//! P accept -> A B
//! expect chosen x
//! ```
//!
//! A script compiles to an ordinary scenario, whose network holds every message until a command releases it. Each
//! line becomes one wave of releases and one note.
//!
//! `lines`, `words`, `names` and `syntax` read the text, and `script` derives its cluster. A `rehearsal` then tries
//! each action on the real protocol, which it knows only through `dialect`. `writer` goes the other way, and uses a
//! rehearsal to check each line that it writes. `warnings` and `repair` only add to what the author is told.

mod advice;
mod caption;
mod compile;
mod dialect;
mod expectation;
mod label;
mod lines;
mod names;
mod range;
mod rehearsal;
mod repair;
mod script;
mod statement;
mod syntax;
mod warnings;
mod words;
mod writer;

use crate::base::{i18n::translate, mark};

pub use caption::describe;
pub use compile::{Compiled, EMPTY_NOTE, recaption};
pub(crate) use lines::is_note_in;
pub use lines::{LineError, check_size, is_wrapper};
pub use script::warnings_in;
pub use statement::SERVER;
pub(crate) use syntax::view_in;
pub use syntax::{is_script, language_in};
pub(crate) use writer::Transcript;

/// The script that a new author starts from: the second case in Ongaro and Ousterhout’s Paxos lecture.
pub const EXAMPLE: &str = include_str!("example.paxos");

/// Returns [`EXAMPLE`] with its title and its note in the reader's language.
#[doc(hidden)]
pub fn example() -> String {
    let texts = [
        mark!("Not chosen, but seen"),
        mark!("Only S3 has voted, so nothing is chosen yet."),
    ];
    texts
        .into_iter()
        .fold(EXAMPLE.into(), |script: String, text| {
            script.replace(text, translate(text))
        })
}
