//! Help: what is seen, and what the keys do.

use yew::prelude::*;

use crate::protocol::ProtocolName;

use super::keys::KEYS;
use super::protocol_help::explanation;
use crate::app::session::shortcuts::{are_on, switch};
use crate::app::state::{Dialog, Dispatch, Page};
use crate::app::widgets::dialog::dialog;

/// The button and the text that it opens.
pub fn help(page: &Page, dispatch: &Dispatch) -> Html {
    let protocol = page.scenario().setup.protocol;
    dialog(
        Dialog::Help,
        None,
        page,
        dispatch,
        || html! { <Help {protocol} /> },
    )
}

#[derive(Properties, PartialEq)]
struct HelpProps {
    protocol: ProtocolName,
}

/// The text.
#[component]
fn Help(props: &HelpProps) -> Html {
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
    html! {
        <>
            { explanation(props.protocol) }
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
            <p>{ "Type a value on one or more proposers, then press Enter or Play to start them together. Click, right-click or long-press a process, message or link to see its actions. A moving message waits while you point at it. A dotted outline is a quorum that is still forming; a gold outline is one that has chosen a value. Drag the slider to go to another moment; its marks are • a note, × a fault and ◆ a chosen value. Changing the past starts a new branch and keeps the old one. Rules breaks a rule; Settings has quorums, timers and the network." }</p>
            <h3>{ "Put a run in your blog" }</h3>
            <p>{ "In the sandbox, pause and choose Add note to caption that moment. Share then saves the run with your notes as one HTML file, an animated SVG, a GIF or a video. Present steps through the notes with a clicker." }</p>
            <h3>{ "Check your implementation" }</h3>
            <p>{ "Drop or paste a trace of your implementation to see whether any step violates Paxos, and why. The sandbox’s ⋯ menu has a sample. Scenario files open the same way." }</p>
            <h3>{ "Check every schedule" }</h3>
            <p>{ "Play shows one schedule: one order in which messages arrive. The model checker tries every schedule, with every delay, loss and duplicate, up to the number of ballots you choose. Either the property holds, or you see the shortest counterexample. If only one value is proposed, the checker adds a proposer with a second value. If a check proves nothing, for example because a broken rule needs more ballots to cause a violation, the result says so." }</p>
            <p>{ "You can also ask your own questions. “Find a run in which …” plays the shortest run that reaches a state you describe. “Does it always terminate?” checks liveness, and plays the livelock if there is one." }</p>
            <p><a href="./THIRD-PARTY-NOTICES.txt" target="_blank">{ "Third-party licenses" }</a></p>
        </>
    }
}
