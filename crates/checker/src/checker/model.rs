//! What is checked: how many acceptors, values and ballots, which rules, which property.

use crate::base::Amnesia;
use crate::protocol::{Invariant, InvariantSet, Mutation, Mutations, ProtocolName};

pub use super::error::{ACCEPTOR_LIMIT, ModelError};
use super::quorums::Sets;
use super::wanted::Wanted;

/// The most values of a model.
pub const VALUE_LIMIT: u32 = 16;
/// The most ballots of a model.
pub const BALLOT_LIMIT: u32 = 16;
/// The most values that may stand for each other: all their orders are tried for each state.
pub const SYMMETRIC_VALUE_LIMIT: u32 = 6;
/// The most times that an acceptor may forget, if that is limited.
pub const FORGET_LIMIT: u32 = 15;

/// Lamport's `Paxos`, bounded: acceptors, values and ballots are numbered from 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Model {
    /// Which protocol it is of.
    pub protocol: ProtocolName,
    /// How many acceptors there are.
    pub acceptors: u32,
    /// How many values there are.
    pub values: u32,
    /// How many ballots there are; if the protocol has none, how many proposals.
    pub ballots: u32,
    /// How many promises phase 1 needs.
    pub phase1: u32,
    /// How many votes phase 2 needs.
    pub phase2: u32,
    /// The sets of which one has to promise, if the size does not decide.
    pub promise_sets: Sets,
    /// The same of votes.
    pub vote_sets: Sets,
    /// Which rules are broken.
    pub mutations: Mutations,
    /// The value that each ballot's proposer wants, if ballots belong to proposers. Otherwise
    /// any ballot may propose any value.
    pub own_values: Option<Vec<u32>>,
    /// What is to hold.
    pub property: Property,
    /// Which states count as one.
    pub symmetry: Symmetry,
    /// How often each acceptor may forget, where storage is broken; without it any number of times.
    pub forgets: Option<Vec<u32>>,
    /// What is looked for, if the property is [`Property::Reach`] or [`Property::Decides`].
    pub wanted: Option<Wanted>,
}

/// What is to hold in every state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Property {
    /// This invariant.
    One(Invariant),
    /// All of them.
    All,
    /// A value is chosen in the end, if those go on who have to ([`Wanted::Rest`]).
    Decides,
    /// None: a state is looked for ([`Wanted::State`]).
    Reach,
}

impl Property {
    /// The property with this name: an invariant's, or `all`.
    pub fn named(name: &str) -> Option<Self> {
        match name {
            "all" => Some(Property::All),
            "decides" => Some(Property::Decides),
            _ => Invariant::named(name).map(Property::One),
        }
    }

    /// Its name.
    pub fn name(self) -> &'static str {
        match self {
            Property::One(invariant) => invariant.name(),
            Property::All => "all",
            Property::Decides => "decides",
            Property::Reach => "reach",
        }
    }

    /// Whether this invariant is part of it.
    pub fn asks(self, invariant: Invariant) -> bool {
        match self {
            Property::One(one) => one == invariant,
            Property::All => true,
            Property::Decides | Property::Reach => false,
        }
    }

    /// Broken, if it is part of the property and does not hold.
    pub(super) fn unless(self, invariant: Invariant, holds: impl FnOnce() -> bool) -> InvariantSet {
        InvariantSet::unless(!self.asks(invariant) || holds(), invariant)
    }
}

/// Which states count as one because they differ only in names.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Symmetry {
    /// States that differ only in which acceptor is which.
    pub acceptors: bool,
    /// States that differ only in which value is which.
    pub values: bool,
}

impl Symmetry {
    /// Every state counts.
    pub const NONE: Symmetry = Symmetry {
        acceptors: false,
        values: false,
    };

    /// As much of it as is sound for a model: values are not alike where each ballot has one of its own.
    pub fn within(self, model: &Model) -> Self {
        let wanted = model.wanted.as_ref();
        let (acceptors, values) = wanted.map_or((true, true), Wanted::leaves_alike);
        // Nor are acceptors alike where it matters who is in a quorum.
        let sized = model.promise_sets.is_empty() && model.vote_sets.is_empty();
        Self {
            acceptors: self.acceptors && acceptors && sized,
            values: self.values && values && !model.binds_values(),
        }
    }

