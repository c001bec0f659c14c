//! The lesson's card: the box with its caption, its steps, and the buttons that go back and forward.
//!
//! A *lesson* is a built-in scenario with *notes*, which are captions for moments of its run. Each note is one *step*,
//! and `Run::beats` lists them. An *experiment* is a lesson that the user has changed. A *narration* is a set of notes
//! that was added to a run, by a user or automatically. The *sandbox* is the screen on which the user builds and
//! controls a cluster. An *embed* is this page inside a frame of another site.

use icondata_lu::LuChevronLeft;
use yew::prelude::*;

use crate::app::panels::sheet::lower_sheet;
use crate::app::parts::PARTS;
use crate::app::rich_text::with_label;
use crate::app::widgets::buttons::{
    IconButton, first_click, plain_button, press, press_all, send_typed,
};
use crate::app::widgets::play_button::PlayButton;
use crate::base::i18n::translate;
use crate::base::t;
use crate::history::Run;
use crate::simulation::visible;

use super::note::{ReadingBar, caption, takeaway};
use super::quiz::{self, answers};
use crate::app::browser::focus::{focus_next_button, focusing, focusing_stage};
use crate::app::state::{
    Action, ChallengeAction, CoursePosition, Dispatch, HistoryAction, LessonAction, Lessons,
    NarrateAction, Page, Runs, Screen, ScreenAction,
};

/// Draws the card, if a lesson, a narration, an experiment or a quiz question is shown.
pub fn lesson_card(page: &Page, dispatch: &Dispatch) -> Html {
    let run = &*page.run();
    let has_steps = page.shows_notes();
    let has_question = page.teaching.asked.is_some();
    if !has_steps
        && !has_question
        && run.narration().is_some()
        && page.embed.is_none()
        && page.is_sandbox()
    {
        return html! { <section class="story" aria-label={t!("Notes")}><div class="alternatives">{ edit_notes(page, run, dispatch) }</div></section> };
    }
    if !has_steps && !has_question && !page.is_experiment() {
        return Html::default();
    }
    // In the sandbox, leave out the Play button and an experiment's caption: the sandbox has its own playback controls,
    // and its event list says what happens.
    let has_caption =
        has_steps || has_question || !page.is_sandbox() || page.exercise_result().is_some();
    let has_play = has_steps && !page.is_sandbox();
    html! {
        <section class="story" aria-label={if has_steps || !has_question { t!("Lesson") } else { t!("Question") }}>
            if has_caption { { caption(page, run, dispatch) } }
            <div class="walk">
                { answers(page, dispatch).unwrap_or_else(|| steps(page, run, dispatch)) }
                if has_steps { { back(page, run, dispatch) } }
                if has_play { { play(page, run, dispatch) } }
                { main_button(page, run, dispatch) }
            </div>
            if page.embed.is_none() && !page.teaching.presents { { alternatives(page, run, dispatch) } }
        </section>
    }
}

fn back(page: &Page, run: &Run, dispatch: &Dispatch) -> Html {
    let is_first = page.note_before(run).is_none();
    let button = IconButton {
        class: "icon round previous",
        hint: Some(t!("Previous note (P)").into()),
        off: is_first.then_some(t!("this is the beginning")),
        ..IconButton::new(LuChevronLeft, t!("Back"))
    };
    button.sending(dispatch, Action::Lesson(LessonAction::Back))
}

/// Draws a progress bar with a segment for each step, and one slider over all segments.
fn steps(page: &Page, run: &Run, dispatch: &Dispatch) -> Html {
    let (count, at) = (run.beats().len(), page.current_or_next_note(run));
    if count == 0 {
        return Html::default();
    }
    let at = at.or(run.beat_before_change());
    let segment = |index: usize| {
        let class = match at {
            Some(at) if index == at && page.notes.next_stop.is_some() => "coming",
            Some(at) if index <= at => "past",
            _ => "ahead",
        };
        html! { <i {class} /> }
    };
    let note = at.map(|at| &run.stops().captions[run.beats()[at].note]);
    // While playback is on its way to a step, leave out that step's title, which in a quiz would give the answer away.
    let title = note.filter(|_| page.notes.next_stop.is_none());
    let title = title.map(|[title, _]| visible(title));
    let number = at.unwrap_or_default() + 1;
    let says = t!(
        "{number} of {count}. {title}",
        title = title.unwrap_or_default()
    );
    let oninput = send_typed(dispatch, |number| {
        let index = number.parse::<usize>().ok()?.checked_sub(1)?;
        Some(Action::Lesson(LessonAction::GoTo(index)))
    });
    html! {
        <div class="steps">
            { for (0..count).map(segment) }
            <input type="range" aria-label={t!("Lesson step")} aria-valuetext={says} min="1" max={count.to_string()} value={number.to_string()} {oninput} />
        </div>
    }
}

