//! Quorums that are forming, and the vote that a proposer adopts, as drawn on the stage.

pub mod floor;
pub mod outlines;
pub mod partial_quorums;
pub mod thread;
