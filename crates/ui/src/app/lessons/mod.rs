//! The teaching features: a lesson's captions and buttons, challenges (tasks for the user to solve), quiz questions,
//! and the library dialog that lists the scenarios.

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
