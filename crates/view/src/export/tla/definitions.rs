//! The TLA+ actions of single-decree Paxos: a template, and the fragments that each mutation puts into it. A *mutation*
//! is a broken rule or a safe variant of one.

use crate::protocol::Mutations;
use crate::protocol::rule::Rule;

use super::module::fill;

/// The fragments that mutations can change. Each field is a definition of the module, or a part of one.
pub(super) struct Definitions {
    /// An extra condition for sending a `Prepare`.
    starts: &'static str,
    /// The definition of `IsFree`: whether an `Accept` may still be sent in a ballot.
    is_free: &'static str,
    /// An extra condition of `IsFree`: that the proposer has not abandoned the ballot.
    left: &'static str,
    /// The condition under which the proposer may adopt the vote `m`, among the `reports` of votes.
    binds: &'static str,
    /// The definition of `Allows`: which values a set of promises lets the proposer send.
    allows: &'static str,
    /// The definition of `Reported`: the vote that a promise reports.
    reported: &'static str,
    /// The condition under which an acceptor answers a `Prepare`.
    may_promise: &'static str,
    /// The acceptor's promise after it answers.
    raised: &'static str,
    /// The condition under which a promise counts for a ballot.
    counts: &'static str,
    /// An extra condition for sending an `Accept`.
    proposes: &'static str,
    may_vote: &'static str,
    after_vote: &'static str,
    /// Extra conditions for voting, besides `MayVote`.
    abstains: Vec<&'static str>,
    /// The update of the acceptor's vote.
    new_vote: &'static str,
    /// The actions in which a crash loses durable state.
    pub(super) crashes: Vec<&'static str>,
    pub(super) can_be_learned: &'static str,
}

impl Definitions {
    pub(super) fn of(mutations: Mutations) -> Self {
        let mut all = Self {
            starts: "",
            is_free: IS_FREE,
            left: "",
            binds: r"\A other \in reports : m.mbal >= other.mbal",
            allows: ALLOWS,
            reported: REPORTED,
            may_promise: "m.bal > maxBal[a]",
            raised: "m.bal",
            counts: "m.bal = b",
            proposes: "",
            may_vote: MAY_VOTE,
            after_vote: AFTER_VOTE,
            abstains: Vec::new(),
            new_vote: NEW_VOTE,
            crashes: Vec::new(),
            can_be_learned: CAN_BE_LEARNED,
        };
        for mutation in mutations.rules() {
            all.change(mutation, mutations);
        }
        all
    }

    /// Applies one mutation. `mutations` has all of them, since some override others.
    fn change(&mut self, mutation: Rule, mutations: Mutations) {
        match mutation {
            Rule::SharedBallots => self.is_free = SHARED_IS_FREE,
            Rule::ForgetfulProposer => self.is_free = FORGOTTEN_IS_FREE,
            Rule::AcceptIgnoresPromise => self.may_vote = VOTES_ANYWHERE,
            Rule::AcceptKeepsPromise => self.after_vote = PROMISE_STAYS,
            Rule::OwnValueAlways => self.allows = OWN_VALUE,
            Rule::LowestVote => self.binds = r"\A other \in reports : m.mbal <= other.mbal",
            Rule::AnyVote => self.binds = "TRUE",
            Rule::MostVotes => self.binds = MOST_VOTES,
            Rule::PromiseHidesVote => self.reported = HIDDEN,
            Rule::PromiseAsVoteBallot if !mutations.has_rule(Rule::PromiseHidesVote) => {
                self.reported = AS_PROMISED;
            }
            // Nothing to change. `PromiseAsVoteBallot` has no effect if promises hide their votes, and `CountsMessages`
            // is expressed by the quorum sizes.
            Rule::PromiseAsVoteBallot | Rule::CountsMessages => {}
            Rule::Amnesia => self.crashes.push("Forget(a, NoBallot, NoBallot, NoValue)"),
            // Losing the promise only lowers it to the ballot of the remaining vote, which implies a promise, as it
            // does for the simulator's acceptors.
            Rule::AmnesiaPromise => {
                self.crashes
                    .push("Forget(a, maxVBal[a], maxVBal[a], maxVal[a])");
            }
            Rule::AmnesiaVote => self.crashes.push("Forget(a, maxBal[a], NoBallot, NoValue)"),
            Rule::LearnerAddsBallots if !mutations.has_rule(Rule::OneVoteLearns) => {
                self.can_be_learned = ADDS_BALLOTS;
            }
            Rule::LearnerAddsBallots => {}
            Rule::OneVoteLearns => self.can_be_learned = ONE_VOTE,
            Rule::StalePromise => {
                (self.starts, self.counts) = (NONE_HIGHER, "m.bal <= b");
                (self.proposes, self.left) = (HAS_STARTED, NOT_LEFT);
            }
            Rule::FirstVoteOnly => self.abstains.push(FIRST_VOTE),
            Rule::OneVotePerBallot => self.abstains.push(ONE_PER_BALLOT),
            // Nothing to change: an acceptor that ignores its promise does not require a matching promise either.
            Rule::StrictAccept if mutations.has_rule(Rule::AcceptIgnoresPromise) => {}
            Rule::StrictAccept => self.may_vote = VOTES_WHERE_PROMISED,
            Rule::KeepsHighestVote => {
                (self.after_vote, self.new_vote) = (PROMISE_STAYS, HIGHEST_VOTE);
            }
            Rule::AnswersEqualPrepare if mutations.has_rule(Rule::AnswersAnyPrepare) => {
                self.may_promise = "TRUE";
            }
            Rule::AnswersEqualPrepare => self.may_promise = "m.bal >= maxBal[a]",
            Rule::AnswersAnyPrepare => {
                (self.may_promise, self.raised) =
                    ("m.bal # maxBal[a]", "IF m.bal > @ THEN m.bal ELSE @");
            }
            Rule::PrepareLowersPromise if mutations.has_rule(Rule::AnswersEqualPrepare) => {
                (self.may_promise, self.raised) = ("TRUE", "m.bal");
            }
            Rule::PrepareLowersPromise => {
                (self.may_promise, self.raised) = ("m.bal # maxBal[a]", "m.bal")
            }
        }
    }

