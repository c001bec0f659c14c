//! Writes the target of a reachability search (a [`Wanted`]) as a TLA+ invariant. TLC reports it as violated exactly if
//! `paxos check` reaches the target.
//!
//! The target is either a state that satisfies some [`Term`]s, or a terminal state in which nothing is chosen
//! ([`Wanted::Rest`]).

use crate::checker::{Fair, Term, Wanted};

use super::module::members;

/// The name of the invariant.
pub(super) const NAME: &str = "NotThere";

/// Returns the definition of the invariant. Each entry of `wanted` has its slot, numbered from 1, or `None` for
/// single-decree Paxos. `acceptors` and `values` are their names as TLA+ strings.
pub(super) fn definition(
    wanted: &[(Option<u32>, &Wanted)],
    acceptors: &[String],
    values: &[String],
    ballots: u32,
) -> String {
    let mut all = String::new();
    for &(slot, wanted) in wanted {
        match wanted {
            Wanted::State(terms) => {
                all.extend(
                    terms
                        .iter()
                        .map(|term| format!("    /\\ {}\n", holds(*term, slot, acceptors, values))),
                );
            }
            Wanted::Rest(fair) => {
                let rests = terminal_state(*fair, acceptors, ballots, slot.is_some());
                return format!(
                    "{rests}{NAME} == Rests => \\E v \\in Values : {}",
                    is_chosen("v", slot)
                );
            }
        }
    }
    format!(
        "\\* The target state. TLC reports the path to it as a violation.\n{NAME} == ~ (\n{all})"
    )
}

fn is_chosen(value: &str, slot: Option<u32>) -> String {
    slot.map_or_else(
        || format!("IsChosen({value})"),
        |slot| format!("{value} \\in Chosen({slot})"),
    )
}

/// Returns the TLA+ condition for a term.
fn holds(term: Term, slot: Option<u32>, acceptors: &[String], values: &[String]) -> String {
    let who = |acceptor: u32| format!("\"{}\"", acceptors[acceptor as usize]);
    let value = |value: u32| format!("\"{}\"", values[value as usize]);
    let vote = |acceptor: u32, variable: &str, field: &str| match slot {
        Some(slot) => format!("vote[{}][{slot}].{field}", who(acceptor)),
        None => format!("{variable}[{}]", who(acceptor)),
    };
    let voted_in = |acceptor| vote(acceptor, "maxVBal", "bal");
    match term {
        Term::Vote {
            acceptor,
            vote: None,
        } => format!("{} = NoBallot", voted_in(acceptor)),
        Term::Vote {
            acceptor,
            vote: Some((ballot, voted)),
        } => {
            format!(
                "{} = {ballot} /\\ {} = {}",
                voted_in(acceptor),
                vote(acceptor, "maxVal", "val"),
                value(voted)
            )
        }
        Term::HasVoted { acceptor } => format!("{} # NoBallot", voted_in(acceptor)),
        Term::Promise { acceptor, ballot } => format!("maxBal[{}] = {ballot}", who(acceptor)),
        Term::Chosen(None) => format!(r"\A v \in Values : ~ {}", is_chosen("v", slot)),
        Term::Chosen(Some(chosen)) => is_chosen(&value(chosen), slot),
        Term::ChosenTwice => {
            let slot = slot.map_or_else(String::new, |slot| format!("{slot}, "));
            format!(
                r"\E v \in Values, b, c \in Ballots : b # c /\ IsChosenIn(b, {slot}v) /\ IsChosenIn(c, {slot}v)"
            )
        }
        // `GaveWay` means that a proposer has adopted a value other than its own.
        Term::GaveWay if slot.is_some() => {
            r#"\E m \in Sent("2a") : ~ IsOwn(m.bal, m.slot, m.val)"#.into()
        }
        Term::GaveWay => r#"\E m \in Sent("2a") : m.val \notin Wishes(m.bal)"#.into(),
    }
}

/// Defines `Rests`, which is true in a terminal state: one in which none of the `fair` processes can take a step. Those
/// are the processes that are assumed to keep running. Every run of a bounded model reaches such a state, so liveness
/// can be checked in it.
pub(super) fn terminal_state(
    fair: Fair,
    acceptors: &[String],
    ballots: u32,
    has_slots: bool,
) -> String {
    let proposes = match has_slots {
        true => r"\A s \in Slots, v \in Values : ~ ENABLED <<Phase2a(b, s, v)>>_vars",
        false => r"\A v \in Values : ~ ENABLED <<Phase2a(b, v)>>_vars",
    };
    let numbers = |set: u32| {
        let meant = (0..ballots).filter(|ballot| set >> ballot & 1 == 1);
        let meant: Vec<String> = meant.map(|ballot| ballot.to_string()).collect();
        format!("{{{}}}", meant.join(", "))
    };
    format!(
        "\\* A terminal state: no fair process can take a step.\n\
         Rests ==\n    \
         /\\ \\A b \\in {starts} : ~ ENABLED <<Phase1a(b)>>_vars\n    \
         /\\ \\A b \\in {leaders} : {proposes}\n    \
         /\\ \\A a \\in {acceptors} : ~ ENABLED <<Phase1b(a) \\/ Phase2b(a)>>_vars\n",
        starts = numbers(fair.starts),
        leaders = numbers(fair.proposes),
        acceptors = members(fair.acceptors, acceptors),
    )
}
