//! Outlines around the quorums that form, and what is written at them.

use crate::base::ProcessId;
use crate::simulation::Names;

use super::area::Area;
use super::frame::Frame;
use super::geometry::{Point, Shape, hull_path, length, within};
use super::letters::width;
use super::partial_quorums::{PartialQuorum, QuorumKind};

/// Room around the members of a quorum, beyond their shapes; each further one has more of it, so
/// that two outlines around the same acceptors can be told apart.
const ROOM: f64 = 11.0;
const MORE_ROOM: f64 = 5.0;
/// A card is so much less at its corners, which are round.
const CORNER: f64 = 14.0;
/// An outline keeps so far away from the sides of the stage.
const EDGE: f64 = 2.0;
/// How far the captions of an acceptor without a card reach below its shape.
pub const CAPTIONS: f64 = 30.0;
/// A quorum of more members than this is told by their marks alone.
const MANY: usize = 12;
/// The size of the letters, and half of the height of what is written.
const LETTERS: f64 = 12.0;
const HALF_HEIGHT: f64 = 9.0;

/// What is written at a quorum, and where.
#[derive(Clone, Debug, PartialEq)]
pub struct Tag {
    /// Its rectangle.
    pub area: Area,
    /// Its words.
    pub text: String,
    /// Of which quorum it is, by its position.
    pub quorum: usize,
}

/// An outline around the members of a quorum.
#[derive(Clone, Debug, PartialEq)]
pub struct Outline {
    /// Its path.
    pub path: String,
    /// Of which quorum it is, by its position.
    pub quorum: usize,
    /// What it is.
    pub kind: OutlineKind,
}

/// What an outline says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OutlineKind {
    /// A quorum forms.
    Forming,
    /// It made a value chosen.
    Chosen,
    /// It did, and another one made another value chosen: that must never happen.
    Rival,
}

/// The outlines around these quorums and what is written at them, where these areas are taken.
pub fn outlines(
    names: &Names,
    all: &[PartialQuorum],
    figures: &[(Point, Shape)],
    frame: Frame,
    taken: &[Area],
) -> (Vec<Outline>, Vec<Tag>) {
    // By their values, not by their ballots: a value may be chosen again.
    let chosen = || all.iter().filter(|quorum| quorum.chosen);
    let first = chosen().next().and_then(|quorum| quorum.value);
    let has_rivals = chosen().any(|quorum| quorum.value != first);
    let mut drawn = Vec::new();
    let mut tags: Vec<Tag> = Vec::new();
    for (index, quorum) in all.iter().enumerate() {
        let members = quorum.members.iter();
        let members: Vec<(Point, Shape)> = members
            .map(|&ProcessId(id)| figures[usize::from(id)])
            .collect();
        let tag = Tag::new(names, quorum, index);
        if members.len() > MANY && !quorum.chosen {
            // No outline could be followed around so many: its proposer carries the count.
            let at = above_proposer(quorum, figures, tag.area.w, frame);
            tags.push(tag.clone().at(at));
        }
        if members.len() > MANY || members.is_empty() {
            continue;
        }
        let room = ROOM + MORE_ROOM * index as f64;
        drawn.push(Outline {
            path: islands(&quorum.members, figures)
                .iter()
                .map(|island| around(island, room, frame))
                .collect(),
            quorum: index,
            kind: match quorum.chosen {
                true if has_rivals => OutlineKind::Rival,
                true => OutlineKind::Chosen,
                false => OutlineKind::Forming,
            },
        });
        // The one value that is chosen stands below the stage.
        if !quorum.chosen || has_rivals {
            let places = places(&members, room, tag.area.w, frame);
            // Beside a member of the rival quorum only, it would be taken for that quorum's label.
            let is_at_member = |at: &Point| {
                let away = |id: &ProcessId| {
                    let (center, _) = figures[usize::from(id.0)];
                    (length(center.x - at.x, center.y - at.y), *id)
                };
                let voters = chosen().flat_map(|it| &it.members).map(away);
                let nearest = voters.min_by(|a, b| a.0.total_cmp(&b.0));
                !quorum.chosen || nearest.is_some_and(|(_, id)| quorum.members.contains(&id))
            };
            let mut tried = places.filter(is_at_member).map(|at| tag.clone().at(at));
            // Without cards, a member of two chosen quorums has three lines of captions.
            let has_captions = quorum.chosen && frame.cards().is_none() && frame.has_captions();
            let caption = |&(at, shape): &(Point, Shape)| Area {
                at: Point {
                    y: at.y + shape.half_height() + 0.8 * CAPTIONS,
                    ..at
                },
                w: CAPTIONS,
                h: 0.8 * CAPTIONS,
            };
            let captions = Vec::from_iter(members.iter().filter(|_| has_captions).map(caption));
            let others = || {
                taken
                    .iter()
                    .chain(&captions)
                    .chain(tags.iter().map(|tag| &tag.area))
            };
            // Where there is no room, its proposer says how many are missing.
            let free = tried.find(|tag| others().all(|other| tag.area.covers(other) == 0.0));
            tags.extend(free);
        }
    }
    (drawn, tags)
}

