//! Two proposers that try again whenever they are refused: whether a value is ever chosen.
//!
//! Ballots grow without bound, and only their order matters. So they are numbered by rank after each
//! step, and there are finitely many states, to which a run can come back. A run in which both go on and
//! nothing is ever chosen then goes round: a *lasso*, which is a way to a state and a cycle from there.
//!
//! Messages are calls here, asked and answered in one step.

use std::collections::{HashMap, VecDeque};

/// The most acceptors of this model: with more there are millions of states.
pub const DUEL_ACCEPTORS: u32 = 4;

/// When a proposer may try again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Patience {
    /// At once.
    None,
    /// One of them only: the other has tried once.
    OneLeader,
    /// When the other is not at it.
    WaitsForTheOther,
}

impl Patience {
    /// All of them, each with the name of its model.
    pub const MODELS: [(&'static str, Patience); 3] = [
        ("duel", Patience::None),
        ("one-leader", Patience::OneLeader),
        ("patience", Patience::WaitsForTheOther),
    ];

    /// That of the model with this name.
    pub fn of_model(name: &str) -> Option<Self> {
        let mut models = Self::MODELS.into_iter();
        models.find_map(|(known, patience)| (known == name).then_some(patience))
    }
}

/// One step: a proposer begins a ballot, or asks an acceptor. Both are numbered from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DuelStep {
    /// It begins a ballot above all others.
    Starts {
        /// Who.
        proposer: usize,
    },
    /// An acceptor promises it.
    Promised {
        /// To whom.
        proposer: usize,
        /// Who.
        acceptor: usize,
    },
    /// An acceptor votes in it.
    Voted {
        /// In whose ballot.
        proposer: usize,
        /// Who.
        acceptor: usize,
    },
    /// An acceptor has promised a higher one, and the proposer gives up.
    Refused {
        /// Who gives up.
        proposer: usize,
        /// By whom.
        acceptor: usize,
    },
}

impl DuelStep {
    /// Whose ballot it is about: who takes it.
    pub fn proposer(self) -> usize {
        match self {
            DuelStep::Starts { proposer }
            | DuelStep::Promised { proposer, .. }
            | DuelStep::Voted { proposer, .. }
            | DuelStep::Refused { proposer, .. } => proposer,
        }
    }
}

/// What came out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Duel {
    /// The shortest run without an end, if there is one: the way to its cycle, and the cycle.
    pub lasso: Option<(Vec<DuelStep>, Vec<DuelStep>)>,
    /// How many states there are.
    pub distinct: usize,
    /// States on the longest shortest path, the initial one included.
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

/// A proposer. Ballots and values are counted from 1, and 0 is none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Proposer {
    ballot: u8,
    phase: Phase,
    promised_by: u8,
    /// The highest vote that was reported to it: its ballot and its value.
    reported: (u8, u8),
    voted_by: u8,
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

    /// The same with its ballots numbered by rank.
    fn ranked(mut self) -> Self {
        let mut known: Vec<u8> = self.ballots().map(|ballot| *ballot).collect();
        known.push(0);
        known.sort_unstable();
        known.dedup();
        for ballot in self.ballots() {
            *ballot = known.partition_point(|other| other < ballot) as u8;
        }
        self
    }

    fn is_done(&self) -> bool {
        self.proposers.iter().any(|its| its.phase == Phase::Done)
    }
}

/// The rules of one model.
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

    /// All steps of a state, each with where it leads.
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
                let asked = self.asked(state, proposer, acceptor);
                steps.extend(asked.map(|(step, next)| (step, next.ranked())));
            }
        }
        steps
    }

    /// What comes of asking this acceptor for what the proposer needs, if that is anything new.
    fn asked(&self, state: &State, proposer: usize, acceptor: usize) -> Option<(DuelStep, State)> {
        let mut next = *state;
        let me = &mut next.proposers[proposer];
        let its = &mut next.acceptors[acceptor];
        let bit = 1 << acceptor;
        if !matches!(me.phase, Phase::Preparing | Phase::Accepting) {
            return None;
        }
        if its.promised > me.ballot {
            let has_tried = me.has_tried;
            *me = Proposer {
                has_tried,
                ..Proposer::default()
            };
            return Some((DuelStep::Refused { proposer, acceptor }, next));
        }
        if me.phase == Phase::Preparing {
            // Who has promised already has nothing more to say.
            if its.promised == me.ballot {
                return None;
            }
            its.promised = me.ballot;
            me.promised_by |= bit;
            if its.vote.0 > me.reported.0 {
                me.reported = its.vote;
            }
            if me.promised_by.count_ones() >= self.quorum {
                me.phase = Phase::Accepting;
            }
            return Some((DuelStep::Promised { proposer, acceptor }, next));
        }
        if me.voted_by & bit != 0 {
            return None;
        }
        let value = match me.reported {
            (0, _) => proposer as u8 + 1,
            (_, value) => value,
        };
        its.promised = me.ballot;
        its.vote = (me.ballot, value);
        me.voted_by |= bit;
        if me.voted_by.count_ones() >= self.quorum {
            me.phase = Phase::Done;
        }
        Some((DuelStep::Voted { proposer, acceptor }, next))
    }
}

