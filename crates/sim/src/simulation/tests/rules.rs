//! Tests, for a selection of broken rules, that each violates invariants in a running cluster, and that the same
//! commands are safe without it.
//!
//! A broken rule, or *mutation*, is a deliberate bug. `sim("PABCL")` has one process per letter: P, Q and R are
//! proposers, L is a learner, and the others are acceptors. Every message takes 50 ms by default. The ballot 1.P is
//! round 1 of proposer P.

use super::*;

/// Runs a script with correct rules, which must violate nothing, and then with a mutation. Returns the invariants that
/// the second run violates.
fn with_and_without(
    mutation: Mutation,
    names: &str,
    script: impl Fn(&mut Sim),
) -> Vec<&'static str> {
    let mut correct = sim(names);
    script(&mut correct);
    assert_eq!(
        correct.violated(),
        [""; 0],
        "{}, with all rules",
        mutation.name()
    );
    let mut mutated = sim_with(names, breaking(mutation));
    script(&mut mutated);
    assert_eq!(
        mutated.cluster.mutations().iter().collect::<Vec<_>>(),
        [mutation]
    );
    mutated.violated()
}

/// Cuts the links between a proposer and these acceptors.
fn cut_off(sim: &mut Sim, proposer: char, acceptors: &str) {
    for acceptor in acceptors.chars() {
        let link = sim.both_ways(proposer, acceptor);
        sim.apply(Command::Cut { link });
    }
}

#[test]
fn shared_ballots_choose_two_values_in_one_ballot() {
    let broken = with_and_without(Mutation::SharedBallots, "PQABCL", |sim| {
        sim.propose('P', "Hello");
        sim.propose('Q', "World");
        sim.until(1_000);
    });
    assert_eq!(broken, ["agreement", "one-value-per-ballot"]);
    let mut sim = sim_with("PQABCL", breaking(Mutation::SharedBallots));
    sim.propose('P', "Hello");
    sim.propose('Q', "World");
    let sentences = sim.sentences_with("starts");
    assert!(
        sentences[0].contains("P starts ballot 1.P")
            && sentences[1].contains("Q starts ballot 1.P")
    );
}

#[test]
fn two_proposers_use_different_ballots_by_default() {
    let mut sim = sim("PQABCL");
    sim.propose('P', "Hello");
    sim.propose('Q', "World");
    sim.until(1_000);
    assert_eq!(sim.sentences_with("Q starts ballot 1.Q").len(), 1);
    assert_eq!(sim.violated(), [""; 0]);
}

#[test]
fn ignoring_a_promise_violates_agreement() {
    let broken = with_and_without(Mutation::AcceptIgnoresPromise, "PQABCL", |sim| {
        for name in ['A', 'B', 'C'] {
            let message = Some(sim.nth(Kind::Accept, 'P', name, 1));
            sim.apply(Command::Hold { message });
        }
        sim.propose('P', "Hello");
        sim.until(200);
        sim.propose('Q', "World");
        sim.until(600);
        sim.apply(Command::Release { message: None });
        sim.until(1_000);
    });
    assert!(broken.contains(&"agreement") && broken.contains(&"promise-never-falls"));
}

#[test]
fn sentence_for_a_vote_below_the_promise_names_the_broken_rule() {
    let mut sim = sim_with("PQABC", breaking(Mutation::AcceptIgnoresPromise));
    let message = Some(sim.nth(Kind::Accept, 'P', 'A', 1));
    sim.apply(Command::Hold { message });
    sim.propose('P', "Hello");
    sim.until(200);
    sim.propose('Q', "World");
    sim.until(260);
    sim.apply(Command::Release { message: None });
    sim.until(320);
    let sentences = sim.sentences_with("A votes");
    assert_eq!(sentences.len(), 1, "{sentences:?}");
    assert!(
        sentences[0].ends_with("although it has promised 1.Q (broken rule)"),
        "{sentences:?}"
    );
}

#[test]
fn not_raising_the_promise_violates_promise_at_least_vote() {
    let broken = with_and_without(Mutation::AcceptKeepsPromise, "PQABCL", |sim| {
        let message = sim.nth(Kind::Prepare, 'P', 'C', 1);
        sim.apply(Command::Drop { message });
        sim.propose('P', "Hello");
        sim.until(1_000);
    });
    assert_eq!(
        broken,
        ["promise-at-least-vote"],
        "C voted without a promise"
    );
}

#[test]
fn insisting_on_the_own_value_violates_agreement() {
    let broken = with_and_without(Mutation::OwnValueAlways, "PQABCL", |sim| {
        sim.propose('P', "Hello");
        sim.until(500);
        sim.propose('Q', "World");
        sim.until(1_000);
    });
    assert_eq!(broken, ["agreement", "accept-is-safe"]);
}

#[test]
fn a_hidden_vote_lets_a_chosen_value_be_replaced() {
    let broken = with_and_without(Mutation::PromiseHidesVote, "PQABCL", |sim| {
        sim.propose('P', "Hello");
        sim.until(500);
        sim.propose('Q', "World");
        sim.until(1_000);
        assert!(sim.reports_broken_rule());
    });
    assert_eq!(
        broken,
        ["agreement", "reported-votes-were-cast", "accept-is-safe"]
    );
}

