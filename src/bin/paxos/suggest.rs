//! What was probably meant.

/// Longer words are no slip of a finger.
const LONGEST: usize = 60;

/// The word of these that differs from this one in a slip or two, or that alone begins with it.
pub fn meant<'a>(word: &str, known: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let length = word.chars().count();
    // The comparison takes as long as both words together, squared, and nobody has mistyped a whole
    // page.
    if length > LONGEST {
        return None;
    }
    let known: Vec<&str> = known.into_iter().collect();
    let near = known
        .iter()
        .map(|known| (strsim::damerau_levenshtein(word, known), *known));
    // One slip in three letters, or else anything short is near anything.
    let near = near.filter(|(slips, _)| *slips <= length / 3);
    let mut begun = known
        .iter()
        .filter(|known| length >= 3 && known.starts_with(word));
    // The nearest, or else the only one that begins like this: of two nobody knows which was meant.
    match (near.min(), begun.next(), begun.next()) {
        (Some((_, known)), ..) => Some(known),
        (None, Some(only), None) => Some(only),
        _ => None,
    }
}

/// The end of an error: "; did you mean this?", or nothing.
pub fn hint<'a>(word: &str, known: impl IntoIterator<Item = &'a str>) -> String {
    match meant(word, known) {
        Some(known) => format!("; did you mean {known}?"),
        None => String::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const KNOWN: [&str; 5] = ["run", "check", "export", "amnesia", "amnesia-vote"];

    #[test]
    fn a_slip_is_understood_and_another_word_is_not() {
        for (word, known) in [
            ("chekc", "check"),
            ("exprot", "export"),
            ("rnu", "run"),
            ("amnesa", "amnesia"),
            ("amnesia-vot", "amnesia-vote"),
            ("exp", "export"),
        ] {
            assert_eq!(meant(word, KNOWN), Some(known), "{word}");
        }
        for word in ["", "x", "dance", "am", "amne", "pdf", &"run".repeat(1_000)] {
            assert_eq!(meant(word, KNOWN), None, "{word}");
        }
    }
}
