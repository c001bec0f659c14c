//! Mutations: what happens to a protocol without one of its rules.
//!
//! Every rule is there for a reason, and the reason is best seen by leaving the rule out. A
//! [`Mutation`] breaks one rule; [`Mutations`] is a set of them, empty unless somebody asks. The handlers
//! take it and read like the paper with a "mutated" branch at the line in question.
//!
//! Some mutations are [variants](Mutation::is_variant): another way to keep a rule, which is as safe.

use crate::base::{Amnesia, named_enum};

use super::{Invariant, InvariantSet};

/// What there is to say about a mutation.
struct Row {
    name: &'static str,
    label: &'static str,
    meaning: &'static str,
    line: &'static str,
    source: &'static str,
}

named_enum! {
    /// One way to change a rule of Paxos: to break it, or to keep it in another way.
    ///
    /// Links know a mutation by its place in this table, so a new one goes to the end.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    pub enum Mutation: Row {
        /// Breaks: no two proposers ever use the same ballot.
        SharedBallots = Row {
            name: "shared-ballots",
            label: "Proposers share ballot numbers",
            meaning: "Proposers share ballot numbers, so two of them can propose different values in one ballot and both get a quorum.",
            line: "P2",
            source: "PMS §2.5; Phase2a(b, v): no 2a message of ballot b was sent",
        },
        /// Breaks: an acceptor votes in no ballot below its promise.
        AcceptIgnoresPromise = Row {
            name: "accept-ignores-promise",
            label: "Acceptors ignore their promises",
            meaning: "An acceptor votes in any ballot, even below its promise, so a late Accept can choose a value after the acceptor reported no vote to a higher ballot.",
            line: "A5",
            source: "PMS §2.2, P1a; Phase2b(a): m.bal ≥ maxBal[a]",
        },
        /// Breaks: a vote raises the promise to its ballot.
        AcceptKeepsPromise = Row {
            name: "accept-keeps-promise",
            label: "Acceptors vote without raising their promise",
            meaning: "A vote does not raise the promise, so an acceptor can later vote in a lower ballot and overwrite its higher vote. A counterexample needs three ballots.",
            line: "A6",
            source: "Phase2b(a): maxBal'[a] = m.bal",
        },
        /// Breaks: a proposer is bound by the votes that are reported to it.
        OwnValueAlways = Row {
            name: "own-value-always",
            label: "Proposers insist on their own value",
            meaning: "A proposer ignores reported votes and sends its own value, so it can replace a value that is already chosen.",
            line: "P5",
            source: "PMS §2.2, P2c; Phase2a(b, v): the value of the highest mbal reported",
        },
        /// Breaks: it is bound by the vote of the highest ballot. Here by that of the lowest.
        LowestVote = Row {
            name: "lowest-vote",
            label: "Proposers adopt the lowest reported vote",
            meaning: "A proposer adopts the vote with the lowest ballot, which a higher ballot may have overruled. A counterexample needs three ballots.",
            line: "P5",
            source: "PMS §2.2, P2c; Phase2a(b, v): the value of the highest mbal reported",
        },
        /// Breaks the same. Here it is bound by the last vote that is reported.
        AnyVote = Row {
            name: "any-vote",
            label: "Proposers adopt the last reported vote",
            meaning: "A proposer adopts whichever vote arrives last, which a higher ballot may have overruled. A counterexample needs three ballots.",
            line: "P5",
            source: "PMS §2.2, P2c; Phase2a(b, v): the value of the highest mbal reported",
        },
        /// Breaks: a promise reports the acceptor's vote.
        PromiseHidesVote = Row {
            name: "promise-hides-vote",
            label: "Acceptors hide their votes",
            meaning: "A promise does not report the acceptor's vote, so the proposer sends its \
                      own value although another may be chosen.",
            line: "A3",
            source: "PMS §2.2, phase 1(b); Phase1b(a): mbal = maxVBal[a], mval = maxVal[a]",
        },
        /// Breaks: promise and vote are durable.
        Amnesia = Row {
            name: "amnesia",
            label: "Acceptors forget everything in a crash",
            meaning: "A crash erases an acceptor's promise and vote, so it can break its promise or fail to report a chosen value.",
            line: "A1",
            source: "PMS §2.5, stable storage; no action lowers maxBal or forgets maxVBal and \
                     maxVal",
        },
        /// Breaks: the promise is durable.
        AmnesiaPromise = Row {
            name: "amnesia-promise",
            label: "Acceptors forget their promise in a crash",
            meaning: "A crash erases an acceptor's promise, so it may vote in a ballot it promised to reject.",
            line: "A1",
            source: "PMS §2.5, stable storage; no action lowers maxBal or forgets maxVBal and \
                     maxVal",
        },
        /// Breaks: the vote is durable.
        AmnesiaVote = Row {
            name: "amnesia-vote",
            label: "Acceptors forget their vote in a crash",
            meaning: "A crash erases an acceptor's vote, so its next promise omits a value that may be chosen.",
            line: "A1",
            source: "PMS §2.5, stable storage; no action lowers maxBal or forgets maxVBal and \
                     maxVal",
        },
        /// Breaks: a learner adds up only votes of one ballot.
        LearnerAddsBallots = Row {
            name: "learner-adds-ballots",
            label: "Learners add up votes from different ballots",
            meaning: "A learner adds up the votes for a value over all ballots, so it can learn a \
                      value that no single ballot chose.",
            line: "L1",
            source: "PMS §2.2, a single proposal; ChosenAt(b, v) of Voting",
        },
        /// Breaks: only promises of the present ballot count.
        StalePromise = Row {
            name: "stale-promise",
            label: "Proposers count promises for older ballots",
            meaning: "A proposer counts a promise for one of its older ballots toward the current one, so it misses votes cast in between.",
            line: "P4",
            source: "PMS §2.2, phase 2(a); Phase2a(b, v): promises for ballot b. Found in MyPaxos (issue 18), and in MIT 6.824 notes until 2015",
        },
        /// Breaks: the highest round that a proposer has used is durable.
        ForgetfulProposer = Row {
            name: "forgetful-proposer",
            label: "Proposers forget their ballots in a crash",
            meaning: "A crash erases a proposer's highest ballot, so it can reuse a ballot and propose two values in it.",
            line: "P2",
            source: "PMS §2.5, the highest number in stable storage; Phase2a(b, v): no 2a message of ballot b was sent. Suspected in phxpaxos (issue 145)",
        },
        /// Breaks: a quorum is a set of acceptors.
        CountsMessages = Row {
            name: "counts-messages",
            label: "Proposers count messages, not acceptors",
            meaning: "A proposer counts Promise messages instead of distinct acceptors, so one duplicated promise can pass for a quorum.",
            line: "P4",
            source: "PMS §2.2, a majority of acceptors; Phase2a(b, v): a promise from each member of Q. Like the vote counting in booth (pull request 47) and hotstuff (issue 244)",
        },
        /// Breaks: a promise reports the ballot in which the vote was cast.
        PromiseAsVoteBallot = Row {
            name: "promise-as-vote-ballot",
            label: "Acceptors report votes with the promised ballot",
            meaning: "A promise reports the latest vote as if it were cast in the last promised ballot, so an old vote can outrank a newer one. A counterexample needs three ballots.",
            line: "A3",
            source: "PMS §2.2, phase 1(b); Phase1b(a): mbal = maxVBal[a]. Found in the published EPaxos (Sutra, arXiv 1906.10917)",
        },
        /// Breaks what [`Mutation::LowestVote`] does. Here the number of reports decides.
        MostVotes = Row {
            name: "most-votes",
            label: "Proposers adopt the most reported value",
            meaning: "A proposer adopts the value that most promises report, which a higher ballot may have overruled. A counterexample needs three ballots.",
            line: "P5",
            source: "PMS §2.2, P2c; Phase2a(b, v): the value of the highest mbal reported",
        },
        /// Breaks: it takes a quorum of votes to learn a value.
        OneVoteLearns = Row {
            name: "one-vote-learns",
            label: "Learners believe the first vote",
            meaning: "A learner treats the first vote it receives as a decision, so it can learn a value that is never chosen.",
            line: "L2",
            source: "PMS §2.3; ChosenAt(b, v) of Voting: a quorum has voted",
        },
        /// Breaks: an acceptor may vote again, in a higher ballot.
        FirstVoteOnly = Row {
            name: "first-vote-only",
            label: "Acceptors vote only once",
            meaning: "An acceptor never changes its vote. Two values are never chosen, but a split vote can block progress forever.",
            line: "A5",
            source: "PMS §2.2, an acceptor must be allowed to accept more than one proposal; \
                     Phase2b(a)",
        },
        /// A variant: an acceptor votes in no ballot that it has not promised.
        StrictAccept = Row {
            name: "strict-accept",
            label: "Acceptors vote only in the promised ballot",
            meaning: "An acceptor votes only in the ballot it last promised. Staying silent is always safe, so this only costs more promises.",
            line: "A5",
            source: "Lamport, The Part-Time Parliament (1998); Phase2b(a) with m.bal = maxBal[a]",
        },
        /// A variant: the vote is what is kept, not the promise.
        KeepsHighestVote = Row {
            name: "keeps-highest-vote",
            label: "Acceptors keep their highest vote instead of raising the promise",
            meaning: "A vote does not raise the promise, but a lower vote never overwrites a higher one, so promises still report the vote that matters.",
            line: "A6",
            source: "CASSANDRA-17162; Phase2b(a) with maxBal unchanged, and maxVBal never lowered",
        },
        /// A variant: a lost promise can be asked for again.
        AnswersEqualPrepare = Row {
            name: "answers-equal-prepare",
            label: "Acceptors answer the same Prepare again",
            meaning: "An acceptor answers a repeated Prepare with its promise and its current vote, so a lost promise needs no new ballot.",
            line: "A2",
            source: "phxpaxos (issue 34); Phase1b(a) with m.bal ≥ maxBal[a]",
        },
        /// A variant: an acceptor tells whoever asks.
        AnswersAnyPrepare = Row {
            name: "answers-any-prepare",
            label: "Acceptors answer lower Prepares too",
            meaning: "An acceptor answers a Prepare below its promise by reporting its vote, and keeps the higher promise.",
            line: "A2",
            source: "Phase1b(a) with m.bal ≠ maxBal[a], and maxBal never lowered",
        },
        /// A variant: an acceptor holds against a ballot with two values what it can.
        OneVotePerBallot = Row {
            name: "one-vote-per-ballot",
            label: "Acceptors vote for one value per ballot",
            meaning: "An acceptor never votes for two values in one ballot. With unique ballots this changes nothing. With shared ballots, one ballot cannot choose two values, but two ballots still can.",
            line: "A7",
            source: "Voting, VoteFor(a, b, v): a has not voted in ballot b; Phase2b(a)",
        },
    }
}

