//! What is on the floor of the stage at one moment: the quorums that grow there, and what is written.

use crate::base::ProcessId;
use crate::scenario::About;
use crate::simulation::{Cluster, Names};

use super::area::Area;
use super::captions;
use super::face::round::caption_area;
use super::frame::Frame;
use super::geometry::{Point, Shape};
use super::outlines::{CAPTIONS, Outline, Tag, crack, outlines};
use super::partial_quorums::{PartialQuorum, in_both, partial_quorums};
use super::protocols::multi::crowns;

/// The floor of a stage.
pub struct Floor<'a> {
    /// Where each process is drawn.
    pub figures: &'a [(Point, Shape)],
    /// Those who gather around a ballot.
    pub partial_quorums: Vec<PartialQuorum>,
    /// Who stands where two quorums meet.
    pub in_both: Vec<ProcessId>,
    /// Where something is written already: messages make room for it.
    pub written: Vec<Area>,
    /// Goes through those who voted for two values that are both chosen.
    pub crack: Option<String>,
    /// The outlines around the quorums.
    pub outlines: Vec<Outline>,
    /// What is written at them.
    pub tags: Vec<Tag>,
}

impl<'a> Floor<'a> {
    /// The floor on which processes stand like this.
    pub fn new(
        cluster: &Cluster,
        names: &Names,
        frame: Frame,
        figures: &'a [(Point, Shape)],
    ) -> Self {
        Self::focused(cluster, names, frame, figures, &[])
    }

    /// The floor of a protocol that has no quorums to show.
    pub(crate) fn without_quorums(frame: Frame, figures: &'a [(Point, Shape)]) -> Self {
        let caption = |figure: &(Point, Shape)| match frame.cards() {
            Some(_) => frame.caption(*figure),
            None if frame.has_ring() => Some(caption_area(figure)),
            None => frame.has_captions().then(|| captions_of(figure)),
        };
        Self {
            figures,
            partial_quorums: Vec::new(),
            in_both: Vec::new(),
            written: figures.iter().filter_map(caption).collect(),
            crack: None,
            outlines: Vec::new(),
            tags: Vec::new(),
        }
    }

    /// Like [`Floor::new`], but if a caption has a subject, only quorums within that subject are drawn.
    #[doc(hidden)]
    pub fn focused(
        cluster: &Cluster,
        names: &Names,
        frame: Frame,
        figures: &'a [(Point, Shape)],
        subject: &[About],
    ) -> Self {
        // A log has a quorum in every slot, and its table shows them.
        let mut partial_quorums = match frame.has_ring() {
            true => Vec::new(),
            false => partial_quorums(cluster),
        };
        let is_subject = |id: &ProcessId| subject.contains(&About::Process(*id));
        partial_quorums.retain(|its| subject.is_empty() || its.members.iter().all(is_subject));
        let mut written = Self::without_quorums(frame, figures).written;
        written.extend(crowns(cluster, figures));
        let nodes = figures.iter().map(|&figure| Area::around(figure));
        let taken: Vec<Area> = nodes.chain(written.iter().copied()).collect();
        let (outlines, tags) = outlines(names, &partial_quorums, figures, frame, &taken);
        // Messages are to keep off these as well.
        written.extend(tags.iter().map(|tag| tag.area));
        Self {
            figures,
            // The caption's subject is the only emphasis on a process.
            in_both: match subject {
                [] => in_both(cluster, &partial_quorums),
                _ => Vec::new(),
            },
            crack: crack(&partial_quorums, figures),
            partial_quorums,
            written,
            outlines,
            tags,
        }
    }
}

/// Where the captions of a process are: the first of them, since there is seldom more.
fn captions_of(&(at, shape): &(Point, Shape)) -> Area {
    let y = at.y + shape.half_height() + CAPTIONS * 0.5;
    Area {
        at: Point { y, ..at },
        w: captions::CAPTION,
        h: 9.0,
    }
}
