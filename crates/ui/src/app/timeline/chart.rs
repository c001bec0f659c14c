//! A *chart*: the view `sequence`, `lanes` or `log` of the shown run. `www/diagram.js` is loaded on demand and defines
//! the element that shows it.

use std::sync::LazyLock;

use wasm_bindgen::JsCast;
use web_sys::{CustomEvent, Event};
use yew::prelude::*;

use crate::app::browser::dom::{get, number, parameters, set};
use crate::app::parts::PARTS;
use crate::app::state::{Action, Dispatch, Page, Playback, TimeAction};
use crate::history::Run;
use crate::scenario::View;
use crate::simulation::Millis;

/// The event with which the element asks for the run, or reports a click or a key.
pub const CHART_EVENT: &str = "paxos:diagram";

/// Returns the view that the URL or else the run's author has chosen.
pub fn chosen_view(run: &Run) -> Option<View> {
    static IN_URL: LazyLock<Option<View>> = LazyLock::new(|| {
        let (_, name) = parameters().into_iter().find(|(name, _)| name == "view")?;
        View::named(&name)
    });
    IN_URL.or_else(|| run.view())
}

pub fn chart(playback: &Playback, view: View) -> Html {
    let at = playback.session.borrow().run().events().len();
    html! {
        <>
            <paxos-diagram view={view.name()} revision={playback.edits.to_string()} at={at.to_string()} />
            <script type="module" src="./diagram.js"></script>
        </>
    }
}

/// Handles [`CHART_EVENT`]: takes a `step` or seeks to a number of `events` if its `detail` says so, and otherwise fills
/// that in with the run.
pub fn answer_chart(page: &Page, dispatch: &Dispatch, event: &Event) {
    let detail = event.unchecked_ref::<CustomEvent>().detail();
    if get(&detail, "step").is_truthy() {
        return dispatch.dispatch(Action::Time(TimeAction::Step));
    }
    let Some(events) = number(&detail, "events").map(|it| it as usize) else {
        let (name, answer) = (PARTS.sharing.chart)(&page.run(), &detail);
        return set(&detail, name, answer.into());
    };
    if events > page.run().recorded().len() {
        let time = number(&detail, "time").unwrap_or_default();
        dispatch.dispatch(Action::Time(TimeAction::RunTo(Millis(time as u64))));
    }
    dispatch.dispatch(Action::Time(match events.checked_sub(1) {
        Some(index) => TimeAction::SeekEvent(index),
        None => TimeAction::Seek(Millis(0)),
    }));
    if get(&detail, "before").is_truthy() {
        dispatch.dispatch(Action::Time(TimeAction::StepBack));
    }
}
