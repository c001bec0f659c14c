//! What a search can look for beside a broken invariant: a state of the acceptors, or a rest in which
//! nothing is chosen.

use super::action::Action;
use super::key::each_bit;

/// What is looked for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Wanted {
    /// A state in which all of this is so at once.
    State(Vec<Term>),
    /// A state in which nothing is chosen, and nobody who goes on can do anything more.
    Rest(Fair),
}

/// Something that is so in a state, or not. Acceptors, ballots and values are numbered from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Term {
    /// The last vote of an acceptor is this one: a ballot and a value; or it has none.
    Vote {
        /// The acceptor.
        acceptor: u32,
        /// Its vote.
        vote: Option<(u32, u32)>,
    },
    /// An acceptor has promised exactly this ballot, by a promise or by a vote.
    Promise {
        /// The acceptor.
        acceptor: u32,
        /// The ballot.
        ballot: u32,
    },
    /// An acceptor has voted.
    HasVoted {
        /// The acceptor.
        acceptor: u32,
    },
    /// This value is chosen; or none is.
    Chosen(Option<u32>),
    /// A value is chosen in two ballots.
    ChosenTwice,
    /// A proposer has asked for another value than its own, since one was reported to it.
    GaveWay,
}

/// Who goes on as long as there is something to do, as bits. Whoever else may stop at any time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fair {
    /// The acceptors that answer.
    pub acceptors: u32,
    /// The ballots whose proposers send their `Prepare`.
    pub starts: u32,
    /// And those whose proposers send an `Accept` once they may.
    pub proposes: u32,
}

impl Fair {
    /// Everybody.
    pub const ALL: Self = Self {
        acceptors: u32::MAX,
        starts: u32::MAX,
        proposes: u32::MAX,
    };

    /// Whether whoever takes this step takes it at some time, if it stays possible.
    fn takes(self, action: &Action) -> bool {
        match *action {
            Action::Phase1a { ballot } => self.starts >> ballot & 1 == 1,
            Action::Phase2a { ballot, .. } => self.proposes >> ballot & 1 == 1,
            Action::Phase1b { acceptor, .. }
            | Action::Phase2b { acceptor, .. }
            | Action::Vote { acceptor, .. } => self.acceptors >> acceptor & 1 == 1,
            Action::Suggest { .. } => true,
            // Nobody has to crash.
            Action::Forget { .. } => false,
        }
    }
}

/// What a space can tell of a state.
pub(super) trait Tells<K> {
    /// The last vote of an acceptor.
    fn vote_of(&self, state: K, acceptor: u32) -> Option<(u32, u32)>;
    /// What it has promised.
    fn promise_of(&self, state: K, acceptor: u32) -> Option<u32>;
    /// The values that are chosen in a ballot, as bits.
    fn chosen_in(&self, state: K, ballot: u32) -> u64;
    /// Whether a value was sent in a ballot that its proposer does not want.
    fn gave_way_in(&self, state: K, ballot: u32) -> bool;
    /// How many ballots there are.
    fn ballots(&self) -> u32;
}

impl Wanted {
    /// Whether a state is looked for.
    #[cold]
    pub(super) fn is<K: Copy>(&self, space: &impl Tells<K>, state: K) -> bool {
        match self {
            Wanted::State(terms) => terms.iter().all(|term| term.holds(space, state)),
            Wanted::Rest(_) => false,
        }
    }

    /// Whether the search is for a rest, and this step shows that there is none yet.
    pub(super) fn goes_on(&self, action: &Action) -> bool {
        match self {
            Wanted::State(_) => true,
            Wanted::Rest(fair) => fair.takes(action),
        }
    }

    /// Whether acceptors, or values, may stand for each other: not if some of them are meant.
    pub(super) fn leaves_alike(&self) -> (bool, bool) {
        match self {
            Wanted::State(terms) => {
                let names_acceptor =
                    |term: &Term| matches!(term, Term::Vote { .. } | Term::Promise { .. });
                let names_value = |term: &Term| {
                    matches!(
                        term,
                        Term::Vote { vote: Some(_), .. } | Term::Chosen(Some(_))
                    )
                };
                (
                    !terms.iter().any(names_acceptor),
                    !terms.iter().any(names_value),
                )
            }
            Wanted::Rest(fair) => (fair.acceptors == u32::MAX, true),
        }
    }
}

impl Term {
    fn holds<K: Copy>(&self, space: &impl Tells<K>, state: K) -> bool {
        let mut ballots = 0..space.ballots();
        match *self {
            Term::Vote { acceptor, vote } => space.vote_of(state, acceptor) == vote,
            Term::HasVoted { acceptor } => space.vote_of(state, acceptor).is_some(),
            Term::Promise { acceptor, ballot } => space.promise_of(state, acceptor) == Some(ballot),
            Term::Chosen(Some(value)) => {
                ballots.any(|ballot| space.chosen_in(state, ballot) >> value & 1 == 1)
            }
            Term::Chosen(None) => ballots.all(|ballot| space.chosen_in(state, ballot) == 0),
            Term::ChosenTwice => {
                let mut chosen = 0;
                ballots.any(|ballot| {
                    let here = space.chosen_in(state, ballot);
                    let again = each_bit(here).any(|value| chosen >> value & 1 == 1);
                    chosen |= here;
                    again
                })
            }
            Term::GaveWay => ballots.any(|ballot| space.gave_way_in(state, ballot)),
        }
    }
}
