//! The time axis of the space-time diagram, for one run and for two compared runs. The diagram has a horizontal *lane*
//! for each process.
//!
//! | file | purpose |
//! |---|---|
//! | `time_scale` | the linear mapping from times and lanes to pixels |
//! | `rails` | the layout of two compared runs: one time scale for their common start, and one for each run after they diverge |

pub mod rails;
pub mod time_scale;
