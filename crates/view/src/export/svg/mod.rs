//! The space-time diagram as a drawing: one file that needs no font, script or style from
//! elsewhere, in light and dark.

mod axis;
mod boxes;
mod labels;
mod legend;
mod moments;
mod strokes;
mod style;

use std::fmt::Write as _;

use crate::base::ProcessId;
use crate::base::hundredths;
use crate::simulation::{Fact, shorten};
use crate::view::diagram::{Diagram, Mark, Sign, lane};
use crate::view::hues::{HUES, Hues};

use super::names::{one_line, visible};
use super::told::told;
use crate::export::svg::axis::{Axis, LEAST, Stretch};
use crate::export::svg::moments::Moments;
use crate::export::svg::style::STYLE;
use crate::scenario::Played;

/// The classes of the colours.
pub(super) const CLASSES: [&str; HUES] = ["h0", "h1", "h2", "h3", "h4", "h5"];
/// Where time begins, with room for the names before it.
const LEFT: f64 = 190.0;
/// Where the lanes of the first strip begin, below the title and what is chosen.
const TOP: f64 = 76.0;
/// How high a lane is, and how high it is where there are many.
const LANE: f64 = 56.0;
const NARROW: f64 = 38.0;
const MANY: usize = 24;
/// The room after the last event.
const RIGHT: f64 = 40.0;
/// How much higher a strip is than its lanes.
const MORE: f64 = 84.0;
/// How wide an entry of the legend is.
const ENTRY: f64 = 420.0;
/// Characters of a name beside its lane.
const NAME: usize = 22;
/// Characters of a value above a strip.
const VALUE: usize = 24;

#[inline(never)]
pub fn write(played: &Played) -> String {
    let mut diagram = Diagram::default();
    played.events().iter().for_each(|event| diagram.push(event));
    Drawing::of(played, &diagram).draw()
}

struct Drawing<'a> {
    played: &'a Played,
    diagram: &'a Diagram,
    moments: Moments,
    axis: Axis,
    width: f64,
    /// How high a lane is, and the lanes of a strip.
    lane: f64,
    height: f64,
}

impl<'a> Drawing<'a> {
    fn of(played: &'a Played, diagram: &'a Diagram) -> Self {
        let lanes = played.scenario().setup.processes.len();
        let moments = Moments::of(played.events(), diagram, lanes);
        let lane = if lanes > MANY { NARROW } else { LANE };
        let axis = Axis::of(diagram, &moments, lanes, lane, MORE);
        let widest = axis.strips.iter().map(|strip| strip.to - strip.from);
        Self {
            played,
            diagram,
            moments,
            width: LEFT + widest.fold(LEAST, f64::max) + RIGHT,
            axis,
            lane,
            height: lanes as f64 * lane,
        }
    }

    /// Where the lanes of a strip begin.
    fn top(&self, strip: usize) -> f64 {
        TOP + strip as f64 * (self.height + MORE)
    }

    /// The strip of a place, and its position there.
    fn x(&self, place: f64) -> (usize, f64) {
        let strips = &self.axis.strips;
        // A long run is drawn in several strips below each other, as text is in lines.
        let strip = strips.partition_point(|strip| strip.to < place);
        let strip = strip.min(strips.len().saturating_sub(1));
        (strip, self.left(strip, place))
    }

    /// The position of a place in a strip that it is in. Where one strip ends another begins.
    fn left(&self, strip: usize, place: f64) -> f64 {
        let from = self.axis.strips.get(strip).map_or(0.0, |strip| strip.from);
        LEFT + place - from
    }

    /// The strips that a stretch is in, with its part of each.
    fn parts(&self, stretch: Stretch) -> impl Iterator<Item = (usize, Stretch)> {
        let first = self.x(stretch.from).0;
        // The first one always: a stretch that takes no time is somewhere, too.
        let strips = self.axis.strips.iter().enumerate().skip(first);
        let strips =
            strips.take_while(move |(index, strip)| *index == first || strip.from < stretch.to);
        strips.map(move |(index, strip)| {
            let from = stretch.from.max(strip.from);
            let to = stretch.to.min(strip.to);
            (index, Stretch { from, to })
        })
    }

