//! What a file says at its start and in its script alike: times, and the settings of the network.

use crate::simulation::{Chance, DelayRange, Millis, NetworkChange};

use super::fields::{Field, Object, Read};
use super::limits;

/// What is demanded of a scenario.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Demand {
    /// What a scenario needs: an acceptor at least.
    Complete,
    /// Nothing, as while somebody builds a cluster: what was done there must be read again, however
    /// much it is, if only the session that it is kept in is not too large.
    Unfinished,
}

impl Demand {
    pub fn bytes(self) -> usize {
        match self {
            Demand::Complete => limits::FILE,
            Demand::Unfinished => limits::KEPT,
        }
    }

    /// Entries of the script, and as many that were asked for.
    pub fn commands(self) -> usize {
        match self {
            Demand::Complete => limits::SCRIPT,
            Demand::Unfinished => limits::KEPT,
        }
    }

    /// The latest time, in milliseconds.
    fn latest(self) -> u64 {
        match self {
            Demand::Complete => limits::MILLIS.into(),
            Demand::Unfinished => limits::LATEST,
        }
    }
}

/// A time.
pub fn millis(field: &Field, demand: Demand) -> Read<Millis> {
    Ok(Millis(field.whole(0..=demand.latest())?))
}

/// The settings of the network that can change while it runs.
pub fn network_change(network: &Object) -> Read<NetworkChange> {
    let chance = |name| match network.get(name) {
        Some(field) => {
            let share = field.number(0.0..=1.0)?;
            // The cluster counts in whole parts, for floats could differ from machine to machine.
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

/// A range such as `[40, 80]`.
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

/// A range of delays, as [`delay_range`] reads it.
pub fn delay_json(delay: DelayRange) -> String {
    format!("[{}, {}]", delay.shortest(), delay.longest())
}

/// A chance with at most six digits, for it is in parts per million.
pub fn chance_json(chance: Chance) -> String {
    let parts = chance.per_million();
    let digits = format!("{}.{:06}", parts / 1_000_000, parts % 1_000_000);
    digits.trim_end_matches('0').trim_end_matches('.').into()
}

/// The name of something in its list.
pub fn named<T: PartialEq>(names: &[(&'static str, T)], wanted: T) -> &'static str {
    let found = names.iter().find(|(_, known)| *known == wanted);
    found.map_or("", |(name, _)| name)
}
