//! The root component and what surrounds every screen.

pub mod buttons;
pub mod choice;
mod demo;
pub mod dialog;
pub mod first_screen;
pub mod header;
pub mod help;
pub mod keys;
pub mod menu;
pub mod notices;
mod protocol_help;
pub mod root;
pub mod theme;
