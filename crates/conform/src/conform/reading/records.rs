//! Finds the JSON or logfmt objects in a line of a trace, and dispatches each: a step, a header, a whole trace in ITF
//! (the Informal Trace Format of Quint and Apalache), a simulator event or unrelated output.

use crate::scenario::json::{Json, Node, Problem, parse_start};

use super::builder::Builder;
use super::header::{is_header, is_header_field, misspelled_header_field};
use super::json_value::{Object, field, word};
use super::simulator_events::SimulatorEvents;
use super::step_line::StepLine;
use super::vocabulary::{Name, Vocabulary};
use super::{logfmt, noise, states};

/// The reason why a line could not be read.
#[derive(Debug)]
pub enum RecordError {
    Invalid(String),
    /// The line's end is missing, which is an error unless it is the last line of its file.
    MissingEnd(String),
    /// The line's start is missing, which is an error unless it is the first line of its file.
    MissingStart,
}

impl From<String> for RecordError {
    fn from(why: String) -> Self {
        Self::Invalid(why)
    }
}

/// Reads objects into a trace.
#[derive(Debug, Default)]
pub struct Records {
    pub builder: Builder,
    pub vocabulary: Vocabulary,
    /// The line that is being read.
    pub line: u32,
    /// Whether that line has no line break, and so may be cut off.
    pub is_unterminated: bool,

    /// The path of a field that seems to hold the step, for the error message if the trace has no steps.
    pub step_hint: Option<String>,
    /// Whether the line is logfmt, in which `5` and `"5"` are the same value.
    is_untyped: bool,
    simulator_events: SimulatorEvents,
}

/// Returns where the next JSON object begins: at a brace that is followed by a quoted name or a comment.
fn object_start(text: &str) -> Option<usize> {
    let opens = |at: &usize| text[at + 1..].trim_start().starts_with(['"', '/']);
    text.match_indices('{').map(|(at, _)| at).find(opens)
}

/// Returns the object itself if it is a header, or else its first field that is one.
fn find_header<'o, 'a>(object: &'o Object<'a>) -> Option<&'o Object<'a>> {
    let nested = object.iter().filter_map(|(_, node)| match &node.json {
        Json::Object(inner) => Some(&inner[..]),
        _ => None,
    });
    [object]
        .into_iter()
        .chain(nested)
        .find(|object| is_header(object))
}

/// Removes the escape sequences with which loggers color their keys.
fn without_colors(text: &str) -> String {
    let mut parts = text.split("\x1b[");
    let first = parts.next().unwrap_or("");
    let plain = parts.map(|part| {
        part.split_once(|c: char| c.is_ascii_alphabetic())
            .map_or("", |(_, rest)| rest)
    });
    [first]
        .into_iter()
        .chain(plain)
        .collect::<String>()
        .replace('\x1b', "")
}

impl Records {
    /// Reads a line, or an object that spans lines. With `numbers_items`, the line number advances with each object.
    pub fn text(&mut self, text: &str, numbers_items: bool) -> Result<(), RecordError> {
        if text.contains("\x1b[") {
            return self.text(&without_colors(text), numbers_items);
        }
        if !text.starts_with('{') && self.is_logfmt(text) {
            return self.logfmt(text);
        }
        let (mut rest, mut found) = (text, 0);
        while let Some(start) = object_start(rest) {
            let (gap, json) = rest.split_at(start);
            if found > 0 && gap.contains("//") {
                return Ok(());
            }
            self.check_gap(gap, found)?;
            self.line += u32::from(numbers_items && found > 0);
            let (node, length) = match parse_start(json) {
                Ok(parsed) => parsed,
                Err(problem) => return self.invalid(text, json, &problem),
            };
            self.node(&node)?;
            (rest, found) = (&json[length..], found + 1);
        }
        if found == 0 || !rest.contains("//") {
            self.check_gap(rest, found)?;
        }
        if found == 0 && !text.trim_matches(['[', ']', ',', ' ']).is_empty() {
            self.builder.source.unrelated += 1;
        }
        Ok(())
    }

