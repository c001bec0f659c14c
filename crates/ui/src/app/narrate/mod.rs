//! The editor for a run's narration: the notes (captions) that a user attaches to the run's events, a title, and the
//! events at which playback starts and ends. `Run::stops` has the moments of all these events.

mod note;

use yew::prelude::*;

use crate::app::browser::dom::on_typed;
use crate::app::browser::focus::focus_soon;
use crate::app::state::{Action, Dialog, Dispatch, NarrateAction, Page, TeachAction};
use crate::app::widgets::buttons::press;
use crate::app::widgets::dialog::open;
use crate::history::{Position, Run};
use crate::scenario::Anchor;

use note::{narrate, note};

/// Draws the editor, as a panel beside the cluster.
pub fn editor(page: &Page, dispatch: &Dispatch) -> Html {
    let session = page.session.borrow();
    let run = session.run();
    let Some(narration) = run.narration() else {
        return Html::default();
    };
    let stops = run.stops();
    // List the notes in the order of their moments. Those whose events no longer happen come last.
    let mut order: Vec<usize> = (0..narration.notes.len()).collect();
    order.sort_by_cached_key(|&index| {
        let steps = stops.moments[index].map_or(u64::MAX, |moment| moment.steps);
        (steps, index as u64)
    });
    let onclose = narrate(dispatch, NarrateAction::Edit(false)).reform(|event| {
        focus_soon(".add-note");
        event
    });
    let oninput = {
        let dispatch = dispatch.clone();
        on_typed(move |title| dispatch.dispatch(Action::Narrate(NarrateAction::SetTitle(title))))
    };
    let onchange = {
        let (dispatch, action) = (
            dispatch.clone(),
            NarrateAction::SetCommentary(narration.notes_only),
        );
        Callback::from(move |_: Event| dispatch.dispatch(Action::Narrate(action.clone())))
    };
    let trim = |names, anchor, moment, action| trim(run, dispatch, names, (anchor, moment), action);
    html! {
        <section class="card inspector narration" aria-labelledby="narration-title">
            <header>
                <h2 id="narration-title">{ "Notes" }</h2>
                <button type="button" class="icon" aria-label="Close the notes" onclick={onclose}>{ "×" }</button>
            </header>
            <label class="field">
                <span>{ "Title" }</span>
                <input type="text" dir="auto" autocomplete="off" value={narration.title.clone()}
                    placeholder={run.scenario().title.clone()} {oninput} />
            </label>
            <div class="actions">
                <button type="button" class="primary" onclick={press(dispatch, open(Dialog::Share), None)}>{ "Preview and share" }</button>
                <button type="button" onclick={press(dispatch, Action::Teach(TeachAction::Present(true)), None)}>{ "Present" }</button>
            </div>
            <div class="actions">
                { trim(["Start here", "start"], narration.start.as_ref(), stops.start, NarrateAction::TrimStart) }
                { trim(["End here", "end"], narration.end.as_ref(), stops.end, NarrateAction::TrimEnd) }
            </div>
            if order.is_empty() {
                <p>{ "Without notes, the key events narrate this run. Go to a moment and choose Add note." }</p>
            } else {
                <ol>{ for order.into_iter().map(|index| note(page, run, dispatch, index)) }</ol>
                <label class="check">
                    <input type="checkbox" checked={!narration.notes_only} {onchange} />
                    <span>{ "Narrate between my notes" }</span>
                </label>
            }
        </section>
    }
}

/// Draws the button that trims one end of the run at the displayed moment, or restores that end.
///
/// `here` is the label for trimming, and `end` is the word “start” or “end”. `anchor` is the event at which that end is
/// trimmed, if any, and `moment` is when that event happens.
fn trim(
    run: &Run,
    dispatch: &Dispatch,
    [here, end]: [&str; 2],
    (anchor, moment): (Option<&Anchor>, Option<Position>),
    action: fn(bool) -> NarrateAction,
) -> Html {
    let label = match (anchor, moment) {
        (None, _) => here.to_owned(),
        (_, Some(at)) => format!("Clear the {end} at {}", run.cluster().moment(at.time)),
        (_, None) => format!("⚠ Clear the {end}: its event no longer happens"),
    };
    html! { <button type="button" onclick={narrate(dispatch, action(anchor.is_none()))}>{ label }</button> }
}
