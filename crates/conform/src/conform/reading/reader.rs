//! Reads a trace from one or more files: splits the input into lines, enforces the size limits, and detects the format.
//!
//! A trace has the logged steps of a user's Paxos implementation, usually one JSON or logfmt object per line. It may
//! also be the output of the model checker TLC, an ITF (Informal Trace Format) file, an export for the log visualizer
//! ShiViz, or a shorthand such as `A: p1 a1x`, which the docs call lecture notation.
//!
//! A trace's *header* describes the cluster, for example its acceptors. An *unrelated* line is other output in the same
//! log, which is neither a step nor a header.

use std::fmt;

use super::builder::LineError;
use super::records::{RecordError, Records};
use super::source::{File, Source};
use super::trace::Log;
use super::{noise, shiviz, shorthand, tlc};

/// The largest number of steps in a trace.
pub const LINES: usize = 10_000_000;
/// The largest number of bytes in a line, unless the line is a whole JSON array or ITF trace.
pub const LINE_LIMIT: usize = 1_000_000;
/// The largest number of bytes in a trace, after decompression.
pub const SIZE_LIMIT: u64 = 2_000_000_000;

/// The largest number of lines, including unrelated ones.
const ALL_LINES: u32 = 50_000_000;
/// The largest number of bytes in a trace whose format is parsed as a whole rather than line by line.
const WHOLE_LIMIT: usize = 100_000_000;

/// The reason why a trace cannot be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadError {
    /// The line in its file, from 1.
    pub line: u32,
    /// The error message, which names the offending field.
    pub why: String,
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.why)
    }
}

impl std::error::Error for ReadError {}

/// A [`ReadError`] with its file. Line 0 means that the user's options are at fault, not a line of the trace.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct FileError {
    /// The name that was given to [`Reader::file`].
    pub file: Option<String>,
    /// The line and the reason.
    pub error: ReadError,
}

impl FileError {
    fn new(source: &Source, (line, why): LineError) -> Self {
        let place = source.locate(line);
        let file = place.file.map(str::to_owned);
        Self {
            file,
            error: ReadError {
                line: place.line,
                why,
            },
        }
    }
}

impl fmt::Display for FileError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.file {
            _ if self.error.line == 0 => f.write_str(&self.error.why),
            Some(file) => write!(f, "{file}: {}", self.error),
            None => self.error.fmt(f),
        }
    }
}

impl std::error::Error for FileError {}

/// Text that spans several lines, and is collected before it is parsed.
#[derive(Debug)]
struct Block {
    kind: Kind,
    /// The number of the block's first line.
    line: u32,
    text: String,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Kind {
    /// Pretty-printed JSON, with this many braces open.
    Json(i32),
    Comment,
    Tlc,
    Shorthand,
    Shiviz,
}

/// A streaming parser for traces in all supported formats. It takes UTF-8 input as lines or as arbitrary chunks.
#[derive(Debug, Default)]
pub struct Reader {
    records: Records,
    /// The number of lines read so far, in all files. If a file is a JSON array on one line, its items count as lines.
    line: u32,
    /// The number of bytes read so far.
    size: u64,
    /// The start of a line whose end has not arrived.
    rest: Vec<u8>,
    /// Whether the last byte was CR, so that an LF belongs to the same line break.
    is_after_cr: bool,
    block: Option<Block>,
    /// The error for a line that ends too early. It is held back, and dropped if that line turns out to be the last of
    /// its file.
    cut: Option<LineError>,
    /// Whether `record` has been called for the current file. Comments and the lines of an unfinished block do not
    /// count.
    has_begun: bool,
}

impl Reader {
    /// Creates a reader for a trace with its own names for steps and fields, given as pairs such as `promise=Promised`.
    ///
    /// # Errors
    /// Fails if a pair is malformed, or does not begin with the name of a step or field.
    pub fn new(words: &[String]) -> Result<Self, String> {
        let mut reader = Self::default();
        for pair in words {
            reader.records.vocabulary.add(pair)?;
        }
        Ok(reader)
    }

    /// Sets a header field, overriding the trace's own. The text is as on a command line: `A,B,C`, `2` or `true`.
    ///
    /// # Errors
    /// Fails if headers have no such field. An invalid value is reported later, by [`Reader::finish`].
    pub fn declare(&mut self, field: &str, text: &str) -> Result<(), String> {
        self.records.builder.declarations.option(field, text)
    }

