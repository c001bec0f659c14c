//! The page as an *embed* inside another site's page, the *host page*: the picture of the cluster, a caption and a few
//! controls.
//!
//! `www/embed.js` is the custom element in the host page, and `post` exchanges messages with it. `dialog` gives authors
//! the HTML to paste into their site.

mod bar;
mod dialog;
mod document;
mod layout;
mod post;

pub use bar::open_in_playground;
pub use dialog::author;
pub use layout::embedded;
pub use post::{HostBridge, element_event};
