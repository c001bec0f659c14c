//! The options that describe a model, which `check` explores and `export --as tla` writes for TLC, the TLA+ model
//! checker.

use paxos_playground::checker::FORGET_LIMIT;
use paxos_playground::protocol::{AnyMutation, ProtocolName, multi};
use paxos_playground::question::{Extension, Query, properties};
use paxos_playground::simulation::WEIGHT_LIMIT;

use super::options::{Parser, one_of, per_acceptor, small, text};

/// Returns the protocols that can be checked without a scenario.
pub fn protocols() -> impl Iterator<Item = ProtocolName> {
    ProtocolName::ALL
        .into_iter()
        .filter(|protocol| protocol.has_ballots())
}

/// The model options. Quorums, rules and properties stay text until the protocol is known.
#[derive(clap::Args)]
pub struct ModelOptions {
    /// number of values (default: 2); with a scenario, this lets any ballot
    /// propose any value
    #[arg(long, value_name = "n", value_parser = Parser::new(small), verbatim_doc_comment)]
    values: Option<u32>,
    /// number of ballots (default: 2). With a scenario, the default is one per
    /// proposal: at least 2 and at most 4 (3 with five or six acceptors, 2 with
    /// more)
    #[arg(long, value_name = "n", value_parser = Parser::new(small), verbatim_doc_comment)]
    ballots: Option<u32>,
    /// the phase 1 quorum (default: a majority). Give a size, or sets: 'A,B|C,D'
    /// means either pair, and '2 of A,B,C + 1 of D,E' needs both parts
    #[arg(long, value_name = "quorum", value_parser = text(), verbatim_doc_comment)]
    phase1: Option<String>,
    /// the phase 2 quorum, in the same notation
    #[arg(long, value_name = "quorum", value_parser = text())]
    phase2: Option<String>,
    /// both quorums at once: 'grid: A,B|C,D' (phase 1 needs a full row, phase 2
    /// one acceptor from each row) or '2 of each: A,B,C|D,E,F'
    #[arg(long, value_name = "shape", value_parser = text(), verbatim_doc_comment)]
    quorums: Option<String>,
    /// give an acceptor weight n instead of 1; quorum sizes then mean total
    /// weight (repeatable)
    #[arg(long, value_name = "who:n", verbatim_doc_comment)]
    #[arg(value_parser = per_acceptor(WEIGHT_LIMIT.into(), "A:2"))]
    weight: Vec<(String, u32)>,
    /// number of Multi-Paxos log slots (default: 2)
    #[arg(long, value_name = "n", value_parser = Parser::new(small))]
    slots: Option<u32>,
    /// how Multi-Paxos leaders fill slots: free (in any order), log (in order,
    /// with no-ops in gaps) or view (like log, with one quorum of promises for
    /// all slots; the default)
    #[arg(long, value_name = "name", verbatim_doc_comment)]
    #[arg(value_parser = one_of(multi::Style::named, multi::Style::ALL.map(multi::Style::name)))]
    style: Option<multi::Style>,
    /// break this rule of the protocol (repeatable)
    #[arg(long = "break", value_name = "rule")]
    #[arg(value_parser = text().offering(of_all(|protocol| rule_names(protocol, false))).offering(of_extensions(Extension::rules)))]
    broken: Vec<String>,
    /// use this safe variant of a rule (repeatable)
    #[arg(long, value_name = "name")]
    #[arg(value_parser = text().offering(of_all(|protocol| rule_names(protocol, true))))]
    variant: Vec<String>,
    /// with an amnesia rule, let only this acceptor lose its state, at most n
    /// times (repeatable; default: any acceptor, any number of times)
    #[arg(long, value_name = "who:n", verbatim_doc_comment)]
    #[arg(value_parser = per_acceptor(FORGET_LIMIT, "B:1"))]
    forgets: Vec<(String, u32)>,
    /// the property to check, or `all` for every invariant of the protocol
    /// (default: the one the scenario expects to fail, or else agreement).
    /// In Multi-Paxos, a broken rule selects the property that it threatens
    #[arg(long, value_name = "name", verbatim_doc_comment)]
    #[arg(value_parser = text().offering(of_all(property_names)).offering(of_extensions(Extension::properties)).offering(of_programs()))]
    pub property: Option<String>,
    /// find the shortest path to a state, or to an event listed below. A state
    /// is a comma-separated list of terms that must all hold: A=1:x (A's latest
    /// vote is for x in ballot 1), A=- (A has no vote), A^2 (A has promised
    /// ballot 2), chosen=x, chosen=- (nothing is chosen). x, y and z are the
    /// first three values, and ballots are numbered in order. In Multi-Paxos, a
    /// term or event may name a slot (default: 1), as in `A[2]=1:x` or
    /// `chosen[2]=no-op`
    #[arg(long, value_name = "state", value_parser = text(), verbatim_doc_comment)]
    reach: Vec<String>,
    /// for --property decides, assume that this acceptor, or this ballot's
    /// proposer, keeps taking steps while it can (repeatable; default: the last
    /// ballot's proposer and a quorum)
    #[arg(long, value_name = "who", value_parser = text(), verbatim_doc_comment)]
    fair: Vec<String>,
}

