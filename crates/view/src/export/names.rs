//! Makes file names and user text safe for other tools.

use litemap::LiteMap;

use crate::scenario::Played;
use crate::simulation::shorten;

/// Returns a file name without extension for an id, using only characters and names that are valid on any system.
pub fn stem(id: &str) -> String {
    let safe = |c: char| match c {
        'a'..='z' | 'A'..='Z' | '0'..='9' | '_' | '-' => c,
        _ => '-',
    };
    let stem: String = id.chars().map(safe).collect();
    match stem.trim_matches('-') {
        "" => "paxos".to_owned(),
        stem if is_device(stem) => format!("paxos-{stem}"),
        stem => stem.to_owned(),
    }
}

/// Returns a file name without extension for a run. A run that an author has captioned is named after its title,
/// because such runs often share an id.
pub fn stem_of(played: &Played) -> String {
    let words = played.title().split(|c: char| !c.is_ascii_alphanumeric());
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).take(8).collect();
    match played.narration().is_some() && !words.is_empty() {
        true => stem(&words.join("-").to_ascii_lowercase()),
        false => stem(&played.scenario().id),
    }
}

/// Returns whether Windows reserves this name for a device, whatever extension follows it.
fn is_device(stem: &str) -> bool {
    let stem = stem.to_ascii_lowercase();
    let numbered = |kind| {
        let number = stem.strip_prefix(kind);
        number.is_some_and(|number| number.len() == 1 && number.as_bytes()[0].is_ascii_digit())
    };
    matches!(&*stem, "con" | "prn" | "aux" | "nul") || numbered("com") || numbered("lpt")
}

/// Appends these strings to a text. This function is never inlined, because the WebAssembly build for JavaScript is
/// optimized for speed and would contain hundreds of copies.
#[inline(never)]
pub fn put(text: &mut String, more: &[&str]) {
    more.iter().for_each(|more| text.push_str(more));
}

/// Replaces control characters and line breaks with spaces, and the characters that XML forbids with U+FFFD.
pub fn one_line(text: &str) -> String {
    let one = |c: char| match c {
        '\u{2028}' | '\u{2029}' => ' ',
        '\u{fffe}' | '\u{ffff}' => char::REPLACEMENT_CHARACTER,
        _ if c.is_control() => ' ',
        _ => c,
    };
    text.chars().map(one).collect()
}

/// Escapes the characters of a user's text that are invisible or change the writing direction. Descriptions of events
/// do not need this, because they are already escaped.
pub fn visible(text: &str) -> String {
    shorten(text, usize::MAX)
}

/// Makes names unique by appending a number to repeated ones. The order is unchanged.
pub fn unique(names: impl Iterator<Item = String>) -> Vec<String> {
    let mut taken = LiteMap::new_vec();
    let mut unique = |name: String| {
        // Distinct names can become equal when the characters that a format forbids are replaced.
        let numbered = (2..).map(|number| format!("{name}_{number}"));
        let mut free = std::iter::once(name.clone()).chain(numbered);
        let free = free
            .find(|name| !taken.contains_key(name))
            .unwrap_or_default();
        taken.insert(free.clone(), ());
        free
    };
    names.map(&mut unique).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_has_a_name_that_is_safe_everywhere() {
        assert_eq!(stem("late-proposer"), "late-proposer");
        assert_eq!(stem("../etc/passwd"), "etc-passwd");
        assert_eq!(stem("żółw"), "w");
        assert_eq!(stem("…"), "paxos");
        assert_eq!(stem(""), "paxos");
        assert_eq!(
            ["CON", "com1", "Lpt9"].map(stem),
            ["paxos-CON", "paxos-com1", "paxos-Lpt9"]
        );
        assert_eq!(
            ["console", "com", "com10"].map(stem),
            ["console", "com", "com10"]
        );
    }

    #[test]
    fn repeated_names_get_numbers() {
        let names = ["A", "A", "A_2", "B"].map(String::from).into_iter();
        assert_eq!(unique(names), ["A", "A_2", "A_2_2", "B"]);
    }

    #[test]
    fn one_line_replaces_line_breaks_and_control_characters() {
        assert_eq!(one_line("a\nb\u{2028}c\u{ffff}\0"), "a b c\u{fffd} ");
    }

    #[test]
    fn invisible_characters_are_escaped() {
        assert_eq!(visible("A\u{202e}evil"), "A\\u{202e}evil");
        let family = "👩\u{200d}🚀";
        assert_eq!(visible(family), family);
    }
}
