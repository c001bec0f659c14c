//! The editor's pane, and the hooks that keep the JavaScript code editor in sync with the page.

use gloo_timers::callback::Timeout;
use wasm_bindgen::prelude::*;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::brief::brief;
use super::glue::editor;
use super::library::library;
use super::markup::on_code;
use super::verdict::verdict;
use crate::app::browser::identity::ByAddress;
use crate::app::state::program::{Checks, CodeAction, Request, Rewind, sentence};
use crate::app::state::{Action, Dispatch, HistoryAction, Page};

/// The pause in typing after which the code runs, in milliseconds.
const PAUSE: u32 = 400;

/// Draws the code and the verdict of its check. A narrow window shows either the code or the cluster. `unsaved` is the
/// alert about documents that could not be saved.
pub fn pane(page: &Page, dispatch: &Dispatch, unsaved: Html) -> Html {
    let is_shown = page.editor.is_shown;
    let tab = |name: &'static str, shows: bool| {
        let onclick = on_code(dispatch, CodeAction::Show(shows));
        let is_pressed = shows == is_shown;
        html! { <button type="button" aria-pressed={is_pressed.to_string()} {onclick}>{ name }</button> }
    };
    html! {
        <>
            if page.embed.is_some() {
                <header class="top toolbar">
                    { library(page, dispatch) }
                    if page.editor.is_written {
                        <p class="lifetime">{ "Edits last until this tab closes." }</p>
                    }
                </header>
            }
            if page.is_opening_pair() { <p class="opening" role="status">{ "Running both programs…" }</p> }
            <div class="unsaved" role="alert">{ unsaved }</div>
            <nav class="panes" aria-label="View">
                { tab("Code", true) }{ tab("Stage", false) }
            </nav>
            <section class={classes!("desk", is_shown.then_some("shown"))} aria-label="Program">
                { brief(page, dispatch) }
                <Listing />
                if page.editor.before_edit.is_some() { { go_to_change(page) } }
            </section>
            { verdict(page, dispatch) }
        </>
    }
}

/// Draws the button that goes to the first marked line. Finding that line takes too long for every rendering.
fn go_to_change(page: &Page) -> Html {
    let label = if page.editor.has_famous_bug() {
        "Go to the bug"
    } else {
        "Go to what differs from the code that passed"
    };
    let state = page.editor.clone();
    let onclick = move |event: MouseEvent| {
        if let Some(&line) = state.changed_lines().first() {
            editor().go_to(line as u32, event.detail() == 0);
        }
    };
    html! { <button type="button" class="changes" {onclick}>{ label }</button> }
}

/// The mount point of the code editor. The editor outlives this component, so it keeps its undo history during a
/// comparison or a presentation.
#[component]
fn Listing() -> Html {
    let node = use_node_ref();
    let place = node.clone();
    use_effect_with((), move |()| {
        place.cast().inspect(|it| editor().mount(it));
    });
    html! { <div class="listing" ref={node} /> }
}

/// Turns the code editor's events into actions.
fn listen(dispatch: &Dispatch) {
    let [edits, keys, history] = [dispatch; 3].map(Clone::clone);
    let on_change = Closure::<dyn Fn(String, String)>::new(move |source: String, cause: String| {
        let rewind = match &*cause {
            "undo" => Some(Rewind::Undo),
            "redo" => Some(Rewind::Redo),
            _ => None,
        };
        edits.dispatch(Action::Code(CodeAction::Edited(source.into(), rewind)));
    });
    let on_key = Closure::<dyn Fn(String)>::new(move |name: String| {
        keys.dispatch(match &*name {
            "undo" => Action::History(HistoryAction::Undo),
            "redo" => Action::History(HistoryAction::Redo),
            _ => Action::Code(CodeAction::Run),
        });
    });
    let on_history = Closure::<dyn Fn(bool, bool)>::new(move |can_undo, can_redo| {
        history.dispatch(Action::Code(CodeAction::History { can_undo, can_redo }));
    });
    editor().listen(
        on_change.into_js_value(),
        on_key.into_js_value(),
        on_history.into_js_value(),
    );
}

/// Gives the code editor the document or the request, such as Undo, that an action has produced. This cannot be a Yew
/// effect, which a busy page postpones until after the user's next keys. A microtask runs before those, and after the
/// reducer has released the page.
pub fn update_editor(before: &Page, after: &Page) {
    let (old, new) = (&before.editor, &after.editor);
    if new.opened != old.opened {
        let document = new.document.clone();
        spawn_local(async move { editor().open(&document.id, &document.source) });
    } else if new.request != old.request
        && let Some((_, request)) = new.request.clone()
    {
        spawn_local(async move {
            match request {
                Request::Undo => editor().undo(),
                Request::Redo => editor().redo(),
                Request::Reveal(line) => editor().reveal(line),
                Request::Replace(source) => editor().replace(&source),
            }
        });
    }
}

/// Subscribes to the code editor's events, and sends it the lines to highlight.
#[hook]
pub fn use_editor(page: &Page, dispatch: &Dispatch) {
    let state = &page.editor;
    let listener = dispatch.clone();
    use_effect_with((), move |()| listen(&listener));
    use_effect_with(state.document.id.clone(), |id| editor().rename(id));

    let is_typing = state.is_typing;
    let dispatch = dispatch.clone();
    // Yew can skip the effects of several renderings. Unlike its text, the document's address then still shows an edit.
    let edited = || ByAddress(state.document.clone());
    use_effect_with((is_typing, edited()), move |_| {
        let settle = move || dispatch.dispatch(Action::Code(CodeAction::Settle));
        let timer = is_typing.then(|| Timeout::new(PAUSE, settle));
        move || drop(timer)
    });

    // Update the highlights only after the user has stopped typing. Until then, the editor itself moves them along with
    // their lines.
    let versions = (
        state.opened,
        is_typing,
        edited(),
        state.settled.clone(),
        state.before_edit.clone(),
    );
    let changed = state.clone();
    use_effect_with(versions, move |_| {
        if !is_typing {
            editor().mark_changed(&serde_json::json!(changed.changed_lines()).to_string());
        }
    });
    let shown = (state.opened, edited(), is_typing, page.problem());
    use_effect_with(shown, |(_, _, is_typing, problem)| match problem {
        _ if *is_typing => {}
        Some(problem) => editor().show_problem(problem.line, &sentence(&problem.message)),
        None => editor().show_problem(None, ""),
    });
    let unreached = state
        .checks
        .as_deref()
        .map_or_default(Checks::unreached_lines);
    use_effect_with(unreached, |lines| editor().mark_unreached(lines));
    // A memo instead of an effect: CodeMirror reads the layout, which in an effect would force a layout of the page
    // that was just changed.
    use_memo(page.marks(), |marks| {
        editor().mark(&serde_json::json!(marks).to_string())
    });
}
