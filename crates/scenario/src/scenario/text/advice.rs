//! Explains words and lines that a text script does not have.

use crate::base::i18n::{add_sentence, translate};
use crate::base::{mark, shorten, t};
use crate::scenario::limits;
use crate::scenario::suggest::closest;

use super::words::{ARROW, Checked, KEYWORDS, SOFT_KEYWORDS, VERBS, Word, keys};

pub(super) const NEEDS_LOG: &str = mark!(
    "this script decides one value. For a log with slots, put “protocol multi-paxos” at the top."
);
pub(super) const NO_FAST_ROUNDS: &str =
    mark!("text has no fast rounds. Each ballot has a Prepare and then an Accept.");

/// Words for what text leaves out, with the explanation.
const LEFT_OUT: [(&[&str], &str); 5] = [
    (&["fast", "any"], NO_FAST_ROUNDS),
    (
        &["client", "clients", "request", "requests"],
        mark!("text has no clients. Give the value to a proposer, as in “P proposes x”."),
    ),
    (
        &[
            "learn", "learns", "learned", "commit", "commits", "decide", "decides", "decided",
            "success",
        ],
        mark!(
            "text has no learn or commit message. Learners get the votes with the replies to an Accept, and “expect chosen x” checks the outcome."
        ),
    ),
    (
        &[
            "heartbeat",
            "heartbeats",
            "leader",
            "leads",
            "elect",
            "elected",
        ],
        mark!(
            "text has no heartbeats or elections of their own. A server leads once a quorum has answered its “prepare”."
        ),
    ),
    (
        &["drop", "drops", "lose", "delay", "duplicate"],
        mark!(
            "end the arrow with “lost” or “twice”, as in “P prepare -> C lost”. To delay a message, leave its receiver out."
        ),
    ),
];

/// Returns a user's word for an error message.
pub(super) fn shown(word: &str) -> String {
    format!("“{}”", shorten(word, limits::NAME))
}

/// What a word was expected to name.
#[derive(Clone, Copy)]
pub(super) enum Term {
    Action,
    Invariant,
    Keyword,
    Process,
    Rule,
    View,
}

/// Says that `word` is not `what`, and suggests the word that is `meant` or else lists the `known` ones.
fn mismatch(word: &str, what: Term, meant: Option<&str>, known: &[&str]) -> String {
    let word = shown(word);
    let problem = match what {
        Term::Action => t!("{word} is not an action."),
        Term::Invariant => t!("{word} is not an invariant."),
        Term::Keyword => t!("{word} is not a keyword."),
        Term::Process => t!("{word} is not a process."),
        Term::Rule => t!("{word} is not a rule that can be broken."),
        Term::View => t!("{word} is not a view."),
    };
    let advice = match meant {
        Some(meant) => t!("Did you mean {word}?", word = shown(meant)),
        None => t!("Use one of these: {choices}.", choices = known.join(", ")),
    };
    advised(problem, &advice)
}

/// Appends a sentence of advice, which may be empty, to an error.
pub(super) fn advised(mut error: String, advice: &str) -> String {
    add_sentence(&mut error, advice);
    error
}

/// Says that `word` is not `what`, and suggests one of the `known` words or else lists them.
pub(super) fn unknown(word: &str, what: Term, known: &[&str]) -> String {
    mismatch(word, what, meant(word, known), known)
}

/// Returns the known word that a mistyped one resembles.
pub(super) fn meant<'a>(word: &str, known: &[&'a str]) -> Option<&'a str> {
    let other_case = known
        .iter()
        .copied()
        .find(|known| known.eq_ignore_ascii_case(word));
    let similar = |word: &str| closest(word, known.iter().copied());
    other_case
        .or(similar(word))
        .or(similar(&word.to_ascii_lowercase()))
}

/// Finds a word among the `known` ones, or lists them, nearest first.
pub(super) fn position(word: &str, what: Term, known: &[&str]) -> Checked<usize> {
    if let Some(found) = known
        .iter()
        .position(|name| name.eq_ignore_ascii_case(word))
    {
        return Ok(found);
    }
    Err(mismatch(word, what, None, &nearest_first(word, known)))
}

/// Sorts the `known` words by how much they resemble a mistyped one.
pub(super) fn nearest_first<'a>(word: &str, known: &[&'a str]) -> Vec<&'a str> {
    let typed = shorten(&word.to_ascii_lowercase(), limits::NAME);
    let mut nearest = known.to_vec();
    nearest.sort_by_cached_key(|name| {
        let edits = strsim::osa_distance(&typed, name);
        let is_far = !name.contains(&typed) && edits > typed.len() / 3;
        (u64::from(is_far), edits as u64)
    });
    nearest
}

/// Explains an invalid line if it has a word for something that text leaves out. `is_name` excludes processes' names.
pub(super) fn left_out(words: &[Word], is_name: &dyn Fn(&str) -> bool) -> Option<String> {
    let has = |terms: &[&str]| {
        let term = |word: &Word| terms.contains(&word.key.trim_end_matches(char::is_numeric));
        words.iter().any(|word| term(word) && !is_name(&word.text))
    };
    let states = [
        "accepted",
        "promised",
        "voted",
        "rejected",
        "state",
        "given",
        "initially",
        "initial",
    ];
    if has(&states) && !keys(words).contains(&ARROW) {
        let why = t!(
            "a run starts empty, so a line cannot set an acceptor’s state. Write the lines that lead to it; “paxos check --reach” finds a run to a given state. To check a state, write “expect A voted x”."
        );
        return Some(why.into());
    }
    LEFT_OUT
        .iter()
        .find(|(terms, _)| has(terms))
        .map(|(_, why)| translate(why).into())
}

/// Explains a line that has neither a keyword nor a verb.
pub(super) fn unknown_line(words: &[Word]) -> String {
    let keywords = [&KEYWORDS[..], &SOFT_KEYWORDS].concat();
    let first = words.first().map_or("", |word| &word.text);
    let before_arrow = words
        .iter()
        .position(|word| word.key == ARROW)
        .filter(|&at| at > 1);
    let mistyped_verb = words
        .iter()
        .skip(1)
        .find(|word| closest(&word.key, VERBS).is_some());
    let is_keyword = closest(&first.to_ascii_lowercase(), keywords.iter().copied()).is_some();
    match mistyped_verb.or(before_arrow.map(|at| &words[at - 1])) {
        _ if is_keyword && before_arrow.is_none() => unknown(first, Term::Keyword, &keywords),
        // The remaining verbs are other forms of these.
        Some(verb) => unknown(&verb.text, Term::Action, &VERBS[..9]),
        None => t!(
            "expected a line such as “acceptors A B C”, “P proposes x”, “P prepare -> A B”, “crash A”, “restart A”, “note: …” or “# …”."
        ).into(),
    }
}
