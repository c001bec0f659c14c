//! Parses and validates a scenario file of version 1. [The parent module](super) lists its fields.

use std::sync::Arc;

use litemap::LiteMap;

use crate::base::ProcessId;
use crate::protocol::single::{Invariant, Kind};
use crate::protocol::{LeaseTerms, ProtocolName};
use crate::simulation::{
    Backoff, Command, Millis, PrepareTo, ProcessSpec, Roles, Setup, WINDOW_LIMIT, as_read, is_name,
};

use super::expect::{Expect, Expected};
use super::fields::{Field, Object, Read};
use super::json::{self, Position};
use super::notes::{Note, Occasion, Subject, When};
use super::script::{entry, entry_after};
use super::settings::{Strictness, millis, network_change};
use super::text::{Compiled, is_script};
use super::{PLANE_HEIGHT, PLANE_WIDTH, Place, Scenario, ScenarioError, layout, limits};

/// The default end time of a run.
pub const UNTIL: Millis = Millis(60_000);

/// The names of roles.
pub const ROLES: [(&str, Roles); 4] = [
    ("proposer", Roles::PROPOSER),
    ("acceptor", Roles::ACCEPTOR),
    ("learner", Roles::LEARNER),
    ("client", Roles::CLIENT),
];
/// The names of the backoff strategies.
pub const BACKOFFS: [(&str, Backoff); 3] = [
    ("none", Backoff::None),
    ("fixed", Backoff::Fixed),
    ("random", Backoff::Random),
];
/// The names of the options for which acceptors receive a `Prepare`.
pub const PREPARE_TO: [(&str, PrepareTo); 2] =
    [("all", PrepareTo::All), ("majority", PrepareTo::Majority)];

impl Scenario {
    /// Creates a scenario with the automatic layout, and without a title, captions (`notes`) or expectations.
    pub fn new(setup: Setup, script: Vec<(Millis, Command)>) -> Self {
        Self {
            id: String::new(),
            title: String::new(),
            summary: String::new(),
            places: layout::tidy(&setup.processes),
            setup,
            script,
            asked: Vec::new(),
            notes: Vec::new(),
            expect: Expect::default(),
            until: UNTIL,
        }
    }

    /// Parses a scenario from JSON, or compiles it from a text script such as a `.paxos` file.
    ///
    /// # Errors
    /// Fails if the text is neither, if a field is unknown, missing or invalid, or if a script's line cannot happen.
    pub fn parse(text: &str) -> Result<Self, ScenarioError> {
        if is_script(text) {
            return Compiled::of(text).checked();
        }
        Self::parse_json(text)
    }

    /// Like [`Scenario::parse`], but only for JSON. The code editor thus needs neither the compiler nor the protocols.
    #[doc(hidden)]
    pub fn parse_json(text: &str) -> Result<Self, ScenarioError> {
        read(text, Strictness::Complete)
    }

    /// Like [`Scenario::parse`], for a scenario from a share link or saved session. It has higher limits, and need not
    /// have an acceptor yet.
    ///
    /// # Errors
    /// Fails like [`Scenario::parse`].
    pub(crate) fn parse_unfinished(text: &str) -> Result<Self, ScenarioError> {
        read(text, Strictness::Unfinished)
    }

    /// Reads a scenario from JSON that is already parsed.
    #[doc(hidden)]
    pub fn from_field(root: &Field) -> Result<Self, ScenarioError> {
        scenario(root, Strictness::Complete)
    }

    /// Parses a scenario from the bytes of a file.
    ///
    /// # Errors
    /// Fails like [`Scenario::parse`], or if the bytes are not valid UTF-8.
    pub fn from_bytes(bytes: &[u8]) -> Result<Self, ScenarioError> {
        read_bytes(bytes)
    }
}

fn read_bytes(bytes: &[u8]) -> Read<Scenario> {
    check_size(bytes.len(), limits::FILE)?;
    // Decode only now that the size has been checked, because the input is untrusted.
    match std::str::from_utf8(bytes) {
        Ok(text) => Scenario::parse(text),
        Err(error) => Err(ScenarioError(format!(
            "the scenario is not valid UTF-8 at byte {}",
            error.valid_up_to() + 1
        ))),
    }
}

fn check_size(bytes: usize, limit: usize) -> Read<()> {
    if bytes > limit {
        return Err(ScenarioError(format!(
            "the scenario has {bytes} bytes, but the limit is {limit}"
        )));
    }
    Ok(())
}

