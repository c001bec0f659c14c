//! The exit status of a command.

/// How a command ended. Invalid input, which exits with 2, is reported as an error instead.
pub enum Status {
    AsExpected = 0,
    NotAsExpected = 1,
    Incomplete = 3,
}
