//! What a test finds out about a program before its random runs: its tempo, the clusters that suit it, and whether it
//! works at all. Most first programs fail without any fault, and that run is the easiest to debug.

use std::rc::Rc;

use super::calm::Calm;
use super::limits::Limits;
use super::recovery::needs_peers;
use super::sizes::Sizes;
use super::tempo::Tempo;
use super::trial::Finding;
use crate::error::ProgramError;
use crate::program::Program;
use crate::property::Property;

pub struct Calibration {
    pub tempo: Tempo,
    pub sizes: Sizes,
    /// The run without faults, if it violates a property.
    pub finding: Option<Finding>,
}

/// A run without faults that decides nothing. A search reports it at once, and goes on to look for a safety violation.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct EarlyStall {
    /// `termination`, or `progress` for a log.
    pub property: Property,
    /// What goes wrong, as sentences.
    pub cause: String,
    /// Those of them that say where the run stops.
    pub diagnosis: Option<String>,
    /// Likely causes, as clauses.
    pub advice: Vec<String>,
    /// The run as a scenario file.
    pub scenario: String,
}

impl Calibration {
    pub fn of(program: &Rc<Program>, limits: &Limits) -> Result<Self, ProgramError> {
        let tempo = Tempo::measure(program)?;
        let mut sizes = if limits.varies_size {
            Sizes::suiting(program.clone(), tempo)
        } else {
            Sizes::only(program.clone())
        };
        sizes.counts_restarts =
            program.traits.takes_requests && limits.crashes > 0 && needs_peers(&sizes.usual, tempo);
        let finding = match Calm::without_faults(&sizes.usual, limits, tempo) {
            Some(calm) => Finding::of_calm(&sizes.usual, calm, limits)?,
            None => None,
        };
        Ok(Self {
            tempo,
            sizes,
            finding,
        })
    }
}
