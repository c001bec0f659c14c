//! Checks the import graph of the source files: it has no cycles, and the folders of the user interface import only
//! from lower layers.

use crate::support::import_graph;

use std::collections::{BTreeMap, BTreeSet};

#[test]
fn source_files_have_no_import_cycles() {
    let uses = import_graph::uses();
    let reached: BTreeMap<&str, BTreeSet<&str>> = uses
        .keys()
        .map(|file| (file.as_str(), transitive_imports(&uses, file)))
        .collect();
    let mut cycles = BTreeMap::new();
    for (file, _) in reached
        .iter()
        .filter(|(file, reached)| reached.contains(*file))
    {
        // The file's direct imports that lead back to it.
        let back = uses[*file].iter().filter(|used| {
            reached
                .get(used.as_str())
                .is_some_and(|reached| reached.contains(file))
        });
        cycles.insert(file, back.collect::<Vec<_>>());
    }
    assert!(
        cycles.is_empty(),
        "these imports are part of a cycle: {cycles:#?}"
    );
}

/// Returns the files that `file` imports, directly or indirectly.
fn transitive_imports<'a>(
    uses: &'a BTreeMap<String, BTreeSet<String>>,
    file: &str,
) -> BTreeSet<&'a str> {
    let (mut seen, mut next) = (BTreeSet::new(), Vec::from_iter(uses.get(file)));
    while let Some(used) = next.pop() {
        let new = used.iter().filter(|file| seen.insert(file.as_str()));
        next.extend(new.filter_map(|file| uses.get(file)));
    }
    seen
}

/// The folders of the user interface, from the lowest layer up. Each may import only from itself and the folders before
/// it.
const PAGE_LAYERS: [&str; 22] = [
    "state",
    "browser",
    "rich_text",
    "look",
    "widgets",
    "playback",
    "parts",
    "session",
    "import",
    "sandbox",
    "stage",
    "dock",
    "log_table",
    "timeline",
    "panels",
    "notices",
    "lessons",
    "narrate",
    "embed",
    "compare",
    "present",
    "shell",
];

#[test]
fn page_folders_import_only_from_lower_layers() {
    // Returns the index of a file's layer, or `None` if the file belongs to no layer.
    let rank = |file: &str| {
        let folder = file.strip_prefix("src/app/")?.split(['/', '.']).next()?;
        let rank = PAGE_LAYERS.iter().position(|known| *known == folder);
        // `built_in` and `program` hold the code that differs between the page for built-in protocols and the page for
        // users' programs. They belong to no layer, and only the cycle test above covers them.
        assert!(
            rank.is_some() || ["mod", "built_in", "program"].contains(&folder),
            "{folder} is missing from the list of layers"
        );
        rank
    };
    let uses = import_graph::uses();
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
