//! Draws a table of the acceptors' votes as SVG, for exported files. It has a row per acceptor, and a column per ballot
//! or per slot of the replicated log.
//!
//! Lengths are pixels, and the `w` and `h` of an [`Area`] are half of its width and height.

use crate::base::i18n::translate;
use crate::base::{Phrase, phrase, shorten_name, t};
use crate::simulation::{Event, Setup};
use crate::view::area::Area;
use crate::view::description::{Described, Moment};
use crate::view::element::{Element, ORIGIN, class_if};
use crate::view::geometry::Point;
use crate::view::hues::{CLASSES, Hues};
use crate::view::letters::{bold_width, fitting, phrase_width, width};
use crate::view::scene::text::spans;
use crate::view::table::{Cell, Column, MOST_ROWS, Mark, Row, Table, Tone};

use super::footer::{self, LEGEND_HEIGHT, line, tone_class};

/// The minimum and maximum width of the column of acceptors' names.
const NAME_WIDTHS: (f64, f64) = (34.0, 78.0);
/// The maximum width of a column.
const MAX_COLUMN_WIDTH: f64 = 140.0;
/// The margin after the last column.
const MARGIN: f64 = 4.0;
/// The height of a column's header.
const HEADER_HEIGHT: f64 = 38.0;
/// The part of that height that a header without a value takes.
const TITLE_HEIGHT: f64 = 22.0;
/// The width of the word below a name that says that its server leads or is down.
const ROLE_WIDTH: f64 = 44.0;
/// The height of the summary below a column.
const SUMMARY_HEIGHT: f64 = 20.0;
/// The height of the legend, whose second line explains the outline around the highest vote that was reported to a
/// proposer.
const TWO_LINE_LEGEND: f64 = LEGEND_HEIGHT + 16.0;
/// The height of a row with one line of text, and with two.
const ROW_HEIGHTS: (f64, f64) = (24.0, 42.0);
/// The font size.
const FONT_SIZE: f64 = 12.0;

/// Returns the width of the column of names.
fn names_width(setup: &Setup) -> f64 {
    let acceptors = setup.processes.iter().filter(|spec| spec.roles.acceptor);
    let widths = acceptors.map(|spec| bold_width(&spec.name, FONT_SIZE) + 8.0);
    widths.fold(NAME_WIDTHS.0, f64::max).min(NAME_WIDTHS.1)
}

/// Returns the width of a table with `count` columns of the width `column`.
pub fn width_for(setup: &Setup, (column, count): (f64, usize)) -> f64 {
    names_width(setup) + column * count as f64 + MARGIN
}

/// Returns the height of a table with this many one-line rows.
pub fn height_for(rows: usize) -> f64 {
    HEADER_HEIGHT
        + ROW_HEIGHTS.0 * rows.min(MOST_ROWS + 1) as f64
        + SUMMARY_HEIGHT
        + TWO_LINE_LEGEND
}

/// The area of a table, and its division into columns.
#[derive(Clone, Copy)]
pub struct Grid {
    area: Area,
    /// The width of the column of names.
    names: f64,
    /// The number of columns that fit.
    pub columns: usize,
}

impl Grid {
    /// Creates a grid in this area, with at most `most` columns that are at least `column` wide.
    pub fn new(setup: &Setup, mut area: Area, column: f64, most: usize) -> Self {
        let names = names_width(setup);
        // Add half a pixel, so that a rounding error does not cost a column.
        let columns = ((2.0 * area.w - names - MARGIN + 0.5) / column).max(1.0) as usize;
        let columns = columns.min(most.max(2));
        area.w = area
            .w
            .min(width_for(setup, (MAX_COLUMN_WIDTH, columns)) / 2.0);
        Self {
            area,
            names,
            columns,
        }
    }

    /// Creates a grid whose columns have room for these tables' texts, with as many of them as fit in `room` pixels.
    pub fn fitting(setup: &Setup, tables: &[&Table], room: f64) -> Self {
        let rows = || tables.iter().flat_map(|table| &table.rows);
        let cells = rows().flat_map(|row| &row.cells);
        let cells = cells.map(|it| width(&it.text, FONT_SIZE).max(ballot_width(&it.detail)));
        let columns = || tables.iter().flat_map(|table| &table.columns);
        // A remark can wrap, and needs less padding than a cell.
        let words = columns().flat_map(|column| column.remark.unwrap_or_default().split(' '));
        let cells = cells.chain(words.map(|word| width(word, FONT_SIZE) - 4.0));
        let labels = columns().map(|it| width(&it.summary, FONT_SIZE).max(ballot_width(&it.title)));
        let least = cells.chain(labels).fold(44.0, f64::max) + 16.0;
        let names = rows().map(|row| bold_width(&setup.spec(row.id).name, FONT_SIZE));
        let names =
            (names.fold(ROLE_WIDTH, f64::max) + 8.0).min((room - MARGIN - least).max(room * 0.4));
        let room = room - names - MARGIN;
        let count = tables
            .iter()
            .map(|table| table.columns.len())
            .fold(1, usize::max);
        // Give the bands about equally many columns.
        let columns = count.div_ceil(count.div_ceil(((room / least) as usize).max(1)));
        let column = (room / columns as f64).min(least.max(MAX_COLUMN_WIDTH));
        let w = (names + column * columns as f64 + MARGIN) / 2.0;
        Self {
            area: Area {
                at: ORIGIN,
                w,
                h: 0.0,
            },
            names,
            columns,
        }
    }

