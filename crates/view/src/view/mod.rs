//! What a picture shows, worked out without a browser and tested natively.
//!
//! | module | what it decides |
//! |---|---|
//! | `description`, `profile`, `scene` | what a protocol says about itself, and the display list that the page and the exports draw |
//! | [`frame`], [`cards`], [`face`] | the visible part of the plane; the size of the cards and the text on them |
//! | [`arrange`], [`free_place`] | where processes go that nobody has placed, or that are dropped on another |
//! | [`wall`] | the wall of a partition: straight if it fits, and otherwise along Voronoi edges |
//! | [`partial_quorums`], [`outlines`], [`thread`] | quorums that are forming, and the vote that a proposer adopts |
//! | [`flights`], [`pose`], [`traffic`] | message labels, where paused messages rest, and which moving ones have room for a label |
//! | `table`, `commentary` | the content of the ballot table and of the exported log; the captions between notes |
//! | [`diagram`], [`rails`] | the space-time diagram of one run, and of two |
//! | [`narration`], [`pace`] | what a caption says about the user's changes, and playback speed |
//! | [`ring`], [`server`] | where Multi-Paxos servers and clients stand, and what is written on them |
//! | [`log_table`], [`log_status`], [`ledger`] | the replicated log as a table, its status line, and the clients' operations |
//!
//! A message is always on its link. `pose` and `traffic` work on rectangles and know no protocol.

pub mod acts;
pub mod address;
pub mod area;
pub mod arrange;
pub mod barriers;
pub mod captions;
pub mod cards;
#[doc(hidden)]
pub mod commentary;
pub mod counts;
#[doc(hidden)]
pub mod description;
pub mod diagram;
#[doc(hidden)]
pub mod element;
mod enclosure;
#[doc(hidden)]
pub mod event_reader;
pub mod events;
pub mod face;
pub mod flights;
pub mod floor;
pub mod frame;
pub mod free_place;
pub mod geometry;
pub mod hues;
pub mod lecture;
pub mod letters;
pub mod marker;
pub mod narration;
#[doc(hidden)]
pub mod node;
pub mod note_place;
pub mod outlines;
pub mod pace;
pub mod partial_quorums;
pub mod pose;
#[doc(hidden)]
pub mod profile;
pub(crate) mod protocols;
pub mod pseudocode;
pub mod rails;
pub mod ring;
#[doc(hidden)]
pub mod scene;
#[doc(hidden)]
pub mod seats;
#[doc(hidden)]
pub mod style;
#[doc(hidden)]
pub mod table;
pub mod terms;
pub mod thread;
pub mod time_scale;
pub mod title;
pub mod traffic;
pub mod wall;
pub mod wrong_line;

pub use protocols::multi::{ledger, log_status, log_table, server};
#[doc(hidden)]
pub use protocols::registry;
