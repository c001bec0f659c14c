//! Finds a position for a *note*, a caption that floats over the *stage*, the picture of a cluster. The web page does
//! not use this module; it remains because it is public API.
//!
//! Each position has a cost, and the lowest wins. Lengths are pixels, and the `w` and `h` of an [`Area`] are half
//! sizes.

use crate::base::ProcessId;
use crate::scenario::{About, Beat, LESSONS, Scenario};
use crate::simulation::Cluster;

use crate::view::area::Area;
use crate::view::flights::Flight;
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape, length, within};
use crate::view::letters::{bold_width, width};
use crate::view::partial_quorums::partial_quorums;
use crate::view::wall::{Split, Wall};

/// The narrowest stage on which a note floats. On a narrower one, it goes above the stage.
pub const NARROWEST: f64 = 1_000.0;
/// The extra height of a scenario's last note, for the button that leads on from it.
const BUTTON_HEIGHT: f64 = 58.0;
/// The extra height of a lesson's last note, for its summary.
const SUMMARY_HEIGHT: f64 = 58.0;
/// The widths to try for a note, best first.
const WIDTHS: [f64; 7] = [440.0, 400.0, 360.0, 320.0, 280.0, 250.0, 520.0];
/// The distance between the positions that are tried.
const STEP: f64 = 12.0;
/// The gap between the note and the edge of the stage or anything on it.
const GAP: f64 = 12.0;
/// The distance from a quorum's outline to its members.
const OUTLINE: f64 = 10.0;
/// The font size of the note's text.
const FONT_SIZE: f64 = 21.0;
/// The width of the note's serif font, relative to the font for which text widths are estimated.
const SERIF: f64 = 0.96;
/// The height of a line of text.
const LINE: f64 = 30.0;
/// The font size of the note's title.
const TITLE_FONT_SIZE: f64 = 13.0;
/// The height of a line of the title.
const TITLE_LINE: f64 = 22.0;
/// The width of the vertical line at the note's side, including its gap to the text.
const MARGIN: f64 = 16.0;
/// The cost of displacing a message.
const MOVE_COST: f64 = 1_500.0;
/// The cost of each process or text that is crossed by the line from the note to its *subject*: a process or message
/// that the note is about.
const CROSSING_COST: f64 = 90.0;
/// The cost of overlapping the outline of a quorum or a partition.
const OUTLINE_COST: f64 = 150.0;
/// The cost of covering something that cannot move. Each covered square pixel adds 1.
const COVER_COST: f64 = 10_000.0;

/// The content of a note, which determines its size.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct NoteText {
    /// Its title.
    pub title: String,
    /// Its text.
    pub text: String,
    /// The extra height for the elements below the text, in pixels.
    pub more: f64,
}

/// The position of a note, in pixels of the stage.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct NotePlace {
    /// The note's rectangle.
    pub area: Area,
    /// The line from the note's edge to its subject, if it has one.
    pub line: Option<(Point, Point)>,
}

impl NoteText {
    /// Returns the content of the note at the lesson step `beats[index]`.
    pub fn of(scenario: &Scenario, index: usize, beats: &[Beat]) -> Self {
        let note = &scenario.notes[beats[index].note];
        let is_last = index + 1 == beats.len();
        let is_lesson = LESSONS.iter().any(|lesson| lesson.id == scenario.id);
        Self {
            title: scenario.filled_in(&note.title),
            text: scenario.filled_in(&note.text),
            more: match (is_last, is_lesson) {
                (false, _) => 0.0,
                (true, false) => BUTTON_HEIGHT,
                (true, true) => BUTTON_HEIGHT + SUMMARY_HEIGHT,
            },
        }
    }

    /// Returns the note's height at this width.
    fn height(&self, wide: f64) -> f64 {
        let room = wide - MARGIN;
        let lines = |text: &str, width_of: &dyn Fn(&str) -> f64| {
            // Start with a full line, so that the first word opens a new one.
            let (mut lines, mut at) = (0.0, f64::MAX);
            for word in text.split_whitespace() {
                let word = width_of(word);
                let space = width_of(" ");
                // A word that is longer than a line continues on the next lines.
                if at + space + word > room {
                    (lines, at) = (lines + (word / room).ceil().max(1.0), word);
                } else {
                    at += space + word;
                }
            }
            lines
        };
        let title = lines(&self.title, &|word| bold_width(word, TITLE_FONT_SIZE)) * TITLE_LINE;
        let text = lines(&self.text, &|word| width(word, FONT_SIZE) * SERIF) * LINE;
        title + text + self.more
    }
}

