//! The cards of challenges and trace validation, which only the built-in protocols have.

use yew::prelude::*;

use super::lessons::challenges::challenge_card;
use super::trace_check::trace_card;
use crate::app::state::{Dispatch, Page};

/// Renders the cards that come first in the side column.
pub fn cards(page: &Page, dispatch: &Dispatch, oncheck: &Callback<MouseEvent>) -> Html {
    html! {
        <>
            { challenge_card(page, dispatch, oncheck) }
            { trace_card(page, dispatch) }
        </>
    }
}
