//! Reads and writes the commands in a scenario file's script. Each is an object whose `do` field names its kind.

use std::sync::Arc;

use litemap::LiteMap;

use crate::base::{Amnesia, ProcessId};
use crate::protocol::multi::Request;
use crate::protocol::{Change, Kind};
use crate::simulation::{
    Command, Link, MessageId, Millis, NetworkChange, Nth, ProcessSpec, Selector, Setup, is_blank,
};

use super::fields::{Field, Object, Read, one_of, quoted};
use super::json::{list, quote};
use super::settings::{
    Strictness, chance_json, delay_json, delay_range, millis, named, network_change,
};
use super::{Asked, Scenario, ScenarioError, json, limits};

/// The names of what a crash can erase.
pub const AMNESIA: [(&str, Amnesia); 3] = [
    ("all", Amnesia::ALL),
    ("promise", Amnesia::PROMISE),
    ("vote", Amnesia::VOTE),
];

/// The name of each kind of command, with all fields that it may have. `at` and `do` always come first.
pub const FORMS: [(&str, &[&str]); 19] = [
    ("propose", &["at", "do", "process", "value"]),
    ("crash", &["at", "do", "process", "amnesia"]),
    ("restart", &["at", "do", "process"]),
    ("timeout", &["at", "do", "process"]),
    ("join", &["at", "do", "process"]),
    ("cancel", &["at", "do", "entry"]),
    ("cut", &["at", "do", "from", "to", "oneWay"]),
    ("heal", &["at", "do", "from", "to", "oneWay"]),
    ("partition", &["at", "do", "groups"]),
    ("drop", &["at", "do", "message"]),
    ("duplicate", &["at", "do", "message"]),
    ("hold", &["at", "do", "message"]),
    ("release", &["at", "do", "message"]),
    ("deliver", &["at", "do", "message"]),
    ("delay", &["at", "do", "message", "by"]),
    ("network", &["at", "do", "delay", "loss", "duplicate"]),
    ("link", &["at", "do", "from", "to", "oneWay", "delay"]),
    ("reconfigure", &["at", "do", "process", "add", "remove"]),
    ("clock", &["at", "do", "process", "speed"]),
];

/// The context for parsing commands: the id of each process by its name, and how to validate proposed values.
pub struct Names<'a> {
    processes: LiteMap<&'a str, ProcessId>,
    /// Whether proposed values must be valid commands of a replicated log.
    log: bool,
}

impl<'a> Names<'a> {
    pub fn of(setup: &'a Setup) -> Self {
        let names = setup
            .processes
            .iter()
            .map(|ProcessSpec { name, .. }| &**name);
        let mut processes = LiteMap::new();
        for (name, id) in names.zip(setup.ids()) {
            processes.insert(name, id);
        }
        Self {
            processes,
            log: setup.protocol.has_log() && !setup.extensions.is_textbook,
        }
    }

    /// Like [`Names::of`], but validates the commands of a replicated log only in a scenario file, because a saved run
    /// may contain anything that the user typed.
    pub fn with_strictness(setup: &'a Setup, strictness: Strictness) -> Self {
        let names = Self::of(setup);
        Self {
            log: names.log && strictness == Strictness::Complete,
            ..names
        }
    }

    fn find(&self, field: &Field) -> Read<ProcessId> {
        // Apply no length limit: "no such process" is the more helpful error for an overlong name.
        let name = field.text(usize::MAX)?;
        match self.processes.get(name) {
            Some(&id) => Ok(id),
            None => field.wrong(format_args!(
                "is {}, but there is no such process",
                quoted(name)
            )),
        }
    }
}

/// Reads one entry of `script`.
pub fn entry(field: &Field, names: &Names, strictness: Strictness) -> Read<(Millis, Command)> {
    let (entry, what) = form(field, &[])?;
    let at = millis(&entry.need("at")?, strictness)?;
    Ok((at, command(what, field, &entry, names)?))
}

/// Reads one entry of `asked`, the list of commands that a user gave during a run. Such an entry is like one of
/// `script`, with an extra field `after`: the number of events before the command.
pub fn entry_after(field: &Field, names: &Names, strictness: Strictness) -> Read<Asked> {
    let (entry, what) = form(field, &["after"])?;
    Ok(Asked {
        at: millis(&entry.need("at")?, strictness)?,
        // `limits::SEED` is the largest integer that every JSON parser reads exactly, so it suits any large number.
        after: entry.need("after")?.whole(0..=limits::SEED)?,
        command: command(what, field, &entry, names)?,
    })
}

