//! The layout of an embed, which is this page inside a frame of another site: everything around the *stage*, the
//! picture of the cluster.

use std::rc::Rc;

use yew::prelude::*;

use crate::app::dock::{dock, prompt::prompt};
use crate::app::lessons::card::lesson_card;
use crate::app::lessons::note::{caption, note_aloud};
use crate::app::lessons::quiz::answers;
use crate::app::log_table::TablePlace;
use crate::app::log_table::legend::legend;
use crate::app::notices::notices;
use crate::app::panels::spoken_messages::spoken_messages;
use crate::app::panels::tabs::panel_toggle;
use crate::app::parts::PARTS;
use crate::app::playback::controls::controls;
use crate::app::playback::painter::Painter;
use crate::app::state::{Dispatch, Page, Tab, has_tools, violation};
use crate::app::timeline::{chart, chosen_view, timeline};
use crate::app::widgets::buttons::press;
use crate::base::t;
use crate::view::address::Controls;

use super::bar::{bar, open, open_in_playground};

/// Draws an embed with the controls that its URL asks for.
pub fn embedded(
    page: &Page,
    dispatch: &Dispatch,
    painter: &Rc<Painter>,
    svg: &NodeRef,
    stage: &Html,
    place: TablePlace,
) -> Html {
    let kind = page.embed.unwrap_or_default();
    if let Some(why) = &page.unavailable {
        // An empty reason means that the host page has yet to send the scenario.
        let waits = why.is_empty();
        return html! {
            <main class="figure">
                <p class={if waits { "absent" } else { "absent wrong" }} role={if waits { "status" } else { "alert" }}>
                    { if waits { t!("The playground is loading…") } else { why } }
                    if !waits { { open_in_playground("./") } }
                </p>
            </main>
        };
    }
    let full = has_tools() && kind == Controls::Full;
    let has_diagram = page.tab() == Some(Tab::Diagram);
    let toggle_diagram = press(dispatch, panel_toggle(Tab::Diagram, has_diagram));
    // The tools of full controls need the cluster, so there the panel shows the view.
    let view = chosen_view(&page.run()).filter(|view| view.is_diagram() && !full);
    let hidden = kind == Controls::None;
    let title = page.run().shown_title();
    html! {
        <main class={classes!("figure", (kind == Controls::Full).then_some("full"), hidden.then_some("none"))}>
            <h1 class="unseen">{ title }</h1>
            if full { { dock(page, dispatch, svg) } }
            if !hidden { { notices(page, dispatch) } }
            if !hidden { { (PARTS.stage.banner)(page) } }
            if let Some(view) = view {
                { chart(&page.playback(), view) }
            } else {
                { stage.clone() }
                if !hidden { { legend(page, dispatch, place) } }
            }
            { note_aloud(page) }
            <div class={if hidden { "unseen" } else { "below" }}>
                { caption_section(page, dispatch, full) }
                { quiz_answers(page, dispatch, full) }
                if full { { prompt(page, dispatch) } }
            </div>
            if full {
                { controls(page, dispatch, painter) }
                if has_diagram { { timeline(page, dispatch, painter) } }
                <div class="onward">
                    <button type="button" aria-expanded={has_diagram.to_string()} onclick={toggle_diagram}>{ t!("Diagram") }</button>
                    { open(page) }
                </div>
            } else if !hidden {
                { bar(page, dispatch, painter, notes_apply(page)) }
            }
            { spoken_messages(page) }
        </main>
    }
}

/// Returns whether the notes (the captions of a lesson or of an author) still apply to the shown run. A lesson's notes
/// stop applying once the reader has changed the run.
fn notes_apply(page: &Page) -> bool {
    let run = &*page.run();
    let has_notes = run.scenario().notes.iter().any(|it| !it.text.is_empty());
    if run.narration().is_some() {
        return page.shows_notes();
    }
    has_notes && !run.is_touched() && !run.is_changed()
}

/// Draws the current caption, and the status line if the notes no longer apply. With full controls, the caption comes
/// with the lesson's buttons.
fn caption_section(page: &Page, dispatch: &Dispatch, full: bool) -> Html {
    let run = &*page.run();
    let notes_apply = notes_apply(page) || page.teaching.asked.is_some();
    html! {
        <section class={classes!("say", (!notes_apply).then_some("own"))} aria-label={t!("Note")}>
            if full { { lesson_card(page, dispatch) } } else { { caption(page, run, dispatch) } }
            if notes_apply { { violation_line(page) } } else { { (PARTS.stage.status)(page, dispatch) } }
        </section>
    }
}

/// Draws the answers to a quiz question. In quiz mode their space is always reserved, so that the layout never jumps.
fn quiz_answers(page: &Page, dispatch: &Dispatch, full: bool) -> Html {
    // With full controls, `lesson_card` draws the answers instead.
    if full || !page.is_quiz_on() {
        return Html::default();
    }
    html! { <div class="guessing">{ answers(page, dispatch) }</div> }
}

/// Draws the line below a lesson's caption that reports a safety violation. If the run is going to have one, its space
/// is reserved from the start, so that the layout never jumps.
fn violation_line(page: &Page) -> Html {
    let (now, last) = (violation(&page.run()), page.forecast().violation.clone());
    html! {
        if now.is_some() || last.is_some() {
            <div class="verdict">
                <p class="room" aria-hidden="true">{ last }</p>
                if let Some(now) = now { <p class="failed" role="status">{ now }</p> }
            </div>
        }
    }
}
