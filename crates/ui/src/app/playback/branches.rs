//! The controls that switch, rename, delete and compare branches and runs. A command given in the past opens a new
//! *branch*.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::app::parts::PARTS;
use crate::app::state::{Action, CompareAction, Dispatch, HistoryAction, Page};
use crate::app::widgets::buttons::{button, press, sender};
use crate::app::widgets::choice::Choice;
use crate::app::widgets::icon::icon;
use crate::app::widgets::menu::Menu;
use crate::base::i18n::translate;
use crate::base::t;
use crate::history::{Branch, Run, RunId, Session};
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
            { compare(&page.session.borrow(), dispatch) }
            <label><input key={format!("name-{}", shown.0)} type="text" aria-label={t!("Name of this branch")} placeholder={t!("Rename {name}")}
                autocomplete="off" value={run.branch().name().unwrap_or_default().to_owned()} onchange={rename} /></label>
            { button(dispatch, delete, t!("Delete {name}")) }
        </Menu>
    }
}

/// Draws the dropdown of runs, if there are several.
pub fn runs(session: &Session, dispatch: &Dispatch) -> Html {
    let count = session.runs().len();
    if count < 2 {
        return Html::default();
    }
    let onchoose = sender(dispatch, |id: String| {
        let id = RunId(id.parse().ok()?);
        Some(Action::History(HistoryAction::ShowRun(id)))
    });
    let option = |(index, run): (usize, &Run)| {
        let text = t!("{number} of {count}", number = index + 1);
        (run.id().0.to_string().into(), text.into())
    };
    let options: Vec<_> = session.runs().iter().enumerate().map(option).collect();
    let shown = session.run().id().0.to_string();
    html! { <Choice label={t!("Run")} value={shown} {options} {onchoose} /> }
}

/// Draws the Compare button. It compares this run with another branch or run if there is one, and otherwise acts like
/// `any_rule`.
pub fn compare(session: &Session, dispatch: &Dispatch) -> Html {
    if session.runs().len() == 1 && session.run().branches().len() == 1 {
        return any_rule(dispatch);
    }
    let name = t!("Compare with another branch or run");
    labelled(dispatch, CompareAction::Automatic, name)
}

/// Draws the button that compares the run with and without a rule of Paxos. For a user's program, it compares the
/// current code with the code that last passed its check.
pub fn any_rule(dispatch: &Dispatch) -> Html {
    let name = translate(PARTS.header.compare_label);
    labelled(dispatch, CompareAction::AnyRule, name)
}

fn labelled(dispatch: &Dispatch, action: CompareAction, name: &'static str) -> Html {
    let onclick = press(dispatch, Action::Compare(action));
    html! { <button type="button" class="compares" aria-label={name} {onclick}>{ icon(icondata_lu::LuColumns2) }{ t!("Compare") }</button> }
}
