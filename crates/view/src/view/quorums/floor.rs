//! The *floor* of the *stage*, the picture of a cluster: the quorum outlines that are drawn behind the processes at one
//! moment. It also lists the areas that captions and the outlines' labels occupy, so that nothing is drawn over them.
//!
//! A *card* is a box that lists a process's state, and Multi-Paxos servers stand in a *ring*. The `w` and `h` of an
//! [`Area`] are half sizes.

use crate::base::ProcessId;
use crate::protocol::Protocol;
use crate::simulation::{Cluster, Names};
use crate::view::area::Area;
use crate::view::captions;
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape};
use crate::view::outlines::{self, CAPTIONS, Outline, OutlineKind, Tag};
use crate::view::partial_quorums::{PartialQuorum, in_both, partial_quorums};
use crate::view::thread::nearest_free;

use super::spokes::Fan;

/// How the quorums of a stage are drawn.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Marking {
    /// A ring around each member, with a sign if the quorum has chosen a value.
    Rings,
    /// A line from the quorum's label to each member.
    Spokes,
}

/// The quorum outlines of a stage, their labels, and the areas that have text.
pub struct Floor<'a> {
    /// The center and outline of each process.
    pub figures: &'a [(Point, Shape)],
    /// The groups of acceptors that have promised or voted in a ballot.
    pub partial_quorums: Vec<PartialQuorum>,
    /// The acceptors that have voted in one ballot and are in the quorum of a higher one; see [`in_both`].
    pub in_both: Vec<ProcessId>,
    /// The areas that have text, which messages avoid.
    pub written: Vec<Area>,
    /// The SVG path data of a zigzag line through the voters, if two different values are chosen.
    pub crack: Option<String>,
    /// The outlines around the quorums.
    pub outlines: Vec<Outline>,
    /// The labels of the outlines.
    pub tags: Vec<Tag>,
}

impl<'a> Floor<'a> {
    /// Outlines all quorums, unless the processes stand in a ring, as Multi-Paxos servers do. Only the public API
    /// offers this: the project's own pictures `mark` only the quorums that matter at the moment.
    pub fn new(
        cluster: &Cluster,
        names: &Names,
        frame: Frame,
        figures: &'a [(Point, Shape)],
    ) -> Self {
        let mut floor = Self::without_quorums(cluster, frame, figures);
        if !frame.has_ring() {
            let all = partial_quorums(cluster);
            (floor.outlines, floor.tags) =
                outlines::outlines(names, &all, figures, frame, &floor.taken());
            floor.written.extend(floor.tags.iter().map(|tag| tag.area));
            floor.in_both = in_both(cluster, &all);
            floor.crack = outlines::crack(&all, figures);
            floor.partial_quorums = all;
        }
        floor
    }

    /// Collects only the areas with text.
    #[doc(hidden)]
    pub fn without_quorums<P: Protocol>(
        cluster: &Cluster<P>,
        frame: Frame,
        figures: &'a [(Point, Shape)],
    ) -> Self {
        let is_crowd = frame.cards().is_none() && !frame.has_ring();
        let caption = |figure: &(Point, Shape)| {
            if is_crowd {
                return frame.has_captions().then(|| captions_of(figure));
            }
            frame.text_below(*figure)
        };
        let down = cluster.processes().filter(|(_, process)| !process.up);
        let down = down.filter_map(|(id, _)| {
            let figure = figures.get(usize::from(id.0))?;
            // A crashed process says "down" below itself even in a row that has no other captions. Any others move
            // down a line.
            if is_crowd && frame.upright() && frame.has_names() {
                let mut area = captions_of(figure);
                area.at.y += if frame.has_captions() {
                    captions::LINE
                } else {
                    0.0
                };
                return Some(area);
            }
            frame.down_label(*figure)
        });
        Self {
            figures,
            partial_quorums: Vec::new(),
            in_both: Vec::new(),
            written: figures.iter().filter_map(caption).chain(down).collect(),
            crack: None,
            outlines: Vec::new(),
            tags: Vec::new(),
        }
    }

