//! Checks that code specific to one protocol stays in a few known files, by scanning the imports and source text of the
//! crates.

use crate::support::import_graph;

use std::collections::BTreeSet;
use std::fs;

use paxos_playground::protocol::ProtocolName;

/// The only paths outside [`PRESENTATION`] that may import the roles, messages or steps of single-decree Paxos.
const SINGLE_DECREE_USERS: [&str; 6] = [
    "src/checker/full/moves.rs",
    "src/prediction/mod.rs",
    "src/question/checkable.rs",
    "src/scenario",
    "src/checker/full.rs",
    "src/question/replay/planned_accepts.rs",
];
/// The modules that present a run: the web page, its state, the layout and the export formats.
const PRESENTATION: [&str; 4] = ["src/app", "src/state", "src/view", "src/export"];

/// The code that lays out and draws the scene (the picture of a cluster), which must use only the protocol-independent
/// descriptions.
const SCENE: [&str; 11] = [
    "src/view/diagram",
    "src/export/svg",
    "src/app/timeline",
    "src/app/compare",
    "src/view/scene",
    "src/view/layout/face",
    "src/view/messages/flights",
    "src/view/model/description.rs",
    "src/export/film",
    "src/app/stage",
    "src/app/playback",
];

/// Returns the files outside `protocol` that import a file of one of `protocols`.
fn files_that_use(protocols: &[&str]) -> Vec<String> {
    let is_inside = |used: &String| {
        // The `mod.rs` of a protocol re-exports what all protocols share, so importing it does not count.
        !used.ends_with("/mod.rs")
            && protocols
                .iter()
                .any(|name| used.starts_with(&format!("src/protocol/{name}/")))
    };
    let uses = import_graph::uses().into_iter();
    let users =
        uses.filter(|(file, used)| !file.starts_with("src/protocol") && used.iter().any(is_inside));
    users.map(|(file, _)| file).collect()
}

fn is_in(file: &str, places: &[&str]) -> bool {
    places.iter().any(|place| file.starts_with(place))
}

#[test]
fn only_listed_files_import_single_decree_paxos() {
    let files = files_that_use(&["single"]);
    for file in &files {
        assert!(
            is_in(file, &SINGLE_DECREE_USERS) || is_in(file, &PRESENTATION),
            "{file} should use a milestone or a summary instead"
        );
    }
    assert!(files.len() >= 5, "{files:?}");
}

/// Returns the files under [`PRESENTATION`] whose code, without whitespace and unit tests, contains one of `texts`.
fn files_with(texts: &[&str]) -> BTreeSet<String> {
    let has_text = |file: &String| {
        let read = |layer| fs::read_to_string(format!("crates/{layer}/{file}")).ok();
        let code = read("ui").or_else(|| read("view")).unwrap();
        let code = code.split("#[cfg(test)]\nmod tests {").next().unwrap();
        let code: String = code.split_whitespace().collect();
        texts.iter().any(|text| code.contains(text))
    };
    let files = import_graph::uses().into_keys();
    files
        .filter(|file| is_in(file, &PRESENTATION) && has_text(file))
        .collect()
}

#[test]
fn at_most_twenty_presentation_files_are_protocol_specific_and_no_scene_file_is() {
    let folders = fs::read_dir("crates/sim/src/protocol")
        .unwrap()
        .map(|entry| entry.unwrap().path());
    let folders = folders.filter(|path| path.is_dir());
    let protocols: Vec<String> = folders
        .map(|path| path.file_name().unwrap().to_str().unwrap().into())
        .collect();
    // There is also a folder for user-defined protocols, which have no `ProtocolName`, so there are more folders than
    // names.
    assert!(protocols.len() > ProtocolName::ALL.len(), "{protocols:?}");
    // Source text that gives away protocol-specific code.
    let mut texts = vec![
        "has_log(".to_owned(),
        ".is_log(".into(),
        "node.proposer(".into(),
    ];
    for name in &protocols {
        let variant = name[..1].to_uppercase() + &name[1..];
        texts.push(format!("node.{name}()"));
        texts.push(format!("message.{name}()"));
        texts.extend(["Node", "Message", "Step"].map(|it| format!("Any{it}::{variant}")));
    }
    let mut files = files_with(&Vec::from_iter(texts.iter().map(String::as_str)));
    files.extend(files_that_use(&Vec::from_iter(
        protocols.iter().map(String::as_str),
    )));
    files.retain(|file| is_in(file, &PRESENTATION));
    assert!(
        (10..=20).contains(&files.len()),
        "{}: {files:#?}",
        files.len()
    );
    let all = import_graph::uses();
    for place in SCENE {
        assert!(
            all.keys().any(|file| file.starts_with(place)),
            "{place} has moved"
        );
    }
    files.retain(|file| is_in(file, &SCENE));
    assert!(
        files.is_empty(),
        "{files:?} can use `view::description` instead"
    );
}

#[test]
fn only_listed_presentation_files_name_a_protocol() {
    let names = ProtocolName::ALL.map(|it| format!("ProtocolName::{it:?}"));
    let files = files_with(&names.each_ref().map(String::as_str));
    let expected = [
        "src/app/shell/front_page.rs",
        "src/app/shell/protocol_help.rs",
        "src/app/trace_check/card.rs",
        "src/view/protocols/registry.rs",
    ];
    assert_eq!(Vec::from_iter(files), expected);
}

/// Comparisons with a protocol's name are forbidden outside `protocol`. Unlike a `match`, they would still compile
/// after a protocol is added, and so would be overlooked.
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
            // A serializer may omit the default protocol, so that comparison is allowed.
            let code = code.replace("!=ProtocolName::default()", "");
            for comparison in [
                "==ProtocolName::",
                "!=ProtocolName::",
                "==Some(ProtocolName::",
                "matches!(protocol",
            ] {
                assert!(
                    !code.contains(comparison),
                    "{path:?}: use a method of `ProtocolName` instead of comparing names"
                );
            }
            checked += 1;
        }
    }
    assert!(checked > 300, "{checked}");
}