impl Mutation {
    /// Whether it is another way to keep a rule, and not one to break it: agreement stays.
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

    /// Those that break a rule.
    pub fn broken_rules() -> impl Iterator<Item = Mutation> {
        let all = Mutation::ALL.into_iter();
        all.filter(|mutation| !mutation.is_variant())
    }

    /// The one of [`Mutation::broken_rules`] with this name.
    pub fn broken_rule(name: &str) -> Option<Mutation> {
        Mutation::broken_rules().find(|its| its.name() == name)
    }

    /// The one of [`Mutation::variants`] with this name.
    pub fn variant(name: &str) -> Option<Mutation> {
        Mutation::variants().find(|its| its.name() == name)
    }

    /// Those that keep it in another way.
    pub fn variants() -> impl Iterator<Item = Mutation> {
        Mutation::ALL.into_iter().filter(|its| its.is_variant())
    }

    /// What is done by whoever breaks the rule, in a few words.
    pub fn label(self) -> &'static str {
        self.row().label
    }

    /// What breaks, in one sentence.
    pub fn meaning(self) -> &'static str {
        self.row().meaning
    }

    /// The line of the pseudocode in which the broken rule is: the role's letter and a number.
    pub fn line(self) -> &'static str {
        self.row().line
    }

    /// Where the broken rule stands: *Paxos Made Simple* with its section, and the line of Lamport's
    /// TLA+ module `Paxos`.
    pub fn source(self) -> &'static str {
        self.row().source
    }
}

