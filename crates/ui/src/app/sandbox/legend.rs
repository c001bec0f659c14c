//! What the signs on the stage mean, in its corner.

use yew::prelude::*;

use crate::simulation::Setup;

/// The legend of the signs of this cluster.
pub fn legend(setup: &Setup) -> Html {
    let protocol = setup.protocol;
    if !protocol.has_ballots() {
        return Html::default();
    }
    let sign = |sign: Html, means: &'static str| {
        html! { <li><svg viewBox="0 0 18 14" aria-hidden="true">{ sign }</svg>{ means }</li> }
    };
    let message = |round: &'static str, class: &'static str| {
        html! { <><path class="answers" d="M12 3.5L18 7L12 10.5Z" /><rect {class} x="1" y="1" width="12" height="12" rx={round} /></> }
    };
    html! {
        <ul class="legend" aria-label="Legend">
            if protocol.has_log() {
                { sign(html! { <path class="asks" d="M11 1.5a5.5 5.5 0 1 1 -5.5 5.5" /> }, "election timer") }
                { sign(html! { <circle class="answers" cx="12" cy="7" r="3" /> }, "Heartbeat") }
                if setup.extensions.lease.is_some() {
                    { sign(html! { <path class="lease" d="M11 2.5a4.5 4.5 0 1 1 -4.5 4.5" /> }, "lease") }
                    { sign(html! { <circle class="lease" cx="12" cy="7" r="1.5" /> }, "Grant") }
                }
            } else {
                { sign(html! { <circle class="asks" cx="12" cy="7" r="4" /> }, "promised") }
                { sign(html! { <circle class="answers" cx="12" cy="7" r="4" /> }, "voted") }
            }
            { sign(message("6", "asks"), "Prepare") }
            { sign(message("6", "answers"), "Promise") }
            { sign(message("2", "asks"), "Accept") }
            { sign(message("2", "answers"), "Accepted") }
        </ul>
    }
}
