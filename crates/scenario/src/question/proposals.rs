//! Assigns a scenario's proposals to the ballots of its single-decree model.
//!
//! In the model, each ballot has its own proposer, and proposers are separate from acceptors. A process that proposes
//! twice or also votes is therefore represented by a *stand-in* with a name such as `P·1`.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::base::ProcessId;
use crate::checker::{BALLOT_LIMIT, first_free};
use crate::simulation::{Command, NAME_LIMIT};

use crate::scenario::Scenario;

/// Returns the default limit on the ballots of a model with this many acceptors.
///
/// Each ballot multiplies the number of states by a factor that grows with the acceptors. Within this limit and for up
/// to eleven acceptors, Paxos has at most seven million states; the worst case is six acceptors with three ballots.
/// Five acceptors with a fourth ballot would have more than 150 million.
#[must_use]
pub fn most_ballots(acceptors: usize) -> u32 {
    match acceptors {
        0..=4 => 4,
        5 | 6 => 3,
        _ => 2,
    }
}

/// The proposals of a model, and how they differ from the scenario's.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Proposals {
    /// The proposer and value of each ballot, lowest ballot first. Empty if the scenario has no proposer.
    pub(super) ballots: Vec<BallotProposer>,
    /// The number of ballots.
    pub(super) count: u32,
    /// The proposals that were added so that two values compete.
    pub(super) added: Vec<Proposal>,
    /// The proposals that got no ballot.
    pub(super) left_out: Vec<Proposal>,
    /// The number of proposals, including the added ones and those that got no ballot.
    pub(super) all: usize,
}

/// A value and the process that proposes it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Proposal {
    /// The scenario's process, or `None` if the proposer exists only in the model.
    pub(super) process: Option<ProcessId>,
    pub(super) proposer: Arc<str>,
    pub(super) value: Arc<str>,
}

impl Proposal {
    fn by(scenario: &Scenario, process: ProcessId, value: Arc<str>) -> Self {
        Self {
            process: Some(process),
            proposer: scenario.setup.spec(process).name.clone(),
            value,
        }
    }
}

/// A ballot's proposer in the model, and its value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct BallotProposer {
    /// The proposer's name, which differs from that of every acceptor and every other ballot's proposer.
    pub(super) name: Arc<str>,
    /// If the proposer is a stand-in, the name of the process that it represents, and the reason.
    pub(super) stands_for: Option<(Arc<str>, StandIn)>,
    pub(super) value: Arc<str>,
}

/// The reason why a process needs a stand-in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StandIn {
    /// The process is also an acceptor.
    Votes,
    /// The process already proposes in a lower ballot.
    Again,
}

impl Proposals {
    /// Assigns a scenario's proposals to `ballots` ballots. The default is one per proposal, but at least 2 and at most
    /// [`most_ballots`].
    ///
    /// Agreement is trivial with one value, so a second is added if there is a ballot for it. With `any_value`, each
    /// ballot may propose every value, and nothing is added.
    #[cold]
    pub(super) fn of(scenario: &Scenario, ballots: Option<u32>, any_value: bool) -> Self {
        let mut all = scripted(scenario);
        let mut added = Vec::new();
        if any_value && all.is_empty() {
            // Only the proposers' names matter here. The value is a placeholder.
            let hello = Arc::<str>::from("Hello");
            all = idle(scenario, &all)
                .map(|id| Proposal::by(scenario, id, hello.clone()))
                .collect();
        } else if !any_value {
            added = missing(scenario, &all, ballots.map_or(2, |ballots| ballots.min(2)));
            all.extend(added.iter().cloned());
        }
        // Move a second value to the second ballot, so that even two ballots can conflict.
        let other = all.iter().position(|later| later.value != all[0].value);
        if let Some(other) = other {
            let other = all.remove(other);
            all.insert(1, other);
        }
        let limit = most_ballots(scenario.names(|roles| roles.acceptor).len());
        // It takes at least two ballots for one to contradict another.
        let usual = (all.len() as u32).clamp(2, limit);
        let count = ballots.unwrap_or(usual);
        // Name at most `BALLOT_LIMIT` proposers. A higher count is rejected later, when the model is validated.
        let named = count.min(BALLOT_LIMIT) as usize;
        let mut names = Names::of(scenario, &added);
        // If there are more ballots than proposals, the same proposers retry, as they would in a run.
        let owners = all.iter().cycle().take(named);
        let owners = owners
            .map(|proposal| names.next_proposer(scenario, proposal))
            .collect();
        Self {
            ballots: owners,
            count,
            left_out: all.get(named..).unwrap_or_default().to_vec(),
            all: all.len(),
            added,
        }
    }

    /// Returns the distinct values in order of first use, and the index of each ballot's value among them.
    pub(super) fn values(&self) -> (Vec<Arc<str>>, Vec<u32>) {
        let mut values: Vec<Arc<str>> = Vec::new();
        let of_ballots = self.ballots.iter().map(|owner| {
            let known = values.iter().position(|value| *value == owner.value);
            known.unwrap_or_else(|| {
                values.push(owner.value.clone());
                values.len() - 1
            }) as u32
        });
        let of_ballots = of_ballots.collect();
        (values, of_ballots)
    }
}

