//! The controls that switch and compare the session's runs.

use yew::prelude::*;

use crate::app::parts::PARTS;
use crate::app::playback::branches::{compare_button, compare_with_other};
use crate::app::state::{Action, CompareAction, Dispatch, HistoryAction};
use crate::app::widgets::buttons::sender;
use crate::app::widgets::choice::Choice;
use crate::base::i18n::translate;
use crate::base::t;
use crate::history::{Run, RunId, Session};

/// Draws the dropdown of runs, if there are several.
pub fn runs(session: &Session, dispatch: &Dispatch) -> Html {
    if session.runs().len() < 2 {
        return Html::default();
    }
    let onchoose = sender(dispatch, |id: String| {
        let id = RunId(id.parse().ok()?);
        Some(Action::History(HistoryAction::ShowRun(id)))
    });
    let option = |(index, run): (usize, &Run)| {
        let text = t!("Run {number}", number = index + 1);
        (run.id().0.to_string().into(), text.into())
    };
    let options: Vec<_> = session.runs().iter().enumerate().map(option).collect();
    let shown = session.run().id().0.to_string();
    html! { <Choice class="show" label={t!("Run")} value={shown} {options} {onchoose} /> }
}

/// Draws the Compare button. It compares this run with another branch or run if there is one, and otherwise acts like
/// `any_rule`.
pub fn compare(session: &Session, dispatch: &Dispatch) -> Html {
    if session.runs().len() == 1 && session.run().branches().len() == 1 {
        return any_rule(dispatch);
    }
    compare_with_other(dispatch)
}

/// Draws the button that compares the run with and without a rule of Paxos. For a user's program, it compares the
/// current code with the code that last passed its check.
pub fn any_rule(dispatch: &Dispatch) -> Html {
    let name = translate(PARTS.header.compare_label);
    compare_button(dispatch, CompareAction::AnyRule, name)
}
