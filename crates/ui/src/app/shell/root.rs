//! The whole page.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use wasm_bindgen::prelude::*;
use web_sys::{CustomEvent, CustomEventInit, UrlSearchParams};
use yew::prelude::*;

use super::first_screen::{is_open, show_front, use_front};
use super::header::header;
use super::keys::use_keys;
use super::theme;
use crate::app::browser::dom::{fragment, is_framed, on_window, prefers_reduced_motion, root};
use crate::app::browser::identity::ByAddress;
use crate::app::browser::kept_focus::use_kept_focus;
use crate::app::check::Check;
use crate::app::compare::Compare;
use crate::app::embed::{Around, embedded};
use crate::app::import::files::{use_dropping, use_pasting};
use crate::app::lessons::asking::use_teaching_attributes;
use crate::app::lessons::goals::goal_card;
use crate::app::lessons::note::note_aloud;
use crate::app::lessons::story::story;
use crate::app::log_table::log_stage::stage_of;
use crate::app::narrate::editor;
use crate::app::notices::notices;
use crate::app::own_log::{bring, log_card};
use crate::app::panels::panel::{OpenPanel, Panel, restore_panels, use_panel};
use crate::app::panels::settings::settings;
use crate::app::panels::spoken_messages::spoken_messages;
use crate::app::panels::tabs::tabs;
use crate::app::playback::clock::use_clock;
use crate::app::playback::controls::controls;
use crate::app::playback::painter::Painter;
use crate::app::present::{hall, use_clicker, use_full_screen};
use crate::app::sandbox::experiments::experiments;
use crate::app::sandbox::legend::legend;
use crate::app::sandbox::next_acts::NextActs;
use crate::app::sandbox::partition::partition_bar;
use crate::app::sandbox::status::{rules_off, status};
use crate::app::session::autosave::use_autosave;
use crate::app::session::progress::seen;
use crate::app::session::storage::{load_in_background, load_session};
use crate::app::session::tab_session;
use crate::app::session::way_back::{stop_before, use_way_back};
use crate::app::state::{
    Action, Dispatch, Mode, OpenAction, Page, Screen, enable_tools, has_tools,
};
use crate::app::timeline::Timeline;
use crate::history::{Run, Session};
use crate::view::address;
use crate::view::address::Wanted;

/// Starts the page in the element `#playground`.
pub fn run() {
    enable_tools();
    start::<App>();
}

/// Like [`run`], but only for an embed without `controls="full"` or a comparison. It links far less code.
pub fn run_embed() {
    start::<Figure>();
}

fn start<Root: BaseComponent<Properties = AppProps>>() {
    let document = web_sys::window().and_then(|window| window.document());
    let place = document.and_then(|document| document.get_element_by_id("playground"));
    let Some(place) = place else { return };
    report_panics();
    let wanted = wanted();
    if wanted.embed.is_some() {
        place.set_class_name("embedded");
    } else {
        // Comparisons and presentations have no theme button.
        theme::show(theme::initial(wanted.theme));
    }
    let props = AppProps {
        wanted: Rc::new(wanted),
    };
    // A task of its own: starting the wasm was one already.
    let draw = || drop(yew::Renderer::<Root>::with_root_and_props(place, props).render());
    Timeout::new(0, draw).forget();
}

/// What the address asks for.
fn wanted() -> Wanted {
    let wanted = address::read(parameters());
    Wanted {
        link: fragment(),
        ..match is_framed() {
            true => wanted.in_frame(),
            false => wanted,
        }
    }
}

/// A fault in the core is told to `rescue.js`, which can still act. To see it do so, an address
/// with `?crash-test` makes the core fail when the window gets the event `paxos:crash-test`.
fn report_panics() {
    yew::set_custom_panic_hook(Box::new(|info| {
        let init = CustomEventInit::new();
        init.set_detail(&info.to_string().into());
        let event = CustomEvent::new_with_event_init_dict("paxos:panic", &init);
        if let (Some(window), Ok(event)) = (web_sys::window(), event) {
            let _ = window.dispatch_event(&event);
        }
    }));
    let search = web_sys::window().and_then(|window| window.location().search().ok());
    if search.as_deref() == Some("?crash-test") {
        on_window("paxos:crash-test", |_| panic!("test crash"));
    }
}

/// The parameters of the address.
fn parameters() -> Vec<(String, String)> {
    let search = web_sys::window().and_then(|window| window.location().search().ok());
    let parameters = UrlSearchParams::new_with_str(&search.unwrap_or_default());
    let pairs = parameters.ok().map(|parameters| {
        let pairs = js_sys::try_iter(&parameters).ok().flatten();
        pairs
            .into_iter()
            .flatten()
            .filter_map(|pair| {
                let pair: js_sys::Array = pair.ok()?.unchecked_into();
                Some((pair.get(0).as_string()?, pair.get(1).as_string()?))
            })
            .collect::<Vec<_>>()
    });
    pairs.unwrap_or_default()
}