    /// Returns the number of lines read so far. If a file is a JSON array on one line, its items count as lines.
    pub fn lines(&self) -> u32 {
        self.line
    }

    /// Ends the current file, and begins one with this name.
    ///
    /// # Errors
    /// Fails if the end of the current file cannot be read.
    pub fn file(&mut self, name: &str) -> Result<(), FileError> {
        self.end_file().map_err(|wrong| self.locate(wrong))?;
        let files = &mut self.records.builder.source.files;
        // Drop the unnamed default file, unless lines were read from it.
        files.retain(|file| file.name.is_some() || self.line > 0);
        files.push(File {
            name: Some(name.into()),
            offset: self.line,
            unit: "line",
        });
        Ok(())
    }

    /// Reads the next line, with or without its line break.
    ///
    /// # Errors
    /// Fails if the line is invalid or exceeds a limit.
    pub fn line(&mut self, bytes: &[u8]) -> Result<(), ReadError> {
        self.take(bytes).map_err(|wrong| self.locate(wrong).error)
    }

    /// Reads the next chunk, which may end anywhere. A line ends with LF, CRLF or CR.
    ///
    /// # Errors
    /// Fails if a line is invalid or exceeds a limit.
    pub fn bytes(&mut self, chunk: &[u8]) -> Result<(), FileError> {
        let is_break = |byte: &u8| matches!(byte, b'\n' | b'\r');
        for part in chunk.split_inclusive(is_break) {
            if std::mem::replace(&mut self.is_after_cr, part.ends_with(b"\r")) && part == b"\n" {
                continue;
            }
            let is_ended = part.last().is_some_and(is_break);
            let taken = if is_ended && self.rest.is_empty() {
                self.take(part)
            } else {
                self.rest.extend_from_slice(part);
                // A line that never ends is refused as soon as it is too long.
                if !is_ended && self.rest.len() <= self.limit(&self.rest) {
                    continue;
                }
                let line = std::mem::take(&mut self.rest);
                self.take(&line)
            };
            taken.map_err(|wrong| self.locate(wrong))?;
        }
        Ok(())
    }

    /// Ends the input and returns the parsed trace.
    ///
    /// # Errors
    /// Fails if the input contains no trace, or its header and lines are inconsistent.
    pub fn finish(self) -> Result<Log, ReadError> {
        self.finish_files().map_err(|wrong| wrong.error)
    }

    /// Ends the input like [`Reader::finish`], but an error also names its file.
    ///
    /// # Errors
    /// Fails in the same cases as [`Reader::finish`].
    pub fn finish_files(mut self) -> Result<Log, FileError> {
        self.end_file().map_err(|wrong| self.locate(wrong))?;
        let builder = &self.records.builder;
        if builder.len() == 0
            && builder.declarations.line.is_none()
            && !builder.declarations.has_acceptors()
            && !builder.source.is_whole_run
        {
            let why = match (&self.records.step_hint, builder.source.unrelated + builder.source.skipped + builder.source.cut.len()) {
                (Some(path), _) => format!("no line has a step; if {path} is the step, pass --map step={path}"),
                (None, 0) => "the trace is empty".into(),
                (None, _) => "no line is a header or a step, such as {\"node\":\"A\",\"step\":\"promise\",\"ballot\":1,\"vote\":null}, and the first is not in lecture notation, such as A: p1 a1x".into(),
            };
            return Err(self.locate((1, why)));
        }
        self.records
            .builder
            .finish()
            .map_err(|failed| FileError::new(&failed.0, failed.1))
    }

    fn locate(&self, wrong: LineError) -> FileError {
        FileError::new(&self.records.builder.source, wrong)
    }

    fn end_file(&mut self) -> Result<(), LineError> {
        let rest = std::mem::take(&mut self.rest);
        if !rest.is_empty() {
            self.records.is_unterminated = true;
            self.take(&rest)?;
            self.records.is_unterminated = false;
        }
        if let Some(block) = self.block.take() {
            self.end_block(&block)?;
        }
        self.records
            .builder
            .source
            .cut
            .extend(self.cut.take().map(|(line, _)| line));
        (self.has_begun, self.is_after_cr) = (false, false);
        Ok(())
    }

