//! The settings of a whole trace: the acceptors, the quorums, the protocol, and the user's claims, such as that no line
//! is missing. They come from options, header lines and the format's defaults.

use std::sync::Arc;

use crate::base::{Quorums, Roles, shorten};
use crate::protocol::{Mutation, Mutations, ProtocolName};
use crate::scenario::fields::{Field, one_of};
use crate::scenario::json::{Json, Node, parse_start};
use crate::scenario::read_quorum;
use crate::simulation::{PROCESS_LIMIT, ProcessSpec, Setup};

use super::changes::Changes;
use super::json_value::{Object, canonical, field, name, node, quoted, unquoted, word};
use super::variant::Variant;

/// The fields that define quorums, as in scenario files.
const QUORUM: [&str; 4] = ["phase1", "phase2", "weights", "shape"];
/// The header's fields that do not define quorums.
const OTHER_FIELDS: [&str; 7] = [
    "acceptors",
    "proposers",
    "protocol",
    "variants",
    "complete",
    "clock",
    "strict",
];

/// How the quorums are known, if at all.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Basis {
    /// An option or a header line declares the acceptors or the quorums.
    Declared,
    /// The format names the acceptors but cannot declare quorums, so majorities are assumed.
    Majorities,
    /// Not even the acceptors are known.
    Unknown,
}

/// The header, with the user's options applied.
#[derive(Clone, Debug)]
pub struct Header {
    pub protocol: ProtocolName,
    pub is_protocol_declared: bool,
    /// Quorums refer to acceptors by their positions in this list.
    pub acceptors: Vec<Arc<str>>,
    /// The quorums of the first *configuration*: the acceptors before any membership change.
    pub quorums: Quorums,
    /// The later configurations, each with its first slot, in slot order.
    pub changes: Vec<(u64, Quorums)>,
    pub basis: Basis,
    /// The proposers in tie-breaking order: within a round, a later one has the higher ballot.
    pub proposers: Vec<Arc<str>>,
    /// The declared safe variants of Paxos that the simulator implements.
    pub variants: Mutations,
    /// The declared safe variants that the validator can recognize in a trace.
    pub allowed: Vec<Variant>,
    /// Whether the user has declared that the trace has every promise and vote, or `None` if nothing is declared.
    pub complete: Option<bool>,
    /// Whether all timestamps come from one clock.
    pub has_shared_clock: bool,
    /// Whether an undeclared variant is a violation.
    pub is_strict: bool,
}

impl Header {
    pub fn is_complete(&self) -> bool {
        self.complete == Some(true)
    }
}

