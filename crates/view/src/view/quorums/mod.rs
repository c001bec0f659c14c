//! Quorums that are forming, and the vote that a proposer adopts, as drawn in the picture of a cluster.
//!
//! | file | purpose |
//! |---|---|
//! | `partial_quorums` | a group of acceptors that have promised or voted in a ballot, and how many more it needs |
//! | `outlines` | draws a ring around each member of such a group, and places its label |
//! | `spokes` | joins the label of each of two quorums that chose different values to its members |
//! | `floor` | collects the outlines that are drawn behind the processes, and notes where their labels and the processes' captions are, so that messages can avoid them |
//! | `thread` | draws a labeled line from an acceptor to the proposer that adopts its vote |

pub mod floor;
pub mod outlines;
pub mod partial_quorums;
mod spokes;
pub mod thread;
