//! Maps the *plane*, on which a scenario stores its processes' positions, to the pixels of the *stage*, the picture of
//! the cluster. It also handles zooming and panning, and decides how large processes are.
//!
//! Processes are drawn in one of three ways: as *cards* (boxes that list their state) if there are few, as a *crowd* of
//! small shapes if cards do not fit, or in a *ring* of cards or circles for Multi-Paxos.

use crate::scenario::{PLANE_HEIGHT, PLANE_WIDTH, Place};
use crate::simulation::{ProcessSpec, Roles};
use crate::view::area::Area;
use crate::view::arrange::{ACCEPTOR_X, in_bow};
use crate::view::cards::{
    Cards, Edge, ExtraRows, Form, MIN_MARGIN, MOST, NARROW, are_servers, cards_with, inside,
    is_upright, on_canvas, parts,
};
use crate::view::face::round::caption_area;
use crate::view::geometry::{Point, Shape, within};
use crate::view::ring::{self, Ring};

/// The highest zoom factor.
pub const CLOSEST: f64 = 8.0;

/// The zoom and pan of the stage.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct View {
    /// The zoom factor, from 1 (everything is visible) to [`CLOSEST`].
    pub scale: f64,
    /// The point in the middle of the view, as fractions of the unzoomed stage, from 0 to 1.
    pub centre: Point,
}

impl Default for View {
    fn default() -> Self {
        Self {
            scale: 1.0,
            centre: Point { x: 0.5, y: 0.5 },
        }
    }
}

impl View {
    /// Clamps the view, so that it shows nothing outside the unzoomed stage.
    fn clamped(self) -> Self {
        let scale = within(self.scale, 1.0, CLOSEST);
        // Half of the visible part lies on each side of the center.
        let margin = 0.5 / scale;
        let inside = |part: f64| within(part, margin, 1.0 - margin);
        Self {
            scale,
            centre: Point {
                x: inside(self.centre.x),
                y: inside(self.centre.y),
            },
        }
    }

    /// Zooms by the factor `by`, keeping the point `about` fixed. That point is in fractions of the stage's size.
    pub fn zoomed(self, by: f64, about: Point) -> Self {
        // Move the center by the clamped factor, not the requested one. Otherwise the view would keep sliding at the
        // zoom limit.
        let scale = within(self.scale * by, 1.0, CLOSEST);
        let shift =
            |centre: f64, about: f64| centre + (about - 0.5) * (1.0 / self.scale - 1.0 / scale);
        Self {
            scale,
            centre: Point {
                x: shift(self.centre.x, about.x),
                y: shift(self.centre.y, about.y),
            },
        }
        .clamped()
    }

    /// Moves the content by this offset, in fractions of the stage's size.
    pub fn panned(self, by: Point) -> Self {
        Self {
            centre: Point {
                x: self.centre.x - by.x / self.scale,
                y: self.centre.y - by.y / self.scale,
            },
            ..self
        }
        .clamped()
    }
}

/// The size of the stage, the part of the plane that it shows, and the size of its processes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Frame {
    /// The width of the stage, in CSS pixels.
    pub width: f64,
    /// The height of the stage, in CSS pixels.
    pub height: f64,
    /// The zoom and pan.
    pub view: View,
    /// The number of processes. The more there are, the smaller they are drawn.
    pub processes: usize,
    /// The size at which no two processes touch in the unzoomed view, as a fraction of the full size.
    pub apart: f64,
    /// The top left and bottom right corners of the part of the plane that the stage spans.
    pub area: (Place, Place),
    /// The margins.
    edge: Edge,
    /// The form of the cards, if processes are drawn as cards.
    cards: Option<Cards>,
    extra_rows: ExtraRows,
    /// Whether the processes stand in a ring, which has no direction to turn.
    has_servers: bool,
    /// The sizes of servers and clients, if the stage shows Multi-Paxos.
    ring: Option<Ring>,
}