    /// What is sound for a model and costs little: all orders of the values are tried for each state.
    pub fn usual(model: &Model) -> Self {
        let few = model.values <= 3;
        let most = Self {
            acceptors: true,
            values: few,
        };
        most.within(model)
    }

    /// The symmetry with this name.
    pub fn named(name: &str) -> Option<Self> {
        let (acceptors, values) = match name {
            "none" => (false, false),
            "acceptors" => (true, false),
            "values" => (false, true),
            "both" => (true, true),
            _ => return None,
        };
        Some(Self { acceptors, values })
    }

    /// Its name.
    pub fn name(self) -> &'static str {
        match (self.acceptors, self.values) {
            (false, false) => "none",
            (true, false) => "acceptors",
            (false, true) => "values",
            (true, true) => "both",
        }
    }
}

impl Model {
    /// Majorities, all rules kept, any value in any ballot; agreement is to hold.
    ///
    /// ```
    /// # use paxos_checker::checker::{check, Limits, Model, Verdict};
    /// let outcome = check(&Model::new(3, 2, 2), Limits::default()).unwrap();
    /// assert_eq!(outcome.verdict, Verdict::Holds);
    /// assert_eq!((outcome.progress.distinct, outcome.progress.depth), (3_921, 17));
    /// ```
    pub fn new(acceptors: u32, values: u32, ballots: u32) -> Self {
        let majority = acceptors / 2 + 1;
        Self {
            protocol: ProtocolName::Paxos,
            acceptors,
            values,
            ballots,
            phase1: majority,
            phase2: majority,
            promise_sets: Sets::default(),
            vote_sets: Sets::default(),
            mutations: Mutations::NONE,
            own_values: None,
            property: Property::One(Invariant::Agreement),
            symmetry: Symmetry::NONE,
            forgets: None,
            wanted: None,
        }
    }

    /// Whether all numbers are in range.
    ///
    /// # Errors
    /// The first that is not.
    pub fn validate(&self) -> Result<(), ModelError> {
        let ranges = [
            ("acceptors", self.acceptors, ACCEPTOR_LIMIT),
            ("ballots", self.ballots, BALLOT_LIMIT),
            ("values", self.values, VALUE_LIMIT),
            ("phase1", self.phase1, self.acceptors),
            ("phase2", self.phase2, self.acceptors),
        ];
        in_range(&ranges)?;
        // All orders of the values are tried for each state: of six there are 720.
        if self.symmetry.values && self.values > SYMMETRIC_VALUE_LIMIT {
            return Err(ModelError::OutOfRange {
                field: "values",
                value: u64::from(self.values),
                most: SYMMETRIC_VALUE_LIMIT,
            });
        }
        if let Some(budgets) = &self.forgets {
            let most = budgets.iter().copied().max().unwrap_or(0);
            // If nobody may forget, no storage is broken, and the model is another one.
            if most == 0 || most > FORGET_LIMIT || budgets.len() != self.acceptors as usize {
                return Err(ModelError::OutOfRange {
                    field: "forgets",
                    value: u64::from(most),
                    most: FORGET_LIMIT,
                });
            }
        }
        if let Some(own_values) = &self.own_values {
            let count = own_values.len() as u64;
            let highest = u64::from(own_values.iter().copied().max().unwrap_or(0));
            let wrong = |field, value, most| Err(ModelError::OutOfRange { field, value, most });
            if count != u64::from(self.ballots) {
                return wrong("own_values", count, self.ballots);
            }
            if highest >= u64::from(self.values) {
                return wrong("own_values", highest, self.values - 1);
            }
        }
        Ok(())
    }

    /// Whether the sent messages say everything: the promise and the vote of each acceptor, what
    /// each promise reports and for what each vote is. So it is while acceptors keep their rules.
    pub(super) fn messages_say_all(&self) -> bool {
        // A mutation that is not of these is searched with the full states, which ask the protocol's
        // own acceptor.
        let is_said = |mutation| {
            matches!(
                mutation,
                Mutation::OwnValueAlways
                    | Mutation::LowestVote
                    | Mutation::AnyVote
                    | Mutation::PromiseHidesVote
                    | Mutation::LearnerAddsBallots
                    | Mutation::CountsMessages
                    | Mutation::OneVoteLearns
            )
        };
        self.mutations.iter().all(is_said)
    }

