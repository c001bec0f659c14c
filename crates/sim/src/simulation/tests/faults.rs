//! Tests crashes, cut links, partitions, and random loss and duplication.
//!
//! `sim("PABCL")` has one process per letter: P and Q are proposers, L is a learner, and the others are acceptors.
//! Every message takes 50 ms. `sentences` returns the English description of each event, prefixed with its time.

use crate::base::Amnesia;

use super::*;

#[test]
fn message_to_a_crashed_process_is_reported_as_lost() {
    let mut sim = sim("PABCL");
    sim.propose('P', "Hello");
    sim.crash('A');
    sim.until(60);
    assert_eq!(
        sim.sentences_with("lost"),
        ["50 Prepare(1.P) from P to A is lost: the receiver is down"]
    );
    sim.until(500);
    assert_eq!(sim.learned('L'), Some("Hello"), "two of three are a quorum");
}

#[test]
fn messages_in_flight_survive_a_crash_of_their_sender() {
    let mut sim = sim("PABCL");
    sim.propose('P', "Hello");
    sim.until(120);
    sim.crash('P');
    sim.until(500);
    assert_eq!(sim.learned('L'), Some("Hello"), "the Accepts were sent");
}

#[test]
fn a_proposer_forgets_all_but_its_round() {
    let mut sim = sim("PABCL");
    sim.propose('P', "Hello");
    sim.until(60);
    sim.crash('P');
    sim.restart('P');
    sim.until(400);
    assert_eq!(
        sim.chosen(),
        None,
        "the restarted proposer ignores the promises"
    );
    sim.sentences();
    sim.propose('P', "World");
    assert_eq!(sim.sentences_with("starts ballot 2.P").len(), 1);
    sim.until(1_000);
    assert_eq!(sim.learned('L'), Some("World"));
}

#[test]
fn an_acceptor_keeps_its_promise_and_vote_across_a_crash() {
    let mut sim = sim("PQABCL");
    sim.propose('P', "Hello");
    sim.until(500);
    for acceptor in ['A', 'B', 'C'] {
        sim.crash(acceptor);
        sim.restart(acceptor);
    }
    sim.propose('Q', "World");
    sim.until(1_000);
    assert_eq!(sim.chosen(), Some("Hello"));
    assert_eq!(sim.violated(), [""; 0]);
}

#[test]
fn amnesia_reports_the_lost_state_and_violates_the_matching_invariants() {
    for (amnesia, sentence, broken) in [
        (
            Amnesia::ALL,
            "500 A crashes and loses its promise for 1.P and its vote for “Hello” in ballot 1.P; \
             nothing remains",
            vec!["promise-never-falls"],
        ),
        (
            Amnesia::PROMISE,
            "500 A crashes. Its stored promise is lost, but its vote implies it",
            vec![],
        ),
        (
            Amnesia::VOTE,
            "500 A crashes and loses its vote for “Hello” in ballot 1.P; its promise for 1.P \
             remains",
            vec!["reported-votes-were-cast"],
        ),
    ] {
        let mut sim = sim("PQABCL");
        sim.propose('P', "Hello");
        sim.until(500);
        let process = sim.id('A');
        sim.apply(Command::Crash { process, amnesia });
        assert!(sim.sentences().contains(&sentence.into()));
        sim.restart('A');
        sim.crash('C');
        sim.propose('Q', "World");
        sim.until(1_000);
        let mut expected = broken;
        if amnesia == Amnesia::ALL {
            expected.push("reported-votes-were-cast");
        }
        assert_eq!(sim.violated(), expected, "{sentence}");
    }
}

#[test]
fn amnesia_does_not_affect_a_non_acceptor() {
    let mut sim = sim("PABC");
    let (process, amnesia) = (sim.id('P'), Amnesia::ALL);
    sim.apply(Command::Crash { process, amnesia });
    let lost = Amnesia::NONE;
    let stored = Stored::default();
    let crashed = Fact::Crashed {
        process,
        lost,
        stored,
    };
    assert_eq!(sim.events[0].fact, crashed);
}

