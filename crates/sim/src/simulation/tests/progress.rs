//! Tests progress: retries, dueling proposers, `Nack`s and the recipients of a `Prepare`.
//!
//! `sim("PABCL")` has one process per letter: P and Q are proposers, L is a learner, and the others are acceptors.
//! Every message takes 50 ms by default. A ballot is *hopeless* once refusals leave too few acceptors for a quorum.

use super::*;

fn retry(backoff: Backoff) -> impl FnOnce(&mut Setup) {
    move |setup| {
        let timeout = Millis(160);
        setup.retry = Retry { timeout, backoff };
    }
}

/// Returns a cluster with two proposers, each of which starts while the other is between its two phases.
fn duel(backoff: Backoff, seed: u64) -> Sim {
    let mut sim = sim_with("PQABCL", |setup| {
        retry(backoff)(setup);
        setup.seed = seed;
    });
    sim.propose('P', "Hello");
    sim.until(80);
    sim.propose('Q', "World");
    sim
}

#[test]
fn with_fixed_back_off_a_duel_never_ends() {
    let mut sim = duel(Backoff::Fixed, 1);
    sim.until(60_000);
    assert_eq!(sim.chosen(), None);
    assert!(sim.cluster.votes_cast().is_empty(), "nobody ever votes");
    let tries = sim.sentences_with("times out").len();
    assert_eq!(tries, 375 + 374, "every 160 ms each");
    assert_eq!(sim.violated(), [""; 0], "a livelock is safe");
}

#[test]
fn with_random_back_off_every_duel_ends() {
    for seed in 0..200 {
        let mut sim = duel(Backoff::Random, seed);
        sim.until(60_000);
        assert!(sim.learned('L').is_some(), "seed {seed}");
        assert_eq!(sim.cluster.next_due(), None, "no timer is left");
    }
}

#[test]
fn without_backoff_only_a_timeout_command_retries() {
    let mut sim = duel(Backoff::None, 1);
    sim.until(60_000);
    assert_eq!(sim.chosen(), Some("World"), "Q came last");
    let process = sim.id('P');
    let stuck = sim.cluster.process(process).unwrap();
    assert_eq!(stuck.retries_at(), None);
    sim.sentences();
    sim.apply(Command::Timeout { process });
    assert_eq!(
        sim.sentences()[0],
        "60000 P stops waiting for ballot 1.P and tries a higher one"
    );
    sim.until(61_000);
    let proposer = sim.cluster.process(process).unwrap().node.proposer();
    assert_eq!(proposer.and_then(|its| its.unfinished()), None);
    assert_eq!(sim.chosen(), Some("World"));
}

#[test]
fn a_timer_is_volatile_and_ends_with_the_ballot() {
    let mut sim = sim_with("PABCL", retry(Backoff::Fixed));
    let p = sim.id('P');
    let timer = |sim: &Sim| sim.cluster.process(p).unwrap().retries_at();
    sim.propose('P', "Hello");
    assert_eq!(timer(&sim), Some(Millis(160)));
    sim.crash('P');
    assert_eq!(timer(&sim), None);
    sim.restart('P');
    sim.until(1_000);
    assert_eq!(sim.sentences_with("times out").len(), 0);
    sim.apply(Command::Link {
        link: sim.both_ways('P', 'A'),
        delay: Some(DelayRange::new(10, 10).unwrap()),
    });
    sim.apply(Command::Link {
        link: sim.both_ways('P', 'B'),
        delay: Some(DelayRange::new(10, 10).unwrap()),
    });
    sim.propose('P', "Hello");
    assert_eq!(timer(&sim), Some(Millis(1_160)));
    sim.until(1_050);
    assert_eq!(timer(&sim), None, "it knows that its value is chosen");
}

#[test]
fn a_retry_gets_through_loss() {
    let mut sim = sim_with("PABCL", |setup| {
        retry(Backoff::Fixed)(setup);
        setup.retry.timeout = Millis(300);
        setup.network.loss = Chance::per_million_of(400_000).unwrap();
    });
    sim.propose('P', "Hello");
    sim.until(60_000);
    assert_eq!(sim.chosen(), Some("Hello"));
}

