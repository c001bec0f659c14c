//! Chooses the form and size of the processes' cards: the largest that fit on the stage without overlapping.
//!
//! The *stage* is the picture of a cluster, and the *plane* is the coordinate system of a scenario's positions. In a
//! small cluster, each process is a *card*: a box that lists its state. The form depends on the stage and on the
//! default positions, not on where the user drags a process, so no card shrinks when another is dropped next to it. A
//! large cluster, or *crowd*, has no cards (see [`Frame::size`](crate::view::frame::Frame::size)). The *canvas* is the
//! stage of the sandbox, where the user edits the cluster.
//!
//! Lengths are pixels, and the `w` and `h` of an [`Area`] are half of its width and height.

use crate::scenario::Place;
use crate::simulation::Roles;
use crate::view::area::Area;
use crate::view::geometry::{Point, Shape, within};

/// The form of a card, in order of preference.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// The largest form, with room for all text.
    Wide,
    /// A narrower form, with shorter values.
    Compact,
    /// A compact form for phones, with the name above the fields.
    Small,
    /// A single row, for many acceptors in a column.
    Flat,
    /// A single column, for many acceptors in a row.
    Tall,
}

/// The form and size that all cards on a stage share.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Cards {
    /// Their form.
    pub form: Form,
    /// Their magnification, where 1 is the natural size.
    pub scale: f64,
}

/// The number of rows that the cards of acceptors and of proposers have in addition to those of Paxos, for the
/// variables of a user's program.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ExtraRows {
    pub acceptor: u8,
    pub proposer: u8,
    /// The width of the longest name of an acceptor's and of a proposer's variable, in pixels. Cards grow to fit it.
    pub name_widths: [u8; 2],
    /// The width of the longest acceptor's name, if that is too long for its circle. Cards grow to fit it too.
    pub title_width: u8,
}

impl ExtraRows {
    pub const NONE: Self = Self {
        acceptor: 0,
        proposer: 0,
        name_widths: [0; 2],
        title_width: 0,
    };

    /// Returns whether cards should be wider than usual.
    pub(crate) fn grows(self) -> bool {
        self.name_widths != [0; 2] || self.title_width > 0
    }

    /// Returns the next smaller cards to try: with less room for variables' names, then for titles, then with fewer rows.
    pub(crate) fn reduced(mut self) -> Option<Self> {
        const STEP: u8 = 12;
        (self != Self::NONE).then_some(())?;
        if self.name_widths != [0; 2] {
            self.name_widths = self.name_widths.map(|width| width.saturating_sub(STEP));
        } else if self.title_width > 0 {
            self.title_width = self.title_width.saturating_sub(STEP);
        } else {
            (self.acceptor, self.proposer) = (
                self.acceptor.saturating_sub(1),
                self.proposer.saturating_sub(1),
            );
        }
        Some(self)
    }

    /// Returns the extra rows of a card with these roles.
    pub fn of(self, roles: Roles) -> u8 {
        if roles.acceptor {
            self.acceptor
        } else {
            self.proposer
        }
    }
}

