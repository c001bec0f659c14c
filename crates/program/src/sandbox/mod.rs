//! The code editor's sandbox. `www/code/types.d.ts` describes its JSON.
//!
//! A run here is a schedule: a list of actions under manual delivery, which name messages and not times. That is why it
//! can be replayed with other code. After its last action, the remaining messages arrive in the order they were sent.

mod cards;
mod disagreement;
mod import;
mod narration;
mod play;
mod schedule;
mod stage;

pub use import::import;
pub use play::Sandbox;