#[test]
fn without_nack_a_refusal_is_silent() {
    let mut sim = sim_with("PQABC", |setup| setup.nack = false);
    sim.propose('Q', "World");
    sim.until(300);
    sim.sentences();
    sim.propose('P', "Hello");
    sim.until(1_000);
    assert_eq!(sim.sentences_with("Nack"), [""; 0]);
    assert_eq!(sim.chosen(), Some("World"));
}

#[test]
fn a_hopeless_ballot_is_given_up_early_only_with_random_back_off() {
    let gives_up = |backoff| {
        let mut sim = sim_with("PQABC", |setup| {
            retry(backoff)(setup);
            setup.retry.timeout = Millis(5_000);
        });
        sim.propose('Q', "World");
        sim.until(300);
        sim.propose('P', "Hello");
        sim.until(30_000);
        sim.sentences_with("no longer expects a quorum for ballot 1.P:")
            .len()
    };
    assert_eq!(gives_up(Backoff::None), 0);
    assert_eq!(gives_up(Backoff::Fixed), 0);
    assert_eq!(gives_up(Backoff::Random), 1);
}

#[test]
fn prepare_to_a_majority_is_hopeless_after_one_refusal() {
    let mut sim = sim_with("PQABC", |setup| {
        setup.prepare_to = PrepareTo::Majority;
        setup.network = Network::with_delay(10, 10).unwrap();
        setup.retry.timeout = Millis(5_000);
        setup.retry.backoff = Backoff::Random;
    });
    sim.propose('Q', "World");
    sim.until(5);
    sim.propose('P', "Hello");
    sim.until(25);
    let sentences = sim.sentences();
    let count = |text| {
        sentences
            .iter()
            .filter(|sentence| sentence.contains(text))
            .count()
    };
    let gave_up = count("no longer expects a quorum for ballot 1.P");
    let why = "A and B were asked, and one is too few";
    assert_eq!((count("is still possible"), gave_up), (0, 1), "{why}");
    // Phase 2 goes to every acceptor, so one refusal still leaves a quorum.
    let mut sim = sim_with("PQABC", |setup| {
        setup.prepare_to = PrepareTo::Majority;
        setup.network = Network::with_delay(10, 10).unwrap();
    });
    sim.propose('P', "Hello");
    sim.until(20);
    sim.apply(Command::Hold { message: None });
    sim.propose('Q', "World");
    for (kind, from, to) in [(Kind::Prepare, 'Q', 'A'), (Kind::Accept, 'P', 'A')] {
        let message = sim.nth(kind, from, to, 1);
        sim.apply(Command::Deliver { message });
    }
    let message = sim.nth(Kind::Nack, 'A', 'P', 1);
    sim.apply(Command::Deliver { message });
    assert_eq!(
        sim.sentences_with("refuses 1.P").last().unwrap(),
        "20 P hears that A refuses 1.P: it has promised 1.Q. A quorum is still possible"
    );
}

