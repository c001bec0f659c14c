//! What the checker finds: every state and no other, and the shortest way to each violation.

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
