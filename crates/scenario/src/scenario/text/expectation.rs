//! Checks the `expect` lines of a text script where they stand.

use std::sync::Arc;

use crate::base::{Ballot, ProcessId, Value, t};
use crate::clients::chosen_log;
use crate::protocol::multi::NOOP;
use crate::protocol::{Any, Invariant};
use crate::scenario::{Expect, Expected};

use super::advice::{advised, shown};
use super::caption::{in_slot, listed, named, number, vote_text};
use super::dialect::{Dialect, Placed};
use super::names::process;
use super::rehearsal::Rehearsal;
use super::statement::{Claim, Expectation, ExpectedValue};
use super::words::Checked;

/// Whether a valid expectation holds, or else what is true instead.
type Verdict = Result<(), String>;

/// Checks an expectation now, and adds it to the scenario's if it holds.
///
/// # Errors
/// Fails if it names a process or a ballot that does not exist.
pub(super) fn check(
    expectation: &Expectation,
    rehearsal: &Rehearsal,
    expect: &mut Expect,
) -> Checked<Verdict> {
    let cluster = &rehearsal.cluster;
    Ok(match expectation {
        Expectation::Chosen { slot, value } if rehearsal.setup.protocol.has_log() => {
            chosen_in_log(*slot, value.as_ref(), rehearsal)
        }
        Expectation::Chosen { value, .. } => chosen(value.as_ref(), rehearsal).map(|()| {
            let text = cluster
                .chosen()
                .map(|vote| cluster.text(vote.value).clone());
            expect.chosen = text.map_or(Expected::Nothing, Expected::Just);
        }),
        Expectation::Log { whole, split } => log(split, rehearsal)
            .or_else(|_| log(whole, rehearsal))
            .map(|()| expect.log = Some(chosen_log(cluster))),
        Expectation::Violation(invariant) => violation(*invariant, rehearsal)
            .map(|()| expect.violation = invariant.map_or(Expected::Nothing, Expected::Just)),
        Expectation::Acceptors(names, claim) => {
            let mut verdict = Ok(());
            for name in names {
                let acceptor = process(&rehearsal.setup, name)?;
                verdict = verdict.and(claimed(acceptor, claim, rehearsal)?);
            }
            verdict
        }
    })
}

/// Withdraws the expectations that a further action could make false. A choice or a violation lasts.
pub(super) fn expire(expect: &mut Expect) {
    if expect.chosen == Expected::Nothing {
        expect.chosen = Expected::Anything;
    }
    if expect.violation == Expected::Nothing {
        expect.violation = Expected::Anything;
    }
    expect.log = None;
}

/// Returns whether a written value means this one. The no-op has several spellings.
fn means(written: &ExpectedValue, value: Value, rehearsal: &Rehearsal) -> bool {
    let (cluster, letters) = (&rehearsal.cluster, written.text.replace(['-', '_'], ""));
    let is_no_op = rehearsal.setup.protocol.has_log() && value == NOOP;
    written.matches(cluster.text(value))
        || is_no_op
            && letters.eq_ignore_ascii_case("noop")
            && !cluster.values().contains(&written.text.as_str().into())
}

fn violation(expected: Option<Invariant>, rehearsal: &Rehearsal) -> Verdict {
    let cluster = &rehearsal.cluster;
    match (
        expected,
        cluster.invariants().find(|(_, failure)| failure.is_some()),
    ) {
        (None, Some((invariant, _))) => Err(t!(
            "expected no violation, but {invariant} is violated.",
            invariant = invariant.name()
        )),
        (Some(invariant), _) if cluster.failure(invariant).is_none() => Err(t!(
            "expected a violation of {invariant}, but it holds here.",
            invariant = invariant.name()
        )),
        _ => Ok(()),
    }
}

