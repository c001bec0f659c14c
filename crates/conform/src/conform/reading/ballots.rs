//! Parses ballots (proposal numbers) as implementations write them in traces: numbers, tuples, objects and time-based
//! UUIDs.

use std::borrow::Cow;

use crate::scenario::json::{Json, Node};

use super::json_value::{Object, is_nothing, number, unquoted, word};
use super::tables::{NONE, TextList, Texts, sorted};

/// The notation of a ballot. All ballots of a trace must be of one kind, because different kinds cannot be compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Kind {
    /// A whole number, such as `7`.
    Number,
    /// A round and a proposer, such as `"1.P"`, `[1, "P"]` or `{"round": 1, "node": "P"}`.
    Tuple,
    /// A UUID of this version.
    Uuid(u8),
}

/// A ballot as the trace writes it. The derived `Ord` is only for lookup tables; `ties::Order` compares ballots as the
/// protocol does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Label {
    pub kind: Kind,
    /// The high and low 64 bits of the round, or of the UUID with its timestamp first.
    pub major: [u64; 2],
    /// For a tuple, its *tail*: the parts after the round, such as the proposer, joined by dots. This is an index into
    /// the trace's table of tails.
    pub tail: u32,
}

const SHAPES: &str = "must be a whole number, a tuple that begins with one such as [1,\"P\"] or \"1.P\", an object such as \
                      {\"round\":1,\"node\":\"P\"}, or a time-based UUID";
const UNORDERED: &str = "the order of its fields is unclear: name them with the most significant first, as in \
                         --map ballot=ballot.epoch+ballot.round";

/// Reads a ballot. Returns `None` for a spelling of "no ballot", such as `null` or `-1`. An error is a clause that
/// completes a message such as "ballot is X, but …".
pub fn read(node: &Node, tails: &mut Texts) -> Result<Option<Label>, &'static str> {
    if is_nothing(node) {
        return Ok(None);
    }
    if let Some(inner) = unquoted(node) {
        return read(&inner, tails);
    }
    let mut parts = Vec::with_capacity(2);
    match &node.json {
        Json::Text(text) => match uuid(text) {
            Some(label) => return label.map(Some),
            None => split(text, &mut parts),
        },
        _ => flatten(node, &mut parts)?,
    }
    let (first, rest) = parts.split_first().ok_or(SHAPES)?;
    // An empty or negative round means "no ballot".
    if first.is_empty()
        || first
            .strip_prefix('-')
            .is_some_and(|digits| digits.parse::<u128>().is_ok())
    {
        return Ok(None);
    }
    let label = Label::number(first.parse().map_err(|_| SHAPES)?);
    let tail = match rest {
        [] => return Ok(Some(label)),
        [only] => tails.whole(only),
        _ => tails.whole(&rest.join(".")),
    };
    Ok(Some(Label {
        kind: Kind::Tuple,
        tail,
        ..label
    }))
}

/// Splits a ballot that is written as `1.P`, `1,P`, `1:P` or `(1, 'P')`, and appends the pieces to `parts`.
fn split<'a>(text: &'a str, parts: &mut Vec<Cow<'a, str>>) {
    let is_bracketed = text.starts_with(['(', '[', '<', '{']);
    let text = match is_bracketed {
        true => text.trim_matches(['(', ')', '[', ']', '<', '>', '{', '}']),
        false => text,
    };
    let separates = |(at, c): &(usize, char)| *at > 0 && ".,:/-_@#| ".contains(*c);
    match text.char_indices().find(separates) {
        Some((_, ',')) => parts.extend(
            text.split(',')
                .map(|part| part.trim_matches([' ', '\'', '"']).into()),
        ),
        Some((at, _)) => parts.extend([text[..at].into(), text[at + 1..].into()]),
        None => parts.push(text.into()),
    }
}

