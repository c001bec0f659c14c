//! The parts of the page that are specific to users' JavaScript programs, including the code editor's pane. In the
//! build for the built-in protocols, the module `built_in` defines items with the same names instead.

mod absent;
mod brief;
pub mod element;
mod glue;
mod help;
mod library;
mod markup;
mod navigation;
mod pair;
mod pane;
mod saving;
mod session;
mod sharing;
mod site_links;
mod state_views;
mod storage;
mod verdict;

pub use crate::app::log_table::log_stage::stage_of;
pub use absent::{
    cards, checker, nothing as badge, nothing as experiments, nothing as more_tools,
    nothing as progress_notice, recovery_offer,
};
pub use glue::send_batch;
pub use help::{checks_help, explanation, rules};
pub use library::library;
pub use navigation::{open, open_files};
pub use pair::{pair_caption, pair_title, pair_tools};
pub use session::use_session;
pub use sharing::{answer_author, playground_url, share_link, sharing_hint};
pub use site_links::{brand, protocols};
pub use state_views::{banner, condition, status};
