//! Tests when a cluster reports that it cannot choose a value, and that messages in flight count as a way forward.
//!
//! `sim("PABCL")` has one process per letter: P and Q are proposers, L is a learner, and the others are acceptors.
//! Every message takes 50 ms.

use super::*;

fn too_few(up: u16, need: u16, of: u16) -> Option<Obstacle> {
    Some(Obstacle::TooFewAcceptors { up, need, of })
}

/// Returns a cluster with four acceptors, where phase 1 needs three and phase 2 needs two.
fn flexible() -> Sim {
    sim_with("PABCDL", |setup| {
        setup.phase1 = Some(3);
        setup.phase2 = Some(2);
    })
}

#[test]
fn missing_role_is_reported() {
    assert_eq!(sim("PABC").cluster.obstacle(), None);
    let cases = [
        ("PL", Obstacle::NoAcceptor, "there is no acceptor to vote"),
        ("ABL", Obstacle::NoProposer, "there is no proposer"),
    ];
    for (names, obstacle, text) in cases {
        assert_eq!(sim(names).cluster.obstacle(), Some(obstacle));
        assert_eq!(obstacle.to_string(), text);
    }
}

#[test]
fn progress_needs_a_running_quorum_and_proposer() {
    let mut sim = sim("PQABC");
    sim.crash('P');
    assert_eq!(sim.cluster.obstacle(), None, "Q is left");
    sim.crash('Q');
    let down = sim.cluster.obstacle().unwrap();
    assert_eq!(down, Obstacle::NoProposerUp);
    assert_eq!(down.to_string(), "every proposer is down");
    sim.restart('Q');
    sim.crash('A');
    assert_eq!(sim.cluster.obstacle(), None, "two of three are enough");
    sim.crash('B');
    let few = sim.cluster.obstacle();
    assert_eq!(few, too_few(1, 2, 3));
    let text = "1 of 3 acceptors is up, but a quorum needs 2";
    assert_eq!(few.unwrap().to_string(), text);
    sim.restart('A');
    assert_eq!(sim.cluster.obstacle(), None);
}

#[test]
fn larger_quorum_determines_the_obstacle() {
    let mut sim = flexible();
    sim.crash('A');
    assert_eq!(sim.cluster.obstacle(), None);
    sim.crash('B');
    let few = sim.cluster.obstacle();
    assert_eq!(few, too_few(2, 3, 4));
    let text = "2 of 4 acceptors are up, but a quorum needs 3";
    assert_eq!(few.unwrap().to_string(), text);
}

#[test]
fn promises_in_flight_can_still_start_phase_2() {
    let mut sim = flexible();
    sim.propose('P', "Hello");
    sim.crash('A');
    sim.crash('B');
    assert_eq!(
        sim.cluster.obstacle(),
        too_few(2, 3, 4),
        "no promise was given"
    );
    sim.restart('A');
    sim.restart('B');
    sim.until(60);
    for name in ['A', 'B'] {
        sim.crash(name);
    }
    assert_eq!(sim.cluster.obstacle(), None, "two are enough for votes");
    sim.apply(Command::Hold { message: None });
    assert_eq!(
        sim.cluster.obstacle(),
        None,
        "held messages may still arrive"
    );
    sim.crash('P');
    assert_eq!(
        sim.cluster.obstacle(),
        too_few(2, 3, 4),
        "no proposer can receive the promises"
    );
    sim.restart('P');
    sim.crash('C');
    assert_eq!(
        sim.cluster.obstacle(),
        too_few(1, 3, 4),
        "one is not enough"
    );
}

#[test]
fn accepts_in_flight_need_no_proposer() {
    let mut sim = sim("PABC");
    sim.propose('P', "Hello");
    sim.until(110);
    sim.crash('P');
    assert_eq!(sim.cluster.obstacle(), None);
    sim.crash('A');
    assert_eq!(sim.cluster.obstacle(), None, "B and C will vote");
    sim.crash('B');
    assert_eq!(sim.cluster.obstacle(), too_few(1, 2, 3), "only C will");
    sim.restart('A');
    sim.until(160);
    assert_eq!(sim.chosen(), Some("Hello"));
}

#[test]
fn a_vote_counts_when_its_acceptor_is_down() {
    let mut sim = sim("PABC");
    sim.propose('P', "Hello");
    sim.until(110);
    let message = sim.nth(Kind::Accept, 'P', 'A', 1);
    sim.apply(Command::Deliver { message });
    sim.crash('A');
    sim.crash('B');
    assert_eq!(sim.cluster.obstacle(), None, "A has voted, and C will");
    sim.until(160);
    assert_eq!(sim.chosen(), Some("Hello"));
}

#[test]
fn prepares_in_flight_can_still_complete_phase_1() {
    let mut sim = flexible();
    sim.propose('P', "Hello");
    for to in ['C', 'D'] {
        let message = sim.nth(Kind::Prepare, 'P', to, 1);
        sim.apply(Command::Delay { message, by: 500 });
    }
    sim.until(110);
    for name in ['A', 'B'] {
        sim.crash(name);
    }
    assert_eq!(sim.cluster.obstacle(), None, "two have promised");
    let message = sim.nth(Kind::Prepare, 'P', 'D', 1);
    sim.apply(Command::Drop { message });
    assert_eq!(sim.cluster.obstacle(), None, "one more is enough");
    sim.crash('P');
    assert_eq!(
        sim.cluster.obstacle(),
        too_few(2, 3, 4),
        "the proposer is down"
    );
    sim.restart('P');
    assert_eq!(
        sim.cluster.obstacle(),
        too_few(2, 3, 4),
        "it has forgotten its ballot"
    );
}

#[test]
fn a_split_vote_says_how_many_votes_are_within_reach() {
    let mut sim = sim_with("PABCDEFG", |setup| {
        setup.protocol = crate::protocol::ProtocolName::FirstVote;
    });
    let acceptors = ['A', 'B', 'C', 'D', 'E', 'F', 'G'];
    for name in acceptors {
        sim.crash(name);
    }
    // In the first-vote protocol, each acceptor votes only once. The first five vote for five different values, and two
    // have not voted.
    for (index, name) in acceptors.into_iter().take(5).enumerate() {
        assert!(!matches!(
            sim.cluster.obstacle(),
            Some(Obstacle::SplitVote { .. })
        ));
        sim.restart(name);
        sim.propose('P', &format!("value {index}"));
        sim.until(200 * (index as u64 + 1));
        sim.crash(name);
    }
    let split = Some(Obstacle::SplitVote { most: 3, need: 4 });
    assert_eq!(sim.cluster.obstacle(), split);
}
