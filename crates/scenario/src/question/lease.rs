//! Builds the model of leader leases for a model-checker query, and describes its steps for the report.
//!
//! To *pose* a query is to build its model, together with a description and names for its acceptors and leaders.

use crate::checker::{
    LeaseAction, LeaseModel, LeaseProperty, LogModel, Model, ModelError, ModelNames, Progress,
    Stop, Verdict,
};
use crate::protocol::ExtensionRule;
use crate::protocol::multi::Property;
use crate::scenario::Scenario;

use super::about::{About, AboutModel, because, listed};
use super::extension::{EXTENDED, Extension, option_error};
use super::lease_replay;
use super::log::{LogQuestion, PosedLog, fill};
use super::query::Query;
use super::report::{PosedModel, Step, raise_limit_advice};

/// The lease model that answers a query.
pub(super) struct PosedLease {
    model: LeaseModel,
    names: ModelNames,
    about: About,
}

impl PosedLease {
    #[cold]
    pub(super) fn new(query: &Query, scenario: Option<&Scenario>) -> Result<Self, ModelError> {
        Extension::Lease.accepts(query, scenario)?;
        let terms = scenario.and_then(|scenario| scenario.setup.extensions.lease);
        // By default the lease lasts 2 ticks. The clock error is 1 tick, unless the scenario's clocks have none.
        let has_error = terms.is_none_or(|terms| terms.clock_error > 0);
        let (lease, clock_error) = (
            query.lease.unwrap_or(2),
            query.clock_error.unwrap_or(has_error.into()),
        );
        let (acceptors, mut names) = acceptors(query, scenario);
        let mut model = LeaseModel::new(acceptors, lease, clock_error);
        model.broken = Extension::Lease.broken(query, scenario);
        let property = query.property.as_deref().and_then(LeaseProperty::named);
        model.property = property.unwrap_or_default();
        model.validate()?;

        // A model with one value and two ballots supplies the names of the two leaders, and the common part of the
        // description.
        let cluster = Model {
            protocol: EXTENDED,
            ..Model::new(model.acceptors, 1, 2)
        };
        names.values = vec!["set x 1".into()];
        names.fill(&cluster);
        let [holder, rival, first] = [
            &names.proposers[0],
            &names.proposers[1],
            &names.acceptors[0],
        ];
        let others = LeaseProperty::ALL
            .into_iter()
            .filter(|its| *its != model.property);
        let guard = model.guard();
        let mut about = About {
            model: Some(AboutModel::Lease {
                lease,
                clock_error,
                guard,
            }),
            broken: model.broken.iter().map(|rule| rule.name()).collect(),
            property: model.property.name(),
            property_because: because(property.is_some(), None),
            says: vec![
                format!(
                    "leaders: {holder} runs on {first}, asks once for a lease and answers reads; {rival} leads a higher ballot and may commit one write"
                ),
                format!(
                    "clocks: a grant lasts {}, {holder}'s clock may miss {}, and {holder} counts its lease as {}",
                    ticks(lease),
                    ticks(clock_error),
                    ticks(lease - guard)
                ),
                format!(
                    "not checked: {}",
                    listed("and", others.map(|its| its.name().into()).collect())
                ),
            ],
            ..About::of_cluster(scenario, &cluster, &names)
        };
        if let Some(scenario) = scenario {
            about.account_for(scenario, true);
        }
        Ok(Self {
            model,
            names,
            about,
        })
    }
}

/// The most acceptors of a scenario that the model uses. With six acceptors it would have 4.8 million states.
const MAX_SCENARIO_ACCEPTORS: usize = 5;

/// Returns the number of acceptors, with their names if there is a scenario.
fn acceptors(query: &Query, scenario: Option<&Scenario>) -> (u32, ModelNames) {
    let mut names = ModelNames::default();
    let Some(scenario) = scenario else {
        return (query.acceptors.unwrap_or(3), names);
    };
    names.acceptors = scenario.names(|roles| roles.acceptor);
    names.acceptors.truncate(MAX_SCENARIO_ACCEPTORS);
    (names.acceptors.len() as u32, names)
}

/// Returns whether the rule `ReadsBeforeRecovery` is broken. The lease model has no replicated log and cannot show the
/// effect, so such a query needs `pose_recovery` instead.
pub(super) fn reads_before_recovery(query: &Query, scenario: Option<&Scenario>) -> bool {
    Extension::Lease
        .broken(query, scenario)
        .has(ExtensionRule::ReadsBeforeRecovery)
}