/// Draws the Play, Pause or Replay button.
fn play(page: &Page, run: &Run, dispatch: &Dispatch) -> Html {
    // The last note may come after the last event, so offer Replay only once neither an event nor a note is left.
    let over = run.next_due().is_none() && page.note_after(run).is_none();
    let over = over && page.teaching.asked.is_none();
    let button = PlayButton {
        class: "icon round",
        replay: over.then_some(Action::Lesson(LessonAction::Begin)),
        ..PlayButton::default()
    };
    button.draw(page, dispatch)
}

/// Returns whether the user's changes have made the lesson's steps obsolete.
fn is_diverted(page: &Page, run: &Run) -> bool {
    page.is_experiment() && (run.is_changed() || run.beats().is_empty())
}

/// Returns the place in the course of the lesson that is shown, or that the experiment began with.
fn position(page: &Page) -> Option<CoursePosition> {
    CoursePosition::after(&page.lesson()?.id)
}

fn resume(page: &Page, dispatch: &Dispatch, class: Option<&'static str>) -> Html {
    let label = if position(page).is_some() {
        t!("Back to the lesson")
    } else {
        t!("Back to the original run")
    };
    let onclick =
        press(dispatch, Action::Lesson(LessonAction::Resume)).reform(focusing(".walk .next"));
    html! { <button type="button" {class} {onclick}>{ label }</button> }
}

/// Draws the button that returns from a model checker's counterexample to the run that was checked.
fn to_checked_run(page: &Page, dispatch: &Dispatch, class: &'static str) -> Option<Html> {
    let show = Action::History(HistoryAction::ShowRun(page.checked_run()?));
    let enter = Action::Screen(ScreenAction::Enter(Screen::Build));
    let (back, dispatch) = (press_all(dispatch, [show, enter]), dispatch.clone());
    let onclick = move |event| {
        back.emit(focusing_stage(event));
        lower_sheet(&dispatch);
    };
    Some(html! { <button type="button" {class} {onclick}>{ t!("Back to your cluster") }</button> })
}

/// Draws the button that goes to the last step of a counterexample.
fn skip_to_end(run: &Run, dispatch: &Dispatch) -> Html {
    let last = LessonAction::GoTo(run.beats().len().saturating_sub(1));
    let onclick = press(dispatch, Action::Lesson(last)).reform(focusing(".walk .next"));
    plain_button(t!("Skip to the end").into(), onclick)
}

/// Draws the button that opens the next lesson, or the library after the last one.
pub fn next_lesson(
    position: CoursePosition,
    dispatch: &Dispatch,
    class: Option<&'static str>,
) -> Html {
    // This button takes the place of Next. The style sheet also ignores a single late tap.
    let onclick = first_click(press(dispatch, position.action()).reform(|event| {
        focus_next_button();
        event
    }));
    html! { <button type="button" {class} title={position.question()} {onclick}>{ position.next_label() }</button> }
}

/// Draws the button that leads on from the last note: to the next lesson, or else into the sandbox.
fn onward_button(page: &Page, run: &Run, dispatch: &Dispatch) -> Html {
    if page.embed.is_some() {
        return Html::default();
    }
    if let Some(next) = CoursePosition::of(run) {
        return next_lesson(next, dispatch, Some("next leads"));
    }
    if page.is_sandbox() || page.teaching.presents {
        return Html::default();
    }
    let enter = press(dispatch, Action::Screen(ScreenAction::Enter(Screen::Build)));
    let onclick = first_click(enter.reform(focusing_stage));
    html! { <button type="button" class="next leads" {onclick}>{ t!("Continue in the sandbox") }</button> }
}

