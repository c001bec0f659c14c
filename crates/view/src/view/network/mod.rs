//! Cut network links and partitions, as drawn in the picture of a cluster.
//!
//! | file | purpose |
//! |---|---|
//! | `barriers` | decides which pairs of roles are connected by a link, and draws a bar across a link that is cut |
//! | `wall` | finds the sides of a partition, and draws a thick line (a *wall*) between them |
//! | `enclosure` | draws a closed wall around one side's Multi-Paxos servers, if no straight wall can separate them |

pub mod barriers;
pub(super) mod enclosure;
pub mod wall;
