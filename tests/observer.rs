//! Tests the observer in `support/observer.rs`, which checks the events of the random test runs against the rules of
//! Paxos. Most tests feed it a handwritten run that is correct except for the last event, which the observer must
//! reject.

use crate::support;

use paxos_playground::base::{Ballot, ProcessId, Round, Value, Vote};
use paxos_playground::protocol::single::{
    AcceptorStep, LearnerStep, Message, ProposerStep, ValueSource,
};
use paxos_playground::protocol::{AnyStep, single};
use paxos_playground::simulation::{Envelope, Event, Fact, LossReason, MessageId, Millis, Setup};
use support::observer::Observer;
use support::play::processes;

const P: ProcessId = ProcessId(0);
const Q: ProcessId = ProcessId(1);
const A: ProcessId = ProcessId(2);
const B: ProcessId = ProcessId(3);
const C: ProcessId = ProcessId(4);
const L: ProcessId = ProcessId(5);
const HELLO: Value = Value(0);
const WORLD: Value = Value(1);

const FIRST: Ballot = Ballot {
    round: Round(1),
    proposer: P,
};
const SECOND: Ballot = Ballot {
    round: Round(1),
    proposer: Q,
};

fn observer() -> Observer {
    let process_list = "P proposer, Q proposer, A acceptor, B acceptor, C acceptor, L learner";
    Observer::new(&Setup {
        processes: processes(process_list).unwrap(),
        ..Setup::default()
    })
}

/// A handwritten sequence of events, each given as its `Fact`: what happened, without a time.
#[derive(Clone, Default)]
struct Run(Vec<Fact>);

impl Run {
    fn then(mut self, fact: Fact) -> Self {
        self.0.push(fact);
        self
    }

    fn started(self, ballot: Ballot, own_value: Value) -> Self {
        let abandoned = None;
        let step = ProposerStep::Started {
            ballot,
            own_value,
            abandoned,
        };
        self.then(Fact::Step {
            process: ballot.proposer,
            step: AnyStep::Single(single::Step::Proposer(step)),
        })
    }

    /// Appends the sending and delivery of a promise.
    fn promised(self, from: ProcessId, ballot: Ballot, vote: Option<Vote>) -> Self {
        let envelope = envelope(self.0.len(), from, Message::Promise { ballot, vote });
        self.then(Fact::Sent(envelope.clone()))
            .then(Fact::Delivered(envelope))
    }

    /// Appends a phase 1 in which A and B promise and report no vote.
    fn prepared(self, ballot: Ballot, own_value: Value) -> Self {
        let run = self.started(ballot, own_value);
        run.promised(A, ballot, None).promised(B, ballot, None)
    }

    fn voted(self, process: ProcessId, ballot: Ballot, value: Value) -> Self {
        self.then(voted(process, ballot, value))
    }

    /// Appends a whole ballot, up to the votes of A and B.
    fn decided(self, ballot: Ballot, value: Value) -> Self {
        let run = self.prepared(ballot, value).then(proposed(ballot, value));
        run.voted(A, ballot, value).voted(B, ballot, value)
    }

    /// Returns the observer's verdict on the last event, and asserts that it accepts all earlier ones.
    fn verdict(self) -> Result<(), String> {
        let mut observer = observer();
        let last = self.0.len() - 1;
        for (index, fact) in self.0.into_iter().enumerate() {
            let result = observer.check_event(&Event {
                at: Millis(0),
                fact,
            });
            if index == last {
                return result;
            }
            assert_eq!(result, Ok(()), "rejected too early, at event {index}");
        }
        Ok(())
    }

    /// Appends `fact`, and returns the error with which the observer rejects it.
    fn rejection(&self, fact: Fact) -> String {
        let run = self.clone().then(fact.clone());
        run.verdict()
            .expect_err(&format!("{fact:?} must be rejected"))
    }
}

fn envelope(id: usize, from: ProcessId, message: Message) -> Envelope {
    Envelope {
        id: MessageId(id as u64),
        from,
        to: message.ballot().proposer,
        nth: 1,
        message: message.into(),
        sent: Millis(0),
        arrives: Millis(0),
        since: Millis(0),
        moved: 0,
        held: false,
        copy: false,
    }
}

/// Returns the step in which the proposer has promises from A and B and picks `value`.
fn proposed(ballot: Ballot, value: Value) -> Fact {
    let step = ProposerStep::PromiseQuorum {
        ballot,
        promised_by: [A, B].into_iter().collect(),
        older: Vec::new(),
        value,
        source: ValueSource::Own,
    };
    Fact::Step {
        process: ballot.proposer,
        step: AnyStep::Single(single::Step::Proposer(step)),
    }
}

