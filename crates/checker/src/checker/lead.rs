//! Leads the parts of a search that share no memory. It does no searching itself, and waits for nobody: whoever
//! drives it brings the orders to the parts and their answers back.

use crate::protocol::Invariant;

use super::action::Action;
use super::search::{
    Level, Limits, Outcome, Progress, Stop, Verdict, expected, explained, name_steps,
};
use super::space::Space;
use super::wire::{Order, Told, take, take_key};

/// Leads the parts of a search.
pub trait Lead<A = Action> {
    /// What all parts are to do next, after these answers, of which there are none at first: expand so many
    /// states each, as a rule. Nothing once there is an outcome.
    fn next(&mut self, answers: &[Vec<u8>], states: u32) -> Option<Vec<u8>>;

    /// How far they are.
    fn progress(&self) -> Progress;

    /// What came out, once they have ended.
    fn outcome(&self) -> Option<Outcome<A>>;
}

pub(super) struct Leader<S: Space> {
    space: S,
    limits: Limits,
    parts: usize,
    depth: u32,
    /// How many states each level has that is known whole.
    levels: Vec<u64>,
    level: Level,
    /// Whether the parts were told to begin a level.
    began: bool,
    found: u64,
    left: u64,
    waiting: u64,
    generated: u64,
    peak: u64,
    /// The first state without a step and without a choice.
    stuck: Option<u64>,
    /// Ways that are still asked for, the next one last.
    ways: Vec<Way<S::Key>>,
    ended: Option<Progress>,
    verdict: Option<Verdict<S::Action>>,
    to_stuck: Option<Vec<S::Action>>,
}

/// A way from the initial state, which is found out from its end.
struct Way<K> {
    /// The next state to ask for; the initial one is known.
    number: u64,
    /// The states behind it, the last one first.
    path: Vec<K>,
    to: Goal,
}

enum Goal {
    /// Where this is broken, or the state that is looked for.
    Violation(Option<Invariant>),
    /// The rest that is looked for.
    Rest,
    /// A rest beside the question.
    Stuck,
}

impl<S: Space> Leader<S> {
    pub(super) fn new(space: S, limits: Limits, parts: usize) -> Self {
        Self {
            space,
            limits,
            parts,
            depth: 1,
            levels: vec![1],
            level: Level::FIRST,
            began: false,
            found: 1,
            left: 1,
            waiting: 1,
            generated: 1,
            peak: 0,
            stuck: None,
            ways: Vec::new(),
            ended: None,
            verdict: None,
            to_stuck: None,
        }
    }

    /// What there is to conclude from a round, if it was the last one.
    fn hear(&mut self, told: &[Told<S::Key>]) {
        // What was taken in was found in the round before, and ends the level of that one.
        self.found = told.iter().map(|told| told.found).sum();
        if self.violated(told, true) {
            return;
        }
        if told.iter().any(|told| told.full) {
            return self.end(Verdict::Incomplete(Stop::Memory));
        }
        if self.found > self.limits.states {
            return self.end(Verdict::Incomplete(Stop::States));
        }
        if self.began && !self.is_next_level() {
            return self.end(Verdict::Holds);
        }
        let sum = |each: fn(&Told<S::Key>) -> u64| told.iter().map(each).sum::<u64>();
        self.left = sum(|told| told.left);
        self.waiting = sum(|told| told.waiting);
        self.generated = 1 + sum(|told| told.generated);
        self.peak = self.peak.max(sum(|told| told.bytes));
        // The first that is heard of is one of the nearest.
        let stuck = || told.iter().filter_map(|told| told.stuck).min();
        self.stuck = self.stuck.or_else(stuck);
        if !self.violated(told, false)
            && self.waiting == 0
            && self.space.wants_rest()
            && let Some(number) = self.stuck
        {
            self.ask(number, Vec::new(), Goal::Rest);
        }
    }

    /// Whether the level that the parts have begun has any states.
    fn is_next_level(&mut self) -> bool {
        let before = self.levels.iter().sum::<u64>();
        if self.found == before {
            return false;
        }
        self.depth += 1;
        self.levels.push(self.found - before);
        self.level = Level {
            expanded: self.level.found,
            found: self.found,
            generated: self.generated,
        };
        true
    }

    /// Whether something is broken in what was taken in, or by a step. The lowest state, so that it does not
    /// depend on which part is asked first.
    fn violated(&mut self, told: &[Told<S::Key>], earlier: bool) -> bool {
        let told = told.iter().filter(|told| told.earlier == earlier);
        let violations = told.filter_map(|told| told.violation.as_ref());
        let Some(violation) = violations.min_by_key(|violation| violation.state) else {
            return false;
        };
        self.depth += 1;
        let goal = Goal::Violation(violation.invariant);
        self.ask(violation.parent as u64, vec![violation.state], goal);
        true
    }

    fn ask(&mut self, number: u64, path: Vec<S::Key>, to: Goal) {
        self.ways.push(Way { number, path, to });
    }

    fn end(&mut self, verdict: Verdict<S::Action>) {
        if !matches!(verdict, Verdict::Holds) {
            self.ended = Some(self.level.end(&verdict, self.progress()));
        }
        self.verdict = Some(verdict);
        if let Some(number) = self.stuck {
            self.ask(number, Vec::new(), Goal::Stuck);
        }
    }

    /// One state more of the way that is asked for.
    fn go_back(&mut self, answers: &[Vec<u8>]) {
        let Some(way) = self.ways.last_mut() else {
            return;
        };
        let mut named = answers[way.number as usize % self.parts].as_slice();
        way.number = take(&mut named);
        way.path.push(take_key(&mut named));
    }

    /// Follows the ways that are known to their beginnings.
    fn follow(&mut self) {
        while let Some(way) = self.ways.pop_if(|way| way.number == 0) {
            let Way { path, to, .. } = way;
            match to {
                Goal::Violation(invariant) => self.end(explained(&self.space, path, invariant)),
                Goal::Rest => {
                    let trace = name_steps(&self.space, path, &|_, _| true);
                    self.end(Verdict::Found { trace });
                }
                Goal::Stuck => self.to_stuck = Some(name_steps(&self.space, path, &|_, _| true)),
            }
        }
    }
}

impl<S: Space> Lead<S::Action> for Leader<S> {
    fn next(&mut self, answers: &[Vec<u8>], states: u32) -> Option<Vec<u8>> {
        if !self.ways.is_empty() {
            self.go_back(answers);
        } else if !answers.is_empty() {
            let told: Vec<_> = answers.iter().map(|told| Told::read(told)).collect();
            self.hear(&told);
        } else if self.space.is_wanted(S::Key::default()) {
            // Nobody finds the initial state: it is there.
            self.verdict = Some(Verdict::Found { trace: Vec::new() });
        }
        self.follow();
        if let Some(way) = self.ways.last() {
            return Some(Order::Name { number: way.number }.write());
        }
        if self.verdict.is_some() {
            return None;
        }
        self.began = self.waiting == 0;
        let order = Order::Expand {
            next_level: self.began,
            states: states.into(),
        };
        Some(order.write())
    }

    fn progress(&self) -> Progress {
        self.ended.unwrap_or_else(|| Progress {
            distinct: self.found.min(self.limits.states),
            generated: self.generated,
            depth: self.depth,
            frontier: self.left,
            bytes: self.peak,
            expected: expected(&self.levels),
        })
    }

    fn outcome(&self) -> Option<Outcome<S::Action>> {
        Some(Outcome {
            verdict: self.verdict.clone()?,
            progress: self.progress(),
            stuck: self.to_stuck.clone(),
        })
    }
}
