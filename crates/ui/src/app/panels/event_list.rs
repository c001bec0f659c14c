//! The event list: one row per simulation event, with a sentence that says what happened and why.

use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::app::browser::dom::{lowercase, store_typed};
use crate::app::widgets::buttons::press;
use crate::base::{shorten, t};
use crate::diagram::strip::is_rival;
use crate::history::{Run, RunId};
use crate::record::event_name;
use crate::simulation::Event as RunEvent;
use crate::view::description::Described as _;
use crate::view::events::{changed_nothing, has_row, output, sentence};
use crate::view::ticks::tick_of;
use crate::view::wrong_line::{WrongLine, wrong_line};

use crate::app::browser::throttle::{READABLE, use_throttled};
use crate::app::look::Look;
use crate::app::state::{Action, Dispatch, Mode, Page, Playback, Runs, TimeAction};

/// The number of past rows that are shown, unless the user asks for all.
const PAST_ROWS: usize = 300;
/// The minimum height of a row, in pixels. During playback, only as many rows are rendered as can be visible.
const MIN_ROW_HEIGHT: i32 = 24;
/// The most characters of a line that a program has printed.
const MAX_OUTPUT: usize = 1_000;
/// The number of rows that are rendered during playback in addition to the visible ones.
const EXTRA_ROWS: usize = 4;
/// The number of future rows that are shown.
const FUTURE_ROWS: usize = 40;
/// The list scrolls automatically as long as the current row is less than this many pixels below the visible part.
const FOLLOW: i32 = 80;

/// The props of [`EventList`].
#[derive(Properties, PartialEq, Clone)]
pub struct EventListProps {
    pub playback: Playback,
    pub dispatch: Dispatch,
}

/// The event list. It updates less often during playback.
#[component]
pub fn EventList(props: &EventListProps) -> Html {
    let playback = use_throttled(&props.playback, READABLE);
    html! { <Drawn {playback} ..props.clone() /> }
}

/// The list itself, which renders only when the throttled playback state changes.
#[component]
fn Drawn(props: &EventListProps) -> Html {
    let session = props.playback.session.borrow();
    let run = session.run();
    // Future events have rows too, and may name values that are not proposed yet.
    let look = Look::of(run).knowing(run);
    // The run for which the user has clicked “Show more events”. That run's list is not truncated.
    let whole = use_state(|| None::<RunId>);
    let all = *whole == Some(run.id());
    let word = use_state(String::new);
    let unfolded = use_state(Vec::new);
    let list = use_node_ref();
    // The number of events up to the current moment. Recorded events beyond it are listed too, so that the user can
    // seek to them.
    let seen = run.events().len();
    // Everything that can move the current row.
    let changes = (seen, props.playback.mode, (*word).clone(), all, run.id());
    let (onscroll, height) = use_follow(&list, changes);

    let wanted = lowercase(word.trim());
    // Take the events that have a row, apply the filter, and keep those near the current moment.
    let listed = run.recorded().iter().enumerate();
    let listed: Vec<Entry> = listed
        .filter(|(_, event)| has_row(&event.fact) && !run.cluster().is_scripting(&event.fact))
        .collect();
    let total = listed.len();
    let meets = |event: &RunEvent| {
        let text = sentence(&look.names, run, event).to_string() + &output(&event.fact).concat();
        lowercase(&text).contains(&wanted)
    };
    let rows = listed.into_iter();
    let rows = rows.filter(|(_, event)| wanted.is_empty() || meets(event));
    let rows: Vec<Entry> = rows.collect();
    let here = rows.partition_point(|&(index, _)| index < seen);
    let part = match all {
        true => 0..rows.len(),
        false => {
            let first = here.saturating_sub(rows_back(props.playback.mode, height));
            first..rows.len().min(here + FUTURE_ROWS)
        }
    };
    let (before, after) = (part.start, rows.len() - part.end);
    let mut startup = Page::startup_output(run);
    startup.retain(|line| before == 0 && lowercase(line).contains(&wanted));
    let onmore = {
        let (whole, this) = (whole.setter(), run.id());
        Callback::from(move |_: MouseEvent| whole.set(Some(this)))
    };
    let drawn = Rows {
        look,
        wrong: run.built_in().and_then(wrong_line),
        run,
        dispatch: &props.dispatch,
        seen,
        last: here.checked_sub(1).map(|row| rows[row].0),
        unfolded,
        folds: wanted.is_empty(),
    };
    html! {
        <section class="log" aria-labelledby="log-title">
            <header>
                <h2 id="log-title" class="unseen">{ t!("Events") }</h2>
                <input type="search" aria-label={t!("Filter events")} placeholder={t!("filter: a name, a ballot, a word")} value={(*word).clone()} oninput={store_typed(&word)} />
                if !wanted.is_empty() {
                    <span class="count" role="status">{ t!("{number} of {count}", number = rows.len(), count = total) }</span>
                }
            </header>
            if rows.is_empty() && startup.is_empty() {
                <p class="nothing">{ why_empty(run, total) }</p>
            }
            { more(before, &onmore) }
            <ol ref={list} {onscroll} aria-label={t!("Events")}>
                if !startup.is_empty() {
                    <li class="startup">{ t!("At startup") }<samp translate="no">{ startup.join("\n") }</samp></li>
                }
                { drawn.draw(&rows[part]) }
            </ol>
            { more(after, &onmore) }
        </section>
    }
}

