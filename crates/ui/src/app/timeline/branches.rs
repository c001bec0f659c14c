//! The buttons that rename, delete and compare a run's branches. A command given in the past opens a new *branch*.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::app::parts::PARTS;
use crate::app::state::{Action, CompareAction, Dispatch, HistoryAction};
use crate::app::widgets::buttons::{button, press, sender};
use crate::app::widgets::choice::Choice;
use crate::app::widgets::icon::icon;
use crate::base::i18n::translate;
use crate::base::t;
use crate::history::{Run, RunId, Session};
use crate::view::title::of_branch as name;

/// Draws the controls that rename and delete the shown branch.
pub fn buttons(run: &Run, dispatch: &Dispatch) -> Html {
    if run.branches().len() < 2 {
        return Html::default();
    }
    let shown = run.branch().id();
    let rename = sender(dispatch, move |event: Event| {
        let name = event.target_dyn_into::<HtmlInputElement>()?.value();
        Some(Action::History(HistoryAction::NameBranch(shown, name)))
    });
    let delete = Action::History(HistoryAction::DeleteBranch(shown));
    html! {
        <div class="branches" role="group" aria-label={t!("Branches")}>
            <input key={format!("name-{}", shown.0)} type="text" aria-label={t!("Name of this branch")} placeholder={t!("Rename {name}", name = name(run.branch()))}
                autocomplete="off" value={run.branch().name().unwrap_or_default().to_owned()} onchange={rename} />
            { button(dispatch, delete, t!("Delete {name}", name = name(run.branch()))) }
        </div>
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
