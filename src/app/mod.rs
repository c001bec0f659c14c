//! The page: it shows a session, and turns gestures into actions.
//!
//! Data goes one way: a gesture becomes an `Action`, the reducer in `state` hands it to the
//! session, and the components draw what the session holds. What moves with every frame is set by
//! `painter` directly on the nodes, so that the components render only when something happens.
//!
//! It is compiled for browsers only; what is pure, and tested natively, is in [`view`](crate::view).

mod asking;
mod autosave;
mod brought;
mod buttons;
mod cards;
mod check;
mod choice;
mod clock;
mod compare;
mod compared_address;
mod controls;
mod dialog;
mod dom;
mod embed;
mod file;
mod file_picker;
mod first_screen;
mod focus;
mod goals;
mod header;
mod help;
mod identity;
mod inspector;
mod kept_focus;
mod keyed;
mod keys;
mod layout_effect;
mod legend;
mod library;
mod log;
mod log_clients;
mod log_stage;
mod look;
mod menu;
mod message_entries;
mod message_list;
mod network;
mod next_acts;
mod note;
mod note_texts;
mod notices;
mod own_log;
mod painter;
mod palette;
mod panel;
mod partition;
mod path;
mod picture;
mod popover;
mod present;
mod process_keys;
mod process_states;
mod progress;
mod propose;
mod quorums;
mod root;
mod rules;
mod save_session;
mod scrubber;
mod see_as;
mod share;
mod size;
mod spoken_messages;
mod stage;
mod state;
mod status;
mod steady;
mod storage;
mod story;
mod swarm;
mod tab_session;
mod tabs;
mod theme;
mod timeline;
mod tools;
mod unchanged;
mod way_back;
mod wheel;
mod worker;

#[doc(hidden)]
pub use crate::compat::paths::app::*;
pub use root::run;
