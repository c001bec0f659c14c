//! Turns a program or its scenario file into a document of the editor.

use paxos_scenario::scenario::{When, sniff};
use paxos_sim::base::ProcessId;
use paxos_sim::simulation::{Event, Fact, Link, LossReason};
use serde_json::{Value, json};

use super::schedule::{ACTIONS, selector};
use crate::engine::Engine;
use crate::error::ProgramError;
use crate::file::{ProgramFile, VALUES};
use crate::playback::Playback;
use crate::program::Program;
use crate::protocol::{Cause, Programmed};

/// An action and its time in the file.
type Timed = (u64, Value);

/// Reads a file. A scenario with a timed network is played, and its events become the schedule.
///
/// # Errors
/// If the file is invalid or its run is too long. An error in the code is left for the editor to show.
pub fn import(name: &str, text: &str, engine: Box<dyn Engine>) -> Result<Value, ProgramError> {
    if let Some(why) = sniff::why_not_editable(name, text) {
        return Err(ProgramError::new(name, None, why));
    }
    let file = ProgramFile::parse(name, text)?;
    let scenario = &file.scenario;
    if scenario.setup.processes.iter().any(|it| it.roles.client) {
        return Err(ProgramError::new(
            name,
            None,
            "the editor's stage has no clients. Use `paxos run`",
        ));
    }
    let too_long = || {
        let why = format!("the run exceeds the editor's limit of {ACTIONS} steps. Use `paxos run`");
        ProgramError::new(name, None, why)
    };
    let mut warning = None;
    let mut actions = if !file.has_scenario {
        vec![(
            1,
            json!({"do": "propose", "process": "P", "value": VALUES[0]}),
        )]
    } else if scenario.setup.network.hand {
        written(&file)
    } else {
        let load = |program| Playback::new(file.clone(), program, 20 * ACTIONS as u64);
        match file.load(engine).and_then(load) {
            Ok(playback) => played(playback).ok_or_else(too_long)?,
            Err(why) => {
                warning = Some(format!(
                    "the stage has the file's actions without its delays and losses, because its run cannot start: {}",
                    why.cause
                ));
                written(&file)
            }
        }
    };
    if actions.len() > ACTIONS {
        return Err(too_long());
    }
    let mut notes = vec![Vec::new(); actions.len() + 1];
    for note in &scenario.notes {
        if let When::At(at) = note.when {
            let step = actions.partition_point(|(time, _)| *time <= at.0);
            notes[step].extend(
                [&*note.title, &note.text]
                    .into_iter()
                    .filter(|it| !it.is_empty()),
            );
        }
    }
    for ((_, action), texts) in actions.iter_mut().zip(&notes[1..]) {
        if !texts.is_empty() {
            action["note"] = texts.join(" ").into();
        }
    }
    let processes = scenario.setup.processes.iter();
    let processes =
        processes.map(|it| json!({"id": &*it.name, "roles": Vec::from_iter(it.roles.names())}));
    Ok(json!({
        "title": scenario.title,
        "source": file.source,
        "warning": warning,
        "run": {
            "processes": Vec::from_iter(processes),
            "script": Vec::from_iter(actions.into_iter().map(|(_, action)| action)),
            "opening": notes[0].join(" "),
            "seed": scenario.setup.seed,
            "violates": file.expect.violation,
        },
    }))
}

/// The entries of the file, in the order of their times.
fn written(file: &ProgramFile) -> Vec<Timed> {
    let root: Value =
        serde_json::from_str(file.text.trim_start_matches('\u{feff}')).unwrap_or_default();
    let entries = ["script", "asked"]
        .into_iter()
        .filter_map(|list| root[list].as_array());
    let mut actions = Vec::from_iter(entries.flatten().filter_map(|entry| {
        let mut fields = entry.as_object()?.clone();
        fields.remove("after");
        Some((fields.remove("at")?.as_f64()? as u64, fields.into()))
    }));
    actions.sort_by_key(|(at, _)| *at);
    actions
}

/// The actions of a timed run, or nothing if it has too many events. If a handler breaks the contract, they end with
/// its call, so that the editor shows the error.
fn played(mut playback: Playback) -> Option<Vec<Timed>> {
    if playback.finish().is_ok_and(|it| it.limit.is_some()) {
        return None;
    }
    let program = &playback.program;
    let timed = |Event { at, fact }: &Event<Programmed>| Some((at.0, action(program, fact)?));
    Some(playback.run.events().iter().filter_map(timed).collect())
}

/// The action that makes an event happen in manual delivery.
fn action(program: &Program, fact: &Fact<Programmed>) -> Option<Value> {
    let on = |name, envelope| json!({"do": name, "message": selector(program, envelope)});
    let to = |name, id: &ProcessId| json!({"do": name, "process": program.name(*id)});
    let between = |name, link: &Link| json!({"do": name, "from": program.name(link.from), "to": program.name(link.to), "oneWay": link.one_way});
    Some(match fact {
        Fact::Step { process, step } => match &step.cause {
            Cause::Timer => to("timeout", process),
            Cause::Proposal(_, value) => {
                json!({"do": "propose", "process": program.name(*process), "value": &**value})
            }
            _ => return None,
        },
        Fact::Delivered(envelope) => on("deliver", envelope),
        Fact::Lost { envelope, why } => match why {
            LossReason::CutWhenSent => return None,
            LossReason::ReceiverDown | LossReason::CutOnTheWay => on("deliver", envelope),
            LossReason::Chance | LossReason::ByHand => on("drop", envelope),
        },
        Fact::Duplicated { envelope, of, .. } => match on("duplicate", envelope) {
            action if action["message"]["id"].is_null() => action,
            _ => json!({"do": "duplicate", "message": {"id": of.0}}),
        },
        Fact::Crashed { process, .. } => to("crash", process),
        Fact::Restarted { process, .. } => to("restart", process),
        Fact::Cut { link } => between("cut", link),
        Fact::Healed { link: Some(link) } => between("heal", link),
        Fact::Healed { link: None } => json!({"do": "heal"}),
        Fact::Partitioned { groups } => {
            let names =
                |group: &Vec<ProcessId>| Vec::from_iter(group.iter().map(|id| program.name(*id)));
            json!({"do": "partition", "groups": Vec::from_iter(groups.iter().map(names))})
        }
        _ => return None,
    })
}
