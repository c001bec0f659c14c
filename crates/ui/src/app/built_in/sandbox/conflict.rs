//! What the page shows once two values are chosen: which step caused that, and what to do about it.

use yew::prelude::*;

use crate::app::browser::focus::focusing;
use crate::app::look::Look;
use crate::app::state::{Action, ClusterAction, Dispatch, Page, TimeAction};
use crate::app::widgets::buttons::{first_click, plain_button, press, press_all};
use crate::base::{t, tp};
use crate::history::Run;
use crate::view::conflict::conflict;

/// Draws the card, if two values are chosen at the shown moment.
pub fn conflict_card(page: &Page, run: &Run, look: &Look, dispatch: &Dispatch) -> Option<Html> {
    let conflict = conflict(run, &look.names)?;
    let heading = match conflict.slot {
        Some(slot) => t!("Two values are chosen for slot {slot}"),
        None => t!("Two values are chosen").into(),
    };
    let [first, second] = conflict.votes.map(|vote| {
        let (value, ballot) = (look.names.value(vote.value), look.names.ballot(vote.ballot));
        if vote.ballot.is_none() {
            return crate::base::phrase![value];
        }
        tp!("{value} from ballot {ballot}")
    });
    let offer = |label: &'static str, class: Option<&'static str>, actions: Vec<Action>| {
        let onclick =
            first_click(press_all(dispatch, actions).reform(focusing(".controls .primary")));
        html! { <button type="button" {class} {onclick}>{ label }</button> }
    };
    let visit = conflict.cause.as_ref().map(|cause| {
        let seek = Action::Time(TimeAction::SeekEvent(cause.event));
        offer(t!("Go to the cause"), Some("primary"), vec![seek])
    });
    let rules = run.scenario().setup.rules();
    let count = rules.iter().filter(|rule| !rule.is_variant()).count();
    // Play comes first, because it would dismiss the notice of the change.
    let fixes = vec![
        Action::Time(TimeAction::Play),
        Action::Cluster(ClusterAction::RemoveBugs),
    ];
    let fix = match count {
        // The bugs are part of a challenge's rules.
        _ if page.challenge.is_some() => None,
        0 => None,
        1 => Some(offer(t!("Remove the bug"), None, fixes)),
        _ => Some(offer(t!("Remove the bugs"), None, fixes)),
    };
    let sentence = match conflict.cause {
        Some(cause) => cause.sentence,
        None => tp!("Both {first} and {second} have a quorum of votes."),
    };
    Some(html! {
        <div class="conflict">
            <p><strong>{ heading }</strong>{ " " }{ look.phrase(&sentence) }</p>
            <div>{ visit }{ fix }</div>
        </div>
    })
}

/// Names the cause below the last note of a run that chooses two values, and offers to go there.
pub fn cause_of_conflict(page: &Page, dispatch: &Dispatch) -> Html {
    let run = &*page.run();
    let look = Look::of(run);
    let Some(cause) = conflict(run, &look.names).and_then(|conflict| conflict.cause) else {
        return Html::default();
    };
    let seek = Action::Time(TimeAction::SeekEvent(cause.event));
    let onclick = press(dispatch, seek).reform(focusing(".walk .next"));
    html! {
        <>
            <p class="suggestion">{ look.phrase(&cause.sentence) }</p>
            { plain_button(t!("Go to the cause").into(), onclick) }
        </>
    }
}
