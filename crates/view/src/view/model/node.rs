//! A process as its protocol describes it to the drawing code: a role, named fields, and *badges*, which are conditions
//! that change its look.

use std::borrow::Cow;

use crate::base::{Phrase, phrase, tp};
use crate::view::face::parts::Tint;

/// The description of a process. Each list of phrases holds alternative texts, of which the layout takes the first that
/// fits.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Node {
    /// Its current role, such as `leader`, if roles change during a run.
    pub role: Option<&'static str>,
    /// Its current activity, such as "prepare 1.P".
    pub activity: Vec<Phrase>,
    /// The colors of the circle around its name: those of its outer ring and of the disc inside. For an acceptor they
    /// show the promise and the vote.
    pub emblem: Option<(Tint, Tint)>,
    /// The ballot or term of a server in a ring. If it is set, the last `activity` is the role alone.
    pub term: Option<Field>,
    /// Its state, as named fields.
    pub fields: Vec<Field>,
    /// The number of promises or votes that it has, and the number that it needs.
    pub meter: Option<(u16, u16)>,
    /// Conditions that change its look.
    pub badges: Vec<Badge>,
}

impl Node {
    /// Returns whether it has this badge.
    pub fn has(&self, badge: Badge) -> bool {
        self.badges.contains(&badge)
    }

    /// Returns a line for each field that is not empty, with its name and its shortest text. A line "down" comes first
    /// if the process has crashed.
    pub fn lines(self, is_up: bool) -> Vec<Phrase> {
        let line =
            |mut field: Field| Some(phrase![field.name.into_owned(), " "].and(field.texts.pop()?));
        let down = (!is_up).then(|| tp!("down"));
        down.into_iter()
            .chain(self.fields.into_iter().filter_map(line))
            .collect()
    }
}

/// A named part of a process's state.
#[derive(Clone, Debug, PartialEq)]
pub struct Field {
    /// Its name, such as "promised". A built-in field has a borrowed name, and a variable of a user's program has an
    /// owned one, which is how the two are told apart.
    pub name: Cow<'static, str>,
    /// Its color.
    pub tint: Tint,
    /// Alternative texts for its value, longest first. There are none if the field is empty.
    pub texts: Vec<Phrase>,
    /// The value that the current one has replaced.
    pub displaced: Option<String>,
}

impl Field {
    /// Returns whether the field is a variable of a user's program.
    pub(crate) fn is_variable(&self) -> bool {
        matches!(self.name, Cow::Owned(_))
    }

    /// Creates a field with this color and these texts, or an empty one.
    pub fn new(name: &'static str, content: Option<(Tint, Vec<Phrase>)>) -> Self {
        let (tint, texts) = content.unwrap_or((Tint::Nobody, Vec::new()));
        Self {
            name: name.into(),
            tint,
            texts,
            displaced: None,
        }
    }
}

/// A condition of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Badge {
    /// It has learned the chosen value.
    Learned,
    /// It is the leader.
    Leader,
    /// It still believes that it has its role, but cannot fulfill it, like a leader that cannot reach a quorum.
    Stale,
    /// Its first field names a fault, which matters more than its activity.
    Fault,
}

/// A deadline, drawn as a bar that shrinks as time runs out.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Countdown {
    /// Its CSS class: `timeout`, `lease` or `grant`.
    pub kind: &'static str,
    /// The time at which it expires, in virtual milliseconds.
    pub due: f64,
    /// The duration that a full bar stands for, in virtual milliseconds.
    pub full: f64,
}

impl Countdown {
    /// Returns whether it is a lease or a grant, rather than a timeout.
    pub(crate) fn is_lease(self) -> bool {
        self.kind != "timeout"
    }
}
