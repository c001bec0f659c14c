//! Formats the result of trace validation as a compiler would: a location, the offending line, and notes about related
//! lines.

use std::collections::BTreeMap;
use std::io::{BufRead as _, BufReader};
use std::path::Path;

use paxos_playground::base::shorten;
use paxos_playground::conform::{Answer, Verdict};

use super::input::STDIN;
use crate::file::open;

/// The URL at which `script/server` serves the page.
const PAGE: &str = "http://127.0.0.1:8080/#";
/// The maximum length of a quoted line, in characters.
const MAX_QUOTED: usize = 200;

/// A file name, the unit of positions in the file (“line”, “state”, or “item” of a JSON array), and a position in that
/// unit.
type Location<'a> = (&'a str, &'a str, u32);

/// Returns the text to print. With `with_link`, it includes the URL that opens the counterexample in the playground.
pub fn text(answer: &Answer, with_link: bool) -> String {
    let verdict = match answer.verdict {
        Verdict::Conforms => "conforms",
        Verdict::Violated => "violated",
        Verdict::Undecided => "undecided",
    };
    let main = answer
        .line
        .map(|line| (answer.file.as_deref().unwrap_or(STDIN), answer.unit, line));
    let related = answer.related.iter().map(|it| {
        (
            Some((it.file.as_deref().unwrap_or(STDIN), it.unit, it.line)),
            "note",
            &it.says,
        )
    });
    let messages: Vec<_> = [(main, verdict, &answer.says)]
        .into_iter()
        .chain(related)
        .collect();
    let quotes = quotes(messages.iter().filter_map(|(location, ..)| *location));
    let mut lines = Vec::new();
    for (location, label, says) in messages {
        lines.push(match location {
            Some((file, "line", line)) => format!("{file}:{line}: {label}: {says}"),
            Some((file, unit, line)) => format!("{file}: {unit} {line}: {label}: {says}"),
            None => format!("{label}: {says}"),
        });
        lines.extend(location.and_then(|(file, _, line)| {
            Some(format!("{line:>6} | {}", quotes.get(&(file, line))?))
        }));
    }
    // The likely cause, and its shortest counterexample (`harm`).
    if let Some(cause) = &answer.explained {
        let steps = answer
            .harm
            .as_ref()
            .map(|harm| format!(" Shortest counterexample: {} steps.", harm.steps));
        lines.push(format!("{cause}.{}", steps.unwrap_or_default()));
    }
    lines.extend(answer.remarks());
    match answer.harm.as_ref().and_then(|harm| harm.link.as_ref()) {
        Some(link) if with_link => {
            lines.push(format!("link (while script/server runs): {PAGE}{link}"))
        }
        Some(_) => lines.push("help: --link prints a link that plays the counterexample".into()),
        None => {}
    }
    lines.join("\n") + "\n"
}

/// Reads the quoted lines from their files again. Retaining every line during validation would double the memory. Lines
/// from a pipe cannot be read again, so they are not quoted.
fn quotes<'a>(locations: impl Iterator<Item = Location<'a>>) -> BTreeMap<(&'a str, u32), String> {
    let mut wanted: BTreeMap<&str, Vec<u32>> = BTreeMap::new();
    for (file, _, line) in locations
        .filter(|(file, unit, _)| *unit == "line" && *file != STDIN && Path::new(file).is_file())
    {
        wanted.entry(file).or_default().push(line);
    }
    let mut quotes = BTreeMap::new();
    for (file, numbers) in wanted {
        let Ok(input) = open(Path::new(file)) else {
            continue;
        };
        let (mut input, mut bytes) = (BufReader::new(input), Vec::new());
        let (mut number, last) = (0, numbers.iter().copied().max().unwrap_or(0));
        while number < last
            && input
                .read_until(b'\n', &mut bytes)
                .is_ok_and(|read| read > 0)
        {
            // As in `Reader::bytes`, a line ends with LF, CRLF or CR.
            let lines = bytes.strip_suffix(b"\r\n").unwrap_or(&bytes);
            for line in lines.split(|byte| *byte == b'\r') {
                number += 1;
                if numbers.contains(&number) {
                    let text = String::from_utf8_lossy(line);
                    // Skip a lone brace, which is the first line of a pretty-printed object.
                    let text = Some(text.trim()).filter(|text| text.len() > 2);
                    quotes.extend(text.map(|text| ((file, number), shorten(text, MAX_QUOTED))));
                }
            }
            bytes.clear();
        }
    }
    quotes
}
