//! The page as an embed in another site's page: the stage, a caption and a few controls.
//!
//! `www/embed.js` is the custom element in the host page, and `post` exchanges messages with it. `dialog` gives authors
//! the HTML to paste.

mod bar;
mod chrome;
mod dialog;
mod document;
mod post;

pub use bar::open_in_playground;
pub use chrome::embedded;
pub use dialog::author;
pub use post::{Around, element_event};
