//! The dialog in which the user pastes a trace or chooses its files, to have it validated. A *trace* is a file of
//! events from the user's own Paxos implementation.

use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::app::browser::dom::{find, on_typed};
use crate::app::import::file_picker::file_button;
use crate::app::state::{Dialog, Dispatch, Page};
use crate::app::widgets::dialog::hidden_dialog;

use crate::app::built_in::import::validator::{FLAGS, Source, TYPED, last, validate};

/// A sample trace, in which an acceptor hides its vote.
const SAMPLE: &str = include_str!("../../../../samples/hidden-vote.jsonl");

/// Draws the dialog, which has no button of its own.
pub fn trace_dialog(page: &Page, dispatch: &Dispatch) -> Html {
    hidden_dialog(Dialog::Trace, page, dispatch, || content(page, dispatch))
}

/// Validates a trace that is given as text.
fn check(name: &'static str, text: &str, dispatch: &Dispatch) {
    let (name, trace) = (name.into(), text.into());
    validate(Source { name, trace }, dispatch);
}

/// Draws the content of the dialog.
fn content(page: &Page, dispatch: &Dispatch) -> Html {
    // Files cannot be shown in the field, but they can be checked again with other options.
    let again = last().filter(|source| !source.trace.is_string());
    let check_own = {
        let (dispatch, again) = (dispatch.clone(), again.clone());
        Callback::from(move |_: MouseEvent| {
            let field = find::<HtmlTextAreaElement>(".your-trace textarea");
            let text = field.map_or_default(|field| field.value());
            match again.clone().filter(|_| text.is_empty()) {
                Some(files) => validate(files, &dispatch),
                None => check("Your trace", &text, &dispatch),
            }
        })
    };
    let sample = {
        let dispatch = dispatch.clone();
        Callback::from(move |_: MouseEvent| check("The sample", SAMPLE, &dispatch))
    };
    let text = last()
        .and_then(|source| source.trace.as_string())
        .unwrap_or_default();
    let placeholder = again.map_or(SAMPLE.into(), |files| {
        format!("Leave this empty to check {} again.", files.name)
    });
    html! {
        <>
            <p>{ "Paste a trace of your Paxos or Multi-Paxos implementation, or drop its files on the page. It stays in your browser." }</p>
            if let Some(why) = &page.imports.trace_error {
                <p class="wrong" role="alert">{ &**why }</p>
            }
            <textarea aria-label="Trace" rows="9" spellcheck="false" autocomplete="off" wrap="off" {placeholder}
                defaultvalue={TYPED.with_borrow(Clone::clone).unwrap_or(text)} oninput={on_typed(|typed| TYPED.set(Some(typed)))} />
            <p>{ "Log each promise with the vote that it reports, and each vote. Logfmt, gzip, and traces of TLC and Quint work too." }</p>
            <label class="flags">{ "Options of paxos conform" }
                <input aria-label="Options of paxos conform" spellcheck="false" autocapitalize="off" autocomplete="off" placeholder="--acceptors A,B,C --map node=host --complete"
                    value={FLAGS.with_borrow(String::clone)} oninput={on_typed(|typed| FLAGS.set(typed))} />
            </label>
            <div class="actions">
                <button type="button" class="primary" onclick={check_own}>{ "Check this trace" }</button>
                { file_button("Choose files", dispatch) }
                <button type="button" onclick={sample}>{ "Try the sample" }</button>
            </div>
        </>
    }
}
