//! Tests progress: retries, dueling proposers, `Nack`s and the recipients of a `Prepare`.

use super::*;

fn retry(backoff: Backoff) -> impl FnOnce(&mut Setup) {
    move |setup| {
        let timeout = Millis(160);
        setup.retry = Retry { timeout, backoff };
    }
}

/// Returns a cluster with two proposers, each of which starts while the other is between its two phases.
fn duel(backoff: Backoff, seed: u64) -> Play {
    let mut play = play_with("PQABCL", |setup| {
        retry(backoff)(setup);
        setup.seed = seed;
    });
    play.propose('P', "Hello");
    play.until(80);
    play.propose('Q', "World");
    play
}

#[test]
fn with_fixed_back_off_a_duel_never_ends() {
    let mut play = duel(Backoff::Fixed, 1);
    play.until(60_000);
    assert_eq!(play.chosen(), None);
    assert!(play.cluster.votes_cast().is_empty(), "nobody ever votes");
    let tries = play.said_of("times out").len();
    assert_eq!(tries, 375 + 374, "every 160 ms each");
    assert_eq!(play.broken(), [""; 0], "a livelock is safe");
}

#[test]
fn with_random_back_off_every_duel_ends() {
    for seed in 0..200 {
        let mut play = duel(Backoff::Random, seed);
        play.until(60_000);
        assert!(play.learned('L').is_some(), "seed {seed}");
        assert_eq!(play.cluster.next_due(), None, "no timer is left");
    }
}

#[test]
fn without_a_retry_a_lost_ballot_stays_lost() {
    let mut play = duel(Backoff::None, 1);
    play.until(60_000);
    assert_eq!(play.chosen(), Some("World"), "Q came last");
    let process = play.id('P');
    let stuck = play.cluster.process(process).unwrap();
    assert_eq!(stuck.retries_at(), None);
    play.said();
    play.apply(Command::Timeout { process });
    assert_eq!(
        play.said()[0],
        "60000 P abandons ballot 1.P early and tries a higher one"
    );
    play.until(61_000);
    let proposer = play.cluster.process(process).unwrap().node.proposer();
    assert_eq!(proposer.and_then(|its| its.unfinished()), None);
    assert_eq!(play.chosen(), Some("World"));
}

#[test]
fn a_timer_is_volatile_and_ends_with_the_ballot() {
    let mut play = play_with("PABCL", retry(Backoff::Fixed));
    let p = play.id('P');
    let timer = |play: &Play| play.cluster.process(p).unwrap().retries_at();
    play.propose('P', "Hello");
    assert_eq!(timer(&play), Some(Millis(160)));
    play.crash('P');
    assert_eq!(timer(&play), None);
    play.restart('P');
    play.until(1_000);
    assert_eq!(play.said_of("times out").len(), 0);
    play.apply(Command::Link {
        link: play.both_ways('P', 'A'),
        delay: Some(DelayRange::new(10, 10).unwrap()),
    });
    play.apply(Command::Link {
        link: play.both_ways('P', 'B'),
        delay: Some(DelayRange::new(10, 10).unwrap()),
    });
    play.propose('P', "Hello");
    assert_eq!(timer(&play), Some(Millis(1_160)));
    play.until(1_050);
    assert_eq!(timer(&play), None, "it knows that its value is chosen");
}

#[test]
fn a_retry_gets_through_loss() {
    let mut play = play_with("PABCL", |setup| {
        retry(Backoff::Fixed)(setup);
        setup.retry.timeout = Millis(300);
        setup.network.loss = Chance::per_million_of(400_000).unwrap();
    });
    play.propose('P', "Hello");
    play.until(60_000);
    assert_eq!(play.chosen(), Some("Hello"));
}

#[test]
fn without_nack_a_refusal_is_silent() {
    let mut play = play_with("PQABC", |setup| setup.nack = false);
    play.propose('Q', "World");
    play.until(300);
    play.said();
    play.propose('P', "Hello");
    play.until(1_000);
    assert_eq!(play.said_of("Nack"), [""; 0]);
    assert_eq!(play.chosen(), Some("World"));
}

#[test]
fn a_hopeless_ballot_is_given_up_early_only_with_random_back_off() {
    let gives_up = |backoff| {
        let mut play = play_with("PQABC", |setup| {
            retry(backoff)(setup);
            setup.retry.timeout = Millis(5_000);
        });
        play.propose('Q', "World");
        play.until(300);
        play.propose('P', "Hello");
        play.until(30_000);
        play.said_of("no longer expects a quorum for ballot 1.P:")
            .len()
    };
    assert_eq!(gives_up(Backoff::None), 0);
    assert_eq!(gives_up(Backoff::Fixed), 0);
    assert_eq!(gives_up(Backoff::Random), 1);
}

#[test]
fn who_asked_just_enough_gives_up_at_the_first_refusal() {
    let mut play = play_with("PQABC", |setup| {
        setup.prepare_to = PrepareTo::Majority;
        setup.network = Network::with_delay(10, 10).unwrap();
        setup.retry.timeout = Millis(5_000);
        setup.retry.backoff = Backoff::Random;
    });
    play.propose('Q', "World");
    play.until(5);
    play.propose('P', "Hello");
    play.until(25);
    let said = play.said();
    let count = |text| said.iter().filter(|said| said.contains(text)).count();
    let gave_up = count("no longer expects a quorum for ballot 1.P");
    let why = "A and B were asked, and one is too few";
    assert_eq!((count("is still possible"), gave_up), (0, 1), "{why}");
    // Phase 2 goes to every acceptor, so one refusal still leaves a quorum.
    let mut play = play_with("PQABC", |setup| {
        setup.prepare_to = PrepareTo::Majority;
        setup.network = Network::with_delay(10, 10).unwrap();
    });
    play.propose('P', "Hello");
    play.until(20);
    play.apply(Command::Hold { message: None });
    play.propose('Q', "World");
    for (kind, from, to) in [(Kind::Prepare, 'Q', 'A'), (Kind::Accept, 'P', 'A')] {
        let message = play.nth(kind, from, to, 1);
        play.apply(Command::Deliver { message });
    }
    let message = play.nth(Kind::Nack, 'A', 'P', 1);
    play.apply(Command::Deliver { message });
    assert_eq!(
        play.said_of("refuses 1.P").last().unwrap(),
        "20 P hears that A refuses 1.P: it has promised 1.Q. A quorum is still possible"
    );
}

