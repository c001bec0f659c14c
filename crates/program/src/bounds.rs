//! What a check covers.

use paxos_sim::simulation::{Command, ProcessSpec};
use serde::Deserialize;

use super::machine::PROCESSES;
use crate::error::ProgramError;
use crate::file::{ProgramFile, VALUES, cluster};
use crate::property::Property;

/// The bounds of a check and its property. Whatever is not given comes from the scenario, or has a default.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
#[non_exhaustive]
pub struct Bounds {
    /// The number of acceptors; 3 by default.
    pub acceptors: Option<u32>,
    /// The number of proposers, each with a value of its own; 2 by default.
    pub proposers: Option<u32>,
    /// The number of learners; 1 by default.
    pub learners: Option<u32>,
    /// The calls of `propose` in all. By default, the check tries 2 and then 3.
    pub proposals: Option<u32>,
    /// The crashes in all, each with its restart; 0 by default.
    pub crashes: Option<u32>,
    /// A property's name, or `all`. By default, every property except `progress`.
    pub property: Option<String>,
    /// The most states. Giving it lifts the budgets that end the check of an unbounded program.
    pub max_states: Option<u64>,
    /// The most memory, in MiB.
    pub max_memory: Option<u64>,
}

/// [`Bounds`] with the defaults filled in.
pub struct Plan {
    pub processes: Vec<ProcessSpec>,
    /// The numbers of proposals to check, in order.
    pub proposals: Vec<u32>,
    pub crashes: u32,
    pub properties: Vec<Property>,
    /// What a passing report calls them.
    pub property: &'static str,
}

fn error(cause: String) -> ProgramError {
    ProgramError::new("", None, cause)
}

fn within(
    name: &str,
    given: Option<u32>,
    default: u32,
    least: u32,
    most: u32,
) -> Result<u32, ProgramError> {
    match given.unwrap_or(default) {
        number if (least..=most).contains(&number) => Ok(number),
        number => Err(error(format!(
            "{name} is {number}, but must be from {least} to {most} for a program"
        ))),
    }
}

impl Bounds {
    pub(super) fn plan(&self, file: &ProgramFile) -> Result<Plan, ProgramError> {
        let (property, properties) = self.properties()?;
        let crashes = file
            .scenario
            .commands()
            .filter(|(_, it)| matches!(it, Command::Crash { .. }));
        Ok(Plan {
            processes: self.processes(file)?,
            proposals: match self.proposals {
                Some(_) => vec![within("proposals", self.proposals, 2, 1, 8)?],
                None => vec![2, 3],
            },
            crashes: within("crashes", self.crashes, crashes.count().min(1) as u32, 0, 4)?,
            properties,
            property,
        })
    }

    fn processes(&self, file: &ProgramFile) -> Result<Vec<ProcessSpec>, ProgramError> {
        let most = VALUES.len();
        if !file.has_scenario
            || self
                .proposers
                .or(self.acceptors)
                .or(self.learners)
                .is_some()
        {
            return Ok(cluster(
                within("proposers", self.proposers, 2, 1, most as u32)?,
                within("acceptors", self.acceptors, 3, 1, 9)?,
                within("learners", self.learners, 1, 0, 3)?,
            ));
        }
        let processes = &file.scenario.setup.processes;
        let proposers = processes.iter().filter(|it| it.roles.proposer).count();
        if processes.len() > PROCESSES || !(1..=most).contains(&proposers) {
            let cause =
                format!("a check needs 1 to {most} proposers and at most {PROCESSES} processes");
            return Err(ProgramError::new(&file.name, None, cause));
        }
        Ok(processes.clone())
    }

    fn properties(&self) -> Result<(&'static str, Vec<Property>), ProgramError> {
        use Property::{Agreement, Assertion, Exception, Progress, Termination, Validity};
        let Some(name) = self.property.as_deref() else {
            return Ok((
                Agreement.name(),
                vec![Agreement, Validity, Exception, Assertion, Termination],
            ));
        };
        // A search cannot go on after an exception or a failed assertion, so those are always reported.
        match Property::ALL.iter().find(|it| it.name() == name) {
            None if name == "all" => Ok(("all", Property::ALL.to_vec())),
            Some(Progress) => Ok((
                Progress.name(),
                vec![Agreement, Validity, Exception, Assertion, Progress],
            )),
            Some(&it @ (Exception | Assertion)) => Ok((it.name(), vec![Exception, Assertion])),
            Some(&it) => Ok((it.name(), vec![it, Exception, Assertion])),
            None => {
                let known = Vec::from_iter(Property::ALL.iter().map(|it| it.name())).join(", ");
                Err(error(format!(
                    "property is {name:?}, but must be one of {known}, all for a program"
                )))
            }
        }
    }
}
