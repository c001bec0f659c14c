//! The menu that switches, compares, renames and deletes a run's branches. A command given in the past opens a new
//! *branch*.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::app::state::{Action, CompareAction, Dispatch, HistoryAction, Page};
use crate::app::widgets::buttons::{button, press, sender};
use crate::app::widgets::icon::icon;
use crate::app::widgets::menu::Menu;
use crate::base::t;
use crate::history::Branch;
use crate::view::title::{branch_label, of_branch};

/// Draws the menu of branches. While there is only one, it is invisible but keeps its room.
pub fn branch_menu(page: &Page, dispatch: &Dispatch) -> Html {
    let run = &*page.run();
    if run.branches().len() < 2 {
        return html! { <span class="branch-switch" /> };
    }
    let shown = run.branch().id();
    let rename = sender(dispatch, move |event: Event| {
        let name = event.target_dyn_into::<HtmlInputElement>()?.value();
        Some(Action::History(HistoryAction::NameBranch(shown, name)))
    });
    let delete = Action::History(HistoryAction::DeleteBranch(shown));
    let item = |branch: &Branch| {
        let onclick = press(
            dispatch,
            Action::History(HistoryAction::ShowBranch(branch.id())),
        );
        html! { <button type="button" aria-pressed={(branch.id() == shown).to_string()} {onclick}>{ branch_label(run, branch) }</button> }
    };
    let name = of_branch(run.branch());
    let face = html! {
        <>{ icon(icondata_lu::LuGitBranch) }<b title={t!("Acting in the past began a new branch. The old one is kept.")}>{ &name }</b></>
    };
    html! {
        <Menu class="popup branch-switch" {face}>
            { for run.branches().iter().map(item) }
            <hr />
            { compare_with_other(dispatch) }
            <label><input key={format!("name-{}", shown.0)} type="text" aria-label={t!("Name of this branch")} placeholder={t!("Rename {name}")}
                autocomplete="off" value={run.branch().name().unwrap_or_default().to_owned()} onchange={rename} /></label>
            { button(dispatch, delete, t!("Delete {name}")) }
        </Menu>
    }
}

/// Draws the button that compares the shown branch with another branch or run.
pub fn compare_with_other(dispatch: &Dispatch) -> Html {
    let name = t!("Compare with another branch or run");
    compare_button(dispatch, CompareAction::Automatic, name)
}

/// Draws a Compare button with this accessible name.
pub fn compare_button(dispatch: &Dispatch, action: CompareAction, name: &'static str) -> Html {
    let onclick = press(dispatch, Action::Compare(action));
    html! { <button type="button" class="compares" aria-label={name} {onclick}>{ icon(icondata_lu::LuColumns2) }{ t!("Compare") }</button> }
}
