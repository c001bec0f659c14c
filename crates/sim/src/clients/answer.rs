//! What a client is told.

/// What a client was told.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    /// That this number is there now; nothing if there is none.
    Number(Option<i64>),
    /// Only that it is done: the server had not carried it out by then.
    Done,
}
