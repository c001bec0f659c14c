//! Matches the query of the scenario library, whatever its spelling and inflection.

/// Reduces British and American spellings to one: “duelling”, “linearisable” and “behaviour”.
fn normalized(text: &str) -> String {
    let mut letters = Vec::from_iter(text.replace('z', "s").replace("iour", "ior").chars());
    letters.dedup_by(|next, last| next == last && next.is_ascii_alphabetic());
    String::from_iter(letters)
}

/// Returns whether `text` has the stem of each word of `query`. Both must be in lowercase.
pub fn matches_query(text: &str, query: &str) -> bool {
    let text = normalized(text);
    normalized(query).split_whitespace().all(|word| {
        let stem = ["ing", "ed", "es", "s"]
            .into_iter()
            .filter_map(|ending| word.strip_suffix(ending))
            .find(|stem| stem.len() > 3);
        text.contains(stem.unwrap_or(word))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spelling_and_inflection_do_not_matter() {
        let text = "a duel after a crash is linearizable";
        for query in [
            "duelling",
            "dueling",
            "duels crashed",
            "crashes",
            "linearisable",
            "",
        ] {
            assert!(matches_query(text, query), "{query}");
        }
        assert!(!matches_query(text, "duel lease"));
    }
}
