//! The exit status of a command.

/// How a command ended. Invalid input, which exits with 2, is reported as an error instead.
pub enum Status {
    AsExpected = 0,
    NotAsExpected = 1,
    Incomplete = 3,
}

impl Status {
    /// Returns the status for a check's verdict. A vacuous check, which could not have failed, is inconclusive.
    pub fn of_verdict(verdict: &str, is_vacuous: bool) -> Self {
        match verdict {
            _ if is_vacuous => Self::Incomplete,
            "holds" | "reachable" => Self::AsExpected,
            "violated" | "unreachable" => Self::NotAsExpected,
            _ => Self::Incomplete,
        }
    }
}
