//! The language switch in the page's menus. It is a copy of the front page's, and `index.html` handles its changes.

use web_sys::Node;
use yew::prelude::*;

use crate::app::browser::dom::find;
use crate::app::widgets::icon::icon;

thread_local! {
    static SWITCH: Option<Node> = find::<Node>("#front .language").and_then(|it| it.clone_node_with_deep(true).ok());
}

/// Draws the switch, except in the code editor, which is only in English.
pub fn language_switch() -> Html {
    let switch = SWITCH
        .with(Clone::clone)
        .filter(|_| !cfg!(feature = "programs"));
    html! {
        if let Some(switch) = switch { <div class="language-item">{ icon(icondata_lu::LuLanguages) }{ Html::VRef(switch) }</div> }
    }
}
