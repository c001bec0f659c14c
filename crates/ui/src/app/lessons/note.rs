//! The caption of a lesson or narration. Lessons, the sandbox, presentations and embeds all use this code.
//!
//! A *note* is a caption for one moment of a run. A *lesson* is a built-in scenario with notes. A *narration* is a set
//! of notes that was added to a run, by a user or automatically. A `Beat` is a note with its moment in the run, and its
//! field `note` is an index into the run's `captions`.

use web_sys::HtmlElement;
use yew::prelude::*;

use crate::app::browser::dom::{find, reveal, scroll_to_top};
use crate::app::look::Look;
use crate::base::i18n::translate;
use crate::base::{mark, t};
use crate::history::Run;
use crate::scenario::Beat;
use crate::simulation::visible;
use crate::view::narration::describe_change;

use super::quiz::{question_caption, spoken_answers};
use super::terms::with_terms;
use crate::app::state::{
    Action, CoursePosition, Dispatch, Lessons, Mode, Page, TimeAction, has_tools,
};
use crate::app::widgets::buttons::press;

/// The text before the first note of a scenario that has no summary.
const NO_SUMMARY: &str = mark!("Press Next to begin.");
/// How many of the longest captions are rendered invisibly to reserve space.
const RESERVED: usize = 3;

/// A title, which may be empty, and a text.
type Caption = (String, String);

fn of_note(run: &Run, timed_note: &Beat) -> Caption {
    let [title, text] = &run.stops().captions[timed_note.note];
    (visible(title), visible(text))
}

/// Returns the caption before the first note.
fn opening(run: &Run) -> Caption {
    let summary = match run.narration() {
        Some(_) => &run.shown_title(),
        None => run.scenario().shown_summary(),
    };
    let text = if summary.is_empty() {
        translate(NO_SUMMARY)
    } else {
        summary
    };
    (String::new(), visible(text))
}

/// Returns the caption of the current moment, or `None` if the run has no notes and no quiz question is open.
/// `has_commentary` allows an automatic description of the events between two notes.
fn current(page: &Page, run: &Run, has_commentary: bool) -> Option<Caption> {
    if let Some(question) = question_caption(page) {
        return Some(question);
    }
    if let Some(result) = page.exercise_result() {
        return Some((t!("✓ Exercise done").into(), visible(&result)));
    }
    if page.is_trying()
        && !run.is_changed()
        && let Some(task) = page.suggestion()
    {
        return Some((t!("Your turn").into(), visible(&task)));
    }
    let timed_notes = run.beats();
    // After the user has changed the run, the notes no longer apply, so describe the run automatically.
    let is_changed_by_user = if timed_notes.is_empty() {
        page.is_experiment()
    } else {
        run.is_changed()
    };
    if has_tools()
        && let Some(text) = page.future_caption(run)
    {
        return Some((t!("A possible future").into(), visible(&text)));
    }
    if is_changed_by_user {
        let text = describe_change(run, !page.time.mode.is_playing());
        return Some((t!("Your experiment").into(), visible(&text)));
    }
    if has_commentary
        && !timed_notes.is_empty()
        && let Some(text) = page.commentary(run)
    {
        return Some((String::new(), visible(&text)));
    }
    let Some(index) = page.latest_note(run) else {
        return (!timed_notes.is_empty()).then(|| opening(run));
    };
    // The last note suggests an experiment. The audience of a presentation cannot try that, so show a closing text
    // instead.
    let is_closing = index + 1 == timed_notes.len() && page.teaching.presents;
    let closing = CoursePosition::of(run).and_then(CoursePosition::closing);
    if let Some(text) = closing.filter(|_| is_closing) {
        return Some((String::new(), text));
    }
    match takeaway(page, run) {
        Some(text) => Some((t!("Takeaway").into(), text.into())),
        None => Some(of_note(run, timed_notes.get(index)?)),
    }
}

/// Returns the lesson's takeaway, if it is the caption. The last note, with the exercise, then stands below it.
pub fn takeaway(page: &Page, run: &Run) -> Option<&'static str> {
    let is_last = page.latest_note(run)? + 1 == run.beats().len();
    let is_read = !page.is_trying() && !run.is_changed() && page.teaching.asked.is_none();
    CoursePosition::of(run)
        .filter(|_| is_last && is_read && page.embed.is_none())?
        .seen()
}

