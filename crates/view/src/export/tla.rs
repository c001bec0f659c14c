//! Exports a cluster as a TLA+ module, with a configuration for the model checker TLC. This file writes single-decree
//! Paxos, and the submodule `log` writes Multi-Paxos.
//!
//! The TLA+ module has the same states as the model of `paxos check`: every message that was sent can be received at
//! any time, any number of times, or never. Acceptors and values are strings, so TLC's error traces show the cluster's
//! own names. A *mutation* is a broken rule or a safe variant of a rule.

use std::fmt::Write as _;

use crate::checker::{Model, ModelError, ModelNames, Property, Sets, Vacuity, Vacuous};
use crate::protocol::Mutations;
use crate::protocol::{Invariant, Mutation};
use crate::question::Question;

mod definitions;
pub(super) mod extension;
mod log;
mod module;
mod wanted;

use super::itf::NO_VALUE;
use super::names::put;
use crate::scenario::Played;
use definitions::Definitions;
pub use log::write as write_log;
pub use module::Module;
use module::{head_of_cfg, set, strings};

pub fn write(played: &Played, question: &Question, rules: Mutations) -> Result<Module, ModelError> {
    let (model, names) = question.model_with(rules, Some(played.scenario()))?;
    // Warn if a passing check would prove nothing (it is *vacuous*). A single acceptor is a property of the cluster,
    // not a bound of the model, so it gets no warning.
    let vacuous = model
        .vacuity()
        .filter(|why| *why != Vacuity::Model(Vacuous::OneAcceptor))
        .map(|why| why.to_string());
    if let Some(Property::One(invariant)) = question.property
        && definition(invariant).is_none()
    {
        let why = format!("{} applies only to multi-paxos", invariant.name());
        return Err(ModelError::Quorums {
            field: "property",
            why,
        });
    }
    let name = Module::name_of(&played.scenario().id);
    let cfg = cfg(&name, &model);
    Ok(Module::of(name, &module(&model, &names), cfg, vacuous))
}

/// Returns an invariant's name in the module, and whether it constrains steps instead of states, in which case TLC
/// checks it as a `PROPERTY`.
fn definition(invariant: Invariant) -> Option<(&'static str, bool)> {
    Some(match invariant {
        Invariant::Agreement => ("Agreement", false),
        Invariant::Validity => ("Validity", false),
        Invariant::OneValuePerBallot => ("OneValuePerBallot", false),
        Invariant::PromiseNeverFalls => ("PromiseNeverFalls", true),
        Invariant::PromiseAtLeastVote => ("PromiseAtLeastVote", false),
        Invariant::ReportedVotesWereCast => ("ReportedVotesWereCast", true),
        Invariant::AcceptIsSafe => ("AcceptIsSafe", true),
        Invariant::LearnedImpliesChosen => ("LearnedImpliesChosen", false),
        // These belong to Multi-Paxos, which has its own module.
        Invariant::PrefixConsistency
        | Invariant::ExactlyOnce
        | Invariant::AckedIsChosen
        | Invariant::FreshReads
        | Invariant::RealTimeOrder => return None,
    })
}

fn cfg(name: &str, model: &Model) -> String {
    // Deadlock checking stays on, since old versions of TLC cannot turn it off in a configuration file. It finds no
    // deadlock, because a `Prepare` can always be sent again.
    let mut text = head_of_cfg(name);
    for invariant in Invariant::ALL {
        let Some((name, constrains_steps)) = definition(invariant) else {
            continue;
        };
        let off = match model.property {
            Property::All => "",
            Property::One(one) if one == invariant => "",
            // The other invariants are commented out, so that the user can turn them on.
            Property::One(_) | Property::Decides | Property::Reach => "\\* ",
        };
        let kind = if constrains_steps {
            "PROPERTY"
        } else {
            "INVARIANT"
        };
        let _ = writeln!(text, "{off}{kind} {name}");
    }
    // A search for a state and the liveness check are both written as one more invariant.
    if model.wanted.is_some() {
        let _ = writeln!(text, "INVARIANT {}", wanted::NAME);
    }
    text
}

