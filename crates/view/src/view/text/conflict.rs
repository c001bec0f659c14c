//! Finds the step that caused two values to be chosen.
//!
//! The search follows the proof of Paxos. The value of the higher ballot was proposed after a quorum had promised. That
//! quorum shares an acceptor with the quorum that chose in the lower ballot. That acceptor voted before it promised,
//! and reported its vote. The proposer adopted the highest reported vote, for which the same argument holds. The cause
//! is the step at which this argument fails. Only the run's events are consulted, not the rules that are switched on.

use crate::base::{Ballot, Phrase, ProcessId, ProcessSet, Vote, tp};
use crate::history::Run;
use crate::protocol::Invariant;
use crate::simulation::{Fact, Names};
use crate::view::protocols::evidence::{Act, acts};

/// The first violation of agreement in a run.
#[derive(Clone, Debug)]
pub struct Conflict {
    /// The slot, in a replicated log.
    pub slot: Option<u32>,
    /// The two chosen votes, in the order in which they were chosen.
    pub votes: [Vote; 2],
    /// The step that caused it, if the events show one.
    pub cause: Option<Cause>,
}

/// The step that caused a [`Conflict`].
#[derive(Clone, Debug)]
pub struct Cause {
    /// The index of its event.
    pub event: usize,
    /// What went wrong, as one sentence.
    pub sentence: Phrase,
}

/// Returns the first violation of agreement before the run's cursor. This reads all events up to the violation.
pub fn conflict(run: &Run, names: &Names) -> Option<Conflict> {
    let failure = run.cluster().failure(Invariant::Agreement)?;
    let events = run.events().range(0..failure.event as usize + 1);
    let (slot, votes) = events.iter().rev().find_map(|event| match event.fact {
        Fact::Chosen {
            slot,
            vote,
            before: Some(before),
            ..
        } if before.value != vote.value => Some((slot, [before, vote])),
        _ => None,
    })?;
    let [lower, higher] = match votes {
        [first, second] if second.ballot < first.ballot => [second, first],
        _ => votes,
    };
    let (mut records, mut voters) = (Vec::new(), None);
    for (index, event) in events.iter().enumerate() {
        match (&event.fact, event.fact.actor()) {
            (
                Fact::Chosen {
                    slot: chosen_in,
                    vote,
                    voted_by,
                    ..
                },
                _,
            ) if (*chosen_in, *vote) == (slot, lower) => voters = Some(voted_by),
            (fact, Some(actor)) => records.extend(acts(fact, slot).into_iter().map(|act| Record {
                event: index,
                actor,
                act,
            })),
            _ => {}
        }
    }
    let cause = voters.and_then(|voters| {
        let inquiry = Inquiry {
            names,
            records: &records,
            slot,
            chosen: lower,
            voters,
        };
        inquiry.cause(higher)
    });
    Some(Conflict { slot, votes, cause })
}

#[derive(Clone, Copy)]
struct Record<'a> {
    event: usize,
    actor: ProcessId,
    act: Act<'a>,
}

impl Record<'_> {
    fn blame(&self, sentence: Phrase) -> Cause {
        let event = self.event;
        Cause { event, sentence }
    }
}

/// A promise that a proposer has counted.
#[derive(Clone, Copy)]
struct Promise<'a> {
    record: &'a Record<'a>,
    ballot: Ballot,
    report: Option<Vote>,
}

/// The search for the reason that a proposal contradicts the vote `chosen`, which `voters` have cast.
struct Inquiry<'a> {
    names: &'a Names<'a>,
    records: &'a [Record<'a>],
    slot: Option<u32>,
    chosen: Vote,
    voters: &'a ProcessSet,
}

