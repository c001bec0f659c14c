//! When "holds" says nothing.
//!
//! Two values cannot be chosen where one is proposed, a learner that adds up wrongly harms no
//! agreement, and to take the wrong one of two votes takes two votes. That a property holds there is
//! true and says nothing about Paxos. What it takes for a broken rule to do harm is a table here,
//! with the reasons; a test compares it with searches of all small models.

use std::fmt;

use crate::protocol::{Invariant, Mutation, Mutations, ProtocolName};

use super::model::{Model, Property};

/// Why it says nothing that a property holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Vacuous {
    /// Nothing can disagree.
    OneValue,
    /// A ballot has one value.
    OneBallot,
    /// Every quorum is the same acceptor.
    OneAcceptor,
    /// The model knows no way to break it, whatever rule is broken.
    Validity,
    /// Learners of the model know what is chosen.
    Learners,
    /// The invariant does not apply: a variant does without it, or only Multi-Paxos has it.
    Replaced(Invariant),
    /// The protocol has no ballots, and the property is about them.
    NoBallots(Property),
    /// The broken rules, of which this is the first, have nothing to do with the property.
    Untouched(Mutation, Property),
    /// They do harm, and not with quorums of these sizes.
    Quorums(Mutation),
    /// They do, with so many ballots.
    Ballots(Mutation, u32),
}

impl fmt::Display for Vacuous {
    /// A sentence without its capital and its full stop.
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
            Vacuous::Untouched(mutation, property) => {
                let (mutation, property) = (mutation.name(), property.name());
                write!(f, "{mutation} cannot violate {property}")
            }
            Vacuous::Quorums(mutation) => {
                let name = mutation.name();
                let why = match mutation {
                    Mutation::AcceptKeepsPromise => {
                        "every proposer hears from an acceptor that had promised the ballot of \
                         its vote"
                    }
                    Mutation::LearnerAddsBallots | Mutation::OneVoteLearns => {
                        "one vote is a quorum, so there is nothing to add up"
                    }
                    _ => "a proposer never has to choose between votes for different values",
                };
                write!(f, "{name} is harmless with these quorum sizes: {why}")
            }
            Vacuous::Ballots(mutation, ballots) => {
                let mutation = mutation.name();
                write!(f, "{mutation} needs {ballots} ballots to cause a violation")
            }
        }
    }
}

/// A variant is meant to keep the property, as Paxos itself is. So is one that only harms progress.
fn harms(rule: &Mutation) -> bool {
    !rule.is_variant() && *rule != Mutation::FirstVoteOnly
}

/// Whether only a replicated log has this invariant.
fn needs_log(invariant: Invariant) -> bool {
    !ProtocolName::default().invariants().contains(invariant)
}

/// What it takes for a broken rule to break an invariant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Takes {
    /// So many ballots.
    Ballots(u32),
    /// Other quorums.
    Quorums,
    /// Nothing does it.
    Nothing,
}

impl Model {
    /// Why it would say nothing if the property held; `None` if it would say something.
    pub fn vacuous(&self) -> Option<Vacuous> {
        // A state that is not reached, or a choice that always comes, says what it says.
        if matches!(self.property, Property::Reach | Property::Decides) {
            return None;
        }
        if let Property::One(invariant) = self.property
            && (needs_log(invariant) || self.mutations.replaced().contains(invariant))
        {
            return Some(Vacuous::Replaced(invariant));
        }
        match self.protocol.has_ballots() {
            true => self.too_small().or_else(|| self.harmless()),
            false => self.without_ballots(),
        }
    }

    /// A broken rule that a passing safety check has failed to expose. This covers what the table below does not:
    /// quorum sets, and rules that mask each other.
    #[doc(hidden)]
    pub fn unsafe_rule(&self) -> Option<Mutation> {
        let is_safety = matches!(self.property, Property::One(_) | Property::All);
        self.mutations.iter().find(|rule| {
            // Surviving a limited number of amnesia crashes is a meaningful result.
            let limited = self.forgets.is_some() && !Mutations::of([*rule]).amnesia().is_none();
            is_safety && harms(rule) && !limited
        })
    }

    /// The same of a protocol that has only votes: to forget one harms agreement, whatever the sizes.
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

    /// A broken rule that cannot break the property with so few ballots and can with more, and how
    /// many those are.
    pub fn takes_more_ballots(&self) -> Option<(Mutation, u32)> {
        let sized = self.promise_sets.is_empty() && self.vote_sets.is_empty();
        if !self.protocol.has_ballots() || !sized {
            return None;
        }
        self.mutations
            .iter()
            .find_map(|mutation| match self.takes(mutation) {
                Takes::Ballots(ballots) if ballots > self.ballots => Some((mutation, ballots)),
                _ => None,
            })
    }