impl Sim {
    /// Returns whether the run has no mutation, or the description of some event says "(broken rule)".
    fn reports_broken_rule(&mut self) -> bool {
        self.cluster.mutations() == Mutations::NONE
            || !self.sentences_with("(broken rule)").is_empty()
    }
}

/// A votes for "low" in 1.P, and B for "high" in the higher ballot 1.Q, in which C may still vote. R then gets promises
/// from A and B, with `last` answering last. Since "high" can still be chosen, R must not adopt "low".
fn two_votes(sim: &mut Sim, last: char) {
    for name in ['B', 'C'] {
        let message = sim.nth(Kind::Accept, 'P', name, 1);
        sim.apply(Command::Drop { message });
    }
    let message = Some(sim.nth(Kind::Accept, 'Q', 'C', 1));
    sim.apply(Command::Hold { message });
    sim.propose('P', "low");
    sim.until(200);
    cut_off(sim, 'Q', "A");
    sim.propose('Q', "high");
    sim.until(400);
    let link = sim.both_ways('R', last);
    let delay = DelayRange::new(60, 60).ok();
    sim.apply(Command::Link { link, delay });
    cut_off(sim, 'R', "C");
    sim.propose('R', "mine");
    sim.until(600);
    sim.apply(Command::Release { message: None });
    sim.until(1_000);
}

#[test]
fn adopting_the_lowest_vote_violates_agreement() {
    let broken = with_and_without(Mutation::LowestVote, "PQRABCL", |sim| two_votes(sim, 'B'));
    assert_eq!(broken, ["agreement", "accept-is-safe"]);
}

#[test]
fn adopting_the_last_vote_violates_agreement_in_some_orders() {
    let broken = with_and_without(Mutation::AnyVote, "PQRABCL", |sim| two_votes(sim, 'A'));
    assert_eq!(broken, ["agreement", "accept-is-safe"]);
    let mut lucky = sim_with("PQRABCL", breaking(Mutation::AnyVote));
    two_votes(&mut lucky, 'B');
    assert!(
        lucky.holds(Invariant::AcceptIsSafe),
        "the right one came last"
    );
}

#[test]
fn amnesia_mutations_make_ordinary_crashes_violate_agreement() {
    let crash_and_propose = |sim: &mut Sim| {
        sim.propose('P', "Hello");
        sim.until(500);
        for name in ['A', 'B', 'C'] {
            sim.crash(name);
            sim.restart(name);
        }
        sim.propose('Q', "World");
        sim.until(1_000);
    };
    assert_eq!(
        with_and_without(Mutation::Amnesia, "PQABCL", crash_and_propose),
        [
            "agreement",
            "promise-never-falls",
            "reported-votes-were-cast",
            "accept-is-safe"
        ]
    );
    assert_eq!(
        with_and_without(Mutation::AmnesiaVote, "PQABCL", crash_and_propose),
        ["agreement", "reported-votes-were-cast", "accept-is-safe"]
    );
}

#[test]
fn losing_the_promise_in_a_crash_violates_agreement() {
    let broken = with_and_without(Mutation::AmnesiaPromise, "PQABCL", |sim| {
        for name in ['A', 'B', 'C'] {
            let message = Some(sim.nth(Kind::Accept, 'P', name, 1));
            sim.apply(Command::Hold { message });
        }
        sim.propose('P', "Hello");
        sim.until(200);
        sim.propose('Q', "World");
        sim.until(310);
        // Q has its promises, and its `Accept`s are in flight.
        for name in ['A', 'B', 'C'] {
            sim.crash(name);
            sim.restart(name);
            let message = sim.nth(Kind::Accept, 'P', name, 1);
            sim.apply(Command::Deliver { message });
        }
        sim.until(1_000);
    });
    assert!(broken.contains(&"agreement") && broken.contains(&"promise-never-falls"));
}

#[test]
fn a_learner_that_adds_ballots_up_learns_what_is_not_chosen() {
    let broken = with_and_without(Mutation::LearnerAddsBallots, "PABCL", |sim| {
        for (nth, names) in [(1, "BC"), (2, "AC")] {
            for name in names.chars() {
                let message = sim.nth(Kind::Accept, 'P', name, nth);
                sim.apply(Command::Drop { message });
            }
        }
        sim.propose('P', "Hello");
        sim.until(500);
        sim.propose('P', "Hello");
        sim.until(1_000);
        assert_eq!(sim.chosen(), None);
    });
    assert_eq!(broken, ["learned-implies-chosen"]);
}

#[test]
fn disjoint_quorums_are_unsafe_without_any_broken_rule() {
    let mut sim = sim_with("PQABCL", |setup| {
        (setup.phase1, setup.phase2) = (Some(1), Some(1))
    });
    cut_off(&mut sim, 'P', "BC");
    cut_off(&mut sim, 'Q', "AB");
    sim.propose('P', "Hello");
    sim.propose('Q', "World");
    sim.until(1_000);
    assert_eq!(sim.violated(), ["agreement", "accept-is-safe"]);
}