    fn draw(&self) -> String {
        let mut body = String::new();
        // From the back to the front: what comes later is painted over what was there.
        self.cuts(&mut body);
        for strip in 0..self.axis.strips.len() {
            self.lanes(&mut body, strip);
        }
        self.times(&mut body);
        let silent = self.strokes(&mut body);
        self.marks(&mut body);
        let bottom = self.top(self.axis.strips.len()) - MORE;
        let legend = self.legend(silent);
        // As many entries beside each other as the drawing is wide, so that it does not get wider for
        // its legend.
        let beside = ((self.width - 20.0) / ENTRY).max(1.0) as usize;
        for (index, (sample, says)) in legend.iter().enumerate() {
            let x = 20.0 + ENTRY * (index % beside) as f64;
            let y = bottom + 54.0 + 24.0 * (index / beside) as f64;
            let _ = writeln!(
                body,
                "<g transform=\"translate({} {})\">{sample}<text class=\"soft\" x=\"64\" y=\"4\">{}</text></g>",
                hundredths(x),
                hundredths(y),
                escape(says)
            );
        }
        let height = bottom + 46.0 + 24.0 * legend.len().div_ceil(beside) as f64;
        let (w, h) = (hundredths(self.width), hundredths(height));
        let many = if self.lane < LANE {
            " class=\"many\""
        } else {
            ""
        };
        let mut svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{w}\" height=\"{h}\" \
             viewBox=\"0 0 {w} {h}\" role=\"img\" aria-labelledby=\"t d\"{many}>\n"
        );
        let title = escape(&visible(self.played.title()));
        let _ = writeln!(svg, "<title id=\"t\">{title}</title>");
        let _ = writeln!(svg, "<desc id=\"d\">{}</desc>", escape(&self.description()));
        let _ = write!(svg, "<style>\n{STYLE}</style>\n");
        let _ = writeln!(svg, "<rect class=\"paper\" width=\"{w}\" height=\"{h}\"/>");
        let _ = writeln!(
            svg,
            "<text class=\"title\" x=\"20\" y=\"32\">{title}</text>"
        );
        svg + &body + "</svg>\n"
    }

    /// What the drawing shows, for those who do not see it.
    #[inline(never)]
    fn description(&self) -> String {
        let count = self.diagram.strokes().len();
        let mut text =
            format!("A space-time diagram with one lane per process and {count} messages.");
        for (at, says) in told(self.played, usize::MAX) {
            let _ = write!(text, " {}: {says}", self.played.moment(at.0));
        }
        text
    }

    #[inline(never)]
    fn lanes(&self, svg: &mut String, strip: usize) {
        let setup = &self.played.scenario().setup;
        let stretch = self.axis.strips[strip];
        let left = hundredths(LEFT);
        let right = hundredths(LEFT + stretch.to - stretch.from + RIGHT / 2.0);
        for id in setup.ids() {
            let (spec, y) = (setup.spec(id), self.top(strip) + lane(id) * self.lane);
            let roles = spec.roles.names().collect::<Vec<_>>().join(", ");
            let name = shorten(&spec.name, NAME);
            let _ = writeln!(
                svg,
                "<path class=\"lanes\" d=\"M{left} {}H{right}\"/>\
                 <text x=\"20\" y=\"{}\">{}</text><text class=\"soft\" x=\"20\" y=\"{}\">{roles}</text>",
                hundredths(y),
                hundredths(y - 2.0),
                escape(&name),
                hundredths(y + 15.0)
            );
        }
    }

    /// The stretches in which nothing happens, with the time that they take.
    #[inline(never)]
    fn cuts(&self, svg: &mut String) {
        for cut in &self.axis.cuts {
            for (strip, part) in self.parts(cut.stretch) {
                let (top, x) = (self.top(strip), self.left(strip, part.from));
                let _ = writeln!(
                    svg,
                    "<g><title>nothing happens for {} ms</title>\
                     <rect class=\"cut\" x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\"/></g>",
                    cut.time,
                    hundredths(x),
                    hundredths(top),
                    hundredths(part.to - part.from),
                    hundredths(self.height)
                );
            }
        }
    }

    /// The times below the lanes: of wide instants and of cuts first, then as many round ones as there
    /// is room for.
    #[inline(never)]
    fn times(&self, svg: &mut String) {
        let mut taken: Vec<Stretch> = Vec::new();
        let mut write = |svg: &mut String, place: f64, says: &str, mark: &str| {
            // In a strip all that is beside each other differs by its place.
            let half = 3.6 * says.chars().count() as f64 + 4.0;
            let (strip, x) = self.x(place);
            let after = taken.partition_point(|other| other.to < place - half);
            if taken
                .get(after)
                .is_some_and(|other| other.from < place + half)
            {
                return;
            }
            taken.insert(
                after,
                Stretch {
                    from: place - half,
                    to: place + half,
                },
            );
            let y = self.top(strip) + self.height;
            let (x, y, below) = (hundredths(x), hundredths(y), hundredths(y + 20.0));
            let _ = writeln!(
                svg,
                "<path class=\"axis\" d=\"M{x} {y}{mark}\"/>\
                 <text class=\"soft\" text-anchor=\"middle\" x=\"{x}\" y=\"{below}\">{says}</text>"
            );
        };
        for (stretch, at) in self.axis.instants() {
            for (_, Stretch { from, to }) in self.parts(stretch) {
                let half = hundredths((to - from) / 2.0);
                let mark = format!("m-{half} 0v6h{}v-6", hundredths(to - from));
                write(svg, (from + to) / 2.0, &self.played.moment(at), &mark);
            }
        }
        for (place, time) in self.axis.ticks() {
            write(svg, place, &self.played.moment(time), "v6");
        }
    }

    #[inline(never)]
    fn marks(&self, svg: &mut String) {
        // Up to where something is written above the lanes, in which strip.
        let mut written = (0, 0.0);
        let marks = self.diagram.marks().iter().zip(&self.moments.marks);
        for (mark, &moment) in marks {
            let (strip, x) = self.x(self.axis.place(moment));
            self.mark(svg, mark, strip, x);
            let says = self.above(mark);
            let half = labels::width(&says) / 2.0;
            // A text at the edge is moved inwards until all of it can be read.
            let middle = x.min(self.width - 8.0 - half).max(LEFT + half);
            let is_free = written.0 != strip || written.1 < middle - half;
            if !says.is_empty() && is_free {
                written = (strip, middle + half + 8.0);
                let _ = writeln!(
                    svg,
                    "<text class=\"soft\" text-anchor=\"middle\" x=\"{}\" y=\"{}\">{}</text>",
                    hundredths(middle),
                    hundredths(self.top(strip) - 12.0),
                    escape(&says)
                );
            }
        }
    }

    /// What is written above the lanes where something becomes so for good.
    #[inline(never)]
    fn above(&self, mark: &Mark) -> String {
        match &self.played.events()[mark.event].fact {
            Fact::Chosen { vote, .. } => {
                let names = self.played.names().shortened(VALUE);
                let mut says = format!("“{}” is chosen", names.value_text(vote.value));
                if !vote.ballot.is_none() {
                    says += " in ";
                    says += &names.ballot_text(vote.ballot);
                }
                says
            }
            Fact::Violated { invariant } => format!("{} is violated", invariant.name()),
            _ => String::new(),
        }
    }

    #[inline(never)]
    fn mark(&self, svg: &mut String, mark: &Mark, strip: usize, x: f64) {
        let event = &self.played.events()[mark.event];
        let says = self.played.describe(&event.fact);
        let says = escape(&format!("{}: {says}", self.played.moment(mark.at)));
        let top = self.top(strip);
        let x = hundredths(x);
        let y = hundredths(top + mark.process.map_or(0.0, lane) * self.lane);
        let (class, d) = mark.sign.drawn();
        let _ = write!(svg, "<g><title>{says}</title>");
        // These are true of the whole cluster, so their line goes through all lanes.
        if matches!(mark.sign, Sign::Chosen | Sign::Violated) {
            let (top, bottom) = (hundredths(top), hundredths(top + self.height));
            let _ = write!(
                svg,
                "<path class=\"moment {class}\" d=\"M{x} {top}V{bottom}\"/>"
            );
        }
        let _ = writeln!(
            svg,
            "<path class=\"mark {class}\" transform=\"translate({x} {y})\" d=\"{d}\"/></g>"
        );
    }

    /// The colour and the pattern of a proposer, as on the page.
    fn hue(&self, proposer: ProcessId) -> &'static str {
        CLASSES[Hues(&self.played.scenario().setup).of(proposer)]
    }
}

/// Text of XML, without the characters that it cannot have.
pub(super) fn escape(text: &str) -> String {
    let mut safe = String::new();
    for c in one_line(text).chars() {
        match c {
            '<' => safe.push_str("&lt;"),
            '>' => safe.push_str("&gt;"),
            '&' => safe.push_str("&amp;"),
            '"' => safe.push_str("&quot;"),
            _ => safe.push(c),
        }
    }
    safe
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::built_in;
    use crate::simulation::{Command, Millis};

    #[test]
    fn a_description_has_values_as_they_are() {
        let mut scenario = built_in("hello").unwrap();
        let process = scenario.setup.id_of("P").unwrap();
        let value = "wait... what..?".into();
        scenario.script = vec![(Millis(0), Command::Propose { process, value })];
        let svg = write(&Played::of(scenario).unwrap());
        assert!(svg.contains("“wait... what..?” is chosen"), "{svg}");
    }

    #[test]
    fn nothing_in_a_text_is_markup() {
        assert_eq!(escape("<b a=\"1\">&'"), "&lt;b a=&quot;1&quot;&gt;&amp;'");
    }
}
