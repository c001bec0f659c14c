//! A table with a row for each acceptor, and a column for each ballot or for each slot of a replicated log.

use crate::base::{Phrase, ProcessId};

/// The most acceptors that get a row. The rest are only counted.
pub const MOST_ROWS: usize = 14;

/// The content of a table. The code that draws it shortens the texts to fit.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Table {
    /// The columns, from the left.
    pub columns: Vec<Column>,
    /// The rows, from the top.
    pub rows: Vec<Row>,
    /// The marks that appear in the table's cells, with their meanings.
    pub legend: Vec<(Mark, &'static str)>,
    /// The explanation of the highlighted vote (see [`Cell::is_source`]).
    pub source: Option<String>,
}

impl Table {
    /// Returns whether a cell has this mark.
    pub fn has(&self, mark: Mark) -> bool {
        let mut cells = self.rows.iter().flat_map(|row| &row.cells);
        cells.any(|cell| cell.mark == mark)
    }
}

/// The column of a ballot or a slot.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Column {
    /// An id that stays the same while other columns are added and removed.
    pub key: usize,
    /// Its name.
    pub title: Phrase,
    /// What a new leader made of the slot. Only the log view shows it.
    pub remark: Option<&'static str>,
    /// The value that the ballot's proposer proposes, or a dash before phase 2.
    pub value: Option<String>,
    /// The proposer's own value, if it adopted another.
    pub displaced: Option<String>,
    /// Its progress, such as "1 vote to go".
    pub summary: String,
    /// The column's emphasis: whether a value is chosen in it, or safety is violated.
    pub tone: Tone,
}

/// The emphasis of a column or a status line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    /// Nothing is decided.
    #[default]
    Plain,
    /// A value is chosen.
    Chosen,
    /// Safety is violated.
    Violation,
}

/// The row of an acceptor.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// Its process.
    pub id: ProcessId,
    /// Whether it is running.
    pub is_up: bool,
    /// Whether it leads a replicated log.
    pub is_leader: bool,
    /// A cell for each column.
    pub cells: Vec<Cell>,
}

/// An acceptor's promise or vote in a ballot, or its content of a slot.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Cell {
    /// Its shape.
    pub mark: Mark,
    /// Its color, as an index below [`HUES`](crate::view::hues::HUES).
    pub hue: Option<usize>,
    /// The value or command.
    pub text: String,
    /// A second line, for rows that have room.
    pub detail: Phrase,
    /// Whether this vote is highlighted because it explains a ballot's value: a proposer adopted it or should have, or
    /// the acceptor cast it against its promise.
    pub is_source: bool,
    /// The index, among the run's events, of the one in which the acceptor promised or voted. For a highlighted vote
    /// that the acceptor reported in a later promise, it is the event of that report.
    pub event: Option<usize>,
}

/// The shape of a cell.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Mark {
    /// Nothing is drawn.
    #[default]
    Blank,
    /// A dashed box: an empty slot.
    Empty,
    /// A dot, like the message: a promise.
    Ring,
    /// A cross: a refusal.
    Cross,
    /// A pale box: an earlier vote, or a slot's vote that is not known to be chosen.
    Pale,
    /// A filled box: an acceptor's latest vote.
    Filled,
    /// A pale box with a border: a command that is known to be chosen.
    Framed,
    /// A red box: a violation.
    Wrong,
}
