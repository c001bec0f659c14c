//! Reads and writes values that appear both in a scenario's setup and in its script: times and network settings.

use crate::simulation::{Chance, DelayRange, Millis, NetworkChange};

use super::fields::{Field, Object, Read};
use super::limits;

/// How strictly a scenario is validated, which depends on where it comes from.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Strictness {
    /// For a scenario file: the normal limits apply, and there must be an acceptor.
    Complete,
    /// For a share link or saved session, whose cluster may be half built. Higher limits apply, because the parser must
    /// accept whatever the user was able to do in a run.
    Unfinished,
}

impl Strictness {
    /// Returns the maximum size of the scenario's JSON text, in bytes.
    pub fn bytes(self) -> usize {
        match self {
            Strictness::Complete => limits::FILE,
            Strictness::Unfinished => limits::KEPT,
        }
    }

    /// Returns the maximum number of commands. The limit applies separately to the script and to the list of commands
    /// that a user gave during a recorded run.
    pub fn commands(self) -> usize {
        match self {
            Strictness::Complete => limits::SCRIPT,
            Strictness::Unfinished => limits::KEPT,
        }
    }

    /// Returns the maximum time, in milliseconds.
    fn latest(self) -> u64 {
        match self {
            Strictness::Complete => limits::MILLIS.into(),
            Strictness::Unfinished => limits::LATEST,
        }
    }
}

/// Reads a time in milliseconds.
pub fn millis(field: &Field, strictness: Strictness) -> Read<Millis> {
    Ok(Millis(field.whole(0..=strictness.latest())?))
}

/// Reads the network settings that can change during a run: delay, loss and duplication.
pub fn network_change(network: &Object) -> Read<NetworkChange> {
    let chance = |name| match network.get(name) {
        Some(field) => {
            let share = field.number(0.0..=1.0)?;
            // The simulator uses integer parts per million, because floating-point results could differ between
            // machines.
            let parts = (share * 1e6).round() as u32;
            Ok(Chance::per_million_of(parts))
        }
        None => Ok(None),
    };
    let delay = network.get("delay");
    Ok(NetworkChange {
        delay: delay.map(|field| delay_range(&field)).transpose()?,
        loss: chance("loss")?,
        duplicate: chance("duplicate")?,
    })
}

/// Reads a range of delays such as `[40, 80]`.
pub fn delay_range(field: &Field) -> Read<DelayRange> {
    let mut ends = Vec::new();
    for item in field.items(2)? {
        ends.push(item.of(field).small(0..=limits::MILLIS)?);
    }
    let [shortest, longest] = ends[..] else {
        return field.wrong("must have two entries: the shortest and longest delay");
    };
    match DelayRange::new(shortest, longest) {
        Ok(range) => Ok(range),
        Err(_) => field.wrong(format_args!(
            "is [{shortest}, {longest}], but must list the shorter delay first"
        )),
    }
}

/// Formats a range of delays as [`delay_range`] reads it.
pub fn delay_json(delay: DelayRange) -> String {
    format!("[{}, {}]", delay.shortest(), delay.longest())
}

/// Formats a probability with at most six decimals, since it is stored in parts per million.
pub fn chance_json(chance: Chance) -> String {
    let parts = chance.per_million();
    let digits = format!("{}.{:06}", parts / 1_000_000, parts % 1_000_000);
    digits.trim_end_matches('0').trim_end_matches('.').into()
}

/// Returns the name of `wanted` in a table of names.
pub fn named<T: PartialEq>(names: &[(&'static str, T)], wanted: T) -> &'static str {
    let found = names.iter().find(|(_, known)| *known == wanted);
    found.map_or("", |(name, _)| name)
}
