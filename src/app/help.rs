//! Help: what is seen, and what the keys do.

use yew::prelude::*;

use crate::simulation::Roles;

use super::asking::ask_first;
use super::dialog::dialog;
use super::keys::{KEYS, are_on, switch};
use super::palette::sign;
use super::state::{Dialog, Dispatch, Page};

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
            <p>{ "Several machines must agree on one value, even if messages get lost and machines crash. " }<a href="./paxos-explained.html">{ "Paxos, explained by breaking it" }</a>{ " starts from the beginning." }</p>
            <dl>
                <dt>{ sign(Roles::PROPOSER) }{ "Proposer" }</dt>
                <dd>{ "asks the acceptors to choose a value. Each attempt is a ballot with a number of its own, such as 1.P: round 1 of proposer P. A higher round is a higher ballot; in the same round, the proposer’s place in the list of processes decides: the later, the higher." }</dd>
                <dt>{ sign(Roles::ACCEPTOR) }{ "Acceptor" }</dt>
                <dd>{ "promises and votes, and remembers both. The ring is its promise, the disc inside is its vote, in the colour and pattern of the proposer whose ballot it is." }</dd>
                <dt>{ sign(Roles::LEARNER) }{ "Learner" }</dt>
                <dd>{ "counts votes. Once it has heard of a quorum of votes in one ballot, it knows the value. The value was chosen before that: when the last vote of the quorum was cast." }</dd>
            </dl>
            <h3>{ "Messages" }</h3>
            <dl>
                { message("prepare", "Prepare(n)", "Phase 1, the question: will you promise to ignore every ballot below n?") }
                { message("promise", "Promise(n)", "Phase 1, the answer: yes, and this was my last vote.") }
                { message("accept", "Accept(n, v)", "Phase 2, the question: will you vote for v? It is the value of the highest vote that was reported, or the proposer’s own if there was none.") }
                { message("accepted", "Accepted(n, v)", "Phase 2, the answer: I have voted for v.") }
                <dt>
                    <svg class="sign" viewBox="-10 -10 20 20" aria-hidden="true"><polygon points="-9,0 -5,-7 5,-7 9,0 5,7 -5,7" /></svg>
                    <span class="ballot">{ "Nack(n, m)" }</span>
                </dt>
                <dd>{ "No: I have promised a higher ballot, m." }</dd>
            </dl>
            <p>{ "Round is phase 1, square is phase 2. Hollow is a question, full is an answer. The color is the ballot’s, and the arrowhead points to the receiver." }</p>
            <h3>{ "Keys" }</h3>
            <dl>
                { for KEYS.iter().map(|&(name, does)| key(name, does)) }
            </dl>
            <label class="check">
                <input type="checkbox" checked={*keys} onchange={switch_keys} />
                <span>{ "Single-key shortcuts" }</span>
            </label>
            <p>{ "Time is virtual: at speed 1×, 40 ms of it pass each second." }</p>
            <h3>{ "Try things out" }</h3>
            <p>{ "Type a value on one proposer or on several, and press Enter or Play to start them together. Click, right-click or long-press a process, a message or a link for its actions. A moving message waits while you point at it. A dotted outline is a quorum that is forming; a golden one has chosen a value. Drag the slider, or click in the diagram, to go to another moment. If you change something in the past, a new branch begins; the old one is kept." }</p>
            <h3>{ "Your own Paxos" }</h3>
            <p>{ "Drop its trace on the page, or paste it, to see whether a step violates Paxos, and why. Scenarios that you have written or saved open in the same way. Under Scenarios there is a sample." }</p>
            <h3>{ "Check every schedule" }</h3>
            <p>{ "Play shows one schedule: one order in which messages arrive. The check tries every schedule, with every delay, loss and duplicate, up to the number of ballots that you choose. Either no schedule breaks the property, or you see the shortest one that does. If only one value is proposed, the check adds a proposer with another. Where a check would prove nothing, for instance because a broken rule needs more ballots to do harm, the answer says so." }</p>
            <p>{ "You can also ask a question of your own. “Show me a run in which …” looks for a state of the acceptors, and plays the shortest way there. “Will it ever end?” asks whether a value is chosen in the end, and shows the loop if not." }</p>
        </>
    }
}