fn voted(process: ProcessId, ballot: Ballot, value: Value) -> Fact {
    let vote = Vote { ballot, value };
    let step = AcceptorStep::Voted {
        vote,
        before: None,
        promised: Some(ballot),
        kept: None,
    };
    Fact::Step {
        process,
        step: AnyStep::Single(single::Step::Acceptor(step)),
    }
}

fn chosen(ballot: Ballot, value: Value, voters: [ProcessId; 2]) -> Fact {
    Fact::Chosen {
        slot: None,
        vote: Vote { ballot, value },
        voted_by: voters.into_iter().collect(),
        before: None,
    }
}

fn learned(ballot: Ballot, value: Value, voters: [ProcessId; 2]) -> Fact {
    let step = LearnerStep::Learned {
        vote: Vote { ballot, value },
        voted_by: voters.into_iter().collect(),
        elsewhere: Vec::new(),
    };
    Fact::Step {
        process: L,
        step: AnyStep::Single(single::Step::Learner(step)),
    }
}

/// Returns a run in which A and B choose “Hello” in P's first ballot.
fn hello() -> Run {
    let run = Run::default().decided(FIRST, HELLO);
    run.then(chosen(FIRST, HELLO, [A, B]))
}

fn assert_contains(rejection: String, expected: &str) {
    assert!(
        rejection.contains(expected),
        "“{expected}” is not in “{rejection}”"
    );
}

#[test]
fn a_correct_run_is_accepted() {
    let run = hello().then(learned(FIRST, HELLO, [A, B]));
    assert_eq!(run.verdict(), Ok(()));
}

#[test]
fn two_chosen_values_are_rejected() {
    let lower = Run::default()
        .prepared(FIRST, WORLD)
        .then(proposed(FIRST, WORLD));
    let higher = lower
        .decided(SECOND, HELLO)
        .then(chosen(SECOND, HELLO, [A, B]));
    let run = higher.voted(B, FIRST, WORLD);
    assert_contains(
        run.rejection(voted(C, FIRST, WORLD)),
        "two values are chosen",
    );
}

#[test]
fn a_different_proposal_above_a_chosen_value_is_rejected() {
    let run = hello().prepared(SECOND, WORLD);
    assert_contains(run.rejection(proposed(SECOND, WORLD)), "above the chosen");
    let run = Run::default()
        .prepared(FIRST, HELLO)
        .then(proposed(FIRST, HELLO));
    let run = run.prepared(SECOND, WORLD).then(proposed(SECOND, WORLD));
    let run = run.voted(A, FIRST, HELLO);
    assert_contains(
        run.rejection(voted(B, FIRST, HELLO)),
        "under a higher proposal",
    );
}

#[test]
fn a_proposal_that_the_promises_do_not_allow_is_rejected() {
    let run = Run::default().started(SECOND, WORLD);
    let lower = Ballot {
        round: Round(0),
        ..FIRST
    };
    let vote = |ballot, value| Some(Vote { ballot, value });
    let torn = run.promised(A, SECOND, vote(FIRST, HELLO));
    let torn = torn.promised(B, SECOND, vote(lower, WORLD));
    assert_contains(torn.rejection(proposed(SECOND, WORLD)), "has to be");
    let alone = Run::default()
        .started(FIRST, HELLO)
        .promised(A, FIRST, None);
    assert_contains(alone.rejection(proposed(FIRST, HELLO)), "did not promise");
    let free = Run::default().prepared(FIRST, HELLO);
    assert_contains(free.rejection(proposed(FIRST, WORLD)), "has to be");
    let step = ProposerStep::PromiseQuorum {
        ballot: FIRST,
        promised_by: [A].into_iter().collect(),
        older: Vec::new(),
        value: HELLO,
        source: ValueSource::Own,
    };
    assert_contains(
        free.rejection(Fact::Step {
            process: P,
            step: AnyStep::Single(single::Step::Proposer(step)),
        }),
        "are no quorum",
    );
}

#[test]
fn a_reused_or_foreign_ballot_is_rejected() {
    assert_contains(hello().rejection(proposed(FIRST, HELLO)), "two proposals");
    let start = |process| {
        let (own_value, abandoned) = (HELLO, None);
        let step = ProposerStep::Started {
            ballot: FIRST,
            own_value,
            abandoned,
        };
        Fact::Step {
            process,
            step: AnyStep::Single(single::Step::Proposer(step)),
        }
    };
    assert_contains(hello().rejection(start(P)), "started twice");
    assert_contains(Run::default().rejection(start(Q)), "uses");
}

