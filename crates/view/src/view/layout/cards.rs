//! How large nodes are: as large as the stage has room for, so that none covers another.
//!
//! A few processes are cards, on which everything that they hold is written. The form of the cards
//! follows from the stage and from where the scenario puts its processes, and not from where
//! somebody drags them: nobody shrinks because another one was dropped close by. Crowds have no
//! cards (see [`Frame::size`](crate::view::frame::Frame::size)).

use crate::scenario::Place;
use crate::simulation::Roles;

use crate::view::area::Area;
use crate::view::geometry::{Point, Shape, within};

/// What a card looks like, from the one with most room to the one with least.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// With words for everything.
    Wide,
    /// With shorter values.
    Compact,
    /// The same for a phone.
    Small,
    /// One line: for many acceptors above each other.
    Flat,
    /// One column: for many acceptors beside each other.
    Tall,
}

/// The cards of a stage.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Cards {
    /// Their form.
    pub form: Form,
    /// Their magnification.
    pub scale: f64,
}

/// How many more fields than in Paxos the cards of acceptors and of proposers have.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ExtraRows {
    pub acceptor: u8,
    pub proposer: u8,
}

impl ExtraRows {
    pub const NONE: Self = Self {
        acceptor: 0,
        proposer: 0,
    };

    /// Those of a card with these roles.
    pub fn of(self, roles: Roles) -> u8 {
        if roles.acceptor {
            self.acceptor
        } else {
            self.proposer
        }
    }
}

/// With more processes than this there are no cards.
pub const MOST: usize = 16;
/// Room between a node and the edge of the stage.
const GAP: f64 = 8.0;
/// A stage that is less wide is one on a phone.
pub const NARROW: f64 = 640.0;
/// There, proposers, acceptors and learners stand below each other even if the stage is less high than
/// wide by this: three cards are too wide to stand beside each other.
pub(crate) const UPRIGHT: f64 = 0.7;
/// Room above and below for outlines around quorums, for what is written at them, and for what a proposer is
/// still going to do.
const OUTLINES: f64 = 26.0;
/// What learners need instead.
const MARGIN: f64 = 6.0;
/// The stage on which cards have their natural size, and how much larger they get.
const NATURAL: (f64, f64) = (1040.0, 470.0);
const LARGEST: f64 = 1.6;
/// Five acceptors have cards of this size in a blog's column on a phone.
const SMALLEST: f64 = 0.88;
/// What messages need between two nodes that talk.
const LANE: (f64, f64) = (170.0, 56.0);
/// The shares of that lane to try for, before giving up on it.
const LANE_SHARES: [f64; 4] = [1.0, 0.75, 0.5, 0.0];
/// The sandbox stage on which cards have their natural size.
const NATURAL_CANVAS: (f64, f64) = (1280.0, 620.0);
/// On a narrower canvas all cards are [`Form::Tall`], so that they keep their size as acceptors are added.
const NARROW_CANVAS: f64 = 480.0;
/// What is written below a node.
const CAPTION: (f64, f64) = (64.0, 22.0);

impl Form {
    /// Width and height of an acceptor, and of each further role of it.
    fn acceptor(self) -> (f64, f64, f64) {
        match self {
            Form::Wide => (222.0, 80.0, 31.0),
            Form::Compact => (176.0, 72.0, 30.0),
            Form::Small => (118.0, 73.0, 26.0),
            Form::Flat => (234.0, 32.0, 26.0),
            Form::Tall => (66.0, 90.0, 33.0),
        }
    }

    /// The height of each further row.
    pub(crate) fn row(self) -> f64 {
        self.acceptor().2
    }

    /// Width and height of a proposer.
    fn proposer(self) -> (f64, f64) {
        match self {
            Form::Wide => (182.0, 92.0),
            Form::Compact | Form::Flat => (160.0, 84.0),
            Form::Small | Form::Tall => (118.0, 66.0),
        }
    }

    /// Room between two nodes.
    fn gap(self) -> f64 {
        match self {
            Form::Wide | Form::Compact | Form::Small => 8.0,
            Form::Flat | Form::Tall => 4.0,
        }
    }

    /// Half the diagonal of a learner.
    fn learner(self) -> f64 {
        match self {
            Form::Wide => 38.0,
            Form::Compact | Form::Flat => 34.0,
            Form::Small | Form::Tall => 25.0,
        }
    }
}

impl Cards {
    /// Half of the width and of the height of a card for these roles, before it is magnified.
    pub fn natural(&self, roles: Roles) -> (f64, f64) {
        self.natural_with(roles, ExtraRows::NONE)
    }

    pub(crate) fn natural_with(&self, roles: Roles, extra: ExtraRows) -> (f64, f64) {
        // What is on a card is laid out in its own pixels, and all of it magnified at once.
        let shape = Self {
            scale: 1.0,
            ..*self
        }
        .shape_with(roles, extra);
        (shape.half_width(), shape.half_height())
    }

