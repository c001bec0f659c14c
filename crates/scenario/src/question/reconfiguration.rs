//! Builds the model of a membership change for a model-checker query, and describes its steps for the report.
//!
//! A *configuration* is a set of acceptors. To *pose* a query is to build its model, together with a description and
//! names for its acceptors, leaders and values.

use std::sync::Arc;

use crate::base::shorten_name;
use crate::checker::{
    Configuration, Model, ModelError, ModelNames, Progress, RECONFIGURATION_ACCEPTORS,
    ReconfigurationAction, ReconfigurationModel, SlotProposal, Stop, Verdict,
};
use crate::protocol::multi::Property;
use crate::scenario::Scenario;
use crate::simulation::Command;

use super::about::{About, AboutModel, because};
use super::extension::{EXTENDED, Extension, option_error};
use super::query::Query;
use super::reconfiguration_replay;
use super::report::{PosedModel, Step, raise_limit_advice};

/// The most characters in an acceptor's name.
const MAX_NAME_LENGTH: usize = 24;

/// The reconfiguration model that answers a query.
pub(super) struct PosedReconfiguration {
    model: ReconfigurationModel,
    names: ModelNames,
    about: About,
}

/// Returns a configuration as a bit set of indices into `acceptors`, to which it appends new names.
fn configuration(
    field: &'static str,
    members: &[String],
    acceptors: &mut Vec<Arc<str>>,
) -> Result<u32, ModelError> {
    let mut set = 0;
    for name in members {
        let is_allowed = |letter: char| letter.is_alphanumeric() || "-_.".contains(letter);
        if !(1..=MAX_NAME_LENGTH).contains(&name.chars().count()) || !name.chars().all(is_allowed) {
            let why = format!(
                "{:?} is not a name: use 1 to {MAX_NAME_LENGTH} letters, digits, hyphens, underscores or dots",
                shorten_name(name, MAX_NAME_LENGTH)
            );
            return Err(option_error(field, why));
        }
        let place = acceptors
            .iter()
            .position(|known| **known == **name)
            .unwrap_or_else(|| {
                acceptors.push(name.as_str().into());
                acceptors.len() - 1
            });
        if place >= RECONFIGURATION_ACCEPTORS as usize {
            let why = format!(
                "the two configurations may have at most {RECONFIGURATION_ACCEPTORS} acceptors together"
            );
            return Err(option_error(field, why));
        }
        if set >> place & 1 == 1 {
            return Err(option_error(field, format!("{name} is listed twice")));
        }
        set |= 1 << place;
    }
    Ok(set)
}

/// The most acceptors of a scenario that the model uses by default. With four, as in a change from A, B, C to B, C, D,
/// the model would have 21.6 million states.
const MAX_SCENARIO_ACCEPTORS: u16 = 3;

/// Returns the configurations before and after a scenario's first membership change as bit sets, unless they have too
/// many acceptors.
fn first_change(scenario: &Scenario, names: &mut ModelNames) -> Option<(u32, u32)> {
    let change = scenario.commands().find_map(|(_, command)| match command {
        Command::Reconfigure { change, .. } => Some(change),
        _ => None,
    })?;
    let old = scenario.setup.quorums().ok()?.acceptors().clone();
    let all: crate::base::ProcessSet = old.iter().chain(change.add.iter().copied()).collect();
    if all.len() > MAX_SCENARIO_ACCEPTORS {
        return None;
    }
    names.acceptors = all
        .iter()
        .map(|id| scenario.setup.spec(id).name.clone())
        .collect();
    let bits = |is_member: &dyn Fn(_) -> bool| {
        (0..)
            .zip(all.iter())
            .map(|(place, id)| u32::from(is_member(id)) << place)
            .sum()
    };
    Some((
        bits(&|id| old.contains(id)),
        bits(&|id| !change.remove.contains(&id)),
    ))
}

/// Returns the old and the new configuration as bit sets, and names their acceptors. They come from the scenario if
/// possible, unless the query gives either of them.
fn configurations(
    query: &Query,
    scenario: Option<&Scenario>,
    names: &mut ModelNames,
) -> Result<(u32, u32), ModelError> {
    let of_scenario = scenario
        .filter(|_| query.old.is_none() && query.new.is_none())
        .and_then(|scenario| first_change(scenario, names));
    if let Some(both) = of_scenario {
        return Ok(both);
    }
    let acceptors = &mut names.acceptors;
    let old = configuration(
        "old",
        query.old.as_deref().unwrap_or(&["A".into()]),
        acceptors,
    )?;
    let new = configuration(
        "new",
        query.new.as_deref().unwrap_or(&["B".into()]),
        acceptors,
    )?;
    Ok((old, new))
}

