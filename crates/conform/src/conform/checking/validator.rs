//! Runs all checks on a parsed trace ([`Log`]), and picks the finding that the verdict is about.
//!
//! A *finding* is a step that the trace does not justify. It is *certain* if no missing line could explain it. One bug
//! often causes many findings, so the validator prefers a certain one, and a cause to its effects. A step is an *entry*
//! of the trace, and is passed by its index `at`.

use crate::base::Value;

use super::causal::Order;
use super::finding::{Finding, Findings, Reason};
use super::index::{Index, Proposal, last_vote};
use super::promises::{Obstacle, allows};
use super::proposers::{Proposers, missing, promises_in_time, sent_early};
use super::register::{Overwrite, is_register};
use super::{acceptors, learners};
use crate::conform::reading::header::Basis;
use crate::conform::reading::trace::{Log, Step};
use crate::conform::reading::variant::Variant;

/// The conclusion about a trace, before it is put into words.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Conclusion {
    Conforms,
    /// This step is a violation, or may be one.
    Step(Finding),
    /// The first finding is the likely cause of a violation that the second finding proves.
    Cause(Finding, Finding),
    /// Every step follows the rules, but the quorums do not intersect and two values are chosen.
    Split,
    /// This step replaces a value, as a CASPaxos register does.
    Register(Finding),
    /// This line suggests a membership change.
    Membership(u32),
    /// The trace does not say who the acceptors are.
    NoAcceptors,
    /// The trace has no promise and no vote.
    NoSteps,
}

impl Conclusion {
    /// Returns the finding that the conclusion is about.
    pub fn finding(self) -> Option<Finding> {
        match self {
            Conclusion::Step(finding)
            | Conclusion::Cause(finding, _)
            | Conclusion::Register(finding) => Some(finding),
            _ => None,
        }
    }
}

/// A trace with the results of all checks. `order` is a *causal order*, in which each step follows the steps that
/// justify it.
#[derive(Debug)]
pub struct Validator<'a> {
    pub trace: &'a Log,
    pub index: Index<'a>,
    pub order: Order,
    pub findings: Findings,
}

impl<'a> Validator<'a> {
    /// Runs all checks. With `is_partial`, promises that are missing from the trace may be assumed.
    pub fn new(trace: &'a Log, is_partial: bool) -> Self {
        let (index, mut findings) = (Index::of(trace), Findings::default());
        acceptors::check(&index, &mut findings);
        let mut proposers = Proposers::new(&index, &mut findings, is_partial);
        let order = Order::of(&index, &mut proposers, &mut findings);
        // Also examine the proposals that the causal order has not reached.
        for proposal in 0..index.proposals() {
            proposers.examine(&index, &mut findings, proposal);
        }
        learners::check(&index, &mut findings);
        let mut validator = Self {
            trace,
            index,
            order,
            findings,
        };
        validator.add_remaining(is_partial);
        validator.mark_uncertain();
        validator
    }

    /// Adds the findings that depend on the causal order, the timestamps or `--strict`.
    fn add_remaining(&mut self, is_partial: bool) {
        let (trace, header) = (self.trace, &self.trace.header);
        if self.findings.all.is_empty() {
            // There is no finding, so each step has its justification somewhere in the trace. A step that cannot be
            // ordered therefore depends on later steps. Blame a `learn` only if nothing else is stuck.
            let stuck = (0..trace.participants.len() as u32)
                .filter_map(|participant| self.order.head(&self.index, participant));
            let is_learn = |&at: &u32| matches!(trace.entry(at).step, Step::Learn { .. });
            if let Some(at) = stuck.min_by_key(|at| (is_learn(at), *at)) {
                let is_certain = header.basis == Basis::Declared
                    && (header.is_complete() || !is_partial && self.has_only_late_promises(at));
                self.findings.add(at, Reason::Circular, is_certain);
            } else if let Some((at, why)) =
                header.has_shared_clock.then(|| self.too_early()).flatten()
            {
                self.findings.add(at, why, header.is_complete());
            }
        }
        for (variant, at) in self.findings.variants.clone() {
            if header.is_strict && !header.allowed.contains(&variant) {
                self.findings.add(at, Reason::Variant(variant), true);
            }
        }
    }

