//! Pins the exact wording of the sentences that describe events, in tables that pair a `Fact` (what happened in an
//! event) with its sentence. This file covers messages, chosen values and commands.

mod faults;
mod steps;
use crate::support;

use paxos_playground::base::{Ballot, ProcessId, Round, Value, Vote};
use paxos_playground::protocol::single::{
    AcceptorStep, Amnesia, Ignored, LearnerStep, Message, Mutations, ProposerStep,
};
use paxos_playground::protocol::{AnyStep, single};
use paxos_playground::simulation::{
    Cluster, Command, Envelope, Event, Fact, LossReason, MessageId, Millis, Names, Refusal, Setup,
};
use support::play::processes;

const P: ProcessId = ProcessId(0);
const A: ProcessId = ProcessId(1);
const B: ProcessId = ProcessId(2);
const L: ProcessId = ProcessId(3);
const HELLO: Value = Value(0);
const WORLD: Value = Value(1);
const LONG: Value = Value(2);

/// Returns P's ballot in this round.
fn n(round: u32) -> Ballot {
    Ballot {
        round: Round(round),
        proposer: P,
    }
}

fn vote(round: u32, value: Value) -> Vote {
    Vote {
        ballot: n(round),
        value,
    }
}

/// Does nothing. Its exhaustive `match` stops compiling when a variant is added, as a reminder to add that variant to
/// one of the tables of expected sentences.
fn list_all_variants(fact: &Fact) {
    use AcceptorStep as AS;
    use LearnerStep as LS;
    use ProposerStep as PS;
    match fact {
        Fact::Sent(_) | Fact::Delivered(_) | Fact::Chosen { .. } => {}
        Fact::Lost { why, .. } => match why {
            LossReason::ReceiverDown | LossReason::Chance | LossReason::ByHand => {}
            LossReason::CutWhenSent | LossReason::CutOnTheWay => {}
        },
        Fact::Duplicated { .. } | Fact::Held { .. } | Fact::Released { .. } => {}
        Fact::Delayed { .. } | Fact::TimedOut { .. } | Fact::BacksOff { .. } => {}
        Fact::Crashed { .. } | Fact::Restarted { .. } | Fact::Partitioned { .. } => {}
        Fact::Cut { .. } | Fact::Healed { .. } | Fact::LinkChanged { .. } => {}
        Fact::AllHeld | Fact::AllReleased | Fact::NetworkChanged { .. } => {}
        Fact::Waits { .. } | Fact::Violated { .. } => {}
        Fact::Step {
            step: AnyStep::Naive(_) | AnyStep::Multi(_),
            ..
        } => {}
        Fact::Joined { .. } | Fact::Cancelled { .. } => {}
        Fact::Reconfigured { .. } | Fact::ClockChanged { .. } => {}
        Fact::Refused { why, .. } => match why {
            Refusal::UnknownProcess | Refusal::NotJoined => {}
            Refusal::NotAProposer | Refusal::NoServer | Refusal::Down => {}
            Refusal::Up | Refusal::EmptyValue | Refusal::OutOfRounds => {}
            Refusal::NothingToRetry | Refusal::SameProcess | Refusal::AlreadyCut => {}
            Refusal::NotCut | Refusal::MessageGone | Refusal::MessageNotSent => {}
            Refusal::OwnMessage | Refusal::AlreadyHeld | Refusal::NotHeld => {}
            Refusal::NoChange | Refusal::AlreadyThere | Refusal::NotPlanned => {}
            Refusal::NoSuchMessage | Refusal::InHand => {}
            // These refusals belong to membership changes and leases, so they are not in these tables; see
            // `multi_paxos/extensions.rs`.
            Refusal::FixedMembership | Refusal::ChangePending | Refusal::EmptyConfiguration => {}
            Refusal::ReusedName | Refusal::NotAMember | Refusal::AlreadyAMember => {}
            Refusal::NotAnAcceptor | Refusal::NoLeases | Refusal::FastClock => {}
        },
        Fact::Step {
            step: AnyStep::Single(single::Step::Proposer(step)),
            ..
        } => match step {
            PS::Started { .. } | PS::PromiseCounted { .. } | PS::PromiseQuorum { .. } => {}
            PS::VoteCounted { .. } | PS::VoteQuorum { .. } | PS::NackNoted { .. } => {}
            PS::PromiseIgnored { why, .. }
            | PS::VoteIgnored { why, .. }
            | PS::NackIgnored { why, .. } => match why {
                Ignored::OtherBallot { .. } | Ignored::Repeated | Ignored::PhaseToCome => {}
                Ignored::PhaseOver | Ignored::NotAnAcceptor | Ignored::OtherValue => {}
            },
        },
        Fact::Step {
            step: AnyStep::Single(single::Step::Acceptor(step)),
            ..
        } => match step {
            AS::Promised { .. } | AS::AlreadyPromised { .. } | AS::PrepareRefused { .. } => {}
            AS::Voted { .. } | AS::VotedAgain { .. } | AS::AcceptRefused { .. } => {}
            AS::PromisedAgain { .. } | AS::NotPromised { .. } | AS::HasVoted { .. } => {}
        },
        Fact::Step {
            step: AnyStep::Single(single::Step::Learner(step)),
            ..
        } => match step {
            LS::Counted { .. } | LS::Learned { .. } | LS::Confirmed { .. } => {}
            LS::Contradicted { .. } | LS::Unneeded { .. } | LS::NotAnAcceptor { .. } => {}
        },
    }
}

