//! The small simulation on the front page, which replaces the still picture of a cluster once the user clicks it.

use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use crate::app::browser::dom::{find, prefers_reduced_motion, root};
use crate::app::browser::focus::focus_soon;
use crate::app::look::Look;
use crate::app::playback::clock::use_painter;
use crate::app::stage::Stage;
use crate::app::state::{Action, Page, TimeAction};
use crate::app::widgets::buttons::press_all;
use crate::base::t;
use crate::scenario::first;

/// Returns the names of the processes that the user has clicked in the still picture of `index.html`, and unchecks
/// their checkboxes. If a process in that picture has the keyboard focus, moves the focus to the same process in the
/// running cluster.
fn take_clicked() -> Vec<String> {
    if let Some(name) =
        find::<Element>(".idle :focus-visible").and_then(|it| it.get_attribute("value"))
    {
        focus_soon(format!("#front [data-process='{name}']"));
    }
    let is_clicked = |name: &String| {
        let checkbox = find::<HtmlInputElement>(&format!(".idle [value='{name}']:checked"));
        checkbox.inspect(|it| it.set_checked(false)).is_some()
    };
    let processes = first().setup.processes.into_iter();
    let names = processes.map(|spec| spec.name.to_string());
    names.filter(is_clicked).collect()
}

/// Returns the time at which the first click has frozen the picture's animation, and forgets it.
fn take_elapsed() -> u32 {
    let take = |root: web_sys::HtmlElement| {
        let elapsed = root.get_attribute("data-elapsed")?;
        root.remove_attribute("data-elapsed").ok()?;
        elapsed.parse().ok()
    };
    root().and_then(take).unwrap_or(0)
}

/// The front page's running cluster and its status line.
#[component]
pub fn Demo() -> Html {
    let page =
        use_reducer_eq(|| Page::demo(&take_clicked(), take_elapsed(), prefers_reduced_motion));
    let (painter, svg, dispatch) = (use_painter(&page), use_node_ref(), page.dispatcher());
    let restart = [TimeAction::Restart, TimeAction::Play].map(Action::Time);
    let restart = press_all(&dispatch, restart);
    let caption = Look::of(&page.run()).prose(&page.demo_caption());
    html! {
        <>
            <Stage page={Page::clone(&page)} {painter} dispatch={dispatch.clone()} {svg} />
            <div class="status"><p role="status">{ caption }</p><button type="button" onclick={restart}>{ t!("Start over") }</button></div>
        </>
    }
}
