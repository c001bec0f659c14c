//! The transport bar, which has the playback controls: restart, step, play, the time slider and the branches.

use std::rc::Rc;

use icondata_lu::{
    LuHand, LuMessageSquarePlus, LuRedo2, LuRotateCcw, LuStepBack, LuStepForward, LuUndo2,
};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::app::rich_text::with_label;
use crate::app::state::{
    Action, DeliveryAction, Dispatch, HistoryAction, ManualDelivery, NarrateAction, OpenAction,
    Page, TimeAction,
};
use crate::base::{decimal, hundredths, t};

use super::branches::branch_menu;
use super::painter::Painter;
use super::scrubber::scrubber_and_time;
use crate::app::browser::dom::find;
use crate::app::browser::focus::after_rendering;
use crate::app::widgets::buttons::{IconButton, press, sender};
use crate::app::widgets::calm::calm;
use crate::app::widgets::choice::Choice;
use crate::app::widgets::icon::icon;
use crate::app::widgets::play_button::PlayButton;
use crate::history::Run;
use crate::scenario::text::EMPTY_NOTE;

/// The playback speeds.
pub const SPEEDS: [f64; 7] = [0.1, 0.25, 0.5, 1.0, 2.0, 5.0, 10.0];

/// Draws the transport bar. Every control keeps its place, whatever the run does.
pub fn controls(page: &Page, dispatch: &Dispatch, painter: &Rc<Painter>) -> Html {
    html! {
        <div class="controls" role="group" aria-label={t!("Time")}>
            { calm(page, dispatch, playback_buttons) }
            { scrubber_and_time(page, dispatch, painter) }
            { calm(page, dispatch, branch_menu) }
            { calm(page, dispatch, options) }
            if page.embed.is_some() { { undo_and_redo(page, dispatch) } }
        </div>
    }
}

fn playback_buttons(page: &Page, dispatch: &Dispatch) -> Html {
    let run = &*page.run();
    let is_over = !page.time.mode.is_playing() && page.is_at_rest() && page.prepared().is_empty();
    let over = is_over.then_some(if run.is_fresh() {
        t!("no proposer has a value yet")
    } else {
        t!("nothing is left to happen; propose a value, or restart")
    });
    let restart = IconButton {
        hint: Some(t!("Start over with the same proposals").into()),
        off: run.is_fresh().then_some(t!("nothing has happened yet")),
        ..IconButton::bare(LuRotateCcw, t!("the run" @ "Restart"))
    };
    let [back, step] = step_buttons(run, over, dispatch);
    let play = PlayButton {
        class: "primary",
        off: over,
        replay: None,
    };
    let restart = restart.sending(dispatch, Action::Time(TimeAction::Restart));
    html! { <>{ restart }{ back }{ play.draw(page, dispatch) }{ step }</> }
}

/// Returns whether no event is before the run's cursor.
pub fn is_at_start(run: &Run) -> bool {
    run.cursor().steps == 0 && run.events().is_empty()
}

/// Draws the buttons that step back and forward by one event. `over` says why no step is left.
pub fn step_buttons(run: &Run, over: Option<&'static str>, dispatch: &Dispatch) -> [Html; 2] {
    let back = IconButton {
        hint: Some(t!("Go back one event").into()),
        off: is_at_start(run).then_some(t!("this is the beginning")),
        ..IconButton::bare(LuStepBack, t!("Step back"))
    };
    let step = IconButton {
        hint: Some(t!("Go to the next event").into()),
        off: over,
        ..IconButton::bare(LuStepForward, t!("Step"))
    };
    [(back, TimeAction::StepBack), (step, TimeAction::Step)]
        .map(|(button, action)| button.sending(dispatch, Action::Time(action)))
}

/// Draws the speed, manual delivery and Add note. A phone has them in its menu instead of the transport bar.
pub fn options(page: &Page, dispatch: &Dispatch) -> Html {
    html! {
        <div class="run-options">
            { speed(page, dispatch) }
            if page.embed.is_none() && page.is_sandbox() { { manual_switch(page, dispatch) }{ add_note(page, dispatch) } }
        </div>
    }
}

fn manual_switch(page: &Page, dispatch: &Dispatch) -> Html {
    html! {
        <button type="button" class="manual" aria-label={t!("Manual delivery")} aria-pressed={page.lists_next_actions().to_string()}
            title={t!("Be the network: no message arrives until you deliver it (H)")}
            onclick={press(dispatch, toggle_manual_delivery(page))}>{ icon(LuHand) }{ t!("delivery" @ "Manual") }</button>
    }
}

/// Draws the Undo and Redo buttons.
pub fn undo_and_redo(page: &Page, dispatch: &Dispatch) -> Html {
    let button = |action: HistoryAction, icon, verb, nothing| {
        let change = page.undo_label(&action);
        let button = IconButton {
            off: change.is_none().then_some(nothing),
            hint: change.map(|change| with_label(verb, &change).into()),
            ..IconButton::bare(icon, verb)
        };
        button.sending(dispatch, Action::History(action))
    };
    html! {
        <span class="history">
            { button(HistoryAction::Undo, LuUndo2, t!("Undo"), t!("there is nothing to undo")) }
            { button(HistoryAction::Redo, LuRedo2, t!("Redo"), t!("there is nothing to redo")) }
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
    let lengths = before.map(|line| line.encode_utf16().count() + 1);
    let caret = lengths.sum::<usize>() + EMPTY_NOTE.len();
    field.set_selection_range(caret as u32, caret as u32).ok()?;
    field.focus().ok()
}

/// Draws the button that adds a note (a caption) to the latest event.
fn add_note(page: &Page, dispatch: &Dispatch) -> Html {
    let (action, focus): (_, fn() -> Option<()>) = match page.takes_notes_as_text() {
        true => (Action::Open(OpenAction::Annotated), focus_empty_note),
        false => (Action::Narrate(NarrateAction::Add), select_note),
    };
    let onclick = press(dispatch, action).reform(move |event| {
        after_rendering(Box::new(move || _ = focus()));
        event
    });
    let button = IconButton {
        class: "add-note",
        hint: Some(t!("Write a caption for this moment").into()),
        ..IconButton::new(LuMessageSquarePlus, t!("Add note"))
    };
    button.draw(onclick)
}

/// Draws the dropdown of playback speeds.
pub fn speed(page: &Page, dispatch: &Dispatch) -> Html {
    let onspeed = sender(dispatch, |speed: String| {
        Some(Action::Time(TimeAction::SetSpeed(decimal(&speed)?)))
    });
    // The URL, or a page that embeds this one, may have set a speed that is not in the list. Add it, so that the
    // dropdown can show it.
    let mut speeds = SPEEDS.to_vec();
    if !speeds.contains(&page.time.speed) {
        let at = speeds.partition_point(|&speed| speed < page.time.speed);
        speeds.insert(at, page.time.speed);
    }
    html! {
        <Choice class="speed" label={t!("Speed")} value={hundredths(page.time.speed).to_string()} onchoose={onspeed}
            options={speeds.iter().map(|speed| (hundredths(*speed).to_string().into(), format!("{}×", hundredths(*speed)).into())).collect::<Vec<_>>()} />
    }
}

/// Returns the action that toggles manual delivery, in which no message arrives until the user delivers it.
pub fn toggle_manual_delivery(page: &Page) -> Action {
    Action::Delivery(match page.lists_next_actions() {
        true => DeliveryAction::Timed,
        false => DeliveryAction::Manual,
    })
}
