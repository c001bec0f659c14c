//! A scenario's notes: captions that explain its run, each shown at a given time or kind of event.

use std::sync::Arc;

use crate::protocol::Milestone;
use crate::protocol::single::Kind;
use crate::simulation::{Fact, Millis};

/// A caption that is shown at some point of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// The time or event at which the note is shown.
    pub when: When,
    /// A heading, which may be empty.
    pub title: String,
    /// The body of the note.
    pub text: String,
    /// The processes and messages to highlight. If one of them does not exist, the note is not shown
    /// ([`Scenario::story`](super::Scenario::story)).
    pub about: Vec<Subject>,
}

/// A process or message that a note refers to. Processes are given by name, and are not checked to exist until the
/// scenario is run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    /// The process with this name.
    Process(Arc<str>),
    /// The nth message of a kind between two processes, as a script selects it.
    Message {
        /// The kind of message.
        kind: Kind,
        /// The sender's name.
        from: Arc<str>,
        /// The receiver's name.
        to: Arc<str>,
        /// The message's ordinal, from 1.
        nth: u32,
    },
}

/// The point of a run at which a note is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum When {
    /// At this time.
    At(Millis),
    /// At the first event of this kind.
    On(Occasion),
}

/// A kind of event that can trigger a note.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Occasion {
    /// A value is chosen.
    Chosen,
    /// A proposer adopts the value of a reported vote.
    Adopted,
    /// A learner learns the chosen value.
    Learned,
    /// An invariant is violated.
    Violation,
}

impl Occasion {
    /// Every occasion, with its name in scenario files.
    pub const NAMES: [(&'static str, Occasion); 4] = [
        ("chosen", Occasion::Chosen),
        ("adopted", Occasion::Adopted),
        ("learned", Occasion::Learned),
        ("violation", Occasion::Violation),
    ];

    /// Returns the occasion's name in scenario files.
    pub fn name(self) -> &'static str {
        let found = Self::NAMES.iter().find(|(_, occasion)| *occasion == self);
        found.map_or("", |(name, _)| name)
    }

    /// Returns whether an event is of this kind.
    pub fn is(self, fact: &Fact) -> bool {
        let milestone = match fact {
            Fact::Step { step, .. } => step.milestone(),
            _ => None,
        };
        match self {
            Occasion::Chosen => matches!(fact, Fact::Chosen { .. }),
            Occasion::Adopted => milestone == Some(Milestone::Adopted),
            Occasion::Learned => milestone == Some(Milestone::Learned),
            Occasion::Violation => matches!(fact, Fact::Violated { .. }),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::built_in;

    #[test]
    fn each_occasion_matches_its_events() {
        let mut moments = Vec::new();
        let play = built_in("late-proposer").unwrap().play(|_, events| {
            for event in events {
                for (name, occasion) in Occasion::NAMES {
                    if occasion.is(&event.fact) && !moments.contains(&name) {
                        moments.push(name);
                    }
                }
            }
        });
        play.unwrap();
        assert_eq!(moments, ["chosen", "learned", "adopted"]);
    }
}
