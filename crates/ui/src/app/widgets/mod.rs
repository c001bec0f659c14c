//! Reusable pieces of markup: buttons, dropdowns, menus, dialogs and cached drawings.

pub mod buttons;
#[cfg(not(feature = "programs"))]
pub mod cached;
pub mod choice;
pub mod dialog;
pub mod drawing;
pub mod menu;
