//! Runs all checks on a parsed trace, and picks the finding that the verdict is about.
//!
//! A *finding* is a step that the trace does not justify. It is *certain* if no missing line could explain it. One bug
//! often causes many findings, so the validator prefers a certain one, and a cause to its effects.

use crate::base::Value;

use super::causal::Order;
use super::explain::last_vote;
use super::finding::{Finding, Findings, Why};
use super::header::Basis;
use super::index::{Index, Proposal};
use super::log::{Log, Step};
use super::promises::{Obstacle, allows};
use super::proposers::{Proposers, missing, promises_in_time, sent_early};
use super::scope::{Overwrite, is_register};
use super::variant::Variant;
use super::{acceptors, learners};

/// The conclusion about a trace, before it is put into words.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Ruling {
    Conforms,
    /// This step is a violation, or may be one.
    Step(Finding),
    /// This step is the likely cause of a violation that the second finding proves.
    Cause(Finding, Finding),
    /// Every step follows the rules, but the quorums do not intersect and two values are chosen.
    Split,
    /// This step replaces a value, as a CASPaxos register does.
    Register(Finding),
    /// This line suggests a membership change.
    Membership(u32),
    NoAcceptors,
    NoSteps,
}

impl Ruling {
    /// Returns the finding that the conclusion is about.
    pub fn finding(self) -> Option<Finding> {
        match self {
            Ruling::Step(finding) | Ruling::Cause(finding, _) | Ruling::Register(finding) => {
                Some(finding)
            }
            _ => None,
        }
    }
}

/// A trace with the results of all checks.
#[derive(Debug)]
pub struct Judge<'a> {
    pub log: &'a Log,
    pub index: Index<'a>,
    pub order: Order,
    pub findings: Findings,
}

impl<'a> Judge<'a> {
    pub fn new(log: &'a Log, is_partial: bool) -> Self {
        let (index, mut findings) = (Index::of(log), Findings::default());
        acceptors::check(&index, &mut findings);
        let mut proposers = Proposers::new(&index, &mut findings, is_partial);
        let order = Order::of(&index, &mut proposers, &mut findings);
        for proposal in 0..index.proposals() {
            proposers.examine(&index, &mut findings, proposal);
        }
        learners::check(&index, &mut findings);
        let mut judge = Self {
            log,
            index,
            order,
            findings,
        };
        judge.add_remaining(is_partial);
        judge.weaken();
        judge
    }

    /// Adds the findings that depend on the causal order, the timestamps or `--strict`.
    fn add_remaining(&mut self, is_partial: bool) {
        let (log, header) = (self.log, &self.log.header);
        if self.findings.all.is_empty() {
            let stuck = (0..log.strands.len() as u32)
                .filter_map(|strand| self.order.head(&self.index, strand));
            let is_learn = |&at: &u32| matches!(log.entry(at).step, Step::Learn { .. });
            if let Some(at) = stuck.min_by_key(|at| (is_learn(at), *at)) {
                let is_certain = header.basis == Basis::Declared
                    && (header.is_complete() || !is_partial && self.has_only_late_promises(at));
                self.findings.add(at, Why::Circular, is_certain);
            } else if let Some((at, why)) =
                header.has_shared_clock.then(|| self.too_early()).flatten()
            {
                self.findings.add(at, why, header.is_complete());
            }
        }
        for (variant, at) in self.findings.variants.clone() {
            if header.is_strict && !header.allowed.contains(&variant) {
                self.findings.add(at, Why::Variant(variant), true);
            }
        }
    }

    /// Returns a step whose timestamp is before the steps that justify it.
    pub fn too_early(&self) -> Option<(u32, Why)> {
        let sent = sent_early(&self.index).map(|at| (at, Why::Premature));
        sent.or_else(|| {
            learners::learned_early(&self.index).map(|(at, vote)| (at, Why::Early(vote)))
        })
    }

    /// Returns whether a stuck vote's promises are really late rather than lost: the trace is a single file, and the
    /// acceptors that did not promise never appear in it.
    fn has_only_late_promises(&self, at: u32) -> bool {
        let log = self.log;
        if matches!(log.entry(at).step, Step::Learn { .. })
            || log.header.complete.is_some()
            || log.source.files.len() > 1
        {
            return false;
        }
        let others = missing(log.quorums_at(at), &self.index.promises_for(at));
        !others.is_empty()
            && !log
                .acceptors
                .iter()
                .flatten()
                .any(|id| others.contains(*id))
    }

    /// Marks findings as uncertain if they rest on unknown quorums, or on a value that may be cut off.
    fn weaken(&mut self) {
        let log = self.log;
        let is_cut = |at: u32| log.source.unterminated.contains(&log.entry(at).line);
        for finding in &mut self.findings.all {
            let rival = match finding.why {
                Why::Taken(rival) => Some(self.index.author(rival)),
                Why::Disagrees(rival) => Some(rival),
                _ => None,
            };
            let value = |at: u32| match log.entry(at).step {
                Step::Learn { value }
                | Step::Propose {
                    vote: crate::base::Vote { value, .. },
                }
                | Step::Accept {
                    vote: crate::base::Vote { value, .. },
                } => log.value(value).trim_matches('"'),
                _ => "",
            };
            let is_start_of =
                |one: u32, other: u32| is_cut(one) && value(other).starts_with(value(one));
            let may_be_cut = rival.is_some_and(|rival| {
                is_start_of(finding.entry, rival) || is_start_of(rival, finding.entry)
            });
            finding.is_certain &= !may_be_cut
                && (log.knows_quorums()
                    || finding.why.is_local()
                    || matches!(finding.why, Why::Disagrees(_)));
        }
    }

