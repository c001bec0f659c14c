//! Decides which document is open, from the URL's `code` parameter, the browser's history, and the files that the user
//! imports.
//!
//! A *document* is a user's JavaScript program with its runs. The `code` parameter is its id, or `link` for a document
//! that is encoded in the URL's fragment, or `file` for one that the *main page* (the build for the built-in protocols)
//! has handed over.

use std::rc::Rc;

use wasm_bindgen::JsValue;
use web_sys::History;
use yew::prelude::*;

use super::{glue, storage};
use crate::app::browser::dom::{
    fragment, is_framed, object, on_window, parameters, prefers_reduced_motion, text,
};
use crate::app::browser::storage::{HANDOVER, LAST_PROGRAM, tab_storage};
use crate::app::import::files::read_text;
use crate::app::state::program::{Catalog, CodeAction, Document, Kind};
use crate::app::state::{Action, Dispatch, NoticeAction, OpenAction, Page, ReadError, UserInput};
use crate::base::shorten;
use crate::scenario::{limits, sniff};
use crate::view::address::Wanted;

/// Creates the page, without a document yet.
pub fn open(wanted: &Wanted) -> Page {
    let catalog = Catalog::parse(&glue::catalog()).expect("the build has checked the examples");
    Page::open(wanted, catalog, prefers_reduced_motion)
}

/// Returns the browser's history, or `None` in a frame, which must not change the history of the page around it.
fn history() -> Option<History> {
    web_sys::window().filter(|_| !is_framed())?.history().ok()
}

/// Makes the URL name a document, in a new entry of the browser's history if `is_new`, and otherwise in the current
/// one.
pub fn set_url(id: &str, is_new: bool) {
    let preserved = parameters()
        .into_iter()
        .filter(|(name, _)| ["theme", "speed", "embed", "controls"].contains(&&**name));
    let preserved =
        preserved.map(|(name, value)| format!("&{name}={}", js_sys::encode_uri_component(&value)));
    let url = format!("?code={id}{}", String::from_iter(preserved));
    let write = if is_new {
        History::push_state_with_url
    } else {
        History::replace_state_with_url
    };
    history().map(|it| write(&it, &JsValue::NULL, "", Some(&url)));
}

/// Stores an unsaved document in the browser's current history entry, so that a reload and the Back button return to
/// it.
pub fn remember(document: &Document) {
    let state = object([
        ("id", (&document.id).into()),
        ("json", document.to_json().into()),
    ]);
    history().map(|it| it.replace_state(&state, ""));
}

fn show(document: Document, dispatch: &Dispatch) {
    set_url(&document.id, true);
    dispatch.dispatch(Action::Code(CodeAction::Open(document.into(), false)));
}

/// Opens an example, an exercise or a saved program.
pub fn visit(catalog: &Catalog, id: &str, is_embedded: bool, dispatch: &Dispatch) {
    if let Some(document) = storage::find(catalog, id, is_embedded) {
        show(document, dispatch);
    }
}

/// Saves a document as a new program of the user's.
fn adopt(mut document: Document) -> Document {
    ((document.id, document.title), document.kind) =
        (storage::new_name(&document.title), Kind::Own);
    storage::save(&document.id, document.to_json());
    document
}

/// Opens a document as a new program of the user's.
pub fn create(document: Document, dispatch: &Dispatch) {
    show(adopt(document), dispatch);
}

