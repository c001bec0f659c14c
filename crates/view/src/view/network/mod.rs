//! Cut network links and partitions, as drawn in the picture of a cluster.
//!
//! | file | purpose |
//! |---|---|
//! | `barriers` | decides which pairs of roles are connected by a link, and draws a bar across a link that is cut |
//! | `wall` | finds the sides of a partition, and the straight line (the *wall*) that separates them, if there is one |
//! | `divider` | finds a line between two sides that bends between rows of processes, where no wall fits |

pub mod barriers;
pub(crate) mod divider;
pub mod wall;
