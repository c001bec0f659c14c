//! The options that describe a model, which `check` explores and `export --as tla` writes for TLC.

use paxos_playground::checker::Property;
use paxos_playground::protocol::{Invariant, Mutation, multi};
use paxos_playground::question::{LogQuestion, Question};
use paxos_playground::simulation::WEIGHT_LIMIT;

use super::options::{Parser, one_of, per_acceptor, small, text, unknown};

/// The name of the replicated log protocol.
pub const LOG: &str = "multi-paxos";
/// The values of `--protocol`.
pub const PROTOCOLS: [&str; 2] = ["paxos", LOG];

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
    #[arg(value_parser = text().offering(union(rules(), log_rules())))]
    broken: Vec<String>,
    /// use this safe variant of a rule (repeatable)
    #[arg(long, value_name = "name")]
    #[arg(value_parser = one_of(Mutation::variant, Mutation::variants().map(Mutation::name)))]
    variant: Vec<Mutation>,
    /// the property to check, or `all` for every single-decree invariant
    /// (default: the one the scenario expects to fail, or else agreement).
    /// In Multi-Paxos, a broken rule selects the property that it threatens
    #[arg(long, value_name = "name", verbatim_doc_comment)]
    #[arg(value_parser = text().offering(union(properties(), log_properties())))]
    property: Option<String>,
    /// find the shortest path to a state, or to an event listed below. A state
    /// is a comma-separated list of terms that must all hold: A=1:x (A's latest
    /// vote is for x in ballot 1), A=- (A has no vote), A^2 (A has promised
    /// ballot 2), chosen=x, chosen=- (nothing is chosen). x, y and z are the
    /// first three values, and ballots are numbered in order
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
            ("property", self.property.is_some()),
            ("reach", !self.reach.is_empty()),
            ("fair", !self.fair.is_empty()),
        ];
        options
            .into_iter()
            .filter_map(|(name, is_given)| is_given.then_some(name))
    }

    /// Interprets the options for single-decree Paxos.
    pub fn question(&self) -> Result<Question, String> {
        if let Some(option) = self.given().find(|name| ["slots", "style"].contains(name)) {
            return Err(format!("--{option} requires --protocol {LOG}"));
        }
        let fair = self.fair.iter().flat_map(|names| names.split(','));
        let mut question = Question {
            values: self.values,
            ballots: self.ballots,
            property: self.property(Property::named, &properties())?,
            reach: (!self.reach.is_empty()).then(|| self.reach.join(", ")),
            fair: fair.map(|name| name.trim().to_owned()).collect(),
            ..Question::default()
        };
        (question.phase1, question.quorums.phase1) = quorum("phase1", self.phase1.as_deref())?;
        (question.phase2, question.quorums.phase2) = quorum("phase2", self.phase2.as_deref())?;
        question.quorums.shape = self.quorums.clone();
        question.quorums.weights = self.weight.clone();
        for name in &self.broken {
            let unknown = || unknown_rule(name, &rules(), &log_rules(), LOG);
            question
                .mutations
                .push(Mutation::broken_rule(name).ok_or_else(unknown)?);
        }
        question.mutations.extend(&self.variant);
        Ok(question)
    }

    /// Interprets the options for Multi-Paxos.
    pub fn log_question(&self) -> Result<LogQuestion, String> {
        let single_decree = ["quorums", "weight", "variant", "reach", "fair"];
        if let Some(option) = self.given().find(|name| single_decree.contains(name)) {
            return Err(not_for_log(option));
        }
        let size = |option, text: Option<&str>| text.map(|text| small(option, text)).transpose();
        let mut question = LogQuestion {
            values: self.values,
            ballots: self.ballots,
            slots: self.slots,
            phase1: size("phase1", self.phase1.as_deref())?,
            phase2: size("phase2", self.phase2.as_deref())?,
            style: self.style.unwrap_or_default(),
            property: self.property(multi::Property::named, &log_properties())?,
            ..LogQuestion::default()
        };
        for name in &self.broken {
            let unknown = || unknown_rule(name, &log_rules(), &rules(), "paxos");
            let rule = multi::Mutation::named(name).ok_or_else(unknown)?;
            question.mutations = question.mutations.with(rule);
        }
        Ok(question)
    }

    fn property<T>(
        &self,
        find: fn(&str) -> Option<T>,
        known: &[&str],
    ) -> Result<Option<T>, String> {
        let find = |name| find(name).ok_or_else(|| unknown("property", name, known));
        self.property.as_deref().map(find).transpose()
    }
}

/// Returns the error for an option that Multi-Paxos does not have.
pub fn not_for_log(option: &str) -> String {
    format!("--{option} does not apply to {LOG}")
}

/// Reads a quorum as either a size or sets of acceptors.
fn quorum(option: &str, text: Option<&str>) -> Result<(Option<u32>, Option<String>), String> {
    match text.map(str::trim) {
        // A number is always a size. A quorum of just an acceptor named 2 is written `1 of 2`.
        Some(size) if size.parse::<u64>().is_ok() => Ok((Some(small(option, size)?), None)),
        _ => Ok((None, text.map(String::from))),
    }
}

/// Returns the error for an unknown rule, which may be one of the `others` that `protocol` has.
fn unknown_rule(name: &str, known: &[&str], others: &[&str], protocol: &str) -> String {
    match others.contains(&name) {
        true => format!(
            "--break is {name:?}, which is a rule of another protocol: use --protocol {protocol}"
        ),
        false => unknown("break", name, known),
    }
}

fn rules() -> Vec<&'static str> {
    Mutation::broken_rules().map(Mutation::name).collect()
}

fn log_rules() -> Vec<&'static str> {
    multi::Mutation::ALL.map(multi::Mutation::name).into()
}

fn properties() -> Vec<&'static str> {
    [
        &Invariant::ALL.map(Invariant::name)[..],
        &["all", "decides"],
    ]
    .concat()
}

fn log_properties() -> Vec<&'static str> {
    multi::Property::ALL.map(multi::Property::name).into()
}

fn union(first: Vec<&'static str>, mut second: Vec<&'static str>) -> Vec<&'static str> {
    second.retain(|name| !first.contains(name));
    [first, second].concat()
}