/// A and B promise, and then refuse a duplicate of the same `Prepare`. Their refusals overtake their promises.
#[test]
fn a_quorum_can_come_after_refusals_and_nothing_said_denies_it() {
    let mut play = play_with("PQABC", |setup| {
        setup.network = Network::with_delay(10, 10).unwrap();
        setup.retry.timeout = Millis(5_000);
        setup.retry.backoff = Backoff::Random;
    });
    play.propose('P', "Hello");
    for to in ['A', 'B'] {
        let message = play.nth(Kind::Prepare, 'P', to, 1);
        play.apply(Command::Duplicate { message });
        play.apply(Command::Hold {
            message: Some(message),
        });
    }
    let message = play.nth(Kind::Prepare, 'P', 'C', 1);
    play.apply(Command::Drop { message });
    play.until(10);
    for from in ['A', 'B'] {
        let message = Some(play.nth(Kind::Promise, from, 'P', 1));
        play.apply(Command::Hold { message });
    }
    play.propose('Q', "World");
    play.until(20);
    for to in ['A', 'B'] {
        let message = play.nth(Kind::Prepare, 'P', to, 1);
        play.apply(Command::Deliver { message });
    }
    play.until(30);
    let said = play.said();
    let says = |text: &str| said.iter().any(|said| said.contains(text));
    assert!(says(
        "refuses 1.P: it has promised 1.Q. Too few acceptors remain"
    ));
    assert!(says("without one, it tries a higher ballot"));
    assert!(!says("No quorum is left"));
    for from in ['A', 'B'] {
        let message = play.nth(Kind::Promise, from, 'P', 1);
        play.apply(Command::Deliver { message });
    }
    assert_eq!(play.said_of("a quorum for 1.P").len(), 1);
}

#[test]
fn a_vote_in_a_shared_ballot_comes_to_who_is_in_phase_1() {
    let mut play = play_with("PQABC", |setup| {
        setup.mutations = Mutations::of([Mutation::SharedBallots]);
        setup.network = Network::with_delay(10, 10).unwrap();
    });
    play.propose('P', "Hello");
    play.until(25);
    play.propose('Q', "World");
    play.until(40);
    let said = play.said_of("Q ignores a vote in 1.P");
    assert_eq!(said.len(), 3, "{said:?}");
    assert!(
        said[0].ends_with("another proposer sent that Accept"),
        "{said:?}"
    );
}

#[test]
fn a_prepare_to_a_majority_goes_round() {
    let mut play = play_with("PABCDE", |setup| setup.prepare_to = PrepareTo::Majority);
    let mut asked = Vec::new();
    for _ in 0..3 {
        play.propose('P', "Hello");
        let said = play.said_of("P sends Prepare");
        asked.push(
            said.iter()
                .map(|said| said.chars().last().unwrap())
                .collect::<String>(),
        );
    }
    assert_eq!(asked, ["ABC", "BCD", "CDE"]);
    play.until(500);
    assert_eq!(play.chosen(), Some("Hello"), "Accept goes to all");
}

#[test]
fn one_acceptor_that_is_down_does_not_stop_prepares_to_a_majority_for_ever() {
    let mut play = play_with("PABCL", |setup| {
        retry(Backoff::Fixed)(setup);
        setup.retry.timeout = Millis(300);
        setup.prepare_to = PrepareTo::Majority;
    });
    play.crash('A');
    play.propose('P', "Hello");
    play.until(2_000);
    assert_eq!(play.learned('L'), Some("Hello"));
}

/// Returns the acceptors that promise if B crashes after `after` events, at the instant when the `Prepare`s arrive.
fn who_promises(after: u64) -> Vec<String> {
    let mut play = play("PABC");
    let process = play.id('B');
    let amnesia = crate::protocol::single::Amnesia::NONE;
    let crash = Command::Crash { process, amnesia };
    let asked = Asked {
        at: Millis(50),
        after,
        command: crash,
    };
    play.cluster.schedule_after(asked);
    play.propose('P', "Hello");
    play.until(60);
    let promises = play.said_of(" promises ").into_iter();
    let names = promises.map(|said| said.split(' ').nth(1).unwrap_or_default().to_string());
    names.collect()
}

#[test]
fn what_is_asked_between_the_events_of_an_instant_comes_there() {
    let mut play = play("PABC");
    play.propose('P', "Hello");
    play.until(49);
    let before = play.cluster.recorded();
    play.cluster.step(&mut play.events);
    let (first, now) = (play.cluster.recorded(), play.cluster.now());
    assert_eq!((now, first > before + 1), (Millis(50), true));
    assert_eq!(who_promises(before), ["A", "C"]);
    assert_eq!(
        who_promises(first),
        ["A", "C"],
        "the crash comes right after that event"
    );
    assert_eq!(who_promises(first + 1), ["A", "B", "C"], "one later");
    assert_eq!(
        who_promises(1_000),
        ["A", "B", "C"],
        "when nothing else is due"
    );
}
