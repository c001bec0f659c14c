//! Tests the model checker: it visits exactly the reachable states, finds shortest counterexamples, and never passes a
//! check that proves nothing.

mod accounting;
mod alike;
mod asked;
mod built_in;
mod comfort;
mod counts;
mod coverage;
mod extensions;
mod log_features;
mod logs;
mod parts;
mod replays;
mod threads;
mod vacuous;
mod violations;
mod votes;
