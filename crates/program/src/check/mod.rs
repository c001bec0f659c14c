//! The model checker for users' programs: an exhaustive search of every order, loss and duplication of messages.
//!
//! # Model
//!
//! A state consists of each process's variables and the set of messages sent so far. As in Lamport's TLA+ specification
//! of Paxos, a sent message stays in that set, so it can be delivered late, many times or never. A step calls one of
//! the program's real handlers: it delivers a message, proposes a value, or crashes and restarts a process. The numbers
//! of proposals and crashes are bounded.
//!
//! # Search
//!
//! 1. `machine` numbers the process states and messages, and memoizes the handlers. The JavaScript engine therefore
//!    runs once per state and input, and the search works on integers.
//! 2. `space` applies a partial-order reduction. A delivery that sends nothing new is invisible to other processes, so
//!    it is merged with the next visible step of its process.
//! 3. `search` visits cluster states in order of distance, so the first violation has a shortest counterexample.
//! 4. `dominance` makes a first, greedy pass that decides the verdict with far fewer states. The exact pass runs only
//!    after a violation, to find the shortest one.
//! 5. `safety`, `termination` and `recovery` check the properties, and `stages` runs them in turn within the budgets.
//! 6. `replay` turns a violation into a schedule, which the simulator must reproduce before it is reported.
//!
//! # Limits
//!
//! The search needs state that can be stored as JSON, so it does not cover timers, `await` or randomness. A program
//! whose state grows without bound (see `growth`) cannot be searched completely. In both cases, `phases` falls back to
//! random tests, and the verdict is `incomplete`.

mod dominance;
mod growth;
mod machine;
mod phases;
mod recovery;
mod replay;
mod report;
mod safety;
mod search;
mod space;
mod stages;
mod table;
mod task;
mod termination;

pub use phases::Check;
pub use report::Report;
