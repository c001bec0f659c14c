//! Computes everything that the web page and the exported files draw, without a browser, so that it can be tested
//! natively.
//!
//! # Terms
//! - The *stage* is the picture of a cluster: its processes, their network links and the messages in flight. Its
//!   coordinates are CSS pixels from the top left corner.
//! - The *plane* is the 1000 × 600 coordinate system in which a scenario stores its processes' positions. A
//!   [`frame::Frame`] maps the plane to the stage.
//! - A process is drawn as a *card* that lists its state, as a small shape in a *crowd* if cards do not fit, or as a
//!   card or circle in a *ring* of Multi-Paxos servers. A process's *figure* is its center and its outline.
//! - The *space-time diagram* has a horizontal *lane* for each process, and a line for each message.
//!
//! # Layout of the source
//! Most files are grouped in private folders, whose modules are re-exported here: `layout/frame.rs` is `view::frame`.
//! Use those short paths. Each folder's `mod.rs` describes its files.
//!
//! | folder | subject | public modules |
//! |---|---|---|
//! | `model` | protocol-independent types for what to draw, such as a process's state or a table of votes | [`hues`] |
//! | `protocols` | the code that fills in those types for each protocol | [`server`], [`log_table`], [`log_status`], [`ledger`] |
//! | `layout` | positions and sizes of processes and their text | [`area`], [`arrange`], [`captions`], [`cards`], [`face`], [`frame`], [`free_place`], [`geometry`], [`lecture`], [`letters`], [`note_place`], [`ring`] |
//! | `messages` | the paths and labels of messages on the stage, and the playback speed | [`flights`], [`marker`], [`pace`], [`pose`], [`traffic`] |
//! | `network` | the drawing of cut network links and partitions | [`barriers`], [`wall`] |
//! | `quorums` | outlines around the acceptors of a quorum, and the line from a reported vote to the proposer that adopts it | [`floor`], [`outlines`], [`partial_quorums`], [`thread`] |
//! | `timeline` | the mapping from time to pixels in the space-time diagram | [`rails`], [`time_scale`] |
//! | `text` | the texts that the user reads: captions, the event list, titles, counts and pseudocode | [`acts`], [`counts`], [`events`], [`narration`], [`pseudocode`], [`terms`], [`title`], [`wrong_line`] |
//!
//! Three modules are not in such a folder. `scene` combines the above into the SVG elements of the stage, [`diagram`]
//! builds the space-time diagram, and [`address`] parses the page's URL.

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
pub use model::{description, element, event_reader, gist, node, profile, style, table};
pub use network::{barriers, wall};
pub use protocols::multi::{ledger, log_status, log_table, server};
#[doc(hidden)]
pub use protocols::{featured, registry};
pub use quorums::{floor, outlines, partial_quorums, thread};
pub(crate) use text::progress;
pub use text::{acts, counts, events, narration, pseudocode, terms, title, wrong_line};
#[doc(hidden)]
pub use text::{broadcasts, commentary, conflict, ticks, turning_points, verbatim};
pub use timeline::{rails, time_scale};
