//! Validates the traces of random simulator runs. Correct runs must conform. With a broken rule (`Mutation`), the
//! verdict is compared with whether the run follows Lamport's TLA+ specification of Paxos.

use paxos_playground::conform::Verdict;
use paxos_playground::protocol::single::{Mutation, Mutations};
use paxos_playground::record::{Configuration, Record};

use super::answer;
use super::mapping::Shadow;
use super::support::nemesis::Nemesis;
use super::support::seeds::{seeds, tries_all};
use super::support::trial::{Trial, is_found_by_random_runs, random_setup};

/// Returns the lines of the run's trace.
fn lines(trial: &Trial) -> Vec<String> {
    let header = serde_json::to_string(&Configuration::of(&trial.setup)).unwrap();
    let events = trial.events.iter();
    let events = events.map(|event| {
        let record = Record::of(&trial.setup, &trial.cluster, event);
        serde_json::to_string(&record).unwrap()
    });
    [header].into_iter().chain(events).collect()
}

#[test]
fn random_runs_conform() {
    for seed in seeds(500) {
        let mut trial = Trial::new(random_setup(seed, Mutations::NONE));
        trial.run(&mut Nemesis::new(!seed), 60, 100);
        let answer = answer(&lines(&trial));
        assert_eq!(
            answer.verdict,
            Verdict::Conforms,
            "PAXOS_SEED={seed}: {answer:?}"
        );
    }
}

/// Broken rules with which a run can depart from the specification while its trace still conforms, for example because
/// only an acceptor's internal state differs, or because the value learned too early is chosen later.
const MAY_GO_UNNOTICED: [Mutation; 9] = [
    Mutation::AcceptKeepsPromise,
    Mutation::Amnesia,
    Mutation::AmnesiaPromise,
    Mutation::AmnesiaVote,
    Mutation::LearnerAddsBallots,
    Mutation::OneVoteLearns,
    Mutation::StalePromise,
    // With this rule, the missing promise may come later in the trace, in which case only the order of events was
    // wrong.
    Mutation::CountsMessages,
    // With this rule, an acceptor merely fails to answer, which a trace cannot show.
    Mutation::FirstVoteOnly,
];

#[test]
fn a_broken_rule_is_detected_and_named_as_a_likely_cause() {
    for mutation in Mutation::broken_rules() {
        let mut found = 0;
        for seed in seeds(60) {
            // A random run on a cluster that is set up to expose broken rules quickly.
            let trial = Trial::of_fragile(seed, Mutations::of([mutation]));
            let answer = answer(&lines(&trial));
            // The independent reference: `Shadow` checks that each change in the processes' states is a step of
            // Lamport's specification.
            let mut shadow = Shadow::new(&trial.cluster, false);
            let violates_spec = shadow.apply(&trial.cluster, &trial.events).is_err();
            let name = mutation.name();
            let context = format!("{name}, PAXOS_SEED={seed}: {answer:?}");
            if answer.verdict == Verdict::Conforms {
                assert!(
                    !violates_spec || MAY_GO_UNNOTICED.contains(&mutation),
                    "{context}"
                );
                continue;
            }
            found += 1;
            assert!(violates_spec, "{context}");
            assert!(answer.mutations.contains(&name), "{context}");
        }
        let is_rare = !is_found_by_random_runs(&mutation) || mutation == Mutation::FirstVoteOnly;
        assert!(
            found > 0 || is_rare || !tries_all(60),
            "{}",
            mutation.name()
        );
    }
}
