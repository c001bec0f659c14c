//! The TLA+ actions and properties of Multi-Paxos: templates, and the fragments that each mutation puts into them.
//!
//! A *mutation* is a broken rule or a safe variant of one. A leader's *view* is the one quorum of promises that it uses
//! for all slots.

use crate::checker::LogModel;
use crate::protocol::multi::{Mutation, Style};

use super::super::module::fill;

/// Returns the actions of leaders and acceptors.
pub(super) fn steps(model: &LogModel) -> String {
    let has = |mutation| model.mutations.has(mutation);
    let forgets = !model.mutations.amnesia().is_none();
    let highest =
        match has(Mutation::OneVoteBallotForAll) || has(Mutation::TakesOneWholeLog) || forgets {
            true => HIGHEST,
            false => "",
        };
    let binds = if has(Mutation::LowestVote) {
        r"\A other \in votes : its.bal <= other.bal"
    } else if has(Mutation::AnyVote) {
        "TRUE"
    } else {
        r"\A other \in votes : its.bal >= other.bal"
    };
    // This prefix of the condition `binds` limits the slots in which a reported vote must be adopted.
    let slots = if has(Mutation::OwnValueAlways) {
        r"FALSE /\ "
    } else if has(Mutation::LeaderReadsOneSlot) {
        r"s = 1 /\ "
    } else {
        ""
    };
    let allows = match has(Mutation::TakesOneWholeLog) {
        true => WHOLE_LOG.to_owned(),
        false => fill(ALLOWS, &[("%fresh%", &fresh(model))]),
    };
    let (may_promise, raised) = promise_rule(model);
    let after_vote = if has(Mutation::KeepsHighestVote) {
        KEEPS_HIGHEST
    } else {
        AFTER_VOTE
    };
    let own = if model.contested_slot().is_some() {
        r" /\ IsOwn(b, s, v)"
    } else {
        ""
    };
    let view = match model.has_views() {
        true => ONE_VIEW,
        false => "        /\\ UNCHANGED view\n",
    };
    let leads = match has(Mutation::NoPhase1) {
        true => WITHOUT_PHASE_1,
        false => "    /\\ MaySend(b, s, v)\n",
    };
    // With replicas, `execution` defines `vars`, `Init` and `Next` itself. The definitions here are then named
    // `InitLog` and `NextLog`, and `vars` is omitted.
    let (log, vars) = match model.executes() {
        true => ("Log", ""),
        false => ("", "vars == <<maxBal, vote, view, msgs>>\n"),
    };
    fill(
        &[STEPS, if forgets { FORGET } else { "" }, NEXT].concat(),
        &[
            ("%log%", log),
            ("%vars%", vars),
            ("%highest%", highest),
            ("%reported%", &reported(model)),
            ("%slots%", slots),
            ("%binds%", binds),
            ("%allows%", &allows),
            ("%view%", view),
            ("%leads%", leads),
            ("%may_vote%", &may_vote(model)),
            ("%may_promise%", may_promise),
            ("%raised%", raised),
            ("%after_vote%", after_vote),
            ("%own%", own),
        ],
    )
}

/// Returns the definition of `Reported`: the votes that a promise reports.
fn reported(model: &LogModel) -> String {
    let has = |mutation| model.mutations.has(mutation);
    if has(Mutation::PromiseReportsLastSlot) {
        LAST_SLOT.to_owned()
    } else if has(Mutation::OneVoteBallotForAll) {
        fill(AS_BALLOT, &[("%ballot%", "Highest(vote[a])")])
    } else if has(Mutation::PromiseAsVoteBallot) {
        fill(
            AS_BALLOT,
            &[("%ballot%", "IF maxBal[a] = NoBallot THEN @ ELSE maxBal[a]")],
        )
    } else {
        REPORTED.to_owned()
    }
}

