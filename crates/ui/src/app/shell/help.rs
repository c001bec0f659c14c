//! The Help dialog, which explains the picture of the cluster and the keyboard shortcuts.

use yew::prelude::*;

use crate::app::parts::PARTS;
use crate::app::rich_text::th;
use crate::base::i18n::translate;
use crate::base::t;
use crate::protocol::ProtocolName;

use super::keys::KEYS;
use crate::app::session::shortcuts::{are_on, switch};
use crate::app::state::{Dialog, Dispatch, Page};
use crate::app::widgets::buttons::manual_link;
use crate::app::widgets::dialog::dialog;

/// Draws the dialog and its button.
pub fn help(page: &Page, dispatch: &Dispatch) -> Html {
    let content = || html! { <Help protocol={page.scenario().setup.protocol} /> };
    dialog(Dialog::Help, None, page, dispatch, content)
}

#[derive(Properties, PartialEq)]
struct HelpProps {
    protocol: ProtocolName,
}

/// The content of the dialog.
#[component]
fn Help(props: &HelpProps) -> Html {
    let keys = use_state_eq(are_on);
    let switch_keys = {
        let keys = keys.clone();
        Callback::from(move |_: Event| {
            switch(!*keys);
            // Read the setting back, because it does not change if storage is blocked.
            keys.set(are_on());
        })
    };
    let key = |key: &'static str, does: &'static str| html! { <><dt><kbd translate="no">{ key }</kbd></dt><dd>{ does }</dd></> };
    html! {
        <>
            <p>{ th!("This is a summary. {manual} has examples and a search.", manual = manual_link("index.html", t!("opens English" @ "The manual"))) }</p>
            { (PARTS.header.explanation)(props.protocol) }
            <h3 id="shortcuts" tabindex="-1">{ t!("Keyboard shortcuts") }</h3>
            <dl>
                { for KEYS.iter().map(|&(name, does)| key(translate(name), translate(does))) }
            </dl>
            <p>{ t!("While a proposer is selected, letters go to its value instead. Escape deselects it.") }</p>
            <label class="check">
                <input type="checkbox" checked={*keys} onchange={switch_keys} />
                <span>{ t!("Single-key shortcuts") }</span>
            </label>
            <p>{ t!("Time is virtual: playback slows down while messages are in flight, and hurries through waits.") }</p>
            <h3>{ t!("Try things out") }</h3>
            <p>{ t!("In the sandbox, Propose starts one proposer, and Play starts all that have a value. Pick a fault under Break, and then its target. Select a process, message or link to see its actions. With a mouse, a double click renames a process, and a moving message waits for a moment when you move the pointer onto it. Drag the slider to go to another moment; its marks are • a note, × a fault, ✓ a repair and ◆ a chosen value. Changing the past starts a new branch and keeps the old one.") }</p>
            { (PARTS.header.checks_help)() }
            <h3>{ t!("Put a run in your blog") }</h3>
            <p>{ t!("In the sandbox, pause and choose Add note to caption that moment. Share then saves the run with your notes as one HTML file, an animated SVG, a GIF or a video. Present steps through the notes with a clicker.") }</p>
            <p><a href="./THIRD-PARTY-NOTICES.txt" target="_blank">{ t!("opens English" @ "Third-party licenses") }</a></p>
        </>
    }
}