/// Draws the main button, which leads to the next step, to the next lesson, or back from an experiment.
fn main_button(page: &Page, run: &Run, dispatch: &Dispatch) -> Html {
    if let Some(button) = quiz::continue_button(page, dispatch) {
        return button;
    }
    let is_done = page.exercise_result().is_some() && page.embed.is_none();
    if is_done && let Some(next) = position(page) {
        return next_lesson(next, dispatch, Some("next leads"));
    }
    if is_diverted(page, run) {
        return resume(page, dispatch, Some("next returns"));
    }
    if page.is_at_last_note(run) {
        let back = to_checked_run(page, dispatch, "next leads returns");
        return back.unwrap_or_else(|| onward_button(page, run, dispatch));
    }
    let onclick = press(dispatch, Action::Lesson(LessonAction::Next));
    html! {
        <button type="button" class="next" title={t!("Next note (N)")} {onclick}>
            { t!("Next") }
            if let Some(time) = page.reading_time() {
                <ReadingBar key={page.latest_note(run).unwrap_or_default()} {time} />
            }
        </button>
    }
}

/// Draws the button that opens the note editor. Its label counts the notes that may not apply to this branch.
fn edit_notes(page: &Page, run: &Run, dispatch: &Dispatch) -> Html {
    let label = match run.story().left_out.len() + run.stops().from_other_branch.len() {
        count @ 1.. if page.own_narration().is_some() => t!("Edit notes (⚠ {count} flagged)"),
        _ => t!("Edit notes").into(),
    };
    let onclick = press(dispatch, Action::Narrate(NarrateAction::Edit(true)))
        .reform(focusing(".narration input"));
    plain_button(label.into(), onclick)
}

/// Draws the secondary buttons, at the end of a lesson or during an experiment.
fn alternatives(page: &Page, run: &Run, dispatch: &Dispatch) -> Html {
    let (lesson, is_done) = (position(page), page.exercise_result().is_some());
    let (is_diverted, ends) = (is_diverted(page, run), page.is_at_last_note(run));
    let end = lesson.filter(|_| !is_diverted && !is_done && !page.is_trying() && ends);
    let practiced = end.or(lesson.filter(|_| is_done));
    let challenge = practiced.and_then(CoursePosition::challenge).map(|goal| {
        let start = Action::Challenge(ChallengeAction::Start(Some(goal)));
        let label = t!("Challenge: {title}", title = translate(goal.title));
        plain_button(label.into(), press(dispatch, start))
    });
    let may_retry = is_diverted && !is_done && !page.is_sandbox() && page.suggestion().is_some();
    let follow =
        (end.is_some() || may_retry).then(|| (PARTS.side.follow_suggestion)(page, dispatch));
    let is_caption =
        page.is_trying() && !is_diverted || end.is_some() && takeaway(page, run).is_none();
    // A lesson explains its own outcome, and the sandbox has a card for it.
    let has_cause = !page.is_sandbox() && !run.is_lesson() && !is_diverted && ends;
    html! {
        <div class={classes!("alternatives", (end.is_some() || may_retry).then_some("at-end"))}>
            if let Some(task) = page.suggestion().filter(|_| !is_caption && !is_done && page.checked_run().is_none()) {
                <p class="suggestion"><b>{ with_label(t!("Your turn"), "") }</b>{ visible(&task) }</p>
            }
            { follow.flatten() }
            if has_cause { { (PARTS.side.cause_of_conflict)(page, dispatch) } }
            if run.narration().is_some() && page.is_sandbox() { { edit_notes(page, run, dispatch) } }
            if !page.is_sandbox() && !ends && page.checked_run().is_some() {
                { to_checked_run(page, dispatch, "") }
                if !is_diverted { { skip_to_end(run, dispatch) } }
            }
            { challenge }
            if (end.is_some() || is_done && lesson.is_some()) && page.embed.is_none() { { quiz::test_me(dispatch) } }
            if is_diverted && !is_done {
                { for lesson.filter(|_| !page.is_sandbox()).map(|next| next_lesson(next, dispatch, None)) }
            } else if page.is_experiment() && (page.is_sandbox() || page.checked_run().is_none()) {
                { resume(page, dispatch, None) }
            }
        </div>
    }
}
