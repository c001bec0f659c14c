//! Tests that the model checker and the simulator's invariant monitor detect the same violations at the same steps.
//!
//! Each test takes random walks through the checker's states in the *full encoding*, which stores every variable. It
//! reports each step to the monitor as the simulator would. For each invariant, both must name the same first violating
//! step, or none.
//!
//! A *mutation* is a switch that deliberately breaks one rule of the protocol, or replaces it with a safe variant.

use super::breaking;
use super::unpacked::{ballot, vote};
use crate::base::{ProcessId, Quorums, Value, Vote};
use crate::checker::action::Action;
use crate::checker::full::Full;
use crate::checker::key::Wide;
use crate::checker::model::{Model, Property};
use crate::checker::space::Space;
use crate::protocol::rule::Rule;
use crate::protocol::single::{Acceptor, Learner, LearnerStep, Message, Monitor, Undecided};
use crate::protocol::{Invariant, InvariantSet, Mutations};
use rand_core::{Rng as _, SeedableRng as _};
use rand_pcg::Pcg32;

/// For each invariant, the first step that violated it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct FirstViolations([Option<usize>; Invariant::ALL.len()]);

impl FirstViolations {
    fn note(&mut self, broken: InvariantSet, step: usize) {
        for invariant in broken.iter() {
            self.0[invariant as usize].get_or_insert(step);
        }
    }
}

/// The monitor and its inputs. Both learners receive every vote immediately: `observer` follows the rules, and
/// `learner` is subject to the mutations.
struct Monitored {
    mutations: Mutations,
    monitor: Monitor,
    quorums: Quorums,
    observer: Learner,
    learner: Learner,
}

impl Monitored {
    fn new(model: &Model) -> Self {
        let acceptors = (0..model.acceptors as u16).map(ProcessId).collect();
        let (phase1, phase2) = (model.phase1 as u16, model.phase2 as u16);
        let mut monitor = Monitor::new();
        for number in 0..model.ballots {
            let wanted = model.free_values(number);
            let wanted = (0..model.values).filter(|value| wanted >> value & 1 == 1);
            wanted.for_each(|value| monitor.saw_proposal(Value(value)));
        }
        Self {
            mutations: model.mutations,
            monitor,
            quorums: Quorums::sized(acceptors, phase1, phase2).unwrap(),
            observer: Learner::default(),
            learner: Learner::default(),
        }
    }

    /// Reports a step to the monitor, and returns the invariants that it violates. `now` is the acceptor's state after
    /// the step, `reported` is the vote in its promise, and `undecided` has the ballots that may still send an
    /// `Accept`.
    fn saw(
        &mut self,
        action: Action,
        now: Option<&Acceptor>,
        reported: Option<Vote>,
        undecided: Undecided,
    ) -> InvariantSet {
        let Self {
            monitor,
            quorums,
            observer,
            learner,
            mutations,
        } = self;
        let id = |acceptor: u32| ProcessId(acceptor as u16);
        let (mut broken, who) = match action {
            Action::Phase1a { .. } | Action::Suggest { .. } | Action::Vote { .. } => {
                return InvariantSet::EMPTY;
            }
            Action::Phase2a {
                ballot: number,
                value,
            } => {
                let (ballot, value) = (ballot(number), Value(value));
                return monitor.saw_accept(ballot, value, undecided, observer, quorums);
            }
            Action::Phase1b {
                acceptor,
                ballot: number,
            } => {
                let who = id(acceptor);
                let violations = monitor.saw_promise(who, ballot(number), reported, observer);
                (violations, who)
            }
            Action::Phase2b {
                acceptor,
                ballot: number,
                value,
            } => {
                let (who, cast) = (id(acceptor), vote((number, value)));
                observer.on_accepted(who, cast.ballot, cast.value, quorums, Mutations::NONE);
                let mut broken = monitor.saw_vote(who, cast, observer, quorums);
                let heard = learner.on_accepted(who, cast.ballot, cast.value, quorums, *mutations);
                if let LearnerStep::Learned { vote, .. }
                | LearnerStep::Confirmed { vote }
                | LearnerStep::Contradicted { vote, .. } = heard
                {
                    broken = broken.union(monitor.saw_learned(vote.value));
                }
                (broken, who)
            }
            Action::Forget { acceptor, .. } => (InvariantSet::EMPTY, id(acceptor)),
        };
        if let Some(now) = now {
            broken = broken.union(monitor.saw_acceptor(who, now, observer, quorums));
        }
        broken
    }
}

