//! Exports the space-time diagram as a self-contained SVG file, with a light and a dark theme.
//!
//! The diagram has a horizontal *lane* for each process, a line (a [`Stroke`]) for each message, and a symbol (a
//! `Mark`) for events such as crashes. A long run wraps into several *strips*, like lines of text. [`Strip`] draws
//! each strip, as it does on the web page. This module adds a time axis that adapts to the run, tooltips, a legend, and
//! a table of the acceptors' votes. Lengths are pixels.

mod axis;
mod legend;
mod moments;
mod style;
mod wrap;

use crate::base::i18n::sentence_gap;
use crate::base::i18n::translate;
use crate::base::{shorten_name, t};
use crate::history::Run;
use crate::scenario::Played;
use crate::simulation::{Cluster, Event, Millis, Names, Setup, visible};
use crate::view::description::{Described, Moment};
use crate::view::diagram::lanes::Lanes;
use crate::view::diagram::strip::{self, Labels, Strip, segment, text};
use crate::view::diagram::{Diagram, Fate, Mark, Stroke};
use crate::view::element::{Element, class_if};
use crate::view::frame::Frame;
use crate::view::geometry::{Point, px};
use crate::view::letters::{columns, fitting, width};
use crate::view::time_scale::TimeScale;

use super::film::{TABLE, TABLE_DARK, broken_rules, final_table};
use super::language::lang_attribute;
use super::markup::{escape, markup};
use super::style::{BASE, BASE_DARK};
use super::summary::key_sentences;
use axis::{Axis, Stretch};
use legend::legend;
use moments::Moments;
use style::{DARK, STYLE};
use wrap::MAX_STRIP_WIDTH;

/// The x coordinate where the lanes begin, unless the process names need more room.
const LEFT: f64 = 96.0;
/// The y coordinate where the first strip begins, below the title.
const TOP: f64 = 76.0;
/// The height of a lane.
const LANE_HEIGHT: f64 = 56.0;
/// The height of a lane if there are more than `MANY_PROCESSES` processes.
const NARROW_LANE: f64 = 38.0;
const MANY_PROCESSES: usize = 24;
/// The margin after the last event.
const RIGHT_MARGIN: f64 = 24.0;
/// The vertical gap between two strips.
const STRIP_GAP: f64 = 64.0;
/// The part of that gap that the labels of the time axis take.
const TIMES_HEIGHT: f64 = 22.0;
/// The width of an entry in the legend.
const LEGEND_ENTRY_WIDTH: f64 = 330.0;
/// The most characters of a process name beside its lane.
const MAX_NAME_LENGTH: usize = 22;
/// A `Strip` needs a linear time scale, but the axis is not linear. So each event's time is replaced with its position
/// on the axis, as an integer with this many units per pixel.
const UNITS_PER_PIXEL: f64 = 100.0;

#[inline(never)]
pub fn write(played: &Played) -> String {
    let mut summary = String::new();
    for (at, says) in key_sentences(played, usize::MAX) {
        summary.extend([sentence_gap(), dated(played.cluster(), at, &says)]);
    }
    draw(
        played.names(),
        played.cluster(),
        played.events(),
        &played.shown_title(),
        &summary,
        played.authoring().shows_table(played.scenario()),
    )
}

/// Returns the space-time diagram of the current branch of a run, as an SVG file. The run may use a custom
/// [`Actors`](crate::protocol::actor::Actors) protocol.
pub fn space_time_diagram<P: Described>(run: &Run<P>) -> String {
    let (scenario, mut run) = (run.scenario(), run.clone());
    run.seek_to(run.end());
    let names = P::names(&scenario.setup, run.cluster()).knowing(run.values());
    draw(
        names,
        run.cluster(),
        &run.recorded().to_vec(),
        &scenario.shown_title(),
        "",
        run.shows_table(),
    )
}

