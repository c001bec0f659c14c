//! The root component of the full playground, and the layout of its screens.
//!
//! The *stage* is the picture of the cluster. A *card* here is a box in the column beside it, for a lesson, a challenge
//! or the validation of an imported trace. A *note* is a caption for one moment of a run. An *embed* is this page
//! inside a frame of another site, the *host page*.

use yew::prelude::*;

use super::header::header;
use super::launch::{AppProps, Extras, start, use_playback};
use crate::app::browser::identity::ByAddress;
use crate::app::compare::Compare;
use crate::app::dock::{dock, prompt::prompt};
use crate::app::embed::{HostBridge, embedded};
use crate::app::import::files::use_pasting;
use crate::app::lessons::card::lesson_card;
use crate::app::lessons::note::note_aloud;
use crate::app::log_table::legend::legend;
use crate::app::log_table::{TablePlace, log_stage::stage_of, use_table_place};
use crate::app::narrate::editor;
use crate::app::notices::notices;
use crate::app::panels::possible::possible;
use crate::app::panels::sheet::lower_sheet;
use crate::app::panels::spoken_messages::spoken_messages;
use crate::app::panels::tabs::panel;
use crate::app::parts::PARTS;
use crate::app::playback::controls::controls;
use crate::app::playback::painter::{Painter, PainterProps};
use crate::app::present::{presentation, use_full_screen, use_presentation_keys};
use crate::app::sandbox::next_actions::NextActions;
use crate::app::state::{
    Dispatch, Editing, Lessons, ManualDelivery, Page, Screen, Tab, enable_tools, has_paxos_servers,
};
use crate::app::timeline::chart;
use crate::app::use_session;
use crate::app::widgets::calm::throttled;
use crate::base::t;
use crate::scenario::View;

/// Starts the page in the element `#playground`.
pub fn run() {
    enable_tools();
    (PARTS.input.begin_start)();
    start::<App>();
}

#[component]
fn App(props: &AppProps) -> Html {
    let wanted = &props.wanted;
    let page = use_reducer_eq(|| (PARTS.input.open)(wanted));
    // All hooks come before the first `return`, because Yew identifies them by their order.
    let Extras { before, after } = use_session(&page, wanted);
    let painter = use_playback(&page);
    let svg = use_node_ref();
    let place = use_table_place(&page);
    let dispatch = page.dispatcher();
    let alone = page.embed.is_none();
    use_presentation_keys(&page);
    use_full_screen(page.teaching.presents, &dispatch);
    use_pasting(&dispatch);
    let snapshot = Page::clone(&page);
    let around =
        html! { <HostBridge page={snapshot.clone()} dispatch={dispatch.clone()} {wanted} /> };
    if let Some(side_by_side) = snapshot.side_by_side() {
        let side_by_side = ByAddress(side_by_side.clone());
        return html! { <><Compare page={snapshot} {side_by_side} {dispatch} />{ around }</> };
    }
    let stage = stage_of(&snapshot, &painter, &dispatch, &svg, place);
    if !alone {
        return html! {
            <>
                if snapshot.unavailable.is_none() { { before } }
                { embedded(&snapshot, &dispatch, &painter.0, &svg, &stage, place) }
                { around }
            </>
        };
    }
    if snapshot.teaching.presents {
        return html! { <>{ presentation(&snapshot, &dispatch, &stage) }{ around }{ after }</> };
    }
    let builds = snapshot.screen == Screen::Build;
    // The table shares the sandbox's column only with the script, which can spare the room.
    let has_room = snapshot.tab().is_none_or(|it| builds && it == Tab::Text);
    let has_table = place == TablePlace::SideColumn && snapshot.shows_ballots() && has_room;
    let table = has_table.then(|| {
        let painter = painter.clone();
        throttled(&snapshot, &dispatch, move |page, dispatch| {
            (PARTS.stage.ballot_panel)(page, &painter, dispatch)
        })
    });
    let stage = snapshot
        .previewed_view()
        .map_or(stage, |view| preview(&snapshot, &dispatch, &painter, view));

    html! {
        <>
            { header(&snapshot, &dispatch, wanted.theme) }
            { before }
            <main class={screen_classes(&snapshot)} data-tab={snapshot.tab().map(Tab::name)} data-runs={snapshot.session.borrow().runs().len().to_string()}>
                if builds { { dock(&snapshot, &dispatch, &svg) } }
                { theatre(&snapshot, &dispatch, stage, place) }
                <div class="bottom" onpointerdown={uncover_stage(&snapshot, &dispatch)}>
                    if snapshot.lists_next_actions() {
                        <NextActions page={snapshot.clone()} dispatch={dispatch.clone()} painter={painter.clone()} />
                    }
                    // A lesson has its own Play button on its card.
                    if builds || !snapshot.shows_notes() { { controls(&snapshot, &dispatch, &painter.0) } }
                </div>
                { side(&snapshot, &dispatch, table) }
                { panel(&snapshot, &dispatch, painter) }
                // The tab Messages has a visible list.
                if (builds || snapshot.tab().is_some()) && snapshot.tab() != Some(Tab::Messages) { { spoken_messages(&snapshot) } }
            </main>
            { after }
            { around }
        </>
    }
}

