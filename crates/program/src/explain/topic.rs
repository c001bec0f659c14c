//! The topics of the notes that explain a counterexample.

/// What a generated note is about.
#[derive(Clone, Copy, PartialEq)]
pub enum Topic {
    Opening,
    Fixed,
    /// The first step that an edit or a planted bug changes, with the noun for it.
    Difference(&'static str),
    Spread,
    Late,
    Duplicate,
    Crash,
    Overwrite,
    Reuse,
    Choice,
    Decision,
    Leader,
    Commit,
    Answer,
    Violation,
}

impl Topic {
    pub fn heading(self) -> String {
        let heading = match self {
            Self::Opening => "Counterexample",
            Self::Fixed => "A former counterexample",
            Self::Difference(noun) => return format!("The first effect of the {noun}"),
            Self::Spread => "The difference spreads",
            Self::Late => "A late message",
            Self::Duplicate => "A duplicate",
            Self::Crash => "A crash",
            Self::Overwrite => "A restart changes the disk",
            Self::Reuse => "A number is used again",
            Self::Choice => "The other value is proposed",
            Self::Decision => "A value is learned",
            Self::Leader => "A new leader",
            Self::Commit => "A value is committed",
            Self::Answer => "A client is answered",
            Self::Violation => "The violation",
        };
        heading.into()
    }
}
