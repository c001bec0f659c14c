//! The library of lessons and scenarios, and the challenges.

pub mod challenges;
pub mod library;
pub mod picture;
pub mod scenario_list;
pub mod suggestion;
