//! The side panels: events, messages, state, rules and settings.

pub mod event_list;
pub mod message_entries;
pub mod message_list;
pub mod network;
pub mod panel;
pub mod process_states;
pub mod quorums;
#[cfg(not(feature = "programs"))]
pub mod rules;
pub mod settings;
pub mod spoken_messages;
pub mod tabs;