/// A set of mutations, empty by default.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Mutations(u32);

impl Mutations {
    /// Paxos as it is written.
    pub const NONE: Mutations = Mutations(0);

    /// Paxos with these mutations.
    pub fn of(mutations: impl IntoIterator<Item = Mutation>) -> Self {
        let bits = mutations.into_iter().map(|mutation| 1 << mutation as u16);
        Self(bits.fold(0, |all, bit: u32| all | bit))
    }

    /// The same with this mutation, or without it.
    pub fn with(self, mutation: Mutation, broken: bool) -> Self {
        let others = self.iter().filter(|&other| other != mutation);
        Self::of(others.chain(broken.then_some(mutation)))
    }

    /// Whether this mutation is among them.
    pub fn has(self, mutation: Mutation) -> bool {
        self.0 & (1 << mutation as u16) != 0
    }

    /// All of them, in the order of [`Mutation::ALL`].
    pub fn iter(self) -> impl Iterator<Item = Mutation> {
        Mutation::ALL
            .into_iter()
            .filter(move |&mutation| self.has(mutation))
    }

    /// The invariants that a variant does without, since it keeps a rule by other means.
    pub fn replaced(self) -> InvariantSet {
        let votes_above = self.has(Mutation::KeepsHighestVote);
        InvariantSet::unless(!votes_above, Invariant::PromiseAtLeastVote)
    }