/// Puts the time before the description of an event, if the run is timed.
fn dated<P: Described>(cluster: &Cluster<P>, at: Millis, says: &str) -> String {
    match cluster.is_timed() {
        true => t!("{label}: {text}", label = cluster.moment(at), text = says),
        false => says.to_owned(),
    }
}

/// Describes a message and its fate, without times.
fn untimed_sentence<P: Described>(names: &Names<P>, stroke: &Stroke<P::Message>) -> String {
    let route = strip::route(names, stroke);
    match stroke.fate {
        Fate::Arrived => t!("{route}, delivered"),
        Fate::Lost => t!("{route}, lost"),
        Fate::Open | Fate::Held => t!("{route}, not delivered"),
    }
}

fn lane_height(processes: usize) -> f64 {
    if processes > MANY_PROCESSES {
        NARROW_LANE
    } else {
        LANE_HEIGHT
    }
}

/// Converts a position on the axis to the integer that stands for it in a `Strip`.
fn units(place: f64) -> u64 {
    (place * UNITS_PER_PIXEL).round() as u64
}

fn draw<P: Described>(
    names: Names<P>,
    cluster: &Cluster<P>,
    events: &[Event<P>],
    title: &str,
    summary: &str,
    shows_table: bool,
) -> String {
    let (setup, diagram) = (names.setup(), Diagram::of_events(events));
    let count = setup.processes.len();
    let moments = Moments::of(events, &diagram, count);
    let lane_height = lane_height(count);
    let (is_timed, high) = (cluster.is_timed(), count as f64 * lane_height);
    let axis = Axis::of(diagram.strokes(), &moments, is_timed, high, STRIP_GAP);
    let sheet = Sheet::new(&axis, setup, lane_height);
    let place = |moment| units(axis.place(moment));
    let strokes = diagram.strokes().iter().zip(&moments.strokes);
    let strokes = Vec::from_iter(strokes.map(|(stroke, &(start, end))| Stroke {
        start: place(start),
        end: place(end),
        ..stroke.clone()
    }));
    let marks = diagram.all_marks().iter().zip(&moments.marks);
    let marks = marks.map(|(&mark, &moment)| {
        let at = place(moment);
        (Mark { at, ..mark }, &events[mark.event].fact)
    });
    let order = Lanes::of(setup);
    let strips = Vec::from_iter(sheet.scales.iter().enumerate().map(|(index, &scale)| {
        let mut strokes = strokes.iter().filter(|it| sheet.has_message(index, it));
        let mut marks = marks
            .clone()
            .filter(|(it, _)| sheet.has(index, it.at, it.at));
        Strip::new(names, &order, scale, &mut strokes, &mut marks)
    }));

    // The parts are in painting order.
    let mut parts = sheet.cuts();
    for scale in &sheet.scales {
        parts.extend(named_lanes(setup, &order, scale));
    }
    parts.extend(strips.iter().map(Strip::phases));
    parts.extend(sheet.times(&|at| names.moment(Millis(at))));
    for (stroke, original) in strokes.iter().zip(diagram.strokes()) {
        let says = match is_timed {
            true => strip::sentence(&names, original, &events[stroke.event].fact),
            false => untimed_sentence(&names, original),
        };
        let line = sheet.message::<P>(setup, &order, stroke);
        parts.push(with_tooltip("strokes", says, line));
    }
    let mut unlabeled = strokes.iter().filter(|it| it.from != it.to).count();
    let tooltip = |event: usize| {
        let Event { at, fact, .. } = &events[event];
        dated(cluster, *at, &names.fact(fact).to_string())
    };
    for strip in &strips {
        let labeled = annotate(&mut parts, strip, strips.len(), &tooltip);
        unlabeled = unlabeled.saturating_sub(labeled);
    }
    let (legend, mut height) = sheet.legend(legend(setup, &diagram, &axis, unlabeled));
    parts.extend(legend);
    parts.extend(
        broken_rules(setup)
            .map(|says| Element::new("g", &["legend"]).with(text("says wrong", 20.0, 50.0, says))),
    );
    let (moment, corner) = (
        Moment::new(setup, cluster, Frame::UNMEASURED),
        Point { x: 20.0, y: height },
    );
    let table = final_table(&moment, events, corner, sheet.width - 40.0, shows_table);
    let has_table = table.is_some();
    if let Some((table, table_height)) = table {
        parts.extend(table);
        height += table_height;
    }
    let description = escape(&(introduction(strokes.len()) + summary));
    let size = (sheet.width, height);
    document(&parts, size, title, &description, count, has_table)
}

