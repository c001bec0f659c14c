//! The side panels beside the picture of the cluster: the list of events, the messages in flight, each process's state,
//! and the cluster's settings.

pub mod event_list;
pub mod message_list;
pub mod network;
pub mod possible;
pub mod process_states;
pub mod settings;
pub mod sheet;
pub mod spoken_messages;
pub mod tabs;