/// Draws a diagram in the place of the stage.
fn preview(page: &Page, dispatch: &Dispatch, painter: &ByAddress<Painter>, view: View) -> Html {
    html! { <>{ chart(&page.playback(), view) }<ShownTime page={page.clone()} dispatch={dispatch.clone()} painter={painter.clone()} /></> }
}

/// Updates the slider and the readout after each rendering, as the stage does when it is shown.
#[component]
fn ShownTime(props: &PainterProps) -> Html {
    let (time, painter) = (&props.page.time, props.painter.0.clone());
    let (instant, is_still) = (time.instant.get(), !time.mode.is_playing());
    use_effect(move || painter.show_time(instant, is_still));
    Html::default()
}

/// Returns the handler that lowers a phone's sheet when the user turns to the playback controls, unless the sheet shows
/// the run itself.
fn uncover_stage(page: &Page, dispatch: &Dispatch) -> Option<Callback<PointerEvent>> {
    if !matches!(page.tab()?, Tab::Rules | Tab::Check | Tab::Settings) {
        return None;
    }
    let dispatch = dispatch.clone();
    Some(Callback::from(move |_| lower_sheet(&dispatch)))
}

/// Returns the classes that select a screen's layout.
fn screen_classes(page: &Page) -> Classes {
    if page.screen == Screen::Build {
        let servers = has_paxos_servers(&page.scenario().setup).then_some("servers");
        return classes!("middle", "builds", servers, PARTS.side.class);
    }
    classes!(
        "middle",
        "tells",
        (!page.profile().has_panel).then_some("stage-first")
    )
}

/// Draws the stage, with what is said about it.
fn theatre(page: &Page, dispatch: &Dispatch, stage: Html, place: TablePlace) -> Html {
    html! {
        <div class="theatre">
            { (PARTS.stage.experiments)(page, dispatch) }
            { (PARTS.stage.banner)(page) }
            { notices(page, dispatch) }
            { note_aloud(page) }
            { stage }
            { prompt(page, dispatch) }
            { throttled(page, dispatch, PARTS.stage.status) }
            { throttled(page, dispatch, move |page, dispatch| legend(page, dispatch, place)) }
        </div>
    }
}

/// Draws the cards beside the stage: a lesson, a challenge or a trace, and the `table`.
fn side(page: &Page, dispatch: &Dispatch, table: Option<Html>) -> Html {
    let builds = page.screen == Screen::Build;
    let is_editing = builds && page.notes.is_editing;
    // A run with the user's own notes gets a card even if no note is shown, to warn when their events no longer happen.
    let has_card = page.challenge.is_some()
        || is_editing
        || page.shows_notes()
        || builds && page.own_narration().is_some()
        || page.shows_question()
        || page.exercise_result().is_some()
        || if builds {
            page.validation().is_some()
        } else {
            page.is_experiment()
        };
    if !has_card && table.is_none() {
        return Html::default();
    }
    // In the sandbox, an open tab has the list, or needs its room.
    let lists_values = if builds {
        table.is_some() && page.tab().is_none()
    } else {
        page.guide().is_some_and(|guide| guide.shows_possible)
    };
    let shows_notes = if page.is_narrated() {
        has_card
    } else {
        // A validated trace gets no second card for its notes, because the card with the result already has their text.
        page.validation()
            .is_none_or(|trace| trace.scenario.is_none())
    };
    html! {
        <aside class="side" aria-label={t!("About this run")}>
            { (PARTS.side.cards)(page, dispatch) }
            if is_editing { { editor(page, dispatch) } }
            else if shows_notes { { lesson_card(page, dispatch) } }
            // An `Option` would change the number of children, and Yew would then replace the focused card.
            { table.unwrap_or_default() }
            if lists_values { { throttled(page, dispatch, possible) } }
        </aside>
    }
}
