//! Who takes part when a log is played: a proposer for its ballots, its acceptors, and who learns.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use crate::base::{Ballot, ProcessId, Quorum, Roles, Value};
use crate::protocol::Mutations;
use crate::simulation::{Millis, Network, ProcessSpec, Setup, Uneven, is_name};

use super::judge::Judge;
use super::log::Step;

/// How long a message takes.
pub const WAY: Millis = Millis(60);

/// Who proposes in a ballot, as far as the log says it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Proposer {
    Named(Arc<str>),
    /// Ballots are only numbers: each has a proposer of its own, since several may be under way at once.
    Of(Ballot),
    /// There are too many for that.
    Anybody,
}

/// What those are called who propose in numbered ballots.
const LETTERS: [&str; 8] = ["P", "Q", "R", "S", "T", "U", "V", "W"];

/// Those who take part, proposers first: the order of ballots is then that of their rounds and places.
pub struct Cast<'a> {
    judge: &'a Judge<'a>,
    /// Who proposes in each ballot, and in which round.
    pub ballots: BTreeMap<Ballot, (ProcessId, u32)>,
    /// What each ballot's proposer wants.
    pub wanted: HashMap<Ballot, Value>,
    /// Where acceptors begin in the list.
    pub first: u16,
    /// Who learns, by the numbers of their names.
    pub others: HashMap<u32, ProcessId>,
    proposers: Vec<Arc<str>>,
    learners: Vec<Arc<str>>,
}

impl<'a> Cast<'a> {
    /// Those of one decision, as far as it is played; nothing if a name is none that a process can have.
    pub fn new(judge: &'a Judge<'a>, about: u32, is_played: &dyn Fn(u32) -> bool) -> Option<Self> {
        let log = judge.log;
        let (ballots, wanted, others) = named(judge, about, is_played);
        let mut proposers: Vec<_> = ballots.values().cloned().collect();
        proposers.sort_unstable();
        proposers.dedup();
        let place = |who: &Proposer| proposers.iter().position(|its| its == who);
        // A round is gone once somebody later in the list has had it.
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

    /// Their cluster, in which all messages are held.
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
        // The acceptors of other configurations only look on.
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

/// Names that differ.
struct Names {
    taken: Vec<Arc<str>>,
}

impl Names {
    /// This name, with a prime if somebody has it: a server that does several things is several processes here, for to
    /// itself it would talk at once, whatever the order in the log is.
    fn free(&mut self, name: &str) -> Option<Arc<str>> {
        let primes = (0..).map(|primes| Arc::from(name.to_owned() + &"′".repeat(primes)));
        let mut primes = primes.filter(|name| !self.taken.contains(name));
        let name: Arc<str> = primes.next()?;
        self.taken.push(name.clone());
        Some(name)
    }
}

/// The ballots with their proposers and what they want, and who learns.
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
