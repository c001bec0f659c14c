//! Runs a program's scenario in the simulator, and judges it by its expectations.

use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

use paxos_scenario::history::Run;
use paxos_scenario::record::{event_name, loss_name};
use paxos_sim::base::{ProcessId, shorten};
use paxos_sim::simulation::{Cluster, Envelope, Event, Fact, LossReason, Names};
use serde::Serialize;

use crate::error::ProgramError;
use crate::file::ProgramFile;
use crate::harness::{Learned, Program};
use crate::property::Property;
use crate::protocol::{Cause, Message, Programmed};

/// An event. Fields that do not apply are left out of its JSON.
#[derive(Clone, Debug, Default, Serialize)]
#[non_exhaustive]
pub struct Record {
    /// Virtual time in milliseconds, or the number of the action in manual delivery.
    pub at: u64,
    /// The kind of event.
    pub event: &'static str,
    /// The event as a sentence.
    pub text: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    process: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    message: Option<Flight>,
    #[serde(skip_serializing_if = "Option::is_none")]
    why: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    handler: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    line: Option<u32>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    changes: BTreeMap<String, String>,
    /// The value that a handler has learned.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub learned: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    invariant: Option<Property>,
}

#[derive(Clone, Debug, Serialize)]
struct Flight {
    id: u64,
    kind: String,
    from: String,
    to: String,
    nth: u32,
    args: String,
    line: Option<u32>,
}

/// A violated property.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Violated {
    /// The property.
    pub invariant: Property,
    /// When it was first violated.
    pub at: u64,
    /// What happened.
    pub text: String,
    /// The line that threw or asserted.
    pub line: Option<u32>,
}

/// What a learner has learned.
#[derive(Clone, Debug, Serialize)]
struct Knowledge {
    process: String,
    value: Option<String>,
}

/// How a run ended.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Summary {
    event: &'static str,
    scenario: String,
    seed: u64,
    at: u64,
    events: u64,
    /// The first value that any process has learned.
    pub chosen: Option<String>,
    learned: Vec<Knowledge>,
    /// The violated properties, in order.
    pub violations: Vec<Violated>,
    /// When more would have happened.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next: Option<u64>,
    /// The limit that came before the end.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<String>,
    /// The commands whose message was never sent.
    pub never_sent: Vec<String>,
    /// The expectations that the run has failed.
    pub missed: Vec<String>,
    /// Whether the run has ended and met every expectation.
    pub met: bool,
}

/// A run of a program.
pub struct Playback {
    pub(crate) file: ProgramFile,
    pub(crate) run: Run<Programmed>,
    pub(crate) program: Rc<Program>,
    max_events: u64,
    violations: Vec<Violated>,
    has_started: bool,
    has_ended: bool,
}

impl Playback {
    /// The most events of a run, unless the caller sets another limit.
    pub const EVENTS: u64 = 100_000;

    /// A run at time 0 of a program that [`ProgramFile::load`] has loaded.
    ///
    /// # Errors
    /// If the script names a message that the program does not have.
    pub fn new(
        file: ProgramFile,
        program: Rc<Program>,
        max_events: u64,
    ) -> Result<Self, ProgramError> {
        let scenario = file.resolved(&program)?;
        let cluster = Cluster::with_config(&scenario.setup, |_| program.clone());
        let cluster = cluster.map_err(|why| ProgramError::new(&file.name, None, why))?;
        Ok(Self {
            file,
            run: Run::with_cluster(Arc::new(scenario), cluster),
            program,
            max_events,
            violations: Vec::new(),
            has_started: false,
            has_ended: false,
        })
    }

