//! Describes single-decree Paxos, and first-vote-wins, which has the same roles.

mod labels;
mod nodes;

pub(crate) use labels::{first_vote_label, label};
pub(crate) use nodes::{lines, node};
