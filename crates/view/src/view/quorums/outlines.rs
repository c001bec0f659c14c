//! Marks a quorum with a ring around each of its members, and places its label (*tag*). A ring follows its own
//! process, so it is the same in any layout.
//!
//! The *stage* is the picture of the cluster, and a *card* is a box on it that lists a process's state. `figures` has
//! the center and outline of each process. Lengths are pixels, and the `w` and `h` of an [`Area`] are half sizes.

use crate::base::{ProcessId, Vote, t};
use crate::protocol::Invariant;
use crate::simulation::Names;
use crate::view::area::Area;
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape, px, within};
use crate::view::letters::width;
use crate::view::partial_quorums::{PartialQuorum, QuorumKind};

#[allow(deprecated)]
pub use crate::compat::islands;

/// The thickness of a ring.
const RING: f64 = 2.5;
/// The radius of a card's corners.
const CORNER: f64 = 12.0;
/// The radius of the sign on each member of a quorum that has chosen a value.
pub(crate) const SIGN_RADIUS: f64 = 8.0;
/// The width that this sign takes in the quorum's label.
pub(crate) const SIGN_WIDTH: f64 = 14.0;
/// The gap between a process and a label, which clears the rings and the signs.
const LABEL_GAP: f64 = 11.0;
/// The sideways shifts that keep a label at its process, as fractions of half its width.
const NEAR_SHIFTS: [f64; 5] = [0.0, 0.4, -0.4, 0.8, -0.8];
/// The height in pixels of the captions below an acceptor that has no card.
pub const CAPTIONS: f64 = 30.0;
/// The font size of a label.
const FONT_SIZE: f64 = 12.0;
/// Half the height of a label.
const HALF_HEIGHT: f64 = 10.0;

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

/// The rings around the members of a quorum.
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
        let members = members(quorum, figures);
        let tag = Tag::new(label(names, quorum, frame), index, kind);
        let tag = tag.beside(&members, frame, &taken);
        taken.extend(tag.as_ref().map(|tag| tag.area));
        drawn.push(Outline {
            path: rings(&members),
            quorum: index,
            kind,
        });
        tags.extend(tag);
    }
    (drawn, tags)
}

/// Returns the figures of a quorum's members.
pub(super) fn members(quorum: &PartialQuorum, figures: &[(Point, Shape)]) -> Vec<(Point, Shape)> {
    Vec::from_iter(quorum.members.iter().map(|id| figures[usize::from(id.0)]))
}

/// Returns the path data of a ring around each of these processes.
pub(crate) fn rings(members: &[(Point, Shape)]) -> String {
    members.iter().map(|&it| ring(it, RING / 2.0)).collect()
}

/// Returns the area of a quorum's sign at a top corner of a member: the right one for a rival, and otherwise the left.
pub(crate) fn sign_area(figure: (Point, Shape), kind: OutlineKind) -> Area {
    let side = if kind == OutlineKind::Rival {
        1.0
    } else {
        -1.0
    };
    let Area { at, w, h } = Area::around(figure);
    let (aside, up) = match figure.1 {
        Shape::Box(..) => (w - SIGN_RADIUS + 2.0, h + 1.0),
        _ => (0.75 * w, 0.75 * h + 4.0),
    };
    Area {
        at: Point {
            x: at.x + side * aside,
            y: at.y - up,
        },
        w: SIGN_RADIUS,
        h: SIGN_RADIUS,
    }
}

/// Returns the path data of a line that runs around a process, `gap` pixels from its outline.
pub(crate) fn ring(figure: (Point, Shape), gap: f64) -> String {
    let Area { at, w, h } = Area::around(figure).grown(gap);
    let radius = match figure.1 {
        Shape::Box(..) => (CORNER + gap).min(h),
        _ => h,
    };
    // Each half runs clockwise: the right one from the top, and the left one from the bottom.
    let half = |side: f64| {
        let [out, back, down, plus, minus] =
            [w - radius, radius - w, 2.0 * (h - radius), radius, -radius].map(|it| px(side * it));
        let arc = format!("a{0} {0} 0 0 1", px(radius));
        format!("h{out}{arc} {plus} {plus}v{down}{arc} {minus} {plus}h{back}")
    };
    let top = Point { y: at.y - h, ..at };
    format!("M{top}{}{}Z", half(1.0), half(-1.0))
}

/// Returns the text of a quorum's label.
pub(crate) fn label(names: &Names, quorum: &PartialQuorum, frame: Frame) -> String {
    let value = match quorum.value {
        Some(value) if quorum.chosen => names.value_text(value),
        _ => return progress_text(names, quorum),
    };
    if quorum.ballot.is_none() {
        return t!("{value} is chosen");
    }
    // On a phone, two labels must fit side by side.
    if frame.compact() {
        // The voters of the first of two values may have voted again since.
        let cluster = names.cluster();
        let is_first = cluster.chosen().map(|vote| vote.value) == quorum.value;
        if is_first && cluster.failure(Invariant::Agreement).is_some() {
            return t!("{value} chosen first");
        }
        return t!("{value} chosen");
    }
    let ballot = names.ballot_text(quorum.ballot);
    t!("{value} chosen in {ballot}")
}