fn read(text: &str, strictness: Strictness) -> Read<Scenario> {
    check_size(text.len(), strictness.bytes())?;
    let tree = json::parse(text).map_err(|problem| {
        let Position { line, column } = Position::of(text, problem.at);
        let why = problem.why;
        ScenarioError(format!(
            "the scenario is not valid JSON: {why} (line {line}, column {column})"
        ))
    })?;
    scenario(&Field::root(text, &tree), strictness)
}

/// The names of all top-level fields.
const FIELDS: [&str; 26] = [
    "version",
    "id",
    "title",
    "summary",
    "protocol",
    "seed",
    "processes",
    "quorum",
    "network",
    "rules",
    "retry",
    "heartbeat",
    "workload",
    "window",
    "lease",
    "script",
    "asked",
    "notes",
    "narration",
    "table",
    "view",
    "lang",
    "lesson",
    "expect",
    "until",
    "$schema",
];

fn scenario(root: &Field, strictness: Strictness) -> Read<Scenario> {
    // Check the version first, because another version may have other fields or other meanings.
    root.peek("version")?.whole(1..=1)?;
    // Reject a file with this field: it holds a user's JavaScript program, which only another crate can run.
    if let Ok(program) = root.peek("program") {
        return program.wrong("needs the paxos command or the module paxos-playground/program");
    }
    let file = root.object(&FIELDS)?;
    // Validate this field but ignore its value, which only text editors use.
    if let Some(schema) = file.get("$schema") {
        schema.text(limits::TEXT)?;
    }
    let text = |name, limit| match file.get(name) {
        Some(field) => field.text(limit).map(String::from),
        None => Ok(String::new()),
    };
    let (id, title) = (text("id", limits::ID)?, text("title", limits::TITLE)?);
    let summary = text("summary", limits::TEXT)?;
    // Commands refer to processes, so read the setup first, wherever it is in the file.
    let (setup, places) = self::setup(&file, strictness)?;
    let names = super::script::Names::with_strictness(&setup, strictness);
    let commands = strictness.commands();
    let script = list(&file, "script", commands, |item| {
        entry(item, &names, strictness)
    })?;
    let asked = list(&file, "asked", commands, |item| {
        entry_after(item, &names, strictness)
    })?;
    let notes = list(&file, "notes", limits::NOTES, |item| note(item, strictness))?;
    let expect = match file.get("expect") {
        Some(field) => expect(&field, setup.protocol)?,
        None => Expect::default(),
    };
    let until = match file.get("until") {
        Some(field) => millis(&field, strictness)?,
        None => UNTIL,
    };
    Ok(Scenario {
        id,
        title,
        summary,
        setup,
        places,
        script,
        asked,
        notes,
        expect,
        until,
    })
}

/// Reads an optional list of at most `limit` items. A missing list is empty.
pub(super) fn list<T>(
    file: &Object,
    name: &'static str,
    limit: usize,
    read: impl Fn(&Field) -> Read<T>,
) -> Read<Vec<T>> {
    let mut all = Vec::new();
    if let Some(list) = file.get(name) {
        for item in list.items(limit)? {
            all.push(read(&item.of(&list))?);
        }
    }
    Ok(all)
}

/// Reads the cluster's setup and the screen positions of its processes.
fn setup(file: &Object, strictness: Strictness) -> Read<(Setup, Vec<Place>)> {
    let mut setup = Setup::default();
    if let Some(protocol) = file.get("protocol") {
        let known = ProtocolName::ALL.map(|protocol| (protocol.name(), protocol));
        setup.protocol = protocol.word(&known)?;
    }
    if let Some(seed) = file.get("seed") {
        setup.seed = seed.whole(0..=limits::SEED)?;
    }
    if let Some(window) = file.get("window") {
        setup.extensions.window = Some(window.small(1..=WINDOW_LIMIT)?);
    }
    if let Some(field) = file.get("lease") {
        let lease = field.object(&["duration", "clockError"])?;
        let duration = lease.need("duration")?.small(1..=limits::MILLIS)?;
        let clock_error = lease.need("clockError")?;
        let terms = LeaseTerms {
            duration,
            clock_error: clock_error.small(0..=limits::MILLIS)?,
        };
        if terms.clock_error >= duration {
            return clock_error.wrong(format_args!(
                "must be less than the duration of {duration}, or no lease would be left"
            ));
        }
        setup.extensions.lease = Some(terms);
    }
    let places = processes(&file.need("processes")?, strictness, &mut setup)?;
    // The valid quorum sizes depend on the acceptors, so this comes after the processes.
    if let Some(quorum) = file.get("quorum") {
        super::quorums::read(&quorum, &mut setup)?;
    }
    if let Some(field) = file.get("network") {
        network(&field, &mut setup)?;
    }
    if let Some(field) = file.get("rules") {
        rules(&field, &mut setup)?;
    }
    if let Some(field) = file.get("retry") {
        let retry = field.object(&["timeout", "backoff"])?;
        if let Some(timeout) = retry.get("timeout") {
            setup.retry.timeout = Millis(u64::from(timeout.small(1..=limits::MILLIS)?));
        }
        if let Some(backoff) = retry.get("backoff") {
            setup.retry.backoff = backoff.word(&BACKOFFS)?;
        }
    }
    if let Some(every) = file.get("heartbeat") {
        setup.heartbeat = Some(Millis(u64::from(every.small(1..=limits::MILLIS)?)));
        if let Err(why) = setup.check_heartbeat() {
            // Report the error through the field, so that it has a line and column.
            return every.wrong(why.to_string().trim_start_matches("heartbeat "));
        }
    }
    if let Some(pause) = file.get("workload") {
        setup.workload = Some(Millis(u64::from(pause.small(1..=limits::MILLIS)?)));
        if !setup.protocol.has_log() {
            return pause.wrong("requires multi-paxos");
        }
    }
    // Check the constraints between fields, such as quorums that the acceptors cannot fill.
    setup.validate().map_err(|e| ScenarioError(e.to_string()))?;
    Ok((setup, places))
}

