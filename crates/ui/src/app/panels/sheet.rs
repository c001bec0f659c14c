//! The panel as a sheet, which covers the stage in a narrow window.

use crate::app::browser::dom::{ONE_COLUMN, window_size};
use crate::app::state::{Action, Dispatch, ViewAction};

/// Closes the panel if it is a sheet over the stage.
pub fn lower_sheet(dispatch: &Dispatch) {
    let (width, _) = window_size();
    if width <= ONE_COLUMN {
        dispatch.dispatch(Action::View(ViewAction::ClosePanel));
    }
}
