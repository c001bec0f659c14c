//! Cut links and partitions, as drawn on the stage.

pub mod barriers;
pub(super) mod enclosure;
pub mod wall;