#[test]
fn cut_loses_both_new_messages_and_those_in_flight() {
    let mut sim = sim("PABCL");
    sim.propose('P', "Hello");
    let link = sim.both_ways('P', 'A');
    sim.apply(Command::Cut { link });
    sim.until(60);
    assert_eq!(
        sim.sentences_with("lost"),
        ["50 Prepare(1.P) from P to A is lost: the link was cut before it arrived"]
    );
    sim.until(120);
    assert_eq!(
        sim.sentences_with("lost"),
        ["100 Accept(1.P, Hello) from P to A is lost: the link is cut"]
    );
}

#[test]
fn link_healed_in_time_loses_only_messages_sent_during_the_cut() {
    let mut sim = sim("PABCL");
    sim.propose('P', "Hello");
    let link = sim.both_ways('P', 'A');
    sim.apply(Command::Cut { link });
    sim.propose('P', "World");
    sim.apply(Command::Heal { link: Some(link) });
    sim.until(60);
    assert_eq!(
        sim.sentences_with("to A is lost"),
        ["0 Prepare(2.P) from P to A is lost: the link is cut"]
    );
}

#[test]
fn a_cut_one_way_lets_the_other_way_pass() {
    let mut sim = sim("PA");
    let link = Link::one_way(sim.id('A'), sim.id('P'));
    sim.apply(Command::Cut { link });
    sim.propose('P', "Hello");
    sim.until(200);
    let sentences = sim.sentences();
    assert!(sentences.contains(&"0 The link from A to P is cut".into()));
    assert!(sentences.contains(&"50 Prepare(1.P) from P reaches A".into()));
    assert!(sentences.contains(&"50 Promise(1.P) from A to P is lost: the link is cut".into()));
}

#[test]
fn minority_partition_chooses_nothing_until_it_is_healed() {
    let mut sim = sim("PQABCDEL");
    let group = |names: &str| names.chars().map(|name| sim.id(name)).collect();
    let groups = vec![group("PAB"), group("QCDE")];
    sim.apply(Command::Partition { groups });
    sim.propose('P', "Hello");
    sim.until(500);
    assert_eq!(sim.chosen(), None);
    sim.propose('Q', "World");
    sim.until(1_000);
    assert_eq!(sim.chosen(), Some("World"));
    assert_eq!(sim.learned('L'), None, "L is in no group");
    assert_eq!(
        sim.sentences_with("Partition"),
        ["0 Partition: P A B / Q C D E"]
    );
    sim.apply(Command::Heal { link: None });
    sim.propose('P', "Hello");
    sim.until(2_000);
    assert_eq!(sim.learned('L'), Some("World"));
}

#[test]
fn loss_and_duplication_by_chance_follow_the_settings() {
    let mut sim = sim_with("PABC", |setup| setup.network.loss = Chance::CERTAIN);
    sim.propose('P', "Hello");
    assert_eq!(sim.sentences_with("is lost by the network").len(), 3);
    sim.apply(Command::Network {
        change: NetworkChange {
            delay: Some(DelayRange::new(10, 10).unwrap()),
            loss: Some(Chance::NEVER),
            duplicate: Some(Chance::CERTAIN),
        },
    });
    sim.propose('P', "Hello");
    let sentences = sim.sentences();
    assert_eq!(
        sentences[0],
        "0 From now on messages take 10 ms, 0 % are lost and 100 % are duplicated"
    );
    let duplicated = sentences
        .iter()
        .filter(|sentence| sentence.contains("is duplicated by the network"));
    assert_eq!(duplicated.count(), 3);
    assert_eq!(sim.cluster.in_flight().count(), 6);
    sim.until(100);
    assert_eq!(sim.chosen(), Some("Hello"));
    assert_eq!(sim.violated(), [""; 0], "duplicates count once");
}

#[test]
fn delays_do_not_depend_on_loss_duplication_or_holding() {
    let arrivals = |change: fn(&mut Network)| {
        let mut sim = sim_with("PABCDE", |setup| {
            setup.network = Network::with_delay(1, 1_000).unwrap();
            change(&mut setup.network);
        });
        sim.propose('P', "Hello");
        let sent = sim.events.iter().filter_map(|event| match &event.fact {
            Fact::Sent(envelope) => Some(envelope.arrives),
            _ => None,
        });
        sent.collect::<Vec<_>>()
    };
    let plain = arrivals(|_| {});
    assert_eq!(plain, arrivals(|network| network.loss = Chance::CERTAIN));
    assert_eq!(
        plain,
        arrivals(|network| network.duplicate = Chance::CERTAIN)
    );
    assert_eq!(plain, arrivals(|network| network.hold = true));
}