    /// Returns the size limit for a line, which is higher for a file's first line if that begins a JSON array or an ITF
    /// trace.
    fn limit(&self, line: &[u8]) -> usize {
        let start = line
            .strip_prefix("\u{feff}".as_bytes())
            .unwrap_or(line)
            .trim_ascii_start();
        let is_whole = [&b"["[..], b"{\"#meta\"", b"{\"vars\"", b"{\"states\""]
            .iter()
            .any(|open| start.starts_with(open));
        if is_whole && !self.has_begun {
            WHOLE_LIMIT
        } else {
            LINE_LIMIT
        }
    }

    /// Checks one line against the limits, decodes it, and reads it.
    fn take(&mut self, bytes: &[u8]) -> Result<(), LineError> {
        self.line += 1;
        self.size += bytes.len() as u64;
        let line = self.line;
        let too_much = |what: &str, most: u64, unit: &str| {
            Err((
                line,
                format!("{what} has more than {most} {unit}, which is the limit"),
            ))
        };
        if bytes.len() > LINE_LIMIT && bytes.len() > self.limit(bytes) {
            return too_much("it", self.limit(bytes) as u64, "bytes");
        } else if self.size > SIZE_LIMIT {
            return too_much("the trace", SIZE_LIMIT, "bytes");
        } else if line > ALL_LINES {
            return too_much("the trace", ALL_LINES.into(), "lines");
        } else if self.records.builder.len() > LINES {
            return too_much("the trace", LINES as u64, "steps");
        } else if self
            .block
            .as_ref()
            .is_some_and(|block| block.text.len() > WHOLE_LIMIT)
        {
            return too_much("a trace in this format", WHOLE_LIMIT as u64, "bytes");
        }
        let lossy;
        let text = match std::str::from_utf8(bytes) {
            Ok(text) => text,
            Err(error) => {
                lossy = self
                    .decode_lossily(bytes, error)
                    .map_err(|why| (line, why))?;
                &lossy
            }
        };
        // Look for the `":` of a JSON field in the wrong encoding. UTF-16 read as UTF-8 has a NUL between the two, and
        // UTF-8 read as UTF-16 merges them into U+3A22 or U+223A.
        let is_wide = bytes.contains(&0) && text.contains("\"\0:");
        if is_wide
            || !text.is_ascii() && !text.contains('"') && text.contains(['\u{3a22}', '\u{223a}'])
        {
            let why = "the encoding changes here between UTF-8 and UTF-16; convert the parts before joining them";
            return Err((line, why.into()));
        }
        // A crash can leave a file padded with NUL, so trim that along with whitespace and byte order marks.
        self.text(text.trim_matches(|c: char| c.is_whitespace() || matches!(c, '\u{feff}' | '\0')))
    }

    /// Decodes a line that is not valid UTF-8. That is allowed for unrelated output, but is an error for a step.
    fn decode_lossily(&self, bytes: &[u8], error: std::str::Utf8Error) -> Result<String, String> {
        let text = String::from_utf8_lossy(bytes);
        match bytes {
            [0x1f, 0x8b, ..] => {
                Err("the trace is compressed with gzip; decompress it first".into())
            }
            [0xff, 0xfe, ..] | [0xfe, 0xff, ..] => {
                Err("the trace is in UTF-16; convert it to UTF-8 first".into())
            }
            _ if error.error_len().is_some()
                && (noise::is_suspect(&self.records.vocabulary, &text)
                    || text.contains("step=")) =>
            {
                Err(format!(
                    "byte {} is not valid UTF-8",
                    error.valid_up_to() + 1
                ))
            }
            _ => Ok(text.into_owned()),
        }
    }