/// Scrolls the current row into view whenever `changes` changes, unless the user has scrolled up. Returns the list's
/// scroll handler, and its height in pixels.
#[hook]
fn use_follow<T: PartialEq + 'static>(list: &NodeRef, changes: T) -> (Callback<Event>, i32) {
    let follows = use_mut_ref(|| true);
    let following = use_mut_ref(|| None);
    let height = use_mut_ref(|| 900);
    // Whether the next scroll event comes from this hook and not from the user.
    let is_own_scroll = use_mut_ref(|| false);
    {
        let (list, follows, height) = (list.clone(), follows.clone(), height.clone());
        let is_own_scroll = is_own_scroll.clone();
        use_effect_with(changes, move |_| {
            // Wait until the browser has done its own layout. Measuring earlier would force a layout of the whole page
            // within the frame.
            let later = Timeout::new(0, move || {
                if let (true, Some(list)) = (*follows.borrow(), list.cast::<Element>()) {
                    // Show the current row and a little of the future.
                    let below = bottom(&list).map_or(0, |bottom| bottom + FOLLOW);
                    let seen = list.client_height();
                    let before = list.scroll_top();
                    list.set_scroll_top(below - seen);
                    is_own_scroll.replace(list.scroll_top() != before);
                    height.replace(seen);
                }
            });
            following.replace(Some(later));
        });
    }
    let list = list.clone();
    let onscroll = Callback::from(move |_: Event| {
        if let (false, Some(list)) = (is_own_scroll.replace(false), list.cast::<Element>()) {
            let seen = list.scroll_top() + list.client_height();
            *follows.borrow_mut() = bottom(&list).unwrap_or_default() - seen < FOLLOW;
        }
    });
    let height = *height.borrow();
    (onscroll, height)
}

/// Returns how many past rows to render in a list of this height.
fn rows_back(mode: Mode, height: i32) -> usize {
    match mode {
        // Render only the visible rows during playback: each event renders all rows again, and the user cannot read far
        // back then anyway.
        Mode::Playing => (height / MIN_ROW_HEIGHT).unsigned_abs() as usize + EXTRA_ROWS,
        _ => PAST_ROWS,
    }
}

/// Explains why the list is empty. `total` is the number of rows without the filter.
fn why_empty(run: &Run, total: usize) -> &'static str {
    if total > 0 {
        return t!("No event matches.");
    }
    match run.next_due() {
        Some(_) => t!("Nothing has happened yet. Press Play or Step."),
        None => t!("Nothing has happened yet. Propose a value to begin."),
    }
}

/// Draws the button that shows the hidden rows.
fn more(hidden: usize, onclick: &Callback<MouseEvent>) -> Html {
    html! {
        if hidden > 0 {
            <button type="button" class="more" {onclick}>{ t!("Show {count} more event" | "Show {count} more events", count = hidden) }</button>
        }
    }
}

/// An event that has a row, with its index among the recorded events.
type Entry<'a> = (usize, &'a RunEvent);

