//! The slider in the transport bar. The painter moves its thumb between renderings.

use yew::prelude::*;

use crate::simulation::Millis;

use super::painter::Painter;
use crate::app::browser::dom::on_typed;
use crate::app::state::{Action, Dispatch, Page, TimeAction};

/// The slider over all that has happened on the shown branch. Arrow keys go from event to event.
pub fn scrubber(page: &Page, dispatch: &Dispatch, painter: &Painter) -> Html {
    let session = page.session.borrow();
    let run = session.run();
    let now = Millis(page.instant.get() as u64);
    let end = run.end().time.max(now);
    let oninput = {
        let dispatch = dispatch.clone();
        on_typed(move |time| {
            if let Ok(time) = time.parse() {
                dispatch.dispatch(Action::Time(TimeAction::Seek(Millis(time))));
            }
        })
    };
    let dispatch = dispatch.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let action = match event.key().as_str() {
            "ArrowLeft" | "ArrowDown" => TimeAction::StepBack,
            "ArrowRight" | "ArrowUp" => TimeAction::Step,
            _ => return,
        };
        event.prevent_default();
        dispatch.dispatch(Action::Time(action));
    });
    let says = format!("{} of {}", now.0, run.cluster().moment(end));
    html! {
        <input ref={painter.scrubber.clone()} class="position" type="range" aria-label="Position" aria-valuetext={says}
            min="0" max={end.0.max(1).to_string()} {oninput} {onkeydown} />
    }
}
