//! The sentences that describe the steps of single-decree Paxos, and the labels of its messages.
//!
//! A *step* records what one handler did, and why. A *broken rule* is a deliberate bug that can be switched on, to show
//! why the rule is needed. In this file, `me` is the name of the process that took the step.

use std::cmp::Ordering;

use crate::base::{Ballot, Phrase, ProcessId, ProcessSet, Token, Value, Vocabulary, Vote, tp};

use super::config::Config;
use super::{
    AcceptorStep, Ignored, LearnerStep, Message, Mutation, PrepareTo, Promised, ProposerStep,
    Report, Step, ValueSource, ballot_of,
};

/// Describes a step and its reason in a sentence.
pub(super) fn step(
    names: &dyn Vocabulary,
    config: &Config,
    process: ProcessId,
    step: &Step,
) -> Phrase {
    let sentences = Sentences { names, config };
    match step {
        Step::Proposer(step) => sentences.proposer(process, step),
        Step::Acceptor(step) => sentences.acceptor(process, step),
        Step::Learner(step) => sentences.learner(process, step),
    }
}

/// Formats a message, such as `Accept(1.P, Hello)`.
pub(super) fn message(names: &dyn Vocabulary, message: &Message) -> Token {
    let ballot = names.ballot_text(message.ballot());
    let text = match *message {
        Message::Prepare { .. } => format!("Prepare({ballot})"),
        Message::Promise { vote: None, .. } => format!("Promise({ballot})"),
        Message::Promise {
            vote: Some(vote), ..
        } => format!(
            "Promise({ballot}, {} {})",
            names.ballot_text(vote.ballot),
            names.value_text(vote.value)
        ),
        Message::Accept { value, .. } => format!("Accept({ballot}, {})", names.value_text(value)),
        Message::Accepted { value, .. } => {
            format!("Accepted({ballot}, {})", names.value_text(value))
        }
        Message::Nack { promised, .. } => {
            format!("Nack({ballot}, {})", names.ballot_text(promised))
        }
    };
    Token::Message(Some(message.ballot()), text)
}

struct Sentences<'a> {
    names: &'a dyn Vocabulary,
    config: &'a Config,
}

