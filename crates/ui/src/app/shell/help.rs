//! Help: what is seen, and what the keys do.

use yew::prelude::*;

use crate::simulation::Roles;

use super::dialog::dialog;
use super::keys::{KEYS, are_on, switch};
use crate::app::lessons::asking::ask_first;
use crate::app::sandbox::palette::sign;
use crate::app::state::{Dialog, Dispatch, Page};

/// The button and the text that it opens.
pub fn help(page: &Page, dispatch: &Dispatch) -> Html {
    let asks = ask_first(page, dispatch);
    dialog(
        Dialog::Help,
        None,
        page,
        dispatch,
        || html! { <><Help />{ asks }</> },
    )
}

/// The text.
#[component]
fn Help() -> Html {
    let keys = use_state_eq(are_on);
    let switch_keys = {
        let keys = keys.clone();
        Callback::from(move |_: Event| {
            switch(!*keys);
            // Asked again, since a browser that stores nothing has not switched anything.
            keys.set(are_on());
        })
    };
    let key = |key: &'static str, does: &'static str| html! { <><dt><kbd>{ key }</kbd></dt><dd>{ does }</dd></> };
    let message = |kind: &'static str, word: &'static str, means: &'static str| {
        html! {
            <><dt><span class={classes!("pill", "hue-0", kind)}>{ word }</span></dt><dd>{ means }</dd></>
        }
    };
    html! {
        <>
            <p>{ "Several machines must agree on one value, even if messages are lost and machines crash. " }<a href="./paxos-explained.html">{ "Paxos, explained by breaking it" }</a>{ " explains it from scratch." }</p>
            <dl>
                <dt>{ sign(Roles::PROPOSER) }{ "Proposer" }</dt>
                <dd>{ "asks the acceptors to choose a value. Each attempt has a unique ballot (a proposal number), such as 1.P: round 1 of proposer P. Ballots are compared by round first. In a tie, the proposer with the later place in the list of processes wins." }</dd>
                <dt>{ sign(Roles::ACCEPTOR) }{ "Acceptor" }</dt>
                <dd>{ "makes promises and casts votes (a vote is an accepted proposal), and remembers both. The ring shows its promise and the disc shows its vote, each in the color and pattern of the ballot’s proposer." }</dd>
                <dt>{ sign(Roles::LEARNER) }{ "Learner" }</dt>
                <dd>{ "counts votes. It learns a value once it receives a quorum of votes from one ballot. The value was chosen earlier, when the last vote of that quorum was cast." }</dd>
            </dl>
            <h3>{ "Messages" }</h3>
            <dl>
                { message("prepare", "Prepare(n)", "Phase 1 request: will you promise to ignore every ballot below n?") }
                { message("promise", "Promise(n)", "Phase 1 reply: yes, and here is my last vote.") }
                { message("accept", "Accept(n, v)", "Phase 2 request: will you vote for v? The value v comes from the highest vote reported in phase 1. If no vote was reported, it is the proposer’s own value.") }
                { message("accepted", "Accepted(n, v)", "Phase 2 reply: I voted for v.") }
                <dt>
                    <svg class="sign" viewBox="-10 -10 20 20" aria-hidden="true"><polygon points="-9,0 -5,-7 5,-7 9,0 5,7 -5,7" /></svg>
                    <span class="ballot">{ "Nack(n, m)" }</span>
                </dt>
                <dd>{ "No: I have promised a higher ballot, m." }</dd>
            </dl>
            <p>{ "Round markers are phase 1 and square markers are phase 2. Hollow markers are requests and filled markers are replies. The color is the ballot’s, and the arrowhead points to the receiver." }</p>
            <h3>{ "Keyboard shortcuts" }</h3>
            <dl>
                { for KEYS.iter().map(|&(name, does)| key(name, does)) }
            </dl>
            <label class="check">
                <input type="checkbox" checked={*keys} onchange={switch_keys} />
                <span>{ "Single-key shortcuts" }</span>
            </label>
            <p>{ "Time is virtual: at 1× speed, 40 ms pass per second." }</p>
            <h3>{ "Try things out" }</h3>
            <p>{ "Type a value on one or more proposers, then press Enter or Play to start them together. Click, right-click or long-press a process, message or link to see its actions. A moving message waits while you point at it. A dotted outline is a quorum that is still forming; a gold outline is one that has chosen a value. Drag the slider or click in the diagram to go to another moment. Changing the past starts a new branch and keeps the old one." }</p>
            <h3>{ "Check your implementation" }</h3>
            <p>{ "Drop or paste a trace of your implementation to see whether any step violates Paxos, and why. The sandbox’s ⋯ menu has a sample. Scenario files open the same way." }</p>
            <h3>{ "Check every schedule" }</h3>
            <p>{ "Play shows one schedule: one order in which messages arrive. The model checker tries every schedule, with every delay, loss and duplicate, up to the number of ballots you choose. Either the property holds, or you see the shortest counterexample. If only one value is proposed, the checker adds a proposer with a second value. If a check proves nothing, for example because a broken rule needs more ballots to cause a violation, the result says so." }</p>
            <p>{ "You can also ask your own questions. “Find a run in which …” plays the shortest run that reaches a state you describe. “Does it always terminate?” checks liveness, and plays the livelock if there is one." }</p>
        </>
    }
}
