//! Pins the wording of the sentences that describe faults, retries, broken rules and refused commands. `n(2)` is P's
//! ballot in round 2, written 2.P, and `by_hand` means that the user caused an event.

use paxos_playground::protocol::single::{
    Acceptor, AcceptorStep, Amnesia, Invariant, Kind, Message, Mutation, Mutations, ProposerStep,
    Report, ValueSource,
};
use paxos_playground::protocol::{AnyStep, Unfinished, single};
use paxos_playground::simulation::{
    Chance, Command, DelayRange, Fact, Link, LossReason, MessageId, Millis, Network, Nth, Refusal,
    Selector, Stored,
};

use super::{A, B, HELLO, P, WORLD, assert_sentences, assert_sentences_with, envelope, n, vote};

const FIRST: Selector = Selector::Nth(Nth {
    kind: Kind::Accept,
    from: P,
    to: A,
    nth: 1,
});

#[test]
fn message_faults_have_the_expected_sentences() {
    let envelope = || envelope(Message::Prepare { ballot: n(2) });
    let lost = |why| Fact::Lost {
        envelope: envelope(),
        why,
    };
    let duplicated = |by_hand| Fact::Duplicated {
        envelope: envelope(),
        of: MessageId(0),
        by_hand,
    };
    assert_sentences(vec![
        (
            lost(LossReason::CutWhenSent),
            "Prepare(2.P) from P to A is lost: the link is cut",
        ),
        (
            lost(LossReason::CutOnTheWay),
            "Prepare(2.P) from P to A is lost: the link was cut before it arrived",
        ),
        (
            lost(LossReason::Chance),
            "Prepare(2.P) from P to A is lost by the network",
        ),
        (
            lost(LossReason::ByHand),
            "Prepare(2.P) from P to A is dropped",
        ),
        (duplicated(true), "Prepare(2.P) from P to A is duplicated"),
        (
            duplicated(false),
            "Prepare(2.P) from P to A is duplicated by the network",
        ),
        (
            Fact::Held {
                envelope: envelope(),
            },
            "Prepare(2.P) from P to A is held",
        ),
        (
            Fact::Released {
                envelope: envelope(),
            },
            "Prepare(2.P) from P to A is released and arrives in 10 ms",
        ),
        (
            Fact::Delayed {
                envelope: envelope(),
                by: 50,
            },
            "Prepare(2.P) from P to A is delayed by 50 ms",
        ),
        (Fact::AllHeld, "All messages are held from now on"),
        (Fact::AllReleased, "All messages are released"),
    ]);
}

#[test]
fn link_and_network_faults_have_the_expected_sentences() {
    let link = Link::both_ways(P, A);
    let one_way = Link::one_way(P, A);
    let network = Network {
        loss: Chance::per_million_of(125_000).unwrap(),
        ..Network::default()
    };
    let delay = DelayRange::new(5, 5).ok();
    assert_sentences(vec![
        (Fact::Cut { link }, "The link between P and A is cut"),
        (Fact::Cut { link: one_way }, "The link from P to A is cut"),
        (
            Fact::Healed { link: Some(link) },
            "The link between P and A is healed",
        ),
        (Fact::Healed { link: None }, "All links are healed"),
        (
            Fact::Partitioned {
                groups: vec![vec![P, A], vec![B]],
            },
            "Partition: P A / B",
        ),
        (
            Fact::NetworkChanged { network },
            "From now on messages take 40 to 80 ms, 12.5 % are lost and 0 % are duplicated",
        ),
        (
            Fact::LinkChanged { link, delay },
            "The link between P and A takes 5 ms from now on",
        ),
        (
            Fact::LinkChanged { link, delay: None },
            "The link between P and A has the default delay again",
        ),
    ]);
}

