//! Recognizes traces of CASPaxos, a register that changes its value on purpose. Line by line, it looks like a Paxos
//! proposer that ignores reported votes, so the heuristic looks at the values.

use crate::base::Value;

use super::index::Index;
use crate::conform::reading::tables::NONE;

/// A proposal with the value `new`, where Paxos requires it to adopt `old`. `entry` is the index of its step in the
/// trace.
#[derive(Clone, Copy, Debug)]
pub struct Overwrite {
    pub entry: u32,
    pub old: Value,
    pub new: Value,
}

/// Returns whether the trace shows at least two of three signs of a register: its lines have a `key` field, the new
/// value looks derived from the old one, and three different values are chosen.
pub fn is_register(index: &Index, Overwrite { entry, old, new }: Overwrite) -> bool {
    let trace = index.trace;
    let entry = trace.entry(entry);
    let has_key = trace.instances[trace.participant(entry).instance as usize].key != NONE;
    let (old, new) = (trace.value(old), trace.value(new));
    // The new value looks derived if it is a larger number, replaces `null`, is an object or a list, or extends the old
    // text.
    let is_successor = match (old.parse::<i128>(), new.parse::<i128>()) {
        (Ok(old), Ok(new)) => new > old,
        _ => {
            old == "null"
                || new.starts_with(['{', '['])
                || new.starts_with(old.trim_end_matches('"'))
        }
    };
    // The distinct chosen values. The rows are sorted by value, which is column 1.
    let mut last = NONE;
    let values = index
        .choices
        .with(&[trace.decision_of(entry)])
        .filter(|row| std::mem::replace(&mut last, row[1]) != row[1]);
    let signs = [has_key, is_successor, values.count() >= 3];
    trace.may_be_register() && signs.into_iter().filter(|&sign| sign).count() >= 2
}
