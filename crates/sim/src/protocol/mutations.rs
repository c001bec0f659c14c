//! The mutations of single-decree Paxos: switches that each break one rule, or replace it with a safe variant.
//!
//! The best way to see why a rule exists is to leave it out. A [`Mutation`] changes one rule, and [`Mutations`] is a
//! set of them, empty by default. The handlers take that set. They read like the paper, with an extra branch wherever a
//! rule can be changed.
//!
//! A [variant](Mutation::is_variant) is a mutation that implements a rule differently and is just as safe.

use crate::base::Amnesia;

use super::rule::Rule;
use super::{Invariant, InvariantSet};

/// A broken rule or safe variant of single-decree Paxos.
///
/// These are the rules of the first release. Later ones are known by their names, and through
/// [`AnyMutation`](super::AnyMutation).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Mutation {
    /// Breaks the rule that no two proposers use the same ballot.
    SharedBallots,
    /// Breaks the rule that an acceptor does not vote below its promise.
    AcceptIgnoresPromise,
    /// Breaks the rule that a vote raises the promise to its ballot.
    AcceptKeepsPromise,
    /// Breaks the rule that a proposer adopts a reported vote.
    OwnValueAlways,
    /// Breaks the rule that a proposer adopts the highest reported vote, by adopting the lowest.
    LowestVote,
    /// Breaks the rule that a proposer adopts the highest reported vote, by adopting the one that arrives last.
    AnyVote,
    /// Breaks the rule that a promise reports the acceptor's vote.
    PromiseHidesVote,
    /// Breaks the rule that the promise and the vote survive a crash.
    Amnesia,
    /// Breaks the rule that the promise survives a crash.
    AmnesiaPromise,
    /// Breaks the rule that the vote survives a crash.
    AmnesiaVote,
    /// Breaks the rule that a learner counts the votes of each ballot separately.
    LearnerAddsBallots,
    /// Breaks the rule that only promises for the current ballot count.
    StalePromise,
    /// Breaks the rule that a proposer's highest round survives a crash.
    ForgetfulProposer,
    /// Breaks the rule that a quorum consists of distinct acceptors.
    CountsMessages,
    /// Breaks the rule that a vote is reported with the ballot in which it was cast.
    PromiseAsVoteBallot,
    /// Breaks the rule that a proposer adopts the highest reported vote, by adopting the most frequent value.
    MostVotes,
    /// Breaks the rule that a learner needs a quorum of votes.
    OneVoteLearns,
    /// Breaks the rule that an acceptor may vote again in a higher ballot.
    FirstVoteOnly,
    /// Safe variant: an acceptor votes only in the ballot that it has promised.
    StrictAccept,
    /// Safe variant: a vote does not raise the promise, but never replaces a higher vote.
    KeepsHighestVote,
    /// Safe variant: a lost promise can be requested again.
    AnswersEqualPrepare,
    /// Safe variant: an acceptor also reports its vote to a lower ballot.
    AnswersAnyPrepare,
    /// Safe variant: an acceptor refuses to vote for a second value in the same ballot.
    OneVotePerBallot,
}

impl Mutation {
    /// All variants, in declaration order.
    pub const ALL: [Mutation; 23] = [
        Self::SharedBallots,
        Self::AcceptIgnoresPromise,
        Self::AcceptKeepsPromise,
        Self::OwnValueAlways,
        Self::LowestVote,
        Self::AnyVote,
        Self::PromiseHidesVote,
        Self::Amnesia,
        Self::AmnesiaPromise,
        Self::AmnesiaVote,
        Self::LearnerAddsBallots,
        Self::StalePromise,
        Self::ForgetfulProposer,
        Self::CountsMessages,
        Self::PromiseAsVoteBallot,
        Self::MostVotes,
        Self::OneVoteLearns,
        Self::FirstVoteOnly,
        Self::StrictAccept,
        Self::KeepsHighestVote,
        Self::AnswersEqualPrepare,
        Self::AnswersAnyPrepare,
        Self::OneVotePerBallot,
    ];

    /// Returns the name that is used in files and on the command line.
    pub fn name(self) -> &'static str {
        Rule::from(self).name()
    }

    /// Returns the variant with this name, if there is one.
    pub fn named(name: &str) -> Option<Self> {
        Rule::named(name)?.released()
    }

    /// Returns whether this is a safe variant, which preserves agreement, rather than a broken rule.
    pub fn is_variant(self) -> bool {
        Rule::from(self).is_variant()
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
        Rule::from(self).label()
    }

    /// Returns an explanation in a sentence or two.
    pub fn meaning(self) -> &'static str {
        Rule::from(self).meaning()
    }

    /// Returns the label of the line that this mutation changes in the playground's pseudocode: the role's initial and
    /// a number, such as `A5`.
    pub fn line(self) -> &'static str {
        Rule::from(self).line()
    }

    /// Returns where the literature states the rule: a section of *Paxos Made Simple*, and the formula in Lamport's
    /// TLA+ modules.
    pub fn source(self) -> &'static str {
        Rule::from(self).source()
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
        Self::of_rules(mutations.into_iter().map(Rule::from))
    }

    /// Like [`Mutations::of`], for any row of the table.
    #[doc(hidden)]
    pub fn of_rules(rules: impl IntoIterator<Item = Rule>) -> Self {
        let rules = rules.into_iter();
        rules.fold(Self::NONE, |all, rule| all.with_rule(rule, true))
    }

    /// Like [`Mutations::with`], for any row of the table.
    #[doc(hidden)]
    pub fn with_rule(self, rule: Rule, is_on: bool) -> Self {
        Self(self.0 & !(1 << rule as u32) | u32::from(is_on) << rule as u32)
    }

    /// Like [`Mutations::has`], for any row of the table.
    #[doc(hidden)]
    #[inline]
    pub fn has_rule(self, rule: Rule) -> bool {
        self.0 & (1 << rule as u32) != 0
    }

    /// Like [`Mutations::iter`], with the rules that [`Mutation`] lacks.
    #[doc(hidden)]
    pub fn rules(self) -> impl Iterator<Item = Rule> {
        Rule::ALL
            .into_iter()
            .filter(move |&rule| self.has_rule(rule))
    }

    /// Returns the set with `mutation` added if `broken` is true, and removed otherwise.
    pub fn with(self, mutation: Mutation, broken: bool) -> Self {
        self.with_rule(mutation.into(), broken)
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
