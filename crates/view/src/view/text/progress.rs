//! Words for the progress toward a quorum.

use crate::base::t;

/// Describes the progress toward a quorum, such as "1 vote to go". `reply` is "promise" or "vote", in English. A
/// text like "1 of 2 votes" would read as a share of all acceptors.
pub(crate) fn progress((have, need): (u16, u16), reply: &str) -> String {
    match (reply == "promise", need.saturating_sub(have)) {
        (true, 0) => t!("{count} promise" | "{count} promises", count = have),
        (false, 0) => t!("{count} vote" | "{count} votes", count = have),
        (true, count) => t!("{count} promise to go" | "{count} promises to go"),
        (false, count) => t!("{count} vote to go" | "{count} votes to go"),
    }
}

/// Returns the texts for a count that can no longer become a quorum, longest first.
pub(crate) fn out_of_reach() -> [&'static str; 2] {
    [t!("cannot get a quorum"), t!("no\u{a0}quorum")]
}

#[cfg(test)]
mod tests {
    #[test]
    fn progress_counts_what_a_quorum_still_needs() {
        let texts = [(0, 2), (1, 2), (2, 2)].map(|count| super::progress(count, "vote"));
        assert_eq!(texts, ["2 votes to go", "1 vote to go", "2 votes"]);
    }
}
