//! Replays in the simulator a violation that a random test or the exhaustive search has found in a user's program. The
//! replay confirms the violation, and supplies a description of each step.

mod script;

use std::collections::BTreeSet;
use std::rc::Rc;

use paxos_sim::base::ProcessId;
use paxos_sim::simulation::Fact;
use serde::Serialize;
use serde_json::{Value, json};

use crate::error::ProgramError;
use crate::file::{ProgramFile, write};
use crate::playback::Playback;
use crate::program::Program;
use crate::property::Property;
use crate::protocol::{Cause, Step};
use crate::words::list;
pub use script::{Act, Move, Route};

/// The maximum number of steps shown from the failing retries that follow a violation of `progress`.
const MAX_RETRY_STEPS: usize = 20;

/// A run that violates a property according to a search, and has not been replayed yet.
pub struct Schedule {
    pub property: Property,
    pub seed: u64,
    pub moves: Vec<Move>,
    /// How many of the moves lead to the violation. In a violation of progress, the remaining moves are the retries
    /// that fail.
    pub length: usize,
    /// A description of what goes wrong, if the run alone does not show it.
    pub cause: Option<String>,
}

/// A confirmed violation.
#[derive(Clone)]
pub struct Counterexample {
    pub property: Property,
    pub trace: Vec<TraceStep>,
    pub retries: Vec<TraceStep>,
    pub cause: String,
    pub advice: Vec<String>,
    /// The run as a scenario file.
    pub scenario: String,
}

/// One step of a counterexample.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct TraceStep {
    action: &'static str,
    process: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    from: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    handler: Option<String>,
    /// The handler's line in the source. A crash has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub line: Option<u32>,
    /// Whether the delivered message has arrived before.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    duplicate: bool,
    /// A sentence that describes the step.
    pub says: String,
    /// The step's `console.log` output.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub logs: Vec<String>,
}

impl Schedule {
    /// Replays the schedule, and returns its counterexample, or `None` if the violation does not occur.
    pub fn replay(
        &self,
        file: &ProgramFile,
        program: &Rc<Program>,
    ) -> Result<Option<Counterexample>, ProgramError> {
        let property = self.property.name();
        // Write the run as a scenario file that uses manual delivery (`hand`), and run that file in the simulator.
        let mut fields = vec![
            ("id", json!(format!("violates-{property}"))),
            ("title", json!(format!("A run that violates {property}"))),
            ("network", json!({"hand": true})),
            ("expect", json!({"violation": property})),
            ("script", Value::Array(script::script(program, &self.moves))),
        ];
        fields.extend((self.seed != 0).then(|| ("seed", json!(self.seed))));
        let scenario = write(&program.processes, &file.source, &fields);
        let saved = ProgramFile::read(&file.name, scenario.clone(), None).map_err(|why| {
            let cause = format!(
                "{property} is violated, but the simulator cannot replay the counterexample: {why}"
            );
            ProgramError::new(&file.name, None, cause)
        })?;
        let mut playback = Playback::new(saved, program.clone(), u64::MAX)?;
        let mut violations = playback.finish()?.violations.into_iter();
        let Some(violation) = violations.find(|it| it.invariant == self.property) else {
            return Ok(None);
        };
        // A step is repeated if its value or command was proposed before, or if the preceding event delivered a
        // duplicate.
        let (mut is_duplicate, mut commands) = (false, BTreeSet::new());
        let mut steps = playback
            .run
            .events()
            .iter()
            .filter_map(|event| match &event.fact {
                Fact::Step { process, step } => {
                    let is_repeated = match step.cause {
                        Cause::Proposal(command, _) => !commands.insert(command),
                        _ => std::mem::take(&mut is_duplicate),
                    };
                    Some(trace_step(program, *process, step, is_repeated))
                }
                Fact::Delivered(envelope) => {
                    is_duplicate = envelope.copy;
                    None
                }
                _ => None,
            });
        // Disagreement after `learn(slot, value)` suggests that the user meant to write a replicated log.
        let uses_learn_as_log =
            self.property == Property::Agreement && playback.run.cluster().observer().learns_pairs;
        let advice = "`learn` ignores its second argument: for the slots of a log, write `commit(slot, value)`";
        Ok(Some(Counterexample {
            property: self.property,
            trace: steps.by_ref().take(self.length).collect(),
            retries: steps.take(MAX_RETRY_STEPS).collect(),
            cause: self.cause.clone().unwrap_or(violation.text),
            advice: Vec::from_iter(uses_learn_as_log.then(|| advice.into())),
            scenario,
        }))
    }
}

/// Describes the faults that precede the failing retries of a progress violation.
pub fn describe_stall(program: &Program, down: &[ProcessId]) -> String {
    let names = list(&Vec::from_iter(down.iter().map(|id| program.name(*id))));
    let crashes = match down.len() {
        0 => String::new(),
        1 => format!(", and {names} crashes and stays down"),
        _ => format!(", and {names} crash and stay down"),
    };
    format!("Next, any messages in flight are lost{crashes}.")
}

/// Describes a step. `is_repeated` says that its message is a duplicate, or its command a retry.
fn trace_step(program: &Program, process: ProcessId, step: &Step, is_repeated: bool) -> TraceStep {
    let (action, from, does) = match step.cause {
        Cause::Delivery(from, _) => {
            let (from, again) = (
                program.name(from),
                if is_repeated { " (a duplicate)" } else { "" },
            );
            (
                "Deliver",
                Some(from.to_owned()),
                format!("{} from {from}{again}", step.action(program)),
            )
        }
        Cause::Restart => ("Crash", None, "crashes and restarts".into()),
        Cause::Timer => ("Timer", None, step.action(program)),
        _ if program.traits.takes_requests => {
            let again = if is_repeated { " (a retry)" } else { "" };
            ("Request", None, step.action(program) + again)
        }
        _ => ("Propose", None, step.action(program)),
    };
    let broadcasts = step.messages.chunk_by(|(_, one), (_, other)| one == other);
    let sends = broadcasts.map(|same| {
        let recipients = Vec::from_iter(same.iter().map(|(to, _)| program.name(*to)));
        // If the line that sends is above the handler, it is in a function that the handler has called, so name that
        // line.
        let is_elsewhere =
            |line: &u32| step.handler.as_ref().is_some_and(|(_, start)| line < start);
        let line = same[0]
            .1
            .line
            .filter(is_elsewhere)
            .map(|line| format!(" (line {line})"));
        format!(
            "sends {} to {}{}",
            same[0].1.label(120),
            list(&recipients),
            line.unwrap_or_default()
        )
    });
    let effects = Vec::from_iter(step.effects().into_iter().chain(sends)).join("; ");
    let (handler, line) = step.handler.clone().unzip();
    TraceStep {
        action,
        process: program.name(process).into(),
        from,
        handler,
        line,
        duplicate: is_repeated && action == "Deliver",
        says: format!(
            "{} {does}{}{effects}",
            program.name(process),
            if effects.is_empty() { "" } else { ": " }
        ),
        logs: step.outcome.logs.clone(),
    }
}
