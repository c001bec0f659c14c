//! Connects the [reducer](crate::state) to Yew.

use yew::UseReducerDispatcher;

pub use crate::state::*;

/// The handle with which components send actions to the page.
pub type Dispatch = UseReducerDispatcher<Page>;
