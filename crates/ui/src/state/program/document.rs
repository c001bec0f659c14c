//! A document: a user's JavaScript program with its runs, as the browser saves it. Its share link is the same JSON with
//! one run, compressed.
//!
//! Each run is stored as the share link of an ordinary run, plus the `code` that it ran if that differs from the
//! document's. In version 1 of the format, a document stores each run as a list of actions for manual delivery, and a
//! link is a scenario file. Both are still read, as scenario files.

use std::rc::Rc;

use data_encoding::BASE64URL_NOPAD;
use miniz_oxide::{deflate::compress_to_vec, inflate::decompress_to_vec_with_limit};
use paxos_program::playground::violated_by;
use paxos_program::{ProgramFile, Property};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::order::Order;

use crate::base::shorten;
use crate::history::{LINK_LIMIT, Run};
use crate::scenario::{limits, sniff};

/// The prefix of a program's link, before the digit of its version.
pub const LINK_PREFIX: &str = "js.";

/// The code of a new program.
const BLANK: &str = r#"// Every process runs this file. Help, in the ⋯ menu, lists what it can call.

function propose(value) {
  send(acceptors, "Hello", value);
}

function receiveHello(value) {
  console.log(sender, "proposes", value);
}
"#;

/// Who owns a document.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Kind {
    /// An example, or a program from a share link. It is saved as the user's own once they edit it.
    #[default]
    Shared,
    /// The user's answer to an exercise.
    Exercise,
    /// The user's own program.
    Own,
}

const KINDS: [(Kind, &str); 3] = [
    (Kind::Shared, "shared"),
    (Kind::Exercise, "exercise"),
    (Kind::Own, "own"),
];

/// A program with its runs, as the editor opens and saves it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Document {
    /// The value of `?code=` in the document's URL.
    pub id: String,
    /// Who owns the document.
    pub kind: Kind,
    /// The name that the user sees.
    pub title: String,
    /// The JavaScript source.
    pub source: Rc<str>,
    /// The latest version of the code that has passed the checks.
    pub passed: Option<Rc<str>>,
    /// Whether the code was edited, and its checks have neither passed nor failed yet.
    pub is_unchecked: bool,
    /// In a share link: the id of the catalog entry (an exercise, a famous bug or a pair of examples) that the code
    /// comes from.
    pub(super) answers: Option<String>,
    /// Whether the checks include a crash.
    pub has_crash: bool,
    /// Whether the document comes straight from the catalog of examples, which means that the user has not seen it yet.
    pub(super) is_new: bool,
    /// The stored runs. Once the document is open, only those remain here that have not been loaded into the session
    /// yet.
    pub(super) runs: Vec<Value>,
    /// The index of the run to show. Despite the name, this is not a branch.
    pub(super) branch: usize,
    /// The values that were typed on the processes, but not proposed, when the document was saved, by process name.
    pub(super) drafts: Vec<(String, String)>,
    /// The order of the code edits and run changes for Undo and Redo, when the document was saved.
    pub(super) order: Order,
}

/// Where a stored run comes from.
#[derive(Clone, Copy, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum RunOrigin {
    User,
    Counterexample(Property),
}

/// A stored run, ready to be opened.
pub(super) enum Stored {
    /// A run's share link, with the code that it ran if that differs from the document's.
    Link {
        link: String,
        code: Option<Rc<str>>,
        origin: Option<RunOrigin>,
    },
    /// The text of a scenario file. If it is empty, the code gets its default cluster.
    File(String),
    /// A scenario file from a link or document of version 1. Its run continues after the script, by delivering the
    /// oldest message until none is left.
    Continued(String),
}

impl Stored {
    pub fn of(run: &Value) -> Self {
        let of_file = if run["continues"] == true {
            Self::Continued
        } else {
            Self::File
        };
        match (run["link"].as_str(), run["file"].as_str()) {
            (Some(link), _) => Self::Link {
                link: link.into(),
                code: run["code"].as_str().map(Rc::from),
                origin: RunOrigin::deserialize(&run["origin"]).ok(),
            },
            (_, Some(file)) => of_file(file.into()),
            _ if run["processes"].is_array() => of_file(schedule_file(run).to_string()),
            _ => Self::File(String::new()),
        }
    }
}