    /// Centers the grid in `room` pixels from a corner on, with two lines for each of the table's rows. Also returns the
    /// height that the table takes.
    pub fn placed(mut self, table: &Table, corner: Point, room: f64) -> (Self, f64) {
        let rows = table.rows.len().min(MOST_ROWS + 1) as f64;
        let body = HEADER_HEIGHT + ROW_HEIGHTS.1 * rows + SUMMARY_HEIGHT;
        let unused = HEADER_HEIGHT - TITLE_HEIGHT;
        self.area.h = (body + TWO_LINE_LEGEND) / 2.0;
        self.area.at = Point {
            x: corner.x + room / 2.0,
            y: corner.y + self.area.h - unused,
        };
        let below = if table.legend.is_empty() {
            10.0
        } else {
            LEGEND_HEIGHT
        };
        (self, body - unused + below)
    }

    /// Returns the center and the width of a column.
    pub fn column(&self, index: usize) -> (f64, f64) {
        let Area { at, w, .. } = self.area;
        let width = (2.0 * w - self.names - MARGIN) / self.columns as f64;
        (at.x - w + self.names + width * (index as f64 + 0.5), width)
    }

    /// Draws a table. Returns the backgrounds of the columns, and all other parts. The parts are separate elements, so
    /// that an animation can replace each one on its own.
    pub fn draw(&self, table: &Table, setup: &Setup) -> [Vec<Element>; 2] {
        let (Area { at, w, h }, hues) = (self.area, Hues(setup));
        let left_out = table.rows.len().saturating_sub(MOST_ROWS);
        let rows = &table.rows[..table.rows.len() - left_out];
        let count = (rows.len() + usize::from(left_out > 0)) as f64;
        let room = 2.0 * h - HEADER_HEIGHT - SUMMARY_HEIGHT - TWO_LINE_LEGEND;
        let (_, column_width) = self.column(0);
        let row_height = (room / count.max(1.0)).min(ROW_HEIGHTS.1).floor();
        let top = at.y - h + HEADER_HEIGHT + (room - row_height * count) / 2.0;
        let x = |column: usize| self.column(column).0;
        let y = |row: usize| top + row_height * (row as f64 + 0.5);
        let (mut backgrounds, mut parts) = (Vec::new(), Vec::new());
        for (index, column) in table.columns.iter().enumerate() {
            let area = Area {
                at: Point {
                    x: x(index),
                    y: top + (row_height * count + SUMMARY_HEIGHT - HEADER_HEIGHT) / 2.0,
                },
                w: column_width / 2.0 - 0.5,
                h: (HEADER_HEIGHT + row_height * count + SUMMARY_HEIGHT) / 2.0,
            };
            backgrounds.extend(ground(column, area));
            parts.extend([header(hues, column, area), summary(column, area)]);
        }
        if table.columns.is_empty() {
            let at = Point {
                x: at.x,
                y: top - HEADER_HEIGHT / 2.0,
            };
            parts.push(line(&["note"], at, FONT_SIZE, t!("No ballot has started.")));
        }
        let name = |row: usize| Point {
            x: at.x - w + self.names / 2.0,
            y: y(row),
        };
        for (index, row) in rows.iter().enumerate() {
            parts.push(self.row_name(row, setup, name(index), row_height));
            parts.extend(row.cells.iter().enumerate().map(|(column, it)| {
                let at = Point {
                    x: x(column),
                    y: y(index),
                };
                cell(hues, it, cell_area(it, at, (column_width, row_height)))
            }));
        }
        parts.extend((left_out > 0).then(|| {
            line(
                &["note"],
                name(rows.len()),
                FONT_SIZE,
                &format!("+{left_out}"),
            )
        }));
        let below = Point {
            x: at.x,
            y: top + row_height * count + SUMMARY_HEIGHT + LEGEND_HEIGHT / 2.0 + 1.0,
        };
        parts.extend(legends(hues, table, below));
        [backgrounds, parts]
    }

