//! The positions and sizes of processes on the *stage*, the picture of a cluster, and of the text on them. A *card* is
//! a box that lists a process's state.
//!
//! | file | purpose |
//! |---|---|
//! | `geometry` | points, the outlines of processes, and the straight paths of messages |
//! | `area` | axis-aligned rectangles, and how much they overlap |
//! | `letters` | estimates of the width of text, without a browser to measure it |
//! | `frame` | the mapping from a scenario's coordinates to the stage, with zoom and the size of processes |
//! | `arrange` | the default positions of the processes of single-decree Paxos |
//! | `ring` | the default positions and sizes of Multi-Paxos servers, which stand in a circle, and their clients |
//! | `seats` | the positions in that circle when servers are added or removed |
//! | `free_place` | an unoccupied position for a process that the user adds or drags |
//! | `cards` | the form and size of the processes' cards |
//! | `face` | the text and shapes inside one process's card or outline |
//! | `captions` | the space for text below a process that has no card |
//! | `lecture` | presentation mode: how much the page is magnified, and its progress bar |
//! | `note_place` | the position of a caption that floats over the stage; unused by the page, but still public API |

pub mod area;
pub mod arrange;
pub mod captions;
pub mod cards;
pub mod face;
pub mod frame;
pub mod free_place;
pub mod geometry;
pub mod lecture;
pub mod letters;
pub mod note_place;
pub mod ring;
#[doc(hidden)]
pub mod seats;