    /// The outline of a process with these roles.
    pub fn shape(&self, roles: Roles) -> Shape {
        self.shape_with(roles, ExtraRows::NONE)
    }

    pub(crate) fn shape_with(&self, roles: Roles, extra: ExtraRows) -> Shape {
        let Self { form, scale } = *self;
        let (wide, high, row) = form.acceptor();
        let more = |roles: Roles| {
            f64::from(u8::from(roles.proposer) + u8::from(roles.learner) + extra.of(roles))
        };
        let (w, h) = if roles.acceptor {
            (wide, high + row * more(roles))
        } else if roles.proposer {
            let (wide, high) = form.proposer();
            (wide, high + row * (more(roles) - 1.0))
        } else {
            return Shape::Diamond(form.learner() * scale);
        };
        Shape::Box(w / 2.0 * scale, h / 2.0 * scale)
    }

    /// Where something is written below a node, if it is.
    pub fn caption(&self, (at, shape): (Point, Shape)) -> Option<Area> {
        let Shape::Diamond(half) = shape else {
            return None;
        };
        let (w, h) = (CAPTION.0 * self.scale, CAPTION.1 * self.scale / 2.0);
        let y = at.y + half + h;
        Some(Area {
            at: Point { y, ..at },
            w,
            h,
        })
    }

    /// The label on the top edge of a crashed node.
    pub(crate) fn down_label(&self, (at, shape): (Point, Shape)) -> Area {
        let (w, h) = (22.0 * self.scale, 8.0 * self.scale);
        let at = Point {
            x: at.x + (shape.half_width() - 1.5 * w).max(0.0),
            y: at.y - shape.half_height() - h / 4.0,
        };
        Area { at, w, h }
    }

    /// All that a node needs for itself, around its centre: its rectangle, and how much further
    /// what is written reaches down.
    fn extent(&self, roles: Roles, extra: ExtraRows) -> (f64, f64, f64) {
        let shape = self.shape_with(roles, extra);
        let (w, h) = (shape.half_width(), shape.half_height());
        match self.caption((Point { x: 0.0, y: 0.0 }, shape)) {
            Some(caption) => (w.max(caption.w), h, h + 2.0 * caption.h),
            None => (w, h, h),
        }
    }
}

/// Whether the plane is laid on its side on a stage of this size, so that proposers are at the top and
/// learners at the bottom.
pub fn is_upright((width, height): (f64, f64)) -> bool {
    height > width * if width < NARROW { UPRIGHT } else { 1.0 }
}

/// Room at the edges of a stage: top, right, bottom, left.
pub type Edge = [f64; 4];

/// The cards for processes with these roles at these parts of the stage, from 0 to 1, and the room
/// that they need at the edges; nothing if there are too many.
pub fn cards(size: (f64, f64), nodes: &[(Roles, Point)]) -> Option<(Cards, Edge)> {
    cards_with(size, nodes, ExtraRows::NONE)
}

pub(crate) fn cards_with(
    size: (f64, f64),
    nodes: &[(Roles, Point)],
    extra: ExtraRows,
) -> Option<(Cards, Edge)> {
    roomiest(size, (nodes, extra), scale(size, NATURAL), &|cards| {
        Some(edge(cards, size, (nodes, extra)))
    })
}

/// The roles and the position of each process, and the extra rows of their cards.
type Nodes<'a> = (&'a [(Roles, Point)], ExtraRows);

/// The same for the sandbox, whose edges depend only on its size. Adding a node therefore moves no other.
pub(crate) fn on_canvas(size: (f64, f64), (nodes, extra): Nodes) -> (Option<Cards>, Edge) {
    let (width, height) = size;
    let scale = scale(size, NATURAL_CANVAS);
    // Tidy nodes stand at least this share of the plane away from its border, so they need that much less margin.
    let margin =
        |need: f64, share: f64, whole: f64| ((need - share * whole) / (1.0 - 2.0 * share)).max(0.0);
    let (across, down) = match is_upright(size) {
        true => (
            margin(41.0, 0.115, width),
            margin(72.0 * scale, 0.09, height),
        ),
        false => {
            let need = within(width / 10.0, 86.0, 100.0) * scale;
            (
                margin(need, 0.09, width),
                margin(within(height / 7.0, 24.0, 66.0 * scale), 0.115, height),
            )
        }
    };
    let edge = [down, across, down, across];
    let allowed = |cards: Cards| {
        let is_inside = |&(roles, at): &(Roles, Point)| {
            let (w, h, _) = cards.extent(roles, extra);
            let at = inside(edge, size, at);
            Area { at, w, h }.is_inside(size)
        };
        let is_allowed = width >= NARROW_CANVAS || cards.form == Form::Tall;
        (is_allowed && nodes.iter().all(is_inside)).then_some(edge)
    };
    (
        roomiest(size, (nodes, extra), scale, &allowed).map(|(cards, _)| cards),
        edge,
    )
}

