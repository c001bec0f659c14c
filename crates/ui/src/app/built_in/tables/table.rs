//! The newest slots of the Multi-Paxos log as a table, with a column per slot and a row per server.

use std::rc::Rc;

use yew::prelude::*;

use crate::app::browser::dom::closest_attribute;
use crate::app::log_table::grid::{self, Entry, Grid};
use crate::app::log_table::log_stage::LogReader;
use crate::app::look::Look;
use crate::app::playback::painter::Painter;
use crate::app::rich_text::with_label;
use crate::app::state::log_room::{MARGIN, Room, SLOT};
use crate::app::state::{Page, StageItem};
use crate::base::{Phrase, shorten_name, t};
use crate::history::Run;
use crate::protocol::Any;
use crate::scenario::About;
use crate::scenario::guide::Show;
use crate::simulation::{Cluster, Names};
use crate::view::description::Described;
use crate::view::ledger::Ledger;
use crate::view::log_status::conflicting_commands;
use crate::view::log_table::{Column, LogTable, Row, State, has_lost_disk, in_cell, shown_vote};
use crate::view::server::{Detail, Role, shortfall};

impl LogReader for Ledger {
    fn read(&mut self, run: &Run) -> &Ledger {
        self.update(run);
        self
    }

    fn trouble(run: &Run) -> (bool, Option<String>) {
        let cluster = run.cluster();
        let names = Names::new(&run.scenario().setup, cluster);
        let is_violated = cluster.invariants().any(|(_, failure)| failure.is_some());
        (is_violated, conflicting_commands(cluster, &names))
    }

    fn table(page: &Page, run: &Run, ledger: &Ledger, painter: &Rc<Painter>, room: Room) -> Html {
        let viewer = page.seen_as(run);
        let known = viewer.map(|id| run.known_by(id));
        let cluster = known.as_ref().unwrap_or(run.cluster());
        // Whether there is room for the column with each server's state machine.
        let has_stores = room.width >= MARGIN + 3.0 * SLOT;
        let most = ((room.width - MARGIN) / slot_width(cluster, room)).max(3.0) as usize;
        let Some(table) = LogTable::newest(cluster, most) else {
            return Html::default();
        };
        let setup = &run.scenario().setup;
        let (look, about) = (Look::new(setup, cluster), page.spotlight(run));
        let show = page.shown_by_note();
        let is_selected = |id| page.stage.selected == Some(StageItem::Message(id));
        let selected = cluster
            .under_way()
            .find(|envelope| is_selected(envelope.id));
        let selected = selected.and_then(|envelope| envelope.message.slot());
        let column = |column: &Column| {
            let class = classes!(
                column.chosen.map(|_| "chosen"),
                (column.is_gap || cluster.has_conflict_in(column.slot)).then_some("gap"),
                (selected == Some(column.slot)).then_some("selected")
            );
            html! { <col {class} data-slot={column.slot.to_string()} /> }
        };
        let row = |row: &Row| {
            let class = row_classes(cluster, row, about);
            let name = &setup.spec(row.id).name;
            let state = state(cluster, row, ledger, viewer.is_none_or(|it| it == row.id));
            let is_cited = show.is_some_and(|it| it.marks_state(name));
            let cells = html! {
                <>
                    { for (0..table.slots.len()).map(|place| cell(&table, row, place, cluster, &look, show)) }
                    if has_stores { <td class="numbers" title={state.clone()}><div class={is_cited.then_some("cited")}>{ state }</div></td> }
                </>
            };
            grid::row(shorten_name(name, 6), row.up, class, cells)
        };
        let point = |is_over| highlight_slot(painter, is_over);
        let heads = html! {
            <>
                { for table.slots.iter().map(|column| head(column, cluster)) }
                if has_stores { <th scope="col">{ t!("state") }</th> }
            </>
        };
        let grid = Grid {
            columns: html! { <>{ for table.slots.iter().map(column) }if has_stores { <col class="stores" /> }</> },
            head: (t!("slot").into(), heads),
            subhead: configurations(&table, cluster, &look),
            rows: table.rows.iter().map(row).collect(),
            foot: None,
            legend: legend(),
        };
        html! {
            <table class={classes!(room.is_tight.then_some("tight"))} ref={painter.table.clone()} aria-label={t!("Replicated log")}
                onpointerover={point(true)} onpointerout={point(false)}>{ grid.draw() }</table>
        }
    }
}

