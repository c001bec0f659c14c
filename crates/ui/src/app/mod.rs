//! The page's Yew components, which draw a session and turn gestures into actions.
//!
//! Data flows one way: a gesture becomes an `Action`, the reducer in `state` applies it, and the components draw the
//! resulting `Page`. `painter` moves messages by setting attributes directly on their nodes in each frame, so that
//! components render only when an event occurs.
//!
//! This module compiles only for browsers. Layout that needs no browser is in [`view`](crate::view), where it is tested
//! natively.
//!
//! Markup without its own state is a plain function, because a Yew component adds about 1 KB to the download. Lists
//! that can be long keep their DOM nodes (`keyed`) and skip unchanged drawings (`drawing`). When an action removes the
//! focused element, `focus` says where the focus goes, and `focus_recovery` covers all other cases.
//!
//! The model checker and the trace validator run in a worker, `www/checker.js`, which loads the JavaScript module.
//! Rarely used dialogs (`www/export.js`, `www/author.js`) are plain JavaScript and load on demand. `www/rescue.js`
//! needs no WebAssembly, so it can report a crash. `autosave` writes the session a second after each change.
//!
//! The page is built twice: for the built-in protocols, and with the feature `programs` for users' JavaScript.
//! `specific` is an alias of `built_in` or `program`, which have the same items for these two builds.
//!
//! An embed (`embed`) is this page inside a frame of another site. It takes commands only from the window and origin
//! that first greets it.
//!
//! For tests, the root element has `data-ready`, `data-time`, `data-playing`, `data-pose` (the messages are at rest),
//! `data-chosen`, `data-learned`, `data-violation`, `data-beat` (the lesson's step), `data-asks` (a quiz question is
//! open) and `data-presents`. A process has `data-process`, `data-roles` and `data-state`, a drawn message has
//! `data-flight`, and a listed one has `data-message`, `data-from` and `data-to`.

mod browser;
#[cfg(not(feature = "programs"))]
mod built_in;
#[cfg(not(feature = "programs"))]
mod check;
mod compare;
mod embed;
mod import;
mod lessons;
mod log_table;
mod look;
mod narrate;
mod notices;
mod panels;
mod playback;
mod present;
#[cfg(feature = "programs")]
mod program;
mod sandbox;
mod session;
mod shell;
mod stage;
mod state;
mod timeline;
mod toolbar;
#[cfg(not(feature = "programs"))]
mod trace_check;
mod widgets;
#[cfg(not(feature = "programs"))]
use built_in as specific;
#[cfg(feature = "programs")]
use program as specific;

#[cfg(not(feature = "programs"))]
pub use built_in::run_embed;
pub use shell::root::run;
#[cfg(not(feature = "programs"))]
pub use stage::player::play;