/// The most processes that are drawn as cards.
pub const MOST: usize = 16;
/// The margin between a card and the edge of the stage.
const GAP: f64 = 8.0;
/// The least such margin, wherever a card is dragged. It holds the rings of two quorums.
pub(crate) const MIN_MARGIN: f64 = 7.0;
/// The width in pixels below which a stage uses the layout for phones.
pub const NARROW: f64 = 640.0;
/// The width below which three cards and their messages do not fit side by side.
const MIN_ROW_WIDTH: f64 = 556.0;
/// The ratio of height to width above which such a stage is *upright*, with its proposers at the top.
const UPRIGHT: f64 = 0.7;
/// The margins to try above and below a card, in addition to `GAP`. The first also has room for a label, and the second
/// only for a quorum's outline.
const MARGINS: [f64; 2] = [26.0, 4.0];
/// The room for an acceptor's name on a compact or flat card.
pub(crate) const USUAL_TITLE_WIDTH: f64 = 34.0;
/// The room for a value beside a variable's name, including the slot's padding.
const VALUE_ROOM: f64 = 62.0;
/// The size of the stage on which cards have their natural size.
const NATURAL_STAGE: (f64, f64) = (1040.0, 470.0);
/// The width of the stage on which compact cards have their natural size.
const NATURAL_COMPACT_WIDTH: f64 = 780.0;
/// The largest magnification.
const MAX_SCALE: f64 = 1.6;
/// The smallest magnification. It lets five acceptors fit in a blog's column on a phone.
pub(crate) const MIN_SCALE: f64 = 0.88;
/// The free path that messages need between a proposer and an acceptor: on an upright stage, in a blog's column, and on
/// a desktop.
const FREE_PATHS: [f64; 3] = [130.0, 160.0, 240.0];
/// The gap between two servers that has room for a label, horizontally or vertically.
const LABEL_GAP: (f64, f64) = (130.0, 56.0);
/// The fractions of those gaps to try, in order.
const GAP_SHARES: [f64; 5] = [1.0, 0.85, 0.67, 0.4, 0.0];
/// The size of the sandbox's stage on which cards have their natural size.
const NATURAL_CANVAS: (f64, f64) = (1280.0, 620.0);
/// The widest that the default positions spread on it, so that a wide canvas keeps the cluster together.
const MAX_SPAN: f64 = 920.0;
/// On a canvas narrower than this, all cards are [`Form::Tall`], so that they keep their size as acceptors are added.
const NARROW_CANVAS: f64 = 480.0;
/// The height of the caption below a learner.
const CAPTION_HEIGHT: f64 = 22.0;
/// The height that an acceptor's card gains for a proposer's bar of progress toward a quorum.
const METER_ROOM: f64 = 4.0;

impl Form {
    /// Returns the width and height of an acceptor's card, and the height of each extra row.
    fn acceptor(self) -> (f64, f64, f64) {
        match self {
            Form::Wide => (228.0, 80.0, 31.0),
            Form::Compact => (156.0, 58.0, 26.0),
            Form::Small => (118.0, 73.0, 26.0),
            Form::Flat => (234.0, 32.0, 26.0),
            Form::Tall => (63.0, 90.0, 33.0),
        }
    }

    /// Returns the height of each extra row.
    pub(crate) fn row(self) -> f64 {
        self.acceptor().2
    }

    /// Returns the width and height of a proposer's card.
    fn proposer(self) -> (f64, f64) {
        match self {
            Form::Wide => (182.0, 92.0),
            Form::Compact | Form::Flat => (132.0, 66.0),
            Form::Small | Form::Tall => (118.0, 66.0),
        }
    }

    /// Returns how much wider than usual a card must be to show the names of its variables.
    pub(crate) fn growth(self, roles: Roles, extra: ExtraRows) -> f64 {
        let room = match self {
            _ if !roles.acceptor => self.proposer().0 - 20.0 - VALUE_ROOM,
            // The name has a line of its own.
            Form::Tall => 62.0,
            Form::Wide => 150.0 - VALUE_ROOM,
            Form::Compact | Form::Small => 110.0 - VALUE_ROOM,
            Form::Flat => 86.0 - VALUE_ROOM,
        };
        let slots = if self == Form::Flat && roles.acceptor {
            2.0
        } else {
            1.0
        };
        slots * (f64::from(extra.name_widths[usize::from(!roles.acceptor)]) - room).max(0.0)
    }

    /// Returns how much wider than usual a card must be to show an acceptor's name beside its slots.
    pub(crate) fn title_growth(self, roles: Roles, extra: ExtraRows) -> f64 {
        match self {
            Form::Compact | Form::Flat if roles.acceptor => {
                (f64::from(extra.title_width) - USUAL_TITLE_WIDTH).max(0.0)
            }
            _ => 0.0,
        }
    }

    /// Returns half the width of the caption below a learner.
    fn caption(self) -> f64 {
        match self {
            Form::Flat => 38.0,
            Form::Compact => 50.0,
            Form::Wide | Form::Small | Form::Tall => 64.0,
        }
    }

    /// Returns the minimum gap between two cards.
    fn gap(self) -> f64 {
        match self {
            Form::Wide | Form::Compact => 8.0,
            Form::Small | Form::Flat => 4.0,
            Form::Tall => 5.0,
        }
    }

    /// Returns half the diagonal of a learner's diamond.
    fn learner(self) -> f64 {
        match self {
            Form::Wide => 38.0,
            Form::Compact | Form::Flat => 28.0,
            Form::Small | Form::Tall => 25.0,
        }
    }
}