/// Returns the two ballots that the monitor needs to check a `Phase2a` step. Among those that may still send an
/// `Accept`, they are the highest below the step's ballot and the lowest of all.
fn undecided(space: &Full<Wide>, model: &Model, state: Wide, action: Action) -> Undecided {
    let Action::Phase2a { ballot: at, .. } = action else {
        return Undecided::default();
    };
    let shared = model.mutations.reuses_ballots();
    let is_open = |number: &u32| match model.has_one_proposer() {
        // A single proposer has abandoned all lower ballots.
        true => *number > at,
        false => shared || space.proposed(state, *number) == 0,
    };
    Undecided {
        below: (0..at).rev().find(is_open).map(ballot),
        // Ballot `at` sends no further `Accept`, unless it is reused.
        lowest: (0..model.ballots)
            .filter(|number| shared || *number != at)
            .find(is_open)
            .map(ballot),
    }
}

/// Takes a random walk of at most `longest` steps. Returns the checker's first violations, the monitor's, and the path.
fn walk(
    model: &Model,
    seed: u64,
    longest: usize,
) -> (FirstViolations, FirstViolations, Vec<Action>) {
    let space = Full::<Wide>::new(model).unwrap();
    let mut random = Pcg32::seed_from_u64(seed);
    let mut live = Monitored::new(model);
    let (mut checker, mut monitor) = (FirstViolations::default(), FirstViolations::default());
    let mut state = Wide::default();
    let mut path = Vec::new();
    for step in 0..longest {
        let mut steps = Vec::new();
        space.steps(state, |action, next, broken| {
            steps.push((action, next, broken))
        });
        if steps.is_empty() {
            break;
        }
        let chosen = random.next_u32() as usize % steps.len();
        let (action, next, broken) = steps[chosen];
        path.push(action);
        checker.note(broken.union(space.broken(next)), step);
        let who = match action {
            Action::Phase1b { acceptor, .. }
            | Action::Phase2b { acceptor, .. }
            | Action::Forget { acceptor, .. } => Some(acceptor),
            _ => None,
        };
        let reported = match action {
            Action::Phase1b { acceptor, ballot } => {
                let mut asked = space.acceptor(state, acceptor);
                let step = asked.on_prepare(self::ballot(ballot), model.mutations);
                match step.message() {
                    Some(Message::Promise { vote, .. }) => vote,
                    _ => panic!("{step:?}"),
                }
            }
            _ => None,
        };
        let now = who.map(|acceptor| space.acceptor(next, acceptor));
        let undecided = undecided(&space, model, state, action);
        let broken = live.saw(action, now.as_ref(), reported, undecided);
        monitor.note(broken.without(model.mutations.replaced()), step);
        state = next;
    }
    (checker, monitor, path)
}

/// Compares the checker and the monitor on `walks` random walks, and returns for each invariant how many walks violated
/// it.
fn compare(model: &Model, walks: u64) -> [usize; Invariant::ALL.len()] {
    let mut counts = [0; Invariant::ALL.len()];
    for seed in 0..walks {
        let (checker, monitor, path) = walk(model, seed, 60);
        assert_eq!(checker, monitor, "walk {seed} of {model:?}: {path:#?}");
        for (count, first) in counts.iter_mut().zip(checker.0) {
            *count += usize::from(first.is_some());
        }
    }
    counts
}

/// Returns a model with these mutations that checks all invariants.
fn watched(mutations: &[Rule], acceptors: u32, values: u32, ballots: u32) -> Model {
    let mut model = breaking(mutations, acceptors, values, ballots);
    model.property = Property::All;
    model
}

#[test]
fn correct_paxos_violates_no_invariant() {
    for (acceptors, values, ballots) in [(3, 2, 3), (2, 3, 3), (5, 2, 2), (1, 2, 4)] {
        let counts = compare(&watched(&[], acceptors, values, ballots), 300);
        assert_eq!(counts, [0; Invariant::ALL.len()]);
    }
}

