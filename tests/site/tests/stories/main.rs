//! Stories of people who use the playground, told in a real browser.
//!
//! `script/test` runs them all; `cargo test -p site-tests opening` those of one file, on the site
//! that is in `dist`.

mod article;
mod beats;
mod breaking;
mod building;
mod by_hand;
mod calm;
mod canvas;
mod checking;
mod comparing;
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
mod proposing;
mod questions;
mod reaching;
mod sharing;
mod taking_along;
mod telling;
mod timeline;
mod touching;
mod why;
