//! The log view: the table of a replicated log that animations show too, with room for whole names and commands. Slots
//! that do not fit continue in a further band below.

use crate::base::i18n::list;
use crate::base::{phrase, t};
use crate::export::film::{Grid, Script};
use crate::export::language::comma_list;
use crate::simulation::{Cluster, Event, Fact};
use crate::view::description::{Described, Moment, Tabulator};
use crate::view::element::Element;
use crate::view::frame::Frame;
use crate::view::geometry::Point;
use crate::view::gist::Gist;
use crate::view::table::{Cell, Column, Mark, Row, Table, Tone};

use super::sheet::{MARGIN, Sheet};
use super::source::Source;

/// The most slots that are shown. A longer log shows its newest.
const MAX_SLOTS: usize = 24;

/// A replicated log at the end of a run.
pub struct Log<'a, P: Described> {
    source: &'a Source<'a, P>,
    tabulator: Box<dyn Tabulator<P>>,
    /// The index of an event, its slot, and what it does there.
    remarks: Vec<(usize, u32, Remark)>,
    last: Table,
}

/// What the entries of a slot do not show.
enum Remark {
    /// A new leader has adopted a vote.
    Recovered,
    /// These two commands are chosen.
    Conflict(String),
}

impl<'a, P: Described> Log<'a, P> {
    pub fn of(source: &'a Source<'a, P>) -> Option<Self> {
        let mut log = Self {
            source,
            tabulator: P::tabulator(source.setup)?,
            remarks: Vec::from_iter(
                (0..source.events.len()).filter_map(|index| remark(source, index)),
            ),
            last: Table::default(),
        };
        log.last = log.table(source.cluster, source.events.len());
        // Leave out the empty slots at the end.
        let is_used = |&index: &usize| {
            log.last
                .rows
                .iter()
                .any(|row| row.cells[index].mark != Mark::Empty)
        };
        let count = (0..log.last.columns.len()).rfind(is_used).unwrap_or(0) + 1;
        log.last = slots(
            &log.last,
            &log.last,
            log.last.columns.get(..count).unwrap_or_default(),
        );
        Some(log)
    }

    /// Returns the log after this many events, and says in it what those did to each slot.
    fn table(&self, cluster: &Cluster<P>, events: usize) -> Table {
        let setup = self.source.setup;
        let moment = Moment {
            names: P::names(setup, cluster),
            ..Moment::new(setup, cluster, Frame::UNMEASURED)
        };
        let mut table = self.tabulator.table(&moment, MAX_SLOTS);
        for column in &mut table.columns {
            let own = self
                .remarks
                .iter()
                .filter(|it| it.0 < events && it.1 as usize == column.key);
            for (.., remark) in own {
                match remark {
                    Remark::Recovered => {
                        column.title = phrase![t!("slot {slot}, recovered", slot = column.key)]
                    }
                    Remark::Conflict(values) => column.summary.clone_from(values),
                }
            }
        }
        table
    }

    pub fn shows_choice(&self) -> bool {
        self.last.columns.iter().any(|it| it.tone == Tone::Chosen)
    }

    /// Draws the log. With `replayed`, the sheet also gets its earlier states.
    pub fn draw(&self, sheet: &mut Sheet, replayed: Option<&Script<P>>) {
        let (first, bands) = (sheet.parts.len(), self.lay_out(sheet));
        // The parts that are in view, by their index in the sheet.
        let mut shown: Vec<usize> = Vec::new();
        let mut show = |sheet: &mut Sheet, table: &Table, events: usize| {
            let mut parts = self.parts(&bands, table);
            shown.retain(|&index| {
                let part = &mut sheet.parts[index];
                let same = parts.iter().position(|it| *it == part.element);
                part.until = same.is_none().then_some(events);
                same.map(|same| parts.remove(same)).is_some()
            });
            for part in parts {
                shown.push(sheet.parts.len());
                sheet.add(events, part);
            }
        };
        let Some(script) = replayed else {
            return show(sheet, &self.last, 0);
        };
        let mut run = script.run.clone();
        run.seek_to(script.stops.start.unwrap_or_default());
        let mut table = self.table(run.cluster(), run.events().len());
        show(sheet, &table, 0);
        while run.cursor().steps < script.run.cursor().steps && run.step() {
            let next = self.table(run.cluster(), run.events().len());
            if next != table {
                table = next;
                show(sheet, &table, run.events().len());
            }
        }
        // A column's background may appear after its cells, but must be painted before them.
        let (backgrounds, others): (Vec<_>, Vec<_>) = sheet
            .parts
            .drain(first..)
            .partition(|part| part.element.tag == "rect");
        sheet.parts.extend(backgrounds.into_iter().chain(others));
    }

