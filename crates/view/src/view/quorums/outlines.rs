//! Draws outlines around quorums, and places their labels (*tags*).
//!
//! The *stage* is the picture of the cluster, and a *card* is a box on it that lists a process's state. `figures` has
//! the center and outline of each process. Lengths are pixels, and the `w` and `h` of an [`Area`] are half sizes.

use crate::base::{ProcessId, Vote, t};
use crate::simulation::Names;
use crate::view::area::Area;
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape, hull_path, within};
use crate::view::letters::width;
use crate::view::partial_quorums::{PartialQuorum, QuorumKind};

/// The gap between the members of a quorum and its outline.
const PADDING: f64 = 7.0;
/// The radius of a card's corners, as its outline follows them.
const CORNER: f64 = 14.0;
/// The minimum distance from an outline to the sides of the stage.
const EDGE: f64 = 2.0;
/// The height in pixels of the captions below an acceptor that has no card.
pub const CAPTIONS: f64 = 30.0;
/// The most members that get an outline. A larger quorum is shown only by marks on its members.
const MAX_MEMBERS: usize = 12;
/// The font size of a label.
const FONT_SIZE: f64 = 12.0;
/// Half the height of a label.
const HALF_HEIGHT: f64 = 9.0;

/// The label of a quorum's outline.
#[derive(Clone, Debug, PartialEq)]
pub struct Tag {
    /// Its rectangle.
    pub area: Area,
    /// Its text.
    pub text: String,
    /// The index of its quorum.
    pub quorum: usize,
}

/// An outline around the members of a quorum.
#[derive(Clone, Debug, PartialEq)]
pub struct Outline {
    /// Its SVG path data.
    pub path: String,
    /// The index of its quorum.
    pub quorum: usize,
    /// The state of its quorum.
    pub kind: OutlineKind,
}

/// The state of an outlined quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OutlineKind {
    /// It has not chosen a value.
    Forming,
    /// It has chosen a value.
    Chosen,
    /// It has chosen a value, and another quorum has chosen a different one, which violates agreement.
    Rival,
}

/// Returns the outlines of these quorums, and their labels, which avoid the `taken` areas.
pub fn outlines(
    names: &Names,
    all: &[PartialQuorum],
    figures: &[(Point, Shape)],
    frame: Frame,
    taken: &[Area],
) -> (Vec<Outline>, Vec<Tag>) {
    // Compare values, not ballots, because a later ballot may choose the same value again.
    let chosen = || all.iter().filter(|quorum| quorum.chosen);
    let first = chosen().next().and_then(|quorum| quorum.value);
    let has_rivals = chosen().any(|quorum| quorum.value != first);
    let (mut drawn, mut tags, mut taken) = (Vec::new(), Vec::new(), taken.to_vec());
    for (index, quorum) in all.iter().enumerate() {
        let kind = match quorum.chosen {
            true if has_rivals => OutlineKind::Rival,
            true => OutlineKind::Chosen,
            false => OutlineKind::Forming,
        };
        let (outline, tag) = outline(
            Tag::new(names, quorum, index),
            (quorum, kind),
            figures,
            frame,
            &taken,
        );
        taken.extend(tag.as_ref().map(|tag| tag.area));
        drawn.extend(outline);
        tags.extend(tag);
    }
    (drawn, tags)
}

/// Returns the outline of one quorum, and its label if there is room. Members that do not stand together are outlined
/// separately, because a line between them would look like a network link.
pub(crate) fn outline(
    tag: Tag,
    (quorum, kind): (&PartialQuorum, OutlineKind),
    figures: &[(Point, Shape)],
    frame: Frame,
    taken: &[Area],
) -> (Option<Outline>, Option<Tag>) {
    if !(1..=MAX_MEMBERS).contains(&quorum.members.len()) {
        // An outline around more than `MAX_MEMBERS` would be unreadable, so show only the label, above the proposer.
        let has_count = !quorum.chosen && !quorum.members.is_empty();
        let at = has_count.then(|| above_proposer(quorum, figures, tag.area.w, frame));
        return (None, at.map(|at| tag.at(at)));
    }
    let islands = islands(&quorum.members, figures);
    let members = islands.concat();
    let outline = Outline {
        path: islands.iter().map(|island| around(island, frame)).collect(),
        quorum: tag.quorum,
        kind,
    };
    let free = tag.beside(&members, frame, taken);
    // A chosen quorum needs no label, because the status line names its value.
    (Some(outline), free.filter(|_| kind != OutlineKind::Chosen))
}

