//! What a broken rule can do at worst, and how soon: the shortest schedule that the checker finds.

use crate::checker::{Limits, Property, Vacuous, Verdict, check};
use crate::protocol::{Invariant, Mutation, ProtocolName, multi};
use crate::question::{LogQuestion, Question};
use crate::scenario::Scenario;

/// The shortest way to harm.
#[derive(Clone, Debug)]
pub struct Harm {
    /// How many steps it takes.
    pub steps: usize,
    /// The run, if a cluster can play it.
    pub scenario: Option<Scenario>,
}

/// Returns the shortest counterexample for a broken rule with three acceptors. A rule that Multi-Paxos's model lacks is
/// shown for a single slot.
pub fn harm(name: &str, protocol: ProtocolName) -> Option<Harm> {
    match multi::Mutation::named(name).filter(|_| protocol == ProtocolName::MultiPaxos) {
        Some(mutation) => of_log(mutation),
        None => of_one(Mutation::broken_rule(name)?),
    }
}

fn of_one(mutation: Mutation) -> Option<Harm> {
    let mut question = Question {
        mutations: vec![mutation],
        ..Question::default()
    };
    let (mut model, _) = question.model(None).ok()?;
    if let Some((_, ballots)) = model.takes_more_ballots() {
        question.ballots = Some(ballots);
    }
    // What only learners do wrong leaves agreement among acceptors as it is.
    if matches!(model.vacuous(), Some(Vacuous::Untouched(..))) {
        question.property = Some(Property::One(Invariant::LearnedImpliesChosen));
    }
    let posed = question.pose(None).ok()?;
    model = posed.model.clone();
    let outcome = check(&model, Limits::default()).ok()?;
    let Verdict::Violated { trace, .. } = &outcome.verdict else {
        return None;
    };
    Some(Harm {
        steps: trace.len(),
        scenario: posed.played(&outcome.verdict, None).and_then(Result::ok),
    })
}

fn of_log(mutation: multi::Mutation) -> Option<Harm> {
    let (property, ballots, slots) = mutation.breaks()?;
    let question = LogQuestion {
        mutations: multi::Mutations::of([mutation]),
        property: Some(property),
        ballots: Some(ballots),
        slots: Some(slots),
        ..LogQuestion::default()
    };
    let posed = question.pose(None).ok()?;
    let outcome = check(&posed.model, Limits::default()).ok()?;
    let (Verdict::Violated { trace, .. } | Verdict::Found { trace }) = &outcome.verdict else {
        return None;
    };
    Some(Harm {
        steps: trace.len(),
        scenario: posed.played(&outcome.verdict).and_then(Result::ok),
    })
}
