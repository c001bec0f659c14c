//! Draws a sequence diagram. Each label has a band of its own, so labels cannot overlap however narrow the diagram is.

use crate::base::t;
use crate::view::element::{Element, ORIGIN, class_if};
use crate::view::geometry::Point;
use crate::view::table::Tone;

use super::super::block::{Align, Block, INK, Look, RED, SOFT, between, color_of};
use super::super::sheet::{KeyEntry, MARGIN, MARK, Sheet, arrowhead, cross, mark, stroke};
use super::{Body, Fate, Leg, Lifeline, Message, Own, Remark, Row, Sequence, heads};

/// The space above each row, in pixels.
const GAP: f64 = 7.0;
/// The distance from a lifeline to a label beside it, in pixels.
const INDENT: f64 = 9.0;
/// A common multiple of the lengths of the dash patterns, in pixels.
const DASHES: f64 = 40.0;
/// The radius of the ring for a message to oneself, in pixels.
const RING: f64 = 6.0;
/// The distance from a lifeline to the tail of a late message, in pixels.
const TAIL: i32 = 7;

struct Painter<'a> {
    sheet: &'a mut Sheet,
    names: &'a [Lifeline],
    /// The parts that lie behind the labels.
    behind: Sheet,
    /// For each lifeline, its position, the top of its current stretch, and whether the process is up in that.
    lifelines: Vec<(f64, f64, bool)>,
    /// The left and right limits of labels.
    bounds: (f64, f64),
    /// The bottom of the names, and of each row so far.
    bottoms: Vec<f64>,
}

impl Sequence {
    /// Draws the diagram, and returns its key.
    pub fn draw(&self, sheet: &mut Sheet) -> Vec<KeyEntry> {
        let marks = if self.marks.is_empty() {
            0.0
        } else {
            MARK + 6.0
        };
        let right = sheet.width - MARGIN - marks;
        let starts = heads::draw(sheet, &self.lifelines, right);
        let lifelines = starts.iter().zip(&self.lifelines);
        let mut painter = Painter {
            lifelines: lifelines.map(|(&(x, y), it)| (x, y, it.is_up)).collect(),
            names: &self.lifelines,
            bounds: (MARGIN, right),
            bottoms: vec![sheet.y],
            behind: Sheet::new(sheet.width),
            sheet,
        };
        painter.marks(&self.marks);
        for row in &self.rows {
            match &row.body {
                Body::Message(message) => {
                    for line in message.lines() {
                        painter.line(message, &line);
                    }
                }
                Body::Remark(text, tone, kind) => painter.remark(row.events, text, *tone, kind),
            }
            painter.bottoms.push(painter.sheet.y);
            painter.marks(&self.marks);
        }
        painter.sheet.y += GAP + 2.0;
        for lifeline in 0..self.lifelines.len() {
            painter.switch(lifeline, painter.sheet.y, true);
        }
        self.tint(painter.sheet, &painter.bottoms);
        let Painter { behind, .. } = painter;
        sheet.parts.splice(0..0, behind.parts);
        self.key()
    }

    /// Tints each stretch of rows that belongs to one proposer. The tint lies on top, so that it covers the labels'
    /// plates too.
    fn tint(&self, sheet: &mut Sheet, bottoms: &[f64]) {
        let own = |row: &Row| match &row.body {
            Body::Message(message) => message.stage.map(|_| message.color),
            _ => None,
        };
        let mut colors = Vec::new();
        for (index, row) in self.rows.iter().enumerate() {
            colors.push(match row.body {
                Body::Remark(.., Remark::Own(_, Own::Start)) => {
                    self.rows.get(index + 1).and_then(own)
                }
                Body::Remark(.., Remark::Own(_, Own::Crash | Own::Restart) | Remark::Change) => {
                    None
                }
                _ => own(row).or(colors.last().copied().flatten()),
            });
        }
        let mut first = 0;
        for stretch in colors.chunk_by(|one, other| one == other) {
            let (top, bottom) = (bottoms[first], bottoms[first + stretch.len()]);
            let area = between(
                MARGIN / 2.0,
                top + 6.0,
                sheet.width - MARGIN / 2.0,
                bottom + 4.0,
            );
            if let Some(color) = stretch[0] {
                sheet.add(0, Element::rectangle(&["tint", color], area, 6.0));
            }
            first += stretch.len();
        }
    }

