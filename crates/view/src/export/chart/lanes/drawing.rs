//! Draws the lanes. Columns that do not fit continue in a further *band* below.

use std::ops::Range;

use crate::export::wrap::unbreakable_pieces;
use crate::view::element::{Element, class_if};
use crate::view::geometry::{Point, px};
use crate::view::table::Tone;

use super::super::block::{Align, Block, INK, LINE, Look, SOFT, between, color_of};
use super::super::sheet::{MARGIN, MARK, Sheet, arrowhead, stroke};
use super::{Column, Lanes, Thread};

/// The space between the cells of two lanes, in pixels.
const SPACE: f64 = 9.0;
/// The least and the greatest space between two columns, in pixels.
const GUTTERS: (f64, f64) = (12.0, 56.0);
/// The extra space before a column at which a thread ends, in pixels.
const LANDING: f64 = 14.0;
/// The widths to which a heading may be wrapped above narrow cells, in pixels. The second applies if it saves a band.
const HEADINGS: [f64; 2] = [124.0, 60.0];

/// A column with its texts measured.
struct Measured<'a> {
    column: &'a Column,
    heading: Option<Block>,
    cells: Vec<Block>,
    choice: Option<Block>,
    /// The space before it, besides the gutter.
    landing: f64,
    width: f64,
}

/// The position of a band.
struct Band {
    columns: Range<usize>,
    /// The center of each column.
    centers: Vec<f64>,
    /// The left and right ends of the lanes.
    ends: (f64, f64),
    /// The top of the first lane.
    top: f64,
    /// The height of a lane.
    pitch: f64,
}

impl Band {
    fn x(&self, column: usize) -> f64 {
        self.centers[column - self.columns.start]
    }

    fn y(&self, lane: usize) -> f64 {
        self.top + self.pitch * (lane as f64 + 0.5)
    }
}

impl Lanes {
    pub fn draw(&self, sheet: &mut Sheet) {
        let name =
            |(name, _): &(String, bool)| Block::new(name, Look::Bold, INK, sheet.room() * 0.4);
        let mut names = Vec::from_iter(self.lanes.iter().map(name));
        let left = MARGIN + equalize(&mut names).max(MARK) + 6.0;
        let room = sheet.width - MARGIN - left;
        let [wide, narrow] = HEADINGS.map(|heading| {
            let measure = |(index, column)| self.measure(index, column, heading, room);
            Vec::from_iter(self.columns.iter().enumerate().map(measure))
        });
        let all = if bands(&narrow, room).len() < bands(&wide, room).len() {
            narrow
        } else {
            wide
        };
        let mut is_up = Vec::from_iter(self.lanes.iter().map(|lane| lane.1));
        for columns in balanced_bands(&all, room) {
            let (own, is_first) = (&all[columns.clone()], columns.start == 0);
            let blocks = names.iter().chain(own.iter().flat_map(|it| &it.cells));
            let headings = own.iter().flat_map(|it| &it.heading).map(|it| it.height);
            let band = Band {
                centers: centers(own, left, room),
                ends: (left, left + room),
                top: sheet.y + headings.fold(0.0, f64::max) + if is_first { 2.0 } else { 18.0 },
                pitch: blocks.map(|it| it.height).fold(LINE + 6.0, f64::max) + SPACE,
                columns,
            };
            for (lane, name) in names.iter().enumerate() {
                let (left, top) = (left - 6.0 - name.width, band.y(lane) - name.height / 2.0);
                sheet.add(0, name.draw(left, top, Align::Right));
                self.draw_lane(sheet, &band, lane, &mut is_up[lane]);
            }
            let bottom = band.top + band.pitch * names.len() as f64;
            sheet.y = bottom;
            if is_first {
                sheet.add_marks(&self.opening, (MARGIN + left - 6.0) / 2.0, bottom, MARK);
            }
            let placed = || own.iter().zip(&band.centers);
            placed().for_each(|(column, &x)| column.draw_frames(sheet, &band, x));
            for thread in &self.threads {
                let drawn = self.thread(thread, &band, &all).unwrap_or_default();
                sheet.add(self.columns[thread.to].events, drawn);
            }
            placed().for_each(|(column, &x)| column.draw(sheet, &band, x, bottom));
        }
    }