impl Tag {
    /// Creates the label of the quorum with this index, not yet positioned.
    pub(crate) fn new(text: String, index: usize, kind: OutlineKind) -> Self {
        let sign = match kind {
            OutlineKind::Forming => 0.0,
            OutlineKind::Chosen | OutlineKind::Rival => SIGN_WIDTH,
        };
        let area = Area {
            at: Point { x: 0.0, y: 0.0 },
            w: (width(&text, FONT_SIZE) + sign) / 2.0 + 8.0,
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
        let tried = || places(members, self.area.w, frame).map(|at| self.clone().at(at));
        let is_free = |area: Area, other: &Area| area.covers(other) == 0.0;
        // A label that nearly touches another process would seem to be about that one.
        let is_clear = |tag: &Self| {
            taken.iter().all(|other| {
                let is_foreign = members.iter().all(|&it| is_free(Area::around(it), other));
                is_free(
                    tag.area.grown(if is_foreign { LABEL_GAP } else { 0.0 }),
                    other,
                )
            })
        };
        let near = NEAR_SHIFTS.len() * 2 + members.len() * 2;
        tried()
            .take(near)
            .find(is_clear)
            .or_else(|| tried().find(|tag| taken.iter().all(|other| is_free(tag.area, other))))
    }

    pub(crate) fn at(mut self, at: Point) -> Self {
        self.area.at = at;
        self
    }
}

/// Returns the candidate positions of a label, nearest first: above the highest member or below the lowest, beside a
/// member, and shifted far to either side.
fn places(members: &[(Point, Shape)], half: f64, frame: Frame) -> impl Iterator<Item = Point> {
    let captions = if frame.has_captions() && frame.cards().is_none() {
        CAPTIONS + HALF_HEIGHT / 2.0
    } else {
        0.0
    };
    let by_height = |a: &&(Point, Shape), b: &&(Point, Shape)| a.0.y.total_cmp(&b.0.y);
    let clearance = |shape: &Shape| shape.half_height() + LABEL_GAP + HALF_HEIGHT;
    let top = members.iter().min_by(by_height);
    let bottom = members.iter().max_by(by_height);
    let mut ends = [
        top.map(|(at, shape)| (at.x, at.y - clearance(shape))),
        bottom.map(|(at, shape)| (at.x, at.y + clearance(shape) + captions)),
    ];
    // On an upright stage the members form a row, and most messages pass above it.
    if frame.upright() {
        // Their mean may be at a process that is not a member, so take the member nearest to it.
        let across = || members.iter().map(|(at, _)| at.x);
        let mean = across().sum::<f64>() / members.len() as f64;
        let middle = across().min_by(|a, b| (a - mean).abs().total_cmp(&(b - mean).abs()));
        ends = [ends[1], ends[0]].map(|end| middle.zip(end.map(|(_, y)| y)));
    }
    let (width, height) = (frame.width, frame.height);
    let shifted = move |shifts: &'static [f64]| {
        let at_end = move |(x, y)| shifts.iter().map(move |aside| (x + aside * half, y));
        ends.into_iter().flatten().flat_map(at_end)
    };
    let beside = [1.0, -1.0].into_iter().flat_map(move |side| {
        members.iter().map(move |(at, shape)| {
            let reach = shape.half_width() + LABEL_GAP + half;
            (
                at.x + side * reach,
                at.y - shape.half_height() + HALF_HEIGHT,
            )
        })
    });
    // Moving a label onto the stage would press it against the member beside it.
    let beside = beside.filter(move |&(x, _)| half + RING <= x && x <= width - half - RING);
    let near = shifted(&NEAR_SHIFTS).chain(beside);
    near.chain(shifted(&[1.6, -1.6, 2.6, -2.6]))
        .map(move |(x, y)| Point {
            x: within(x, half + RING, width - half - RING),
            y: within(y, HALF_HEIGHT + 1.0, height - HALF_HEIGHT - 1.0),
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
        // The label stands beside the acceptors that have promised, so it counts them, and names their proposer.
        (QuorumKind::Promise, _) => t!(
            "{count} promise for {name}, {need} needed"
                | "{count} promises for {name}, {need} needed",
            count = quorum.have,
            need = quorum.need,
            name = names.name(quorum.ballot.proposer)
        ),
        (QuorumKind::Vote, _) if is_stuck(names, quorum) => t!("{ballot} cannot win"),
        (QuorumKind::Vote, count) => {
            t!("{ballot} awaits {count} vote" | "{ballot} awaits {count} votes")
        }
    }
}
