//! The header of the Compare screen, which shows two runs side by side. A *pair* is two example programs that run the
//! same script side by side. A *branch* is one of the alternative histories of a run.

use yew::prelude::*;

use crate::app::parts::PARTS;
use crate::app::session::share::share;
use crate::app::state::{
    Action, BranchRef, CompareAction, Comparing, Dispatch, Page, SideBySide, branch_name,
    shown_branch,
};
use crate::app::widgets::buttons::{button, press, sender};
use crate::app::widgets::choice::Choice;
use crate::app::widgets::menu::Menu;
use crate::base::t;
use crate::history::{BranchId, RunId, Session};
use crate::protocol::AnyMutation;

/// Draws the title, the menu and the Close button.
pub fn header(page: &Page, side_by_side: &SideBySide, dispatch: &Dispatch) -> Html {
    let (session, pair) = (page.session.borrow(), (PARTS.pair.pair_title)(page));
    let about = match side_by_side.comparison.any_rule {
        Some(rule) => t!("What if… {rule}?", rule = lower(rule.label())),
        None => pair
            .clone()
            .unwrap_or_else(|| session.run().scenario().shown_title()),
    };
    let swap = Action::Compare(CompareAction::Swap);
    html! {
        <header class="top lesson">
            { (PARTS.header.brand)(dispatch) }
            <p class="crumb"><b>{ t!("Compare") }</b><span>{ about }</span></p>
            <Menu>
                { button(dispatch, swap, t!("Swap sides")) }
                if pair.is_none() { { choose_other(&session, side_by_side, dispatch) } }
                { share(page, dispatch) }
            </Menu>
            <button type="button" class="leave" onclick={press(dispatch, Action::Compare(CompareAction::Close))}>{ t!("Close") }</button>
        </header>
    }
}

/// Lowercases the first letter, to use a label within a sentence.
fn lower(label: &str) -> String {
    let (first, rest) = label.split_at_checked(1).unwrap_or(("", label));
    first.to_ascii_lowercase() + rest
}

/// Draws the dropdown that changes what is compared: another rule, or another branch for the right side.
fn choose_other(session: &Session, side_by_side: &SideBySide, dispatch: &Dispatch) -> Html {
    if let Some(rule) = side_by_side.comparison.any_rule {
        let rules = session.run().scenario().setup.possible_rules().into_iter();
        let options: Vec<_> = rules
            .map(|rule| (rule.name().into(), rule.label().into()))
            .collect();
        let onchoose = sender(dispatch, |name: String| {
            let rule = AnyMutation::named(&name)?;
            Some(Action::Compare(CompareAction::Rule(rule)))
        });
        return html! { <Choice label={t!("Rule")} value={rule.name()} {options} {onchoose} /> };
    }
    let sides = side_by_side.comparison.sides.each_ref();
    let [left, right] = sides.map(|side| shown_branch(&side.run));
    // Two versions of a user's program share one branch, so there is no other branch to offer.
    if Page::compares_versions(&side_by_side.comparison) {
        return Html::default();
    }
    let branches = session.runs().iter().flat_map(|run| {
        let branches = run.branches().iter();
        branches.map(move |branch| ((run.id(), branch.id()), branch_name(session, run, branch)))
    });
    let options: Vec<_> = branches
        .filter(|(branch, _)| *branch != left)
        .map(|(branch, name)| (option_value(branch).into(), name.into()))
        .collect();
    let onchoose = sender(dispatch, move |text: String| {
        let right = read(&text)?;
        Some(Action::Compare(CompareAction::Branches([left, right])))
    });
    html! { <Choice label={t!("compare" @ "With")} value={option_value(right)} {options} {onchoose} /> }
}

/// Encodes a branch as the value of an option. `read` is the inverse.
fn option_value((run, branch): BranchRef) -> String {
    format!("{} {}", run.0, branch.0)
}

fn read(text: &str) -> Option<BranchRef> {
    let (run, branch) = text.split_once(' ')?;
    Some((RunId(run.parse().ok()?), BranchId(branch.parse().ok()?)))
}
