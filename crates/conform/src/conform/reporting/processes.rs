//! Chooses the simulated processes that replay a trace: the ballots' proposers, the trace's acceptors, and a learner
//! for each node that learns. A trace may hold several independent runs (*instances*) of the protocol, of which one is
//! replayed.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use crate::base::{Ballot, ProcessId, Quorum, Roles, Value};
use crate::protocol::Mutations;
use crate::simulation::{Millis, Network, ProcessSpec, Setup, Uneven, is_name};

use crate::conform::checking::validator::Validator;
use crate::conform::reading::trace::Step;

/// The network delay of every message.
pub const MESSAGE_DELAY: Millis = Millis(60);

/// The proposer of a ballot, as far as the trace identifies it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Proposer {
    Named(Arc<str>),
    /// The ballot is only a number. Each such ballot gets its own proposer, because several may be active at once.
    OnePerBallot(Ballot),
    /// One proposer for all ballots that are only numbers, if there are too many to give each its own.
    Shared,
}

/// The names of the proposers of ballots that are only numbers.
const LETTERS: [&str; 8] = ["P", "Q", "R", "S", "T", "U", "V", "W"];

/// The simulated processes that replay one instance of a trace: proposers, then acceptors, then learners. The simulator
/// orders ballots by round and then by the proposer's position in that list.
pub struct Processes<'a> {
    validator: &'a Validator<'a>,
    /// The simulated proposer and round of each ballot of the trace.
    pub ballots: BTreeMap<Ballot, (ProcessId, u32)>,
    /// The value that each ballot's proposer proposes.
    pub values: HashMap<Ballot, Value>,
    /// The process id of the first acceptor.
    pub first_acceptor: u16,
    /// The simulated learner of each node that learns, by node number.
    pub learner_ids: HashMap<u32, ProcessId>,
    proposers: Vec<Arc<str>>,
    learners: Vec<Arc<str>>,
}

impl<'a> Processes<'a> {
    /// Chooses the processes for those steps of an instance whose index satisfies `is_played`. Returns `None` if a name
    /// is not valid for a simulated process.
    pub fn new(
        validator: &'a Validator<'a>,
        instance: u32,
        is_played: &dyn Fn(u32) -> bool,
    ) -> Option<Self> {
        let trace = validator.trace;
        let (ballots, values, learner_nodes) = named(validator, instance, is_played);
        let mut proposers: Vec<_> = ballots.values().cloned().collect();
        proposers.sort_unstable();
        proposers.dedup();
        let place = |who: &Proposer| proposers.iter().position(|its| its == who);
        // To keep the trace's order of ballots, start a new round unless this ballot's proposer comes later in the list
        // than the previous ballot's.
        let (mut round, mut last) = (1, None);
        let ballots = ballots.iter().map(|(ballot, proposer)| {
            let place = place(proposer).unwrap_or(0);
            round += u32::from(last.is_some_and(|last| place <= last));
            last = Some(place);
            (*ballot, (ProcessId(place as u16), round))
        });
        let mut names = Names {
            taken: trace.header.acceptors.clone(),
        };
        let mut letters = LETTERS.into_iter();
        let mut proposer = |who: &Proposer| match who {
            Proposer::Named(name) => names.reserve(name),
            Proposer::OnePerBallot(_) => names.reserve(letters.next()?),
            Proposer::Shared => names.reserve("P"),
        };
        let mut renumbered = BTreeMap::new();
        renumbered.extend(ballots);
        let ballots = renumbered;
        let first_acceptor = proposers.len() as u16;
        let proposers = proposers.iter().map(&mut proposer).collect::<Option<_>>()?;
        let learners = learner_nodes
            .iter()
            .map(|node| names.reserve(trace.nodes.get(*node)));
        let learners = learners.collect::<Option<_>>()?;
        names.taken.iter().all(|name| is_name(name)).then_some(())?;
        let ids = (first_acceptor + trace.header.acceptors.len() as u16..).map(ProcessId);
        Some(Self {
            validator,
            ballots,
            values,
            first_acceptor,
            learner_ids: learner_nodes.into_iter().zip(ids).collect(),
            proposers,
            learners,
        })
    }

