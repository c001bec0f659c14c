//! Checks the Markdown documentation: its commands run, its links resolve, and its picture, scenario reference and
//! headline figures are current.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};
use serde_json::Value;

use super::run;

/// The heading anchors, link targets and code blocks of a Markdown file.
#[derive(Default)]
struct Page {
    anchors: Vec<String>,
    links: Vec<String>,
    /// The language and text of each fenced block.
    blocks: Vec<(String, String)>,
}

fn read(path: &Path) -> Page {
    let (text, mut page, mut inner) = (
        fs::read_to_string(path).unwrap(),
        Page::default(),
        String::new(),
    );
    let mut language = String::new();
    for event in Parser::new_ext(&text, Options::ENABLE_TABLES) {
        match event {
            Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                page.links.push(dest_url.to_string())
            }
            Event::Start(Tag::Heading { .. }) => inner.clear(),
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(name))) => {
                (language, inner) = (name.to_string(), String::new())
            }
            Event::Text(text) | Event::Code(text) => inner += &text,
            Event::End(TagEnd::CodeBlock) => page.blocks.push((language.clone(), inner.clone())),
            Event::End(TagEnd::Heading(_)) => {
                // Derive the heading's anchor as GitHub does.
                let anchor = inner.to_lowercase().replace(' ', "-");
                page.anchors
                    .push(anchor.replace(|c: char| !c.is_alphanumeric() && c != '-', ""));
            }
            _ => {}
        }
    }
    page
}

/// Returns the paths of the Markdown files in the root folder, `docs` and `www`.
fn pages() -> Vec<PathBuf> {
    let entries = [".", "docs", "www"]
        .into_iter()
        .flat_map(|folder| fs::read_dir(folder).unwrap());
    let paths = entries.map(|entry| entry.unwrap().path());
    paths
        .filter(|path| path.extension().is_some_and(|it| it == "md"))
        .collect()
}

#[test]
fn links_resolve_and_the_readme_lists_every_page() {
    let listed = read(Path::new("README.md")).links;
    for path in pages() {
        for link in read(&path)
            .links
            .iter()
            .filter(|link| !link.contains("://"))
        {
            let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
            let target = if file.is_empty() {
                path.clone()
            } else {
                path.with_file_name(file)
            };
            let resolves = target.exists()
                && (anchor.is_empty() || read(&target).anchors.contains(&anchor.into()));
            assert!(resolves, "{}: {link}", path.display());
        }
        let name = path.to_str().unwrap().trim_start_matches("./");
        assert!(
            name == "README.md" || listed.contains(&name.into()),
            "{name}"
        );
    }
}

