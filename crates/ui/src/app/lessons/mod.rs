//! Lessons, challenges, quiz mode and the library.

pub mod asking;
pub mod goals;
pub mod library;
pub mod note;
pub mod path;
pub mod picture;
pub mod story;
