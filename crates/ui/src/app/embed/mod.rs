//! The page as an embed in another site's page: the stage, a caption and a few controls.
//!
//! `www/embed.js` is the custom element in the host page, and `post` exchanges messages with it. `dialog` gives authors
//! the HTML to paste.

mod bar;
mod dialog;
mod document;
mod event;
mod layout;
mod post;

pub use bar::open_in_playground;
pub use dialog::author;
pub use event::element_event;
pub use layout::embedded;
pub use post::HostBridge;
