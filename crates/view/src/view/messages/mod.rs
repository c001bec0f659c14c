//! Messages on the *stage*, the picture of a cluster: their paths, labels and markers, and the playback speed.
//!
//! A message is always drawn on the line from its sender to its receiver, either with a *label* or as a small *marker*
//! without text.
//!
//! | file | purpose |
//! |---|---|
//! | `flights` | the path, label and position of each message in flight |
//! | `pose` | the positions of messages while playback is paused |
//! | `traffic` | which moving messages have room for their labels |
//! | `marker` | the shape of a marker as SVG path data |
//! | `pace` | the playback speed |
//!
//! `pose` and `traffic` work on rectangles, and know no protocol.

pub mod flights;
pub mod marker;
pub mod pace;
pub mod pose;
pub mod traffic;
