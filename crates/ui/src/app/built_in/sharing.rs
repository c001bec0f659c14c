//! Turns runs of the built-in protocols into files and share links. A *share link* is a run encoded in a URL's
//! fragment. A run's *narration* is the captions that an author has added to it.

use std::rc::Rc;
use std::sync::Arc;

use js_sys::{JsString, Reflect};
use wasm_bindgen::JsValue;
use web_sys::CustomEvent;
use yew::{Html, html};

use super::session::comparison_url::comparison_url;
use crate::app::state::{Dispatch, Page, Runs, Screen};
use crate::base::t;
use crate::history::{Run, Session};
use crate::scenario::{Authoring, Narration, Scenario, View, built_in};
use crate::simulation::Millis;

/// Warns if the run on the stage, which the dialog shares, differs from the typed script.
pub fn sharing_hint(page: &Page, _: &Dispatch) -> Html {
    let problem = page
        .source()
        .and_then(|text| page.compiled(&text).problem().cloned());
    html! {
        if let Some(problem) = problem {
            <p role="note">{ t!("{problem} A figure shows only what is on the stage.") }</p>
        } else if page.run().has_left_its_script() {
            <p role="note">{ t!("You have changed the run since you typed it. Check in Text that your notes still hold.") }</p>
        }
    }
}

/// Returns the part of a run's link that follows the page's URL. If no link is possible, the error has the reason, and
/// the name and text of a file to offer instead.
pub fn share_link(page: &Page, run: Run) -> Result<String, (String, String, String)> {
    if page.side_by_side().is_some() {
        return Ok(comparison_url(page));
    }
    if page.screen == Screen::Lesson && is_built_in(page, &run) {
        return Ok(format!("?scenario={}", run.scenario().id));
    }
    let link = run.to_link();
    // Test the link, so that the user is never given one that does not open.
    if let Err(why) = Run::from_link(&link) {
        let (name, text) = file_of_run("paxos-scenario", run.alone(), run);
        return Err((why.to_string(), name, text));
    }
    Ok(match page.challenge_id() {
        "" if page.screen == Screen::Lesson => format!("?lesson#{link}"),
        "" => format!("#{link}"),
        id => format!("?goal={id}#{link}"),
    })
}

/// Returns the relative URL at which the full playground shows the same as this page.
pub fn playground_url(page: &Page) -> String {
    if page.side_by_side().is_some() {
        return format!("./{}", comparison_url(page));
    }
    let run = &*page.run();
    if is_built_in(page, run) {
        return format!("./?scenario={}", run.scenario().id);
    }
    format!("./#{}", run.to_link())
}

/// Returns whether a run is the start of an unchanged built-in scenario. Its own URL is readable, and opens sooner.
fn is_built_in(page: &Page, run: &Run) -> bool {
    let mut authoring = run.authoring();
    authoring
        .narration
        .take_if(|narration| *narration == Narration::default());
    let is_at_first_note = run.cluster().now() == Millis(0) && page.shown_note(run) == Some(0);
    (run.is_fresh() || is_at_first_note)
        && !run.is_touched()
        && authoring.adds_nothing_to(run.scenario())
        && built_in(&run.scenario().id).is_some_and(|known| known == **run.scenario())
}

/// Returns the name and text of a file that reopens this run. `scenario` is the same run as a scenario, if it can be
/// converted. The result is a scenario file if that format can hold the run, and otherwise a session file with only
/// this run.
pub fn file_of_run(name: &str, scenario: Option<Scenario>, run: Run) -> (String, String) {
    let text = scenario.map(|scenario| run.authoring().to_json(&scenario));
    // Test the file, so that the user is never given one that does not open.
    match text.filter(|text| Scenario::parse(text).is_ok()) {
        Some(text) => (format!("{name}.json"), text),
        None => {
            let text = Session::from_run(run).save();
            ("paxos-session.json".into(), text)
        }
    }
}

/// Parses a scenario's file, with what its author has added.
pub fn parse_authored(json: &str) -> Result<(Rc<Scenario>, Box<Authoring>), String> {
    let read = Scenario::parse(json).and_then(|it| Ok((it.into(), Authoring::parse(json)?.into())));
    read.map_err(|error| error.to_string())
}

/// Answers a request from the embed dialog (`www/author.js`) or the export dialog (`www/export.js`), by filling in the
/// event's `detail`.
///
/// Both get the title. The export dialog asks for `session`, and also gets the protocol. The embed dialog gets a
/// built-in scenario's id, or else a link, or else the scenario as JSON.
pub fn answer_author(page: &Page, event: &CustomEvent) {
    let detail = event.detail();
    let put = |name: &str, text: &str| {
        let _ = Reflect::set(&detail, &JsString::from(name), &text.into());
    };
    // Readers of a script that was continued by hand get its notes too.
    let mut session = page.session.borrow().clone();
    if let Some(notes) = session.run().notes_of_text() {
        session.run_mut().set_narration(Some(notes));
    }
    let run = session.run();
    put("lang", &run.authoring().language().unwrap_or_default());
    put("title", &run.shown_title());
    if Reflect::has(&detail, &JsString::from("session")).unwrap_or_default() {
        let protocol = run.scenario().setup.protocol;
        put("protocol", protocol.name());
        put("view", run.view().map_or("", View::name));
        put("votes", View::of_votes(protocol).name());
        put("narrated", if page.is_narrated() { "yes" } else { "" });
        return put("session", &session.save());
    }
    let shown = page.as_scenario();
    match built_in(&shown.id) {
        Some(known) if known == shown && run.authoring().adds_nothing_to(&shown) => {
            put("id", &shown.id)
        }
        _ => match link(&shown, run.authoring()) {
            Some(link) => put("link", &link),
            None => put("json", &run.authoring().to_json(&shown)),
        },
    }
}

/// Answers `www/diagram.js` with a link, from which the core module draws the run.
pub fn chart(run: &Run, _: &JsValue) -> (&'static str, String) {
    // A live cluster is replayed at each update, and only a trimmed part of so long a run could be shown.
    const MAX_CHART_EVENTS: usize = 10_000;
    if run.recorded().len() > MAX_CHART_EVENTS {
        let why = t!("the run is too long; choose the timed diagram");
        return ("error", why.into());
    }
    // Without the cursor, the link stays the same while the user steps through the run.
    let mut run = run.clone();
    run.seek_to(Default::default());
    ("link", run.to_link())
}

/// Returns a link to the start of a scenario, if the link opens as the same scenario.
fn link(scenario: &Scenario, authoring: Authoring) -> Option<String> {
    let mut run = Run::new(Arc::new(scenario.clone())).ok()?;
    run.set_authoring(authoring);
    let link = run.to_link();
    let opened = Scenario {
        // A link rounds the processes' positions to tenths, so leave the positions out of the comparison.
        places: scenario.places.clone(),
        ..(**Run::from_link(&link).ok()?.scenario()).clone()
    };
    (opened == *scenario).then_some(link)
}
