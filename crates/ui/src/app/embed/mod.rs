//! The page as a part of another page: the stage, a line of the story and a few controls.
//!
//! `www/embed.js` is the element that stands in the other page; `post` speaks with it. `dialog`
//! tells authors what to paste.

mod bar;
mod chrome;
mod dialog;
mod document;
mod post;

pub use bar::open_in_playground;
pub use chrome::embedded;
pub use dialog::author;
pub use post::{Around, element_event};
