//! Heuristics that distinguish unrelated output in a trace, which is skipped, from a damaged or misspelled protocol
//! line, which is an error.
//!
//! The [`Vocabulary`] has the trace's names for steps and fields. The first five [`STEPS`] are prepare, promise,
//! propose, accept and learn.

use strsim::osa_distance;

use crate::base::shorten;
use crate::scenario::json::{Json, Node};

use super::json_value::{Object, field, word};
use super::vocabulary::{Name, STEPS, Vocabulary};

/// Substrings that mark a step's name as the refusal of a request.
const REFUSALS: [&str; 11] = [
    "nack", "nak", "reject", "refus", "denied", "deny", "preempt", "ignor", "declin", "stale",
    "fail",
];
/// Substrings that mark a step's name as irrelevant to safety.
const HARMLESS: [&str; 12] = [
    "heartbeat",
    "timeout",
    "timer",
    "tick",
    "ping",
    "retry",
    "backoff",
    "drop",
    "sent",
    "recv",
    "receive",
    "send",
];
/// Substrings that suggest that a step's name is a synonym for a step of the protocol.
const SYNONYMS: [&str; 12] = [
    "promis", "accept", "learn", "vote", "commit", "decid", "decision", "chose", "1a", "1b", "2a",
    "2b",
];
/// Substrings that mark a step's name as a change of the set of acceptors.
const MEMBERSHIP: [&str; 7] = [
    "reconf",
    "member",
    "confchange",
    "configchange",
    "addnode",
    "removenode",
    "addacceptor",
];

/// The classification of a step with an unknown name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unknown {
    Harmless,
    Membership,
    /// The step may be a protocol step under another name.
    Suspect,
}

fn has_any(step: &str, parts: &[&str]) -> bool {
    let step = step.to_ascii_lowercase().replace(['_', '-', ' '], "");
    parts.iter().any(|part| step.contains(part))
}

pub fn is_refusal(step: &str) -> bool {
    has_any(step, &REFUSALS)
}

fn is_near(one: &str, other: &str, edits: usize) -> bool {
    one.len().abs_diff(other.len()) <= edits
        && osa_distance(&one.to_ascii_lowercase(), &other.to_ascii_lowercase()) <= edits
}

/// Classifies a step that the vocabulary does not have.
pub fn unknown_step(vocabulary: &Vocabulary, object: &Object, step: &str) -> Unknown {
    if is_refusal(step) {
        return Unknown::Harmless;
    }
    if has_any(step, &MEMBERSHIP) {
        return Unknown::Membership;
    }
    let has = |name| vocabulary.get(object, name).is_some();
    let is_like = has_any(step, &SYNONYMS)
        || vocabulary
            .protocol_steps()
            .take(5)
            .any(|known| is_near(known, step, 2));
    let is_about_it = has(Name::Ballot) || has(Name::Value);
    // A step is suspect if its name resembles a protocol step's and it has a protocol field, or if it has a ballot and
    // is not known to be harmless.
    match is_like && (is_about_it || has(Name::Node))
        || has(Name::Ballot) && !has_any(step, &HARMLESS)
    {
        true => Unknown::Suspect,
        false => Unknown::Harmless,
    }
}

/// Returns whether a line says that its request was refused, as in `"ok": false` or `"result": "rejected"`.
pub fn is_refused(vocabulary: &Vocabulary, object: &Object, step: &str) -> bool {
    object
        .iter()
        .filter(|(name, _)| !vocabulary.reads(name))
        .any(|(name, node)| {
            let value_text = word(node).unwrap_or(node.json.kind());
            let is =
                |text: &str, all: &[&str]| all.iter().any(|one| one.eq_ignore_ascii_case(text));
            is(name, &["ok", "success", "granted"]) && is(value_text, &["false", "0", "no"])
                || is(
                    name,
                    &[if step == "promise" {
                        "promised"
                    } else {
                        "accepted"
                    }],
                ) && is(value_text, &["false"])
                || is(name, &["rejected", "refused", "denied", "nack"])
                    && is(value_text, &["true", "1", "yes"])
                || is(name, &["status", "result", "outcome", "reply", "response"])
                    && is_refusal(value_text)
        })
}

