//! Builds the [`About`] of a single-decree model, which describes what a model check covers, and writes the sentences
//! in [`About::says`]. Multi-Paxos reuses the sentences about quorums, fairness and amnesia.
//!
//! The model has one proposer per ballot. A *stand-in* is such a proposer that represents a process of the scenario
//! under another name.

use crate::base::ProcessSet;
use crate::checker::{BALLOT_LIMIT, Fair, Model, ModelNames, Property, Symmetry, Wanted};
use crate::protocol::rule::Rule;
use crate::protocol::{Invariant, ProtocolName};
use crate::scenario::Scenario;
use crate::simulation::shorten_value;

use super::Question;
use super::about::{About, AboutBallot, AboutProposal, Forgets, as_quorums, because, listed};
use super::proposals::{BallotProposer, Proposal, Proposals, StandIn};

impl About {
    /// Describes the single-decree model that was built for the user's query, `question`.
    #[cold]
    pub(super) fn of(
        question: &Question,
        scenario: Option<&Scenario>,
        model: &Model,
        names: &ModelNames,
        proposals: &Proposals,
    ) -> Self {
        let mutations = |variants| {
            let all = model.mutations.rules();
            let asked = all.filter(|its| its.is_variant() == variants);
            asked.map(Rule::name).collect()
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
            takes_more_ballots: model.rule_that_needs_ballots().map(|(_, ballots)| ballots),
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

    /// Describes who proposes which value in each ballot.
    #[cold]
    fn describe_ballots(&self, owners: &[BallotProposer]) -> Vec<String> {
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
        let ballots = self.proposals.iter().zip(owners);
        let lines = ballots.map(|(ballot, owner)| {
            let number = ballot.ballot + 1;
            let value = quoted(ballot.proposes.as_deref().unwrap_or_default());
            // Explain a stand-in only if the model uses its name, which it does not if a broken rule makes one proposer
            // own every ballot.
            let stands_in = match *owner.name == *ballot.proposer {
                true => stands_in(owner),
                false => String::new(),
            };
            format!(
                "ballot {number}: {}{stands_in} proposes {value}",
                ballot.proposer
            )
        });
        lines.collect()
    }

    /// Describes a protocol without ballots, its proposals, and how many crashes it tolerates.
    #[cold]
    fn describe_without_ballots(&self, owners: &[BallotProposer]) -> Vec<String> {
        let meaning = ProtocolName::named(self.protocol).map_or("", ProtocolName::meaning);
        let meaning = meaning.trim_end_matches('.').to_ascii_lowercase();
        let mut says = vec![format!("protocol {}: {meaning}", self.protocol)];
        let proposals = self.proposals.iter().zip(owners);
        says.extend(proposals.map(|(proposal, owner)| {
            let value = quoted(proposal.proposes.as_deref().unwrap_or_default());
            format!("{}{} proposes {value}", owner.name, stands_in(owner))
        }));
        // The model has no state in which an acceptor is down, so the search cannot show how many crashes are
        // tolerated. Say it in a sentence instead.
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

    /// Describes the proposals that the model adds to the scenario's, and those that it leaves out.
    #[cold]
    fn describe_changed_proposals(&self, model: &Model, proposals: &Proposals) -> Vec<String> {
        let mut says = Vec::new();
        if !self.added.is_empty() {
            let mut added = Vec::new();
            for one in &proposals.added {
                // If a broken rule concerns a proposer's own earlier ballots, one proposer makes every proposal, so
                // name that one.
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
            // The most proposals to name. A long script may have thousands.
            const MAX_NAMED: usize = 3;
            let mut out = Vec::new();
            for AboutProposal { proposer, value } in self.left_out.iter().take(MAX_NAMED) {
                out.push(format!("{} from {proposer}", quoted(value)));
            }
            if self.left_out.len() > MAX_NAMED {
                out.push(format!("{} more", self.left_out.len() - MAX_NAMED));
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

    /// Describes the property and what is not checked, or the fairness assumption if the property is liveness.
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
            format!(
                "not checked: the {others} other invariants; to check them, set the property to “all”"
            ),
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
        // These proposers must start their ballots, but need not go on to phase 2.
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

/// Returns a remark in parentheses that says which process a ballot's proposer represents and why, or an empty string.
#[cold]
fn stands_in(owner: &BallotProposer) -> String {
    match &owner.stands_for {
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

#[cold]
fn ballots(model: &Model, names: &ModelNames, owners: &[BallotProposer]) -> Vec<AboutBallot> {
    let all = (0..model.ballots).zip(&names.proposers);
    let ballots = all.map(|(ballot, proposer)| {
        let owner = owners.get(ballot as usize);
        let own = model.own_values.as_ref();
        // If any ballot may propose any value, there is no value to name.
        let own = own
            .filter(|_| model.binds_values())
            .map(|own_values| own_values[ballot as usize]);
        AboutBallot {
            ballot,
            proposer: proposer.to_string(),
            stands_for: owner
                .and_then(|owner| owner.stands_for.as_ref())
                .map(|(who, _)| who.to_string()),
            proposes: own.map(|value| names.values[value as usize].to_string()),
        }
    });
    ballots.collect()
}

fn quoted(value: &str) -> String {
    format!("“{}”", shorten_value(value))
}
