//! The trait through which the exporters for TLA+ and for ITF traces call the code that is specific to each protocol.

use crate::checker::ModelError;
use crate::protocol::multi::Multi;
use crate::protocol::naive::Naive;
use crate::protocol::single::Single;
use crate::question::{Checkable, Query};
use crate::scenario::Played;

use super::format::{ExportError, Format};
use super::{itf, tla};

/// A protocol with a TLA+ specification.
pub(super) trait Specified: Checkable {
    /// Returns the cluster of a run as a module for TLC.
    fn module(played: &Played, query: &Query) -> Result<tla::Module, ExportError>;

    /// Returns the run as states of that module, in the Informal Trace Format.
    fn trace(played: &Played) -> Result<String, ExportError>;
}

impl Specified for Single {
    fn module(played: &Played, query: &Query) -> Result<tla::Module, ExportError> {
        let (question, rules) = query.for_paxos()?;
        Ok(tla::write(played, &question, rules)?)
    }

    fn trace(played: &Played) -> Result<String, ExportError> {
        itf::of_decree(played)
    }
}

impl Specified for Naive {
    fn module(played: &Played, query: &Query) -> Result<tla::Module, ExportError> {
        Self::question(query)?;
        Err(Format::Tla.unsupported(played))
    }

    fn trace(played: &Played) -> Result<String, ExportError> {
        Err(Format::Itf.unsupported(played))
    }
}

impl Specified for Multi {
    fn module(played: &Played, query: &Query) -> Result<tla::Module, ExportError> {
        Ok(tla::write_log(played, &Self::question(query)?)?)
    }

    fn trace(played: &Played) -> Result<String, ExportError> {
        itf::of_log(played)
    }
}

impl From<ModelError> for ExportError {
    fn from(error: ModelError) -> Self {
        ExportError::Model(error)
    }
}
