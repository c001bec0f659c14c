//! Has a worker judge a log.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use wasm_bindgen::prelude::*;
use web_sys::Element;

use crate::app::dom::{find, get, number, object, text};
use crate::app::state::{Action, Dispatch, Judged, LogAction, OpenAction};
use crate::app::worker::Helper;
use crate::history::Run;
use crate::protocol::Mutation;
use crate::scenario::Scenario;

/// A log: what it is called, and a text or a file.
#[derive(Clone)]
pub struct Source {
    /// Its name.
    pub name: Rc<str>,
    /// A text or a file, which the worker reads.
    pub log: JsValue,
}

thread_local! {
    static RUNNING: RefCell<Option<Helper>> = const { RefCell::new(None) };
    /// The log that was judged last, to be judged again in another way.
    static LAST: RefCell<Option<Source>> = const { RefCell::new(None) };
}

/// Ends it.
pub fn stop() {
    RUNNING.set(None);
}

/// Judges the last log again, with promises supposed that were not logged.
pub fn suppose(dispatch: &Dispatch) {
    if let Some(source) = LAST.with_borrow(Clone::clone) {
        judge(source, true, dispatch);
    }
}

/// Judges a log; one that is still read makes way.
pub fn judge(source: Source, partial: bool, dispatch: &Dispatch) {
    let tell = |dispatch: &Dispatch, action| {
        dispatch.dispatch(Action::Open(OpenAction::Log(action)));
    };
    let options = object([("partial", partial.into())]);
    let request = object([("log", source.log.clone()), ("options", options)]);
    LAST.set(Some(source.clone()));
    tell(dispatch, LogAction::Begin(source.name.clone()));
    // Whatever comes after the end is of no use.
    let over = Rc::new(Cell::new(false));
    let end = {
        let dispatch = dispatch.clone();
        move |action| {
            if !over.replace(true) {
                tell(&dispatch, action);
                // Not now: the closure that calls this is part of what ends.
                Timeout::new(0, stop).forget();
            }
        }
    };
    let failed = {
        let end = end.clone();
        move || {
            let why = "The judge of logs cannot be loaded. Is the page still online?";
            end(LogAction::Failed(why.into()));
        }
    };
    let hears = move |data: JsValue| {
        let said = |name| Some(get(&data, name)).filter(|value| !value.is_undefined());
        if let Some(why) = text(&data, "error") {
            let why = format!("{} cannot be read as a log: {why}.", source.name);
            end(LogAction::Failed(why));
        } else if let Some(progress) = said("progress") {
            let lines = number(&progress, "lines").unwrap_or_default();
            if let Some(shown) = find::<Element>(".notice .lines") {
                shown.set_text_content(Some(&format!("{} lines", lines as u64)));
            }
        } else if let Some(answer) = said("answer") {
            let judged = judged(source.name.clone(), &answer, partial);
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

/// What the worker has answered.
fn judged(name: Rc<str>, answer: &JsValue, is_partial: bool) -> Judged {
    let said = |name| text(answer, name).unwrap_or_default();
    let line = number(answer, "line");
    let harm = get(answer, "harm");
    let worst = text(&harm, "link").and_then(|link| Run::from_link(&link).ok());
    let scenario = text(answer, "scenario");
    Judged {
        name,
        verdict: said("verdict"),
        place: line.map(|line| format!("{} {line}", said("unit"))),
        says: said("says"),
        rule: text(answer, "rule"),
        mutation: text(answer, "mutation").and_then(|name| Mutation::named(&name)),
        harm: number(&harm, "steps").zip(worst.map(|run| Scenario::clone(run.scenario()).into())),
        left_out: number(answer, "leftOut").unwrap_or_default(),
        unseen: js_sys::Array::from(&get(answer, "unseen"))
            .iter()
            .filter_map(|it| it.as_string())
            .collect(),
        disagreement: text(answer, "disagreement")
            .filter(|found| !said("says").starts_with(found.as_str())),
        is_partial,
        scenario: scenario
            .and_then(|text| Scenario::parse(&text).ok())
            .map(Rc::new),
    }
}
