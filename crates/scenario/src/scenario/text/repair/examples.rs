//! Writes examples of the kind of line that a wrong one starts to be.

use crate::base::is_blank;
use crate::simulation::Setup;

use super::super::advice::nearest_first;
use super::super::names::quote_name;
use super::super::words::{Form, VERBS, head, is_reserved, quote, split};

/// Returns lines with the same keyword or verb, for the script's own processes.
pub(super) fn examples(line: &str, setup: &Setup) -> Vec<String> {
    let names = Vec::from_iter(setup.processes.iter().map(|spec| quote_name(&spec.name)));
    let majority = setup
        .processes
        .iter()
        .filter(|spec| spec.roles.acceptor)
        .count()
        / 2
        + 1;
    let (keyword, rest) = head(line);
    let arguments = match &*keyword {
        "servers" | "acceptors" => vec!["A B C".into()],
        "proposers" => vec!["P Q".into()],
        "learners" => vec!["L".into()],
        "quorums" | "quorum" => vec![format!("prepare {majority}, accept {majority}")],
        "break" => {
            let rules = setup.protocol.mutations();
            let rules = Vec::from_iter(rules.iter().map(|rule| rule.name()));
            nearest_first(rest, &rules)
                .into_iter()
                .map(String::from)
                .collect()
        }
        "protocol" => vec![setup.protocol.name().into()],
        "view" => vec!["sequence".into()],
        "lang" => vec!["en".into()],
        "expect" => vec!["nothing chosen".into(), "no violation".into()],
        "crash" | "restart" => names,
        "partition" => Vec::from_iter(
            names
                .split_first()
                .map(|(first, others)| format!("{first} | {}", others.join(" "))),
        ),
        _ => return actions(line, &names),
    };
    arguments
        .iter()
        .map(|text| format!("{keyword} {text}"))
        .collect()
}

/// Returns actions with the verb of a line: first with as much of the line as fits, and then for each process.
fn actions(line: &str, names: &[String]) -> Vec<String> {
    let words = split(line, Form::Action).unwrap_or_default();
    let Some(at) = words.iter().position(|word| VERBS.contains(&&*word.key)) else {
        return Vec::new();
    };
    let verb = &*words[at].key;
    let mut named = Vec::from_iter(words.iter().map(|word| quote_name(&word.text)));
    // The first word may be a proposer that joins in this line.
    let subject = (at == 1).then(|| named.remove(0));
    named.retain(|name| names.contains(name));
    let subject = subject.or_else(|| (!named.is_empty()).then(|| named.remove(0)));
    let has = |key: &str| words.iter().any(|word| word.key == key);
    let object = match verb {
        "proposes" | "propose" => match words.get(at + 1) {
            Some(value) if !is_blank(&value.text) && !is_reserved(&value.key) => quote(&value.text),
            _ => "x".into(),
        },
        "retries" | "retry" | "crashes" | "restarts" => String::new(),
        _ if has("all") || named.is_empty() => "-> all".into(),
        _ => {
            let fault = if has("twice") {
                " twice"
            } else if has("lost") && !has("reply") || has("drop") {
                " lost"
            } else {
                ""
            };
            format!("-> {}{fault}", named.join(" "))
        }
    };
    // Proposers are usually declared last.
    let subjects = subject.iter().chain(names.iter().rev());
    subjects
        .map(|subject| format!("{subject} {verb} {object}").trim_end().into())
        .collect()
}
