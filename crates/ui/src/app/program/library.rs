//! The library dialog of the code editor, which lists the examples, the course of exercises and the user's own
//! JavaScript programs. A *document* is a program with its runs.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::markup::prose;
use super::navigation::{create, visit};
use super::storage;
use crate::app::import::file_picker::file_button;
use crate::app::session::file::save;
use crate::app::state::program::{CodeAction, Document, Entry, Kind, Request};
use crate::app::state::{Action, Dialog, Dispatch, HistoryAction, Page};
use crate::app::widgets::buttons::{press, press_all, sender};
use crate::app::widgets::dialog::{close, dialog};
use crate::base::shorten;
use crate::history::Run;
use crate::scenario::{Origin, limits};

/// Draws the library and its button, which shows the title of the open document.
pub fn library(page: &Page, dispatch: &Dispatch) -> Html {
    let title = Some(page.editor.document.title.clone().into());
    dialog(Dialog::Scenarios, title, page, dispatch, || {
        content(page, dispatch)
    })
}

/// Saves a document's code as a file.
pub fn download(document: &Document) {
    let name = document.file_stem() + ".js";
    save(&name, "text/javascript", &document.source);
}

fn content(page: &Page, dispatch: &Dispatch) -> Html {
    let (catalog, is_embedded) = (&page.editor.catalog, page.embed.is_some());
    let item = |id: &str, title: String, details: Html| {
        let is_open = id == page.editor.document.id;
        let (catalog, id, dispatch) = (catalog.clone(), id.to_owned(), dispatch.clone());
        let class = storage::has_passed(&id).then_some("seen");
        let onclick = move |_| visit(&catalog, &id, is_embedded, &dispatch);
        html! { <li><button type="button" {class} aria-current={is_open.then_some("true")} {onclick}><strong>{ title }</strong>{ details }</button></li> }
    };
    let example = |it: &Entry| {
        let summary = it.summary.split_inclusive(". ").next().unwrap_or_default();
        let details = html! { <span>{ prose(summary) }</span> };
        item(&it.id, it.title.clone(), details)
    };
    let exercise = |it: &Entry| {
        let state = html! { if storage::has_passed(&it.id) { <span class="state"><b>{ "✓ Passed" }</b></span> } };
        let number = catalog.position(&it.id).map(|it| format!("{}. ", it + 1));
        item(&it.id, number.unwrap_or_default() + &it.title, state)
    };
    let course = html! {
        <>
            <h3>{ "Build Paxos yourself" }</h3>
            <ol aria-label="Course">{ for catalog.course.iter().map(exercise) }</ol>
        </>
    };
    // During an exercise, list the course first.
    let (course_first, course_last) = match page.editor.exercise() {
        Some(_) => (Some(course), None),
        None => (None, Some(course)),
    };
    let (own, creates) = (storage::own(), dispatch.clone());
    html! {
        <>
            { current(page, dispatch) }
            <div class="shelf">
                <h3>{ "Your programs" }</h3>
                <div class="actions">
                    <button type="button" onclick={move |_| create(Document::blank(is_embedded), &creates)}>{ "New program" }</button>
                    if !is_embedded { { file_button("Open a file", dispatch) } }
                </div>
                <ol aria-label="Your programs">{ for own.iter().rev().map(|it| item(&it.id, it.title.clone(), Html::default())) }</ol>
                { course_first }
                <h3>{ "Examples" }</h3>
                <ol aria-label="Examples">{ for catalog.pairs.iter().chain(&catalog.examples).map(example) }</ol>
                <h3>{ "Famous bugs" }</h3>
                <ol aria-label="Famous bugs">{ for catalog.bugs.iter().map(example) }</ol>
                { course_last }
                <h3>{ "Find the bug" }</h3>
                <ol aria-label="Find the bug">{ for catalog.puzzles.iter().map(exercise) }</ol>
            </div>
        </>
    }
}

fn confirm(question: &str) -> bool {
    web_sys::window()
        .and_then(|it| it.confirm_with_message(question).ok())
        .unwrap_or_default()
}

