//! Detects *vacuous* single-decree checks, which pass only because they could not have failed.
//!
//! For example, two values cannot be chosen if only one is proposed, a learner that miscounts cannot violate agreement,
//! and adopting the wrong one of two votes needs three ballots. A property that holds in such a model says nothing
//! about Paxos. The table of rules says how many ballots each *broken rule* (a deliberate bug) needs to violate each
//! invariant, and this file how other quorums change that. A test compares both with searches of all small models.

use std::fmt;

use crate::protocol::rule::Rule;
use crate::protocol::{Invariant, Mutation, Mutations, ProtocolName};

use super::model::{Model, Property};

/// The reason why a passing check proves nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Vacuous {
    /// Only one value is proposed, so two cannot be chosen.
    OneValue,
    /// There is only one ballot, so ballots cannot conflict.
    OneBallot,
    /// There is only one acceptor, so all quorums are the same.
    OneAcceptor,
    /// The model cannot violate validity, whichever rule is broken.
    Validity,
    /// No learner's rule is broken, so the model's learners learn only chosen values.
    Learners,
    /// The invariant does not apply: an enabled safe variant of Paxos does not maintain it, or only Multi-Paxos has it.
    Replaced(Invariant),
    /// The property is about ballots, but the protocol has none.
    NoBallots(Property),
    /// None of the broken rules can violate the property. The mutation is the first of those rules.
    Untouched(Mutation, Property),
    /// The broken rule can cause a violation, but not with these quorum sizes.
    Quorums(Mutation),
    /// The broken rule needs this many ballots to cause a violation.
    Ballots(Mutation, u32),
}

impl fmt::Display for Vacuous {
    /// Writes the reason as a lowercase clause without a period.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Vacuous::OneValue => f.write_str("only one value is proposed, so two values cannot be chosen"),
            Vacuous::OneBallot => {
                f.write_str("there is only one ballot, so ballots cannot conflict")
            }
            Vacuous::OneAcceptor => {
                f.write_str("there is only one acceptor, so all quorums are the same")
            }
            Vacuous::Validity => f.write_str(
                "the model only ever sends proposed values, whichever rule is broken, so validity cannot fail",
            ),
            Vacuous::Learners => f.write_str(
                "the model's learners only learn chosen values unless learner-adds-ballots is broken",
            ),
            Vacuous::Replaced(invariant) if needs_log(invariant) => {
                let name = invariant.name();
                write!(
                    f,
                    "{name} applies only to multi-paxos, so it is not checked"
                )
            }
            Vacuous::Replaced(invariant) => {
                let name = invariant.name();
                write!(
                    f,
                    "one of the variants does not maintain {name}, so it is not checked"
                )
            }
            Vacuous::NoBallots(property) => {
                let property = property.name();
                write!(
                    f,
                    "{property} is about ballots, and this protocol has none"
                )
            }
            Vacuous::Untouched(rule, property) => Vacuity::Untouched(rule.into(), property).fmt(f),
            Vacuous::Quorums(rule) => Vacuity::Quorums(rule.into()).fmt(f),
            Vacuous::Ballots(rule, ballots) => Vacuity::Ballots(rule.into(), ballots).fmt(f),
        }
    }
}

/// Like [`Vacuous`], for any row of the table of rules.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub enum Vacuity {
    /// A reason that is not about one rule.
    Model(Vacuous),
    Untouched(Rule, Property),
    Quorums(Rule),
    Ballots(Rule, u32),
}

impl fmt::Display for Vacuity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::Model(why) => why.fmt(f),
            Self::Untouched(rule, property) => {
                write!(f, "{} cannot violate {}", rule.name(), property.name())
            }
            Self::Quorums(rule) => {
                let why = match rule {
                    Rule::AcceptKeepsPromise => {
                        "every proposer hears from an acceptor that had promised the ballot of its vote"
                    }
                    Rule::LearnerAddsBallots | Rule::OneVoteLearns => {
                        "one vote is a quorum, so there is nothing to add up"
                    }
                    _ => "a proposer never has to choose between votes for different values",
                };
                write!(
                    f,
                    "{} is harmless with these quorum sizes: {why}",
                    rule.name()
                )
            }
            Self::Ballots(rule, ballots) => write!(
                f,
                "{} needs {ballots} ballots to cause a violation",
                rule.name()
            ),
        }
    }
}

/// Returns whether this invariant exists only in Multi-Paxos, because it is about the replicated log.
fn needs_log(invariant: Invariant) -> bool {
    !ProtocolName::default().invariants().contains(invariant)
}