impl ModelOptions {
    /// Returns the names of the options that were given.
    pub fn given(&self) -> impl Iterator<Item = &'static str> {
        let options = [
            ("values", self.values.is_some()),
            ("ballots", self.ballots.is_some()),
            ("phase1", self.phase1.is_some()),
            ("phase2", self.phase2.is_some()),
            ("quorums", self.quorums.is_some()),
            ("weight", !self.weight.is_empty()),
            ("slots", self.slots.is_some()),
            ("style", self.style.is_some()),
            ("break", !self.broken.is_empty()),
            ("variant", !self.variant.is_empty()),
            ("forgets", !self.forgets.is_empty()),
            ("property", self.property.is_some()),
            ("reach", !self.reach.is_empty()),
            ("fair", !self.fair.is_empty()),
        ];
        options
            .into_iter()
            .filter_map(|(name, is_given)| is_given.then_some(name))
    }

    /// Turns the options into a query. Names of rules and properties stay unchecked until the query's protocol is
    /// known.
    pub fn query(&self) -> Result<Query, String> {
        let mut query = Query::default();
        (query.values, query.ballots) = (self.values, self.ballots);
        (query.slots, query.style) = (self.slots, self.style);
        (query.phase1, query.quorums.phase1) = quorum("phase1", self.phase1.as_deref())?;
        (query.phase2, query.quorums.phase2) = quorum("phase2", self.phase2.as_deref())?;
        query.quorums.shape = self.quorums.clone();
        query.quorums.weights = self.weight.clone();
        query.broken = self.broken.clone();
        query.variants = self.variant.clone();
        query.forgets = self.forgets.clone();
        query.property = self.property.clone();
        query.reach = (!self.reach.is_empty()).then(|| self.reach.join(", "));
        let fair = self.fair.iter().flat_map(|names| names.split(','));
        query.fair = fair.map(|name| name.trim().to_owned()).collect();
        Ok(query)
    }
}

/// Reads a quorum as either a size or sets of acceptors.
fn quorum(option: &str, text: Option<&str>) -> Result<(Option<u32>, Option<String>), String> {
    match text.map(str::trim) {
        // A number is always a size. A quorum of just an acceptor named 2 is written `1 of 2`.
        Some(size) if size.parse::<u64>().is_ok() => Ok((Some(small(option, size)?), None)),
        _ => Ok((None, text.map(String::from))),
    }
}

/// Returns a protocol's safe variants, or with `variants` false, its broken rules. Both are *mutations*: switches that
/// change one rule of the protocol.
pub fn rules(protocol: ProtocolName, variants: bool) -> impl Iterator<Item = AnyMutation> {
    protocol
        .mutations()
        .into_iter()
        .filter(move |rule| rule.is_variant() == variants)
}

fn rule_names(protocol: ProtocolName, variants: bool) -> Vec<&'static str> {
    rules(protocol, variants).map(AnyMutation::name).collect()
}

fn property_names(protocol: ProtocolName) -> Vec<&'static str> {
    properties(protocol)
        .into_iter()
        .map(|(name, _)| name)
        .collect()
}

/// Returns the properties that only programs have.
fn of_programs() -> Vec<&'static str> {
    let shared = of_all(property_names);
    let names = paxos_program::Property::ALL.iter().map(|it| it.name());
    names.filter(|name| !shared.contains(name)).collect()
}

/// Returns the names of the rules or properties of the extensions (leases and reconfiguration), except those that are
/// also a protocol's property.
fn of_extensions(
    described: fn(Extension) -> Vec<(&'static str, &'static str)>,
) -> Vec<&'static str> {
    let shared = of_all(property_names);
    let names = Extension::ALL
        .into_iter()
        .flat_map(described)
        .map(|(name, _)| name);
    names.filter(|name| !shared.contains(name)).collect()
}

/// Returns the union of `names` over all protocols.
fn of_all(names: impl Fn(ProtocolName) -> Vec<&'static str>) -> Vec<&'static str> {
    let mut all = Vec::new();
    for name in protocols().flat_map(names) {
        if !all.contains(&name) {
            all.push(name);
        }
    }
    all
}