/// All states in the order in which they were found, and the steps between them.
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

    /// The steps of a run in which nothing is chosen: none leads to where a proposer is done.
    fn open(&self, from: usize) -> impl Iterator<Item = (DuelStep, usize)> {
        let steps = self.steps[from].iter().copied();
        steps.filter(|&(_, to)| !self.states[to].is_done())
    }

    /// Which proposers have had their turn in a state: those that can do nothing there, as bits.
    fn idle(&self, state: usize) -> usize {
        let can = |who| {
            self.steps[state]
                .iter()
                .any(|(step, _)| step.proposer() == who)
        };
        usize::from(!can(0)) | usize::from(!can(1)) << 1
    }

    /// The shortest way along open steps from here to where `is_end` says, by numbers that say where and
    /// what has been; at most so long.
    fn way(
        &self,
        start: (usize, usize),
        most: usize,
        is_end: impl Fn((usize, usize)) -> bool,
    ) -> Option<Vec<DuelStep>> {
        let mut before = HashMap::new();
        let mut left = VecDeque::from([(start, 0)]);
        while let Some((at, length)) = left.pop_front() {
            if length == most {
                return None;
            }
            for (step, to) in self.open(at.0) {
                let next = (to, at.1 | 1 << step.proposer() | self.idle(to));
                if is_end(next) {
                    let mut way = vec![step];
                    let mut place = at;
                    while place != start {
                        let (step, from) = before[&place];
                        way.push(step);
                        place = from;
                    }
                    way.reverse();
                    return Some(way);
                }
                if next != start && !before.contains_key(&next) {
                    before.insert(next, (step, at));
                    left.push_back((next, length + 1));
                }
            }
        }
        None
    }

    /// The shortest cycle through a state in which both proposers have their turn again and again.
    fn cycle(&self, state: usize, most: usize) -> Option<Vec<DuelStep>> {
        let start = (state, self.idle(state));
        self.way(start, most, |next| next == (state, 0b11))
    }

    /// The states that lie on a cycle at all, without those from which a run has to leave: whoever has no
    /// open step into or out of the rest is taken away until nobody is left to take.
    fn circular(&self) -> Vec<bool> {
        let mut left: Vec<bool> = self.states.iter().map(|state| !state.is_done()).collect();
        loop {
            let mut entered = vec![false; left.len()];
            for from in (0..left.len()).filter(|&from| left[from]) {
                self.open(from).for_each(|(_, to)| entered[to] = true);
            }
            let stays = |state: usize| entered[state] && self.open(state).any(|(_, to)| left[to]);
            let kept: Vec<bool> = (0..left.len()).map(|it| left[it] && stays(it)).collect();
            if kept == left {
                return left;
            }
            left = kept;
        }
    }
}

/// Tries every run of two proposers and so many acceptors, of which more than half are a quorum.
pub fn duel(acceptors: u32, patience: Patience) -> Duel {
    let acceptors = acceptors.clamp(1, DUEL_ACCEPTORS);
    let rules = Rules {
        acceptors: acceptors as usize,
        quorum: acceptors / 2 + 1,
        patience,
    };
    let graph = Graph::of(&rules);
    let circular = graph.circular();
    let mut shortest: Option<(usize, Vec<DuelStep>)> = None;
    // In the order in which they were found, so that the nearest come first.
    for state in (0..graph.states.len()).filter(|&state| circular[state]) {
        let stem = graph.depths[state] - 1;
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
            _ => graph.way((0, 0), usize::MAX, |(at, _)| at == state),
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

    /// The numbers are TLC's.
    #[test]
    fn a_duel_goes_round_for_ever_and_one_leader_or_patience_ends_it() {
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