/// What a broken rule needs in order to violate an invariant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Needs {
    /// At least this many ballots.
    Ballots(u32),
    /// Other quorum sizes.
    Quorums,
    /// No bounds suffice: the rule cannot violate the invariant.
    Impossible,
}

impl Model {
    /// Returns why a passing check would prove nothing, or `None` if it would be meaningful. It is also `None` if the
    /// reason is a rule that [`Mutation`] lacks; a check's report covers those too.
    pub fn vacuous(&self) -> Option<Vacuous> {
        Some(match self.vacuity()? {
            Vacuity::Model(why) => why,
            Vacuity::Untouched(rule, property) => Vacuous::Untouched(rule.released()?, property),
            Vacuity::Quorums(rule) => Vacuous::Quorums(rule.released()?),
            Vacuity::Ballots(rule, ballots) => Vacuous::Ballots(rule.released()?, ballots),
        })
    }

    /// Like [`Model::vacuous`], for any row of the table of rules.
    #[doc(hidden)]
    pub fn vacuity(&self) -> Option<Vacuity> {
        // Reachability and liveness results are meaningful within any bounds.
        if matches!(self.property, Property::Reach | Property::Decides) {
            return None;
        }
        if let Property::One(invariant) = self.property
            && (needs_log(invariant) || self.mutations.replaced().contains(invariant))
        {
            return Some(Vacuity::Model(Vacuous::Replaced(invariant)));
        }
        match self.protocol.has_ballots() {
            true => self
                .why_bounds_are_too_small()
                .map(Vacuity::Model)
                .or_else(|| self.why_rules_cannot_violate()),
            false => self.without_ballots().map(Vacuity::Model),
        }
    }

    /// Returns a broken rule that should threaten safety, for use after a safety check has passed anyway. This covers
    /// the cases that `needs_for` does not: quorum sets, and rules that mask each other.
    #[doc(hidden)]
    pub fn unsafe_rule(&self) -> Option<Rule> {
        let is_safety = matches!(self.property, Property::One(_) | Property::All);
        self.mutations.rules().find(|rule| {
            // Surviving a limited number of crashes that lose storage is a meaningful result, so skip such rules.
            let limited =
                self.forgets.is_some() && !Mutations::of_rules([*rule]).amnesia().is_none();
            is_safety && rule.is_unsafe() && !limited
        })
    }

    /// Returns why a check of a protocol without ballots is vacuous. Quorum sizes are never the reason, because a lost
    /// vote violates agreement with any sizes.
    fn without_ballots(&self) -> Option<Vacuous> {
        match self.property {
            Property::All | Property::One(Invariant::Agreement) => {
                (self.proposed() < 2).then_some(Vacuous::OneValue)
            }
            Property::One(Invariant::Validity) => Some(Vacuous::Validity),
            Property::One(Invariant::LearnedImpliesChosen) => Some(Vacuous::Learners),
            Property::One(_) | Property::Decides | Property::Reach => {
                Some(Vacuous::NoBallots(self.property))
            }
        }
    }

    /// Returns a broken rule that needs more ballots than the model has to violate the property, and how many it needs.
    pub fn takes_more_ballots(&self) -> Option<(Mutation, u32)> {
        let (rule, ballots) = self.rule_that_needs_ballots()?;
        Some((rule.released()?, ballots))
    }

    /// Like [`Model::takes_more_ballots`], for any row of the table of rules.
    #[doc(hidden)]
    pub fn rule_that_needs_ballots(&self) -> Option<(Rule, u32)> {
        let sized = self.promise_sets.is_empty() && self.vote_sets.is_empty();
        if !self.protocol.has_ballots() || !sized {
            return None;
        }
        self.mutations
            .rules()
            .find_map(|mutation| match self.needs(mutation) {
                Needs::Ballots(ballots) if ballots > self.ballots => Some((mutation, ballots)),
                _ => None,
            })
    }