    fn key(&self) -> Vec<KeyEntry> {
        let has = |fate| self.has_leg(&|leg| leg.fate == fate);
        let delay = Element::default()
            .with(stroke(&["wire", "dotted"], (-6.0, 0.0), (10.0, 0.0)))
            .with(departure(Point { x: -6.0, y: 0.0 }));
        let has_tail = |row: &Row| matches!(&row.body, Body::Message(it) if it.legs.iter().any(|leg| it.tail_start(leg).is_some()));
        let is_own = |leg: &Leg| leg.from == leg.to && leg.fate == Fate::Arrived;
        let entries = [
            (
                self.shows_choice(),
                quorum_member(0.0, 0.0, Tone::Chosen),
                t!("in the choosing quorum"),
            ),
            (
                self.has_leg(&is_own),
                own(Fate::Arrived, ORIGIN).with(sender(ORIGIN)),
                t!("to itself"),
            ),
            (has(Fate::Lost), cross(ORIGIN), t!("lost")),
            (has(Fate::Waiting), waiting(ORIGIN), t!("not yet arrived")),
            (
                self.rows.iter().any(has_tail),
                delay,
                t!("sent here, then delayed"),
            ),
        ];
        let symbols = entries.into_iter().filter(|it| it.0);
        let symbols = symbols.map(|(_, symbol, text)| (Some(symbol), text.into()));
        symbols
            .chain(self.omissions().into_iter().map(|text| (None, text)))
            .collect()
    }
}

