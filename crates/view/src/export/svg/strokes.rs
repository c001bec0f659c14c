//! Messages: each a line, with what it says beside it and in full as its title.

use std::fmt::Write as _;

use crate::base::ProcessId;
use crate::base::hundredths;
use crate::protocol::{AnyMessage, Kind};
use crate::simulation::{Envelope, Fact, LossReason, Phrase};
use crate::view::diagram::{Fate, Stroke, class, end_of, lane};

use super::axis::Stretch;
use super::boxes::{Line, Turned};
use super::labels::{Room, width};
use super::{Drawing, LEFT, RIGHT, escape, visible};

/// Characters of a value in a text on a line, and half as many of a name.
const SHOWN: usize = 16;

/// The longest part of a line that is in one strip.
struct Longest {
    strip: usize,
    line: Line,
    /// Its number in the room.
    number: usize,
}

impl Drawing<'_> {
    /// All messages; how many have no text.
    pub(super) fn strokes(&self, svg: &mut String) -> usize {
        let mut room = self.room();
        let mut lines = Vec::with_capacity(self.diagram.strokes().len());
        for (stroke, &(start, end)) in self.diagram.strokes().iter().zip(&self.moments.strokes) {
            let stretch = Stretch {
                from: self.axis.place(start),
                to: self.axis.place(end),
            };
            let parts = self.lines(stroke, stretch);
            let numbered = parts.iter().map(|&(strip, line)| Longest {
                strip,
                line,
                number: room.line(strip, line),
            });
            // A line that goes on in the next strip has its text where there is most of it.
            let longest = numbered.max_by(|a, b| a.line.length().total_cmp(&b.line.length()));
            self.stroke(svg, stroke, &parts);
            lines.push(longest);
        }
        self.labels(svg, &mut room, &lines)
    }

    /// The room for texts, of which marks take some.
    fn room(&self) -> Room {
        let strips = self.axis.strips.iter().enumerate();
        let strips = strips.map(|(index, strip)| {
            let top = self.top(index);
            let right = LEFT + strip.to - strip.from + RIGHT - 4.0;
            ((LEFT - 4.0, right), (top, top + self.height))
        });
        let mut room = Room::new(strips.collect());
        for (mark, &moment) in self.diagram.marks().iter().zip(&self.moments.marks) {
            let (strip, x) = self.x(self.axis.place(moment));
            let y = self.top(strip) + mark.process.map_or(0.0, lane) * self.lane;
            room.take(strip, Turned::level((x, y), (9.0, 9.0)));
        }
        room
    }

    /// A message's lines, in as many strips as it is on its way in.
    #[inline(never)]
    fn lines(&self, stroke: &Stroke, stretch: Stretch) -> Vec<(usize, Line)> {
        let (from, to) = (lane(stroke.from), end_of(stroke).1);
        let long = stretch.to - stretch.from;
        let y = |strip: usize, place: f64| {
            let share = match long > 0.0 {
                true => (place - stretch.from) / long,
                false => 0.0,
            };
            self.top(strip) + (from + share * (to - from)) * self.lane
        };
        let parts = self.parts(stretch).map(|(strip, part)| {
            let left = self.left(strip, part.from);
            let start = (left, y(strip, part.from));
            let end = (left + part.to - part.from, y(strip, part.to));
            (
                strip,
                Line {
                    from: start,
                    to: end,
                },
            )
        });
        parts.collect()
    }

    #[inline(never)]
    fn stroke(&self, svg: &mut String, stroke: &Stroke, parts: &[(usize, Line)]) {
        let Some(&(_, Line { from: start, to: _ })) = parts.first() else {
            return;
        };
        let says = escape(&self.describe(stroke));
        let (hue, kind) = (self.hue(stroke.proposer), class(stroke.kind));
        let open = if matches!(stroke.fate, Fate::Open | Fate::Held) {
            " open"
        } else {
            ""
        };
        let _ = write!(svg, "<g><title>{says}</title>");
        // It leaves and arrives at the same place and time, so there is no line to draw.
        if stroke.from == stroke.to {
            let (x, y) = (hundredths(start.0), hundredths(start.1));
            let _ = writeln!(
                svg,
                "<circle class=\"s {kind} {hue}\" cx=\"{x}\" cy=\"{y}\" r=\"5\"/></g>"
            );
            return;
        }
        let _ = write!(svg, "<path class=\"s {kind} {hue}{open}\" d=\"");
        let mut last = start;
        for (_, Line { from, to }) in parts {
            let (x, y) = (hundredths(from.0), hundredths(from.1));
            let _ = write!(svg, "M{x} {y}L{} {}", hundredths(to.0), hundredths(to.1));
            last = *to;
        }
        svg.push_str("\"/>");
        let (x, y) = (hundredths(last.0), hundredths(last.1));
        let _ = match stroke.fate {
            Fate::Lost => write!(
                svg,
                "<path class=\"lost\" d=\"M{x} {y}m-4-4l8 8m0-8l-8 8\"/>"
            ),
            Fate::Arrived => write!(
                svg,
                "<circle class=\"s end {hue}\" cx=\"{x}\" cy=\"{y}\" r=\"2\"/>"
            ),
            // Two bars: it stands still here.
            Fate::Held => write!(
                svg,
                "<path class=\"s end {hue}\" d=\"M{x} {y}m-2-5v10m4-10v10\"/>"
            ),
            Fate::Open => Ok(()),
        };
        svg.push_str("</g>\n");
    }

    /// Texts beside the lines; how many have none. One message of each broadcast comes before the
    /// others, which say the same.
    fn labels(&self, svg: &mut String, room: &mut Room, lines: &[Option<Longest>]) -> usize {
        let strokes = self.diagram.strokes();
        let mut is_written = vec![false; strokes.len()];
        // A broadcast says the same on each of its lines. First one of them gets a text, and then the
        // others if there is room.
        for others in [false, true] {
            // Whether a text stands at a message of the broadcast that is gone through.
            let mut is_said = false;
            for (index, stroke) in strokes.iter().enumerate() {
                let before = index.checked_sub(1).map(|before| &strokes[before]);
                is_said &= before.is_some_and(|before| is_alike(before, stroke));
                if is_written[index] || (is_said && !others) {
                    continue;
                }
                if let Some(longest) = &lines[index]
                    && self.label(svg, room, stroke, longest)
                {
                    is_written[index] = true;
                    is_said = true;
                }
            }
        }
        // How many lines have no text, for the legend to say so.
        let is_line = |stroke: &&Stroke| stroke.from != stroke.to;
        let lines = strokes.iter().filter(is_line).count();
        lines - is_written.iter().filter(|&&is| is).count()
    }

    /// The text of a line, or a part of it, if there is room.
    #[inline(never)]
    fn label(&self, svg: &mut String, room: &mut Room, stroke: &Stroke, longest: &Longest) -> bool {
        if stroke.from == stroke.to {
            return false;
        }
        let Some(envelope) = self.envelope(stroke) else {
            return false;
        };
        let (strip, number) = (longest.strip, longest.number);
        let mut texts = self.texts(&envelope.message).into_iter();
        // The whole message if it fits somewhere, or else less and less of it.
        let found = texts.find_map(|text| {
            let place = room.place(strip, number, width(&text) + 4.0)?;
            Some((text, place))
        });
        let Some((text, place)) = found else {
            return false;
        };
        let (x, y) = place.middle;
        let (c, s) = place.along;
        let [minus, c, s] = [-s, c, s].map(hundredths);
        let hue = match stroke.kind {
            Kind::Nack => "nack",
            _ => self.hue(stroke.proposer),
        };
        // Letters stand on a line that is below their middle.
        let _ = writeln!(
            svg,
            "<text class=\"says {hue}\" text-anchor=\"middle\" transform=\"matrix({c} {s} {minus} {c} {} {})\" y=\"4\">{}</text>",
            hundredths(x),
            hundredths(y),
            escape(&text)
        );
        true
    }

    /// What a message says, in more and in fewer words.
    #[inline(never)]
    fn texts(&self, message: &AnyMessage) -> Vec<String> {
        let names = self.played.names().shortened(SHOWN);
        let full = Phrase(vec![names.message(message)]).to_string();
        let kind = full.split('(').next().unwrap_or_default();
        let ballot = message.ballot();
        let short = ballot.map(|ballot| format!("{kind}({})", names.ballot_text(ballot)));
        let mut texts: Vec<String> = [Some(full.clone()), short, Some(kind.to_owned())]
            .into_iter()
            .flatten()
            .collect();
        // A `Prepare` says no more than its ballot, so the first two are the same.
        texts.dedup();
        texts
    }

    /// A message as it was when it ended, or else when it began.
    fn envelope(&self, stroke: &Stroke) -> Option<&Envelope> {
        match &self.played.events()[stroke.event].fact {
            Fact::Lost { envelope, .. }
            | Fact::Sent(envelope)
            | Fact::Delivered(envelope)
            | Fact::Duplicated { envelope, .. } => Some(envelope),
            _ => None,
        }
    }

    #[inline(never)]
    fn describe(&self, stroke: &Stroke) -> String {
        let setup = &self.played.scenario().setup;
        let name = |id: ProcessId| visible(&setup.spec(id).name);
        let event = &self.played.events()[stroke.event];
        let (message, fate) = match &event.fact {
            Fact::Lost { envelope, why } => (&envelope.message, Some(*why)),
            Fact::Sent(envelope)
            | Fact::Delivered(envelope)
            | Fact::Duplicated { envelope, .. } => (&envelope.message, None),
            _ => return String::new(),
        };
        let (from, to) = (name(stroke.from), name(stroke.to));
        let message = self.played.message(message);
        let [start, end] = [stroke.start, stroke.end].map(|at| self.played.moment(at));
        let fate = match (stroke.fate, fate) {
            (Fate::Open, _) => "still in flight at the end".to_owned(),
            (Fate::Lost, Some(LossReason::ReceiverDown)) => {
                format!("arrives at {end}, while the receiver is down")
            }
            (Fate::Lost, _) => "lost".to_owned(),
            (Fate::Held, _) => "held".into(),
            (Fate::Arrived, _) => format!("arrives at {end}"),
        };
        format!("{message} from {from} to {to}, sent at {start}, {fate}")
    }
}

/// Whether two messages, one sent after the other, are the same one to two processes.
fn is_alike(one: &Stroke, other: &Stroke) -> bool {
    let told = |stroke: &Stroke| (stroke.start, stroke.from, stroke.proposer, stroke.kind);
    told(one) == told(other)
}