    /// Runs the next step and returns its events, or nothing once the run has ended or reached its limit.
    ///
    /// # Errors
    /// If a handler exceeds a budget or breaks the contract.
    pub fn step(&mut self) -> Result<Option<Vec<Record>>, ProgramError> {
        let mut records = Vec::new();
        if !std::mem::replace(&mut self.has_started, true) {
            for (id, start) in self.program.ids().zip(&self.program.starts) {
                records.extend(self.logs(id, &start.logs));
            }
            return Ok(Some(records));
        }
        if self.has_ended || self.limit().is_some() {
            return Ok(None);
        }
        if self.is_due() {
            self.run.step();
            for event in self.run.events().iter().skip(self.run.last_step()) {
                self.record(event, &mut records)?;
            }
        } else {
            self.has_ended = true;
        }
        let at = self.run.cluster().now().0;
        let safety = self.run.cluster().observer().violations.iter();
        let safety = safety.map(|it| (it.property, it.text.clone(), it.line));
        let liveness = self.has_ended.then(|| self.liveness_violation()).flatten();
        let liveness = liveness.map(|(property, text)| (property, text, None));
        for (invariant, text, line) in
            Vec::from_iter(safety.skip(self.violations.len()).chain(liveness))
        {
            records.push(Record {
                at,
                event: "violated",
                text: format!("Violated: {}. {text}", invariant.name()),
                line,
                invariant: Some(invariant),
                ..Record::default()
            });
            self.violations.push(Violated {
                invariant,
                at,
                text,
                line,
            });
        }
        Ok(Some(records))
    }

    /// Runs to the end or to the limit.
    ///
    /// # Errors
    /// As [`Playback::step`].
    pub fn finish(&mut self) -> Result<Summary, ProgramError> {
        while self.step()?.is_some() {}
        Ok(self.summary())
    }

    fn is_due(&self) -> bool {
        self.run
            .next_due()
            .is_some_and(|due| due <= self.run.scenario().until)
    }

    fn limit(&self) -> Option<String> {
        let (cluster, limit) = (self.run.cluster(), self.max_events);
        let (at, events) = (cluster.moment(cluster.now()), cluster.recorded());
        (events >= limit && self.is_due())
            .then(|| format!("at {at} the run has {events} events; the limit is {limit}"))
    }

