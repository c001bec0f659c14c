//! What stands above the code: an example's summary, or an exercise's task with its hints and its solution.

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::markup::prose;
use super::navigation::visit;
use super::storage;
use crate::app::browser::dom::{find, reveal};
use crate::app::browser::identity::ByAddress;
use crate::app::state::program::{Catalog, CodeAction, Entry, Request};
use crate::app::state::{Action, Dialog, DialogAction, Dispatch, Page};
use crate::app::widgets::dialog::dialog;

/// The text for the example or the exercise that was opened. An embed shows only an exercise's.
pub fn brief(page: &Page, dispatch: &Dispatch) -> Html {
    let (catalog, exercise) = (&page.editor.catalog, page.editor.exercise());
    let id = exercise.map_or(&page.editor.origin.id, |it| &it.id);
    let Some(entry) = catalog
        .get(id)
        .filter(|it| it.is_exercise() || page.embed.is_none() && !page.editor.is_rewritten)
    else {
        return Html::default();
    };
    let solution = dialog(Dialog::Solution, None, page, dispatch, || {
        solution(entry, dispatch)
    });
    let is_embedded = page.embed.is_some();
    html! { <Brief key={id.clone()} id={id.clone()} catalog={ByAddress(catalog.clone())} {solution} {is_embedded} dispatch={dispatch.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct BriefProps {
    id: String,
    catalog: ByAddress<Catalog>,
    solution: Html,
    is_embedded: bool,
    dispatch: Dispatch,
}

#[component]
fn Brief(props: &BriefProps) -> Html {
    let (catalog, asked) = (&props.catalog.0, use_state_eq(|| 0));
    use_effect_with(*asked, |_| {
        find::<Element>(".hints p").inspect(reveal);
    });
    let Some(entry) = catalog.get(&props.id) else {
        return Html::default();
    };
    let content = match catalog.position(&entry.id) {
        Some(position) => {
            let count = entry.hints.len().max(1);
            let shown = usize::checked_sub(*asked, 1).map(|it| it % count);
            let label = shown.map_or("Hint", |it| {
                if it + 1 == count {
                    "First hint"
                } else {
                    "Next hint"
                }
            });
            html! {
                <>
                    <header>
                        <h2>{ format!("Exercise {} of {}", position + 1, catalog.course.len()) }</h2>
                        <button type="button" onclick={move |_| asked.set(*asked + 1)}>{ label }</button>
                        { props.solution.clone() }
                    </header>
                    <p>{ prose(&entry.summary) }</p>
                    <div class="hints" aria-live="polite">
                        if let Some((index, hint)) = shown.and_then(|it| Some((it, entry.hints.get(it)?))) {
                            <p><b>{ format!("Hint {} of {count}. ", index + 1) }</b>{ prose(hint) }</p>
                        }
                    </div>
                </>
            }
        }
        None => {
            let (catalog, dispatch, is_embedded) =
                (catalog.clone(), props.dispatch.clone(), props.is_embedded);
            let onclick = move |_| {
                let next = catalog
                    .course
                    .iter()
                    .find(|it| !storage::has_passed(&it.id))
                    .or(catalog.course.first());
                next.inspect(|it| visit(&catalog, &it.id, is_embedded, &dispatch));
            };
            html! { <p>{ prose(&entry.summary) }{ " Or take the course: " }<button type="button" {onclick}>{ "Build Paxos yourself" }</button>{ "." }</p> }
        }
    };
    html! { <section class="brief" aria-label="About this program" tabindex="0">{ content }</section> }
}

/// The solution, in which the lines that the starting code lacks are marked.
fn solution(entry: &Entry, dispatch: &Dispatch) -> Html {
    let source: Rc<str> = entry.solution.as_deref().unwrap_or_default().into();
    let line = |line: &str| {
        let class = entry.source.lines().all(|it| it != line).then_some("calls");
        html! { <span {class}>{ format!("{line}\n") }</span> }
    };
    let (lines, dispatch) = (Html::from_iter(source.lines().map(line)), dispatch.clone());
    let onclick = move |_| {
        dispatch.dispatch(Action::Dialog(DialogAction::Close(Dialog::Solution)));
        dispatch.dispatch(Action::Code(CodeAction::Request(Request::Replace(
            source.clone(),
        ))));
    };
    html! {
        <>
            <p><button type="button" class="use" {onclick}>{ "Use this code" }</button>{ " It replaces yours. Undo brings yours back." }</p>
            <pre class="excerpt" tabindex="0">{ lines }</pre>
        </>
    }
}
