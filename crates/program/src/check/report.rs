//! The result of a check, with the fields of the built-in checkers' reports.

use paxos_sim::base::ProcessId;
use paxos_sim::simulation::Fact;
use serde::Serialize;

use super::machine::Halt;
use super::replay;
use super::stages::{CALLS, Check, Limit, SPARE_RETRIES, Stage, WITH_GROWTH};
use super::task::Counterexample;
use crate::error::ProgramError;
use crate::file::ProgramFile;
use crate::playback::Playback;
use crate::property::Property;
use crate::protocol::{Cause, Step};

/// The result of a check.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Report {
    /// `holds`, `violated` or `incomplete`.
    pub verdict: &'static str,
    /// The violated property, or else the one that was asked for.
    pub property: &'static str,
    /// The states of all searches.
    pub distinct: u64,
    /// Their transitions.
    pub generated: u64,
    /// The states on the longest path that the last search has taken.
    pub depth: u32,
    /// If the check is incomplete, the length up to which it has tried every run of its last search.
    pub within: Option<u32>,
    /// The states that were found and not expanded.
    pub frontier: u64,
    /// The calls that the engine has answered.
    pub calls: u64,
    /// The length of the counterexample.
    pub steps: Option<usize>,
    /// How long the check took.
    pub seconds: f64,
    /// An estimate of the most memory in use.
    pub bytes: u64,
    /// The counterexample. It is a shortest one unless there is a `limit`.
    pub trace: Vec<TraceStep>,
    /// What goes wrong at its end.
    pub cause: Option<String>,
    stuck: Option<()>,
    /// `stopped`, `max-states`, `max-memory`, `max-calls`, `growth` or `recovery`.
    pub limit: Option<&'static str>,
    /// The limit as a clause.
    #[serde(rename = "limitSays")]
    pub limit_says: Option<String>,
    symmetry: &'static str,
    /// Why a pass proves nothing, if that is so.
    pub vacuous: Option<String>,
    /// Whether that reason is a lone learner that keeps its first value.
    #[serde(rename = "needsSecondLearner")]
    needs_second_learner: bool,
    /// What to try next.
    pub advice: Vec<String>,
    /// What was checked.
    pub about: About,
    /// The counterexample as a scenario file.
    #[serde(skip)]
    pub scenario: Option<String>,
}

/// What was checked.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct About {
    protocol: &'static str,
    /// The file.
    pub program: String,
    acceptors: usize,
    proposers: usize,
    learners: usize,
    /// The proposals of the last search.
    pub proposals: u32,
    crashes: u32,
    /// The processes in words.
    pub scope: String,
    /// Each search that has passed, in words.
    pub covered: Vec<String>,
    /// What the check leaves out.
    pub says: Vec<String>,
    /// A warning that the program may rely on the order of insertion.
    pub warning: Option<String>,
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
    /// The handler's line. A crash has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub line: Option<u32>,
    /// The step as a sentence.
    pub says: String,
    /// Its output of `console.log`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub logs: Vec<String>,
}

/// Why a pass proves nothing.
#[derive(Clone, Copy, PartialEq)]
enum Vacuity {
    NeverLearns,
    /// A lone learner that keeps its first value never disagrees with itself, whatever the acceptors do.
    OneLearner,
    OneProposer,
    OneProposal,
}

impl Vacuity {
    fn clause(self) -> &'static str {
        match self {
            Self::NeverLearns => "the program never learns a value",
            Self::OneLearner => {
                "the only learner can learn either of two values first, so a second learner could disagree"
            }
            Self::OneProposer | Self::OneProposal => {
                "only one value is proposed, so nothing can disagree with it"
            }
        }
    }
}

fn count(number: usize, one: &str, several: &str) -> String {
    format!("{number} {}", if number == 1 { one } else { several })
}

/// Such as "a, b and c".
pub fn list(items: &[&str]) -> String {
    match items.split_last() {
        Some((last, [])) => (*last).into(),
        Some((last, others)) => format!("{} and {last}", others.join(", ")),
        None => String::new(),
    }
}