/// Returns the condition under which an acceptor answers a `Prepare`, and its promise afterward.
fn promise_rule(model: &LogModel) -> (&'static str, &'static str) {
    let has = |mutation| model.mutations.has(mutation);
    match (
        has(Mutation::AnswersEqualPrepare),
        has(Mutation::AnswersAnyPrepare),
    ) {
        (false, false) => ("m.bal > maxBal[a]", "m.bal"),
        (true, false) => ("m.bal >= maxBal[a]", "m.bal"),
        (false, true) => ("m.bal # maxBal[a]", "IF @ > m.bal THEN @ ELSE m.bal"),
        (true, true) => ("TRUE", "IF @ > m.bal THEN @ ELSE m.bal"),
    }
}

/// Returns the definition of `MayVote`.
fn may_vote(model: &LogModel) -> String {
    let has = |mutation| model.mutations.has(mutation);
    let order = if has(Mutation::StrictAccept) {
        "="
    } else {
        ">="
    };
    if has(Mutation::AcceptIgnoresPromise) {
        VOTES_ANYWHERE.to_owned()
    } else if has(Mutation::PromiseForFirstSlotOnly) {
        fill(VOTES_BEHIND_FIRST, &[("%order%", order)])
    } else if has(Mutation::StrictAccept) {
        VOTES_WHERE_PROMISED.to_owned()
    } else {
        MAY_VOTE.to_owned()
    }
}

/// Returns the actions in which an acceptor `a` loses durable state.
pub(super) fn crashes(model: &LogModel) -> Vec<String> {
    let all = [
        (Mutation::Amnesia, "NoBallot, NoVotes"),
        // Losing the promise only lowers it to the highest remaining vote, because a vote implies a promise.
        (Mutation::AmnesiaPromise, "Highest(vote[a]), vote[a]"),
        (Mutation::AmnesiaVote, "maxBal[a], NoVotes"),
    ];
    let rest = if model.executes() {
        r" /\ UNCHANGED <<log, answered>>"
    } else {
        ""
    };
    let broken = all
        .into_iter()
        .filter(|(rule, _)| model.mutations.has(*rule));
    broken
        .map(|(_, after)| format!("Forget(a, {after}){rest}"))
        .collect()
}

/// Returns the definition of `Fresh`: the values that a leader may propose in a slot without a reported vote.
fn fresh(model: &LogModel) -> String {
    let has = |mutation| model.mutations.has(mutation);
    if model.style == Style::Free {
        return ANYTHING.into();
    }
    let gap = if has(Mutation::GapGetsCommand) {
        r"v \in Commands"
    } else if has(Mutation::GapLeftOpen) {
        "FALSE"
    } else {
        "v = NoOp"
    };
    let skips = match has(Mutation::GapLeftOpen) {
        true => r" \/ IsGap(promises, t)",
        false => "",
    };
    let once = match has(Mutation::NoSessions) {
        true => "",
        false => "\n         /\\ \\A m \\in Sent(\"2a\") : m.bal = b => m.val # v",
    };
    fill(
        FRESH,
        &[("%gap%", gap), ("%skips%", skips), ("%once%", once)],
    )
}

/// Returns the actions of replicas and clients. If the order of commands is checked (the model is *sequential*), one
/// client sends `first` and then `second`.
pub(super) fn execution(model: &LogModel, [first, second]: [&str; 2]) -> String {
    let has = |mutation| model.mutations.has(mutation);
    let issued = match model.is_sequential() {
        true => ISSUED,
        false => "",
    };
    let next = match has(Mutation::ExecutesOutOfOrder) {
        true => r"\A i \in 1..Len(log[r]) : log[r][i][1] # s",
        false => "s = Len(log[r]) + 1",
    };
    let may_answer = if has(Mutation::AckAtFirstVote) {
        r"\E a \in Acceptors : Voted(a, b, s, v)"
    } else if has(Mutation::AckWhenChosen) {
        "IsChosenIn(b, s, v)"
    } else {
        r"IsChosenIn(b, s, v) /\ \E i \in 1..Len(log[b]) : log[b][i] = <<s, v>>"
    };
    let mut text = String::new();
    if model.is_sequential() {
        text += &format!(
            "\\* One client's two commands.\nFirst == \"{first}\"\nSecond == \"{second}\"\n\n"
        );
    }
    text += &fill(
        EXECUTION,
        &[
            ("%replicas%", &(model.ballots.max(2) - 1).to_string()),
            ("%issued%", issued),
            ("%next%", next),
            ("%may_answer%", may_answer),
        ],
    );
    text
}

