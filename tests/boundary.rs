//! What is of one protocol stays with it: few files outside of `src/protocol` name the roles, the
//! messages and the steps of single-decree Paxos, and each of them is in a table of ARCHITECTURE.md.

use crate::support::modules;

use std::fs;

/// Whose business it is to show or to write down what a protocol does, and the checker's model.
const MAY: [&str; 9] = [
    "src/checker/full/moves.rs",
    "src/prediction/mod.rs",
    "src/question/checkable.rs",
    "src/app",
    "src/view",
    "src/export",
    "src/scenario",
    "src/checker/full.rs",
    "src/question/replay/planned_accepts.rs",
];

#[test]
fn few_files_outside_name_what_is_of_single_decree_paxos() {
    let uses = modules::uses();
    let named = uses.iter().filter(|(file, used)| {
        let mut used = used.iter();
        // Its `mod.rs` hands on what all protocols share.
        !file.starts_with("src/protocol")
            && used.any(|its| its.starts_with("src/protocol/single/") && !its.ends_with("/mod.rs"))
    });
    let named: Vec<&String> = named.map(|(file, _)| file).collect();
    let listed = fs::read_to_string("ARCHITECTURE.md").unwrap();
    for file in &named {
        let may = MAY.iter().any(|may| file.starts_with(may));
        assert!(may, "{file} can ask for a milestone or a summary instead");
        let file = file.strip_prefix("src/").unwrap();
        assert!(
            listed.contains(&format!("`{file}`")),
            "{file} is not listed"
        );
    }
    assert!((5..=30).contains(&named.len()), "{}", named.len());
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