/// Reads the processes into `setup`, and returns their screen positions.
fn processes(list: &Field, strictness: Strictness, setup: &mut Setup) -> Read<Vec<Place>> {
    let mut places = Vec::new();
    let mut names = LiteMap::new_vec();
    for item in list.items(limits::PROCESSES)? {
        let field = item.of(list);
        let process = field.object(&["id", "roles", "late", "rounds", "labels", "x", "y"])?;
        let id = process.need("id")?;
        let name = id.text(limits::NAME)?;
        if strictness == Strictness::Complete && !is_name(name) {
            return id.wrong(
                "must have a visible character, and no control, invisible or text-direction characters",
            );
        }
        let name = Arc::<str>::from(name);
        // Compare names as they look on screen, since names that look alike would make descriptions of events
        // ambiguous. Old share links may have such names, so only files (`Complete`) are checked this way.
        let read = match strictness {
            Strictness::Complete => as_read(&name),
            _ => name.to_string(),
        };
        if names.insert(read, ()).is_some() {
            return id.wrong(format_args!("is \"{name}\", which is already in use"));
        }
        let roles = roles(&process.need("roles")?)?;
        if let Some(late) = process.get("late")
            && late.bool()?
        {
            if roles.acceptor && setup.extensions.window.is_none() {
                return late.wrong("must be false: an acceptor cannot join late without a window");
            }
            setup.late.insert(ProcessId(setup.processes.len() as u16));
        }
        super::ballots::read(
            &process,
            ProcessId(setup.processes.len() as u16),
            &mut setup.extensions,
        )?;
        setup.processes.push(ProcessSpec { name, roles });
        places.push(match (process.get("x"), process.get("y")) {
            (None, None) => None,
            (Some(x), Some(y)) => Some(Place {
                x: x.number(0.0..=PLANE_WIDTH)?,
                y: y.number(0.0..=PLANE_HEIGHT)?,
            }),
            _ => return field.wrong("must have both x and y, or neither"),
        });
    }
    let acceptor = setup
        .ids()
        .any(|id| setup.spec(id).roles.acceptor && !setup.late.contains(id));
    if strictness == Strictness::Complete && !acceptor {
        return list.wrong("must include an acceptor, or nothing can be chosen");
    }
    // The automatic layout depends on all processes, so compute it last.
    let tidy = layout::tidy(&setup.processes).into_iter();
    let places = places.into_iter().zip(tidy);
    Ok(places.map(|(given, tidy)| given.unwrap_or(tidy)).collect())
}

fn roles(list: &Field) -> Read<Roles> {
    let mut roles = Roles::default();
    for item in list.items(ROLES.len())? {
        let field = item.of(list);
        let role = field.word(&ROLES)?;
        let both = roles.and(role);
        if both == roles {
            return field.wrong("is listed twice");
        }
        roles = both;
    }
    if roles.is_empty() {
        return list.wrong("must name a proposer, acceptor, learner or client");
    }
    Ok(roles)
}

fn network(field: &Field, setup: &mut Setup) -> Read<()> {
    let network = field.object(&[
        "delay",
        "loss",
        "duplicate",
        "hold",
        "hand",
        "loopback",
        "scripted",
    ])?;
    let flag = |name, default| network.get(name).map_or(Ok(default), |flag| flag.bool());
    setup.network = setup.network.changed(&network_change(&network)?);
    setup.network.hold = flag("hold", false)?;
    setup.network.hand = flag("hand", false)?;
    setup.extensions.is_loopback_off = !flag("loopback", true)?;
    setup.extensions.is_scripted = flag("scripted", false)?;
    Ok(())
}

