//! The page's state when it runs the built-in protocols.

mod advice;
mod as_code;
mod caption;
mod compare_rules;
mod counterexample;
mod embed;
mod experiment_forecast;
mod experiments;
mod hooks;
mod open;
mod starters;
mod test_me;

pub use test_me::{Attempt, Attempts};

/// The protocol of all runs on the page.
pub type Active = crate::protocol::Any;
/// There is no code editor.
pub type EditorAction = std::convert::Infallible;
