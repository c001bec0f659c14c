//! Tests manual delivery, in which the user picks each message to deliver and each action takes one unit of time.
//!
//! `manual("PABCL")` has one process per letter: P and Q are proposers, L is a learner, and the others are acceptors.
//! The *script* is the list of commands that are scheduled for later.

use super::*;

fn manual(names: &str) -> Sim {
    sim_with(names, |setup| setup.network = Network::in_hand())
}

#[test]
fn nothing_happens_by_itself_and_each_action_takes_one_unit() {
    let mut sim = manual("PABCL");
    sim.propose('P', "Hello");
    assert_eq!(sim.cluster.next_due(), None, "no timer, no arrival");
    assert_eq!(sim.cluster.held().count(), 3);
    sim.sentences();
    let mut actions = 1;
    while let Some(action) = sim.cluster.possible().into_iter().next() {
        sim.apply(action);
        actions += 1;
        assert_eq!(sim.cluster.now(), Millis(actions));
    }
    assert_eq!(sim.learned('L'), Some("Hello"));
    // One proposal, three each of `Prepare`, `Promise` and `Accept`, and three votes that go to both P and L.
    assert_eq!(actions, 1 + 3 + 3 + 3 + 6);
}

#[test]
fn refused_command_takes_no_time_and_timing_commands_are_refused() {
    let mut sim = manual("PABC");
    sim.propose('P', "Hello");
    sim.propose('A', "Hello");
    let first = sim.nth(Kind::Prepare, 'P', 'A', 1);
    let late = Command::Delay {
        message: first,
        by: 5,
    };
    assert_eq!(sim.check(late), Err(Refusal::InHand));
    for command in [
        Command::Release {
            message: Some(first),
        },
        Command::Hold { message: None },
    ] {
        assert_eq!(sim.check(command), Err(Refusal::InHand));
    }
    assert_eq!(sim.cluster.now(), Millis(1));
}

#[test]
fn scripted_actions_never_share_a_time() {
    let mut sim = manual("PABC");
    let process = sim.id('P');
    let value: std::sync::Arc<str> = "Hello".into();
    let deliver = |message| Command::Deliver { message };
    let arrives = |to| deliver(sim.nth(Kind::Prepare, 'P', to, 1));
    let script = [
        (Millis(0), Command::Propose { process, value }),
        (Millis(0), arrives('A')),
        (Millis(7), arrives('B')),
        (Millis(7), arrives('C')),
    ];
    sim.cluster.schedule_all(script);
    while sim.cluster.step(&mut sim.events) {}
    assert_eq!(
        sim.sentences_with("reaches"),
        [
            "1 Prepare(1.P) from P reaches A",
            "7 Prepare(1.P) from P reaches B",
            "8 Prepare(1.P) from P reaches C"
        ]
    );
}

#[test]
fn waiting_command_is_a_separate_action() {
    let mut sim = manual("PABC");
    let message = sim.nth(Kind::Promise, 'A', 'P', 1);
    sim.apply(Command::Drop { message });
    sim.propose('P', "Hello");
    let message = sim.nth(Kind::Prepare, 'P', 'A', 1);
    sim.apply(Command::Deliver { message });
    assert_eq!(
        sim.sentences_with("dropped"),
        ["3 Promise(1.P) from A to P is dropped"]
    );
}

#[test]
fn giving_a_scripted_command_removes_it_from_the_script() {
    let mut sim = manual("PQABC");
    let [p, q] = ['P', 'Q'].map(|name| Command::Propose {
        process: sim.id(name),
        value: name.to_string().into(),
    });
    sim.cluster
        .schedule_all([(Millis(0), p.clone()), (Millis(0), q.clone())]);
    assert_eq!(sim.cluster.possible(), [p.clone(), q.clone()]);
    sim.apply(q);
    assert_eq!(
        sim.cluster.planned().map(|its| its.2).collect::<Vec<_>>(),
        [&p]
    );
    assert!(sim.cluster.step(&mut sim.events));
    assert!(!sim.cluster.step(&mut sim.events), "and not a second time");
}

#[test]
fn foresee_predicts_a_command_without_changing_the_cluster() {
    let mut sim = manual("PAB");
    sim.propose('P', "Hello");
    let first = sim.cluster.possible().into_iter().next().unwrap();
    let before = sim.cluster.clone();
    let (after, events) = sim.cluster.foresee(first.clone());
    assert_eq!(sim.cluster, before);
    sim.events.clear();
    sim.apply(first);
    assert_eq!(sim.events, events);
    assert_eq!(sim.cluster, after);
}

#[test]
fn messages_to_self_arrive_within_the_same_action() {
    let mut sim = sim_with("PAB", |setup| {
        setup.network = Network::in_hand();
        setup.processes[0].roles = Roles::PROPOSER.and(Roles::ACCEPTOR);
    });
    sim.propose('P', "Hello");
    assert_eq!(sim.cluster.in_flight().count(), 0);
    let promised = sim.cluster.process(sim.id('P')).unwrap().node.acceptor();
    assert!(promised.unwrap().promised().is_some());
}

#[test]
fn releasing_all_messages_starts_the_timers() {
    let mut sim = sim_with("PABCL", |setup| {
        (setup.network, setup.retry.backoff) = (Network::in_hand(), Backoff::Fixed);
    });
    sim.propose('P', "Hello");
    for to in ['A', 'B'] {
        let message = sim.nth(Kind::Prepare, 'P', to, 1);
        sim.apply(Command::Drop { message });
    }
    sim.apply(Command::Release { message: None });
    assert!(!sim.cluster.is_in_hand());
    let [prepare] = Vec::from_iter(sim.cluster.in_flight())[..] else {
        panic!("one Prepare is left");
    };
    assert!(prepare.arrives > sim.cluster.now());
    while sim.cluster.step(&mut sim.events) {}
    assert_eq!(sim.learned('L'), Some("Hello"), "P's timer has fired");
    assert!(sim.events.is_sorted_by_key(|event| event.at));
}