/// Places a note and the paused messages so that they do not overlap.
///
/// `rest` lays out the messages, avoiding the areas that it is given. `figures` has the center and outline of each
/// process, and `written` has the areas that hold text. The note also tries to avoid the `outlines` of quorums and
/// partitions, because they would make the note hard to read.
pub fn around_note(
    rest: impl Fn(&[Area]) -> Vec<Flight>,
    frame: Frame,
    figures: &[(Point, Shape)],
    written: &[Area],
    outlines: &[Area],
    (text, about): (&NoteText, &[About]),
) -> (Vec<Flight>, NotePlace) {
    // The positions of the note and the messages depend on each other, so first lay out the messages without the note.
    let before = rest(written);
    let size = (frame.width, frame.height);
    let labels = |flights: &[Flight]| -> (Vec<Area>, Vec<Area>) {
        let meant = |flight: &&Flight| about.contains(&About::Message(flight.envelope.id));
        let area = |flight: &Flight| flight.label_area(flight.pose.at);
        let (meant, others): (Vec<&Flight>, Vec<&Flight>) = flights.iter().partition(meant);
        (
            meant.into_iter().map(area).collect(),
            others.into_iter().map(area).collect(),
        )
    };
    let nodes = |is_subject: bool| {
        let figures = figures.iter().enumerate();
        let meant = figures.filter(move |(index, _)| {
            let mut about = about.iter();
            is_subject
                == about
                    .any(|about| matches!(about, About::Process(id) if usize::from(id.0) == *index))
        });
        meant.map(|(_, &figure)| Area::around(figure))
    };
    // The note must not cover its own subject either.
    let taken: Vec<Area> = nodes(true)
        .chain(nodes(false))
        .chain(written.iter().copied())
        .collect();
    let subjects = |flights: &[Flight]| -> Vec<Area> {
        // If the note is about both a process and a message, point at the message, which is the more recent event.
        let (meant, _) = labels(flights);
        match meant.is_empty() {
            true => nodes(true).collect(),
            false => meant,
        }
    };
    let movable: Vec<Area> = {
        let (meant, others) = labels(&before);
        meant.into_iter().chain(others).collect()
    };
    let others = Others {
        about: &subjects(&before),
        taken: &taken,
        outlines,
        movable: &movable,
    };
    let area = note_place(size, text, others);
    let mut written = written.to_vec();
    // Keep messages far enough away that the line from the note to a message is visible.
    written.push(area.grown(GAP));
    // Laying out the messages again may move all of them, so do that only if the note covers one.
    let after = match movable
        .iter()
        .any(|label| area.grown(GAP).covers(label) > 0.0)
    {
        true => rest(&written),
        false => before,
    };
    let line = line(area, &subjects(&after), &taken);
    (after, NotePlace { area, line })
}

/// The other things on the stage, which decide where a note goes.
#[derive(Clone, Copy)]
struct Others<'a> {
    /// The note's subjects.
    about: &'a [Area],
    /// The processes and texts, which cannot move.
    taken: &'a [Area],
    /// The bounding boxes of quorums and of a partition's wall.
    outlines: &'a [Area],
    /// The messages, which can move out of the way.
    movable: &'a [Area],
}

