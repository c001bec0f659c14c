//! Empty stand-ins for the parts of the page that the build for users' JavaScript programs does not have.
//!
//! The verdict below the code takes the place of the invariants' badge and of the model checker's panel, and programs
//! have no challenges, traces, experiments or saved sessions.

use yew::prelude::*;

use crate::app::state::{Dispatch, Notice, Page};

pub fn nothing(_: &Page, _: &Dispatch) -> Html {
    Html::default()
}

pub fn cards(_: &Page, _: &Dispatch, _: &Callback<MouseEvent>) -> Html {
    Html::default()
}

pub fn checker(_: &Page, _: &Dispatch, _: bool, _: Callback<()>) -> Html {
    Html::default()
}

pub fn recovery_offer(_: &Notice, _: &Dispatch) -> Html {
    Html::default()
}