impl Painter<'_> {
    fn x(&self, lifeline: usize) -> f64 {
        self.lifelines[lifeline].0
    }

    fn room(&self) -> f64 {
        self.bounds.1 - self.bounds.0
    }

    /// Draws the numbers of the notes that follow the last row, in the right margin.
    fn marks(&mut self, marks: &[(usize, usize)]) {
        let rows = self.bottoms.len() - 1;
        let mut y = (self.sheet.y - MARK / 2.0).max(MARGIN + MARK / 2.0);
        for (index, &(_, events)) in marks.iter().enumerate().filter(|it| it.1.0 == rows) {
            let x = self.sheet.width - MARGIN - MARK / 2.0;
            self.sheet.add(events, mark(index, x, y));
            self.sheet.y = self.sheet.y.max(y + MARK / 2.0);
            y += MARK + 2.0;
        }
    }

    /// Ends the current stretch of a lifeline at `y`. The line is dotted while its process is down.
    fn switch(&mut self, lifeline: usize, y: f64, is_up: bool) {
        let (x, top, was_up) = self.lifelines[lifeline];
        let classes = ["life", class_if(!was_up, "dotted")];
        self.behind.add(0, stroke(&classes, (x, top), (x, y)));
        self.lifelines[lifeline] = (x, y, is_up);
    }

    /// Returns the left edge of something this wide beside a lifeline, toward the right if `heading` is positive.
    fn beside(&self, x: f64, heading: f64, width: f64) -> f64 {
        let left = if heading > 0.0 {
            x + INDENT
        } else {
            x - INDENT - width
        };
        left.min(self.bounds.1 - width).max(self.bounds.0)
    }

    /// Returns 1 if a lifeline has more room on its right, and otherwise -1.
    fn inward(&self, x: f64) -> f64 {
        (self.bounds.0 + self.bounds.1 + 1.0 - 2.0 * x).signum()
    }

    fn remark(&mut self, events: usize, text: &str, tone: Tone, kind: &Remark) {
        let (room, top) = (self.room(), self.sheet.y + GAP + 2.0);
        let block = match kind {
            Remark::Own(_, Own::Adoption) => Block::new(text, Look::Hollow, color_of(tone), room),
            Remark::Own(_, Own::Crash) => Block::new(text, Look::Plate, RED, room / 2.0 - INDENT),
            Remark::Change => Block::new(text, Look::Plate, SOFT, room),
            Remark::Choice(_, true) => Block::new(text, Look::Plate, color_of(tone), room),
            Remark::Own(_, Own::Start) => Block::new(text, Look::Heading, INK, room),
            _ => Block::toned(text, tone, room),
        };
        let middle = top + block.height / 2.0;
        let mut parts = Element::default();
        let (left, align) = match *kind {
            Remark::Own(at, Own::Crash) => {
                let (x, heading) = (self.x(at), self.inward(self.x(at)));
                self.switch(at, middle, false);
                parts = parts.with(cross(Point { x, y: middle }));
                (self.beside(x, heading, block.width), facing(heading))
            }
            Remark::Own(at, own) => {
                if own == Own::Restart {
                    self.switch(at, middle, true);
                }
                let left = block.left_around(self.x(at), self.bounds);
                let shift = left + block.width / 2.0 - self.x(at);
                (
                    left,
                    if shift.abs() < 1.0 {
                        Align::Center
                    } else {
                        facing(shift)
                    },
                )
            }
            Remark::Choice(ref voters, _) => return self.choice(events, &block, tone, voters),
            Remark::Change => {
                let (left, right) = self.bounds;
                parts = parts.with(stroke(
                    &["wire", "dashed", SOFT],
                    (left, middle),
                    (right, middle),
                ));
                (
                    block.left_around((left + right) / 2.0, self.bounds),
                    Align::Center,
                )
            }
        };
        self.sheet
            .add(events, parts.with(block.draw(left, top, align)));
        self.sheet.y = top + block.height;
    }

    /// Marks the lifelines of a quorum. The verdict stands between or beside the marks if there is room, and otherwise
    /// below them.
    fn choice(&mut self, events: usize, block: &Block, tone: Tone, voters: &[usize]) {
        let places = (0..self.lifelines.len()).filter(|it| voters.contains(it));
        let xs = Vec::from_iter(places.map(|it| self.x(it)));
        let (first, last) = (
            xs.first().copied().unwrap_or_default(),
            xs.last().copied().unwrap_or_default(),
        );
        let (top, width) = (self.sheet.y + GAP + 2.0, block.width);
        let gaps = xs
            .array_windows()
            .filter(|[left, right]| right - left >= width + 2.0 * INDENT);
        let between = gaps.map(|[left, right]| ((left + right - width) / 2.0, Align::Center));
        let beside = [
            (last + INDENT, Align::Left),
            (first - INDENT - width, Align::Right),
        ];
        let fits =
            |&(left, _): &(f64, Align)| left >= self.bounds.0 && left + width <= self.bounds.1;
        let (y, left, top, align) = match between.chain(beside).find(fits) {
            Some((left, align)) => (top + block.height / 2.0, left, top, align),
            None => (
                top + 5.0,
                block.left_around((first + last) / 2.0, self.bounds),
                top + 12.0,
                Align::Center,
            ),
        };
        let members = xs.iter().map(|&x| quorum_member(x, y, tone));
        self.sheet.add(
            events,
            Element::default()
                .with_all(members)
                .with(block.draw(left, top, align)),
        );
        self.sheet.y = top + block.height;
    }

    /// Draws one line of a row, with its label above it.
    fn line(&mut self, message: &Message, legs: &[Leg]) {
        let first = legs[0];
        let has_one_sender = legs.iter().all(|leg| leg.from == first.from);
        let has_one_receiver = legs.iter().all(|leg| leg.to == first.to);
        // The label stands by the process that all legs share: a request's sender, or the receiver of replies.
        let is_at_receiver = !has_one_sender || has_one_receiver && message.is_reply;
        let hub = self.x(if is_at_receiver { first.to } else { first.from });
        let ends = legs
            .iter()
            .map(|leg| self.x(leg.from) + self.x(leg.to) - 2.0 * hub);
        let heading = match ends.sum::<f64>() {
            0.0 => self.inward(hub),
            sum => sum.signum(),
        };
        self.label(message, legs, hub, heading);
        let y = self.sheet.y + 6.0;
        let has_ring = |at: usize| {
            legs.iter()
                .any(|it| (it.from, it.to, it.fate) == (at, at, Fate::Arrived))
        };
        let is_partial = legs.iter().any(|leg| leg.fate != Fate::Waiting);
        for leg in legs {
            let end = Point {
                x: self.x(leg.to),
                y,
            };
            let drawn = match leg.fate {
                _ if leg.from == leg.to => own(leg.fate, end)
                    .with_all((!leg.is_orphan && leg.fate != Fate::Lost).then(|| sender(end))),
                Fate::Waiting if is_partial => waiting(end),
                _ => self.leg(message, leg, y, if has_ring(leg.to) { RING } else { 0.0 }),
            };
            // A receiver that is only marked as waiting has no line for a tail to join.
            if leg.fate != Fate::Waiting || !is_partial {
                self.tail(message, leg, y);
            }
            self.sheet
                .add(leg.events, Element::new("g", &[message.ink()]).with(drawn));
        }
        self.sheet.y = y + 3.0;
    }

    /// Draws a message's text and the votes that it reports, in as many bands as they need.
    fn label(&mut self, message: &Message, legs: &[Leg], hub: f64, heading: f64) {
        let room = self.room();
        // Red alone is too like a proposer's color.
        let label = [if message.is_rejection { "✗ " } else { "" }, &message.label].concat();
        let mut blocks = vec![Block::new(&label, Look::Plate, message.ink(), room)];
        // The label stands by the receiver, so a report names its sender.
        let has_one_sender = legs.iter().all(|leg| leg.from == legs[0].from);
        let report = |&(ref vote, color): &(String, _)| {
            let text = match has_one_sender {
                true => t!("{name} voted {vote}", name = self.names[legs[0].from].name),
                false => t!("each voted {vote}"),
            };
            Block::new(&text, Look::Solid, color, room)
        };
        blocks.extend(message.reports.iter().map(report));
        let remarks = message.remarks(legs);
        blocks.extend(remarks.map(|text| Block::new(&text, Look::Plate, SOFT, room)));
        let events = legs.iter().map(|leg| leg.events).min().unwrap_or_default();
        let mut rest = &blocks[..];
        self.sheet.y += GAP - 2.0;
        while !rest.is_empty() {
            let span =
                |count: usize| rest[..count].iter().map(|it| it.width + 3.0).sum::<f64>() - 3.0;
            let count = (2..=rest.len())
                .take_while(|&count| span(count) <= room)
                .last()
                .unwrap_or(1);
            let mut left = self.beside(hub, heading, span(count));
            let band;
            (band, rest) = rest.split_at(count);
            let height = band.iter().map(|it| it.height).fold(0.0, f64::max);
            for (index, block) in band.iter().enumerate() {
                // Keep the text next to what follows it, or else next to its lifeline.
                let align = match count {
                    1 => facing(heading),
                    _ => facing(if index == 0 && heading < 0.0 {
                        -1.0
                    } else {
                        1.0
                    }),
                };
                let top = self.sheet.y + 2.0 + (height - block.height) / 2.0;
                self.sheet.add(events, block.draw(left, top, align));
                left += block.width + 3.0;
            }
            self.sheet.y += 2.0 + height;
        }
    }

    /// Draws a leg at the height `y`, which ends `gap` pixels before its lifeline.
    fn leg(&self, message: &Message, leg: &Leg, y: f64, gap: f64) -> Element {
        let (from, to) = (self.x(leg.from), self.x(leg.to));
        let direction = (to - from).signum();
        // The line of a crashed sender continues its tail, and does not touch its lifeline.
        let start = if leg.is_orphan {
            from + 2.0 * f64::from(TAIL) * direction
        } else {
            from
        };
        let end = Point {
            x: to - gap * direction,
            y,
        };
        let (pattern, tip) = match leg.fate {
            Fate::Arrived => (
                class_if(message.is_reply, "dashed"),
                arrowhead("tip", end, direction),
            ),
            Fate::Lost => ("dotted faint", cross(end)),
            Fate::Waiting => ("dotted faint", waiting(end)),
        };
        // Overlapping legs must have their dashes in the same places.
        let (left, right) = (start.min(end.x), start.max(end.x));
        let line = stroke(&["wire", pattern], (left, y), (right, y))
            .length("stroke-dashoffset", left % DASHES);
        let dot = (!leg.is_orphan).then(|| sender(Point { x: from, y }));
        Element::default().with(line).with_all(dot).with(tip)
    }

    /// Leads a late leg at the height `y` back to its sending.
    fn tail(&mut self, message: &Message, leg: &Leg, y: f64) {
        let Some(rows) = message.tail_start(leg) else {
            return;
        };
        let sent = Point {
            x: self.x(leg.from),
            y: self.bottoms[rows] + 2.0,
        };
        let toward = if leg.to < leg.from { -TAIL } else { TAIL };
        let is_detached = leg.is_orphan && leg.from != leg.to;
        let side = if is_detached { toward } else { -toward };
        let length = (y - sent.y - 14.0).max(0.0) as i32;
        let path = format!("M{sent}q{side} 0 {side} 7v{length}q0 7 {toward} 7");
        let colored = |element| Element::new("g", &[message.color]).with(element);
        self.behind.add(
            leg.events,
            colored(Element::path(&["wire", "dotted"], &path)),
        );
        self.sheet.add(leg.events, colored(departure(sent)));
    }
}

