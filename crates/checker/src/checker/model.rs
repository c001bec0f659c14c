//! The parameters of a single-decree check: the numbers of acceptors, values and ballots, the quorums, the broken
//! rules, the property and the symmetry reduction.
//!
//! A *broken rule* is a deliberate bug that can be switched on, to show why the rule is needed.

use crate::base::Amnesia;
use crate::protocol::{Invariant, InvariantSet, Mutation, Mutations, ProtocolName};

pub use super::error::{ACCEPTOR_LIMIT, ModelError};
use super::quorums::Sets;
use super::wanted::Wanted;

/// The largest number of values in a [`Model`].
pub const VALUE_LIMIT: u32 = 16;
/// The largest number of ballots in a [`Model`].
pub const BALLOT_LIMIT: u32 = 16;
/// The largest number of values if symmetry reduction of values is on, because that tries all their permutations for
/// each state.
pub const SYMMETRIC_VALUE_LIMIT: u32 = 6;
/// The largest limit that can be set on how often an acceptor loses its storage.
pub const FORGET_LIMIT: u32 = 15;

/// A bounded version of Lamport's TLA+ module `Paxos`. Acceptors, values and ballots are numbered from 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Model {
    /// The protocol to check.
    pub protocol: ProtocolName,
    /// How many acceptors there are.
    pub acceptors: u32,
    /// How many values there are.
    pub values: u32,
    /// How many ballots there are, or how many proposals if the protocol has no ballots.
    pub ballots: u32,
    /// How many promises phase 1 needs.
    pub phase1: u32,
    /// How many votes phase 2 needs.
    pub phase2: u32,
    /// The phase 1 quorums. If empty, any `phase1` acceptors are a quorum.
    pub promise_sets: Sets,
    /// The phase 2 quorums. If empty, any `phase2` acceptors are a quorum.
    pub vote_sets: Sets,
    /// The broken rules and safe variants.
    pub mutations: Mutations,
    /// The value that each ballot's proposer wants to propose. With `None`, any ballot may propose any value.
    pub own_values: Option<Vec<u32>>,
    /// The property to check.
    pub property: Property,
    /// The symmetry reduction to apply. The search does not fully check that it is sound: see [`Symmetry::within`].
    pub symmetry: Symmetry,
    /// How often each acceptor may lose its state if a storage rule is broken. `None` means any number of times.
    pub forgets: Option<Vec<u32>>,
    /// The target of the search, if the property is [`Property::Reach`] or [`Property::Decides`].
    pub wanted: Option<Wanted>,
}

/// The property that a search checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Property {
    /// This invariant always holds.
    One(Invariant),
    /// All invariants always hold.
    All,
    /// Liveness: a value is eventually chosen, provided that the processes that are not allowed to stop (the
    /// [*fair*](super::Fair) ones) keep taking steps. The search looks for a state that disproves this
    /// ([`Wanted::Rest`]).
    Decides,
    /// No invariant is checked. The search looks for a target state instead ([`Wanted::State`]).
    Reach,
}

impl Property {
    /// Returns the property with this name: that of an invariant, `all` or `decides`.
    pub fn named(name: &str) -> Option<Self> {
        match name {
            "all" => Some(Property::All),
            "decides" => Some(Property::Decides),
            _ => Invariant::named(name).map(Property::One),
        }
    }

    /// Returns the property's name in options and reports.
    pub fn name(self) -> &'static str {
        match self {
            Property::One(invariant) => invariant.name(),
            Property::All => "all",
            Property::Decides => "decides",
            Property::Reach => "reach",
        }
    }

    /// Returns whether the property includes this invariant.
    pub fn asks(self, invariant: Invariant) -> bool {
        match self {
            Property::One(one) => one == invariant,
            Property::All => true,
            Property::Decides | Property::Reach => false,
        }
    }

    /// Returns a set with just `invariant` if the property includes it and `holds` returns `false`, or else the empty
    /// set.
    pub(super) fn violated_unless(
        self,
        invariant: Invariant,
        holds: impl FnOnce() -> bool,
    ) -> InvariantSet {
        InvariantSet::unless(!self.asks(invariant) || holds(), invariant)
    }
}