    /// Returns a step whose timestamp is before the steps that justify it.
    pub fn too_early(&self) -> Option<(u32, Reason)> {
        let sent = sent_early(&self.index).map(|at| (at, Reason::Premature));
        sent.or_else(|| {
            learners::learned_early(&self.index).map(|(at, vote)| (at, Reason::LearnedEarly(vote)))
        })
    }

    /// Returns whether a stuck vote's promises were really given after it, and are not just missing from the trace.
    /// That is assumed if the trace is a single file, and the acceptors that did not promise never appear in it.
    fn has_only_late_promises(&self, at: u32) -> bool {
        let trace = self.trace;
        if matches!(trace.entry(at).step, Step::Learn { .. })
            || trace.header.complete.is_some()
            || trace.source.files.len() > 1
        {
            return false;
        }
        let others = missing(trace.quorums_at(at), &self.index.promises_for(at));
        !others.is_empty()
            && !trace
                .acceptors
                .iter()
                .flatten()
                .any(|id| others.contains(*id))
    }

    /// Marks findings as uncertain if they rest on unknown quorums, or on a value that may be cut off.
    fn mark_uncertain(&mut self) {
        let trace = self.trace;
        let is_cut = |at: u32| trace.source.unterminated.contains(&trace.entry(at).line);
        for finding in &mut self.findings.all {
            let rival = match finding.why {
                Reason::BallotHasOtherValue(rival) => Some(self.index.author(rival)),
                Reason::Disagrees(rival) => Some(rival),
                _ => None,
            };
            let value = |at: u32| match trace.entry(at).step {
                Step::Learn { value }
                | Step::Propose {
                    vote: crate::base::Vote { value, .. },
                }
                | Step::Accept {
                    vote: crate::base::Vote { value, .. },
                } => trace.value(value).trim_matches('"'),
                _ => "",
            };
            // Two conflicting values may really be equal if the shorter is a prefix of the longer, and is on a last
            // line that may be cut off.
            let is_start_of =
                |one: u32, other: u32| is_cut(one) && value(other).starts_with(value(one));
            let may_be_cut = rival.is_some_and(|rival| {
                is_start_of(finding.entry, rival) || is_start_of(rival, finding.entry)
            });
            finding.is_certain &= !may_be_cut
                && (trace.knows_quorums()
                    || finding.why.is_local()
                    || matches!(finding.why, Reason::Disagrees(_)));
        }
    }