    /// Marks and labels these quorums. If there are several, they have chosen different values, and the later ones are
    /// rivals of the first.
    pub(crate) fn mark(&mut self, frame: Frame, labeled: Vec<(PartialQuorum, String)>) -> Marking {
        let mut tags = Vec::new();
        for (index, (quorum, label)) in labeled.into_iter().enumerate() {
            let kind = match index {
                _ if !quorum.chosen => OutlineKind::Forming,
                0 => OutlineKind::Chosen,
                _ => OutlineKind::Rival,
            };
            self.partial_quorums.push(quorum);
            self.outlines.push(Outline {
                path: outlines::rings(&self.members(index)),
                quorum: index,
                kind,
            });
            tags.push(Tag::new(label, index, kind));
        }
        if tags.len() > 1
            && let Some(fans) = self.fans(frame, &tags)
        {
            for (tag, fan) in tags.into_iter().zip(&fans) {
                self.outlines[tag.quorum].path = fan.path(&fans);
                self.written.push(fan.label);
                self.tags.push(tag.at(fan.label.at));
            }
            return Marking::Spokes;
        }
        for tag in &tags {
            self.written.extend(self.signs(frame, tag.quorum));
        }
        for tag in tags {
            let placed = self.place(frame, tag);
            self.written.extend(placed.as_ref().map(|tag| tag.area));
            self.tags.extend(placed);
        }
        Marking::Rings
    }

    /// Positions each of these labels in the open, or returns `None` if one has no room there.
    fn fans(&self, frame: Frame, tags: &[Tag]) -> Option<Vec<Fan>> {
        let mut taken = self.taken();
        let fan = |tag: &Tag| {
            let members = Vec::from_iter(self.members(tag.quorum).into_iter().map(Area::around));
            let proposer = self.partial_quorums[tag.quorum].ballot.proposer;
            let &(proposer, _) = self.figures.get(usize::from(proposer.0))?;
            let fan = Fan::new(tag.area, members, proposer, &taken, frame)?;
            taken.push(fan.strip(frame));
            Some(fan)
        };
        tags.iter().map(fan).collect()
    }

    fn members(&self, quorum: usize) -> Vec<(Point, Shape)> {
        outlines::members(&self.partial_quorums[quorum], self.figures)
    }

    /// Returns the areas of the signs on the rings of the quorum with this index. Only a quorum that has chosen a value
    /// has signs, and only if its members are large enough.
    pub(crate) fn signs(&self, frame: Frame, quorum: usize) -> Vec<Area> {
        if !self.partial_quorums[quorum].chosen || !frame.has_names() && frame.cards().is_none() {
            return Vec::new();
        }
        let sign = |figure| outlines::sign_area(figure, self.outlines[quorum].kind);
        self.members(quorum).into_iter().map(sign).collect()
    }

    /// Positions a label beside its quorum, if possible where no later quorum's ring covers its own. A label that tells
    /// several quorums apart may also go further away.
    fn place(&self, frame: Frame, tag: Tag) -> Option<Tag> {
        let (members, taken) = (self.members(tag.quorum), self.taken());
        let mut own = members.clone();
        for later in tag.quorum + 1..self.outlines.len() {
            let covered = self.members(later);
            own.retain(|figure| !covered.contains(figure));
        }
        let free = [&own, &members]
            .into_iter()
            .find_map(|figures| tag.beside(figures, frame, &taken));
        if free.is_some() || self.outlines.len() == 1 {
            return free;
        }
        let &(at, _) = members.first()?;
        let area = nearest_free(Area { at, ..tag.area }, &taken, frame);
        let is_free = taken.iter().all(|other| area.covers(other) == 0.0);
        is_free.then(|| tag.at(area.at))
    }

    /// Returns the areas of the processes and of all text.
    pub(crate) fn taken(&self) -> Vec<Area> {
        taken(self.figures, &self.written)
    }
}

pub(crate) fn taken(figures: &[(Point, Shape)], written: &[Area]) -> Vec<Area> {
    let nodes = figures.iter().map(|&figure| Area::around(figure));
    nodes.chain(written.iter().copied()).collect()
}

/// Returns the area of the first two caption lines below a process, which seldom has more.
fn captions_of(&(at, shape): &(Point, Shape)) -> Area {
    let y = at.y + shape.half_height() + CAPTIONS * 0.8;
    Area {
        at: Point { y, ..at },
        w: captions::CAPTION,
        h: captions::LINE,
    }
}
