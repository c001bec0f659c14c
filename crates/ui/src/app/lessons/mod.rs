//! Lessons, challenges, quiz mode and the library of scenarios.

pub mod card;
#[cfg(not(feature = "programs"))]
pub mod challenges;
#[cfg(not(feature = "programs"))]
pub mod library;
pub mod note;
#[cfg(not(feature = "programs"))]
pub mod picture;
pub mod quiz;
#[cfg(not(feature = "programs"))]
pub mod scenario_list;
