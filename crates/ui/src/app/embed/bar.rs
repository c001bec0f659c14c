//! The minimal controls below the cluster in an embed, which is this page inside a frame of another site.
//!
//! A *note* is a text attached to a moment of a run. `Run::beats` lists the notes.

use std::rc::Rc;

use icondata_lu::{LuRotateCcw, LuStepBack, LuStepForward};
use yew::prelude::*;

use crate::app::lessons::note::ReadingBar;
use crate::app::parts::PARTS;
use crate::app::playback::controls::{is_at_start, step_buttons};
use crate::app::playback::painter::Painter;
use crate::app::playback::scrubber::scrubber;
use crate::app::state::{Action, Dispatch, LessonAction, Page, TimeAction};
use crate::app::widgets::buttons::IconButton;
use crate::app::widgets::play_button::PlayButton;
use crate::base::t;
use crate::history::Run;
use crate::view::acts::is_at_rest;

/// Draws the controls. `has_notes` says whether Back and Next move between notes or between events.
pub(super) fn bar(
    page: &Page,
    dispatch: &Dispatch,
    painter: &Rc<Painter>,
    has_notes: bool,
) -> Html {
    let run = &*page.run();
    let count = run.beats().len();
    let [back, next] = if has_notes {
        note_buttons(page, run, dispatch)
    } else {
        step_buttons(run, why_over(run), dispatch)
    };
    html! {
        <div class="bar" role="group" aria-label={t!("Time")}>
            { back }
            { play(page, run, dispatch) }
            { next }
            { reading_bar(page, run) }
            { scrubber(page, dispatch, painter) }
            if page.is_changed_by_reader(run) {
                { IconButton { class: "again", ..IconButton::new(LuRotateCcw, t!("Start over")) }.sending(dispatch, Action::Time(TimeAction::Restart)) }
            } else if has_notes && count > 1 {
                { progress(page.current_or_next_note(run), count) }
            }
            { open(page) }
        </div>
    }
}

/// Returns the reason for disabling Play and Step, if no event is left in the run.
fn why_over(run: &Run) -> Option<&'static str> {
    is_at_rest(run, None).then_some(t!("nothing is left to happen"))
}

/// Draws the Back and Next buttons that move between notes.
fn note_buttons(page: &Page, run: &Run, dispatch: &Dispatch) -> [Html; 2] {
    let (is_first, is_last) = (page.note_before(run).is_none(), page.is_at_last_note(run));
    let back = IconButton {
        off: is_first.then_some(t!("this is the beginning")),
        ..IconButton::bare(LuStepBack, t!("Back"))
    };
    let next = IconButton {
        off: is_last.then_some(t!("this is the last note")),
        ..IconButton::bare(LuStepForward, t!("Next"))
    };
    [(back, LessonAction::Back), (next, LessonAction::Next)]
        .map(|(button, action)| button.sending(dispatch, Action::Lesson(action)))
}

/// Draws the button that plays, pauses or replays.
fn play(page: &Page, run: &Run, dispatch: &Dispatch) -> Html {
    let over = why_over(run);
    // A run may have no events at its start, if its author left the first action to the reader. Then disable Play
    // instead of offering Replay.
    let off = if is_at_start(run) { over } else { None };
    let replays = over.is_some() && off.is_none() && page.teaching.asked.is_none();
    let button = PlayButton {
        class: "primary",
        off,
        replay: replays.then_some(Action::Time(TimeAction::Play)),
    };
    button.draw(page, dispatch)
}

/// Draws a bar on the Next button that counts down the time for reading the current note.
fn reading_bar(page: &Page, run: &Run) -> Option<Html> {
    let time = page.reading_time()?;
    // The key restarts the countdown for each note.
    Some(html! { <ReadingBar key={page.latest_note(run).unwrap_or_default()} {time} /> })
}

/// Draws the number of the current note and the total.
fn progress(at: Option<usize>, count: usize) -> Html {
    let number = at.map_or(0, |at| at + 1);
    let name = match at {
        Some(_) => t!("Note {number} of {count}"),
        None => t!("Before the note" | "Before the first of {count} notes"),
    };
    html! { <span class="count" aria-label={name} role="img">{ format!("{number} / {count}") }</span> }
}

/// Draws the link that opens the shown run in the full playground.
pub(super) fn open(page: &Page) -> Html {
    open_in_playground(&(PARTS.sharing.playground_url)(page))
}

/// Draws the link that opens this URL of the playground in a new tab.
pub fn open_in_playground(url: &str) -> Html {
    html! {
        <a class="leave" href={url.to_owned()} target="_blank" rel="noopener"
            aria-label={t!("Open in the playground, in a new tab")}>{ t!("Open ↗") }</a>
    }
}
