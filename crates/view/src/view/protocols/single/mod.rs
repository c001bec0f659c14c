//! Describes single-decree Paxos, and first-vote-wins, which has the same roles.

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
