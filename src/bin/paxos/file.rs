//! Reads the user's files, whatever their compression and encoding.

use std::fs::File;
use std::io::{self, Cursor, ErrorKind, Read};
use std::path::Path;

use encoding_rs::{UTF_16BE, UTF_16LE};
use encoding_rs_io::DecodeReaderBytesBuilder;
use flate2::read::MultiGzDecoder;
use paxos_playground::scenario::sniff::is_text_script;
use paxos_playground::scenario::suggest::hint;
use paxos_playground::scenario::text::{Compiled, language_in};
use paxos_playground::scenario::{Authoring, BUILT_IN, Scenario, built_in, limits};
use paxos_program::{ProgramFile, is_program};
use same_file::Handle;

use super::screen::errors;

/// The contents of a scenario argument.
pub enum Source {
    /// A scenario of a built-in protocol, with its author's captions if it has any.
    Scenario(Box<(Scenario, Authoring)>),
    /// A program, alone or in a scenario.
    Program(Box<ProgramFile>),
}

/// Reads the file with this name, or else the built-in scenario with this id.
pub fn read(source: &Path) -> Result<Source, String> {
    read_after(source, &|_| Ok(()))
}

/// Looks at a file's text before it is parsed. A built-in scenario has no text.
type Prepare<'a> = &'a dyn Fn(&str) -> Result<(), String>;

/// Like [`read`], but calls `prepare` first.
pub fn read_after(source: &Path, prepare: Prepare) -> Result<Source, String> {
    let mut missed = Vec::new();
    let read = read_source(source, &mut missed, prepare)?;
    missed
        .first()
        .map_or(Ok(read), |why| Err(format!("{}: {why}", source.display())))
}

/// Like [`read`], but adds the failed expectations of a text script to `missed` instead of refusing the script.
pub fn read_with_misses(source: &Path, missed: &mut Vec<String>) -> Result<Source, String> {
    read_source(source, missed, &|_| Ok(()))
}

fn read_source(
    source: &Path,
    missed: &mut Vec<String>,
    prepare: Prepare,
) -> Result<Source, String> {
    let name = source.display().to_string();
    let error_message = |why: &dyn std::fmt::Display| format!("{name}: {why}");
    let known = source.to_str().and_then(built_in);
    // Reading one byte beyond the limit is enough to detect an oversized file.
    let limit = limits::FILE as u64 + 1;
    let mut bytes = Vec::new();
    match open(source).and_then(|input| input.take(limit).read_to_end(&mut bytes)) {
        Ok(_) => {}
        Err(error) if error.kind() == ErrorKind::NotFound => {
            return known
                .map(|scenario| Source::Scenario(Box::new((scenario, Authoring::default()))))
                .ok_or_else(|| {
                    let ids = BUILT_IN.iter().map(|(id, _)| *id);
                    let hint = hint(&source.to_string_lossy(), ids);
                    error_message(&format_args!("no such file or built-in scenario{hint}"))
                });
        }
        // A file that exists but cannot be read is an error, even if a built-in scenario has the same id.
        Err(error) => return Err(error_message(&read_error(&error))),
    }
    let text = String::from_utf8_lossy(&bytes);
    prepare(&text).map_err(|why| error_message(&why))?;
    let warn =
        |why: &dyn std::fmt::Display| errors().line(format_args!("paxos: warning: {name}: {why}"));
    if let Some(warning) = language_warning(&text) {
        warn(&warning)?;
    }
    if is_program(&name, &text) {
        let file = ProgramFile::parse(if name == "-" { "program" } else { &name }, &text);
        return Ok(Source::Program(Box::new(
            file.map_err(|why| why.to_string())?,
        )));
    }
    if is_text_script(&name, &text) {
        let compiled = Compiled::of(&text);
        for warning in &compiled.warnings {
            warn(warning)?;
        }
        if let Some(error) = compiled.error {
            return Err(error_message(&error));
        }
        if let Err(error) = std::str::from_utf8(&bytes) {
            let line = text[..error.valid_up_to()].matches('\n').count() + 1;
            return Err(error_message(&format_args!(
                "Line {line}: the script is not valid UTF-8."
            )));
        }
        missed.extend(compiled.missed.iter().map(ToString::to_string));
        return Ok(Source::Scenario(Box::new((
            compiled.scenario,
            Authoring::of_script(&text),
        ))));
    }
    if bytes.len() > limits::FILE {
        let limit = limits::FILE;
        return Err(error_message(&format_args!(
            "the scenario exceeds the limit of {limit} bytes"
        )));
    }
    let scenario = Scenario::from_bytes(&bytes).map_err(|why| error_message(&why))?;
    if let Some(warning) = scenario.setup.ignored_setting() {
        warn(&warning)?;
    }
    let authoring = Authoring::parse(&text).map_err(|why| error_message(&why))?;
    Ok(Source::Scenario(Box::new((scenario, authoring))))
}