/// Asserts that the tests, examples and scripts named in a shell line exist. Build and test commands cannot run inside
/// a test.
fn assert_targets_exist(line: &str) {
    let words: Vec<&str> = line
        .split_whitespace()
        .take_while(|word| *word != "#")
        .collect();
    for (before, word) in [""].iter().chain(&words).zip(&words) {
        let candidates = match *before {
            "--test" => vec![format!("tests/{word}.rs"), format!("tests/{word}/main.rs")],
            "--example" => vec![format!("examples/{word}.rs")],
            _ if word.starts_with("script/") => vec![word.to_string()],
            _ => continue,
        };
        assert!(
            candidates.iter().any(|path| Path::new(path).exists()),
            "{line}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn commands_exit_as_documented() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("docs");
    fs::create_dir_all(&folder).unwrap();
    fs::copy(
        "tests/conform/cases/hides.jsonl",
        folder.join("trace.jsonl"),
    )
    .unwrap();
    // The README's commands name these files of the checkout.
    for file in [
        "examples/programs/raft.js",
        "crates/ui/samples/hidden-vote.jsonl",
    ] {
        fs::create_dir_all(folder.join(file).parent().unwrap()).unwrap();
        fs::copy(file, folder.join(file)).unwrap();
    }
    let binaries = Path::new(env!("CARGO_BIN_EXE_paxos")).parent().unwrap();
    let path = format!("{}:{}", binaries.display(), env::var("PATH").unwrap());
    let blocks = pages().into_iter().flat_map(|page| read(&page).blocks);
    let scripts: String = blocks
        .filter(|(language, _)| language == "sh")
        .map(|(_, text)| text)
        .collect();
    let mut count = 0;
    for line in scripts.lines() {
        assert_targets_exist(line);
        let Some(arguments) = line
            .strip_prefix("paxos ")
            .or(line.strip_prefix("cargo run -- "))
        else {
            continue;
        };
        // A documented command is expected to exit with 0, unless it ends in a comment such as `# exit 1`.
        let status = line
            .split_once("# exit ")
            .map_or(0, |(_, rest)| rest[..1].parse().unwrap());
        let mut shell = Command::new("sh");
        shell
            .args(["-c", &format!("paxos {arguments}")])
            .env("PATH", &path)
            .current_dir(&folder);
        let output = shell.output().unwrap();
        assert_eq!(
            output.status.code(),
            Some(status),
            "{line}\n{}",
            String::from_utf8_lossy(&output.stderr)
        );
        count += 1;
    }
    assert!(count >= 20, "{count}");
}

#[test]
fn the_picture_in_the_readme_is_what_the_exporter_draws() {
    let (status, picture, _) = run(&["export", "late-proposer", "--as", "svg-animated"], "");
    assert_eq!(status, 0);
    expect_test::expect_file!["../../docs/late-proposer.svg"].assert_eq(&picture);
}

#[test]
fn the_scenario_reference_has_a_working_example_and_every_field_and_command() {
    /// Appends the names of all properties in a JSON schema, at any depth.
    fn names(schema: &Value, found: &mut Vec<String>) {
        found.extend(
            schema["properties"]
                .as_object()
                .into_iter()
                .flat_map(|fields| fields.keys().cloned()),
        );
        schema
            .as_object()
            .into_iter()
            .flatten()
            .for_each(|(_, inner)| names(inner, found));
    }
    let path = Path::new("docs/scenario-format.md");
    let (status, out, _) = run(&["run", "-"], &read(path).blocks[0].1);
    assert!(status == 0 && out.contains("“cats”"), "{out}");
    let schema: Value = serde_json::from_str(&run(&["schema"], "").1).unwrap();
    let commands = schema["definitions"]["entry"]["properties"]["do"]["enum"]
        .as_array()
        .unwrap();
    let mut found: Vec<String> = commands
        .iter()
        .map(|name| name.as_str().unwrap().into())
        .collect();
    names(&schema, &mut found);
    let text = fs::read_to_string(path).unwrap();
    found.retain(|name| !text.contains(&format!("{name}`")));
    assert_eq!(found, Vec::<String>::new());
}

/// Returns the cell under `column` in the only table row of `docs/benchmarks.md` that is named `row`.
fn benchmark(row: &str, column: &str) -> String {
    let text = fs::read_to_string("docs/benchmarks.md").unwrap();
    let start = format!("| {row} |");
    assert_eq!(text.matches(&start).count(), 1, "{row}");
    let table = text.split("\n\n").find(|block| block.contains(&start));
    let mut lines = table.unwrap().lines();
    let headings = lines.next().unwrap().split('|');
    let cells = lines
        .find(|line| line.starts_with(&start))
        .unwrap()
        .split('|');
    let cell = headings
        .zip(cells)
        .find(|(heading, _)| heading.trim() == column);
    cell.expect(column).1.trim().to_owned()
}

#[test]
fn headline_figures_are_those_of_the_benchmarks() {
    let number = |row, column| -> f64 {
        let cell = benchmark(row, column).replace(',', "");
        cell.trim_end_matches(" bytes").parse().unwrap()
    };
    let seconds = |row| number(row, "seconds");
    // Several runs give a range.
    let p95 = |row| benchmark(row, "p95, ms");
    let download = |row| number(row, "gzip -9") / 1000.0;
    let figure = |row| number(row, "measured") / 1000.0;
    let claims = [
        format!(
            "8,220,065 states | natively {:.1} s on one thread and {:.1} s on two; {:.1} s in a browser tab",
            seconds("3, 2, 4: 8,220,065 states, depth 33, agreement, 1 thread"),
            seconds("3, 2, 4: 8,220,065 states, depth 33, agreement, 2 threads"),
            seconds("agreement: 8,220,065 states, depth 33"),
        ),
        format!(
            "{} ms for a duel with five",
            p95("a duel of 2 with 5 acceptors")
        ),
        format!(
            "{} ms for the live cluster",
            p95("the live cluster in minute 1")
        ),
        format!("{} ms with 101 processes", p95("101 processes")),
        format!("{} ms with nine servers", p95("12 processes")),
        format!(
            "after {:.1} s; interactive after {:.1} s",
            number("a link to a lesson", "lesson shown, ms") / 1000.0,
            number("a link to a lesson", "interactive, ms") / 1000.0
        ),
        format!(
            "{:.0} KB for the front page",
            download("everything on a first visit")
        ),
        format!(
            "{:.0} KB for the playground",
            download("on first interaction: the playground")
        ),
        format!(
            "{:.0} KB for a minimal embed",
            download("a minimal embed, until ready")
        ),
        format!(
            "{:.0} to {:.0} KB for a figure",
            figure("hello, gzip"),
            figure("duel, gzip")
        ),
    ];
    let readme = fs::read_to_string("README.md").unwrap();
    for claim in claims {
        assert!(
            readme.contains(&format!(" {claim}")),
            "the README must say “{claim}”"
        );
    }
}
