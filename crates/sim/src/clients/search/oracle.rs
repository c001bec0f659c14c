//! Tests the linearizability check against brute force, and at the limit of its budget.

use rand_core::{Rng as _, SeedableRng as _};
use rand_pcg::Pcg32;

use super::super::answer::Answer;
use super::super::verdict::Linearizability::{Holds, Unchecked, Unknown, Violated};
use super::{Operation, check};
use crate::protocol::multi::{Request, Store};

/// Returns whether some order of the `left` operations explains all replies up to the time `until`. It tries every
/// order on a whole store, without splitting by key or caching.
fn brute_force(left: &[&Operation], store: &Store, until: u32) -> bool {
    let answer = |op: &Operation| op.answered.filter(|(at, _)| *at <= until);
    left.iter().all(|op| answer(op).is_none())
        || (0..left.len()).any(|index| {
            let (mut rest, mut store) = (left.to_vec(), store.clone());
            let next = rest.remove(index);
            let result = Answer::Number(store.apply(&next.request));
            rest.iter()
                .filter_map(|op| answer(op))
                .all(|(at, _)| at > next.asked)
                && answer(next)
                    .is_none_or(|(_, replied)| replied == Answer::Done || replied == result)
                && brute_force(&rest, &store, until)
        })
}

/// Generates a history of four clients on two keys. Some replies and log positions are wrong or missing.
fn random_history(seed: u64) -> Vec<Operation> {
    let mut random = Pcg32::seed_from_u64(seed);
    let mut below = |limit: u32| random.next_u32() % limit;
    let commands = [
        "get x",
        "get x",
        "set x 1",
        "set x 2",
        "add x 1",
        "cas x 1 2",
        "add y 1",
        "get y",
    ];
    let (mut history, mut store) = (Vec::<Operation>::new(), Store::default());
    let mut waiting = [None::<usize>; 4];
    for now in 1..14 {
        let session = below(4) as usize;
        if let Some(place) = waiting[session].take() {
            let operation = &mut history[place];
            let result = store.apply(&operation.request);
            let answer = match below(8) {
                0 => Answer::Done,
                1 | 2 => Answer::Number(Some(below(3).into())),
                _ => Answer::Number(result),
            };
            operation.answered = Some((now, answer));
            operation.rank = Some(if below(4) == 0 { below(14) } else { now });
        } else {
            waiting[session] = Some(history.len());
            history.push(Operation {
                session,
                request: Request::parse(commands[below(8) as usize]).unwrap(),
                asked: now,
                answered: None,
                place: history.len(),
                rank: (below(2) == 0).then_some(now),
            });
        }
    }
    history
}

#[test]
fn verdict_and_first_wrong_answer_match_brute_force() {
    let mut violated = 0;
    for seed in 0..3_000 {
        let history = random_history(seed);
        let all: Vec<&Operation> = history.iter().collect();
        let wrong = history
            .iter()
            .filter(|op| !brute_force(&all, &Store::default(), op.end()));
        let wrong = wrong.min_by_key(|op| op.end()).map(|op| op.place);
        let (verdict, found) = check(&history);
        assert_eq!(
            (verdict == Violated, found),
            (wrong.is_some(), wrong),
            "seed {seed}"
        );
        assert_ne!(verdict, Unknown, "seed {seed}");
        violated += usize::from(wrong.is_some());
    }
    assert!((500..2_500).contains(&violated), "{violated}");
}

/// Returns 100 overlapping commands, where command `n` gets the result `n`.
fn concurrent(request: fn(i64) -> Request) -> Vec<Operation> {
    let operation = |n: u32| Operation {
        session: n as usize,
        request: request(n.into()),
        asked: n,
        answered: Some((200 + n, Answer::Number(Some(n.into())))),
        place: n as usize - 1,
        rank: Some(n),
    };
    (1..=100).map(operation).collect()
}

#[test]
fn an_exhausted_budget_is_unknown_and_hides_no_violation_on_another_key() {
    let mut history = concurrent(|n| Request::Set("x".into(), n));
    assert_eq!(check(&history), (Holds, None));
    // No command writes the number that this read returns, and proving that takes more orders than the budget allows.
    history[99].request = Request::Get("x".into());
    assert_eq!(check(&history), (Unknown, None));
    history[50].request = Request::Get("y".into());
    assert_eq!(check(&history), (Violated, Some(50)));
}

#[test]
fn a_lost_update_among_100_clients_is_found() {
    let mut history = concurrent(|_| Request::Add("x".into(), 1));
    history[50].answered = Some((251, Answer::Number(Some(50))));
    assert_eq!(check(&history).0, Violated);
}

#[test]
fn a_history_without_results_is_unchecked() {
    let mut history = concurrent(|_| Request::Get("x".into()));
    history.iter_mut().for_each(|op| op.answered = None);
    history[0].answered = Some((201, Answer::Done));
    assert_eq!(check(&history), (Unchecked, None));
}
