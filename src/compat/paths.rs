//! Old paths of items that have moved or been renamed.
//!
//! Most are re-exports, even though rustc cannot warn that a re-export is deprecated. It could warn about a type alias,
//! but an alias supports neither constructors such as `ProcessId(0)` nor imports such as `use Rule::*`.

/// The old name of [`crate::simulation`].
#[deprecated(note = "use `simulation`")]
pub mod cluster {
    pub use crate::base::Token as Part;
    pub use crate::compat::storm::Storm;
    pub use crate::simulation::*;
}

/// Items that have left [`crate::protocol`].
pub mod protocol {
    pub use crate::base::{QuorumError, Quorums, Round};
    pub use crate::protocol::Mutation as Rule;
    pub use crate::protocol::single::{
        Acceptor, AcceptorStep, Audience, Ignored, LearnerStep, Message, Monitor, Phase, Proposer,
        ProposerStep, ValueSource,
    };

    /// The old name of `Mutations`, a set of changes to the protocol's rules.
    #[deprecated(note = "use `protocol::Mutations`")]
    pub type Rules = crate::protocol::Mutations;

    /// A set of violated invariants.
    #[deprecated(note = "use `protocol::InvariantSet`")]
    pub type Broken = crate::protocol::InvariantSet;
}

/// Items that have left [`crate::checker`].
pub mod checker {
    pub use crate::question::{Replay, ReplayError, replay};

    /// The names of a model's acceptors, ballots and values.
    #[deprecated(note = "use `checker::ModelNames`")]
    pub type Cast = crate::checker::ModelNames;
}

/// Items that have left [`crate::scenario`].
pub mod scenario {
    pub use crate::export::lamport;
    pub use crate::question::{Question, Report, Step, counterexample};
    pub use crate::record;
    pub use crate::view::diagram;

    /// The old path of [`crate::goals`].
    #[deprecated(note = "use `goals`")]
    pub mod goals {
        pub use crate::goals::{Attempt, GOALS, Goal, Standing, StartedGoal as Pursuit};
    }

    /// The old path of [`crate::export`].
    #[deprecated(note = "use `export::export`, or `export::model` for TLA+")]
    pub mod export {
        pub use crate::export::{ExportError, ExportFile, Format};
        pub use crate::scenario::Played;

        /// Exports a run. `question` describes the model to check, and matters only for the TLA+ format.
        ///
        /// # Errors
        /// Fails if the format cannot represent the run.
        pub fn export(
            format: Format,
            played: &Played,
            question: &super::Question,
        ) -> Result<Vec<ExportFile>, ExportError> {
            match format {
                Format::Tla => crate::export::model(played, question),
                _ => crate::export::export(format, played),
            }
        }
    }
}

/// Modules that have moved from `app` to [`crate::view`].
pub mod app {
    pub use crate::view::{address, captions, frame};

    /// The old path of [`crate::view::partial_quorums`].
    #[deprecated(note = "use `view::partial_quorums`")]
    pub mod gathering {
        pub use crate::view::partial_quorums::{
            PartialQuorum as Gathering, QuorumKind as Deed, in_both, partial_quorums as gatherings,
        };
    }

    /// The old path of [`crate::view::geometry`].
    #[deprecated(note = "use `view::geometry` and `view::free_place`")]
    pub mod geometry {
        pub use crate::view::free_place::free_place;
        pub use crate::view::geometry::*;
    }

    /// The old parent of [`crate::view::counts`] and [`crate::view::pseudocode`].
    #[deprecated(note = "use `view::counts` and `view::pseudocode`")]
    pub mod why {
        pub use crate::view::{counts, pseudocode};
    }
}
