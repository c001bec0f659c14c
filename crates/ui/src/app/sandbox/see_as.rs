//! Whose knowledge the stage shows: all there is, or what one process has heard.

use yew::prelude::*;

use crate::base::ProcessId;
use crate::history::Run;

use super::cards::card_name;
use crate::app::shell::buttons::press;
use crate::app::state::{Action, Dispatch, Page, ViewAction};

/// With more than these to choose from the card of a process has the choice.
const MOST: usize = 5;

/// The choice, in the corner of the stage: acceptors are seen in any case, and have it on their cards.
pub fn see_as(page: &Page, dispatch: &Dispatch) -> Html {
    let session = page.session.borrow();
    let run = session.run();
    let (setup, cluster) = (&run.scenario().setup, run.cluster());
    let seen_as = page.seen_as(run);
    let counts = |id: ProcessId| {
        let roles = setup.spec(id).roles;
        let asks = roles.proposer || roles.learner;
        cluster.process(id).is_some() && (asks || seen_as == Some(id))
    };
    let offered: Vec<ProcessId> = setup.ids().filter(|&id| counts(id)).collect();
    if run.is_fresh() || offered.is_empty() || offered.len() > MOST {
        return Html::default();
    }
    let choice = |id: Option<ProcessId>, name: String| {
        let dispatch = dispatch.clone();
        let onchange = Callback::from(move |_| {
            dispatch.dispatch(Action::View(ViewAction::SeeAs(id)));
        });
        html! {
            <label>
                <input type="radio" name="see-as" checked={seen_as == id} {onchange} />
                <span>{ name }</span>
            </label>
        }
    };
    let one = |id: ProcessId| choice(Some(id), card_name(setup, id));
    html! {
        <fieldset class="see-as">
            <legend>{ "See as" }</legend>
            { choice(None, "observer".into()) }
            { for offered.into_iter().map(one) }
        </fieldset>
    }
}

/// The same on the card of a process.
pub fn see_as_button(page: &Page, run: &Run, dispatch: &Dispatch, id: ProcessId) -> Html {
    let is_seen = page.seen_as(run) == Some(id);
    let (label, next) = match is_seen {
        true => ("See everything".into(), None),
        false => {
            let name = card_name(&run.scenario().setup, id);
            (format!("See what {name} knows"), Some(id))
        }
    };
    let onclick = press(dispatch, Action::View(ViewAction::SeeAs(next)), None);
    html! { <button type="button" {onclick}>{ label }</button> }
}
