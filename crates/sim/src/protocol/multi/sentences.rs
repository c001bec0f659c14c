//! The sentences that describe the steps of Multi-Paxos, and the labels of its messages.
//!
//! A *step* records what one handler did, and why. In this file, `me` is the name of the process that took the step.

use crate::base::{Ballot, Phrase, ProcessId, Token, Value, Vocabulary, Vote, t, tp};

use super::{
    AcceptorStep, ClientStep, LeaderStep, LeaseStep, Message, ReplicaStep, SlotVote, Source, Step,
};

/// Describes a step and its reason in a sentence.
pub(super) fn step(names: &dyn Vocabulary, process: ProcessId, step: &Step) -> Phrase {
    let (sentences, me) = (Sentences(names), names.process(process));
    let result = match *step {
        Step::Leader(LeaderStep::Answered { command, after, .. })
        | Step::Lease(LeaseStep::Read { command, after, .. }) => {
            names.result_text(Some(process), command, after)
        }
        Step::Client(ClientStep::Told { command, by, after }) => {
            names.result_text(Some(by), command, after)
        }
        _ => None,
    };
    let event = match step {
        Step::Leader(step) => sentences.leader(me, step),
        Step::Acceptor(step) => sentences.acceptor(me, step),
        Step::Replica(step) => sentences.replica(me, step),
        Step::Client(step) => sentences.client(me, step),
        Step::Member(step) => step.describe(names, me),
        Step::Lease(step) => step.describe(names, me),
    };
    match result {
        Some(result) => tp!("{event}. Result: {result}"),
        None => event,
    }
}

/// Formats a message, such as `Accept(1.P, slot 2, set x 1)`.
pub(super) fn message(names: &dyn Vocabulary, message: &Message) -> Token {
    let ballot = |ballot| names.ballot_text(ballot);
    let value = |value| names.value_text(value);
    let text = match *message {
        Message::Prepare { ballot: number, .. } => format!("Prepare({})", ballot(number)),
        Message::Promise {
            ballot: number,
            ref votes,
        } => match votes.len() {
            0 => format!("Promise({})", ballot(number)),
            1 => t!(
                "Promise({ballot}, slot {slot})",
                ballot = ballot(number),
                slot = votes[0].slot
            ),
            count => t!(
                "Promise({ballot}, {count} slot)" | "Promise({ballot}, {count} slots)",
                ballot = ballot(number)
            ),
        },
        Message::Accept {
            ballot: number,
            slot,
            value: proposed,
            ..
        } => t!(
            "Accept({ballot}, slot {slot}, {value})",
            ballot = ballot(number),
            value = value(proposed)
        ),
        Message::Accepted {
            ballot: number,
            slot,
            value: proposed,
        } => t!(
            "Accepted({ballot}, slot {slot}, {value})",
            ballot = ballot(number),
            value = value(proposed)
        ),
        Message::Nack {
            ballot: number,
            promised,
        } => format!("Nack({}, {})", ballot(number), ballot(promised)),
        Message::Ask { from, .. } => t!("Ask(from slot {from})"),
        Message::Tell { slot, vote, .. } => {
            t!("Tell(slot {slot}, {value})", value = value(vote.value))
        }
        Message::Request { command, .. } => format!("Request({})", value(command)),
        Message::Reply { command, after, .. } => match names.result_text(None, command, after) {
            Some(result) => format!("Reply({} → {result})", value(command)),
            None => format!("Reply({})", value(command)),
        },
        Message::Heartbeat { ballot: number, .. } | Message::Renewal { ballot: number, .. } => {
            format!("Heartbeat({})", ballot(number))
        }
        Message::Grant { ballot: number, .. } => format!("Grant({})", ballot(number)),
    };
    Token::Message(message.ballot(), text)
}

struct Sentences<'a>(&'a dyn Vocabulary);