/// Returns the least width of a slot. A workload's commands have numbers, and in a tight row the sign follows them.
fn slot_width(cluster: &Cluster, room: Room) -> f64 {
    if !cluster.has_workload() {
        return SLOT;
    }
    SLOT + if room.is_tight { 18.0 } else { 8.0 }
}

/// Returns the contents of a server's state machine, if they are `known`. A former member's would look like those of a
/// lagging server, so this says instead why it has none.
fn state(cluster: &Cluster, row: &Row, ledger: &Ledger, known: bool) -> String {
    if Any::has_left(cluster, row.id) {
        return Detail::Removed.text();
    }
    if has_lost_disk(cluster, row.id) {
        return Detail::DiskLost.text();
    }
    let numbers = ledger.numbers(row.id).filter(|_| known).take(8);
    Vec::from_iter(numbers.map(|(key, number)| format!("{key}={number}"))).join(" ")
}

/// Returns the classes that mark a server's row as removed, as leading with a quorum, or as dimmed because the lesson's
/// current caption is `about` other processes.
fn row_classes(cluster: &Cluster, row: &Row, about: &[About]) -> Classes {
    let leads = row.up && row.leads.is_some_and(|(_, leads)| leads);
    classes!(
        Any::has_left(cluster, row.id).then_some("removed"),
        (leads && shortfall(cluster, row.id, Role::Leader).is_none()).then_some("leads"),
        (!about.is_empty() && !about.contains(&About::Process(row.id))).then_some("dim"),
    )
}

/// Returns the handler for the pointer entering (`is_over`) or leaving a column, which highlights its slot.
fn highlight_slot(painter: &Rc<Painter>, is_over: bool) -> Callback<PointerEvent> {
    let painter = painter.clone();
    Callback::from(move |event: PointerEvent| {
        let slot = closest_attribute(&event, "data-slot").filter(|_| is_over);
        painter.light_slot(slot.and_then(|slot| slot.parse().ok()));
    })
}

/// Draws the legend of an entry's states.
fn legend() -> Html {
    let sign = |state: State| html! { <span class={state.name()}><i>{ state.sign() }</i>{ label(state) }</span> };
    Html::from_iter([State::Voted, State::Chosen, State::Executed].map(sign))
}

/// Draws the row that shows each slot's acceptors, once the membership has changed.
fn configurations(table: &LogTable, cluster: &Cluster, look: &Look) -> Option<Html> {
    let all = cluster
        .membership()
        .filter(|all| all.configurations().len() > 1)?;
    // The first slot of the column's configuration, or `None` if that is not known yet.
    let first_slot =
        |column: &Column| (column.slot <= all.horizon()).then(|| all.at(column.slot).from);
    let span = |columns: &[Column]| {
        let members = first_slot(&columns[0]).map_or(t!("not known yet").into(), |from| {
            let members = all.at(from).quorums.acceptors().iter();
            let name = |id| Phrase(vec![look.names.process(id)]).to_string();
            Vec::from_iter(members.map(name)).join(" ")
        });
        html! { <td colspan={columns.len().to_string()} title={members.clone()}><div>{ members }</div></td> }
    };
    let spans = table
        .slots
        .chunk_by(|one, other| first_slot(one) == first_slot(other));
    Some(
        html! { <tr class="configurations"><th scope="row">{ t!("voters") }</th>{ for spans.map(span) }</tr> },
    )
}

