//! A query about leader leases, and its answer in words.

use crate::checker::{
    LeaseAction, LeaseModel, LeaseProperty, LeaseRule, Model, ModelError, ModelNames, Progress,
    Stop, Verdict,
};
use crate::scenario::Scenario;

use super::about::{About, AboutModel, because, listed};
use super::extension::{EXTENDED, Extension};
use super::query::Query;
use super::report::{PosedModel, Step, more_room};

/// The lease model that answers a query.
pub(super) struct PosedLease {
    model: LeaseModel,
    about: About,
}

impl PosedLease {
    #[cold]
    pub(super) fn new(query: &Query, scenario: Option<&Scenario>) -> Result<Self, ModelError> {
        Extension::Lease.accepts(query, scenario)?;
        let (lease, clock_error) = (query.lease.unwrap_or(2), query.clock_error.unwrap_or(1));
        let mut model = LeaseModel::new(query.acceptors.unwrap_or(3), lease, clock_error);
        let is_broken = |rule: &LeaseRule| query.broken.iter().any(|name| name == rule.name());
        model.broken = LeaseRule::ALL.into_iter().filter(is_broken).collect();
        let property = query.property.as_deref().and_then(LeaseProperty::named);
        model.property = property.unwrap_or_default();
        model.validate()?;

        let cluster = Model {
            protocol: EXTENDED,
            ..Model::new(model.acceptors, 1, 2)
        };
        let mut names = ModelNames::usual(&cluster);
        names.values = vec!["set x 1".into()];
        let others = LeaseProperty::ALL
            .into_iter()
            .filter(|its| *its != model.property);
        let guard = model.guard();
        let about = About {
            model: Some(AboutModel::Lease { lease, clock_error, guard }),
            broken: model.broken.iter().map(|rule| rule.name()).collect(),
            property: model.property.name(),
            property_because: because(property.is_some(), None),
            says: vec![
                "leaders: P runs on A, asks once for a lease and answers reads; Q leads a higher ballot and may commit one write".into(),
                format!(
                    "clocks: a grant lasts {}, P's clock may miss {}, and P counts its lease as {}",
                    ticks(lease),
                    ticks(clock_error),
                    ticks(lease - guard)
                ),
                format!("not checked: {}", listed("and", others.map(|its| its.name().into()).collect())),
            ],
            ..About::of_cluster(None, &cluster, &names)
        };
        Ok(Self { model, about })
    }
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
        let (action, acceptor, says) = match *action {
            LeaseAction::Request if self.model.breaks(LeaseRule::CountsFromTheAnswer) => {
                ("Request", None, "P asks for a lease")
            }
            LeaseAction::Request => (
                "Request",
                None,
                "P asks for a lease and starts counting it down",
            ),
            LeaseAction::Grant(who) => (
                "Grant",
                Some(who),
                " grants the lease and starts counting it down",
            ),
            LeaseAction::Answer(who) => ("Answer", Some(who), "'s grant reaches P"),
            LeaseAction::Tick => ("Tick", None, "all clocks tick"),
            LeaseAction::SlowTick => (
                "SlowTick",
                None,
                "the acceptors' clocks tick, but P's clock misses the tick",
            ),
            LeaseAction::Restart(who) => ("Restart", Some(who), " restarts and forgets its grant"),
            LeaseAction::Promise(who) => ("Promise2", Some(who), " promises Q's ballot"),
            LeaseAction::Vote(who) => ("Vote2", Some(who), " votes for Q's write"),
            LeaseAction::Acknowledge => ("Ack2", None, "Q tells a client that the write is done"),
            LeaseAction::Read => (
                "Read1",
                None,
                "P answers a read from its own state, which lacks the write",
            ),
        };
        let name = acceptor.map_or("", |who| &self.about.acceptor_names[who as usize]);
        Step {
            action,
            acceptor,
            says: format!("{name}{says}"),
            ..Step::default()
        }
    }

    fn vacuous(&self) -> Option<String> {
        let why = "with fewer than 3 acceptors, every majority includes A, so P always hears of Q";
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
        [smaller].into_iter().chain(more_room(stop)).collect()
    }

    fn replay(
        &self,
        verdict: &Verdict<LeaseAction>,
        _: Option<&Scenario>,
    ) -> Option<Result<Scenario, String>> {
        matches!(verdict, Verdict::Found { .. }).then(|| Err(Extension::Lease.unplayable()))
    }
}
