//! Points out where a single-decree counterexample relies on a broken rule.
//!
//! The counterexample is a `trace`: a list of the model checker's actions. An action says only which message is sent.
//! If only a broken rule allows that message, the description shown to the user must also say what happened: a crash, a
//! second proposer, or a promise that was counted twice.

use crate::checker::{Action, Model, ModelNames};
use crate::protocol::Mutation;
use crate::simulation::shorten_value;

use super::replay::planned_accepts::{PlannedAccept, planned_accepts};
use super::report::Step;

/// Rewrites the descriptions of the steps that correct Paxos would not take.
#[cold]
pub(super) fn explain(model: &Model, names: &ModelNames, trace: &[Action], steps: &mut [Step]) {
    let planned = planned_accepts(model, trace);
    // Track each acceptor's highest promise, and the ballots that have already sent an `Accept`.
    let mut promised = vec![None; model.acceptors as usize];
    let mut used = Vec::new();
    let despite = |higher| format!(", although it has promised {}", names.ballot(higher));
    for (action, step) in trace.iter().zip(steps) {
        match *action {
            Action::Phase1b { acceptor, ballot } => {
                let promise = &mut promised[acceptor as usize];
                let may_answer = model.mutations.has(Mutation::AnswersAnyPrepare);
                if let Some(higher) = promise.filter(|its| *its > ballot && !may_answer) {
                    step.says += &despite(higher);
                }
                *promise = Some(ballot).max(*promise);
            }
            Action::Phase2a { ballot, value } => {
                let (proposer, number) = (&names.proposers[ballot as usize], names.ballot(ballot));
                let accept = format!(
                    "Accept({number}, {})",
                    shorten_value(&names.values[value as usize])
                );
                let plan = planned
                    .iter()
                    .find(|its| (its.ballot, its.sent) == (ballot, value));
                if used.contains(&ballot) {
                    step.says = match model.mutations.has(Mutation::SharedBallots) {
                        true => format!(
                            "a second proposer, which also uses ballot {number}, counts the same promises and sends {accept}"
                        ),
                        false => format!(
                            "{proposer} crashes, forgets that it used ballot {number}, restarts, counts the same promises again and sends {accept}"
                        ),
                    };
                } else if let Some(mistake) = plan.and_then(|plan| mistake(names, plan)) {
                    step.says = format!("{proposer} {mistake} and sends {accept}");
                }
                used.push(ballot);
            }
            Action::Phase2b {
                acceptor, ballot, ..
            } => {
                if let Some(higher) = promised[acceptor as usize].filter(|its| *its > ballot) {
                    step.says += &despite(higher);
                }
            }
            Action::Forget { acceptor, lost } if lost.promise => promised[acceptor as usize] = None,
            Action::Phase1a { .. }
            | Action::Suggest { .. }
            | Action::Vote { .. }
            | Action::Forget { .. } => {}
        }
    }
}

/// Describes the mistake that a proposer makes with its promises, if any.
#[cold]
fn mistake(names: &ModelNames, plan: &PlannedAccept) -> Option<String> {
    for (index, promise) in plan.promises.iter().enumerate() {
        let acceptor = &names.acceptors[promise.acceptor as usize];
        if promise.ballot != plan.ballot {
            return Some(format!(
                "counts {acceptor}'s promise for the older ballot {}",
                names.ballot(promise.ballot)
            ));
        }
        if plan.promises[..index]
            .iter()
            .any(|earlier| earlier.acceptor == promise.acceptor)
        {
            return Some(format!("counts {acceptor}'s promise more than once"));
        }
    }
    let reports = || {
        plan.promises
            .iter()
            .filter_map(|promise| Some((promise.vote?, promise.acceptor)))
    };
    let (highest, acceptor) = reports().max_by_key(|(vote, _)| vote.ballot)?;
    let is_adopted =
        reports().any(|(vote, _)| vote.ballot == highest.ballot && vote.value.0 == plan.sent);
    (!is_adopted).then(|| {
        format!(
            "passes over the highest reported vote, {}'s for {},",
            names.acceptors[acceptor as usize],
            shorten_value(&names.values[highest.value.0 as usize])
        )
    })
}
