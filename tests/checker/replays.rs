//! Replays the model checker's counterexamples in the simulator, which must reach the same violation at the last step
//! and no earlier. Also checks the processes and commands that a replay consists of.
//!
//! A replay gives each step of the counterexample 100 ms. A mutation breaks a rule of Paxos or replaces it with a safe
//! variant. The arguments of `Model::new` are the numbers of acceptors, values and ballots.

use paxos_playground::checker::{
    Action, Limits, Model, ModelNames, Property, Symmetry, Verdict, check,
};
use paxos_playground::protocol::rule::Rule;
use paxos_playground::protocol::single::{Amnesia, Invariant, Mutations};
use paxos_playground::question::replay;
use paxos_playground::scenario::Scenario;
use paxos_playground::simulation::{Cluster, Command, Millis, PROCESS_LIMIT};

use crate::support::seeds::is_long_run;

/// Checks the model and replays its counterexample, if any. Returns whether there was one.
fn check_and_replay(model: &Model) -> bool {
    check_and_replay_with_names(model, &ModelNames::usual(model))
}

fn check_and_replay_with_names(model: &Model, model_names: &ModelNames) -> bool {
    let outcome = check(model, Limits::default()).unwrap();
    let Verdict::Violated { invariant, trace } = outcome.verdict else {
        assert_eq!(outcome.verdict, Verdict::Holds);
        return false;
    };
    let replay = replay(model, &trace, invariant, model_names)
        .unwrap_or_else(|why| panic!("{why}: {:?} {trace:#?}", model.mutations));
    // Round-trip through JSON, as if the user had saved the counterexample.
    let scenario = Scenario::new(replay.setup, replay.script);
    let scenario = Scenario::parse(&scenario.to_json()).unwrap();
    let mut early = None;
    // The time at which the last step begins.
    let last = replay.end.0 - 100;
    let played = scenario.play(|cluster: &Cluster, _| {
        if cluster
            .failure(invariant)
            .is_some_and(|failure| failure.at.0 < last)
        {
            early = Some(cluster.now());
        }
    });
    let played = played.unwrap();
    assert!(played.waiting().is_empty(), "{:?}", played.waiting());
    assert!(
        played.failure(invariant).is_some(),
        "{invariant:?} {trace:#?} {scenario:#?}"
    );
    assert_eq!(
        early, None,
        "{invariant:?} before the last step of {trace:#?}"
    );
    true
}

#[test]
fn every_unsafe_rule_has_a_counterexample_that_replays() {
    for mutation in Rule::ALL {
        let broken = |ballots| Model {
            mutations: Mutations::of_rules([mutation]),
            ..Model::new(3, 2, ballots)
        };
        // Symmetry reduction makes it much faster to show that a rule is harmless.
        let is_violated = |model: &Model| {
            let symmetry = Symmetry::usual(model);
            let alike = Model {
                symmetry,
                ..model.clone()
            };
            check(&alike, Limits::default()).unwrap().verdict != Verdict::Holds
        };
        let is_harmful = mutation.ballots(Invariant::Agreement).is_some();
        let max_ballots = if is_harmful || is_long_run() { 3 } else { 2 };
        let found = (1..=max_ballots)
            .any(|ballots| is_violated(&broken(ballots)) && check_and_replay(&broken(ballots)));
        assert_eq!(found, is_harmful, "{mutation:?}");
    }
}

#[test]
fn non_intersecting_quorums_have_a_counterexample_that_replays() {
    for acceptors in 1..=4 {
        for phase1 in 1..=acceptors {
            for phase2 in 1..=acceptors {
                let mut model = Model::new(acceptors, 2, 2);
                (model.phase1, model.phase2) = (phase1, phase2);
                let bad = phase1 + phase2 <= acceptors;
                assert_eq!(check_and_replay(&model), bad, "{model:?}");
            }
        }
    }
}

#[test]
fn counterexamples_of_every_invariant_replay() {
    let mut found = 0;
    for mutation in Rule::ALL {
        for invariant in Invariant::ALL {
            // Models with amnesia have many more states, so they get only two acceptors.
            for acceptors in [2, 3] {
                let forgets = !Mutations::of_rules([mutation]).amnesia().is_none();
                if forgets && acceptors == 3 {
                    continue;
                }
                let mut model = Model::new(acceptors, 2, 2);
                model.mutations = Mutations::of_rules([mutation]);
                model.property = Property::One(invariant);
                found += u32::from(check_and_replay(&model));
            }
        }
    }
    assert!(found >= 25, "{found}");
}

