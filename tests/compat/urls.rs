//! Checks that every released URL parameter keeps its values and its meaning.

use paxos_playground::view::address::{self, Controls, Wanted};

use crate::fixtures::{RELEASES, json, strings};

/// Parses a query string into the settings that it asks for, and asserts that parsing gives no warning (`complaints`).
fn open(query: &str) -> Wanted {
    let pairs = query
        .split('&')
        .map(|pair| pair.split_once('=').unwrap_or((pair, "")));
    let wanted = address::read(
        pairs
            .map(|(name, value)| (name.into(), value.into()))
            .collect(),
    );
    assert!(
        wanted.complaints.is_empty(),
        "?{query}: {:?}",
        wanted.complaints
    );
    wanted
}

#[test]
fn released_ids_still_resolve() {
    for release in RELEASES {
        let ids = json(release, "url-ids.json");
        for id in strings(&ids["scenario"]) {
            assert_eq!(open(&format!("scenario={id}")).scenario.id, id);
        }
        // The parameter `goal` opens a challenge.
        for id in strings(&ids["goal"]) {
            assert_eq!(open(&format!("goal={id}")).goal.unwrap().id, id);
        }
        for id in strings(&ids["compare"]) {
            let wanted = open(&format!("scenario=late-proposer&compare={id}"));
            assert_eq!(wanted.compare.unwrap().name(), id);
        }
    }
}

#[test]
fn switches_accept_every_released_spelling() {
    for (value, on) in [
        ("", true),
        ("=true", true),
        ("=1", true),
        ("=false", false),
        ("=0", false),
    ] {
        assert_eq!(open(&format!("autoplay{value}")).autoplay, on);
        // `predict` turns on quiz mode, and `present` presentation mode.
        assert_eq!(open(&format!("predict{value}")).asks, Some(on));
        assert_eq!(open(&format!("present{value}")).presents, on);
    }
}

#[test]
fn display_options_keep_their_meaning() {
    for theme in ["auto", "light", "dark"] {
        assert_eq!(open(&format!("theme={theme}")).theme, Some(theme));
    }
    for speed in [0.1, 2.5, 100.0] {
        assert_eq!(open(&format!("speed={speed}")).speed, speed);
    }
    for (query, controls) in [
        ("embed", Controls::Minimal),
        ("embed&controls=minimal", Controls::Minimal),
        ("controls=full&embed", Controls::Full),
        ("embed&controls=none", Controls::None),
    ] {
        assert_eq!(open(query).embed, Some(controls));
    }
    // With `inline`, the page waits for the embedding page to send the scenario.
    assert!(open("embed=inline").awaited);
}