/// The kinds of symmetry reduction, which counts states that differ only in names as one state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Symmetry {
    /// Whether to merge states that differ only by a permutation of the acceptors.
    pub acceptors: bool,
    /// Whether to merge states that differ only by a permutation of the values.
    pub values: bool,
}

impl Symmetry {
    /// No symmetry reduction.
    pub const NONE: Symmetry = Symmetry {
        acceptors: false,
        values: false,
    };

    /// Returns the part of this symmetry that is sound for a model. For example, values are not interchangeable if each
    /// ballot has its own value.
    pub fn within(self, model: &Model) -> Self {
        let wanted = model.wanted.as_ref();
        let (acceptors, values) = wanted.map_or((true, true), |wanted| {
            wanted.interchangeable(model.acceptors)
        });
        // Explicit quorum sets distinguish the acceptors.
        let sized = model.promise_sets.is_empty() && model.vote_sets.is_empty();
        Self {
            acceptors: self.acceptors && acceptors && sized,
            values: self.values && values && !model.binds_values(),
        }
    }

    /// Returns the symmetry that is sound and cheap for a model. Values are included only if there are at most three,
    /// because all their permutations are tried for each state.
    pub fn usual(model: &Model) -> Self {
        let few = model.values <= 3;
        let most = Self {
            acceptors: true,
            values: few,
        };
        most.within(model)
    }

    /// Returns the symmetry with this name: `none`, `acceptors`, `values` or `both`.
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

    /// Returns the name that [`Symmetry::named`] accepts.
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
    /// Creates a model that checks agreement, with majority quorums and no broken rule. Any ballot may propose any
    /// value.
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

    /// Checks that all numbers are in range, and that `forgets` and `own_values` have the right lengths.
    ///
    /// # Errors
    /// Reports the first invalid field.
    pub fn validate(&self) -> Result<(), ModelError> {
        let ranges = [
            ("acceptors", self.acceptors, ACCEPTOR_LIMIT),
            ("ballots", self.ballots, BALLOT_LIMIT),
            ("values", self.values, VALUE_LIMIT),
            ("phase1", self.phase1, self.acceptors),
            ("phase2", self.phase2, self.acceptors),
        ];
        in_range(&ranges)?;
        // All permutations of the values are tried for each state, and six values already have 720.
        if self.symmetry.values && self.values > SYMMETRIC_VALUE_LIMIT {
            return Err(ModelError::OutOfRange {
                field: "values",
                value: u64::from(self.values),
                most: SYMMETRIC_VALUE_LIMIT,
            });
        }
        let has_length = |field, length: usize, expected: u32, unit: &str| {
            let why = format!(
                "the list has length {length}, but needs one entry per {unit}, {expected} in all"
            );
            (length == expected as usize)
                .then_some(())
                .ok_or(ModelError::Quorums { field, why })
        };
        if let Some(budgets) = &self.forgets {
            has_length("forgets", budgets.len(), self.acceptors, "acceptor")?;
            let most = budgets.iter().copied().max().unwrap_or(0);
            // Reject limits that are all 0 too: storage would then not be broken at all, which is a different model.
            if most == 0 || most > FORGET_LIMIT {
                return Err(ModelError::OutOfRange {
                    field: "forgets",
                    value: u64::from(most),
                    most: FORGET_LIMIT,
                });
            }
        }
        if let Some(own_values) = &self.own_values {
            has_length("own_values", own_values.len(), self.ballots, "ballot")?;
            let highest = u64::from(own_values.iter().copied().max().unwrap_or(0));
            let wrong = |field, value, most| Err(ModelError::OutOfRange { field, value, most });
            if highest >= u64::from(self.values) {
                return wrong("own_values", highest, self.values - 1);
            }
        }
        Ok(())
    }

