//! Parses and formats quorums as text.
//!
//! `A,B|C,D` means either of two sets. `2 of A,B,C + 2 of D,E,F` means any two acceptors from each group.

use crate::base::{ProcessId, ProcessSet, t};

use super::custom_quorums::SET_LIMIT;

/// Looks up an acceptor by name.
type Find<'a> = &'a dyn Fn(&str) -> Option<ProcessId>;

fn quoted(text: &str) -> String {
    format!("{text:?}")
}

/// Parses the quorums of one phase, such as `A,B|C,D` or `2 of A,B,C + 2 of D,E,F`. `find` looks up an acceptor by
/// name.
///
/// # Errors
/// Returns a message that says what is wrong with the text.
pub fn read_quorums(text: &str, find: Find) -> Result<Vec<ProcessSet>, String> {
    let mut sets = Vec::new();
    // Also accept set notation, such as `{A, B} or {C, D}`.
    let plain = text.replace(['{', '}'], "").replace(" or ", "|");
    let text = if text.starts_with('{') { &plain } else { text };
    for alternative in text.split('|') {
        let mut some = vec![ProcessSet::new()];
        for part in alternative.split('+') {
            let parts = parse_group(part.trim(), find)?;
            // Combine each set so far with each set of this group. Stop at one set more than the limit, which is enough
            // to report the error.
            let both = some.iter().flat_map(|one| {
                parts
                    .iter()
                    .map(|other| one.iter().chain(other.iter()).collect())
            });
            some = both.take(SET_LIMIT + 1).collect();
        }
        sets.extend(some);
        if sets.len() > SET_LIMIT {
            return Err(t!(
                "{text} gives more than {limit} sets",
                text = quoted(text),
                limit = SET_LIMIT
            ));
        }
    }
    Ok(sets)
}

/// Parses one group. `2 of A,B,C` gives all subsets of that size, and `A,B,C` gives the whole set.
fn parse_group(part: &str, find: Find) -> Result<Vec<ProcessSet>, String> {
    let (size, names) = match part.split_once(" of ") {
        Some((size, names)) if size.trim().parse::<usize>().is_ok() => {
            (size.trim().parse().ok(), names)
        }
        _ => (None, part),
    };
    let mut members = Vec::new();
    for name in names.split(',').map(str::trim) {
        let Some(id) = find(name) else {
            return Err(match name.is_empty() {
                true => t!("{text} has an empty name", text = quoted(part)),
                false => t!("{name} is not an acceptor", name = quoted(name)),
            });
        };
        if members.contains(&id) {
            return Err(t!(
                "{name} is named twice in {text}",
                name = quoted(name),
                text = quoted(part)
            ));
        }
        members.push(id);
    }
    let size = size.unwrap_or(members.len());
    if size == 0 || size > members.len() {
        let (text, all) = (quoted(part), members.len());
        return Err(t!("{text} asks for {size} of {all} acceptors"));
    }
    Ok(subsets(&members, size))
}

/// Returns the subsets of `members` that have this size, but at most `SET_LIMIT + 1` of them.
fn subsets(members: &[ProcessId], size: usize) -> Vec<ProcessSet> {
    let mut sets = vec![Vec::new()];
    for place in 0..size {
        let longer = sets.iter().flat_map(|set: &Vec<usize>| {
            let next = set.last().map_or(0, |last| last + 1);
            // Stop early enough to leave members for the remaining positions.
            (next..=members.len() + place - size).map(move |member| {
                let mut set = set.clone();
                set.push(member);
                set
            })
        });
        sets = longer.take(SET_LIMIT + 1).collect();
    }
    let sets = sets.into_iter();
    sets.map(|set| set.into_iter().map(|member| members[member]).collect())
        .collect()
}

/// Parses a shorthand that defines the quorums of both phases.
///
/// - `grid: A,B|C,D` lists rows. Phase 1 needs a whole row, and phase 2 needs one acceptor from each row.
/// - `2 of each: A,B,C|D,E,F` lists groups, such as data centers. Both phases need two acceptors from each group.
///
/// # Errors
/// Returns a message that says what is wrong with the text.
pub fn read_shape(text: &str, find: Find) -> Result<[Vec<ProcessSet>; 2], String> {
    let (name, groups) = text.split_once(':').unwrap_or((text, ""));
    let each = |size: &str| {
        let groups = groups
            .split('|')
            .map(|group| format!("{size} of {}", group.trim()));
        groups.collect::<Vec<_>>().join(" + ")
    };
    let words: Vec<&str> = name.split_whitespace().collect();
    match words.as_slice() {
        // A set with one acceptor from each row intersects every row.
        ["grid"] => Ok([read_quorums(groups, find)?, read_quorums(&each("1"), find)?]),
        [size, "of", "each"] => {
            let sets = read_quorums(&each(size), find)?;
            Ok([sets.clone(), sets])
        }
        _ => Err(t!(
            "{text} is not a quorum shape; try “grid: A,B|C,D” or “2 of each: A,B,C|D,E,F”",
            text = quoted(text)
        )),
    }
}

