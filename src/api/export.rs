//! The JavaScript bindings that turn a *session* into files for other tools, or into video frames. A session is the
//! user's runs, as the web page saves them.

use paxos_playground::export::{self, ExportFile, Format};
use paxos_playground::history::Session;
use paxos_playground::scenario::Played;
use serde::Serialize;
use wasm_bindgen::prelude::*;

/// An exported file, in the shape that JavaScript sees.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct File {
    name: String,
    media_type: &'static str,
    text: String,
    note: Option<String>,
}

/// Exports the shown branch of a session's current run, as a list of `{name, mediaType, text, note}`. `session` is the
/// text that `Session::save` writes. An HTML figure links to the run at the URL `playground`, if that is given.
#[wasm_bindgen]
pub fn export_session(
    session: &str,
    format: &str,
    playground: Option<String>,
) -> Result<JsValue, JsError> {
    let session = Session::restore(session)?;
    // A figure or an animation also includes the rest of the run, which the user has not watched yet.
    let played = match format {
        "html" | "svg-animated" => session.run().completed().played()?,
        _ => session.run().played()?,
    };
    files(format, &played, playground.as_deref())
}

/// Exports a recorded run, and converts the files for JavaScript.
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

/// An animation of a session's run, which can be drawn at any instant, for GIFs and videos.
#[wasm_bindgen]
pub struct Film {
    film: export::Film,
    stem: String,
}

#[wasm_bindgen]
impl Film {
    /// Creates the animation of the session's current run: up to its end with `whole`, and otherwise up to the moment
    /// that the user is at. `session` is the text that `Session::save` writes.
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

    /// Returns a file name without an extension.
    #[wasm_bindgen(getter)]
    pub fn stem(&self) -> String {
        self.stem.clone()
    }

    /// Returns the duration, in milliseconds.
    #[wasm_bindgen(getter)]
    pub fn duration(&self) -> u32 {
        self.film.duration()
    }

    /// Returns a description of the run, for alt text.
    #[wasm_bindgen(getter)]
    pub fn description(&self) -> String {
        self.film.description().to_owned()
    }

    /// Returns the SVG frame at this time, in milliseconds.
    pub fn still(&self, at: u32) -> String {
        self.film.still(at)
    }
}
