//! Chooses the simulated processes that play a trace: a proposer for each ballot, the trace's acceptors, and a learner
//! for each node that learns.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use crate::base::{Ballot, ProcessId, Quorum, Roles, Value};
use crate::protocol::Mutations;
use crate::simulation::{Millis, Network, ProcessSpec, Setup, Uneven, is_name};

use super::judge::Judge;
use super::log::Step;

/// The network delay of every message.
pub const WAY: Millis = Millis(60);

/// The proposer of a ballot, as far as the trace identifies it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Proposer {
    Named(Arc<str>),
    /// The ballot is only a number. Each such ballot gets its own proposer, because several may be active at once.
    Of(Ballot),
    /// One proposer for all such ballots, if there are too many to give each its own.
    Anybody,
}

/// The names of the proposers of ballots that are only numbers.
const LETTERS: [&str; 8] = ["P", "Q", "R", "S", "T", "U", "V", "W"];

/// The simulated processes that play one instance of a trace: proposers, then acceptors, then learners. The simulator
/// orders ballots by round and then by the proposer's position in that list.
pub struct Cast<'a> {
    judge: &'a Judge<'a>,
    /// The simulated proposer and round of each ballot of the trace.
    pub ballots: BTreeMap<Ballot, (ProcessId, u32)>,
    /// The value that each ballot's proposer proposes.
    pub wanted: HashMap<Ballot, Value>,
    /// The process id of the first acceptor.
    pub first: u16,
    /// The simulated learner of each node that learns, by node number.
    pub others: HashMap<u32, ProcessId>,
    proposers: Vec<Arc<str>>,
    learners: Vec<Arc<str>>,
}

impl<'a> Cast<'a> {
    /// Chooses the processes for those entries of an instance that pass `is_played`. Returns `None` if a name is not
    /// valid for a simulated process.
    pub fn new(judge: &'a Judge<'a>, about: u32, is_played: &dyn Fn(u32) -> bool) -> Option<Self> {
        let log = judge.log;
        let (ballots, wanted, others) = named(judge, about, is_played);
        let mut proposers: Vec<_> = ballots.values().cloned().collect();
        proposers.sort_unstable();
        proposers.dedup();
        let place = |who: &Proposer| proposers.iter().position(|its| its == who);
        // To keep the trace's order of ballots, start a new round unless this proposer comes after the previous one.
        let (mut round, mut last) = (1, None);
        let ballots = ballots.iter().map(|(ballot, proposer)| {
            let place = place(proposer).unwrap_or(0);
            round += u32::from(last.is_some_and(|last| place <= last));
            last = Some(place);
            (*ballot, (ProcessId(place as u16), round))
        });
        let mut names = Names {
            taken: log.header.acceptors.clone(),
        };
        let mut letters = LETTERS.into_iter();
        let mut proposer = |who: &Proposer| match who {
            Proposer::Named(name) => names.free(name),
            Proposer::Of(_) => names.free(letters.next()?),
            Proposer::Anybody => names.free("P"),
        };
        let mut renumbered = BTreeMap::new();
        renumbered.extend(ballots);
        let ballots = renumbered;
        let first = proposers.len() as u16;
        let proposers = proposers.iter().map(&mut proposer).collect::<Option<_>>()?;
        let learners = others.iter().map(|node| names.free(log.nodes.get(*node)));
        let learners = learners.collect::<Option<_>>()?;
        names.taken.iter().all(|name| is_name(name)).then_some(())?;
        let ids = (first + log.header.acceptors.len() as u16..).map(ProcessId);
        Some(Self {
            judge,
            ballots,
            wanted,
            first,
            others: others.into_iter().zip(ids).collect(),
            proposers,
            learners,
        })
    }

    /// Returns the setup of a cluster of these processes, in which all messages wait for manual delivery.
    pub fn setup(&self, mutations: Mutations, quorums: &crate::base::Quorums) -> Setup {
        let roles = [Roles::PROPOSER, Roles::ACCEPTOR, Roles::LEARNER];
        let header = &self.judge.log.header;
        let all = [&self.proposers, &header.acceptors, &self.learners];
        let processes = all.into_iter().zip(roles).flat_map(|(names, roles)| {
            let spec = move |name: &Arc<str>| ProcessSpec {
                name: name.clone(),
                roles,
            };
            names.iter().map(spec)
        });
        let moved = |id: ProcessId| ProcessId(self.first + id.0);
        let mut processes: Vec<ProcessSpec> = processes.collect();
        // Acceptors of other configurations become learners, so that they cannot vote.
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
                ..Network::with_delay(WAY.0 as u32, WAY.0 as u32).unwrap_or_default()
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
    /// Reserves a name, appending primes (′) until it is unique. A server with several roles becomes several processes,
    /// because its messages to itself would arrive at once, whatever order the trace has.
    fn free(&mut self, name: &str) -> Option<Arc<str>> {
        let primes = (0..).map(|primes| Arc::from(name.to_owned() + &"′".repeat(primes)));
        let mut primes = primes.filter(|name| !self.taken.contains(name));
        let name: Arc<str> = primes.next()?;
        self.taken.push(name.clone());
        Some(name)
    }
}

/// The proposer of each ballot, the value of each ballot, and the nodes that learn.
type Named = (BTreeMap<Ballot, Proposer>, HashMap<Ballot, Value>, Vec<u32>);

fn named(judge: &Judge, about: u32, is_played: &dyn Fn(u32) -> bool) -> Named {
    let log = judge.log;
    let mut wanted: HashMap<Ballot, Value> = HashMap::new();
    let mut ballots: BTreeMap<Ballot, Proposer> = BTreeMap::new();
    let mut others: Vec<u32> = Vec::new();
    let strands = (0..).zip(&log.strands);
    for (strand, its) in strands.filter(|(_, strand)| strand.about == about) {
        let played = judge.index.of_strand(strand).iter();
        for index in played.filter(|index| is_played(**index)) {
            let ballot = match log.entries[*index as usize].step {
                Step::Prepare { ballot } | Step::Promise { ballot, .. } => ballot,
                Step::Propose { vote } | Step::Accept { vote } => {
                    wanted.entry(vote.ballot).or_insert(vote.value);
                    vote.ballot
                }
                Step::Learn { .. } => {
                    if let Err(place) = others.binary_search(&its.node) {
                        others.insert(place, its.node);
                    }
                    continue;
                }
                Step::Crash | Step::Restart => continue,
            };
            let named = log
                .proposer(ballot)
                .map(|name| Proposer::Named(name.into()));
            let proposer = named.unwrap_or(Proposer::Of(ballot));
            ballots.entry(ballot).or_insert(proposer);
        }
    }
    if ballots.len() > LETTERS.len() {
        let all = ballots.values_mut();
        let unnamed = all.filter(|its| matches!(its, Proposer::Of(_)));
        unnamed.for_each(|its| *its = Proposer::Anybody);
    }
    (ballots, wanted, others)
}