/// Returns the first sentence of the text alternative of a diagram with `count` messages.
fn introduction(count: usize) -> String {
    t!(
        "A space-time diagram with one lane per process and {count} message."
            | "A space-time diagram with one lane per process and {count} messages."
    )
}

/// Draws the lanes of a strip, and to their left the name of each process, with its role if it has only one.
fn named_lanes(setup: &Setup, order: &Lanes, scale: &TimeScale) -> Vec<Element> {
    let mut parts = vec![strip::lanes(setup, scale)];
    parts.extend(setup.ids().map(|id| {
        let mut roles = setup.spec(id).roles.names();
        let role = roles.next().filter(|_| roles.next().is_none());
        let y = scale.y(order.y(id)) + 19.0;
        Element::default()
            .with(strip::lane_name(setup, order, scale, id, MAX_NAME_LENGTH))
            .with_all(role.map(|role| text("roles", scale.left - 10.0, y, translate(role).into())))
    }));
    parts
}

/// Adds a strip's arrowheads, crosses, labels and marks to `parts`. `strips` is the total number of strips, and
/// `tooltip` describes the event with an index. Returns the number of labeled messages.
fn annotate<P: Described>(
    parts: &mut Vec<Element>,
    strip: &Strip<P>,
    strips: usize,
    tooltip: &dyn Fn(usize) -> String,
) -> usize {
    let (labels, outcomes) = strip.labels(Labels::All(strips));
    let labeled = labels.len();
    parts.extend([strip.arrowheads(), strip.crosses()]);
    parts.extend(
        labels
            .into_iter()
            .chain(outcomes.into_iter().map(|(_, it)| it)),
    );
    let marks = strip.marks.iter();
    parts.extend(
        marks.map(|(mark, fact)| with_tooltip("", tooltip(mark.event), strip.mark(mark, fact))),
    );
    labeled
}

/// Wraps the parts in an SVG file with its style sheets. `description` must already be escaped.
fn document(
    parts: &[Element],
    (width, height): (f64, f64),
    title: &str,
    description: &str,
    processes: usize,
    has_table: bool,
) -> String {
    let body: String = parts.iter().map(|it| markup(it) + "\n").collect();
    let heading = escape(&visible(&fitting(title, 15.0, width - 40.0)));
    let title = escape(&visible(title));
    let (w, h, lang) = (px(width), px(height), lang_attribute());
    let (light, dark) = if has_table {
        (TABLE, TABLE_DARK)
    } else {
        ("", "")
    };
    let class = class_if(processes > MANY_PROCESSES, " class=\"many\"");
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{w}\" height=\"{h}\" \
         viewBox=\"0 0 {w} {h}\" role=\"img\" aria-labelledby=\"t d\"{class}{lang}>\n<title id=\"t\">{title}</title>\n\
         <desc id=\"d\">{description}</desc>\n\
         <style>\n{BASE}{light}{STYLE}@media (prefers-color-scheme: dark) {{\n{BASE_DARK}{dark}{DARK}}}\n</style>\n\
         <rect class=\"paper\" width=\"{w}\" height=\"{h}\"/>\n<text class=\"title\" x=\"20\" y=\"32\">{heading}</text>\n\
         {body}</svg>\n"
    )
}

fn with_tooltip(class: &str, says: String, drawing: Element) -> Element {
    let title = Element::new("title", &[]).with(Element::text(says));
    Element::new("g", &[class]).with_all([title, drawing])
}