/// Opens what the address links to when that changes.
#[hook]
fn use_links(page: &UseReducerHandle<Page>) {
    let dispatch = page.dispatcher();
    use_effect_with((), move |()| {
        on_window("hashchange", move |_| {
            if let Some(link) = fragment() {
                // Only the whole playground can compare two runs, and a reload selects it.
                if !has_tools() && link.contains(address::BETWEEN) {
                    return drop(web_sys::window().map(|window| window.location().reload()));
                }
                dispatch.dispatch(Action::Open(OpenAction::Link(link)));
            }
        });
    });
}

#[derive(Properties, PartialEq)]
struct AppProps {
    wanted: Rc<Wanted>,
}

/// Adds the run that this tab showed before a link was opened, so that Undo returns to it.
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

/// The page as its address wants it, on the screen that it was left on if it is loaded again.
fn open(wanted: &Wanted) -> Page {
    let stop = stop_before();
    // Without a link, a page that saves its session reopens the one that any tab saved last.
    let previous = tab_session::take().filter(|_| !wanted.keeps || wanted.link.is_some());
    let mut page = match previous {
        Some(session) if tab_session::is_reload() => {
            Page::reloaded(wanted, session, stop.as_ref(), prefers_reduced_motion)
        }
        previous => {
            let saved = wanted.keeps.then(load_session).flatten();
            let drafts = previous.as_ref().map(tab_session::previous_drafts);
            let saved = match previous.filter(|_| wanted.keeps) {
                Some(previous) => Some(with_last_seen(saved, previous)),
                None => saved,
            };
            let mut page = Page::open(wanted, saved, prefers_reduced_motion);
            page.set_left_drafts(drafts.unwrap_or_default());
            // Not for an address that asks for something: whoever follows it is led there.
            if let Some(stop) = stop.filter(|_| wanted.keeps) {
                page.restore_stop(&stop);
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
    restore_panels(&mut page);
    tab_session::restore_drafts(&mut page);
    // The script in `index.html` has decided that, before the core was there.
    if is_open() {
        page.screen = Screen::Front;
    }
    page
}

/// Runs the clock and listens to the user, in the playground and in an embed alike.
#[hook]
fn use_playback(page: &UseReducerHandle<Page>) -> ByAddress<Painter> {
    let painter = use_memo((), |()| Painter::default());
    let dispatch = page.dispatcher();
    // A comparison runs the clock for its own two stages.
    use_clock(
        page.beside().is_none().then_some(&**page),
        &dispatch,
        Some(painter.clone()),
        {
            let painter = painter.clone();
            Rc::new(move |instant| painter.animate(instant))
        },
    );
    use_root_attributes(page);
    use_teaching_attributes(page);
    use_links(page);
    use_dropping(&dispatch);
    use_keys(page);
    use_kept_focus();
    ByAddress(painter)
}

/// The root of an embed without tools.
#[component]
fn Figure(props: &AppProps) -> Html {
    let wanted = props.wanted.clone();
    let page = use_reducer_eq(|| Page::open(&wanted, None, prefers_reduced_motion));
    let painter = use_playback(&page);
    use_effect_with((), |()| show_front(false));
    let svg = use_node_ref();
    let (dispatch, page) = (page.dispatcher(), Page::clone(&page));
    let stage = stage_of(&page, &painter, &dispatch, &svg);
    html! {
        <>
            { embedded(&page, &dispatch, &painter.0, &svg, &stage, &Html::default()) }
            <Around {page} {dispatch} {wanted} />
        </>
    }
}

#[component]
fn App(props: &AppProps) -> Html {
    let wanted = &props.wanted;
    let page = {
        let wanted = wanted.clone();
        use_reducer_eq(move || open(&wanted))
    };
    // All hooks come before the first `return`: Yew knows them by their order, which must not
    // change.
    use_autosave(&page, wanted);
    let painter = use_playback(&page);
    let svg = use_node_ref();
    let panel = use_panel(&page);
    let dispatch = page.dispatcher();
    let alone = page.embed.is_none();
    let demo = use_front(page.screen == Screen::Front, &dispatch);
    use_clicker(&page);
    use_full_screen(page.teaching.presents, &dispatch);
    use_way_back(&page, alone && !wanted.framed);
    use_pasting(&dispatch);
    let snapshot = Page::clone(&page);
    if let Some(beside) = snapshot.beside() {
        let beside = ByAddress(beside.clone());
        return html! {
            <>
                <Compare page={snapshot.clone()} {beside} dispatch={dispatch.clone()} />
                <Around page={snapshot} {dispatch} {wanted} />
            </>
        };
    }
    let stage = stage_of(&snapshot, &painter, &dispatch, &svg);
    let timeline = html! { <Timeline playback={snapshot.playback()} dispatch={dispatch.clone()} painter={painter.clone()} /> };
    let around = html! { <Around page={snapshot.clone()} dispatch={dispatch.clone()} wanted={wanted.clone()} /> };
    if !alone {
        return html! {
            <>
                { embedded(&snapshot, &dispatch, &painter.0, &svg, &stage, &timeline) }
                { around }
            </>
        };
    }
    if snapshot.teaching.presents {
        return html! { <>{ hall(&snapshot, &dispatch, &stage) }{ around }{ seen(&snapshot) }</> };
    }
    let builds = snapshot.screen == Screen::Build;
    let screen = if builds { "builds" } else { "tells" };
    html! {
        <>
            { header(&snapshot, &dispatch, &panel, wanted.theme, &svg) }
            <main class={classes!("middle", screen)}>
                <div class="theatre">
                    { experiments(&snapshot, &dispatch) }
                    { rules_off(&snapshot) }
                    { notices(&snapshot, &dispatch) }
                    { note_aloud(&snapshot) }
                    { stage }
                    { status(&snapshot, &dispatch) }
                    { partition_bar(&snapshot, &dispatch) }
                    { legend(&snapshot.scenario().setup) }
                </div>
                <div class="bottom">
                    if snapshot.is_in_hand() {
                        <NextActs page={snapshot.clone()} dispatch={dispatch.clone()} painter={painter.clone()} />
                    }
                    if snapshot.shows_diagram() { { timeline } }
                    // A lesson has Play on its card.
                    if builds || !snapshot.has_story() { { controls(&snapshot, &dispatch, &painter.0) } }
                </div>
                { side(&snapshot, &dispatch, &panel) }
                if builds && !snapshot.panels.details { { spoken_messages(&snapshot) } }
            </main>
            { demo }
            { bring(&snapshot, &dispatch) }
            { around }
            { seen(&snapshot) }
        </>
    }
}

/// What stands beside the stage: a lesson, a challenge or a trace, and what the user opened.
fn side(page: &Page, dispatch: &Dispatch, panel: &OpenPanel) -> Html {
    let builds = page.screen == Screen::Build;
    let details = if builds {
        page.panels.details
    } else {
        panel.is(Panel::Log)
    };
    let is_editing = builds && page.notes.is_editing;
    let has_card = page.goal.is_some()
        || builds && page.is_narrated()
        || page.has_story()
        || page.asks_or_tells()
        || if builds {
            page.judged().is_some()
        } else {
            page.is_experiment()
        };
    if !details && !has_card && panel.get().is_none_or(|open| open == Panel::Log) {
        return Html::default();
    }
    let close = panel.close();
    let (open, proves) = (panel.get(), panel.open(Panel::Proof));
    html! {
        <aside class="side" aria-label="Details">
            { goal_card(page, dispatch, &proves) }
            { log_card(page, dispatch) }
            // What is said about a log has the words of its note.
            if is_editing { { editor(page, dispatch) } }
            else if page.is_narrated() || page.judged().is_none_or(|log| log.scenario.is_none()) { { story(page, dispatch) } }
            { match open {
                None | Some(Panel::Log) => Html::default(),
                Some(Panel::Settings) => settings(page, dispatch, &close),
                Some(Panel::Check | Panel::Proof) => {
                    html! { <Check page={page.clone()} dispatch={dispatch.clone()} begins={open == Some(Panel::Proof)} onclose={close} /> }
                }
            } }
            if details && open != Some(Panel::Settings) { { tabs(page, dispatch, &panel.make_room()) } }
        </aside>
    }
}

/// The root of the document says how things stand, for tests and hosts, and that the page is ready.
#[hook]
fn use_root_attributes(page: &Page) {
    let (chosen, learned, violation) = {
        let session = page.session.borrow();
        let cluster = session.run().cluster();
        let text = |vote: crate::base::Vote| cluster.text(vote.value).to_string();
        let mut learners = cluster.processes().filter_map(|(_, p)| p.node.learned());
        (
            cluster.chosen().map(text),
            learners.find_map(|learned| learned).map(text),
            cluster
                .invariants()
                .find_map(|(invariant, failure)| failure.map(|_| invariant.name())),
        )
    };
    let playing = page.time.mode != Mode::Paused;
    let beat = page.shown_note(page.session.borrow().run());
    let all = (chosen, learned, violation, playing, beat);
    use_effect_with(all, |(chosen, learned, violation, playing, beat)| {
        let Some(root) = root() else { return };
        let set = |name: &str, value: Option<&str>| {
            let _ = match value {
                Some(value) => root.set_attribute(name, value),
                None => root.remove_attribute(name),
            };
        };
        set("data-chosen", chosen.as_deref());
        set("data-learned", learned.as_deref());
        set("data-violation", *violation);
        set("data-beat", beat.map(|beat| beat.to_string()).as_deref());
        set(
            "data-playing",
            Some(if *playing { "true" } else { "false" }),
        );
        // Last of all, since tests wait for this and then read the others.
        set("data-ready", Some("true"));
    });
}