    /// What no rule could break within these bounds, or none that is broken here.
    fn too_small(&self) -> Option<Vacuous> {
        use Invariant::*;
        // Of all of them, agreement is what one asks for: the others are there for its sake.
        let is_about = |some: &[Invariant]| match self.property {
            Property::All => some.contains(&Agreement),
            Property::One(one) => some.contains(&one),
            Property::Decides | Property::Reach => false,
        };
        let adds_up = self.mutations.has(Mutation::LearnerAddsBallots)
            || self.mutations.has(Mutation::OneVoteLearns);
        // Where a rule takes more ballots, that says more than that there is one.
        // In a shared ballot a second value could contradict the first one.
        let one_ballot = self.ballots == 1
            && !self.mutations.reuses_ballots()
            && self.takes_more_ballots().is_none();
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

    /// Whether the rules that are broken could not have done harm.
    fn harmless(&self) -> Option<Vacuous> {
        // The table knows quorums by their sizes.
        if !self.promise_sets.is_empty() || !self.vote_sets.is_empty() {
            return None;
        }
        let broken: Vec<_> = self
            .mutations
            .iter()
            .filter(harms)
            .map(|mutation| (self.takes(mutation), mutation))
            .collect();
        // While all rules are kept it is Paxos, and that a property holds there says much.
        let &(_, first) = broken.first()?;
        let with_ballots = broken.iter().filter_map(|&(takes, mutation)| match takes {
            Takes::Ballots(ballots) => Some((ballots, mutation)),
            Takes::Quorums | Takes::Nothing => None,
        });
        // Of several broken rules the one that needs the fewest ballots would have been the first
        // to do harm.
        if let Some((ballots, mutation)) = with_ballots.min() {
            return (ballots > self.ballots).then_some(Vacuous::Ballots(mutation, ballots));
        }
        // No number of ballots helps, so it is up to the quorums, or nothing does it at all.
        let with_quorums = broken.iter().find(|(takes, _)| *takes == Takes::Quorums);
        Some(match with_quorums {
            Some(&(_, mutation)) => Vacuous::Quorums(mutation),
            None => Vacuous::Untouched(first, self.property),
        })
    }

    /// How many values ballots may propose.
    fn proposed(&self) -> u32 {
        match &self.own_values {
            None => self.values,
            Some(own_values) => {
                let wanted = |value: &u32| own_values.contains(value);
                (0..self.values).filter(wanted).count() as u32
            }
        }
    }

    /// What it takes for a broken rule to break the property.
    fn takes(&self, mutation: Mutation) -> Takes {
        let takes = |invariant| self.takes_for(mutation, invariant);
        match self.property {
            Property::One(invariant) => takes(invariant),
            Property::Decides | Property::Reach => Takes::Nothing,
            Property::All => {
                // All of them together are broken as soon as one is.
                let all = Invariant::ALL.map(takes);
                let least = all.iter().filter_map(|takes| match takes {
                    Takes::Ballots(ballots) => Some(*ballots),
                    Takes::Quorums | Takes::Nothing => None,
                });
                match least.min() {
                    Some(ballots) => Takes::Ballots(ballots),
                    None if all.contains(&Takes::Quorums) => Takes::Quorums,
                    None => Takes::Nothing,
                }
            }
        }
    }

    /// The same of one invariant. Given two values, if it speaks of values.
    fn takes_for(&self, mutation: Mutation, invariant: Invariant) -> Takes {
        use Invariant::*;
        let (all, promises, votes) = (self.acceptors, self.phase1, self.phase2);
        let usual = match (mutation, invariant) {
            // Two values in one ballot, and each may get a quorum. What is safe is asked of lower
            // ballots, so there has to be one.
            (
                Mutation::SharedBallots | Mutation::ForgetfulProposer,
                Agreement | OneValuePerBallot,
            ) => 1,
            (Mutation::SharedBallots | Mutation::ForgetfulProposer, AcceptIsSafe) => {
                return Takes::Ballots(2);
            }
            (Mutation::AcceptIgnoresPromise, PromiseNeverFalls)
                if self.mutations.has(Mutation::AcceptKeepsPromise) =>
            {
                return Takes::Nothing;
            }
            // A late vote lowers the promise and the vote; that a promise then keeps the higher
            // vote back takes one between the two, or one above both.
            (Mutation::AcceptIgnoresPromise, Agreement | AcceptIsSafe | PromiseNeverFalls) => 2,
            (Mutation::AcceptIgnoresPromise, ReportedVotesWereCast) => 3,
            (Mutation::AcceptKeepsPromise, _) => {
                match self.takes_votes_that_promise_nothing(invariant) {
                    Takes::Ballots(ballots) => ballots,
                    other => return other,
                }
            }
            (Mutation::OwnValueAlways, Agreement | AcceptIsSafe) => 2,
            // Two votes for two values, of which a third ballot hears. While all have to promise,
            // the second ballot hears of the first; where all have to vote, nobody is left who
            // could tell of the first alone.
            (
                Mutation::LowestVote
                | Mutation::AnyVote
                | Mutation::MostVotes
                | Mutation::PromiseAsVoteBallot,
                Agreement | AcceptIsSafe,
            ) => match () {
                () if promises == all || votes == all => return Takes::Quorums,
                () => 3,
            },
            (Mutation::PromiseHidesVote, Agreement | AcceptIsSafe | ReportedVotesWereCast) => 2,
            (Mutation::Amnesia | Mutation::AmnesiaPromise, PromiseNeverFalls) => 1,
            (Mutation::Amnesia | Mutation::AmnesiaVote, ReportedVotesWereCast) => 2,
            (
                Mutation::Amnesia | Mutation::AmnesiaPromise | Mutation::AmnesiaVote,
                Agreement | AcceptIsSafe,
            ) => 2,
            (Mutation::PromiseAsVoteBallot, ReportedVotesWereCast) => 3,
            (Mutation::StalePromise, Agreement | AcceptIsSafe) => 2,
            // One promise is as good as a quorum of them, if any one acceptor meets all who vote.
            (Mutation::CountsMessages, Agreement | AcceptIsSafe) if votes == all => {
                return Takes::Quorums;
            }
            (Mutation::CountsMessages, Agreement | AcceptIsSafe) => 2,
            (Mutation::OneVoteLearns, LearnedImpliesChosen) if votes > 1 => 1,
            (Mutation::LearnerAddsBallots | Mutation::OneVoteLearns, LearnedImpliesChosen)
                if votes == 1 =>
            {
                return Takes::Quorums;
            }
            (Mutation::LearnerAddsBallots, LearnedImpliesChosen) => self.first_to_repeat(),
            // Every mutation by name: a new one does not compile until somebody has thought about it.
            (
                Mutation::SharedBallots
                | Mutation::AcceptIgnoresPromise
                | Mutation::OwnValueAlways
                | Mutation::LowestVote
                | Mutation::AnyVote
                | Mutation::PromiseHidesVote
                | Mutation::Amnesia
                | Mutation::AmnesiaPromise
                | Mutation::AmnesiaVote
                | Mutation::LearnerAddsBallots
                | Mutation::StalePromise
                | Mutation::ForgetfulProposer
                | Mutation::CountsMessages
                | Mutation::PromiseAsVoteBallot
                | Mutation::MostVotes
                | Mutation::OneVoteLearns
                | Mutation::FirstVoteOnly
                | Mutation::StrictAccept
                | Mutation::KeepsHighestVote
                | Mutation::AnswersEqualPrepare
                | Mutation::AnswersAnyPrepare
                | Mutation::OneVotePerBallot,
                _,
            ) => return Takes::Nothing,
        };
        match invariant {
            // Ballots below the first that wants another value are like that one.
            Agreement | AcceptIsSafe => Takes::Ballots(usual + self.alike_at_first()),
            _ => Takes::Ballots(usual),
        }
    }

    /// What it takes to break an invariant where a vote does not raise the promise.
    fn takes_votes_that_promise_nothing(&self, invariant: Invariant) -> Takes {
        use Invariant::*;
        let (all, promises, votes) = (self.acceptors, self.phase1, self.phase2);
        match invariant {
            // Where all have to promise a ballot before there is anything to vote for in it, a vote
            // has no promise to raise.
            PromiseAtLeastVote | ReportedVotesWereCast if promises == all => Takes::Quorums,
            PromiseAtLeastVote => Takes::Ballots(1),
            ReportedVotesWereCast => Takes::Ballots(3),
            // A vote in a ballot that was not promised, one below it over that, and a proposer that
            // hears from nobody who promised the higher one and voted in it. It can only hear from
            // those without the promise and those without the vote: they have to be a quorum.
            Agreement | AcceptIsSafe if promises <= (all - promises) + (all - votes) => {
                Takes::Ballots(3)
            }
            Agreement | AcceptIsSafe => Takes::Quorums,
            Validity | OneValuePerBallot | PromiseNeverFalls | LearnedImpliesChosen => {
                Takes::Nothing
            }
            // Of logs.
            PrefixConsistency | ExactlyOnce | AckedIsChosen | RealTimeOrder | FreshReads => {
                Takes::Nothing
            }
        }
    }

    /// With how many ballots two of them can have the same value: two, if the second may take over that
    /// of the first.
    fn first_to_repeat(&self) -> u32 {
        let never_adopts = [Mutation::OwnValueAlways, Mutation::PromiseHidesVote];
        let never_adopts = never_adopts
            .iter()
            .any(|mutation| self.mutations.has(*mutation));
        let bound = never_adopts && self.binds_values();
        let Some(own_values) = self.own_values.as_ref().filter(|_| bound) else {
            return 2;
        };
        // Each ballot proposes what its own proposer wants: two have the same value only if two
        // want it.
        let repeats = |at: &usize| own_values[..*at].contains(&own_values[*at]);
        let first = (0..own_values.len()).find(repeats);
        first.unwrap_or(own_values.len()) as u32 + 1
    }

    /// How many ballots above the lowest can propose nothing but what that one does.
    fn alike_at_first(&self) -> u32 {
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
    fn some_mistakes_take_more_ballots_to_show() {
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
        assert_eq!(more(Mutation::SharedBallots, 1), None, "it needs no other");
        assert_eq!(
            more(Mutation::LearnerAddsBallots, 1),
            None,
            "it breaks no agreement"
        );
    }
}
