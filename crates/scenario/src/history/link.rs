//! The link format: a whole run, with all its branches, as text that fits into a URL fragment.
//!
//! A link stores the *inputs* of a run and none of its states: the cluster's setup and seed, the scenario's script, the
//! user's commands on each branch with their positions, and the cursor. Opening a link replays those inputs. The
//! simulation is deterministic, so the receiver sees exactly what the sender saw. This keeps links short, and
//! independent of how states are represented in memory. A saved session stores its runs in the same format, with higher
//! limits and without compression.
//!
//! # The format
//!
//! ```text
//! link = version character, base64url(payload, checksum)
//! ```
//!
//! - The version is `1` for single-decree Paxos. It is `2` for any other protocol, whose payload starts with a byte
//!   that names the protocol. It is `3` for a long link, and for the run of a text script, which has a command for every
//!   message: that payload is like version 2's, with ordinals as differences (`link/ordinals.rs`), and compressed with
//!   DEFLATE.
//! - The payload is a sequence of variable-length integers, strings and lists (`link/bytes.rs`). `link/wire.rs` lists
//!   its fields in order, and `link/command.rs` encodes commands.
//! - The checksum has two bytes. It detects a link that was truncated or mistyped, which might otherwise open as a
//!   different run.
//! - The base64url encoding has no padding.
//!
//! To save space, most times and positions are stored as differences, each proposed value is stored once, and a branch
//! refers to the commands that it shares with an earlier branch.
//!
//! # Old links keep working
//!
//! A link contains everything that affects the course of the run, even where it matches a built-in scenario. It
//! therefore replays the same way after the library has changed. Only presentation (title, summary, notes,
//! expectations, end time and the places of unmoved processes) may be omitted, and is then taken from the current
//! built-in scenario with the same id. Tests open the links of earlier releases to enforce this. The generated captions
//! of a text script are stored, but are generated again when the link is opened, so that they are in the reader's
//! language.
//!
//! # Links are untrusted
//!
//! Opening a link checks, in this order:
//!
//! 1. its length, against [`LINK_LIMIT`];
//! 2. its version, encoding and checksum;
//! 3. that its contents would be valid in a scenario file (`link/check.rs`);
//! 4. that every branch can be replayed, at a total cost of at most
//!    [`LINK_EVENTS`](crate::scenario::limits::LINK_EVENTS) events, which takes about 50 ms in a browser.
//!
//! Any failure rejects the whole link with a one-sentence error.

mod bytes;
mod check;
mod command;
mod limits;
mod narration;
mod ordinals;
mod read;
mod wire;
mod write;

use std::sync::Arc;

use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;

use crate::protocol::Protocol;
use crate::scenario::text::recaption;
use crate::scenario::{Authoring, Scenario, ScenarioError};
use crate::simulation::Command;

use super::run::restore::{RebuildError, ReplayBudget, RunInputs};
use super::{Branch, Position, Run, hash};
use limits::Version;

pub use limits::LINK_PROCESSES;
pub(super) use limits::LinkLimits;

/// The maximum length of a link, in characters. Browsers accept much longer URLs, but mail and chat programs often do
/// not.
pub const LINK_LIMIT: usize = 8_000;
/// The length above which a link is compressed. Such a link consists mostly of captions.
const MAX_UNCOMPRESSED: usize = 1_500;
/// The level of compression, from 0 to 10.
const COMPRESSION: u8 = 9;

impl<P: Protocol> Run<P> {
    /// Encodes the run as a link: the text that follows the `#` in a URL.
    ///
    /// The result may exceed the limits of [`Run::from_link`]. Call that function to find out.
    pub fn to_link(&self) -> String {
        if !self.scenario().setup.extensions.is_scripted && !self.has_source() {
            let link = self.to_uncompressed_link();
            if link.len() <= MAX_UNCOMPRESSED {
                return link;
            }
        }
        let payload = write::run(self, Version::Three);
        encode(Version::Three, compress_to_vec(&payload, COMPRESSION))
    }

    /// Encodes the run as a saved session or the editor's document stores it.
    #[doc(hidden)]
    pub fn to_uncompressed_link(&self) -> String {
        // Single-decree Paxos uses version 1, so that its links are the same as in earlier releases.
        let version = match wire::is_version_one(self.scenario().setup.protocol) {
            true => Version::One,
            false => Version::Two,
        };
        encode(version, write::run(self, version))
    }
}

fn encode(version: Version, mut payload: Vec<u8>) -> String {
    payload.extend(checksum(&payload));
    let mut link = String::from(version.character());
    bytes::to_base64url(&payload, &mut link);
    link
}

