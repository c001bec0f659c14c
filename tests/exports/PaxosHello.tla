------------------------ MODULE PaxosHello ------------------------
\* A TLC model of single-decree Paxos for one cluster. A message, once sent, can be
\* received at any time, any number of times, or never.
EXTENDS Integers, FiniteSets

Acceptors == {"A", "B", "C"}
Values == {"Hello", "World"}
Ballots == 0..1
NoValue == "(none)"
NoBallot == -1

\* The quorums for phase 1 (promises) and phase 2 (votes).
PromiseQuorums == {Q \in SUBSET Acceptors : Cardinality(Q) = 2}
VoteQuorums == {Q \in SUBSET Acceptors : Cardinality(Q) = 2}

\* The values that a ballot's proposer may propose if no promise reports a vote.
Wishes(b) == CASE b = 0 -> {"Hello"} [] b = 1 -> {"World"}

VARIABLES
    maxBal,   \* each acceptor's promise
    maxVBal,  \* the ballot of its last vote
    maxVal,   \* the value of its last vote
    msgs      \* every message ever sent
vars == <<maxBal, maxVBal, maxVal, msgs>>

Sent(kind) == {m \in msgs : m.type = kind}
Send(m) == msgs' = msgs \cup {m}

Messages ==
         [type : {"1a"}, bal : Ballots]
    \cup [type : {"1b"}, acc : Acceptors, bal : Ballots,
          mbal : Ballots \cup {NoBallot}, mval : Values \cup {NoValue}]
    \cup [type : {"2a"}, bal : Ballots, val : Values]
    \cup [type : {"2b"}, acc : Acceptors, bal : Ballots, val : Values]

TypeOK ==
    /\ maxBal \in [Acceptors -> Ballots \cup {NoBallot}]
    /\ maxVBal \in [Acceptors -> Ballots \cup {NoBallot}]
    /\ maxVal \in [Acceptors -> Values \cup {NoValue}]
    /\ msgs \subseteq Messages

Init ==
    /\ maxBal = [a \in Acceptors |-> NoBallot]
    /\ maxVBal = [a \in Acceptors |-> NoBallot]
    /\ maxVal = [a \in Acceptors |-> NoValue]
    /\ msgs = {}

\* A ballot has one value.
IsFree(b) == \A m \in Sent("2a") : m.bal # b

\* Whether the proposer may adopt the vote that this promise reports.
Binds(m, reports) == \A other \in reports : m.mbal >= other.mbal