/// The corners of the whole plane.
pub(crate) const PLANE: (Place, Place) = (
    Place { x: 0.0, y: 0.0 },
    Place {
        x: PLANE_WIDTH,
        y: PLANE_HEIGHT,
    },
);
/// The smallest fraction of the plane's width and height that a stage spans, however close its processes are.
pub(crate) const LEAST_AREA: f64 = 0.5;

/// The margins for a crowd's shapes and the captions below them.
const EDGE: Edge = [44.0, 62.0, 92.0, 62.0];
/// The margins on a narrow stage.
const SMALL_EDGE: Edge = [36.0, 52.0, 76.0, 52.0];

/// The horizontal distance in pixels that two full-size processes need.
const MIN_DISTANCE_X: f64 = 84.0;
/// The vertical distance in pixels that two full-size processes need, without their captions.
const MIN_DISTANCE_Y: f64 = 72.0;
/// The height of two caption lines, in pixels.
const CAPTIONS_HEIGHT: f64 = 36.0;
/// The smallest fraction of the full size to which processes shrink because two of them are close together.
const MIN_SIZE: f64 = 0.45;
/// The number of processes above which they may shrink further, down to `MIN_CROWD_SIZE`.
const LARGE_CROWD: usize = 40;
const MIN_CROWD_SIZE: f64 = 0.2;
/// The most processes that keep their captions down to the size `MIN_SIZE`.
const MAX_SMALL_CLUSTER: usize = 10;
/// The size above which a larger cluster has room for captions, as a fraction of the full size.
const MIN_CAPTIONED_SIZE: f64 = 0.6;

impl Frame {
    /// A default size, for a stage that has not been measured yet.
    pub const UNMEASURED: Self = Self::new(1000.0, 560.0);

    /// Creates an unzoomed stage of this size, which spans the whole plane and has no processes yet.
    pub const fn new(width: f64, height: f64) -> Self {
        Self {
            width,
            height,
            view: View {
                scale: 1.0,
                centre: Point { x: 0.5, y: 0.5 },
            },
            processes: 0,
            apart: 1.0,
            area: PLANE,
            edge: if width < NARROW { SMALL_EDGE } else { EDGE },
            cards: None,
            extra_rows: ExtraRows::NONE,
            ring: None,
            has_servers: false,
        }
    }

    /// Fits the stage to these processes: it spans only the part of the plane that they occupy, and draws them as cards
    /// if those fit. The cards' size depends on the default positions, so a card shrinks only if it would
    /// otherwise touch another.
    pub fn of(mut self, processes: &[ProcessSpec], places: &[Place]) -> Self {
        self.has_servers = are_servers(processes.iter().map(|spec| spec.roles));
        if processes.len() > MOST {
            return self;
        }
        let mut tidy = in_bow(processes);
        // If the scenario places its acceptors further left than the default, do not reserve the space to their right.
        if !processes.iter().all(|spec| spec.roles.acceptor) {
            let rightmost = places
                .iter()
                .fold(ACCEPTOR_X[0] * PLANE_WIDTH, |most, place| place.x.max(most));
            let acceptors = tidy
                .iter_mut()
                .zip(processes)
                .filter(|(_, spec)| spec.roles.acceptor);
            acceptors.for_each(|(place, _)| place.x = place.x.min(rightmost));
        }
        let span = |of: fn(&Place) -> f64, whole: f64| {
            // Include the default positions. Otherwise the stage would zoom in whenever its outermost process is moved
            // inward.
            let places = || places.iter().chain(&tidy).map(of);
            let low = places().fold(whole, f64::min);
            let high = places().fold(0.0, f64::max);
            let short = (whole * LEAST_AREA - (high - low)).max(0.0) / 2.0;
            (low - short, high + short)
        };
        let (left, right) = span(|place| place.x, PLANE_WIDTH);
        let (top, bottom) = span(|place| place.y, PLANE_HEIGHT);
        let start = Place { x: left, y: top };
        let end = Place {
            x: right,
            y: bottom,
        };
        let part = |(spec, &place): (&ProcessSpec, &Place)| {
            (spec.roles, parts(place, (start, end), self.upright()))
        };
        let nodes: Vec<(Roles, Point)> = processes.iter().zip(&tidy).map(part).collect();
        let actual = Vec::from_iter(processes.iter().zip(places).map(part));
        match cards_with(
            (self.width, self.height),
            (&nodes, self.extra_rows),
            &actual,
        ) {
            Some((cards, edge)) => Self {
                area: (start, end),
                edge,
                cards: Some(cards),
                ..self
            },
            None => Self {
                area: (start, end),
                ..self
            },
        }
    }

