//! The data in which a protocol describes itself to the drawing code, which knows no protocol.

#[doc(hidden)]
pub mod description;
#[doc(hidden)]
pub mod element;
#[doc(hidden)]
pub mod event_reader;
pub mod hues;
#[doc(hidden)]
pub mod node;
#[doc(hidden)]
pub mod profile;
#[doc(hidden)]
pub mod style;
#[doc(hidden)]
pub mod table;