/// Reads an entry's kind, and checks that it has only that kind's fields and those in `more`.
fn form<'a>(field: &'a Field<'a>, more: &[&'static str]) -> Read<(Object<'a>, &'static str)> {
    // The allowed fields depend on the kind, so read `do` first.
    let what = field.peek("do")?;
    let form = what.as_text().and_then(|what| {
        let mut forms = FORMS.iter();
        forms.find(|(name, _)| *name == what)
    });
    let Some(&(what, fields)) = form else {
        // If `do` is not even a string, say that instead of listing the kinds.
        what.text(usize::MAX)?;
        let known = one_of(FORMS.iter().map(|(name, _)| *name));
        return what.wrong(format_args!("is {}, but must be {known}", what.shown()));
    };
    let entry = field.object(&[fields, more].concat())?;
    Ok((entry, what))
}

impl Scenario {
    /// Parses one command for this scenario's cluster. `name` is its kind, as in a script's `do` field, and `needs` is
    /// a JSON object with its arguments.
    ///
    /// # Errors
    /// Fails if there is no such command, or a field is unknown, missing or invalid.
    pub fn command(&self, name: &str, needs: &str) -> Result<Command, ScenarioError> {
        parse_command(name, needs, &self.setup)
    }
}

/// Implements [`Scenario::command`].
fn parse_command(name: &str, needs: &str, setup: &Setup) -> Read<Command> {
    let form = FORMS.iter().find(|(known, _)| *known == name);
    let Some(&(what, fields)) = form else {
        let known = one_of(FORMS.iter().map(|(name, _)| *name));
        let why = format!("the command is {}, but must be {known}", quoted(name));
        return Err(ScenarioError(why));
    };
    let tree = json::parse(needs).map_err(|problem| {
        let why = problem.why;
        ScenarioError(format!("{what} is not valid JSON: {why}"))
    })?;
    let root = Field::alone(&tree);
    let field = root.called(what);
    // Skip `at` and `do`, the first two fields of every kind.
    let entry = field.object(fields.get(2..).unwrap_or_default())?;
    command(what, &field, &entry, &Names::of(setup))
}

/// Reads the arguments of a command of the kind `what`.
fn command(what: &str, field: &Field, entry: &Object, names: &Names) -> Read<Command> {
    let process = || names.find(&entry.need("process")?);
    Ok(match what {
        "propose" => {
            let value = entry.need("value")?;
            let text = value.text(limits::VALUE)?;
            if is_blank(text) {
                return value.wrong("must not be empty");
            }
            if names.log
                && let Err(why) = Request::parse(text)
            {
                return value.wrong(why);
            }
            Command::Propose {
                process: process()?,
                value: Arc::from(text),
            }
        }
        "crash" => Command::Crash {
            process: process()?,
            amnesia: amnesia(entry)?,
        },
        "restart" => Command::Restart {
            process: process()?,
        },
        "timeout" => Command::Timeout {
            process: process()?,
        },
        "join" => Command::Join {
            process: process()?,
        },
        "reconfigure" => {
            let servers = |name| {
                entry
                    .get(name)
                    .map_or(Ok(Vec::new()), |list| group(&list, names))
            };
            let change = Change {
                add: servers("add")?,
                remove: servers("remove")?,
            };
            if change.add.is_empty() && change.remove.is_empty() {
                return field.wrong("must add or remove a server");
            }
            let process = entry
                .get("process")
                .map(|its| names.find(&its))
                .transpose()?;
            Command::Reconfigure { process, change }
        }
        "clock" => Command::Clock {
            process: process()?,
            // The speed is a percentage of real time.
            speed: entry.need("speed")?.small(0..=100)? as u8,
        },
        // `entry` is an index into the script. Without it, all remaining entries are canceled.
        "cancel" => Command::Cancel {
            entry: match entry.get("entry") {
                // The longest script, that of a saved session, has at most `limits::KEPT` entries.
                Some(number) => Some(number.small(0..=limits::KEPT as u32)?),
                None => None,
            },
        },
        "cut" | "heal" | "partition" | "network" | "link" => {
            return of_network(what, field, entry, names);
        }
        _ => return of_message(what, field, entry, names),
    })
}