impl Cards {
    /// Returns half the width and half the height of a card for these roles, before magnification.
    pub fn natural(&self, roles: Roles) -> (f64, f64) {
        self.natural_with(roles, ExtraRows::NONE)
    }

    pub(crate) fn natural_with(&self, roles: Roles, extra: ExtraRows) -> (f64, f64) {
        // A card's content is laid out at the natural size, and then magnified as a whole.
        let shape = Self {
            scale: 1.0,
            ..*self
        }
        .shape_with(roles, extra);
        (shape.half_width(), shape.half_height())
    }

    /// Returns the outline of a process with these roles.
    pub fn shape(&self, roles: Roles) -> Shape {
        self.shape_with(roles, ExtraRows::NONE)
    }

    pub(crate) fn shape_with(&self, roles: Roles, extra: ExtraRows) -> Shape {
        let Self { form, scale } = *self;
        let (wide, high, row) = form.acceptor();
        // The proposer and learner roles add a row each. A proposer's base height already includes its own row.
        let added_rows = |roles: Roles| {
            f64::from(u8::from(roles.proposer) + u8::from(roles.learner) + extra.of(roles))
        };
        let (w, h) = if roles.acceptor {
            let meter = if roles.proposer { METER_ROOM } else { 0.0 };
            (wide, high + row * added_rows(roles) + meter)
        } else if roles.proposer {
            let (wide, high) = form.proposer();
            (wide, high + row * (added_rows(roles) - 1.0))
        } else {
            return Shape::Diamond(form.learner() * scale);
        };
        Shape::Box(
            (w + form.growth(roles, extra) + form.title_growth(roles, extra)) / 2.0 * scale,
            h / 2.0 * scale,
        )
    }

    /// Returns the area of the caption below a process. Only a learner's diamond has one.
    pub fn caption(&self, (at, shape): (Point, Shape)) -> Option<Area> {
        let Shape::Diamond(half) = shape else {
            return None;
        };
        let (w, h) = (
            self.form.caption() * self.scale,
            CAPTION_HEIGHT * self.scale / 2.0,
        );
        let y = at.y + half + h;
        Some(Area {
            at: Point { y, ..at },
            w,
            h,
        })
    }

    /// Returns how far a process and its caption extend from its center: sideways, up and down.
    fn extent(&self, roles: Roles, extra: ExtraRows) -> (f64, f64, f64) {
        let shape = self.shape_with(roles, extra);
        let (w, h) = (shape.half_width(), shape.half_height());
        match self.caption((Point { x: 0.0, y: 0.0 }, shape)) {
            Some(caption) => (w.max(caption.w), h, h + 2.0 * caption.h),
            None => (w, h, h),
        }
    }
}

/// Returns whether a stage of this size is *upright*: it swaps the plane's axes, so that proposers are at the top and
/// learners at the bottom.
pub fn is_upright((width, height): (f64, f64)) -> bool {
    width < MIN_ROW_WIDTH && height > width * UPRIGHT
}

/// Returns whether the processes stand in a ring, because acceptors propose among themselves: either there are only
/// acceptors, or most processes have both roles.
pub(crate) fn are_servers(roles: impl Iterator<Item = Roles>) -> bool {
    let (mut all, mut acceptors, mut servers) = (0, 0, 0);
    for roles in roles {
        if roles.client {
            return false;
        }
        all += 1;
        acceptors += usize::from(roles.acceptor);
        servers += usize::from(roles.acceptor && roles.proposer);
    }
    servers > 0 && (acceptors == all || 2 * servers > all)
}

/// The margins of a stage in pixels: top, right, bottom, left.
pub type Edge = [f64; 4];

/// Chooses the cards, and the margins that they need, for processes with these roles and positions. A position is a
/// fraction of the stage, from 0 to 1. Returns `None` if no form fits.
pub fn cards(size: (f64, f64), nodes: &[(Roles, Point)]) -> Option<(Cards, Edge)> {
    cards_with(size, (nodes, ExtraRows::NONE), nodes)
}

