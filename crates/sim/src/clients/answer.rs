//! The reply that a client receives for a command.

/// The content of a reply to a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The value of the key after the command, or `None` if the key is not set.
    Number(Option<i64>),
    /// An acknowledgment without a result, because the server had not executed the command when it replied.
    Done,
}