    /// Fails if `gap`, the text before, between or after a line's objects, looks like a damaged step. `found` is the
    /// number of objects before the gap.
    fn check_gap(&self, gap: &str, found: usize) -> Result<(), RecordError> {
        if found == 0 && noise::is_debug_output(&self.vocabulary, gap) {
            return Err(RecordError::Invalid(
                "this looks like a step, but is neither JSON nor logfmt".into(),
            ));
        }
        match gap.is_empty() || !noise::is_suspect(&self.vocabulary, gap) {
            true => Ok(()),
            false if gap.contains("{'") => Err(RecordError::Invalid(
                "invalid JSON: strings need double quotes".into(),
            )),
            false if gap.contains("{\\\"") => Err(RecordError::Invalid(
                "invalid JSON: its quotes are escaped".into(),
            )),
            false if found == 0 => Err(RecordError::MissingStart),
            false => Err(RecordError::Invalid(
                "invalid JSON: a part of another step follows the object".into(),
            )),
        }
    }

    /// Handles the part `json` of the line `text`, which cannot be parsed. That is an error if it looks like a step or
    /// an ITF trace, and is otherwise skipped.
    fn invalid(&mut self, text: &str, json: &str, problem: &Problem) -> Result<(), RecordError> {
        let rest = &json[problem.at.min(json.len())..];
        // The line is cut off if the parser has reached its end, or only the start of a keyword is left.
        let is_cut = ["null", "true", "false"]
            .iter()
            .any(|word| word.starts_with(rest));
        if !noise::is_suspect(&self.vocabulary, json) && !json.contains("\"states\"") {
            // The text does not look like a step, so skip it. If it is cut off, it may have been a step, so count it as
            // cut rather than unrelated.
            match is_cut && json.len() == text.len() {
                true => self.builder.source.cut.push(self.line),
                false => self.builder.source.unrelated += 1,
            }
            return Ok(());
        }
        let before = &text[..text.len() - rest.len()];
        self.line += before.matches('\n').count() as u32;
        let column = before.rsplit('\n').next().unwrap_or("").chars().count() + 1;
        let why = format!("invalid JSON: {} (column {column})", problem.why);
        Err(if is_cut && !json.contains("\"states\"") {
            RecordError::MissingEnd(why)
        } else {
            RecordError::Invalid(why)
        })
    }

    /// Returns whether a line has a `key=value` pair for a step, a ballot or a header, and its first JSON object, if
    /// any, is part of a value.
    fn is_logfmt(&self, text: &str) -> bool {
        let head = &text[..object_start(text).unwrap_or(text.len())];
        let keys = [
            self.vocabulary.theirs(Name::Step),
            self.vocabulary.theirs(Name::Ballot),
            "paxos",
        ];
        let mut found = head
            .split_whitespace()
            .filter_map(|pair| Some(pair.split_once('=')?.0));
        found.any(|key| keys.iter().any(|known| known.eq_ignore_ascii_case(key)))
            && (head.len() == text.len() || head.ends_with(['=', '[']))
    }

    fn logfmt(&mut self, text: &str) -> Result<(), RecordError> {
        let read = logfmt::parse(text).map_err(|why| format!("invalid logfmt: {why}").into());
        match read.and_then(|pairs| self.pairs(&pairs)) {
            Err(RecordError::Invalid(why)) if self.is_unterminated && self.builder.len() > 0 => {
                Err(RecordError::MissingEnd(why))
            }
            Ok(()) if self.is_unterminated => {
                self.builder.source.unterminated.push(self.line);
                Ok(())
            }
            other => other,
        }
    }

