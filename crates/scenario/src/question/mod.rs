//! Model-checker queries: turns a request or a scenario into a model, explains the result, and replays a
//! counterexample.
//!
//! A *question* here is a query to the model checker. Quiz questions are in [`prediction`](crate::prediction).
//!
//! The model checker explores every schedule of a small, abstract model in which acceptors, ballots and values are just
//! numbers. Users think in terms of a cluster with named processes. This module translates in both directions.
//!
//! # From a query to a report
//!
//! 1. A [`Query`] holds the user's options, in the same form for every protocol. It may come with a
//!    [`Scenario`](crate::scenario::Scenario), which then supplies the acceptors, quorums, broken rules and proposals.
//! 2. The protocol's [`Checkable`] implementation resolves the names of rules and properties. The result is a
//!    [`Question`] for single-decree Paxos, or a [`LogQuestion`] for Multi-Paxos.
//! 3. *Posing* the question builds a [`PosedModel`]: the bounded model, the names of its numbered parts, and an
//!    [`About`] that describes what is checked. Leases and membership changes have models of their own ([`Extension`]).
//! 4. A [`Check`] runs the search in slices, so that the caller can show progress or stop it.
//! 5. A [`Report`] gives the verdict, the statistics, and each step of a counterexample as a sentence.
//!
//! [`Query::start`] does steps 2 and 3 and returns the [`Check`].
//!
//! # A model is not the scenario's run
//!
//! The model ignores the scenario's timing and network faults, because it explores every delay, loss and duplication
//! anyway. It also needs a chance to fail: if a single-decree scenario proposes only one value, a second proposal is
//! added. [`About::says`] lists such adjustments.
//!
//! A search without a violation proves something only if the model covers everything that matters. `coverage.rs`
//! classifies each setting and command of the scenario as modeled, irrelevant or left out. If something is left out, or
//! the bounds are too small for the property to fail, [`Report::vacuous`] says so.
//!
//! # From a counterexample to a scenario
//!
//! A counterexample is a *trace*: a list of the model's actions. To show it, [`replay()`] writes a script for a
//! simulated cluster whose network holds every message. The script releases exactly the messages that the trace
//! receives, one step at a time. The cluster runs the real protocol code, so it reaches the violation by itself, which
//! also confirms that the model agrees with that code. [`counterexample()`] adds a title and a note for each step.

mod about;
mod about_sentences;
mod causes;
mod check;
mod checkable;
mod cluster;
mod counterexample;
mod coverage;
mod decree_report;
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
mod script_builder;
mod steps;
mod target;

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
pub use target::EVENTS;

use crate::checker::{Property, Symmetry};
use crate::protocol::Mutation;

/// A model-checker query about single-decree Paxos. A field that is not set comes from the scenario, or else has a
/// default.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Question {
    /// The number of acceptors; 3 by default. Cannot be combined with a scenario.
    pub acceptors: Option<u32>,
    /// The number of values; 2 by default. If it is set for a scenario, any ballot may propose any value.
    pub values: Option<u32>,
    /// The number of ballots; 2 by default. With a scenario, the default is one per proposal, but at least 2 and at
    /// most [`most_ballots`].
    pub ballots: Option<u32>,
    /// The size of a phase 1 quorum.
    pub phase1: Option<u32>,
    /// The size of a phase 2 quorum.
    pub phase2: Option<u32>,
    /// Explicit quorum sets or weights, instead of sizes.
    pub quorums: QuorumSets,
    /// The broken rules and safe variants, in addition to a scenario's.
    pub mutations: Vec<Mutation>,
    /// The property to check. Defaults to the invariant that a scenario expects to fail, or else to agreement.
    pub property: Option<Property>,
    /// The symmetry reduction, which merges states that differ only in names. By default it is on for a scenario and
    /// off otherwise.
    pub symmetry: Option<Symmetry>,
    /// How many times each acceptor may lose its storage. Acceptors are given by name or by number from 0, and unlisted
    /// ones never do. If the list is empty, there is no limit.
    pub forgets: Vec<(String, u32)>,
    /// A state to search for, such as `A=1:x, B=-, C^2, chosen=-`, or a name from [`EVENTS`].
    pub reach: Option<String>,
    /// The fairness assumption for checking that a value is eventually chosen: the processes that keep taking steps. An
    /// acceptor is given by its name. A proposer is given by its name, or by its ballot's name or number (counting from
    /// 1). Defaults to the proposer of the highest ballot and a quorum of acceptors.
    pub fair: Vec<String>,
}
