//! The parts of the page that are specific to the built-in protocols.

mod check;
mod details;
mod element;
mod import;
mod lessons;
mod navigation;
mod player;
mod sandbox;
mod session;
mod sharing;
mod shell;
mod start;
mod tables;
mod test_me;
mod text_panel;
mod trace_check;
mod worker;

use std::rc::Rc;

use yew::{Reducible, html};

use self::lessons::challenges::challenge_card;
use self::trace_check::trace_card;
use super::log_table::log_stage::log_stage;
use super::parts::{self, ElementApi, HasParts, Parts};
use super::state::{Action, Build, Page, Tab};
use crate::base::mark;
use crate::view::ledger::Ledger;
use tables::ballot_panel::BallotPanel;

pub use player::play;
pub use start::run_embed;
pub(super) use start::use_session;

impl Reducible for Page {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        Build::reduce(self, action)
    }
}

impl HasParts for Page {
    const PARTS: Parts = Parts {
        input: parts::InputParts {
            begin_start: session::tab_session::begin_opening,
            open: start::open,
            before_import: import::validator::clear_hidden_flags,
            open_files: import::open::open_files,
            intercepts_key: shell::front_page::intercepts_key,
        },
        header: parts::HeaderParts {
            lesson_header: shell::lesson_header::header,
            brand: navigation::brand,
            library: lessons::library::library,
            menu_links: navigation::edit_as_code,
            compare_label: mark!("Compare: the same run with and without a rule"),
            explanation: shell::protocol_help::explanation,
            checks_help: shell::protocol_help::checks_help,
        },
        stage: parts::StageParts {
            stage_class: "card-stage",
            max_drawn_messages: 2_000,
            new_cluster: |setup| crate::simulation::Cluster::new(setup).ok(),
            log_stage: log_stage::<Ledger>,
            ballot_panel: |page, painter, dispatch| html! { <BallotPanel page={page.clone()} painter={painter.clone()} dispatch={dispatch.clone()} /> },
            experiments: sandbox::experiments::experiments,
            banner: sandbox::status::changed_rules_banner,
            status: sandbox::status::status,
            progress_notice: trace_check::progress_notice,
            recovery_offer: details::recovery_offer,
        },
        card: parts::CardParts {
            condition: details::condition,
            see_as: sandbox::see_as::see_as_button,
            amnesia: sandbox::cards::amnesia,
            edits_roles: |_| true,
            message_meaning: |kind| html! { <p class="nothing">{ sandbox::cards::meaning(kind) }</p> },
        },
        side: parts::SideColumnParts {
            tabs: &[
                Tab::Events,
                Tab::Diagram,
                Tab::Rules,
                Tab::Text,
                Tab::Check,
                Tab::Settings,
            ],
            class: Some("has-column"),
            saves_panels: true,
            text: |page, dispatch| html! { <text_panel::TextPanel page={page.clone()} dispatch={dispatch.clone()} /> },
            cards: |page, dispatch| html! { <>{ challenge_card(page, dispatch) }{ trace_card(page, dispatch) }</> },
            follow_suggestion: lessons::suggestion::follow_suggestion,
            cause_of_conflict: sandbox::conflict::cause_of_conflict,
            checker: |page, dispatch| html! { <check::Check page={page.clone()} dispatch={dispatch.clone()} /> },
            rules: sandbox::rules::rules,
            quorums: sandbox::quorums::quorums,
        },
        pair: parts::PairParts {
            pair_title: |_| None,
            pair_caption: |_, _, _| None,
            pair_tools: |_, _, _| None,
        },
        sharing: parts::SharingParts {
            share_link: sharing::share_link,
            link_contents: mark!(
                "Anyone who opens this link sees this run at this moment, and can continue from there."
            ),
            links_comparisons: true,
            sharing_hint: sharing::sharing_hint,
            playground_url: sharing::playground_url,
            answer_author: sharing::answer_author,
            chart: sharing::chart,
        },
        element: ElementApi {
            state: element::current_state,
            ready_state: |page, _| element::current_state(page, false),
            report_events: element::report_events,
            load: element::load,
            seek: element::seek,
            step: |_, action| Action::Time(action),
            command: element::command,
            takes_turns: false,
        },
    };
}
