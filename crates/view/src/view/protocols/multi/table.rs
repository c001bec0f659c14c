//! Converts the newest slots of the replicated log to the protocol-independent `Table` that is drawn in exported
//! pictures.

use crate::base::{mark, phrase, t, tp};
use crate::protocol::Any;
use crate::view::description::{Moment, Tabulator};
use crate::view::hues::Hues;
use crate::view::log_table::{self, LogTable, State, in_picture, shown_vote};
use crate::view::table::{Cell, Column, Mark, Row, Table, Tone};

const LEGEND: [(Mark, &str); 3] = [
    (Mark::Pale, mark!("voted")),
    (Mark::Framed, mark!("known to be chosen")),
    (Mark::Wrong, mark!("conflict")),
];

/// Builds the table of the replicated log. It records no events, because the log is part of the cluster's state.
pub struct LogTabulator;

impl Tabulator<Any> for LogTabulator {
    fn columns(&self) -> (f64, usize) {
        (62.0, 6)
    }

    fn table(&self, moment: &Moment<Any>, most: usize) -> Table {
        let Some(log) = LogTable::newest(moment.cluster, most) else {
            return Table::default();
        };
        let column = |column: &log_table::Column| {
            let (summary, tone) = match column.chosen {
                _ if moment.cluster.has_conflict_in(column.slot) => {
                    (t!("✗ conflict").into(), Tone::Violation)
                }
                Some(value) => (
                    format!("◆ {}", in_picture(moment.cluster, value)),
                    Tone::Chosen,
                ),
                None => (
                    if column.is_gap { t!("gap") } else { "" }.into(),
                    Tone::Plain,
                ),
            };
            Column {
                key: column.slot as usize,
                title: phrase![t!("slot {slot}", slot = column.slot)],
                summary,
                tone,
                ..Column::default()
            }
        };
        let row = |row: &log_table::Row| Row {
            id: row.id,
            is_up: row.up,
            is_leader: row.leads.is_some_and(|(_, has_quorum)| has_quorum),
            cells: Vec::from_iter((0..row.cells.len()).map(|it| cell(moment, &log, row, it))),
        };
        let rows = Vec::from_iter(log.rows.iter().map(row));
        let is_wrong = rows
            .iter()
            .flat_map(|row| &row.cells)
            .any(|cell| cell.mark == Mark::Wrong);
        Table {
            columns: log.slots.iter().map(column).collect(),
            rows,
            legend: LEGEND[..2 + usize::from(is_wrong)].to_vec(),
            source: None,
        }
    }
}

fn cell(moment: &Moment<Any>, log: &LogTable, row: &log_table::Row, index: usize) -> Cell {
    let log_table::Cell { state, vote, .. } = row.cells[index];
    let Some(vote) = vote else {
        return Cell {
            mark: Mark::Empty,
            ..Cell::default()
        };
    };
    let (vote, is_own) = shown_vote(moment.cluster, row.id, log.slots[index].slot, vote);
    Cell {
        mark: match state {
            _ if log.is_wrong(row, index, moment.cluster) => Mark::Wrong,
            State::Empty | State::Voted => Mark::Pale,
            State::Chosen | State::Executed => Mark::Framed,
        },
        hue: Some(Hues(moment.setup).of_vote(vote)),
        text: in_picture(moment.cluster, vote.value),
        detail: match is_own.then_some(vote.ballot) {
            None => tp!("learned"),
            // An author's label, such as 5, could be taken for a part of the command.
            Some(ballot) if moment.setup.extensions.labels.get(ballot).is_some() => {
                tp!("ballot {ballot}", ballot = moment.names.ballot(ballot))
            }
            Some(ballot) => phrase![moment.names.ballot(ballot)],
        },
        ..Cell::default()
    }
}