impl Tag {
    /// What is written at this quorum, in the corner of the stage.
    fn new(names: &Names, quorum: &PartialQuorum, index: usize) -> Self {
        let text = match quorum.value.filter(|_| quorum.chosen) {
            Some(value) => format!("{} is chosen", names.value_text(value)),
            None => words(names, quorum),
        };
        let area = Area {
            at: Point { x: 0.0, y: 0.0 },
            w: width(&text, LETTERS) / 2.0 + 7.0,
            h: HALF_HEIGHT,
        };
        Self {
            area,
            text,
            quorum: index,
        }
    }

    fn at(mut self, at: Point) -> Self {
        self.area.at = at;
        self
    }
}

/// Where something of this half width can be written above who asks a quorum.
fn above_proposer(
    quorum: &PartialQuorum,
    figures: &[(Point, Shape)],
    half: f64,
    frame: Frame,
) -> Point {
    let owner = match quorum.ballot.is_none() {
        // Without a ballot nobody is known to have asked them: the first of them carries the count.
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
        let takes = |island: &&mut Vec<(Point, Shape)>| {
            let joined: Vec<Area> = island
                .iter()
                .chain([&figure])
                .map(|&each| Area::around(each))
                .collect();
            others.iter().all(|other| is_outside(other, &joined))
        };
        match islands.iter_mut().find(takes) {
            Some(island) => island.push(figure),
            None => islands.push(vec![figure]),
        }
    }
    islands
}

/// Whether a line separates a rectangle from the convex hull of some others. A doubtful case counts as inside.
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

/// The outline around these nodes, with so much room.
fn around(members: &[(Point, Shape)], room: f64, frame: Frame) -> String {
    let cards = frame.cards().is_some();
    let below = match frame.has_captions() && !cards {
        true => CAPTIONS,
        false => 0.0,
    };
    let corners = members.iter().flat_map(|&(Point { x, y }, shape)| {
        // The path runs around these points at a distance, which makes the round corners: so they
        // are the centres of a card's corners, and for a circle its own.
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
    let radius = radius + room;
    // On a narrow stage the cards reach its edges, and the line would run outside.
    let inside = |at: &Point| Point {
        x: within(at.x, radius + EDGE, frame.width - radius - EDGE),
        ..*at
    };
    let corners: Vec<Point> = corners.iter().map(inside).collect();
    hull_path(&corners, radius)
}

/// Where something can be written at an outline: above its highest member or below its lowest, or
/// beside that.
fn places(
    members: &[(Point, Shape)],
    room: f64,
    half: f64,
    frame: Frame,
) -> impl Iterator<Item = Point> {
    let by_height = |a: &&(Point, Shape), b: &&(Point, Shape)| a.0.y.total_cmp(&b.0.y);
    let top = members.iter().min_by(by_height).copied();
    let bottom = members.iter().max_by(by_height).copied();
    let captions = match frame.has_captions() && frame.cards().is_none() {
        true => CAPTIONS + HALF_HEIGHT,
        false => 0.0,
    };
    let (width, height) = (frame.width, frame.height);
    let ends = [
        top.map(|(at, shape)| (at, -shape.half_height() - room)),
        bottom.map(|(at, shape)| (at, shape.half_height() + room + captions)),
    ];
    ends.into_iter().flatten().flat_map(move |(at, beyond)| {
        [0.0, 0.8, -0.8, 1.6, -1.6].map(|aside| Point {
            x: within(at.x + aside * half, half, width - half),
            y: within(at.y + beyond, HALF_HEIGHT + 1.0, height - HALF_HEIGHT - 1.0),
        })
    })
}

/// A crack between what two quorums chose, from top to bottom of both.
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

fn words(names: &Names, quorum: &PartialQuorum) -> String {
    // Without ballots the value tells it from others.
    let ballot = match quorum.value.filter(|_| quorum.ballot.is_none()) {
        Some(value) => names.value_text(value),
        None => names.ballot_text(quorum.ballot),
    };
    let (one, many) = match quorum.kind {
        QuorumKind::Promise => ("promise", "promises"),
        QuorumKind::Vote => ("vote", "votes"),
    };
    match quorum.missing() {
        0 => format!("{ballot}: quorum of {many}"),
        1 => format!("{ballot}: 1 {one} missing"),
        missing => format!("{ballot}: {missing} {many} missing"),
    }
}
