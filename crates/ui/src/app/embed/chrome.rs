//! What an embedded page shows.

use yew::prelude::*;

use crate::app::lessons::asking::{answers, asked_note};
use crate::app::lessons::note_texts::note_texts;
use crate::app::lessons::story::story;
use crate::app::panels::spoken_messages::spoken_messages;
use crate::app::playback::controls::controls;
use crate::app::playback::painter::Painter;
use crate::app::sandbox::legend::legend;
use crate::app::sandbox::partition::partition_bar;
use crate::app::sandbox::status::status;
use crate::app::sandbox::tools::build_tools;
use crate::app::shell::buttons::press;
use crate::app::shell::notices::notices;
use crate::app::state::{Action, Dispatch, Page, ViewAction};
use crate::view::address::Controls;

use crate::scenario::BUILT_IN;

use super::bar::{bar, open};
use crate::app::state::has_tools;

/// The page, as its address wants it, with its stage and, where all of time is shown, the diagram.
pub fn embedded(
    page: &Page,
    dispatch: &Dispatch,
    painter: &Painter,
    svg: &NodeRef,
    stage: &Html,
    timeline: &Html,
) -> Html {
    let kind = page.embed.unwrap_or_default();
    if let Some(why) = &page.unavailable {
        let waits = why.is_empty();
        return html! {
            <main class="figure">
                <p class={if waits { "absent" } else { "absent wrong" }} role={if waits { "status" } else { "alert" }}>
                    { if waits { "The playground is loading…" } else { why } }
                    if !waits { { open(None) } }
                </p>
            </main>
        };
    }
    let full = has_tools() && kind == Controls::Full;
    let toggle_diagram = press(
        dispatch,
        Action::View(ViewAction::ShowDiagram(!page.diagram)),
        None,
    );
    let hidden = kind == Controls::None;
    let title = page.session.borrow().run().scenario().title.clone();
    html! {
        <main class={look(kind)}>
            <h1 class="unseen">{ title }</h1>
            if full { { build_tools(page, dispatch, svg) } }
            if !hidden { { notices(page, dispatch) } }
            { stage.clone() }
            if !hidden { { legend(&page.scenario().setup) } }
            <div class={if hidden { "unseen" } else { "below" }}>
                { telling(page, dispatch) }
                { asking(page, dispatch, full) }
                if full { { story(page, dispatch) } }
                { partition_bar(page, dispatch) }
            </div>
            if full {
                { controls(page, dispatch, painter) }
                if page.diagram { { timeline.clone() } }
                <div class="onward">
                    <button type="button" aria-expanded={page.diagram.to_string()} onclick={toggle_diagram}>{ "Diagram" }</button>
                    { open(Some(page)) }
                </div>
            } else if !hidden {
                { bar(page, dispatch, is_told(page)) }
            }
            { spoken_messages(page) }
        </main>
    }
}

fn look(kind: Controls) -> &'static str {
    match kind {
        Controls::Full => "figure full",
        Controls::Minimal => "figure",
        Controls::None => "figure none",
    }
}

/// Whether the story is still about what is shown: not once the reader has changed what happens.
fn is_told(page: &Page) -> bool {
    let session = page.session.borrow();
    let run = session.run();
    let told = run
        .scenario()
        .notes
        .iter()
        .any(|note| !note.text.is_empty());
    told && !run.is_touched() && !run.is_changed()
}

/// The note of the moment, or how things stand. All notes are there and one is seen, so that the
/// page is as high as the longest and never jumps.
fn telling(page: &Page, dispatch: &Dispatch) -> Html {
    let session = page.session.borrow();
    let run = session.run();
    let asked = asked_note(page);
    let told = is_told(page) || asked.is_some();
    // The last note of a built-in story is about what to try: an embed has no room for that.
    let last = run.scenario().notes.last().map(|note| &*note.title);
    let built_in = BUILT_IN.iter().any(|(id, _)| *id == run.scenario().id);
    let last = last.filter(|_| built_in);
    let note = |key: usize, title: &str, text: &str, seen: bool| {
        let seen = told && seen && asked.is_none();
        // Title and text are read in one line, so the title needs an end.
        let stop = if title.ends_with(['.', '!', '?', '…', ':']) {
            " "
        } else {
            ". "
        };
        html! {
            <p {key} class={if seen { "note shown" } else { "note" }} aria-hidden={if seen { "false" } else { "true" }}>
                if !title.is_empty() {
                    <strong>{ title }{ if last == Some(title) { " in the playground" } else { "" } }{ stop }</strong>
                }
                { text }
            </p>
        }
    };
    html! {
        <section class="say" aria-label="Note">
            <div class="notes" aria-live="polite">
                { note_texts(page, run, note) }
                if let Some((title, text)) = &asked {
                    <p key="asked" class="note shown"><strong>{ title }{ ". " }</strong>{ text }</p>
                }
            </div>
            if told { { broken(page) } } else { { status(page, dispatch) } }
        </section>
    }
}

/// The answers to what is asked. Where questions may come there is room for them, so that the page never jumps.
fn asking(page: &Page, dispatch: &Dispatch, full: bool) -> Html {
    // There the story has them.
    if full || !page.teaching.asks() {
        return Html::default();
    }
    html! { <div class="guessing">{ answers(page, dispatch) }</div> }
}

/// What is broken, beside the story that tells of it.
fn broken(page: &Page) -> Html {
    let session = page.session.borrow();
    let mut failed = session.run().cluster().invariants();
    let first = failed.find(|(_, failure)| failure.is_some());
    first.map_or_else(Html::default, |(invariant, _)| {
        html! { <p class="failed" role="status">{ format!("✗ {} is violated", invariant.name()) }</p> }
    })
}
