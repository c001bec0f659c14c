//! The positions and sizes of processes on the *stage*, the picture of a cluster, and of the text on them. A *card* is
//! a box that lists a process's state.
//!
//! | file | purpose |
//! |---|---|
//! | `geometry` | points, outlines, the paths of messages and convex hulls |
//! | `area` | rectangles and their overlap |
//! | `letters` | estimates of the width of text |
//! | `frame` | the mapping from a scenario's coordinates to the stage, with zoom and the size of processes |
//! | `arrange` | the default positions of single-decree processes |
//! | `ring` | the default positions and sizes of Multi-Paxos servers, which stand in a circle, and their clients |
//! | `seats` | the positions in that circle if its membership changes |
//! | `free_place` | a free position for a new or dropped process |
//! | `cards` | the form and size of the processes' cards |
//! | `face` | the text and shapes on one card |
//! | `captions` | the space for text below a process that has no card |
//! | `lecture` | the magnification and the progress strip of presentation mode |
//! | `note_place` | the position of a floating note; the page no longer uses it, but it is released API |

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
