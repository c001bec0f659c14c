//! Validates a trace in a worker.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use wasm_bindgen::prelude::*;
use web_sys::Element;

use crate::app::browser::dom::{find, get, number, object, text};
use crate::app::browser::focus::focus_soon;
use crate::app::browser::worker::Helper;
use crate::app::state::{Action, Dispatch, Judged, LogAction, OpenAction};
use crate::history::Run;
use crate::scenario::Scenario;

/// A trace to validate.
#[derive(Clone)]
pub struct Source {
    /// The name to display.
    pub name: Rc<str>,
    /// A text or a list of files, which the worker reads.
    pub log: JsValue,
}

thread_local! {
    static RUNNING: RefCell<Option<Helper>> = const { RefCell::new(None) };
    /// The trace that was validated last, to validate it again with other options.
    static LAST: RefCell<Option<Source>> = const { RefCell::new(None) };
    /// The text typed in the dialog since the last validation. Without it, the dialog shows the last trace.
    pub static TYPED: RefCell<Option<String>> = const { RefCell::new(None) };
    /// The flags that are typed in the dialog. They also apply to files that are imported while it is open.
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
pub fn judge(source: Source, dispatch: &Dispatch) {
    let tell = |dispatch: &Dispatch, action| {
        dispatch.dispatch(Action::Open(OpenAction::Log(action)));
    };
    let flags = FLAGS.with_borrow(String::clone);
    let options = JsValue::from(&flags);
    let request = object([("log", source.log.clone()), ("options", options)]);
    LAST.set(Some(source.clone()));
    TYPED.set(None);
    tell(dispatch, LogAction::Begin(source.name.clone()));
    // Ignore any message after the result.
    let over = Rc::new(Cell::new(false));
    let end = {
        let dispatch = dispatch.clone();
        move |action| {
            if !over.replace(true) {
                tell(&dispatch, action);
                // Defer the drop, because the worker owns the closure that is running now.
                Timeout::new(0, stop).forget();
            }
        }
    };
    let failed = {
        let end = end.clone();
        move || {
            let why = "The trace validator could not be loaded. Are you online?";
            end(LogAction::Failed(why.into()));
        }
    };
    let hears = move |data: JsValue| {
        let said = |name| Some(get(&data, name)).filter(|value| !value.is_undefined());
        if let Some(why) = text(&data, "error") {
            let why = format!("{} cannot be read: {why}.", source.name);
            end(LogAction::Failed(why));
        } else if let Some(progress) = said("progress") {
            let lines = number(&progress, "lines").unwrap_or_default();
            if let Some(shown) = find::<Element>(".notice .lines") {
                shown.set_text_content(Some(&format!("{} lines", lines as u64)));
            }
        } else if let Some(answer) = said("answer") {
            let judged = judged(source.name.clone(), &answer, &flags);
            focus_soon("[data-log] .verdict");
            end(LogAction::Judged(Rc::new(judged)));
        }
    };
    match Helper::ask(&request, hears, failed) {
        Ok(worker) => RUNNING.set(Some(worker)),
        Err(_) => {
            let why = "This browser does not support workers.".into();
            tell(dispatch, LogAction::Failed(why));
        }
    }
}

/// Converts the worker's answer.
fn judged(name: Rc<str>, answer: &JsValue, flags: &str) -> Judged {
    let said = |name| text(answer, name).unwrap_or_default();
    let list = |name| js_sys::Array::from(&get(answer, name));
    let related = |it: JsValue| Some(format!("{}: {}", place(&it)?, text(&it, "says")?));
    let options = (!flags.trim().is_empty()).then(|| format!("options: {flags}"));
    let harm = get(answer, "harm");
    let worst = text(&harm, "link").and_then(|link| Run::from_link(&link).ok());
    let scenario = text(answer, "scenario");
    Judged {
        name,
        verdict: said("verdict"),
        place: place(answer),
        says: said("says"),
        rule: text(answer, "rule"),
        cause: text(answer, "explained"),
        harm: number(&harm, "steps").zip(worst.map(|run| Scenario::clone(run.scenario()).into())),
        left_out: number(answer, "leftOut").unwrap_or_default(),
        related: list("related").iter().filter_map(related).collect(),
        remarks: list("remarks")
            .iter()
            .filter_map(|it| it.as_string())
            .chain(options)
            .collect(),
        scenario: scenario
            .and_then(|text| Scenario::parse(&text).ok())
            .map(Rc::new),
    }
}

/// Returns "line 6", or "a.log, line 6" if there are several files.
fn place(of: &JsValue) -> Option<String> {
    let file = text(of, "file").map(|file| file + ", ").unwrap_or_default();
    Some(format!(
        "{file}{} {}",
        text(of, "unit")?,
        number(of, "line")? as u32
    ))
}
