//! Links and files of runs.

use std::sync::Arc;

use js_sys::{JsString, Reflect};
use web_sys::CustomEvent;
use yew::Html;

use crate::app::session::compared_address::address as compared;
use crate::app::state::{Dispatch, Page};
use crate::history::{Run, Session};
use crate::scenario::{Narration, Scenario, built_in};

/// Nothing: the model checker's panel opens its counterexamples.
pub fn sharing_hint(_: &Page, _: &Dispatch) -> Html {
    Html::default()
}

/// What follows the page's URL in a link to a run. Without one, the error has the reason, and a file's name and text.
pub fn share_link(page: &Page, run: Run) -> Result<String, (String, String, String)> {
    if page.beside().is_some() {
        return Ok(compared(page));
    }
    let link = run.to_link();
    // Opened once here, since nobody should be given an address that does not open.
    if let Err(why) = Run::from_link(&link) {
        let (name, text) = of_run("paxos-scenario", run.alone(), run);
        return Err((why.to_string(), name, text));
    }
    let goal = page.goal.as_ref().map(|it| format!("?goal={}", it.goal.id));
    Ok(format!("{}#{link}", goal.unwrap_or_default()))
}

/// The address at which the playground shows what is shown here.
pub fn own_page(page: &Page) -> String {
    if page.beside().is_some() {
        return format!("./{}", compared(page));
    }
    let session = page.session.borrow();
    let run = session.run();
    let id = &run.scenario().id;
    // What the library has needs no link, and its address says what it is.
    match run.is_fresh()
        && run.narration().is_none_or(|it| *it == Narration::default())
        && built_in(id).is_some_and(|known| known == **run.scenario())
    {
        true => format!("./?scenario={id}"),
        false => format!("./#{}", run.to_link()),
    }
}

/// Name and text of a file from which this run can be opened again: as this scenario or, where no
/// scenario file can hold it, as a session that has only this run.
pub fn of_run(name: &str, scenario: Option<Scenario>, run: Run) -> (String, String) {
    let text = scenario.map(|scenario| to_json(&scenario, &run));
    // Read back before it is given away: what cannot be opened is no copy.
    match text.filter(|text| Scenario::parse(text).is_ok()) {
        Some(text) => (format!("{name}.json"), text),
        None => {
            let text = Session::from_run(run).save();
            ("paxos-session.json".into(), text)
        }
    }
}

/// A scenario's file, with the run's notes if an author has written any.
pub fn to_json(scenario: &Scenario, run: &Run) -> String {
    run.narration().map_or_else(
        || scenario.to_json(),
        |narration| narration.to_json(scenario),
    )
}

/// Puts into the event what is shown: its title, and the name of a built-in scenario, or the link of
/// one's own, or if it is too large for a link all of it as JSON; for `www/export.js`, which asks for
/// it, the session and the protocol of the run.
pub fn answer_author(page: &Page, event: &CustomEvent) {
    let detail = event.detail();
    let put = |name: &str, text: &str| {
        let _ = Reflect::set(&detail, &JsString::from(name), &text.into());
    };
    if Reflect::has(&detail, &JsString::from("session")).unwrap_or_default() {
        let session = page.session.borrow();
        put("protocol", session.run().scenario().setup.protocol.name());
        put("title", session.run().title());
        put("narrated", if page.is_narrated() { "yes" } else { "" });
        return put("session", &session.save());
    }
    let shown = page.as_scenario();
    let session = page.session.borrow();
    let run = session.run();
    put("title", run.title());
    match built_in(&shown.id) {
        Some(known) if known == shown && run.narration().is_none() => put("id", &shown.id),
        _ => match link(&shown, page.narration()) {
            Some(link) => put("link", &link),
            None => put("json", &to_json(&shown, run)),
        },
    }
}

/// A scenario at its beginning as a link, if that opens as the same scenario.
fn link(scenario: &Scenario, narration: Option<Narration>) -> Option<String> {
    let mut run = Run::new(Arc::new(scenario.clone())).ok()?;
    run.set_narration(narration);
    let link = run.to_link();
    let opened = Scenario {
        // A link has tenths of places.
        places: scenario.places.clone(),
        ..(**Run::from_link(&link).ok()?.scenario()).clone()
    };
    (opened == *scenario).then_some(link)
}