    /// Returns the actions of proposers and acceptors, with the definitions that they use.
    pub(super) fn steps(&self) -> String {
        let abstains = self.abstains.concat();
        fill(
            STEPS,
            &[
                ("%is_free%", self.is_free),
                ("%left%", self.left),
                ("%binds%", self.binds),
                ("%allows%", self.allows),
                ("%reported%", self.reported),
                ("%starts%", self.starts),
                ("%may_promise%", self.may_promise),
                ("%raised%", self.raised),
                ("%proposes%", self.proposes),
                ("%counts%", self.counts),
                ("%may_vote%", self.may_vote),
                ("%after_vote%", self.after_vote),
                ("%abstains%", &abstains),
                ("%new_vote%", self.new_vote),
            ],
        )
    }
}

const STEPS: &str = r#"%is_free%
\* Whether the proposer may adopt the vote that this promise reports.
Binds(m, reports) == %binds%

%allows%
%reported%
\* A proposer sends a Prepare.
Phase1a(b) ==
%starts%    /\ Send([type |-> "1a", bal |-> b])
    /\ UNCHANGED <<maxBal, maxVBal, maxVal>>

\* An acceptor receives a Prepare for a higher ballot and promises.
Phase1b(a) == \E m \in Sent("1a") :
    /\ %may_promise%
    /\ maxBal' = [maxBal EXCEPT ![a] = %raised%]
    /\ Send([type |-> "1b", acc |-> a, bal |-> m.bal,
             mbal |-> Reported(a).bal, mval |-> Reported(a).val])
    /\ UNCHANGED <<maxVBal, maxVal>>

\* With a quorum of promises, a proposer sends an Accept for a value that they allow.
Phase2a(b, v) ==
    /\ IsFree(b)
%proposes%    /\ \E Q \in PromiseQuorums :
         LET promises == {m \in Sent("1b") : %counts% /\ m.acc \in Q}
         IN  /\ \A a \in Q : \E m \in promises : m.acc = a
             /\ Allows(promises, b, v)
    /\ Send([type |-> "2a", bal |-> b, val |-> v])
    /\ UNCHANGED <<maxBal, maxVBal, maxVal>>

%may_vote%
%after_vote%
\* An acceptor receives an Accept and votes.
Phase2b(a) == \E m \in Sent("2a") :
    /\ MayVote(a, m.bal)
%abstains%    /\ maxBal' = [maxBal EXCEPT ![a] = AfterVote(a, m.bal)]
%new_vote%    /\ Send([type |-> "2b", acc |-> a, bal |-> m.bal, val |-> m.val])
"#;