/// Asserts that each fact has its sentence, in a cluster whose values are “Hello”, “World” and one of 10,000
/// characters.
fn assert_sentences(table: Vec<(Fact, &str)>) {
    assert_sentences_with(Mutations::NONE, table);
}

/// Like [`assert_sentences`], with changed rules.
fn assert_sentences_with(mutations: Mutations, table: Vec<(Fact, &str)>) {
    let setup = Setup {
        mutations,
        processes: processes("P proposer, A acceptor, B acceptor, L learner").unwrap(),
        ..Setup::default()
    };
    let mut cluster = Cluster::new(&setup).unwrap();
    let mut events: Vec<Event> = Vec::new();
    for value in ["Hello", "World", &"<b>\n".repeat(2_500)] {
        let value = value.into();
        cluster.apply(Command::Propose { process: P, value }, &mut events);
    }
    let names = Names::new(&setup, &cluster);
    for (fact, sentence) in table {
        list_all_variants(&fact);
        assert_eq!(names.fact(&fact).to_string(), sentence, "{fact:?}");
    }
}

fn envelope(message: Message) -> Envelope {
    Envelope {
        id: MessageId(0),
        from: P,
        to: A,
        nth: 1,
        message: message.into(),
        sent: Millis(0),
        arrives: Millis(10),
        since: Millis(0),
        moved: 0,
        held: false,
        copy: false,
    }
}

#[test]
fn message_events_have_the_expected_sentences() {
    let ballot = n(2);
    let sent = |message| Fact::Sent(envelope(message));
    let prepare = Message::Prepare { ballot };
    assert_sentences(vec![
        (sent(prepare), "P sends Prepare(2.P) to A"),
        (
            sent(Message::Promise { ballot, vote: None }),
            "P sends Promise(2.P) to A",
        ),
        (
            sent(Message::Promise {
                ballot,
                vote: Some(vote(1, HELLO)),
            }),
            "P sends Promise(2.P, 1.P Hello) to A",
        ),
        (
            sent(Message::Accept {
                ballot,
                value: HELLO,
            }),
            "P sends Accept(2.P, Hello) to A",
        ),
        (
            sent(Message::Accepted {
                ballot,
                value: HELLO,
            }),
            "P sends Accepted(2.P, Hello) to A",
        ),
        (
            sent(Message::Nack {
                ballot,
                promised: n(3),
            }),
            "P sends Nack(2.P, 3.P) to A",
        ),
        (
            Fact::Delivered(envelope(prepare)),
            "Prepare(2.P) from P reaches A",
        ),
        (
            Fact::Lost {
                envelope: envelope(prepare),
                why: LossReason::ReceiverDown,
            },
            "Prepare(2.P) from P to A is lost: the receiver is down",
        ),
        (
            sent(Message::Accept {
                ballot,
                value: LONG,
            }),
            "P sends Accept(2.P, <b> <b> <b> <b> <b> <b>…) to A",
        ),
    ]);
}

