//! Draws the space-time diagram as SVG elements: a horizontal *lane* for each process, a line ([`Stroke`]) for each
//! message, and a symbol ([`Mark`]) for other important events.
//!
//! A *strip* is a part of the diagram with a linear time scale. The web page, its comparison of two runs and the
//! exported SVG file all use this code, and differ only in how they cut the diagram into strips.

use litemap::LiteMap;

use crate::base::i18n::translate;
use crate::base::{Phrase, ProcessId, shorten_name, t};
use crate::simulation::{Fact, LossReason, Millis, Names, Setup};
use crate::view::description::Described;
use crate::view::element::{Element, class_if};
use crate::view::geometry::{Point, Way, length, px, within};
use crate::view::hues::{CLASSES, Hues};
use crate::view::letters::{bold_width, width};
use crate::view::style::Style;
use crate::view::time_scale::TimeScale;

use super::bands::{phases, rows};
use super::boxes::OrientedBox;
use super::lanes::Lanes;
pub use super::signs::legend;
pub use super::space::Labels;
use super::space::Space;
use super::{Fate, Mark, Sign, Stroke, end_of, lane};

/// The greatest height of a row of phases, in pixels.
const PHASE_ROW: f64 = 20.0;
/// The height of the space above the lanes for the phases.
pub const HEADER: f64 = 2.0 * PHASE_ROW;
/// The most phases that are drawn. If a strip has more, none is drawn.
const MAX_PHASES: usize = 16;
/// The font size of labels, in pixels.
pub(super) const FONT_SIZE: f64 = 12.0;
/// The most characters of a value in a label.
const MAX_VALUE_LENGTH: usize = 16;
/// If a strip has more messages than this, `Labels::Distinct` labels none of them. The same limit applies to marks.
const MAX_LABELED: usize = 160;
/// If a strip has more messages than this, they get no arrowheads, which would merge into a band.
pub const MAX_ARROWHEADS: usize = 500;
/// The most intersection tests that placing the labels of a whole diagram may take.
pub(crate) const BUDGET: usize = 40_000_000;

/// A part of a diagram in which time is linear.
pub struct Strip<'a, P: Described> {
    /// The names of processes, ballots and values.
    pub names: Names<'a, P>,
    /// The mapping from times and lanes to pixels.
    pub scale: TimeScale,
    /// The messages that are at least partly in the strip.
    pub strokes: Vec<&'a Stroke<P::Message>>,
    /// The marks in the strip, each with its event.
    pub marks: Vec<(Mark, &'a Fact<P>)>,
    order: &'a Lanes,
    /// The crashes and restarts of processes, also outside the strip.
    outages: Vec<Mark>,
}

