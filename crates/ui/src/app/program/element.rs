//! The embed element's API for users' JavaScript programs: the events and state that the host page receives, and the
//! actions for its commands. Time is counted in steps.
//!
//! The *element* (`www/embed.js`) is the custom element with which another site, the *host page*, embeds the
//! playground.

use std::cell::Cell;

use js_sys::{Array, JSON};
use paxos_program::Property;
use paxos_program::playground::{self, Cause};
use serde_json::{Map, Value, json};
use wasm_bindgen::JsValue;

use super::storage;
use crate::app::embed::element_event;
use crate::app::state::program::{CodeAction, Document};
use crate::app::state::{Action, ClusterAction, Page, TimeAction};
use crate::base::shorten;
use crate::history::{Run, RunId};
use crate::simulation::{Fact, Names, refusal};

fn to_js(value: &Value) -> JsValue {
    JSON::parse(&value.to_string()).unwrap_or_default()
}

/// Returns the element's `ProgramState`. `resumes` says that playback starts as soon as the embed is visible.
pub fn current_state(page: &Page, resumes: bool) -> JsValue {
    let (session, editor) = (page.session.borrow(), &page.editor);
    let run = session.run();
    let processes = run.cluster().processes().map(|(id, it)| {
        let variables = Map::from_iter(it.node.variables.iter().map(|it| (it.name.clone(), json!(it.text))));
        json!({"name": &*run.scenario().setup.spec(id).name, "up": it.up, "learned": it.node.learned, "variables": variables})
    });
    to_js(&json!({
        "now": run.cursor().steps,
        "playing": page.time.mode.is_playing() || resumes,
        "over": page.is_at_rest(),
        "scenario": {"id": editor.origin.id, "title": editor.origin.title},
        "source": &*editor.document.source,
        "processes": Vec::from_iter(processes),
    }))
}

/// Appends to `into` the events that the element fires for the run's events, starting at index `from`. Each is named
/// after the matching command of a scenario's script, such as `deliver` or `crash`.
pub fn report_events(run: &Run, from: usize, into: &Array) {
    thread_local! {
            /// The violations at the time of the last report, with the run that has them.
    static REPORTED: Cell<Vec<(RunId, Property, String)>> = const { Cell::new(Vec::new()) };
    }
    let (setup, cluster, events) = (&run.scenario().setup, run.cluster(), run.events());
    let names = Names::new(setup, cluster);
    let report = |name: &str, detail: Value| into.push(&element_event(name, to_js(&detail)));
    for event in events.range(from..events.len()).iter() {
        let (name, process, learned) = match &event.fact {
            Fact::Step { process, step, .. } => {
                let name = match step.cause {
                    Cause::Proposal(..) | Cause::Client(..) => "propose",
                    Cause::Delivery(..) => "deliver",
                    Cause::Timer => "timeout",
                    Cause::Restart => "restart",
                };
                (name, Some(*process), step.outcome.learns.last())
            }
            Fact::Crashed { process, .. } => ("crash", Some(*process), None),
            Fact::Lost { .. } => ("drop", None, None),
            Fact::Duplicated { .. } => ("duplicate", None, None),
            Fact::Cut { .. } => ("cut", None, None),
            Fact::Healed { .. } => ("heal", None, None),
            Fact::Partitioned { .. } => ("partition", None, None),
            _ => continue,
        };
        // In manual delivery, an event's time already counts the steps.
        let at = if cluster.is_in_hand() {
            event.at.0
        } else {
            run.cursor().steps
        };
        let process = process.map(|id| &*setup.spec(id).name);
        let text = format!("{}.", names.fact(&event.fact));
        let detail = json!({"at": at, "event": name, "text": text, "process": process});
        report("event", detail);
        if let Some(learned) = learned {
            let detail = json!({"at": at, "process": process, "value": learned.text});
            report("learned", detail);
        }
    }
    let violations = cluster.observer().violations.iter();
    let violations =
        Vec::from_iter(violations.map(|found| (run.id(), found.property, found.text.clone())));
    let reported = REPORTED.replace(violations.clone());
    for (_, property, text) in violations.iter().filter(|found| !reported.contains(found)) {
        let detail =
            json!({"at": run.cursor().steps, "invariant": property.name(), "meaning": text});
        report("violation", detail);
    }
}

/// Removes the indentation that a listing has inside a page's HTML.
fn dedent(text: &str) -> String {
    let is_blank = |line: &&str| line.trim().is_empty();
    let lines = text.trim_end().lines().skip_while(is_blank);
    let indent = |line: &str| line.bytes().take_while(|it| b" \t".contains(it)).count();
    let least = lines.clone().filter(|it| !is_blank(it)).map(indent).min();
    lines
        .flat_map(|it| [it.get(least.unwrap_or(0)..).unwrap_or_default(), "\n"])
        .collect()
}

/// Returns the action for the element's method `load`, which takes an example's id, code, or a scenario file.
pub fn load(page: &Page, text: &str) -> Result<Action, String> {
    let catalog = &page.editor.catalog;
    let is_in_word = |byte: u8| byte.is_ascii_alphanumeric() || b"_-".contains(&byte);
    let known = catalog.get(text);
    let document = match known.and_then(|_| storage::find(catalog, text, true)) {
        Some(document) => document,
        // A single word must have been meant as an id, not as code.
        None if text.bytes().all(is_in_word) => {
            return Err(format!("load: there is no program “{}”", shorten(text, 60)));
        }
        None => Document::of_file("Program", &dedent(text), true)?,
    };
    Ok(Action::Code(CodeAction::Open(document.into(), false)))
}

/// Returns the action for the element's method `seek`.
pub fn seek(steps: Option<f64>) -> Result<Action, String> {
    let steps = steps.ok_or("seek: the step must be a number that is not negative")?;
    Ok(Action::Code(CodeAction::Seek(steps as u64)))
}

/// Returns the action for the element's method `step` or `stepBack`.
pub fn step(page: &Page, action: TimeAction) -> Action {
    let steps = page.run().cursor().steps;
    Action::Code(CodeAction::Seek(match action {
        TimeAction::StepBack => steps.saturating_sub(1),
        _ => steps + 1,
    }))
}

/// Returns the action for the element's method `do`, which gives the cluster a command.
pub fn command(page: &Page, name: &str, fields: &str) -> Result<Action, String> {
    if !page.editor.has_run {
        return Err("do: the code has an error".into());
    }
    let run = &*page.run();
    let command = playground::command(run, name, fields).map_err(|why| format!("do: {why}"))?;
    run.cluster()
        .check(&command)
        .map_err(|why| format!("do: {}", refusal(why)))?;
    Ok(Action::Cluster(ClusterAction::DoForHost(command)))
}