impl Sentences<'_> {
    fn ballot(&self, ballot: Ballot) -> Token {
        self.0.ballot(ballot)
    }

    /// Formats a vote with its slot and ballot.
    fn vote(&self, slot: u32, vote: Vote) -> Phrase {
        let (value, ballot) = (self.0.value(vote.value), self.ballot(vote.ballot));
        tp!("{value} in slot {slot}, ballot {ballot}")
    }

    #[expect(clippy::too_many_lines, reason = "one arm per kind of step")]
    fn leader(&self, me: Token, step: &LeaderStep) -> Phrase {
        match *step {
            LeaderStep::Began {
                ballot,
                command,
                from,
                abandoned,
            } => self.began(&me, ballot, command, from, abandoned),
            LeaderStep::Queued { ballot, command } => {
                let (ballot, command) = (self.ballot(ballot), self.0.value(command));
                tp!("{me} will put {command} in the log once it has a quorum for {ballot}")
            }
            LeaderStep::PromiseCounted {
                ballot,
                from,
                votes,
                counted: (have, need),
            } => {
                let (from, ballot) = (self.0.process(from), self.ballot(ballot));
                let event =
                    tp!("{from}’s promise reaches {me}: {have} of {need} needed for {ballot}");
                match votes {
                    0 => event,
                    count => tp!("{event}. It reports a vote in one slot"
                        | "{event}. It reports votes in {count} slots"),
                }
            }
            LeaderStep::Elected {
                ballot,
                ref promised_by,
                reported: slot,
                from,
            } => {
                let (ballot, acceptors) = (self.ballot(ballot), self.0.list(promised_by));
                let event =
                    tp!("{me} becomes leader in {ballot}: {acceptors} promised for all slots");
                match slot >= from {
                    true => tp!("{event}, with votes reported up to slot {slot}"),
                    false => tp!("{event}, with no votes reported"),
                }
            }
            LeaderStep::Ignored { ballot } => tp!(
                "{me} ignores a reply for {ballot}: it is no longer needed",
                ballot = self.ballot(ballot)
            ),
            LeaderStep::Asked {
                ballot,
                slot,
                value,
                source,
                ..
            } => {
                let is_known = self.0.was_known(slot, Vote { ballot, value });
                let (value, ballot) = (self.0.value(value), self.ballot(ballot));
                let event = tp!("{me} proposes {value} in slot {slot}, ballot {ballot}");
                if is_known {
                    return tp!("{event}: it already knows that this value is chosen");
                }
                self.with_source(event, source)
            }
            LeaderStep::Deferred { slot, command } => {
                let command = self.0.value(command);
                tp!(
                    "{me} holds back {command}: slot {slot} must wait until more earlier slots are chosen"
                )
            }
            LeaderStep::Refused {
                ballot,
                from,
                promised,
                hopeless,
            } => {
                let (from, ballot, promised) = (
                    self.0.process(from),
                    self.ballot(ballot),
                    self.ballot(promised),
                );
                match tp!("{me} hears that {from} refuses {ballot}: it has promised {promised}") {
                    event if hopeless => tp!("{event}. Too few acceptors remain for a quorum"),
                    event => event,
                }
            }
            LeaderStep::PassedOn { command, to, .. } => {
                let (command, leader) = (self.0.value(command), self.0.process(to));
                tp!("{me} forwards {command} to {leader}, the leader")
            }
            LeaderStep::Answered { command, to, .. } => match (self.0.value(command), to) {
                (command, Some(to)) => tp!(
                    "{me} tells {to} that {command} is done",
                    to = self.0.process(to)
                ),
                (command, None) => tp!("{me} tells the client that {command} is done"),
            },
            LeaderStep::Beat { ballot, .. } => tp!(
                "{me} sends a heartbeat as leader of {ballot}",
                ballot = self.ballot(ballot)
            ),
            LeaderStep::Heard { ballot, is_new } => {
                match (self.0.process(ballot.proposer), self.ballot(ballot)) {
                    (leader, ballot) if is_new => {
                        tp!("{me} follows {leader}, the leader of {ballot}")
                    }
                    (leader, ballot) => tp!("{me} hears from {leader}, the leader of {ballot}"),
                }
            }
            LeaderStep::Unheeded { ballot, higher } => {
                let (leader, ballot, higher) = (
                    self.0.process(ballot.proposer),
                    self.ballot(ballot),
                    self.ballot(higher),
                );
                tp!("{me} does not follow {leader}, the leader of {ballot}: it has seen {higher}")
            }
        }
    }

    fn began(
        &self,
        me: &Token,
        ballot: Ballot,
        command: Option<Value>,
        slot: u32,
        abandoned: Option<Ballot>,
    ) -> Phrase {
        let event = match command.map(|it| self.0.value(it)) {
            Some(command) => tp!("{me} tries to become leader to put {command} in the log"),
            None => tp!("{me} tries to become leader"),
        };
        let ballot = self.ballot(ballot);
        let event = tp!(
            "{event}: it asks for promises in {ballot} and for earlier votes from slot {slot} on"
        );
        match abandoned {
            Some(old) => tp!("{event}, and abandons {ballot}", ballot = self.ballot(old)),
            None => event,
        }
    }

    /// Adds why a leader proposes a command.
    fn with_source(&self, event: Phrase, source: Source) -> Phrase {
        match source {
            Source::Own => event,
            Source::Reported(vote) => {
                let ballot = self.ballot(vote.ballot);
                tp!("{event}: that value has a vote in {ballot}, so it may already be chosen")
            }
            Source::Gap => {
                tp!("{event}: votes were reported only in later slots, so it fills the gap")
            }
            Source::Padding => tp!("{event}: it fills the window, so that the change takes effect"),
            Source::InsteadOf(vote) => tp!(
                "{event}, although a vote for {vote} was reported (broken rule)",
                vote = self.0.vote(vote)
            ),
        }
    }

    fn client(&self, me: Token, step: &ClientStep) -> Phrase {
        match *step {
            ClientStep::Asked {
                command, of, again, ..
            } => match (self.0.value(command), self.0.process(of)) {
                (command, server) if again => {
                    tp!("{me} asks {server} to execute {command} (retry)")
                }
                (command, server) => tp!("{me} asks {server} to execute {command}"),
            },
            ClientStep::Queued { command } => tp!(
                "{me} will submit {command} after its current command",
                command = self.0.value(command)
            ),
            ClientStep::Told { command, by, .. } => {
                let (command, server) = (self.0.value(command), self.0.process(by));
                tp!("{me} hears from {server} that {command} is done")
            }
            ClientStep::Ignored { command } => tp!(
                "{me} already knows that {command} is done",
                command = self.0.value(command)
            ),
        }
    }

    #[expect(clippy::too_many_lines, reason = "one arm per kind of step")]
    fn acceptor(&self, me: Token, step: &AcceptorStep) -> Phrase {
        let with_report = |event: Phrase, votes: &[SlotVote]| match votes {
            [] => tp!("{event}. It has no votes in the requested slots"),
            [SlotVote { slot, .. }] => tp!("{event}. It reports its vote in slot {slot}"),
            _ => tp!(
                "{event}. It reports its vote in one slot"
                    | "{event}. It reports its votes in {count} slots",
                count = votes.len()
            ),
        };
        match *step {
            AcceptorStep::Promised {
                ballot, ref votes, ..
            } => with_report(
                tp!(
                    "{me} promises {ballot} for all slots",
                    ballot = self.ballot(ballot)
                ),
                votes,
            ),
            AcceptorStep::PromisedAgain {
                ballot,
                promised,
                ref votes,
            } => {
                let (ballot, promised) = (self.ballot(ballot), self.ballot(promised));
                with_report(
                    tp!(
                        "{me} answers the Prepare for {ballot} and keeps its promise for {promised}"
                    ),
                    votes,
                )
            }
            AcceptorStep::NotPromised { slot, ballot } => {
                let ballot = self.ballot(ballot);
                tp!("{me} does not vote in {ballot}, slot {slot}: it has not promised that ballot")
            }
            AcceptorStep::HasVoted { slot, vote } => tp!(
                "{me} does not vote again: it has voted for {vote}",
                vote = self.vote(slot, vote)
            ),
            AcceptorStep::AlreadyPromised { ballot } => tp!(
                "{me} has promised {ballot} already",
                ballot = self.ballot(ballot)
            ),
            AcceptorStep::PrepareRefused { ballot, promised } => {
                let (ballot, promised) = (self.ballot(ballot), self.ballot(promised));
                tp!("{me} does not promise {ballot}: it has promised {promised}")
            }
            AcceptorStep::Voted { slot, vote, before } => {
                let higher = before
                    .filter(|&it| it > vote.ballot)
                    .map(|it| self.ballot(it));
                match (self.vote(slot, vote), higher) {
                    (vote, Some(promised)) => tp!(
                        "{me} votes for {vote}, although it has promised {promised} (broken rule)"
                    ),
                    (vote, None) => tp!("{me} votes for {vote}"),
                }
            }
            AcceptorStep::VotedAgain { slot, vote } => tp!(
                "{me} repeats its vote for {vote}",
                vote = self.vote(slot, vote)
            ),
            AcceptorStep::AcceptRefused {
                slot,
                ballot,
                promised,
            } => {
                let (ballot, promised) = (self.ballot(ballot), self.ballot(promised));
                tp!("{me} does not vote in {ballot}, slot {slot}: it has promised {promised}")
            }
        }
    }

    fn replica(&self, me: Token, step: &ReplicaStep) -> Phrase {
        match *step {
            ReplicaStep::Counted {
                slot,
                vote,
                from,
                counted: (have, need),
            } => {
                let (from, vote) = (self.0.process(from), self.vote(slot, vote));
                tp!("{from}’s vote for {vote} reaches {me}: {have} of {need} needed")
            }
            ReplicaStep::Learned {
                slot,
                vote,
                ref voted_by,
            } => {
                let (value, voters, ballot) = (
                    self.0.value(vote.value),
                    self.0.list(voted_by),
                    self.ballot(vote.ballot),
                );
                tp!("{me} learns that slot {slot} holds {value}: {voters} voted for it in {ballot}")
            }
            ReplicaStep::Unneeded { slot, .. } => tp!(
                "{me} ignores a vote for slot {slot}: it has already counted this vote, or knows the slot"
            ),
            ReplicaStep::Executed { slot, command } => tp!(
                "{me} executes {command} from slot {slot}",
                command = self.0.value(command)
            ),
            ReplicaStep::Skipped { slot, command } => tp!(
                "{me} skips {command} in slot {slot}: already executed",
                command = self.0.value(command)
            ),
            ReplicaStep::Passed { slot } => tp!("{me} skips the no-op in slot {slot}"),
            ReplicaStep::Asked { of, from: slot } => tp!(
                "{me} is missing slot {slot} and asks {server}",
                server = self.0.process(of)
            ),
            ReplicaStep::Told { to, slot, vote } => {
                let (to, value) = (self.0.process(to), self.0.value(vote.value));
                tp!("{me} tells {to} that slot {slot} holds {value}")
            }
            ReplicaStep::Heard { slot, vote } => tp!(
                "{me} hears that slot {slot} holds {value}",
                value = self.0.value(vote.value)
            ),
        }
    }
}
