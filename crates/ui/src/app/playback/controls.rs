//! The transport bar, which has the playback controls: restart, step, play, the time slider, undo and redo.

use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::app::rich_text::with_label;
use crate::app::state::DeliveryAction;
use crate::base::{hundredths, t};

use super::painter::Painter;
use super::scrubber::scrubber;
use crate::app::browser::dom::find;
use crate::app::browser::focus::after_rendering;
use crate::app::state::{
    Action, Dispatch, HistoryAction, ManualDelivery, NarrateAction, OpenAction, Page, TimeAction,
};
use crate::app::widgets::buttons::{press, shape_icon as icon};
use crate::app::widgets::choice::Choice;
use crate::scenario::text::EMPTY_NOTE;

/// The playback speeds.
pub const SPEEDS: [f64; 7] = [0.1, 0.25, 0.5, 1.0, 2.0, 5.0, 10.0];

/// Draws the transport bar.
pub fn controls(page: &Page, dispatch: &Dispatch, painter: &Painter) -> Html {
    let session = page.session.borrow();
    let over = page.is_at_rest() && page.prepared().is_empty();
    let fresh = session.run().is_fresh();
    let start = session.run().cursor().steps == 0 && session.run().events().is_empty();
    // A new sandbox has nothing to go back to, so these buttons wait out of sight, like Undo.
    let is_full_sandbox = page.embed.is_none() && page.is_sandbox();
    let rewind = classes!(
        "icon",
        (is_full_sandbox && fresh && start).then_some("waiting")
    );
    // A disabled button stays focusable, and its title says why it is disabled.
    let send = |action: Action, off: Option<&'static str>| press(dispatch, action, off);
    let fresh = fresh.then_some(t!("nothing has happened yet"));
    let start = start.then_some(t!("this is the beginning"));
    let over = over.then_some(t!("nothing is left to happen; propose a value, or restart"));
    let playing = page.time.mode.is_playing();
    html! {
        <div class="controls" role="group" aria-label={t!("Time")}>
            <button type="button" class={rewind.clone()} aria-label={t!("the run" @ "Restart")} title={fresh.unwrap_or(t!("Start over with the same proposals"))}
                aria-disabled={fresh.is_some().to_string()} onclick={send(Action::Time(TimeAction::Restart), fresh)}><svg class="icon line" viewBox="0 0 20 20" aria-hidden="true"><path d="M5 8a6 6 0 1 1 -1 4M4 3.5V8.5H9" /></svg></button>
            <button type="button" class={rewind} aria-label={t!("Step back")} title={start.unwrap_or(t!("Go back one event"))}
                aria-disabled={start.is_some().to_string()} onclick={send(Action::Time(TimeAction::StepBack), start)}>{ icon("M15 4L7 10l8 6zM4 4v12") }</button>
            if playing {
                <button type="button" class="primary" aria-label={t!("Pause")} onclick={send(Action::Time(TimeAction::Pause), None)}>
                    { icon("M6 4v12M14 4v12") }<span>{ t!("Pause") }</span>
                </button>
            } else {
                <button type="button" class="primary" aria-label={t!("Play")} onclick={send(Action::Time(TimeAction::Play), over)}
                    aria-disabled={over.is_some().to_string()} title={over}>
                    { icon("M6 4l10 6-10 6z") }<span>{ t!("Play") }</span>
                </button>
            }
            <button type="button" aria-label={t!("Step")} title={over.unwrap_or(t!("Go to the next event"))}
                aria-disabled={over.is_some().to_string()} onclick={send(Action::Time(TimeAction::Step), over)}><span class="wide">{ t!("Step") }</span>{ icon("M5 4l8 6-8 6zM16 4v12") }</button>
            if is_full_sandbox {
                <button type="button" class="manual" aria-label={t!("Manual delivery")} aria-pressed={page.lists_next_actions().to_string()}
                    title={t!("Be the network: no message arrives until you deliver it (H)")}
                    onclick={send(toggle_manual_delivery(page), None)}>{ t!("delivery" @ "Manual") }</button>
            }
            { scrubber(page, dispatch, painter) }
            // Not a live region, because a screen reader would announce the time without pause.
            <output class="time" ref={painter.readout.clone()} aria-label={t!("Virtual time")} aria-live="off"></output>
            if is_full_sandbox { { add_note(page, dispatch) } }
            { undo_and_redo(page, dispatch) }
            // Only an embedded page has the speed dropdown here. The full page has it in its menu.
            if page.embed.is_some() { { speed(page, dispatch) } }
        </div>
    }
}