/// A and B promise, and then refuse a duplicate of the same `Prepare`. Their refusals overtake their promises.
#[test]
fn quorum_can_still_form_after_refusals() {
    let mut sim = sim_with("PQABC", |setup| {
        setup.network = Network::with_delay(10, 10).unwrap();
        setup.retry.timeout = Millis(5_000);
        setup.retry.backoff = Backoff::Random;
    });
    sim.propose('P', "Hello");
    for to in ['A', 'B'] {
        let message = sim.nth(Kind::Prepare, 'P', to, 1);
        sim.apply(Command::Duplicate { message });
        sim.apply(Command::Hold {
            message: Some(message),
        });
    }
    let message = sim.nth(Kind::Prepare, 'P', 'C', 1);
    sim.apply(Command::Drop { message });
    sim.until(10);
    for from in ['A', 'B'] {
        let message = Some(sim.nth(Kind::Promise, from, 'P', 1));
        sim.apply(Command::Hold { message });
    }
    sim.propose('Q', "World");
    sim.until(20);
    for to in ['A', 'B'] {
        let message = sim.nth(Kind::Prepare, 'P', to, 1);
        sim.apply(Command::Deliver { message });
    }
    sim.until(30);
    let sentences = sim.sentences();
    let has_sentence = |text: &str| sentences.iter().any(|sentence| sentence.contains(text));
    assert!(has_sentence(
        "refuses 1.P: it has promised 1.Q. Too few acceptors remain"
    ));
    assert!(has_sentence("without one, it tries a higher ballot"));
    assert!(!has_sentence("No quorum is left"));
    for from in ['A', 'B'] {
        let message = sim.nth(Kind::Promise, from, 'P', 1);
        sim.apply(Command::Deliver { message });
    }
    assert_eq!(sim.sentences_with("a quorum for 1.P").len(), 1);
}

#[test]
fn proposer_in_phase_1_ignores_votes_in_a_shared_ballot() {
    let mut sim = sim_with("PQABC", |setup| {
        setup.mutations = Mutations::of([Mutation::SharedBallots]);
        setup.network = Network::with_delay(10, 10).unwrap();
    });
    sim.propose('P', "Hello");
    sim.until(25);
    sim.propose('Q', "World");
    sim.until(40);
    let sentences = sim.sentences_with("Q ignores a vote in 1.P");
    assert_eq!(sentences.len(), 3, "{sentences:?}");
    assert!(
        sentences[0].ends_with("another proposer sent that Accept"),
        "{sentences:?}"
    );
}

#[test]
fn prepare_to_a_majority_rotates_through_the_acceptors() {
    let mut sim = sim_with("PABCDE", |setup| setup.prepare_to = PrepareTo::Majority);
    let mut asked = Vec::new();
    for _ in 0..3 {
        sim.propose('P', "Hello");
        let sentences = sim.sentences_with("P sends Prepare");
        asked.push(
            sentences
                .iter()
                .map(|sentence| sentence.chars().last().unwrap())
                .collect::<String>(),
        );
    }
    assert_eq!(asked, ["ABC", "BCD", "CDE"]);
    sim.until(500);
    assert_eq!(sim.chosen(), Some("Hello"), "Accept goes to all");
}

#[test]
fn prepare_to_a_majority_succeeds_despite_a_crashed_acceptor() {
    let mut sim = sim_with("PABCL", |setup| {
        retry(Backoff::Fixed)(setup);
        setup.retry.timeout = Millis(300);
        setup.prepare_to = PrepareTo::Majority;
    });
    sim.crash('A');
    sim.propose('P', "Hello");
    sim.until(2_000);
    assert_eq!(sim.learned('L'), Some("Hello"));
}

/// Returns the acceptors that promise if B crashes after `after` events, at the instant when the `Prepare`s arrive.
fn who_promises(after: u64) -> Vec<String> {
    let mut sim = sim("PABC");
    let process = sim.id('B');
    let amnesia = crate::protocol::single::Amnesia::NONE;
    let crash = Command::Crash { process, amnesia };
    let asked = Asked {
        at: Millis(50),
        after,
        command: crash,
    };
    sim.cluster.schedule_after(asked);
    sim.propose('P', "Hello");
    sim.until(60);
    let promises = sim.sentences_with(" promises ").into_iter();
    let names = promises.map(|sentence| sentence.split(' ').nth(1).unwrap_or_default().to_string());
    names.collect()
}

#[test]
fn schedule_after_runs_a_command_between_the_events_of_an_instant() {
    let mut sim = sim("PABC");
    sim.propose('P', "Hello");
    sim.until(49);
    let before = sim.cluster.recorded();
    sim.cluster.step(&mut sim.events);
    let (first, now) = (sim.cluster.recorded(), sim.cluster.now());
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
