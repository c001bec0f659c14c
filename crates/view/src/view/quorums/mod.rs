//! Quorums that are forming, and the vote that a proposer adopts, as drawn in the picture of a cluster.
//!
//! | file | purpose |
//! |---|---|
//! | `partial_quorums` | the acceptors that have promised or voted in a ballot |
//! | `outlines` | the outline around such a group, and its label |
//! | `floor` | all outlines of one moment, and the areas that have text |
//! | `thread` | the line from a reported vote to the proposer that adopts it |

pub mod floor;
pub mod outlines;
pub mod partial_quorums;
pub mod thread;