#[test]
#[expect(clippy::too_many_lines, reason = "one row per kind of loss")]
fn crashes_and_restarts_say_what_was_lost_and_what_remains() {
    let (promise, voted) = (Some(n(2)), Some(vote(1, HELLO)));
    let stored = |(promised, vote)| Acceptor::stored(promised, vote);
    let crash = |lost, before| {
        let mut acceptor = stored(before);
        let before = acceptor.durable();
        acceptor.forget(lost);
        let after = acceptor.durable();
        let stored = Stored { before, after };
        let restarted = Fact::Restarted {
            process: A,
            stored: stored.clone(),
        };
        let crashed = Fact::Crashed {
            process: A,
            lost,
            stored,
        };
        [crashed, restarted]
    };
    let intact = "A restarts from its stored state";
    let both = (promise, voted);
    for (lost, before, [crashed, restarted]) in [
        (
            Amnesia::NONE,
            both,
            ["A crashes: only its stored state survives", intact],
        ),
        (
            Amnesia::ALL,
            both,
            [
                "A crashes and loses its promise for 2.P and its vote for “Hello” in ballot 1.P; \
                 nothing remains",
                "A restarts without its promise for 2.P and its vote for “Hello” in ballot 1.P; \
                 nothing remains",
            ],
        ),
        (
            Amnesia::ALL,
            (promise, None),
            [
                "A crashes and loses its promise for 2.P; nothing remains",
                "A restarts without its promise for 2.P; nothing remains",
            ],
        ),
        (
            Amnesia::PROMISE,
            both,
            [
                "A crashes and loses its promise for 2.P; its vote for “Hello” in ballot 1.P \
                 remains",
                "A restarts without its promise for 2.P; its vote for “Hello” in ballot 1.P \
                 remains",
            ],
        ),
        (
            Amnesia::VOTE,
            both,
            [
                "A crashes and loses its vote for “Hello” in ballot 1.P; its promise for 2.P \
                 remains",
                "A restarts without its vote for “Hello” in ballot 1.P; its promise for 2.P \
                 remains",
            ],
        ),
        (
            Amnesia::VOTE,
            (promise, None),
            ["A crashes. It had no stored vote to lose", intact],
        ),
        (
            Amnesia::PROMISE,
            (Some(n(1)), voted),
            [
                "A crashes. Its stored promise is lost, but its vote implies it",
                intact,
            ],
        ),
        (
            Amnesia::ALL,
            (None, None),
            ["A crashes. Its storage is lost, but it was empty", intact],
        ),
    ] {
        let [did, came_back] = crash(lost, before);
        assert_sentences(vec![(did, crashed), (came_back, restarted)]);
    }
}

#[test]
fn a_restart_does_not_cite_stored_state_that_a_bug_would_have_erased() {
    let restarted = |process| Fact::Restarted {
        process,
        stored: Stored::default(),
    };
    let sentences = vec![
        (
            restarted(A),
            "A restarts. It had no promise or vote to forget",
        ),
        (restarted(P), "P restarts from its stored state"),
    ];
    assert_sentences_with(Mutations::of([Mutation::Amnesia]), sentences);
}

#[test]
fn timeouts_and_backoffs_have_the_expected_sentences() {
    let timed_out = |by_hand| Fact::TimedOut {
        process: P,
        left: Unfinished::Ballot(n(2)),
        by_hand,
    };
    assert_sentences(vec![
        (
            timed_out(false),
            "Ballot 2.P times out: P tries a higher one",
        ),
        (
            timed_out(true),
            "P stops waiting for ballot 2.P and tries a higher one",
        ),
        (
            Fact::BacksOff {
                process: P,
                ballot: n(2),
                until: Millis(90),
            },
            "P no longer expects a quorum for ballot 2.P: without one, it tries \
             a higher ballot at 90 ms",
        ),
    ]);
}

