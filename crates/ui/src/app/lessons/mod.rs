//! Lessons, challenges, quiz mode and the library.

pub mod asking;
#[cfg(not(feature = "programs"))]
pub mod goals;
#[cfg(not(feature = "programs"))]
pub mod library;
pub mod note;
#[cfg(not(feature = "programs"))]
pub mod path;
#[cfg(not(feature = "programs"))]
pub mod picture;
pub mod story;