/// Returns whether text looks like a step that was printed as a struct, as in `{Node:A Step:accept Ballot:1}`.
pub fn is_debug_output(vocabulary: &Vocabulary, text: &str) -> bool {
    if !text.contains('{') || text.contains("\":") {
        return false;
    }
    let text = text.to_ascii_lowercase();
    let after = |name| {
        text.split_once(&format!("{}:", vocabulary.leaf(name).to_ascii_lowercase()))
            .map(|(_, rest)| rest)
    };
    let step = after(Name::Step).and_then(|rest| {
        rest.split(|c: char| !c.is_alphanumeric() && c != '_')
            .find(|word| !word.is_empty())
    });
    after(Name::Node).is_some()
        && step
            .and_then(|step| vocabulary.step(step))
            .is_some_and(|step| STEPS[..5].contains(&step))
}

/// Returns the name of a field of `object` that is one typo away from `name`, and that the vocabulary does not use for
/// anything else.
pub fn misspelled<'o>(vocabulary: &Vocabulary, object: &'o Object, name: Name) -> Option<&'o str> {
    // These are one typo away from `node`, `vote` or `step`, but are real words, so they do not count as typos.
    let is_word = |other: &str| ["note", "voter", "stop", "steps"].contains(&other);
    let mut names = object.iter().map(|(other, _)| &**other);
    names.find(|other| {
        is_near(other, vocabulary.theirs(name), 1) && !is_word(other) && !vocabulary.reads(other)
    })
}

/// Returns the dotted path of a field whose value is the name of a protocol step.
pub fn step_path(vocabulary: &Vocabulary, object: &Object) -> Option<String> {
    let is_step = |node: &Node| {
        word(node)
            .and_then(|text| vocabulary.step(text))
            .is_some_and(|step| STEPS[..5].contains(&step))
    };
    object.iter().find_map(|(name, node)| match &node.json {
        Json::Object(inner) => {
            step_path(vocabulary, inner).map(|path| format!("{}.{path}", shorten(name, 40)))
        }
        _ => is_step(node).then(|| shorten(name, 40)),
    })
}

/// Returns whether an object without a `step` field nevertheless looks like a protocol line.
pub fn lacks_step(vocabulary: &Vocabulary, object: &Object) -> bool {
    let has = |name| vocabulary.get(object, name).is_some();
    let has_payload = has(Name::Value) || has(Name::Vote) || has(Name::Votes);
    if !has(Name::Node) || !(has(Name::Ballot) || has_payload) {
        // An object without the fields of a step is a protocol line only if one of its fields holds a complete step.
        let is_whole = |inner: &Object| {
            ["step", "node"]
                .iter()
                .all(|name| field(inner, name).is_some())
        };
        let wraps = |node: &Node| matches!(&node.json, Json::Object(inner) if is_whole(inner) && step_path(vocabulary, inner).is_some());
        return object.iter().any(|(_, node)| wraps(node));
    }
    let is_message = ["msg", "message"]
        .iter()
        .any(|name| field(object, name).is_some());
    misspelled(vocabulary, object, Name::Step).is_some()
        || has(Name::Ballot) && has_payload && !is_message
        || step_path(vocabulary, object).is_some_and(|path| !path.contains('.'))
}

/// Returns whether text that could not be parsed contains a fragment of a protocol line.
pub fn is_suspect(vocabulary: &Vocabulary, text: &str) -> bool {
    // Looks for the name in quotes, followed by a colon or by the end of the text.
    let is_key = |name: &str, quotes: &[char]| {
        text.match_indices(name).any(|(at, _)| {
            let after = text[at + name.len()..]
                .trim_start_matches('\\')
                .strip_prefix(quotes);
            text[..at].ends_with(quotes)
                && after.is_some_and(|rest| rest.is_empty() || rest.trim_start().starts_with(':'))
        })
    };
    text.contains(['"', '\''])
        && (is_key(vocabulary.leaf(Name::Step), &['"', '\''])
            || [Name::Node, Name::Ballot, Name::Vote, Name::Votes]
                .iter()
                .any(|&name| is_key(vocabulary.leaf(name), &['"']))
            || is_key("acceptors", &['"']))
}