/// The layout of the strips on the picture, one below the other.
struct Sheet<'a> {
    axis: &'a Axis,
    scales: Vec<TimeScale>,
    width: f64,
    /// The height of one strip.
    height: f64,
}

impl<'a> Sheet<'a> {
    fn new(axis: &'a Axis, setup: &Setup, down: f64) -> Self {
        let height = setup.processes.len() as f64 * down;
        let names = setup
            .processes
            .iter()
            .map(|spec| shorten_name(&spec.name, MAX_NAME_LENGTH));
        let left = names
            .map(|name| width(&name, 13.0).ceil() + 14.0)
            .fold(LEFT, f64::max);
        let gap = STRIP_GAP - axis.scale.map_or(TIMES_HEIGHT, |_| 0.0);
        let scale = |(index, strip): (usize, &Stretch)| TimeScale {
            left,
            // The extra thousandth keeps a rounding error from hiding what happens at the end of the strip.
            right: left + (units(strip.to) - units(strip.from)) as f64 / UNITS_PER_PIXEL + 0.001,
            start: units(strip.from) as f64,
            across: 1.0 / UNITS_PER_PIXEL,
            top: TOP + index as f64 * (height + gap),
            down,
        };
        let mut scales = Vec::from_iter(axis.strips.iter().enumerate().map(scale));
        let widest = scales
            .iter()
            .map(|it| it.right)
            .fold(left + MAX_STRIP_WIDTH, f64::max);
        if let Some(last) = scales.last_mut() {
            last.right += RIGHT_MARGIN / 2.0;
        }
        Self {
            axis,
            scales,
            width: widest.round() + RIGHT_MARGIN,
            height,
        }
    }

    /// Returns whether the strip with this index shows any of a range, which is in `units`. A single point at a break
    /// belongs to the earlier strip.
    fn has(&self, index: usize, start: u64, end: u64) -> bool {
        let Stretch { from, to } = self.axis.strips[index];
        let (from, to) = (units(from), units(to));
        (index == 0 || end > from) && (start < to || start == to && start == end)
    }

    fn has_message<M>(&self, index: usize, stroke: &Stroke<M>) -> bool {
        if stroke.from != stroke.to {
            return self.has(index, stroke.start, stroke.end);
        }
        // A message from a process to itself is drawn where it is sent, in the strip with the rest of its broadcast.
        let start = stroke.start.min(units(self.axis.width()).saturating_sub(1));
        self.has(index, start, start + 1) || self.scales.len() == 1
    }

    /// Returns the strips that show a range of the axis, each with the x coordinates at which the range starts and
    /// ends in that strip.
    fn parts(&self, Stretch { from, to }: Stretch) -> impl Iterator<Item = (&TimeScale, f64, f64)> {
        let (from, to) = (units(from), units(to));
        let scales = self.scales.iter().enumerate();
        let scales = scales.filter(move |&(index, _)| self.has(index, from, to));
        scales.map(move |(_, scale)| {
            let left = scale.x(from as f64).max(scale.left);
            (scale, left, scale.x(to as f64).min(scale.right))
        })
    }

    /// Draws a message in every strip that shows it.
    fn message<P: Described>(
        &self,
        setup: &Setup,
        order: &Lanes,
        stroke: &Stroke<P::Message>,
    ) -> Element {
        let scales = self.scales.iter().enumerate();
        let scales = scales.filter(|&(index, _)| self.has_message(index, stroke));
        let mut lines = scales
            .map(|(_, scale)| (stroke, segment(&order.place(stroke), scale)))
            .peekable();
        match lines.peek().filter(|_| stroke.from == stroke.to) {
            // A message from a process to itself has no length, so draw it as a circle.
            Some((_, line)) => {
                Element::circle(&strip::classes::<P>(setup, stroke), line.start, 5.0)
            }
            None => strip::strokes::<P>(setup, &mut lines),
        }
    }

