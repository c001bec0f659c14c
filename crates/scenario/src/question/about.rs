//! [`About`]: the description of a model check, with its bounds, rules, property and assumptions.
//!
//! It has fields for programs and sentences for people, and is the same on the command line, in the JavaScript module
//! and on the page. It is built once per check, so its functions are marked `#[cold]`, which keeps them small in builds
//! that are optimized for speed.

use std::ffi::OsStr;
use std::sync::Arc;

use serde::{Serialize, Serializer};

use crate::base::{ProcessId, ProcessSet, Quorum, Quorums};
use crate::checker::{
    BALLOT_LIMIT, Fair, Limits, Model, ModelNames, Property, Sets, Symmetry, Wanted,
};
use crate::protocol::{Invariant, Mutation, ProtocolName};
use crate::simulation::{shorten_value, write_quorums};

use super::Question;
use super::proposals::{BallotProposer, Proposal, Proposals, StandIn};
use crate::scenario::Scenario;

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
    /// The names of the safe variants in use.
    pub variants: Vec<&'static str>,
    /// The name of the property that is checked.
    pub property: &'static str,
    /// The state that is searched for, as the user wrote it.
    pub reach: Option<String>,
    /// The reason for checking this property: `asked` by the user, `expected` to fail by the scenario, or `usual` (the
    /// default).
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
        /// The duration of a grant.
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
        /// The window: a change that is chosen in slot s takes effect in slot s + `alpha`.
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
    /// The scenario's process that this proposer represents, if it has a different name.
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
    #[cold]
    pub(super) fn of(
        question: &Question,
        scenario: Option<&Scenario>,
        model: &Model,
        names: &ModelNames,
        proposals: &Proposals,
    ) -> Self {
        let mutations = |variants| {
            let all = model.mutations.iter();
            let asked = all.filter(|its| its.is_variant() == variants);
            asked.map(Mutation::name).collect()
        };
        let all = model.protocol.invariants();
        let not_asked = all.iter().filter(|one| !model.property.asks(*one));
        let mut about = Self {
            broken: mutations(false),
            variants: mutations(true),
            property: model.property.name(),
            reach: question.reach.clone(),
            property_because: because(question.property.is_some(), scenario),
            not_asked: not_asked.map(Invariant::name).collect(),
            proposals: ballots(model, names, &proposals.ballots),
            added: proposals.added.iter().map(AboutProposal::of).collect(),
            left_out: proposals.left_out.iter().map(AboutProposal::of).collect(),
            takes_more_ballots: model.takes_more_ballots().map(|(_, ballots)| ballots),
            ..Self::of_cluster(scenario, model, names)
        };
        // The sentences come last, because they are built from the fields.
        let mut says = match model.protocol.has_ballots() {
            true => about.describe_ballots(&proposals.ballots),
            false => about.describe_without_ballots(&proposals.ballots),
        };
        says.extend(about.describe_quorums(model, names));
        says.extend(about.describe_changed_proposals(model, proposals));
        says.extend(about.describe_property(model));
        says.extend(about.describe_symmetry(question, model));
        says.extend(about.describe_amnesia(model));
        about.says = says;
        about
    }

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

    /// Describes who proposes which value in each ballot.
    #[cold]
    fn describe_ballots(&self, slots: &[BallotProposer]) -> Vec<String> {
        // If every ballot may propose any value, one line covers them all.
        if self
            .proposals
            .iter()
            .all(|ballot| ballot.proposes.is_none())
        {
            let values = self.value_names.iter().map(|value| quoted(value));
            let values = listed("or", values.collect());
            let proposers = self.proposers.join(", ");
            return vec![format!(
                "ballots: one each for {proposers}, who may propose {values}"
            )];
        }
        let ballots = self.proposals.iter().zip(slots);
        let said = ballots.map(|(ballot, slot)| {
            let number = ballot.ballot + 1;
            let value = quoted(ballot.proposes.as_deref().unwrap_or_default());
            // Explain a stand-in only if the model uses its name. With some broken rules, one proposer owns every
            // ballot.
            let stands_in = match *slot.name == *ballot.proposer {
                true => stands_in(slot),
                false => String::new(),
            };
            format!(
                "ballot {number}: {}{stands_in} proposes {value}",
                ballot.proposer
            )
        });
        said.collect()
    }

    /// Describes a protocol without ballots, its proposals, and how many crashes it tolerates.
    #[cold]
    fn describe_without_ballots(&self, slots: &[BallotProposer]) -> Vec<String> {
        let meaning = ProtocolName::named(self.protocol).map_or("", ProtocolName::meaning);
        let meaning = meaning.trim_end_matches('.').to_ascii_lowercase();
        let mut says = vec![format!("protocol {}: {meaning}", self.protocol)];
        let proposals = self.proposals.iter().zip(slots);
        says.extend(proposals.map(|(proposal, slot)| {
            let value = quoted(proposal.proposes.as_deref().unwrap_or_default());
            format!("{}{} proposes {value}", slot.name, stands_in(slot))
        }));
        // The model has no state in which an acceptor is down, so state the fault tolerance here.
        let spare = self.acceptors - self.phase2;
        says.push(match (self.acceptors, spare) {
            (1, _) => "while the only acceptor is down, nothing can be chosen".into(),
            (all, 0) => format!("while any of the {all} acceptors is down, nothing can be chosen"),
            (all, spare) => {
                format!(
                    "while more than {spare} of {all} acceptors are down, nothing can be chosen"
                )
            }
        });
        says
    }

    /// Describes explicit quorum sets, and whether they intersect.
    #[cold]
    pub(super) fn describe_quorums(&self, model: &Model, names: &ModelNames) -> Option<String> {
        let [promises, votes] = self.quorums.as_ref()?;
        let list = |set: &ProcessSet| {
            let members = set
                .iter()
                .map(|id| names.acceptors[usize::from(id.0)].to_string());
            format!("{{{}}}", members.collect::<Vec<_>>().join(", "))
        };
        let meet = match as_quorums(model).and_then(|quorums| quorums.apart()) {
            None => "they always intersect".into(),
            Some((one, other)) => format!("{} and {} do not intersect", list(&one), list(&other)),
        };
        Some(format!(
            "quorums: phase 1 needs {promises}, phase 2 needs {votes}; {meet}"
        ))
    }

    #[cold]
    fn describe_changed_proposals(&self, model: &Model, proposals: &Proposals) -> Vec<String> {
        let mut says = Vec::new();
        if !self.added.is_empty() {
            let mut added = Vec::new();
            for one in &proposals.added {
                // With a rule about a proposer's own earlier ballots, one proposer makes every proposal.
                let is_shared = matches!(&self.proposers[..], [first, rest @ ..] if !rest.is_empty() && rest.iter().all(|it| it == first));
                let proposer = if is_shared {
                    &self.proposers[0]
                } else {
                    &*one.proposer
                };
                let is_new = one.process.is_none() && proposals.added.len() == 1 && !is_shared;
                let which = if is_new { ", which" } else { "" };
                added.push(format!("{proposer}{which} proposes {}", quoted(&one.value)));
            }
            let added = listed("and", added);
            // If every proposal was added, the scenario had none.
            let why = match proposals.all == proposals.added.len() {
                true => "the scenario proposes nothing",
                false => "agreement on a single value is trivial",
            };
            says.push(format!("added: {added}, since {why}"));
        }
        if !self.left_out.is_empty() {
            let all = proposals.all;
            // A long script may have thousands of proposals, so name only a few.
            const NAMED: usize = 3;
            let mut out = Vec::new();
            for AboutProposal { proposer, value } in self.left_out.iter().take(NAMED) {
                out.push(format!("{} from {proposer}", quoted(value)));
            }
            if self.left_out.len() > NAMED {
                out.push(format!("{} more", self.left_out.len() - NAMED));
            }
            let out = listed("and", out);
            if !model.protocol.has_ballots() {
                says.push(format!(
                    "left out: {out}, since at most {BALLOT_LIMIT} proposals can be checked"
                ));
                return says;
            }
            let room = (all as u32).min(BALLOT_LIMIT);
            let ballots = match self.ballots {
                1 => "is 1 ballot".to_owned(),
                more => format!("are {more} ballots"),
            };
            says.push(format!(
                "left out: {out}, since there {ballots} for {all} proposals; set ballots to {room} to \
                 include as many as possible"
            ));
        }
        says
    }

    #[cold]
    fn describe_property(&self, model: &Model) -> Vec<String> {
        if matches!(model.property, Property::All | Property::Reach) {
            return Vec::new();
        }
        if let (Property::Decides, Some(Wanted::Rest(fair))) = (model.property, &model.wanted) {
            return vec![self.describe_fairness(*fair)];
        }
        let expected = match self.property_because {
            "expected" => ", which the scenario expects to fail",
            _ => "",
        };
        let others = self.not_asked.len();
        vec![
            format!("property: {}{expected}", self.property),
            format!("not checked: the {others} other invariants; to check them, use property all"),
        ]
    }

    /// Describes the fairness assumption: the processes that must keep taking steps.
    #[cold]
    pub(super) fn describe_fairness(&self, fair: Fair) -> String {
        let bits = |set: u32, names: &[String]| {
            let all = names.iter().enumerate();
            let meant = all.filter(|(place, _)| set >> place & 1 == 1);
            meant.map(|(_, name)| name.clone()).collect::<Vec<_>>()
        };
        let acceptors = bits(fair.acceptors, &self.acceptor_names);
        let starts = bits(fair.starts & !fair.proposes, &self.proposers);
        let proposes = bits(fair.proposes, &self.proposers);
        let starts = starts
            .into_iter()
            .map(|name| format!("{name} (phase 1 only)"));
        let all: Vec<String> = proposes
            .into_iter()
            .chain(starts)
            .chain(acceptors)
            .collect();
        match all.is_empty() {
            true => "fairness: none; any process may stop".into(),
            false if fair.starts == 0 => format!(
                "fairness: assumed for {}, but for no proposer, so no ballot has to start",
                listed("and", all)
            ),
            false => format!(
                "fairness: assumed for {}; any other process may stop",
                listed("and", all)
            ),
        }
    }

    #[cold]
    fn describe_symmetry(&self, question: &Question, model: &Model) -> Vec<String> {
        let mut says = Vec::new();
        let asked = question.symmetry.unwrap_or_default();
        if asked.values && !model.symmetry.values {
            says.push(String::from(
                "symmetry: values are not interchangeable here, since each ballot has its own",
            ));
        }
        if model.symmetry != Symmetry::NONE {
            says.push(format!(
                "symmetry: {}; states that differ only in names are merged",
                self.symmetry
            ));
        } else if self.scenario.is_none() && question.symmetry.is_none() {
            says.push(String::from(
                "symmetry: none; every state counts, as in TLC",
            ));
        }
        says
    }

    #[cold]
    pub(super) fn describe_amnesia(&self, model: &Model) -> Option<String> {
        let lost = model.mutations.amnesia();
        let votes = if self.slots.is_some() {
            "its votes"
        } else {
            "its vote"
        };
        let what = match (lost.promise && model.protocol.has_ballots(), lost.vote) {
            (true, true) => format!("its promise and {votes}"),
            (true, false) => "its promise".into(),
            (false, _) => votes.into(),
        };
        Some(match self.forgets.as_ref()? {
            Forgets::Any => {
                format!("forgetting: each acceptor may forget {what} any number of times")
            }
            Forgets::Times(times) => {
                let who = times.iter().map(|(who, times)| match times {
                    1 => format!("{who} at most once"),
                    _ => format!("{who} at most {times} times"),
                });
                format!(
                    "forgetting: an acceptor may forget {what}: {}, and no other",
                    listed("and", who.collect())
                )
            }
        })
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

/// Returns a parenthesis that says which process a ballot's proposer represents and why, or an empty string.
#[cold]
fn stands_in(slot: &BallotProposer) -> String {
    match &slot.stands_for {
        Some((who, StandIn::Votes)) => format!(" (a stand-in for {who}, which also votes)"),
        Some((who, StandIn::Again)) => format!(" ({who} again)"),
        None => String::new(),
    }
}

impl AboutProposal {
    fn of(proposal: &Proposal) -> Self {
        Self {
            proposer: proposal.proposer.to_string(),
            value: proposal.value.to_string(),
        }
    }
}

/// Converts a model's quorums to the simulator's type, with acceptor numbers as process ids.
fn as_quorums(model: &Model) -> Option<Quorums> {
    let quorum = |size: u32, sets: &Sets| match sets.is_empty() {
        true => Quorum::Size(size as u16),
        false => {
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

#[cold]
fn ballots(model: &Model, names: &ModelNames, slots: &[BallotProposer]) -> Vec<AboutBallot> {
    let all = (0..model.ballots).zip(&names.proposers);
    let ballots = all.map(|(ballot, proposer)| {
        let slot = slots.get(ballot as usize);
        let own = model.own_values.as_ref();
        // If any ballot may propose any value, there is no value to name.
        let own = own
            .filter(|_| model.binds_values())
            .map(|own_values| own_values[ballot as usize]);
        AboutBallot {
            ballot,
            proposer: proposer.to_string(),
            stands_for: slot
                .and_then(|slot| slot.stands_for.as_ref())
                .map(|(who, _)| who.to_string()),
            proposes: own.map(|value| names.values[value as usize].to_string()),
        }
    });
    ballots.collect()
}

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

fn quoted(value: &str) -> String {
    format!("“{}”", shorten_value(value))
}

/// Joins items as in `a, b and c`, with the conjunction `conjunction`.
#[cold]
pub(super) fn listed(conjunction: &str, mut items: Vec<String>) -> String {
    let last = items.pop().unwrap_or_default();
    match items.is_empty() {
        true => last,
        false => format!("{} {conjunction} {last}", items.join(", ")),
    }
}
