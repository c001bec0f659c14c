//! Opens scenarios, sessions and traces. Only their content tells of which kind they are.

use wasm_bindgen::prelude::*;
use web_sys::{Blob, File, FileList};

use super::files::read_text;
use super::program::opens_in_editor;
use super::validator::{Source, judge};
use crate::app::state::{Action, Brought, Dispatch, OpenAction, Page, Unread};
use crate::conform::is_log;
use crate::scenario::limits;

/// So many files are opened at once, and no more.
const FILES: u32 = 20;
/// So many bytes of a large file tell whether it is a log.
const BEGIN: f64 = 100_000.0;

/// Files that are read, one after the other.
struct Reading {
    files: FileList,
    read: Vec<(String, Result<String, Unread>)>,
    /// The files among them that make up a trace.
    log: js_sys::Array,
    dispatch: Dispatch,
}

/// Reads what was brought, and opens it once all is read.
pub fn open_files(brought: Brought, _: &Page, dispatch: &Dispatch) {
    let (read, log, dispatch) = (Vec::new(), js_sys::Array::new(), dispatch.clone());
    match brought {
        Brought::Files(files) => {
            let reading = Reading {
                files,
                read,
                log,
                dispatch,
            };
            reading.go_on();
        }
        Brought::Text(text) => {
            let name = "Pasted text";
            if opens_in_editor(name, &text) {
                return;
            }
            if is_log(&text) {
                let (name, log) = (name.into(), text.into());
                return judge(Source { name, log }, &dispatch);
            }
            let files = vec![(name.into(), Ok(text))];
            dispatch.dispatch(Action::Open(OpenAction::Files { files, left: 0 }));
        }
    }
}

impl Reading {
    fn go_on(self) {
        let count = self.read.len() as u32 + self.log.length();
        if let Some(file) = self
            .files
            .get(count)
            .filter(|_| self.read.len() < FILES as usize)
        {
            return self.read(file);
        }
        let left = self.files.length() - count;
        if !self.read.is_empty() || left > 0 {
            let files = self.read;
            self.dispatch
                .dispatch(Action::Open(OpenAction::Files { files, left }));
        }
        let name = match self.log.length() {
            0 => return,
            1 => self.log.get(0).unchecked_into::<File>().name(),
            many => format!("{many} files"),
        };
        let (name, log) = (name.into(), self.log.into());
        judge(Source { name, log }, &self.dispatch);
    }

    fn read(self, file: File) {
        // Of what is too large for all but a log no more is read than tells whether it is one.
        let is_large = file.size() > limits::KEPT as f64;
        let begin = is_large.then(|| file.slice_with_f64_and_f64(0.0, BEGIN).ok());
        let blob = match begin.flatten() {
            Some(begin) => begin,
            None if is_large => return self.take(file, Err(Unread::TooLarge)),
            None => Blob::clone(&file),
        };
        read_text(&blob, move |text| self.take(file, text));
    }

    /// A file, of which this was read.
    fn take(mut self, file: File, text: Result<String, Unread>) {
        let name = file.name();
        if self.files.length() == 1 && text.as_ref().is_ok_and(|text| opens_in_editor(&name, text))
        {
            return;
        }
        // A node's file may have no step at all, or only under other names.
        let is_named = [".log", ".jsonl", ".ndjson"]
            .iter()
            .any(|end| name.contains(end));
        if text
            .as_ref()
            .is_ok_and(|text| is_log(text) || is_named && !text.contains("\"processes"))
        {
            self.log.push(&file);
            return self.go_on();
        }
        let read = match text {
            Ok(_) if file.size() > limits::KEPT as f64 => Err(Unread::TooLarge),
            text => text,
        };
        self.read.push((name, read));
        self.go_on();
    }
}