/// Everything needed to draw the rows.
struct Rows<'a> {
    look: Look<'a>,
    /// If this run replays a trace from the user's own implementation: the line of the trace that violates Paxos.
    wrong: Option<WrongLine<'a>>,
    run: &'a Run,
    dispatch: &'a Dispatch,
    /// The number of events up to the current moment.
    seen: usize,
    /// The index of the latest event, up to the current moment, that has a row.
    last: Option<usize>,
    /// The index of the first event of each *fold* that the user has opened. A fold is a collapsed group of rows about
    /// messages that had no effect.
    unfolded: UseStateHandle<Vec<usize>>,
    /// Whether rows may be folded. They are not while a filter is set.
    folds: bool,
}

impl Rows<'_> {
    /// Draws the rows. Consecutive rows about messages that had no effect are folded, unless the current row is among
    /// them. The result is one flat keyed list, so that Yew can reuse the rows as they move up during playback.
    fn draw(&self, rows: &[Entry]) -> Html {
        let idle = |row: &Entry| self.folds && changed_nothing(&row.1.fact);
        let is_over = |rows: &[Entry]| rows.iter().all(|&(index, _)| Some(index) != self.last);
        let mut drawn = Vec::with_capacity(rows.len());
        for rows in rows.chunk_by(|one, next| {
            idle(one) && idle(next) && tick_of(one.1).is_some() == tick_of(next.1).is_some()
        }) {
            let folds = rows.len() > 1 && (is_over(rows) || tick_of(rows[0].1).is_some());
            let opened = self.unfolded.contains(&rows[0].0);
            if folds {
                drawn.push(self.fold(rows, opened));
            }
            drawn.extend(
                rows.iter()
                    .map(|row| self.row(row, folds && !opened && Some(row.0) != self.last)),
            );
        }
        drawn.into_iter().collect()
    }

    /// Draws the row that stands for these folded rows.
    fn fold(&self, rows: &[Entry], opened: bool) -> Html {
        let begin = rows[0].0;
        let ticks = Vec::from_iter(rows.iter().filter_map(|row| tick_of(row.1)));
        let label = if ticks.is_empty() {
            t!(
                "{count} message had no effect" | "{count} messages had no effect",
                count = rows.len()
            )
        } else {
            crate::Active::describe_ticks(self.run.cluster(), &ticks)
        };
        let unfolded = self.unfolded.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            let others = unfolded.iter().copied().filter(|&other| other != begin);
            let next = others.chain((!opened).then_some(begin));
            unfolded.set(next.collect());
        });
        html! {
            <li key={format!("fold-{begin}")} class="fold">
                <button type="button" {onclick} aria-expanded={opened.to_string()}>{ label }</button>
            </li>
        }
    }

    fn row(&self, &(index, event): &Entry, hidden: bool) -> Html {
        let kind = event_name(&event.fact);
        let is_last = Some(index) == self.last;
        let ahead = index >= self.seen;
        let wrong = self.wrong.as_ref();
        let wrong = wrong.filter(|wrong| wrong.mark.event == index);
        let class = classes!(
            kind,
            changed_nothing(&event.fact).then_some("unneeded"),
            is_last.then_some("last"),
            ahead.then_some("ahead"),
            (wrong.is_some() || is_rival(&event.fact)).then_some("violated"),
        );
        let onclick = press(self.dispatch, Action::Time(TimeAction::SeekEvent(index)));
        html! {
            <li key={index} {class} data-fact={kind} {hidden}>
                <button type="button" {onclick} aria-current={is_last.then_some("step")}>
                    <span class="at">{ event.at.0 }</span>
                    <span class="what">{ self.look.phrase(&sentence(&self.look.names, self.run, event)) }
                        <>{ for output(&event.fact).iter().map(|line| html! { <samp translate="no">{ shorten(line, MAX_OUTPUT) }</samp> }) }</>
                        if let Some(wrong) = wrong { { format!(" ✗ {}", wrong.title) } }
                    </span>
                    if ahead { <span class="unseen">{ t!("{event}, in the future", event = "") }</span> }
                </button>
            </li>
        }
    }
}

/// Returns the y offset of the current row's bottom edge, if there is a current row.
fn bottom(list: &Element) -> Option<i32> {
    let last = list.query_selector(".last").ok()??;
    let last: HtmlElement = last.dyn_into().ok()?;
    Some(last.offset_top() + last.offset_height())
}