/// Formats quorums as text that [`read_quorums`] can parse. It uses the `2 of A, B, C` form if that applies and is not
/// longer.
pub fn write_quorums(sets: &[ProcessSet], name: &dyn Fn(ProcessId) -> String) -> String {
    let names = |members: &[ProcessId]| {
        let names: Vec<String> = members.iter().map(|id| name(*id)).collect();
        names.join(", ")
    };
    let listed = || {
        let sets = sets
            .iter()
            .map(|set| names(&set.iter().collect::<Vec<_>>()));
        sets.collect::<Vec<_>>().join(" | ")
    };
    if let Some(groups) = groups(sets) {
        let parts = groups
            .iter()
            .map(|(size, members)| match *size == members.len() {
                true => names(members),
                false => format!("{size} of {}", names(members)),
            });
        let grouped = parts.collect::<Vec<_>>().join(" + ");
        // With only a few sets, listing them can be shorter.
        let sets = listed();
        return if sets.len() < grouped.len() {
            sets
        } else {
            grouped
        };
    }
    listed()
}

/// Returns `(size, members)` for each group, if the sets are exactly the ways to pick `size` members from every group.
/// Two acceptors are in the same group if swapping them leaves the sets unchanged.
fn groups(sets: &[ProcessSet]) -> Option<Vec<(usize, Vec<ProcessId>)>> {
    let all: ProcessSet = sets.iter().flat_map(ProcessSet::iter).collect();
    let alike = |one: ProcessId, other: ProcessId| {
        sets.iter().all(|set| {
            let traded = set.iter().map(|id| match id {
                id if id == one => other,
                id if id == other => one,
                id => id,
            });
            sets.contains(&traded.collect())
        })
    };
    let mut groups: Vec<Vec<ProcessId>> = Vec::new();
    for id in all.iter() {
        match groups.iter_mut().find(|group| alike(group[0], id)) {
            Some(group) => group.push(id),
            None => groups.push(vec![id]),
        }
    }
    let first = sets.first()?;
    let groups = groups.into_iter().map(|group| {
        let size = group.iter().filter(|&&id| first.contains(id)).count();
        (size, group)
    });
    let groups: Vec<_> = groups.collect();
    let ways = |(size, group): &(usize, Vec<ProcessId>)| subsets(group, *size).len();
    // Check that the groups account for all of the sets.
    let fits = groups.iter().all(|(size, _)| *size > 0)
        && groups.iter().map(ways).product::<usize>() == sets.len();
    fits.then_some(groups)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn find(name: &str) -> Option<ProcessId> {
        let place = "ABCDEF".find(name).filter(|_| name.len() == 1)?;
        Some(ProcessId(place as u16))
    }

    fn name(id: ProcessId) -> String {
        "ABCDEF"[usize::from(id.0)..][..1].to_owned()
    }

    fn round_trip(text: &str) -> (usize, String) {
        let sets = read_quorums(text, &find).unwrap();
        (sets.len(), write_quorums(&sets, &name))
    }

    #[test]
    fn quorums_round_trip_through_their_shortest_text() {
        for (text, count, written) in [
            ("A,B|C,D", 2, "A, B | C, D"),
            ("A , B", 1, "A, B"),
            ("2 of A,B,C", 3, "2 of A, B, C"),
            ("A,B | B,C | A,C", 3, "2 of A, B, C"),
            ("2 of A,B,C + 2 of D,E,F", 9, "2 of A, B, C + 2 of D, E, F"),
            ("1 of A,B + 1 of C,D", 4, "1 of A, B + 1 of C, D"),
            ("A,B | C", 2, "A, B | C"),
        ] {
            assert_eq!(round_trip(text), (count, written.into()), "{text}");
            assert_eq!(round_trip(written), (count, written.into()), "{text}");
        }
    }

    #[test]
    fn shapes_define_both_phases() {
        let shape = |text: &str| {
            let both = read_shape(text, &find).unwrap();
            both.map(|sets| write_quorums(&sets, &name))
        };
        assert_eq!(
            shape("grid: A,B|C,D"),
            ["A, B | C, D", "1 of A, B + 1 of C, D"]
        );
        assert_eq!(
            shape("2 of each: A,B,C|D,E,F"),
            ["2 of A, B, C + 2 of D, E, F"; 2]
        );
    }

    #[test]
    fn parse_errors_name_the_problem() {
        let wrong = |text: &str| read_quorums(text, &find).unwrap_err();
        assert_eq!(wrong("A,Z"), "\"Z\" is not an acceptor");
        assert_eq!(wrong("A,|B"), "\"A,\" has an empty name");
        assert_eq!(wrong("A,A"), "\"A\" is named twice in \"A,A\"");
        assert_eq!(wrong("4 of A,B"), "\"4 of A,B\" asks for 4 of 2 acceptors");
        assert!(
            read_shape("star: A,B", &find)
                .unwrap_err()
                .contains("is not a quorum shape")
        );
    }
}
