//! The newest slots of the replicated log of a user's JavaScript program, as a table with a column per slot and a row
//! per server. The program reports its log through its `status()` function.

use std::rc::Rc;

use paxos_program::playground::{
    COMMITTED, Clients, STORED, log_table, omission_after, reaches_majority,
};
use yew::prelude::*;

use crate::Active;
use crate::app::log_table::grid::{self, Entry, Grid};
use crate::app::log_table::log_stage::LogReader;
use crate::app::playback::painter::Painter;
use crate::app::state::log_room::{Room, SLOT};
use crate::app::state::{Page, Runs};
use crate::base::shorten_name;
use crate::history::Run;
use crate::view::description::Described;
use crate::view::hues::CLASSES;
use crate::view::ledger::Ledger;
use crate::view::table::{Cell, Column, Mark, Row, Tone};

/// The width of the names beside the slots, in pixels.
const MARGIN: f64 = 56.0;

impl LogReader for Clients {
    fn read(&mut self, run: &Run) -> &Ledger {
        self.update(run);
        &self.ledger
    }

    fn trouble(run: &Run) -> (bool, Option<String>) {
        (Page::violation(run).is_some(), None)
    }

    fn table(_: &Page, run: &Run, _: &Ledger, _: &Rc<Painter>, room: Room) -> Html {
        let cluster = run.cluster();
        let table = log_table(cluster, ((room.width - MARGIN) / SLOT).max(3.0) as usize);
        let row = |row: &Row| {
            let leads = cluster
                .process(row.id)
                .is_some_and(|it| it.up && it.node.is_leader());
            let class = (leads && reaches_majority(cluster, row.id)).then_some("leads");
            let name = shorten_name(&run.scenario().setup.spec(row.id).name, 6);
            let cells = table.columns.iter().zip(&row.cells).map(cell).collect();
            grid::row(name, row.is_up, classes!(class), cells)
        };
        let column =
            |it: &Column| html! { <col class={(!it.summary.is_empty()).then_some("gap")} /> };
        let sign = |(class, (sign, meaning)): (&'static str, (&str, &str))| html! { <span {class}><i>{ sign }</i>{ meaning }</span> };
        let second = table.columns.get(1).map(|column| column.key);
        let heads = table.columns.iter().map(|column| head(column, second));
        let legend = table.legend.iter().map(|&(mark, _)| sign(style(mark)));
        let grid = Grid {
            columns: table.columns.iter().map(column).collect(),
            head: ("slot".into(), heads.collect()),
            rows: table.rows.iter().map(row).collect(),
            legend: legend.collect(),
            ..Grid::default()
        };
        let mut processes = cluster.processes();
        let error = processes.find_map(|(_, it)| it.node.status.as_ref()?.error.as_ref());
        html! {
            <>
                if let Some((cause, line)) = error {
                    <p class="sees" role="status"><b class="wrong">{ format!("Cannot draw status(), line {line}:") }</b>{ format!(" {}.", cause.replace('`', "")) }</p>
                }
                if Active::has_table(cluster) {
                    <table class={classes!("terms", room.is_tight.then_some("tight"))} aria-label="Replicated log">{ grid.draw() }</table>
                }
            </>
        }
    }
}

fn head(column: &Column, second: Option<usize>) -> Html {
    let (class, says) = match column.tone {
        _ if !column.summary.is_empty() => ("gap", &*column.summary),
        Tone::Chosen => ("chosen", "committed"),
        _ => ("open", "nothing is committed yet"),
    };
    html! {
        <th scope="col" {class} data-slot={column.key.to_string()}>
            { column.key }<span class={(class != "gap").then_some("unseen")}>{ ": " }{ says }</span>{ omission_after(column.key, second) }
        </th>
    }
}

/// Returns the class, the symbol and the meaning of a mark.
fn style(mark: Mark) -> (&'static str, (&'static str, &'static str)) {
    match mark {
        Mark::Empty => ("empty", ("", "empty")),
        Mark::Pale => ("voted", ("◇", STORED)),
        Mark::Wrong => ("wrong", ("✗", "committed, in conflict")),
        _ => ("chosen", ("◆", COMMITTED)),
    }
}

fn cell((column, cell): (&Column, &Cell)) -> Html {
    let (state, sign) = style(cell.mark);
    let class = classes!("entry", state, cell.hue.map_or("no-term", |it| CLASSES[it]));
    let (words, ballot) = (cell.text.clone(), cell.detail.to_string());
    let term = if ballot.is_empty() {
        String::new()
    } else {
        format!(" from term or ballot {ballot}")
    };
    let title = (cell.mark != Mark::Empty).then(|| format!("{words}{term}, {}", sign.1));
    html! { <Entry slot={column.key as u32} {class} {sign} {title} {words} {ballot} /> }
}
