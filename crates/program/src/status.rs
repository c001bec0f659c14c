//! The result of the optional `status()` function of a user's program, as `harness/status.js` reports it for one
//! server, and the set of replicated log slots that a server has committed. Slots count from 1.

use litemap::LiteMap;

use paxos_view::view::hues::HUES;
use serde::Deserialize;

/// A server's role, its term and the end of its log.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Eq)]
#[serde(default)]
pub struct Status {
    /// The role, in lowercase.
    pub role: String,
    pub term: String,
    /// The length of the log, if `status()` has returned a log.
    pub length: Option<u32>,
    /// The last entries of the log.
    entries: Vec<Option<LogEntry>>,
    /// If `status()` has failed, the error and its line. The other fields are then empty.
    pub error: Option<(String, u32)>,
}

/// The content of a slot, as text.
#[derive(Clone, Debug, Deserialize, PartialEq, Eq)]
pub struct LogEntry {
    pub term: String,
    pub command: String,
    /// The id and the text of the client command in the entry, if it has one.
    pub request: Option<Box<[String; 2]>>,
}

impl Status {
    pub fn is_leader(&self) -> bool {
        self.role == "leader"
    }

    /// Returns the entry in a slot, or `None` if the slot is empty or older than the reported entries.
    pub fn entry(&self, slot: u32) -> Option<&LogEntry> {
        let later = self.length?.checked_sub(slot)? as usize;
        self.entries.iter().rev().nth(later)?.as_ref()
    }

    /// Returns whether a slot is older than the reported entries.
    pub fn omits(&self, slot: u32) -> bool {
        slot as usize + self.entries.len() <= self.length.unwrap_or(0) as usize
    }
}

/// Returns the hue (color index) of a term. Consecutive terms get different hues, and term 0 has none.
pub fn hue_of(term: &str) -> Option<usize> {
    // A term that is not a number, such as `2.P`, counts as the sum of its bytes.
    let number: u64 = term
        .parse()
        .unwrap_or_else(|_| term.bytes().map(u64::from).sum());
    Some((number.checked_sub(1)? % HUES as u64) as usize)
}

/// A set of slots, which takes constant space while it has no gaps.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Slots {
    /// The set contains every slot up to and including this one.
    pub prefix: u32,
    /// The members after the first gap.
    later: LiteMap<u32, ()>,
}

impl Slots {
    pub fn insert(&mut self, slot: u32) {
        if slot > self.prefix {
            self.later.insert(slot, ());
        }
        while self.later.remove(&(self.prefix + 1)).is_some() {
            self.prefix += 1;
        }
    }

    pub fn contains(&self, slot: u32) -> bool {
        slot <= self.prefix || self.later.contains_key(&slot)
    }

    pub fn last(&self) -> u32 {
        self.later.last().map_or(self.prefix, |it| *it.0)
    }
}

/// Parses a key of `commit` as a slot number.
pub fn slot_of(key: &str) -> Option<u32> {
    key.parse().ok().filter(|it| (1..1 << 31).contains(it))
}
