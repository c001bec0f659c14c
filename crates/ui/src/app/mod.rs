//! The page's Yew components, which draw the user's session (the open simulation runs) and turn gestures into actions.
//!
//! Data flows one way: a gesture becomes an `Action`, the reducer in `state` applies it, and the components draw the
//! resulting `Page`. In each animation frame, `painter` moves the drawn messages by setting attributes directly on
//! their DOM nodes, so that components render only when a simulation event occurs.
//!
//! This module compiles only for browsers. Layout that needs no browser is in [`view`](crate::view), where it is tested
//! natively.
//!
//! Markup without its own state is a plain function, because a Yew component adds about 1 KB to the download. Lists
//! that can be long keep their DOM nodes (`keyed`) and skip unchanged drawings (`drawing`). When an action removes the
//! focused element, `focus` says where the focus goes, and `focus_recovery` covers all other cases.
//!
//! The model checker and the trace validator run in a worker, `www/checker.js`, which loads them from the project's
//! JavaScript module. Rarely used dialogs (`www/export.js`, `www/author.js`) are plain JavaScript and load on demand.
//! `www/rescue.js` needs no WebAssembly, so it can report a crash. `autosave` writes the session a second after each
//! change.
//!
//! The page is built twice: for the built-in protocols, and with the feature `programs` for users' JavaScript.
//! `parts` declares what differs, and `built_in` and `program` define it.
//!
//! An embed (`embed`) is this page inside a frame of another site. It takes commands only from the window and origin
//! that first greets it.
//!
//! For tests, the root element has `data-ready`, `data-time`, `data-playing`, `data-pose` (the drawn messages have
//! stopped moving), `data-chosen`, `data-learned`, `data-violation`, `data-beat` (the lesson's step), `data-asks` (a
//! quiz question is open) and `data-presents` (presentation mode). `main` has `data-tab` and `data-runs`. A process has
//! `data-process`, `data-roles` and `data-state`. A message in the picture has `data-flight`, and a message in a list
//! has `data-message`, `data-from` and `data-to`.

mod browser;
mod compare;
mod dock;
mod embed;
mod import;
mod lessons;
mod log_table;
mod look;
mod narrate;
mod notices;
mod panels;
mod parts;
mod playback;
mod present;
mod rich_text;
mod sandbox;
mod session;
mod shell;
mod stage;
mod state;
mod timeline;
mod widgets;

#[cfg(not(feature = "programs"))]
mod built_in;
#[cfg(feature = "programs")]
mod program;
#[cfg(not(feature = "programs"))]
pub use built_in::*;
#[cfg(feature = "programs")]
use program::use_session;

pub use shell::root::run;
