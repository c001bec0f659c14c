//! Questions to the checker about a scenario's cluster, and its answers in the terms of that cluster.
//!
//! A [`Query`] is the same for every protocol. Each protocol's [`Checkable`] turns it into a model, and a [`Check`]
//! searches that model, reports the result and replays a counterexample as a scenario. [`Question`] and [`LogQuestion`]
//! are the typed forms of a query for single-decree Paxos and Multi-Paxos.

mod about;
mod causes;
mod check;
mod checkable;
mod cluster;
mod counterexample;
mod coverage;
mod decree_report;
mod director;
mod duel;
mod evidence;
mod extension;
mod extension_query;
mod headline;
mod lease;
mod lease_replay;
mod log;
mod log_replay;
mod log_report;
mod pose;
mod proposals;
mod query;
mod reconfiguration;
mod reconfiguration_replay;
mod replay;
mod report;
mod steps;
mod wanted;

pub use about::{About, AboutBallot, AboutModel, AboutProposal, AboutScenario, Forgets};
pub use check::Check;
#[doc(hidden)]
pub use check::ExtensionModel;
pub use checkable::{Checkable, Outline, outline, properties};
pub use cluster::QuorumSets;
pub use counterexample::counterexample;
#[doc(hidden)]
pub use coverage::{matters_to_check, voids_check};
pub use duel::{DuelReport, play as play_duel};
pub use extension::Extension;
#[doc(hidden)]
pub use headline::violation;
pub use log::{LogQuestion, PosedLog};
pub use pose::Posed;
pub use proposals::most_ballots;
pub use query::Query;
pub use replay::{Replay, ReplayError, replay};
pub use report::{ActionOf, PosedModel, Report, Step};
pub use wanted::EVENTS;

use crate::checker::{Property, Symmetry};
use crate::protocol::Mutation;

/// What is asked of the checker. What is not given is a scenario's, or else usual.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Question {
    /// How many acceptors; 3 unless given. A scenario has its own.
    pub acceptors: Option<u32>,
    /// How many values; 2 unless given. Of a scenario: any ballot may propose any of them then.
    pub values: Option<u32>,
    /// How many ballots; 2 unless given. Of a scenario one for each proposal, from 2 to [`most_ballots`].
    pub ballots: Option<u32>,
    /// How many promises phase 1 needs.
    pub phase1: Option<u32>,
    /// How many votes phase 2 needs.
    pub phase2: Option<u32>,
    /// Which acceptors are a quorum, instead of how many: see [`QuorumSets`].
    pub quorums: QuorumSets,
    /// Rules that are broken or kept in another way, beside a scenario's.
    pub mutations: Vec<Mutation>,
    /// What is to hold. Unless given, what a scenario expects to fail, or else agreement.
    pub property: Option<Property>,
    /// Which states count as one. Unless given, every state counts; of a scenario, all that differ
    /// only in names do as one.
    pub symmetry: Option<Symmetry>,
    /// How often acceptors may forget, by their names or numbers from 0: those and no others. Unless
    /// given each may forget any number of times.
    pub forgets: Vec<(String, u32)>,
    /// A state that is looked for, as in `A=1:x, B=-, C^2, chosen=-`, or one of [`EVENTS`].
    pub reach: Option<String>,
    /// Who goes on as long as there is something to do, where it is asked whether a value is chosen in the
    /// end: acceptors by their names, ballots by their names or numbers from 1. Unless given, the proposer
    /// of the last ballot and as many acceptors as it needs.
    pub fair: Vec<String>,
}
