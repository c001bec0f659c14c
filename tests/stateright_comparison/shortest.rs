//! Checks that this project's checker and `stateright` find counterexamples of the same length, and that our checker's
//! counterexample is valid in the `stateright` model. The arguments of `Question::new` are the numbers of acceptors,
//! values and ballots.

use paxos_playground::checker::{self, Verdict};
use paxos_playground::protocol::single::Invariant;
use stateright::{Checker, Model as _};

use super::paxos::Action;
use super::{Question, RULES};

fn to_stateright(action: checker::Action) -> Action {
    match action {
        checker::Action::Phase1a { ballot } => Action::Phase1a(ballot),
        checker::Action::Phase1b { acceptor, ballot } => Action::Phase1b(acceptor as usize, ballot),
        checker::Action::Phase2a { ballot, value } => Action::Phase2a(ballot, value),
        checker::Action::Phase2b {
            acceptor,
            ballot,
            value,
        } => Action::Phase2b(acceptor as usize, ballot, value),
        checker::Action::Forget { acceptor, lost } => Action::Forget {
            acceptor: acceptor as usize,
            promise: lost.promise,
            vote: lost.vote,
        },
        checker::Action::Suggest { .. } | checker::Action::Vote { .. } => {
            unreachable!("only Paxos is compared: {action:?}")
        }
    }
}

/// Asserts that both checkers find a shortest violation of agreement of the same length, or none. Returns that length.
fn compare_counterexamples(question: &Question) -> Option<usize> {
    let found = question.theirs(true);
    let shortest = found
        .discovery("property")
        .map(|path| path.into_actions().len());
    let trace = match question.ours(Invariant::Agreement).verdict {
        Verdict::Holds => None,
        Verdict::Violated { trace, .. } => Some(trace),
        other => panic!("{other:?} {question:?}"),
    };
    assert_eq!(trace.as_ref().map(Vec::len), shortest, "{question:?}");
    if let Some(trace) = trace {
        let paxos = found.model();
        let agreed = paxos.properties()[0].condition;
        let mut state = paxos.init_states().remove(0);
        for action in trace {
            assert!(agreed(paxos, &state), "{question:?}: violated before");
            let next = paxos.next_state(&state, to_stateright(action));
            state = next.unwrap_or_else(|| panic!("{question:?}: {action:?} in {state:?}"));
        }
        assert!(!agreed(paxos, &state), "{question:?}: not violated");
    }
    shortest
}

#[test]
fn lengths_match_for_broken_rules_with_two_ballots() {
    let known = [
        ("shared-ballots", Some(9)),
        ("accept-ignores-promise", Some(12)),
        ("accept-keeps-promise", None),
        ("own-value-always", Some(12)),
        ("lowest-vote", None),
        ("any-vote", None),
        ("promise-hides-vote", Some(12)),
        ("amnesia-promise", Some(13)),
        ("amnesia-vote", Some(13)),
        ("learner-adds-ballots", None),
    ];
    for (mutation, steps) in known {
        let found = compare_counterexamples(&Question::new(3, 2, 2).breaking(&[mutation]));
        assert_eq!(found, steps, "{mutation}");
    }
}

#[test]
fn lengths_match_with_full_amnesia() {
    let forgets = Question::new(3, 2, 2)
        .own_values(&[0, 1])
        .breaking(&["amnesia"]);
    assert_eq!(compare_counterexamples(&forgets), Some(13));
}

#[test]
#[ignore = "slow"]
fn lengths_match_for_broken_rules_with_three_ballots() {
    for mutation in ["accept-keeps-promise", "lowest-vote", "any-vote"] {
        let three = Question::new(3, 2, 3).own_values(&[0, 1, 0]);
        assert_eq!(
            compare_counterexamples(&three.breaking(&[mutation])),
            Some(17),
            "{mutation}"
        );
    }
}

#[test]
fn lengths_match_for_non_intersecting_quorums() {
    assert_eq!(
        compare_counterexamples(&Question::new(3, 2, 2).quorums(1, 1)),
        Some(8)
    );
    assert_eq!(
        compare_counterexamples(&Question::new(2, 2, 2).quorums(1, 1)),
        Some(8)
    );
    assert!(compare_counterexamples(&Question::new(4, 2, 2).quorums(2, 2)).is_some());
    assert!(compare_counterexamples(&Question::new(3, 2, 2).quorums(2, 1)).is_some());
    assert_eq!(
        compare_counterexamples(&Question::new(3, 2, 2).quorums(3, 1)),
        None
    );
}

#[test]
fn lengths_match_for_any_two_broken_rules() {
    for (index, one) in RULES.into_iter().enumerate() {
        for two in &RULES[index + 1..] {
            compare_counterexamples(
                &Question::new(2, 2, 2)
                    .own_values(&[0, 1])
                    .breaking(&[one, two]),
            );
            compare_counterexamples(&Question::new(1, 2, 2).breaking(&[one, two]));
        }
    }
}