    /// Reads a logfmt line. Fails if it is a step whose value or key has no clear end.
    fn pairs(&mut self, pairs: &logfmt::Pairs) -> Result<(), RecordError> {
        let steps = self.builder.len();
        self.is_untyped = true;
        let read = self.object(&pairs.fields);
        self.is_untyped = false;
        let names =
            [Name::Value, Name::VoteValue, Name::Key].map(|name| self.vocabulary.theirs(name));
        match pairs
            .unclear
            .iter()
            .find(|key| names.iter().any(|name| name.eq_ignore_ascii_case(key)))
        {
            Some(key) if self.builder.len() > steps => Err(format!(
                "words follow {key}, so it is unclear where it ends: put it in double quotes"
            )
            .into()),
            _ => read,
        }
    }

    fn node(&mut self, node: &Node) -> Result<(), RecordError> {
        match &node.json {
            Json::Object(object) => self.object(object),
            _ => Ok(()),
        }
    }

    /// Dispatches an object by its fields.
    fn object(&mut self, object: &Object) -> Result<(), RecordError> {
        let (vocabulary, number) = (&self.vocabulary, self.line);
        if let Some(step) = vocabulary
            .get(object, Name::Step)
            .filter(|_| !is_header(object))
        {
            self.check_alone(false)?;
            let (builder, vocabulary) = (&mut self.builder, &self.vocabulary);
            return Ok(StepLine {
                builder,
                vocabulary,
                object,
                number,
                is_untyped: self.is_untyped,
            }
            .read(&step)?);
        }
        if let Some(header) = find_header(object) {
            return self.header(header);
        }
        if let Some(Json::List(states)) = field(object, "states").map(|node| &node.json)
            && ["vars", "#meta"]
                .iter()
                .any(|name| field(object, name).is_some())
        {
            self.check_alone(true)?;
            return Ok(states::itf(&mut self.builder, object, states)?);
        }
        if ["event", "at", "text"]
            .iter()
            .all(|name| field(object, name).is_some())
        {
            return Ok(self
                .simulator_events
                .read(&mut self.builder, number, object)?);
        }
        // Docker, journald and log shippers wrap each line in a string field, so read that string as a line.
        let wrapped = ["log", "msg", "message"]
            .iter()
            .filter_map(|name| word(field(object, name)?));
        if let Some(text) = wrapped
            .map(str::trim)
            .find(|text| noise::is_suspect(vocabulary, text) || self.is_logfmt(text))
        {
            return self.text(text, false);
        }
        if noise::lacks_step(vocabulary, object) {
            let hint = noise::step_path(vocabulary, object)
                .map(|path| format!("; if {path} is the step, pass --map step={path}"));
            return Err(format!(
                "{} is missing{}",
                vocabulary.theirs(Name::Step),
                hint.unwrap_or_default()
            )
            .into());
        }
        if self.step_hint.is_none() && self.builder.len() == 0 {
            self.step_hint = noise::step_path(vocabulary, object);
        }
        self.builder.source.unrelated += 1;
        Ok(())
    }

    fn header(&mut self, header: &Object) -> Result<(), RecordError> {
        // Check the unknown fields for typos. The exception is the last line of `paxos run --json`, a header with an
        // `event` field and others that are ignored.
        let unknown = header
            .iter()
            .map(|(name, _)| name)
            .filter(|name| !is_header_field(name) && field(header, "event").is_none());
        for name in unknown {
            match misspelled_header_field(header, name) {
                Some(meant) => {
                    return Err(format!(
                        "the header has no field {:?}; did you mean {meant}?",
                        crate::base::shorten(name, 40)
                    )
                    .into());
                }
                None => self.builder.source.ignore(name),
            }
        }
        if !self.builder.declarations.add(self.line, header)? {
            self.builder.source.membership.get_or_insert(self.line);
        }
        Ok(())
    }

    /// Fails if a format that holds a whole run in one text is combined with any other input. `is_whole` says whether
    /// the current input has such a format.
    pub fn check_alone(&mut self, is_whole: bool) -> Result<(), String> {
        if self.builder.source.is_whole_run
            || is_whole && (self.builder.len() > 0 || self.builder.source.files.len() > 1)
        {
            return Err("a trace of TLC, ITF, ShiViz or lecture notation is a whole run: check it by itself".into());
        }
        self.builder.source.is_whole_run = is_whole;
        Ok(())
    }
}
