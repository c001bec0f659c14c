//! Connects the [reducer](crate::state) to Yew.

use yew::{Properties, UseReducerDispatcher};

pub use crate::state::*;

/// The handle with which components send actions to the page.
pub type Dispatch = UseReducerDispatcher<Page>;

/// The props of a component that only follows playback.
#[derive(Properties, PartialEq)]
pub struct PlaybackProps {
    pub playback: Playback,
}

/// The props of a component that draws a part of the page.
#[derive(Properties, PartialEq)]
pub struct PageProps {
    pub page: Page,
    pub dispatch: Dispatch,
}