/// Draws the buttons for the open document: rename, delete, download, start over and switch between its runs.
fn current(page: &Page, dispatch: &Dispatch) -> Html {
    let (document, session) = (page.editor.document.clone(), page.session.borrow());
    let closing = |label: &'static str, action: Action| {
        let onclick = press_all(dispatch, [close(Dialog::Scenarios), action]);
        html! { <button type="button" {onclick}>{ label }</button> }
    };
    // “Start over” restores an exercise's starting code, or the code that an embedded page was opened with.
    let exercise = page.editor.exercise();
    let exercise = exercise.map(|it| page.editor.catalog.start_of(it, storage::saved));
    let original = exercise.or(page.embed.map(|_| page.editor.origin.source.clone()));
    let start_over = original.map(|it| Action::Code(CodeAction::Request(Request::Replace(it))));
    let all = session.runs().iter().enumerate();
    let others = all.filter(|(_, it)| it.id() != session.run().id());
    let runs = Vec::from_iter(others.map(|(index, run)| {
        let what = describe(run);
        let onclick = press(dispatch, Action::History(HistoryAction::ShowRun(run.id())));
        html! { <button type="button" {onclick}>{ format!("Run {}: {what}", index + 1) }</button> }
    }));
    let (downloaded, is_own) = (document.clone(), document.kind == Kind::Own);
    html! {
        <section class="own" aria-label="This program">
            <h3>{ "This program" }</h3>
            <div class="actions">
                if is_own { { rename(&document, dispatch) }{ delete(page, dispatch) } }
                <button type="button" onclick={move |_| download(&downloaded)}>{ "Download code" }</button>
                { start_over.map(|action| closing("Start over", action)) }
                if page.embed.is_none() { { closing("Start a new run", Action::Code(CodeAction::NewRun)) }{ runs } }
            </div>
        </section>
    }
}

fn rename(document: &Document, dispatch: &Dispatch) -> Html {
    let id = document.id.clone();
    let onchange = sender(dispatch, move |event: Event| {
        let typed = event.target_unchecked_into::<HtmlInputElement>().value();
        let title = shorten(typed.trim(), limits::TITLE);
        (!title.is_empty()).then(|| Action::Code(CodeAction::Name(id.clone(), title)))
    });
    html! { <Title title={document.title.clone()} {onchange} /> }
}

#[derive(Properties)]
struct TitleProps {
    title: String,
    onchange: Callback<Event>,
}

// Compare only the title. A check's progress renders the page again with a new callback, which must not reset what the
// user is typing.
impl PartialEq for TitleProps {
    fn eq(&self, other: &Self) -> bool {
        self.title == other.title
    }
}

#[component]
fn Title(props: &TitleProps) -> Html {
    html! { <input type="text" aria-label="Title" title="Rename this program" dir="auto" autocomplete="off" value={props.title.clone()} onchange={&props.onchange} /> }
}

fn delete(page: &Page, dispatch: &Dispatch) -> Html {
    let (editor, is_embedded, dispatch) =
        (page.editor.clone(), page.embed.is_some(), dispatch.clone());
    let onclick = move |_| {
        let (title, catalog) = (&editor.document.title, &editor.catalog);
        if confirm(&format!("Delete “{title}” from this browser?")) {
            storage::remove(&editor.document.id);
            visit(catalog, &catalog.examples[0].id, is_embedded, &dispatch);
        }
    };
    html! { <button type="button" {onclick}>{ "Delete" }</button> }
}

/// Describes a run in a few words.
fn describe(run: &Run) -> String {
    let processes = run.scenario().setup.processes.iter();
    let acceptors = processes.filter(|it| it.roles.acceptor).count();
    let noun = if run.cluster().config().program.uses_servers() {
        "servers"
    } else {
        "acceptors"
    };
    let violated = paxos_program::playground::violated_by(run);
    let what = violated.map_or(format!("{acceptors} {noun}"), |it| {
        format!("counterexample to {}", it.name())
    });
    let mut notes = run.narration().into_iter().flat_map(|it| &it.notes);
    let has_notes = notes.any(|note| note.origin == Origin::Author);
    what + if has_notes { ", with your notes" } else { "" }
}