impl Tag {
    /// Creates the label of a quorum, not yet positioned.
    pub(crate) fn new(names: &Names, quorum: &PartialQuorum, index: usize) -> Self {
        let text = match quorum.value.filter(|_| quorum.chosen) {
            Some(value) => t!("{value} is chosen", value = names.value_text(value)),
            None => progress_text(names, quorum),
        };
        Self::saying(text, index)
    }

    pub(crate) fn saying(text: String, index: usize) -> Self {
        let area = Area {
            at: Point { x: 0.0, y: 0.0 },
            w: width(&text, FONT_SIZE) / 2.0 + 7.0,
            h: HALF_HEIGHT,
        };
        Self {
            area,
            text,
            quorum: index,
        }
    }

    /// Returns this label at a free position above or below these processes, if there is one.
    pub(crate) fn beside(
        &self,
        members: &[(Point, Shape)],
        frame: Frame,
        taken: &[Area],
    ) -> Option<Self> {
        let mut tried = places(members, self.area.w, frame).map(|at| self.clone().at(at));
        tried.find(|tag| taken.iter().all(|other| tag.area.covers(other) == 0.0))
    }

    fn at(mut self, at: Point) -> Self {
        self.area.at = at;
        self
    }
}

/// Returns the position above a quorum's proposer for a label of this half width.
fn above_proposer(
    quorum: &PartialQuorum,
    figures: &[(Point, Shape)],
    half: f64,
    frame: Frame,
) -> Point {
    let owner = match quorum.ballot.is_none() {
        // Without a ballot the proposer is unknown, so use the first member.
        true => quorum.members[0],
        false => quorum.ballot.proposer,
    };
    let (Point { x, y }, shape) = figures[usize::from(owner.0)];
    Point {
        x: within(x, half, frame.width - half),
        y: (y - shape.half_height() - 14.0).max(11.0),
    }
}

/// Splits a quorum into groups that can each be outlined without enclosing a process that is not a member.
pub fn islands(members: &[ProcessId], figures: &[(Point, Shape)]) -> Vec<Vec<(Point, Shape)>> {
    let others = (0..).map(ProcessId).zip(figures);
    let others: Vec<Area> = others
        .filter(|(id, _)| !members.contains(id))
        .map(|(_, &figure)| Area::around(figure))
        .collect();
    let mut islands: Vec<Vec<(Point, Shape)>> = Vec::new();
    for &ProcessId(id) in members {
        let figure = figures[usize::from(id)];
        let can_take = |island: &&mut Vec<(Point, Shape)>| {
            let joined: Vec<Area> = island
                .iter()
                .chain([&figure])
                .map(|&each| Area::around(each))
                .collect();
            others.iter().all(|other| is_outside(other, &joined))
        };
        match islands.iter_mut().find(can_take) {
            Some(island) => island.push(figure),
            None => islands.push(vec![figure]),
        }
    }
    islands
}

/// Returns whether a straight line separates the rectangle `other` from the convex hull of the rectangles in `hull`. It
/// tries only a few slopes, so a close case counts as inside.
fn is_outside(other: &Area, hull: &[Area]) -> bool {
    let separates = |(dx, dy): (f64, f64)| {
        let middle = |area: &Area| (area.at.x - other.at.x) * dx + (area.at.y - other.at.y) * dy;
        let reach = |area: &Area| (area.w + other.w) * dx.abs() + (area.h + other.h) * dy.abs();
        hull.iter().all(|area| middle(area) > reach(area))
            || hull.iter().all(|area| -middle(area) > reach(area))
    };
    let slopes = (-4..=4).map(|step| f64::from(step) / 4.0);
    slopes
        .into_iter()
        .any(|slope| separates((1.0, slope)) || separates((slope, 1.0)))
}

/// Returns the path data of the outline around these processes.
fn around(members: &[(Point, Shape)], frame: Frame) -> String {
    let cards = frame.cards().is_some();
    let below = match frame.has_captions() && !cards {
        true => CAPTIONS,
        false => 0.0,
    };
    let corners = members.iter().flat_map(|&(Point { x, y }, shape)| {
        // The path runs around these points at a fixed radius, so they are the centers of a card's round corners, or
        // the center of any other shape.
        let (w, h) = match cards {
            true => (shape.half_width() - CORNER, shape.half_height() - CORNER),
            false => (0.0, 0.0),
        };
        [(-w, -h), (w, -h), (w, h + below), (-w, h + below)].map(|(dx, dy)| Point {
            x: x + dx,
            y: y + dy,
        })
    });
    let corners: Vec<Point> = corners.collect();
    let radius = match cards {
        true => CORNER,
        false => members
            .iter()
            .map(|(_, shape)| shape.half_height())
            .fold(0.0, f64::max),
    };
    let radius = radius + PADDING;
    // On a narrow stage the cards reach the edges, so keep the outline from running off.
    let inside = |at: &Point| Point {
        x: within(at.x, radius + EDGE, frame.width - radius - EDGE),
        ..*at
    };
    let corners: Vec<Point> = corners.iter().map(inside).collect();
    hull_path(&corners, radius)
}

