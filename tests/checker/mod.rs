//! Tests the model checker: it visits exactly the reachable states, finds shortest counterexamples, and never passes a
//! check that proves nothing.

mod accounting;
mod built_in;
mod counts;
mod coverage;
mod extensions;
mod first_vote;
mod known_answers;
mod multi_paxos;
mod multi_paxos_options;
mod no_missed_violations;
mod parts;
mod replays;
mod symmetry;
mod threads;
mod vacuous;
mod violations;