    /// The values that a ballot may propose if nothing binds it, as bits.
    #[doc(hidden)]
    pub fn free_values(&self, ballot: u32) -> u64 {
        match &self.own_values {
            None => (1 << self.values) - 1,
            // Whoever shares the ballot may propose in it.
            Some(own_values) if self.mutations.reuses_ballots() => own_values
                .iter()
                // Nobody knows who of them prepared the ballot, so each may take its turn.
                .fold(0, |all, own_value| all | 1 << own_value),
            Some(own_values) => 1 << own_values[ballot as usize],
        }
    }

    /// Whether a ballot may propose other values than another, if nothing else binds it.
    pub fn binds_values(&self) -> bool {
        let Some(own_values) = &self.own_values else {
            return false;
        };
        // If shared ballots can have every value that there is, none of them is bound to any.
        let wanted = |value| own_values.contains(&value);
        !self.mutations.reuses_ballots() || !(0..self.values).all(wanted)
    }

    /// Whether this invariant is part of the property, and not one that a variant does without.
    pub(super) fn asks(&self, invariant: Invariant) -> bool {
        self.property.asks(invariant) && !self.mutations.replaced().contains(invariant)
    }

    /// Whether promises are counted, and not who gave them.
    #[doc(hidden)]
    pub fn counts_messages(&self) -> bool {
        self.mutations.has(Mutation::CountsMessages)
    }

    /// Whether these have promised enough for phase 2 to begin.
    #[inline(always)]
    pub(crate) fn may_propose(&self, promised: u64) -> bool {
        match self.counts_messages() {
            // A promise can be received again and again.
            true => promised != 0,
            false => self.promise_sets.has(self.phase1, promised),
        }
    }

    /// Whether a value for which these have voted is chosen.
    #[inline(always)]
    #[doc(hidden)]
    pub fn chooses(&self, voted: u64) -> bool {
        self.vote_sets.has(self.phase2, voted)
    }

    /// Whether these acceptors are a quorum of both phases.
    #[doc(hidden)]
    pub fn has_quorums(&self, acceptors: u64) -> bool {
        self.promise_sets.has(self.phase1, acceptors) && self.chooses(acceptors)
    }

    /// Whether all ballots belong to one proposer, which leaves a ballot behind for a higher one.
    #[doc(hidden)]
    pub fn has_one_proposer(&self) -> bool {
        self.mutations.has(Mutation::StalePromise)
    }

    /// Whether all values may be exchanged for each other. Not if ballots have values of their own.
    pub(super) fn values_are_alike(&self) -> bool {
        self.symmetry.values && !self.binds_values()
    }

    /// Whether this acceptor may forget once more, having done so this many times.
    pub(super) fn may_forget(&self, acceptor: u32, times: u32) -> bool {
        let budgets = self.forgets.as_ref();
        budgets.is_none_or(|budgets| times < budgets[acceptor as usize])
    }

    /// What each crash may lose: one step for each rule of storage that is broken.
    pub(super) fn crashes(&self) -> Vec<Amnesia> {
        let mutations = [
            (Mutation::Amnesia, Amnesia::ALL),
            (Mutation::AmnesiaPromise, Amnesia::PROMISE),
            (Mutation::AmnesiaVote, Amnesia::VOTE),
        ];
        let broken = mutations
            // A broken rule allows a crash to take something, and does not force it to.
            .iter()
            .filter(|(mutation, _)| self.mutations.has(*mutation));
        broken.map(|(_, lost)| *lost).collect()
    }
}

