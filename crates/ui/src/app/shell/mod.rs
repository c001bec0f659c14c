//! The root component, and what surrounds every screen: the header, Help, the theme switch and the keyboard shortcuts.

pub mod header;
pub mod help;
pub mod keys;
pub mod language;
pub mod launch;
pub mod root;
pub mod theme;
