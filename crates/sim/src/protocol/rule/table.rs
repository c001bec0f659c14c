//! The table of the rules of single-decree Paxos that can be broken, or replaced with a safe variant. A new one goes at
//! the end; "Adding a rule" in `CONTRIBUTING.md` has the other steps.
//!
//! "PMS" is Leslie Lamport's paper *Paxos Made Simple* (2001).

use crate::base::{mark, named_enum};
use crate::protocol::Invariant::*;

use super::row::{ROW, Row};

named_enum! {
    /// A broken rule or safe variant. Unlike the released [`Mutation`](crate::protocol::Mutation), this enum may grow.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    #[allow(missing_docs, reason = "each row has its meaning")]
    pub enum Rule: Row {
        SharedBallots = Row {
            number: 0,
            name: "shared-ballots",
            label: mark!("Proposers share ballot numbers"),
            meaning: mark!("Proposers share ballot numbers, so two of them can propose different values in one ballot and both get a quorum."),
            line: "P2",
            source: "PMS §2.5; Phase2a(b, v): no 2a message of ballot b was sent",
            titles: [mark!("no two proposers use the same ballot"), mark!("proposers share ballots")],
            ballots: &[(Agreement, 1), (OneValuePerBallot, 1), (AcceptIsSafe, 2)],
            ..ROW
        },
        AcceptIgnoresPromise = Row {
            number: 1,
            name: "accept-ignores-promise",
            label: mark!("Acceptors ignore their promises"),
            meaning: mark!("An acceptor votes in any ballot, even below its promise, so a late Accept can choose a value after the acceptor reported no vote to a higher ballot."),
            line: "A5",
            source: "PMS §2.2, P1a; Phase2b(a): m.bal ≥ maxBal[a]",
            titles: [mark!("a promise rules out lower ballots"), mark!("acceptors ignore their promises")],
            ballots: &[(Agreement, 2), (AcceptIsSafe, 2), (PromiseNeverFalls, 2), (ReportedVotesWereCast, 3)],
            is_cyclic: true,
            ..ROW
        },
        AcceptKeepsPromise = Row {
            number: 2,
            name: "accept-keeps-promise",
            label: mark!("Acceptors vote without raising their promise"),
            meaning: mark!("A vote does not raise the promise, so an acceptor can later vote in a lower ballot and overwrite its higher vote. A counterexample needs three ballots."),
            line: "A6",
            source: "Phase2b(a): maxBal'[a] = m.bal",
            titles: [mark!("a vote raises the promise"), mark!("the promise stays low")],
            ballots: &[(Agreement, 3), (AcceptIsSafe, 3), (PromiseAtLeastVote, 1), (ReportedVotesWereCast, 3)],
            is_cyclic: true,
            reports_higher_votes: true,
            ..ROW
        },
        OwnValueAlways = Row {
            number: 3,
            name: "own-value-always",
            label: mark!("Proposers insist on their own value"),
            meaning: mark!("A proposer ignores reported votes and sends its own value, so it can replace a value that is already chosen."),
            line: "P5",
            source: "PMS §2.2, P2c; Phase2a(b, v): the value of the highest mbal reported",
            titles: [mark!("proposers adopt reported votes"), mark!("proposers insist on their own value")],
            ballots: &[(Agreement, 2), (AcceptIsSafe, 2)],
            ..ROW
        },
        LowestVote = Row {
            number: 4,
            name: "lowest-vote",
            label: mark!("Proposers adopt the lowest reported vote"),
            meaning: mark!("A proposer adopts the vote with the lowest ballot, which a higher ballot may have overruled. A counterexample needs three ballots."),
            line: "P5",
            source: "PMS §2.2, P2c; Phase2a(b, v): the value of the highest mbal reported",
            titles: [mark!("the highest reported vote counts"), mark!("the lowest one counts")],
            ballots: &[(Agreement, 3), (AcceptIsSafe, 3)],
            ..ROW
        },
        AnyVote = Row {
            number: 5,
            name: "any-vote",
            label: mark!("Proposers adopt the last reported vote"),
            meaning: mark!("A proposer adopts whichever vote arrives last, which a higher ballot may have overruled. A counterexample needs three ballots."),
            line: "P5",
            source: "PMS §2.2, P2c; Phase2a(b, v): the value of the highest mbal reported",
            titles: [mark!("the highest reported vote counts"), mark!("the latest one counts")],
            ballots: &[(Agreement, 3), (AcceptIsSafe, 3)],
            ..ROW
        },
        PromiseHidesVote = Row {
            number: 6,
            name: "promise-hides-vote",
            label: mark!("Acceptors hide their votes"),
            meaning: mark!("A promise does not report the acceptor's vote, so the proposer sends its \
                      own value although another may be chosen."),
            line: "A3",
            source: "PMS §2.2, phase 1(b); Phase1b(a): mbal = maxVBal[a], mval = maxVal[a]",
            titles: [mark!("promises report votes"), mark!("votes stay hidden")],
            ballots: &[(Agreement, 2), (AcceptIsSafe, 2), (ReportedVotesWereCast, 2)],
            ..ROW
        },
        Amnesia = Row {
            number: 7,
            name: "amnesia",
            label: mark!("Acceptors forget everything in a crash"),
            meaning: mark!("A crash erases an acceptor's promise and vote, so it can break its promise or fail to report a chosen value."),
            line: "A1",
            source: "PMS §2.5, stable storage; no action lowers maxBal or forgets maxVBal and \
                     maxVal",
            titles: [mark!("acceptors remember through a crash"), mark!("a crash erases promise and vote")],
            ballots: &[(Agreement, 2), (AcceptIsSafe, 2), (PromiseNeverFalls, 1), (ReportedVotesWereCast, 2)],
            is_cyclic: true,
            ..ROW
        },
        AmnesiaPromise = Row {
            number: 8,
            name: "amnesia-promise",
            label: mark!("Acceptors forget their promise in a crash"),
            meaning: mark!("A crash erases an acceptor's promise, so it may vote in a ballot it promised to reject."),
            line: "A1",
            source: "PMS §2.5, stable storage; no action lowers maxBal or forgets maxVBal and \
                     maxVal",
            titles: [mark!("a promise survives a crash"), mark!("a crash erases the promise")],
            ballots: &[(Agreement, 2), (AcceptIsSafe, 2), (PromiseNeverFalls, 1)],
            is_cyclic: true,
            ..ROW
        },
        AmnesiaVote = Row {
            number: 9,
            name: "amnesia-vote",
            label: mark!("Acceptors forget their vote in a crash"),
            meaning: mark!("A crash erases an acceptor's vote, so its next promise omits a value that may be chosen."),
            line: "A1",
            source: "PMS §2.5, stable storage; no action lowers maxBal or forgets maxVBal and \
                     maxVal",
            titles: [mark!("a vote survives a crash"), mark!("a crash erases the vote")],
            ballots: &[(Agreement, 2), (AcceptIsSafe, 2), (ReportedVotesWereCast, 2)],
            is_cyclic: true,
            ..ROW
        },
        LearnerAddsBallots = Row {
            number: 10,
            name: "learner-adds-ballots",
            label: mark!("Learners add up votes from different ballots"),
            meaning: mark!("A learner adds up the votes for a value over all ballots, so it can learn a \
                      value that no single ballot chose."),
            line: "L1",
            source: "PMS §2.2, a single proposal; ChosenAt(b, v) of Voting",
            titles: [mark!("learners count each ballot separately"), mark!("learners add up ballots")],
            ballots: &[(LearnedImpliesChosen, 2)],
            ..ROW
        },
        StalePromise = Row {
            number: 11,
            name: "stale-promise",
            label: mark!("Proposers count promises for older ballots"),
            meaning: mark!("A proposer counts a promise for one of its older ballots toward the current one, so it misses votes cast in between."),
            line: "P4",
            source: "PMS §2.2, phase 2(a); Phase2a(b, v): promises for ballot b. Found in MyPaxos (issue 18), and in MIT 6.824 notes until 2015",
            titles: [mark!("only promises for this ballot count"), mark!("older promises count too")],
            ballots: &[(Agreement, 2), (AcceptIsSafe, 2)],
            ..ROW
        },
        ForgetfulProposer = Row {
            number: 12,
            name: "forgetful-proposer",
            label: mark!("Proposers forget their ballots in a crash"),
            meaning: mark!("A crash erases a proposer's highest ballot, so it can reuse a ballot and propose two values in it."),
            line: "P2",
            source: "PMS §2.5, the highest number in stable storage; Phase2a(b, v): no 2a message of ballot b was sent. Suspected in phxpaxos (issue 145)",
            titles: [mark!("proposers remember their ballots"), mark!("they reuse one after a crash")],
            ballots: &[(Agreement, 1), (OneValuePerBallot, 1), (AcceptIsSafe, 2)],
            ..ROW
        },
        CountsMessages = Row {
            number: 13,
            name: "counts-messages",
            label: mark!("Proposers count messages, not acceptors"),
            meaning: mark!("A proposer counts Promise messages instead of distinct acceptors, so one duplicated promise can pass for a quorum."),
            line: "P4",
            source: "PMS §2.2, a majority of acceptors; Phase2a(b, v): a promise from each member of Q. Like the vote counting in booth (pull request 47) and hotstuff (issue 244)",
            titles: [mark!("acceptors are counted"), mark!("messages are counted")],
            ballots: &[(Agreement, 2), (AcceptIsSafe, 2)],
            ..ROW
        },
        PromiseAsVoteBallot = Row {
            number: 14,
            name: "promise-as-vote-ballot",
            label: mark!("Acceptors report votes with the promised ballot"),
            meaning: mark!("A promise reports the latest vote as if it were cast in the last promised ballot, so an old vote can outrank a newer one. A counterexample needs three ballots."),
            line: "A3",
            source: "PMS §2.2, phase 1(b); Phase1b(a): mbal = maxVBal[a]. Found in the published EPaxos (Sutra, arXiv 1906.10917)",
            titles: [mark!("votes are reported as they were cast"), mark!("votes are reported as newer than they are")],
            ballots: &[(Agreement, 3), (AcceptIsSafe, 3), (ReportedVotesWereCast, 3)],
            ..ROW
        },
        MostVotes = Row {
            number: 15,
            name: "most-votes",
            label: mark!("Proposers adopt the most reported value"),
            meaning: mark!("A proposer adopts the value that most promises report, which a higher ballot may have overruled. A counterexample needs three ballots."),
            line: "P5",
            source: "PMS §2.2, P2c; Phase2a(b, v): the value of the highest mbal reported",
            titles: [mark!("the highest reported vote counts"), mark!("the most frequent one counts")],
            ballots: &[(Agreement, 3), (AcceptIsSafe, 3)],
            ..ROW
        },
        OneVoteLearns = Row {
            number: 16,
            name: "one-vote-learns",
            label: mark!("Learners believe the first vote"),
            meaning: mark!("A learner treats the first vote it receives as a decision, so it can learn a value that is never chosen."),
            line: "L2",
            source: "PMS §2.3; ChosenAt(b, v) of Voting: a quorum has voted",
            titles: [mark!("learners wait for a quorum"), mark!("learners believe one vote")],
            ballots: &[(LearnedImpliesChosen, 1)],
            ..ROW
        },
        FirstVoteOnly = Row {
            number: 17,
            name: "first-vote-only",
            label: mark!("Acceptors vote only once"),
            meaning: mark!("An acceptor never changes its vote. Two values are never chosen, but a split vote can block progress forever."),
            line: "A5",
            source: "PMS §2.2, an acceptor must be allowed to accept more than one proposal; \
                     Phase2b(a)",
            titles: [mark!("acceptors vote in later ballots"), mark!("acceptors vote once")],
            ..ROW
        },
        StrictAccept = Row {
            number: 18,
            name: "strict-accept",
            label: mark!("Acceptors vote only in the promised ballot"),
            meaning: mark!("An acceptor votes only in the ballot it last promised. Staying silent is always safe, so this only costs more promises."),
            line: "A5",
            source: "Lamport, The Part-Time Parliament (1998); Phase2b(a) with m.bal = maxBal[a]",
            titles: [mark!("acceptors vote at or above their promise"), mark!("they vote only in the promised ballot")],
            is_variant: true,
            ..ROW
        },
        KeepsHighestVote = Row {
            number: 19,
            name: "keeps-highest-vote",
            label: mark!("Acceptors keep their highest vote instead of raising the promise"),
            meaning: mark!("A vote does not raise the promise, but a lower vote never overwrites a higher one, so promises still report the vote that matters."),
            line: "A6",
            source: "CASSANDRA-17162; Phase2b(a) with maxBal unchanged, and maxVBal never lowered",
            titles: [mark!("a vote raises the promise"), mark!("the highest vote is kept instead")],
            is_variant: true,
            reports_higher_votes: true,
            ..ROW
        },
        AnswersEqualPrepare = Row {
            number: 20,
            name: "answers-equal-prepare",
            label: mark!("Acceptors answer the same Prepare again"),
            meaning: mark!("An acceptor answers a repeated Prepare with its promise and its current vote, so a lost promise needs no new ballot."),
            line: "A2",
            source: "phxpaxos (issue 34); Phase1b(a) with m.bal ≥ maxBal[a]",
            titles: [mark!("a promise is given once"), mark!("it is repeated on request")],
            is_variant: true,
            ..ROW
        },
        AnswersAnyPrepare = Row {
            number: 21,
            name: "answers-any-prepare",
            label: mark!("Acceptors answer lower Prepares too"),
            meaning: mark!("An acceptor answers a Prepare below its promise by reporting its vote, and keeps the higher promise."),
            line: "A2",
            source: "Phase1b(a) with m.bal ≠ maxBal[a], and maxBal never lowered",
            titles: [mark!("lower Prepares are refused"), mark!("lower Prepares are answered")],
            is_variant: true,
            reports_higher_votes: true,
            ..ROW
        },
        OneVotePerBallot = Row {
            number: 22,
            name: "one-vote-per-ballot",
            label: mark!("Acceptors vote for one value per ballot"),
            meaning: mark!("An acceptor never votes for two values in one ballot. With unique ballots this changes nothing. With shared ballots, one ballot cannot choose two values, but two ballots still can."),
            line: "A7",
            source: "Voting, VoteFor(a, b, v): a has not voted in ballot b; Phase2b(a)",
            titles: [mark!("acceptors assume one value per ballot"), mark!("they enforce one value per ballot")],
            is_variant: true,
            ..ROW
        },
        PrepareLowersPromise = Row {
            number: 23,
            name: "prepare-lowers-promise",
            label: mark!("Acceptors promise lower ballots too"),
            meaning: mark!("An acceptor stores the ballot of a late Prepare as its promise, even if that is lower, so it can vote in a ballot it promised to reject."),
            line: "A2",
            source: "PMS §2.2, phase 1(b); Phase1b(a): m.bal > maxBal[a]. Found in IRIO-Paxos (acceptor.py)",
            titles: [mark!("a promise only rises"), mark!("a late Prepare lowers it")],
            ballots: &[(Agreement, 2), (PromiseNeverFalls, 2), (PromiseAtLeastVote, 2), (ReportedVotesWereCast, 3), (AcceptIsSafe, 2)],
            is_cyclic: true,
            reports_higher_votes: true,
            ..ROW
        },
    }
}

impl Rule {
    /// Returns this rule's row. It is inlined, so that a binary contains only the columns that it uses.
    #[inline(always)]
    pub(super) const fn columns(self) -> Row {
        self.row()
    }
}
