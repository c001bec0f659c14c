//! Seeking equals playing: sessions against an oracle that knows no keyframes and no branches.

mod joining;
mod long;
mod manual;
mod plays;
mod random;
mod world;
