//! The export formats, the files that they produce, and the errors of exporting.

use std::fmt;

use crate::base::{named_enum, t};
use crate::checker::ModelError;
use crate::protocol::ProtocolName;
use crate::scenario::fields::quoted;
use crate::scenario::{Played, ScenarioError, View};

/// The size limit in bytes for formats whose files grow faster than linearly with the run. It includes the memory
/// needed to write the file.
pub(super) const MAX_BYTES: usize = 64 << 20;

/// The name and description of a format.
struct Row {
    name: &'static str,
    meaning: &'static str,
}

named_enum! {
    /// An export format.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Format: Row {
        /// A Mermaid sequence diagram.
        Mermaid = Row {
            name: "mermaid",
            meaning: "a Mermaid sequence diagram, for Markdown pages",
        },
        /// The space-time diagram as an SVG file.
        Svg = Row {
            name: "svg",
            meaning: "a diagram as a self-contained SVG",
        },
        /// The cluster and its moving messages, as an animated SVG file.
        SvgAnimated = Row {
            name: "svg-animated",
            meaning: "the run as an animated SVG, for a README",
        },
        /// A trace of states in the Informal Trace Format, which TLA+ tools exchange.
        Itf = Row {
            name: "itf",
            meaning: "a trace in the Informal Trace Format, for Apalache and Quint tools",
        },
        /// A log with vector clocks, for ShiViz.
        ShiViz = Row {
            name: "shiviz",
            meaning: "a log with vector clocks, for ShiViz",
        },
        /// Two files: a TLA+ module of the cluster, and its TLC configuration.
        Tla = Row {
            name: "tla",
            meaning: "a TLA+ module and its configuration, for TLC",
        },
        /// A scenario file that replays the run.
        Scenario = Row {
            name: "scenario",
            meaning: "a scenario file that replays the run",
        },
    }
}

impl Format {
    /// Returns whether this format supports a protocol. ITF and TLA+ use the variables of Paxos, so they need a
    /// protocol with ballots.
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

    /// Fails if this format does not support the run's protocol.
    pub(super) fn check(self, played: &Played) -> Result<(), ExportError> {
        match self.speaks_of(played.scenario().setup.protocol) {
            true => Ok(()),
            false => Err(self.unsupported(played)),
        }
    }

    /// Returns the error for a run whose protocol this format does not support.
    pub(super) fn unsupported(self, played: &Played) -> ExportError {
        ExportError::Protocol {
            format: self.name(),
            protocol: played.scenario().setup.protocol,
        }
    }

    /// Returns a short description of the format, for help texts.
    pub fn meaning(self) -> &'static str {
        self.row().meaning
    }

    /// Returns the format with this name.
    ///
    /// # Errors
    /// Fails if the name is unknown. The error's message lists the valid names.
    pub fn parse(name: &str) -> Result<Self, ExportError> {
        Self::named(name).ok_or_else(|| ExportError::Format(name.to_owned()))
    }
}

/// An exported file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExportFile {
    /// A suggested file name, which is valid on any system.
    pub name: String,
    /// The MIME type, such as `image/svg+xml`.
    pub media_type: &'static str,
    /// The content.
    pub text: String,
    /// A warning for the user, if there is one.
    pub note: Option<String>,
}

/// The reason why an export failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExportError {
    /// No format has this name.
    Format(String),
    /// The exported scenario could not be parsed again.
    Scenario(ScenarioError),
    /// The format does not support the run's protocol.
    Protocol {
        /// The name of the format or view.
        format: &'static str,
        /// The protocol of the run.
        protocol: ProtocolName,
    },
    /// No TLA+ model can be built, for example because the cluster is too large. The error names options of the command
    /// line.
    Model(ModelError),
    /// The run is too long for this format.
    TooLong {
        /// The name of the format or view.
        format: &'static str,
        /// The largest amount that is allowed.
        limit: usize,
        /// The unit of the limit, such as "events" or "bytes".
        unit: &'static str,
    },
}

impl fmt::Display for ExportError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ExportError::Format(name) => {
                let known = Format::ALL.map(Format::name).join(", ") + ", html, text";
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
            ExportError::Protocol { format, protocol } => match View::named(format) {
                Some(view) => f.write_str(view.requirement()),
                None => write!(
                    f,
                    "{format} needs the variables of Paxos, but this run uses the protocol {}",
                    protocol.name()
                ),
            },
            ExportError::Model(error) => error.fmt(f),
            ExportError::TooLong {
                format,
                limit,
                unit,
            } => f.write_str(&too_long(format, *limit, unit)),
        }
    }
}

impl std::error::Error for ExportError {}

/// Explains that a run exceeds a limit. Readers see this in place of a diagram.
fn too_long(format: &str, count: usize, unit: &str) -> String {
    let limit = match unit {
        "rows" => t!("{count} row" | "{count} rows"),
        "columns" => t!("{count} column" | "{count} columns"),
        "processes" => t!("{count} process" | "{count} processes"),
        "events" => t!("{count} event" | "{count} events"),
        _ => format!("{count} {unit}"),
    };
    match View::named(format) {
        Some(_) => t!(
            "the run is too large to read in the view {format}: the limit is {limit}; shorten the script, \
             or trim the run with Start here and End here under Add note, or with --from and --to"
        ),
        None if format == "a video" => t!("the run is too long for a video: the limit is {limit}"),
        None => t!("the run is too long for {format}: the limit is {limit}"),
    }
}
