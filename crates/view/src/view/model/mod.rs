//! The data in which a protocol describes itself to the drawing code, which knows no protocol.
//!
//! | file | purpose |
//! |---|---|
//! | `description` | the `Described` trait, which each protocol implements, and its inputs |
//! | `node` | the description of a process: its role, fields and badges |
//! | `style` | the look of a message, and the prominence of a step |
//! | `table` | the content of the ballot table or the replicated log |
//! | `profile` | the roles, settings, pseudocode and legend that the page offers for a protocol |
//! | `hues` | the color of each proposer and ballot |
//! | `element` | an SVG element as data, which is the output of the drawing code |
//! | `event_reader` | incremental reading of a run's events |

#[doc(hidden)]
pub mod description;
#[doc(hidden)]
pub mod element;
#[doc(hidden)]
pub mod event_reader;
pub mod hues;
#[doc(hidden)]
pub mod node;
#[doc(hidden)]
pub mod profile;
#[doc(hidden)]
pub mod style;
#[doc(hidden)]
pub mod table;