/// Returns the properties of replicas and clients.
pub(super) fn execution_properties(model: &LogModel) -> String {
    let skips = match model.mutations.has(Mutation::NoSessions) {
        true => "",
        false => r" /\ \A j \in 1..(i - 1) : log[r][j][2] # log[r][i][2]",
    };
    let mut text = fill(EXECUTED, &[("%skips%", skips)]);
    if model.is_sequential() {
        text += REAL_TIME_ORDER;
    }
    text
}

const STEPS: &str = r#"VARIABLES
    maxBal,   \* each acceptor's promise, which covers all slots
    vote,     \* each acceptor's last vote in each slot
    view,     \* the quorum of promises that each ballot's leader uses, in style view
    msgs      \* every message ever sent
%vars%
Sent(kind) == {m \in msgs : m.type = kind}
Send(m) == msgs' = msgs \cup {m}

TypeOK ==
    /\ maxBal \in [Acceptors -> Ballots \cup {NoBallot}]
    /\ vote \in [Acceptors -> [Slots -> [bal : Ballots, val : Values] \cup {NoVote}]]
    /\ view \in [Ballots -> SUBSET Acceptors]
    /\ \A m \in msgs : m.type \in {"1a", "1b", "2a", "2b"} /\ m.bal \in Ballots

Init%log% ==
    /\ maxBal = [a \in Acceptors |-> NoBallot]
    /\ vote = [a \in Acceptors |-> [s \in Slots |-> NoVote]]
    /\ view = [b \in Ballots |-> {}]
    /\ msgs = {}

%highest%%reported%
\* A leader sends one Prepare for all slots.
Phase1a(b) ==
    /\ Send([type |-> "1a", bal |-> b])
    /\ UNCHANGED <<maxBal, vote, view>>

\* An acceptor receives a Prepare for a higher ballot and promises.
Phase1b(a) == \E m \in Sent("1a") :
    /\ %may_promise%
    /\ maxBal' = [maxBal EXCEPT ![a] = %raised%]
    /\ Send([type |-> "1b", acc |-> a, bal |-> m.bal, votes |-> Reported(a)])
    /\ UNCHANGED <<vote, view>>

\* The reported votes for a slot whose value the leader must adopt.
Binding(promises, s) ==
    LET votes == {m.votes[s] : m \in promises} \ {NoVote}
    IN  {its \in votes : %slots%%binds%}

\* Whether an Accept was sent for a slot.
IsSent(b, s) == \E m \in Sent("2a") : m.bal = b /\ m.slot = s

%allows%
\* A quorum has promised the ballot, and its promises allow this value in this slot.
MaySend(b, s, v) == \E Q \in PromiseQuorums :
    LET promises == {m \in Sent("1b") : m.bal = b /\ m.acc \in Q}
    IN  /\ \A a \in Q : \E m \in promises : m.acc = a
        /\ Allows(promises, b, s, v)
%view%
\* A leader sends an Accept for a slot.
Phase2a(b, s, v) ==
    /\ ~ IsSent(b, s)
%leads%    /\ Send([type |-> "2a", bal |-> b, slot |-> s, val |-> v])
    /\ UNCHANGED <<maxBal, vote>>

%may_vote%
\* An acceptor receives an Accept and votes. A vote also counts as a promise.
Phase2b(a) == \E m \in Sent("2a") :
    /\ MayVote(a, m.bal, m.slot)
%after_vote%    /\ Send([type |-> "2b", acc |-> a, bal |-> m.bal, slot |-> m.slot, val |-> m.val])
    /\ UNCHANGED view

Voted(a, b, s, v) == [type |-> "2b", acc |-> a, bal |-> b, slot |-> s, val |-> v] \in msgs
IsChosenIn(b, s, v) == \E Q \in VoteQuorums : \A a \in Q : Voted(a, b, s, v)
Chosen(s) == {v \in Values : \E b \in Ballots : IsChosenIn(b, s, v)}

"#;