impl Message {
    /// Returns the number of rows above a leg's tail. Replies that share an arrow are only labeled as late, unless their
    /// sender has crashed since.
    fn tail_start(&self, leg: &Leg) -> Option<usize> {
        let is_shared = self.legs.iter().any(|other| other.from != leg.from);
        if is_shared && !leg.is_orphan {
            return None;
        }
        leg.late_since
    }

    /// Returns the color of the label and the line. A rejection is red, whatever its ballot.
    fn ink(&self) -> &'static str {
        if self.is_rejection { RED } else { self.color }
    }
}

fn sender(at: Point) -> Element {
    Element::circle(&["tip"], at, 3.3)
}

/// Returns the alignment of a text that extends in this direction.
fn facing(heading: f64) -> Align {
    if heading > 0.0 {
        Align::Left
    } else {
        Align::Right
    }
}

/// Marks the receiver of a message that has not arrived.
fn waiting(at: Point) -> Element {
    Element::circle(&["plate", "edged", SOFT], at, 3.5)
}

/// Marks the copy of a broadcast that a process sends to itself.
fn own(fate: Fate, at: Point) -> Element {
    Element::default().with(match fate {
        Fate::Arrived => Element::circle(&["wire"], at, RING),
        Fate::Lost => cross(at),
        Fate::Waiting => Element::circle(&["wire", "dotted", SOFT], at, RING),
    })
}

/// Marks the sending of a message that arrives late.
fn departure(at: Point) -> Element {
    Element::path(&["plate", "edged"], &format!("M{at}m-2 -2h4v4h-4z"))
}

/// Marks an acceptor of the quorum that chooses a value.
fn quorum_member(x: f64, y: f64, tone: Tone) -> Element {
    let path = format!("M{}m0 -7l7 7l-7 7l-7 -7z", Point { x, y });
    Element::path(
        &[
            if tone == Tone::Chosen {
                "thread-tip"
            } else {
                "tip"
            },
            color_of(tone),
        ],
        &path,
    )
}
