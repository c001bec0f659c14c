//! No source files need each other in a circle: each can be understood after those that it uses.

use crate::support::modules;

use std::collections::{BTreeMap, BTreeSet};

#[test]
fn no_files_need_each_other_in_a_circle() {
    let uses = modules::uses();
    let reached: BTreeMap<&str, BTreeSet<&str>> = uses
        .keys()
        .map(|file| (file.as_str(), reached(&uses, file)))
        .collect();
    let mut circles = BTreeMap::new();
    for (file, _) in reached
        .iter()
        .filter(|(file, reached)| reached.contains(*file))
    {
        let back = uses[*file].iter().filter(|used| {
            reached
                .get(used.as_str())
                .is_some_and(|reached| reached.contains(file))
        });
        circles.insert(file, back.collect::<Vec<_>>());
    }
    assert!(
        circles.is_empty(),
        "each of these uses what uses it again: {circles:#?}"
    );
}

/// All that a file uses, and what that uses, and so on.
fn reached<'a>(uses: &'a BTreeMap<String, BTreeSet<String>>, file: &str) -> BTreeSet<&'a str> {
    let (mut seen, mut next) = (BTreeSet::new(), Vec::from_iter(uses.get(file)));
    while let Some(used) = next.pop() {
        let new = used.iter().filter(|file| seen.insert(file.as_str()));
        next.extend(new.filter_map(|file| uses.get(file)));
    }
    seen
}

/// The folders of the page. Each may use only those before it.
const PAGE: [&str; 22] = [
    "state",
    "browser",
    "look",
    "widgets",
    "session",
    "import",
    "playback",
    "sandbox",
    "stage",
    "toolbar",
    "log_table",
    "timeline",
    "panels",
    "check",
    "trace_check",
    "notices",
    "lessons",
    "narrate",
    "embed",
    "compare",
    "present",
    "shell",
];

#[test]
fn the_page_reads_from_the_top_down() {
    let rank = |file: &str| {
        let folder = file.strip_prefix("src/app/")?.split(['/', '.']).next()?;
        let rank = PAGE.iter().position(|known| *known == folder);
        // What differs between the two builds plugs into every layer. The test above covers its files.
        assert!(
            rank.is_some() || ["mod", "built_in", "program"].contains(&folder),
            "{folder} has no place in the order"
        );
        rank
    };
    let uses = modules::uses();
    let all = uses
        .iter()
        .flat_map(|(file, used)| used.iter().map(move |used| (file, used)));
    let within: Vec<_> = all
        .filter(|(file, used)| rank(file).and(rank(used)).is_some())
        .collect();
    let upward: Vec<_> = within
        .iter()
        .filter(|(file, used)| rank(file) < rank(used))
        .collect();
    assert!(within.len() > 200 && upward.is_empty(), "{upward:#?}");
}
