//! Displays the state of the run of a user's JavaScript program: the banner, the status line, and the variables of a
//! process.

use paxos_program::playground::{console, outcome, unmarked_outcome, used_variables};
use yew::prelude::*;

use super::markup::on_code;
use crate::app::look::Look;
use crate::app::sandbox::suggestions::{step_line, suggestions};
use crate::app::state::program::{CodeAction, Request, sentence};
use crate::app::state::{Dispatch, ManualDelivery, Page, Tab};
use crate::base::{ProcessId, shorten};
use crate::history::Run;
use crate::simulation::{Cluster, Process, Setup};
use crate::view::acts::just_done;
use crate::view::table::Tone;

/// The maximum number of characters of a value that are shown without expanding it.
const MAX_INLINE_CHARS: usize = 32;

/// Draws a banner if the shown run is not from the code in the editor. Presentation mode has no status line, so in that
/// mode the banner also reports a violation.
pub fn banner(page: &Page) -> Html {
    if page.teaching.presents
        && let Some((text, Tone::Violation)) = outcome(page.run().cluster())
    {
        return html! { <p class="rules-off violated" role="status"><span class="wrong">{ text }</span></p> };
    }
    let text = match (&page.editor.problem, page.editor.has_run) {
        (None, false) => return html! { <p class="rules-off starting">{ "Running the code…" }</p> },
        (None, true) if !page.is_current() => {
            return busy("The code has changed. Updating the run…");
        }
        (None, true) if page.is_loading() => return busy("Loading the run…"),
        (None, true) if page.time.mode.is_still() && page.replays_earlier_stall() => {
            return html! { <p class="rules-off earlier">{ "This schedule is from before your edit. Press Run to try the new code." }</p> };
        }
        (None, true) => return Html::default(),
        (Some(_), true) => "The code has an error. This is the last run that worked.",
        (Some(_), false) => "The code has an error, so there is no run yet.",
    };
    html! { <p class="rules-off stale"><span class="wrong">{ text }</span></p> }
}

/// Renders a banner that appears only if the wait is long enough to notice.
fn busy(text: &'static str) -> Html {
    html! { <p class="rules-off busy">{ text }</p> }
}

/// Renders the latest output of `console.log` over a corner of the stage.
fn output(run: &Run) -> Html {
    let line = |(text, is_new): (String, bool)| html! { <div class={is_new.then_some("new")}>{ text }</div> };
    html! { <div class="console" translate="no" aria-hidden="true">{ for console(run).into_iter().map(line) }</div> }
}

/// Draws the status line: what is learned or violated, and what the last step did.
pub fn status(page: &Page, dispatch: &Dispatch) -> Html {
    if !page.editor.has_run {
        return Html::default();
    }
    let (run, advice) = (&*page.run(), page.advice());
    let look = Look::of(run);
    let stopped = page.stopped().map(|problem| {
        let text = format!("The run stops here. {}", sentence(&problem.message));
        (text, Tone::Violation)
    });
    let describe = if page.is_current() {
        outcome
    } else {
        unmarked_outcome
    };
    let (text, class) = match stopped.or_else(|| describe(run.cluster())) {
        Some((text, Tone::Violation)) if !page.is_current() => {
            (format!("Before your edit: {text}"), "open")
        }
        Some((text, Tone::Violation)) => (text, "obstacle"),
        Some((text, _)) => (text, "chosen"),
        None if page.program().takes_requests() => (
            format!("No command is answered yet. {}", advice.why),
            "open",
        ),
        None => (format!("Nothing is learned yet. {}", advice.why), "open"),
    };
    // Omit the description of the last step if the list of next actions, or a caption of the run, already gives one.
    let has_caption = page.is_sandbox() && page.lists_next_actions() || page.shows_notes();
    let step = step_line(page, &look).filter(|_| has_caption && page.commentary(run).is_none());
    html! {
        <>
            // The event list has the output too, and leaves the stage little room.
            if page.tab() != Some(Tab::Events) { { output(run) } }
            <div class="status" role="status">{ step }<p {class} data-obstacle={(class == "obstacle").then_some("violation")}>{ look.prose(&text) }</p>{ suggestions(dispatch, advice.moves) }</div>
            if !has_caption { { last_step(page, run, &look, dispatch) } }
        </>
    }
}

/// Says what the last step did, with a link to its line of code.
fn last_step(page: &Page, run: &Run, look: &Look, dispatch: &Dispatch) -> Html {
    // Single steps pass too quickly to be read during playback.
    let (line, caption) = if page.time.mode.is_playing() && page.explains_play() {
        (None, run.milestone_caption(&look.names).unwrap_or_default())
    } else {
        let marks = page.marks();
        (marks.failure.or(marks.handler), just_done(run))
    };
    let line = line.map(|line| {
        let onclick = on_code(dispatch, CodeAction::Request(Request::Reveal(line)));
        html! { <button type="button" class="where runs" {onclick}>{ format!("Line {line}") }</button> }
    });
    html! { <p class="last-step" tabindex="0" role="note" aria-label="Last step">{ line }{ look.prose(&caption) }</p> }
}

/// Draws the variables of a process. Those that it does not use are collapsed.
pub fn condition(_: &Setup, cluster: &Cluster, id: ProcessId, process: &Process) -> Html {
    let item = |name: &str, text: &str| match text.chars().count() > MAX_INLINE_CHARS {
        true => html! {
            <li><details>
                <summary><code translate="no">{ format!("{name} = {}", shorten(text, MAX_INLINE_CHARS / 2)) }</code></summary>
                <code translate="no">{ text.to_owned() }</code>
            </details></li>
        },
        false => html! { <li><code translate="no">{ format!("{name} = {text}") }</code></li> },
    };
    let used = used_variables(cluster, id);
    let rows = process.node.variables.iter().flat_map(|it| it.rows());
    let unused = rows.filter(|it| process.up && !used.contains(it));
    let unused = Vec::from_iter(unused.map(|it| item(&it.name, &it.text)));
    html! {
        <>
            if !process.up { <p class="nothing">{ "It is down, and keeps only what is on " }<code translate="no">{ "disk" }</code>{ "." }</p> }
            <ul class="variables">
                { for process.node.learned.iter().map(|it| item("learned", it)) }
                { for used.iter().map(|it| item(&it.name, &it.text)) }
            </ul>
            if !unused.is_empty() {
                <details><summary>{ "Other variables" }</summary><ul class="variables">{ unused }</ul></details>
            }
        </>
    }
}
