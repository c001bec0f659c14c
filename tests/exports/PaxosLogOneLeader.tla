------------------------ MODULE PaxosLogOneLeader ------------------------
\* A TLC model of Multi-Paxos for one cluster: a replicated log in which one promise covers all
\* slots. A message, once sent, can be received at any time, any number of times, or never.
\* Style view: a leader uses one quorum's promises for all slots, proposes commands in slot order, and fills gaps with no-ops.
EXTENDS Integers, FiniteSets, Sequences

Acceptors == {"A", "B", "C"}
Commands == {"set x 1", "add x 1"}
NoOp == "no-op"
Values == Commands \cup {NoOp}
Slots == 1..2
Ballots == 0..1
NoBallot == -1
NoVote == [bal |-> NoBallot, val |-> "(none)"]

\* The quorums for phase 1 (promises) and phase 2 (votes).
PromiseQuorums == {Q \in SUBSET Acceptors : Cardinality(Q) = 2}
VoteQuorums == {Q \in SUBSET Acceptors : Cardinality(Q) = 2}

VARIABLES
    maxBal,   \* each acceptor's promise, which covers all slots
    vote,     \* each acceptor's last vote in each slot
    view,     \* the quorum of promises that each ballot's leader uses, in style view
    msgs      \* every message ever sent
vars == <<maxBal, vote, view, msgs>>

Sent(kind) == {m \in msgs : m.type = kind}
Send(m) == msgs' = msgs \cup {m}

TypeOK ==
    /\ maxBal \in [Acceptors -> Ballots \cup {NoBallot}]
    /\ vote \in [Acceptors -> [Slots -> [bal : Ballots, val : Values] \cup {NoVote}]]
    /\ view \in [Ballots -> SUBSET Acceptors]
    /\ \A m \in msgs : m.type \in {"1a", "1b", "2a", "2b"} /\ m.bal \in Ballots

Init ==
    /\ maxBal = [a \in Acceptors |-> NoBallot]
    /\ vote = [a \in Acceptors |-> [s \in Slots |-> NoVote]]
    /\ view = [b \in Ballots |-> {}]
    /\ msgs = {}

\* A promise reports the last vote in each slot.
Reported(a) == vote[a]

\* A leader sends one Prepare for all slots.
Phase1a(b) ==
    /\ Send([type |-> "1a", bal |-> b])
    /\ UNCHANGED <<maxBal, vote, view>>

\* An acceptor receives a Prepare for a higher ballot and promises.
Phase1b(a) == \E m \in Sent("1a") :
    /\ m.bal > maxBal[a]
    /\ maxBal' = [maxBal EXCEPT ![a] = m.bal]
    /\ Send([type |-> "1b", acc |-> a, bal |-> m.bal, votes |-> Reported(a)])
    /\ UNCHANGED <<vote, view>>

\* The reported votes for a slot whose value the leader must adopt.
Binding(promises, s) ==
    LET votes == {m.votes[s] : m \in promises} \ {NoVote}
    IN  {its \in votes : \A other \in votes : its.bal >= other.bal}

\* Whether an Accept was sent for a slot.
IsSent(b, s) == \E m \in Sent("2a") : m.bal = b /\ m.slot = s

\* Whether a leader has handled a slot. A simulated leader also skips slots that it knows are chosen.
IsDone(b, s) == IsSent(b, s)

\* A gap is a slot with no reported vote below a slot that has one.
IsGap(promises, s) ==
    Binding(promises, s) = {} /\ \E t \in Slots : t > s /\ Binding(promises, t) # {}

\* What a leader proposes in a slot with no reported vote. After the gaps, commands fill slots in order.
Fresh(promises, b, s, v) ==
    IF IsGap(promises, s) THEN v = NoOp
    ELSE /\ v \in Commands
         /\ \A t \in 1..(s - 1) : IsDone(b, t)
         /\ \A m \in Sent("2a") : m.bal = b => m.val # v

\* The leader must adopt the value reported for a slot.
Allows(promises, b, s, v) ==
    IF Binding(promises, s) = {} THEN Fresh(promises, b, s, v)
    ELSE \E its \in Binding(promises, s) : its.val = v

\* A quorum has promised the ballot, and its promises allow this value in this slot.
MaySend(b, s, v) == \E Q \in PromiseQuorums :
    LET promises == {m \in Sent("1b") : m.bal = b /\ m.acc \in Q}
    IN  /\ \A a \in Q : \E m \in promises : m.acc = a
        /\ Allows(promises, b, s, v)
        \* The leader uses the same quorum for all slots.
        /\ view[b] \in {{}, Q}
        /\ view' = [view EXCEPT ![b] = Q]

\* A leader sends an Accept for a slot.
Phase2a(b, s, v) ==
    /\ ~ IsSent(b, s)
    /\ MaySend(b, s, v)
    /\ Send([type |-> "2a", bal |-> b, slot |-> s, val |-> v])
    /\ UNCHANGED <<maxBal, vote>>

\* The acceptor has not promised a higher ballot.
MayVote(a, b, s) == b >= maxBal[a]

\* An acceptor receives an Accept and votes. A vote also counts as a promise.
Phase2b(a) == \E m \in Sent("2a") :
    /\ MayVote(a, m.bal, m.slot)
    /\ maxBal' = [maxBal EXCEPT ![a] = IF @ > m.bal THEN @ ELSE m.bal]
    /\ vote' = [vote EXCEPT ![a][m.slot] = [bal |-> m.bal, val |-> m.val]]
    /\ Send([type |-> "2b", acc |-> a, bal |-> m.bal, slot |-> m.slot, val |-> m.val])
    /\ UNCHANGED view

Voted(a, b, s, v) == [type |-> "2b", acc |-> a, bal |-> b, slot |-> s, val |-> v] \in msgs
IsChosenIn(b, s, v) == \E Q \in VoteQuorums : \A a \in Q : Voted(a, b, s, v)
Chosen(s) == {v \in Values : \E b \in Ballots : IsChosenIn(b, s, v)}

Next ==
    \/ \E b \in Ballots : Phase1a(b)
    \/ \E b \in Ballots, s \in Slots, v \in Values : Phase2a(b, s, v)
    \/ \E a \in Acceptors : Phase1b(a) \/ Phase2b(a)

Spec == Init /\ [][Next]_vars

\* In each slot at most one value is ever chosen.
Agreement == \A s \in Slots : Cardinality(Chosen(s)) <= 1

\* No command is chosen in two slots.
CommandsOnce == \A s, t \in Slots : s # t => Chosen(s) \cap Chosen(t) \cap Commands = {}

================================================================
