//! Tests `Cluster::known_by`, which reconstructs the cluster from one process's messages, for the page's *See as*
//! feature. The reconstruction may lag behind the real state, but must never be ahead of it.

use paxos_playground::base::ProcessId;
use paxos_playground::protocol::Mutations;
use paxos_playground::scenario::{BUILT_IN, built_in};
use paxos_playground::simulation::{Event, Fact};

#[test]
fn a_process_never_knows_more_than_is_true() {
    let mut known_choices = 0;
    for (id, _) in BUILT_IN {
        let scenario = built_in(id).unwrap();
        if scenario.setup.mutations != Mutations::NONE {
            continue;
        }
        let mut cluster = scenario.cluster().unwrap();
        let mut events = Vec::new();
        while cluster.step(&mut events) && events.len() < 400 {
            let forgets = |event: &Event| matches!(&event.fact, Fact::Crashed { lost, .. } if !lost.is_none());
            if events.iter().any(forgets) {
                // After a crash with amnesia, other processes may remember a vote that the acceptor has lost, so stop
                // checking.
                break;
            }
            // Check a different process at each step.
            let id = ProcessId((events.len() % scenario.setup.processes.len()) as u16);
            let known = cluster.known_by(id, &events);
            known_choices += usize::from(known.chosen().is_some());
            if let Some(vote) = known.chosen() {
                let mut votes = cluster.votes_cast().iter();
                let needed = cluster.quorums().votes();
                assert!(
                    votes.any(|tally| tally.vote == vote && needed.is_filled_by(&tally.voted_by))
                );
            }
            for (other, process) in known.processes().filter(|(other, _)| *other != id) {
                let truth = cluster.process(other).unwrap();
                let [heard, holds] = [process, truth].map(|process| process.node.acceptor());
                assert!(heard.map(|it| it.promised()) <= holds.map(|it| it.promised()));
                let [heard, holds] =
                    [heard, holds].map(|it| it.and_then(|it| it.vote()).map(|vote| vote.ballot));
                assert!(heard <= holds);
            }
            assert!(known.under_way().all(|envelope| envelope.from == id));
        }
    }
    assert!(known_choices > 0);
}

#[test]
fn a_learner_knows_what_is_chosen_once_it_has_heard_a_quorum() {
    let scenario = built_in("hello").unwrap();
    let mut cluster = scenario.cluster().unwrap();
    let learner = scenario
        .setup
        .ids()
        .find(|&id| cluster.roles(id).learner)
        .unwrap();
    let mut events = Vec::new();
    let mut chosen_unknown = false;
    while cluster.step(&mut events) {
        let knows = cluster.known_by(learner, &events).chosen();
        let learned = cluster
            .process(learner)
            .unwrap()
            .node
            .learner()
            .unwrap()
            .learned();
        assert_eq!(knows, learned);
        chosen_unknown |= cluster.chosen().is_some() && knows.is_none();
    }
    assert!(
        chosen_unknown,
        "a value is chosen before the learner knows it"
    );
}