    /// Returns the finding to report among those that pass `counts`. Prefers certain findings, then causes to effects,
    /// and then the earliest.
    fn best(&self, counts: impl Fn(&Finding) -> bool) -> Option<Finding> {
        let rank = |finding: &Finding| {
            let effect = match finding.why {
                Why::Overwrites(_) => 1,
                Why::NotChosen | Why::Disagrees(_) => 2,
                Why::Variant(_) => 3,
                _ => 0,
            };
            let is_reached = self
                .order
                .head(&self.index, self.log.entry(finding.entry).strand)
                == Some(finding.entry);
            (
                !finding.is_certain,
                effect,
                !is_reached && finding.is_certain,
                finding.entry,
            )
        };
        self.findings
            .all
            .iter()
            .copied()
            .filter(counts)
            .min_by_key(rank)
    }

    pub fn ruling(&self) -> Ruling {
        let (log, best) = (self.log, self.best(|_| true));
        if let Some(finding) = best.filter(|&finding| {
            self.overwrite(finding)
                .is_some_and(|it| is_register(&self.index, it))
        }) {
            let other = self.best(|other| other.is_certain && other.why.is_local());
            return other.map_or(Ruling::Register(finding), Ruling::Step);
        }
        match (best, log.source.membership) {
            (Some(finding), _) if finding.is_certain => self
                .cause(finding)
                .map_or(Ruling::Step(finding), |cause| Ruling::Cause(cause, finding)),
            _ if !log.entries.iter().any(|entry| entry.step.needs_acceptor()) => Ruling::NoSteps,
            _ if log.header.basis == Basis::Unknown => Ruling::NoAcceptors,
            (_, Some(line)) => Ruling::Membership(line),
            _ if self.disagreement().is_some() => Ruling::Split,
            (Some(finding), _) => Ruling::Step(finding),
            (None, _) => Ruling::Conforms,
        }
    }

    /// Returns an earlier step that is a likelier culprit than the one that proves the violation.
    fn cause(&self, proof: Finding) -> Option<Finding> {
        match proof.why {
            // The learner disagrees with a choice whose proposer ignored a reported vote.
            Why::Disagrees(rival) => {
                self.best(|finding| finding.entry == rival && self.overwrite(*finding).is_some())
            }
            Why::Unjustified | Why::Overwrites(_) => self.overwritten_vote(proof.entry),
            _ => None,
        }
    }

    /// Returns a vote that seems to have overwritten a higher one. A promise without a `vote` field is assumed to
    /// report the acceptor's highest vote, so this applies if only the acceptors' latest votes justify the proposal.
    fn overwritten_vote(&self, at: u32) -> Option<Finding> {
        let (log, index, mut cause) = (self.log, &self.index, None);
        let mut promises = index.promises_for(at);
        for promise in &mut promises {
            let (Some(highest), None) = (promise.vote, log.reports(log.entry(promise.entry)))
            else {
                continue;
            };
            let last = last_vote(index, promise.entry, log.entry(at).slot)?;
            if index.vote(last).ballot < highest.ballot && highest.value != index.vote(at).value {
                promise.vote = Some(index.vote(last));
                let higher = index.cast(promise.by, log.decision_of(log.entry(at)), highest)?;
                cause = cause.or(Some(Finding {
                    entry: last,
                    why: Why::BelowVote(higher),
                    is_certain: true,
                }));
            }
        }
        cause.filter(|_| {
            !log.header.allowed.contains(&Variant::KeepsHighestVote)
                && allows(
                    &promises,
                    index.vote(at).value,
                    log.quorums_at(at).promises(),
                )
                .is_ok()
        })
    }

    /// Returns why the promises that a finding rests on do not allow its entry's proposal.
    pub fn obstacle(&self, at: u32, why: Why) -> Option<Obstacle> {
        let mut promises = promises_in_time(&self.index, at, why);
        promises
            .retain(|promise| why != Why::Circular || self.order.is_done[promise.entry as usize]);
        allows(
            &promises,
            self.index.vote(at).value,
            self.log.quorums_at(at).promises(),
        )
        .err()
    }

    /// Returns the value that a proposal should have adopted, and the value that it has instead.
    pub fn overwrite(&self, Finding { entry, why, .. }: Finding) -> Option<Overwrite> {
        let old: Value = match why {
            Why::Overwrites(lower) => self.index.proposal(lower).1.value,
            Why::Unjustified => match self.obstacle(entry, why)? {
                Obstacle::Bound(_, vote) => vote.value,
                Obstacle::TooFew { .. } => return None,
            },
            _ => return None,
        };
        Some(Overwrite {
            entry,
            old,
            new: self.index.vote(entry).value,
        })
    }

    /// Returns the first two proposals that choose different values for one decision.
    pub fn disagreement(&self) -> Option<[Proposal; 2]> {
        let choices = &self.index.choices;
        if !self.log.knows_quorums() {
            return None;
        }
        let mut pairs = choices
            .iter(0..choices.len())
            .zip(choices.iter(0..choices.len()).skip(1));
        let (one, other) = pairs.find(|(one, other)| one[0] == other[0] && one[1] != other[1])?;
        let one = self.index.choice_of(one[0], Value(one[1]))?;
        Some([one.min(other[3]), one.max(other[3])])
    }
}
