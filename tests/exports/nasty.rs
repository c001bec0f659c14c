//! Tests escaping in every export format, with names, values and titles that are syntax in one of the target tools.
//!
//! `nasty.json` lists these texts. `script/validate-exports` feeds runs with the same texts to the real tools.

use std::collections::BTreeSet;

use paxos_playground::export::Format;
use paxos_playground::scenario::Played;
use paxos_playground::scenario::Scenario;
use serde_json::{Value, json};

use super::{export_text, files};

/// The number of processes per cluster: enough for a proposer, acceptors and a learner.
const CLUSTER_SIZE: usize = 5;

/// Returns runs that together use every name and value. `script/checks/nasty.mjs` builds the same clusters.
pub fn nasty() -> Vec<Played> {
    let lists: Value = serde_json::from_str(include_str!("nasty.json")).unwrap();
    let list = |name: &str| -> Vec<String> {
        let texts = lists[name].as_array().unwrap().iter();
        texts
            .map(|text| text.as_str().unwrap().to_owned())
            .collect()
    };
    let (names, values) = (list("names"), list("values"));
    let clusters = names
        .chunks(CLUSTER_SIZE)
        .enumerate()
        .map(|(index, names)| {
            let roles = |place| match place {
                0 => vec!["proposer"],
                1 => vec!["acceptor", "learner"],
                _ => vec!["acceptor"],
            };
            let processes = names.iter().enumerate();
            let processes: Vec<Value> = processes
                .map(|(place, name)| json!({"id": name, "roles": roles(place)}))
                .collect();
            let value = format!("x{}", values[index % values.len()]);
            let scenario = json!({
                "version": 1, "id": names[0], "title": value, "processes": processes,
                "script": [
                    {"at": 0, "do": "propose", "process": names[0], "value": value},
                    {"at": 500, "do": "propose", "process": names[0], "value": names.concat()},
                ],
            });
            let scenario = Scenario::parse(&scenario.to_string());
            Played::of(scenario.unwrap_or_else(|why| panic!("{names:?}: {why}"))).unwrap()
        });
    clusters.collect()
}

#[test]
fn every_value_is_used() {
    let lists: Value = serde_json::from_str(include_str!("nasty.json")).unwrap();
    let values = lists["values"].as_array().unwrap().len();
    assert!(
        nasty().len() >= values,
        "each value needs a cluster that proposes it"
    );
}

/// TLC 2.15, the TLA+ model checker, accepts printable ASCII in strings, except the double quote, the backslash and the
/// backtick. A comment must not contain anything that ends it or starts another construct.
#[test]
fn a_tla_module_has_only_characters_that_tlc_can_parse() {
    for played in nasty() {
        let module = export_text(&played, Format::Tla);
        for line in module.lines() {
            assert!(
                line.chars().all(|c| matches!(c, ' '..='~') && c != '`'),
                "{line}"
            );
            if let Some(comment) = line.strip_prefix("\\* ") {
                let unsafe_signs = ["(*", "*)", "--", "==", "\\*", "\""];
                assert!(
                    !unsafe_signs.iter().any(|sign| comment.contains(sign)),
                    "{line}"
                );
            } else if line.starts_with("Acceptors == ") || line.starts_with("Values == ") {
                let strings: Vec<&str> = line.split('"').collect();
                assert!(strings.len() % 2 == 1 && !line.contains('\\'), "{line}");
                // The odd-numbered pieces are the contents of the string literals.
                let inside = strings.iter().skip(1).step_by(2);
                let distinct: BTreeSet<&&str> = inside.clone().collect();
                assert_eq!(distinct.len(), inside.clone().count(), "{line}");
                for sign in ["(*", "*)", "--", "=="] {
                    assert!(inside.clone().all(|text| !text.contains(sign)), "{line}");
                }
            }
        }
    }
}

/// The log viewer ShiViz parses its log with a JavaScript regular expression, in which `.` also stops at `\r`, U+2028
/// and U+2029, and U+FEFF counts as whitespace. The export must avoid these characters.
#[test]
fn a_shiviz_log_is_safe_to_parse_in_javascript() {
    for played in nasty() {
        let log = export_text(&played, Format::ShiViz);
        assert!(!log.contains(['\r', '\u{2028}', '\u{2029}']));
        // After two header lines, every other line is a host name and its vector clock.
        for line in log.lines().skip(2).step_by(2) {
            let (host, clock) = line.split_once(" {").unwrap();
            let space = |c: char| c.is_whitespace() || matches!(c, '\u{feff}' | '{' | '}');
            assert!(!host.is_empty() && !host.contains(space), "{line}");
            let inherited = ["__proto__", "constructor", "hasOwnProperty"];
            assert!(
                !inherited.contains(&host),
                "every JavaScript object inherits {host}"
            );
            assert!(clock.ends_with('}'));
        }
    }
}

/// The characters that XML 1.0 forbids must not appear anywhere, including outside text nodes.
#[test]
fn an_svg_has_only_valid_xml_characters() {
    for played in nasty() {
        let svg = export_text(&played, Format::Svg);
        let forbidden =
            |c: char| (c.is_control() && c != '\n') || matches!(c, '\u{fffe}' | '\u{ffff}');
        assert!(!svg.contains(forbidden));
        roxmltree::Document::parse(&svg).unwrap();
    }
}

/// Invisible characters and direction marks could make one name look like another.
#[test]
fn invisible_characters_are_escaped() {
    for played in nasty() {
        // Mermaid uses these two characters internally to mark entity codes, so they must be escaped too.
        assert!(!export_text(&played, Format::Mermaid).contains(['ﬂ', '¶']));
        for format in [Format::Svg, Format::Mermaid] {
            let text = export_text(&played, format);
            let hidden = ['\u{202e}', '\u{200b}', '\u{feff}'];
            assert!(
                !text.contains(hidden),
                "{format:?} of {}",
                played.scenario().title
            );
        }
    }
}

#[test]
fn names_round_trip_through_the_json_formats() {
    for played in nasty() {
        let scenario = export_text(&played, Format::Scenario);
        assert_eq!(Scenario::parse(&scenario).as_ref(), Ok(played.scenario()));
        let trace: Value = serde_json::from_str(&export_text(&played, Format::Itf)).unwrap();
        let last = trace["states"].as_array().unwrap().last().unwrap();
        let known = last["maxBal"]["#map"].as_array().unwrap().iter();
        let known: Vec<&str> = known.map(|pair| pair[0].as_str().unwrap()).collect();
        let acceptors = played.cluster().quorums().acceptors();
        let names = acceptors
            .iter()
            .map(|id| &*played.scenario().setup.spec(id).name);
        assert_eq!(known, names.collect::<Vec<_>>());
    }
}

/// Windows treats these names as devices, whatever their extension, so a file cannot have them.
#[test]
fn no_file_has_a_reserved_windows_device_name() {
    for name in ["con", "NUL", "aux", "prn", "com1", "LPT9"] {
        let mut scenario = super::play("hello").scenario().clone();
        scenario.id = name.to_owned();
        let played = Played::of(scenario).unwrap();
        for format in Format::ALL {
            for file in files(&played, format) {
                let stem = file.name.split('.').next().unwrap();
                assert!(!stem.eq_ignore_ascii_case(name), "{}", file.name);
            }
        }
    }
}
