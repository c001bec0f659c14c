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

pub mod address;
pub mod diagram;
mod layout;
mod messages;
mod model;
mod network;
pub(crate) mod protocols;
mod quorums;
#[doc(hidden)]
pub mod scene;
mod text;
mod timeline;

// The folders are private, so that each module has one public path.
#[doc(hidden)]
pub use layout::seats;
pub use layout::{
    area, arrange, captions, cards, face, frame, free_place, geometry, lecture, letters,
    note_place, ring,
};
pub use messages::{flights, marker, pace, pose, traffic};
pub use model::hues;
#[doc(hidden)]
pub use model::{description, element, event_reader, node, profile, style, table};
pub use network::{barriers, wall};
pub use protocols::multi::{ledger, log_status, log_table, server};
#[doc(hidden)]
pub use protocols::registry;
pub use quorums::{floor, outlines, partial_quorums, thread};
#[doc(hidden)]
pub use text::commentary;
pub use text::{acts, counts, events, narration, pseudocode, terms, title, wrong_line};
pub use timeline::{rails, time_scale};