    fn measure<'a>(
        &self,
        index: usize,
        column: &'a Column,
        heading: f64,
        room: f64,
    ) -> Measured<'a> {
        let room = room - GUTTERS.0 - LANDING - 8.0;
        let cells = column.cells.iter();
        let mut cells =
            Vec::from_iter(cells.map(|it| Block::new(&it.text, it.look, it.color, room)));
        let widest = equalize(&mut cells);
        let label = |text: &str, look, color| {
            // Wrap between words where the room allows it.
            let word = |word| Block::new(word, look, color, room).width;
            let least = text
                .split(' ')
                .flat_map(unbreakable_pieces)
                .map(word)
                .fold(widest.max(heading), f64::max);
            Block::new(text, look, color, least.min(room))
        };
        let heading = column
            .heading
            .as_ref()
            .map(|(text, color)| label(text, Look::Bare, color));
        let choice = column
            .choice
            .as_ref()
            .map(|(text, tone, _)| label(text, Look::Bold, color_of(*tone)));
        let labels = heading.iter().chain(&choice).map(|it| it.width);
        let has_thread = self.threads.iter().any(|thread| thread.to == index);
        Measured {
            width: labels.fold(widest.max(MARK), f64::max),
            landing: if has_thread { LANDING } else { 0.0 },
            column,
            heading,
            cells,
            choice,
        }
    }

    /// Draws the line of a lane. It is dotted while its acceptor is down, and has an arrowhead if it continues below.
    fn draw_lane(&self, sheet: &mut Sheet, band: &Band, lane: usize, is_up: &mut bool) {
        let (mut start, y) = (band.ends.0, band.y(lane));
        let switch = |index: usize| Some((band.x(index), self.columns[index].cell(lane)?.is_up?));
        let switches = Vec::from_iter(band.columns.clone().filter_map(switch));
        let last = switches.last().map_or(*is_up, |it| it.1);
        for (end, then) in switches.into_iter().chain([(band.ends.1, last)]) {
            let classes = ["life", class_if(!*is_up, "dotted")];
            sheet.add(0, stroke(&classes, (start, y), (end, y)));
            (start, *is_up) = (end, then);
        }
        if band.columns.end < self.columns.len() {
            sheet.add(
                0,
                arrowhead(
                    "life-tip",
                    Point {
                        x: band.ends.1 + 4.0,
                        y,
                    },
                    1.0,
                ),
            );
        }
    }

    /// Draws the stretch of a thread that lies in a band. It follows the vote's lane through the promise that reports
    /// it, and then rises to the proposer's heading.
    fn thread(&self, thread: &Thread, band: &Band, all: &[Measured]) -> Option<Element> {
        (thread.from < band.columns.end && thread.to >= band.columns.start).then_some(())?;
        let x = match band.columns.contains(&thread.from) {
            true => band.x(thread.from),
            false => band.ends.0,
        };
        let start = Point {
            x,
            y: band.y(thread.lane),
        };
        let (path, end) = match all[thread.to].heading.as_ref() {
            Some(heading) if band.columns.contains(&thread.to) => {
                let end = Point {
                    x: band.x(thread.to) - heading.width / 2.0 - 1.0,
                    y: band.top - 2.0 - heading.height / 2.0,
                };
                let rise = band.x(thread.to) - all[thread.to].width / 2.0 - LANDING - 3.0;
                let [bend, top, tip] = [rise - 6.0, end.y + 6.0, end.x - 6.0].map(px);
                (
                    format!("M{start}H{bend}q6 0 6 -6V{top}q0 -6 6 -6H{tip}"),
                    end,
                )
            }
            _ => {
                let end = Point {
                    x: band.ends.1,
                    ..start
                };
                (format!("M{start}H{}", px(end.x - 6.0)), end)
            }
        };
        let (line, tip) = match thread.tone {
            Tone::Violation => ("dashed", "tip"),
            _ => ("thread", "thread-tip"),
        };
        let parts = [
            Element::path(&["wire", line], &path),
            arrowhead(tip, end, 1.0),
        ];
        let report = thread
            .report
            .filter(|it| band.columns.contains(it))
            .map(|column| {
                let (x, half) = (band.x(column), all[column].cells[0].width / 2.0 + 3.0);
                let reach = (band.pitch - SPACE) / 2.0 + 3.0;
                let area = between(x - half, start.y - reach, x + half, start.y + reach);
                Element::rectangle(&["wire", line], area, 14.0)
            });
        Some(
            Element::new("g", &[color_of(thread.tone)])
                .with_all(parts)
                .with_all(report),
        )
    }
}