/// Draws a slot's heading: its number, and whether a command is chosen there.
fn head(column: &Column, cluster: &Cluster) -> Html {
    let chosen = column.chosen.map(|value| cluster.text(value).to_string());
    let (class, says) = match (&chosen, column.is_gap) {
        _ if cluster.has_conflict_in(column.slot) => ("gap", t!("conflict").into()),
        (Some(command), _) => ("chosen", t!("{value} is chosen", value = command)),
        (None, true) => ("gap", t!("gap").into()),
        (None, false) => ("open", t!("nothing is chosen yet").into()),
    };
    html! {
        <th scope="col" {class} data-slot={column.slot.to_string()} data-chosen={chosen}>
            { column.slot }<span class={(class != "gap").then_some("unseen")}>{ with_label("", &says) }</span>
        </th>
    }
}

/// Draws a server's entry in the column with the index `place`.
fn cell(
    table: &LogTable,
    row: &Row,
    place: usize,
    cluster: &Cluster,
    look: &Look,
    show: Option<&Show>,
) -> Html {
    let (cell, column) = (&row.cells[place], &table.slots[place]);
    let shown = cell
        .vote
        .map(|vote| shown_vote(cluster, row.id, column.slot, vote));
    let (vote, is_learned) = (shown.map(|it| it.0), shown.is_some_and(|it| !it.1));
    let is_change = vote
        .zip(cluster.membership())
        .is_some_and(|(vote, all)| all.is_change(vote.value));
    let class = classes!(
        "entry",
        cell.state.name(),
        vote.map(|vote| look.hue(vote.ballot)),
        table.is_wrong(row, place, cluster).then_some("wrong"),
        (cluster.roles(row.id).acceptor && !cluster.quorums_in(column.slot).is_acceptor(row.id))
            .then_some("outside"),
        is_change.then_some("change"),
        is_learned.then_some("learned"),
        show.filter(|it| it.marks(&look.names.name(row.id), column.slot))
            .map(|_| "cited"),
        // An Accept for this cell is in flight.
        cell.messages
            .iter()
            .any(|chip| !chip.kind.is_answer())
            .then_some("awaited"),
    );
    // Say which slot a lagging server has reached, because a row without entries would look as if the server had lost
    // its log.
    let lags = |executed: &u32| {
        place == 0
            && (1..column.slot).contains(executed)
            && row.cells.iter().all(|it| it.vote.is_none())
    };
    let command = match (vote, row.executed.filter(lags)) {
        (Some(vote), _) => cluster.text(vote.value).to_string(),
        (None, Some(slot)) => t!("← slot\u{a0}{slot}"),
        (None, None) => String::new(),
    };
    let ballot = vote.map_or_default(|vote| look.names.ballot_text(vote.ballot));
    let (words, number) = match vote {
        Some(vote) => in_cell(cluster, vote.value),
        None => (command.clone(), ""),
    };
    let (slot, state, number) = (column.slot, cell.state, number.to_owned());
    let title = vote.map(|_| title(state, &command, &ballot));
    let ballot = if is_learned {
        t!("learned").into()
    } else {
        ballot
    };
    html! { <Entry {slot} {class} sign={(state.sign(), label(state))} {title} {words} {number} {ballot} /> }
}

fn label(state: State) -> &'static str {
    match state {
        State::Empty => t!("empty"),
        State::Voted => t!("voted"),
        State::Chosen => t!("chosen"),
        State::Executed => t!("executed"),
    }
}

/// Returns the tooltip of a cell that holds a command.
fn title(state: State, command: &str, ballot: &str) -> String {
    match state {
        State::Empty | State::Voted => t!("{command}, voted in {ballot}"),
        State::Chosen => t!("{command}, chosen in {ballot}"),
        State::Executed => t!("{command}, executed in {ballot}"),
    }
}
