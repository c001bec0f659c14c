//! Describes single-decree Paxos to the drawing code. It also covers first-vote-wins, a simpler protocol with the same
//! roles in which an acceptor's first vote is final.
//!
//! | file | purpose |
//! |---|---|
//! | `nodes` | the state that is shown for each proposer, acceptor and learner |
//! | `labels` | the text that is shown on each kind of message |
//! | `gists` | what the diagrams show of each step |
//! | `steps` | the pseudocode, and which of its lines each step of a process executes |
//! | `profile` | the roles, settings and legend that the web page offers |
//! | `quorums` | finds the quorums that are forming, and the votes that proposers adopt |
//! | `ballots` | the table of each acceptor's promise and vote in each ballot |

mod ballots;
mod gists;
mod labels;
mod nodes;
mod profile;
pub(crate) mod quorums;
mod steps;

pub(crate) use ballots::Ballots;
pub(crate) use gists::{first_vote_gist, gist};
pub(crate) use labels::{first_vote_label, label, nack_label};
pub(crate) use nodes::ballot_texts;
pub(crate) use nodes::{is_learner_stuck, is_proposer_stuck, lines, node, stuck_activity};
pub(crate) use profile::{FIRST_VOTE, MESSAGES, PAXOS};
pub(crate) use steps::{first_vote_ran, ran, weight};