#[test]
fn steps_with_broken_rules_have_the_expected_sentences() {
    let quorum = |source| Fact::Step {
        process: P,
        step: AnyStep::Single(single::Step::Proposer(ProposerStep::PromiseQuorum {
            ballot: n(3),
            promised_by: [A, B].into_iter().collect(),
            older: Vec::new(),
            value: WORLD,
            source,
        })),
    };
    assert_sentences(vec![
        (
            quorum(ValueSource::Insisted {
                highest: vote(2, HELLO),
            }),
            "P has promises from A and B, a quorum for 3.P. The highest vote reported is for \
             “Hello” in ballot 2.P, but it sends Accept(3.P, World) (broken rule)",
        ),
        (
            quorum(ValueSource::Insisted {
                highest: vote(2, WORLD),
            }),
            "P has promises from A and B, a quorum for 3.P. The highest vote reported is for \
             “World” in ballot 2.P, which is also its own value: it sends Accept(3.P, World)",
        ),
        (
            quorum(ValueSource::Misled {
                vote: vote(1, WORLD),
                highest: vote(2, HELLO),
            }),
            "P has promises from A and B, a quorum for 3.P. The highest vote reported is for \
             “Hello” in ballot 2.P, but it adopts “World” in \
             ballot 1.P and sends Accept(3.P, World) (broken rule)",
        ),
        (
            Fact::Step {
                process: A,
                step: AnyStep::Single(single::Step::Acceptor(AcceptorStep::Promised {
                    ballot: n(2),
                    before: None,
                    report: Report {
                        vote: None,
                        instead_of: Some(vote(1, HELLO)),
                    },
                })),
            },
            "A promises 2.P: it has no earlier promise. It does not report its vote (broken rule)",
        ),
        (
            Fact::Violated {
                invariant: Invariant::Agreement,
            },
            "Invariant violated: agreement. Two different values are chosen.",
        ),
    ]);
}

#[test]
fn waiting_and_refused_commands_have_the_expected_sentences() {
    let refused = |command, why| Fact::Refused { command, why };
    let by_number = Selector::Id(MessageId(4));
    let link = Link::both_ways(P, A);
    assert_sentences(vec![
        (
            Fact::Waits {
                command: Command::Drop { message: FIRST },
            },
            "Scheduled: drop the 1st accept from P to A once it is sent",
        ),
        (
            refused(Command::Timeout { process: P }, Refusal::NothingToRetry),
            "P cannot retry: it has nothing to retry",
        ),
        (
            refused(Command::Cut { link }, Refusal::AlreadyCut),
            "The link between P and A cannot be cut: it is already cut",
        ),
        (
            refused(Command::Cut { link }, Refusal::SameProcess),
            "The link between P and A cannot be cut: a process always reaches itself",
        ),
        (
            refused(Command::Heal { link: None }, Refusal::NotCut),
            "No link can be healed: nothing is cut",
        ),
        (
            refused(Command::Drop { message: FIRST }, Refusal::MessageGone),
            "the 1st accept from P to A cannot be dropped: it is no longer in flight",
        ),
        (
            refused(
                Command::Deliver { message: by_number },
                Refusal::NoSuchMessage,
            ),
            "message 4 cannot be delivered: there is no such message",
        ),
        (
            refused(Command::Deliver { message: FIRST }, Refusal::MessageNotSent),
            "the 1st accept from P to A cannot be delivered: it has not been sent yet",
        ),
        (
            refused(Command::Duplicate { message: FIRST }, Refusal::OwnMessage),
            "the 1st accept from P to A cannot be duplicated: a message to self arrives at \
             once and cannot fail",
        ),
        (
            refused(Command::Hold { message: None }, Refusal::AlreadyHeld),
            "The messages cannot be held: already on hold",
        ),
        (
            refused(Command::Release { message: None }, Refusal::NotHeld),
            "The messages cannot be released: not on hold",
        ),
        (
            refused(Command::Partition { groups: Vec::new() }, Refusal::NoChange),
            "The cluster cannot be partitioned that way: that would change nothing",
        ),
    ]);
}
