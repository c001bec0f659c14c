//! The header's links from the code editor to the rest of the site.

use yew::prelude::*;

use crate::app::state::{Dispatch, Page};
use crate::app::widgets::icon::icon;
use crate::view::registry::{SANDBOXES, profile};

/// Draws the name of the site, which leads to the front page.
pub fn brand(_: &Dispatch) -> Html {
    html! { <h1><a href="./" title="Go to the front page">{ "Paxos" }<span>{ " Playground" }</span></a></h1> }
}

/// Draws the links to the sandboxes of the built-in protocols.
pub fn sandboxes(_: &Page) -> Html {
    let link = |protocol| {
        let profile = profile(protocol);
        let href = profile
            .starter
            .map_or("./?sandbox".into(), |id| format!("./?scenario={id}"));
        html! { <a {href}>{ icon(icondata_lu::LuSquarePen) }{ format!("{} sandbox", profile.sandbox) }</a> }
    };
    SANDBOXES.into_iter().map(link).collect()
}
