//! Controls that every feature uses.

pub mod buttons;
#[cfg(not(feature = "programs"))]
pub mod cached;
pub mod choice;
pub mod dialog;
pub mod drawing;
pub mod menu;
