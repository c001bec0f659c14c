//! Empty stand-ins for the parts of Compare that only a pair of programs has.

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
