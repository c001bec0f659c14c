//! Where processes stand on the stage, and how large they and their texts are.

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
