//! Who proposes what in which ballot of a scenario's model.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::base::ProcessId;
use crate::checker::{BALLOT_LIMIT, first_free};
use crate::simulation::{Command, NAME_LIMIT};

use crate::scenario::Scenario;

/// The most ballots of a model of so many acceptors, unless somebody asks for more: each ballot
/// makes a search longer by a factor that grows with the acceptors. Within these bounds Paxos has at
/// most seven million states (six acceptors, three ballots) up to eleven acceptors; five acceptors
/// with a fourth ballot have more than 150 million.
#[must_use]
pub fn most_ballots(acceptors: usize) -> u32 {
    match acceptors {
        0..=4 => 4,
        5 | 6 => 3,
        _ => 2,
    }
}

/// The proposals of a model, and what became of the scenario's.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Proposals {
    /// One for each ballot, lowest ballot first. None if nobody can propose anything.
    pub(super) ballots: Vec<Slot>,
    /// How many ballots there are.
    pub(super) count: u32,
    /// Those that the scenario does not have, so that there are two values.
    pub(super) added: Vec<Proposal>,
    /// Those of the scenario that got no ballot.
    pub(super) left_out: Vec<Proposal>,
    /// How many proposals there are, those that got no ballot included.
    pub(super) all: usize,
}

/// Somebody proposes something.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Proposal {
    /// The scenario's process, or nobody's if it was invented.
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

/// A ballot's proposer in the model.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Slot {
    /// What it is called: a name that no other ballot's proposer has, and no acceptor.
    pub(super) name: Arc<str>,
    /// For whom it stands in, and why.
    pub(super) stands_for: Option<(Arc<str>, StandIn)>,
    pub(super) value: Arc<str>,
}

/// Why a ballot's proposer has another name than the scenario's process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StandIn {
    /// That one votes, too: in the model proposers and acceptors are apart.
    Votes,
    /// That one has a lower ballot already.
    Again,
}

impl Proposals {
    /// Those of a scenario for so many ballots; unless told, one for each proposal, from 2 to
    /// [`most_ballots`].
    ///
    /// Agreement about one value says nothing. So there are two, wherever there is a ballot for the
    /// second, unless `any_value` says that each ballot may propose whatever there is.
    #[cold]
    pub(super) fn of(scenario: &Scenario, ballots: Option<u32>, any_value: bool) -> Self {
        let mut all = scripted(scenario);
        let mut added = Vec::new();
        if any_value && all.is_empty() {
            // Their names count, and no value is theirs.
            let hello = Arc::<str>::from("Hello");
            all = idle(scenario, &all)
                .map(|id| Proposal::by(scenario, id, hello.clone()))
                .collect();
        } else if !any_value {
            added = missing(scenario, &all, ballots.map_or(2, |ballots| ballots.min(2)));
            all.extend(added.iter().cloned());
        }
        // Whatever there is room for, two values come first: nothing can disagree before the second.
        let other = all.iter().position(|later| later.value != all[0].value);
        if let Some(other) = other {
            let other = all.remove(other);
            all.insert(1, other);
        }
        let most = most_ballots(scenario.names(|roles| roles.acceptor).len());
        // At least two: what is chosen in one ballot can only be contradicted in another.
        let usual = (all.len() as u32).clamp(2, most);
        let count = ballots.unwrap_or(usual);
        // More are refused by the model itself.
        let named = count.min(BALLOT_LIMIT) as usize;
        let mut names = Names::of(scenario, &added);
        // With more ballots than proposals the same proposers try again, as they would in a run.
        let slots = all.iter().cycle().take(named);
        let slots = slots
            .map(|proposal| names.slot(scenario, proposal))
            .collect();
        Self {
            ballots: slots,
            count,
            left_out: all.get(named..).unwrap_or_default().to_vec(),
            all: all.len(),
            added,
        }
    }

    /// The different values, in the order of the ballots that have them first, and for each ballot
    /// which of them it has.
    pub(super) fn values(&self) -> (Vec<Arc<str>>, Vec<u32>) {
        let mut values: Vec<Arc<str>> = Vec::new();
        let of_ballots = self.ballots.iter().map(|slot| {
            let known = values.iter().position(|value| *value == slot.value);
            known.unwrap_or_else(|| {
                values.push(slot.value.clone());
                values.len() - 1
            }) as u32
        });
        let of_ballots = of_ballots.collect();
        (values, of_ballots)
    }
}

/// What each proposer is asked to propose, each once, in the order of the script.
fn scripted(scenario: &Scenario) -> Vec<Proposal> {
    let mut commands: Vec<_> = scenario.commands().collect();
    // A script need not be in the order of its times; a sort keeps those of one time as they are
    // written.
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

/// The proposers that are asked for nothing.
fn idle(scenario: &Scenario, proposals: &[Proposal]) -> impl Iterator<Item = ProcessId> {
    let mut busy = vec![false; scenario.setup.processes.len()];
    for id in proposals.iter().filter_map(|one| one.process) {
        busy[usize::from(id.0)] = true;
    }
    let all = scenario.setup.ids();
    all.filter(move |id| scenario.setup.spec(*id).roles.proposer && !busy[usize::from(id.0)])
}

/// What is missed so that so many values are proposed: by idle proposers, then by invented ones.
fn missing(scenario: &Scenario, proposals: &[Proposal], wanted: u32) -> Vec<Proposal> {
    let nobody_can = !scenario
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
    // Without a proposer there is nobody beside whom one could be put: any ballot may do anything.
    while values.len() < wanted as usize && !nobody_can {
        let process = idle.next();
        let proposer = match process {
            Some(id) => scenario.setup.spec(id).name.clone(),
            None => invented(&mut taken),
        };
        // The usual words, unless the scenario has them already: a second value has to be another
        // one.
        let words = ["Hello", "World", "something else"].map(Arc::<str>::from);
        let value = first_free(words, |word| values.contains(word));
        values.push(value.clone());
        added.push(Proposal {
            process,
            proposer,
            value,
        });
    }
    added
}

/// A proposer's name that nobody has.
fn invented(taken: &mut Vec<Arc<str>>) -> Arc<str> {
    let letters = "PQRSTU".chars().map(|letter| Arc::from(letter.to_string()));
    let numbered = (2..).map(|number| Arc::from(format!("P{number}")));
    let name = first_free(letters.chain(numbered), |name| taken.contains(name));
    taken.push(name.clone());
    name
}

/// The names that are given to ballots.
struct Names {
    taken: Vec<Arc<str>>,
    used: Vec<Arc<str>>,
}

impl Names {
    fn of(scenario: &Scenario, added: &[Proposal]) -> Self {
        let mut taken = scenario.names(|_| true);
        taken.extend(added.iter().map(|proposal| proposal.proposer.clone()));
        let used = Vec::new();
        Self { taken, used }
    }

    /// A process that does not vote plays its first ballot itself. All else needs a stand-in.
    fn slot(&mut self, scenario: &Scenario, proposal: &Proposal) -> Slot {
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
        Slot {
            name,
            stands_for: stands_in.map(|why| (proposal.proposer.clone(), why)),
            value: proposal.value.clone(),
        }
    }
}

/// A numbered name that nobody has.
pub(super) fn numbered(base: &str, taken: &mut Vec<Arc<str>>) -> Arc<str> {
    // Room for the dot and the number.
    let base: String = base.chars().take(NAME_LIMIT - 5).collect();
    let names = (1..).map(|number| Arc::from(format!("{base}·{number}")));
    let name = first_free(names, |name| taken.contains(name));
    taken.push(name.clone());
    name
}