/// Returns a warning if a script or a scenario names a language that has no translation.
fn language_warning(text: &str) -> Option<String> {
    let why = paxos_locales::find(&Authoring::language_of(text)?).err()?;
    let place = language_in(text).map_or_else(String::new, |(line, _)| format!("Line {line}: "));
    Some(format!("{place}{why}. Labels are in English by default."))
}

/// Opens a file as a stream of UTF-8, decompressing gzip and decoding UTF-16. `-` is standard input.
pub fn open(source: &Path) -> io::Result<Box<dyn Read>> {
    let raw: Box<dyn Read> = match source == Path::new("-") {
        true => Box::new(io::stdin()),
        false => Box::new(File::open(source)?),
    };
    // A gzip file begins with these two bytes.
    let (start, input) = match peek(raw)? {
        (start, raw) if start == [0x1f, 0x8b] => peek(Box::new(MultiGzDecoder::new(raw)))?,
        plain => plain,
    };
    // Without a byte order mark, UTF-16 is recognized by the zero byte of an ASCII character.
    let encoding = match start[..] {
        [0xff, 0xfe] | [1..=255, 0] => UTF_16LE,
        [0xfe, 0xff] | [0, 1..=255] => UTF_16BE,
        _ => return Ok(input),
    };
    Ok(Box::new(
        DecodeReaderBytesBuilder::new()
            .encoding(Some(encoding))
            .build(input),
    ))
}

/// Returns the first two bytes, and a reader of the whole input.
fn peek(mut input: Box<dyn Read>) -> io::Result<(Vec<u8>, Box<dyn Read>)> {
    let mut start = Vec::new();
    input.by_ref().take(2).read_to_end(&mut start)?;
    Ok((start.clone(), Box::new(Cursor::new(start).chain(input))))
}

/// Describes an error from the reader that [`open`] returns.
pub fn read_error(error: &io::Error) -> String {
    match error.kind() {
        ErrorKind::UnexpectedEof => "the gzip file is cut off".into(),
        _ => error.to_string(),
    }
}

/// Returns whether `target` leads to the file that `source` names, by whatever name or link. `-` is standard input.
pub fn is_input(target: &Path, source: &Path) -> bool {
    // A handle opens its file, which could block on a pipe.
    let handle = |path: &Path| path.is_file().then(|| Handle::from_path(path).ok())?;
    let Some(target) = handle(target) else {
        return false;
    };
    if source == Path::new("-") {
        return Handle::stdin().is_ok_and(|input| input == target);
    }
    handle(source).is_some_and(|input| input == target)
}

/// Refuses to save a counterexample over the input, which is a `program` or a `scenario`, as `noun` says.
pub fn check_target(
    noun: &str,
    source: Option<&Path>,
    target: Option<&Path>,
) -> Result<(), String> {
    if source
        .zip(target)
        .is_some_and(|(source, target)| is_input(target, source))
    {
        return Err(format!(
            "--save would overwrite the {noun}: choose another file"
        ));
    }
    Ok(())
}

/// Writes a scenario to the path given with `--save`.
pub fn save_scenario(path: &Path, scenario: &Scenario) -> Result<(), String> {
    save(path, &scenario.to_json())
}

/// Writes a text to the path given with `--save`.
pub fn save(path: &Path, text: &str) -> Result<(), String> {
    let written = std::fs::write(path, text);
    written.map_err(|why| format!("--save: {}: {why}", path.display()))
}