#[test]
fn violation_is_reported_once_with_its_time_and_event() {
    let mut sim = sim_with("PQABCL", breaking(Mutation::OwnValueAlways));
    for (time, name) in [(500, 'P'), (1_000, 'Q'), (1_500, 'P')] {
        sim.propose(name, &format!("of {name}"));
        sim.until(time);
    }
    let failure = sim.cluster.failure(Invariant::Agreement).unwrap();
    assert_eq!(
        failure.at,
        Millis(650),
        "the second vote for the second value"
    );
    let event = &sim.events[failure.event as usize];
    assert!(matches!(
        event.fact,
        Fact::Chosen {
            before: Some(_),
            ..
        }
    ));
    assert_eq!(sim.cluster.recorded(), sim.events.len() as u64);
    assert_eq!(
        sim.sentences_with("agreement"),
        ["650 Invariant violated: agreement. Two different values are chosen."]
    );
}

#[test]
fn unwatched_run_has_the_same_events_except_violations() {
    let run = |watched: bool| {
        let mut sim = sim_with("PQABCL", breaking(Mutation::OwnValueAlways));
        if !watched {
            sim.cluster = sim.cluster.unwatched();
        }
        sim.propose('P', "Hello");
        sim.until(500);
        sim.propose('Q', "World");
        sim.until(1_000);
        (sim.violated().len(), sim.events)
    };
    let (failures, mut events) = run(true);
    assert_eq!(failures, 2);
    events.retain(|event| !matches!(event.fact, Fact::Violated { .. }));
    assert_eq!(run(false), (0, events));
}

/// Returns a cluster whose quorums have size 1 and need not intersect. Each `Prepare` goes to one acceptor.
fn disjoint_quorums(names: &str) -> Sim {
    sim_with(names, |setup| {
        (setup.phase1, setup.phase2) = (Some(1), Some(1));
        setup.network = Network::with_delay(10, 10).unwrap();
        setup.prepare_to = PrepareTo::Majority;
    })
}

#[test]
fn single_proposer_is_safe_even_with_disjoint_quorums() {
    let mut sim = disjoint_quorums("PAB");
    sim.propose('P', "Hello");
    sim.until(100);
    sim.propose('P', "Hello");
    sim.until(200);
    assert_eq!(sim.chosen(), Some("Hello"));
    assert_eq!(sim.violated(), [""; 0]);
    // A ballot that was abandoned before its `Accept` cannot choose anything either.
    let mut sim = disjoint_quorums("PAB");
    sim.propose('P', "Hello");
    let message = sim.nth(Kind::Prepare, 'P', 'A', 1);
    sim.apply(Command::Drop { message });
    sim.propose('P', "World");
    sim.until(100);
    assert_eq!(sim.chosen(), Some("World"));
    assert_eq!(sim.violated(), [""; 0]);
}

#[test]
fn undecided_lower_ballot_is_unsafe_only_once_a_second_value_exists() {
    let mut sim = disjoint_quorums("PQAB");
    sim.propose('Q', "Hello");
    sim.until(100);
    assert_eq!(sim.violated(), [""; 0], "only one value is proposed");
    // Now P proposes another value, in the lower ballot 1.P.
    sim.propose('P', "World");
    let message = sim.nth(Kind::Prepare, 'P', 'A', 1);
    sim.apply(Command::Drop { message });
    sim.propose('Q', "Hello");
    sim.until(200);
    assert_eq!(sim.violated(), ["accept-is-safe"], "2.Q above 1.P and 2.P");
}

#[test]
fn new_value_below_an_earlier_accept_is_unsafe() {
    let mut sim = disjoint_quorums("PQAB");
    sim.propose('Q', "Hello");
    let message = sim.nth(Kind::Prepare, 'Q', 'A', 1);
    sim.apply(Command::Hold {
        message: Some(message),
    });
    sim.apply(Command::Timeout {
        process: sim.id('Q'),
    });
    sim.until(20);
    assert_eq!(sim.violated(), [""; 0], "2.Q is sent for the only value");
    let message = sim.nth(Kind::Accept, 'Q', 'A', 1);
    sim.apply(Command::Drop { message });
    sim.propose('P', "World");
    sim.until(40);
    assert_eq!(sim.violated(), ["accept-is-safe"], "1.P has another value");
}

#[test]
fn every_rule_of_the_table_is_refused_by_a_protocol_that_lacks_it() {
    use crate::protocol::{Mutations, ProtocolName, rule::Rule};
    for protocol in ProtocolName::ALL {
        for rule in Rule::ALL {
            let mut setup = sim("PABCL").setup;
            (setup.protocol, setup.mutations) = (protocol, Mutations::of_rules([rule]));
            let error = setup.validate().err().map(|why| why.to_string());
            let is_refused = error.is_some_and(|why| why.contains(rule.name()));
            assert_eq!(is_refused, !protocol.has(rule.into()), "{rule:?}");
        }
    }
}