    /// Lays out the stage for the sandbox, where the user edits the cluster. It spans the whole plane, wherever these
    /// processes are.
    pub fn canvas(mut self, processes: &[ProcessSpec]) -> Self {
        self.has_servers = are_servers(processes.iter().map(|spec| spec.roles));
        let few = if processes.len() > MOST {
            &[]
        } else {
            processes
        };
        let part = |(spec, place): (&ProcessSpec, Place)| {
            (spec.roles, parts(place, PLANE, self.upright()))
        };
        let nodes: Vec<(Roles, Point)> = few.iter().zip(in_bow(few)).map(part).collect();
        let (cards, edge) = on_canvas((self.width, self.height), (&nodes, self.extra_rows));
        Self {
            edge,
            cards: cards.filter(|_| processes.len() <= MOST),
            ..self
        }
    }

    /// Returns whether the stage was laid out for a replicated log, by [`Frame::for_log`].
    pub fn is_log(&self) -> bool {
        self.has_ring()
    }

    /// Returns whether processes are drawn in a ring, instead of as cards or a crowd.
    #[doc(hidden)]
    pub fn has_ring(&self) -> bool {
        self.ring.is_some()
    }

    /// Sets the zoom and pan, and shrinks a crowd so that processes at these positions do not touch.
    pub fn showing(self, view: View, places: &[Place]) -> Self {
        // Cards and rings already have their size.
        if self.cards.is_some() || self.has_ring() {
            return Self { view, ..self };
        }
        // Measure in the unzoomed view, since `size` multiplies by the zoom factor.
        let whole = Self {
            area: self.area,
            has_servers: self.has_servers,
            ..Self::new(self.width, self.height)
        };
        let points: Vec<Point> = places.iter().map(|&place| whole.point(place)).collect();
        // Compute two sizes at which no processes touch: `apart` leaves room for captions between processes that are
        // above each other, and `bare` does not.
        let (mut apart, mut bare): (f64, f64) = (1.0, 1.0);
        for (index, one) in points.iter().enumerate() {
            for other in &points[..index] {
                let (across, down) = ((one.x - other.x).abs(), (one.y - other.y).abs());
                apart = apart
                    .min((across / MIN_DISTANCE_X).max((down - CAPTIONS_HEIGHT) / MIN_DISTANCE_Y));
                bare = bare.min((across / MIN_DISTANCE_X).max(down / MIN_DISTANCE_X));
            }
        }
        // A large crowd has no room for captions, so it uses `bare`.
        let apart = match places.len() > LARGE_CROWD && apart < MIN_CAPTIONED_SIZE {
            true => within(bare, MIN_CROWD_SIZE, MIN_SIZE),
            false => apart.max(MIN_SIZE),
        };
        Self {
            view,
            processes: places.len(),
            apart,
            ..self
        }
    }

    /// Returns whether the stage is narrow, as on a phone. Shapes and labels are then smaller.
    pub fn compact(&self) -> bool {
        self.width < NARROW
    }

    /// Returns whether the plane's axes are swapped, so that proposers are at the top and learners at the bottom.
    pub fn upright(&self) -> bool {
        !self.has_ring() && !self.has_servers && is_upright((self.width, self.height))
    }

