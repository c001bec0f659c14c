//! A process as its protocol describes it: a role, named fields and badges.

use std::borrow::Cow;

use crate::base::{Phrase, phrase};

use crate::view::face::parts::Tint;

/// A process. Where there are several texts for one thing, the layout takes the first that fits.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Node {
    /// Its current role, such as `leader`, if roles change during a run.
    pub role: Option<&'static str>,
    /// What it is doing, such as "prepare 1.P".
    pub activity: Vec<Phrase>,
    /// The colors of the ring around its name and of the disc inside that.
    pub emblem: Option<(Tint, Tint)>,
    /// What it holds.
    pub fields: Vec<Field>,
    /// How many answers it has, and how many it needs.
    pub meter: Option<(u16, u16)>,
    /// Conditions that change its look.
    pub badges: Vec<Badge>,
}

impl Node {
    /// Whether it has this badge.
    pub fn has(&self, badge: Badge) -> bool {
        self.badges.contains(&badge)
    }

    /// A line for each field that is not empty, after one that says if the process is down.
    pub fn lines(self, is_up: bool) -> Vec<Phrase> {
        let line =
            |mut field: Field| Some(phrase![field.name.into_owned(), " "].and(field.texts.pop()?));
        let down = (!is_up).then(|| phrase!["down"]);
        down.into_iter()
            .chain(self.fields.into_iter().filter_map(line))
            .collect()
    }
}

/// A named part of a process's state.
#[derive(Clone, Debug, PartialEq)]
pub struct Field {
    /// Its name, such as "promised".
    pub name: Cow<'static, str>,
    /// Its color.
    pub tint: Tint,
    /// Its value. There is no text if the field is empty.
    pub texts: Vec<Phrase>,
    /// The value that the current one has displaced, which is shown struck out.
    pub displaced: Option<String>,
}

impl Field {
    /// Whether its name comes from a user's code.
    pub(crate) fn is_variable(&self) -> bool {
        matches!(self.name, Cow::Owned(_))
    }

    /// A field that holds something in this color, or else is empty.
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
    /// It knows the outcome.
    Learned,
    /// It leads, and wears a crown.
    Crown,
    /// It cannot do what its role needs.
    Stale,
    /// Its first field names a fault, which matters more than its activity.
    Fault,
}

/// A deadline that is drawn as a ring that runs down.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Countdown {
    /// Its CSS class: `timeout`, `lease` or `grant`.
    pub kind: &'static str,
    /// When it expires, in the run's time.
    pub due: f64,
    /// The time that a full ring stands for.
    pub full: f64,
}
