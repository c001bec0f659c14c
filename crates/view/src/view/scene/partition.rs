//! Draws a partition. Its sign is a pair of scissors on a divider, if one separates the sides. Otherwise a minority
//! is marked as cut off, or else each process has a sign that names its side.
//!
//! The `w` and `h` of an [`Area`] are half sizes.

use crate::base::{ProcessId, t};
use crate::view::area::Area;
use crate::view::element::{Element, ORIGIN, class_if};
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape, Way, length, within};
use crate::view::network::divider::Divider;
use crate::view::wall::{Split, Wall};

use super::text::line;

/// A pair of scissors, 10 pixels wide and centered on the origin.
const SCISSORS: &str =
    "M-2-1.7L4.5 4M-2 1.7L4.5-4M-2-1.7a1.8 1.8 0 1 1 .1-.1M-2 1.7a1.8 1.8 0 1 0 .1.1";
/// Half the height of a sign, before magnification.
const HALF_HEIGHT: f64 = 8.0;
/// Half the width of a sign with a text.
const HALF_WIDTH: f64 = 23.0;
/// The magnification of the sign on the divider.
const DIVIDER_SCALE: f64 = 1.5;
/// The distance between the positions that are tried for it.
const STEP: f64 = 4.0;

/// The sign of a partition.
pub struct Sign {
    pub area: Area,
    kind: SignKind,
}

#[derive(Clone, Copy)]
enum SignKind {
    /// It stands on the divider.
    Scissors,
    /// Its process is on the smaller of two sides.
    CutOff,
    /// Its process is on the side with this number, from 1.
    Side(usize),
}

/// The drawing of a partition.
#[derive(Default)]
pub struct Partition {
    /// The divider, if there is one.
    pub line: Element,
    /// The straight pieces that approximate it.
    pub walls: Vec<Wall>,
    pub signs: Vec<Sign>,
}

/// Draws the divider, if there is one, and places the signs. A network without a partition has neither.
pub fn draw(split: &Split, figures: &[(Point, Shape)], frame: Frame) -> Partition {
    let extent = |figure| frame.extent(figure);
    let size = Point {
        x: frame.width,
        y: frame.height,
    };
    let bent = |one: &[ProcessId], other: &[ProcessId], area: &dyn Fn((Point, Shape)) -> Area| {
        let areas = |side: &[ProcessId]| {
            Vec::from_iter(side.iter().map(|id| area(figures[usize::from(id.0)])))
        };
        Divider::between(&areas(one), &areas(other), size)
    };
    let divider = match (split.wall, &split.sides[..]) {
        (_, [] | [_]) => return Default::default(),
        (Some(wall), _) => Some((
            format!("M{}L{}", wall.start, wall.end),
            vec![wall],
            places_on(wall),
        )),
        // A divider crosses a caption only if it has to.
        (None, [one, other]) => bent(one, other, &extent)
            .or_else(|| bent(one, other, &Area::around))
            .map(|divider| (divider.path(), divider.walls(), divider.sign_places())),
        _ => None,
    };
    let Some((path, walls, places)) = divider else {
        return Partition {
            signs: on_processes(split, figures, frame),
            ..Partition::default()
        };
    };
    let half = HALF_HEIGHT * DIVIDER_SCALE;
    let is_free = |area: &Area| {
        let mut taken = figures.iter().copied().map(extent);
        area.is_inside((size.x, size.y)) && taken.all(|other| area.covers(&other) == 0.0)
    };
    let mut areas = places.into_iter().map(|at| Area {
        at,
        w: half,
        h: half,
    });
    let sign = areas.find(is_free).map(|area| Sign {
        area,
        kind: SignKind::Scissors,
    });
    Partition {
        line: Element::default().with(Element::path(&["wall"], &path)),
        walls,
        signs: Vec::from_iter(sign),
    }
}

/// Returns a sign for each process on the smaller of two sides, or else for every process.
fn on_processes(split: &Split, figures: &[(Point, Shape)], frame: Frame) -> Vec<Sign> {
    let mut signs = Vec::new();
    for (side, members) in (1..).zip(&split.sides) {
        let kind = match &split.sides[..] {
            [one, other] if members.len() > one.len().min(other.len()) => continue,
            [one, other] if one.len() != other.len() => SignKind::CutOff,
            _ => SignKind::Side(side),
        };
        signs.extend(members.iter().map(|id| Sign {
            area: on_process(figures[usize::from(id.0)], frame),
            kind,
        }));
    }
    signs
}

/// Returns the points on a straight divider at which its sign may stand, from its ends inward.
fn places_on(Wall { start, end, .. }: Wall) -> Vec<Point> {
    let half = HALF_HEIGHT * DIVIDER_SCALE;
    let long = length(end.x - start.x, end.y - start.y);
    let distances = (0..40).map(|step| (half + STEP * f64::from(step + 1)) / long);
    let shares = distances.flat_map(|share| [1.0 - share, share]);
    shares.map(|share| Way { start, end }.at(share)).collect()
}

/// Returns the area of the sign on a process: on an edge of a card, or else above the shape, clear of captions.
fn on_process(figure: (Point, Shape), frame: Frame) -> Area {
    let Area { at, w, h } = Area::around(figure);
    let scale = if frame.has_captions() { 1.0 } else { 0.6 };
    let (half_width, half_height) = (HALF_WIDTH * scale, HALF_HEIGHT * scale);
    let is_crowd = frame.cards().is_none() && !frame.has_ring();
    let (right, down) = if frame.cards().is_some() && matches!(figure.1, Shape::Diamond(_)) {
        // Above a learner, it would meet the sign of a card.
        (w + half_width * 0.75, 0.0)
    } else if is_crowd || frame.text_below(figure).is_some() {
        // A box has its name close to its corners.
        let lift = if matches!(figure.1, Shape::Box(..)) {
            0.9
        } else {
            0.3
        };
        (0.7 * w, -h - half_height * lift)
    } else if frame.cards().is_some() && !frame.upright() {
        // Between the cards of a column, it could belong to either. A tall card has text up to its sides.
        let beside = w + half_width * if w > h { 0.75 } else { 1.0 };
        let has_room = at.x + beside + half_width <= frame.width;
        (if has_room { beside } else { -beside }, 0.0)
    } else {
        (0.0, h + half_height * 0.75)
    };
    Area {
        at: Point {
            x: within(at.x + right, half_width, frame.width - half_width),
            y: within(at.y + down, half_height, frame.height - half_height),
        },
        w: half_width,
        h: half_height,
    }
}

impl Sign {
    /// Draws the sign. Every second side has filled signs, so that two sides differ at a glance.
    pub fn draw(&self) -> Element {
        let scale = self.area.h / HALF_HEIGHT;
        let plate = Area {
            at: ORIGIN,
            w: self.area.w / scale,
            h: HALF_HEIGHT,
        };
        let text = |text: String| line("", Point { x: 0.0, y: 4.2 }, Element::text(text));
        let (content, is_filled) = match self.kind {
            SignKind::Scissors => (
                Element::path(&[], SCISSORS).placed(Point { x: 0.3, y: 0.0 }, 1.0),
                false,
            ),
            SignKind::CutOff => (text(t!("a process" @ "cut off").into()), true),
            SignKind::Side(side) => (text(t!("side {side}")), side.is_multiple_of(2)),
        };
        Element::new("g", &["parted", class_if(is_filled, "even")])
            .placed(self.area.at, scale)
            .with(Element::rectangle(&[], plate, HALF_HEIGHT))
            .with(content)
    }
}