    /// Returns why the bounds are too small for the property to fail, or why the model cannot violate it at all.
    fn why_bounds_are_too_small(&self) -> Option<Vacuous> {
        use Invariant::*;
        // Treat `all` like agreement, because the other invariants only exist to support it.
        let is_about = |some: &[Invariant]| match self.property {
            Property::All => some.contains(&Agreement),
            Property::One(one) => some.contains(&one),
            Property::Decides | Property::Reach => false,
        };
        let adds_up = self.mutations.has(Mutation::LearnerAddsBallots)
            || self.mutations.has(Mutation::OneVoteLearns);
        // If a broken rule needs more ballots, `why_rules_cannot_violate` reports that, which is more useful than
        // `OneBallot`. A single ballot that can be reused is not too few, because it can get two values.
        let one_ballot = self.ballots == 1
            && !self.mutations.reuses_ballots()
            && self.rule_that_needs_ballots().is_none();
        if is_about(&[Validity]) {
            Some(Vacuous::Validity)
        } else if is_about(&[LearnedImpliesChosen]) && !adds_up {
            Some(Vacuous::Learners)
        } else if is_about(&[
            Agreement,
            PromiseNeverFalls,
            ReportedVotesWereCast,
            AcceptIsSafe,
        ]) && one_ballot
        {
            Some(Vacuous::OneBallot)
        } else if is_about(&[Agreement, OneValuePerBallot, AcceptIsSafe]) && self.proposed() < 2 {
            Some(Vacuous::OneValue)
        } else if is_about(&[Agreement, AcceptIsSafe]) && self.acceptors == 1 {
            Some(Vacuous::OneAcceptor)
        } else {
            None
        }
    }

    /// Returns why the broken rules cannot violate the property in this model, or `None` if one can.
    fn why_rules_cannot_violate(&self) -> Option<Vacuity> {
        // The table covers only quorums that are defined by their size.
        if !self.promise_sets.is_empty() || !self.vote_sets.is_empty() {
            return None;
        }
        let broken: Vec<_> = self
            .mutations
            .rules()
            .filter(|rule| rule.is_unsafe())
            .map(|mutation| (self.needs(mutation), mutation))
            .collect();
        // With no broken rule, the model is real Paxos, and a passing check is meaningful.
        let &(_, first) = broken.first()?;
        let with_ballots = broken.iter().filter_map(|&(needs, mutation)| match needs {
            Needs::Ballots(ballots) => Some((ballots, mutation)),
            Needs::Quorums | Needs::Impossible => None,
        });
        // One violation is enough, so only the broken rule that needs the fewest ballots matters.
        if let Some((ballots, mutation)) = with_ballots.min() {
            return (ballots > self.ballots).then_some(Vacuity::Ballots(mutation, ballots));
        }
        // No number of ballots helps, so either other quorum sizes are needed or no violation is possible.
        let with_quorums = broken.iter().find(|(needs, _)| *needs == Needs::Quorums);
        Some(match with_quorums {
            Some(&(_, mutation)) => Vacuity::Quorums(mutation),
            None => Vacuity::Untouched(first, self.property),
        })
    }

    /// Returns the invariant that a broken rule can violate, if that is not the property being checked.
    #[doc(hidden)]
    pub fn violable_instead(&self) -> Option<(Rule, Invariant)> {
        let Vacuity::Untouched(mutation, _) = self.vacuity()? else {
            return None;
        };
        let is_violable = |invariant: &Invariant| {
            matches!(self.needs_for(mutation, *invariant), Needs::Ballots(_))
        };
        Some((mutation, Invariant::ALL.into_iter().find(is_violable)?))
    }

    /// Returns the number of distinct values that ballots may propose.
    fn proposed(&self) -> u32 {
        match &self.own_values {
            None => self.values,
            Some(own_values) => {
                let wanted = |value: &u32| own_values.contains(value);
                (0..self.values).filter(wanted).count() as u32
            }
        }
    }

    /// Returns what a broken rule needs to violate the property.
    fn needs(&self, mutation: Rule) -> Needs {
        let needs = |invariant| self.needs_for(mutation, invariant);
        match self.property {
            Property::One(invariant) => needs(invariant),
            Property::Decides | Property::Reach => Needs::Impossible,
            Property::All => {
                // `all` is violated as soon as one invariant is.
                let all = Invariant::ALL.map(needs);
                let least = all.iter().filter_map(|needs| match needs {
                    Needs::Ballots(ballots) => Some(*ballots),
                    Needs::Quorums | Needs::Impossible => None,
                });
                match least.min() {
                    Some(ballots) => Needs::Ballots(ballots),
                    None if all.contains(&Needs::Quorums) => Needs::Quorums,
                    None => Needs::Impossible,
                }
            }
        }
    }

