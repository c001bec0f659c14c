//! The built-in protocols' side of the embed element's API: the events and state that the host page receives, and the
//! actions for its commands.
//!
//! The *element* (`www/embed.js`) is the custom element with which another site, the *host page*, embeds the
//! playground. The *JavaScript module* is the project's library for scripts, whose JSON formats the element shares.

use std::rc::Rc;

use js_sys::Array;
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::prelude::*;

use super::sharing::parse_authored;
use crate::app::browser::dom::{get, object, set};
use crate::app::embed::element_event;
use crate::app::state::{Action, ClusterAction, OpenAction, Page, TimeAction};
use crate::history::Run;
use crate::protocol::Milestone;
use crate::record::{ProcessState, Record, Snapshot};
use crate::scenario::text::Compiled;
use crate::scenario::{Authoring, Scenario, built_in};
use crate::simulation::{Event, Fact, Millis, shorten};

/// Serializes a simulation event or a cluster state to a JavaScript value, as the JavaScript module does.
fn to_js(value: &impl Serialize) -> JsValue {
    let plain = Serializer::json_compatible();
    // A crafted share link can have a time beyond the safe integers of a JavaScript number, so fall back to `BigInt`.
    let wide = Serializer::json_compatible().serialize_large_number_types_as_bigints(true);
    let shown = value.serialize(&plain).or_else(|_| value.serialize(&wide));
    shown.expect("numbers are the only values that can be refused")
}

/// Adds fields to an object.
fn with(target: JsValue, fields: &[(&str, JsValue)]) -> JsValue {
    for (name, value) in fields {
        set(&target, name, value.clone());
    }
    target
}

fn or_null(text: Option<&str>) -> JsValue {
    text.map_or(JsValue::NULL, JsValue::from)
}

/// Appends to `into` the events that the element fires for the run's events, starting at index `from`.
pub fn report_events(run: &Run, from: usize, into: &Array) {
    for event in run.events().range(from..usize::MAX).iter() {
        report_event(run, event, into);
    }
}

/// Appends the events that the element fires for one event of the run. Each has the fields of the JavaScript module's
/// `Record`, and the deprecated field `time`. The general event, named `event`, also has the deprecated `kind`, and has
/// a `process` even where the record has none.
fn report_event(run: &Run, event: &Event, into: &Array) {
    let record = Record::of(&run.scenario().setup, run.cluster(), event);
    // Each of the element's events gets its own copy of the record.
    let new_record = || with(to_js(&record), &[("time", (event.at.0 as f64).into())]);
    let message = record.message.as_ref();
    let process = match event.fact {
        Fact::Sent(_) => message.map(|its| &its.from),
        Fact::Delivered(_) => message.map(|its| &its.to),
        _ => record.process.as_ref(),
    };
    let process = or_null(process.map(String::as_str));
    let kind = old_kind(&event.fact, record.event);
    let all = with(new_record(), &[("kind", kind.into()), ("process", process)]);
    into.push(&element_event("event", all));
    match &event.fact {
        // Do not report a later ballot that chooses the same value again.
        Fact::Chosen { vote, before, .. } if before.is_none_or(|it| it.value != vote.value) => {
            into.push(&element_event("chosen", new_record()));
        }
        Fact::Step { step, .. } if step.milestone() == Some(Milestone::Learned) => {
            into.push(&element_event("learned", new_record()));
        }
        Fact::Violated { invariant } => {
            let all = with(new_record(), &[("meaning", invariant.meaning().into())]);
            into.push(&element_event("violation", all));
        }
        _ => {}
    }
}

