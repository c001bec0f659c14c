//! The bar of a selected process, message or link: its usual actions, and the rest behind ⋯.

use icondata_lu::{
    LuCopy, LuEllipsis, LuLink, LuMailCheck, LuMailX, LuPause, LuPlay, LuPower, LuRotateCw,
    LuScissors, LuTimer,
};
use yew::prelude::*;

use crate::app::state::{Action, ClusterAction, Dispatch, Page};
use crate::app::widgets::buttons::IconButton;
use crate::app::widgets::icon::icon;
use crate::base::t;
use crate::simulation::{Cluster, Command, refusal};

/// The content of a bar.
#[derive(Default)]
pub struct SelectionBar {
    /// The accessible name.
    pub name: String,
    /// What stands above the actions.
    pub heading: Html,
    pub usual: Html,
    /// What is behind ⋯.
    pub rest: Option<Html>,
}

impl SelectionBar {
    /// Draws the bar. A lesson has only the usual actions.
    pub fn draw(self, page: &Page) -> Html {
        html! {
            <section class="inspector" aria-label={self.name}>
                { self.heading }
                <div class="usual">
                    { self.usual }
                    if let Some(rest) = self.rest && !page.is_lesson_screen() {
                        <details class="rest">
                            <summary aria-label={t!("More actions")} title={t!("More actions")}>{ icon(LuEllipsis) }</summary>
                            <div>{ rest }</div>
                        </details>
                    }
                </div>
            </section>
        }
    }
}

/// Draws the button for a command, with its icon. It is disabled if the cluster would refuse the command.
pub fn action(
    cluster: &Cluster,
    dispatch: &Dispatch,
    command: Command,
    label: impl Into<AttrValue>,
) -> Html {
    let (icon, class) = match command {
        Command::Crash { .. } => (LuPower, "harms"),
        Command::Drop { .. } => (LuMailX, "harms"),
        Command::Cut { .. } => (LuScissors, "harms"),
        Command::Restart { .. } => (LuPower, ""),
        Command::Heal { .. } => (LuLink, ""),
        Command::Deliver { .. } => (LuMailCheck, ""),
        Command::Duplicate { .. } => (LuCopy, ""),
        Command::Hold { .. } => (LuPause, ""),
        Command::Release { .. } => (LuPlay, ""),
        Command::Timeout { .. } => (LuRotateCw, ""),
        _ => (LuTimer, ""),
    };
    let button = IconButton {
        class,
        off: cluster.check(&command).err().map(refusal),
        ..IconButton::new(icon, label)
    };
    button.sending(dispatch, Action::Cluster(ClusterAction::Do(command)))
}
