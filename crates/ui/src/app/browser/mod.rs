//! Thin wrappers around the DOM and other browser APIs (keyboard focus, element sizes, storage and the mouse
//! wheel), and helpers that spare Yew needless rendering.

pub mod dom;
pub mod focus;
pub mod focus_recovery;
pub mod identity;
pub mod keyed;
pub mod layout_effect;
pub mod size;
pub mod storage;
pub mod throttle;
pub mod wheel;
