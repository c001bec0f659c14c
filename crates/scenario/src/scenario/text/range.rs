//! Expands ranges of names, such as `A1-A5`, `S1..S5` and `A to E`.

use crate::base::t;
use crate::scenario::limits;

use super::words::Checked;

/// The signs that can stand between the ends of a range. Longer ones come first.
pub(super) const RANGE_SIGNS: [&str; 10] = ["...", "..", "……", "…", "-", "–", "—", "~", "～", "〜"];
/// The words that can stand between the ends of a range, and are names elsewhere.
pub(super) const RANGE_WORDS: [&str; 4] = ["到", "至", "to", "through"];

pub(super) fn check_process_count(count: usize) -> Checked<()> {
    if count > limits::TEXT_PROCESSES {
        return Err(t!(
            "a script can have at most {limit} processes.",
            limit = limits::TEXT_PROCESSES
        ));
    }
    Ok(())
}

/// Expands a word such as `A1-A5`. The short form `A1-5` is also a common name, so it counts only if `is_alone`.
pub(super) fn range_in(word: &str, is_alone: bool) -> Option<Checked<Vec<String>>> {
    if word.len() > 8 * limits::NAME {
        return None;
    }
    let unspaced = RANGE_WORDS.iter().filter(|mark| !mark.is_ascii());
    RANGE_SIGNS.iter().chain(unspaced).find_map(|&mark| {
        word.match_indices(mark).find_map(|(at, _)| {
            let (first, last) = (&word[..at], &word[at + mark.len()..]);
            range(first, last, is_alone || mark != "-")
        })
    })
}

/// Lists the names from `first` up to `last`, if the two differ only in a final number or letter. With `may_be_short`,
/// `last` may be just the number.
pub(super) fn range(first: &str, last: &str, may_be_short: bool) -> Option<Checked<Vec<String>>> {
    let [(stem, from), (last_stem, to)] = [first, last].map(counter);
    let is_short = may_be_short && last_stem.is_empty() && !stem.is_empty();
    let (start, end, width) = match (from.parse::<u32>(), to.parse::<u32>()) {
        (Ok(start), Ok(end)) if stem.eq_ignore_ascii_case(last_stem) || is_short => {
            (start, end, Some(from.len()))
        }
        // Letters and subscripts.
        (Err(_), Err(_)) if stem == last_stem => {
            let [start, end] = [from.parse::<char>().ok()?, to.parse().ok()?];
            if start.is_uppercase() != end.is_uppercase() {
                return None;
            }
            (start.into(), end.into(), None)
        }
        _ => return None,
    };
    let count = check_process_count((end.checked_sub(start)? as usize).saturating_add(1));
    // `host1-8080` is a name.
    if start == end || is_short && count.is_err() {
        return None;
    }
    let name = |place: u32| match width {
        Some(width) => Some(format!("{stem}{place:0width$}")),
        None => Some(format!("{stem}{}", char::from_u32(place)?)),
    };
    Some(count.map(|()| (start..=end).filter_map(name).collect()))
}

/// Splits a name before its final number, or before a final letter that stands out from the rest, as in `NodeA`.
fn counter(name: &str) -> (&str, &str) {
    let stem = name.trim_end_matches(|letter: char| letter.is_ascii_digit());
    let stem = match name.char_indices().next_back() {
        Some((at, '₀'..='₉')) => &name[..at],
        Some((at, last)) if last.is_uppercase() && !name[..at].ends_with(char::is_uppercase) => {
            &name[..at]
        }
        Some((at, last)) if last.is_lowercase() && !name[..at].ends_with(char::is_alphanumeric) => {
            &name[..at]
        }
        _ => stem,
    };
    name.split_at(stem.len())
}
