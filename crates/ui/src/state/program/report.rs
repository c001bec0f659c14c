//! The parts of a worker's reports that the editor shows. `paxos_program::Report` and `TestReport` document the fields.

use paxos_program::{ProgramFile, Property};
use serde::de::{Error as _, IgnoredAny};
use serde::{Deserialize, Deserializer};

use crate::simulation::{Command, Millis, Selector};

/// How a check or a test has ended.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq)]
#[serde(rename_all = "lowercase", tag = "verdict")]
pub(super) enum Outcome {
    /// No schedule has a violation.
    Holds,
    /// The exhaustive search has reached a limit.
    Incomplete,
    /// No random run has a violation.
    Passed,
    /// The random runs prove nothing.
    Inconclusive,
    Violated {
        property: Property,
    },
}

/// The result of a check or a test.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Report {
    #[serde(flatten)]
    pub outcome: Outcome,
    #[serde(default)]
    pub trace: Vec<TraceStep>,
    #[serde(default)]
    pub retries: Vec<IgnoredAny>,
    pub cause: Option<String>,
    /// The end of `cause` that says where a stalled run stops.
    pub diagnosis: Option<String>,
    pub limit: Option<Limit>,
    pub limit_says: Option<String>,
    pub vacuous: Option<String>,
    #[serde(default)]
    pub advice: Vec<String>,
    #[serde(default)]
    pub about: About,
    pub counterexample: Option<Counterexample>,
    /// The statistics of a test.
    #[serde(default)]
    pub says: String,
    /// The random runs of a check. A test has none of this and the following fields.
    pub tests: Option<Tests>,
    #[serde(default)]
    pub distinct: u64,
    #[serde(default)]
    pub needs_second_learner: bool,
}

impl Report {
    /// Returns whether a run stalls from its start, with every process up.
    pub fn stalls_without_faults(&self) -> bool {
        self.trace.is_empty() && self.first_crashed().is_none()
    }

    /// Returns the name of the first process that crashes in the counterexample.
    pub fn first_crashed(&self) -> Option<&str> {
        self.counterexample
            .as_ref()?
            .first_target(|command| matches!(command, Command::Crash { .. }))
    }

    /// Returns the cause without its diagnosis, which is too long for a caption.
    pub fn brief_cause(&self) -> &str {
        let [cause, diagnosis] =
            [&self.cause, &self.diagnosis].map(|text| text.as_deref().unwrap_or_default());
        cause.strip_suffix(diagnosis).unwrap_or(cause).trim_end()
    }

    pub fn violation(&self) -> Option<Property> {
        match self.outcome {
            Outcome::Violated { property } => Some(property),
            _ => None,
        }
    }
}

#[derive(Deserialize)]
pub(super) struct TraceStep {
    pub ticks: Option<usize>,
}

#[derive(Deserialize)]
pub(super) struct Unreached {
    pub line: u32,
}

/// Why a search has ended early.
#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Limit {
    Unsupported,
    #[serde(rename = "max-states", alias = "max-memory", alias = "max-calls")]
    TooLarge,
    #[serde(other)]
    Other,
}

#[derive(Deserialize)]
pub(super) struct Tests {
    pub passed: bool,
    pub says: String,
    pub vacuous: Option<String>,
}

/// What was checked. A test has only the first three fields.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct About {
    pub scope: String,
    pub gaps: Vec<String>,
    pub unreached: Vec<Unreached>,
    pub covered: Vec<String>,
    pub proposers: Option<u32>,
    pub learners: Option<u32>,
    pub crashes: u32,
    pub decides: Option<bool>,
}

/// How far a running check or test has come.
#[derive(Clone, Copy, Default, Deserialize)]
#[serde(default)]
pub(super) struct Progress {
    /// The violated property, while its counterexample is being shortened.
    pub found: Option<Property>,
    pub distinct: u64,
    /// How much of its budget a test has used.
    pub percent: u64,
}

/// A report of progress.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Update {
    /// The run without faults, if it decides nothing.
    pub without_faults: Option<Report>,
}

/// The scenario file of a violation.
#[derive(Clone)]
pub(super) struct Counterexample(pub ProgramFile);

impl<'de> Deserialize<'de> for Counterexample {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let text = serde_json::Value::deserialize(from)?.to_string();
        ProgramFile::parse("program", &text)
            .map(Self)
            .map_err(D::Error::custom)
    }
}

impl Counterexample {
    fn script(&self) -> impl Iterator<Item = &(Millis, Command)> {
        let scenario = self.0.written_scenario();
        scenario.into_iter().flat_map(|scenario| &scenario.script)
    }

    /// Returns the name of the process to which the first such command applies.
    pub fn first_target(&self, is_wanted: fn(&Command) -> bool) -> Option<&str> {
        let (_, command) = self.script().find(|(_, command)| is_wanted(command))?;
        let setup = &self.0.written_scenario()?.setup;
        Some(&setup.spec(command.process()?).name)
    }

    /// Returns whether a command applies to this process, or delivers a message to it.
    pub fn involves(&self, name: &str) -> bool {
        let target = |command: &Command| match command.message() {
            Some(Selector::Nth(message)) => Some(message.to),
            _ => command.process(),
        };
        let scenario = self.0.written_scenario();
        let process = scenario.and_then(|scenario| scenario.setup.id_of(name));
        process.is_some() && self.script().any(|(_, command)| target(command) == process)
    }

    /// Returns the time after this many steps. A search counts neither a duplication nor the crash before a restart.
    pub fn time_after(&self, steps: usize) -> Millis {
        let counted = self.script().filter(|(_, command)| {
            !matches!(command, Command::Duplicate { .. } | Command::Crash { .. })
        });
        counted.take(steps).last().map_or(Millis(0), |(at, _)| *at)
    }
}
