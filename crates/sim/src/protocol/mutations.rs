//! The mutations of single-decree Paxos: switches that each break one rule, or replace it with a safe variant.
//!
//! The best way to see why a rule exists is to leave it out. A [`Mutation`] changes one rule, and [`Mutations`] is a
//! set of them, empty by default. The handlers take that set. They read like the paper, with an extra branch wherever a
//! rule can be changed.
//!
//! A [variant](Mutation::is_variant) is a mutation that implements a rule differently and is just as safe.
//!
//! "PMS" is Leslie Lamport's paper *Paxos Made Simple* (2001).

use crate::base::i18n::translate;
use crate::base::{Amnesia, mark, named_enum};

use super::{Invariant, InvariantSet};

/// The texts that describe a mutation.
struct Row {
    name: &'static str,
    label: &'static str,
    meaning: &'static str,
    line: &'static str,
    source: &'static str,
}

named_enum! {
    /// A broken rule or safe variant of single-decree Paxos.
    ///
    /// Share links encode a mutation by its position in this enum, so add new ones at the end.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    pub enum Mutation: Row {
        /// Breaks the rule that no two proposers use the same ballot.
        SharedBallots = Row {
            name: "shared-ballots",
            label: mark!("Proposers share ballot numbers"),
            meaning: mark!("Proposers share ballot numbers, so two of them can propose different values in one ballot and both get a quorum."),
            line: "P2",
            source: "PMS §2.5; Phase2a(b, v): no 2a message of ballot b was sent",
        },
        /// Breaks the rule that an acceptor does not vote below its promise.
        AcceptIgnoresPromise = Row {
            name: "accept-ignores-promise",
            label: mark!("Acceptors ignore their promises"),
            meaning: mark!("An acceptor votes in any ballot, even below its promise, so a late Accept can choose a value after the acceptor reported no vote to a higher ballot."),
            line: "A5",
            source: "PMS §2.2, P1a; Phase2b(a): m.bal ≥ maxBal[a]",
        },
        /// Breaks the rule that a vote raises the promise to its ballot.
        AcceptKeepsPromise = Row {
            name: "accept-keeps-promise",
            label: mark!("Acceptors vote without raising their promise"),
            meaning: mark!("A vote does not raise the promise, so an acceptor can later vote in a lower ballot and overwrite its higher vote. A counterexample needs three ballots."),
            line: "A6",
            source: "Phase2b(a): maxBal'[a] = m.bal",
        },
        /// Breaks the rule that a proposer adopts a reported vote.
        OwnValueAlways = Row {
            name: "own-value-always",
            label: mark!("Proposers insist on their own value"),
            meaning: mark!("A proposer ignores reported votes and sends its own value, so it can replace a value that is already chosen."),
            line: "P5",
            source: "PMS §2.2, P2c; Phase2a(b, v): the value of the highest mbal reported",
        },
        /// Breaks the rule that a proposer adopts the highest reported vote, by adopting the lowest.
        LowestVote = Row {
            name: "lowest-vote",
            label: mark!("Proposers adopt the lowest reported vote"),
            meaning: mark!("A proposer adopts the vote with the lowest ballot, which a higher ballot may have overruled. A counterexample needs three ballots."),
            line: "P5",
            source: "PMS §2.2, P2c; Phase2a(b, v): the value of the highest mbal reported",
        },
        /// Breaks the rule that a proposer adopts the highest reported vote, by adopting the one that arrives last.
        AnyVote = Row {
            name: "any-vote",
            label: mark!("Proposers adopt the last reported vote"),
            meaning: mark!("A proposer adopts whichever vote arrives last, which a higher ballot may have overruled. A counterexample needs three ballots."),
            line: "P5",
            source: "PMS §2.2, P2c; Phase2a(b, v): the value of the highest mbal reported",
        },
        /// Breaks the rule that a promise reports the acceptor's vote.
        PromiseHidesVote = Row {
            name: "promise-hides-vote",
            label: mark!("Acceptors hide their votes"),
            meaning: mark!("A promise does not report the acceptor's vote, so the proposer sends its \
                      own value although another may be chosen."),
            line: "A3",
            source: "PMS §2.2, phase 1(b); Phase1b(a): mbal = maxVBal[a], mval = maxVal[a]",
        },
        /// Breaks the rule that the promise and the vote survive a crash.
        Amnesia = Row {
            name: "amnesia",
            label: mark!("Acceptors forget everything in a crash"),
            meaning: mark!("A crash erases an acceptor's promise and vote, so it can break its promise or fail to report a chosen value."),
            line: "A1",
            source: "PMS §2.5, stable storage; no action lowers maxBal or forgets maxVBal and \
                     maxVal",
        },
        /// Breaks the rule that the promise survives a crash.
        AmnesiaPromise = Row {
            name: "amnesia-promise",
            label: mark!("Acceptors forget their promise in a crash"),
            meaning: mark!("A crash erases an acceptor's promise, so it may vote in a ballot it promised to reject."),
            line: "A1",
            source: "PMS §2.5, stable storage; no action lowers maxBal or forgets maxVBal and \
                     maxVal",
        },
        /// Breaks the rule that the vote survives a crash.
        AmnesiaVote = Row {
            name: "amnesia-vote",
            label: mark!("Acceptors forget their vote in a crash"),
            meaning: mark!("A crash erases an acceptor's vote, so its next promise omits a value that may be chosen."),
            line: "A1",
            source: "PMS §2.5, stable storage; no action lowers maxBal or forgets maxVBal and \
                     maxVal",
        },
        /// Breaks the rule that a learner counts the votes of each ballot separately.
        LearnerAddsBallots = Row {
            name: "learner-adds-ballots",
            label: mark!("Learners add up votes from different ballots"),
            meaning: mark!("A learner adds up the votes for a value over all ballots, so it can learn a \
                      value that no single ballot chose."),
            line: "L1",
            source: "PMS §2.2, a single proposal; ChosenAt(b, v) of Voting",
        },
        /// Breaks the rule that only promises for the current ballot count.
        StalePromise = Row {
            name: "stale-promise",
            label: mark!("Proposers count promises for older ballots"),
            meaning: mark!("A proposer counts a promise for one of its older ballots toward the current one, so it misses votes cast in between."),
            line: "P4",
            source: "PMS §2.2, phase 2(a); Phase2a(b, v): promises for ballot b. Found in MyPaxos (issue 18), and in MIT 6.824 notes until 2015",
        },
        /// Breaks the rule that a proposer's highest round survives a crash.
        ForgetfulProposer = Row {
            name: "forgetful-proposer",
            label: mark!("Proposers forget their ballots in a crash"),
            meaning: mark!("A crash erases a proposer's highest ballot, so it can reuse a ballot and propose two values in it."),
            line: "P2",
            source: "PMS §2.5, the highest number in stable storage; Phase2a(b, v): no 2a message of ballot b was sent. Suspected in phxpaxos (issue 145)",
        },
        /// Breaks the rule that a quorum consists of distinct acceptors.
        CountsMessages = Row {
            name: "counts-messages",
            label: mark!("Proposers count messages, not acceptors"),
            meaning: mark!("A proposer counts Promise messages instead of distinct acceptors, so one duplicated promise can pass for a quorum."),
            line: "P4",
            source: "PMS §2.2, a majority of acceptors; Phase2a(b, v): a promise from each member of Q. Like the vote counting in booth (pull request 47) and hotstuff (issue 244)",
        },
        /// Breaks the rule that a vote is reported with the ballot in which it was cast.
        PromiseAsVoteBallot = Row {
            name: "promise-as-vote-ballot",
            label: mark!("Acceptors report votes with the promised ballot"),
            meaning: mark!("A promise reports the latest vote as if it were cast in the last promised ballot, so an old vote can outrank a newer one. A counterexample needs three ballots."),
            line: "A3",
            source: "PMS §2.2, phase 1(b); Phase1b(a): mbal = maxVBal[a]. Found in the published EPaxos (Sutra, arXiv 1906.10917)",
        },
        /// Breaks the rule that a proposer adopts the highest reported vote, by adopting the most frequent value.
        MostVotes = Row {
            name: "most-votes",
            label: mark!("Proposers adopt the most reported value"),
            meaning: mark!("A proposer adopts the value that most promises report, which a higher ballot may have overruled. A counterexample needs three ballots."),
            line: "P5",
            source: "PMS §2.2, P2c; Phase2a(b, v): the value of the highest mbal reported",
        },
        /// Breaks the rule that a learner needs a quorum of votes.
        OneVoteLearns = Row {
            name: "one-vote-learns",
            label: mark!("Learners believe the first vote"),
            meaning: mark!("A learner treats the first vote it receives as a decision, so it can learn a value that is never chosen."),
            line: "L2",
            source: "PMS §2.3; ChosenAt(b, v) of Voting: a quorum has voted",
        },
        /// Breaks the rule that an acceptor may vote again in a higher ballot.
        FirstVoteOnly = Row {
            name: "first-vote-only",
            label: mark!("Acceptors vote only once"),
            meaning: mark!("An acceptor never changes its vote. Two values are never chosen, but a split vote can block progress forever."),
            line: "A5",
            source: "PMS §2.2, an acceptor must be allowed to accept more than one proposal; \
                     Phase2b(a)",
        },
        /// Safe variant: an acceptor votes only in the ballot that it has promised.
        StrictAccept = Row {
            name: "strict-accept",
            label: mark!("Acceptors vote only in the promised ballot"),
            meaning: mark!("An acceptor votes only in the ballot it last promised. Staying silent is always safe, so this only costs more promises."),
            line: "A5",
            source: "Lamport, The Part-Time Parliament (1998); Phase2b(a) with m.bal = maxBal[a]",
        },
        /// Safe variant: a vote does not raise the promise, but never replaces a higher vote.
        KeepsHighestVote = Row {
            name: "keeps-highest-vote",
            label: mark!("Acceptors keep their highest vote instead of raising the promise"),
            meaning: mark!("A vote does not raise the promise, but a lower vote never overwrites a higher one, so promises still report the vote that matters."),
            line: "A6",
            source: "CASSANDRA-17162; Phase2b(a) with maxBal unchanged, and maxVBal never lowered",
        },
        /// Safe variant: a lost promise can be requested again.
        AnswersEqualPrepare = Row {
            name: "answers-equal-prepare",
            label: mark!("Acceptors answer the same Prepare again"),
            meaning: mark!("An acceptor answers a repeated Prepare with its promise and its current vote, so a lost promise needs no new ballot."),
            line: "A2",
            source: "phxpaxos (issue 34); Phase1b(a) with m.bal ≥ maxBal[a]",
        },
        /// Safe variant: an acceptor also reports its vote to a lower ballot.
        AnswersAnyPrepare = Row {
            name: "answers-any-prepare",
            label: mark!("Acceptors answer lower Prepares too"),
            meaning: mark!("An acceptor answers a Prepare below its promise by reporting its vote, and keeps the higher promise."),
            line: "A2",
            source: "Phase1b(a) with m.bal ≠ maxBal[a], and maxBal never lowered",
        },
        /// Safe variant: an acceptor refuses to vote for a second value in the same ballot.
        OneVotePerBallot = Row {
            name: "one-vote-per-ballot",
            label: mark!("Acceptors vote for one value per ballot"),
            meaning: mark!("An acceptor never votes for two values in one ballot. With unique ballots this changes nothing. With shared ballots, one ballot cannot choose two values, but two ballots still can."),
            line: "A7",
            source: "Voting, VoteFor(a, b, v): a has not voted in ballot b; Phase2b(a)",
        },
    }
}