/// Returns the deprecated `kind` of an event. Unlike [`Record::event`], it has one name for all steps of a role, and
/// one for all changes to the network.
fn old_kind(fact: &Fact, event: &'static str) -> &'static str {
    match fact {
        Fact::Step { step, .. } => step.role(),
        Fact::Cut { .. }
        | Fact::Healed { .. }
        | Fact::Partitioned { .. }
        | Fact::AllHeld
        | Fact::AllReleased
        | Fact::NetworkChanged { .. }
        | Fact::LinkChanged { .. } => "network",
        _ => event,
    }
}

/// Returns the state that the element reports: the JavaScript module's snapshot of the cluster, plus the playback
/// state. `resumes` says that playback starts as soon as the embed is visible.
///
/// It includes the deprecated fields `learned` and `violation`, and for each process `id`, `promised`, `voted` and
/// `learned`.
pub fn current_state(page: &Page, resumes: bool) -> JsValue {
    let run = &*page.run();
    let (scenario, cluster) = (run.scenario(), run.cluster());
    let now = Millis(page.time.instant.get() as u64);
    let events = run.events();
    // The run's events are only needed to find when a value was chosen, so skip them if no value is chosen.
    let seen = cluster.chosen().map_or(0, |_| events.len());
    let state = Snapshot::at(now, scenario, cluster, events.range(0..seen).iter());
    let learned_by = |process: &ProcessState| process.learner.as_ref()?.learned.clone();
    let learned = state.processes.iter().find_map(learned_by);
    let shown = to_js(&state);
    let objects = Array::from(&get(&shown, "processes"));
    for (process, shown) in state.processes.iter().zip(objects) {
        let acceptor = process.acceptor.as_ref();
        let voted = acceptor.and_then(|its| its.vote.as_ref());
        let promised = acceptor.and_then(|its| its.promised.as_deref());
        let learned = learned_by(process);
        let deprecated = [
            ("id", (&*process.name).into()),
            ("promised", or_null(promised)),
            ("voted", or_null(voted.map(|its| &*its.value))),
            ("learned", or_null(learned.as_ref().map(|its| &*its.value))),
        ];
        with(shown, &deprecated);
    }
    let scenario_info = object([
        ("id", (&*scenario.id).into()),
        ("title", (&*scenario.title).into()),
    ]);
    let violation = state.violations.first().map(|its| its.invariant);
    let more = [
        ("playing", (page.time.mode.is_playing() || resumes).into()),
        ("over", state.next_due.is_none().into()),
        ("scenario", scenario_info),
        ("learned", or_null(learned.as_ref().map(|its| &*its.value))),
        ("violation", or_null(violation)),
    ];
    with(shown, &more)
}

/// Returns the action for the element's method `load`.
pub fn load(_: &Page, text: &str) -> Result<Action, String> {
    let (scenario, authoring) = read(text)?;
    Ok(Action::Open(OpenAction::Sent(scenario, authoring)))
}

/// Returns the action for the element's method `seek`.
pub fn seek(time: Option<f64>) -> Result<Action, String> {
    let time = time.ok_or("seek: the time must be a number of milliseconds, 0 or more.")?;
    Ok(Action::Time(TimeAction::RunTo(Millis(time as u64))))
}

/// Returns the action for the element's method `do`, which gives the cluster a command.
pub fn command(page: &Page, name: &str, fields: &str) -> Result<Action, String> {
    let command = page
        .scenario()
        .command(name, fields)
        .map_err(|why| why.to_string())?;
    Ok(Action::Cluster(ClusterAction::DoForHost(command)))
}

/// Parses a scenario from JSON, or looks up a built-in one by name.
fn read(text: &str) -> Result<(Rc<Scenario>, Box<Authoring>), String> {
    if text.trim_start().starts_with('{') {
        return parse_authored(text);
    }
    // The id of a built-in scenario is one word.
    if text.trim().contains(char::is_whitespace) {
        let compiled = Compiled::of(text);
        // These are for the author, not for the readers of the post.
        for warning in &compiled.warnings {
            web_sys::console::warn_1(&format!("paxos-playground: {warning}").into());
        }
        let scenario = compiled.checked().map_err(|error| error.to_string())?;
        return Ok((scenario.into(), Authoring::of_script(text.trim()).into()));
    }
    let found = built_in(text).map(|scenario| (scenario.into(), Box::default()));
    found.ok_or_else(|| format!("There is no scenario “{}”.", shorten(text, 40)))
}
