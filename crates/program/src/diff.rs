//! The lines in which two versions of a program differ.

use std::ops::Range;

use similar::{Algorithm, DiffTag, capture_diff_slices};

/// Comparing more differing lines than this would take long, so they count as one change.
const LINES: usize = 600;

/// Lines of the old version that lines of the new one replace, counted from 0. Either may be empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hunk {
    pub old: Range<usize>,
    pub new: Range<usize>,
}

/// The changes from one version to another, apart from indentation.
pub fn hunks(old: &str, new: &str) -> Vec<Hunk> {
    let [old, new] = [old, new].map(|it| Vec::from_iter(it.trim_end().lines().map(str::trim)));
    let start = old.iter().zip(&new).take_while(|(a, b)| a == b).count();
    let ends = old[start..].iter().rev().zip(new[start..].iter().rev());
    let end = ends.take_while(|(a, b)| a == b).count();
    let [old, new] = [&old, &new].map(|it| &it[start..it.len() - end]);
    let hunk = |old: Range<usize>, new: Range<usize>| Hunk {
        old: start + old.start..start + old.end,
        new: start + new.start..start + new.end,
    };
    if old.len() + new.len() > 2 * LINES {
        return vec![hunk(0..old.len(), 0..new.len())];
    }
    let changes = capture_diff_slices(Algorithm::Myers, old, new).into_iter();
    changes
        .filter(|it| it.tag() != DiffTag::Equal)
        .map(|it| hunk(it.old_range(), it.new_range()))
        .collect()
}
