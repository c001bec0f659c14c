//! Startup for the built-in protocols: opens the first run, saves the session, and follows changes of the URL.
//!
//! `Wanted` holds the settings that the page's URL requests. Its field `keeps` says that the page restores and saves
//! the *session*, which is all of the user's runs. A *link* is a run encoded in the URL's fragment. An *embed* is this
//! page inside a frame of another site, the *host page*.

use std::rc::Rc;

use yew::prelude::*;

use super::lessons::challenges::challenges_dialog;
use super::session::autosave::use_autosave;
use super::session::browser_history::{current_entry, use_browser_history};
use super::session::progress::{Progress, seen};
use super::session::storage::{load_in_background, load_session};
use super::session::{drafts, tab_session};
use super::shell::front_page::{is_open, show_front, use_front};
use super::test_me::{requested_test, test_dialog};
use super::trace_check::trace_dialog;
use crate::app::browser::dom::{
    fragment, on_window, parameters, prefers_reduced_motion, window_size,
};
use crate::app::embed::{HostBridge, embedded};
use crate::app::log_table::log_stage::stage_of;
use crate::app::log_table::use_table_place;
use crate::app::panels::tabs::saved_tab;
use crate::app::shell::launch::{AppProps, Extras, start, use_playback};
use crate::app::state::Tab;
use crate::app::state::{Action, Dialog, OpenAction, Page, Screen, ScreenAction, has_tools};
use crate::history::{Run, Session};
use crate::scenario::Scenario;
use crate::view::address::{self, Wanted};

/// Like [`run`](super::super::run), but only for an embed without `controls="full"` or a comparison. An executable that
/// calls only this function is much smaller.
pub fn run_embed() {
    start::<Figure>();
}

/// The root of an embed without tools, which readers see as a figure in an article.
#[component]
fn Figure(props: &AppProps) -> Html {
    let wanted = props.wanted.clone();
    let page = use_reducer_eq(|| Page::open(&wanted, None, prefers_reduced_motion));
    let painter = use_playback(&page);
    use_links(&page);
    use_effect_with((), |()| show_front(false));
    let svg = use_node_ref();
    let (dispatch, page) = (page.dispatcher(), Page::clone(&page));
    let place = use_table_place(&page);
    let stage = stage_of(&page, &painter, &dispatch, &svg, place);
    html! {
        <>
            { embedded(&page, &dispatch, &painter.0, &svg, &stage, place) }
            <HostBridge {page} {dispatch} {wanted} />
        </>
    }
}

/// Saves the session, and keeps the page in sync with the URL, the browser's history and the front page.
#[hook]
pub fn use_session(page: &UseReducerHandle<Page>, wanted: &Rc<Wanted>) -> Extras {
    let dispatch = page.dispatcher();
    use_autosave(page, wanted);
    use_links(page);
    let demo = use_front(page.screen == Screen::Front, &dispatch);
    use_browser_history(page, page.embed.is_none() && !wanted.framed);
    let dialogs = (!page.teaching.presents).then(
        || html! { <>{ trace_dialog(page, &dispatch) }{ challenges_dialog(page, &dispatch) }{ test_dialog(page, &dispatch) }</> },
    );
    Extras {
        after: html! { <>{ demo }{ dialogs }{ seen(page) }</> },
        ..Extras::default()
    }
}

/// Opens the link in the URL's fragment whenever that changes.
#[hook]
fn use_links(page: &UseReducerHandle<Page>) {
    let dispatch = page.dispatcher();
    use_effect_with((), move |()| {
        on_window("hashchange", move |_| {
            if let Some(link) = fragment() {
                // This executable cannot compare the runs of two links. Reload, which loads the executable that can.
                if !has_tools() && link.contains(address::BETWEEN) {
                    return drop(web_sys::window().map(|window| window.location().reload()));
                }
                dispatch.dispatch(Action::Open(OpenAction::Link(link)));
                dispatch.dispatch(Action::Screen(ScreenAction::SuitLink {
                    prefers_lesson: prefers_lesson(),
                }));
            }
        });
    });
}

/// Returns whether the link's sender saw a lesson, or the window is too narrow for both a caption and the sandbox's
/// tools.
fn prefers_lesson() -> bool {
    /// The width of the widest window that counts as a phone, as in `script/site/openings.mjs`.
    const PHONE: f64 = 520.0;
    let (width, _) = window_size();
    width <= PHONE || parameters().iter().any(|(name, _)| name == "lesson")
}

/// Adds to the saved session the run that this tab showed before a link was opened (`previous`), and selects that run,
/// so that Undo returns to it.
fn with_last_seen(
    saved: Option<Result<Session, String>>,
    previous: Session,
) -> Result<Session, String> {
    let Some(mut session) = saved.transpose()? else {
        return Ok(previous);
    };
    let same = session
        .runs()
        .iter()
        .find(|run| run.is_same_choice(previous.run()));
    match same.map(Run::id) {
        Some(same) => drop(session.show(same)),
        None => session.add(previous.run().clone()),
    }
    Ok(session)
}

/// Creates the page that the URL asks for. After a reload, restores the tab's session and screen.
pub fn open(wanted: &Wanted) -> Page {
    let entry = current_entry();
    // The session that this tab showed last. A page that saves its session ignores this, and reopens the session that
    // any tab saved last, unless the URL has a link.
    let previous = tab_session::take().filter(|_| !wanted.keeps || wanted.link.is_some());
    let mut page = match previous {
        Some(session) if tab_session::is_reload() => {
            Page::reloaded(wanted, session, entry.as_ref(), prefers_reduced_motion)
        }
        previous => {
            let saved = wanted.keeps.then(load_session).flatten();
            let drafts = previous.as_ref().map(drafts::of_previous_page);
            let saved = match previous.filter(|_| wanted.keeps) {
                Some(previous) => Some(with_last_seen(saved, previous)),
                None => saved,
            };
            let mut page = Page::open(wanted, saved, prefers_reduced_motion);
            page.set_left_drafts(drafts.unwrap_or_default());
            if !wanted.keeps || wanted.link.is_some() {
                page.choose_screen_for_link(prefers_lesson());
            }
            // Return to the screen of the browser's history entry, unless the URL's parameters request something else,
            // in which case `keeps` is false.
            if let Some(entry) = entry.filter(|_| wanted.keeps) {
                page.restore_history_entry(&entry);
            }
            if !wanted.keeps
                && wanted.embed.is_none()
                && let Some(saved) = load_in_background()
            {
                page.include_saved(saved);
            }
            page
        }
    };
    let is_seen = |lesson: &Scenario| Progress::read().has_seen(&lesson.id);
    if tab_session::is_reload() && page.is_experiment() && page.lesson().is_some_and(is_seen) {
        page.resume_exercise();
    }
    restore_panels(&mut page);
    drafts::restore(&mut page, wanted.keeps && wanted.link.is_none());
    tab_session::restore_checked_run(&mut page);
    tab_session::finish_opening();
    // If `www/start` has opened the front page before the WebAssembly loaded, stay on it.
    if is_open() {
        page.screen = Screen::Front;
    }
    if requested_test().is_some() && page.embed.is_none() {
        page.dialog = Some(Dialog::Test);
        if wanted.keeps && wanted.link.is_none() {
            page.screen = Screen::Front;
        }
    }
    page
}

/// Opens the tab that the user left open, or the text of a run that has one.
fn restore_panels(page: &mut Page) {
    page.panels.tab = match page.source() {
        Some(_) => Some(Tab::Text),
        None => saved_tab(),
    };
}