    /// Draws the name of a row's acceptor, in gray if it has crashed. A row with room says that in a word too.
    fn row_name(&self, row: &Row, setup: &Setup, at: Point, height: f64) -> Element {
        // A long name is not bold, so that more of it fits.
        let text = shortened(&setup.spec(row.id).name, self.names.max(NAME_WIDTHS.1));
        let is_bold = bold_width(&text, FONT_SIZE) <= self.names - 4.0;
        let (class, role) = match row.is_up {
            true => (
                class_if(is_bold, "who"),
                row.is_leader.then_some(t!("leader")),
            ),
            false => ("old", Some(t!("down"))),
        };
        let shifted = |by: f64| Point { y: at.y + by, ..at };
        match role.filter(|_| height >= ROW_HEIGHTS.1 - 1.0 && self.names > ROLE_WIDTH) {
            Some(role) => Element::default()
                .with(line(&[class], shifted(-8.0), FONT_SIZE, &text))
                .with(line(&["note"], shifted(8.0), FONT_SIZE, role)),
            None => line(&[class], at, FONT_SIZE, &text),
        }
    }
}

/// Draws the background of a column in which a value is chosen or safety is violated.
fn ground(column: &Column, mut area: Area) -> Option<Element> {
    if column.value.is_none() {
        let unused = (HEADER_HEIGHT - TITLE_HEIGHT) / 2.0;
        (area.at.y, area.h) = (area.at.y + unused, area.h - unused);
    }
    let classes = ["ground", tone_class(column.tone)];
    (column.tone != Tone::Plain).then(|| Element::rectangle(&classes, area, 8.0))
}

fn summary(column: &Column, Area { at, w, h }: Area) -> Element {
    let (at, text) = (
        Point {
            y: at.y + h - 10.0,
            ..at
        },
        fit_command(&column.summary, 2.0 * w + 9.0),
    );
    line(&["note", tone_class(column.tone)], at, FONT_SIZE, &text)
}

/// Shortens a regular text to `room` pixels.
/// Shortens a text in the middle if there is room for both of its ends.
fn fit_command(text: &str, room: f64) -> String {
    const BOTH_ENDS: f64 = 120.0;
    match room >= BOTH_ENDS {
        true => shortened(text, room),
        false => fit(text, room),
    }
}

fn fit(text: &str, room: f64) -> String {
    // `fitting` measures bold text, which is 1.15 times as wide.
    fitting(text, FONT_SIZE / 1.15, room)
}

/// Returns the box of a cell that is centered on `at`, in a column and row of this width and height. A cell with one
/// line of text does not fill a tall row.
fn cell_area(cell: &Cell, at: Point, (column_width, row_height): (f64, f64)) -> Area {
    let h = if cell.detail.0.is_empty() && cell.mark != Mark::Empty {
        12.0
    } else {
        ROW_HEIGHTS.1
    };
    Area {
        at,
        w: column_width / 2.0 - 4.0,
        h: h.min(row_height / 2.0 - 2.5),
    }
}

/// Draws the lines of the table's legend. The first line is centered on `at`.
fn legends(hues: Hues, table: &Table, at: Point) -> Vec<Element> {
    let area = Area {
        at: ORIGIN,
        w: 7.0,
        h: 5.0,
    };
    let swatch = |&(mark, means): &(Mark, &'static str)| {
        let sample = Cell {
            mark,
            ..Cell::default()
        };
        (cell(hues, &sample, area), translate(means))
    };
    let mut lines = vec![footer::legend(
        table.legend.iter().map(swatch).collect(),
        at,
    )];
    lines.extend(table.source.as_deref().map(|means| {
        let y = at.y + TWO_LINE_LEGEND - LEGEND_HEIGHT;
        footer::legend(
            vec![(Element::rectangle(&["source"], area, 4.0), means)],
            Point { y, ..at },
        )
    }));
    lines
}

/// Draws the table after these events, at most `width` wide, and returns it with its height. Returns `None` if the run
/// has no table, or an optional one that is not on.
pub fn final_table<P: Described>(
    moment: &Moment<P>,
    events: &[Event<P>],
    corner: Point,
    width: f64,
    is_on: bool,
) -> Option<(Vec<Element>, f64)> {
    const COLUMN_WIDTH: f64 = 110.0;
    let mut tabulator = P::tabulator(moment.setup).filter(|_| P::has_table(moment.cluster))?;
    (is_on || !tabulator.is_optional()).then_some(())?;
    events.iter().for_each(|event| tabulator.record(event));
    let mut table = tabulator.table(
        moment,
        ((width - NAME_WIDTHS.1 - MARGIN) / COLUMN_WIDTH) as usize,
    );
    table.legend = Vec::from_iter(
        table
            .legend
            .iter()
            .copied()
            .filter(|&(mark, _)| table.has(mark)),
    );
    let w = width_for(moment.setup, (COLUMN_WIDTH, table.columns.len().max(3))) / 2.0;
    let h = height_for(table.rows.len()) / 2.0;
    let at = Point {
        x: corner.x + w,
        y: corner.y + h,
    };
    let parts = Grid::new(moment.setup, Area { at, w, h }, COLUMN_WIDTH, usize::MAX)
        .draw(&table, moment.setup);
    Some((parts.concat(), 2.0 * h))
}