\* The proposer adopts a reported vote, or proposes its own value if there is none.
Allows(promises, b, v) ==
    LET reports == {m \in promises : m.mbal # NoBallot}
    IN  IF reports = {} THEN v \in Wishes(b)
        ELSE \E m \in reports : m.mval = v /\ Binds(m, reports)

\* A promise reports the last vote.
Reported(a) == [bal |-> maxVBal[a], val |-> maxVal[a]]

\* A proposer sends a Prepare.
Phase1a(b) ==
    /\ Send([type |-> "1a", bal |-> b])
    /\ UNCHANGED <<maxBal, maxVBal, maxVal>>

\* An acceptor receives a Prepare for a higher ballot and promises.
Phase1b(a) == \E m \in Sent("1a") :
    /\ m.bal > maxBal[a]
    /\ maxBal' = [maxBal EXCEPT ![a] = m.bal]
    /\ Send([type |-> "1b", acc |-> a, bal |-> m.bal,
             mbal |-> Reported(a).bal, mval |-> Reported(a).val])
    /\ UNCHANGED <<maxVBal, maxVal>>

\* With a quorum of promises, a proposer sends an Accept for a value that they allow.
Phase2a(b, v) ==
    /\ IsFree(b)
    /\ \E Q \in PromiseQuorums :
         LET promises == {m \in Sent("1b") : m.bal = b /\ m.acc \in Q}
         IN  /\ \A a \in Q : \E m \in promises : m.acc = a
             /\ Allows(promises, b, v)
    /\ Send([type |-> "2a", bal |-> b, val |-> v])
    /\ UNCHANGED <<maxBal, maxVBal, maxVal>>

\* The acceptor has not promised a higher ballot.
MayVote(a, b) == b >= maxBal[a]
\* A vote also counts as a promise.
AfterVote(a, b) == b

\* An acceptor receives an Accept and votes.
Phase2b(a) == \E m \in Sent("2a") :
    /\ MayVote(a, m.bal)
    /\ maxBal' = [maxBal EXCEPT ![a] = AfterVote(a, m.bal)]
    /\ maxVBal' = [maxVBal EXCEPT ![a] = m.bal]
    /\ maxVal' = [maxVal EXCEPT ![a] = m.val]
    /\ Send([type |-> "2b", acc |-> a, bal |-> m.bal, val |-> m.val])

Next ==
    \/ \E b \in Ballots : Phase1a(b)
    \/ \E b \in Ballots, v \in Values : Phase2a(b, v)
    \/ \E a \in Acceptors : Phase1b(a) \/ Phase2b(a)

Spec == Init /\ [][Next]_vars

Voted(a, b, v) == [type |-> "2b", acc |-> a, bal |-> b, val |-> v] \in msgs
IsChosenIn(b, v) == \E Q \in VoteQuorums : \A a \in Q : Voted(a, b, v)
IsChosen(v) == \E b \in Ballots : IsChosenIn(b, v)

\* At most one value is ever chosen.
Agreement == \A v, w \in Values : IsChosen(v) /\ IsChosen(w) => v = w

\* Every Accept carries a proposed value, and every vote answers an Accept.
Validity ==
    /\ \A m \in Sent("2a") : \E b \in Ballots : m.val \in Wishes(b)
    /\ \A m \in Sent("2b") : [type |-> "2a", bal |-> m.bal, val |-> m.val] \in msgs

\* All votes of one ballot are for the same value.
OneValuePerBallot ==
    \A m, n \in Sent("2b") : m.bal = n.bal => m.val = n.val

\* No vote is in a ballot above the promise.
PromiseAtLeastVote == \A a \in Acceptors : maxBal[a] >= maxVBal[a]

\* An acceptor's promise never decreases.
PromiseNeverFalls == [][\A a \in Acceptors : maxBal'[a] >= maxBal[a]]_vars

\* A ballot can choose a value if its Accept was sent or can still be sent, and a quorum has
\* voted for it or still can.
CanSend(b, v) ==
    \/ [type |-> "2a", bal |-> b, val |-> v] \in msgs
    \/ IsFree(b) /\ \E c \in Ballots : v \in Wishes(c)
CanVote(a, b, v) == Voted(a, b, v) \/ maxBal[a] <= b
CanChoose(b, v) == \E Q \in VoteQuorums : \A a \in Q : CanVote(a, b, v)
IsSafeAt(b, v) ==
    /\ \A c \in 0..(b - 1), w \in Values \ {v} : ~ (CanSend(c, w) /\ CanChoose(c, w))
    /\ \A m \in Sent("2a") : m.bal > b /\ m.val # v => ~ CanChoose(b, v)

\* When an Accept is sent, no lower ballot has chosen another value or still can.
AcceptIsSafe == [][\A m \in msgs' \ msgs : m.type = "2a" => IsSafeAt(m.bal, m.val)]_vars

\* A promise reports a vote that was cast, and hides no later one.
ReportsTruly(m) ==
    /\ m.mbal # NoBallot => Voted(m.acc, m.mbal, m.mval)
    /\ \A n \in Sent("2b") : n.acc = m.acc /\ n.bal < m.bal => n.bal <= m.mbal
ReportedVotesWereCast == [][\A m \in msgs' \ msgs : m.type = "1b" => ReportsTruly(m)]_vars

\* A learner counts the votes of one ballot.
CanBeLearned(v) == IsChosen(v)
LearnedImpliesChosen == \A v \in Values : CanBeLearned(v) => IsChosen(v)
================================================================
