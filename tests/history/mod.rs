//! Tests `history::Run`: seeking, branches, undo, processes that join a run in progress, and saved sessions. Many tests
//! compare a run with an oracle that replays its commands from the start, without branches or keyframes (the copies of
//! the cluster that make seeking fast).

mod joining;
mod long_runs;
mod manual;
mod oracle;
mod random;
mod undo_and_branches;
