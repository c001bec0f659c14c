//! The toolbar of the sandbox screen: the palette that adds processes, and the buttons for partitions, random faults
//! and zooming.

pub mod palette;
pub mod tools;
