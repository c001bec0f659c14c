//! A run's acceptors and quorums, in the form of the first line of a trace: the file of protocol events that `paxos
//! conform` validates.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::base::{ProcessSet, Quorum};
use crate::protocol::rule::Rule;
use crate::scenario::json::{list, quote};
use crate::simulation::Setup;

/// The cluster configuration against which a trace is validated.
#[derive(Clone, Debug, Serialize)]
pub struct Configuration {
    /// The version of the trace format.
    pub paxos: u8,
    /// The name of the protocol, as in scenario files.
    pub protocol: &'static str,
    /// The names of all acceptors.
    pub acceptors: Vec<String>,
    /// The names of all proposers. Within a round, the ballot of a later proposer in this list is higher.
    pub proposers: Vec<String>,
    /// The quorums of phase 1.
    pub phase1: QuorumShape,
    /// The quorums of phase 2.
    pub phase2: QuorumShape,
    /// The weights of the acceptors whose weight is not 1.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub weights: BTreeMap<String, u16>,
    /// The names of the safe variants of the protocol's rules that are in use.
    pub variants: Vec<&'static str>,
    /// Whether the trace contains everything that happened.
    pub complete: bool,
}

/// The quorums of one phase, as a size or as explicit sets.
#[derive(Clone, Debug, Serialize)]
#[serde(untagged)]
pub enum QuorumShape {
    /// A number of acceptors, or their total weight if there are weights.
    Size(u16),
    /// Sets of acceptors, each of which is a quorum.
    Sets(Vec<Vec<String>>),
}

impl Configuration {
    /// Returns a setup's configuration, or `None` if its quorums are invalid.
    pub fn of(setup: &Setup) -> Option<Self> {
        let quorums = setup.quorums().ok()?;
        let name = |id| setup.spec(id).name.to_string();
        let names = |set: &ProcessSet| set.iter().map(name).collect::<Vec<String>>();
        let shape = |quorum: &Quorum| match quorum {
            Quorum::Size(need) | Quorum::Weight { need, .. } => QuorumShape::Size(*need),
            Quorum::Sets(sets) => QuorumShape::Sets(sets.iter().map(names).collect()),
        };
        let proposers = setup.ids().filter(|id| setup.spec(*id).roles.proposer);
        let variants = setup.mutations.rules().filter(|its| its.is_variant());
        let mut weights = BTreeMap::new();
        weights.extend(
            setup
                .uneven
                .weights
                .iter()
                .map(|(id, weight)| (name(*id), *weight)),
        );
        Some(Self {
            paxos: 1,
            protocol: setup.protocol.name(),
            acceptors: names(quorums.acceptors()),
            proposers: proposers.map(name).collect(),
            phase1: shape(quorums.promises()),
            phase2: shape(quorums.votes()),
            weights,
            variants: variants.map(Rule::name).collect(),
            complete: true,
        })
    }
}

/// The text that precedes the configuration in the first event of a log that is exported for the ShiViz visualizer.
#[doc(hidden)]
pub const CONFIGURATION_MARK: &str = " | configuration: ";

impl Configuration {
    /// Returns the line of JSON that declares `members` to be the complete set of acceptors from slot `from` on.
    #[doc(hidden)]
    pub fn change_json(setup: &Setup, from: u32, members: &ProcessSet) -> String {
        let mut json = format!("{{\"paxos\":1,\"from\":{from},\"acceptors\":");
        list(&mut json, members.iter(), |json, id| {
            quote(json, &setup.spec(id).name)
        });
        json + "}"
    }

    /// Returns the configuration as one line of JSON, for embedding in exported files. Unlike the derived `Serialize`,
    /// it omits `complete`, so the file does not claim to contain everything that happened. It is written by hand,
    /// because the web page does not include serde_json.
    #[doc(hidden)]
    pub fn to_json(&self) -> String {
        let names =
            |json: &mut String, names: &[String]| list(json, names, |json, name| quote(json, name));
        let mut json = format!(
            "{{\"paxos\":{},\"protocol\":\"{}\"",
            self.paxos, self.protocol
        );
        for (field, all) in [
            ("acceptors", &self.acceptors),
            ("proposers", &self.proposers),
        ] {
            json += &format!(",\"{field}\":");
            names(&mut json, all);
        }
        for (field, quorum) in [("phase1", &self.phase1), ("phase2", &self.phase2)] {
            json += &format!(",\"{field}\":");
            match quorum {
                QuorumShape::Size(size) => json += &size.to_string(),
                QuorumShape::Sets(sets) => list(&mut json, sets, |json, set| names(json, set)),
            }
        }
        for (index, (name, weight)) in self.weights.iter().enumerate() {
            json += if index == 0 { ",\"weights\":{" } else { "," };
            quote(&mut json, name);
            json += &format!(
                ":{weight}{}",
                if index + 1 == self.weights.len() {
                    "}"
                } else {
                    ""
                }
            );
        }
        json += ",\"variants\":";
        list(&mut json, &self.variants, |json, name| quote(json, name));
        json + "}"
    }
}
