//! Maps a trace's own names for steps and fields (`theirs`) to the standard names (`ours`). The user gives the pairs
//! with `paxos conform --map`.

use std::borrow::Cow;

use crate::scenario::fields::one_of;
use crate::scenario::json::{Json, Node};

use super::json_value::{Object, field, node};

/// The standard names of the seven steps of the protocol, followed by three names for lines that are skipped.
pub const STEPS: [&str; 10] = [
    "prepare", "promise", "propose", "accept", "learn", "crash", "restart", "send", "receive",
    "skip",
];
const FIELDS: [&str; 12] = [
    "node",
    "step",
    "ballot",
    "value",
    "vote",
    "votes",
    "slot",
    "key",
    "from",
    "t",
    "vote.ballot",
    "vote.value",
];

/// A field that is read, in the order of [`FIELDS`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Name {
    Node,
    Step,
    Ballot,
    Value,
    Vote,
    Votes,
    Slot,
    Key,
    From,
    Time,
    VoteBallot,
    VoteValue,
}

/// The trace's names for steps and fields, where they differ from the standard ones.
#[derive(Clone, Debug, Default)]
pub struct Vocabulary {
    /// Pairs of a standard step name and the trace's name. A step can have several.
    steps: Vec<(&'static str, String)>,
    /// For each of [`FIELDS`], the trace's name, a path such as `fields.node`, or several of these joined by `+`.
    fields: [Option<String>; FIELDS.len()],
}

impl Vocabulary {
    /// Adds a pair such as `promise=Promised`.
    pub fn add(&mut self, pair: &str) -> Result<(), String> {
        let Some((ours, theirs)) = pair
            .split_once('=')
            .filter(|(_, theirs)| !theirs.is_empty())
        else {
            return Err(format!(
                "is {pair:?}, but must pair a standard name with the trace's name, as in promise=Promised"
            ));
        };
        if let Some(step) = STEPS.into_iter().find(|step| *step == ours) {
            self.steps.push((step, theirs.into()));
        } else if let Some(at) = FIELDS.iter().position(|name| *name == ours) {
            self.fields[at] = Some(theirs.into());
        } else {
            let known: Vec<&str> = STEPS.into_iter().chain(FIELDS).collect();
            return Err(format!(
                "has {ours:?}, but the standard names are {}",
                one_of(known.into_iter())
            ));
        }
        Ok(())
    }

    /// Returns the standard name of the step that the trace calls `theirs`.
    pub fn step(&self, theirs: &str) -> Option<&'static str> {
        let mapped = self
            .steps
            .iter()
            .find(|(_, word)| word.eq_ignore_ascii_case(theirs));
        // A standard name counts only if the user has not given that step another name.
        let unmapped = |step: &&str| {
            step.eq_ignore_ascii_case(theirs) && self.steps.iter().all(|(ours, _)| ours != step)
        };
        mapped
            .map(|(ours, _)| *ours)
            .or_else(|| STEPS.into_iter().find(unmapped))
    }

    /// Returns the trace's words for the steps of the protocol.
    pub fn protocol_steps(&self) -> impl Iterator<Item = &str> {
        let theirs = |step: &&'static str| {
            self.steps
                .iter()
                .find(|(ours, _)| ours == step)
                .map_or(*step, |(_, word)| word)
        };
        STEPS[..7].iter().map(theirs)
    }

    pub fn is_mapped(&self, name: Name) -> bool {
        self.fields[name as usize].is_some()
    }

    /// Returns what the trace calls a field.
    pub fn theirs(&self, name: Name) -> &str {
        self.fields[name as usize]
            .as_deref()
            .unwrap_or(FIELDS[name as usize])
    }

    /// Returns the last part of a field's path.
    pub fn leaf(&self, name: Name) -> &str {
        self.theirs(name).rsplit('.').next().unwrap_or("")
    }

    /// Returns whether a top-level field with this name is one that the parser reads, under its standard or its mapped
    /// name.
    pub fn reads(&self, name: &str) -> bool {
        let begins = |path: &str| {
            path == name
                || path
                    .split('.')
                    .next()
                    .is_some_and(|first| first.eq_ignore_ascii_case(name))
        };
        let mut fields = FIELDS.iter().zip(&self.fields);
        // The first test is a fast path: this runs for every field of every line, and nearly all have the standard
        // spelling.
        fields
            .clone()
            .any(|(ours, theirs)| *ours == name && theirs.is_none())
            || fields.any(|(ours, theirs)| match theirs {
                Some(paths) => paths.split('+').any(begins),
                None => ours.eq_ignore_ascii_case(name),
            })
    }

    /// Returns a field of a line. If the field is mapped to several paths joined by `+`, their values are returned as a
    /// list.
    pub fn get<'o, 'a>(&self, object: &'o Object<'a>, name: Name) -> Option<Cow<'o, Node<'a>>> {
        match &self.fields[name as usize] {
            None => field(object, FIELDS[name as usize]).map(Cow::Borrowed),
            Some(paths) => joined(paths, |path| follow(object, path)),
        }
    }

    /// Returns a field of a reported vote. The vote is already a nested object, so any suffix of the field's path may
    /// match.
    pub fn within<'o, 'a>(&self, vote: &'o Object<'a>, name: Name) -> Option<Cow<'o, Node<'a>>> {
        let by_suffix = |path: &str| {
            let starts = path.match_indices('.').map(|(dot, _)| dot + 1);
            [0].into_iter()
                .chain(starts)
                .find_map(|start| follow(vote, &path[start..]))
        };
        let mapped = self.fields[name as usize]
            .as_ref()
            .and_then(|paths| joined(paths, by_suffix));
        mapped.or_else(|| field(vote, FIELDS[name as usize]).map(Cow::Borrowed))
    }
}

/// Looks up one path, or several that are joined by `+`, whose values then make a list.
fn joined<'o, 'a>(
    paths: &str,
    find: impl Fn(&str) -> Option<&'o Node<'a>>,
) -> Option<Cow<'o, Node<'a>>> {
    if !paths.contains('+') {
        return find(paths).map(Cow::Borrowed);
    }
    let parts = paths.split('+').map(|path| find(path).cloned());
    Some(Cow::Owned(node(Json::List(parts.collect::<Option<_>>()?))))
}

/// Follows a dotted path through nested objects. A field's own name may contain dots too, so the whole path is first
/// tried as one name.
fn follow<'o, 'a>(object: &'o Object<'a>, path: &str) -> Option<&'o Node<'a>> {
    field(object, path).or_else(|| {
        let (first, rest) = path.split_once('.')?;
        match &field(object, first)?.json {
            Json::Object(inner) => follow(inner, rest),
            _ => None,
        }
    })
}