impl Mutation {
    /// Returns whether this is a safe variant, which preserves agreement, rather than a broken rule.
    pub fn is_variant(self) -> bool {
        matches!(
            self,
            Mutation::StrictAccept
                | Mutation::KeepsHighestVote
                | Mutation::AnswersEqualPrepare
                | Mutation::AnswersAnyPrepare
                | Mutation::OneVotePerBallot
        )
    }

    /// Iterates over the mutations that break a rule.
    pub fn broken_rules() -> impl Iterator<Item = Mutation> {
        let all = Mutation::ALL.into_iter();
        all.filter(|mutation| !mutation.is_variant())
    }

    /// Returns the broken rule with this name, if there is one.
    pub fn broken_rule(name: &str) -> Option<Mutation> {
        Mutation::broken_rules().find(|its| its.name() == name)
    }

    /// Returns the safe variant with this name, if there is one.
    pub fn variant(name: &str) -> Option<Mutation> {
        Mutation::variants().find(|its| its.name() == name)
    }

    /// Iterates over the safe variants.
    pub fn variants() -> impl Iterator<Item = Mutation> {
        Mutation::ALL.into_iter().filter(|its| its.is_variant())
    }

    /// Returns a description in a few words.
    pub fn label(self) -> &'static str {
        translate(self.row().label)
    }

    /// Returns an explanation in a sentence or two.
    pub fn meaning(self) -> &'static str {
        translate(self.row().meaning)
    }

    /// Returns the label of the line that this mutation changes in the playground's pseudocode: the role's initial and
    /// a number, such as `A5`.
    pub fn line(self) -> &'static str {
        self.row().line
    }

    /// Returns where the literature states the rule: a section of *Paxos Made Simple*, and the formula in Lamport's
    /// TLA+ modules.
    pub fn source(self) -> &'static str {
        self.row().source
    }
}

