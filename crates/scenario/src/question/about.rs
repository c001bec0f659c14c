//! [`About`]: the description of a model check, with its bounds, rules, property and assumptions.
//!
//! It has machine-readable fields and sentences for people, and is the same on the command line, in the JavaScript
//! module and on the web page. It is built once per check, so its functions are marked `#[cold]`, which keeps them
//! small in builds that are optimized for speed.

use std::ffi::OsStr;
use std::sync::Arc;

use serde::{Serialize, Serializer};

use crate::base::{ProcessId, Quorum, Quorums};
use crate::checker::{Limits, Model, ModelNames, Sets};
use crate::scenario::Scenario;
use crate::simulation::write_quorums;

/// A description of what a model check covers.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct About {
    /// The scenario whose cluster is checked, if any.
    pub scenario: Option<AboutScenario>,
    /// The protocol, as scenario files name it.
    pub protocol: &'static str,
    /// The extension of the protocol that is modeled, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub model: Option<AboutModel>,
    /// The number of acceptors.
    pub acceptors: u32,
    /// The number of values or commands.
    pub values: u32,
    /// The number of ballots, or of proposals if the protocol has no ballots.
    pub ballots: u32,
    /// The number of slots, if the protocol has a replicated log.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub slots: Option<u32>,
    /// The name of the [`Style`](crate::protocol::multi::Style) in which Multi-Paxos leaders fill slots.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub style: Option<&'static str>,
    /// The size of a phase 1 quorum.
    pub phase1: u32,
    /// The size of a phase 2 quorum.
    pub phase2: u32,
    /// The quorums of phase 1 and phase 2 as text, if they are explicit sets rather than sizes.
    pub quorums: Option<[String; 2]>,
    /// The names of the broken rules.
    pub broken: Vec<&'static str>,
    /// The names of the safe variants in use: alternatives to a rule that do not break the protocol.
    pub variants: Vec<&'static str>,
    /// The name of the property that is checked.
    pub property: &'static str,
    /// The state that is searched for, as the user wrote it.
    pub reach: Option<String>,
    /// The reason for checking this property: `asked` if the user requested it, `expected` if the scenario expects it
    /// to fail, or `usual` if it is the default.
    pub property_because: &'static str,
    /// The invariants that are not checked.
    pub not_asked: Vec<&'static str>,
    /// The name of the symmetry reduction.
    pub symmetry: &'static str,
    /// The proposer of each ballot, lowest ballot first.
    pub proposers: Vec<String>,
    /// The proposer and value of each ballot, lowest ballot first.
    pub proposals: Vec<AboutBallot>,
    /// The text of each value, indexed by its number.
    pub value_names: Vec<String>,
    /// The name of each acceptor, indexed by its number.
    pub acceptor_names: Vec<String>,
    /// The proposals that were added to the scenario's, so that two values compete.
    pub added: Vec<AboutProposal>,
    /// The scenario's proposals for which the model has no ballot.
    pub left_out: Vec<AboutProposal>,
    /// How many times acceptors may lose their storage, or `None` if they never do.
    pub forgets: Option<Forgets>,
    /// The number of ballots that a broken rule needs to cause a violation, if the model has fewer.
    pub takes_more_ballots: Option<u32>,
    /// The limit on distinct states, once [`About::within`] has set it.
    pub max_states: Option<u64>,
    /// The memory limit in MiB, once [`About::within`] has set it.
    pub max_memory: Option<u64>,
    /// Lines of text for the user, with the assumptions that the numbers do not show.
    pub says: Vec<String>,
}

/// The parameters of an [`Extension`](super::Extension)'s model.
#[derive(Debug, Serialize)]
#[serde(
    tag = "name",
    rename_all = "camelCase",
    rename_all_fields = "camelCase"
)]
pub enum AboutModel {
    /// Leader leases. All times are in ticks.
    Lease {
        /// How long a lease lasts once an acceptor has granted it.
        lease: u32,
        /// The most that the leaseholder's clock may lag.
        clock_error: u32,
        /// The safety margin that the leaseholder subtracts from its lease.
        guard: u32,
    },
    /// A membership change.
    Reconfiguration {
        /// The acceptors before the change.
        old: Vec<String>,
        /// The acceptors after the change.
        new: Vec<String>,
        /// The delay in slots: a change that is chosen in slot s takes effect in slot s + `alpha`.
        alpha: u32,
    },
}

/// The scenario whose cluster is checked.
#[derive(Debug, Serialize)]
pub struct AboutScenario {
    /// The scenario's id.
    pub id: String,
    /// The scenario's title.
    pub title: String,
    /// The file from which the command line read the scenario.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
}

/// A ballot of the model.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct AboutBallot {
    /// The ballot's number, from 0.
    pub ballot: u32,
    /// The name of the ballot's proposer in the model.
    pub proposer: String,
    /// The name of the scenario's process that this proposer represents, if the two names differ.
    pub stands_for: Option<String>,
    /// The value that the proposer proposes if no vote is reported, or `None` if it may propose any value.
    pub proposes: Option<String>,
}

/// A proposal that was added to the model or left out of it.
#[derive(Debug, PartialEq, Eq, Serialize)]
pub struct AboutProposal {
    /// The name of the proposer.
    pub proposer: String,
    /// The value that it proposes.
    pub value: String,
}

