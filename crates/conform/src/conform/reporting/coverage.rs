//! Describes what the verdict on a trace covers: the rules that were and were not checked, the assumptions, and
//! warnings.
//!
//! Most traces have one logged step per line. The flag `is_whole_run` marks a trace that is instead one text in a fixed
//! format, such as TLC's output, to which the user cannot add fields. `at` is the index of a step in the trace.

use super::sentences::{Describer, MAX_LISTED, and, count};
use crate::conform::checking::finding::Reason;
use crate::conform::checking::validator::Validator;
use crate::conform::reading::changes::CHANGE;
use crate::conform::reading::header::Basis;
use crate::conform::reading::trace::{Step, Votes};
use crate::conform::reading::variant::Variant;

/// How many steps of each kind a trace has. Promises and votes of servers that are not acceptors do not count.
#[derive(Clone, Copy, Debug, Default)]
pub struct Counts {
    promises: usize,
    /// Promises whose line does not say which vote they report.
    without_vote_field: usize,
    votes: usize,
    learns: usize,
    /// Promises, votes and `learn` steps without a usable timestamp.
    untimed: usize,
}

impl Counts {
    pub fn of(validator: &Validator) -> Self {
        let mut counts = Self::default();
        for entry in &validator.trace.entries {
            match entry.step {
                _ if validator.trace.is_by_standby(entry) => continue,
                Step::Promise { votes, .. } => {
                    counts.promises += 1;
                    counts.without_vote_field += usize::from(votes == Votes::UNLOGGED);
                }
                Step::Accept { .. } => counts.votes += 1,
                Step::Learn { .. } => counts.learns += 1,
                _ => continue,
            }
            counts.untimed += usize::from(entry.time.is_nan());
        }
        counts
    }
}

/// Returns the rules that the trace's steps exercised.
pub fn checked(validator: &Validator, counts: Counts) -> Vec<&'static str> {
    let (promises, votes) = (counts.promises > 0, counts.votes > 0);
    let is_timed = validator.trace.header.has_shared_clock && counts.untimed == 0;
    let rules = [
        ("no vote below a promise", promises && votes),
        (
            "promises report the last vote",
            counts.promises > counts.without_vote_field,
        ),
        ("one value per ballot", votes),
        (
            "a quorum of promises per ballot",
            promises && votes && validator.findings.assumed == 0,
        ),
        (
            "proposers adopt the highest reported vote",
            promises && votes,
        ),
        ("at most one value is chosen", votes),
        ("only chosen values are learned", counts.learns > 0),
        (
            "no value is learned before it is chosen",
            counts.learns > 0 && is_timed,
        ),
        (
            "no vote before its quorum of promises",
            promises && votes && validator.findings.assumed == 0 && is_timed,
        ),
    ];
    rules
        .into_iter()
        .filter(|(_, is_checked)| *is_checked)
        .map(|(rule, _)| rule)
        .collect()
}

/// Returns sentences about the fields that were not checked, because they were unknown or missing.
pub fn unchecked_fields(validator: &Validator, counts: Counts) -> Vec<String> {
    let (trace, mut all) = (validator.trace, Vec::new());
    if !trace.source.ignored.is_empty() {
        let names = and(trace.source.ignored.iter().cloned());
        all.push(format!(
            "unknown fields ({names}); if one is a key, a slot or a vote, name it with --map"
        ));
    }
    if counts.without_vote_field > 0 && !trace.source.is_whole_run {
        all.push(format!(
            "the votes that promises report, because {} of {} have no vote field",
            counts.without_vote_field, counts.promises
        ));
    }
    all
}

/// Returns the rules that the trace's steps did not exercise, as sentences.
pub fn unchecked_rules(validator: &Validator, counts: Counts) -> Vec<String> {
    let (trace, mut all) = (validator.trace, Vec::new());
    if counts.without_vote_field > 0 && trace.source.is_whole_run {
        all.push("the votes that promises report, because this format does not have them".into());
    }
    if counts.promises > 0 && counts.votes == 0 {
        all.push("phase 2, because the trace has no accept lines".into());
    }
    if counts.promises + counts.votes > 0 && counts.learns == 0 {
        all.push("what is learned or committed, because the trace has no learn lines".into());
    }
    if trace.header.has_shared_clock && counts.untimed > 0 {
        all.push(format!(
            "the timing of {} without a numeric or RFC 3339 timestamp",
            count(counts.untimed, "step", "steps")
        ));
    } else if !trace.header.has_shared_clock
        && (counts.learns > 0 || counts.votes > 0 && !trace.source.is_whole_run)
    {
        all.push("whether a value is voted for or learned too early, which needs timestamps and --shared-clock".into());
    }
    all
}

