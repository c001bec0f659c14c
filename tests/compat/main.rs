//! Tests the two promises of `docs/upgrading.md`: code that uses this project keeps working, and stored data opens
//! without loss.
//!
//! Each release has a folder named after its commit, with inputs and the results that the release produced. Never
//! regenerate those results from the current code: a failure here means that a user's code or data breaks.

#![cfg(not(target_arch = "wasm32"))]

mod authoring;
mod cli;
mod describe;
mod fixtures;
mod matching;
mod narration;
mod stored;
mod urls;

#[path = "1fe3534/client.rs"]
mod client_1fe3534;
#[path = "3deb79d/client.rs"]
#[expect(clippy::too_many_lines, reason = "a released client is never edited")]
mod client_3deb79d;
