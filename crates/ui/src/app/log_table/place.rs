//! Decides where the ballot table goes. The picture of the cluster is laid out first, and the table takes what is left.

use yew::prelude::*;

use crate::app::browser::dom::{ONE_COLUMN, on_window, window_size};
use crate::app::state::Page;

/// The window width from which an embed or a presentation has room for the table beside a full-size stage.
const BESIDE: f64 = 1_000.0;

/// The place of the ballot table.
#[derive(Clone, Copy, PartialEq)]
pub enum TablePlace {
    /// In the page's side column.
    SideColumn,
    /// Beside the stage.
    Beside,
    /// In the stage's place, so that the two take turns.
    Behind,
}

/// Returns the table's place in this window, and renders again when that changes.
#[hook]
pub fn use_table_place(page: &Page) -> TablePlace {
    let room = || {
        let (width, _) = window_size();
        (width > ONE_COLUMN, width >= BESIDE)
    };
    let state = use_state_eq(room);
    let setter = state.setter();
    use_effect_with((), move |()| {
        on_window("resize", move |_| setter.set(room()))
    });
    match *state {
        (true, _) if page.embed.is_none() && !page.teaching.presents => TablePlace::SideColumn,
        (_, true) => TablePlace::Beside,
        _ => TablePlace::Behind,
    }
}
