//! The end-to-end tests, one module per feature. They run in a real browser, against the site that `script/build`
//! writes to `dist`.
//!
//! `script/test` runs those listed in `main-flows.txt`, and `script/test --chromium` runs all. To run one module, use
//! `cargo test -p site-tests -- playback::`.

mod article;
mod ballots;
mod beats;
mod breaking;
mod building;
mod by_hand;
mod calm;
mod canvas;
mod checking;
mod code_editor;
mod code_logs;
mod comparing;
mod editor_storage;
mod element;
mod embedded;
mod embedding;
mod enduring;
mod failing;
mod fitting;
mod framing;
mod front;
mod harness;
mod hearing;
mod heavy;
mod hostile;
mod hosts;
mod identity;
mod keeping;
mod keyboard;
mod lazy;
mod legible;
mod lesson_layout;
mod library;
mod live;
mod logs;
mod members;
mod module;
mod narrating;
mod offline;
mod older_browsers;
mod opening;
mod own;
mod own_logs;
mod pasting;
mod playing;
mod predicting;
mod presenting;
mod previews;
mod printing;
mod programs;
mod proposing;
mod questions;
mod reaching;
mod sharing;
mod taking_along;
mod telling;
mod timeline;
mod touching;
mod why;