const HIGHEST: &str = r"\* The highest ballot among an acceptor's votes in all slots.
Highest(votes) == CHOOSE b \in Ballots \cup {NoBallot} :
    (\E s \in Slots : votes[s].bal = b) /\ \A s \in Slots : votes[s].bal <= b

";

const REPORTED: &str = r"\* A promise reports the last vote in each slot.
Reported(a) == vote[a]
";

const LAST_SLOT: &str = r"\* A promise reports only the vote in the highest slot.
Reported(a) ==
    [s \in Slots |-> IF \A t \in Slots : t > s => vote[a][t] = NoVote THEN vote[a][s] ELSE NoVote]
";

const AS_BALLOT: &str = r"\* A promise reports the last vote in each slot, but labels them all with the same ballot.
Reported(a) ==
    [s \in Slots |-> IF vote[a][s] = NoVote THEN NoVote ELSE [vote[a][s] EXCEPT !.bal = %ballot%]]
";

const ALLOWS: &str = r"%fresh%
\* The leader must adopt the value reported for a slot.
Allows(promises, b, s, v) ==
    IF Binding(promises, s) = {} THEN Fresh(promises, b, s, v)%own%
    ELSE \E its \in Binding(promises, s) : its.val = v
";

const WHOLE_LOG: &str = r"\* The leader copies the log of the promise with the highest vote, and fills its gaps with any value.
Allows(promises, b, s, v) == \E m \in promises :
    /\ \A other \in promises : Highest(m.votes) >= Highest(other.votes)
    /\ (m.votes[s] = NoVote%own%) \/ m.votes[s].val = v
";

const ANYTHING: &str = r"\* In a slot with no reported vote, a leader may propose any value.
Fresh(promises, b, s, v) == TRUE
";

const FRESH: &str = r#"\* Whether a leader has handled a slot. A simulated leader also skips slots that it knows are chosen.
IsDone(b, s) == IsSent(b, s)

\* A gap is a slot with no reported vote below a slot that has one.
IsGap(promises, s) ==
    Binding(promises, s) = {} /\ \E t \in Slots : t > s /\ Binding(promises, t) # {}

\* What a leader proposes in a slot with no reported vote. After the gaps, commands fill slots in order.
Fresh(promises, b, s, v) ==
    IF IsGap(promises, s) THEN %gap%
    ELSE /\ v \in Commands
         /\ \A t \in 1..(s - 1) : IsDone(b, t)%skips%%once%
"#;

const ONE_VIEW: &str = r"        \* The leader uses the same quorum for all slots.
        /\ view[b] \in {{}, Q}
        /\ view' = [view EXCEPT ![b] = Q]
";

const WITHOUT_PHASE_1: &str = r#"    \* Only the first leader runs phase 1.
    /\ IF b = 0 THEN MaySend(b, s, v) ELSE [type |-> "1a", bal |-> b] \in msgs%own% /\ UNCHANGED view
"#;

const MAY_VOTE: &str = r"\* The acceptor has not promised a higher ballot.
MayVote(a, b, s) == b >= maxBal[a]
";

const VOTES_WHERE_PROMISED: &str = r"\* The acceptor has promised exactly this ballot.
MayVote(a, b, s) == b = maxBal[a]
";

const AFTER_VOTE: &str = r"    /\ maxBal' = [maxBal EXCEPT ![a] = IF @ > m.bal THEN @ ELSE m.bal]
    /\ vote' = [vote EXCEPT ![a][m.slot] = [bal |-> m.bal, val |-> m.val]]
";

const KEEPS_HIGHEST: &str = r"    \* The acceptor keeps its promise, and its highest vote in the slot.
    /\ UNCHANGED maxBal
    /\ vote' = [vote EXCEPT ![a][m.slot] = IF @.bal > m.bal THEN @ ELSE [bal |-> m.bal, val |-> m.val]]
";

const FORGET: &str = r"\* An acceptor crashes and restarts with this state.
NoVotes == [s \in Slots |-> NoVote]
Forget(a, promise, votes) ==
    /\ maxBal' = [maxBal EXCEPT ![a] = promise]
    /\ vote' = [vote EXCEPT ![a] = votes]
    /\ UNCHANGED <<view, msgs>>