#[test]
fn a_vote_without_a_proposal_or_from_a_non_acceptor_is_rejected() {
    assert_contains(
        hello().rejection(voted(C, FIRST, WORLD)),
        "which nobody proposed",
    );
    assert_contains(hello().rejection(voted(L, FIRST, HELLO)), "is no acceptor");
    // Both acceptors report a vote for a value that was never proposed.
    let vote = Some(Vote {
        ballot: FIRST,
        value: Value(7),
    });
    let run = Run::default().started(SECOND, HELLO);
    let run = run.promised(A, SECOND, vote).promised(B, SECOND, vote);
    let run = run
        .then(proposed(SECOND, Value(7)))
        .voted(A, SECOND, Value(7));
    assert_contains(
        run.rejection(voted(B, SECOND, Value(7))),
        "nobody wanted it",
    );
}

#[test]
fn an_unreported_or_false_claim_of_a_chosen_value_is_rejected() {
    let decided = Run::default().decided(FIRST, HELLO);
    assert_contains(
        decided.rejection(learned(FIRST, HELLO, [A, B])),
        "nobody says that",
    );
    assert_contains(
        decided.rejection(chosen(FIRST, HELLO, [A, C])),
        "did not vote",
    );
    let prepared = Run::default()
        .prepared(FIRST, HELLO)
        .then(proposed(FIRST, HELLO));
    let one = prepared.voted(A, FIRST, HELLO);
    assert_contains(
        one.rejection(chosen(FIRST, HELLO, [A, B])),
        "not chosen at this instant",
    );
    assert_contains(
        one.rejection(learned(FIRST, HELLO, [A, B])),
        "believes that",
    );
    assert_contains(
        hello().rejection(learned(FIRST, HELLO, [A, C])),
        "did not vote",
    );
    assert_contains(
        hello().rejection(learned(FIRST, WORLD, [A, B])),
        "believes that",
    );
    let vote = Vote {
        ballot: SECOND,
        value: WORLD,
    };
    let learned = Vote {
        ballot: FIRST,
        value: HELLO,
    };
    let step = LearnerStep::Contradicted {
        vote,
        voted_by: [A, B].into_iter().collect(),
        elsewhere: Vec::new(),
        learned,
    };
    assert_contains(
        hello().rejection(Fact::Step {
            process: L,
            step: AnyStep::Single(single::Step::Learner(step)),
        }),
        "has learned",
    );
}

#[test]
fn a_message_that_arrives_at_the_wrong_time_is_rejected() {
    let prepare = Message::Prepare { ballot: FIRST };
    let late = Envelope {
        arrives: Millis(5),
        to: A,
        ..envelope(0, P, prepare)
    };
    let unsent = Run::default();
    assert_contains(
        unsent.rejection(Fact::Delivered(late.clone())),
        "was due at",
    );
    let sent = unsent.then(Fact::Sent(late.clone()));
    assert_contains(sent.rejection(Fact::Delivered(late.clone())), "was due at");
    let why = LossReason::ReceiverDown;
    assert_contains(
        sent.rejection(Fact::Lost {
            envelope: late.clone(),
            why,
        }),
        "was due at",
    );
    let to_itself = Envelope { to: P, ..late };
    assert_contains(
        Run::default().rejection(Fact::Sent(to_itself)),
        "takes time",
    );
}

#[test]
fn an_acceptor_whose_promise_or_vote_decreases_is_rejected() {
    let (low, high) = (Some(FIRST), Some(SECOND));
    let vote = |ballot: Option<Ballot>| {
        ballot.map(|ballot| Vote {
            ballot,
            value: HELLO,
        })
    };
    // Reports A's state to the observer twice, first with a high promise and a low vote, and returns the error for the
    // second report.
    let then = |promised, voted| {
        let mut observer = observer();
        assert_eq!(observer.promise(A, high, vote(low)), Ok(()));
        observer.promise(A, promised, voted).unwrap_err()
    };
    assert_contains(then(low, vote(low)), "the promise of");
    assert_contains(then(None, None), "the promise of");
    assert_contains(then(high, None), "the vote of");
    assert_contains(
        observer().promise(A, low, vote(high)).unwrap_err(),
        "promised only",
    );
}
