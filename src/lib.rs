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

// The JavaScript module has no UI, so an edit to the UI does not rebuild it.
#[cfg(all(target_arch = "wasm32", any(feature = "page", not(feature = "module"))))]
pub mod app;
pub mod base;
pub mod checker;
pub mod clients;
pub mod compare;
mod compat;
pub mod conform;
mod decimal;
pub mod export;
pub mod goals;
pub mod history;
#[doc(hidden)]
pub mod nemesis;
pub mod prediction;
pub mod protocol;
pub mod question;
pub mod record;
pub mod scenario;
pub mod simulation;
// Public for the tests in `tests/page`; not part of the stable API.
#[doc(hidden)]
pub mod state;
pub mod view;

#[cfg(not(target_arch = "wasm32"))]
#[doc(hidden)]
pub use compat::paths::app;
#[doc(hidden)]
#[allow(deprecated)]
pub use compat::paths::cluster;