impl<'a, P: Described> Strip<'a, P> {
    /// Creates a strip with the messages and marks that its scale shows.
    pub fn new(
        names: Names<'a, P>,
        order: &'a Lanes,
        scale: TimeScale,
        strokes: &mut dyn Iterator<Item = &'a Stroke<P::Message>>,
        marks: &mut dyn Iterator<Item = (Mark, &'a Fact<P>)>,
    ) -> Self {
        let mut outages = Vec::new();
        let marks = marks.inspect(|&(mark, _)| {
            if mark.process.is_some() && matches!(mark.sign, Sign::Crash | Sign::Restart) {
                outages.push(mark);
            }
        });
        Self {
            order,
            names: names.shortened(MAX_VALUE_LENGTH),
            scale,
            strokes: strokes.filter(|it| is_in(it, &scale)).collect(),
            marks: marks.filter(|(it, _)| scale.shows(it.at as f64)).collect(),
            outages,
        }
    }

    fn lanes(&self) -> f64 {
        self.names.setup().processes.len() as f64
    }

    /// Returns the part of a message's line that is in the strip, in pixels.
    fn line(&self, stroke: &Stroke<P::Message>) -> Way {
        segment(&self.order.place(stroke), &self.scale)
    }

    fn point(&self, mark: &Mark) -> Point {
        Point {
            x: self.scale.x(mark.at as f64),
            y: self
                .scale
                .y(mark.process.map_or(0.0, |id| self.order.y(id))),
        }
    }

    /// Draws a bar for each phase of each ballot, with its name if there is room. Ballots that overlap get different
    /// rows, which share the header's height.
    pub fn phases(&self) -> Element {
        let (scale, hues) = (self.scale, Hues(self.names.setup()));
        let bands = phases::<P>(&mut self.strokes.iter().copied(), MAX_PHASES).unwrap_or_default();
        let rows = rows(&bands);
        let count = rows.iter().max().map_or(0, |last| last + 1);
        let height = PHASE_ROW.min(HEADER / count as f64);
        let placed = || bands.iter().zip(&rows);
        Element::default().with_all(placed().map(|(band, &row)| {
            let [from, to] = [band.start, band.end]
                .map(|time| within(scale.x(time as f64), scale.left, scale.right));
            let top = scale.top - height * (row + 1) as f64;
            let area = Element::new("rect", &[])
                .length("x", from)
                .length("y", top)
                .length("width", (to - from - 2.0).max(1.0))
                .length("height", height * 0.9)
                .length("rx", height / 4.0);
            let ballot = self.names.ballot_text(band.ballot);
            let name = match band.votes {
                true => t!("{ballot} votes"),
                false => t!("{ballot} asks"),
            };
            // The ballot alone may extend beyond a short bar, as far as the next one.
            let next = placed().find(|&(it, &its)| its == row && it.start > band.start);
            let free = next.map_or(scale.right, |(it, _)| scale.x(it.start as f64));
            let fits = |(name, end): &(String, f64)| {
                height > FONT_SIZE && end - from > width(name, FONT_SIZE) + 6.0
            };
            let name = [(name, to), (ballot, free)].into_iter().find(fits);
            let baseline = top + height * 0.45 + 4.0;
            Element::new("g", &["phase", CLASSES[hues.of(band.ballot.proposer)]])
                .with(area)
                .with_all(name.map(|(name, _)| text("", from + 4.0, baseline, name)))
        }))
    }

    /// Draws a mark. A chosen value, or a mark that concerns the whole cluster, also gets a line through all lanes.
    pub fn mark(&self, mark: &Mark, fact: &Fact<P>) -> Element {
        let wrong = class_if(is_rival(fact), "wrong");
        let (at, (class, data)) = (self.point(mark), mark.sign.drawn());
        let line = (mark.process.is_none() || mark.sign == Sign::Chosen).then(|| {
            let (top, bottom) = (self.scale.top, self.scale.y(self.lanes()));
            let data = format!("M{} {}V{}", px(at.x), px(top), px(bottom));
            Element::path(&["moment", class, wrong], &data)
        });
        let sign = Element::path(&["mark", class, wrong], data).placed(at, 1.0);
        Element::default()
            .with_all(line)
            .with_all((!mark.is_of_network()).then_some(sign))
    }

    /// Draws all marks, and a dotted line along each lane while its process is down.
    pub fn marks(&self) -> Element {
        let (scale, mut data) = (self.scale, String::new());
        for (index, crash) in self.outages.iter().enumerate() {
            let mut later = self.outages[index + 1..].iter();
            let restart = later.find(|mark| mark.process == crash.process);
            let start = self.point(crash);
            let from = start.x.max(scale.left);
            let to = restart.map_or(scale.right, |mark| self.point(mark).x.min(scale.right));
            if crash.sign == Sign::Crash && from < to {
                data += &format!("M{} {}H{}", px(from), px(start.y), px(to));
            }
        }
        Element::default()
            .with(Element::path(&["moment", "crash"], &data))
            .with_all(self.marks.iter().map(|(mark, fact)| self.mark(mark, fact)))
    }

    /// Draws the arrowheads of the messages that end in the strip.
    pub fn arrowheads(&self) -> Element {
        let is_legible = self.strokes.len() <= MAX_ARROWHEADS;
        let ends = |it: &&&Stroke<_>| is_legible && self.scale.shows(it.end as f64);
        let strokes = self.strokes.iter().filter(ends);
        let mut lines = strokes.map(|&it| (it, self.line(it)));
        Element::new("g", &["strokes"]).with(arrowheads::<P>(self.names.setup(), &mut lines))
    }

    /// Draws a cross at the end of each lost message.
    pub fn crosses(&self) -> Element {
        let is_lost = |it: &&&Stroke<_>| it.fate == Fate::Lost && self.scale.shows(it.end as f64);
        let cross = |it: &&Stroke<_>| format!("M{}m-3-3l6 6m0-6l-6 6", self.line(it).end);
        let data: String = self.strokes.iter().filter(is_lost).map(cross).collect();
        Element::path(&["crosses"], &data)
    }

    /// Draws the labels. Returns the labels of messages, and the labels of marks with the indices of their events.
    pub fn labels(&self, labels: Labels) -> (Vec<Element>, Vec<(usize, Element)>) {
        let (strokes, budget) = match labels {
            Labels::All(strips) => (&self.strokes[..], BUDGET / strips),
            _ if self.strokes.len() <= MAX_LABELED => (&self.strokes[..], BUDGET),
            Labels::Distinct => (&[][..], BUDGET),
        };
        let lines = strokes.iter().map(|it| self.line(it)).collect();
        let mut space = Space::new(&self.scale, self.lanes(), lines, labels, budget);
        // Label no marks if there are so many that their labels would be unreadable.
        let marks = Some(&self.marks[..])
            .filter(|it| labels != Labels::Distinct || it.len() <= MAX_LABELED);
        let marks = marks.unwrap_or_default();
        for (mark, _) in marks {
            space.take(OrientedBox::level(self.point(mark), (7.0, 7.0)));
        }
        // A violation gets only the room that the other outcomes leave.
        let of_kind = |is_violation: bool| {
            let all = marks.iter();
            all.filter(move |(_, fact)| matches!(fact, Fact::Violated { .. }) == is_violation)
        };
        let marks = [false, true].into_iter().flat_map(of_kind);
        let mut previous = None;
        let outcomes = Vec::from_iter(marks.filter_map(|(mark, fact)| {
            let (class, mut says) = self.outcome(fact)?;
            let (at, width) = (self.point(mark), bold_width(&says, FONT_SIZE));
            // Before its mark, a violation would seem to blame the messages there, and a label that reaches back to the
            // previous outcome would seem to be about that.
            let reaches_back = previous
                .replace(at.x)
                .is_some_and(|x| at.x - x < width + 2.0 * FONT_SIZE);
            let blames = matches!(fact, Fact::Violated { .. });
            let only_after = blames || reaches_back;
            // A label that passes the next choice would seem to be about that.
            let is_passed = |(other, _): &(Mark, _)| {
                let ahead = self.point(other).x - at.x;
                other.sign == Sign::Chosen && 0.0 < ahead && ahead < width
            };
            let mut place = None;
            if mark.sign != Sign::Chosen || !self.marks.iter().any(is_passed) {
                place = space.beside_mark(at, width, only_after);
            }
            if place.is_none() {
                says = self.brief_outcome(fact)?;
                place = space.beside_mark(at, bold_width(&says, FONT_SIZE), blames);
            }
            Some((mark.event, label(&["says", "outcome", class], place?, says)))
        }));
        let is_all = matches!(labels, Labels::All(_));
        let texts = |stroke: &Stroke<P::Message>| self.texts(stroke, is_all);
        let is_required = |stroke: &Stroke<P::Message>| self.style(stroke).reports_vote;
        let scale = &self.scale;
        let placed = place_labels(strokes, scale, &texts, &is_required, &mut space, is_all);
        let mut drawn = Vec::new();
        for (stroke, place, says) in placed {
            let [hue, kind] = classes::<P>(self.names.setup(), stroke);
            // A horizontal label may cross other lines, so a dot shows its own.
            if !is_all && place.along.y == 0.0 {
                let line = self.line(stroke);
                let side = (line.at(0.5).x - place.center.x).signum();
                let x = place.center.x + side * place.half.0;
                let at = line.nearest_to(Point { x, ..place.center });
                drawn.push(Element::circle(&["says", hue], at, 4.0));
            }
            drawn.push(label(&["says", hue, kind], place, says));
        }
        (drawn, outcomes)
    }

    /// Returns the CSS class and the text of a mark's label, if it has one.
    pub(super) fn outcome(&self, fact: &Fact<P>) -> Option<(&'static str, String)> {
        let (vote, before) = match fact {
            Fact::Chosen { vote, before, .. } => (vote, before),
            Fact::Violated { invariant } => {
                let invariant = translate(invariant.name());
                return Some(("wrong", t!("violates {invariant}")));
            }
            Fact::Partitioned { .. } => return Some(("wrong", t!("noun" @ "partition").into())),
            Fact::Cut { .. } => return Some(("wrong", t!("link cut").into())),
            Fact::Healed { .. } => return Some(("healed", t!("healed").into())),
            _ => return None,
        };
        let value = self.names.value_text(vote.value);
        Some(match before {
            None => ("", t!("“{value}” is chosen")),
            Some(_) if is_rival(fact) => ("wrong", t!("“{value}” is chosen too")),
            Some(_) => ("", t!("“{value}” is chosen again")),
        })
    }

    /// Returns the label of a mark that has no room for its full one.
    pub(super) fn brief_outcome(&self, fact: &Fact<P>) -> Option<String> {
        match fact {
            Fact::Chosen { vote, .. } => Some(self.names.value_text(vote.value)),
            Fact::Violated { .. } => Some(t!("violation").into()),
            _ => None,
        }
    }

    fn style(&self, stroke: &Stroke<P::Message>) -> Style {
        P::style(self.names.setup(), &stroke.message, stroke.from, stroke.to)
    }

    /// Returns the candidate labels of a message: its full label, followed by shorter ones. Frequent messages such as
    /// heartbeats are *quiet*, and get none unless `with_quiet` is set.
    fn texts(&self, stroke: &Stroke<P::Message>, with_quiet: bool) -> Vec<String> {
        let style = self.style(stroke);
        if style.is_quiet && !with_quiet {
            return Vec::new();
        }
        let [full, brief] =
            [false, true].map(|it| P::label(&self.names, &stroke.message, it).to_string());
        // A label starts with the message's name and a space in every language.
        let kind = full.split(' ').next().unwrap_or_default().to_owned();
        let mut texts = vec![full, brief];
        texts.extend((!style.reports_vote).then_some(kind));
        texts.dedup();
        texts
    }
}

/// Returns whether an event chooses a value although a different one is chosen.
pub fn is_rival<P: Described>(fact: &Fact<P>) -> bool {
    matches!(fact, Fact::Chosen { vote, before: Some(before), .. } if before.value != vote.value)
}

/// Places a label for each message, using the first of its `texts` that has room. A message whose label repeats an
/// earlier one is skipped, unless `with_repeats` is set: then a second pass labels those too. A label that
/// `is_required` is placed before all others, and over other lines if necessary.
pub(crate) fn place_labels<'a, M>(
    strokes: &[&'a Stroke<M>],
    scale: &TimeScale,
    texts: &dyn Fn(&Stroke<M>) -> Vec<String>,
    is_required: &dyn Fn(&Stroke<M>) -> bool,
    space: &mut Space,
    with_repeats: bool,
) -> Vec<(&'a Stroke<M>, OrientedBox, String)> {
    // A message that spans two strips is labeled in the strip that contains its middle.
    let has_label = |(_, it): &(usize, &Stroke<M>)| {
        let middle = scale.x((it.start + it.end) as f64 / 2.0 + 0.25);
        it.from != it.to && (scale.left..scale.right).contains(&middle)
    };
    let mut waiting = Vec::from_iter(strokes.iter().copied().enumerate().filter(has_label));
    let (mut placed, mut labeled) = (Vec::new(), LiteMap::new_vec());
    let passes = 1 + usize::from(with_repeats);
    for (of_required, is_repeat) in [(true, false), (true, true), (false, false), (false, true)] {
        waiting.retain(|&(index, stroke)| {
            if is_required(stroke) != of_required || is_repeat && !with_repeats {
                return true;
            }
            let texts = texts(stroke);
            let Some(full) = texts.first() else {
                return false;
            };
            // A message repeats a label if an already labeled message has the same text, and the same sender or the
            // same receiver.
            let keys = ["from", "to"].into_iter().zip([stroke.from, stroke.to]);
            let keys = Vec::from_iter(keys.map(|(end, id)| format!("{end} {} {full}", id.0)));
            if !is_repeat && keys.iter().any(|key| labeled.contains_key(key)) {
                return true;
            }
            // A horizontal label is easily mistaken for another line's, so try one only as a last resort, and only
            // `with_repeats`.
            let level = [false, true].into_iter().take(passes);
            let mut tries = level.flat_map(|it| texts.iter().map(move |text| (it, text)));
            let found = tries.find_map(|(is_level, text)| {
                let place = space.beside_line(index, width(text, FONT_SIZE) + 4.0, is_level)?;
                Some((stroke, place, text.clone()))
            });
            let found = found.or_else(|| {
                let text = texts.last().filter(|_| of_required)?;
                let place = space.over_lines(index, width(text, FONT_SIZE) + 4.0)?;
                Some((stroke, place, text.clone()))
            });
            if found.is_some() {
                keys.into_iter().for_each(|key| _ = labeled.insert(key, ()));
            }
            placed.extend(found);
            false
        });
    }
    placed
}

fn label(classes: &[&str], place: OrientedBox, says: String) -> Element {
    let matrix = format!(
        "matrix({} {} {})",
        place.along,
        place.across(),
        place.center
    );
    Element::new("text", classes)
        .set("transform", matrix)
        .set("y", "4")
        .with(Element::text(says))
}

/// Draws a horizontal text.
pub fn text(class: &str, x: f64, y: f64, says: String) -> Element {
    let text = Element::new("text", &[class]);
    text.length("x", x).length("y", y).with(Element::text(says))
}

/// Returns whether a scale shows any part of a message.
pub fn is_in<M>(stroke: &Stroke<M>, scale: &TimeScale) -> bool {
    scale.x(stroke.end as f64) >= scale.left && scale.x(stroke.start as f64) <= scale.right
}

/// Returns the line of a message, in milliseconds and lanes.
pub fn unscaled<M>(stroke: &Stroke<M>) -> Way {
    let ends = [(stroke.start as f64, lane(stroke.from)), end_of(stroke)];
    let [start, end] = ends.map(|(x, y)| Point { x, y });
    Way { start, end }
}

/// Returns the part of a message's line that a scale shows, in pixels.
pub fn segment<M>(stroke: &Stroke<M>, scale: &TimeScale) -> Way {
    let Way { start, end } = unscaled(stroke);
    let [start, end] = [start, end].map(|at| Point {
        x: scale.x(at.x),
        y: scale.y(at.y),
    });
    let line = Way { start, end };
    let at = |x: f64| line.at(within((x - start.x) / (end.x - start.x), 0.0, 1.0));
    match end.x > start.x {
        true => Way {
            start: at(scale.left),
            end: at(scale.right),
        },
        false => line,
    }
}

/// Returns the CSS classes for the color and the thickness of a message's line.
pub fn classes<P: Described>(setup: &Setup, stroke: &Stroke<P::Message>) -> [&'static str; 2] {
    [
        CLASSES[Hues(setup).of(stroke.proposer)],
        P::line_class(&stroke.message),
    ]
}

/// Draws messages along these lines.
pub fn strokes<P: Described>(
    setup: &Setup,
    lines: &mut dyn Iterator<Item = (&Stroke<P::Message>, Way)>,
) -> Element {
    paths::<P>(setup, lines, "", |_, Way { start, end }| {
        Some(format!("M{start}L{end}"))
    })
}

/// Draws an arrowhead at the end of each of these lines that reaches its receiver. The lines must be in pixels.
pub fn arrowheads<P: Described>(
    setup: &Setup,
    lines: &mut dyn Iterator<Item = (&Stroke<P::Message>, Way)>,
) -> Element {
    paths::<P>(setup, lines, "head", |stroke, line| {
        let arrives = matches!(stroke.fate, Fate::Arrived | Fate::Open);
        (arrives && stroke.from != stroke.to).then(|| arrowhead(line))
    })
}

/// Returns the SVG path data of a triangle whose tip is at the end of a line.
fn arrowhead(Way { start, end }: Way) -> String {
    const LENGTH: f64 = 11.0;
    const HALF_WIDTH: f64 = 3.6;
    let (dx, dy) = (end.x - start.x, end.y - start.y);
    let long = length(dx, dy).max(1e-9);
    let corner = |side: f64| Point {
        x: end.x - (LENGTH * dx + side * dy) / long,
        y: end.y - (LENGTH * dy - side * dx) / long,
    };
    format!("M{end}L{}L{}Z", corner(HALF_WIDTH), corner(-HALF_WIDTH))
}

/// Draws the `shape` of each message. All messages with the same style share one SVG path, because a DOM node for each
/// would be slow.
#[inline(never)]
fn paths<P: Described>(
    setup: &Setup,
    lines: &mut dyn Iterator<Item = (&Stroke<P::Message>, Way)>,
    class: &str,
    shape: fn(&Stroke<P::Message>, Way) -> Option<String>,
) -> Element {
    let mut paths: Vec<([&str; 6], String)> = Vec::new();
    for (stroke, line) in lines {
        let Some(data) = shape(stroke, line) else {
            continue;
        };
        let [hue, kind] = classes::<P>(setup, stroke);
        let [open, held] = [(Fate::Open, "open"), (Fate::Held, "held")]
            .map(|(fate, class)| class_if(stroke.fate == fate, class));
        let style = P::style(setup, &stroke.message, stroke.from, stroke.to);
        let look = [
            hue,
            kind,
            open,
            held,
            class_if(style.is_quiet, "quiet"),
            class,
        ];
        match paths.iter_mut().find(|(known, _)| *known == look) {
            Some((_, path)) => *path += &data,
            None => paths.push((look, data)),
        }
    }
    Element::default().with_all(paths.iter().map(|(look, data)| Element::path(look, data)))
}

/// Returns the SVG path data of the lane with this index.
pub fn lane_path(scale: &TimeScale, row: ProcessId) -> String {
    let [left, y, right] = [scale.left, scale.y(lane(row)), scale.right].map(px);
    format!("M{left} {y}H{right}")
}

/// Draws the lanes of all processes.
pub fn lanes(setup: &Setup, scale: &TimeScale) -> Element {
    let data: String = setup.ids().map(|id| lane_path(scale, id)).collect();
    Element::path(&["lanes"], &data)
}

/// Draws the name of a process to the left of its lane, shortened to `most` characters.
pub fn lane_name(
    setup: &Setup,
    order: &Lanes,
    scale: &TimeScale,
    id: ProcessId,
    most: usize,
) -> Element {
    let name = shorten_name(&setup.spec(id).name, most);
    text("lane", scale.left - 10.0, scale.y(order.y(id)) + 4.0, name)
}

/// Describes a message and its state in a sentence. `last` is its latest event.
pub fn sentence<P: Described>(
    names: &Names<P>,
    stroke: &Stroke<P::Message>,
    last: &Fact<P>,
) -> String {
    let [start, end] = [stroke.start, stroke.end].map(|at| names.moment(Millis(at)));
    let route = route(names, stroke);
    match (stroke.fate, last) {
        (Fate::Open, _) => t!("{route}, sent at {start}, due at {end}"),
        (Fate::Held, _) => t!("{route}, sent at {start}, held"),
        (Fate::Arrived, _) => t!("{route}, sent at {start}, arrived at {end}"),
        (_, Fact::Lost { why, .. }) if *why == LossReason::ReceiverDown => {
            t!("{route}, sent at {start}, arrived at {end} while the receiver was down")
        }
        (Fate::Lost, _) => t!("{route}, sent at {start}, lost"),
    }
}

/// Describes a message with its sender and receiver.
pub(crate) fn route<P: Described>(names: &Names<P>, stroke: &Stroke<P::Message>) -> String {
    let (from, to) = (names.name(stroke.from), names.name(stroke.to));
    let message = Phrase(vec![names.message(&stroke.message)]);
    t!("{message} from {from} to {to}")
}
