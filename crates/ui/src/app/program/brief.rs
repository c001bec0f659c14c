//! The panel above the code: an example's summary, the switch that toggles a bug, or an exercise's task with its hints
//! and solution.
//!
//! An `Entry` is an item of the catalog of programs that come with the page. A *pair* is two example programs that run
//! the same script side by side. A *bug* is an entry that plants a well-known consensus bug in an example, and has a
//! `reference` to where it was published.

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::markup::{on_code, prose};
use super::navigation::visit;
use super::storage;
use crate::app::browser::dom::{find, reveal};
use crate::app::browser::identity::ByAddress;
use crate::app::state::program::{Catalog, CodeAction, Entry, PairAction, Request};
use crate::app::state::{Action, Dialog, Dispatch, Page};
use crate::app::widgets::buttons::press_all;
use crate::app::widgets::dialog::{close, dialog};

/// Draws the panel for the open catalog entry. An embedded page omits it for a plain example, which has no controls.
pub fn brief(page: &Page, dispatch: &Dispatch) -> Html {
    let (editor, is_embedded) = (&page.editor, page.embed.is_some());
    let content = match editor.entry() {
        Some(entry) if entry.is_exercise() => {
            let solution = dialog(Dialog::Solution, None, page, dispatch, || {
                solution(entry, &editor.catalog, dispatch)
            });
            let before = editor.catalog.before(entry);
            let is_borrowed = before.is_some_and(|it| !storage::has_passed(&it.id))
                && *editor.origin.source == entry.source;
            html! { <Exercise {is_borrowed} key={entry.id.clone()} id={entry.id.clone()} catalog={ByAddress(editor.catalog.clone())} {solution} /> }
        }
        Some(entry) if entry.reference.is_some() => bug(entry, &editor.document.source, dispatch),
        Some(entry) if editor.pair().is_some() => {
            let onclick = on_code(dispatch, CodeAction::Pair(PairAction::Show));
            html! {
                <p>{ "This is one side of the comparison. Edit it or add faults, and show both again: " }
                    <button type="button" {onclick}>{ &entry.title }</button>{ "." }</p>
            }
        }
        Some(entry) if !is_embedded => example(entry, &editor.catalog, dispatch),
        _ => return Html::default(),
    };
    html! { <section class="brief" aria-label="About this program" tabindex="0">{ content }</section> }
}

/// Draws an example's summary, with a link to the pair that includes it, or else to the course of exercises.
fn example(entry: &Entry, catalog: &Rc<Catalog>, dispatch: &Dispatch) -> Html {
    let mut pairs = catalog.pairs.iter();
    let pair = pairs.find(|it| it.sides.iter().any(|it| it.example == entry.id));
    let (lead, label) = pair.map_or((" Or take the course: ", "Build Paxos yourself"), |it| {
        (" Or see ", &it.title)
    });
    let (pair, label) = (pair.map(|it| it.id.clone()), label.to_owned());
    let (catalog, dispatch) = (catalog.clone(), dispatch.clone());
    let onclick = move |_| {
        // The first exercise that the user has not passed.
        let mut course = catalog.course.iter();
        let open = course.find(|it| !storage::has_passed(&it.id));
        let exercise = open.or(catalog.course.first());
        if let Some(id) = pair.as_ref().or(exercise.map(|it| &it.id)) {
            visit(&catalog, id, false, &dispatch);
        }
    };
    html! { <p>{ prose(&entry.summary) }{ lead }<button type="button" {onclick}>{ label }</button>{ "." }</p> }
}

/// Draws a bug's description, the button that toggles it in the code, and where it was published.
fn bug(entry: &Entry, source: &str, dispatch: &Dispatch) -> Html {
    let switch = entry.switched(source).map(|(is_on, flipped)| {
        let onclick = on_code(dispatch, CodeAction::Request(Request::Replace(flipped.into())));
        html! { <button type="button" {onclick}>{ if is_on { "Apply the fix" } else { "Put the bug back" } }</button> }
    });
    html! {
        <>
            <p>{ prose(&entry.summary) }</p>
            <p><b>{ "The fix. " }</b>{ prose(&entry.fix) }{ " " }{ switch }</p>
            if let Some(reference) = &entry.reference {
                <p><small>{ "Source: " }<a href={reference.url.clone()} target="_blank" rel="noopener">{ &reference.title }</a></small></p>
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct ExerciseProps {
    id: String,
    catalog: ByAddress<Catalog>,
    solution: Html,
    /// Whether the exercise starts from the previous exercise's solution, because the user has not passed that
    /// exercise.
    is_borrowed: bool,
}

#[component]
fn Exercise(props: &ExerciseProps) -> Html {
    // `asked` counts the presses of the Hint button, which cycle through the hints.
    let (catalog, asked) = (&props.catalog.0, use_state_eq(|| 0));
    use_effect_with(*asked, |_| {
        find::<Element>(".hints p").inspect(reveal);
    });
    let Some(entry) = catalog.get(&props.id) else {
        return Html::default();
    };
    let count = entry.hints.len().max(1);
    let shown = usize::checked_sub(*asked, 1).map(|it| it % count);
    let label = match shown {
        None => "Hint",
        Some(index) if index + 1 == count => "First hint",
        Some(_) => "Next hint",
    };
    let number = |index: usize| format!("Exercise {} of {}", index + 1, catalog.course.len());
    html! {
        <>
            <header>
                <h2>{ catalog.position(&entry.id).map_or("Find the bug".into(), number) }</h2>
                <button type="button" onclick={move |_| asked.set(*asked + 1)}>{ label }</button>
                { props.solution.clone() }
            </header>
            <p>{ prose(&entry.summary) }</p>
            if props.is_borrowed { <p><small>{ "You have not passed the previous exercise, so this starts from its solution." }</small></p> }
            <div class="hints" aria-live="polite">
                if let Some((index, hint)) = shown.and_then(|it| Some((it, entry.hints.get(it)?))) {
                    <p><b>{ format!("Hint {} of {count}. ", index + 1) }</b>{ prose(hint) }</p>
                }
            </div>
        </>
    }
}

/// Draws the solution, marking the lines that the starting code lacks.
fn solution(entry: &Entry, catalog: &Catalog, dispatch: &Dispatch) -> Html {
    let line = |line: &str| {
        let class = entry.source.lines().all(|it| it != line).then_some("calls");
        html! { <span {class}>{ format!("{line}\n") }</span> }
    };
    let replace = |source: &str| {
        let replace = CodeAction::Request(Request::Replace(source.into()));
        press_all(dispatch, [close(Dialog::Solution), Action::Code(replace)])
    };
    html! {
        <>
            <p>
                <button type="button" class="use" onclick={replace(&entry.solution)}>{ "Use this code" }</button>{ " " }
                if catalog.before(entry).is_some() {
                    <button type="button" onclick={replace(&entry.source)}>{ "Start from the previous solution" }</button>
                }
                { " It replaces yours. Undo brings yours back." }
            </p>
            <pre translate="no" class="excerpt" tabindex="0">{ for entry.solution.lines().map(line) }</pre>
        </>
    }
}
