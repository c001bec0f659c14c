//! Share links and exported files of a user's JavaScript program with its run.
//!
//! A *pair* is two example programs that run the same script side by side. The *core module* is the project's
//! JavaScript library, which writes such files for the runs of the built-in protocols.

use std::cell::RefCell;

use js_sys::Reflect;
use paxos_view::export::Chart;
use wasm_bindgen::prelude::*;
use web_sys::CustomEvent;
use yew::prelude::*;

use super::markup::on_code;
use crate::app::browser::dom::{number, object, set, text};
use crate::app::browser::focus::focusing;
use crate::app::state::program::CodeAction;
use crate::app::state::{Dispatch, Page};
use crate::history::{LINK_LIMIT, Run};
use crate::scenario::View;
use crate::view::description::Described;

/// Returns the part of a run's link that follows the page's URL. If no link is possible, the error has the reason, and
/// the name and text of a file to offer instead.
pub fn share_link(page: &Page, run: Run) -> Result<String, (String, String, String)> {
    let document = page.document_with(&run);
    if let Some(link) = document.to_link() {
        return Ok(format!("?code=link#{link}"));
    }
    let why = format!("with its code, it needs more than {LINK_LIMIT} characters");
    if let Ok(file) = page.export("scenario", None, None) {
        return Err((why, file.name, file.text));
    }
    let name = document.file_stem() + ".js";
    Err((why, name, document.source.to_string()))
}

/// Draws a hint about what the share link will lack. If the check has found a violation that the shown run does not
/// have, offers to share the counterexample instead.
pub fn sharing_hint(page: &Page, dispatch: &Dispatch) -> Html {
    html! {
        if page.shown_pair().is_some() {
            <p role="note">{ "A link opens both runs at their start. The other formats have only the run of the code that you can edit." }</p>
        } else if page.side_by_side().is_some() {
            <p role="note">{ "This shares one run, and not the comparison. A reader of the link can open Compare there." }</p>
        } else if let Some(stage) = page.unshown_counterexample() {
            <p class="unshown" role="note">
                <span>{ "The check has found a violation that this run does not show." }</span>
                <button type="button" class="primary" onclick={on_code(dispatch, CodeAction::Play(stage)).reform(focusing("dialog[open] > header button"))}>{ "Share the counterexample" }</button>
            </p>
        } else if page.editor.problem.is_some() {
            <p class="unshown" role="note">{ "The code has an error. A link has it too, and nothing can be exported until it is fixed." }</p>
        }
    }
}

/// Returns the relative URL at which the full playground shows the same as this embedded page.
pub fn playground_url(page: &Page) -> String {
    thread_local! {
        /// The cached URL, with the version of the page that it is for. Compressing the code takes too long to do at
        /// every step of playback.
        static LATEST: RefCell<((u32, u32), String)> = RefCell::default();
    }
    let revision = if page.time.mode.is_playing() {
        page.user_actions
    } else {
        page.revision
    };
    let version = (page.editor.opened, revision);
    LATEST.with_borrow_mut(|(known, url)| {
        if std::mem::replace(known, version) != version {
            let link = page.document_with(&page.run()).to_link();
            *url = link.map_or("./?code=".into(), |link| format!("./?code=link#{link}"));
        }
        url.clone()
    })
}

/// An animation of a run. It has the same interface as the core module's `Film`, for `www/run-files.js`.
#[wasm_bindgen(getter_with_clone)]
pub struct Film {
    film: paxos_view::export::Film,
    pub stem: String,
    pub duration: u32,
    pub description: String,
}

#[wasm_bindgen]
impl Film {
    /// Returns the drawing at this time, in milliseconds.
    pub fn still(&self, at: u32) -> String {
        self.film.still(at)
    }
}

/// Writes the page's run as files for the export dialog. It stands in for the core module, which cannot run users'
/// programs.
#[wasm_bindgen]
pub struct Exporter(Page);

#[wasm_bindgen]
impl Exporter {
    /// Returns the run as files in this format. `playground` is the URL that an HTML figure links to.
    pub fn files(
        &self,
        format: &str,
        playground: Option<String>,
        view: Option<String>,
    ) -> Result<Vec<JsValue>, JsError> {
        let view = view.as_deref().and_then(View::named);
        let file = self.0.export(format, playground.as_deref(), view);
        let file = file.map_err(|why| JsError::new(&why))?;
        Ok(vec![object([
            ("name", file.name.into()),
            ("mediaType", file.media_type.into()),
            ("text", file.text.into()),
            ("note", file.note.into()),
        ])])
    }

    /// Returns the animation of the whole run, or else of the part up to the displayed moment.
    pub fn film(&self, is_whole: bool) -> Result<Film, JsError> {
        let film = self.0.film(is_whole).map_err(|why| JsError::new(&why))?;
        let (duration, description) = (film.duration(), film.description().into());
        Ok(Film {
            film,
            stem: self.0.editor.document.file_stem(),
            duration,
            description,
        })
    }
}

/// Answers a request from `www/author.js` or `www/export.js` by filling in the event's `detail` with the shown program.
pub fn answer_author(page: &Page, event: &CustomEvent) {
    let put = |name: &str, value: JsValue| set(&event.detail(), name, value);
    put("title", page.shared_title().into());
    put("protocol", "program".into());
    if Reflect::has(&event.detail(), &"session".into()).unwrap_or_default() {
        let narrated = if page.is_narrated() { "yes" } else { "" };
        put("narrated", narrated.into());
        let run = &*page.run();
        let votes = crate::Active::view_of_votes(&run.scenario().setup, run.cluster());
        put("votes", votes.map_or("", View::name).into());
        return put("exporter", Exporter(page.clone()).into());
    }
    let mut run = page.run().clone();
    run.seek_to(Default::default());
    match share_link(page, run) {
        Ok(link) => put("link", link.trim_start_matches("?code=link#").into()),
        Err((.., text)) if crate::scenario::sniff::is_json(&text) => put("json", text.into()),
        Err(_) => {
            let file = serde_json::json!({"version": 1, "program": &*page.editor.document.source});
            put("json", file.to_string().into());
        }
    }
}

/// Answers `www/diagram.js` with the chart that it asks for. The core module cannot run users' programs.
pub fn chart(run: &Run, request: &JsValue) -> (&'static str, String) {
    let view = text(request, "view").and_then(|name| View::named(&name));
    let width = number(request, "width").unwrap_or_default();
    match Chart::of_program(run, view.unwrap_or(View::Sequence), width) {
        Ok(json) => ("chart", json),
        Err(why) => ("error", why.to_string()),
    }
}
