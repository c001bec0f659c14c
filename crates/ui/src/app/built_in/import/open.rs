//! Opens scenarios, saved sessions and traces, telling them apart by their content. A *trace* is a file of events from
//! the user's own Paxos implementation. `is_log` recognizes one.

use wasm_bindgen::prelude::*;
use web_sys::{Blob, File, FileList};

use super::program::opens_in_editor;
use super::validator::{Source, validate};
use crate::app::import::files::read_text;
use crate::app::state::{Action, Dispatch, OpenAction, Page, ReadError, UserInput};
use crate::base::i18n::translate;
use crate::base::mark;
use crate::scenario::limits;
use crate::scenario::sniff::is_text_script;
use paxos_conform::conform::is_log;

/// The maximum number of files that are opened at once, not counting traces.
const MAX_FILES: u32 = 20;
/// The number of bytes that are read of a large file to decide whether it is a trace.
const PREFIX_BYTES: f64 = 100_000.0;

/// A list of files that are being read one after another.
struct Reading {
    files: FileList,
    read: Vec<(String, Result<String, ReadError>)>,
    /// The files so far that are traces. They are validated together, as one trace.
    trace: js_sys::Array,
    dispatch: Dispatch,
}

/// Reads the user's files or text, and opens them once all are read.
pub fn open_files(input: UserInput, _: &Page, dispatch: &Dispatch) {
    let (read, trace, dispatch) = (Vec::new(), js_sys::Array::new(), dispatch.clone());
    match input {
        UserInput::Files(files) => {
            let reading = Reading {
                files,
                read,
                trace,
                dispatch,
            };
            reading.go_on();
        }
        UserInput::Text(text) => {
            let name = mark!("Pasted text");
            if opens_in_editor(name, &text) {
                return;
            }
            if !is_text_script(name, &text) && is_log(&text) {
                let (name, trace) = (name.into(), text.into());
                return validate(Source { name, trace }, &dispatch);
            }
            let files = vec![(translate(name).into(), Ok(text))];
            dispatch.dispatch(Action::Open(OpenAction::Files { files, left: 0 }));
        }
    }
}

impl Reading {
    /// Reads the next file. After the last one, opens those that were read, and validates the trace among them.
    fn go_on(self) {
        let count = self.read.len() as u32 + self.trace.length();
        if self.read.len() < MAX_FILES as usize
            && let Some(file) = self.files.get(count)
        {
            return self.read(file);
        }
        let left = self.files.length() - count;
        if !self.read.is_empty() || left > 0 {
            let files = self.read;
            self.dispatch
                .dispatch(Action::Open(OpenAction::Files { files, left }));
        }
        let name = match self.trace.length() {
            0 => return,
            1 => self.trace.get(0).unchecked_into::<File>().name(),
            many => format!("{many} files"),
        };
        let (name, trace) = (name.into(), self.trace.into());
        validate(Source { name, trace }, &self.dispatch);
    }

    fn read(self, file: File) {
        // Only a trace may be this large, so read just enough to tell whether the file is one.
        let is_large = file.size() > limits::KEPT as f64;
        let begin = is_large.then(|| file.slice_with_f64_and_f64(0.0, PREFIX_BYTES).ok());
        let blob = match begin.flatten() {
            Some(begin) => begin,
            None if is_large => return self.take(file, Err(ReadError::TooLarge)),
            None => Blob::clone(&file),
        };
        read_text(&blob, move |text| self.take(file, text));
    }

    /// Classifies a file by the text that was read from it, and goes on to the next one.
    fn take(mut self, file: File, text: Result<String, ReadError>) {
        let name = file.name();
        if self.files.length() == 1 && text.as_ref().is_ok_and(|text| opens_in_editor(&name, text))
        {
            return;
        }
        // Also recognize a trace by its file name, because one node's trace may have no events, or only events with
        // unfamiliar names. But a file with a `processes` field is a scenario, whatever its name.
        let endings = [".log", ".jsonl", ".ndjson"];
        let is_named = endings.iter().any(|end| name.contains(end));
        if let Ok(text) = &text
            && !is_text_script(&name, text)
            && (is_log(text) || is_named && !text.contains("\"processes"))
        {
            self.trace.push(&file);
            return self.go_on();
        }
        let read = match text {
            Ok(_) if file.size() > limits::KEPT as f64 => Err(ReadError::TooLarge),
            text => text,
        };
        self.read.push((name, read));
        self.go_on();
    }
}