/// How many times acceptors may lose their storage in a crash.
#[derive(Debug, PartialEq, Eq)]
pub enum Forgets {
    /// Every acceptor may do so any number of times.
    Any,
    /// Only the named acceptors may, each at most the given number of times.
    Times(Vec<(String, u32)>),
}

/// Serializes as `"any"`, or as an object that maps names to counts.
impl Serialize for Forgets {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Forgets::Any => serializer.serialize_str("any"),
            Forgets::Times(times) => {
                serializer.collect_map(times.iter().map(|(who, times)| (who, times)))
            }
        }
    }
}

impl About {
    /// Fills in the fields that describe the cluster, which are the same for every protocol.
    #[cold]
    pub(super) fn of_cluster(
        scenario: Option<&Scenario>,
        model: &Model,
        names: &ModelNames,
    ) -> Self {
        Self {
            scenario: scenario.map(AboutScenario::of),
            protocol: model.protocol.name(),
            model: None,
            acceptors: model.acceptors,
            values: model.values,
            ballots: model.ballots,
            slots: None,
            style: None,
            phase1: model.phase1,
            phase2: model.phase2,
            quorums: quorums(model, names),
            broken: Vec::new(),
            variants: Vec::new(),
            property: "",
            reach: None,
            property_because: "",
            not_asked: Vec::new(),
            symmetry: model.symmetry.name(),
            proposers: texts(&names.proposers),
            proposals: Vec::new(),
            value_names: texts(&names.values[..model.values as usize]),
            acceptor_names: texts(&names.acceptors),
            added: Vec::new(),
            left_out: Vec::new(),
            forgets: forgets(model, names),
            takes_more_ballots: None,
            max_states: None,
            max_memory: None,
            says: Vec::new(),
        }
    }

    /// Records the file from which the scenario was read.
    pub fn read_from(&mut self, file: Option<&OsStr>) {
        if let (Some(about), Some(file)) = (&mut self.scenario, file) {
            about.file = Some(file.to_string_lossy().into_owned());
        }
    }

    /// Records the limits at which the search stops.
    pub fn within(&mut self, limits: &Limits) {
        self.max_states = Some(limits.states);
        self.max_memory = Some(limits.bytes >> 20);
    }
}

impl AboutScenario {
    pub(super) fn of(scenario: &Scenario) -> Self {
        Self {
            id: scenario.id.clone(),
            title: scenario.title.clone(),
            file: None,
        }
    }
}

/// Returns the value of [`About::property_because`].
pub(super) fn because(asked: bool, scenario: Option<&Scenario>) -> &'static str {
    match (asked, scenario.and_then(Scenario::expected_violation)) {
        (true, _) => "asked",
        (false, Some(_)) => "expected",
        (false, None) => "usual",
    }
}

pub(super) fn texts(names: &[Arc<str>]) -> Vec<String> {
    names.iter().map(|name| name.to_string()).collect()
}

/// Converts a model's quorums to the simulator's type, with acceptor numbers as process ids.
pub(super) fn as_quorums(model: &Model) -> Option<Quorums> {
    let quorum = |size: u32, sets: &Sets| match sets.is_empty() {
        true => Quorum::Size(size as u16),
        false => {
            // Bit i of a set stands for acceptor i.
            let members = |set: &u32| {
                let places = (0..model.acceptors).filter(|place| set >> place & 1 == 1);
                places.map(|place| ProcessId(place as u16)).collect()
            };
            Quorum::Sets(sets.0.iter().map(members).collect())
        }
    };
    let acceptors = (0..model.acceptors as u16).map(ProcessId).collect();
    let promises = quorum(model.phase1, &model.promise_sets);
    Quorums::new(acceptors, promises, quorum(model.phase2, &model.vote_sets)).ok()
}

/// Returns the value of [`About::quorums`].
#[cold]
fn quorums(model: &Model, names: &ModelNames) -> Option<[String; 2]> {
    if model.promise_sets.is_empty() && model.vote_sets.is_empty() {
        return None;
    }
    let quorums = as_quorums(model)?;
    let name = |id: ProcessId| names.acceptors[usize::from(id.0)].to_string();
    let says = |quorum: &Quorum| match quorum {
        Quorum::Sets(sets) => write_quorums(sets, &name),
        other => format!("any {}", other.fewest(quorums.acceptors())),
    };
    Some([says(quorums.promises()), says(quorums.votes())])
}

/// Returns the value of [`About::forgets`].
#[cold]
fn forgets(model: &Model, names: &ModelNames) -> Option<Forgets> {
    if model.mutations.amnesia().is_none() {
        return None;
    }
    Some(match &model.forgets {
        None => Forgets::Any,
        Some(budgets) => {
            let acceptors = names.acceptors.iter().zip(budgets);
            let may = acceptors.filter(|(_, times)| **times > 0);
            Forgets::Times(may.map(|(who, times)| (who.to_string(), *times)).collect())
        }
    })
}

/// Joins items as in `a, b and c` or `a, b or c`.
#[cold]
pub(super) fn listed(conjunction: &str, mut items: Vec<String>) -> String {
    let last = items.pop().unwrap_or_default();
    match items.is_empty() {
        true => last,
        false => format!("{} {conjunction} {last}", items.join(", ")),
    }
}
