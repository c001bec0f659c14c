//! The log: what happened and why, in sentences.

use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::app::browser::dom::lowercase;
use crate::history::{Run, RunId};
use crate::record::event_name;
use crate::simulation::Event as Happening;
use crate::view::events::{changed_nothing, has_row, sentence};
use crate::view::wrong_line::{WrongLine, wrong_line};

use crate::app::browser::dom::on_typed;
use crate::app::browser::steady::use_steady;
use crate::app::look::Look;
use crate::app::state::{Action, Dispatch, Mode, Playback, TimeAction};

/// So many of the last rows are shown unless the reader asks for all.
const SHOWN: usize = 300;
/// While it plays, so many as are seen, if each is as low as this, in pixels, and a few.
const LOWEST: i32 = 36;
const FEW: usize = 4;
/// And so many of those that are still ahead.
const AHEAD: usize = 40;
/// While this moment is no further below than this, in pixels, the list follows it.
const FOLLOW: i32 = 80;

/// What the log needs.
#[derive(Properties, PartialEq, Clone)]
pub struct LogProps {
    /// What is told.
    pub playback: Playback,
    /// Takes the gestures.
    pub dispatch: Dispatch,
}

/// The log.
#[component]
pub fn Log(props: &LogProps) -> Html {
    let playback = use_steady(&props.playback);
    html! { <Drawn {playback} ..props.clone() /> }
}

#[component]
fn Drawn(props: &LogProps) -> Html {
    let session = props.playback.session.borrow();
    let run = session.run();
    // Values that are proposed later have rows as well, and are to be read there.
    let look = Look::new(&run.scenario().setup, run.cluster()).knowing(run);
    // The run of which all rows are shown.
    let whole = use_state(|| None::<RunId>);
    let all = *whole == Some(run.id());
    let word = use_state(String::new);
    let unfolded = use_state(Vec::new);
    let list = use_node_ref();
    // What is recorded beyond the cursor is shown too: it can be gone to.
    let seen = run.events().len();
    // Also when there are other rows above it, or more of them.
    let changes = (seen, props.playback.mode, (*word).clone(), all, run.id());
    let (onscroll, height) = use_follow(&list, changes);

    let wanted = lowercase(word.trim());
    // All that has a row; of these what the filter leaves; and of these what is near this moment.
    let told = run.recorded().iter().enumerate();
    let told: Vec<Entry> = told.filter(|(_, event)| has_row(&event.fact)).collect();
    let of = told.len();
    let meets = |event: &Happening| {
        let text = sentence(&look.names, run, event).to_string();
        lowercase(&text).contains(&wanted)
    };
    let rows = told.into_iter();
    let rows = rows.filter(|(_, event)| wanted.is_empty() || meets(event));
    let rows: Vec<Entry> = rows.collect();
    let here = rows.partition_point(|&(index, _)| index < seen);
    let part = match all {
        true => 0..rows.len(),
        false => {
            let first = here.saturating_sub(rows_back(props.playback.mode, height));
            first..rows.len().min(here + AHEAD)
        }
    };
    let (before, after) = (part.start, rows.len() - part.end);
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
                <h2 id="log-title" class="unseen">{ "Events" }</h2>
                { filter(&word) }
                if !wanted.is_empty() {
                    <span class="count" role="status">{ format!("{} of {of}", rows.len()) }</span>
                }
            </header>
            if rows.is_empty() {
                <p class="nothing">{ why_empty(run, of) }</p>
            }
            { more(before, &onmore) }
            <ol ref={list} {onscroll} aria-label="Events">{ drawn.draw(&rows[part]) }</ol>
            { more(after, &onmore) }
        </section>
    }
}

/// Keeps the row of this moment in sight after each of the `changes`, but for whoever reads further up; with
/// the handler of the list's scrolling, and how high the list is, in pixels.
#[hook]
fn use_follow<T: PartialEq + 'static>(list: &NodeRef, changes: T) -> (Callback<Event>, i32) {
    let follows = use_mut_ref(|| true);
    let following = use_mut_ref(|| None);
    let height = use_mut_ref(|| 900);
    // Whether the next scrolling that is reported is not the reader's.
    let own = use_mut_ref(|| false);
    {
        let (list, follows, height) = (list.clone(), follows.clone(), height.clone());
        let own = own.clone();
        use_effect_with(changes, move |_| {
            // Only when the browser has laid out the rows by itself: to ask earlier makes it lay
            // out the whole page within the frame.
            let later = Timeout::new(0, move || {
                if let (true, Some(list)) = (*follows.borrow(), list.cast::<Element>()) {
                    // The row of this moment, and a little of what lies ahead.
                    let below = bottom(&list).map_or(0, |bottom| bottom + FOLLOW);
                    let seen = list.client_height();
                    let before = list.scroll_top();
                    list.set_scroll_top(below - seen);
                    own.replace(list.scroll_top() != before);
                    height.replace(seen);
                }
            });
            following.replace(Some(later));
        });
    }
    let list = list.clone();
    let onscroll = Callback::from(move |_: Event| {
        if let (false, Some(list)) = (own.replace(false), list.cast::<Element>()) {
            let seen = list.scroll_top() + list.client_height();
            *follows.borrow_mut() = bottom(&list).unwrap_or_default() - seen < FOLLOW;
        }
    });
    let height = *height.borrow();
    (onscroll, height)
}

