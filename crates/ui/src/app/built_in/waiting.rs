//! Makes the start of the page, and the user's actions, wait for the built-in scenarios that they need.

use std::cell::OnceCell;

use crate::app::browser::dom::{fragment, parameters};
use crate::app::state::library::{NOT_LOADED, after_download, is_downloading};
use crate::app::state::{
    Action, CompareAction, Dispatch, NoticeAction, OpenAction, ScreenAction, has_tools,
};
use crate::base::i18n::translate;
use crate::history::Unplayed;
use crate::scenario::{has_library, is_unloaded};
use crate::view::address::BETWEEN;

use super::session::{storage, tab_session};

thread_local! {
    static DISPATCH: OnceCell<Dispatch> = const { OnceCell::new() };
}

/// Sets where postponed actions go.
pub fn resume_with(dispatch: &Dispatch) {
    DISPATCH.with(|known| _ = known.get_or_init(|| dispatch.clone()));
}

/// Returns whether the URL or a saved session may refer to a scenario that is not loaded.
pub fn start_needs_library() -> bool {
    let parameters = parameters();
    let is_embed = parameters.iter().any(|(name, _)| name == "embed");
    let needs = |(name, value): &(String, String)| name == "compare" || is_unloaded(value);
    parameters.iter().any(needs)
        || fragment().is_some_and(|links| needed_by(&links))
        || has_tools() && !is_embed && (storage::has_session() || tab_session::exists())
}

fn needed_by(links: &str) -> bool {
    links.split(BETWEEN).any(Unplayed::needs_library)
}

fn needs_library(action: &Action) -> bool {
    match action {
        Action::Open(OpenAction::BuiltIn(id) | OpenAction::Next(id)) => is_unloaded(id),
        Action::Open(OpenAction::Own(scenario, _)) => is_unloaded(&scenario.id),
        Action::Open(OpenAction::Link(links)) => needed_by(links),
        Action::Screen(ScreenAction::Return(entry)) => is_unloaded(&entry.scenario),
        Action::Open(OpenAction::Files { .. }) | Action::Compare(CompareAction::Rule(_)) => {
            !has_library()
        }
        _ => false,
    }
}

/// Returns the action, unless it must wait. It is then dispatched again after the download, as are all later ones.
pub fn now_or_later(action: Action) -> Option<Action> {
    let needs = needs_library(&action);
    if !needs && !is_downloading() {
        return Some(action);
    }
    after_download(move |has_succeeded| {
        let action = match needs && !has_succeeded {
            true => Action::Notice(NoticeAction::Warn(translate(NOT_LOADED).into())),
            false => action,
        };
        DISPATCH.with(|dispatch| dispatch.get().map(|it| it.dispatch(action)));
    });
    None
}
