//! Messages on the stage: their paths, labels and markers, and the playback speed.

pub mod flights;
pub mod marker;
pub mod pace;
pub mod pose;
pub mod traffic;