impl PosedReconfiguration {
    #[cold]
    pub(super) fn new(query: &Query, scenario: Option<&Scenario>) -> Result<Self, ModelError> {
        Extension::Reconfiguration.accepts(query, scenario)?;
        let mut names = ModelNames::default();
        let (old, new) = configurations(query, scenario, &mut names)?;
        let mut model = ReconfigurationModel::new(old, new);
        let members = |set: u32| {
            let members = (0..)
                .zip(&names.acceptors)
                .filter(|(place, _)| set >> place & 1 == 1);
            members
                .map(|(_, name)| name.to_string())
                .collect::<Vec<_>>()
        };
        let (old, new) = (members(old), members(new));
        // For a scenario, default to one command, because that command and the change are already two values that can
        // conflict.
        model.commands = query
            .values
            .or(scenario.map(|_| 1))
            .unwrap_or(model.commands);
        model.ballots = query.ballots.unwrap_or(model.ballots);
        model.slots = query.slots.unwrap_or(model.slots);
        model.alpha = query.alpha.unwrap_or(model.alpha);
        model.broken = Extension::Reconfiguration.broken(query, scenario);
        model.validate()?;

        let majority = model.old.count_ones() / 2 + 1;
        // This single-decree model is not checked. It only supplies names, and the fields of `About` that all protocols
        // share. It has one value for each command, and a last one that stands for the membership change.
        let cluster = Model {
            protocol: EXTENDED,
            phase1: majority,
            phase2: majority,
            ..Model::new(model.acceptors(), model.commands + 1, model.ballots)
        };
        names.values = (1..=model.commands)
            .map(|n| format!("set x {n}").into())
            .collect();
        let (before, after) = (old.join(", "), new.join(", "));
        names.values.push(format!("change to {{{after}}}").into());
        names.fill(&cluster);
        let alpha = model.alpha;
        let mut about = About {
            model: Some(AboutModel::Reconfiguration { old, new, alpha }),
            values: model.commands,
            slots: Some(model.slots),
            broken: model.broken.iter().map(|rule| rule.name()).collect(),
            property: Property::Agreement.name(),
            property_because: because(query.property.is_some(), None),
            ..About::of_cluster(scenario, &cluster, &names)
        };
        about.says = vec![
            format!(
                "leaders, one for each ballot: {}",
                about.proposers.join(", ")
            ),
            format!(
                "configurations: {{{before}}} at first; a change that is decided in slot s puts {{{after}}} in charge \
                 from slot s + {alpha} on"
            ),
            "quorums: a majority of the slot's configuration".into(),
        ];
        if let Some(scenario) = scenario {
            about.account_for(scenario, true);
        }
        Ok(Self {
            model,
            names,
            about,
        })
    }

    fn accept(
        &self,
        SlotProposal {
            ballot,
            slot,
            value,
        }: SlotProposal,
    ) -> String {
        let (ballot, value) = (
            self.names.ballot(ballot),
            &self.names.values[value as usize],
        );
        format!("Accept({ballot}, slot {}, “{value}”)", slot + 1)
    }
}

fn majority_of(configuration: Configuration) -> &'static str {
    match configuration {
        Configuration::Old => "a majority of the old configuration",
        Configuration::New => "a majority of the new configuration",
    }
}

impl PosedModel for PosedReconfiguration {
    type Model = ReconfigurationModel;

    fn model(&self) -> &ReconfigurationModel {
        &self.model
    }

    fn about(&self) -> &About {
        &self.about
    }

    fn about_mut(&mut self) -> &mut About {
        &mut self.about
    }

    fn step(&self, action: &ReconfigurationAction) -> Step {
        let names = &self.names;
        let leader = |ballot: u32| &names.proposers[ballot as usize];
        let name = |acceptor: u32| &names.acceptors[acceptor as usize];
        let of_ballot = |action, acceptor, ballot, says| Step {
            action,
            acceptor,
            ballot: Some(ballot),
            says,
            ..Step::default()
        };
        let of_slot = |action, acceptor, its: SlotProposal, says| Step {
            slot: Some(its.slot),
            value: Some(its.value),
            ..of_ballot(action, acceptor, its.ballot, says)
        };
        match *action {
            ReconfigurationAction::Phase1a { ballot } => {
                let says = format!("{} sends Prepare({})", leader(ballot), names.ballot(ballot));
                of_ballot("Phase1a", None, ballot, says)
            }
            ReconfigurationAction::Phase1b { acceptor, ballot } => {
                let says = format!(
                    "{} receives Prepare({}) and promises for all slots",
                    name(acceptor),
                    names.ballot(ballot)
                );
                of_ballot("Phase1b", Some(acceptor), ballot, says)
            }
            ReconfigurationAction::Phase2a(its, among) => {
                let says = format!(
                    "{} has promises from {} and sends {}",
                    leader(its.ballot),
                    majority_of(among),
                    self.accept(its)
                );
                of_slot("Phase2a", None, its, says)
            }
            ReconfigurationAction::Phase2b(its, acceptor) => {
                let says = format!("{} receives {} and votes", name(acceptor), self.accept(its));
                of_slot("Phase2b", Some(acceptor), its, says)
            }
            ReconfigurationAction::Decide(its, among) => {
                let says = format!(
                    "{} has votes from {} and decides “{}” in slot {}",
                    leader(its.ballot),
                    majority_of(among),
                    names.values[its.value as usize],
                    its.slot + 1
                );
                of_slot("Decide", None, its, says)
            }
        }
    }

    fn vacuous(&self) -> Option<String> {
        let ReconfigurationModel {
            old,
            new,
            slots,
            ballots,
            alpha,
            ..
        } = self.model;
        if ballots == 1 {
            Some("one ballot proposes at most one value for each slot".into())
        } else if old == new {
            Some("the old and the new configuration are the same".into())
        } else {
            (slots <= alpha).then(|| format!("a change takes effect in slot {} at the earliest, and slot {slots} is the last", alpha + 1))
        }
    }

    fn threat(&self) -> Option<&'static str> {
        self.about.broken.first().copied()
    }

    fn more_ballots(&self) -> Option<(&'static str, u32)> {
        None
    }

    fn advice(&self, stop: Stop, _: &Progress) -> Vec<String> {
        let smaller = "fewer acceptors, slots, ballots or values give far fewer states".into();
        [smaller]
            .into_iter()
            .chain(raise_limit_advice(stop))
            .collect()
    }

    fn replay(
        &self,
        verdict: &Verdict<ReconfigurationAction>,
        _: Option<&Scenario>,
    ) -> Option<Result<Scenario, String>> {
        let Verdict::Violated { trace, .. } = verdict else {
            return None;
        };
        Some(reconfiguration_replay::replay(
            &self.model,
            &self.names,
            trace.len(),
        ))
    }
}