impl Run {
    /// Decodes a link and replays its run.
    ///
    /// # Errors
    /// Fails with a one-sentence message if the link has an unknown version, is damaged, describes an impossible run,
    /// or exceeds a limit.
    pub fn from_link(link: &str) -> Result<Self, ScenarioError> {
        let error = |why: String| Err(ScenarioError(why));
        // Check the length first, so that an oversized link is never decoded.
        let length = link.chars().count();
        if length > LINK_LIMIT {
            return error(format!(
                "the link has {length} characters, but the limit is {LINK_LIMIT}"
            ));
        }
        Self::from_long_link(link, &mut LinkLimits::of_links())
    }

    /// Like [`Run::from_link`], but for a link of any length and with the given limits.
    pub(super) fn from_long_link(
        link: &str,
        limits: &mut LinkLimits,
    ) -> Result<Self, ScenarioError> {
        let Unplayed {
            mut inputs,
            mut authoring,
        } = Unplayed::read(link, limits)?;
        recaption(Arc::make_mut(&mut inputs.scenario), &mut authoring);
        let run = Run::rebuild(inputs, &mut limits.budget);
        narrated(run, authoring)
    }
}

/// Attaches the author's notes from the link (`authoring`) to a rebuilt run. If rebuilding failed, turns the error into
/// a sentence that counts branches from 1.
fn narrated<P: Protocol>(
    run: Result<Run<P>, RebuildError>,
    authoring: Authoring,
) -> Result<Run<P>, ScenarioError> {
    let mut run = run.map_err(|RebuildError { branch, why }| {
        let which = branch.map_or(0, |index| index + 1);
        ScenarioError(format!("the link's branch {which} {why}"))
    })?;
    run.set_authoring(authoring);
    Ok(run)
}

/// A decoded link that has not been replayed yet. The caller replays it with a protocol that links cannot name, such as
/// a user's JavaScript program.
#[doc(hidden)]
#[derive(Clone)]
pub struct Unplayed {
    inputs: RunInputs,
    authoring: Authoring,
}

impl Unplayed {
    /// Decodes a link of any length.
    pub fn of(link: &str) -> Result<Self, ScenarioError> {
        // Decoding replays nothing, so the budget for replaying can be 0.
        Self::read(link, &LinkLimits::of_sessions(0))
    }

    /// Returns the link's scenario.
    pub fn scenario(&self) -> &Scenario {
        &self.inputs.scenario
    }

    /// Returns the commands and the end position of each branch.
    pub fn branches(&self) -> Vec<(Vec<(Position, Command)>, Position)> {
        let commands_and_end = |branch: &Branch| {
            let commands = branch.commands.range(0..branch.commands.len());
            (
                commands.map(|it| (it.at, it.command.clone())).collect(),
                branch.end,
            )
        };
        self.inputs.branches.iter().map(commands_and_end).collect()
    }

    /// Replays the link from `start`, a new run of its scenario. Fails if the replay would cost more than `work`, a
    /// budget that counts events plus a surcharge for expensive operations.
    pub fn play<P: Protocol>(self, start: &Run<P>, work: u64) -> Result<Run<P>, ScenarioError> {
        narrated(
            Run::rebuild_from(start, self.inputs, &mut ReplayBudget::at_most(work)),
            self.authoring,
        )
    }

    /// Decodes and validates a link, but does not replay it.
    fn read(link: &str, limits: &LinkLimits) -> Result<Self, ScenarioError> {
        let error = |why: String| Err(ScenarioError(why));
        let mut versions = [Version::One, Version::Two, Version::Three].into_iter();
        let known = versions.find_map(|its| Some((its, link.strip_prefix(its.character())?)));
        let Some((version, rest)) = known else {
            let first: String = link.chars().take(1).collect();
            return error(format!(
                "the link begins with “{first}”, but the known versions are 1, 2 and 3"
            ));
        };
        let Some(bytes) = bytes::from_base64url(rest) else {
            return error("the link is damaged: it is cut off or has invalid characters".into());
        };
        let payload = match bytes.split_last_chunk() {
            // Mail programs truncate long URLs. Without the checksum, half a link might open as a different run.
            Some((payload, sum)) if *sum == checksum(payload) => payload,
            _ => return error("the link is damaged: some of it is missing or was changed".into()),
        };
        let payload = match version {
            Version::Three => decompress_to_vec_with_limit(payload, limits.inflated).ok(),
            Version::One | Version::Two => Some(payload.to_vec()),
        };
        let Some(payload) = payload else {
            return error("the link's compressed data is invalid or too large".into());
        };
        let (inputs, authoring) = read::inputs(version, &mut bytes::Reader::new(&payload), limits)?;
        Ok(Self { inputs, authoring })
    }
}

/// Computes the FNV-1a hash, folded to two bytes.
fn checksum(bytes: &[u8]) -> [u8; 2] {
    let sum = hash::extend(hash::EMPTY, bytes);
    ((sum >> 16) as u16 ^ sum as u16).to_be_bytes()
}
