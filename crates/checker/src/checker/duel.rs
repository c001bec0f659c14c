//! The search for livelock: can two proposers preempt each other forever, so that no value is ever chosen?
//!
//! # The problem
//!
//! Paxos is always safe, but does not guarantee progress. Proposer P completes phase 1 in a ballot (a proposal number).
//! Q then completes phase 1 in a higher ballot, so the acceptors reject P's `Accept`. P retries with a still higher
//! ballot, which makes them reject Q's, and so on. Lamport describes this *duel* in *Paxos Made Simple*, section 2.4,
//! and avoids it by letting only one distinguished proposer retry.
//!
//! The main search cannot find a duel, because its ballots are bounded and the last ballot is never preempted.
//!
//! # The model
//!
//! There are two proposers, each with its own value, and up to [`DUEL_ACCEPTORS`] acceptors with majority quorums. An
//! idle proposer starts a ballot above all existing ones if [`Patience`] allows it. It then collects promises and votes
//! from one acceptor at a time. An acceptor that has promised a higher ballot refuses, and the proposer becomes idle
//! again.
//!
//! Ballots grow without bound, but only their order matters. After each step they are renumbered by rank: 4, 7 and 9
//! become 1, 2 and 3. This leaves finitely many states, so an infinite run must revisit a state.
//!
//! # The search
//!
//! A counterexample is a *lasso*: a path from the initial state (the *stem*), followed by a cycle in which nothing is
//! chosen. The cycle must be *fair*: each proposer takes a step in it, or has no possible step in at least one of the
//! cycle's states. Otherwise the counterexample could simply starve a proposer.
//!
//! 1. Build the whole state graph, breadth-first.
//! 2. Discard the states in which a value is chosen. Then repeatedly discard those without a remaining predecessor or
//!    successor, which cannot be on a cycle.
//! 3. From each remaining state, nearest first, search breadth-first for a fair cycle back to that state. Keep the
//!    lasso with the fewest steps in total.
//!
//! # Not modeled
//!
//! A request and its reply are one atomic step, so no message is in flight, lost or duplicated. There are no crashes,
//! timers or deliberately broken rules, and safety is not checked.

use std::collections::{HashMap, VecDeque};

/// The largest number of acceptors in the livelock search. More would give millions of states.
pub const DUEL_ACCEPTORS: u32 = 4;

/// The retry policy: when an idle proposer may start a ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Patience {
    /// Both proposers may retry at any time.
    None,
    /// Only proposer 0 may retry. Proposer 1 tries at most once.
    OneLeader,
    /// A proposer starts a ballot only while the other proposer is idle.
    WaitsForTheOther,
}

impl Patience {
    /// Each policy with the name that selects it in `paxos check --model`.
    pub const MODELS: [(&'static str, Patience); 3] = [
        ("duel", Patience::None),
        ("one-leader", Patience::OneLeader),
        ("patience", Patience::WaitsForTheOther),
    ];

    /// Returns the policy of the model with this name.
    pub fn of_model(name: &str) -> Option<Self> {
        let mut models = Self::MODELS.into_iter();
        models.find_map(|(known, patience)| (known == name).then_some(patience))
    }
}

/// One step of the livelock model: a proposer starts a ballot, or gets one acceptor's reply. Proposers and acceptors
/// are numbered from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DuelStep {
    /// A proposer starts a ballot that is higher than all others.
    Starts {
        /// The proposer that starts the ballot.
        proposer: usize,
    },
    /// An acceptor promises a proposer's ballot.
    Promised {
        /// The proposer that receives the promise.
        proposer: usize,
        /// The acceptor that promises.
        acceptor: usize,
    },
    /// An acceptor votes in a proposer's ballot.
    Voted {
        /// The proposer that receives the vote.
        proposer: usize,
        /// The acceptor that votes.
        acceptor: usize,
    },
    /// An acceptor has promised a higher ballot, so the proposer abandons its own.
    Refused {
        /// The proposer that abandons its ballot.
        proposer: usize,
        /// The acceptor that refuses.
        acceptor: usize,
    },
}