    /// Returns the setup of a cluster of these processes, with these broken rules and variants. Its network holds every
    /// message until the script releases it.
    pub fn setup(&self, mutations: Mutations, quorums: &crate::base::Quorums) -> Setup {
        let roles = [Roles::PROPOSER, Roles::ACCEPTOR, Roles::LEARNER];
        let header = &self.validator.trace.header;
        let all = [&self.proposers, &header.acceptors, &self.learners];
        let processes = all.into_iter().zip(roles).flat_map(|(names, roles)| {
            let spec = move |name: &Arc<str>| ProcessSpec {
                name: name.clone(),
                roles,
            };
            names.iter().map(spec)
        });
        let moved = |id: ProcessId| ProcessId(self.first_acceptor + id.0);
        let mut processes: Vec<ProcessSpec> = processes.collect();
        // A process that is an acceptor only in other slots becomes a learner, so that it cannot vote in the replayed
        // slot.
        for id in (0..header.acceptors.len() as u16)
            .map(ProcessId)
            .filter(|id| !quorums.is_acceptor(*id))
        {
            processes[usize::from(moved(id).0)].roles = Roles::LEARNER;
        }
        let size = |quorum: &Quorum| match quorum {
            Quorum::Size(need) | Quorum::Weight { need, .. } => Some(*need),
            Quorum::Sets(_) => None,
        };
        let sets = |quorum: &Quorum| match quorum {
            Quorum::Sets(sets) => sets
                .iter()
                .map(|set| set.iter().map(moved).collect())
                .collect(),
            _ => Vec::new(),
        };
        let weights = match quorums.promises() {
            Quorum::Weight { weights, .. } => {
                weights.iter().map(|(id, its)| (moved(*id), *its)).collect()
            }
            _ => Vec::new(),
        };
        Setup {
            processes,
            phase1: size(quorums.promises()),
            phase2: size(quorums.votes()),
            uneven: Uneven {
                weights,
                promises: sets(quorums.promises()),
                votes: sets(quorums.votes()),
            },
            network: Network {
                hold: true,
                ..Network::with_delay(MESSAGE_DELAY.0 as u32, MESSAGE_DELAY.0 as u32)
                    .unwrap_or_default()
            },
            mutations,
            nack: false,
            ..Setup::default()
        }
    }
}

/// The process names that are already in use.
struct Names {
    taken: Vec<Arc<str>>,
}

impl Names {
    /// Reserves a name, appending primes (′) until it is unique. This is needed because a server with several roles
    /// becomes several processes. As one process, its messages to itself would arrive at once, whatever order the trace
    /// has.
    fn reserve(&mut self, name: &str) -> Option<Arc<str>> {
        let primes = (0..).map(|primes| Arc::from(name.to_owned() + &"′".repeat(primes)));
        let mut primes = primes.filter(|name| !self.taken.contains(name));
        let name: Arc<str> = primes.next()?;
        self.taken.push(name.clone());
        Some(name)
    }
}

/// The proposer of each ballot, the value of each ballot, and the nodes that learn.
type Named = (BTreeMap<Ballot, Proposer>, HashMap<Ballot, Value>, Vec<u32>);

/// Collects the ballots and the learners of the played steps of an instance.
fn named(validator: &Validator, instance: u32, is_played: &dyn Fn(u32) -> bool) -> Named {
    let trace = validator.trace;
    let mut values: HashMap<Ballot, Value> = HashMap::new();
    let mut ballots: BTreeMap<Ballot, Proposer> = BTreeMap::new();
    let mut learner_nodes: Vec<u32> = Vec::new();
    let participants = (0..).zip(&trace.participants);
    for (participant, its) in
        participants.filter(|(_, participant)| participant.instance == instance)
    {
        let played = validator.index.entries_of(participant).iter();
        for index in played.filter(|index| is_played(**index)) {
            let ballot = match trace.entries[*index as usize].step {
                Step::Prepare { ballot } | Step::Promise { ballot, .. } => ballot,
                Step::Propose { vote } | Step::Accept { vote } => {
                    values.entry(vote.ballot).or_insert(vote.value);
                    vote.ballot
                }
                Step::Learn { .. } => {
                    learner_nodes.push(its.node);
                    continue;
                }
                Step::Crash | Step::Restart => continue,
            };
            let named = trace
                .proposer(ballot)
                .map(|name| Proposer::Named(name.into()));
            let proposer = named.unwrap_or(Proposer::OnePerBallot(ballot));
            ballots.entry(ballot).or_insert(proposer);
        }
    }
    if ballots.len() > LETTERS.len() {
        let all = ballots.values_mut();
        let unnamed = all.filter(|its| matches!(its, Proposer::OnePerBallot(_)));
        unnamed.for_each(|its| *its = Proposer::Shared);
    }
    learner_nodes.sort_unstable();
    learner_nodes.dedup();
    (ballots, values, learner_nodes)
}
