//! The floor of the stage, drawn as [`floor`](crate::view::floor) lays it out.

use yew::prelude::*;

use crate::app::look::Look;
use crate::view::floor::Floor;

use super::quorums::{draw_outlines, draw_tags};

pub(super) fn outlines(floor: &Floor, look: &Look) -> Html {
    draw_outlines(
        look,
        &floor.partial_quorums,
        &floor.outlines,
        floor.crack.clone(),
    )
}

pub(super) fn tags(floor: &Floor, look: &Look) -> Html {
    draw_tags(look, &floor.partial_quorums, &floor.tags)
}