/// Returns the document that the URL names.
fn requested(catalog: &Catalog, is_embedded: bool) -> Result<Document, String> {
    let id = parameters()
        .into_iter()
        .find(|(name, value)| name == "code" && !value.is_empty());
    let id = id.map_or_else(|| catalog.examples[0].id.clone(), |it| it.1);
    let state = history()
        .and_then(|it| it.state().ok())
        .filter(|it| text(it, "id").as_ref() == Some(&id));
    if let Some(document) = state.and_then(|it| Document::parse(&id, &text(&it, "json")?)) {
        return Ok(document);
    }
    if id == "link" {
        let link = Document::from_link(&fragment().unwrap_or_default(), is_embedded);
        return link.map_err(|why| format!("Cannot open the link: {why}"));
    }
    let file = tab_storage()
        .filter(|_| id == "file")
        .and_then(|it| it.get_item(HANDOVER).ok()?);
    if let Some((name, text)) = file.as_ref().and_then(|it| it.split_once('\n')) {
        let document = Document::of_file(name, text, is_embedded)
            .map_err(|why| format!("Cannot open {name}: {why}"))?;
        let document = adopt(document);
        set_url(&document.id, false);
        return Ok(document);
    }
    // The main page passes its cluster to an example in the fragment.
    let example = catalog.examples.iter().find(|example| example.id == id);
    if let Some((example, link)) = example.zip(fragment().filter(|link| !link.is_empty())) {
        return Ok(example.document(is_embedded).with_run(&link));
    }
    storage::find(catalog, &id, is_embedded).ok_or_else(|| match &*id {
        id if id.starts_with("my-") => {
            "That program is not saved in this browser. To send a program, use Share".into()
        }
        id => format!("There is no program “{}”", shorten(id, 60)),
    })
}

/// Opens what the URL names. If that fails, opens the first example with a warning, except in an embed, which shows
/// only the error.
fn follow(catalog: &Catalog, is_embedded: bool, autoplays: bool, dispatch: &Dispatch) {
    let open =
        |it: Document| dispatch.dispatch(Action::Code(CodeAction::Open(it.into(), autoplays)));
    let why = match requested(catalog, is_embedded) {
        Ok(document) => return open(document),
        Err(why) => why,
    };
    if is_embedded {
        return dispatch.dispatch(Action::Open(OpenAction::Nothing(format!("{why}."))));
    }
    let (why, example) = (why.trim_end_matches('.'), &catalog.examples[0]);
    open(example.document(is_embedded));
    let notice = format!("{why}. This is the example “{}”.", example.title);
    dispatch.dispatch(Action::Notice(NoticeAction::Warn(notice)));
}

/// Opens what the URL names, now and whenever it changes. If the embedding page is going to send the program
/// (`awaited`), waits for that instead.
#[hook]
pub fn use_navigation(page: &Page, dispatch: &Dispatch, wanted: &Rc<Wanted>) {
    let catalog = page.editor.catalog.clone();
    let (dispatch, wanted) = (dispatch.clone(), wanted.clone());
    use_effect_with(page.editor.document.id.clone(), |id| {
        // Remember the open program, for the main page's “Your code” link. Skip a program from a share link, because
        // its id alone cannot reopen it.
        let tab = tab_storage().filter(|_| !is_framed() && !["", "link"].contains(&&**id));
        tab.map(|it| it.set_item(LAST_PROGRAM, id));
    });
    use_effect_with((), move |()| {
        let is_embedded = wanted.embed.is_some();
        if !wanted.awaited {
            follow(&catalog, is_embedded, wanted.autoplay, &dispatch);
        }
        on_window("popstate", move |_| {
            follow(&catalog, is_embedded, false, &dispatch)
        });
    });
}

/// Opens each file, or a pasted program, as a new program of the user's.
pub fn open_files(input: UserInput, page: &Page, dispatch: &Dispatch) {
    let (dispatch, is_embedded) = (dispatch.clone(), page.embed.is_some());
    let open = move |name: String, text: Result<String, ReadError>| {
        let text = text.map_err(|why| match why {
            ReadError::TooLarge => format!("it exceeds the limit of {} bytes", limits::FILE),
            ReadError::Refused => "the browser cannot read it".into(),
        });
        match text.and_then(|text| Document::of_file(&name, &text, is_embedded)) {
            Ok(document) => create(document, &dispatch),
            Err(why) => dispatch.dispatch(Action::Notice(NoticeAction::Warn(format!(
                "Cannot open {name}: {why}."
            )))),
        }
    };
    match input {
        UserInput::Text(text) if sniff::is_program("", &text) => {
            open("Pasted text".into(), Ok(text))
        }
        UserInput::Text(_) => {}
        UserInput::Files(files) => {
            for file in (0..files.length()).filter_map(|index| files.get(index)) {
                let (open, name) = (open.clone(), file.name());
                match file.size() > limits::FILE as f64 {
                    true => open(name, Err(ReadError::TooLarge)),
                    false => read_text(&file, move |text| open(name, text)),
                }
            }
        }
    }
}
