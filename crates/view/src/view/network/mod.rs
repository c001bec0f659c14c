//! Cut network links and partitions, as drawn in the picture of a cluster.
//!
//! | file | purpose |
//! |---|---|
//! | `barriers` | which roles have links, and the bar across a cut link |
//! | `wall` | the sides of a partition, and the wall between them |
//! | `enclosure` | a closed wall around one side of a ring of servers, if no straight one fits |

pub mod barriers;
pub(super) mod enclosure;
pub mod wall;