#[test]
fn a_link_has_a_delay_of_its_own() {
    let mut sim = sim("PABC");
    let slow = DelayRange::new(300, 300).unwrap();
    let link = Link::one_way(sim.id('P'), sim.id('A'));
    let delay = Some(slow);
    sim.apply(Command::Link { link, delay });
    sim.propose('P', "Hello");
    let arrivals: Vec<u64> = sim.cluster.in_flight().map(|m| m.arrives.0).collect();
    assert_eq!(arrivals, [50, 50, 300]);
    assert_eq!(
        sim.sentences_with("link"),
        ["0 The link from P to A takes 300 ms from now on"]
    );
    assert_eq!(
        sim.check(Command::Link { link, delay }),
        Err(Refusal::NoChange)
    );
}

#[test]
fn command_without_effect_is_refused_with_its_reason() {
    let mut sim = sim("PAB");
    let (p, a, link) = (sim.id('P'), sim.id('A'), sim.both_ways('P', 'A'));
    let nobody = ProcessId(77);
    let to_self = Link::both_ways(p, p);
    for (command, why) in [
        (Command::Restart { process: a }, Refusal::Up),
        (
            Command::Restart { process: nobody },
            Refusal::UnknownProcess,
        ),
        (Command::Timeout { process: p }, Refusal::NothingToRetry),
        (Command::Timeout { process: a }, Refusal::NotAProposer),
        (Command::Heal { link: None }, Refusal::NotCut),
        (Command::Heal { link: Some(link) }, Refusal::NotCut),
        (Command::Cut { link: to_self }, Refusal::SameProcess),
        (Command::Release { message: None }, Refusal::NotHeld),
        (
            Command::Drop {
                message: Selector::Id(MessageId(9)),
            },
            Refusal::NoSuchMessage,
        ),
        (
            Command::Partition {
                groups: vec![vec![p, nobody]],
            },
            Refusal::UnknownProcess,
        ),
        (
            Command::Network {
                change: NetworkChange::default(),
            },
            Refusal::NoChange,
        ),
    ] {
        assert_eq!(sim.check(command.clone()), Err(why), "{command:?}");
        sim.apply(command.clone());
        let refused = Fact::Refused { command, why };
        assert_eq!(sim.events.pop().map(|event| event.fact), Some(refused));
    }
    sim.apply(Command::Cut { link });
    assert_eq!(sim.check(Command::Cut { link }), Err(Refusal::AlreadyCut));
    let link = Link::one_way(a, p);
    assert_eq!(sim.check(Command::Heal { link: Some(link) }), Ok(()));
}

#[test]
fn unknown_message_id_is_distinguished_from_a_delivered_one() {
    let mut sim = sim("PABC");
    sim.propose('P', "Hello");
    let drop_by_id = |id| Command::Drop {
        message: Selector::Id(MessageId(id)),
    };
    assert_eq!(sim.check(drop_by_id(2)), Ok(()));
    assert_eq!(sim.check(drop_by_id(3)), Err(Refusal::NoSuchMessage));
    sim.until(1_000);
    assert_eq!(sim.check(drop_by_id(2)), Err(Refusal::MessageGone));
    sim.sentences();
    sim.apply(drop_by_id(9_999));
    assert_eq!(
        sim.sentences(),
        ["1000 message 9999 cannot be dropped: there is no such message"]
    );
}

#[test]
fn cuts_lists_the_unreachable_processes_of_each_sender() {
    let mut sim = sim("PABC");
    assert!(sim.cluster.cuts().is_empty());
    let link = sim.both_ways('A', 'B');
    sim.apply(Command::Cut { link });
    let (a, b) = (sim.id('A'), sim.id('B'));
    let cuts = sim.cluster.cuts();
    let reached = |from: ProcessId, to| !cuts[usize::from(from.0)].contains(to);
    assert_eq!(
        [reached(a, b), reached(b, a), reached(a, a)],
        [false, false, true]
    );
}
