//! Plays a schedule with a program, and keeps the cluster after each step.

use std::rc::Rc;

use paxos_sim::base::shorten;
use paxos_sim::simulation::{Cluster, Fact};
use serde_json::{Value, json};

use super::cards::{card, rows};
use super::disagreement::{mark_choices, origins};
use super::narration::{Narrated, Narrator};
use super::schedule::{ACTIONS, command, selector};
use super::stage::{Geometry, draw};
use crate::engine::Engine;
use crate::error::ProgramError;
use crate::file::{ProgramFile, VALUES};
use crate::program::Program;
use crate::protocol::{Programmed, start_cluster};

/// The most deliveries that follow a schedule, and the most messages in flight.
const DELIVERIES: usize = 200;
const IN_FLIGHT: usize = 200;

/// A program in a cluster, and its latest run.
pub struct Sandbox {
    file: ProgramFile,
    program: Rc<Program>,
    /// The end of a run without faults, which shows what variables each role uses.
    sample: Cluster<Programmed>,
    /// The cluster at the start and after each step.
    frames: Vec<Cluster<Programmed>>,
}

/// Why a run ends before its last message has arrived.
enum Interruption {
    Error(ProgramError),
    Limit(String),
}

impl Sandbox {
    /// Loads a program for the processes of a scenario.
    ///
    /// # Errors
    /// If the scenario is invalid, or the program cannot be loaded.
    pub fn open(scenario: &str, engine: Box<dyn Engine>) -> Result<Self, ProgramError> {
        let mut file = ProgramFile::parse("program", scenario)?;
        file.scenario.setup.network.hand = true;
        let program = file.load(engine)?;
        let start = start_cluster(&program, &file.scenario.setup)?;
        let proposer = program.ids().find(|id| program.roles(*id).proposer);
        let value = if program.traits.takes_requests {
            "set x 1"
        } else {
            VALUES[0]
        };
        let proposal = proposer
            .map(|id| json!({"do": "propose", "process": program.name(id), "value": value}));
        let mut sandbox = Self {
            file,
            program,
            sample: start.clone(),
            frames: vec![start],
        };
        let (first, interruption) = sandbox.follow(proposal.as_slice());
        // A second attempt reaches the code that handles earlier votes.
        if interruption.is_none() {
            sandbox.follow(&Vec::from_iter(
                first.into_iter().map(|step| step.action).chain(proposal),
            ));
        }
        sandbox.sample = sandbox.end().clone();
        Ok(sandbox)
    }

    /// Plays a schedule from the start, and describes the run.
    pub fn play(&mut self, schedule: &[Value]) -> Value {
        let (mut steps, interruption) = self.follow(schedule);
        let disagrees = self.end().observer().second.is_some();
        if disagrees {
            mark_choices(&self.program, &self.frames, &mut steps);
        }
        let (error, limit) = match interruption {
            Some(Interruption::Error(it)) => {
                (Some(json!({"message": it.cause, "line": it.line})), None)
            }
            Some(Interruption::Limit(why)) => (None, Some(why)),
            None => (None, None),
        };
        let (program, end) = (&self.program, self.end());
        let monitor = end.observer();
        json!({
            "steps": steps,
            "takesRequests": program.traits.takes_requests,
            "cards": Vec::from_iter(program.ids().map(|id| card(&self.frames[0], id))),
            "rows": Vec::from_iter(program.ids().map(|id| rows(program, [&self.sample, end], id))),
            "violations": Vec::from_iter(monitor.violations.iter().map(|it| it.property)),
            "learned": monitor.first.as_ref().map(|(_, it)| shorten(&it.text, 60)),
            "uninformed": Vec::from_iter(program.ids()
                .filter(|id| program.roles(*id).learner && !monitor.learned.contains_key(id))
                .map(|id| program.name(id))),
            "origins": if disagrees { origins(program, &steps) } else { Vec::new() },
            "error": error,
            "limit": limit,
        })
    }

    /// Draws the links and the messages after a step, around cards with this geometry.
    ///
    /// # Errors
    /// If the run has no such step, or the geometry does not have a card for each process.
    pub fn scene(&self, step: usize, geometry: &str) -> Result<Value, ProgramError> {
        let geometry = serde_json::from_str::<Geometry>(geometry).ok();
        let geometry = geometry.filter(|it| it.cards.len() == self.program.processes.len());
        let found = self.frames.get(step).zip(geometry);
        let (cluster, geometry) =
            found.ok_or_else(|| ProgramError::new("", None, "there is no such scene"))?;
        Ok(draw(
            &self.program,
            &self.file.scenario.setup,
            cluster,
            &geometry,
        ))
    }

    fn end(&self) -> &Cluster<Programmed> {
        &self.frames[self.frames.len() - 1]
    }

    fn follow(&mut self, schedule: &[Value]) -> (Vec<Narrated>, Option<Interruption>) {
        self.frames.truncate(1);
        let (scenario, program) = (&self.file.scenario, &*self.program);
        let mut narrator = Narrator::new(program, &scenario.setup);
        let (mut cluster, mut steps) = (self.frames[0].clone(), Vec::<Narrated>::new());
        let interruption = loop {
            let has_just_failed = steps.last().is_some_and(|it| it.violation.is_some());
            let oldest = cluster
                .under_way()
                .min_by_key(|it| it.id)
                .filter(|_| !has_just_failed);
            let delivery =
                oldest.map(|it| json!({"do": "deliver", "message": selector(program, it)}));
            let Some(action) = schedule.get(steps.len()).cloned().or(delivery) else {
                break None;
            };
            if cluster.count_under_way() > IN_FLIGHT {
                break Some(Interruption::Limit(format!(
                    "more than {IN_FLIGHT} messages are in flight"
                )));
            }
            if steps.len() >= ACTIONS.min(schedule.len() + DELIVERIES) {
                let why = format!("messages are still being sent after {} steps", steps.len());
                break Some(Interruption::Limit(why));
            }
            let (known, mut events) = (cluster.observer().violations.len(), Vec::new());
            let mut step = match command(scenario, program, &cluster, &action) {
                Ok(command) => {
                    cluster.apply(command, &mut events);
                    narrator.tell(&events, &cluster)
                }
                Err(why) => narrator.skip(&why),
            };
            let violations = cluster.observer().violations[known..].iter();
            step.violated = violations.clone().map(|it| it.property).collect();
            step.violation = violations
                .map(|it| it.text.clone())
                .reduce(|one, other| format!("{one} {other}"));
            step.action = action;
            steps.push(step);
            self.frames.push(cluster.clone());
            let error = events.iter().find_map(|event| match &event.fact {
                Fact::Step { step, .. } => step.error.clone(),
                _ => None,
            });
            if error.is_some() {
                break error.map(Interruption::Error);
            }
        };
        (steps, interruption)
    }
}