    /// Draws a shaded band for each idle period that is shortened.
    fn cuts(&self) -> Vec<Element> {
        let mut all = Vec::new();
        for cut in &self.axis.cuts {
            all.extend(self.parts(cut.stretch).map(|(scale, left, right)| {
                let [left, top, right, high] = [left, scale.top, right, self.height].map(px);
                let area =
                    Element::path(&["cut"], &format!("M{left} {top}H{right}v{high}H{left}z"));
                with_tooltip(
                    "",
                    t!("nothing happens for {time} ms", time = cut.time),
                    area,
                )
            }));
        }
        all
    }

    /// Draws the time labels below the lanes: first those of the instants that the axis widens to make room for their
    /// events, then as many round times as fit.
    fn times(&self, moment: &dyn Fn(u64) -> String) -> Vec<Element> {
        let ticks = self.axis.ticks().into_iter();
        let ticks = ticks.map(|(at, time)| (Stretch { from: at, to: at }, time));
        let (mut all, mut taken) = (Vec::new(), Vec::<Stretch>::new());
        for (stretch, time) in self.axis.instants().into_iter().chain(ticks) {
            for (scale, left, right) in self.parts(stretch) {
                let (says, x) = (moment(time), (left + right) / 2.0);
                // Estimate half of the label's width, and skip the label if it would overlap an earlier one.
                let (place, half) = (
                    scale.time(x) / UNITS_PER_PIXEL,
                    3.6 * columns(&says) as f64 + 4.0,
                );
                let (from, to) = (place - half, place + half);
                let next = taken.partition_point(|other| other.to < from);
                if taken.get(next).is_none_or(|other| other.from >= to) {
                    taken.insert(next, Stretch { from, to });
                    let y = scale.top + self.height;
                    let bracket = format!("M{} {}v6H{}v-6", px(left), px(y), px(right));
                    all.extend([
                        Element::path(&["axis"], &bracket),
                        text("soft", x.min(self.width - half), y + 20.0, says),
                    ]);
                }
            }
        }
        all
    }

    /// Lays out the legend below the strips, in as many columns as fit. Also returns the height of the whole drawing.
    fn legend(&self, entries: Vec<(Element, String)>) -> (Vec<Element>, f64) {
        let bottom = self.scales.last().map_or(TOP, |it| it.top) + self.height;
        let bottom = bottom - self.axis.scale.map_or(TIMES_HEIGHT, |_| 0.0);
        let columns = ((self.width - 20.0) / LEGEND_ENTRY_WIDTH).max(1.0) as usize;
        let height = bottom + 46.0 + 24.0 * entries.len().div_ceil(columns) as f64;
        let entry = |(index, (sample, says))| {
            let at = Point {
                x: 20.0 + LEGEND_ENTRY_WIDTH * (index % columns) as f64,
                y: bottom + 54.0 + 24.0 * (index / columns) as f64,
            };
            let entry = Element::new("g", &["legend"]).placed(at, 1.0);
            entry.with_all([sample, text("soft", 64.0, 4.0, says)])
        };
        (entries.into_iter().enumerate().map(entry).collect(), height)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::built_in;
    use crate::simulation::Command;

    #[test]
    fn a_run_with_two_ballots_ends_with_its_table() {
        let svg = |id| write(&Played::of(built_in(id).unwrap()).unwrap());
        assert!(svg("late-proposer").contains(">highest reported to 1.Q, adopted<"));
        assert!(!svg("hello").contains(">earlier vote<"));
    }

    #[test]
    fn description_keeps_the_punctuation_of_values() {
        let mut scenario = built_in("hello").unwrap();
        let process = scenario.setup.id_of("P").unwrap();
        let value = "wait... what..?".into();
        scenario.script = vec![(Millis(0), Command::Propose { process, value })];
        let svg = write(&Played::of(scenario).unwrap());
        assert!(svg.contains("“wait... what..?” is chosen"), "{svg}");
    }
}