#[test]
fn checker_and_monitor_agree_on_each_broken_rule() {
    let known = [
        (Rule::SharedBallots, Invariant::OneValuePerBallot),
        (Rule::AcceptIgnoresPromise, Invariant::PromiseNeverFalls),
        (Rule::AcceptKeepsPromise, Invariant::PromiseAtLeastVote),
        (Rule::OwnValueAlways, Invariant::AcceptIsSafe),
        (Rule::LowestVote, Invariant::AcceptIsSafe),
        (Rule::AnyVote, Invariant::AcceptIsSafe),
        (Rule::PromiseHidesVote, Invariant::ReportedVotesWereCast),
        (Rule::Amnesia, Invariant::PromiseNeverFalls),
        (Rule::AmnesiaPromise, Invariant::PromiseNeverFalls),
        (Rule::AmnesiaVote, Invariant::ReportedVotesWereCast),
        (Rule::LearnerAddsBallots, Invariant::LearnedImpliesChosen),
        (Rule::StalePromise, Invariant::AcceptIsSafe),
        (Rule::ForgetfulProposer, Invariant::OneValuePerBallot),
        (Rule::CountsMessages, Invariant::AcceptIsSafe),
        (Rule::PromiseAsVoteBallot, Invariant::ReportedVotesWereCast),
        (Rule::MostVotes, Invariant::AcceptIsSafe),
        (Rule::OneVoteLearns, Invariant::LearnedImpliesChosen),
    ];
    for (mutation, invariant) in known {
        // Adopting the wrong one of several votes needs more ballots to cause a violation.
        let (ballots, walks) = match invariant {
            Invariant::AcceptIsSafe => (4, 3_000),
            _ => (3, 1_000),
        };
        let counts = compare(&watched(&[mutation], 3, 2, ballots), walks);
        assert!(counts[invariant as usize] > 0, "{mutation:?} {counts:?}");
        compare(&watched(&[mutation], 2, 3, 3), 200);
        // Also try a single acceptor, which gets more of a walk's steps. No other acceptor's violation can then come
        // first.
        compare(&watched(&[mutation], 1, 2, 4), 1_000);
    }
}

#[test]
fn checker_and_monitor_agree_on_any_two_mutations() {
    for mutations in super::up_to_two(&Rule::ALL) {
        compare(&watched(&mutations, 3, 2, 3), 40);
        compare(&watched(&mutations, 1, 2, 3), 100);
    }
}

/// Returns every pair of quorum sizes for three acceptors.
fn quorum_sizes() -> impl Iterator<Item = (u32, u32)> {
    (1..=3).flat_map(|phase1| (1..=3).map(move |phase2| (phase1, phase2)))
}

#[test]
fn checker_and_monitor_agree_that_only_disjoint_quorums_are_unsafe() {
    for (phase1, phase2) in quorum_sizes() {
        let mut model = watched(&[], 3, 2, 3);
        (model.phase1, model.phase2) = (phase1, phase2);
        let counts = compare(&model, 500);
        let meet = phase1 + phase2 > 3;
        for invariant in [Invariant::Agreement, Invariant::AcceptIsSafe] {
            let holds = counts[invariant as usize] == 0;
            assert!(meet == holds, "{phase1} {phase2} {invariant:?} {counts:?}");
        }
    }
}

#[test]
fn checker_and_monitor_agree_on_each_mutation_with_any_quorum_sizes() {
    for mutation in Rule::ALL {
        for (phase1, phase2) in quorum_sizes() {
            for (acceptors, ballots) in [(3, 3), (3, 2), (4, 3)] {
                let mut model = watched(&[mutation], acceptors, 2, ballots);
                (model.phase1, model.phase2) = (phase1, phase2);
                compare(&model, 40);
            }
        }
    }
}

#[test]
fn checker_and_monitor_agree_that_a_single_value_is_safe() {
    for mutation in Rule::ALL {
        for (phase1, phase2) in quorum_sizes() {
            let mut model = watched(&[mutation], 3, 1, 4);
            (model.phase1, model.phase2) = (phase1, phase2);
            let counts = compare(&model, 40);
            let [accept, agreement] = [Invariant::AcceptIsSafe, Invariant::Agreement];
            assert_eq!(
                (counts[accept as usize], counts[agreement as usize]),
                (0, 0)
            );
        }
    }
}

#[test]
fn checker_and_monitor_agree_when_ballots_have_own_values() {
    for mutations in super::up_to_two(&Rule::ALL) {
        for own_values in [[0, 1, 0], [0, 0, 0], [1, 1, 0], [0, 1, 2]] {
            for (phase1, phase2) in [(1, 1), (2, 2), (2, 1)] {
                let mut model = watched(&mutations, 3, 3, 3);
                (model.phase1, model.phase2) = (phase1, phase2);
                model.own_values = Some(own_values.to_vec());
                compare(&model, 8);
            }
        }
    }
}