    /// Returns what a broken rule needs to violate one invariant. If the invariant is about values, this assumes two
    /// values.
    fn needs_for(&self, rule: Rule, invariant: Invariant) -> Needs {
        use Invariant::*;
        // If a vote leaves the promise as it is, a low vote cannot lower it.
        let is_masked = (rule, invariant) == (Rule::AcceptIgnoresPromise, PromiseNeverFalls)
            && self.mutations.has(Mutation::AcceptKeepsPromise);
        let Some(ballots) = rule.ballots(invariant).filter(|_| !is_masked) else {
            return Needs::Impossible;
        };
        match (rule, invariant) {
            _ if self.quorums_hide(rule, invariant) => Needs::Quorums,
            (Rule::LearnerAddsBallots, _) => Needs::Ballots(self.ballots_to_repeat_a_value()),
            // A reused ballot conflicts with any other, whatever their own values.
            (Rule::SharedBallots | Rule::ForgetfulProposer, AcceptIsSafe) => {
                Needs::Ballots(ballots)
            }
            // A conflict needs two different values, so each ballot that repeats the first ballot's own value adds one
            // more.
            (_, Agreement | AcceptIsSafe) => Needs::Ballots(ballots + self.leading_repeats()),
            _ => Needs::Ballots(ballots),
        }
    }

    /// Returns whether the sizes of the quorums keep a broken rule from violating an invariant, as majorities would not.
    fn quorums_hide(&self, rule: Rule, invariant: Invariant) -> bool {
        use Invariant::*;
        let (all, promises, votes) = (self.acceptors, self.phase1, self.phase2);
        match (rule, invariant) {
            // An acceptor votes in a ballot that it has not promised, and then overwrites that vote with a lower one. A
            // third ballot must then avoid every acceptor that both promised the higher ballot and voted in it. So
            // those that did not promise and those that did not vote must together be a quorum.
            (Rule::AcceptKeepsPromise, Agreement | AcceptIsSafe) => {
                promises > (all - promises) + (all - votes)
            }
            // If all acceptors must promise a ballot before its `Accept` is sent, a vote never needs to raise the
            // promise.
            (Rule::AcceptKeepsPromise, _) => promises == all,
            // A third ballot must hear of two votes for different values. That cannot happen if all acceptors must
            // promise, because the second ballot then always hears of the first vote. It is harmless if all must vote,
            // because a chosen value then replaces every older vote.
            (
                Rule::LowestVote | Rule::AnyVote | Rule::MostVotes | Rule::PromiseAsVoteBallot,
                Agreement | AcceptIsSafe,
            ) => promises == all || votes == all,
            // If all acceptors must vote, any single one intersects every phase-2 quorum, so proceeding on one promise
            // is safe.
            (Rule::CountsMessages, _) => votes == all,
            (Rule::LearnerAddsBallots | Rule::OneVoteLearns, _) => votes == 1,
            _ => false,
        }
    }

    /// Returns the smallest number of ballots that allows two of them to have the same value. That is two if the second
    /// can adopt the value of the first.
    fn ballots_to_repeat_a_value(&self) -> u32 {
        let never_adopts = [Mutation::OwnValueAlways, Mutation::PromiseHidesVote];
        let never_adopts = never_adopts
            .iter()
            .any(|mutation| self.mutations.has(*mutation));
        let bound = never_adopts && self.binds_values();
        let Some(own_values) = self.own_values.as_ref().filter(|_| bound) else {
            return 2;
        };
        // Each ballot proposes its own proposer's value, so look for the first own value that repeats.
        let repeats = |at: &usize| own_values[..*at].contains(&own_values[*at]);
        let first = (0..own_values.len()).find(repeats);
        first.unwrap_or(own_values.len()) as u32 + 1
    }

    /// Returns how many ballots directly after the first have the same own value as the first.
    fn leading_repeats(&self) -> u32 {
        let Some(own_values) = self.own_values.as_ref().filter(|_| self.binds_values()) else {
            return 0;
        };
        let first = own_values.first();
        let other = own_values
            .iter()
            .position(|own_value| Some(own_value) != first);
        other.unwrap_or(own_values.len()).saturating_sub(1) as u32
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn some_broken_rules_need_more_ballots() {
        let more = |mutation, ballots| {
            let mut model = Model::new(3, 2, ballots);
            model.mutations = Mutations::of([mutation]);
            model.takes_more_ballots()
        };
        for mutation in [
            Mutation::LowestVote,
            Mutation::AnyVote,
            Mutation::AcceptKeepsPromise,
        ] {
            assert_eq!(more(mutation, 2), Some((mutation, 3)));
            assert_eq!(more(mutation, 3), None);
        }
        let amnesia = Mutation::Amnesia;
        assert_eq!(
            [1, 2].map(|ballots| more(amnesia, ballots)),
            [Some((amnesia, 2)), None]
        );
        assert_eq!(
            more(Mutation::SharedBallots, 1),
            None,
            "one shared ballot is enough"
        );
        assert_eq!(
            more(Mutation::LearnerAddsBallots, 1),
            None,
            "it cannot violate agreement"
        );
    }
}
