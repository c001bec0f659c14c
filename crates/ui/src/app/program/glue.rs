//! Bindings to the code editor, and to the workers that run and check the user's JavaScript program. `www/code/main.js`
//! provides them.

use std::cell::RefCell;

use wasm_bindgen::prelude::*;
use yew::prelude::*;

use crate::app::browser::dom::{number, text};
use crate::state::program::{CodeAction, Problem};
use crate::state::{Action, Page};

#[wasm_bindgen(js_namespace = paxosCode)]
extern "C" {
    /// Returns the catalog of example programs and exercises, as JSON.
    pub fn catalog() -> String;
    /// Returns the name, signature and description of everything that a program can use, as JSON.
    pub fn contract() -> String;
    /// Sends requests for steps of the program to the worker that runs it, and calls `done` with the reply. `is_first`
    /// asks for a fresh JavaScript engine.
    fn step(is_first: bool, requests: Vec<String>, done: JsValue);
    /// Starts a check, given as JSON, in the worker that searches for violations.
    fn search(job: &str, on_progress: JsValue, done: JsValue);
    #[wasm_bindgen(js_name = stopSearch)]
    fn stop_search();
    pub fn editor() -> Editor;
}

#[wasm_bindgen]
extern "C" {
    /// The class in `www/code/editor.js`.
    pub type Editor;
    #[wasm_bindgen(method)]
    pub fn listen(this: &Editor, on_change: JsValue, on_key: JsValue, on_history: JsValue);
    #[wasm_bindgen(method)]
    pub fn mount(this: &Editor, parent: &web_sys::Element);
    #[wasm_bindgen(method)]
    pub fn open(this: &Editor, id: &str, source: &str);
    #[wasm_bindgen(method)]
    pub fn rename(this: &Editor, id: &str);
    #[wasm_bindgen(method)]
    pub fn replace(this: &Editor, source: &str);
    #[wasm_bindgen(method)]
    pub fn undo(this: &Editor);
    #[wasm_bindgen(method)]
    pub fn redo(this: &Editor);
    #[wasm_bindgen(method)]
    pub fn reveal(this: &Editor, line: u32);
    #[wasm_bindgen(method, js_name = goTo)]
    pub fn go_to(this: &Editor, line: u32, is_by_key: bool);
    #[wasm_bindgen(method)]
    pub fn mark(this: &Editor, marks: &str);
    #[wasm_bindgen(method, js_name = markChanged)]
    pub fn mark_changed(this: &Editor, lines: &str);
    #[wasm_bindgen(method, js_name = markUnreached)]
    pub fn mark_unreached(this: &Editor, lines: &[u32]);
    #[wasm_bindgen(method, js_name = showProblem)]
    pub fn show_problem(this: &Editor, line: Option<u32>, message: &str);
}

thread_local! {
    /// The page's dispatcher, for the workers' callbacks.
    static DISPATCH: RefCell<Option<UseReducerDispatcher<Page>>> = const { RefCell::new(None) };
}

fn report(action: CodeAction) {
    if let Some(dispatch) = DISPATCH.with_borrow(Clone::clone) {
        dispatch.dispatch(Action::Code(action));
    }
}

/// Creates the JavaScript callback for a worker's result, which is either a string or an error.
fn on_result(action: impl FnOnce(Result<String, Problem>) -> CodeAction + 'static) -> JsValue {
    Closure::once_into_js(move |result: JsValue| {
        let problem = || Problem {
            message: text(&result, "message").unwrap_or_default(),
            line: number(&result, "line").map(|it| it as u32),
        };
        report(action(result.as_string().ok_or_else(problem)));
    })
}

/// Asks the worker for the program's steps that the page is waiting for. This cannot be a Yew effect, because an action
/// that has to wait for a step leaves the page unchanged and causes no rendering.
pub fn send_batch(page: &Page) {
    if let Some(batch) = page.take_batch() {
        let done = on_result(|reply| CodeAction::Answered(reply.map_err(|it| it.message)));
        step(batch.is_first, batch.requests, done);
    }
}

/// Starts and stops the search worker, so that it runs whichever check the page's state says is running.
#[hook]
pub fn use_workers(page: &Page, dispatch: &UseReducerDispatcher<Page>) {
    use_memo((), |()| DISPATCH.set(Some(dispatch.clone())));
    let checks = page.editor.checks.as_ref();
    let job = checks.and_then(|it| it.running.clone());
    use_effect_with(job, |job| {
        if let Some((_, job)) = job {
            let number = job.number;
            let on_progress = Closure::<dyn Fn(String)>::new(move |json| {
                report(CodeAction::Progress(number, json))
            });
            let done = on_result(move |result| CodeAction::Finished(number, result));
            search(&job.json, on_progress.into_js_value(), done);
        }
        stop_search
    });
}
