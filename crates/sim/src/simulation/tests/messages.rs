//! Tests the commands that act on a single message: drop, duplicate, hold, release, deliver and delay.
//!
//! `sim("PABCL")` has one process per letter: P is a proposer, L is a learner, and the others are acceptors. Every
//! message takes 50 ms. A *held* message is paused in the network until a command releases or delivers it.

use super::*;

#[test]
fn command_waits_until_its_message_is_sent() {
    let mut sim = sim("PABCL");
    let message = sim.nth(Kind::Accept, 'P', 'C', 1);
    sim.apply(Command::Hold {
        message: Some(message),
    });
    sim.propose('P', "Hello");
    assert_eq!(
        sim.sentences()[0],
        "0 Scheduled: hold the 1st accept from P to C once it is sent"
    );
    assert_eq!(sim.cluster.waiting().len(), 1);
    sim.until(500);
    assert_eq!(
        sim.sentences_with("held"),
        ["100 Accept(1.P, Hello) from P to C is held"]
    );
    assert!(sim.cluster.waiting().is_empty());
    assert_eq!(sim.cluster.held().count(), 1);
    assert_eq!(sim.cluster.next_due(), None, "it will not move by itself");
    sim.apply(Command::Release {
        message: Some(message),
    });
    sim.until(549);
    assert_eq!(
        sim.sentences_with("released"),
        ["500 Accept(1.P, Hello) from P to C is released and arrives in 50 ms"]
    );
    sim.until(550);
    assert_eq!(sim.sentences_with("reaches C").len(), 1);
}

#[test]
fn a_message_that_is_never_sent_is_reported_at_the_end() {
    let mut sim = sim("PAB");
    let message = sim.nth(Kind::Nack, 'A', 'P', 1);
    sim.apply(Command::Drop { message });
    // Acceptors never send to each other, so this message can never exist.
    let never = sim.nth(Kind::Promise, 'A', 'B', 1);
    sim.apply(Command::Drop { message: never });
    sim.propose('P', "Hello");
    sim.until(60_000);
    assert_eq!(
        sim.cluster.waiting(),
        [
            &Command::Drop { message },
            &Command::Drop { message: never }
        ]
    );
}

#[test]
fn the_nth_message_counts_from_the_start_and_per_pair_and_kind() {
    let mut sim = sim("PAB");
    sim.propose('P', "one");
    sim.propose('P', "two");
    let message = sim.nth(Kind::Prepare, 'P', 'A', 2);
    sim.apply(Command::Drop { message });
    assert_eq!(
        sim.sentences_with("dropped"),
        ["0 Prepare(2.P) from P to A is dropped"]
    );
    assert_eq!(
        sim.check(Command::Drop { message }),
        Err(Refusal::MessageGone)
    );
}

#[test]
fn a_dropped_message_never_arrives() {
    let mut sim = sim("PAB");
    let message = sim.nth(Kind::Accept, 'P', 'A', 1);
    sim.apply(Command::Drop { message });
    sim.propose('P', "Hello");
    sim.until(1_000);
    assert_eq!(sim.chosen(), None);
}

#[test]
fn duplicate_arrives_even_if_its_original_is_dropped() {
    let mut sim = sim("PABL");
    sim.propose('P', "Hello");
    let message = sim.nth(Kind::Prepare, 'P', 'A', 1);
    sim.until(25);
    sim.apply(Command::Duplicate { message });
    assert_eq!(
        sim.sentences_with("duplicated"),
        ["25 Prepare(1.P) from P to A is duplicated"]
    );
    sim.apply(Command::Drop { message });
    sim.until(1_000);
    assert_eq!(sim.learned('L'), Some("Hello"), "the duplicate is enough");
    let sentences = sim.sentences_with("Prepare(1.P) from P reaches A");
    assert_eq!(sentences, ["75 Prepare(1.P) from P reaches A"]);
}

#[test]
fn deliver_command_overtakes_other_messages() {
    let mut sim = sim("PABCL");
    sim.propose('P', "Hello");
    let message = sim.nth(Kind::Prepare, 'P', 'C', 1);
    sim.apply(Command::Deliver { message });
    assert_eq!(
        sim.sentences_with("reaches"),
        ["0 Prepare(1.P) from P reaches C"]
    );
    assert_eq!(
        sim.check(Command::Deliver { message }),
        Err(Refusal::MessageGone)
    );
}

#[test]
fn waiting_deliver_command_runs_as_soon_as_the_message_is_sent() {
    let mut sim = sim("PABCL");
    let message = sim.nth(Kind::Accept, 'P', 'C', 1);
    sim.apply(Command::Deliver { message });
    sim.propose('P', "Hello");
    sim.until(500);
    let reaches = sim.sentences_with("Accept(1.P, Hello) from P reaches");
    assert_eq!(reaches[0], "100 Accept(1.P, Hello) from P reaches C");
}

#[test]
fn deliver_command_loses_the_message_if_the_receiver_is_down() {
    let mut sim = sim("PABC");
    sim.propose('P', "Hello");
    sim.crash('A');
    let message = sim.nth(Kind::Prepare, 'P', 'A', 1);
    sim.apply(Command::Deliver { message });
    assert_eq!(sim.sentences_with("lost: the receiver is down").len(), 1);
}

