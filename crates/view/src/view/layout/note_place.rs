//! Where a floating caption would stand on the stage. The page does not use it; it remains for released programs.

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

/// On a stage that is narrower the note stands on top of it.
pub const NARROWEST: f64 = 1_000.0;
/// How much higher the last note is: a button leads on, and after a lesson it is said what was seen.
const LEADS: f64 = 58.0;
const SEEN: f64 = 58.0;
/// How wide the note may be, its favourite first: where there is little room it is narrow and high.
const WIDTHS: [f64; 7] = [440.0, 400.0, 360.0, 320.0, 280.0, 250.0, 520.0];
/// From one place that is tried to the next.
const STEP: f64 = 12.0;
/// How far it stays away from the edge of the stage, and from what is there.
const GAP: f64 = 12.0;
/// How far outlines of quorums are from their members.
const OUTLINE: f64 = 10.0;
/// The letters of its text, how wide they are beside those that are measured, and a line.
const LETTERS: f64 = 21.0;
const SERIF: f64 = 0.96;
const LINE: f64 = 30.0;
/// Those of its title, with a line of them.
const TITLE: f64 = 13.0;
const TITLE_LINE: f64 = 22.0;
/// The line beside it, and the room between both.
const MARGIN: f64 = 16.0;
/// What it costs to drive away a message, and for a line to cross something.
const MOVED: f64 = 1_500.0;
const CROSSED: f64 = 90.0;
/// What it costs to be written across an outline.
const ACROSS: f64 = 150.0;
/// What it costs to cover something that stays where it is, beside each square pixel of it.
const COVERED: f64 = 10_000.0;

/// What a note says, as far as its size follows from it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct NoteText {
    /// Its title.
    pub title: String,
    /// Its text.
    pub text: String,
    /// How much higher it is because of what stands below the text.
    pub more: f64,
}

/// Where a note stands, in pixels of the stage.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct NotePlace {
    /// What it covers.
    pub area: Area,
    /// From its edge to what it speaks of, if there is something.
    pub line: Option<(Point, Point)>,
}

impl NoteText {
    /// What a beat of a scenario says.
    pub fn of(scenario: &Scenario, index: usize, beats: &[Beat]) -> Self {
        let note = &scenario.notes[beats[index].note];
        let is_last = index + 1 == beats.len();
        let is_lesson = LESSONS.iter().any(|lesson| lesson.id == scenario.id);
        Self {
            title: scenario.filled_in(&note.title),
            text: scenario.filled_in(&note.text),
            more: match (is_last, is_lesson) {
                (false, _) => 0.0,
                (true, false) => LEADS,
                (true, true) => LEADS + SEEN,
            },
        }
    }

    /// How high it is, if it is so wide.
    fn height(&self, wide: f64) -> f64 {
        let room = wide - MARGIN;
        let lines = |text: &str, of: &dyn Fn(&str) -> f64| {
            // Full before it begins, so that the first word opens the first line.
            let (mut lines, mut at) = (0.0, f64::MAX);
            for word in text.split_whitespace() {
                let word = of(word);
                let space = of(" ");
                // A word that is longer than a line goes on in the next ones.
                if at + space + word > room {
                    (lines, at) = (lines + (word / room).ceil().max(1.0), word);
                } else {
                    at += space + word;
                }
            }
            lines
        };
        let title = lines(&self.title, &|word| bold_width(word, TITLE)) * TITLE_LINE;
        let text = lines(&self.text, &|word| width(word, LETTERS) * SERIF) * LINE;
        title + text + self.more
    }
}

