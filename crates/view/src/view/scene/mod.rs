//! The stage as a display list. The page, the animated SVG and video frames all draw this one scene.
//!
//! [`Stage::scene`] turns a described cluster into items with stable ids. Messages are separate, because their positions
//! are a function of time: [`Scene::flights`] lays them out, and [`message`] draws one.

mod annotations;
mod crowd;
mod layout;
mod losses;
pub mod message;
mod network;
mod process;
mod stage;
pub(crate) mod text;

pub use annotations::Timer;
pub use layout::{Extent, Layout};
pub use losses::cross;
pub use network::{has_too_many_links, network};
pub use stage::{Focus, Item, Layer, Scene, Stage};
pub use text::tint;
