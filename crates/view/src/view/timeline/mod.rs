//! The time axis of the space-time diagram, for one run and for two compared runs.
//!
//! | file | purpose |
//! |---|---|
//! | `time_scale` | the linear mapping from times and lanes to pixels |
//! | `rails` | the three scales of two runs that share a start and then diverge |

pub mod rails;
pub mod time_scale;