impl Sentences<'_> {
    fn ballot(&self, ballot: Ballot) -> Token {
        self.names.ballot(ballot)
    }

    #[expect(clippy::too_many_lines, reason = "one arm per kind of step")]
    fn proposer(&self, process: ProcessId, step: &ProposerStep) -> Phrase {
        let me = self.names.process(process);
        match *step {
            ProposerStep::Started {
                ballot,
                own_value,
                abandoned,
            } => self.started(&me, ballot, own_value, abandoned),
            ProposerStep::PromiseCounted {
                ballot,
                promise,
                have,
                need,
            } => self.promise_counted(&me, ballot, promise, (have, need)),
            ProposerStep::PromiseQuorum {
                ballot,
                ref promised_by,
                ref older,
                value,
                source,
            } => {
                let event = self.promise_quorum(&me, ballot, promised_by, older);
                tp!(
                    "{event}. {next}",
                    next = self.value_of_ballot(ballot, value, source)
                )
            }
            ProposerStep::PromiseIgnored { ballot, why } => {
                let reason = self.why_ignored(why, tp!("it already had a quorum"));
                tp!(
                    "{me} ignores a promise for {ballot}: {reason}",
                    ballot = self.ballot(ballot)
                )
            }
            ProposerStep::VoteCounted {
                ballot,
                from,
                have,
                need,
            } => {
                let (from, ballot) = (self.names.process(from), self.ballot(ballot));
                tp!("{from}’s vote reaches {me}: {have} of {need} needed for {ballot}")
            }
            ProposerStep::VoteQuorum {
                ballot,
                value,
                ref voted_by,
            } => {
                let (value, voters) = (self.names.value(value), self.names.list(voted_by));
                tp!(
                    "{me} knows that {value} is chosen: it has heard that {voters} voted in {ballot}",
                    ballot = self.ballot(ballot)
                )
            }
            ProposerStep::VoteIgnored { ballot, why } => {
                let reason = self.why_ignored(why, tp!("it already knows which value is chosen"));
                tp!(
                    "{me} ignores a vote in {ballot}: {reason}",
                    ballot = self.ballot(ballot)
                )
            }
            ProposerStep::NackNoted {
                ballot,
                from,
                promised,
                hopeless,
            } => self.refused(&me, ballot, from, promised, hopeless),
            ProposerStep::NackIgnored { ballot, why } => {
                let reason = self.why_ignored(why, tp!("it knows that ballot’s value is chosen"));
                tp!(
                    "{me} ignores a Nack for {ballot}: {reason}",
                    ballot = self.ballot(ballot)
                )
            }
        }
    }

    fn promise_counted(
        &self,
        me: &Token,
        current: Ballot,
        promise: Promised,
        (have, need): (u16, u16),
    ) -> Phrase {
        let (from, ballot) = (self.names.process(promise.from), self.ballot(current));
        let mut event = tp!("{from}’s promise reaches {me}: {have} of {need} needed for {ballot}");
        if promise.ballot != current {
            event = tp!(
                "{event}, although it was given for {ballot} (broken rule)",
                ballot = self.ballot(promise.ballot)
            );
        }
        match promise.vote {
            Some(vote) => tp!(
                "{event}. It reports a vote for {vote}",
                vote = self.names.vote(vote)
            ),
            None => event,
        }
    }

    /// Describes a quorum of promises, which is false if some are for `older` ballots or one was counted twice.
    fn promise_quorum(
        &self,
        me: &Token,
        ballot: Ballot,
        promised_by: &ProcessSet,
        older: &[(ProcessId, Ballot)],
    ) -> Phrase {
        let (acceptors, ballot) = (self.names.list(promised_by), self.ballot(ballot));
        let event = tp!("{me} has promises from {acceptors}, a quorum for {ballot}");
        if !self.config.quorums.promises().is_filled_by(promised_by) {
            return tp!("{event}, although one was counted more than once (broken rule)");
        }
        let promises = older.iter().map(|&(who, ballot)| {
            tp!(
                "{who} promised {ballot}",
                who = self.names.process(who),
                ballot = self.ballot(ballot)
            )
        });
        match promises.reduce(|list, next| tp!("{list}, {next}")) {
            Some(promises) => tp!("{event}, although {promises} (broken rule)"),
            None => event,
        }
    }

    fn refused(
        &self,
        me: &Token,
        ballot: Ballot,
        from: ProcessId,
        promised: Ballot,
        hopeless: bool,
    ) -> Phrase {
        let (from, ballot, promised) = (
            self.names.process(from),
            self.ballot(ballot),
            self.ballot(promised),
        );
        let event = tp!("{me} hears that {from} refuses {ballot}: it has promised {promised}");
        // Only "probably", because promises and votes that were sent before the refusals may still arrive.
        match hopeless {
            true => tp!(
                "{event}. Too few acceptors remain for a quorum, so a higher ballot is probably needed"
            ),
            false => tp!("{event}. A quorum is still possible"),
        }
    }

    fn started(
        &self,
        me: &Token,
        ballot: Ballot,
        own_value: Value,
        abandoned: Option<Ballot>,
    ) -> Phrase {
        let message = message(self.names, &Message::Prepare { ballot });
        let (ballot, value) = (self.ballot(ballot), self.names.value(own_value));
        let event = match self.config.prepare_to {
            PrepareTo::All => tp!(
                "{me} starts ballot {ballot} to propose {value}: it sends {message} to every acceptor"
            ),
            PrepareTo::Majority => tp!(
                "{me} starts ballot {ballot} to propose {value}: it sends {message} to just enough acceptors for a quorum"
            ),
        };
        match abandoned {
            None => event,
            Some(old) => tp!("{event}, and abandons {ballot}", ballot = self.ballot(old)),
        }
    }

    /// Describes the `Accept` that a proposer sends after phase 1, and the reason for its value.
    fn value_of_ballot(&self, ballot: Ballot, value: Value, source: ValueSource) -> Phrase {
        let message = message(self.names, &Message::Accept { ballot, value });
        let report = |vote| {
            tp!(
                "The highest vote reported is for {vote}",
                vote = self.names.vote(vote)
            )
        };
        match source {
            ValueSource::Own => tp!("No vote was reported, so it is free to send {message}"),
            ValueSource::Adopted { vote, instead_of } if instead_of == value => {
                tp!("{report}, so it must send {message}", report = report(vote))
            }
            ValueSource::Adopted { vote, instead_of } => {
                let (report, value) = (report(vote), self.names.value(instead_of));
                tp!("{report}, so it must send {message} instead of {value}")
            }
            // The proposer ignored the reported vote, but that vote is for its own value anyway, so do not mention the
            // broken rule.
            ValueSource::Insisted { highest } if highest.value == value => tp!(
                "{report}, which is also its own value: it sends {message}",
                report = report(highest)
            ),
            ValueSource::Insisted { highest } => tp!(
                "{report}, but it sends {message} (broken rule)",
                report = report(highest)
            ),
            ValueSource::Misled { vote, highest } => {
                let (report, vote) = (report(highest), self.names.vote(vote));
                tp!("{report}, but it adopts {vote} and sends {message} (broken rule)")
            }
        }
    }

    /// Says why a proposer ignores a message. `too_late` is the reason to give if its phase is over.
    fn why_ignored(&self, why: Ignored, too_late: Phrase) -> Phrase {
        let forgets = self.config.mutations.has(Mutation::ForgetfulProposer);
        match why {
            Ignored::OtherBallot {
                current: Some(current),
            } => tp!("it has moved on to {ballot}", ballot = self.ballot(current)),
            Ignored::OtherBallot { current: None } => tp!("it has no active ballot"),
            Ignored::Repeated => tp!("it has already counted that acceptor"),
            // The `Accept` may be this proposer's own, from before it crashed and reused the ballot, so do not
            // attribute it to another proposer.
            Ignored::PhaseToCome | Ignored::OtherValue if forgets => {
                tp!("it does not remember sending that Accept")
            }
            Ignored::PhaseToCome => tp!("another proposer sent that Accept"),
            Ignored::PhaseOver => too_late,
            Ignored::NotAnAcceptor => tp!("the sender is not an acceptor"),
            Ignored::OtherValue => tp!("it is for another proposer’s value in the same ballot"),
        }
    }

    #[expect(clippy::too_many_lines, reason = "one arm per kind of step")]
    fn acceptor(&self, process: ProcessId, step: &AcceptorStep) -> Phrase {
        let me = self.names.process(process);
        match *step {
            AcceptorStep::Promised {
                ballot,
                before,
                report,
            } => {
                let reason = match before {
                    Some(before) if before > ballot => tp!(
                        "it forgets its promise for {ballot} (broken rule)",
                        ballot = self.ballot(before)
                    ),
                    Some(before) => tp!("higher than {ballot}", ballot = self.ballot(before)),
                    None if self.forgets_promises() => tp!("it remembers no earlier promise"),
                    None => tp!("it has no earlier promise"),
                };
                self.with_report(
                    tp!(
                        "{me} promises {ballot}: {reason}",
                        ballot = self.ballot(ballot)
                    ),
                    report,
                )
            }
            AcceptorStep::PromisedAgain {
                ballot,
                promised,
                report,
            } => {
                let event = match (
                    ballot == promised,
                    self.ballot(ballot),
                    self.ballot(promised),
                ) {
                    (true, ballot, _) => {
                        tp!("{me} answers the Prepare for {ballot}, which it has already promised")
                    }
                    (_, ballot, promised) => tp!(
                        "{me} answers the Prepare for {ballot}, and keeps its promise for {promised}"
                    ),
                };
                self.with_report(event, report)
            }
            AcceptorStep::AlreadyPromised { ballot } => tp!(
                "{me} does nothing: it has already promised {ballot}",
                ballot = self.ballot(ballot)
            ),
            AcceptorStep::PrepareRefused { ballot, promised } => {
                let message = message(self.names, &Message::Prepare { ballot });
                tp!(
                    "{me} refuses {message}: it has promised {promised}",
                    promised = self.ballot(promised)
                )
            }
            AcceptorStep::Voted {
                vote,
                before,
                promised,
                kept,
            } => match (self.voted(&me, vote, before), kept) {
                (event, None) if promised < Some(vote.ballot) => {
                    tp!("{event}. The vote does not raise its promise")
                }
                (event, None) => event,
                (event, Some(kept)) => tp!(
                    "{event}. It keeps its vote for {vote}",
                    vote = self.names.vote(kept)
                ),
            },
            AcceptorStep::VotedAgain { vote } => tp!(
                "{me} repeats its vote for {vote}",
                vote = self.names.vote(vote)
            ),
            AcceptorStep::AcceptRefused { ballot, promised } => {
                let (ballot, promised) = (self.ballot(ballot), self.ballot(promised));
                tp!("{me} refuses to vote in ballot {ballot}: it has promised {promised}")
            }
            AcceptorStep::NotPromised { ballot, .. } => {
                let ballot = self.ballot(ballot);
                tp!("{me} does not vote in ballot {ballot}, which it has not promised")
            }
            AcceptorStep::HasVoted { ballot, vote } => {
                let (ballot, vote) = (self.ballot(ballot), self.names.vote(vote));
                tp!("{me} does not vote in ballot {ballot}: it has voted for {vote}")
            }
        }
    }

    /// Adds what a promise reports about the acceptor's vote, if it has voted.
    fn with_report(&self, event: Phrase, Report { vote, instead_of }: Report) -> Phrase {
        match (vote.map(|it| self.names.vote(it)), instead_of) {
            (None, None) => event,
            (None, Some(_)) => tp!("{event}. It does not report its vote (broken rule)"),
            (Some(vote), None) => tp!("{event}. It reports its vote for {vote}"),
            (Some(vote), Some(cast)) => {
                let ballot = self.ballot(cast.ballot);
                tp!(
                    "{event}. It reports a vote for {vote}, which it cast in {ballot} (broken rule)"
                )
            }
        }
    }

    fn forgets_promises(&self) -> bool {
        self.config.mutations.amnesia().promise
    }

    /// Explains why an acceptor whose promise was `before` casts a vote.
    fn voted(&self, me: &Token, cast: Vote, before: Option<Ballot>) -> Phrase {
        let vote = self.names.vote(cast);
        let reason = match before.map(|it| (it.cmp(&cast.ballot), self.ballot(it))) {
            None if self.forgets_promises() => tp!("it remembers no promise"),
            None => tp!("it has no promise"),
            Some((Ordering::Equal, _)) if self.forgets_promises() => {
                tp!("it remembers no higher promise")
            }
            Some((Ordering::Equal, _)) => tp!("it has no higher promise"),
            Some((Ordering::Less, promised)) => tp!("higher than {promised}, its last promise"),
            Some((Ordering::Greater, promised)) => {
                return tp!(
                    "{me} votes for {vote} although it has promised {promised} (broken rule)"
                );
            }
        };
        tp!("{me} votes for {vote}: {reason}")
    }

    fn learner(&self, process: ProcessId, step: &LearnerStep) -> Phrase {
        let me = self.names.process(process);
        let (cast, reason) = match *step {
            LearnerStep::Counted {
                vote,
                from,
                have,
                need,
            } => {
                let (from, vote) = (self.names.process(from), self.names.vote(vote));
                return match self.adds_ballots() {
                    true => tp!(
                        "{from}’s vote for {vote} reaches {me}: {have} of {need} needed across all ballots"
                    ),
                    false => tp!("{from}’s vote for {vote} reaches {me}: {have} of {need} needed"),
                };
            }
            LearnerStep::Learned {
                vote,
                ref voted_by,
                ref elsewhere,
            } => {
                let reason = self.voters(vote, voted_by, elsewhere);
                return tp!(
                    "{me} learns {value}: {reason}",
                    value = self.names.value(vote.value)
                );
            }
            LearnerStep::Confirmed { vote } => {
                let (ballot, value) = (self.ballot(vote.ballot), self.names.value(vote.value));
                return tp!(
                    "{me} hears that ballot {ballot} also chose {value}, which it has already learned"
                );
            }
            LearnerStep::Contradicted {
                vote,
                ref voted_by,
                ref elsewhere,
                learned,
            } => {
                let (value, learned) = (
                    self.names.value(vote.value),
                    self.names.value(learned.value),
                );
                let reason = self.voters(vote, voted_by, elsewhere);
                return tp!(
                    "{me} has a quorum of votes for {value}: {reason}. But it had already learned {learned}"
                );
            }
            LearnerStep::Unneeded {
                vote,
                repeated,
                counted_in,
            } => (vote, self.why_unneeded(repeated, counted_in)),
            LearnerStep::NotAnAcceptor { vote } => (vote, tp!("the sender is not an acceptor")),
        };
        tp!(
            "{me} ignores a vote in {ballot}: {reason}",
            ballot = self.ballot(cast.ballot)
        )
    }

    fn adds_ballots(&self) -> bool {
        self.config.mutations.has(Mutation::LearnerAddsBallots)
    }

    fn why_unneeded(&self, repeated: bool, counted_in: Option<Ballot>) -> Phrase {
        match counted_in {
            Some(counted) => tp!(
                "it has already counted that acceptor, in {ballot}",
                ballot = self.ballot(counted)
            ),
            None if repeated => tp!("it has already counted that acceptor"),
            None if self.adds_ballots() => tp!("it already had a quorum for that value"),
            None => tp!("it already had a quorum"),
        }
    }

    /// Lists the voters by ballot, such as "A and B voted in ballot 2.P" or "A voted in 1.P, B in 2.P". `elsewhere` has
    /// the voters whose ballot differs from that of `vote`.
    fn voters(
        &self,
        vote: Vote,
        voted_by: &ProcessSet,
        elsewhere: &[(ProcessId, Ballot)],
    ) -> Phrase {
        // Without a broken rule, all votes are from one ballot.
        if elsewhere.is_empty() {
            let (voters, ballot) = (self.names.list(voted_by), self.ballot(vote.ballot));
            return tp!("{voters} voted in ballot {ballot}");
        }
        let of = |id| ballot_of(id, vote.ballot, elsewhere);
        let (mut votes, mut last) = (Phrase::default(), None);
        // The lowest ballot comes first.
        while let Some(next) = voted_by.iter().map(of).filter(|&it| Some(it) > last).min() {
            let voters = self
                .names
                .list(&voted_by.iter().filter(|&id| of(id) == next).collect());
            let ballot = self.ballot(next);
            votes = match last.replace(next) {
                None => tp!("{voters} voted in {ballot}"),
                Some(_) => tp!("{votes}, {voters} in {ballot}"),
            };
        }
        tp!("{votes}, which are different ballots (broken rule)")
    }
}
