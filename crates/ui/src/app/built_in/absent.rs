//! Empty stand-ins for the parts of the Compare screen that exist only for a *pair*: two example programs side by side.
//! The build for the built-in protocols has no programs.

use yew::prelude::*;

use crate::app::state::{Dispatch, Page, SideBySide};

pub fn pair_title(_: &Page) -> Option<String> {
    None
}

pub fn pair_caption(_: &Page, _: &SideBySide, _: usize) -> Option<Html> {
    None
}

pub fn pair_tools(_: &Page, _: &SideBySide, _: &Dispatch) -> Option<Html> {
    None
}
