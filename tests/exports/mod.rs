//! Tests the export formats: each must be well formed whatever names and values a user typed, and the files exported
//! from the scenario `hello` must match the golden files in this folder.
//!
//! After an intended change, `UPDATE_EXPECT=1 cargo test --test native exports::` rewrites the golden files; review
//! them like code. `script/validate-exports` feeds exported files to the real tools, such as Mermaid and TLC.

mod animation;
mod chart_reasons;
mod chart_truth;
mod charts;
mod diagram;
mod figure;
mod itf;
mod nasty;
mod sessions;
mod shiviz;
use crate::support;
mod well_formed;

use std::path::Path;

use expect_test::expect_file;
use paxos_playground::export::{ExportFile, Format, export, is_earlier_export, with_checksum};
use paxos_playground::scenario::Played;
use paxos_playground::scenario::{BUILT_IN, Scenario, built_in};

fn files(played: &Played, format: Format) -> Vec<ExportFile> {
    export(format, played).unwrap_or_else(|why| panic!("{format:?}: {why}"))
}

/// Returns the text of the export's first file.
fn export_text(played: &Played, format: Format) -> String {
    let mut files = files(played, format).into_iter();
    files.next().expect("there is a file").text
}

#[test]
fn every_export_is_recognized_in_a_folder() {
    for format in Format::ALL {
        let runs =
            sampled_runs().filter(|(_, played)| format.speaks_of(played.scenario().setup.protocol));
        // Animations are slow, and all begin alike.
        for (id, played) in runs.take(if format == Format::SvgAnimated {
            1
        } else {
            usize::MAX
        }) {
            for ExportFile { name, text, .. } in export(format, &played).unwrap_or_default() {
                let is_recognized = is_earlier_export(&with_checksum(&name, &text), &name, "");
                assert!(is_recognized, "{id}: {name}");
            }
        }
    }
}

#[test]
fn a_scenario_that_a_user_has_written_is_not_an_export() {
    let typed = r#"{"version": 1, "processes": [{"id": "A", "roles": ["acceptor"]}]}"#;
    assert!(Scenario::parse(typed).is_ok() && !is_earlier_export(typed, "hello.json", ""));
}

fn play(id: &str) -> Played {
    Played::of(built_in(id).unwrap()).unwrap()
}

/// Returns the runs of [`all_runs`] that `format` can export.
fn runs_exportable_as(format: Format) -> impl Iterator<Item = (&'static str, Played)> {
    all_runs().filter(move |(id, played)| {
        // This scenario breaks a lease rule that has no TLA+ module, so its export must be refused.
        if (format, *id) == (Format::Tla, "log-early-read") {
            let why = export(format, played).unwrap_err().to_string();
            assert!(why.contains("has no exported module"), "{why}");
            return false;
        }
        format.speaks_of(played.scenario().setup.protocol)
    })
}

/// Returns a run of every built-in scenario, followed by runs whose names and values need escaping (`nasty` and
/// `awkward`), each with a name for error messages.
fn all_runs() -> impl Iterator<Item = (&'static str, Played)> {
    runs_of(BUILT_IN.iter())
}

/// Like [`all_runs`], but with only a sample of the built-in scenarios, except in a long run.
fn sampled_runs() -> impl Iterator<Item = (&'static str, Played)> {
    runs_of(support::seeds::sample(BUILT_IN.iter(), 8))
}

fn runs_of(
    scenarios: impl Iterator<Item = &'static (&'static str, &'static str)>,
) -> impl Iterator<Item = (&'static str, Played)> {
    let built_in = scenarios.map(|(id, _)| (*id, play(id)));
    let nasty = nasty::nasty().into_iter().map(|played| ("nasty", played));
    let ours = [("awkward", awkward())].into_iter();
    built_in.chain(nasty).chain(ours)
}

/// A scenario whose names and values are syntax in other tools. `script/validate-exports` uses it too.
pub const AWKWARD: &str = include_str!("awkward.json");

fn awkward() -> Played {
    Played::of(Scenario::parse(AWKWARD).unwrap()).unwrap()
}

#[test]
fn hello_matches_its_golden_files_in_every_format() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/exports");
    for format in Format::ALL {
        for ExportFile { name, text, .. } in files(&play("hello"), format) {
            expect_file![folder.join(name)].assert_eq(&text);
        }
    }
}

#[test]
fn the_multi_paxos_tla_module_matches_its_golden_files() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/exports");
    for ExportFile { name, text, .. } in files(&play("log-one-leader"), Format::Tla) {
        expect_file![folder.join(name)].assert_eq(&text);
    }
}

#[test]
fn itf_and_tla_refuse_the_first_vote_protocol() {
    let played = play("first-vote-wins");
    for format in Format::ALL {
        let name = format.name();
        match export(format, &played) {
            Ok(_) => assert!(!matches!(format, Format::Itf | Format::Tla), "{name}"),
            Err(why) => assert_eq!(
                why.to_string(),
                format!(
                    "{name} needs the variables of Paxos, but this run uses the protocol first-vote"
                )
            ),
        }
    }
}

#[test]
fn format_names_round_trip_and_file_names_are_safe() {
    for format in Format::ALL {
        assert_eq!(Format::named(format.name()), Some(format));
        for file in files(&awkward(), format) {
            let safe = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '-' | '_');
            assert!(file.name.chars().all(safe), "{}", file.name);
            assert!(file.media_type.contains('/'));
            assert!(file.text.ends_with('\n'));
        }
    }
    assert_eq!(Format::named("pdf"), None);
}
