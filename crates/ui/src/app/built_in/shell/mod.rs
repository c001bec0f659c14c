//! The front page, a lesson's header, and Help on the protocols.

pub mod demo;
pub mod front_page;
pub mod lesson_header;
pub mod protocol_help;