/// Builds the Multi-Paxos model for `ReadsBeforeRecovery`, a bug that lets a new leader answer reads before it has
/// caught up with the replicated log. The model has one slot, one write, and a second leader whose lease is always
/// valid.
#[cold]
pub(super) fn pose_recovery(
    query: &Query,
    scenario: Option<&Scenario>,
) -> Result<PosedLog, ModelError> {
    Extension::Lease.accepts(query, scenario)?;
    let rule = ExtensionRule::ReadsBeforeRecovery.name();
    let property = query.property.as_deref().and_then(LeaseProperty::named);
    if query.lease.or(query.clock_error).is_some()
        || query.broken.iter().any(|name| name != rule)
        || property.unwrap_or_default() != LeaseProperty::FreshReads
    {
        return Err(option_error(
            "break",
            format!(
                "{rule} has a model without clocks, which takes no other rule, property or time"
            ),
        ));
    }
    let (acceptors, mut names) = acceptors(query, scenario);
    let model = LogModel {
        property: Property::FreshReads,
        reads_before_recovery: true,
        ..LogModel::new(acceptors, 1, 1, 2)
    };
    model.validate()?;
    fill(&mut names, &model);
    let mut about = About::of_log(&LogQuestion::default(), scenario, &model, &names);
    about.broken = vec![rule];
    about.says.push(format!(
        "reads: {} holds a lease once it is elected, and answers from its own state",
        names.proposers[1]
    ));
    if let Some(scenario) = scenario {
        about.account_for(scenario, true);
    }
    Ok(PosedLog {
        model,
        names,
        about,
    })
}

fn ticks(count: u32) -> String {
    format!("{count} tick{}", if count == 1 { "" } else { "s" })
}

impl PosedModel for PosedLease {
    type Model = LeaseModel;

    fn model(&self) -> &LeaseModel {
        &self.model
    }

    fn about(&self) -> &About {
        &self.about
    }

    fn about_mut(&mut self) -> &mut About {
        &mut self.about
    }

    fn step(&self, action: &LeaseAction) -> Step {
        let [holder, rival] = [&self.names.proposers[0], &self.names.proposers[1]];
        let (action, acceptor, says) = match *action {
            LeaseAction::Request if self.model.breaks(ExtensionRule::CountsFromTheAnswer) => {
                ("Request", None, format!("{holder} asks for a lease"))
            }
            LeaseAction::Request => (
                "Request",
                None,
                format!("{holder} asks for a lease and starts counting it down"),
            ),
            LeaseAction::Grant(who) => (
                "Grant",
                Some(who),
                " grants the lease and starts counting it down".into(),
            ),
            LeaseAction::Answer(who) => ("Answer", Some(who), format!("'s grant reaches {holder}")),
            LeaseAction::Tick => ("Tick", None, "all clocks tick".into()),
            LeaseAction::SlowTick => (
                "SlowTick",
                None,
                format!("the acceptors' clocks tick, but {holder}'s clock misses the tick"),
            ),
            LeaseAction::Restart(who) => (
                "Restart",
                Some(who),
                " restarts and forgets its grant".into(),
            ),
            LeaseAction::Promise(who) => {
                ("Promise2", Some(who), format!(" promises {rival}'s ballot"))
            }
            LeaseAction::Vote(who) => ("Vote2", Some(who), format!(" votes for {rival}'s write")),
            LeaseAction::Acknowledge => (
                "Ack2",
                None,
                format!("{rival} tells a client that the write is done"),
            ),
            LeaseAction::Read => (
                "Read1",
                None,
                format!("{holder} answers a read from its own state, which lacks the write"),
            ),
        };
        let name = acceptor.map_or("", |who| &self.names.acceptors[who as usize]);
        Step {
            action,
            acceptor,
            says: format!("{name}{says}"),
            ..Step::default()
        }
    }

    fn vacuous(&self) -> Option<String> {
        let why = "with fewer than 3 acceptors, every majority includes the leaseholder's own, so it always hears of its rival";
        (self.model.acceptors < 3 && self.model.property == LeaseProperty::FreshReads)
            .then(|| why.into())
    }

    fn threat(&self) -> Option<&'static str> {
        self.about.broken.first().copied()
    }

    fn more_ballots(&self) -> Option<(&'static str, u32)> {
        None
    }

    fn advice(&self, stop: Stop, _: &Progress) -> Vec<String> {
        let smaller = "fewer acceptors or a shorter lease give far fewer states".into();
        [smaller]
            .into_iter()
            .chain(raise_limit_advice(stop))
            .collect()
    }

    fn replay(
        &self,
        verdict: &Verdict<LeaseAction>,
        _: Option<&Scenario>,
    ) -> Option<Result<Scenario, String>> {
        let Verdict::Found { trace } = verdict else {
            return None;
        };
        Some(lease_replay::of_lease(&self.model, &self.names, trace))
    }
}
