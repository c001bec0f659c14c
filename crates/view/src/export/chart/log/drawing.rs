//! Draws the panels of the log view, each above its notes.

use crate::base::t;
use crate::export::chart::block::{Align, Block, Look, SOFT};
use crate::export::chart::sheet::{MARGIN, Sheet, stroke};
use crate::export::chart::{Notes, Request};
use crate::export::film::Grid;
use crate::view::description::Described;
use crate::view::element::Element;
use crate::view::geometry::Point;
use crate::view::table::Table;

use super::{Log, Panel, is_blank, slots};

/// The space above each panel but the first, in pixels.
const GAP: f64 = 22.0;

impl<P: Described> Log<'_, P> {
    pub fn draw(&self, sheet: &mut Sheet, request: Request) {
        let tables = Vec::from_iter(self.panels.iter().map(|panel| &panel.table));
        let grid = Grid::fitting(self.source.setup, &tables, sheet.room());
        let mut history = if request.has_history {
            self.history()
        } else {
            Vec::new()
        };
        for (index, panel) in self.panels.iter().enumerate() {
            if index > 0 {
                start_panel(sheet, panel, self.panels[index - 1].events + 1);
            }
            // A note on the start of the run needs no empty table.
            let is_omitted = index == 0
                && self.panels.len() > 1
                && panel.is_empty()
                && request.notes == Notes::Text;
            if is_omitted {
                self.add_notes(sheet, panel);
                continue;
            }
            let bands = self.lay_out(sheet, grid, panel);
            let own = history.partition_point(|(events, _)| *events <= panel.events);
            let mut states = Vec::from_iter(history.drain(..own));
            if states.is_empty() {
                states.push((0, panel.table.clone()));
            }
            self.draw_states(sheet, &bands, panel, &states);
            if let Some(text) = &panel.in_flight {
                let block = Block::new(text, Look::Bare, SOFT, sheet.room());
                sheet.add(panel.events, block.draw(MARGIN, sheet.y + 2.0, Align::Left));
                sheet.y += block.height + 6.0;
            }
            if request.notes == Notes::Text {
                self.add_notes(sheet, panel);
            }
        }
    }

    fn add_notes(&self, sheet: &mut Sheet, panel: &Panel) {
        if !panel.notes.is_empty() {
            // Keep them closer to their own panel than to the next.
            sheet.y -= 8.0;
            sheet.add_notes(
                panel
                    .notes
                    .iter()
                    .map(|&note| (note, &self.source.notes[note])),
            );
        }
    }

    /// Returns each state of the log, with the number of events from which it holds.
    fn history(&self) -> Vec<(usize, Table)> {
        let mut run = self.script.run.clone();
        run.seek_to(self.script.stops.start.unwrap_or_default());
        let mut states = vec![(0, self.state(run.cluster(), run.events().len()).0)];
        while run.cursor().steps < self.script.run.cursor().steps && run.step() {
            let events = run.events().len();
            let (table, _) = self.state(run.cluster(), events);
            if states.last().is_none_or(|(_, last)| *last != table) {
                states.push((events, table));
            }
        }
        states
    }

    /// Draws the states that lead to a panel in its layout. A part stays until a state no longer has it.
    fn draw_states(
        &self,
        sheet: &mut Sheet,
        bands: &[(Grid, f64)],
        panel: &Panel,
        states: &[(usize, Table)],
    ) {
        let first = sheet.parts.len();
        // The parts that are in view, by their index in the sheet.
        let mut shown: Vec<usize> = Vec::new();
        for (events, table) in states {
            let draw = |(index, (grid, top)): (usize, &(Grid, f64))| {
                let band = panel.band(table, index * grid.columns, grid.columns);
                let mut parts = grid.draw(&band, self.source.setup).concat();
                parts.extend(remarks(grid, &band).map(|(x, block)| {
                    block.draw(x - block.width / 2.0, top - block.height, Align::Center)
                }));
                parts
            };
            let mut parts: Vec<Element> = bands.iter().enumerate().flat_map(draw).collect();
            shown.retain(|&index| {
                let part = &mut sheet.parts[index];
                let same = parts.iter().position(|other| *other == part.element);
                part.until = same.is_none().then_some(*events);
                same.map(|same| parts.remove(same)).is_some()
            });
            for part in parts {
                shown.push(sheet.parts.len());
                sheet.add(*events, part);
            }
        }
        // A column's background may appear after its cells, but must be painted before them.
        sheet.parts[first..].sort_by_key(|part| part.element.tag != "rect");
    }

    /// Places the bands of a panel, each with the numbers of its notes above it, and returns their grids and
    /// their top edges.
    fn lay_out(&self, sheet: &mut Sheet, grid: Grid, panel: &Panel) -> Vec<(Grid, f64)> {
        let columns = &panel.table.columns;
        let column_of = |note| {
            let slot = self.slot_of(note)?;
            columns.iter().position(|column| column.key == slot)
        };
        let band = |first: usize| {
            let (top, table) = (sheet.y, panel.band(&panel.table, first, grid.columns));
            let (unmarked, _) = grid.placed(&table, Point { x: MARGIN, y: top }, sheet.room());
            let mut mark = |column: Option<usize>, (x, width): (f64, f64)| {
                let own = panel
                    .notes
                    .iter()
                    .filter(|&&note| column_of(note) == column);
                let own = Vec::from_iter(own.map(|&note| (note, self.source.notes[note].0)));
                sheet.add_marks(&own, x, top - 3.0, width);
            };
            for place in 0..table.columns.len() {
                mark(Some(first + place), unmarked.column(place));
            }
            if first == 0 {
                let (x, width) = unmarked.column(0);
                let corner = x - width / 2.0 - MARGIN;
                mark(None, (MARGIN + corner / 2.0, corner));
            }
            let heights = remarks(&unmarked, &table).map(|(_, block)| block.height);
            let y = sheet.y + if sheet.y > top { 3.0 } else { 0.0 } + heights.fold(0.0, f64::max);
            let (grid, height) = grid.placed(&table, Point { x: MARGIN, y }, sheet.room());
            sheet.y = y + height;
            (grid, y)
        };
        (0..columns.len()).step_by(grid.columns).map(band).collect()
    }
}