#[test]
fn a_message_can_be_slowed_down_held_or_not() {
    let mut sim = sim("PAB");
    sim.propose('P', "Hello");
    let message = sim.nth(Kind::Prepare, 'P', 'A', 1);
    sim.until(25);
    sim.apply(Command::Delay { message, by: 100 });
    assert_eq!(
        sim.sentences_with("delayed"),
        ["25 Prepare(1.P) from P to A is delayed by 100 ms"]
    );
    sim.apply(Command::Hold {
        message: Some(message),
    });
    sim.until(1_000);
    sim.apply(Command::Delay { message, by: 1_000 });
    sim.apply(Command::Release {
        message: Some(message),
    });
    sim.until(5_000);
    assert_eq!(
        sim.sentences_with("Prepare(1.P) from P reaches A"),
        ["2125 Prepare(1.P) from P reaches A"],
        "released at 1,000 with 25 + 100 + 1,000 ms left"
    );
}

#[test]
fn holding_all_messages_lets_commands_control_delivery() {
    let mut sim = sim("PABCL");
    sim.propose('P', "Hello");
    sim.apply(Command::Hold { message: None });
    assert_eq!(
        sim.check(Command::Hold { message: None }),
        Err(Refusal::AlreadyHeld)
    );
    sim.until(1_000);
    assert_eq!(sim.cluster.held().count(), 3, "nothing moves");
    // The user picks the order of delivery, and each answer is held at once.
    for name in ['C', 'A'] {
        let message = sim.nth(Kind::Prepare, 'P', name, 1);
        sim.apply(Command::Deliver { message });
    }
    let held: Vec<Kind> = sim.cluster.held().map(|m| m.message.kind()).collect();
    assert_eq!(held, [Kind::Prepare, Kind::Promise, Kind::Promise]);
    let message = sim.nth(Kind::Prepare, 'P', 'B', 1);
    let delay = Command::Delay { message, by: 0 };
    assert_eq!(sim.check(delay), Err(Refusal::NoChange));
    // After one message is released, the command to hold all messages is no longer refused.
    sim.apply(Command::Release {
        message: Some(message),
    });
    assert_eq!(sim.check(Command::Hold { message: None }), Ok(()));
    sim.apply(Command::Release { message: None });
    assert_eq!(sim.cluster.held().count(), 0);
    sim.until(2_000);
    assert_eq!(sim.learned('L'), Some("Hello"));
    assert_eq!(
        sim.check(Command::Release { message: None }),
        Err(Refusal::NotHeld)
    );
}

#[test]
fn a_scenario_can_begin_with_everything_held() {
    let mut sim = sim_with("PABC", |setup| setup.network.hold = true);
    sim.propose('P', "Hello");
    sim.until(10_000);
    assert_eq!(sim.cluster.held().count(), 3);
    assert_eq!(sim.sentences_with("is held").len(), 3);
}

/// Returns a cluster of one process with all three roles, and two acceptors.
fn all_roles_and_two_acceptors() -> Sim {
    sim_with("PAB", |setup| {
        let both = Roles::PROPOSER.and(Roles::ACCEPTOR);
        setup.processes[0].roles = both.and(Roles::LEARNER);
    })
}

#[test]
fn messages_to_self_bypass_the_network_but_are_recorded() {
    let mut sim = all_roles_and_two_acceptors();
    sim.apply(Command::Network {
        change: NetworkChange {
            loss: Some(Chance::CERTAIN),
            ..NetworkChange::default()
        },
    });
    sim.apply(Command::Hold { message: None });
    sim.apply(Command::Partition { groups: vec![] });
    sim.propose('P', "Hello");
    let to_self = sim.nth(Kind::Prepare, 'P', 'P', 1);
    assert_eq!(
        sim.check(Command::Drop { message: to_self }),
        Err(Refusal::OwnMessage)
    );
    assert_eq!(
        sim.check(Command::Hold {
            message: Some(to_self)
        }),
        Err(Refusal::OwnMessage)
    );
    sim.until(0);
    let sentences = sim.sentences();
    assert!(sentences.contains(&"0 P sends Prepare(1.P) to P".into()));
    assert!(sentences.contains(&"0 Prepare(1.P) from P reaches P".into()));
    assert!(sentences.contains(&"0 Promise(1.P) from P reaches P".into()));
}

#[test]
fn long_held_messages_are_not_lost() {
    // However long a message is held, it is lost only if a fault loses it.
    let mut sim = sim("PABCL");
    sim.apply(Command::Hold { message: None });
    sim.propose('P', "Hello");
    for _ in 0..6 {
        let now = sim.cluster.now().0;
        sim.until(now + 10_000);
        for id in sim.cluster.held().map(|m| m.id).collect::<Vec<_>>() {
            let message = Some(Selector::Id(id));
            sim.apply(Command::Release { message });
        }
    }
    assert_eq!(sim.learned('L'), Some("Hello"));
    assert_eq!(sim.sentences_with("lost").len(), 0);
}

#[test]
fn messages_are_counted_from_one() {
    let mut sim = sim("PABC");
    sim.propose('P', "Hello");
    let drop = |nth| Command::Drop {
        message: sim.nth(Kind::Prepare, 'P', 'A', nth),
    };
    assert_eq!(sim.check(drop(1)), Ok(()));
    assert_eq!(sim.check(drop(0)), Err(Refusal::MessageNotSent));
    assert_eq!(sim.check(drop(2)), Err(Refusal::MessageNotSent));
}
