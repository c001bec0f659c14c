//! Tests manual delivery, in which each action takes one unit of time.

use super::*;

fn in_hand(names: &str) -> Play {
    play_with(names, |setup| setup.network = Network::in_hand())
}

#[test]
fn nothing_happens_by_itself_and_each_act_is_one_tick() {
    let mut play = in_hand("PABCL");
    play.propose('P', "Hello");
    assert_eq!(play.cluster.next_due(), None, "no timer, no arrival");
    assert_eq!(play.cluster.held().count(), 3);
    play.said();
    let mut acts = 1;
    while let Some(act) = play.cluster.possible().into_iter().next() {
        play.apply(act);
        acts += 1;
        assert_eq!(play.cluster.now(), Millis(acts));
    }
    assert_eq!(play.learned('L'), Some("Hello"));
    // One proposal, three each of `Prepare`, `Promise` and `Accept`, and three votes that go to both P and L.
    assert_eq!(acts, 1 + 3 + 3 + 3 + 6);
}

#[test]
fn what_is_refused_takes_no_time_and_time_cannot_be_changed() {
    let mut play = in_hand("PABC");
    play.propose('P', "Hello");
    play.propose('A', "Hello");
    let first = play.nth(Kind::Prepare, 'P', 'A', 1);
    let late = Command::Delay {
        message: first,
        by: 5,
    };
    assert_eq!(play.check(late), Err(Refusal::InHand));
    assert_eq!(
        play.check(Command::Release { message: None }),
        Err(Refusal::InHand)
    );
    assert_eq!(play.cluster.now(), Millis(1));
}

#[test]
fn a_script_has_its_acts_one_after_the_other() {
    let mut play = in_hand("PABC");
    let process = play.id('P');
    let value: std::sync::Arc<str> = "Hello".into();
    let deliver = |message| Command::Deliver { message };
    let arrives = |to| deliver(play.nth(Kind::Prepare, 'P', to, 1));
    let script = [
        (Millis(0), Command::Propose { process, value }),
        (Millis(0), arrives('A')),
        (Millis(7), arrives('B')),
        (Millis(7), arrives('C')),
    ];
    play.cluster.schedule_all(script);
    while play.cluster.step(&mut play.events) {}
    assert_eq!(
        play.said_of("reaches"),
        [
            "1 Prepare(1.P) from P reaches A",
            "7 Prepare(1.P) from P reaches B",
            "8 Prepare(1.P) from P reaches C"
        ]
    );
}

#[test]
fn a_command_that_waits_for_its_message_is_an_act_of_its_own() {
    let mut play = in_hand("PABC");
    let message = play.nth(Kind::Promise, 'A', 'P', 1);
    play.apply(Command::Drop { message });
    play.propose('P', "Hello");
    let message = play.nth(Kind::Prepare, 'P', 'A', 1);
    play.apply(Command::Deliver { message });
    assert_eq!(
        play.said_of("dropped"),
        ["3 Promise(1.P) from A to P is dropped"]
    );
}

#[test]
fn who_does_what_the_script_wants_has_done_it_for_the_script() {
    let mut play = in_hand("PQABC");
    let [p, q] = ['P', 'Q'].map(|name| Command::Propose {
        process: play.id(name),
        value: name.to_string().into(),
    });
    play.cluster
        .schedule_all([(Millis(0), p.clone()), (Millis(0), q.clone())]);
    assert_eq!(play.cluster.possible(), [p.clone(), q.clone()]);
    play.apply(q);
    assert_eq!(
        play.cluster.planned().map(|its| its.2).collect::<Vec<_>>(),
        [&p]
    );
    assert!(play.cluster.step(&mut play.events));
    assert!(
        !play.cluster.step(&mut play.events),
        "and not a second time"
    );
}

#[test]
fn what_would_follow_is_known_before_it_is_done() {
    let mut play = in_hand("PAB");
    play.propose('P', "Hello");
    let first = play.cluster.possible().into_iter().next().unwrap();
    let before = play.cluster.clone();
    let (after, events) = play.cluster.foresee(first.clone());
    assert_eq!(play.cluster, before);
    play.events.clear();
    play.apply(first);
    assert_eq!(play.events, events);
    assert_eq!(play.cluster, after);
}

#[test]
fn what_a_process_says_to_itself_has_arrived_when_the_act_is_over() {
    let mut play = play_with("PAB", |setup| {
        setup.network = Network::in_hand();
        setup.processes[0].roles = Roles::PROPOSER.and(Roles::ACCEPTOR);
    });
    play.propose('P', "Hello");
    assert_eq!(play.cluster.in_flight().count(), 0);
    let promised = play.cluster.process(play.id('P')).unwrap().node.acceptor();
    assert!(promised.unwrap().promised().is_some());
}