/// The header's fields as JSON text, by origin. The user's options take precedence over header lines, and header lines
/// over the format's defaults.
#[derive(Debug, Default)]
pub struct Declarations {
    options: Vec<(&'static str, String)>,
    lines: Vec<(&'static str, String)>,
    defaults: Vec<(&'static str, String)>,
    pub changes: Changes,
    /// The number of the first header line.
    pub line: Option<u32>,
}

/// Returns whether an object is a header line.
pub fn is_header(object: &Object) -> bool {
    let is_version = |version: &Node| matches!(version.json, Json::Number(_));
    field(object, "paxos")
        .is_some_and(|version| is_version(version) || field(object, "acceptors").is_some())
}

pub fn is_header_field(name: &str) -> bool {
    OTHER_FIELDS
        .iter()
        .chain(&QUORUM)
        .chain(&["paxos", "quorum", "from"])
        .any(|known| known.eq_ignore_ascii_case(name))
}

/// Returns the header field that an unknown name is probably a misspelling of. Ignoring such a field could change the
/// verdict.
pub fn misspelled_header_field(header: &Object, name: &str) -> Option<&'static str> {
    let name = name.to_ascii_lowercase();
    let distance = |known: &&str| {
        if name.len() < 40 {
            strsim::osa_distance(known, &name)
        } else {
            usize::MAX
        }
    };
    let absent = OTHER_FIELDS
        .into_iter()
        .chain(QUORUM)
        .filter(|known| field(header, known).is_none());
    let near = absent
        .min_by_key(distance)
        .filter(|known| distance(known) <= known.len() / 4);
    near.or(
        (name.contains("quorum") || name.contains("phase") || name == "q1" || name == "q2")
            .then_some("phase1 and phase2"),
    )
}

impl Declarations {
    /// Sets a field from the text of an option.
    pub fn option(&mut self, name: &str, text: &str) -> Result<(), String> {
        let known = || OTHER_FIELDS.into_iter().chain(QUORUM);
        let Some(name) = known().find(|known| *known == name) else {
            let known: Vec<&str> = known().collect();
            return Err(format!(
                "{name:?} is not one of {}",
                one_of(known.into_iter())
            ));
        };
        // Weights are written as in `A:2,B:1`.
        let json = match name {
            "weights" => {
                let pairs = text
                    .split(',')
                    .map(|pair| pair.rsplit_once(':').unwrap_or((pair, "")));
                let pairs = pairs.map(|(who, weight)| {
                    format!("{}:{}", quoted(who.trim()), scalar(weight.trim()))
                });
                format!("{{{}}}", pairs.collect::<Vec<_>>().join(","))
            }
            _ => scalar(text),
        };
        self.options.insert(0, (name, json));
        Ok(())
    }

    /// Sets a field unless an option or a header line sets it.
    pub fn default_to(&mut self, name: &'static str, json: String) {
        self.defaults.push((name, json));
    }

    /// Adds a line that declares acceptors from a slot on. Returns false if it is not such a line.
    pub fn add_change(&mut self, line: u32, object: &Object) -> Result<bool, String> {
        let (Some(from), Some(acceptors)) = (field(object, "from"), field(object, "acceptors"))
        else {
            return Ok(false);
        };
        if let Some(name) = QUORUM
            .iter()
            .chain(&["quorum"])
            .find(|name| field(object, name).is_some())
        {
            return Err(format!(
                "{name} cannot be combined with from: a later configuration uses majorities"
            ));
        }
        self.changes
            .add(line, from, names(acceptors, "acceptors")?)
            .map(|()| true)
    }

    /// Adds a header line. Returns false if it names other acceptors than an earlier one.
    pub fn add(&mut self, line: u32, object: &Object) -> Result<bool, String> {
        if let Some(version) = field(object, "paxos").filter(|version| word(version) != Some("1")) {
            let shown = Field::alone(version).shown();
            return Err(format!(
                "paxos is {shown}, but must be 1, the version of the trace format"
            ));
        }
        // A `from` field normally marks a membership change. But if no acceptors are declared yet and it is slot 0 or
        // 1, the line is an ordinary header.
        let is_first = !self.has_acceptors()
            && field(object, "from")
                .and_then(word)
                .is_some_and(|from| matches!(from, "0" | "1"));
        if !is_first && self.add_change(line, object)? {
            return Ok(true);
        }
        if !is_first && field(object, "from").is_some() {
            return Err(format!(
                "from needs acceptors, as in {}",
                super::changes::CHANGE
            ));
        }
        self.line.get_or_insert(line);
        let quorum = match field(object, "quorum").map(|node| &node.json) {
            Some(Json::Object(inner)) => {
                if let Some((unknown, _)) =
                    inner.iter().find(|(name, _)| !QUORUM.contains(&&**name))
                {
                    return Err(format!(
                        "quorum has {:?}, but may only have {}",
                        shorten(unknown, 40),
                        one_of(QUORUM.into_iter())
                    ));
                }
                inner
            }
            Some(_) => {
                return Err("quorum must be an object, such as {\"phase1\":2,\"phase2\":2}".into());
            }
            None => object,
        };
        let fields = OTHER_FIELDS
            .map(|name| (name, field(object, name)))
            .into_iter();
        for (name, value) in fields.chain(QUORUM.map(|name| (name, field(quorum, name)))) {
            let Some(value) = value else { continue };
            let json = canonical(value);
            match self.lines.iter_mut().find(|(known, _)| *known == name) {
                None => self.lines.push((name, json)),
                Some((_, known)) if *known == json => {}
                // If two headers disagree on whether the trace is complete, treat it as incomplete.
                Some((_, known)) if name == "complete" => *known = "false".into(),
                Some((_, known)) if name == "acceptors" => {
                    let known = parse_start(known).map_err(|problem| problem.why)?.0;
                    let (old, new) = (names(&known, name)?, names(value, name)?);
                    if old.len() != new.len() || !new.iter().all(|name| old.contains(name)) {
                        return Ok(false);
                    }
                }
                Some((_, known)) => {
                    let [json, known] = [&json, &*known].map(|text| shorten(text, 60));
                    return Err(format!(
                        "{name} is {json}, but an earlier header says {known}"
                    ));
                }
            }
        }
        Ok(true)
    }

    /// Returns whether an option or a header line sets this field.
    fn declares(&self, name: &str) -> bool {
        self.options
            .iter()
            .chain(&self.lines)
            .any(|(known, _)| *known == name)
    }

    /// Returns the line to blame for an error of [`Declarations::finish`], or 0 if an option is at fault.
    pub fn blame(&self, why: &str) -> u32 {
        self.line
            .filter(|_| !self.options.iter().any(|(name, _)| why.starts_with(name)))
            .unwrap_or(0)
    }

    /// Returns whether an option or a header line names the acceptors.
    pub fn has_acceptors(&self) -> bool {
        self.declares("acceptors")
    }

    /// Builds the header. `seen` returns the acceptors that the trace mentions.
    pub fn finish(&self, seen: impl FnOnce() -> Vec<Arc<str>>) -> Result<Header, String> {
        let mut fields = Vec::new();
        for (name, json) in self.options.iter().chain(&self.lines).chain(&self.defaults) {
            if field(&fields, name).is_none() {
                fields.push((
                    (*name).into(),
                    parse_start(json).map_err(|problem| problem.why)?.0,
                ));
            }
        }
        let get = |name| field(&fields, name);
        let list = |name| get(name).map_or(Ok(Vec::new()), |list| names(list, name));
        let flag = |name| {
            get(name)
                .map(|node| Field::alone(node).called(name).bool().map_err(|why| why.0))
                .transpose()
        };
        // If only the format's defaults name the acceptors, and no quorum is declared, majorities are merely assumed.
        let (mut acceptors, basis) = match get("acceptors") {
            None if self.line.is_some() => {
                return Err(
                    "acceptors is missing: list all acceptors, as in [\"A\",\"B\",\"C\"]".into(),
                );
            }
            None => (seen(), Basis::Unknown),
            Some(_)
                if self.line.is_some()
                    || !self.defaults.iter().any(|(name, _)| *name == "acceptors") =>
            {
                (list("acceptors")?, Basis::Declared)
            }
            Some(_) if QUORUM.iter().any(|name| self.declares(name)) => {
                (list("acceptors")?, Basis::Declared)
            }
            Some(_) => (list("acceptors")?, Basis::Majorities),
        };
        if acceptors.is_empty() {
            return Err("acceptors is empty".into());
        }
        let protocols =
            [ProtocolName::Paxos, ProtocolName::MultiPaxos].map(|its| (its.name(), its));
        let protocol =
            get("protocol").map(|node| Field::alone(node).called("protocol").word(&protocols));
        let protocol = protocol.transpose().map_err(|why| why.0)?;
        let clock = get("clock").map(|node| {
            Field::alone(node)
                .called("clock")
                .word(&[("shared", true), ("local", false)])
        });
        let (variants, allowed) = variants(&list("variants")?)?;
        Ok(Header {
            protocol: protocol.unwrap_or(ProtocolName::Paxos),
            is_protocol_declared: protocol.is_some(),
            quorums: quorums(
                if basis == Basis::Unknown {
                    &[]
                } else {
                    &fields
                },
                &acceptors,
            )?,
            changes: self.changes.quorums(&mut acceptors)?,
            acceptors,
            basis,
            proposers: list("proposers")?,
            variants,
            allowed,
            complete: flag("complete")?,
            has_shared_clock: clock.transpose().map_err(|why| why.0)? == Some(true),
            is_strict: flag("strict")? == Some(true),
        })
    }
}

/// Converts an option's text to JSON: unchanged if it already is JSON, and otherwise as a string.
fn scalar(text: &str) -> String {
    match parse_start(text) {
        Ok((_, length)) if length == text.len() => text.into(),
        _ => quoted(text),
    }
}

/// Resolves names to [`Header::variants`] and [`Header::allowed`].
fn variants(names: &[Arc<str>]) -> Result<(Mutations, Vec<Variant>), String> {
    let shown = |name: &str| {
        Variant::ALL
            .into_iter()
            .find(|variant| variant.name() == name)
    };
    if let Some(unknown) = names
        .iter()
        .find(|name| shown(name).is_none() && Mutation::variant(name).is_none())
    {
        let others = Mutation::variants()
            .map(Mutation::name)
            .filter(|name| shown(name).is_none());
        let known: Vec<&str> = Variant::ALL
            .map(Variant::name)
            .into_iter()
            .chain(others)
            .collect();
        return Err(format!(
            "variants has {unknown:?}, but may only have {}",
            one_of(known.into_iter())
        ));
    }
    let simulated = Mutations::of(names.iter().filter_map(|name| Mutation::variant(name)));
    Ok((
        simulated,
        names.iter().filter_map(|name| shown(name)).collect(),
    ))
}

/// Reads a list of names, or a string of names with commas between them.
fn names(list: &Node, field: &str) -> Result<Vec<Arc<str>>, String> {
    let inner = unquoted(list);
    let list = inner.as_ref().unwrap_or(list);
    let wrong = || {
        format!(
            "{field} is {}, but must be a list of names",
            Field::alone(list).shown()
        )
    };
    let all: Vec<&str> = match (&list.json, word(list)) {
        (Json::List(items), _) => items
            .iter()
            .map(name)
            .collect::<Option<_>>()
            .ok_or_else(wrong)?,
        (_, Some(text)) => text
            .split(',')
            .map(str::trim)
            .filter(|name| !name.is_empty())
            .collect(),
        _ => return Err(wrong()),
    };
    if all.len() > PROCESS_LIMIT {
        return Err(format!(
            "{field} has {} names, but the limit is {PROCESS_LIMIT}",
            all.len()
        ));
    }
    if let Some(twice) = (0..all.len()).find(|&at| all[..at].contains(&all[at])) {
        return Err(format!("{field} names {:?} twice", all[twice]));
    }
    Ok(all.into_iter().map(Arc::from).collect())
}

/// Reads the quorum fields with the parser for scenario files, in which these fields have the same meaning.
fn quorums(fields: &Object, acceptors: &[Arc<str>]) -> Result<Quorums, String> {
    let spec = |name: &Arc<str>| ProcessSpec {
        name: name.clone(),
        roles: Roles::ACCEPTOR,
    };
    let mut setup = Setup {
        processes: acceptors.iter().map(spec).collect(),
        ..Setup::default()
    };
    let own = fields.iter().filter(|(name, _)| QUORUM.contains(&&**name));
    let quorum = node(Json::Object(own.cloned().collect()));
    read_quorum(&Field::alone(&quorum), &mut setup).map_err(|why| why.0)?;
    setup.quorums().map_err(|why| why.to_string())
}
