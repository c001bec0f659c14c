//! Thin wrappers around the DOM and other browser APIs.

pub mod dom;
pub mod focus;
pub mod identity;
pub mod kept_focus;
pub mod keyed;
pub mod layout_effect;
pub mod size;
pub mod steady;
pub mod storage;
pub mod wheel;
#[cfg(not(feature = "programs"))]
pub mod worker;
