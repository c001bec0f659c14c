//! The panel that shows the run as a text script, and lets the user edit and copy it.

use std::sync::Arc;

use web_sys::{HtmlElement, HtmlTextAreaElement};
use yew::prelude::*;

use crate::app::browser::dom::find;
use crate::app::browser::identity::{ByAddress, ByScenario};
use crate::app::rich_text::with_space;
use crate::app::session::share::{copy, here};
use crate::app::state::{Action, Dialog, Dispatch, OpenAction, Page, PageProps};
use crate::app::widgets::buttons::{button, manual_link, press};
use crate::app::widgets::dialog::open;
use crate::base::i18n::translate;
use crate::base::{mark, t};
use crate::scenario::text::{LineError, is_wrapper};
use crate::scenario::{EventNote, Narration};

/// The most warnings that are listed at once. The lines of all are marked.
const MAX_WARNINGS: usize = 3;
/// An example of each kind of line, with its meaning.
const REFERENCE: [(&str, &str); 21] = [
    (
        "acceptors A B C",
        mark!("Or a range: A1-A5. Also learners, proposers, or servers, which propose and accept."),
    ),
    (
        "P proposes x in round 3",
        mark!(
            "Starts a ballot. The round is optional, and may be 3.1, (3,P) or n. Quote a value with spaces."
        ),
    ),
    (
        "P prepare -> A B",
        mark!("Delivers P’s Prepare and the replies, in this order. Other messages stay delayed."),
    ),
    (
        "P accept -> all, no reply yet",
        mark!("Delivers P’s Accept, and delays the replies."),
    ),
    (
        "A B promise -> P",
        mark!("Delivers a delayed promise, accepted or nack."),
    ),
    (
        "P retries",
        mark!("Starts a higher ballot for the same value."),
    ),
    (
        "P accept in round 3 -> C",
        mark!("Delivers an older ballot’s message."),
    ),
    (
        "P accept -> C lost",
        mark!("Loses a message. With twice, a duplicate arrives."),
    ),
    ("crash B", mark!("And later: restart B.")),
    ("partition P A | B C", mark!("And later: heal.")),
    (
        "note: Any text.",
        mark!("Replaces the caption of the line above."),
    ),
    ("title: Any text", mark!("Names the run.")),
    (
        "view: lanes",
        mark!("Publishes a diagram instead of the animation. Or: sequence, log."),
    ),
    (
        "expect chosen x",
        mark!("Or: nothing chosen, violation agreement, no violation."),
    ),
    ("expect A voted x", mark!("Or: promised 3, rejected 3.")),
    (
        "protocol multi-paxos",
        mark!(
            "Makes the run a log. A leader gives each command the next slot, without a new Prepare."
        ),
    ),
    (
        "S1 accept slot 2 -> S2",
        mark!("Delivers one slot. Without a slot, all that wait."),
    ),
    ("expect log a no-op c", mark!("Or: slot 3 chosen c.")),
    (
        "quorums prepare 3, accept 1",
        mark!("Majorities by default."),
    ),
    (
        "break amnesia",
        mark!("Breaks a rule. A wrong name lists them all."),
    ),
    ("# comment", mark!("Is ignored.")),
];