fn filter(word: &UseStateHandle<String>) -> Html {
    let (value, word) = ((**word).clone(), word.setter());
    let oninput = on_typed(move |typed| word.set(typed));
    html! { <input type="search" aria-label="Filter events" placeholder="filter: a name, a ballot, a word" {value} {oninput} /> }
}

/// How many rows before this moment are rendered, in a list that is so high.
fn rows_back(mode: Mode, height: i32) -> usize {
    match mode {
        // Nobody reads far back, and every row is rendered anew for every event.
        Mode::Playing => (height / LOWEST).unsigned_abs() as usize + FEW,
        _ => SHOWN,
    }
}

/// Why there is no row, of so many that there are without a filter.
fn why_empty(run: &Run, of: usize) -> &'static str {
    if of > 0 {
        return "No event matches.";
    }
    match run.next_due() {
        Some(_) => "Nothing has happened yet. Press Play or Step.",
        None => "Nothing has happened yet. Propose a value to begin.",
    }
}

/// The button that stands where rows are missing.
fn more(hidden: usize, onclick: &Callback<MouseEvent>) -> Html {
    match hidden {
        0 => Html::default(),
        _ => html! {
            <button type="button" class="more" {onclick}>{ format!("Show {hidden} more events") }</button>
        },
    }
}

/// An event that has a row, and its index among all that are recorded.
type Entry<'a> = (usize, &'a Happening);

/// What the rows are drawn with.
struct Rows<'a> {
    look: Look<'a>,
    /// What is no step of Paxos, if this is the run of a log.
    wrong: Option<WrongLine<'a>>,
    run: &'a Run,
    dispatch: &'a Dispatch,
    /// How many events there are up to this moment.
    seen: usize,
    /// The index of the last one that has a row.
    last: Option<usize>,
    /// Where the folds begin that are open.
    unfolded: UseStateHandle<Vec<usize>>,
    /// Whether there are any: not while the reader looks for something.
    folds: bool,
}

impl Rows<'_> {
    /// Several messages in a row that changed nothing are folded, once something else has happened. All is
    /// one list with keys, for while it plays the rows move up with each event.
    fn draw(&self, rows: &[Entry]) -> Html {
        let idle = |row: &Entry| self.folds && changed_nothing(&row.1.fact);
        let is_over = |rows: &[Entry]| rows.iter().all(|&(index, _)| Some(index) != self.last);
        let mut drawn = Vec::with_capacity(rows.len());
        for rows in rows.chunk_by(|one, next| idle(one) && idle(next)) {
            let folds = rows.len() > 1 && is_over(rows);
            let opened = self.unfolded.contains(&rows[0].0);
            if folds {
                drawn.push(self.fold(rows[0].0, rows.len(), opened));
            }
            drawn.extend(rows.iter().map(|row| self.row(row, folds && !opened)));
        }
        drawn.into_iter().collect()
    }

    /// The row that stands for so many from this one on.
    fn fold(&self, begin: usize, count: usize, opened: bool) -> Html {
        let unfolded = self.unfolded.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            let others = unfolded.iter().copied().filter(|&other| other != begin);
            let next = others.chain((!opened).then_some(begin));
            unfolded.set(next.collect());
        });
        html! {
            <li key={format!("fold-{begin}")} class="fold">
                <button type="button" {onclick} aria-expanded={opened.to_string()}>{ format!("{count} messages had no effect") }</button>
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
            wrong.map(|_| "violated"),
        );
        let dispatch = self.dispatch.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            dispatch.dispatch(Action::Time(TimeAction::SeekEvent(index)));
        });
        html! {
            <li key={index} {class} data-fact={kind} {hidden}>
                <button type="button" {onclick} aria-current={is_last.then_some("step")}>
                    <span class="at">{ event.at.0 }</span>
                    <span class="what">{ self.look.phrase(&sentence(&self.look.names, self.run, event)) }
                        if let Some(wrong) = wrong { { format!(" ✗ {}", wrong.title) } }
                    </span>
                    if ahead { <span class="unseen">{ ", in the future" }</span> }
                </button>
            </li>
        }
    }
}

/// Where the row of this moment ends, if there is one.
fn bottom(list: &Element) -> Option<i32> {
    let last = list.query_selector(".last").ok()??;
    let last: HtmlElement = last.dyn_into().ok()?;
    Some(last.offset_top() + last.offset_height())
}
