//! The types that all protocols share: process ids, roles, ballots, values, votes and quorums.
//!
//! A [`Ballot`] is a proposal number, and a [`Vote`] is a proposal that an acceptor has accepted. This module also has
//! the text utilities with which protocols describe their steps: see [`Phrase`].

mod amnesia;
mod ballot;
mod decimal;
mod durable;
#[doc(hidden)]
pub mod i18n;
mod named_enum;
mod phrase;
mod process_set;
mod quorum;
mod roles;
mod text;
mod vocabulary;

#[doc(hidden)]
pub use crate::{mark, named_enum, phrase, t, tp};
pub use amnesia::Amnesia;
pub use ballot::{Ballot, ProcessId, Round, Value, Vote};
pub use durable::Durable;

#[doc(hidden)]
pub use decimal::decimal;
pub use phrase::{Phrase, Token};
pub use process_set::ProcessSet;
pub use quorum::{Quorum, QuorumError, Quorums};
pub use roles::Roles;
#[doc(hidden)]
pub use text::{hundredths, is_blank, is_showable, without_invisible};
pub use text::{shorten, shorten_name, visible};
pub use vocabulary::Vocabulary;
