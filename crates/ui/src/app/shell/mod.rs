//! The root component, and what surrounds every screen: the header, Help, the theme switch and the keyboard shortcuts.
//!
//! The feature `programs` selects the build for users' JavaScript programs, which has no front page, lessons or help on
//! the built-in protocols.

#[cfg(not(feature = "programs"))]
mod demo;
#[cfg(not(feature = "programs"))]
pub mod front_page;
pub mod header;
pub mod help;
pub mod keys;
pub mod launch;
#[cfg(not(feature = "programs"))]
mod lesson_header;
#[cfg(not(feature = "programs"))]
pub mod protocol_help;
pub mod root;
pub mod theme;
