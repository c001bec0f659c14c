//! Who the acceptors of a run are and what makes a quorum, as the first line of a log says it that `paxos conform` reads.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::base::{ProcessSet, Quorum};
use crate::protocol::Mutation;
use crate::scenario::json::{list, quote};
use crate::simulation::Setup;

/// What a run is judged by.
#[derive(Clone, Debug, Serialize)]
pub struct Configuration {
    /// The version of this notation.
    pub paxos: u8,
    /// The name of the protocol, as in scenario files.
    pub protocol: &'static str,
    /// All acceptors.
    pub acceptors: Vec<String>,
    /// All proposers: of two ballots of a round that of the later one here is higher.
    pub proposers: Vec<String>,
    /// What makes a quorum of promises.
    pub phase1: QuorumShape,
    /// The same of votes.
    pub phase2: QuorumShape,
    /// How much acceptors weigh who do not weigh 1.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub weights: BTreeMap<String, u16>,
    /// What is done in another way that is as safe.
    pub variants: Vec<&'static str>,
    /// All that happened is there.
    pub complete: bool,
}

/// How many acceptors, what they have to weigh, or which sets.
#[derive(Clone, Debug, Serialize)]
#[serde(untagged)]
pub enum QuorumShape {
    /// So many, or so much.
    Size(u16),
    /// All of any of these.
    Sets(Vec<Vec<String>>),
}

impl Configuration {
    /// That of a cluster; nothing if it cannot be.
    pub fn of(setup: &Setup) -> Option<Self> {
        let quorums = setup.quorums().ok()?;
        let name = |id| setup.spec(id).name.to_string();
        let names = |set: &ProcessSet| set.iter().map(name).collect::<Vec<String>>();
        let shape = |quorum: &Quorum| match quorum {
            Quorum::Size(need) | Quorum::Weight { need, .. } => QuorumShape::Size(*need),
            Quorum::Sets(sets) => QuorumShape::Sets(sets.iter().map(names).collect()),
        };
        let proposers = setup.ids().filter(|id| setup.spec(*id).roles.proposer);
        let variants = setup.mutations.iter().filter(|its| its.is_variant());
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
            variants: variants.map(Mutation::name).collect(),
            complete: true,
        })
    }
}

/// What precedes the configuration in the first event of a ShiViz export.
#[doc(hidden)]
pub const CONFIGURATION_MARK: &str = " | configuration: ";

impl Configuration {
    /// Returns the line of JSON that declares other acceptors from a slot on.
    #[doc(hidden)]
    pub fn change_json(setup: &Setup, from: u32, members: &ProcessSet) -> String {
        let mut json = format!("{{\"paxos\":1,\"from\":{from},\"acceptors\":");
        list(&mut json, members.iter(), |json, id| {
            quote(json, &setup.spec(id).name)
        });
        json + "}"
    }

    /// Returns it as one line of JSON. Exports write this by hand, because browsers do not load a JSON library.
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
