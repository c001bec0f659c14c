//! Messages on the *stage*, the picture of a cluster: their paths, labels and markers, and the playback speed.
//!
//! A message is always drawn on the line from its sender to its receiver, either with a *label* or as a small *marker*
//! without text.
//!
//! | file | purpose |
//! |---|---|
//! | `flights` | computes the path, label and position of each message in flight |
//! | `pose` | moves messages along their lines while playback is paused, so that they do not overlap |
//! | `traffic` | chooses which moving messages have room for their labels |
//! | `marker` | gives the shape of a marker as SVG path data |
//! | `pace` | chooses a playback speed at which the messages can be followed |
//!
//! `pose` and `traffic` work only on rectangles, so they do not depend on the protocol.

pub mod flights;
pub mod marker;
pub mod pace;
pub mod pose;
pub mod traffic;
