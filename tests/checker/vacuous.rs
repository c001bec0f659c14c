//! Tests `Model::vacuous`, which predicts that a check would pass without proving anything, by comparing its
//! predictions with real searches of small models.

use paxos_playground::checker::{
    Limits, Model, Property, Symmetry, Vacuity, Vacuous, Verdict, check,
};
use paxos_playground::protocol::ProtocolName;
use paxos_playground::protocol::rule::Rule;
use paxos_playground::protocol::single::{Invariant, Mutations};

use crate::support::seeds::sample;

/// Returns whether the property is violated, or `None` if the search reaches its limit of `states` first.
fn is_violated(model: &Model, states: u64) -> Option<bool> {
    let model = Model {
        symmetry: Symmetry {
            acceptors: true,
            values: true,
        }
        .within(model),
        ..model.clone()
    };
    let limits = Limits {
        states,
        ..Limits::default()
    };
    match check(&model, limits).unwrap().verdict {
        Verdict::Holds => Some(false),
        Verdict::Violated { .. } | Verdict::Found { .. } => Some(true),
        Verdict::Incomplete(_) => None,
    }
}

/// Returns a model whose `sizes` are its numbers of acceptors, values and ballots.
fn model_of(mutation: Option<Rule>, property: Property, sizes: (u32, u32, u32)) -> Model {
    let (acceptors, values, ballots) = sizes;
    Model {
        mutations: Mutations::of_rules(mutation),
        property,
        ..Model::new(acceptors, values, ballots)
    }
}

fn agreement(mutation: Option<Rule>, sizes: (u32, u32, u32)) -> Model {
    model_of(mutation, Property::One(Invariant::Agreement), sizes)
}

/// Returns the broken rules that can violate some invariant. `FirstVoteOnly` only prevents progress.
fn unsafe_rules() -> impl Iterator<Item = Rule> {
    Rule::ALL.into_iter().filter(|rule| rule.is_unsafe())
}

/// Returns every pair of an unsafe rule and a property.
fn rules_and_properties() -> impl Iterator<Item = (Rule, Property)> {
    let properties = || Invariant::ALL.into_iter().map(Property::One);
    let properties = move || properties().chain([Property::All]);
    unsafe_rules().flat_map(move |mutation| properties().map(move |property| (mutation, property)))
}

/// Returns the phase 1 and phase 2 quorum sizes for which quorums of `acceptors` always intersect.
fn intersecting_quorums(acceptors: u32) -> impl Iterator<Item = (u32, u32)> {
    let sizes = move || 1..=acceptors;
    let pairs = sizes().flat_map(move |phase1| sizes().map(move |phase2| (phase1, phase2)));
    pairs.filter(move |(phase1, phase2)| phase1 + phase2 > acceptors)
}

#[test]
fn a_check_with_a_broken_rule_is_vacuous_exactly_if_it_holds() {
    let (mut decided, mut undecided) = (0, 0);
    // `sample` takes only some of the pairs, unless the long test suite is running.
    for (mutation, property) in sample(rules_and_properties(), 7) {
        for acceptors in 2..=3 {
            for (phase1, phase2) in intersecting_quorums(acceptors) {
                for ballots in 2..=3 {
                    let mut model = model_of(Some(mutation), property, (acceptors, 2, ballots));
                    (model.phase1, model.phase2) = (phase1, phase2);
                    let Some(breaks) = is_violated(&model, 6_000) else {
                        undecided += 1;
                        continue;
                    };
                    let vacuous_reason = model.vacuity();
                    assert_eq!(
                        breaks,
                        vacuous_reason.is_none(),
                        "{vacuous_reason:?} of {model:?}"
                    );
                    decided += 1;
                }
            }
        }
    }
    assert!(decided > 2 * undecided, "{decided} {undecided}");
}

#[test]
fn the_table_has_the_ballots_that_a_later_rule_needs() {
    for rule in Rule::ALL
        .into_iter()
        .filter(|rule| rule.released().is_none())
    {
        let invariants = || ProtocolName::Paxos.invariants().iter();
        let fewest = |invariant| {
            let model = |ballots| model_of(Some(rule), Property::One(invariant), (3, 2, ballots));
            let ballots =
                (1..=3).find(|&ballots| is_violated(&model(ballots), 100_000) == Some(true));
            Some((invariant, ballots?))
        };
        let found = Vec::from_iter(invariants().filter_map(fewest));
        let listed = Vec::from_iter(invariants().filter_map(|it| Some((it, rule.ballots(it)?))));
        assert_eq!(
            listed, found,
            "the row of {rule:?} needs `ballots: &{found:?}`"
        );
    }
}

#[test]
fn a_check_that_holds_with_two_broken_rules_is_vacuous() {
    let pairs = unsafe_rules().flat_map(|one| {
        let others = unsafe_rules().filter(move |&other| other > one);
        others.map(move |other| [one, other])
    });
    for mutations in sample(pairs, 3) {
        for invariant in Invariant::ALL {
            for own_values in [None, Some(vec![0, 1])] {
                let mut model = model_of(None, Property::One(invariant), (2, 2, 2));
                model.mutations = Mutations::of_rules(mutations);
                (model.phase1, model.own_values) = (1, own_values);
                let harmless = is_violated(&model, 20_000) == Some(false);
                assert!(!harmless || model.vacuity().is_some(), "{model:?}");
            }
        }
    }
}

