//! What a reader brings along: files that are chosen, dropped or pasted, and texts. Nothing but their content tells of
//! which kind they are.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::prelude::*;
use web_sys::{Blob, DataTransfer, DragEvent, Element, File, FileList, FileReader};
use yew::prelude::*;

use crate::conform::is_log;
use crate::scenario::limits;

use crate::app::browser::dom::{find, get};
use crate::app::import::program::opens_in_editor;
use crate::app::import::validator::{FLAGS, Source, judge};
use crate::app::state::{Action, Brought, Dispatch, OpenAction, Unread};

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

/// Queues files or a text for reading. Trace options that are not in view belong to an earlier trace.
pub fn take(brought: Brought, dispatch: &Dispatch) {
    if find::<Element>("dialog[open] .flags").is_none() {
        FLAGS.take();
    }
    dispatch.dispatch(Action::Open(OpenAction::Unread(brought)));
}

/// Reads what was brought, and opens it once all is read.
pub fn open(brought: Brought, dispatch: &Dispatch) {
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
        // Unlike `Blob::text`, a reader follows the byte order mark of UTF-16.
        let reader = FileReader::new().ok();
        let Some(reader) = reader.filter(|reader| reader.read_as_text(&blob).is_ok()) else {
            return self.take(file, Err(Unread::Refused));
        };
        let done = EventListener::once(&reader.clone(), "loadend", move |_| {
            let text = reader.result().ok().and_then(|text| text.as_string());
            self.take(file, text.ok_or(Unread::Refused));
        });
        done.forget();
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

/// Opens files that are dropped on the page.
#[hook]
pub fn use_dropping(dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with((), move |()| {
        let body = web_sys::window().and_then(|window| window.document()?.body());
        let Some(body) = body else { return };
        // For as long as the window is there.
        let on = |name, hears: Box<dyn Fn(&DragEvent)>| {
            let options = EventListenerOptions::enable_prevent_default();
            let hears = move |event: &web_sys::Event| hears(event.unchecked_ref());
            EventListener::new_with_options(&body, name, options, hears).forget();
        };
        let over = |event: &DragEvent| {
            let carried = event.data_transfer().map(|carried| carried.types());
            if carried.is_some_and(|types| types.includes(&"Files".into(), 0)) {
                // Else the browser would not let it be dropped here, but open the file in place of
                // the page.
                event.prevent_default();
            }
        };
        on("dragover", Box::new(over));
        let drop = move |event: &DragEvent| {
            let files = event.data_transfer().and_then(|carried| carried.files());
            if let Some(files) = files.filter(|files| files.length() > 0) {
                event.prevent_default();
                let brought = Brought::Files(files);
                take(brought, &dispatch);
            }
        };
        on("drop", Box::new(drop));
    });
}

/// Opens what is pasted anywhere but in a field: files, or a text.
#[hook]
pub fn use_pasting(dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with((), move |()| {
        let body = web_sys::window().and_then(|window| window.document()?.body());
        let hears = move |event: &web_sys::Event| {
            let target = event.target().and_then(|it| it.dyn_into::<Element>().ok());
            let field = target.and_then(|it| it.closest("input, textarea, select, dialog").ok()?);
            let pasted = get(event, "clipboardData").dyn_into::<DataTransfer>().ok();
            let Some(pasted) = pasted.filter(|_| field.is_none()) else {
                return;
            };
            let files = pasted.files().filter(|files| files.length() > 0);
            let text = pasted.get_data("text").unwrap_or_default();
            let brought = match files {
                Some(files) => Brought::Files(files),
                None if text.trim().is_empty() => return,
                None => Brought::Text(text),
            };
            take(brought, &dispatch);
        };
        // For as long as the window is there.
        if let Some(body) = body {
            EventListener::new(&body, "paste", hears).forget();
        }
    });
}
