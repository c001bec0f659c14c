//! The button that plays, pauses or replays a run.

use icondata_lu::{LuPause, LuPlay, LuRotateCcw};
use yew::prelude::*;

use super::buttons::{IconButton, press_all};
use crate::app::state::{Action, Dispatch, Page, TimeAction};
use crate::base::t;

/// The button's options.
#[derive(Default)]
pub struct PlayButton {
    pub class: &'static str,
    /// Why Play is disabled.
    pub off: Option<&'static str>,
    /// If the button offers Replay instead of Play, the action that follows the restart.
    pub replay: Option<Action>,
}

impl PlayButton {
    /// Draws the button. During playback, it pauses.
    pub fn draw(self, page: &Page, dispatch: &Dispatch) -> Html {
        let button = |icon, label, off| IconButton {
            class: self.class,
            off,
            ..IconButton::new(icon, label)
        };
        if page.time.mode.is_playing() {
            return button(LuPause, t!("Pause"), None)
                .sending(dispatch, Action::Time(TimeAction::Pause));
        }
        let Some(start) = self.replay else {
            return button(LuPlay, t!("Play"), self.off)
                .sending(dispatch, Action::Time(TimeAction::Play));
        };
        let onclick = press_all(dispatch, [Action::Time(TimeAction::Restart), start]);
        button(LuRotateCcw, t!("Replay"), None).draw(onclick)
    }
}
