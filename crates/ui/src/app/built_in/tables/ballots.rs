//! The ballot table, with a row per acceptor and a column per ballot. Each cell is a promise or a vote. Pointing at a
//! cell highlights its message, and clicking seeks to its moment.

use std::iter::successors;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::app::browser::dom::{closest, closest_attribute};
use crate::app::log_table::grid::{self, Grid};
use crate::app::look::Look;
use crate::app::rich_text::{th, wrap_words};
use crate::app::state::{Action, Dispatch, TimeAction};
use crate::app::widgets::buttons::sender;
use crate::base::i18n::translate;
use crate::base::{shorten_name, t};
use crate::history::Run;
use crate::protocol::Any;
use crate::simulation::{Envelope, Fact};
use crate::view::description::{Described, Moment, Tabulator};
use crate::view::event_reader::EventReader;
use crate::view::frame::Frame;
use crate::view::hues::CLASSES;
use crate::view::table::{Cell, Column, MOST_ROWS, Mark, Row, Table, Tone};

/// The table of the shown run, kept up to date event by event.
#[derive(Default)]
pub(super) struct Ballots {
    reader: EventReader,
    tabulator: Option<Box<dyn Tabulator<Any>>>,
}

impl Ballots {
    /// Returns the table at the run's current position, with as many columns as fit this width.
    pub(super) fn at(&mut self, run: &Run, width: f64) -> Option<Table> {
        let ((starts_over, events), setup) = (self.reader.read(run), &run.scenario().setup);
        if starts_over {
            self.tabulator = Any::tabulator(setup);
        }
        let tabulator = self.tabulator.as_mut()?;
        events.iter().for_each(|event| tabulator.record(event));
        // `columns().0` is the minimum width of a column.
        let most = ((width / tabulator.columns().0) as usize).max(2);
        Some(tabulator.table(&Moment::new(setup, run.cluster(), Frame::UNMEASURED), most))
    }
}

/// Returns the reply that an acceptor sent after the event with this index. If it sent several, prefers the reply to
/// the ballot's proposer.
pub(super) fn reply(run: &Run, event: usize) -> Option<Envelope> {
    let later = run.events().range(event..usize::MAX);
    let step = later
        .iter()
        .take_while(|it| !matches!(it.fact, Fact::Delivered(_)));
    let sent = step.filter_map(|it| match &it.fact {
        Fact::Sent(envelope) => Some(envelope),
        _ => None,
    });
    let is_to_proposer = |it: &Envelope| {
        it.message
            .ballot()
            .is_some_and(|ballot| ballot.proposer == it.to)
    };
    sent.min_by_key(|it| !is_to_proposer(it)).cloned()
}

/// Draws the table. If it `is_active`, its cells are buttons, and `onpoint` receives the event index of the cell that
/// has the pointer or the focus.
pub(super) fn ballots(
    run: &Run,
    table: &Table,
    is_active: bool,
    dispatch: &Dispatch,
    onpoint: &Callback<Option<usize>>,
) -> Html {
    let setup = &run.scenario().setup;
    let look = Look::new(setup, run.cluster());
    let rows = &table.rows[..table.rows.len().min(MOST_ROWS)];
    // The table is one tab stop, and arrow keys move within it.
    let cells = || rows.iter().flat_map(|row| &row.cells);
    let first = cells().find_map(|cell| cell.event);
    let ballot = |it: &Column| (it.key, tone(it), it.title.to_string());
    let columns: Rc<[_]> = table.columns.iter().map(ballot).collect();
    let row = |row: &Row| {
        let spec = setup.spec(row.id);
        html! {
            <AcceptorRow name={shorten_name(&spec.name, 16)} full_name={spec.shown()} row={row.clone()} columns={columns.clone()}
                source={table.source.clone()} tab_stop={is_active.then_some(first)} />
        }
    };
    let summary = |column: &Column| html! { <td class={tone(column)}>{ &column.summary }</td> };
    let source = |means: &String| html! { <span><i class="source" /><bdi>{ look.prose(means) }</bdi></span> };
    // A vote shows its value, so only the dots and crosses need a key.
    let needs_key =
        |mark| matches!(mark, Mark::Ring | Mark::Cross) && cells().any(|cell| cell.mark == mark);
    let keys = table.legend.iter().filter(|(mark, _)| needs_key(*mark));
    let keys = keys.map(|&(mark, means)| html! { <span class={mark_class(mark)}><i class="says" />{ translate(means) }</span> });
    let left_out =
        (table.rows.len() > rows.len()).then(|| format!("+{}", table.rows.len() - rows.len()));
    // A column's key is its ballot's place in the order of starts.
    let started = table.columns.iter().map(|it| it.key + 1).max();
    let count = started.unwrap_or_default() - table.columns.len();
    let unshown = (count > 0).then(|| html! { <span>{ t!("{count} other ballot is not shown" | "{count} other ballots are not shown") }</span> });
    let heads = match table.columns.is_empty() {
        true => html! { <td class="none">{ t!("No ballot has started.") }</td> },
        false => table.columns.iter().map(|it| head(&look, it)).collect(),
    };
    let corner = html! { <span class="unseen">{ t!("acceptor") }</span> };
    let grid = Grid {
        head: (corner, heads),
        rows: rows.iter().map(row).collect(),
        foot: Some(html! { <><td>{ left_out }</td>{ for table.columns.iter().map(summary) }</> }),
        legend: keys
            .chain(table.source.iter().map(source))
            .chain(unshown)
            .collect(),
        ..Grid::default()
    };
    let has_long_names = rows
        .iter()
        .any(|row| setup.spec(row.id).name.chars().count() > 2);
    let onclick = sender(dispatch, |event: MouseEvent| {
        Some(Action::Time(TimeAction::SeekEvent(event_of(&event)?)))
    });
    html! {
        <table class={classes!("ballots", has_long_names.then_some("long-names"))} aria-label={t!("Ballots")} {onclick} onkeydown={Callback::from(move_focus)}
            onpointerover={onpoint.reform(|it: PointerEvent| event_of(&it))} onpointerout={onpoint.reform(|_| None)}
            onfocusin={onpoint.reform(|it: FocusEvent| event_of(&it))} onfocusout={onpoint.reform(|_| None)}>{ grid.draw() }</table>
    }
}

