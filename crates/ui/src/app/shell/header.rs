//! The page's header: the toolbar of the sandbox (the screen on which the user builds a cluster), or a smaller header
//! during a lesson.

use yew::prelude::*;

use super::help::help;
use super::language::language_switch;
use super::theme::Theme;
use crate::app::browser::focus::focus_stage;
use crate::app::embed::author;
use crate::app::lessons::quiz::quiz_switch;
use crate::app::panels::panel::{OpenPanel, Panel};
use crate::app::panels::tabs::reveal_tabs;
use crate::app::parts::PARTS;
use crate::app::playback::controls::speed;
use crate::app::present::presents;
use crate::app::session::share::share;
use crate::app::state::{Action, Dispatch, Lessons, Page, Runs, Tab, ViewAction};
use crate::app::timeline::any_rule;
use crate::app::toolbar::tools::{build_tools, chaos, view_tools};
use crate::app::widgets::buttons::press;
use crate::app::widgets::menu::Menu;
use crate::base::i18n::translate;
use crate::base::t;

#[derive(Properties)]
struct HeaderProps {
    page: Page,
    dispatch: Dispatch,
    panel: OpenPanel,
    theme: Option<&'static str>,
    svg: NodeRef,
    /// The only prop that is compared, so that the header's many buttons do not render again for each event during
    /// playback. It has the page's revision (`None` during playback), its count of user actions, the open panel,
    /// whether the ballot table, manual delivery and chaos are on, and the violated property. During playback, any
    /// other change shows only once the user acts.
    inputs: (
        Option<u32>,
        u32,
        Option<Panel>,
        [bool; 2],
        Option<&'static str>,
    ),
}

impl PartialEq for HeaderProps {
    fn eq(&self, other: &Self) -> bool {
        self.inputs == other.inputs
    }
}

/// Draws the header.
pub fn header(
    page: &Page,
    dispatch: &Dispatch,
    panel: &OpenPanel,
    theme: Option<&'static str>,
    svg: &NodeRef,
) -> Html {
    let is_playing = page.time.mode.is_playing() && page.dialog.is_none();
    let has_chaos = page.has_chaos(page.session.borrow().run());
    // The revision counts the changes of the page's state. Leave it out during playback, when every event changes it.
    let inputs = (
        (!is_playing).then_some(page.revision),
        page.user_actions,
        panel.get(),
        [page.shows_ballots(), has_chaos],
        Page::violation(page.session.borrow().run()).map(|(property, _)| property),
    );
    html! { <Header page={page.clone()} dispatch={dispatch.clone()} panel={panel.clone()} {theme} svg={svg.clone()} {inputs} /> }
}

#[component]
fn Header(props: &HeaderProps) -> Html {
    let HeaderProps {
        page,
        dispatch,
        panel,
        svg,
        ..
    } = props;
    let theme = props.theme;
    let session = page.session.borrow();
    let scenario = session.run().scenario();
    let opens = |what: Panel, name: &'static str| panel_button(panel, what, name);
    let shows = |name, open, action| view_button(dispatch, name, open, action);
    let diagram = shows(
        t!("Diagram"),
        page.shows_diagram(),
        ViewAction::ShowDiagram(!page.shows_diagram()),
    );
    let ballots = page.offers_ballots().then(|| {
        let is_shown = page.shows_ballots();
        shows(
            t!("Ballot table"),
            is_shown,
            ViewAction::ShowBallots(!is_shown),
        )
    });
    let views = || html! { <>{ diagram.clone() }{ ballots.clone() }{ opens(Panel::Details, t!("Events")) }{ opens(Panel::Check, t!("opens English" @ "Check")) }</> };
    if let Some(header) = (PARTS.header.lesson_header)(page, dispatch, &views, theme) {
        return header;
    }
    let tab = |(tab, name)| tab_button(props, translate(name), tab);
    // These buttons are in both the toolbar and the menu, and the style sheet shows whichever copy has room.
    let panels = html! {
        <div class="panels">
            { tab(PARTS.header.header_tabs[0]) }
            { opens(Panel::Settings, t!("Settings")) }
            { (PARTS.header.panel_buttons)(page, dispatch, panel.is(Panel::Check), panel.toggle(Panel::Check)) }
        </div>
    };
    let skip = Callback::from(|_: MouseEvent| focus_stage());
    html! {
        <header class="top toolbar">
            <button type="button" class="skip" onclick={skip}>{ t!("Skip to the cluster") }</button>
            { (PARTS.header.brand)(dispatch) }
            { (PARTS.header.library)(page, dispatch) }
            { build_tools(page, dispatch, svg) }
            <p class="summary"><span>{ scenario.shown_summary() }</span></p>
            { (PARTS.header.badge)(page, dispatch) }
            { panels.clone() }
            { share(page, dispatch) }
            <Menu label={t!("More")} sign="⋯" class="popup">
                { (PARTS.header.protocols)(page, dispatch) }
                if !page.has_chaos_switch_in_view() { { chaos(page, dispatch) } }
                { panels }
                { tab(PARTS.header.header_tabs[1]) }
                { diagram }
                { ballots }
                { (PARTS.header.badge)(page, dispatch) }
                { any_rule(dispatch) }
                if page.shows_notes() && Page::HAS_QUIZ { { quiz_switch(page, dispatch) } }
                { speed(page, dispatch) }
                { presents(dispatch) }
                { view_tools(page, dispatch) }
                { (PARTS.header.more_tools)(page, dispatch) }
                { author(page, dispatch, true) }
                if page.embed.is_none() { { language_switch() } }
                <Theme wanted={theme} />
                { help(page, dispatch) }
            </Menu>
        </header>
    }
}

/// Draws the button that toggles a panel.
fn panel_button(panel: &OpenPanel, what: Panel, name: &'static str) -> Html {
    let open = panel.is(what).to_string();
    html! { <button type="button" aria-expanded={open} onclick={panel.toggle(what)}>{ name }</button> }
}

/// Draws the button that shows or hides a part of the page.
fn view_button(dispatch: &Dispatch, name: &'static str, open: bool, action: ViewAction) -> Html {
    html! { <button type="button" aria-expanded={open.to_string()} onclick={press(dispatch, Action::View(action), None)}>{ name }</button> }
}

/// Draws the button that opens a tab of the Details side panel, or closes that panel if the tab is already open.
fn tab_button(props: &HeaderProps, name: &'static str, tab: Tab) -> Html {
    let (page, dispatch, panel) = (&props.page, &props.dispatch, &props.panel);
    match page.panels.details && page.panels.tab == tab && !panel.is(Panel::Settings) {
        true => view_button(dispatch, name, true, ViewAction::ShowDetails(false)),
        false => {
            let show = press(dispatch, Action::View(ViewAction::ShowTab(tab)), None);
            let make_room = panel.make_room();
            let onclick = show.reform(move |event| {
                make_room.emit(());
                reveal_tabs();
                event
            });
            html! { <button type="button" aria-expanded="false" {onclick}>{ name }</button> }
        }
    }
}
