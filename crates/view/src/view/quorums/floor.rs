//! The *floor* of the *stage*, the picture of a cluster: the quorum outlines that are drawn behind the processes at one
//! moment. It also lists the areas that captions and the outlines' labels occupy, so that nothing is drawn over them.
//!
//! A *card* is a box that lists a process's state, and Multi-Paxos servers stand in a *ring*. The `w` and `h` of an
//! [`Area`] are half sizes.

use crate::base::{ProcessId, t};
use crate::protocol::Protocol;
use crate::simulation::{Cluster, Names};
use crate::view::area::Area;
use crate::view::captions;
use crate::view::face::round::caption_area;
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape};
use crate::view::outlines::{self, CAPTIONS, Outline, OutlineKind, Tag};
use crate::view::partial_quorums::{PartialQuorum, in_both, partial_quorums};
use crate::view::protocols::multi::crowns;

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
    /// offers this: the project's own pictures of the built-in protocols use `with_quorum`, which outlines at most one,
    /// and `mark_conflict`.
    pub fn new(
        cluster: &Cluster,
        names: &Names,
        frame: Frame,
        figures: &'a [(Point, Shape)],
    ) -> Self {
        let mut floor = Self::with_quorum(cluster, names, frame, figures, None);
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

    /// Collects only the areas with text, for a protocol that has no quorums to show.
    #[doc(hidden)]
    pub fn without_quorums<P: Protocol>(
        cluster: &Cluster<P>,
        frame: Frame,
        figures: &'a [(Point, Shape)],
    ) -> Self {
        let caption = |figure: &(Point, Shape)| match frame.cards() {
            Some(_) => frame.caption(*figure),
            None if frame.has_ring() => Some(caption_area(figure)),
            None => frame.has_captions().then(|| captions_of(figure)),
        };
        let down = cluster.processes().filter(|(_, process)| !process.up);
        let down = down.filter_map(|(id, _)| {
            Some(frame.cards()?.down_label(*figures.get(usize::from(id.0))?))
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

    /// Outlines at most one quorum. The crowns that mark Multi-Paxos leaders are added to `written`, like text.
    pub(crate) fn with_quorum(
        cluster: &Cluster,
        names: &Names,
        frame: Frame,
        figures: &'a [(Point, Shape)],
        quorum: Option<PartialQuorum>,
    ) -> Self {
        let mut floor = Self::without_quorums(cluster, frame, figures);
        floor.written.extend(crowns(cluster, figures));
        if let Some(quorum) = quorum {
            let kind = match quorum.chosen {
                false => OutlineKind::Forming,
                true => OutlineKind::Chosen,
            };
            let tag = Tag::new(names, &quorum, 0);
            let (outline, tag) =
                outlines::outline(tag, (&quorum, kind), figures, frame, &floor.taken());
            floor.written.extend(tag.as_ref().map(|tag| tag.area));
            floor.outlines.extend(outline);
            floor.tags.extend(tag);
            floor.partial_quorums.push(quorum);
        }
        floor
    }

    /// Outlines and labels the quorum that chose the first value, and the `rival` quorum that chose another.
    pub(crate) fn mark_conflict(
        &mut self,
        names: &Names,
        frame: Frame,
        first: &PartialQuorum,
        rival: &PartialQuorum,
    ) {
        let value = rival
            .value
            .map(|it| names.value_text(it))
            .unwrap_or_default();
        for (quorum, other, kind, label) in [
            (
                first,
                rival,
                OutlineKind::Chosen,
                Tag::new(names, first, 0).text,
            ),
            (
                rival,
                first,
                OutlineKind::Rival,
                t!("{value} is chosen too"),
            ),
        ] {
            self.mark(frame, quorum.clone(), kind, label, &other.members);
        }
    }

    /// Adds a labeled outline around a group of processes. If possible, the label goes beside a member that is not in
    /// `shared`, the processes that another outline also encloses.
    #[doc(hidden)]
    pub fn mark(
        &mut self,
        frame: Frame,
        quorum: PartialQuorum,
        kind: OutlineKind,
        label: String,
        shared: &[ProcessId],
    ) {
        let (tag, taken) = (Tag::saying(label, self.partial_quorums.len()), self.taken());
        let mut own = quorum.members.iter().filter(|id| !shared.contains(id));
        let apart =
            own.find_map(|id| tag.beside(&[self.figures[usize::from(id.0)]], frame, &taken));
        let (outline, tag) = outlines::outline(tag, (&quorum, kind), self.figures, frame, &taken);
        let tag = apart.or(tag);
        self.written.extend(tag.as_ref().map(|tag| tag.area));
        self.outlines.extend(outline);
        self.tags.extend(tag);
        self.partial_quorums.push(quorum);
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
