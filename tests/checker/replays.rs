//! Replays the model checker's counterexamples in the simulator, which must reach the same violation at the last step
//! and no earlier. Also checks the processes and commands that a replay consists of.

use paxos_playground::checker::{
    Action, Limits, Model, ModelNames, Property, Symmetry, Verdict, check,
};
use paxos_playground::protocol::single::{Amnesia, Invariant, Mutation, Mutations};
use paxos_playground::question::replay;
use paxos_playground::scenario::Scenario;
use paxos_playground::simulation::{Cluster, Command, Millis, PROCESS_LIMIT};

use crate::support::seeds::is_long_run;

/// Checks the model and replays its counterexample, if any. Returns whether there was one.
fn plays(model: &Model) -> bool {
    plays_with(model, &ModelNames::usual(model))
}

fn plays_with(model: &Model, cast: &ModelNames) -> bool {
    let outcome = check(model, Limits::default()).unwrap();
    let Verdict::Violated { invariant, trace } = outcome.verdict else {
        assert_eq!(outcome.verdict, Verdict::Holds);
        return false;
    };
    let replay = replay(model, &trace, invariant, cast)
        .unwrap_or_else(|why| panic!("{why}: {:?} {trace:#?}", model.mutations));
    // Round-trip through JSON, as if the user had saved the counterexample.
    let scenario = Scenario::new(replay.setup, replay.script);
    let scenario = Scenario::parse(&scenario.to_json()).unwrap();
    let mut early = None;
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
fn every_rule_switch_leads_the_cluster_astray() {
    for mutation in Mutation::ALL {
        let broken = |ballots| Model {
            mutations: Mutations::of([mutation]),
            ..Model::new(3, 2, ballots)
        };
        // Symmetry reduction makes it much faster to show that a rule is harmless.
        let harms = |model: &Model| {
            let symmetry = Symmetry::usual(model);
            let alike = Model {
                symmetry,
                ..model.clone()
            };
            check(&alike, Limits::default()).unwrap().verdict != Verdict::Holds
        };
        // None of these violates agreement: two affect only learners, and `FirstVoteOnly` only prevents progress.
        let harmless = [
            Mutation::LearnerAddsBallots,
            Mutation::OneVoteLearns,
            Mutation::FirstVoteOnly,
        ];
        let is_harmful = !mutation.is_variant() && !harmless.contains(&mutation);
        let most = if is_harmful || is_long_run() { 3 } else { 2 };
        let found = (1..=most).any(|ballots| harms(&broken(ballots)) && plays(&broken(ballots)));
        assert_eq!(found, is_harmful, "{mutation:?}");
    }
}

#[test]
fn every_bad_quorum_leads_the_cluster_astray() {
    for acceptors in 1..=4 {
        for phase1 in 1..=acceptors {
            for phase2 in 1..=acceptors {
                let mut model = Model::new(acceptors, 2, 2);
                (model.phase1, model.phase2) = (phase1, phase2);
                let bad = phase1 + phase2 <= acceptors;
                assert_eq!(plays(&model), bad, "{model:?}");
            }
        }
    }
}

#[test]
fn every_invariant_that_the_model_breaks_the_cluster_breaks_too() {
    let mut found = 0;
    for mutation in Mutation::ALL {
        for invariant in Invariant::ALL {
            // Models with amnesia have many more states, so they get only two acceptors.
            for acceptors in [2, 3] {
                let forgets = !Mutations::of([mutation]).amnesia().is_none();
                if forgets && acceptors == 3 {
                    continue;
                }
                let mut model = Model::new(acceptors, 2, 2);
                model.mutations = Mutations::of([mutation]);
                model.property = Property::One(invariant);
                found += u32::from(plays(&model));
            }
        }
    }
    assert!(found >= 25, "{found}");
}

/// An `Accept` is unsafe while a lower ballot could still choose another value, even if that ballot has not started.
#[test]
fn what_is_unsafe_with_quorums_that_do_not_meet_is_so_in_the_cluster() {
    for acceptors in 1..=3 {
        for (phase1, phase2) in (1..=acceptors).flat_map(|p| (1..=acceptors).map(move |q| (p, q))) {
            for own_values in [None, Some(vec![0, 1]), Some(vec![1, 1]), Some(vec![1, 0])] {
                let mut model = Model::new(acceptors, 2, 2);
                (model.phase1, model.phase2) = (phase1, phase2);
                model.property = Property::One(Invariant::AcceptIsSafe);
                let alike = own_values == Some(vec![1, 1]);
                model.own_values = own_values;
                let bad = phase1 + phase2 <= acceptors && !alike;
                assert_eq!(plays(&model), bad, "{model:?}");
            }
        }
    }
}

#[test]
fn two_broken_rules_are_played_too() {
    for first in Mutation::ALL {
        for second in Mutation::ALL.into_iter().filter(|&second| second > first) {
            // With `StalePromise` one proposer owns all ballots, so there is no second proposer to share one with.
            if (first, second) == (Mutation::SharedBallots, Mutation::StalePromise) {
                continue;
            }
            let mut model = Model::new(3, 2, 2);
            model.mutations = Mutations::of([first, second]);
            plays(&model);
        }
    }
}

#[test]
fn values_of_their_own_and_symmetry_are_played_too() {
    for mutation in [
        Mutation::SharedBallots,
        Mutation::OwnValueAlways,
        Mutation::Amnesia,
    ] {
        let mut model = Model::new(3, 2, 2);
        model.mutations = Mutations::of([mutation]);
        model.symmetry.acceptors = true;
        model.symmetry.values = true;
        assert!(plays(&model), "{mutation:?}");
        model.symmetry.values = false;
        model.own_values = Some(vec![1, 0]);
        assert!(plays(&model), "{mutation:?}");
    }
}

#[test]
fn a_learner_that_is_called_in_takes_a_name_and_a_place_that_are_free() {
    let mut model = Model::new(3, 2, 2);
    model.mutations = Mutations::of([Mutation::LearnerAddsBallots]);
    model.property = Property::One(Invariant::LearnedImpliesChosen);
    let mut cast = ModelNames::usual(&model);
    cast.acceptors[0] = "L".into();
    assert!(plays_with(&model, &cast));
    cast.learners = (0..996).map(|number| format!("L{number}").into()).collect();
    assert!(plays_with(&model, &cast));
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
fn a_replay_has_what_the_trace_needs_and_no_more() {
    let mut model = Model::new(3, 2, 2);
    model.phase2 = 3;
    let of = |invariant| replay(&model, &VOTED, invariant, &ModelNames::usual(&model)).unwrap();
    let played = of(Invariant::Agreement);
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
    // One proposal, then a release of each message that the trace delivers. Both promises are released together.
    let wanted = [
        "propose", "release", "release", "release", "release", "release", "release",
    ];
    assert_eq!(done, wanted);
    let times: Vec<u64> = played.script.iter().map(|(at, _)| at.0).collect();
    assert_eq!(times, [0, 100, 200, 300, 300, 400, 500]);

    let told = of(Invariant::LearnedImpliesChosen);
    assert_eq!(&*told.setup.processes.last().unwrap().name, "L");
    assert_eq!(told.script.len(), wanted.len() + 2, "L receives both votes");
    assert_eq!(told.end, Millis(700));
}

#[test]
fn learners_leave_room_for_proposers_and_take_all_that_is_left() {
    let model = Model::new(3, 2, 2);
    let mut cast = ModelNames::usual(&model);
    cast.learners = (0..PROCESS_LIMIT)
        .map(|number| format!("L{number}").into())
        .collect();
    let played = replay(&model, &VOTED, Invariant::Agreement, &cast).unwrap();
    assert_eq!(played.setup.processes.len(), PROCESS_LIMIT);
}

#[test]
fn what_is_received_twice_is_doubled_before_the_first_time() {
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
    let doubled =
        |(at, command): &(Millis, Command)| (command.name() == "duplicate").then_some(at.0);
    let doubled: Vec<u64> = played.script.iter().filter_map(doubled).collect();
    assert_eq!(doubled, [400]);
}

#[test]
fn who_forgets_is_back_before_the_next_step() {
    let mut model = Model::new(3, 2, 2);
    model.mutations = Mutations::of([Mutation::Amnesia]);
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
fn what_the_cluster_cannot_do_is_said_with_its_step() {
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
    let words =
        "step 2 of the trace, Phase1b { acceptor: 0, ballot: 1 }, cannot be replayed in a cluster";
    assert_eq!(error.to_string(), words);
}

#[test]
fn a_shared_ballot_has_a_proposer_for_each_value_under_names_that_are_free() {
    let mut model = Model::new(3, 2, 2);
    model.mutations = Mutations::of([Mutation::SharedBallots]);
    let names = |trace: &[Action]| {
        let cast = ModelNames::usual(&model);
        let played = replay(&model, trace, Invariant::Agreement, &cast).unwrap();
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