    /// Returns the size of the shapes in a crowd or a ring, as a fraction of their full size, chosen so that they do
    /// not overlap.
    pub fn size(&self) -> f64 {
        if let Some(ring) = self.ring {
            return (ring.server * self.view.scale).min(ring::room(self.height).1);
        }
        let (width, height) = self.inner();
        // The side of the square that each process gets if they share the stage evenly.
        let each = (width * height / self.processes.max(1) as f64).sqrt() * self.view.scale;
        // These are the largest size, and the side of a square in which a process has its full size.
        let (largest, roomy) = if self.compact() {
            (0.78, 110.0)
        } else {
            (1.0, 135.0)
        };
        // A stage of small height has less room for a column of processes.
        let low = match self.compact() {
            true => 1.0,
            false => height / 330.0 * self.view.scale,
        };
        let apart = self.apart * self.view.scale;
        within((each / roomy).min(low).min(apart), 0.2, 1.0).min(largest)
    }

    /// Returns the form and zoomed size of the cards, if processes are drawn as cards.
    pub fn cards(&self) -> Option<Cards> {
        self.cards.map(|cards| Cards {
            scale: cards.scale * self.view.scale,
            ..cards
        })
    }

    /// Gives the cards extra rows, for the variables of a user's program. Call this before [`Frame::of`] or
    /// [`Frame::canvas`].
    pub(crate) fn with_rows(self, extra_rows: ExtraRows) -> Self {
        Self { extra_rows, ..self }
    }

    /// Returns the number of extra rows on its cards.
    #[doc(hidden)]
    pub fn extra_rows(&self) -> ExtraRows {
        self.extra_rows
    }

    /// Returns the magnification of message labels.
    pub fn letters(&self) -> f64 {
        self.cards
            .filter(|cards| cards.form == Form::Wide)
            .map_or(1.0, |cards| cards.scale)
    }

    /// Returns the area of the caption below a card, if it has one.
    pub fn caption(&self, figure: (Point, Shape)) -> Option<Area> {
        self.cards()?.caption(figure)
    }

    /// Returns the area of the caption below a learner's diamond, or below a process in a ring that has no card.
    #[doc(hidden)]
    pub fn text_below(&self, figure: (Point, Shape)) -> Option<Area> {
        if self.has_ring() {
            let is_card = self
                .server_card()
                .is_some_and(|card| card.shape() == figure.1);
            return (!is_card).then(|| caption_area(&figure));
        }
        self.caption(figure)
    }

    /// Returns the area of a process together with the caption below it.
    pub(crate) fn extent(&self, figure: (Point, Shape)) -> Area {
        let area = Area::around(figure);
        let caption = self.text_below(figure);
        caption.map_or(area, |caption| area.with(&caption))
    }

    /// Returns the area of the "down" label on the top edge of a crashed process, if it has a card or a diamond.
    pub(crate) fn down_label(&self, figure: (Point, Shape)) -> Option<Area> {
        let server = self.server_card().filter(|card| card.shape() == figure.1);
        let scale = self.cards().map(|cards| cards.scale);
        let scale = scale.or(server.map(|card| card.scale))?;
        let ((at, shape), w, h) = (figure, 22.0 * scale, 8.0 * scale);
        // On a tall card the label is above the name and a quorum's sign, which it must not cover.
        let is_tall = self.cards.is_some_and(|cards| cards.form == Form::Tall);
        let lift = if is_tall { 1.6 } else { 0.25 };
        let above = at.y - shape.half_height() - h * lift;
        // At the top of the stage, it steps aside from that name instead.
        let right = if is_tall && above < h / 2.0 {
            shape.half_width() + w / 2.0
        } else {
            (shape.half_width() - 1.5 * w).max(0.0)
        };
        let at = Point {
            x: within(at.x + right, w, self.width - w),
            y: above.max(h + 1.0),
        };
        Some(Area { at, w, h })
    }

    /// Returns whether there is room for captions below the shapes.
    pub fn has_captions(&self) -> bool {
        // A small cluster keeps its captions down to `MIN_SIZE`, because `showing` has already left room for them.
        self.cards.is_some()
            || self.size()
                > if self.processes <= MAX_SMALL_CLUSTER {
                    MIN_SIZE - 0.01
                } else {
                    MIN_CAPTIONED_SIZE
                }
    }

