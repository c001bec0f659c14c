//! What belongs to one protocol stays with it.

use crate::support::modules;

use std::fs;

/// Outside the page and the pictures, only these files may name the roles, messages or steps of single-decree Paxos.
const MAY: [&str; 6] = [
    "src/checker/full/moves.rs",
    "src/prediction/mod.rs",
    "src/question/checkable.rs",
    "src/scenario",
    "src/checker/full.rs",
    "src/question/replay/planned_accepts.rs",
];
const PICTURES: [&str; 4] = ["src/app", "src/state", "src/view", "src/export"];

/// Layout and back ends, which see only descriptions.
const SCENE: [&str; 7] = [
    "src/view/scene",
    "src/view/face",
    "src/view/flights",
    "src/view/description.rs",
    "src/export/film",
    "src/app/stage",
    "src/app/playback",
];

/// The files outside `protocol` that use a file of one of these protocols.
fn files_that_use(protocols: &[&str]) -> Vec<String> {
    let is_inside = |used: &String| {
        // The `mod.rs` of a protocol re-exports what all protocols share.
        !used.ends_with("/mod.rs")
            && protocols
                .iter()
                .any(|name| used.starts_with(&format!("src/protocol/{name}/")))
    };
    let uses = modules::uses().into_iter();
    let users =
        uses.filter(|(file, used)| !file.starts_with("src/protocol") && used.iter().any(is_inside));
    users.map(|(file, _)| file).collect()
}

fn is_in(file: &str, places: &[&str]) -> bool {
    places.iter().any(|place| file.starts_with(place))
}

#[test]
fn few_files_outside_name_what_is_of_single_decree_paxos() {
    let files = files_that_use(&["single"]);
    for file in &files {
        assert!(
            is_in(file, &MAY) || is_in(file, &PICTURES),
            "{file} can ask for a milestone or a summary instead"
        );
    }
    assert!(files.len() >= 5, "{files:?}");
}

#[test]
fn the_scene_imports_no_protocol_and_few_other_pictures_do() {
    let mut files = files_that_use(&["single", "multi", "naive"]);
    files.retain(|file| is_in(file, &PICTURES));
    assert!((5..=20).contains(&files.len()), "{files:#?}");
    files.retain(|file| is_in(file, &SCENE));
    assert!(
        files.is_empty(),
        "{files:?} can use `view::description` instead"
    );
}

/// A comparison with a protocol's name would not stop compiling when a protocol is added.
#[test]
fn only_the_registry_compares_protocol_names() {
    let mut files = vec![std::path::PathBuf::from("crates"), "src".into()];
    let mut checked = 0;
    while let Some(path) = files.pop() {
        if path.is_dir() {
            files.extend(
                fs::read_dir(path)
                    .unwrap()
                    .map(|entry| entry.unwrap().path()),
            );
        } else if path.extension().is_some_and(|it| it == "rs")
            && !path.starts_with("crates/sim/src/protocol")
        {
            let code: String = fs::read_to_string(&path)
                .unwrap()
                .split_whitespace()
                .collect();
            // A writer may omit the default.
            let code = code.replace("!=ProtocolName::default()", "");
            for comparison in [
                "==ProtocolName::",
                "!=ProtocolName::",
                "==Some(ProtocolName::",
                "matches!(protocol",
            ] {
                assert!(
                    !code.contains(comparison),
                    "{path:?}: ask the protocol what it has instead"
                );
            }
            checked += 1;
        }
    }
    assert!(checked > 300, "{checked}");
}
