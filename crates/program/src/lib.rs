//! Programs: a user's own consensus algorithm, written in JavaScript. `docs/programs.md` states the contract.
//!
//! An [`Engine`] runs the harness in `harness/`, which turns each handler into a pure function of a process's state and
//! a message. [`Program`] calls those functions. [`Playback`] runs them in the simulator, and [`Check`] explores them.

mod check;
mod engine;
mod error;
mod export;
mod file;
mod harness;
mod monitor;
mod picture;
mod playback;
mod property;
mod protocol;
mod sandbox;
mod source;

pub use check::{Bounds, Check, Report};
#[cfg(not(target_arch = "wasm32"))]
pub use engine::QuickJs;
pub use engine::{Engine, INTERRUPTS, MEMORY, harness};
pub use error::ProgramError;
pub use file::ProgramFile;
pub use harness::{Input, Outcome, Payload, Program, State};
pub use paxos_scenario::scenario::sniff::is_program;
pub use playback::{Playback, Record, Summary};
pub use property::Property;
#[doc(hidden)]
pub use sandbox::{Sandbox, import};