/// The messages at rest and the note that speaks of some of them, so that neither is over the other.
///
/// `rest` finds the messages a place where these areas are taken by what is written. The outlines are of
/// quorums and of a wall, across which one reads badly.
pub fn around_note(
    rest: impl Fn(&[Area]) -> Vec<Flight>,
    frame: Frame,
    figures: &[(Point, Shape)],
    written: &[Area],
    outlines: &[Area],
    (text, about): (&NoteText, &[About]),
) -> (Vec<Flight>, NotePlace) {
    // First as if there were no note: its place depends on where these are, and theirs on the note.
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
    let nodes = |of: bool| {
        let figures = figures.iter().enumerate();
        let meant = figures.filter(move |(index, _)| {
            let mut about = about.iter();
            of == about
                .any(|about| matches!(about, About::Process(id) if usize::from(id.0) == *index))
        });
        meant.map(|(_, &figure)| Area::around(figure))
    };
    // Also what the note speaks of must stay readable beside it.
    let taken: Vec<Area> = nodes(true)
        .chain(nodes(false))
        .chain(written.iter().copied())
        .collect();
    let subjects = |flights: &[Flight]| -> Vec<Area> {
        // Of a process and its message the message is what has just happened.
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
    // So far away that a line to it can be seen.
    written.push(area.grown(GAP));
    // Finding places again may move all of them, so that is done only if the note is over one.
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

/// What is on a stage beside a note.
#[derive(Clone, Copy)]
struct Others<'a> {
    /// What it speaks of.
    about: &'a [Area],
    /// What stays where it is.
    taken: &'a [Area],
    /// What quorums span, and a wall.
    outlines: &'a [Area],
    /// What can make room.
    movable: &'a [Area],
}

/// The best place of a note on a stage of this size.
fn note_place((width, height): (f64, f64), text: &NoteText, others: Others) -> Area {
    let Others {
        about,
        taken,
        outlines,
        movable,
    } = others;
    // A wide stage has no more columns to try than a hundred: this runs at each still moment.
    let step = STEP.max(width / 100.0);
    let mut best: Option<(f64, Area)> = None;
    for (index, wide) in WIDTHS.into_iter().enumerate() {
        let wide = wide.min(width - 2.0 * GAP);
        let (w, h) = (wide / 2.0, text.height(wide) / 2.0);
        let mut y = h + GAP;
        loop {
            let mut x = w + GAP;
            // Half a pixel to spare: a note as wide as the stage must not fail for the rounding.
            while x + w + GAP <= width + 0.5 {
                let at = Point { x, y };
                let area = Area { at, w, h };
                let room = area.grown(GAP);
                let mut cost = 24.0 * index as f64 + (y + h - height).max(0.0) * COVERED;
                for other in taken {
                    cost += match room.covers(other) {
                        0.0 => 0.0,
                        covered => COVERED + covered,
                    };
                }
                // What follows takes longest, and is not asked where the place is worse already.
                let enough = best.map_or(f64::MAX, |(least, _)| least);
                if cost < enough {
                    let among = |areas: &[Area]| {
                        let covered = areas.iter().filter(|other| room.covers(other) > 0.0);
                        covered.count() as f64
                    };
                    cost += MOVED * among(movable) + ACROSS * among(outlines);
                    cost += match line(area, about, taken) {
                        Some(line) => long(line) + CROSSED * crossed(line, taken, about),
                        // What speaks of everything stands at the top, to the right.
                        None => y + (width - x) * 0.3,
                    };
                    if cost < enough {
                        best = Some((cost, area));
                    }
                }
                x += step;
            }
            y += step;
            // Asked at the end: a note that is higher than the stage is tried once, at the top.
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

fn long((from, to): (Point, Point)) -> f64 {
    length(to.x - from.x, to.y - from.y)
}

/// How many of these a line crosses, but for what it leads to.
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
    // Its two ends touch the note and the subject, and cross neither.
    let crosses = |area: &&Area| (1..STEPS).any(|step| point(step).covers(area) > 0.0);
    others.filter(crosses).count() as f64
}

/// The shortest line from the edge of a note to something that it speaks of, if possible across
/// nothing else.
fn line(note: Area, about: &[Area], taken: &[Area]) -> Option<(Point, Point)> {
    let lines = about.iter().map(|area| {
        let near = |from: Point, to: &Area| Point {
            x: within(from.x, to.at.x - to.w, to.at.x + to.w),
            y: within(from.y, to.at.y - to.h, to.at.y + to.h),
        };
        let from = near(area.at, &note);
        (from, near(from, area))
    });
    let cost = |line: &(Point, Point)| long(*line) + CROSSED * crossed(*line, taken, about);
    lines.min_by(|one, other| cost(one).total_cmp(&cost(other)))
}

/// The rectangles that the outlines of quorums span, and those of a wall.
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
