//! Describes single-decree Paxos to the drawing code, as well as first-vote-wins, which has the same roles.
//!
//! | file | purpose |
//! |---|---|
//! | `nodes` | the fields of proposers, acceptors and learners |
//! | `labels` | the labels of messages |
//! | `steps` | the pseudocode, and the lines that each step runs |
//! | `profile` | the roles, settings and legend that the page offers |
//! | `quorums` | the quorums that are forming, and the votes that proposers adopt |
//! | `ballots` | the ballot table |

mod ballots;
mod labels;
mod nodes;
mod profile;
pub(crate) mod quorums;
mod steps;

pub(crate) use ballots::Ballots;
pub(crate) use labels::{first_vote_label, label};
pub(crate) use nodes::{lines, node};
pub(crate) use profile::{FIRST_VOTE, MESSAGES, PAXOS};
pub(crate) use steps::{first_vote_ran, ran, weight};