fn module(model: &Model, names: &ModelNames) -> String {
    let mutations = model.mutations;
    let definitions = Definitions::of(mutations);
    let mut text = String::new();
    let mut say = |lines: &str| put(&mut text, &[lines, "\n"]);
    say("\\* A TLC model of single-decree Paxos for one cluster. A message, once sent, can be");
    say("\\* received at any time, any number of times, or never.");
    // List the mutations in the opening comment. `Definitions` has already replaced the rules that they change.
    for mutation in mutations.rules() {
        let what = match mutation.is_variant() {
            true => "Variant",
            false => "Broken rule",
        };
        say(&format!("\\* {what}: {}.", mutation.name()));
    }
    say("EXTENDS Integers, FiniteSets\n");
    let (acceptors, comments) = strings('a', &names.acceptors);
    let (values, more) = strings('v', &names.values);
    say((comments + &more).trim_end());
    say(&format!("Acceptors == {}", set(&acceptors)));
    say(&format!("Values == {}", set(&values)));
    say(&format!("Ballots == 0..{}", model.ballots - 1));
    say(&format!("NoValue == \"{NO_VALUE}\""));
    say("NoBallot == -1\n");
    say("\\* The quorums for phase 1 (promises) and phase 2 (votes).");
    if mutations.has(Mutation::CountsMessages) {
        say("\\* The proposer counts messages, so one duplicated promise can pass for a quorum.");
    }
    let quorums = |size, sets: &Sets| module::quorums(size, sets, &acceptors);
    let promises = match mutations.has(Mutation::CountsMessages) {
        true => quorums(1, &Sets::default()),
        false => quorums(model.phase1, &model.promise_sets),
    };
    say(&format!("PromiseQuorums == {promises}"));
    let votes = quorums(model.phase2, &model.vote_sets);
    say(&format!("VoteQuorums == {votes}\n"));
    say("\\* The values that a ballot's proposer may propose if no promise reports a vote.");
    say(&format!("Wishes(b) == {}\n", own_values(model, &values)));
    say(VARIABLES);
    say(&definitions.steps());
    if !definitions.crashes.is_empty() {
        say(FORGET);
    }
    let crashes: Vec<String> = definitions
        .crashes
        .iter()
        .map(|action| (*action).into())
        .collect();
    say(&format!(
        "{NEXT}\n{}",
        module::specification(&crashes, model.forgets.as_deref(), &acceptors)
    ));
    say(INVARIANTS);
    say(definitions.can_be_learned);
    say("LearnedImpliesChosen == \\A v \\in Values : CanBeLearned(v) => IsChosen(v)");
    if let Some(wanted) = &model.wanted {
        let definition = wanted::definition(&[(None, wanted)], &acceptors, &values, model.ballots);
        say(&format!("\n{definition}"));
    }
    text
}

/// Returns the body of `Wishes(b)`: the set of values that the proposer of ballot `b` may have as its own.
fn own_values(model: &Model, values: &[String]) -> String {
    let own_value = |own_value: &u32| &values[*own_value as usize];
    match &model.own_values {
        None => "Values".to_owned(),
        Some(_) if model.mutations.reuses_ballots() => {
            // Proposers share ballots, so any ballot can have any proposer's value.
            let mut all: Vec<_> = model
                .own_values
                .iter()
                .flatten()
                .map(own_value)
                .cloned()
                .collect();
            all.sort_unstable();
            all.dedup();
            set(&all)
        }
        Some(own_values) => {
            let cases = own_values.iter().enumerate();
            let cases: Vec<String> = cases
                .map(|(ballot, its)| format!("b = {ballot} -> {{\"{}\"}}", own_value(its)))
                .collect();
            format!("CASE {}", cases.join(" [] "))
        }
    }
}

const VARIABLES: &str = r#"VARIABLES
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
"#;

const FORGET: &str = r"\* An acceptor crashes and restarts with this state.
Forget(a, promise, ballot, value) ==
    /\ maxBal' = [maxBal EXCEPT ![a] = promise]
    /\ maxVBal' = [maxVBal EXCEPT ![a] = ballot]
    /\ maxVal' = [maxVal EXCEPT ![a] = value]
    /\ UNCHANGED msgs
";

const NEXT: &str = r"Next ==
    \/ \E b \in Ballots : Phase1a(b)
    \/ \E b \in Ballots, v \in Values : Phase2a(b, v)
    \/ \E a \in Acceptors : Phase1b(a) \/ Phase2b(a)";

const INVARIANTS: &str = r#"Voted(a, b, v) == [type |-> "2b", acc |-> a, bal |-> b, val |-> v] \in msgs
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
"#;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shared_ballot_allows_the_value_of_every_proposer() {
        let mut model = Model::new(3, 3, 3);
        let values = ["a", "b", "c"].map(String::from);
        assert_eq!(own_values(&model, &values), "Values");
        model.own_values = Some(vec![2, 0, 2]);
        assert_eq!(
            own_values(&model, &values),
            r#"CASE b = 0 -> {"c"} [] b = 1 -> {"a"} [] b = 2 -> {"c"}"#
        );
        model.mutations = Mutations::of([Mutation::SharedBallots]);
        assert_eq!(own_values(&model, &values), r#"{"a", "c"}"#);
    }
}