/// Returns the candidate positions of a label: above the highest member or below the lowest, and shifted to either
/// side.
fn places(members: &[(Point, Shape)], half: f64, frame: Frame) -> impl Iterator<Item = Point> {
    let by_height = |a: &&(Point, Shape), b: &&(Point, Shape)| a.0.y.total_cmp(&b.0.y);
    let top = members.iter().min_by(by_height).copied();
    let bottom = members.iter().max_by(by_height).copied();
    let captions = match frame.has_captions() && frame.cards().is_none() {
        true => CAPTIONS + 1.5 * HALF_HEIGHT,
        false => 0.0,
    };
    let (width, height) = (frame.width, frame.height);
    let ends = [
        top.map(|(at, shape)| (at, -shape.half_height() - HALF_HEIGHT - 1.0)),
        bottom.map(|(at, shape)| (at, shape.half_height() + HALF_HEIGHT + 1.0 + captions)),
    ];
    ends.into_iter().flatten().flat_map(move |(at, beyond)| {
        [0.0, 0.8, -0.8, 1.6, -1.6, 2.6, -2.6].map(|aside| Point {
            x: within(at.x + aside * half, half, width - half),
            y: within(at.y + beyond, HALF_HEIGHT + 1.0, height - HALF_HEIGHT - 1.0),
        })
    })
}

/// Returns the SVG path data of a vertical zigzag line through two quorums that chose different values, if there are
/// any.
pub fn crack(all: &[PartialQuorum], figures: &[(Point, Shape)]) -> Option<String> {
    let mut chosen = all.iter().filter(|quorum| quorum.chosen);
    let first = chosen.next()?;
    let other = chosen.find(|quorum| quorum.value != first.value)?;
    let members = || first.members.iter().chain(&other.members);
    let areas = members().map(|&ProcessId(id)| Area::around(figures[usize::from(id)]));
    let areas: Vec<Area> = areas.collect();
    let top = areas
        .iter()
        .map(|area| area.at.y - area.h)
        .fold(f64::MAX, f64::min);
    let bottom = areas
        .iter()
        .map(|area| area.at.y + area.h)
        .fold(0.0, f64::max);
    let middle = areas.iter().map(|area| area.at.x).sum::<f64>() / areas.len() as f64;
    const TEETH: usize = 9;
    let tooth = |index: usize| Point {
        x: middle + if index.is_multiple_of(2) { -7.0 } else { 7.0 },
        y: top + (bottom - top) * index as f64 / TEETH as f64,
    };
    let points =
        (0..=TEETH).map(|index| format!("{}{}", if index == 0 { "M" } else { "L" }, tooth(index)));
    Some(points.collect())
}

/// Returns whether the votes of a forming quorum can no longer be completed.
fn is_stuck(names: &Names, quorum: &PartialQuorum) -> bool {
    let cluster = names.cluster();
    let is_own = |vote: Vote| {
        vote.ballot == quorum.ballot && quorum.value.is_none_or(|value| value == vote.value)
    };
    let mut tallies = cluster
        .votes_cast()
        .iter()
        .filter(|tally| is_own(tally.vote));
    tallies.all(|tally| cluster.is_tally_stuck(None, tally.vote, &tally.voted_by))
}

/// Returns the label of a quorum that has not chosen a value, such as "1.P awaits 1 vote".
fn progress_text(names: &Names, quorum: &PartialQuorum) -> String {
    // Without ballots, the value identifies the quorum.
    let ballot = match quorum.value.filter(|_| quorum.ballot.is_none()) {
        Some(value) => names.value_text(value),
        None => names.ballot_text(quorum.ballot),
    };
    match (quorum.kind, quorum.missing()) {
        (QuorumKind::Promise, 0) => t!("{ballot}: quorum of promises"),
        (QuorumKind::Vote, 0) => t!("{ballot}: quorum of votes"),
        // The table counts the promises that were sent, so say which ones count here.
        (QuorumKind::Promise, _) => t!(
            "{ballot}: {have} of {need} promises arrived",
            have = quorum.have,
            need = quorum.need
        ),
        (QuorumKind::Vote, _) if is_stuck(names, quorum) => t!("{ballot} cannot win"),
        (QuorumKind::Vote, count) => {
            t!("{ballot} awaits {count} vote" | "{ballot} awaits {count} votes")
        }
    }
}
