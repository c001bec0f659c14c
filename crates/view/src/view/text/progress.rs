//! Words for the progress toward a quorum.

/// Describes the progress toward a quorum, such as "1 vote to go". `reply` is "promise" or "vote". A text like "1 of 2
/// votes" would read as a share of all acceptors.
pub(crate) fn progress((have, need): (u16, u16), reply: &str) -> String {
    let (count, end) = match need.saturating_sub(have) {
        0 => (have, ""),
        missing => (missing, " to go"),
    };
    format!("{count} {reply}{}{end}", if count == 1 { "" } else { "s" })
}

#[cfg(test)]
mod tests {
    #[test]
    fn progress_counts_what_a_quorum_still_needs() {
        let texts = [(0, 2), (1, 2), (2, 2)].map(|count| super::progress(count, "vote"));
        assert_eq!(texts, ["2 votes to go", "1 vote to go", "2 votes"]);
    }
}