fn chosen(expected: Option<&ExpectedValue>, rehearsal: &Rehearsal) -> Verdict {
    let (cluster, names) = (&rehearsal.cluster, rehearsal.names());
    let tallies = cluster.votes_cast().iter().filter(|tally| {
        expected.is_some_and(|value| value.matches(cluster.text(tally.vote.value)))
    });
    let best = tallies
        .map(|tally| cluster.quorums().votes().count(&tally.voted_by))
        .max();
    let actual = match (cluster.chosen(), best) {
        (None, _) if expected.is_none() => return Ok(()),
        (_, Some((have, need))) if have >= need => return Ok(()),
        (Some(vote), _) => t!(
            "{value} is chosen in {ballot}",
            value = shown(cluster.text(vote.value)),
            ballot = named(&names, vote.ballot)
        ),
        (None, Some((count, need))) => t!(
            "nothing is: its best ballot has {have} vote and needs {need}"
                | "nothing is: its best ballot has {have} votes and needs {need}",
            have = number(count.into()),
            need = number(need.into())
        ),
        (None, None) => t!("no acceptor has voted for it").into(),
    };
    let advice = expected.map_or_else(String::new, |_| order_advice(rehearsal));
    Err(advised(
        unmet(&expected_choice(expected, None), &actual),
        &advice,
    ))
}

/// Joins two clauses: what a line expects, and what is true instead.
fn unmet(expected: &str, actual: &str) -> String {
    t!("{expected}, but {actual}.")
}

fn expected_choice(value: Option<&ExpectedValue>, slot: Option<u32>) -> String {
    match (value.map(|value| shown(&value.text)), slot) {
        (None, None) => t!("expected nothing to be chosen").into(),
        (None, Some(slot)) => t!("expected nothing to be chosen in slot {slot}"),
        (Some(value), None) => t!("expected {value} to be chosen"),
        (Some(value), Some(slot)) => t!("expected {value} to be chosen in slot {slot}"),
    }
}

/// Points at a line in which the order of the promises mattered, if there is one.
fn order_advice(rehearsal: &Rehearsal) -> String {
    rehearsal.late_reports.as_ref().map_or_else(String::new, |(line, late)| {
        t!(
            "A proposer acts on the first quorum of promises, so in line {line}, list {who} first.",
            who = rehearsal.names().list(late)
        )
    })
}

/// Checks what is chosen in one slot, or without a slot, in any.
fn chosen_in_log(
    slot: Option<u32>,
    expected: Option<&ExpectedValue>,
    rehearsal: &Rehearsal,
) -> Verdict {
    let cluster = &rehearsal.cluster;
    let slots = slot.map_or_else(|| 1..=chosen_log(cluster).len() as u32, |slot| slot..=slot);
    let mut votes = slots.flat_map(|slot| {
        cluster
            .chosen_in(slot)
            .into_iter()
            .chain(cluster.conflict_in(slot).into_iter().flatten())
    });
    let holds = match expected {
        None => votes.next().is_none(),
        Some(expected) => votes.any(|vote| means(expected, vote.value, rehearsal)),
    };
    (holds.then_some(())).ok_or_else(|| {
        let error = unmet(
            &expected_choice(expected, slot),
            &actual_log(slot, rehearsal),
        );
        advised(error, &order_advice(rehearsal))
    })
}

fn log(commands: &[Option<ExpectedValue>], rehearsal: &Rehearsal) -> Verdict {
    let length = commands.len().max(chosen_log(&rehearsal.cluster).len());
    (0..length).try_for_each(|index| {
        chosen_in_log(
            Some(index as u32 + 1),
            commands.get(index).and_then(Option::as_ref),
            rehearsal,
        )
    })
}

/// Says what is chosen in a slot, and in the log up to shortly after it.
fn actual_log(slot: Option<u32>, rehearsal: &Rehearsal) -> String {
    let log = chosen_log(&rehearsal.cluster);
    let entry = |command: &Option<Arc<str>>| {
        command
            .as_deref()
            .map_or(t!("an empty slot" @ "nothing").into(), shown)
    };
    let whole = match log.len() {
        0 => t!("the log is empty").into(),
        1..=8 => t!(
            "the log is {commands}",
            commands = Vec::from_iter(log.iter().map(entry)).join(", ")
        ),
        count => t!("the log has {count} slot" | "the log has {count} slots"),
    };
    match slot.map(|slot| log.get(slot as usize - 1)) {
        None => whole,
        Some(Some(Some(value))) => {
            t!("is chosen" @ "{value} is, and {clause}", value = shown(value), clause = whole)
        }
        Some(_) => t!("is chosen" @ "nothing is, and {clause}", clause = whole),
    }
}