/// Reads a command that acts on a network link or on the whole network.
fn of_network(what: &str, field: &Field, entry: &Object, names: &Names) -> Read<Command> {
    // `heal` without any of these fields heals the whole network. If it has only some of them, the call to `link()`
    // below fails and names a missing one.
    let names_a_link = || {
        let mut fields = ["from", "to", "oneWay"].iter();
        fields.any(|name| entry.get(name).is_some())
    };
    Ok(match what {
        "cut" => Command::Cut {
            link: link(entry, names)?,
        },
        "heal" => Command::Heal {
            link: match names_a_link() {
                true => Some(link(entry, names)?),
                false => None,
            },
        },
        "partition" => Command::Partition {
            groups: groups(&entry.need("groups")?, names)?,
        },
        "link" => {
            let delay = entry.need("delay")?;
            Command::Link {
                link: link(entry, names)?,
                delay: match delay.is_null() {
                    true => None,
                    false => Some(delay_range(&delay)?),
                },
            }
        }
        _ => {
            let change = network_change(entry)?;
            if change == NetworkChange::default() {
                return field.wrong("must have at least one of delay, loss and duplicate");
            }
            Command::Network { change }
        }
    })
}

/// Reads a command that acts on one message or on all messages.
fn of_message(what: &str, field: &Field, entry: &Object, names: &Names) -> Read<Command> {
    let message = || message(&entry.need("message")?, names);
    let message_or_all = || {
        let given = entry.get("message");
        given.map(|its| self::message(&its, names)).transpose()
    };
    Ok(match what {
        "drop" => Command::Drop {
            message: message()?,
        },
        "duplicate" => Command::Duplicate {
            message: message()?,
        },
        "hold" => Command::Hold {
            message: message_or_all()?,
        },
        "release" => Command::Release {
            message: message_or_all()?,
        },
        "deliver" => Command::Deliver {
            message: message()?,
        },
        "delay" => Command::Delay {
            message: message()?,
            by: entry.need("by")?.small(1..=limits::MILLIS)?,
        },
        _ => return field.wrong("is not supported yet"),
    })
}

fn amnesia(entry: &Object) -> Read<Amnesia> {
    let Some(field) = entry.get("amnesia") else {
        return Ok(Amnesia::NONE);
    };
    match field.as_text() {
        Some(_) => field.word(&AMNESIA),
        None if field.bool().is_ok_and(|lost| !lost) => Ok(Amnesia::NONE),
        None => field.wrong("must be false, \"all\", \"promise\" or \"vote\""),
    }
}

fn link(entry: &Object, names: &Names) -> Read<Link> {
    let (from, to) = (names.find(&entry.need("from")?)?, entry.need("to")?);
    let link = Link {
        from,
        to: names.find(&to)?,
        one_way: match entry.get("oneWay") {
            Some(field) => field.bool()?,
            None => false,
        },
    };
    if link.from == link.to {
        return to.wrong("must differ from the sender: a process can always reach itself");
    }
    Ok(link)
}

fn groups(list: &Field, names: &Names) -> Read<Vec<Vec<ProcessId>>> {
    let mut groups = Vec::new();
    for item in list.items(limits::PROCESSES)? {
        groups.push(group(&item.of(list), names)?);
    }
    Ok(groups)
}

fn group(list: &Field, names: &Names) -> Read<Vec<ProcessId>> {
    let mut group = Vec::new();
    for item in list.items(limits::PROCESSES)? {
        group.push(names.find(&item.of(list))?);
    }
    Ok(group)
}

/// Reads a message selector: either a kind, sender, receiver and ordinal, or a message id.
fn message(field: &Field, names: &Names) -> Read<Selector> {
    let message = field.object(&["kind", "from", "to", "nth", "id"])?;
    if let Some(id) = message.get("id") {
        // The id identifies the message, so other fields could only contradict it.
        if message.len() > 1 {
            return field.wrong("must have either id, or kind, from, to and nth");
        }
        return Ok(Selector::Id(MessageId(id.whole(0..=limits::SEED)?)));
    }
    let kind = message.need("kind")?;
    let kind = kind.word(&Kind::ALL.map(|kind| (kind.name(), kind)))?;
    let from = names.find(&message.need("from")?)?;
    let to = names.find(&message.need("to")?)?;
    let nth = match message.get("nth") {
        Some(nth) => nth.small(1..=limits::NTH)?,
        None => 1,
    };
    Ok(Selector::Nth(Nth {
        kind,
        from,
        to,
        nth,
    }))
}