/// Returns the distinct proposals of the script, in order of time.
fn scripted(scenario: &Scenario) -> Vec<Proposal> {
    let mut commands: Vec<_> = scenario.commands().collect();
    // A script need not be sorted by time. The stable sort preserves the order of simultaneous commands.
    commands.sort_by_cached_key(|(at, _)| at.0);
    let mut known = BTreeSet::new();
    let mut proposals = Vec::new();
    for (_, command) in commands {
        if let Command::Propose { process, value } = command
            && known.insert(format!("{} {value}", process.0))
        {
            proposals.push(Proposal::by(scenario, *process, value.clone()));
        }
    }
    proposals
}

/// Returns the proposers that make none of these proposals.
fn idle(scenario: &Scenario, proposals: &[Proposal]) -> impl Iterator<Item = ProcessId> {
    let mut busy = vec![false; scenario.setup.processes.len()];
    for id in proposals.iter().filter_map(|one| one.process) {
        busy[usize::from(id.0)] = true;
    }
    let all = scenario.setup.ids();
    all.filter(move |id| scenario.setup.spec(*id).roles.proposer && !busy[usize::from(id.0)])
}

/// Returns the proposals to add so that there are `wanted` distinct values. They go first to the scenario's proposers
/// that propose nothing, and then to new proposers.
fn missing(scenario: &Scenario, proposals: &[Proposal], wanted: u32) -> Vec<Proposal> {
    let has_no_proposer = !scenario
        .setup
        .processes
        .iter()
        .any(|spec| spec.roles.proposer);
    let mut values: Vec<Arc<str>> = Vec::new();
    for Proposal { value, .. } in proposals {
        if values.len() < wanted as usize && !values.contains(value) {
            values.push(value.clone());
        }
    }
    let mut taken: Vec<Arc<str>> = scenario.names(|_| true);
    let mut idle = idle(scenario, proposals);
    let mut added = Vec::new();
    // If the scenario has no proposer, add nothing: every ballot may then propose any value.
    while values.len() < wanted as usize && !has_no_proposer {
        let process = idle.next();
        let proposer = match process {
            Some(id) => scenario.setup.spec(id).name.clone(),
            None => invented(&mut taken),
        };
        // Take the first default value that is not proposed yet.
        let defaults = ["Hello", "World", "something else"].map(Arc::<str>::from);
        let value = first_free(defaults, |word| values.contains(word));
        values.push(value.clone());
        added.push(Proposal {
            process,
            proposer,
            value,
        });
    }
    added
}

/// Returns an unused proposer name, and adds it to `taken`.
fn invented(taken: &mut Vec<Arc<str>>) -> Arc<str> {
    let letters = "PQRSTU".chars().map(|letter| Arc::from(letter.to_string()));
    let numbered = (2..).map(|number| Arc::from(format!("P{number}")));
    let name = first_free(letters.chain(numbered), |name| taken.contains(name));
    taken.push(name.clone());
    name
}

/// Gives each ballot's proposer a unique name.
struct Names {
    /// The names of all processes and stand-ins.
    taken: Vec<Arc<str>>,
    /// The names of the proposers of earlier ballots.
    used: Vec<Arc<str>>,
}

impl Names {
    fn of(scenario: &Scenario, added: &[Proposal]) -> Self {
        let mut taken = scenario.names(|_| true);
        taken.extend(added.iter().map(|proposal| proposal.proposer.clone()));
        let used = Vec::new();
        Self { taken, used }
    }

    /// Names the proposer of the next ballot. A process keeps its own name for its first ballot, unless it is also an
    /// acceptor.
    fn next_proposer(&mut self, scenario: &Scenario, proposal: &Proposal) -> BallotProposer {
        let votes = |id| scenario.setup.spec(id).roles.acceptor;
        let stands_in = match proposal.process {
            Some(id) if votes(id) => Some(StandIn::Votes),
            _ if self.used.contains(&proposal.proposer) => Some(StandIn::Again),
            _ => None,
        };
        let name = match stands_in {
            Some(_) => numbered(&proposal.proposer, &mut self.taken),
            None => proposal.proposer.clone(),
        };
        self.used.push(name.clone());
        BallotProposer {
            name,
            stands_for: stands_in.map(|why| (proposal.proposer.clone(), why)),
            value: proposal.value.clone(),
        }
    }
}

/// Returns an unused name such as `P·1`, and adds it to `taken`.
pub(super) fn numbered(base: &str, taken: &mut Vec<Arc<str>>) -> Arc<str> {
    // Leave room for the dot and the number.
    let base: String = base.chars().take(NAME_LIMIT - 5).collect();
    let names = (1..).map(|number| Arc::from(format!("{base}·{number}")));
    let name = first_free(names, |name| taken.contains(name));
    taken.push(name.clone());
    name
}
