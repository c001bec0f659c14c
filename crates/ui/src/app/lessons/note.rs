//! The note of a beat: during a lesson on the stage beside what it speaks of, or on top of the stage
//! where that is narrow; and otherwise in the panel.

use web_sys::HtmlElement;
use yew::prelude::*;

use crate::history::Run;
use crate::simulation::visible;
use crate::view::geometry::{Point, px};
use crate::view::narration::narrate;
use crate::view::note_place::{NotePlace, NoteText};

use super::asking::{asked_note, spoken_answers};
use super::note_texts::SILENT;
use crate::app::browser::focus::focus_onward;
use crate::app::shell::buttons::press;
use crate::app::state::{Action, Dispatch, Mode, Onward, Page, StoryAction};

/// What is read in the place of the notes.
#[derive(Clone, PartialEq)]
pub struct ShownNote {
    /// Which beat it is of; none before the first one, or if somebody has changed the run.
    beat: Option<usize>,
    title: String,
    text: String,
    /// Whether it is the last one, after which something else may come.
    last: bool,
}

impl ShownNote {
    /// What belongs to the moment; nothing if there is no story.
    pub fn now(page: &Page, run: &Run) -> Option<Self> {
        let scenario = run.scenario();
        if let Some((title, text)) = asked_note(page) {
            return Some(Self {
                beat: None,
                title,
                text,
                last: false,
            });
        }
        let beats = run.beats();
        if beats.is_empty() {
            return None;
        }
        let plain = |text: &str| Self {
            beat: None,
            title: String::new(),
            text: visible(text),
            last: false,
        };
        // The notes know nothing of the user's changes.
        if run.is_changed() {
            return Some(Self {
                title: "Your experiment".into(),
                ..plain(&narrate(run))
            });
        }
        let Some(index) = page.latest_note(run) else {
            return Some(plain(match scenario.summary.as_str() {
                "" => SILENT,
                summary => summary,
            }));
        };
        let last = index + 1 == beats.len();
        let closing = Onward::after(&scenario.id).and_then(Onward::closing);
        if let Some(text) = closing.filter(|_| last && page.teaching.presents) {
            return Some(plain(&text));
        }
        let note = &scenario.notes[beats.get(index)?.note];
        let [title, text] =
            [&note.title, &note.text].map(|text| visible(&scenario.filled_in(text)));
        Some(Self {
            beat: Some(index),
            title,
            text,
            last,
        })
    }

    /// Its measure, for a place on the stage.
    pub fn size(&self, run: &Run) -> NoteText {
        match self.beat {
            Some(beat) => NoteText::of(run.scenario(), beat, run.beats()),
            None => NoteText {
                title: self.title.clone(),
                text: self.text.clone(),
                ..NoteText::default()
            },
        }
    }
}

/// Whether the notes are on the stage: an embedded page has them below.
pub fn is_on_stage(page: &Page) -> bool {
    page.tells() && page.embed.is_none()
}

/// The note with the way on, if it is the last one.
fn words(page: &Page, run: &Run, dispatch: &Dispatch, told: &ShownNote) -> Html {
    html! {
        <div key={told.beat.map_or(-1, |beat| beat as i64)} class="note">
            if !told.title.is_empty() { <h2>{ &told.title }</h2> }
            <p>{ &told.text }</p>
            // An embedded page has no library in which one could go on, and in a hall the next key leads there.
            if told.last && page.embed.is_none() && !page.teaching.presents {
                { Onward::after(&run.scenario().id).map(|onward| onward.card(dispatch)) }
            }
        </div>
    }
}

impl Onward {
    /// The end of a story: what was seen, and what comes next.
    fn card(self, dispatch: &Dispatch) -> Html {
        let seen = self.seen();
        let label = match self.question() {
            Some(question) => format!("{question} {}", self.place()),
            None => self.place(),
        };
        let go = press(dispatch, self.action(), None);
        let onclick = Callback::from(move |event| {
            go.emit(event);
            // This card goes with its note.
            focus_onward();
        });
        html! {
            <div class="onward">
                if let Some(seen) = seen { <p>{ seen }</p> }
                <button type="button" {onclick}>{ label }</button>
            </div>
        }
    }
}

