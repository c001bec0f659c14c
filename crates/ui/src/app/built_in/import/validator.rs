//! Validates a trace in a worker. A *trace* is a file of events from the user's own Paxos implementation. The worker's
//! messages call it `log`, and call a counterexample `harm`.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use wasm_bindgen::prelude::*;
use web_sys::Element;

use crate::app::browser::dom::{find, get, number, object, text};
use crate::app::browser::focus::focus_soon;
use crate::app::built_in::worker::WorkerHandle;
use crate::app::state::{Action, Dispatch, OpenAction, TraceAction, Validation};
use crate::history::Run;
use crate::scenario::Scenario;

/// A trace to validate.
#[derive(Clone)]
pub struct Source {
    /// The name to display.
    pub name: Rc<str>,
    /// A text or a list of files, which the worker reads.
    pub trace: JsValue,
}

thread_local! {
    static RUNNING: RefCell<Option<WorkerHandle>> = const { RefCell::new(None) };
    /// The trace that was validated last, to validate it again with other options.
    static LAST: RefCell<Option<Source>> = const { RefCell::new(None) };
    /// The text typed in the trace dialog since the last validation. If there is none, the dialog shows the last trace.
    pub static TYPED: RefCell<Option<String>> = const { RefCell::new(None) };
    /// The options, in command-line syntax, that the user has typed in the trace dialog. They also apply to files that
    /// are imported while that dialog is open.
    pub static FLAGS: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Terminates the worker.
pub fn stop() {
    RUNNING.set(None);
}

/// Returns the trace that was validated last.
pub fn last() -> Option<Source> {
    LAST.with_borrow(Clone::clone)
}

/// Starts validating a trace, replacing any validation in progress.
pub fn validate(source: Source, dispatch: &Dispatch) {
    let report = |dispatch: &Dispatch, action| {
        dispatch.dispatch(Action::Open(OpenAction::Trace(action)));
    };
    let flags = FLAGS.with_borrow(String::clone);
    let options = JsValue::from(&flags);
    let request = object([("log", source.trace.clone()), ("options", options)]);
    LAST.set(Some(source.clone()));
    TYPED.set(None);
    report(dispatch, TraceAction::Begin(source.name.clone()));
    // Ignore any message after the result.
    let over = Rc::new(Cell::new(false));
    let end = {
        let dispatch = dispatch.clone();
        move |action| {
            if !over.replace(true) {
                report(&dispatch, action);
                // Defer the drop, because the worker owns the closure that is running now.
                Timeout::new(0, stop).forget();
            }
        }
    };
    let failed = {
        let end = end.clone();
        move || {
            let why = "The trace validator could not be loaded. Are you online?";
            end(TraceAction::Failed(why.into()));
        }
    };
    let handler = move |data: JsValue| {
        let field = |name| Some(get(&data, name)).filter(|value| !value.is_undefined());
        if let Some(why) = text(&data, "error") {
            let why = format!("{} cannot be read: {why}.", source.name);
            end(TraceAction::Failed(why));
        } else if let Some(progress) = field("progress") {
            let lines = number(&progress, "lines").unwrap_or_default();
            if let Some(shown) = find::<Element>(".notice .lines") {
                shown.set_text_content(Some(&format!("{} lines", lines as u64)));
            }
        } else if let Some(answer) = field("answer") {
            let validation = validation(source.name.clone(), &answer, &flags);
            focus_soon("[data-log] .verdict");
            end(TraceAction::Validated(Rc::new(validation)));
        }
    };
    match WorkerHandle::start(&request, handler, failed) {
        Ok(worker) => RUNNING.set(Some(worker)),
        Err(_) => {
            let why = "This browser does not support workers.".into();
            report(dispatch, TraceAction::Failed(why));
        }
    }
}

/// Converts the worker's answer. `flags` are the options that the trace was validated with.
fn validation(name: Rc<str>, answer: &JsValue, flags: &str) -> Validation {
    let field = |name| text(answer, name).unwrap_or_default();
    let list = |name| js_sys::Array::from(&get(answer, name));
    let related = |it: JsValue| Some(format!("{}: {}", place(&it)?, text(&it, "says")?));
    let options = (!flags.trim().is_empty()).then(|| format!("options: {flags}"));
    let counterexample = get(answer, "harm");
    let counterexample_run =
        text(&counterexample, "link").and_then(|link| Run::from_link(&link).ok());
    let scenario = text(answer, "scenario").and_then(|text| Scenario::parse_json(&text).ok());
    Validation {
        name,
        verdict: field("verdict"),
        place: place(answer),
        says: field("says"),
        rule: text(answer, "rule"),
        cause: text(answer, "explained"),
        counterexample: number(&counterexample, "steps")
            .zip(counterexample_run.map(|run| Scenario::clone(run.scenario()).into())),
        left_out: number(answer, "leftOut").unwrap_or_default(),
        related: list("related").iter().filter_map(related).collect(),
        remarks: list("remarks")
            .iter()
            .filter_map(|it| it.as_string())
            .chain(options)
            .collect(),
        scenario: scenario.map(Rc::new),
    }
}

/// Returns a position in the trace, such as "line 6", or "a.log, line 6" if there are several files.
fn place(of: &JsValue) -> Option<String> {
    let file = text(of, "file").map_or_default(|file| file + ", ");
    let (unit, line) = (text(of, "unit")?, number(of, "line")? as u32);
    Some(format!("{file}{unit} {line}"))
}

/// Clears the options of trace validation unless their field is visible, because they were meant for an earlier trace.
pub fn clear_hidden_flags() {
    if find::<web_sys::Element>("dialog[open] .flags").is_none() {
        FLAGS.take();
    }
}
