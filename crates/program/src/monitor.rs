//! Watches the steps of one run for violations of safety.

use std::collections::{BTreeMap, BTreeSet};

use paxos_sim::base::{ProcessId, shorten};

use crate::harness::{Learned, Outcome, Program};
use crate::property::Property;

/// The first violation of a property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    pub property: Property,
    /// What happened, as a sentence.
    pub text: String,
    /// The line that threw or asserted.
    pub line: Option<u32>,
}

/// What has been proposed and learned. A crash erases none of it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Monitor {
    /// The proposed values, as JSON.
    proposed: BTreeSet<String>,
    /// The first value that any process has learned.
    pub first: Option<(ProcessId, Learned)>,
    /// The first value that differs from it.
    pub second: Option<Learned>,
    /// The first value that each process has learned.
    pub learned: BTreeMap<ProcessId, Learned>,
    pub violations: Vec<Violation>,
}

impl Monitor {
    pub fn see(
        &mut self,
        program: &Program,
        process: ProcessId,
        proposal: Option<&str>,
        outcome: &Outcome,
    ) {
        self.proposed
            .extend(proposal.map(|it| serde_json::Value::from(it).to_string()));
        let name = program.name(process);
        if let Some(failure) = &outcome.failure {
            let (line, text) = (failure.line, shorten(&failure.text, 300));
            let text = match failure.property {
                Property::Assertion if text.is_empty() => {
                    format!("The assertion in line {line} fails on {name}.")
                }
                Property::Assertion => {
                    format!("The assertion in line {line} fails on {name}: {text}")
                }
                _ => format!("Line {line} throws on {name}: {text}"),
            };
            self.report(failure.property, text, Some(line));
        }
        for learned in &outcome.learns {
            let value = shorten(&learned.text, 60);
            self.learned
                .entry(process)
                .or_insert_with(|| learned.clone());
            let (earlier, first) = self
                .first
                .get_or_insert_with(|| (process, learned.clone()))
                .clone();
            if !self.proposed.contains(&learned.json) {
                let text = format!("{name} learns {value}, which no process has proposed.");
                self.report(Property::Validity, text, None);
            }
            if first.json != learned.json {
                self.second.get_or_insert_with(|| learned.clone());
                let (earlier, first) = (program.name(earlier), shorten(&first.text, 60));
                let text = format!("{earlier} learned {first}, and now {name} learns {value}.");
                self.report(Property::Agreement, text, None);
            }
        }
    }

    pub fn report(&mut self, property: Property, text: String, line: Option<u32>) {
        if self.violations.iter().all(|it| it.property != property) {
            self.violations.push(Violation {
                property,
                text,
                line,
            });
        }
    }
}