/// The note for those who listen. Where it is seen changes with the room on the stage; this stays, so that
/// each is said once.
pub fn note_aloud(page: &Page) -> Html {
    let session = page.session.borrow();
    let told = ShownNote::now(page, session.run());
    // While all just passes, nobody could listen to what passes by.
    let passes = page.mode == Mode::Playing && page.next_stop.is_none();
    html! {
        <div class="unseen" aria-live={if passes { "off" } else { "polite" }}>
            if let Some(ShownNote { title, text, .. }) = told {
                if !title.is_empty() { <p>{ title }</p> }
                <p>{ text }</p>
                { spoken_answers(page) }
            }
        </div>
    }
}

/// The note where its place does not change: in the panel, or on top of a narrow stage, which stays as
/// large as the longest note leaves it.
pub fn note_in_place(page: &Page, run: &Run, dispatch: &Dispatch) -> Html {
    let Some(told) = ShownNote::now(page, run) else {
        return Html::default();
    };
    let scenario = run.scenario();
    let notes = run.beats().iter().map(|beat| &scenario.notes[beat.note]);
    let longest = notes.map(|note| scenario.filled_in(&note.text));
    let longest = longest.max_by_key(|text| text.chars().count());
    let moves = page.shown_note(run).is_none() && told.beat.is_some();
    html! {
        <div class={classes!("telling", "in-place", moves.then_some("past"))}>
            <div class="now">{ words(page, run, dispatch, &told) }</div>
            // The longest note, unseen, holds the room: so nothing moves from one note to the next.
            <div class="room" aria-hidden="true"><h2>{ "\u{a0}" }</h2><p>{ longest }</p></div>
        </div>
    }
}

/// The note on the stage, at its place; none while something moves.
pub fn note_on_stage(
    page: &Page,
    run: &Run,
    dispatch: &Dispatch,
    note: Option<(&ShownNote, NotePlace)>,
) -> Html {
    let place = note.map(|(_, place)| place);
    let corner = place.map(|NotePlace { area, .. }| {
        let corner = Point {
            x: area.at.x - area.w,
            y: area.at.y - area.h,
        };
        (corner, area.w * 2.0)
    });
    let onclick = {
        let (dispatch, reads) = (dispatch.clone(), page.mode == Mode::Reading);
        Callback::from(move |_: MouseEvent| {
            if reads {
                dispatch.dispatch(Action::Story(StoryAction::Next));
            }
        })
    };
    html! {
        <Placed {corner} {onclick}>
            if let Some((told, _)) = note { { words(page, run, dispatch, told) } }
        </Placed>
    }
}

/// The line from a note to what it speaks of.
pub fn pointer(place: Option<NotePlace>) -> Html {
    let line = place.and_then(|place| place.line);
    line.map_or_else(Html::default, |(from, to)| {
        html! {
            <>
                <path class="pointer" d={format!("M{from}L{to}")} />
                <circle class="pointer" cx={px(to.x)} cy={px(to.y)} r="4" />
            </>
        }
    })
}

#[derive(Properties, PartialEq)]
struct PlacedProps {
    /// The upper left corner on the stage, and the width.
    corner: Option<(Point, f64)>,
    onclick: Callback<MouseEvent>,
    children: Html,
}

/// Something over the stage.
#[component]
fn Placed(props: &PlacedProps) -> Html {
    let node = use_node_ref();
    {
        let node = node.clone();
        use_effect_with(props.corner, move |corner| {
            let (Some((at, width)), Some(node)) = (corner, node.cast::<HtmlElement>()) else {
                return;
            };
            // The content policy allows no `style` in the markup.
            for (name, length) in [("left", at.x), ("top", at.y), ("width", *width)] {
                // In a hall everything is larger: `style.css` says by how much.
                let _ = node
                    .style()
                    .set_property(name, &format!("calc({} * var(--u, 1px))", px(length)));
            }
        });
    }
    html! {
        <div ref={node} class="telling on-stage" onclick={props.onclick.clone()}>{ props.children.clone() }</div>
    }
}

#[derive(Properties, PartialEq)]
pub struct RingProps {
    /// How long the note takes to read, in milliseconds.
    pub time: u32,
}

/// Shows on the button how long the note still stands.
#[component]
pub fn Ring(props: &RingProps) -> Html {
    let node = use_node_ref();
    {
        let node = node.clone();
        use_effect_with(props.time, move |time| {
            if let Some(ring) = node.cast::<HtmlElement>() {
                let _ = ring.style().set_property("--reading", &format!("{time}ms"));
            }
        });
    }
    html! {
        <span class="ring" ref={node} aria-hidden="true">
            <svg viewBox="0 0 24 24"><circle cx="12" cy="12" r="9" pathLength="100" /></svg>
        </span>
    }
}