/// Returns the safe variants of Paxos that the trace shows, as sentences. With `--strict`, an undeclared variant is a
/// violation instead, and is left out.
pub fn variants(validator: &Validator) -> Vec<String> {
    let describe = |&(variant, at): &(Variant, u32)| {
        let (who, line) = (
            Describer(validator).node(at),
            validator.trace.source.cite(validator.trace.entry(at).line),
        );
        format!(
            "safe variant {}: {who} {} ({line})",
            variant.name(),
            variant.meaning()
        )
    };
    let is_allowed = |(variant, _): &&(Variant, u32)| {
        !validator.trace.header.is_strict || validator.trace.header.allowed.contains(variant)
    };
    validator
        .findings
        .variants
        .iter()
        .filter(is_allowed)
        .map(describe)
        .collect()
}

/// Returns what was assumed or skipped, as sentences.
pub fn notes(validator: &Validator) -> Vec<String> {
    let (header, source, mut all) = (&validator.trace.header, &validator.trace.source, Vec::new());
    if validator.trace.is_multi() && !header.is_protocol_declared {
        all.push("read as Multi-Paxos, because its promises span slots".into());
    }
    if header.basis == Basis::Majorities {
        let acceptors = Describer(validator).acceptors(header.quorums.acceptors().iter());
        all.push(format!("assumed majorities of {acceptors}; --acceptors, --phase1 and --phase2 declare other quorums"));
    }
    // The servers that promise or vote although they are not acceptors.
    let mut standbys: Vec<String> = Vec::new();
    for (at, entry) in (0..).zip(&validator.trace.entries) {
        if validator.trace.is_by_standby(entry) && standbys.len() <= MAX_LISTED {
            let name = Describer(validator).node(at);
            if !standbys.contains(&name) {
                standbys.push(name);
            }
        }
    }
    if !standbys.is_empty() {
        all.push(format!(
            "promises and votes of {} do not count, because only declared acceptors form quorums; \
             if the acceptors change, declare it, as in {CHANGE}",
            and(standbys.into_iter())
        ));
    }
    if !header.changes.is_empty() {
        let changes = count(
            header.changes.len() as _,
            "membership change",
            "membership changes",
        );
        all.push(format!(
            "took {changes} as declared, without checking the log"
        ));
    }
    all.extend(
        validator
            .trace
            .ties
            .describe()
            .map(|how| format!("the acceptors break ties between ballots {how}")),
    );
    let unrelated = (source.unrelated > 0)
        .then(|| count(source.unrelated, "unrelated line", "unrelated lines"));
    let names = and(source
        .skipped_names
        .iter()
        .filter(|name| !name.is_empty())
        .cloned());
    let steps = (source.skipped > 0).then(|| {
        format!(
            "{} ({names})",
            count(source.skipped, "other step", "other steps")
        )
    });
    all.extend(
        unrelated
            .into_iter()
            .chain(steps)
            .reduce(|one, other| format!("{one} and {other}"))
            .map(|what| format!("skipped {what}")),
    );
    all
}

/// Returns what may be wrong although it is not a violation, as sentences.
pub fn warnings(validator: &Validator, conforms: bool) -> Vec<String> {
    let (trace, mut all) = (validator.trace, Vec::new());
    if !trace.source.cut.is_empty() {
        all.push(format!(
            "skipped what is cut off in {}",
            and(trace.source.cut.iter().map(|&line| trace.source.cite(line)))
        ));
    }
    if conforms && !trace.header.quorums.intersect() {
        all.push(
            "the declared quorums do not all intersect, so another run could choose two values"
                .into(),
        );
    }
    if let Some((at, why)) = conforms.then(|| validator.too_early()).flatten() {
        let cite = |at| trace.source.cite(trace.entry(at).line);
        let needed = match why {
            Reason::LearnedEarly(vote) => format!("the vote that chooses it ({})", cite(vote)),
            _ => "the promises that allow it".into(),
        };
        all.push(format!(
            "by the timestamps, {} ({}) before {needed}. Clock skew can explain that; \
             if all timestamps come from one clock, pass --shared-clock",
            Describer(validator).step(at, 1),
            cite(at)
        ));
    }
    all
}
