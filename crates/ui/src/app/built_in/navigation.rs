//! The header's links to the front page and to the other protocols.

use yew::prelude::*;

use crate::app::browser::dom::closest;
use crate::app::browser::storage::{LAST_PROGRAM, tab_storage};
use crate::app::state::{Action, Dispatch, Editing, OpenAction, Page, Screen, ScreenAction};
use crate::app::widgets::buttons::press;
use crate::app::widgets::icon::icon;
use crate::base::i18n::translate;
use crate::base::t;
use crate::view::registry::{SANDBOXES, profile};

/// Draws the name of the site, which leads to the front page.
pub fn brand(dispatch: &Dispatch) -> Html {
    let onclick = press(
        dispatch,
        Action::Screen(ScreenAction::Enter(Screen::Front)),
        None,
    );
    html! { <h1><button type="button" title={t!("Go to the front page")} {onclick}>{ t!("Paxos Playground") }</button></h1> }
}

/// Renders the link to the code editor. It gets the cluster when clicked, which takes too long for every rendering.
pub fn edit_as_code(page: &Page) -> Html {
    // The example follows every rule.
    let label = if page.scenario().setup.rules().is_empty() {
        t!("opens English" @ "Edit this as code")
    } else {
        t!("opens English" @ "Edit the correct protocol as code")
    };
    let (href, page) = (
        format!("./?code={}", page.scenario().setup.protocol.name()),
        page.clone(),
    );
    let onclick = move |event: MouseEvent| {
        closest(&event, "a").map(|link| link.set_attribute("href", &page.code_url()));
    };
    html! { <a {href} target="_blank" title={t!("Opens in a new tab")} {onclick}>{ icon(icondata_lu::LuCode) }{ label }</a> }
}

/// Draws the switch between the protocols' sandboxes and the code editor.
pub fn protocols(page: &Page, dispatch: &Dispatch) -> Html {
    let choice = |protocol| {
        let name = profile(protocol).sandbox;
        let is = page.profile().sandbox == name;
        let onclick =
            (!is).then(|| press(dispatch, Action::Open(OpenAction::Starter(protocol)), None));
        html! { <button type="button" aria-pressed={is.to_string()} {onclick}>{ translate(name) }</button> }
    };
    let last = tab_storage().and_then(|it| it.get_item(LAST_PROGRAM).ok()?);
    let href = format!("./?code={}", last.as_deref().unwrap_or("paxos"));
    html! {
        <div class="protocols segments" role="group" aria-label={t!("Protocol")}>{ for SANDBOXES.map(choice) }<a {href}>{ t!("opens English" @ "Your code") }</a></div>
    }
}