impl Check {
    /// The result of a check that has ended.
    ///
    /// # Errors
    /// If the counterexample cannot be replayed.
    pub fn report(&mut self, seconds: f64) -> Result<Report, ProgramError> {
        let progress = self.progress();
        let (limit, limit_says) = self.limit.map(|it| self.describe_limit(it)).unzip();
        let mut report = Report {
            verdict: if limit.is_some() {
                "incomplete"
            } else {
                "holds"
            },
            property: self.plan.property,
            distinct: progress.distinct,
            generated: progress.generated,
            depth: self.exhausted.unwrap_or(progress).depth,
            within: limit
                .filter(|_| !self.is_greedy && !self.space.is_shallow && !self.space.is_truncated)
                .map(|_| self.exhausted.unwrap_or(progress).depth.saturating_sub(2)),
            frontier: progress.frontier,
            calls: self.space.machine.calls(),
            steps: None,
            seconds,
            bytes: progress.bytes,
            trace: Vec::new(),
            cause: None,
            stuck: None,
            limit,
            limit_says,
            symmetry: "none",
            vacuous: None,
            needs_second_learner: false,
            advice: Vec::new(),
            about: self.about(),
            scenario: None,
        };
        if let Some(found) = self.found.take() {
            self.add_counterexample(&mut report, &found)?;
            self.found = Some(found);
        } else {
            let vacuity = self.vacuity().filter(|_| limit.is_none());
            report.vacuous = vacuity.map(|it| it.clause().into());
            report.needs_second_learner = vacuity == Some(Vacuity::OneLearner);
            report.advice = self.advice(vacuity);
        }
        Ok(report)
    }

    fn proposals(&self) -> u32 {
        match self.stage {
            Stage::Safety(proposals)
            | Stage::Progress(proposals)
            | Stage::FewRetries(proposals) => proposals,
            Stage::Termination => self.plan.proposals[0],
        }
    }

    fn about(&self) -> About {
        let (processes, crashes) = (&self.plan.processes, self.plan.crashes);
        let [acceptors, proposers, learners] = ["acceptor", "proposer", "learner"].map(|role| {
            processes
                .iter()
                .filter(|it| it.roles.names().any(|name| name == role))
                .count()
        });
        let bounds = |proposals: u32| {
            let crashes = if crashes == 0 {
                "no crash".into()
            } else {
                count(crashes as usize, "crash", "crashes")
            };
            format!(
                "up to {} and {crashes}",
                count(proposals as usize, "proposal", "proposals")
            )
        };
        let safety = self
            .plan
            .properties
            .iter()
            .filter(|it| !matches!(it, Property::Termination | Property::Progress));
        let safety = list(&Vec::from_iter(safety.map(|it| it.name())));
        let covered = self.passed.iter().map(|(stage, _)| match *stage {
            Stage::Safety(proposals) | Stage::FewRetries(proposals) => {
                format!("{safety}, in every schedule of {}", bounds(proposals))
            }
            Stage::Termination => "termination, in every order of one proposal's messages".into(),
            Stage::Progress(proposals) => {
                format!(
                    "progress within {} retries, after every schedule of {}",
                    proposals + SPARE_RETRIES,
                    bounds(proposals)
                )
            }
        });
        let says = [
            (crashes == 0, "Crashes were not checked (add --crashes 1)."),
            (
                !self.plan.properties.contains(&Property::Progress),
                "Progress was not checked (use --property progress).",
            ),
            (
                self.file.has_scenario,
                "The scenario's script and network were not used.",
            ),
        ];
        let roles = [
            count(acceptors, "acceptor", "acceptors"),
            count(proposers, "proposer", "proposers"),
            count(learners, "learner", "learners"),
        ];
        About {
            protocol: "program",
            program: self.file.name.clone(),
            acceptors,
            proposers,
            learners,
            proposals: self.proposals(),
            crashes,
            scope: list(&roles.each_ref().map(String::as_str)),
            covered: covered.collect(),
            warning: self.space.machine.program.order_line.map(|line| format!("Line {line} may rely on the order in a Set, Map or object, which is sorted after each step.")),
            says: says
                .into_iter()
                .filter(|(applies, _)| *applies)
                .map(|(_, text)| text.into())
                .collect(),
        }
    }

    fn describe_limit(&self, limit: Limit) -> (&'static str, String) {
        match limit {
            Limit::Stopped => ("stopped", "the check was interrupted".into()),
            Limit::States => ("max-states", "max-states was reached".into()),
            Limit::Memory => ("max-memory", "max-memory was reached".into()),
            Limit::Calls => (
                "max-calls",
                format!("the processes have too many states for {CALLS} handler calls"),
            ),
            Limit::Growth => (
                "growth",
                format!(
                    "{} grows without bound",
                    self.space.growth.as_deref().unwrap_or("the state")
                ),
            ),
            Limit::Recovery => (
                "recovery",
                "a proposer's retries in order fail, and there are too many other orders to try"
                    .into(),
            ),
        }
    }

    /// Why a pass would prove nothing, if that is so.
    fn vacuity(&self) -> Option<Vacuity> {
        let machine = &self.space.machine;
        let program = &machine.program;
        let learners = Vec::from_iter(program.ids().filter(|id| program.roles(*id).learner));
        if self.never_learns {
            Some(Vacuity::NeverLearns)
        } else if self.plan.properties.contains(&Property::Agreement)
            && matches!(learners[..], [only] if self.torn >> only.0 & 1 == 1)
        {
            Some(Vacuity::OneLearner)
        } else if self.plan.property != Property::Agreement.name() {
            None
        } else if machine.proposers.len() == 1 {
            Some(Vacuity::OneProposer)
        } else {
            (self.proposals() == 1).then_some(Vacuity::OneProposal)
        }
    }