/// Draws the caption for screen readers, with the answers to a question.
pub fn note_aloud(page: &Page) -> Html {
    let run = &*page.run();
    // Do not announce captions that pass without a pause, because they would interrupt each other.
    let passes = page.time.mode == Mode::Playing && page.notes.next_stop.is_none();
    html! {
        <div class="unseen" aria-live={if passes { "off" } else { "polite" }}>
            if let Some((title, text)) = current(page, run, page.time.mode == Mode::Paused) {
                if !title.is_empty() { <p>{ title }</p> }
                <p>{ Look::of(run).prose(&text) }</p>
                { spoken_answers(page) }
            }
        </div>
    }
}

/// Draws the caption. Hidden copies of the longest captions reserve its space, so that the layout does not move between
/// steps.
pub fn caption(page: &Page, run: &Run, dispatch: &Dispatch) -> Html {
    let Some(shown) = current(page, run, true) else {
        return Html::default();
    };
    let look = Look::of(run);
    let draw = |(title, text): Caption, prose: &dyn Fn(&str) -> Html| {
        html! { <> if !title.is_empty() { <h2 dir="auto">{ look.prose(&title) }</h2> } <p dir="auto">{ prose(&text) }</p> </> }
    };
    let has_terms = has_tools() && page.embed.is_none() && CoursePosition::of(run).is_some();
    let pause = press(dispatch, Action::Time(TimeAction::Pause));
    let prose = |text: &str| {
        if has_terms {
            return with_terms(look.prose(text), &pause);
        }
        look.prose(text)
    };
    let mut notes: Vec<&Beat> = run.beats().iter().collect();
    let length = |timed_note: &Beat| run.stops().captions[timed_note.note][1].len();
    let mut reserved = Vec::new();
    while let Some(longest) = (0..notes.len()).max_by_key(|&index| length(notes[index]))
        && reserved.len() < RESERVED
    {
        reserved.push(of_note(run, notes.swap_remove(longest)));
    }
    if run.beats().first().is_some_and(|first| first.time.0 > 0) {
        reserved.push(opening(run));
    }
    if !run.is_lesson() && run.narration().is_none_or(|it| !it.notes_only) {
        let longest = &page.forecast().longest_caption;
        reserved.extend(longest.as_ref().map(|text| (String::new(), visible(text))));
    }
    let step = page
        .latest_note(run)
        .filter(|_| page.teaching.asked.is_none());
    let is_moving = step.is_some() && page.shown_note(run).is_none();
    let is_done = page.exercise_result().is_some();
    let class = classes!(
        "telling",
        (is_moving && !is_done).then_some("past"),
        takeaway(page, run).map(|_| "takeaway"),
        is_done.then_some("done")
    );
    // Beside the code editor, a long caption scrolls, and no button may be near it to take the focus.
    let tabindex = (!Page::HAS_COURSE).then_some("0");
    html! {
        <div {class} {tabindex}>
            if is_done { <Reveal /> }
            <div class="now">
                <div key={step.map_or(-1, |step| step as i64)} class="note">
                    { draw(shown, &prose) }
                    if !Page::HAS_COURSE { <ScrollToStart /> }
                </div>
            </div>
            { for reserved.into_iter().map(|its| html! { <div class="room" aria-hidden="true">{ draw(its, &|text| text.into()) }</div> }) }
        </div>
    }
}

/// Scrolls the caption into view, which on a phone may be behind a panel. Draws nothing.
#[component]
fn Reveal() -> Html {
    use_effect_with((), |()| find(".telling").iter().for_each(reveal));
    Html::default()
}

/// Shows a new caption from its first line, wherever the previous one was scrolled to. Draws nothing.
#[component]
fn ScrollToStart() -> Html {
    use_effect_with((), |()| scroll_to_top(&[".telling", ".story"]));
    Html::default()
}

#[derive(Properties, PartialEq)]
pub struct ReadingBarProps {
    /// How long the note takes to read, in milliseconds.
    pub time: u32,
}

/// A bar on the Next button that grows for as long as the note takes to read.
#[component]
pub fn ReadingBar(props: &ReadingBarProps) -> Html {
    let node = use_node_ref();
    {
        let node = node.clone();
        use_effect_with(props.time, move |time| {
            if let Some(ring) = node.cast::<HtmlElement>() {
                let _ = ring.style().set_property("--reading", &format!("{time}ms"));
            }
        });
    }
    html! { <span class="reading" ref={node} aria-hidden="true" /> }
}