/// An `Accept` is unsafe while a lower ballot could still choose another value, even if that lower ballot has not
/// started. Non-intersecting quorums therefore violate `AcceptIsSafe` unless both ballots propose the same value.
#[test]
fn unsafe_accepts_with_non_intersecting_quorums_replay() {
    for acceptors in 1..=3 {
        for (phase1, phase2) in (1..=acceptors).flat_map(|p| (1..=acceptors).map(move |q| (p, q))) {
            for own_values in [None, Some(vec![0, 1]), Some(vec![1, 1]), Some(vec![1, 0])] {
                let mut model = Model::new(acceptors, 2, 2);
                (model.phase1, model.phase2) = (phase1, phase2);
                model.property = Property::One(Invariant::AcceptIsSafe);
                let alike = own_values == Some(vec![1, 1]);
                model.own_values = own_values;
                let bad = phase1 + phase2 <= acceptors && !alike;
                assert_eq!(check_and_replay(&model), bad, "{model:?}");
            }
        }
    }
}

#[test]
fn counterexamples_with_two_broken_rules_replay() {
    for first in Rule::ALL {
        for second in Rule::ALL.into_iter().filter(|&second| second > first) {
            // With `StalePromise` one proposer owns all ballots, so there is no second proposer to share a ballot with.
            if (first, second) == (Rule::SharedBallots, Rule::StalePromise) {
                continue;
            }
            let mut model = Model::new(3, 2, 2);
            model.mutations = Mutations::of_rules([first, second]);
            check_and_replay(&model);
        }
    }
}

#[test]
fn counterexamples_replay_with_symmetry_and_fixed_values() {
    for mutation in [Rule::SharedBallots, Rule::OwnValueAlways, Rule::Amnesia] {
        let mut model = Model::new(3, 2, 2);
        model.mutations = Mutations::of_rules([mutation]);
        model.symmetry.acceptors = true;
        model.symmetry.values = true;
        assert!(check_and_replay(&model), "{mutation:?}");
        model.symmetry.values = false;
        model.own_values = Some(vec![1, 0]);
        assert!(check_and_replay(&model), "{mutation:?}");
    }
}

#[test]
fn an_added_learner_gets_an_unused_name_and_process_id() {
    let mut model = Model::new(3, 2, 2);
    model.mutations = Mutations::of_rules([Rule::LearnerAddsBallots]);
    model.property = Property::One(Invariant::LearnedImpliesChosen);
    let mut model_names = ModelNames::usual(&model);
    model_names.acceptors[0] = "L".into();
    assert!(check_and_replay_with_names(&model, &model_names));
    // Try again with a cluster that is about as large as `PROCESS_LIMIT` allows.
    model_names.learners = (0..996).map(|number| format!("L{number}").into()).collect();
    assert!(check_and_replay_with_names(&model, &model_names));
}

/// A trace in which acceptors 0 and 1 promise and vote in ballot 0.
const VOTED: [Action; 6] = [
    Action::Phase1a { ballot: 0 },
    Action::Phase1b {
        acceptor: 0,
        ballot: 0,
    },
    Action::Phase1b {
        acceptor: 1,
        ballot: 0,
    },
    Action::Phase2a {
        ballot: 0,
        value: 1,
    },
    Action::Phase2b {
        acceptor: 0,
        ballot: 0,
        value: 1,
    },
    Action::Phase2b {
        acceptor: 1,
        ballot: 0,
        value: 1,
    },
];

#[test]
fn a_replay_has_only_the_processes_and_commands_that_the_trace_needs() {
    let mut model = Model::new(3, 2, 2);
    model.phase2 = 3;
    let replay_for =
        |invariant| replay(&model, &VOTED, invariant, &ModelNames::usual(&model)).unwrap();
    let played = replay_for(Invariant::Agreement);
    let names: Vec<&str> = played
        .setup
        .processes
        .iter()
        .map(|spec| &*spec.name)
        .collect();
    assert_eq!(
        names,
        ["P", "A", "B", "C"],
        "the trace needs no second proposer and no learner"
    );
    assert_eq!(
        (played.setup.phase1, played.setup.phase2),
        (Some(2), Some(3))
    );
    assert_eq!(played.end, Millis(600));
    let done: Vec<&str> = played
        .script
        .iter()
        .map(|(_, command)| command.name())
        .collect();
    // One proposal, then a release of each held message that the trace delivers. Both promises are released together.
    let wanted = [
        "propose", "release", "release", "release", "release", "release", "release",
    ];
    assert_eq!(done, wanted);
    let times: Vec<u64> = played.script.iter().map(|(at, _)| at.0).collect();
    assert_eq!(times, [0, 100, 200, 300, 300, 400, 500]);

    let with_learner = replay_for(Invariant::LearnedImpliesChosen);
    assert_eq!(&*with_learner.setup.processes.last().unwrap().name, "L");
    assert_eq!(
        with_learner.script.len(),
        wanted.len() + 2,
        "L receives both votes"
    );
    assert_eq!(with_learner.end, Millis(700));
}

