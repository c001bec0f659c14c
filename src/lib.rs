//! Paxos Playground: Paxos and Multi-Paxos as state machines, in a simulated network, on a timeline that
//! can be sought and branched, checked in every schedule, and drawn in a browser.
//!
//! Begin with [`protocol::single`]: proposer, acceptor and learner, rule by rule, counting with what
//! [`base`] has. Then [`simulation`], which puts them on processes and lets messages be late, lost and
//! doubled; [`checker`], which tries every schedule instead of one; [`scenario`], what is written in
//! files; [`history`], a run that knows its past; [`compare`], two of them beside each other; and
//! [`question`], which asks the checker about a scenario. Others get a run by [`export`] and [`record`], and [`view`] works out what a picture of it
//! shows. `ARCHITECTURE.md` says which module may use which, and their invariants.
//!
//! "Hello" in a few lines:
//!
//! ```
//! use paxos_playground::scenario::built_in;
//!
//! let hello = built_in("hello").expect("it is in the library");
//! let mut sentences = Vec::new();
//! let cluster = hello.play(|cluster, events| {
//!     let names = paxos_playground::simulation::Names::new(&hello.setup, cluster);
//!     sentences.extend(events.iter().map(|event| names.fact(&event.fact).to_string()));
//! })?;
//! assert!(cluster.chosen().is_some());
//! assert_eq!(sentences[0], "P starts ballot 1.P to propose “Hello”: it sends Prepare(1.P) to every acceptor");
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod compat;

pub use paxos_conform::conform;
pub use paxos_scenario::{compare, goals, history, prediction, question, record};
#[doc(hidden)]
pub use paxos_sim::nemesis;
pub use paxos_sim::{base, clients, simulation};
pub use paxos_view::{export, view};

/// The model checker.
pub mod checker {
    #[doc(hidden)]
    pub use crate::compat::paths::checker::*;
    pub use paxos_checker::checker::*;
}

/// The protocols, as pure state machines.
pub mod protocol {
    #[doc(hidden)]
    pub use crate::compat::paths::protocol::*;
    pub use paxos_sim::protocol::*;
}

/// Scenario files and the built-in library.
pub mod scenario {
    #[doc(hidden)]
    pub use crate::compat::paths::scenario::*;
    pub use paxos_scenario::scenario::*;
}

/// The page. It exists only in wasm.
pub mod app {
    #[doc(hidden)]
    pub use crate::compat::paths::app::*;
    #[cfg(all(target_arch = "wasm32", feature = "ui"))]
    pub use paxos_ui::app::*;
}

#[doc(hidden)]
#[allow(deprecated)]
pub use compat::paths::cluster;