    /// Reads a decoded line: skips comments, and either adds the line to a [`Block`] or parses it by itself.
    fn text(&mut self, mut text: &str) -> Result<(), LineError> {
        while let Some((_, rest)) = text
            .strip_prefix("/*")
            .and_then(|rest| rest.split_once("*/"))
            .filter(|_| self.block.is_none())
        {
            text = rest.trim_start();
        }
        // A Markdown fence counts as a blank line.
        let text = if text.starts_with("```") || text.starts_with("~~~") {
            ""
        } else {
            text
        };
        if self.block.is_none() {
            if text.is_empty()
                || text.starts_with("//")
                || text == "#"
                || text.starts_with("# ")
                || text.starts_with("#{")
            {
                return Ok(());
            }
            // Only a file's last line may be cut off. Another line has followed, so report the error that was held
            // back.
            if let Some(wrong) = self.cut.take() {
                return Err(wrong);
            }
            self.block = self.block_kind(text).map(|kind| Block {
                kind,
                line: self.line,
                text: String::new(),
            });
        }
        let Some(block) = &mut self.block else {
            // If the whole trace is a JSON array on one line, the locations in messages count its items instead of
            // lines.
            let is_array = !self.has_begun
                && text.starts_with('[')
                && text[1..].trim_start().starts_with('{')
                && text.contains("},")
                && text.ends_with(']');
            if is_array {
                self.records.builder.source.set_unit("item");
            }
            return self.record(self.line, text, is_array);
        };
        block.text.push_str(text);
        block.text.push('\n');
        let has_ended = match &mut block.kind {
            Kind::Json(open) => {
                *open += braces(text);
                *open <= 0
            }
            Kind::Comment => text.contains("*/"),
            _ => false,
        };
        match self.block.take_if(|_| has_ended) {
            Some(block) => self.end_block(&block),
            None => Ok(()),
        }
    }

    /// Returns the kind of block that a line begins, if any. TLC's output, ShiViz and the shorthand are recognized only
    /// before any step or header.
    fn block_kind(&self, text: &str) -> Option<Kind> {
        let json = text.trim_start_matches(['[', ',', ' ']);
        if json.starts_with('{') {
            let is_trace = !self.has_begun
                && ["\"#meta\"", "\"vars\""]
                    .iter()
                    .any(|name| json.contains(name));
            return (json == "{" || is_trace && braces(text) > 0).then_some(Kind::Json(0));
        }
        match () {
            () if text.starts_with("/*") => Some(Kind::Comment),
            () if self.records.builder.len() > 0
                || self.records.builder.declarations.line.is_some() =>
            {
                None
            }
            () if tlc::begins_state(text) => Some(Kind::Tlc),
            () if text.starts_with("(?<host>") => Some(Kind::Shiviz),
            () => (!self.has_begun && shorthand::is_shorthand(text)).then_some(Kind::Shorthand),
        }
    }

    fn end_block(&mut self, Block { kind, line, text }: &Block) -> Result<(), LineError> {
        let read = match kind {
            Kind::Json(_) => return self.record(*line, text.trim_end(), false),
            Kind::Comment => {
                return match text.split_once("*/") {
                    Some((_, rest)) => self.text(rest.trim()),
                    None => Err((*line, "this comment is not closed".into())),
                };
            }
            Kind::Tlc => tlc::read,
            Kind::Shorthand => shorthand::read,
            Kind::Shiviz => shiviz::read,
        };
        // Each of these formats holds a whole run, so it cannot be combined with other input.
        self.records.check_alone(true).map_err(|why| (*line, why))?;
        read(&mut self.records.builder, *line, text)
    }

    /// Parses the JSON or logfmt in a text that begins at `line`. With `numbers_items`, the line number advances with
    /// each object.
    fn record(&mut self, line: u32, text: &str, numbers_items: bool) -> Result<(), LineError> {
        let is_first = !std::mem::replace(&mut self.has_begun, true);
        self.records.line = line;
        let read = self.records.text(text, numbers_items);
        let line = self.records.line;
        self.line = self.line.max(line);
        match read {
            Ok(()) => {}
            Err(RecordError::Invalid(why)) => return Err((line, why)),
            Err(RecordError::MissingEnd(why)) => self.cut = Some((line, why)),
            // Log rotation by size, and `tail -c`, can cut off the start of a file's first line, so skip that line
            // instead of failing.
            Err(RecordError::MissingStart) if is_first => {
                self.records.builder.source.cut.push(line)
            }
            Err(RecordError::MissingStart) => {
                return Err((
                    line,
                    "invalid JSON: the start of the object is missing".into(),
                ));
            }
        }
        Ok(())
    }
}

/// Returns how many more braces a line of JSON opens than it closes.
fn braces(line: &str) -> i32 {
    let (mut open, mut in_string, mut bytes) = (0, false, line.bytes());
    while let Some(byte) = bytes.next() {
        match byte {
            b'\\' => _ = bytes.next(),
            b'"' => in_string = !in_string,
            // A comment begins, so ignore the rest of the line.
            b'/' if !in_string => break,
            b'{' if !in_string => open += 1,
            b'}' if !in_string => open -= 1,
            _ => {}
        }
    }
    open
}
