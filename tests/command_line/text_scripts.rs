//! Tests that every command takes a text script.

use crate::run;

#[test]
fn a_script_is_run_checked_and_exported() {
    let hello = include_str!("../text_scripts/hello.paxos");
    for arguments in [
        &["run", "-"][..],
        &["check", "-"],
        &["export", "-", "--as", "mermaid"],
    ] {
        let (status, output, errors) = run(arguments, hello);
        assert!(
            status == 0 && !output.is_empty() && !output.contains("released"),
            "{output}{errors}"
        );
    }
}

#[test]
fn the_terminal_and_every_picture_have_the_scripts_ballots() {
    let script = include_str!("../text_scripts/labels.paxos");
    let exports = ["svg", "svg-animated", "html", "mermaid"]
        .map(|format| vec!["export", "-", "--as", format]);
    for arguments in exports.into_iter().chain([vec!["run", "-"]]) {
        let (_, output, _) = run(&arguments, script);
        assert!(
            output.contains("4.5") && !output.contains("4.S5"),
            "{arguments:?}"
        );
    }
    assert!(run(&["run", "-", "--json"], script).1.contains("\"4.S5\""));
}

#[test]
fn every_command_takes_a_log() {
    let script = include_str!("../text_scripts/gap.paxos");
    let exports = ["svg", "svg-animated", "html", "mermaid", "scenario"]
        .map(|format| vec!["export", "-", "--as", format]);
    for arguments in exports.into_iter().chain([vec!["run", "-"]]) {
        let (status, output, errors) = run(&arguments, script);
        assert!(
            status == 0 && output.contains("no-op"),
            "{arguments:?}: {errors}"
        );
    }
}

#[test]
fn an_impossible_line_is_invalid_input_and_a_false_expectation_fails() {
    let (status, _, errors) = run(&["run", "tests/text_scripts/error-no-quorum.paxos"], "");
    assert!(
        status == 2 && errors.contains("Line 5: P has one promise and needs two"),
        "{errors}"
    );
    let early = "acceptors A\nP proposes x\nexpect chosen x\nP prepare -> A\nP accept -> A";
    let (status, output, _) = run(&["run", "-"], early);
    assert!(status == 1 && output.contains("missed: Line 3"), "{output}");
}

#[test]
fn the_scripts_in_the_docs_run_and_the_readme_shows_its_picture() {
    let scripts = |page: &'static str| {
        page.split("```paxos\n")
            .skip(1)
            .flat_map(|rest| rest.split("```").next())
    };
    for script in scripts(include_str!("../../docs/text-scripts.md")) {
        assert_eq!(run(&["run", "-"], script).0, 0, "{script}");
    }
    let script = scripts(include_str!("../../README.md")).next().unwrap();
    let (_, picture, _) = run(&["export", "-", "--as", "svg"], script);
    expect_test::expect_file!["../../docs/script.svg"].assert_eq(&picture);
}

#[test]
fn the_diagrams_in_the_manual_are_what_the_exporter_draws() {
    let page = include_str!("../../docs/diagrams.md");
    let script = page.split("```paxos\n").nth(1).unwrap();
    let script = script.split("```").next().unwrap();
    let export =
        |format, view, script| run(&["export", "-", "--as", format, "--view", view], script).1;
    expect_test::expect_file!["../../docs/lanes.svg"].assert_eq(&export("svg", "lanes", script));
    expect_test::expect_file!["../../docs/sequence.svg"]
        .assert_eq(&export("svg", "sequence", script));
    let log = include_str!("../text_scripts/gap.paxos");
    expect_test::expect_file!["../../docs/log.svg"].assert_eq(&export("svg", "log", log));
    let text = export("text", "lanes", script);
    assert!(page.contains(&format!("```text\n{text}```")), "{text}");
}

#[test]
fn an_option_that_does_not_suit_the_format_or_the_run_is_an_error() {
    for (options, error) in [
        (
            "--as mermaid --view lanes",
            "--view requires the format svg, html or text",
        ),
        ("--as text --view log", "--view must be sequence or lanes"),
        ("--as html --width 400", "--width requires the format svg"),
        (
            "--as svg --view lanes --width 10",
            "--width must be from 280 to 2000",
        ),
        ("--as svg --view log", "the view log needs a replicated log"),
        (
            "--as html --view log",
            "the view log needs a replicated log",
        ),
    ] {
        let args = Vec::from_iter(["export", "hello"].into_iter().chain(options.split(' ')));
        let (status, _, errors) = run(&args, "");
        assert!(status == 2 && errors.contains(error), "{options}: {errors}");
    }
}

#[test]
fn an_export_is_in_the_language_of_its_option_or_else_its_script() {
    let english = "acceptors A B C\nP proposes x\nP prepare -> A B\n";
    let chinese = &format!("lang: zh-CN\n{english}");
    let export = |options: &str, source: &str| {
        let args = Vec::from_iter(
            ["export", "-", "--as"]
                .into_iter()
                .chain(options.split(' ')),
        );
        run(&args, source)
    };
    let json = &export("scenario --lang en", chinese).1;
    for (options, source, is_chinese) in [
        ("html", english, false),
        ("html --lang zh", english, true),
        ("mermaid --lang ZH_cn", english, true),
        ("html", chinese, true),
        ("html", json, true),
        ("html --lang en", chinese, false),
        ("shiviz", chinese, false),
    ] {
        let (status, output, errors) = export(options, source);
        let has_han = output.contains(|it| ('一'..='鿿').contains(&it));
        assert_eq!(
            (status, has_han),
            (0, is_chinese),
            "{options}: {source}{errors}"
        );
        let is_marked = output.contains("lang=\"zh\"");
        assert!(is_marked == is_chinese || !options.starts_with("html"));
    }
    let (status, output, errors) = export("svg", &format!("lang: tlh\n{english}"));
    assert_eq!((status, output), (0, export("svg", english).1));
    assert!(
        errors.lines().count() == 1 && errors.contains("Line 1: there is no translation"),
        "{errors}"
    );
    assert!(export("scenario", json).1.contains(r#""lang": "zh-CN""#));
    for (options, source, error) in [
        (
            "svg --lang tlh",
            english,
            "--lang: there is no translation for \"tlh\"",
        ),
        (
            "svg",
            &format!("{english}lang: zh en"),
            "Line 4: write one language tag",
        ),
        (
            "tla --lang zh",
            english,
            "--lang does not apply to the format tla",
        ),
    ] {
        let (status, _, errors) = export(options, source);
        assert!(status == 2 && errors.contains(error), "{options}: {errors}");
    }
}
