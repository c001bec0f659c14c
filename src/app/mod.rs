//! The page: it shows a session, and turns gestures into actions.
//!
//! Data goes one way: a gesture becomes an `Action`, the reducer in `state` hands it to the
//! session, and the components draw what the session holds. What moves with every frame is set by
//! `painter` directly on the nodes, so that the components render only when something happens.
//!
//! It is compiled for browsers only; what is pure, and tested natively, is in [`view`](crate::view).
//!
//! Markup without state of its own is a plain function, because a Yew component adds about 1 KB to the download. Lists that
//! can be long keep their DOM nodes (`keyed`) and skip unchanged markup (`unchanged`). When an action removes the focused
//! element, `focus` says where the focus goes, and `kept_focus` covers all other cases.
//!
//! The model checker and the trace validator run in a worker, `www/checker.js`, which loads the JavaScript module. Rarely
//! used dialogs (`www/export.js`, `www/author.js`) are plain JavaScript and load on demand. `www/rescue.js` needs no
//! WebAssembly, so it can report a crash. `autosave` writes the session a second after each change.
//!
//! An embed (`embed`) takes commands only from the window and origin that first greets it.
//!
//! For tests, the root element has `data-ready`, `data-time`, `data-playing`, `data-pose`, `data-chosen`, `data-learned`,
//! `data-violation`, `data-beat`, `data-asks` and `data-presents`. A process has `data-process`, `data-roles` and
//! `data-state`, a drawn message has `data-flight`, and a listed one has `data-message`, `data-from` and `data-to`.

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
