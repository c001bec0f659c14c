//! The extras for comparing a *pair*, which is two example programs that run the same script side by side: captions,
//! buttons that inject faults into both, and their code.
//!
//! The editor's `departure` is the time from which the user has changed the pair's script.

use std::rc::Rc;

use yew::prelude::*;

use super::markup::{on_code, prose};
use crate::app::state::program::{Caption, CodeAction, PairAction, aligned};
use crate::app::state::{Action, Dispatch, Page, SideBySide, TimeAction};
use crate::app::widgets::buttons::press;
use crate::base::ProcessId;
use crate::simulation::{Cluster, Millis};

/// Returns the title of the pair that is shown, if any.
pub fn pair_title(page: &Page) -> Option<String> {
    Some(page.shown_pair()?.title.clone())
}

/// Returns whether the pair's own script, and so its captions, still apply at this time.
fn captions_apply(page: &Page, now: u64) -> bool {
    page.editor.departure.is_none_or(|it| now < it)
}

/// Draws the caption below one side, if this is a pair.
pub fn pair_caption(page: &Page, side_by_side: &SideBySide, side: usize) -> Option<Html> {
    let (pair, now) = (page.shown_pair()?, side_by_side.instant.get() as u64);
    let captions = page.captions_of(&side_by_side.comparison.sides[side].name);
    let captions_apply = captions_apply(page, now) && !captions.is_empty();
    let ending = (now >= side_by_side.comparison.end.0)
        .then_some(" The run is cut off here, even if commands are under way.");
    let standing = &side_by_side.standings()[side];
    let content = match captions.iter().rfind(|it| it.at <= now) {
        Some(caption) if captions_apply => {
            html! { <><b>{ &caption.title }{ ". " }</b>{ prose(&caption.text) }</> }
        }
        None if captions_apply && side == 0 => prose(&pair.summary),
        None if captions_apply => {
            "Press Play, which pauses at each caption. The code of both is below.".into()
        }
        _ if captions.is_empty() && page.editor.departure.is_none() => standing.says.clone().into(),
        _ => {
            html! { <><b>{ "Your script. " }</b>{ &standing.says }{ ending }</> }
        }
    };
    Some(
        html! { <p class={classes!("ending", (!standing.wrong).then_some("caption"))} aria-live="polite">{ content }</p> },
    )
}

/// Draws the tools and the code below the time slider, if this is a pair.
pub fn pair_tools(page: &Page, side_by_side: &SideBySide, dispatch: &Dispatch) -> Option<Html> {
    page.shown_pair()?;
    let sides = &side_by_side.comparison.sides;
    let now = side_by_side.instant.get() as u64;
    let captions = sides.each_ref().map(|it| page.captions_of(&it.name));
    let chapter = |(index, caption): (usize, &Caption)| {
        // Each side has its own time for this caption. Seek to the later one, so that both sides have reached it.
        let times = captions.iter().filter_map(|it| Some(it.get(index)?.at));
        let at = times.max().unwrap_or(0);
        let is_current = captions_apply(page, now)
            && caption.at <= now
            && captions[0].get(index + 1).is_none_or(|it| now < it.at);
        let onclick = press(dispatch, Action::Time(TimeAction::Seek(Millis(at))));
        html! { <button type="button" aria-current={is_current.then_some("step")} {onclick}>{ &caption.title }</button> }
    };
    let session = side_by_side.pages[0].session.borrow();
    let reset = on_code(dispatch, CodeAction::Pair(PairAction::Reset));
    let names = sides.each_ref().map(|it| it.name.clone());
    let sources = sides
        .each_ref()
        .map(|it| it.run.cluster().config().program.source().clone());
    Some(html! {
        <>
            <div class="pair-tools">
                <div role="group" aria-label="Captions">
                    { for captions[0].iter().enumerate().map(chapter) }
                    if page.editor.departure.is_some() {
                        <button type="button" onclick={reset}>{ "Undo my faults" }</button>
                    }
                </div>
                { faults(session.run().cluster(), dispatch) }
            </div>
            <Listings {names} {sources} />
        </>
    })
}

/// Draws the buttons that apply the same fault or command to both runs, at the displayed moment.
fn faults(cluster: &Cluster, dispatch: &Dispatch) -> Html {
    let ids = Vec::from_iter(cluster.processes().map(|it| it.0));
    let servers = || ids.iter().copied().filter(|it| !cluster.roles(*it).client);
    let switch = |id: ProcessId, verb: &str, is_on: bool, action: PairAction| {
        let name = cluster.config().program.name(id).to_owned();
        let onclick = on_code(dispatch, CodeAction::Pair(action));
        html! { <button type="button" aria-label={format!("{verb} {name}")} aria-pressed={is_on.to_string()} {onclick}>{ name }</button> }
    };
    let is_down = |id| cluster.process(id).is_some_and(|it| !it.up);
    let is_alone = |id| ids.iter().all(|&it| it == id || cluster.is_cut(id, it));
    html! {
        <div role="group" aria-label="Do the same to both runs">
            <span>{ "Crash" }{ for servers().map(|it| switch(it, "Crash", is_down(it), PairAction::Crash(it))) }</span>
            <span>{ "Isolate" }{ for servers().map(|it| switch(it, "Isolate", is_alone(it), PairAction::Isolate(it))) }</span>
            if let Some(&client) = ids.iter().find(|it| cluster.roles(**it).client) {
                <button type="button" onclick={on_code(dispatch, CodeAction::Pair(PairAction::Send(client)))}>{ "Send a command" }</button>
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct ListingsProps {
    names: [String; 2],
    sources: [Rc<str>; 2],
}

/// The code of both programs, section by section. The lines that they share are faint.
#[component]
fn Listings(props: &ListingsProps) -> Html {
    let section = |lines: &[Vec<&str>; 2]| {
        let column = |side: usize| {
            let line = |line: &&str| {
                let is_shared = lines[1 - side].contains(line);
                let class = classes!(
                    line.trim_start().starts_with("//").then_some("tok-comment"),
                    (!is_shared).then_some("own")
                );
                html! { <span {class}>{ format!("{line}\n") }</span> }
            };
            html! { <td data-name={props.names[side].clone()}><pre translate="no" class="excerpt">{ for lines[side].iter().map(line) }</pre></td> }
        };
        html! { <tr>{ column(0) }{ column(1) }</tr> }
    };
    html! {
        <table class="listings">
            <caption>{ "The code of both, section by section. A bar marks the lines that differ." }</caption>
            <thead><tr>{ for props.names.iter().map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
            <tbody>{ for aligned(props.sources.each_ref().map(|it| &**it)).iter().map(section) }</tbody>
        </table>
    }
}