/// Returns the default processes, in the JSON of a scenario file: this many servers, or else two proposers, the
/// acceptors and a learner.
pub(super) fn processes(acceptors: Option<usize>, servers: Option<usize>) -> Value {
    if let Some(count) = servers {
        let server = |id: char| json!({"id": id, "roles": ["proposer", "acceptor", "learner"]});
        return ('A'..='G').take(count).map(server).collect();
    }
    let acceptors = &"ABCDEFG"[..acceptors.unwrap_or(3).min(7)];
    let groups = [
        ("PQ", "proposer"),
        (acceptors, "acceptor"),
        ("L", "learner"),
    ];
    let group = |(names, role): (&str, &str)| {
        Vec::from_iter(names.chars().map(|id| json!({"id": id, "roles": [role]})))
    };
    groups.into_iter().flat_map(group).collect()
}

/// Returns the stored run of a new document. The run uses manual delivery if `script` is given. It also does in a page
/// that another site embeds, because the embed element measures time in steps.
pub(super) fn first_run(
    acceptors: Option<usize>,
    script: Option<&Value>,
    is_embedded: bool,
) -> Value {
    let proposal = |at: u32, process: &str, value: &str| json!({"at": at, "do": "propose", "process": process, "value": value});
    let processes = processes(acceptors, None);
    match script {
        Some(script) => json!({"processes": processes, "script": script}),
        None if is_embedded => json!({"processes": processes, "script": [proposal(1, "P", "x")]}),
        None => {
            let script = [proposal(0, "P", "x"), proposal(400, "Q", "y")];
            json!({"file": json!({"version": 1, "processes": processes, "script": script, "program": ""}).to_string()})
        }
    }
}

/// Converts a list of actions for manual delivery into a scenario file, in which the number of an action is its time.
fn schedule_file(run: &Value) -> Value {
    let actions = run["script"].as_array().into_iter().flatten();
    // `texts[n]` is the caption at time n: first the opening caption, and then one for each action.
    let (mut script, mut texts) = (Vec::new(), vec![run["opening"].clone()]);
    for mut action in actions.filter_map(Value::as_object).cloned() {
        action.remove("noteFor");
        texts.push(action.remove("note").unwrap_or_default());
        action.insert("at".into(), (script.len() + 1).into());
        script.push(action);
    }
    let notes = texts
        .iter()
        .enumerate()
        .filter(|(_, it)| it.as_str().is_some_and(|it| !it.is_empty()));
    json!({
        "version": 1,
        "title": shorten(run["name"].as_str().unwrap_or_default(), limits::TITLE),
        "seed": run["seed"].as_u64().unwrap_or(0),
        "processes": run["processes"],
        "network": {"hand": true},
        "script": script,
        "notes": Vec::from_iter(notes.map(|(at, text)| json!({"at": at, "text": text}))),
        "expect": {"violation": run["violates"]},
        "program": "",
    })
}

/// The title of a program that the user has not named.
pub(super) const UNTITLED: &str = "My program";

impl Document {
    /// Creates a new program from the starter template.
    pub fn blank(is_embedded: bool) -> Self {
        Self::of_code(UNTITLED, BLANK, is_embedded)
    }

    fn of_code(title: &str, source: &str, is_embedded: bool) -> Self {
        Self {
            title: shorten(title, limits::TITLE),
            source: source.into(),
            runs: vec![first_run(None, None, is_embedded)],
            ..Self::default()
        }
    }

    /// Reads a JavaScript file, or a scenario file that contains a program. An error in the code is left for the editor
    /// to show.
    ///
    /// # Errors
    /// If the file is neither, or its scenario is invalid.
    pub fn of_file(name: &str, text: &str, is_embedded: bool) -> Result<Self, String> {
        if let Some(why) = sniff::why_not_editable(name, text) {
            return Err(why.into());
        }
        let file = ProgramFile::parse(name, text).map_err(|why| why.cause)?;
        let Some(scenario) = file.written_scenario() else {
            return Ok(Self::of_code(name, file.source(), is_embedded));
        };
        let restarts = scenario.commands().any(|(_, it)| it.name() == "restart");
        Ok(Self {
            title: match &*scenario.title {
                "" => "Untitled program".into(),
                title => title.into(),
            },
            source: file.source().into(),
            has_crash: restarts && file.expects_violation(),
            runs: vec![json!({"file": text})],
            ..Self::default()
        })
    }