/// Appends the numbers and strings of a nested value to `parts`, most significant first.
fn flatten<'a>(node: &'a Node, parts: &mut Vec<Cow<'a, str>>) -> Result<(), &'static str> {
    match &node.json {
        Json::Number(digits) => parts.push(number(digits).ok_or(SHAPES)?),
        Json::Text(text) => parts.push(Cow::Borrowed(text)),
        Json::Null => parts.push("".into()),
        Json::Bool(_) => return Err(SHAPES),
        Json::List(items) => items.iter().try_for_each(|item| flatten(item, parts))?,
        Json::Object(fields) => {
            for at in by_significance(fields)? {
                flatten(&fields[at as usize].1, parts)?;
            }
        }
    }
    Ok(())
}

/// Orders an object's fields from most to least significant, guessing from their names. Their order in the line means
/// nothing, because many encoders sort fields alphabetically.
fn by_significance(fields: &Object) -> Result<Vec<u32>, &'static str> {
    const OWNERS: [&str; 12] = [
        "node", "proposer", "leader", "server", "replica", "owner", "host", "peer", "uid", "pid",
        "proc", "name",
    ];
    // An epoch comes first, then the round, then an id, and the proposer's name last.
    let rank = |(name, value): &(Cow<str>, Node)| {
        let name = name.to_ascii_lowercase();
        let is_text = word(value).is_some_and(|text| text.parse::<i128>().is_err());
        match () {
            () if is_text || OWNERS.iter().any(|owner| name.contains(owner)) => 3,
            () if ["epoch", "era", "generation"].contains(&&*name) => 0,
            () if name.ends_with("id") => 2,
            () => 1,
        }
    };
    let ranks: Vec<u8> = fields.iter().map(rank).collect();
    let order = sorted(ranks.len(), &|one, other| ranks[one].cmp(&ranks[other]));
    let is_tied = order
        .array_windows()
        .any(|&[one, next]| ranks[one as usize] == ranks[next as usize]);
    if is_tied { Err(UNORDERED) } else { Ok(order) }
}

/// Reads a UUID. Returns `None` if the text is not one, and an error if it has no timestamp.
fn uuid(text: &str) -> Option<Result<Label, &'static str>> {
    if text.len() != 36 || text.split('-').map(str::len).ne([8, 4, 4, 4, 12]) {
        return None;
    }
    let bits = u128::from_str_radix(&text.replace('-', ""), 16).ok()?;
    let version = (bits >> 76 & 0xf) as u8;
    let major = match version {
        // A version 1 UUID begins with the lowest bits of its timestamp, so reorder them.
        1 => {
            let (low, middle, high) = (bits >> 96, bits >> 80 & 0xffff, bits >> 64 & 0xfff);
            (high << 48 | middle << 32 | low) << 64 | bits & u128::from(u64::MAX)
        }
        6 | 7 => bits,
        _ => {
            return Some(Err("a UUID without a timestamp cannot be ordered"));
        }
    };
    Some(Ok(Label {
        kind: Kind::Uuid(version),
        ..Label::number(major)
    }))
}

impl Label {
    pub fn number(number: u128) -> Self {
        let major = [(number >> 64) as u64, number as u64];
        Self {
            kind: Kind::Number,
            major,
            tail: NONE,
        }
    }

    /// Returns whether the round is 0.
    pub fn is_zero(&self) -> bool {
        self.major == [0, 0]
    }

    /// Formats the ballot for messages.
    pub fn show(&self, tails: &TextList) -> String {
        let [high, low] = self.major.map(u128::from);
        let bits = match self.kind {
            Kind::Number => return (high << 64 | low).to_string(),
            Kind::Tuple => return format!("{}.{}", high << 64 | low, tails.get(self.tail)),
            // Undo the reordering in `uuid`, and put the version back.
            Kind::Uuid(1) => {
                (high & 0xffff_ffff) << 96
                    | (high >> 32 & 0xffff) << 80
                    | 1 << 76
                    | high >> 48 << 64
                    | low
            }
            Kind::Uuid(_) => high << 64 | low,
        };
        let digits = format!("{bits:032x}");
        [0..8, 8..12, 12..16, 16..20, 20..32]
            .map(|group| &digits[group])
            .join("-")
    }
}