/// Separates a panel from the notes of the one before, and names the last if no note does. Both appear after
/// this many events.
fn start_panel(sheet: &mut Sheet, panel: &Panel, events: usize) {
    let y = sheet.y + GAP / 2.0;
    sheet.add(
        events,
        stroke(&["life"], (MARGIN, y), (MARGIN + sheet.room(), y)),
    );
    sheet.y += GAP;
    if panel.notes.is_empty() {
        let block = Block::new(t!("At the end"), Look::Bold, SOFT, sheet.room());
        sheet.add(events, block.draw(MARGIN, sheet.y, Align::Left));
        sheet.y += block.height;
    }
}

/// Returns the remarks above the columns of a band, each with its center.
fn remarks<'a>(grid: &'a Grid, band: &'a Table) -> impl Iterator<Item = (f64, Block)> + 'a {
    band.columns
        .iter()
        .enumerate()
        .filter_map(|(index, column)| {
            let (x, width) = grid.column(index);
            Some((x, Block::new(column.remark?, Look::Bare, SOFT, width - 4.0)))
        })
}

impl Panel {
    fn is_empty(&self) -> bool {
        self.in_flight.is_none()
            && self
                .table
                .rows
                .iter()
                .all(|row| row.is_up && row.cells.iter().all(is_blank))
    }

    /// Returns the part of a state of the log that is in the band of `count` columns from `first` on.
    fn band(&self, state: &Table, first: usize, count: usize) -> Table {
        let columns = &self.table.columns;
        let end = (first + count).min(columns.len());
        let mut band = slots(state, &self.table, &columns[first..end]);
        if end < columns.len() {
            band.legend.clear();
        }
        band
    }
}
