//! A run as a link: all that was chosen, as text that fits into an address. A kept session has its runs
//! as links, too, of any length.
//!
//! A link holds choices and no states: the cluster and its settings, the scenario's script, each
//! branch as its commands with their places, and the moment that is shown. To open it is to play
//! it again, so it shows what the sender saw, whatever may change about how states are stored.
//!
//! # The format
//!
//! The first character is the version: 1 for Paxos, 2 if another protocol has to be named. The rest is
//! base64url without padding, of what `link/wire.rs` lists, and two bytes of checksum, so that what was
//! cut off or mistyped on its way is said to be just that.
//!
//! # Old links keep working
//!
//! Whatever decides how a run goes is in its link, also where it is as in a scenario of the
//! library, so a library that has changed since plays the same. Only what is there to be read
//! (title, summary, notes, expectations, the end) and where nobody has moved a process may be left
//! to the library's scenario of that id, as it is when the link is opened. The golden links of the
//! tests hold this to account.
//!
//! # Links from strangers
//!
//! A link is believed in nothing. It has a limit of characters, and of what it may make to be played
//! ([`LINK_EVENTS`](crate::scenario::limits::LINK_EVENTS)), which takes about 50 ms in a browser; all else keeps to what a scenario
//! file may say. What is wrong is said in one sentence, and nothing of such a link is shown.

mod bytes;
mod check;
mod command;
mod limits;
mod narration;
mod read;
mod wire;
mod write;

use crate::protocol::Protocol;
use crate::scenario::{Narration, Scenario, ScenarioError};
use crate::simulation::Command;

use super::run::restore::{Choices, Playing, Wrong};
use super::{Branch, Position, Run};
use limits::Version;

pub use limits::LINK_PROCESSES;
pub(super) use limits::LinkLimits;

/// The most characters of a link. Browsers take far longer addresses; mail, chats and what else
/// carries links on their way often do not.
pub const LINK_LIMIT: usize = 8_000;

impl<P: Protocol> Run<P> {
    /// The run as a link: what follows the `#` of an address.
    ///
    /// It may be too long to be opened: [`Run::from_link`] knows.
    pub fn to_link(&self) -> String {
        let mut bytes = write::run(self);
        bytes.extend(checksum(&bytes));
        // Paxos stays version 1, so that links made before there was another protocol are still the
        // same.
        let version = match wire::is_version_one(self.scenario().setup.protocol) {
            true => Version::One,
            false => Version::Two,
        };
        let mut link = String::from(version.character());
        bytes::to_characters(&bytes, &mut link);
        link
    }
}

impl Run {
    /// The run of a link.
    ///
    /// # Errors
    /// If it is no link of a version that is known, is damaged, says something impossible, or asks
    /// for more than the limits: a sentence that says what is wrong.
    pub fn from_link(link: &str) -> Result<Self, ScenarioError> {
        let wrong = |why: String| Err(ScenarioError(why));
        // Asked first: what is too long is not even decoded.
        let length = link.chars().count();
        if length > LINK_LIMIT {
            return wrong(format!(
                "the link has {length} characters, but the limit is {LINK_LIMIT}"
            ));
        }
        Self::from_long_link(link, &mut LinkLimits::of_links())
    }

    /// The run of a link of any length.
    pub(super) fn from_long_link(
        link: &str,
        limits: &mut LinkLimits,
    ) -> Result<Self, ScenarioError> {
        let Unplayed { choices, narration } = Unplayed::read(link, limits)?;
        let run = Run::rebuild(choices, &mut limits.playing);
        narrated(run, narration)
    }
}

fn narrated<P: Protocol>(
    run: Result<Run<P>, Wrong>,
    narration: Option<Narration>,
) -> Result<Run<P>, ScenarioError> {
    let mut run = run.map_err(|Wrong { branch, why }| {
        let which = branch.map_or(0, |index| index + 1);
        ScenarioError(format!("the link's branch {which} {why}"))
    })?;
    run.set_narration(narration);
    Ok(run)
}

/// What a link says, before it has been played with a protocol that the link does not name.
#[doc(hidden)]
#[derive(Clone)]
pub struct Unplayed {
    choices: Choices,
    narration: Option<Narration>,
}

impl Unplayed {
    /// Reads a link of any length.
    pub fn of(link: &str) -> Result<Self, ScenarioError> {
        Self::read(link, &LinkLimits::of_sessions(0))
    }

    /// The scenario.
    pub fn scenario(&self) -> &Scenario {
        &self.choices.scenario
    }

    /// The commands and the end of each branch.
    pub fn lines(&self) -> Vec<(Vec<(Position, Command)>, Position)> {
        let line = |branch: &Branch| {
            let commands = branch.commands.range(0..branch.commands.len());
            (
                commands.map(|it| (it.at, it.command.clone())).collect(),
                branch.end,
            )
        };
        self.choices.branches.iter().map(line).collect()
    }

    /// Plays it from a new run of its scenario, if that costs no more than `work`.
    pub fn play<P: Protocol>(self, start: &Run<P>, work: u64) -> Result<Run<P>, ScenarioError> {
        narrated(
            Run::rebuild_from(start, self.choices, &mut Playing::at_most(work)),
            self.narration,
        )
    }

    fn read(link: &str, limits: &LinkLimits) -> Result<Self, ScenarioError> {
        let wrong = |why: String| Err(ScenarioError(why));
        let mut versions = [Version::One, Version::Two].into_iter();
        let known = versions.find_map(|its| Some((its, link.strip_prefix(its.character())?)));
        let Some((version, rest)) = known else {
            let first: String = link.chars().take(1).collect();
            return wrong(format!(
                "the link begins with “{first}”, but the known versions are 1 and 2"
            ));
        };
        let Some(bytes) = bytes::from_characters(rest) else {
            return wrong("the link is damaged: it is cut off or has invalid characters".into());
        };
        match bytes.split_last_chunk() {
            // Mail programs cut long addresses. Without the sum half a link might open as another
            // run.
            Some((said, sum)) if *sum == checksum(said) => {
                let (choices, narration) =
                    read::choices(version, &mut bytes::Reader::new(said), limits)?;
                Ok(Self { choices, narration })
            }
            _ => wrong("the link is damaged: some of it is missing or was changed".into()),
        }
    }
}

/// FNV-1a, folded to two bytes.
fn checksum(bytes: &[u8]) -> [u8; 2] {
    let sum = bytes.iter().fold(0x811c_9dc5_u32, |sum, byte| {
        (sum ^ u32::from(*byte)).wrapping_mul(0x0100_0193)
    });
    ((sum >> 16) as u16 ^ sum as u16).to_be_bytes()
}