fn claimed(acceptor: ProcessId, claim: &Claim, rehearsal: &Rehearsal) -> Checked<Verdict> {
    let names = rehearsal.names();
    let name = names.name(acceptor);
    let node = rehearsal
        .cluster
        .process(acceptor)
        .map(|process| &process.node);
    let Some((node, stored)) = node.and_then(|node| Some((node, node.acceptor()?))) else {
        return Err(t!("{name} is not an acceptor."));
    };
    let (Claim::Promised(label) | Claim::Voted { label, .. } | Claim::Rejected(label)) = claim;
    let ballot = label
        .as_ref()
        .map(|label| rehearsal.ballot(label))
        .transpose()?;
    let ballot_text = ballot.map(|ballot| names.ballot_text(ballot));
    let votes = Any::votes(node);
    let (holds, expected, actual) = match claim {
        Claim::Promised(_) => {
            let actual = match stored.promised() {
                Some(promised) => t!(
                    "its highest promise is {ballot}",
                    ballot = names.ballot_text(promised)
                ),
                None => t!("it has promised nothing").into(),
            };
            let expected = match ballot_text {
                Some(ballot) => t!("expected {name} to have promised {ballot}"),
                None => t!("expected {name} to have promised nothing"),
            };
            (stored.promised() == ballot, expected, actual)
        }
        Claim::Voted { slot, value, .. } => {
            voted(&name, votes, *slot, value.as_ref(), ballot, rehearsal)
        }
        Claim::Rejected(_) => {
            let mut rejections = rehearsal
                .rejections
                .iter()
                .filter(|it| it.0 == acceptor)
                .map(|it| it.1);
            let found = rejections.find(|&other| ballot.is_none_or(|it| it == other));
            let vote = votes
                .into_iter()
                .find(|(_, vote)| Some(vote.ballot) == ballot);
            let actual = match (found, vote) {
                (Some(found), _) => t!("it rejected {ballot}", ballot = names.ballot_text(found)),
                (_, Some(vote)) => t!(
                    "it voted for {vote}. An acceptor rejects only a ballot below its promise",
                    vote = vote_text(&names, vote)
                ),
                _ if stored.promised() == ballot => t!("it promised that ballot").into(),
                _ => t!("has not rejected it" @ "it has not").into(),
            };
            let expected = match ballot_text {
                Some(ballot) => t!("expected {name} to have rejected {ballot}"),
                None => t!("expected {name} to have rejected nothing"),
            };
            (found == ballot, expected, actual)
        }
    };
    Ok(holds.then_some(()).ok_or_else(|| unmet(&expected, &actual)))
}

/// Returns whether an acceptor's votes include the claimed one, what is claimed, and what is true.
fn voted(
    name: &str,
    mut votes: Vec<Placed>,
    slot: Option<u32>,
    value: Option<&ExpectedValue>,
    ballot: Option<Ballot>,
    rehearsal: &Rehearsal,
) -> (bool, String, String) {
    let names = rehearsal.names();
    votes.retain(|vote| slot.is_none() || vote.0 == slot);
    let holds = value.map_or(votes.is_empty(), |value| {
        let mut votes = votes
            .iter()
            .filter(|(_, vote)| ballot.is_none_or(|it| it == vote.ballot));
        votes.any(|(_, vote)| means(value, vote.value, rehearsal))
    });
    let vote = value.map(|value| in_slot(shown(&value.text), slot));
    let expected = match (vote, ballot.map(|it| names.ballot_text(it)), slot) {
        (Some(vote), Some(ballot), _) => {
            t!("expected {name} to have voted for {vote} in ballot {ballot}")
        }
        (Some(vote), None, _) => t!("expected {name} to have voted for {vote}"),
        (None, _, Some(slot)) => t!("expected {name} to have voted for nothing in slot {slot}"),
        (None, _, None) => t!("expected {name} to have voted for nothing"),
    };
    let actual = match votes.is_empty() {
        true => t!("it has no vote").into(),
        false => t!(
            "it last voted for {votes}",
            votes = listed(votes.iter().map(|&it| vote_text(&names, it)).collect())
        ),
    };
    (holds, expected, actual)
}
