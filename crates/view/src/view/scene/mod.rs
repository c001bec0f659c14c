//! Draws the *stage*, the picture of a cluster, as a *scene*: a list of SVG elements. The web page, the animated SVG
//! and video frames all draw this one scene.
//!
//! [`Stage::scene`] turns a cluster into items with stable ids. Messages are separate, because their positions are a
//! function of time: [`Scene::flights`] lays them out, and [`message`] draws one.
//!
//! | file | purpose |
//! |---|---|
//! | `layout` | positions the processes on a stage of some size |
//! | `stage` | builds the scene, and caches the drawings that have not changed |
//! | `process` | draws a process, usually as a *card*: a box that lists its state |
//! | `crowd` | draws a process as a small shape with captions, if there is no room for cards |
//! | `text` | draws text, and the fields and progress bar of a card |
//! | `network` | draws network links |
//! | `partition` | draws the divider of a partition, or each process's side |
//! | `annotations` | draws quorum outlines, timers, and the line from a vote to the proposer that adopts it |
//! | `message` | draws a message, with its label or as a small marker |
//! | `losses` | draws a cross where a message was lost |

mod annotations;
mod crowd;
mod layout;
mod losses;
pub mod message;
mod network;
mod partition;
mod process;
mod stage;
pub(crate) mod text;

pub use annotations::Timer;
pub use layout::{Extent, Layout};
pub use losses::cross;
pub use network::has_too_many_links;
pub use stage::{Focus, Item, Layer, Scene, Stage};
pub use text::tint;