    /// Places the bands, each with the numbers of its notes above it, and returns their grids.
    fn lay_out(&self, sheet: &mut Sheet) -> Vec<Grid> {
        let (grid, columns) = (
            Grid::fitting(self.source.setup, &self.last, sheet.room()),
            &self.last.columns,
        );
        let notes = self.source.notes.iter().enumerate();
        let notes = Vec::from_iter(
            notes.map(|(note, &(events, _))| (self.column_of(note), (note, events))),
        );
        let band = |first: usize| {
            let (top, table) = (sheet.y, self.band(&self.last, first, grid.columns));
            let (unmarked, _) = grid.placed(&table, Point { x: MARGIN, y: top }, sheet.room());
            let mut mark = |column: Option<usize>, (x, width): (f64, f64)| {
                let own = notes.iter().filter(|it| it.0 == column).map(|it| it.1);
                sheet.add_marks(&Vec::from_iter(own), x, top - 3.0, width);
            };
            for place in 0..table.columns.len() {
                mark(Some(first + place), unmarked.column(place));
            }
            if first == 0 {
                let (x, width) = unmarked.column(0);
                let corner = x - width / 2.0 - MARGIN;
                mark(None, (MARGIN + corner / 2.0, corner));
            }
            let y = sheet.y + if sheet.y > top { 3.0 } else { 0.0 };
            let (grid, height) = grid.placed(&table, Point { x: MARGIN, y }, sheet.room());
            sheet.y = y + height;
            grid
        };
        (0..columns.len()).step_by(grid.columns).map(band).collect()
    }

    /// Returns the column of the slot that a note is about: the last one with a remark in the part of the story that
    /// the note ends, or else that of its latest message. A note on a crash, for example, has none.
    fn column_of(&self, note: usize) -> Option<usize> {
        let end = self.source.notes[note].0;
        let start = self.source.breaks.iter().rfind(|&&it| it < end);
        let events = start.map_or(0, |&it| it)..end;
        let sent = |event: &Event<P>| match &event.fact {
            Fact::Sent(envelope) | Fact::Delivered(envelope) => {
                P::style_of(self.source.setup, envelope).slot
            }
            _ => None,
        };
        let remarked = self
            .remarks
            .iter()
            .rfind(|it| events.contains(&it.0))
            .map(|it| it.1);
        let slot = remarked.or_else(|| self.source.events[events].iter().rev().find_map(sent))?;
        self.last
            .columns
            .iter()
            .position(|it| it.key as u32 == slot)
    }

    /// Returns the part of a state of the log that is in the band of `count` columns from `first` on.
    fn band(&self, table: &Table, first: usize, count: usize) -> Table {
        let end = (first + count).min(self.last.columns.len());
        let mut band = slots(table, &self.last, &self.last.columns[first..end]);
        if end < self.last.columns.len() {
            band.legend = &[];
        }
        band
    }

    /// Draws one state of the log, in the layout of its last.
    fn parts(&self, bands: &[Grid], table: &Table) -> Vec<Element> {
        let draw = |(index, grid): (usize, &Grid)| {
            let band = self.band(table, index * grid.columns, grid.columns);
            grid.draw(&band, self.source.setup).concat()
        };
        bands.iter().enumerate().flat_map(draw).collect()
    }

    /// Describes each slot in a sentence.
    pub fn sentences(&self) -> Vec<String> {
        let slot = |(index, column): (usize, &Column)| {
            let cells = self.last.rows.iter().map(|row| (row.id, &row.cells[index]));
            let entries = cells.filter(|(_, cell)| cell.mark != Mark::Empty);
            let entries = entries.map(|(id, cell)| {
                t!(
                    "{name} has {command} {ballot}",
                    name = self.source.name(id),
                    command = cell.text,
                    ballot = cell.detail
                )
            });
            let label = format!("{} {}", column.title, column.summary);
            t!("{label}: {text}", text = comma_list(entries))
        };
        self.last.columns.iter().enumerate().map(slot).collect()
    }
}

fn remark<P: Described>(source: &Source<P>, index: usize) -> Option<(usize, u32, Remark)> {
    match source.events[index].fact {
        Fact::Step { process, ref step } => match P::gist(&source.names, process, step)? {
            Gist::Adopts(it) if !it.is_ignored => Some((index, it.slot?, Remark::Recovered)),
            _ => None,
        },
        Fact::Chosen {
            slot, vote, before, ..
        } => {
            let before = before.filter(|before| before.value != vote.value)?;
            let [first, second] = [before, vote].map(|it| source.names.value_text(it.value));
            Some((
                index,
                slot?,
                Remark::Conflict(format!("✗ {}", list(vec![first, second]))),
            ))
        }
        _ => None,
    }
}

/// Returns a state of the log with the rows of `last` and these columns. What it does not have yet is empty.
fn slots(table: &Table, last: &Table, columns: &[Column]) -> Table {
    let place = |column: &Column| table.columns.iter().position(|it| it.key == column.key);
    let row = |row: &Row| {
        let own = table.rows.iter().find(|it| it.id == row.id);
        let cell = |column| {
            let cell = own
                .zip(place(column))
                .map(|(own, place)| own.cells[place].clone());
            cell.unwrap_or(Cell {
                mark: Mark::Empty,
                ..Cell::default()
            })
        };
        Row {
            id: row.id,
            is_up: own.is_none_or(|own| own.is_up),
            is_leader: own.is_some_and(|own| own.is_leader),
            cells: columns.iter().map(cell).collect(),
        }
    };
    let column = |column: &Column| match place(column) {
        Some(place) => table.columns[place].clone(),
        None => Column {
            title: column.title.clone(),
            ..Column::default()
        },
    };
    Table {
        columns: columns.iter().map(column).collect(),
        rows: last.rows.iter().map(row).collect(),
        legend: last.legend,
        source: None,
    }
}