/// Shortens a text until it fits in `room` pixels. Similar names and commands often differ only at the end, so that stays.
fn shortened(name: &str, room: f64) -> String {
    let mut shorter = (3..=name.chars().count().max(3))
        .rev()
        .map(|length| shorten_name(name, length));
    let fits = shorter.find(|it| width(it, FONT_SIZE) <= room);
    fits.unwrap_or_else(|| shorten_name(name, 2))
}

fn phrase_line(hues: Hues, class: &str, at: Point, says: &Phrase) -> Element {
    line(&[class], at, FONT_SIZE, "").with(spans(Some(hues), says))
}

/// Draws a column's header: its title, and below it the proposed value. If the proposer gave up its own value for that
/// one, its own value comes first.
fn header(hues: Hues, column: &Column, Area { at, w, h }: Area) -> Element {
    let row = |y: f64| Point {
        y: at.y - h + y,
        ..at
    };
    let Some(value) = &column.value else {
        return phrase_line(hues, "note", row(28.0), &column.title);
    };
    let room = 2.0 * w - 2.0;
    let old = column.displaced.as_ref().map(|it| {
        fit(
            it,
            (room / 3.0).max(room - width(value, FONT_SIZE) - FONT_SIZE),
        )
    });
    let new = fit(
        value,
        room - old
            .as_ref()
            .map_or(0.0, |it| width(it, FONT_SIZE) + FONT_SIZE),
    );
    let old = old.map(|it| {
        [
            Element::new("tspan", &["old"]).with(Element::text(it)),
            Element::text("→"),
        ]
    });
    let values = line(&[], row(27.0), FONT_SIZE, "").with_all(old.into_iter().flatten());
    Element::default()
        .with(phrase_line(hues, "who", row(12.0), &column.title))
        .with(values.with(spans(None, &phrase![new])))
}

fn cell(hues: Hues, cell: &Cell, area: Area) -> Element {
    let Area { at, w, h } = area;
    let hue = cell.hue.map_or("gray", |hue| CLASSES[hue]);
    let classes = match cell.mark {
        Mark::Blank => return Element::default(),
        Mark::Ring => {
            return Element::circle(&["solid", hue], at, (h - 1.0).clamp(4.0, 6.0));
        }
        Mark::Cross => {
            return Element::path(
                &["promise-mark", hue],
                &format!("M{at}m-4 -4l8 8m0 -8l-8 8"),
            );
        }
        Mark::Empty => ["slot", "none", ""],
        Mark::Pale => ["slot", hue, ""],
        Mark::Filled => ["solid", hue, ""],
        Mark::Framed => ["slot", hue, "framed"],
        Mark::Wrong => ["slot", "bad", "framed conflict"],
    };
    let text = fit_command(&cell.text, 2.0 * w - 2.0);
    let class = if cell.mark == Mark::Filled {
        "inverse"
    } else {
        ""
    };
    let row = |by: f64| Point { y: at.y + by, ..at };
    let has_detail = h >= 16.0 && !cell.detail.0.is_empty();
    let corner = h.min(12.0) * 0.6;
    // A pale box is translucent and would take on the color of its column, so put an opaque plate behind it.
    let plate = matches!(cell.mark, Mark::Pale | Mark::Framed);
    let detail = match ballot_width(&cell.detail) <= 2.0 * w + 6.0 {
        true => cell.detail.clone(),
        false => phrase![fit(&cell.detail.to_string(), 2.0 * w)],
    };
    Element::default()
        .with_all(plate.then(|| Element::rectangle(&["plate"], area, corner)))
        .with(Element::rectangle(&classes, area, corner))
        .with_all(
            cell.is_source
                .then(|| Element::rectangle(&["source"], area.grown(2.5), 9.0)),
        )
        .with(line(
            &[class],
            row(if has_detail { -8.0 } else { 0.0 }),
            FONT_SIZE,
            &text,
        ))
        .with_all(has_detail.then(|| phrase_line(hues, "note", row(8.0), &detail)))
}

/// Returns the width of a heading or a detail, whose ballot may be drawn in either font.
fn ballot_width(text: &Phrase) -> f64 {
    phrase_width(text, FONT_SIZE).max(width(&text.to_string(), FONT_SIZE))
}