/// A set of mutations, empty by default.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Mutations(u32);

impl Mutations {
    /// The empty set, which gives correct Paxos.
    pub const NONE: Mutations = Mutations(0);

    /// Creates a set of the given mutations.
    pub fn of(mutations: impl IntoIterator<Item = Mutation>) -> Self {
        let bits = mutations.into_iter().map(|mutation| 1 << mutation as u16);
        Self(bits.fold(0, |all, bit: u32| all | bit))
    }

    /// Returns the set with `mutation` added if `broken` is true, and removed otherwise.
    pub fn with(self, mutation: Mutation, broken: bool) -> Self {
        let others = self.iter().filter(|&other| other != mutation);
        Self::of(others.chain(broken.then_some(mutation)))
    }

    /// Returns whether the set contains `mutation`.
    pub fn has(self, mutation: Mutation) -> bool {
        self.0 & (1 << mutation as u16) != 0
    }

    /// Iterates over the mutations, in the order of [`Mutation::ALL`].
    pub fn iter(self) -> impl Iterator<Item = Mutation> {
        Mutation::ALL
            .into_iter()
            .filter(move |&mutation| self.has(mutation))
    }

    /// Returns the invariants that do not apply, because a variant in this set ensures safety in another way.
    pub fn replaced(self) -> InvariantSet {
        let votes_above = self.has(Mutation::KeepsHighestVote);
        InvariantSet::unless(!votes_above, Invariant::PromiseAtLeastVote)
    }

