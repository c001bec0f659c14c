//! Tests `history::Run`: seeking, branches, undo, late joins and saved sessions. Many tests compare a run with an
//! oracle that replays its commands from the start, without keyframes or branches.

mod joining;
mod long;
mod manual;
mod plays;
mod random;
mod world;