#[component]
pub fn TextPanel(PageProps { page, dispatch }: &PageProps) -> Html {
    let source = page.source();
    // The forecast changes exactly when the course of the run does. Notes are not part of that.
    let course = (ByAddress(page.forecast()), ByScenario(page.scenario()));
    let written = use_memo(
        (course, page.narration(), source.is_some()),
        |_| match source {
            Some(_) => Ok(String::new()),
            None => page.as_text(),
        },
    );
    let text: Arc<str> = source
        .clone()
        .unwrap_or_else(|| written.as_deref().unwrap_or_default().trim_start().into());
    let compiled = page.compiled(&text);
    let problem = compiled.problem().filter(|_| !text.is_empty());
    let copied = use_state(|| None::<(Arc<str>, &'static str)>);
    let status = match (&*written, problem, &*copied) {
        (Err(what), ..) => t!("Text cannot express {what}. Type here to start a new run."),
        (_, Some(problem), _) if page.is_script_ahead() => {
            t!("{problem} The stage shows the last run that worked.")
        }
        (_, Some(problem), _) => problem.to_string(),
        (.., Some((then, says))) if *then == text => (*says).into(),
        _ if page.narration().is_some_and(|it| has_more_than_words(&it)) => {
            t!("This is the run on the stage. Typing starts a new run with the notes’ words, but without trims and pointers.").into()
        }
        _ if source.is_none() => {
            t!("This is the run on the stage. Typing starts a new run from it.").into()
        }
        _ => String::new(),
    };
    let oncopy = {
        let (text, copied) = (text.clone(), copied.setter());
        let shown = text.clone();
        let report = Callback::from(move |is_copied| {
            let says = if is_copied {
                t!("Copied. Paste it into your post.")
            } else {
                t!("The browser blocked copying. Select the text and copy it yourself.")
            };
            copied.set(Some((shown.clone(), says)));
        });
        Callback::from(move |_: MouseEvent| copy(&markdown(&text), report.clone()))
    };
    let playing = page.playing_line();
    use_effect_with(playing, |_| _ = reveal_playing_line());
    html! {
        <section class="script" aria-labelledby="script-title" tabindex="-1">
            <header>
                <h2 id="script-title" class="unseen">{ t!("Text") }</h2>
                <button type="button" disabled={text.is_empty()} onclick={oncopy}>{ t!("Copy as Markdown") }</button>
                <button type="button" disabled={text.is_empty() || problem.is_some()}
                    onclick={press(dispatch, open(Dialog::Share))}>{ t!("Publish") }</button>
            </header>
            { editor(page, dispatch, &text, playing, problem.map(|problem| problem.line), &compiled.warnings) }
            <p id="script-status" role="status" class={classes!(problem.map(|_| "wrong"))}>{ status }</p>
            { warnings(&compiled.warnings) }
            if let Some(typed) = page.earlier_source() { { way_back(&typed, dispatch) } }
            <details>
                <summary>{ t!("Reference") }</summary>
                <dl>{ for REFERENCE.map(|(line, meaning)| html! { <><dt translate="no">{ line }</dt><dd>{ translate(meaning) }</dd></> }) }</dl>
                <p>{ manual_link("text-scripts.html", t!("opens English" @ "More in the manual")) }</p>
            </details>
        </section>
    }
}

/// Renders the text field over an invisible copy of its lines, which carries their numbers and marks.
fn editor(
    page: &Page,
    dispatch: &Dispatch,
    text: &str,
    playing: Option<usize>,
    wrong: Option<usize>,
    warnings: &[LineError],
) -> Html {
    let is_doubtful = |number| warnings.iter().any(|warning| warning.line == number);
    let (typing, moving, page) = (dispatch.clone(), dispatch.clone(), page.clone());
    let oninput = Callback::from(move |event: InputEvent| {
        let field: HtmlTextAreaElement = event.target_unchecked_into();
        let edited = OpenAction::Edited(field.value(), caret_line(&field));
        typing.dispatch(Action::Open(edited));
    });
    let follow_caret = Callback::from(move |event: Event| {
        if let Some(jump) = page.jump_to_line(caret_line(&event.target_unchecked_into())) {
            moving.dispatch(Action::Lesson(jump));
        }
    });
    let by_keys = follow_caret.clone();
    let onkeyup = move |event: KeyboardEvent| {
        let moves = ["Arrow", "Page", "Home", "End"];
        if moves.iter().any(|name| event.key().starts_with(name)) {
            by_keys.emit(event.into())
        }
    };
    let line = |(number, line): (usize, &str)| {
        let class = classes!(
            (playing == Some(number)).then_some("playing"),
            is_doubtful(number).then_some("doubtful"),
            (wrong == Some(number)).then_some("faulty")
        );
        html! { <div {class}>{ line }</div> }
    };
    html! {
        <div class="script-lines" translate="no">
            <div aria-hidden="true">{ for (1..).zip(text.split('\n')).map(line) }</div>
            <textarea aria-label={t!("The run as text")} aria-describedby="script-status script-warnings" aria-invalid={wrong.is_some().to_string()}
                placeholder={"acceptors A B C\nP proposes x\nP prepare -> A B\nP accept -> A B"} value={text.to_owned()}
                spellcheck="false" autocomplete="off" autocapitalize="off" autocorrect="off"
                {oninput} {onkeyup} onclick={follow_caret.reform(Event::from)} />
        </div>
    }
}

fn warnings(warnings: &[LineError]) -> Html {
    let item = |warning: &LineError| html! { <li>{ t!("Warning: {warning}") }</li> };
    html! { <ul id="script-warnings" aria-live="polite">{ for warnings.iter().take(MAX_WARNINGS).map(item) }</ul> }
}

fn has_more_than_words(narration: &Narration) -> bool {
    let points = |note: &EventNote| note.is_about_table || !note.about.is_empty();
    narration.start.is_some() || narration.end.is_some() || narration.notes.iter().any(points)
}

fn way_back(typed: &str, dispatch: &Dispatch) -> Html {
    let open = Action::Open(OpenAction::Script(typed.into()));
    let back = button(dispatch, open, t!("Back to your text"));
    html! { <p>{ with_space(t!("What you typed is saved.")) }{ back }</p> }
}

fn caret_line(field: &HtmlTextAreaElement) -> usize {
    let caret = field.selection_start().ok().flatten().unwrap_or_default() as usize;
    let text = field.value();
    let before = text.encode_utf16().take(caret);
    1 + before.filter(|&unit| unit == u16::from(b'\n')).count()
}

/// Scrolls only the text, so that the stage stays in view.
fn reveal_playing_line() -> Option<()> {
    let lines: HtmlElement = find(".script-lines:not(:focus-within)")?;
    let line: HtmlElement = find(".script .playing")?;
    // Scroll by whole rows, so that the top one is not cut.
    let row = line.offset_height().max(1);
    lines.set_scroll_top(line.offset_top() - (lines.client_height() - row) / 2 / row * row);
    Some(())
}

fn markdown(text: &str) -> String {
    let page = here();
    let folder = page.rsplit_once('/').map_or("", |(folder, _)| folder);
    let lines = text.trim().lines();
    let lines = Vec::from_iter(lines.filter(|line| !is_wrapper(line.trim_start())));
    format!(
        "```paxos\n{}\n```\n\n<script defer src=\"{folder}/markdown.js\"></script>\n",
        lines.join("\n").trim()
    )
}