#[test]
fn chosen_values_have_the_expected_sentences() {
    let chosen = |before| Fact::Chosen {
        slot: None,
        vote: vote(2, HELLO),
        voted_by: [A, B].into_iter().collect(),
        before,
    };
    assert_sentences(vec![
        (
            chosen(None),
            "“Hello” is chosen: A and B, 2 of 2, voted in ballot 2.P",
        ),
        (
            chosen(Some(vote(1, HELLO))),
            "“Hello” is chosen again, as it must be: A and B, 2 of 2, voted in ballot 2.P",
        ),
        (
            chosen(Some(vote(1, WORLD))),
            "Two values are chosen! “World” earlier, and now “Hello”: A and B, 2 of 2, voted in \
             ballot 2.P",
        ),
    ]);
}

#[test]
#[expect(clippy::too_many_lines, reason = "one row per sentence")]
fn joins_cancellations_and_refusals_have_the_expected_sentences() {
    let propose = |value: &str| Command::Propose {
        process: P,
        value: value.into(),
    };
    let refused = |command, why| Fact::Refused { command, why };
    let cancelled = |command| Fact::Cancelled {
        command,
        entry: None,
    };
    let (crash, restart) = (
        Command::Crash {
            process: A,
            amnesia: Amnesia::NONE,
        },
        Command::Restart { process: A },
    );
    let crash_unknown = Command::Crash {
        process: ProcessId(77),
        amnesia: Amnesia::NONE,
    };
    assert_sentences(vec![
        (Fact::Joined { process: L }, "L joins as learner"),
        (
            cancelled(propose("Hello")),
            "P will not propose “Hello”: removed from the script",
        ),
        (
            cancelled(restart.clone()),
            "A will not restart: removed from the script",
        ),
        (
            cancelled(Command::Heal { link: None }),
            "The script will not heal: removed from the script",
        ),
        (
            refused(Command::Join { process: L }, Refusal::AlreadyThere),
            "L cannot join: it has already joined",
        ),
        (
            refused(Command::Cancel { entry: None }, Refusal::NotPlanned),
            "Nothing can be removed from the script: the script has no such command",
        ),
        (
            refused(Command::Hold { message: None }, Refusal::InHand),
            "The messages cannot be held: messages have no delay under manual delivery",
        ),
        (
            refused(propose(" "), Refusal::EmptyValue),
            "P cannot propose “ ”: the value is empty",
        ),
        (
            refused(propose("Hello"), Refusal::Down),
            "P cannot propose “Hello”: it is down",
        ),
        (
            refused(propose("Hello"), Refusal::NotAProposer),
            "P cannot propose “Hello”: it is not a proposer",
        ),
        (
            refused(propose("Hello"), Refusal::OutOfRounds),
            "P cannot propose “Hello”: it has no higher ballot left",
        ),
        (refused(crash, Refusal::Down), "A cannot crash: it is down"),
        (
            refused(restart, Refusal::Up),
            "A cannot restart: it is running",
        ),
        (
            refused(propose("Hello"), Refusal::NotJoined),
            "P cannot propose “Hello”: it has not joined yet",
        ),
        (
            refused(crash_unknown, Refusal::UnknownProcess),
            "#77 cannot crash: there is no such process",
        ),
    ]);
}