impl Measured<'_> {
    /// Draws a frame around the votes of a quorum in neighboring lanes.
    fn draw_frames(&self, sheet: &mut Sheet, band: &Band, x: f64) {
        let quorum = |lane: usize| self.column.cell(lane).and_then(|cell| cell.quorum);
        for (cell, block) in self.column.cells.iter().zip(&self.cells) {
            let is_first = cell.lane.checked_sub(1).and_then(quorum).is_none();
            if let Some((tone, events)) = cell.quorum.filter(|_| is_first) {
                let last = (cell.lane..)
                    .take_while(|&lane| quorum(lane).is_some())
                    .last();
                let (reach, half) = (band.pitch / 2.0 - 0.5, block.width / 2.0 + 5.0);
                let lower = band.y(last.unwrap_or(cell.lane)) + reach;
                let area = between(x - half, band.y(cell.lane) - reach, x + half, lower);
                sheet.add(
                    events,
                    Element::rectangle(&["ground", "edged", color_of(tone)], area, 8.0),
                );
            }
        }
    }

    /// Draws the column around `x`. `bottom` is the lower edge of the last lane.
    fn draw(&self, sheet: &mut Sheet, band: &Band, x: f64, mut bottom: f64) {
        let column = self.column;
        let centered = |block: &Block, top| block.draw(x - block.width / 2.0, top, Align::Center);
        if column.is_change {
            sheet.add(
                column.events,
                stroke(&["wire", "dashed", SOFT], (x, band.top), (x, bottom)),
            );
        }
        if let Some(heading) = &self.heading {
            sheet.add(
                column.events,
                centered(heading, band.top - heading.height - 2.0),
            );
        }
        for (cell, block) in column.cells.iter().zip(&self.cells) {
            sheet.add(
                cell.events,
                centered(block, band.y(cell.lane) - block.height / 2.0),
            );
        }
        if let Some((block, (.., events))) = self.choice.as_ref().zip(column.choice.as_ref()) {
            sheet.add(*events, centered(block, bottom + 3.0));
            bottom += 3.0 + block.height;
            sheet.y = sheet.y.max(bottom);
        }
        sheet.add_marks(&column.notes, x, bottom, self.width);
    }

    fn extent(&self) -> f64 {
        self.landing + self.width + GUTTERS.0
    }
}

/// Gives blocks the width of the widest, and returns that.
fn equalize(blocks: &mut [Block]) -> f64 {
    let widest = blocks.iter().map(|it| it.width).fold(0.0, f64::max);
    blocks.iter_mut().for_each(|block| block.width = widest);
    widest
}

/// Divides the columns into as few bands as fit in `room` pixels. There is always at least one.
fn bands(columns: &[Measured], room: f64) -> Vec<Range<usize>> {
    let (mut bands, mut start, mut used) = (Vec::new(), 0, 0.0);
    for (index, column) in columns.iter().enumerate() {
        if index > start && used + column.extent() + 6.0 > room {
            bands.push(start..index);
            (start, used) = (index, 0.0);
        }
        used += column.extent();
    }
    bands.push(start..columns.len());
    bands
}

/// Like [`bands`], but as evenly filled as that number of bands allows.
fn balanced_bands(columns: &[Measured], room: f64) -> Vec<Range<usize>> {
    let fewest = bands(columns, room);
    let tighter = (10..20).map(|twentieths| bands(columns, room * f64::from(twentieths) / 20.0));
    let mut even = tighter.filter(|bands| bands.len() == fewest.len());
    even.next().unwrap_or(fewest)
}

/// Spreads the columns of a band over `room` pixels from `left` on, and returns their centers.
fn centers(columns: &[Measured], mut left: f64, room: f64) -> Vec<f64> {
    let spare = room - 6.0 - columns.iter().map(Measured::extent).sum::<f64>();
    let extra = (spare / (columns.len() as f64 + 0.5)).clamp(0.0, GUTTERS.1 - GUTTERS.0);
    let center = |column: &Measured| {
        left += column.extent() + extra;
        (left - column.width / 2.0).round()
    };
    columns.iter().map(center).collect()
}
