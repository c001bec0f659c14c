//! The lines in which two versions of a program differ.

use std::ops::Range;

use hashbrown::HashSet;
use similar::DiffTag;
use similar::algorithms::{Capture, Compact, Replace, myers};

/// If the changed parts of two versions average more lines than this, all changes are reported as one, because diffing
/// them would take long.
const MAX_LINES: usize = 600;

/// A range of old lines and the new lines that replace it, counted from 0. Either range may be empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hunk {
    pub old: Range<usize>,
    pub new: Range<usize>,
}

/// Strips a line's indentation and trailing comment. A `//` that could be inside a string is left in place.
pub fn code_of(line: &str) -> &str {
    let is_outside_strings = |code: &str| {
        ['"', '\'', '`']
            .iter()
            .all(|&quote| code.matches(quote).count().is_multiple_of(2))
    };
    let mut before_slashes = line.match_indices("//").map(|(at, _)| &line[..at]);
    before_slashes
        .find(|it| is_outside_strings(it))
        .unwrap_or(line)
        .trim()
}

/// Returns the indices and the texts of the lines that have code.
fn code_lines(source: &str) -> (Vec<usize>, Vec<&str>) {
    let mut is_in_comment = false;
    let lines = source.lines().map(|mut line| {
        if is_in_comment || line.trim_start().starts_with("/*") {
            let rest = line.split_once("*/").map(|it| it.1);
            (is_in_comment, line) = (rest.is_none(), rest.unwrap_or_default());
        }
        code_of(line)
    });
    lines.enumerate().filter(|it| !it.1.is_empty()).unzip()
}

/// Returns where `text` first occurs in `source`, other than in a comment.
pub fn find_code(source: &str, text: &str) -> Option<usize> {
    // A semicolon changes the code only outside a comment.
    let is_code =
        |&at: &usize| code_lines(&format!("{};", &source[..at])) != code_lines(&source[..at]);
    source.match_indices(text).map(|(at, _)| at).find(is_code)
}

/// Returns whether `new` is another program rather than an edit of `old`: most lines of each are not in the other.
pub fn is_rewrite(old: &str, new: &str) -> bool {
    let [old, new] = [old, new].map(|it| HashSet::<_>::from_iter(code_lines(it).1));
    let (shared, most) = (old.intersection(&new).count(), old.len().max(new.len()));
    // In a very short program, any edit changes most lines, so nothing counts as a rewrite.
    most > 8 && 2 * shared < old.len().min(new.len())
}

/// Returns the changes from one version to another, ignoring indentation, blank lines and comments.
pub fn hunks(old: &str, new: &str) -> Vec<Hunk> {
    let [(old_indices, old), (new_indices, new)] = [old, new].map(code_lines);
    // Trim the lines that both versions begin and end with.
    let start = old.iter().zip(&new).take_while(|(a, b)| a == b).count();
    let ends = old[start..].iter().rev().zip(new[start..].iter().rev());
    let end = ends.take_while(|(a, b)| a == b).count();
    let [old, new] = [&old, &new].map(|it| &it[start..it.len() - end]);
    // Maps a range of the trimmed code lines back to source lines. An empty range goes just after the preceding code
    // line.
    let lines = |indices: &[usize], range: Range<usize>| {
        let end = indices[..start + range.end].last().map_or(0, |it| it + 1);
        let first = if range.is_empty() {
            end
        } else {
            indices[start + range.start]
        };
        first..end
    };
    let hunk = |old, new| Hunk {
        old: lines(&old_indices, old),
        new: lines(&new_indices, new),
    };
    if old.len() + new.len() > 2 * MAX_LINES {
        return vec![hunk(0..old.len(), 0..new.len())];
    }
    // `capture_diff_slices` would link every algorithm and its heuristics into the editor.
    let mut changes = Compact::new(Replace::new(Capture::new()), old, new);
    let Ok(()) = myers::diff_deadline_raw(&mut changes, old, 0..old.len(), new, 0..new.len(), None);
    let changes = changes.into_inner().into_inner().into_ops().into_iter();
    changes
        .filter(|it| it.tag() != DiffTag::Equal)
        .map(|it| hunk(it.old_range(), it.new_range()))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_in_a_comment_is_not_code() {
        assert_eq!(find_code("a(); // b()\n/*\n b()\n*/", "b()"), None);
        assert_eq!(find_code("// b()\nb();", "b()"), Some(7));
    }

    #[test]
    fn comments_and_blank_lines_are_not_changes() {
        assert_eq!(
            hunks(
                "a();\nb();",
                "// It's new.\n  a(); // First.\n\n/*\n Second.\n*/ b();"
            ),
            []
        );
    }

    #[test]
    fn a_line_that_is_commented_out_is_deleted() {
        assert_eq!(
            hunks("a();\nb();\nc();", "\na();\n// b();\nc();"),
            [Hunk {
                old: 1..2,
                new: 2..2
            }]
        );
    }

    #[test]
    fn slashes_in_a_string_are_code() {
        assert_eq!(
            hunks("a('//x');", "\na('//y');"),
            [Hunk {
                old: 0..1,
                new: 1..2
            }]
        );
    }
}