/// Whether each field's value is from 1 to its most.
///
/// # Errors
/// The first that is not.
pub(super) fn in_range(ranges: &[(&'static str, u32, u32)]) -> Result<(), ModelError> {
    for &(field, value, most) in ranges {
        if value == 0 || value > most {
            let value = u64::from(value);
            return Err(ModelError::OutOfRange { field, value, most });
        }
    }
    Ok(())
}

/// How many bits it takes to tell `count` things apart.
pub(super) fn bits_for(count: u32) -> u32 {
    count.next_power_of_two().trailing_zeros()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_lead_back_to_what_they_name() {
        assert_eq!(Property::named("all"), Some(Property::All));
        assert_eq!(Property::All.name(), "all");
        let agreement = Property::One(Invariant::Agreement);
        assert_eq!(Property::named("agreement"), Some(agreement));
        assert_eq!(agreement.name(), "agreement");
        assert_eq!(Property::named("every"), None);
        for (name, acceptors, values) in [
            ("none", false, false),
            ("acceptors", true, false),
            ("values", false, true),
            ("both", true, true),
        ] {
            let symmetry = Symmetry { acceptors, values };
            assert_eq!(Symmetry::named(name), Some(symmetry));
            assert_eq!(symmetry.name(), name);
        }
        assert_eq!(Symmetry::named("all"), None);
    }

    /// What is said of a model that this change makes impossible.
    fn said(change: impl FnOnce(&mut Model)) -> String {
        let mut model = Model::new(3, 3, 2);
        change(&mut model);
        model
            .validate()
            .map_or_else(|why| why.to_string(), |()| "fine".into())
    }

    #[test]
    fn numbers_have_ranges() {
        assert_eq!(said(|_| ()), "fine");
        let most = |field: &str, number: u32, most: u32| {
            format!("{field} is {number}, but must be from 1 to {most}")
        };
        let few = |field| most(field, 0, 3);
        assert_eq!(said(|model| model.phase1 = 0), few("phase1"));
        assert_eq!(said(|model| model.phase1 = 3), "fine");
        assert_eq!(said(|model| model.phase1 = 4), most("phase1", 4, 3));
        assert_eq!(said(|model| model.phase2 = 4), most("phase2", 4, 3));
        let above = |field, limit| most(field, limit + 1, limit);
        let acceptors = said(|model| model.acceptors = ACCEPTOR_LIMIT + 1);
        assert_eq!(acceptors, above("acceptors", ACCEPTOR_LIMIT));
        let ballots = said(|model| model.ballots = BALLOT_LIMIT + 1);
        assert_eq!(ballots, above("ballots", BALLOT_LIMIT));
        let values = said(|model| model.values = VALUE_LIMIT + 1);
        assert_eq!(values, above("values", VALUE_LIMIT));
    }

    #[test]
    fn fewer_values_can_be_exchanged_for_each_other() {
        let with = |values| {
            said(|model| {
                model.values = values;
                model.symmetry.values = true;
            })
        };
        let limit = SYMMETRIC_VALUE_LIMIT;
        assert_eq!(with(limit), "fine");
        let range = format!("values is {}, but must be from 1 to {limit}", limit + 1);
        assert_eq!(with(limit + 1), range);
    }

    #[test]
    fn every_ballot_has_a_value_that_there_is() {
        let own_values =
            |own_values: &[u32]| said(|model| model.own_values = Some(own_values.into()));
        assert_eq!(own_values(&[0, 2]), "fine");
        let short = "own_values is 1, but must be from 1 to 2";
        assert_eq!(own_values(&[0]), short);
        let high = "own_values is 3, but must be from 1 to 2";
        assert_eq!(own_values(&[0, 3]), high);
    }

    #[test]
    fn a_ballot_that_is_shared_may_propose_the_value_of_any() {
        let mut model = Model::new(3, 3, 2);
        assert_eq!(model.free_values(0), 0b111);
        model.own_values = Some(vec![2, 0]);
        assert_eq!(
            [0, 1].map(|ballot| model.free_values(ballot)),
            [0b100, 0b001]
        );
        model.mutations = Mutations::of([Mutation::SharedBallots]);
        assert_eq!([0, 1].map(|ballot| model.free_values(ballot)), [0b101; 2]);
    }

    #[test]
    fn to_tell_things_apart_takes_bits() {
        assert_eq!([1, 2, 3, 4, 5, 8, 9].map(bits_for), [0, 1, 2, 2, 3, 3, 4]);
    }
}
