//! The formats of exports, and why there may be none.

use std::fmt;

use crate::base::named_enum;
use crate::checker::ModelError;
use crate::protocol::ProtocolName;
use crate::scenario::fields::quoted;
use crate::scenario::{Played, ScenarioError};

/// Bytes of a file that grows faster than the run does, with all that is kept to write it.
pub(super) const LIMIT: usize = 64 << 20;

/// What there is to say about a format.
struct Row {
    name: &'static str,
    meaning: &'static str,
}

named_enum! {
    /// A format of an export.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Format: Row {
        /// A sequence diagram of Mermaid.
        Mermaid = Row {
            name: "mermaid",
            meaning: "a Mermaid sequence diagram, for Markdown pages",
        },
        /// The space-time diagram as a drawing.
        Svg = Row {
            name: "svg",
            meaning: "the space-time diagram as a self-contained SVG",
        },
        /// The run on the stage, as a drawing that moves.
        SvgAnimated = Row {
            name: "svg-animated",
            meaning: "the run as an animated SVG, for a README",
        },
        /// A trace of states, as the tools of TLA+ exchange it.
        Itf = Row {
            name: "itf",
            meaning: "a trace in the Informal Trace Format, for Apalache and Quint tools",
        },
        /// A log with vector clocks.
        ShiViz = Row {
            name: "shiviz",
            meaning: "a log with vector clocks, for ShiViz",
        },
        /// A TLA+ module of the cluster and its configuration: two files.
        Tla = Row {
            name: "tla",
            meaning: "a TLA+ module and its configuration, for TLC",
        },
        /// The run as a scenario that plays it again.
        Scenario = Row {
            name: "scenario",
            meaning: "a scenario file that replays the run",
        },
    }
}

impl Format {
    /// Whether it can say what a run of this protocol does: two formats have the variables of Paxos, for one decree or
    /// a log.
    pub fn speaks_of(self, protocol: ProtocolName) -> bool {
        match self {
            Format::Itf | Format::Tla => protocol.has_ballots(),
            Format::Mermaid
            | Format::Svg
            | Format::SvgAnimated
            | Format::ShiViz
            | Format::Scenario => true,
        }
    }

    /// Whether it can say what this run does.
    pub(super) fn check(self, played: &Played) -> Result<(), ExportError> {
        match self.speaks_of(played.scenario().setup.protocol) {
            true => Ok(()),
            false => Err(self.refusal(played)),
        }
    }

    /// The error for a run whose protocol it cannot describe.
    pub(super) fn refusal(self, played: &Played) -> ExportError {
        ExportError::Protocol {
            format: self.name(),
            protocol: played.scenario().setup.protocol,
        }
    }

    /// What it is, in a few words.
    pub fn meaning(self) -> &'static str {
        self.row().meaning
    }

    /// The format with this name.
    ///
    /// # Errors
    /// If there is none: the sentence lists those that there are.
    pub fn parse(name: &str) -> Result<Self, ExportError> {
        Self::named(name).ok_or_else(|| ExportError::Format(name.to_owned()))
    }
}

/// A file of an export.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExportFile {
    /// A name for it, safe on any system.
    pub name: String,
    /// What kind of file it is.
    pub media_type: &'static str,
    /// What is in it.
    pub text: String,
    /// What whoever takes it should know, if anything: a sentence.
    pub note: Option<String>,
}

/// Why there is no export.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExportError {
    /// There is no format of this name.
    Format(String),
    /// What is written could not be read again.
    Scenario(ScenarioError),
    /// The format speaks of Paxos alone.
    Protocol {
        /// The format.
        format: &'static str,
        /// The protocol of the run.
        protocol: ProtocolName,
    },
    /// The cluster is too large for a model; the fields are options of the command line.
    Model(ModelError),
    /// The run is too long for this format.
    TooLong {
        /// The format.
        format: &'static str,
        /// How many there can be.
        limit: usize,
        /// Of what.
        unit: &'static str,
    },
}

impl fmt::Display for ExportError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ExportError::Format(name) => {
                let known = Format::ALL.map(Format::name).join(", ") + ", html";
                let only = match &**name {
                    "png" => "; only the web page can export a png",
                    "html" => "; `export::figure` exports html",
                    _ => "",
                };
                let name = quoted(name);
                write!(f, "format is {name}, but must be one of {known}{only}")
            }
            ExportError::Scenario(error) => {
                write!(f, "this run does not fit in a scenario file: {error}")
            }
            ExportError::Protocol { format, protocol } => write!(
                f,
                "{format} needs the variables of Paxos, but this run uses the protocol {}",
                protocol.name()
            ),
            ExportError::Model(error) => error.fmt(f),
            ExportError::TooLong {
                format,
                limit,
                unit,
            } => write!(
                f,
                "the run is too long for {format}: the limit is {limit} {unit}"
            ),
        }
    }
}

impl std::error::Error for ExportError {}