    fn advice(&self, vacuity: Option<Vacuity>) -> Vec<String> {
        let machine = &self.space.machine;
        let mut advice = Vec::new();
        match self.limit {
            None if vacuity == Some(Vacuity::OneLearner) => {
                advice.push("check again with two learners (--learners 2)".into())
            }
            None if vacuity == Some(Vacuity::OneProposer) => {
                advice.push("check again with two proposers (--proposers 2)".into())
            }
            None if self.proposals() < 3 => advice.push(
                "several real bugs need three proposals: check those too (--proposals 3)".into(),
            ),
            None => {}
            Some(_) if self.space.growth.is_some() => {
                advice.push("messages are duplicated without limit: keep a Set of senders, not a counter or a list".into());
                advice.push(
                    "do not retry from a handler: the checker retries by calling propose again"
                        .into(),
                );
                advice.push(format!(
                    "to search further, give max-states a number above {}",
                    WITH_GROWTH.0
                ));
            }
            Some(_) => {
                let latest = machine.state_count().saturating_sub(64)..machine.state_count();
                let name = machine.most_varied(latest);
                advice.extend(name.map(|name| format!("`{name}` has the most values: if its order does not matter, make it a Set or a Map")));
                advice.push(
                    "reset variables once they are no longer needed, so that fewer states differ"
                        .into(),
                );
                advice.push("lower the bounds, or raise max-states and max-memory".into());
            }
        }
        advice
    }

    /// Replays a counterexample in the simulator, which supplies the words for its steps.
    fn add_counterexample(
        &mut self,
        report: &mut Report,
        found: &Counterexample,
    ) -> Result<(), ProgramError> {
        let (name, program) = (self.file.name.clone(), self.space.machine.program.clone());
        let unplayable = |why: &dyn std::fmt::Display| {
            let cause = format!(
                "{} is violated, but the simulator cannot replay the counterexample: {why}",
                found.property.name()
            );
            ProgramError::new(&name, None, cause)
        };
        let text = replay::scenario(&self.file, &mut self.space.machine, found).map_err(
            |halt| match halt {
                Halt::Rejected(error) => error,
                Halt::Pause | Halt::Limit => unplayable(&"it exceeds a limit"),
            },
        )?;
        let file = ProgramFile::read(&name, text.clone(), None).map_err(|why| unplayable(&why))?;
        let mut playback = Playback::new(file, program.clone(), u64::MAX)?;
        let mut violations = playback.finish()?.violations.into_iter();
        let violation = violations
            .find(|it| it.invariant == found.property)
            .map(|it| it.text);
        let names =
            |ids: &[ProcessId]| list(&Vec::from_iter(ids.iter().map(|id| program.name(*id))));
        report.cause = Some(match &found.stall {
            Some(stall) => format!(
                "Next, any messages in flight are lost{}. Then {} cannot get a value learned alone, in any order of {} retries.",
                match stall.down.len() {
                    0 => String::new(),
                    1 => format!(", and {} crashes and stays down", names(&stall.down)),
                    _ => format!(", and {} crash and stay down", names(&stall.down)),
                },
                program.name(stall.proposer),
                stall.retries
            ),
            None => violation.ok_or_else(|| unplayable(&"the violation does not occur"))?,
        });
        let steps = playback
            .run
            .events()
            .iter()
            .filter_map(|event| match &event.fact {
                Fact::Step { process, step } => Some(self.trace_step(*process, step)),
                _ => None,
            });
        report.trace = steps.take(found.trace.len()).collect();
        (report.verdict, report.property) = ("violated", found.property.name());
        (report.steps, report.scenario) = (Some(found.trace.len()), Some(text));
        Ok(())
    }

    fn trace_step(&self, process: ProcessId, step: &Step) -> TraceStep {
        let program = &self.space.machine.program;
        let (action, from, does) = match step.cause {
            Cause::Proposal(_) => ("Propose", None, format!("runs {}", step.call())),
            Cause::Delivery(from, _) => (
                "Deliver",
                Some(program.name(from).to_owned()),
                format!("runs {} from {}", step.call(), program.name(from)),
            ),
            Cause::Restart => ("Crash", None, "crashes and restarts".into()),
        };
        let broadcasts = step.messages.chunk_by(|(_, one), (_, other)| one == other);
        let sends = broadcasts.map(|same| {
            let recipients = Vec::from_iter(same.iter().map(|(to, _)| program.name(*to)));
            // A handler may only pass the message on to a method above it.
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
            says: format!(
                "{} {does}{}{effects}",
                program.name(process),
                if effects.is_empty() { "" } else { ": " }
            ),
            logs: step.outcome.logs.clone(),
        }
    }
}
