//! Programs: a user's own consensus algorithm, written in JavaScript. `docs/programs.md` states the *contract*: the
//! functions that a program defines, such as `propose`, and those that it may call, such as `send` and `learn`.
//!
//! An [`Engine`] runs the *harness*, the JavaScript in `harness/` that loads a program and calls its handlers, and a
//! [`Program`] sends the harness requests. A process's state is either *live*, which means that it stays in the engine,
//! or *stored* as JSON between calls, which makes each handler a pure function. [`Playback`] runs live processes in the
//! simulator, and [`Test`] runs them under random schedules. [`Check`] tests first, and then explores every schedule
//! with stored state, if the program allows that.

mod bounds;
mod check;
mod counterexample;
mod diff;
mod engine;
mod error;
mod explain;
mod export;
mod file;
mod history;
mod live;
mod monitor;
mod picture;
mod playback;
#[doc(hidden)]
pub mod playground;
mod program;
mod property;
#[allow(
    missing_docs,
    reason = "only the hidden module `playground` exposes it"
)]
mod protocol;
mod remote;
mod reply;
mod source;
mod status;
mod stored;
mod stored_state;
mod support;
mod test;
mod typos;
mod values;
mod words;

pub use bounds::Bounds;
pub use check::{Check, Report};
pub use counterexample::TraceStep;
pub use engine::{Engine, INTERRUPTS, MEMORY, harness};
#[cfg(not(target_arch = "wasm32"))]
pub use engine::{QuickJs, Watchdog};
pub use error::ProgramError;
pub use file::ProgramFile;
pub use paxos_scenario::scenario::sniff::is_program;
pub use playback::{Playback, Record, Summary};
pub use program::Program;
pub use property::Property;
pub use reply::Payload;
pub use reply::Unreached;
pub use stored::{Input, Outcome};
pub use stored_state::State;
pub use test::{Activity, Test, TestReport};
#[doc(hidden)]
pub use test::{EarlyStall, Trial};