impl<'a> Inquiry<'a> {
    /// Returns what a process did before an event.
    fn by(
        &self,
        actor: ProcessId,
        before: usize,
    ) -> impl DoubleEndedIterator<Item = &'a Record<'a>> + use<'a> {
        let all = self.records.iter();
        all.filter(move |record| record.actor == actor && record.event < before)
    }

    fn proposal(&self, vote: Vote) -> Option<&'a Record<'a>> {
        let mut all = self.records.iter();
        all.find(|record| record.act == Act::Proposed(vote))
    }

    fn vote(&self, acceptor: ProcessId, wanted: Vote) -> Option<&'a Record<'a>> {
        self.by(acceptor, usize::MAX)
            .find(|record| matches!(record.act, Act::Voted { vote, .. } if vote == wanted))
    }

    /// Returns the promise of `acceptor` that the proposer had received when it ended phase 1.
    fn promise(&self, acceptor: ProcessId, wanted: Ballot, end: &Record) -> Option<Promise<'a>> {
        let received = self
            .by(end.actor, end.event)
            .find_map(|record| match record.act {
                Act::Received {
                    from,
                    ballot,
                    report,
                } if (from, ballot) == (acceptor, wanted) => Some(report),
                _ => None,
            });
        self.by(acceptor, end.event)
            .find_map(|record| match record.act {
                Act::Promised { ballot, report, .. }
                    if ballot == wanted && received.is_none_or(|received| received == report) =>
                {
                    Some(Promise {
                        record,
                        ballot,
                        report,
                    })
                }
                _ => None,
            })
    }

    /// Explains why `proposed`, whose ballot is not below that of the chosen vote, has another value.
    fn cause(&self, proposed: Vote) -> Option<Cause> {
        let (names, proposal) = (self.names, self.proposal(proposed)?);
        if proposed.ballot == self.chosen.ballot {
            return self.reused_ballot(proposed);
        }
        let (me, value) = (names.process(proposal.actor), names.value(proposed.value));
        let mut earlier = self.by(proposal.actor, proposal.event + 1).rev();
        let counted = earlier.find_map(|record| match record.act {
            Act::Counted {
                ballot,
                quorum,
                older,
            } if ballot == proposed.ballot => Some((record, quorum, older)),
            _ => None,
        });
        let Some((end, quorum, older)) = counted else {
            let sentence = tp!("{me} proposed {value} without waiting for promises.");
            return Some(proposal.blame(sentence));
        };
        let promises = quorum.iter().filter_map(|acceptor| {
            let stale = older.iter().find(|(id, _)| *id == acceptor);
            let ballot = stale.map_or(proposed.ballot, |&(_, ballot)| ballot);
            self.promise(acceptor, ballot, end)
        });
        let promises = Vec::from_iter(promises);
        // Among equal votes, name the first acceptor, as the stage and the ballot table do.
        let reports = promises
            .iter()
            .rev()
            .filter_map(|it| Some((it, it.report?)));
        let highest = reports.max_by_key(|(_, vote)| (vote.ballot, vote.value == proposed.value));
        if let Some((promise, vote)) = highest
            && vote.ballot >= self.chosen.ballot
        {
            return self.reported(promise, vote, proposal, proposed);
        }
        let mut shared = promises.iter();
        match shared.find(|promise| self.voters.contains(promise.record.actor)) {
            Some(promise) if promise.ballot != proposed.ballot => Some(end.blame(tp!(
                "{me} counted {acceptor}’s old promise for {old} as a promise for {ballot}.",
                acceptor = names.process(promise.record.actor),
                old = names.ballot(promise.ballot),
                ballot = names.ballot(proposed.ballot)
            ))),
            Some(promise) => self.unreported(promise, &promises),
            None => self.missed_voters(end, quorum),
        }
    }

    fn reused_ballot(&self, proposed: Vote) -> Option<Cause> {
        let mut both = [self.chosen, proposed].map(|vote| (self.proposal(vote), vote.value));
        both.sort_by_key(|(record, _)| record.map(|record| record.event));
        let [(_, first), (record, second)] = both;
        Some(record?.blame(tp!(
            "{me} proposed {value} in ballot {ballot}, which had already been used for {other}.",
            me = self.names.process(record?.actor),
            value = self.names.value(second),
            ballot = self.names.ballot(proposed.ballot),
            other = self.names.value(first)
        )))
    }

    /// Explains a proposal whose highest reported `vote` is not below the chosen one.
    fn reported(
        &self,
        promise: &Promise,
        vote: Vote,
        proposal: &Record,
        proposed: Vote,
    ) -> Option<Cause> {
        let names = self.names;
        let (acceptor, value) = (names.process(promise.record.actor), names.value(vote.value));
        if vote.value != proposed.value {
            let (me, other) = (names.process(proposal.actor), names.value(proposed.value));
            return Some(proposal.blame(if promise.record.actor == proposal.actor {
                tp!("{me} had itself voted for {value}, but proposed {other} anyway.")
            } else {
                tp!("{acceptor} told {me} about its vote for {value}, but {me} proposed {other} anyway.")
            }));
        }
        let cast = self.vote(promise.record.actor, vote);
        // The adopted vote was proposed earlier than this proposal, so the recursion ends.
        if cast.is_some_and(|cast| cast.event < promise.record.event) {
            return self.cause(vote);
        }
        Some(promise.record.blame(tp!(
            "{acceptor} reported a vote for {value} in {ballot}, but it had not cast that vote.",
            ballot = names.ballot(vote.ballot)
        )))
    }

    /// Explains a quorum of promises that includes none of the voters.
    fn missed_voters(&self, end: &Record, quorum: &ProcessSet) -> Option<Cause> {
        let (names, cluster) = (self.names, self.names.cluster());
        if quorum.iter().any(|id| self.voters.contains(id)) {
            return None;
        }
        let (me, acceptors) = (names.process(end.actor), names.list(quorum));
        if self.slot.is_none() && !cluster.quorums().promises().is_filled_by(quorum) {
            return Some(end.blame(tp!(
                "{me} counted a promise twice, and took {acceptors} for a quorum."
            )));
        }
        Some(end.blame(tp!(
            "{me} heard only from {acceptors}, so {voters} could choose {value} unnoticed.",
            voters = names.list(self.voters),
            value = names.value(self.chosen.value)
        )))
    }

    /// Returns what an acceptor did between its chosen vote and this promise that made it lose the vote, if anything.
    fn loss_before(&self, promise: &Promise) -> Option<&'a Record<'a>> {
        let acceptor = promise.record.actor;
        let chosen = self.vote(acceptor, self.chosen)?;
        let between = self.by(acceptor, promise.record.event).rev();
        let mut between = between.take_while(|record| record.event > chosen.event);
        between.find(|record| match record.act {
            Act::Crashed(lost) => lost.vote && promise.report.is_none(),
            Act::Voted { vote, .. } => Some(vote) == promise.report,
            _ => false,
        })
    }

    /// Explains why one of the voters gave a promise that does not report the chosen vote. `all` are the promises that
    /// were counted with it.
    fn unreported(&self, promise: &Promise, all: &[Promise]) -> Option<Cause> {
        let (names, acceptor) = (self.names, promise.record.actor);
        let vote = self.vote(acceptor, self.chosen)?;
        if vote.event > promise.record.event {
            return self.broken_promise(promise, vote);
        }
        let (me, value) = (names.process(acceptor), names.value(self.chosen.value));
        let Some(loss) = self.loss_before(promise) else {
            return Some(promise.record.blame(tp!(
                "{me} promised {ballot} without reporting its vote for {value}.",
                ballot = names.ballot(promise.ballot)
            )));
        };
        let losses = all.iter().filter_map(|it| self.loss_before(it));
        let crashes = losses.filter(|it| matches!(it.act, Act::Crashed(_)));
        let forgetful = ProcessSet::from_iter(crashes.map(|it| it.actor));
        Some(loss.blame(match loss.act {
            Act::Voted { vote, .. } => tp!(
                "{me} replaced its vote for {value} with one in the lower ballot {ballot}.",
                ballot = names.ballot(vote.ballot)
            ),
            _ if forgetful.len() == 1 => tp!("{me} crashed and forgot its vote for {value}."),
            _ => tp!(
                "{acceptors} crashed and forgot their votes for {value}.",
                acceptors = names.list(&forgetful)
            ),
        }))
    }

    /// Explains why an acceptor cast the chosen `vote` after it had promised a higher ballot.
    fn broken_promise(&self, promise: &Promise, vote: &Record) -> Option<Cause> {
        let names = self.names;
        let (me, promised) = (names.process(vote.actor), names.ballot(promise.ballot));
        let lowers = |before, ballot| before >= Some(promise.ballot) && ballot < promise.ballot;
        let between = self.by(vote.actor, vote.event + 1).rev();
        let mut between = between.take_while(|record| record.event > promise.record.event);
        between.find_map(|record| {
            Some(record.blame(match record.act {
                Act::Crashed(lost) if lost.promise => {
                    tp!("{me} crashed and forgot that it had promised {promised}.")
                }
                Act::Promised { ballot, before, .. } if lowers(before, ballot) => tp!(
                    "{me} lowered its promise from {promised} to {ballot}.",
                    ballot = names.ballot(ballot)
                ),
                Act::Voted { vote, before } if lowers(before, vote.ballot) => tp!(
                    "{me} voted for {value} in {ballot}, although it had promised {promised}.",
                    value = names.value(vote.value),
                    ballot = names.ballot(vote.ballot)
                ),
                _ => return None,
            }))
        })
    }
}
