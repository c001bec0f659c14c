//! The row of beats: where the story is, and the way on and back.

use yew::prelude::*;

use crate::history::Run;
use crate::simulation::visible;

use super::asking::{self, answers, ask_first};
use super::note::{Ring, is_on_stage, note_in_place};
use crate::app::shell::buttons::press;
use crate::app::state::{
    Action, Dispatch, Onward, Page, Screen, ScreenAction, StoryAction, Tab, TimeAction, ViewAction,
};

/// The row, and above it the note where one builds.
pub fn story(page: &Page, dispatch: &Dispatch) -> Html {
    let session = page.session.borrow();
    let run = session.run();
    let scenario = run.scenario();
    if run.beats().is_empty() {
        return asking::alone(page, dispatch);
    }
    let title = |beat: &crate::scenario::Beat| {
        let note = &scenario.notes[beat.note];
        let title = match note.title.as_str() {
            "" => &note.text,
            title => title,
        };
        visible(&scenario.filled_in(title))
    };
    let titles: Vec<String> = run.beats().iter().map(title).collect();
    html! {
        <section class="story" aria-label="Lesson">
            if !page.tells() { { note_in_place(page, run, dispatch) } }
            <div class="walk">
                { back(page, run, dispatch) }
                if let Some(answers) = answers(page, dispatch) { { answers } } else {
                <ol>{ for titles.iter().enumerate().map(|(index, title)| segment(page, run, dispatch, index, title)) }</ol>
                }
                { play(page, run, dispatch) }
                { onward(page, run, dispatch) }
            </div>
        </section>
    }
}

/// The way back.
fn back(page: &Page, run: &Run, dispatch: &Dispatch) -> Html {
    let first = page.note_before(run).is_none();
    let first = first.then_some("this is the beginning");
    let onclick = press(dispatch, Action::Story(StoryAction::Back), first);
    html! {
        <button type="button" class="icon round" aria-label="Back" title={first.unwrap_or("Previous note (P)")}
            aria-disabled={first.is_some().to_string()} {onclick}>
            <svg class="icon line" viewBox="0 0 20 20" aria-hidden="true"><path d="M12 4l-6 6 6 6" /></svg>
        </button>
    }
}

/// A beat, by its title.
fn segment(page: &Page, run: &Run, dispatch: &Dispatch, index: usize, title: &str) -> Html {
    let at = page.place_in_story(run);
    let here = at == Some(index);
    // Whoever is asked what comes is not told it here.
    let unread = page.teaching.asks() && at.is_none_or(|at| index > at);
    let number = format!("{}", index + 1);
    let title = if unread { &number } else { title };
    let class = match at {
        Some(at) if index < at => "past",
        // On the way there it is not there yet.
        _ if here && page.shown_note(run).is_none() => "coming",
        _ if here => "here",
        _ => "ahead",
    };
    let onclick = press(dispatch, Action::Story(StoryAction::GoTo(index)), None);
    html! {
        <li key={index} {class}>
            <button type="button" aria-current={here.then_some("step")} title={title.to_owned()} {onclick}><span>{ title }</span></button>
        </li>
    }
}

/// Play, which tells the story by itself, or Pause, or all of it again; and the way to see it without
/// its notes.
fn play(page: &Page, run: &Run, dispatch: &Dispatch) -> Html {
    let send = |action: Action| press(dispatch, action, None);
    // There all of time has controls of its own.
    if !is_on_stage(page) {
        let onclick = send(Action::Story(StoryAction::Begin));
        return html! {
            if !page.tells() && !page.mode.is_playing() && page.note_after(run).is_some() {
                <button type="button" class="through" {onclick}>{ "Play with notes" }</button>
                { ask_first(page, dispatch) }
            }
        };
    }
    // The last note may come after the last event, so both have to be over.
    let over = run.next_due().is_none() && page.note_after(run).is_none();
    let over = over && page.teaching.asked.is_none();
    let (name, d, onclick) = if page.mode.is_playing() {
        let pause = send(Action::Time(TimeAction::Pause));
        ("Pause", "M6 4v12M14 4v12", pause)
    } else if over {
        let dispatch = dispatch.clone();
        let again = Callback::from(move |_: MouseEvent| {
            dispatch.dispatch(Action::Time(TimeAction::Restart));
            dispatch.dispatch(Action::Story(StoryAction::Begin));
        });
        ("Replay", "M5 8a6 6 0 1 1 -1 4M4 3.5V8.5H9", again)
    } else {
        let play = send(Action::Time(TimeAction::Play));
        ("Play", "M6 4l10 6-10 6z", play)
    };
    let line = (name == "Replay").then_some("line");
    html! {
        <>
            <button type="button" class="icon round" aria-label={name} title={name} {onclick}>
                <svg class={classes!("icon", line)} viewBox="0 0 20 20" aria-hidden="true"><path {d} /></svg>
            </button>
            if ends(page, run) {
                <button type="button" class="tries" onclick={open_sandbox(run, dispatch)}>{ "Open sandbox" }</button>
            } else if !over {
                <button type="button" class="through" title="Play without stopping at notes"
                    onclick={send(Action::Time(TimeAction::PlayThrough))}>{ "Play through" }</button>
                { ask_first(page, dispatch) }
            }
        </>
    }
}

/// Leads to the tools that the last note's suggestion needs, which may include the rules.
fn open_sandbox(run: &Run, dispatch: &Dispatch) -> Callback<MouseEvent> {
    let last = run.scenario().notes.last();
    let needs_rules =
        last.is_some_and(|note| note.text.contains("Rules") || note.text.contains(" rule"));
    let dispatch = dispatch.clone();
    Callback::from(move |_| {
        dispatch.dispatch(Action::Screen(ScreenAction::Enter(Screen::Build)));
        if needs_rules {
            dispatch.dispatch(Action::View(ViewAction::ShowTab(Tab::Mutations)));
        }
    })
}

/// Whether the last note is read.
fn ends(page: &Page, run: &Run) -> bool {
    let asks = page.teaching.asked.is_some();
    !asks && page.note_after(run).is_none() && page.next_stop.is_none()
}

/// The button that leads on: to the next note, and after the last one to what comes next.
fn onward(page: &Page, run: &Run, dispatch: &Dispatch) -> Html {
    if let Some(onward) = asking::onward(page, dispatch) {
        return onward;
    }
    if run.is_changed() {
        let onclick = press(dispatch, Action::Story(StoryAction::Back), None);
        return html! { <button type="button" class="next returns" {onclick}>{ "Back to the lesson" }</button> };
    }
    if ends(page, run) {
        let Some(next) = Onward::after(&run.scenario().id).filter(|_| page.embed.is_none()) else {
            return Html::default();
        };
        return html! {
            <button type="button" class="next leads" onclick={press(dispatch, next.action(), None)}>
                if let Some(question) = next.question() { <small>{ question }</small> }
                { next.place() }
            </button>
        };
    }
    let onclick = press(dispatch, Action::Story(StoryAction::Next), None);
    html! {
        <button type="button" class="next" title="Next note (N)" {onclick}>
            { "Next" }
            if let Some(time) = page.reading_time() {
                <Ring key={page.latest_note(run).unwrap_or_default()} {time} />
            }
        </button>
    }
}