    pub(crate) fn names(&self) -> Names<'_, Programmed> {
        Names::of_protocol(&self.run.scenario().setup, self.run.cluster())
    }

    fn logs(&self, process: ProcessId, lines: &[String]) -> Vec<Record> {
        let name = self.program.name(process);
        let record = |line: &String| Record {
            at: self.run.cluster().now().0,
            event: "logged",
            text: format!("{name} logs: {}", shorten(line, 1_000)),
            process: Some(name.into()),
            ..Record::default()
        };
        lines.iter().map(record).collect()
    }

    fn flight(&self, envelope: &Envelope<Message>) -> Flight {
        Flight {
            id: envelope.id.0,
            kind: envelope.message.name.to_string(),
            from: self.program.name(envelope.from).into(),
            to: self.program.name(envelope.to).into(),
            nth: envelope.nth,
            args: envelope.message.args.to_string(),
            line: envelope.message.line,
        }
    }

    fn record(
        &self,
        Event { at, fact }: &Event<Programmed>,
        records: &mut Vec<Record>,
    ) -> Result<(), ProgramError> {
        let mut record = Record {
            at: at.0,
            event: event_name(fact),
            text: self.names().fact(fact).to_string(),
            process: fact.actor().map(|id| self.program.name(id).into()),
            ..Record::default()
        };
        let mut logs = Vec::new();
        match fact {
            // The monitor's own sentence follows the step.
            Fact::Violated { .. } => return Ok(()),
            Fact::Step { process, step } => {
                step.error.clone().map_or(Ok(()), Err)?;
                (record.handler, record.line) = step.handler.clone().unzip();
                record.changes = step.changes.iter().cloned().collect();
                record.learned = step.outcome.learns.last().map(Learned::value);
                logs = self.logs(*process, &step.outcome.logs);
            }
            Fact::Lost { envelope, why } => {
                (record.message, record.why) = (Some(self.flight(envelope)), Some(loss_name(*why)));
            }
            Fact::Sent(envelope)
            | Fact::Delivered(envelope)
            | Fact::Duplicated { envelope, .. }
            | Fact::Held { envelope }
            | Fact::Released { envelope }
            | Fact::Delayed { envelope, .. } => record.message = Some(self.flight(envelope)),
            _ => {}
        }
        records.push(record);
        records.append(&mut logs);
        Ok(())
    }

    /// The liveness property that a finished run violates. One run cannot prove that progress is impossible, so that is
    /// judged only if the scenario expects it.
    fn liveness_violation(&self) -> Option<(Property, String)> {
        let (cluster, program) = (self.run.cluster(), &self.program);
        let monitor = cluster.observer();
        if cluster.count_under_way() > 0 || !monitor.violations.is_empty() {
            return None;
        }
        // The proposals since the last fault.
        let (mut proposers, mut has_faults) = (Vec::new(), false);
        for event in self.run.events().iter() {
            match &event.fact {
                Fact::Step { process, step } if matches!(step.cause, Cause::Proposal(_)) => {
                    proposers.push(*process)
                }
                Fact::Lost {
                    why: LossReason::ReceiverDown,
                    ..
                } => {}
                Fact::Lost { .. } | Fact::Duplicated { .. } | Fact::Crashed { .. } => {
                    (proposers, has_faults) = (Vec::new(), true)
                }
                _ => {}
            }
        }
        let last = *proposers.last()?;
        let retries = proposers.iter().rev().take_while(|it| **it == last).count();
        let acceptors = || {
            cluster
                .processes()
                .filter(|(id, _)| program.roles(*id).acceptor)
        };
        let has_majority = 2 * acceptors().filter(|(_, it)| it.up).count() > acceptors().count();
        if self.file.expect.violation == Some(Property::Progress) {
            let text = format!(
                "{} has tried {retries} times alone, and no value is learned.",
                program.name(last)
            );
            return (retries > 1 && has_majority && monitor.first.is_none())
                .then_some((Property::Progress, text));
        }
        let mut learners = program.ids().filter(|id| program.roles(*id).learner);
        let who = match learners.find(|id| !monitor.learned.contains_key(id)) {
            Some(id) => format!("{} has not", program.name(id)),
            None => monitor.first.is_none().then(|| "no process has".into())?,
        };
        let text = format!("Every message has arrived, and {who} learned a value.");
        (!has_faults && proposers.len() == 1).then_some((Property::Termination, text))
    }

    /// How the run has ended.
    pub fn summary(&self) -> Summary {
        let (cluster, scenario, expect) =
            (self.run.cluster(), self.run.scenario(), &self.file.expect);
        let monitor = cluster.observer();
        let chosen = monitor.first.as_ref().map(|(_, it)| it.value());
        let learners = cluster
            .processes()
            .filter(|(id, it)| it.up && cluster.roles(*id).learner);
        let learned = Vec::from_iter(learners.map(|(id, _)| Knowledge {
            process: self.program.name(id).into(),
            value: monitor.learned.get(&id).map(Learned::value),
        }));
        let shown = |value: &Option<String>| {
            value
                .as_ref()
                .map_or("nothing".into(), |it| format!("“{}”", shorten(it, 60)))
        };
        let mut missed = Vec::new();
        if let Some(wanted) = expect.chosen.as_ref().filter(|it| **it != chosen) {
            missed.push(format!(
                "expected {} to be chosen, but {} is",
                shown(wanted),
                shown(&chosen)
            ));
        }
        for (wanted, it) in expect
            .learned
            .iter()
            .cycle()
            .zip(&learned)
            .filter(|(wanted, it)| **wanted != it.value)
        {
            missed.push(format!(
                "expected {} to learn {}, but it learned {}",
                it.process,
                shown(wanted),
                shown(&it.value)
            ));
        }
        let violated = Vec::from_iter(self.violations.iter().map(|it| it.invariant));
        match (expect.violation, violated.first()) {
            (Some(wanted), _) if !violated.contains(&wanted) => missed.push(format!(
                "expected a violation of {}, but there was none",
                wanted.name()
            )),
            (None, Some(first)) => missed.push(format!(
                "expected no violation, but {} is violated",
                first.name()
            )),
            _ => {}
        }
        let (names, limit) = (self.names(), self.limit());
        Summary {
            event: "end",
            scenario: scenario.id.clone(),
            seed: scenario.setup.seed,
            at: cluster.now().0,
            events: cluster.recorded(),
            chosen,
            learned,
            violations: self.violations.clone(),
            next: cluster.next_due().map(|due| due.0),
            never_sent: cluster
                .waiting()
                .into_iter()
                .map(|it| names.command(it).to_string())
                .collect(),
            met: missed.is_empty() && limit.is_none(),
            limit,
            missed,
        }
    }
}