/// Like [`cards`] for the default positions, but prefers cards that do not overlap at the `actual` positions either.
pub(crate) fn cards_with(
    size: (f64, f64),
    usual: Nodes,
    actual: &[(Roles, Point)],
) -> Option<(Cards, Edge)> {
    [actual, &[]].into_iter().find_map(|apart| {
        best_fitting(size, usual, scale(size, NATURAL_STAGE), &|cards, margin| {
            if cards.scale < 1.0 && !apart.is_empty() {
                return None;
            }
            let edge = edge(cards, size, usual, margin);
            fits(cards, edge, size, (apart, usual.1), 0.0).then_some(edge)
        })
    })
}

/// The roles and the position of each process, and the extra rows of their cards.
type Nodes<'a> = (&'a [(Roles, Point)], ExtraRows);

/// Like [`cards`], for the canvas. The margins depend only on the canvas's size, so adding a process moves no other
/// process.
pub(crate) fn on_canvas(size: (f64, f64), (nodes, extra): Nodes) -> (Option<Cards>, Edge) {
    let (width, height) = size;
    let scale = scale(size, NATURAL_CANVAS);
    // The default positions are at least the fraction `share` of the plane away from its border, so they need that much
    // less margin. This solves `margin + share * (whole - 2 * margin) = need`.
    let margin =
        |need: f64, share: f64, whole: f64| ((need - share * whole) / (1.0 - 2.0 * share)).max(0.0);
    // A ring does not reach as far up and down as the rows of proposers and learners do.
    let is_ring = are_servers(nodes.iter().map(|(roles, _)| *roles));
    let above = if is_ring { 56.0 } else { 72.0 };
    let (across, down) = match is_upright(size) {
        true => (
            margin(41.0, 0.115, width),
            margin(above * scale, 0.09, height),
        ),
        false => {
            let need = within(width / 8.2, 74.0, 116.0) * scale;
            let need = need.max((width - MAX_SPAN * scale) / 2.0);
            (
                margin(need, 0.09, width),
                margin(within(height / 8.0, 24.0, 66.0 * scale), 0.115, height),
            )
        }
    };
    let edge = [down, across, down, across];
    let allowed = |cards: Cards, _| {
        let is_inside = |&(roles, at): &(Roles, Point)| {
            let (w, h, _) = cards.extent(roles, extra);
            let at = inside(edge, size, at);
            Area { at, w, h }.is_inside(size)
        };
        let is_allowed = width >= NARROW_CANVAS || cards.form == Form::Tall;
        (is_allowed && nodes.iter().all(is_inside)).then_some(edge)
    };
    (
        best_fitting(size, (nodes, extra), scale, &allowed).map(|(cards, _)| cards),
        edge,
    )
}

/// Returns the magnification of cards on a stage of this size. It is at least 1, since a smaller stage uses a smaller
/// form instead.
fn scale((width, height): (f64, f64), natural: (f64, f64)) -> f64 {
    let scale = match is_upright((width, height)) {
        true => (width / 620.0).min(height / 700.0),
        false => (width / natural.0).min(height / natural.1),
    };
    within(scale, 1.0, MAX_SCALE)
}

/// Returns the most detailed cards among those that leave the widest gap for messages. `edge_of` returns the margins
/// for a candidate and one of `MARGINS`, or `None` to reject it.
fn best_fitting(
    size: (f64, f64),
    nodes: Nodes,
    scale: f64,
    edge_of: &dyn Fn(Cards, f64) -> Option<Edge>,
) -> Option<(Cards, Edge)> {
    // Try the most detailed form first, and each form magnified before its natural size.
    let forms = [
        (Form::Wide, scale),
        (Form::Wide, 1.0),
        (
            Form::Compact,
            within(size.0 / NATURAL_COMPACT_WIDTH, 1.0, 1.15),
        ),
        (Form::Compact, 1.0),
        (Form::Small, 1.0),
        (Form::Flat, scale),
        (Form::Flat, 1.0),
        (Form::Tall, 1.0),
    ];
    let is_ring = are_servers(nodes.0.iter().map(|(roles, _)| *roles));
    let fitting = |gap_share: f64, (form, scale): (Form, f64)| {
        let cards = Cards { form, scale };
        // Tall and flat cards truncate text, so they are not worth a wider gap against the stage's direction.
        let is_suitable = match form {
            Form::Tall => is_upright(size),
            Form::Flat => !is_upright(size) && !is_ring,
            _ => true,
        };
        // In a ring, the gaps are diagonal and hold more than their width says, so larger text is worth a part of them.
        let needed = if is_ring && form == Form::Compact {
            gap_share.min(GAP_SHARES[2])
        } else {
            gap_share
        };
        // The wider margin is only for room that messages do not need.
        let edges = MARGINS
            .into_iter()
            .skip(usize::from(gap_share < 1.0))
            .filter(|_| is_suitable || gap_share == 0.0);
        let edge = edges
            .filter_map(|margin| edge_of(cards, margin))
            .find(|&edge| fits(cards, edge, size, nodes, needed))?;
        Some((cards, edge))
    };
    let any_form = |&gap_share: &f64| forms.into_iter().find_map(|form| fitting(gap_share, form));
    // Cards grow for long names only while messages keep most of their room.
    if nodes.1.grows() {
        return GAP_SHARES[..3].iter().find_map(any_form);
    }
    let smallest = if size.0 < NARROW_CANVAS {
        Form::Tall
    } else {
        Form::Flat
    };
    GAP_SHARES
        .iter()
        .find_map(any_form)
        .or_else(|| fitting(0.0, (smallest, MIN_SCALE)).filter(|_| size.0 < NARROW))
}

