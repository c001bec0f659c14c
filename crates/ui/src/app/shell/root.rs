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
use crate::app::embed::{HostBridge, embedded};
use crate::app::import::files::use_pasting;
use crate::app::lessons::card::lesson_card;
use crate::app::lessons::note::note_aloud;
use crate::app::log_table::legend::legend;
use crate::app::log_table::{TablePlace, log_stage::stage_of, use_table_place};
use crate::app::narrate::editor;
use crate::app::notices::notices;
use crate::app::panels::panel::{OpenPanel, Panel, use_one_panel, use_panel};
use crate::app::panels::settings::settings;
use crate::app::panels::spoken_messages::spoken_messages;
use crate::app::panels::tabs::tabs;
use crate::app::parts::PARTS;
use crate::app::playback::controls::controls;
use crate::app::present::{presentation, use_full_screen, use_presentation_keys};
use crate::app::sandbox::next_actions::NextActions;
use crate::app::sandbox::partition::partition_bar;
use crate::app::state::{Dispatch, Editing, Lessons, ManualDelivery, Page, Screen, enable_tools};
use crate::app::timeline::Timeline;
use crate::app::use_session;
use crate::base::t;

/// Starts the page in the element `#playground`.
pub fn run() {
    enable_tools();
    (PARTS.input.begin_start)();
    start::<App>();
}

#[component]
fn App(props: &AppProps) -> Html {
    let wanted = &props.wanted;
    let page = {
        let wanted = wanted.clone();
        use_reducer_eq(move || (PARTS.input.open)(&wanted))
    };
    // All hooks come before the first `return`, because Yew identifies them by their order.
    let Extras { before, after } = use_session(&page, wanted);
    let painter = use_playback(&page);
    let svg = use_node_ref();
    let panel = use_panel(&page);
    let place = use_table_place(&page);
    let dispatch = page.dispatcher();
    use_one_panel(&page, &panel, &dispatch);
    let alone = page.embed.is_none();
    use_presentation_keys(&page);
    use_full_screen(page.teaching.presents, &dispatch);
    use_pasting(&dispatch);
    let snapshot = Page::clone(&page);
    if let Some(side_by_side) = snapshot.side_by_side() {
        let side_by_side = ByAddress(side_by_side.clone());
        return html! {
            <>
                <Compare page={snapshot.clone()} {side_by_side} dispatch={dispatch.clone()} />
                <HostBridge page={snapshot} {dispatch} {wanted} />
            </>
        };
    }
    let stage = stage_of(&snapshot, &painter, &dispatch, &svg, place);
    let timeline = html! { <Timeline playback={snapshot.playback()} dispatch={dispatch.clone()} painter={painter.clone()} /> };
    let around = html! { <HostBridge page={snapshot.clone()} dispatch={dispatch.clone()} wanted={wanted.clone()} /> };
    if !alone {
        return html! {
            <>
                if snapshot.unavailable.is_none() { { before } }
                { embedded(&snapshot, &dispatch, &painter.0, &svg, &stage, &timeline, place) }
                { around }
            </>
        };
    }
    if snapshot.teaching.presents {
        return html! { <>{ presentation(&snapshot, &dispatch, &stage) }{ around }{ after }</> };
    }
    let builds = snapshot.screen == Screen::Build;
    let table = (place == TablePlace::SideColumn && snapshot.shows_ballots())
        .then(|| (PARTS.stage.ballot_panel)(&snapshot, &painter, &dispatch));

    html! {
        <>
            { header(&snapshot, &dispatch, &panel, wanted.theme, &svg) }
            { before }
            <main class={screen_classes(&snapshot)}>
                <div class="theatre">
                    { (PARTS.stage.experiments)(&snapshot, &dispatch) }
                    { (PARTS.stage.banner)(&snapshot) }
                    { notices(&snapshot, &dispatch) }
                    { note_aloud(&snapshot) }
                    { stage }
                    { (PARTS.stage.status)(&snapshot, &dispatch) }
                    { partition_bar(&snapshot, &dispatch) }
                    { legend(&snapshot, &dispatch, place) }
                </div>
                <div class="bottom">
                    if snapshot.lists_next_actions() {
                        <NextActions page={snapshot.clone()} dispatch={dispatch.clone()} painter={painter.clone()} />
                    } else if snapshot.will_list_next_actions() { <div class="acts-room" /> }
                    if snapshot.shows_diagram() { { timeline } }
                    // A lesson has its own Play button on its card.
                    if builds || !snapshot.shows_notes() { { controls(&snapshot, &dispatch, &painter.0) } }
                </div>
                { side(&snapshot, &dispatch, &panel, table) }
                if builds && !snapshot.panels.details { { spoken_messages(&snapshot) } }
            </main>
            { after }
            { around }
        </>
    }
}

/// Returns the classes that select a screen's layout.
fn screen_classes(page: &Page) -> Classes {
    let screen = if page.screen == Screen::Build {
        "builds"
    } else {
        "tells"
    };
    classes!(
        "middle",
        screen,
        PARTS
            .stage
            .screen_class
            .filter(|_| !page.profile().has_panel)
    )
}

/// Draws the column beside the stage: a lesson, challenge or trace, the panels that the user opened, and the `table`.
fn side(page: &Page, dispatch: &Dispatch, panel: &OpenPanel, table: Option<Html>) -> Html {
    let builds = page.screen == Screen::Build;
    let details = if builds {
        page.panels.details
    } else {
        panel.is(Panel::Details)
    };
    let is_editing = builds && page.notes.is_editing;
    // A run with the user's own notes gets a card even if no note is shown, to warn when their events no longer happen.
    let has_card = page.challenge.is_some()
        || builds && page.panels.text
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
    if !details
        && !has_card
        && table.is_none()
        && panel.get().is_none_or(|open| open == Panel::Details)
    {
        return Html::default();
    }
    let shows_notes = match page.is_narrated() {
        true => has_card,
        // A validated trace gets no second card for its notes, because the card with the result already has their text.
        false => page
            .validation()
            .is_none_or(|trace| trace.scenario.is_none()),
    };
    let close = panel.close();
    let (open, proves) = (panel.get(), panel.open(Panel::Proof));
    html! {
        <aside class={classes!("side", (open == Some(Panel::HiddenCheck)).then_some("hides-check"))} aria-label={t!("Details")}>
            { (PARTS.side.cards)(page, dispatch, &proves) }
            if is_editing { { editor(page, dispatch) } }
            else if shows_notes { { lesson_card(page, dispatch) } }
            { match open {
                None | Some(Panel::Details) => Html::default(),
                Some(Panel::Settings) => settings(page, dispatch, &close),
                Some(Panel::Check | Panel::Proof | Panel::HiddenCheck) => (PARTS.side.checker)(page, dispatch, open == Some(Panel::Proof), close),
            } }
            if details && open != Some(Panel::Settings) { { tabs(page, dispatch, &panel.make_room()) } }
            // An `Option` would change the number of children, and Yew would then replace the focused panel.
            { table.unwrap_or_default() }
        </aside>
    }
}
