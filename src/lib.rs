//! Paxos and Multi-Paxos as state machines, with a deterministic simulator, a model checker and a trace validator. This
//! is the library behind the Paxos Playground.
//!
//! | module | purpose |
//! |---|---|
//! | [`protocol`] | the protocols; start reading at [`protocol::single`] |
//! | [`base`] | ballots, values, votes and quorums |
//! | [`simulation`] | runs a protocol on a network that delays, loses and duplicates messages |
//! | [`clients`] | checks a replicated log's replies for linearizability |
//! | [`checker`] | explores every schedule within given bounds |
//! | [`scenario`] | the file format and the built-in scenarios |
//! | [`history`] | records a run, for seeking, branching and sharing |
//! | [`compare`] | aligns two runs |
//! | [`question`] | model-checks a scenario, and turns a counterexample into one |
//! | [`conform`] | validates a trace of your own implementation |
//! | [`export`], [`record`] | write a run for other tools, or as JSON |
//! | [`view`] | lays out the pictures of a run |
//!
//! `ARCHITECTURE.md` describes the layers and their invariants.
//!
//! # Example
//!
//! Play the built-in scenario “Hello”:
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

/// Scenario files and the built-in scenarios.
pub mod scenario {
    #[doc(hidden)]
    pub use crate::compat::paths::scenario::*;
    pub use paxos_scenario::scenario::*;
}

/// The browser application. It exists only in WebAssembly.
pub mod app {
    #[doc(hidden)]
    pub use crate::compat::paths::app::*;
    #[cfg(all(target_arch = "wasm32", feature = "ui"))]
    pub use paxos_ui::app::*;
}

#[doc(hidden)]
#[allow(deprecated)]
pub use compat::paths::cluster;