const IS_FREE: &str = r#"\* A ballot has one value.
IsFree(b) == %left%\A m \in Sent("2a") : m.bal # b
"#;

const SHARED_IS_FREE: &str = r"\* Several proposers share a ballot, so another value may have been sent in it.
IsFree(b) == %left%TRUE
";

const FORGOTTEN_IS_FREE: &str = r"\* The proposer may have forgotten that it already used the ballot.
IsFree(b) == %left%TRUE
";

const ALLOWS: &str = r"\* The proposer adopts a reported vote, or proposes its own value if there is none.
Allows(promises, b, v) ==
    LET reports == {m \in promises : m.mbal # NoBallot}
    IN  IF reports = {} THEN v \in Wishes(b)
        ELSE \E m \in reports : m.mval = v /\ Binds(m, reports)
";

const OWN_VALUE: &str = r"\* The proposer ignores reported votes and proposes its own value.
Allows(promises, b, v) == v \in Wishes(b)
";

const MOST_VOTES: &str = r"\A v \in Values :
    Cardinality({r \in reports : r.mval = v}) <= Cardinality({r \in reports : r.mval = m.mval})";

const REPORTED: &str = r"\* A promise reports the last vote.
Reported(a) == [bal |-> maxVBal[a], val |-> maxVal[a]]
";

const HIDDEN: &str = r"\* A promise hides the vote.
Reported(a) == [bal |-> NoBallot, val |-> NoValue]
";

const AS_PROMISED: &str = r"\* A promise reports the last vote, but labels it with the last promised ballot.
Reported(a) ==
    [bal |-> IF maxVBal[a] = NoBallot \/ maxBal[a] = NoBallot THEN maxVBal[a] ELSE maxBal[a],
     val |-> maxVal[a]]
";

const NOT_LEFT: &str = r#"(\A m \in Sent("1a") : m.bal <= b) /\ "#;

const NONE_HIGHER: &str = r#"    \* One proposer owns all ballots and abandons each when it starts a higher one.
    /\ \A m \in Sent("1a") : m.bal <= b
"#;

const HAS_STARTED: &str = r#"    /\ [type |-> "1a", bal |-> b] \in msgs
"#;

const MAY_VOTE: &str = r"\* The acceptor has not promised a higher ballot.
MayVote(a, b) == b >= maxBal[a]";

const VOTES_ANYWHERE: &str = r"\* The acceptor votes in any ballot.
MayVote(a, b) == TRUE";

const VOTES_WHERE_PROMISED: &str = r"\* The acceptor has promised exactly this ballot.
MayVote(a, b) == b = maxBal[a]";

const AFTER_VOTE: &str = r"\* A vote also counts as a promise.
AfterVote(a, b) == b
";

const PROMISE_STAYS: &str = r"\* A vote does not change the promise.
AfterVote(a, b) == maxBal[a]
";

const FIRST_VOTE: &str = r"    \* The acceptor has cast no other vote.
    /\ maxVBal[a] # NoBallot => maxVBal[a] = m.bal /\ maxVal[a] = m.val
";

const ONE_PER_BALLOT: &str = r"    \* The acceptor has not voted for another value in this ballot.
    /\ maxVBal[a] = m.bal => maxVal[a] = m.val
";

const NEW_VOTE: &str = r"    /\ maxVBal' = [maxVBal EXCEPT ![a] = m.bal]
    /\ maxVal' = [maxVal EXCEPT ![a] = m.val]
";

const HIGHEST_VOTE: &str = r"    \* The acceptor keeps its highest vote.
    /\ maxVBal' = [maxVBal EXCEPT ![a] = IF @ > m.bal THEN @ ELSE m.bal]
    /\ maxVal' = [maxVal EXCEPT ![a] = IF maxVBal[a] > m.bal THEN @ ELSE m.val]
";

const CAN_BE_LEARNED: &str = r"\* A learner counts the votes of one ballot.
CanBeLearned(v) == IsChosen(v)";

const ADDS_BALLOTS: &str = r"\* A learner adds up the votes of all ballots.
CanBeLearned(v) == \E Q \in VoteQuorums : \A a \in Q : \E b \in Ballots : Voted(a, b, v)";

const ONE_VOTE: &str = r"\* A learner treats a single vote as a choice.
CanBeLearned(v) == \E a \in Acceptors, b \in Ballots : Voted(a, b, v)";