";

const VOTES_ANYWHERE: &str = r"\* The acceptor votes in any ballot.
MayVote(a, b, s) == TRUE
";

const VOTES_BEHIND_FIRST: &str = r"\* The promise protects only slot 1. In later slots, only a higher vote blocks a ballot.
MayVote(a, b, s) == b %order% maxBal[a] \/ (s > 1 /\ b >= vote[a][s].bal)
";

/// The next-state relation of leaders and acceptors. In a model with replicas it is named `NextLog`, and is a part of
/// `Next`.
const NEXT: &str = r"Next%log% ==
    \/ \E b \in Ballots : Phase1a(b)
    \/ \E b \in Ballots, s \in Slots, v \in Values : Phase2a(b, s, v)
    \/ \E a \in Acceptors : Phase1b(a) \/ Phase2b(a)
";

const EXECUTION: &str = r"\* Replicas execute the log and answer clients. Each ballot's leader is a replica.
Replicas == 0..%replicas%
VARIABLES
    log,       \* the slots and values that each replica has executed, in order
    answered   \* the commands that were acknowledged to clients
vars == <<maxBal, vote, view, msgs, log, answered>>

Init == InitLog /\ log = [r \in Replicas |-> <<>>] /\ answered = {}

\* A replica executes the value chosen in a slot.
Execute(r, s, v) ==
    /\ v \in Chosen(s)
    /\ %next%
    /\ log' = [log EXCEPT ![r] = Append(@, <<s, v>>)]
    /\ UNCHANGED <<maxBal, vote, view, msgs, answered>>

\* A ballot's leader acknowledges a command to its client.
Answer(b, s, v) ==
    /\ v \in Commands \ answered
    /\ %may_answer%
    /\ answered' = answered \cup {v}
    /\ UNCHANGED <<maxBal, vote, view, msgs, log>>

Next ==
    \/ /\ NextLog
       /\ UNCHANGED <<log, answered>>%issued%
    \/ \E r \in Replicas, s \in Slots, v \in Values : Execute(r, s, v)
    \/ \E b \in Ballots, s \in Slots, v \in Values : Answer(b, s, v)
";

const EXECUTED: &str = r"\* For any two replicas, one's executed log is a prefix of the other's.
PrefixConsistency == \A q, r \in Replicas : \A i \in 1..Len(log[q]) :
    i <= Len(log[r]) => log[q][i] = log[r][i]

\* Whether a replica applies this log entry to its state.
CarriesOut(r, i) == log[r][i][2] \in Commands%skips%

\* No replica applies a command twice.
ExactlyOnce == \A r \in Replicas : \A i, j \in 1..Len(log[r]) :
    i # j /\ CarriesOut(r, i) /\ CarriesOut(r, j) => log[r][i][2] # log[r][j][2]

\* Every acknowledged command is chosen.
AckedIsChosen == \A v \in answered : \E s \in Slots : v \in Chosen(s)
";

const ISSUED: &str = r#"
       \* The client issues the second command only after the first is acknowledged.
       /\ First \in answered \/ \A m \in msgs' : m.type = "2a" => m.val # Second"#;

const REAL_TIME_ORDER: &str = r#"
\* A command issued after another was acknowledged comes later in the log.
RealTimeOrder == \A s \in Slots : Second \in Chosen(s) => \E t \in 1..(s - 1) : First \in Chosen(t)
"#;

/// The safety properties of the replicated log.
pub(super) const PROPERTIES: &str = r"\* In each slot at most one value is ever chosen.
Agreement == \A s \in Slots : Cardinality(Chosen(s)) <= 1

\* No command is chosen in two slots.
CommandsOnce == \A s, t \in Slots : s # t => Chosen(s) \cap Chosen(t) \cap Commands = {}
";

/// The liveness property, which must hold in every terminal state.
pub(super) const DECIDES: &str = r"
\* Eventually slot 1 is chosen and every gap is filled.
Decides == Rests =>
    /\ Chosen(1) # {}
    /\ \A s \in Slots : Chosen(s) # {} => \A t \in 1..s : Chosen(t) # {}";