/// Returns the margins that keep all processes on the stage, with `margin` above and below their cards.
fn edge(cards: Cards, (width, height): (f64, f64), (nodes, extra): Nodes, margin: f64) -> Edge {
    let mut edge: Edge = [0.0; 4];
    for &(roles, at) in nodes {
        let (side, up, down) = cards.extent(roles, extra);
        // A process that is away from the edge needs less margin.
        let inner = (width - 2.0 * side, height - up - down);
        // A learner is never inside an outline, and its caption has a margin of its own.
        let vertical = if roles == Roles::LEARNER {
            margin / 4.0
        } else {
            margin + GAP
        };
        // A quorum's outline needs room beside the acceptors too, which a phone cannot spare.
        let side = side
            + if roles.acceptor && !is_upright((width, height)) {
                2.0 * GAP
            } else {
                GAP
            };
        let needs = [
            up + vertical - at.y * inner.1,
            side - (1.0 - at.x) * inner.0,
            down + vertical - (1.0 - at.y) * inner.1,
            side - at.x * inner.0,
        ];
        for (room, need) in edge.iter_mut().zip(needs) {
            *room = room.max(need);
        }
    }
    edge
}

/// Converts a position from fractions of the area inside these margins to pixels.
pub fn inside([top, right, bottom, left]: Edge, (width, height): (f64, f64), at: Point) -> Point {
    Point {
        x: left + at.x * (width - left - right).max(1.0),
        y: top + at.y * (height - top - bottom).max(1.0),
    }
}

/// Returns whether no cards overlap, and messages have at least `share` of the room that they need.
fn fits(cards: Cards, edge: Edge, size: (f64, f64), (nodes, extra): Nodes, share: f64) -> bool {
    let upright = is_upright(size);
    let is_ring = are_servers(nodes.iter().map(|(roles, _)| *roles));
    let [phone, column, desktop] = FREE_PATHS;
    let areas = nodes.iter().map(|&(roles, at)| {
        let at = inside(edge, size, at);
        let (w, up, down) = cards.extent(roles, extra);
        // A caption makes the rectangle extend further down than up, which shifts its center.
        let area = Area {
            at: Point {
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
            // A learner's caption has a margin of its own.
            let gap = if [*roles, *others].contains(&Roles::LEARNER) {
                0.0
            } else {
                cards.form.gap()
            };
            if area.grown(gap).covers(other) > 0.0 {
                return false;
            }
            let across = (area.at.x - other.at.x).abs() - area.w - other.w;
            let down = (area.at.y - other.at.y).abs() - area.h - other.h;
            let room = if is_ring {
                (across / LABEL_GAP.0).max(down / LABEL_GAP.1)
            } else if roles.acceptor == others.acceptor || !roles.proposer && !others.proposer {
                1.0
            } else if upright {
                down / phone
            } else {
                across / within(0.28 * size.0, column, desktop)
            };
            room.max(0.0) >= share
        })
    })
}

/// Converts a position on the plane to fractions of a stage that shows the area from `start` to `end`.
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
