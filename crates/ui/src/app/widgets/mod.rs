//! Reusable pieces of markup: buttons, dropdowns, menus, dialogs and cached drawings.

pub mod buttons;
pub mod choice;
pub mod dialog;
pub mod drawing;
pub mod menu;