    /// Returns whether these mutations allow two values to be proposed in one ballot.
    pub fn reuses_ballots(self) -> bool {
        self.has(Mutation::SharedBallots) || self.has(Mutation::ForgetfulProposer)
    }

    /// Returns the durable state that every crash loses under these mutations.
    pub fn amnesia(self) -> Amnesia {
        let all = self.has(Mutation::Amnesia);
        Amnesia {
            // The promise and the vote each have a mutation of their own too, because losing either is enough to
            // violate agreement.
            promise: all || self.has(Mutation::AmnesiaPromise),
            vote: all || self.has(Mutation::AmnesiaVote),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_mutation_has_a_unique_name_a_meaning_and_a_source() {
        for mutation in Mutation::ALL {
            assert_eq!(Mutation::named(mutation.name()), Some(mutation));
            assert!(mutation.meaning().ends_with('.'), "{}", mutation.name());
            let source = mutation.source();
            assert!(
                source.contains("PMS §") || source.contains("Phase"),
                "{source}"
            );
        }
        assert_eq!(Mutation::named("no-such-rule"), None);
    }

    #[test]
    fn set_contains_only_the_given_mutations() {
        assert_eq!(Mutations::default(), Mutations::NONE);
        assert_eq!(Mutations::NONE.iter().count(), 0);
        let two = Mutations::of([Mutation::AnyVote, Mutation::SharedBallots]);
        let broken: Vec<Mutation> = two.iter().collect();
        assert_eq!(broken, [Mutation::SharedBallots, Mutation::AnyVote]);
        assert!(!two.has(Mutation::Amnesia));
        let twice = Mutations::of([Mutation::AnyVote, Mutation::AnyVote]);
        assert!(
            twice.has(Mutation::AnyVote),
            "a repeated mutation stays in the set"
        );
    }

    #[test]
    fn amnesia_mutations_combine() {
        assert_eq!(Mutations::NONE.amnesia(), Amnesia::NONE);
        let both = [Mutation::AmnesiaPromise, Mutation::AmnesiaVote];
        assert_eq!(Mutations::of(both).amnesia(), Amnesia::ALL);
        assert_eq!(Mutations::of([Mutation::Amnesia]).amnesia(), Amnesia::ALL);
        assert_eq!(Amnesia::VOTE.or(Amnesia::PROMISE), Amnesia::ALL);
        assert!(Amnesia::NONE.is_none() && !Amnesia::VOTE.is_none());
    }
}
