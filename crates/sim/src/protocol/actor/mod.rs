//! A small interface for a protocol of your own: a few handlers and a description of the state.
//!
//! Implement [`Actor`] for the state of one process. [`Actors`] adapts it to [`Protocol`](super::Protocol), so that it
//! can be simulated, rewound, and exported as an animation. The simulator checks no invariant of such a protocol, and
//! the model checker does not support it.

mod adapter;
mod handlers;

pub use adapter::{ActorMessage, Actors};
pub use handlers::{Actor, Step};