impl DuelStep {
    /// Returns the proposer that takes this step.
    pub fn proposer(self) -> usize {
        match self {
            DuelStep::Starts { proposer }
            | DuelStep::Promised { proposer, .. }
            | DuelStep::Voted { proposer, .. }
            | DuelStep::Refused { proposer, .. } => proposer,
        }
    }
}

/// The result of the livelock search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Duel {
    /// The shortest livelock, if there is one: the steps that lead to its cycle, and the steps of the cycle.
    pub lasso: Option<(Vec<DuelStep>, Vec<DuelStep>)>,
    /// The number of reachable states.
    pub distinct: usize,
    /// The number of states on the longest shortest path, including the initial state.
    pub depth: usize,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
enum Phase {
    #[default]
    Idle,
    Preparing,
    Accepting,
    Done,
}

/// A proposer's state. Ballots and values are numbered from 1, and 0 means none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Proposer {
    ballot: u8,
    phase: Phase,
    promised_by: u8,
    /// The ballot and value of the highest vote that a promise has reported.
    reported: (u8, u8),
    voted_by: u8,
    /// Whether the proposer has ever started a ballot. This is recorded only under [`Patience::OneLeader`], which needs
    /// it.
    has_tried: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Acceptor {
    promised: u8,
    vote: (u8, u8),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct State {
    proposers: [Proposer; 2],
    acceptors: [Acceptor; DUEL_ACCEPTORS as usize],
}

impl State {
    fn ballots(&mut self) -> impl Iterator<Item = &mut u8> {
        let proposers = self.proposers.iter_mut();
        let proposers = proposers.flat_map(|its| [&mut its.ballot, &mut its.reported.0]);
        let acceptors = self.acceptors.iter_mut();
        proposers.chain(acceptors.flat_map(|its| [&mut its.promised, &mut its.vote.0]))
    }

    /// Renumbers the ballots by rank, which preserves their order.
    fn ranked(mut self) -> Self {
        let mut known: Vec<u8> = self.ballots().map(|ballot| *ballot).collect();
        // 0 means no ballot, and must keep rank 0.
        known.push(0);
        known.sort_unstable();
        known.dedup();
        for ballot in self.ballots() {
            *ballot = known.partition_point(|other| other < ballot) as u8;
        }
        self
    }

    /// Returns whether a value is chosen.
    fn is_done(&self) -> bool {
        self.proposers.iter().any(|its| its.phase == Phase::Done)
    }
}

/// The parameters of one livelock model, which determine its steps.
struct Rules {
    acceptors: usize,
    quorum: u32,
    patience: Patience,
}

impl Rules {
    fn may_start(&self, state: &State, who: usize) -> bool {
        match self.patience {
            Patience::None => true,
            Patience::OneLeader => who == 0 || !state.proposers[who].has_tried,
            Patience::WaitsForTheOther => state.proposers[1 - who].phase == Phase::Idle,
        }
    }

    /// Returns each step that is possible in `state`, with the resulting state.
    fn steps(&self, state: &State) -> Vec<(DuelStep, State)> {
        let mut steps = Vec::new();
        for proposer in 0..2 {
            let me = state.proposers[proposer];
            if me.phase == Phase::Idle && self.may_start(state, proposer) {
                let mut next = *state;
                let proposed = next.proposers.iter().map(|its| its.ballot);
                let highest = proposed
                    .chain(next.acceptors.iter().map(|its| its.promised))
                    .max();
                next.proposers[proposer] = Proposer {
                    ballot: highest.unwrap_or(0) + 1,
                    phase: Phase::Preparing,
                    has_tried: self.patience == Patience::OneLeader,
                    ..Proposer::default()
                };
                steps.push((DuelStep::Starts { proposer }, next.ranked()));
            }
            for acceptor in 0..self.acceptors {
                let request = self.request(state, proposer, acceptor);
                steps.extend(request.map(|(step, next)| (step, next.ranked())));
            }
        }
        steps
    }

    /// Sends the proposer's current request to an acceptor and handles the reply. Returns `None` if the proposer has no
    /// request, or the acceptor has already granted it.
    fn request(
        &self,
        state: &State,
        proposer: usize,
        acceptor: usize,
    ) -> Option<(DuelStep, State)> {
        let mut next = *state;
        let me = &mut next.proposers[proposer];
        let receiver = &mut next.acceptors[acceptor];
        let bit = 1 << acceptor;
        if !matches!(me.phase, Phase::Preparing | Phase::Accepting) {
            return None;
        }
        if receiver.promised > me.ballot {
            let has_tried = me.has_tried;
            *me = Proposer {
                has_tried,
                ..Proposer::default()
            };
            return Some((DuelStep::Refused { proposer, acceptor }, next));
        }
        if me.phase == Phase::Preparing {
            // This acceptor has already promised the ballot.
            if receiver.promised == me.ballot {
                return None;
            }
            receiver.promised = me.ballot;
            me.promised_by |= bit;
            if receiver.vote.0 > me.reported.0 {
                me.reported = receiver.vote;
            }
            if me.promised_by.count_ones() >= self.quorum {
                me.phase = Phase::Accepting;
            }
            return Some((DuelStep::Promised { proposer, acceptor }, next));
        }
        if me.voted_by & bit != 0 {
            return None;
        }
        // Adopt the reported value, or use the proposer's own if no vote was reported.
        let value = match me.reported {
            (0, _) => proposer as u8 + 1,
            (_, value) => value,
        };
        receiver.promised = me.ballot;
        receiver.vote = (me.ballot, value);
        me.voted_by |= bit;
        if me.voted_by.count_ones() >= self.quorum {
            me.phase = Phase::Done;
        }
        Some((DuelStep::Voted { proposer, acceptor }, next))
    }
}

/// The state graph. `states` is in breadth-first order, and the other lists have the same indices.
struct Graph {
    states: Vec<State>,
    steps: Vec<Vec<(DuelStep, usize)>>,
    depths: Vec<usize>,
}

impl Graph {
    fn of(rules: &Rules) -> Self {
        let mut graph = Self {
            states: vec![State::default()],
            steps: Vec::new(),
            depths: vec![1],
        };
        let mut known = HashMap::from([(State::default(), 0)]);
        while graph.steps.len() < graph.states.len() {
            let from = graph.steps.len();
            let mut steps = Vec::new();
            for (step, next) in rules.steps(&graph.states[from]) {
                let to = *known.entry(next).or_insert_with(|| {
                    graph.states.push(next);
                    graph.depths.push(graph.depths[from] + 1);
                    graph.states.len() - 1
                });
                steps.push((step, to));
            }
            graph.steps.push(steps);
        }
        graph
    }

    /// Returns those of a state's steps that leave no value chosen, with the indices of their target states.
    fn undecided_steps(&self, from: usize) -> impl Iterator<Item = (DuelStep, usize)> {
        let steps = self.steps[from].iter().copied();
        steps.filter(|&(_, to)| !self.states[to].is_done())
    }

    /// Returns the bit set of the proposers that have no step in a state. For fairness, such a proposer counts as
    /// having had its turn.
    fn disabled_proposers(&self, state: usize) -> usize {
        let can = |who| {
            self.steps[state]
                .iter()
                .any(|(step, _)| step.proposer() == who)
        };
        usize::from(!can(0)) | usize::from(!can(1)) << 1
    }

    /// Returns the shortest path from `start` to a node that satisfies `is_end`. The path has at most `most` steps, and
    /// no value is chosen along it. A node is a state's index and the bit set of the proposers that have had a turn on
    /// the path.
    fn shortest_path(
        &self,
        start: (usize, usize),
        most: usize,
        is_end: impl Fn((usize, usize)) -> bool,
    ) -> Option<Vec<DuelStep>> {
        let mut parents = HashMap::new();
        let mut queue = VecDeque::from([(start, 0)]);
        while let Some((at, length)) = queue.pop_front() {
            if length == most {
                return None;
            }
            for (step, to) in self.undecided_steps(at.0) {
                let next = (
                    to,
                    at.1 | 1 << step.proposer() | self.disabled_proposers(to),
                );
                if is_end(next) {
                    let mut path = vec![step];
                    let mut place = at;
                    while place != start {
                        let (step, from) = parents[&place];
                        path.push(step);
                        place = from;
                    }
                    path.reverse();
                    return Some(path);
                }
                if next != start && !parents.contains_key(&next) {
                    parents.insert(next, (step, at));
                    queue.push_back((next, length + 1));
                }
            }
        }
        None
    }

    /// Returns the shortest cycle through a state in which both proposers have a turn, if it has at most `most` steps.
    fn cycle(&self, state: usize, most: usize) -> Option<Vec<DuelStep>> {
        let start = (state, self.disabled_proposers(state));
        self.shortest_path(start, most, |next| next == (state, 0b11))
    }

    /// Marks the states that may be on a cycle in which nothing is chosen. Repeatedly removes each state that has no
    /// predecessor or no successor among the remaining states.
    fn cycle_candidates(&self) -> Vec<bool> {
        let mut candidates: Vec<bool> = self.states.iter().map(|state| !state.is_done()).collect();
        loop {
            let mut entered = vec![false; candidates.len()];
            for from in (0..candidates.len()).filter(|&from| candidates[from]) {
                self.undecided_steps(from)
                    .for_each(|(_, to)| entered[to] = true);
            }
            let stays = |state: usize| {
                entered[state] && self.undecided_steps(state).any(|(_, to)| candidates[to])
            };
            let remaining: Vec<bool> = (0..candidates.len())
                .map(|it| candidates[it] && stays(it))
                .collect();
            if remaining == candidates {
                return candidates;
            }
            candidates = remaining;
        }
    }
}

/// Searches all runs of two proposers for a livelock. Quorums are majorities, and `acceptors` is clamped to the range
/// from 1 to [`DUEL_ACCEPTORS`].
pub fn duel(acceptors: u32, patience: Patience) -> Duel {
    let acceptors = acceptors.clamp(1, DUEL_ACCEPTORS);
    let rules = Rules {
        acceptors: acceptors as usize,
        quorum: acceptors / 2 + 1,
        patience,
    };
    let graph = Graph::of(&rules);
    let cycle_candidates = graph.cycle_candidates();
    let mut shortest: Option<(usize, Vec<DuelStep>)> = None;
    // The states are in breadth-first order, so shorter stems come first.
    for state in (0..graph.states.len()).filter(|&state| cycle_candidates[state]) {
        let stem = graph.depths[state] - 1;
        // The longest cycle that would still make this lasso shorter than the best so far.
        let most = match &shortest {
            Some((known, cycle)) => {
                (graph.depths[*known] - 1 + cycle.len()).saturating_sub(stem + 1)
            }
            None => usize::MAX,
        };
        if most == 0 {
            break;
        }
        if let Some(cycle) = graph.cycle(state, most) {
            shortest = Some((state, cycle));
        }
    }
    let lasso = shortest.map(|(state, cycle)| {
        let stem = match state {
            0 => Some(Vec::new()),
            _ => graph.shortest_path((0, 0), usize::MAX, |(at, _)| at == state),
        };
        (stem.unwrap_or_default(), cycle)
    });
    Duel {
        lasso,
        distinct: graph.states.len(),
        depth: graph.depths.iter().copied().max().unwrap_or(0),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The expected numbers come from TLC, the model checker for TLA+.
    #[test]
    fn only_unrestricted_retries_livelock() {
        let count = |acceptors, patience| {
            let found = duel(acceptors, patience);
            let lengths = found.lasso.map(|(stem, cycle)| (stem.len(), cycle.len()));
            (found.distinct, lengths)
        };
        assert_eq!(count(1, Patience::None), (25, Some((2, 6))));
        assert_eq!(count(1, Patience::OneLeader), (29, None));
        assert_eq!(count(1, Patience::WaitsForTheOther), (7, None));
        assert_eq!(count(3, Patience::OneLeader), (3_683, None));
        assert_eq!(count(3, Patience::WaitsForTheOther), (51, None));
        assert_eq!(count(3, Patience::None), (74_135, Some((2, 6))));
    }
}
