//! The parts of the page that are specific to users' JavaScript programs, including the code editor's pane.

mod brief;
mod element;
mod glue;
mod help;
mod library;
mod log_table;
mod markup;
mod navigation;
mod pair;
mod pane;
mod saving;
mod session;
mod sharing;
mod site_links;
mod state_views;
mod storage;
mod verdict;

use std::rc::Rc;

use paxos_program::playground::Clients;
use yew::{Html, Reducible, html};

use super::log_table::log_stage::log_stage;
use super::parts::{self, ElementApi, HasParts, Parts};
use super::state::{Action, Build, Editing, Page, Tab};
use crate::simulation::Roles;

pub use session::use_session;

impl Reducible for Page {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let page = Build::reduce(self.clone(), action);
        pane::update_editor(&self, &page);
        glue::send_batch(&page);
        page
    }
}

impl HasParts for Page {
    /// The verdict below the code takes the place of the model checker's panel. Programs have
    /// no lessons, traces or experiments, and the page cannot tell which of their variables are ballots.
    const PARTS: Parts = Parts {
        input: parts::InputParts {
            begin_start: || {},
            open: navigation::open,
            before_import: || {},
            open_files: navigation::open_files,
            intercepts_key: |_, _, _| false,
        },
        header: parts::HeaderParts {
            lesson_header: |_, _, _| Html::default(),
            brand: site_links::brand,
            library: library::library,
            menu_links: site_links::sandboxes,
            compare_label: "Compare: the same run with the code that last passed",
            explanation: help::explanation,
            checks_help: help::checks_help,
        },
        stage: parts::StageParts {
            stage_class: "bare-stage",
            // A program can flood the network by mistake, which would stall the editor.
            max_drawn_messages: 200,
            new_cluster: |_| None,
            log_stage: log_stage::<Clients>,
            ballot_panel: |_, _, _| Html::default(),
            experiments: |_, _| Html::default(),
            banner: state_views::banner,
            status: state_views::status,
            progress_notice: |_, _| Html::default(),
            recovery_offer: |_, _| Html::default(),
        },
        card: parts::CardParts {
            condition: state_views::condition,
            see_as: |_, _, _, _| Html::default(),
            amnesia: |_, _, _, _| Html::default(),
            // If a program runs on servers, each has every role.
            edits_roles: |page| page.profile().offers(Roles::ACCEPTOR),
            message_meaning: |_| Html::default(),
        },
        side: parts::SideColumnParts {
            tabs: &[Tab::Events, Tab::Diagram, Tab::Rules, Tab::Settings],
            class: None,
            saves_panels: false,
            text: |_, _| Html::default(),
            cards: |_, _| Html::default(),
            follow_suggestion: |_, _| None,
            cause_of_conflict: |_, _| Html::default(),
            checker: |_, _| Html::default(),
            rules: help::rules,
            quorums: |_, _, _| html! { <p class="nothing">{ "Quorums and timeouts are up to your code." }</p> },
        },
        pair: parts::PairParts {
            pair_title: pair::pair_title,
            pair_caption: pair::pair_caption,
            pair_tools: pair::pair_tools,
        },
        sharing: parts::SharingParts {
            share_link: sharing::share_link,
            link_contents: "Anyone who opens this link gets the code and this run, with its notes.",
            links_comparisons: false,
            sharing_hint: sharing::sharing_hint,
            playground_url: sharing::playground_url,
            answer_author: sharing::answer_author,
            chart: sharing::chart,
        },
        element: ElementApi {
            state: element::current_state,
            ready_state: element::current_state,
            report_events: element::report_events,
            load: element::load,
            seek: element::seek,
            step: element::step,
            command: element::command,
            takes_turns: true,
        },
    };
}