#[derive(Properties, PartialEq)]
struct AcceptorRowProps {
    name: String,
    full_name: String,
    row: Row,
    /// The key, class and title of each column.
    columns: Rc<[(usize, Option<&'static str>, String)]>,
    /// The explanation for a cell that `is_source`, which is a vote that explains a ballot's value.
    source: Option<String>,
    /// `None` if cells are not buttons. Otherwise, the event of the cell that Tab reaches.
    tab_stop: Option<Option<usize>>,
}

/// An acceptor's row. It is a component because a promise or a vote changes only one row, so Yew can skip the other
/// rows.
#[component]
fn AcceptorRow(props: &AcceptorRowProps) -> Html {
    let cell = |(it, &(key, class, ref ballot)): (
        &Cell,
        &(usize, Option<&'static str>, String),
    )| {
        let says = describe(&props.full_name, it, ballot, props.source.as_deref());
        html! { <td {key} {class}>{ entry(it, says, props.tab_stop.map(|stop| it.event == stop)) }</td> }
    };
    let cells = props.row.cells.iter().zip(&*props.columns).map(cell);
    let name = props.name.clone();
    grid::row(name, props.row.is_up, Classes::new(), cells.collect())
}

/// Draws a ballot's heading with its value. If the proposer had to adopt that value, its own value comes first.
fn head(look: &Look, column: &Column) -> Html {
    let value = html! { <var dir="auto" translate="no" title={column.value.clone()}>{ column.value.clone() }</var> };
    let values = match &column.displaced {
        Some(own) => {
            let old = html! { <var class="old" dir="auto" translate="no">{ own }</var> };
            wrap_words("unseen", th!("gave up {old} for {value}"))
        }
        None => value,
    };
    html! {
        <th scope="col" class={tone(column)}>
            <b>{ look.phrase(&column.title) }</b>
            <div>{ " " }{ values }</div>
        </th>
    }
}

fn tone(column: &Column) -> Option<&'static str> {
    match column.tone {
        Tone::Plain => None,
        Tone::Chosen => Some("won"),
        Tone::Violation => Some("rival"),
    }
}

fn mark_class(mark: Mark) -> &'static str {
    match mark {
        Mark::Ring => "promised",
        Mark::Cross => "refused",
        Mark::Filled => "latest",
        _ => "earlier",
    }
}

/// Describes a cell in words, for its label.
fn describe(acceptor: &str, cell: &Cell, ballot: &str, source: Option<&str>) -> String {
    let value = &cell.text;
    let mut says = match cell.mark {
        Mark::Cross => t!("{acceptor} refused {ballot}"),
        Mark::Ring => t!("{acceptor} promised {ballot}"),
        Mark::Filled => t!("{acceptor} voted for {value} in {ballot}"),
        _ => t!("{acceptor} voted for {value} in {ballot}, an earlier vote"),
    };
    if let Some(fate) = source.filter(|_| cell.is_source) {
        says = t!("{vote}, {fate}", vote = says);
    }
    says
}

/// Draws a promise or a vote. It is a button if `is_tab_stop` has a value.
fn entry(cell: &Cell, says: String, is_tab_stop: Option<bool>) -> Option<Html> {
    let event = cell.event?.to_string();
    let class = classes!(
        "entry",
        mark_class(cell.mark),
        cell.hue.map(|hue| CLASSES[hue]),
        cell.is_source.then_some("source")
    );
    let text = html! { <span translate="no" class="says">{ &cell.text }</span> };
    Some(match is_tab_stop {
        Some(is_stop) => html! {
            <button type="button" {class} data-event={event} aria-label={says.clone()} title={says} tabindex={if is_stop { "0" } else { "-1" }}>{ text }</button>
        },
        None => html! { <div {class} role="img" aria-label={says}>{ text }</div> },
    })
}

fn event_of(event: &Event) -> Option<usize> {
    closest_attribute(event, "data-event")?.parse().ok()
}

/// Moves the focus with the arrow keys. Left and right stay in the row. Up and down go to the next row with an entry,
/// in the same column if possible.
fn move_focus(event: KeyboardEvent) {
    let (unit, next): (_, fn(&Element) -> Option<Element>) = match event.key().as_str() {
        "ArrowLeft" => ("td", Element::previous_element_sibling),
        "ArrowRight" => ("td", Element::next_element_sibling),
        "ArrowUp" => ("tr", Element::previous_element_sibling),
        "ArrowDown" => ("tr", Element::next_element_sibling),
        _ => return,
    };
    event.prevent_default();
    event.stop_propagation();
    let column = successors(closest(&event, "td"), Element::previous_element_sibling).count();
    let selectors = [format!("td:nth-child({column}) button"), "button".into()];
    let entry = |it: Element| selectors.iter().find_map(|of| it.query_selector(of).ok()?);
    let mut following = successors(closest(&event, unit), next).skip(1);
    if let Some(target) = following.find_map(entry) {
        let _ = target.unchecked_ref::<HtmlElement>().focus();
    }
}