    /// Whether a second value may be proposed in a ballot.
    pub fn reuses_ballots(self) -> bool {
        self.has(Mutation::SharedBallots) || self.has(Mutation::ForgetfulProposer)
    }

    /// What any crash loses, because storage is broken.
    pub fn amnesia(self) -> Amnesia {
        let all = self.has(Mutation::Amnesia);
        Amnesia {
            // Two narrower rules beside the whole one: either loss alone is enough to lose
            // agreement.
            promise: all || self.has(Mutation::AmnesiaPromise),
            vote: all || self.has(Mutation::AmnesiaVote),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_rule_has_a_name_of_its_own_and_is_found_by_it() {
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
    fn nothing_is_broken_unless_somebody_asks() {
        assert_eq!(Mutations::default(), Mutations::NONE);
        assert_eq!(Mutations::NONE.iter().count(), 0);
        let two = Mutations::of([Mutation::AnyVote, Mutation::SharedBallots]);
        let broken: Vec<Mutation> = two.iter().collect();
        assert_eq!(broken, [Mutation::SharedBallots, Mutation::AnyVote]);
        assert!(!two.has(Mutation::Amnesia));
        let twice = Mutations::of([Mutation::AnyVote, Mutation::AnyVote]);
        assert!(
            twice.has(Mutation::AnyVote),
            "what is asked for twice is asked for"
        );
    }

    #[test]
    fn broken_storage_adds_up() {
        assert_eq!(Mutations::NONE.amnesia(), Amnesia::NONE);
        let both = [Mutation::AmnesiaPromise, Mutation::AmnesiaVote];
        assert_eq!(Mutations::of(both).amnesia(), Amnesia::ALL);
        assert_eq!(Mutations::of([Mutation::Amnesia]).amnesia(), Amnesia::ALL);
        assert_eq!(Amnesia::VOTE.or(Amnesia::PROMISE), Amnesia::ALL);
        assert!(Amnesia::NONE.is_none() && !Amnesia::VOTE.is_none());
    }
}
