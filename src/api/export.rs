//! Exports of a session, for a page that has its text.

use paxos_playground::export::{self, ExportFile, Format};
use paxos_playground::history::Session;
use paxos_playground::scenario::Played;
use serde::Serialize;
use wasm_bindgen::prelude::*;

/// A file, as JavaScript sees it.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct File {
    name: String,
    media_type: &'static str,
    text: String,
    note: Option<String>,
}

/// The shown line of the run that a session shows, up to its end, in this format: a list of
/// `{name, mediaType, text, note}`. The session is the text that `Session::save` writes.
/// A figure links to the run in the `playground`, if that is given.
#[wasm_bindgen]
pub fn export_session(
    session: &str,
    format: &str,
    playground: Option<String>,
) -> Result<JsValue, JsError> {
    let session = Session::restore(session)?;
    let played = match format {
        "html" | "svg-animated" => session.run().completed().played()?,
        _ => session.run().played()?,
    };
    files(format, &played, playground.as_deref())
}

/// A played run in this format, as JavaScript sees it.
pub fn files(format: &str, played: &Played, playground: Option<&str>) -> Result<JsValue, JsError> {
    let files = match format {
        "html" => vec![export::figure(played, playground)?],
        _ => export::export(Format::parse(format)?, played)?,
    };
    let file = |file: ExportFile| File {
        name: file.name,
        media_type: file.media_type,
        text: file.text,
        note: file.note,
    };
    let files: Vec<File> = files.into_iter().map(file).collect();
    super::to_js(&files)
}

/// A run that a session shows, as a moving picture: one drawing for each of its instants.
#[wasm_bindgen]
pub struct Film {
    film: export::Film,
    stem: String,
}

#[wasm_bindgen]
impl Film {
    /// Of the shown line of that run, up to the moment that the session shows or up to its end. The session is the text
    /// that `Session::save` writes.
    #[wasm_bindgen(constructor)]
    pub fn new(session: &str, whole: bool) -> Result<Film, JsError> {
        let session = Session::restore(session)?;
        let run = session.run();
        let events = match whole {
            true => usize::MAX,
            false => run.events().len(),
        };
        let played = match whole {
            true => run.completed().played()?,
            false => run.played()?,
        };
        if events.min(played.events().len()) == 0 {
            return Err(JsError::new("nothing has happened yet: play the run first"));
        }
        Ok(Self {
            film: export::Film::of("a video", &played, events)?,
            stem: export::stem_of(&played),
        })
    }

    /// A name for its file, without an ending.
    #[wasm_bindgen(getter)]
    pub fn stem(&self) -> String {
        self.stem.clone()
    }

    /// How long it takes, in milliseconds.
    #[wasm_bindgen(getter)]
    pub fn duration(&self) -> u32 {
        self.film.duration()
    }

    /// What happens in it, for alt text.
    #[wasm_bindgen(getter)]
    pub fn description(&self) -> String {
        self.film.description().to_owned()
    }

    /// What is seen at this time, in milliseconds: a drawing, as text.
    pub fn still(&self, at: u32) -> String {
        self.film.still(at)
    }
}
