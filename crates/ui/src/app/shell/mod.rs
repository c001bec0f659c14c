//! The root component and what surrounds every screen.

mod demo;
pub mod first_screen;
pub mod header;
pub mod help;
pub mod keys;
mod protocol_help;
pub mod root;
pub mod theme;
