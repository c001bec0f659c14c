//! The dialog for authors: what to paste into a page. `www/author.js` fills it, and is loaded when
//! it is opened; it asks for the scenario with an event, which `Around` hears.

use std::sync::Arc;

use js_sys::{JsString, Reflect};
use web_sys::CustomEvent;
use yew::prelude::*;

use crate::app::session::file::to_json;
use crate::app::state::{Dialog, Dispatch, Page};
use crate::app::widgets::dialog::{coming, dialog, hidden_dialog};
use crate::history::Run;
use crate::scenario::{Narration, Scenario, built_in};

/// Asks for the scenario that is shown.
pub(super) const ASKS: &str = "paxos:author";

/// The dialog, which Share opens too, and its own button if it is to have one.
pub fn author(page: &Page, dispatch: &Dispatch, has_button: bool) -> Html {
    let content = || html! { <Author /> };
    match has_button {
        true => dialog(Dialog::Embed, None, page, dispatch, content),
        false => hidden_dialog(Dialog::Embed, page, dispatch, content),
    }
}

/// What is in it.
#[component]
fn Author() -> Html {
    html! {
        <>
            <@{"paxos-author"}>{ coming() }</@>
            <script type="module" src="./author.js"></script>
        </>
    }
}

/// Puts into the event what is shown: its title, and the name of a built-in scenario, or the link of
/// one's own, or if it is too large for a link all of it as JSON; for `www/export.js`, which asks for
/// it, the session and the protocol of the run.
pub(super) fn answer(page: &Page, event: &CustomEvent) {
    let detail = event.detail();
    let put = |name: &str, text: &str| {
        let _ = Reflect::set(&detail, &JsString::from(name), &text.into());
    };
    if Reflect::has(&detail, &JsString::from("session")).unwrap_or_default() {
        let session = page.session.borrow();
        put("protocol", session.run().scenario().setup.protocol.name());
        put("title", session.run().title());
        put("narrated", if page.is_narrated() { "yes" } else { "" });
        return put("session", &session.save());
    }
    let shown = page.as_scenario();
    let session = page.session.borrow();
    let run = session.run();
    put("title", run.title());
    match built_in(&shown.id) {
        Some(known) if known == shown && run.narration().is_none() => put("id", &shown.id),
        _ => match link(&shown, page.narration()) {
            Some(link) => put("link", &link),
            None => put("json", &to_json(&shown, run)),
        },
    }
}

/// A scenario at its beginning as a link, if that opens as the same scenario.
fn link(scenario: &Scenario, narration: Option<Narration>) -> Option<String> {
    let mut run = Run::new(Arc::new(scenario.clone())).ok()?;
    run.set_narration(narration);
    let link = run.to_link();
    let opened = Scenario {
        // A link has tenths of places.
        places: scenario.places.clone(),
        ..(**Run::from_link(&link).ok()?.scenario()).clone()
    };
    (opened == *scenario).then_some(link)
}
