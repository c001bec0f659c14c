//! Suggests replacements for a wrong line. The compiler tries them in order, and shows the first that works.

mod corrections;
mod examples;

use crate::base::t;
use crate::protocol::ProtocolName;
use crate::simulation::Setup;

use super::advice::advised;
use super::statement::declarations;
use super::words::{BAR, BRACKETS, COMMAS, head, map_unquoted};

/// A line to try instead of a wrong one.
pub(super) struct Repair {
    pub line: String,
    pub kind: RepairKind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RepairKind {
    /// Removes punctuation. If that works, this is the cause, of which the error describes only a symptom.
    Punctuation(&'static str),
    /// Says what the typed line probably means.
    Correction,
    /// Only has the same form as the typed line.
    Example,
}

impl Repair {
    /// Adds the line to an error.
    pub fn explain(&self, error: &str) -> String {
        let line = &self.line;
        match self.kind {
            RepairKind::Punctuation(cause) => {
                advised(cause.into(), &t!("This line would work: {line}"))
            }
            RepairKind::Correction => advised(error.into(), &t!("This line would work: {line}")),
            RepairKind::Example => advised(error.into(), &t!("An example that works here: {line}")),
        }
    }
}

/// Returns the line without punctuation that reads as a part of its words.
pub(super) fn punctuation(line: &str) -> Vec<Repair> {
    let (keyword, rest) = head(line);
    let opens = |letter: char| BRACKETS.iter().any(|&(open, _)| letter == open);
    let closes = |letter: char| letter != '>' && BRACKETS.iter().any(|&(_, close)| letter == close);
    let without_brackets = map_unquoted(line, |letter| {
        if closes(letter) && keyword == "partition" {
            return '|';
        }
        if opens(letter) || closes(letter) {
            ' '
        } else {
            letter
        }
    });
    let without_commas = map_unquoted(line, |letter| {
        if COMMAS[1..].contains(&letter) {
            ' '
        } else {
            letter
        }
    });
    // After the names of a declaration, brackets hold a remark rather than more names.
    let has_remark = is_declaration(line) && !rest.starts_with(opens);
    let mut repairs = Vec::new();
    let mut add = |changed: &str, cause| {
        if changed != line {
            repairs.push(Repair {
                line: tidied(changed),
                kind: RepairKind::Punctuation(cause),
            });
        }
    };
    if !has_remark {
        add(
            &without_brackets,
            t!("brackets are read as a part of a name or value, so leave them out here."),
        );
    }
    add(
        &without_commas,
        t!("a value includes any punctuation up to the next space or “,”."),
    );
    repairs
}

/// Removes the spaces and bars that removing punctuation has left over.
fn tidied(line: &str) -> String {
    let line = Vec::from_iter(line.split_whitespace()).join(" ");
    if head(&line).0 != "partition" {
        return line;
    }
    let sides = line.split(BAR).map(|side| side.trim_matches([' ', ',']));
    Vec::from_iter(sides.filter(|side| !side.is_empty())).join(" | ")
}

/// Returns corrections of a line that could not be read, and then examples of its kind.
pub(super) fn rewordings(line: &str, setup: &Setup) -> Vec<Repair> {
    let words = Vec::from_iter(line.split_whitespace());
    let repair = |kind| move |line| Repair { line, kind };
    let corrections = corrections::corrections(&words, is_declaration(line), setup).into_iter();
    let examples = examples::examples(line, setup).into_iter();
    corrections
        .map(repair(RepairKind::Correction))
        .chain(examples.map(repair(RepairKind::Example)))
        .collect()
}

fn is_declaration(line: &str) -> bool {
    let (keyword, _) = head(line);
    declarations(ProtocolName::Paxos)
        .iter()
        .any(|(name, _)| *name == keyword)
}
