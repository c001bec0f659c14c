//! The controls for a run's branches: a small tree, and buttons to rename, delete and compare them. A command
//! given in the past opens a new *branch* of the run.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::app::parts::PARTS;
use crate::app::state::{Action, CompareAction, Dispatch, HistoryAction};
use crate::app::widgets::buttons::{button, press, sender};
use crate::app::widgets::choice::Choice;
use crate::app::widgets::icon::icon;
use crate::base::i18n::translate;
use crate::base::t;
use crate::history::{Branch, Run, RunId, Session};
use crate::view::geometry::{Point, px};
use crate::view::time_scale::TimeScale;
use crate::view::title::of_branch as name;

/// The height of a branch in the tree, in pixels.
pub const ROW: f64 = 6.0;
/// The maximum number of branches that the tree draws.
pub const MAX_DRAWN: usize = 6;

/// Returns the number of rows that the tree needs.
pub fn rows(run: &Run) -> usize {
    match run.branches().len() {
        1 => 0,
        count => count.min(MAX_DRAWN),
    }
}

/// Draws each branch as a line from its fork to its end.
pub fn draw(run: &Run, scale: &TimeScale) -> Html {
    let rows = rows(run);
    let row = |index: usize| 6.0 + index as f64 * ROW;
    let branches = run.branches();
    let line = |(index, branch): (usize, &Branch)| {
        let inside = |time: f64| scale.x(time).max(scale.left).min(scale.right);
        let from = inside(branch.fork().time.0 as f64);
        let to = inside(branch.end().time.0 as f64);
        let parent = branch.parent();
        let above = branches.iter().position(|other| Some(other.id()) == parent);
        let y = row(index);
        let start = Point {
            x: from,
            y: above.map_or(y, row),
        };
        // Give a branch without events a minimum length, so that it is visible.
        let d = format!("M{start}V{}H{}", px(y), px(to.max(from + 3.0)));
        let shown = branch.id() == run.branch().id();
        html! { <path class={classes!("branch", shown.then_some("shown"))} {d} /> }
    };
    branches.iter().enumerate().take(rows).map(line).collect()
}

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