#[test]
fn vacuity_depends_on_the_order_in_which_ballots_propose_values() {
    for mutation in [
        Rule::AcceptKeepsPromise,
        Rule::LowestVote,
        Rule::AnyVote,
        Rule::OwnValueAlways,
        Rule::PromiseHidesVote,
        Rule::Amnesia,
    ] {
        let orders: [&[u32]; 6] = [
            &[0, 1],
            &[0, 0],
            &[0, 1, 0],
            &[0, 1, 1],
            &[0, 0, 1],
            &[0, 0, 1, 1],
        ];
        for own_values in orders {
            let mut model = agreement(Some(mutation), (3, 2, own_values.len() as u32));
            model.own_values = Some(own_values.to_vec());
            if let Some(breaks) = is_violated(&model, 60_000) {
                assert_eq!(breaks, model.vacuity().is_none(), "{model:?}");
            }
        }
    }
    let mut late = agreement(Some(Rule::LowestVote), (3, 2, 3));
    late.own_values = Some(vec![0, 0, 1]);
    assert_eq!(late.vacuity(), Some(Vacuity::Ballots(Rule::LowestVote, 4)));
    late.ballots = 4;
    late.own_values = Some(vec![0, 0, 1, 0]);
    assert_eq!(
        (late.vacuity(), is_violated(&late, 1_000_000)),
        (None, Some(true))
    );
}

#[test]
fn agreement_is_vacuous_with_one_value_ballot_or_acceptor() {
    for (mutation, property) in rules_and_properties() {
        let speaks_of_values = [
            Invariant::Agreement,
            Invariant::OneValuePerBallot,
            Invariant::AcceptIsSafe,
        ];
        let Property::One(invariant) = property else {
            continue;
        };
        // With a single value there can be no disagreement, whichever rule is broken.
        if speaks_of_values.contains(&invariant) {
            for ballots in 1..=2 {
                let model = model_of(Some(mutation), property, (3, 1, ballots));
                assert_ne!(is_violated(&model, 20_000), Some(true), "{model:?}");
                assert!(model.vacuity().is_some(), "{model:?}");
            }
        }
        // No broken rule violates validity.
        if invariant == Invariant::Validity {
            let model = model_of(Some(mutation), property, (2, 2, 2));
            assert_ne!(is_violated(&model, 20_000), Some(true), "{model:?}");
            assert_eq!(model.vacuity(), Some(Vacuity::Model(Vacuous::Validity)));
        }
    }
    let vacuous_reason =
        |values, ballots, acceptors| agreement(None, (acceptors, values, ballots)).vacuity();
    assert_eq!(
        vacuous_reason(1, 2, 3),
        Some(Vacuity::Model(Vacuous::OneValue))
    );
    assert_eq!(
        vacuous_reason(2, 1, 3),
        Some(Vacuity::Model(Vacuous::OneBallot))
    );
    assert_eq!(
        vacuous_reason(2, 2, 1),
        Some(Vacuity::Model(Vacuous::OneAcceptor))
    );
    let mut alike = agreement(None, (3, 2, 2));
    alike.own_values = Some(vec![1, 1]);
    assert_eq!(alike.vacuity(), Some(Vacuity::Model(Vacuous::OneValue)));
}

#[test]
fn paxos_with_two_values_two_ballots_and_several_acceptors_is_not_vacuous() {
    for acceptors in 2..=5 {
        for (phase1, phase2) in intersecting_quorums(acceptors) {
            let mut model = agreement(None, (acceptors, 2, 2));
            (model.phase1, model.phase2) = (phase1, phase2);
            assert_eq!(model.vacuity(), None, "{model:?}");
            model.property = Property::All;
            assert_eq!(model.vacuity(), None, "{model:?}");
        }
    }
    // With correct rules, a check is meaningful if some mistake could have violated the invariant. `always` lists the
    // invariants for which the check is vacuous even so.
    for invariant in Invariant::ALL {
        let model = model_of(None, Property::One(invariant), (3, 2, 2));
        let always = [Invariant::Validity, Invariant::LearnedImpliesChosen];
        assert_eq!(
            model.vacuity().is_some(),
            always.contains(&invariant) || !model.protocol.invariants().contains(invariant),
            "{invariant:?}"
        );
    }
}

#[test]
fn surviving_a_limited_amount_of_amnesia_is_not_vacuous() {
    let mut model = agreement(Some(Rule::Amnesia), (3, 2, 2));
    (model.phase1, model.phase2) = (3, 3);
    assert_eq!(is_violated(&model, 500_000), Some(true));
    model.forgets = Some(vec![1, 0, 0]);
    assert_eq!(
        (is_violated(&model, 500_000), model.vacuity()),
        (Some(false), None)
    );
    model.forgets = Some(vec![1, 1, 1]);
    assert_eq!(is_violated(&model, 500_000), Some(true));
}

#[test]
fn the_reason_for_vacuity_names_the_rule_and_the_bounds() {
    let reason = |model: &Model| model.vacuity().map_or(String::new(), |why| why.to_string());
    let one = agreement(None, (3, 1, 2));
    assert_eq!(
        reason(&one),
        "only one value is proposed, so two values cannot be chosen"
    );
    let three = agreement(Some(Rule::LowestVote), (3, 2, 2));
    assert_eq!(
        reason(&three),
        "lowest-vote needs 3 ballots to cause a violation"
    );
    let learner = agreement(Some(Rule::LearnerAddsBallots), (3, 2, 2));
    let nothing = "learner-adds-ballots cannot violate agreement";
    assert_eq!(reason(&learner), nothing);
    let mut meet = agreement(Some(Rule::LowestVote), (3, 2, 3));
    meet.phase1 = 3;
    let never = "lowest-vote is harmless with these quorum sizes: a proposer never has to choose \
                 between votes for different values";
    assert_eq!(reason(&meet), never);
}
