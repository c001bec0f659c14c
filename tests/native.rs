//! The library's integration tests, in one binary so that shared code is compiled and linked once.
//!
//! `cargo test --test native plays::` runs one module.

mod actors;
mod boundary;
mod budgets;
mod canvas;
mod checker;
mod circles;
mod colours;
mod conform;
mod exports;
mod faults;
mod features;
mod history;
mod knowledge;
mod library;
mod link_fuzz;
mod links;
mod logs;
mod mistakes;
mod nemesis;
mod notes;
mod order_of_ballots;
mod plays;
mod poses;
mod predictions;
mod refinement;
mod rules;
mod scenario_files;
mod scenario_fuzz;
mod scene;
mod schedules;
mod second_opinion;
mod support;
mod truth;
mod watch;
mod words;

/// Cargo's test discovery is off, so a file that is declared nowhere would never run.
#[test]
fn every_test_file_is_declared() {
    let (modules, manifest) = (include_str!("native.rs"), include_str!("../Cargo.toml"));
    for entry in std::fs::read_dir("tests").unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_stem().unwrap().to_str().unwrap();
        let is_rust = path.extension().is_some_and(|ending| ending == "rs")
            || path.join("mod.rs").exists()
            || path.join("main.rs").exists();
        let is_declared = modules.contains(&format!("\nmod {name};"))
            || manifest.contains(&format!("[[test]]\nname = \"{name}\""));
        assert!(!is_rust || is_declared, "{path:?} never runs");
    }
}