#[test]
fn learners_are_cut_off_at_the_process_limit() {
    let model = Model::new(3, 2, 2);
    let mut model_names = ModelNames::usual(&model);
    model_names.learners = (0..PROCESS_LIMIT)
        .map(|number| format!("L{number}").into())
        .collect();
    let played = replay(&model, &VOTED, Invariant::Agreement, &model_names).unwrap();
    assert_eq!(played.setup.processes.len(), PROCESS_LIMIT);
}

#[test]
fn a_message_received_twice_is_duplicated_before_its_first_delivery() {
    let model = Model::new(3, 2, 2);
    let mut trace = VOTED.to_vec();
    trace.push(VOTED[4]);
    let played = replay(
        &model,
        &trace,
        Invariant::Agreement,
        &ModelNames::usual(&model),
    )
    .unwrap();
    let duplicated =
        |(at, command): &(Millis, Command)| (command.name() == "duplicate").then_some(at.0);
    let duplicated: Vec<u64> = played.script.iter().filter_map(duplicated).collect();
    assert_eq!(duplicated, [400]);
}

#[test]
fn an_acceptor_that_forgets_restarts_before_the_next_step() {
    let mut model = Model::new(3, 2, 2);
    model.mutations = Mutations::of_rules([Rule::Amnesia]);
    let lost = Amnesia::ALL;
    let trace = [VOTED[0], VOTED[1], Action::Forget { acceptor: 0, lost }];
    let played = replay(
        &model,
        &trace,
        Invariant::Agreement,
        &ModelNames::usual(&model),
    )
    .unwrap();
    let process = played.setup.id_of("A").unwrap();
    let amnesia = lost;
    let crash = (Millis(200), Command::Crash { process, amnesia });
    let restart = (Millis(230), Command::Restart { process });
    assert_eq!(played.script[2..], [crash, restart]);
    assert_eq!(played.end, Millis(300));
}

#[test]
fn an_impossible_step_is_reported_with_its_number() {
    let model = Model::new(3, 2, 2);
    let early = Action::Phase1b {
        acceptor: 0,
        ballot: 1,
    };
    let trace = [VOTED[0], early];
    let error = replay(
        &model,
        &trace,
        Invariant::Agreement,
        &ModelNames::usual(&model),
    )
    .unwrap_err();
    assert_eq!((error.step, error.action), (2, early));
    let expected =
        "step 2 of the trace, Phase1b { acceptor: 0, ballot: 1 }, cannot be replayed in a cluster";
    assert_eq!(error.to_string(), expected);
}

#[test]
fn a_shared_ballot_gets_a_uniquely_named_proposer_for_each_value() {
    let mut model = Model::new(3, 2, 2);
    model.mutations = Mutations::of_rules([Rule::SharedBallots]);
    let names = |trace: &[Action]| {
        let model_names = ModelNames::usual(&model);
        let played = replay(&model, trace, Invariant::Agreement, &model_names).unwrap();
        let proposers = played.setup.processes.into_iter();
        let proposers = proposers.filter(|spec| spec.roles.proposer);
        proposers
            .map(|spec| spec.name.to_string())
            .collect::<Vec<_>>()
    };
    // A proposer that sends `Prepare` but never `Accept` is included too.
    assert_eq!(names(&VOTED[..3]), ["P"]);
    let mut trace = VOTED.to_vec();
    let send = |ballot, value| Action::Phase2a { ballot, value };
    trace.insert(4, send(0, 0));
    trace.push(Action::Phase1a { ballot: 1 });
    trace.extend([0, 1].map(|acceptor| Action::Phase1b {
        acceptor,
        ballot: 1,
    }));
    trace.push(send(1, 1));
    // `ModelNames` names only two proposers, so the third gets an unused numbered name.
    assert_eq!(names(&trace), ["P", "Q", "P3"]);
}