/// A field of a command, with its value as JSON.
type Written = (&'static str, String);

/// Returns a command's fields other than `at` and `do`.
pub fn arguments(setup: &Setup, command: &Command) -> Vec<Written> {
    let process = |id: ProcessId| ("process", text(&setup.spec(id).name));
    match command {
        Command::Propose { process: by, value } => vec![process(*by), ("value", text(value))],
        Command::Crash {
            process: who,
            amnesia,
        } => match *amnesia {
            Amnesia::NONE => vec![process(*who)],
            lost => vec![process(*who), ("amnesia", text(named(&AMNESIA, lost)))],
        },
        Command::Restart { process: who }
        | Command::Timeout { process: who }
        | Command::Join { process: who } => vec![process(*who)],
        Command::Reconfigure {
            process: asked,
            change,
        } => {
            let mut all: Vec<Written> = asked.map(process).into_iter().collect();
            for (name, servers) in [("add", &change.add), ("remove", &change.remove)] {
                let mut json = String::new();
                list(&mut json, servers, |into, &id| {
                    quote(into, &setup.spec(id).name)
                });
                all.extend((!servers.is_empty()).then_some((name, json)));
            }
            all
        }
        Command::Clock {
            process: whose,
            speed,
        } => vec![process(*whose), ("speed", speed.to_string())],
        Command::Cancel { entry } => {
            let entry = entry.map(|entry| ("entry", entry.to_string()));
            entry.into_iter().collect()
        }
        Command::Cut { link } | Command::Heal { link: Some(link) } => link_fields(setup, *link),
        Command::Partition { groups } => {
            let mut all = String::new();
            list(&mut all, groups, |into, group| {
                list(into, group, |into, &id| quote(into, &setup.spec(id).name));
            });
            vec![("groups", all)]
        }
        Command::Drop { message }
        | Command::Duplicate { message }
        | Command::Deliver { message }
        | Command::Hold {
            message: Some(message),
        }
        | Command::Release {
            message: Some(message),
        } => vec![selector(setup, *message)],
        Command::Delay { message, by } => vec![selector(setup, *message), ("by", by.to_string())],
        Command::Network { change } => {
            let chance = |name, chance: Option<_>| chance.map(|its| (name, chance_json(its)));
            let delay = change.delay.map(|delay| ("delay", delay_json(delay)));
            let (loss, duplicate) = (change.loss, change.duplicate);
            let all = [delay, chance("loss", loss), chance("duplicate", duplicate)];
            all.into_iter().flatten().collect()
        }
        Command::Link { link, delay } => {
            let mut all = link_fields(setup, *link);
            all.push(("delay", delay.map_or("null".into(), delay_json)));
            all
        }
        Command::Heal { link: None }
        | Command::Hold { message: None }
        | Command::Release { message: None } => Vec::new(),
    }
}

fn text(text: &str) -> String {
    let mut quoted = String::new();
    quote(&mut quoted, text);
    quoted
}

fn link_fields(setup: &Setup, link: Link) -> Vec<Written> {
    let name = |id| text(&setup.spec(id).name);
    let mut fields = vec![("from", name(link.from)), ("to", name(link.to))];
    if link.one_way {
        fields.push(("oneWay", "true".into()));
    }
    fields
}

fn selector(setup: &Setup, message: Selector) -> Written {
    let name = |id| text(&setup.spec(id).name);
    let json = match message {
        Selector::Id(id) => format!("{{\"id\": {}}}", id.0),
        Selector::Nth(Nth {
            kind,
            from,
            to,
            nth,
        }) => format!(
            "{{\"kind\": \"{}\", \"from\": {}, \"to\": {}, \"nth\": {nth}}}",
            kind.name(),
            name(from),
            name(to)
        ),
    };
    ("message", json)
}