    /// Returns the finding to report among those that satisfy `counts`. Prefers certain findings, then causes to
    /// effects, and then the earliest.
    fn best(&self, counts: impl Fn(&Finding) -> bool) -> Option<Finding> {
        let rank = |finding: &Finding| {
            let effect = match finding.why {
                Reason::Overwrites(_) => 1,
                Reason::NotChosen | Reason::Disagrees(_) => 2,
                Reason::Variant(_) => 3,
                _ => 0,
            };
            // Among certain findings, prefer the first step of a process that could not be put in causal order, because
            // that process's earlier steps are all justified.
            let is_reached = self
                .order
                .head(&self.index, self.trace.entry(finding.entry).participant)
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

    /// Returns what the verdict is about.
    pub fn conclusion(&self) -> Conclusion {
        let (trace, best) = (self.trace, self.best(|_| true));
        if let Some(finding) = best.filter(|&finding| {
            self.overwrite(finding)
                .is_some_and(|it| is_register(&self.index, it))
        }) {
            // A register replaces values on purpose, but its acceptors must still follow the rules. So report a certain
            // violation of those rules if there is one.
            let other = self.best(|other| other.is_certain && other.why.is_local());
            return other.map_or(Conclusion::Register(finding), Conclusion::Step);
        }
        match (best, trace.source.membership) {
            (Some(finding), _) if finding.is_certain => self
                .cause(finding)
                .map_or(Conclusion::Step(finding), |cause| {
                    Conclusion::Cause(cause, finding)
                }),
            _ if !trace
                .entries
                .iter()
                .any(|entry| entry.step.needs_acceptor()) =>
            {
                Conclusion::NoSteps
            }
            _ if trace.header.basis == Basis::Unknown => Conclusion::NoAcceptors,
            (_, Some(line)) => Conclusion::Membership(line),
            _ if self.disagreement().is_some() => Conclusion::Split,
            (Some(finding), _) => Conclusion::Step(finding),
            (None, _) => Conclusion::Conforms,
        }
    }

    /// Returns a finding for an earlier step that is a likelier culprit than the step of `proof`, which proves the
    /// violation.
    fn cause(&self, proof: Finding) -> Option<Finding> {
        match proof.why {
            // If the learner disagrees with a chosen value whose proposer ignored a reported vote, blame that proposer.
            Reason::Disagrees(rival) => {
                self.best(|finding| finding.entry == rival && self.overwrite(*finding).is_some())
            }
            Reason::Unjustified | Reason::Overwrites(_) => self.overwritten_vote(proof.entry),
            _ => None,
        }
    }

    /// Returns a vote that seems to have overwritten a higher one in its acceptor's state. A promise without a `vote`
    /// field is assumed to report the acceptor's highest vote. If the proposal of entry `at` is justified only when
    /// promises report the latest vote instead, that latest vote is the culprit.
    fn overwritten_vote(&self, at: u32) -> Option<Finding> {
        let (trace, index, mut cause) = (self.trace, &self.index, None);
        let mut promises = index.promises_for(at);
        for promise in &mut promises {
            let (Some(highest), None) = (promise.vote, trace.reports(trace.entry(promise.entry)))
            else {
                continue;
            };
            let last = last_vote(index, promise.entry, trace.entry(at).slot)?;
            if index.vote(last).ballot < highest.ballot && highest.value != index.vote(at).value {
                promise.vote = Some(index.vote(last));
                let higher = index.cast(promise.by, trace.decision_of(trace.entry(at)), highest)?;
                cause = cause.or(Some(Finding {
                    entry: last,
                    why: Reason::BelowVote(higher),
                    is_certain: true,
                }));
            }
        }
        cause.filter(|_| {
            !trace.header.allowed.contains(&Variant::KeepsHighestVote)
                && allows(
                    &promises,
                    index.vote(at).value,
                    trace.quorums_at(at).promises(),
                )
                .is_ok()
        })
    }

    /// Returns why the promises do not allow the proposal of entry `at`. For a finding about order or timing (`why`),
    /// only the promises that came in time count.
    pub fn obstacle(&self, at: u32, why: Reason) -> Option<Obstacle> {
        let mut promises = promises_in_time(&self.index, at, why);
        promises.retain(|promise| {
            why != Reason::Circular || self.order.is_done[promise.entry as usize]
        });
        allows(
            &promises,
            self.index.vote(at).value,
            self.trace.quorums_at(at).promises(),
        )
        .err()
    }

    /// Returns the value that a proposal should have adopted, and the value that it has instead.
    pub fn overwrite(&self, Finding { entry, why, .. }: Finding) -> Option<Overwrite> {
        let old: Value = match why {
            Reason::Overwrites(lower) => self.index.proposal(lower).1.value,
            Reason::Unjustified => match self.obstacle(entry, why)? {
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

    /// Returns the first two proposals that choose different values for one slot.
    pub fn disagreement(&self) -> Option<[Proposal; 2]> {
        let choices = &self.index.choices;
        if !self.trace.knows_quorums() {
            return None;
        }
        let mut pairs = choices
            .iter(0..choices.len())
            .zip(choices.iter(0..choices.len()).skip(1));
        // The columns are the slot (as an index over all runs of the protocol), the value, the ballot and the proposal.
        let (one, other) = pairs.find(|(one, other)| one[0] == other[0] && one[1] != other[1])?;
        let one = self.index.choice_of(one[0], Value(one[1]))?;
        Some([one.min(other[3]), one.max(other[3])])
    }
}