/// Draws the Undo and Redo buttons.
pub fn undo_and_redo(page: &Page, dispatch: &Dispatch) -> Html {
    let (undo, redo) = (
        page.undo_label(&HistoryAction::Undo),
        page.undo_label(&HistoryAction::Redo),
    );
    let history = classes!(
        "history",
        (undo.is_none() && redo.is_none()).then_some("empty")
    );
    html! {
        <span class={history}>
            { history_button(undo, t!("Undo"), dispatch, Action::History(HistoryAction::Undo), "M8 5L4 9l4 4M4 9h7a4 4 0 0 1 0 8h-2") }
            { history_button(redo, t!("Redo"), dispatch, Action::History(HistoryAction::Redo), "M12 5l4 4-4 4M16 9H9a4 4 0 0 0 0 8h2") }
        </span>
    }
}

/// Selects the text of the note that is being edited, so that typing replaces it.
fn select_note() -> Option<()> {
    let field: HtmlTextAreaElement = find(".narration textarea")?;
    field.focus().ok().map(|()| field.select())
}

/// Puts the caret at the end of the text script's empty note.
fn focus_empty_note() -> Option<()> {
    let field: HtmlTextAreaElement = find(".script textarea")?;
    let text = field.value();
    let before = text.split('\n').take_while(|&line| line != EMPTY_NOTE);
    let caret = before
        .map(|line| line.encode_utf16().count() + 1)
        .sum::<usize>()
        + EMPTY_NOTE.len();
    field.set_selection_range(caret as u32, caret as u32).ok()?;
    field.focus().ok()
}

/// Draws the button that adds a note (a caption) to the latest event.
fn add_note(page: &Page, dispatch: &Dispatch) -> Html {
    // A new cluster has nothing to caption yet, which the `waiting` class tells the style sheet.
    let is_new = page.session.borrow().run().is_fresh() && !page.shows_notes();
    let class = classes!("add-note", is_new.then_some("waiting"));
    let (action, focus): (_, fn() -> Option<()>) = match page.takes_notes_as_text() {
        true => (Action::Open(OpenAction::Annotated), focus_empty_note),
        false => (Action::Narrate(NarrateAction::Add), select_note),
    };
    let onclick = press(dispatch, action, None).reform(move |event| {
        after_rendering(Box::new(move || _ = focus()));
        event
    });
    html! {
        <button type="button" {class} aria-label={t!("Add note")} title={t!("Write a caption for this moment")} {onclick}>
            <svg class="icon line" viewBox="0 0 20 20" aria-hidden="true"><path d="M3 4h14v9H9l-4 4v-4H3zM10 6.5v4M8 8.5h4" /></svg>
            <span class="wide">{ t!("Add note") }</span>
        </button>
    }
}

/// Draws the dropdown of playback speeds.
pub fn speed(page: &Page, dispatch: &Dispatch) -> Html {
    let onspeed = {
        let dispatch = dispatch.clone();
        Callback::from(move |speed: String| {
            if let Some(speed) = crate::base::decimal(&speed) {
                dispatch.dispatch(Action::Time(TimeAction::SetSpeed(speed)));
            }
        })
    };
    // The URL, or a page that embeds this one, may have set a speed that is not in the list. Add it, so that the
    // dropdown can show it.
    let mut speeds = SPEEDS.to_vec();
    if !speeds.contains(&page.time.speed) {
        let at = speeds.partition_point(|&speed| speed < page.time.speed);
        speeds.insert(at, page.time.speed);
    }
    html! {
        <Choice label={t!("Speed")} value={hundredths(page.time.speed).to_string()} onchoose={onspeed}
            options={speeds.iter().map(|speed| (hundredths(*speed).to_string().into(), format!("{}×", hundredths(*speed)).into())).collect::<Vec<_>>()} />
    }
}

/// Draws the Undo or Redo button, with the SVG path `d`. `what` describes the change; without one, the button is
/// disabled.
fn history_button(
    what: Option<String>,
    verb: &'static str,
    dispatch: &Dispatch,
    action: Action,
    d: &'static str,
) -> Html {
    let off = match (&what, &action) {
        (Some(_), _) => None,
        (_, Action::History(HistoryAction::Undo)) => Some(t!("there is nothing to undo")),
        _ => Some(t!("there is nothing to redo")),
    };
    let onclick = press(dispatch, action, off);
    let title = what.map_or(off.unwrap_or_default().into(), |what| {
        with_label(verb, &what)
    });
    html! {
        <button type="button" class="icon" aria-label={verb} {title} aria-disabled={off.is_some().to_string()} {onclick}>
            <svg class="icon line" viewBox="0 0 20 20" aria-hidden="true"><path {d} /></svg>
        </button>
    }
}

/// Returns the action that toggles manual delivery, in which no message arrives until the user delivers it.
pub fn toggle_manual_delivery(page: &Page) -> Action {
    Action::Delivery(match page.lists_next_actions() {
        true => DeliveryAction::Timed,
        false => DeliveryAction::Manual,
    })
}