/// How much cards are enlarged. Where there is less room, they take a smaller form.
fn scale((width, height): (f64, f64), natural: (f64, f64)) -> f64 {
    let scale = match is_upright((width, height)) {
        true => (width / 620.0).min(height / 700.0),
        false => (width / natural.0).min(height / natural.1),
    };
    within(scale, 1.0, LARGEST)
}

/// The most detailed cards among those that leave the widest lane for messages.
fn roomiest(
    size: (f64, f64),
    nodes: Nodes,
    scale: f64,
    edge_of: &dyn Fn(Cards) -> Option<Edge>,
) -> Option<(Cards, Edge)> {
    // What says more comes first, and each form enlarged before it is tried as it is.
    let forms = [
        (Form::Wide, scale),
        (Form::Wide, 1.0),
        (Form::Compact, scale),
        (Form::Compact, 1.0),
        (Form::Small, 1.0),
        (Form::Flat, scale),
        (Form::Flat, 1.0),
        (Form::Tall, 1.0),
    ];
    let fitting = |lane: f64, (form, scale): (Form, f64)| {
        let cards = Cards { form, scale };
        let edge = edge_of(cards)?;
        // Tall cards cut values short, which a wider lane does not justify.
        let is_suitable = form != Form::Tall || is_upright(size) || lane == 0.0;
        (is_suitable && fits(cards, edge, size, nodes, lane)).then_some((cards, edge))
    };
    let full_size = LANE_SHARES
        .into_iter()
        .find_map(|lane| forms.into_iter().find_map(|form| fitting(lane, form)));
    full_size.or_else(|| fitting(0.0, (Form::Tall, SMALLEST)).filter(|_| size.0 < NARROW_CANVAS))
}

/// How much room at each edge keeps all nodes inside.
fn edge(cards: Cards, (width, height): (f64, f64), (nodes, extra): Nodes) -> Edge {
    let mut edge: Edge = [0.0; 4];
    for &(roles, at) in nodes {
        let (side, up, down) = cards.extent(roles, extra);
        // Whoever stands away from the edge needs less of it.
        let inner = (width - 2.0 * side, height - up - down);
        let learns = !roles.acceptor && !roles.proposer;
        let outlines = if learns { MARGIN } else { OUTLINES };
        // Beside the acceptors, the outline of a quorum needs room too.
        let side = side
            + if roles.acceptor && !is_upright((width, height)) {
                GAP
            } else {
                0.0
            };
        let needs = [
            up + outlines - at.y * inner.1,
            side - (1.0 - at.x) * inner.0,
            down + outlines - (1.0 - at.y) * inner.1,
            side - at.x * inner.0,
        ];
        for (room, need) in edge.iter_mut().zip(needs) {
            *room = room.max(need + GAP);
        }
    }
    edge
}

/// Where a part of the stage is within these edges.
pub fn inside([top, right, bottom, left]: Edge, (width, height): (f64, f64), at: Point) -> Point {
    Point {
        x: left + at.x * (width - left - right).max(1.0),
        y: top + at.y * (height - top - bottom).max(1.0),
    }
}

/// Whether no node covers another one, and messages have this share of their lane between them.
fn fits(cards: Cards, edge: Edge, size: (f64, f64), (nodes, extra): Nodes, share: f64) -> bool {
    let upright = is_upright(size);
    let areas = nodes.iter().map(|&(roles, at)| {
        let at = inside(edge, size, at);
        let (w, up, down) = cards.extent(roles, extra);
        let area = Area {
            at: Point {
                // What is written below makes the rectangle reach further down than up.
                y: at.y + (down - up) / 2.0,
                ..at
            },
            w,
            h: (up + down) / 2.0,
        };
        (roles, area)
    });
    let areas: Vec<(Roles, Area)> = areas.collect();
    areas.iter().enumerate().all(|(index, (roles, area))| {
        areas[..index].iter().all(|(others, other)| {
            if area.grown(cards.form.gap()).covers(other) > 0.0 {
                return false;
            }
            // Proposers and learners stand in columns of their own, before and behind the acceptors.
            let apart = match upright {
                true => (area.at.y - other.at.y).abs() - area.h - other.h,
                false => (area.at.x - other.at.x).abs() - area.w - other.w,
            };
            let lane = if upright { LANE.1 } else { LANE.0 };
            // A learner's caption counts as part of its width, but is not in the way.
            let learns = |roles: &Roles| *roles == Roles::LEARNER;
            let spare = if !upright && (learns(roles) || learns(others)) {
                CAPTION.0
            } else {
                0.0
            };
            share == 0.0 || roles.acceptor == others.acceptor || apart + spare >= lane * share
        })
    })
}

/// The parts of a stage where these places are, when all of this area is seen.
pub fn parts(place: Place, (start, end): (Place, Place), upright: bool) -> Point {
    let (long, short) = (
        (place.x - start.x) / (end.x - start.x),
        (place.y - start.y) / (end.y - start.y),
    );
    match upright {
        true => Point { x: short, y: long },
        false => Point { x: long, y: short },
    }
}