    /// Reads a saved document of any version. Only its code is required; every other field has a default.
    pub fn parse(id: &str, json: &str) -> Option<Self> {
        let root: Value = serde_json::from_str(json).ok()?;
        let kind = KINDS.iter().find(|(_, name)| root["kind"] == *name);
        let title = root["title"].as_str().unwrap_or("Untitled program");
        let document = Self {
            id: id.into(),
            kind: kind.map_or(Kind::Own, |it| it.0),
            title: shorten(title, limits::TITLE),
            source: root["source"].as_str()?.into(),
            passed: root["passed"].as_str().map(Rc::from),
            is_unchecked: root["isUnchecked"] == true,
            answers: root["answers"].as_str().map(String::from),
            has_crash: root["hasCrash"] == true,
            is_new: false,
            runs: root["runs"].as_array().cloned().unwrap_or_default(),
            branch: root["branch"].as_u64().unwrap_or(0) as usize,
            drafts: serde_json::from_value(root["drafts"].clone()).unwrap_or_default(),
            order: serde_json::from_value(root["order"].clone()).unwrap_or_default(),
        };
        Some(if root["version"] == 2 {
            document
        } else {
            document.migrated()
        })
    }

    /// Replaces the document's runs by the one in a link of a built-in protocol.
    #[must_use]
    pub fn with_run(self, link: &str) -> Self {
        let runs = vec![json!({"link": link, "origin": RunOrigin::User})];
        Self { runs, ..self }
    }

    /// Returns the name for the document's exported files, without an extension.
    pub fn file_stem(&self) -> String {
        let title = self.title.trim_end_matches(".js").to_ascii_lowercase();
        let words = title
            .split(|it: char| !it.is_ascii_alphanumeric())
            .filter(|it| !it.is_empty());
        Some(Vec::from_iter(words.take(8)).join("-"))
            .filter(|it| !it.is_empty())
            .unwrap_or("program".into())
    }

    /// Returns the document as JSON.
    pub fn to_json(&self) -> String {
        let kind = KINDS.iter().find(|it| it.0 == self.kind).map(|it| it.1);
        let root = json!({
            "version": 2, "kind": kind, "title": self.title, "source": &*self.source, "passed": self.passed.as_deref(),
            "hasCrash": self.has_crash, "runs": self.runs, "branch": self.branch, "order": self.order,
            "answers": self.answers, "drafts": self.drafts, "isUnchecked": self.is_unchecked,
        });
        root.to_string()
    }

    /// Returns the stored form of one of the session's runs.
    pub(super) fn stored(&self, run: &Run) -> Value {
        let code = run.cluster().config().program.source();
        let origin = violated_by(run).map_or(RunOrigin::User, RunOrigin::Counterexample);
        json!({"link": run.to_uncompressed_link(), "origin": origin, "code": (*code != self.source).then_some(&**code)})
    }

    /// Marks the runs of a link or document of version 1 as [`Stored::Continued`].
    fn migrated(mut self) -> Self {
        for run in self.runs.iter_mut().filter_map(Value::as_object_mut) {
            run.insert("continues".into(), true.into());
        }
        self
    }

    /// Returns the URL fragment that opens the document, or `None` if it would be too long.
    pub fn to_link(&self) -> Option<String> {
        let mut shared = self.clone();
        shared.kind = Kind::Shared;
        // 9 is the compression level.
        let bytes = compress_to_vec(shared.to_json().as_bytes(), 9);
        Some(format!("{LINK_PREFIX}2{}", BASE64URL_NOPAD.encode(&bytes)))
            .filter(|it| it.len() <= LINK_LIMIT)
    }

    /// Reads a link of any version.
    ///
    /// # Errors
    /// If it is too long, damaged or from a later version.
    pub fn from_link(link: &str, is_embedded: bool) -> Result<Self, String> {
        const DAMAGED: &str = "it is damaged or cut off";
        if link.len() > LINK_LIMIT {
            return Err(format!("it exceeds the limit of {LINK_LIMIT} characters"));
        }
        let parts = link
            .strip_prefix(LINK_PREFIX)
            .and_then(|it| it.split_at_checked(1));
        let Some((version @ ("1" | "2"), rest)) = parts else {
            return Err("it is cut off, or comes from a newer version of the playground".into());
        };
        // Chat programs often include trailing punctuation in a link, so strip it.
        let rest = rest.trim_end_matches(['.', ',', ';', ':', '!', '?', ')', ']', '>']);
        let bytes = BASE64URL_NOPAD.decode(rest.as_bytes()).ok();
        let bytes = bytes.and_then(|it| decompress_to_vec_with_limit(&it, limits::FILE).ok());
        let text = bytes
            .and_then(|it| String::from_utf8(it).ok())
            .filter(|it| sniff::is_json(it))
            .ok_or(DAMAGED)?;
        let mut document = match version {
            "1" => Self::of_file("Link", &text, is_embedded)?.migrated(),
            _ => Self::parse("", &text).ok_or(DAMAGED)?,
        };
        document.runs.truncate(1);
        Ok(Self {
            id: "link".into(),
            kind: Kind::Shared,
            branch: 0,
            ..document
        })
    }
}