    /// Returns whether the shapes are large enough to show their names.
    pub fn has_names(&self) -> bool {
        self.size() > 0.38
    }

    /// Returns whether the shapes are so small that their names need a small font.
    pub fn is_small(&self) -> bool {
        self.cards.is_none() && self.size() < 0.6
    }

    /// Returns the most characters of a value that are shown. In a ballot, the proposer's name gets half as many.
    pub fn shown(&self) -> usize {
        match self.compact() || self.size() < 1.0 {
            true => 12,
            false => 16,
        }
    }

    /// Returns the width and height inside the margins.
    fn inner(&self) -> (f64, f64) {
        let [top, right, bottom, left] = self.edge;
        (
            (self.width - left - right).max(1.0),
            (self.height - top - bottom).max(1.0),
        )
    }

    /// Converts a position on the plane to a point on the stage.
    pub fn point(&self, place: Place) -> Point {
        let part = parts(place, self.area, self.upright());
        let at = inside(self.edge, (self.width, self.height), part);
        let View { scale, centre } = self.view;
        let shown = |at: f64, size: f64, middle: f64| (at - size * middle) * scale + size / 2.0;
        Point {
            x: shown(at.x, self.width, centre.x),
            y: shown(at.y, self.height, centre.y),
        }
    }

    /// Returns the nearest point to `at` where a process with this outline and its caption are on the stage.
    pub fn kept_inside(&self, at: Point, shape: Shape) -> Point {
        // In a zoomed view, processes may be off the stage.
        if self.view.scale > 1.0 {
            return at;
        }
        let caption = self.caption((at, shape));
        let (w, h) = (
            caption.map_or(shape.half_width(), |caption| caption.w),
            shape.half_height(),
        );
        let below = caption.map_or(MIN_MARGIN, |caption| 2.0 * caption.h);
        Point {
            x: within(at.x, w + MIN_MARGIN, self.width - w - MIN_MARGIN),
            y: within(at.y, h + MIN_MARGIN, self.height - h - below),
        }
    }

    /// Converts a point on the stage to the nearest position on the plane.
    pub fn place(&self, point: Point) -> Place {
        let [top, _, _, left] = self.edge;
        let (width, height) = self.inner();
        let View { scale, centre } = self.view;
        let whole = |at: f64, size: f64, middle: f64| (at - size / 2.0) / scale + size * middle;
        let across = whole(point.x, self.width, centre.x) - left;
        let down = whole(point.y, self.height, centre.y) - top;
        let across = within(across / width, 0.0, 1.0);
        let down = within(down / height, 0.0, 1.0);
        let (long, short) = if self.upright() {
            (down, across)
        } else {
            (across, down)
        };
        let (start, end) = self.area;
        let inside = |at: f64, whole: f64| within(at, 0.0, whole);
        Place {
            x: inside(start.x + long * (end.x - start.x), PLANE_WIDTH),
            y: inside(start.y + short * (end.y - start.y), PLANE_HEIGHT),
        }
    }

    /// Converts a point on the stage to fractions of its size.
    pub fn parts(&self, point: Point) -> Point {
        Point {
            x: point.x / self.width.max(1.0),
            y: point.y / self.height.max(1.0),
        }
    }

    /// Returns the outline of a process with these roles.
    pub fn shape(&self, roles: Roles) -> Shape {
        if let Some(cards) = self.cards() {
            return cards.shape_with(roles, self.extra_rows);
        }
        let size = self.size();
        if let Some(ring) = self.ring {
            let client = (ring.client * self.view.scale).min(1.0);
            return Ring {
                server: size,
                client,
                card: self.server_card(),
            }
            .shape(roles);
        }
        match roles {
            Roles::ACCEPTOR => Shape::Circle(36.0 * size),
            Roles::LEARNER => Shape::Diamond(42.0 * size),
            _ => Shape::Box(56.0 * size, 32.0 * size),
        }
    }
}

mod servers;
#[cfg(test)]
mod tests;