fn rules(field: &Field, setup: &mut Setup) -> Read<()> {
    let rules = field.object(&[
        "break",
        "variants",
        "nack",
        "prepareTo",
        "aboveOwnPromise",
        "textbook",
    ])?;
    for (name, is_variant) in [("break", false), ("variants", true)] {
        let Some(list) = rules.get(name) else {
            continue;
        };
        let known = setup.protocol.all_rules().into_iter();
        let known = known.filter(|its| its.is_variant() == is_variant);
        let known: Vec<_> = known.map(|its| (its.name(), its)).collect();
        for item in list.items(known.len())? {
            let field = item.of(&list);
            let rule = field.word(&known)?;
            if setup.has_rule(rule) {
                return field.wrong("is listed twice");
            }
            setup.set_rule(rule, true);
        }
    }
    if let Some(nack) = rules.get("nack") {
        setup.nack = nack.bool()?;
    }
    if let Some(flag) = rules.get("aboveOwnPromise") {
        setup.extensions.starts_above_promise = flag.bool()?;
    }
    if let Some(flag) = rules.get("textbook") {
        setup.extensions.is_textbook = flag.bool()?;
    }
    if let Some(to) = rules.get("prepareTo") {
        setup.prepare_to = to.word(&PREPARE_TO)?;
    }
    Ok(())
}

fn note(field: &Field, strictness: Strictness) -> Read<Note> {
    let note = field.object(&["at", "on", "title", "text", "about", "show"])?;
    let when = match (note.get("at"), note.get("on")) {
        (Some(at), None) => When::At(millis(&at, strictness)?),
        (None, Some(on)) => When::On(on.word(&Occasion::NAMES)?),
        _ => return field.wrong("must have either at or on"),
    };
    let title = match note.get("title") {
        Some(title) => title.text(limits::TITLE)?.into(),
        None => String::new(),
    };
    let text = note.need("text")?.text(limits::TEXT)?.into();
    let mut about = Vec::new();
    if let Some(list) = note.get("about") {
        for item in list.items(limits::ABOUT)? {
            about.push(subject(&item.of(&list))?);
        }
    }
    Ok(Note {
        when,
        title,
        text,
        about,
    })
}

/// Reads a process or message that a note refers to. It need not exist: if it does not, the note is reported as left
/// out when the scenario is run.
pub(super) fn subject(field: &Field) -> Read<Subject> {
    let name = |field: Field| field.text(limits::NAME).map(Arc::from);
    if field.as_text().is_some() {
        return Ok(Subject::Process(name(*field)?));
    }
    let message = field.object(&["kind", "from", "to", "nth"])?;
    Ok(Subject::Message {
        kind: (message.need("kind")?).word(&Kind::ALL.map(|kind| (kind.name(), kind)))?,
        from: name(message.need("from")?)?,
        to: name(message.need("to")?)?,
        nth: match message.get("nth") {
            Some(nth) => nth.small(1..=limits::NTH)?,
            None => 1,
        },
    })
}

fn expect(field: &Field, protocol: ProtocolName) -> Read<Expect> {
    let expect = field.object(&["chosen", "learned", "violation", "log", "answered"])?;
    if let Some(field) = expect
        .get("log")
        .or(expect.get("answered"))
        .filter(|_| !protocol.has_log())
    {
        return field.wrong("requires multi-paxos");
    }
    let slot = |field: &Field| match field.is_null() {
        true => Ok(None),
        false => Ok(Some(Arc::from(field.text(limits::VALUE)?))),
    };
    let value = |name| match expect.get(name) {
        None => Ok(Expected::Anything),
        Some(field) if field.is_null() => Ok(Expected::Nothing),
        Some(field) => Ok(Expected::Just(Arc::from(field.text(limits::VALUE)?))),
    };
    let violation = match expect.get("violation") {
        None => Expected::Anything,
        Some(field) if field.is_null() => Expected::Nothing,
        Some(field) => {
            let names = Invariant::ALL.map(|invariant| (invariant.name(), invariant));
            Expected::Just(field.word(&names)?)
        }
    };
    Ok(Expect {
        chosen: value("chosen")?,
        learned: value("learned")?,
        violation,
        log: expect
            .get("log")
            .map(|_| list(&expect, "log", limits::SCRIPT, slot))
            .transpose()?,
        answered: expect
            .get("answered")
            .map(|field| field.bool())
            .transpose()?,
    })
}