/// Returns the position with the lowest cost for a note on a stage of this size.
fn note_place((width, height): (f64, f64), text: &NoteText, others: Others) -> Area {
    let Others {
        about,
        taken,
        outlines,
        movable,
    } = others;
    // Try at most a hundred columns, because this runs at every pause.
    let step = STEP.max(width / 100.0);
    let mut best: Option<(f64, Area)> = None;
    for (index, wide) in WIDTHS.into_iter().enumerate() {
        let wide = wide.min(width - 2.0 * GAP);
        let (w, h) = (wide / 2.0, text.height(wide) / 2.0);
        let mut y = h + GAP;
        loop {
            let mut x = w + GAP;
            // Allow half a pixel, so that rounding does not reject a note that is as wide as the stage.
            while x + w + GAP <= width + 0.5 {
                let at = Point { x, y };
                let area = Area { at, w, h };
                let room = area.grown(GAP);
                // Prefer the earlier widths, and penalize hanging over the bottom edge.
                let mut cost = 24.0 * index as f64 + (y + h - height).max(0.0) * COVER_COST;
                for other in taken {
                    cost += match room.covers(other) {
                        0.0 => 0.0,
                        covered => COVER_COST + covered,
                    };
                }
                // The remaining costs are expensive to compute, so skip them if the position is already worse than the
                // best.
                let enough = best.map_or(f64::MAX, |(least, _)| least);
                if cost < enough {
                    let among = |areas: &[Area]| {
                        let covered = areas.iter().filter(|other| room.covers(other) > 0.0);
                        covered.count() as f64
                    };
                    cost += MOVE_COST * among(movable) + OUTLINE_COST * among(outlines);
                    cost += match line(area, about, taken) {
                        Some(line) => {
                            line_length(line) + CROSSING_COST * crossed(line, taken, about)
                        }
                        // A note without a subject prefers the top right corner.
                        None => y + (width - x) * 0.3,
                    };
                    if cost < enough {
                        best = Some((cost, area));
                    }
                }
                x += step;
            }
            y += step;
            // Test at the end of the loop, so that a note that is taller than the stage is still tried once, at the
            // top.
            if y + h + GAP > height {
                break;
            }
        }
    }
    best.map_or(
        Area {
            at: Point { x: 0.0, y: 0.0 },
            w: 0.0,
            h: 0.0,
        },
        |(_, area)| area,
    )
}

fn line_length((from, to): (Point, Point)) -> f64 {
    length(to.x - from.x, to.y - from.y)
}

/// Counts the `taken` areas that a line crosses, apart from the note's subjects.
fn crossed((from, to): (Point, Point), taken: &[Area], about: &[Area]) -> f64 {
    const STEPS: usize = 12;
    let point = |step: usize| {
        let share = step as f64 / STEPS as f64;
        Area {
            at: Point {
                x: from.x + (to.x - from.x) * share,
                y: from.y + (to.y - from.y) * share,
            },
            w: 1.0,
            h: 1.0,
        }
    };
    let others = taken.iter().filter(|area| !about.contains(area));
    // Skip the two ends, which touch the note and its subject.
    let crosses = |area: &&Area| (1..STEPS).any(|step| point(step).covers(area) > 0.0);
    others.filter(crosses).count() as f64
}

/// Returns the shortest line from the edge of a note to one of its subjects, preferring one that crosses nothing.
fn line(note: Area, about: &[Area], taken: &[Area]) -> Option<(Point, Point)> {
    let lines = about.iter().map(|area| {
        let near = |from: Point, to: &Area| Point {
            x: within(from.x, to.at.x - to.w, to.at.x + to.w),
            y: within(from.y, to.at.y - to.h, to.at.y + to.h),
        };
        let from = near(area.at, &note);
        (from, near(from, area))
    });
    let cost =
        |line: &(Point, Point)| line_length(*line) + CROSSING_COST * crossed(*line, taken, about);
    lines.min_by(|one, other| cost(one).total_cmp(&cost(other)))
}

/// Returns the bounding boxes of the quorums' outlines, and rectangles that cover a partition's wall.
pub fn spans(cluster: &Cluster, frame: Frame, figures: &[(Point, Shape)]) -> Vec<Area> {
    let span = |members: &[ProcessId]| {
        let areas = members
            .iter()
            .map(|id| Area::around(figures[usize::from(id.0)]));
        areas
            .reduce(|one, other| one.with(&other))
            .map(|area| area.grown(OUTLINE))
    };
    let all = partial_quorums(cluster);
    let quorums = all.iter().filter_map(|quorum| span(&quorum.members));
    let split = Split::of(cluster, |id| figures[usize::from(id.0)], frame);
    let wall = split.wall.iter().flat_map(Wall::areas);
    quorums.chain(wall).collect()
}