    /// Returns whether the sent messages determine each acceptor's promise and last vote, the vote that each promise
    /// reports, and the value of each vote. If so, a state need only store which messages were sent: the *message
    /// encoding*.
    pub(super) fn messages_determine_state(&self) -> bool {
        // Any other mutation needs the *full encoding*, which also stores each acceptor's variables.
        let is_supported = |mutation| {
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
        self.mutations
            .rules()
            .all(|rule| rule.released().is_some_and(is_supported))
    }

    /// Returns the bit set of the values that a ballot may propose if no vote is reported.
    #[doc(hidden)]
    pub fn free_values(&self, ballot: u32) -> u64 {
        match &self.own_values {
            None => (1 << self.values) - 1,
            // If ballots are reused, any proposer may propose its value in any ballot, because the state does not
            // record which proposer sent the `Prepare`.
            Some(own_values) if self.mutations.reuses_ballots() => own_values
                .iter()
                .fold(0, |all, own_value| all | 1 << own_value),
            Some(own_values) => 1 << own_values[ballot as usize],
        }
    }

    /// Returns whether ballots are tied to particular values, rather than free to propose any value.
    pub fn binds_values(&self) -> bool {
        let Some(own_values) = &self.own_values else {
            return false;
        };
        // Reused ballots may each propose any proposer's value, so they are tied only if some value has no proposer.
        let wanted = |value| own_values.contains(&value);
        !self.mutations.reuses_ballots() || !(0..self.values).all(wanted)
    }

    /// Returns whether this invariant is checked: the property includes it, and every enabled safe variant maintains
    /// it.
    pub(super) fn checks(&self, invariant: Invariant) -> bool {
        self.property.asks(invariant) && !self.mutations.replaced().contains(invariant)
    }

    /// Returns whether proposers count promise messages instead of distinct senders.
    #[doc(hidden)]
    pub fn counts_messages(&self) -> bool {
        self.mutations.has(Mutation::CountsMessages)
    }

    /// Returns whether promises from this bit set of acceptors let a proposer start phase 2.
    #[inline(always)]
    pub(crate) fn may_propose(&self, promised: u64) -> bool {
        match self.counts_messages() {
            // Duplicates of one promise can add up to a quorum.
            true => promised != 0,
            false => self.promise_sets.has(self.phase1, promised),
        }
    }

    /// Returns whether votes from this bit set of acceptors choose a value.
    #[inline(always)]
    #[doc(hidden)]
    pub fn chooses(&self, voted: u64) -> bool {
        self.vote_sets.has(self.phase2, voted)
    }

    /// Returns whether this bit set of acceptors is a quorum of both phases.
    #[doc(hidden)]
    pub fn has_quorums(&self, acceptors: u64) -> bool {
        self.promise_sets.has(self.phase1, acceptors) && self.chooses(acceptors)
    }

    /// Returns whether all ballots belong to one proposer, which abandons a ballot when it starts a higher one. The
    /// model assumes this under [`Mutation::StalePromise`], which matters only if a proposer has older ballots of its
    /// own.
    #[doc(hidden)]
    pub fn has_one_proposer(&self) -> bool {
        self.mutations.has(Mutation::StalePromise)
    }

    /// Returns whether symmetry reduction of values is requested, and ballots are not tied to particular values.
    pub(super) fn values_are_symmetric(&self) -> bool {
        self.symmetry.values && !self.binds_values()
    }

    /// Returns whether an acceptor that has lost its storage `times` times may lose it again.
    pub(super) fn may_forget(&self, acceptor: u32, times: u32) -> bool {
        let budgets = self.forgets.as_ref();
        budgets.is_none_or(|budgets| times < budgets[acceptor as usize])
    }

    /// Returns each kind of storage loss that a crash can cause, with one entry for each broken storage rule. The
    /// search tries each as an optional step, so an acceptor is never forced to lose state.
    pub(super) fn crash_losses(&self) -> Vec<Amnesia> {
        let mutations = [
            (Mutation::Amnesia, Amnesia::ALL),
            (Mutation::AmnesiaPromise, Amnesia::PROMISE),
            (Mutation::AmnesiaVote, Amnesia::VOTE),
        ];
        let broken = mutations
            .iter()
            .filter(|(mutation, _)| self.mutations.has(*mutation));
        broken.map(|(_, lost)| *lost).collect()
    }
}

/// Checks triples of a field's name, value and maximum. The minimum is 1.
///
/// # Errors
/// Reports the first value that is out of range.
pub(super) fn in_range(ranges: &[(&'static str, u32, u32)]) -> Result<(), ModelError> {
    for &(field, value, most) in ranges {
        if value == 0 || value > most {
            let value = u64::from(value);
            return Err(ModelError::OutOfRange { field, value, most });
        }
    }
    Ok(())
}

/// Returns the number of bits needed to represent `count` distinct values.
pub(super) fn bits_for(count: u32) -> u32 {
    count.next_power_of_two().trailing_zeros()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn property_and_symmetry_names_round_trip() {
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

    /// Applies `change` to a valid model, and returns the validation error or "fine".
    fn validation_message(change: impl FnOnce(&mut Model)) -> String {
        let mut model = Model::new(3, 3, 2);
        change(&mut model);
        model
            .validate()
            .map_or_else(|why| why.to_string(), |()| "fine".into())
    }

    #[test]
    fn sizes_out_of_range_are_rejected() {
        assert_eq!(validation_message(|_| ()), "fine");
        let most = |field: &str, number: u32, most: u32| {
            format!("{field} is {number}, but must be from 1 to {most}")
        };
        let few = |field| most(field, 0, 3);
        assert_eq!(validation_message(|model| model.phase1 = 0), few("phase1"));
        assert_eq!(validation_message(|model| model.phase1 = 3), "fine");
        assert_eq!(
            validation_message(|model| model.phase1 = 4),
            most("phase1", 4, 3)
        );
        assert_eq!(
            validation_message(|model| model.phase2 = 4),
            most("phase2", 4, 3)
        );
        let above = |field, limit| most(field, limit + 1, limit);
        let acceptors = validation_message(|model| model.acceptors = ACCEPTOR_LIMIT + 1);
        assert_eq!(acceptors, above("acceptors", ACCEPTOR_LIMIT));
        let ballots = validation_message(|model| model.ballots = BALLOT_LIMIT + 1);
        assert_eq!(ballots, above("ballots", BALLOT_LIMIT));
        let values = validation_message(|model| model.values = VALUE_LIMIT + 1);
        assert_eq!(values, above("values", VALUE_LIMIT));
    }

    #[test]
    fn value_symmetry_lowers_the_value_limit() {
        let with = |values| {
            validation_message(|model| {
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
    fn own_values_must_give_each_ballot_an_existing_value() {
        let own_values = |own_values: &[u32]| {
            validation_message(|model| model.own_values = Some(own_values.into()))
        };
        assert_eq!(own_values(&[0, 2]), "fine");
        let short = "own_values: the list has length 1, but needs one entry per ballot, 2 in all";
        assert_eq!(own_values(&[0]), short);
        let high = "own_values is 3, but must be from 1 to 2";
        assert_eq!(own_values(&[0, 3]), high);
    }

    #[test]
    fn shared_ballot_may_propose_any_proposers_value() {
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
    fn bits_for_rounds_the_logarithm_up() {
        assert_eq!([1, 2, 3, 4, 5, 8, 9].map(bits_for), [0, 1, 2, 2, 3, 3, 4]);
    }
}
