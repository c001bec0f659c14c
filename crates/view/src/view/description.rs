//! What a protocol tells the picture about itself. Layout and drawing see only this data.

use crate::base::{Phrase, ProcessId};
use crate::protocol::Protocol;
use crate::scenario::About;
use crate::simulation::{Cluster, Envelope, Names, Process, Setup};

use super::area::Area;
use super::element::Element;
use super::floor::Floor;
use super::frame::Frame;
use super::geometry::{Point, Shape};
use super::node::{Countdown, Node};
use super::style::Style;
use super::thread::Thread;

/// A cluster at one moment, and from whose point of view it is shown.
pub struct Moment<'a, P: Protocol> {
    /// The processes and their roles.
    pub setup: &'a Setup,
    /// The cluster, or what the viewer knows of it.
    pub cluster: &'a Cluster<P>,
    /// The names of processes, ballots and values.
    pub names: Names<'a, P>,
    /// The process whose knowledge is shown, if not everything is.
    pub viewer: Option<ProcessId>,
}

impl<P: Protocol> Moment<'_, P> {
    /// Whether a process is shown as another one knows it.
    pub fn is_remote(&self, id: ProcessId) -> bool {
        self.viewer.is_some_and(|viewer| viewer != id)
    }
}

/// Where the processes are, and what a caption is about.
#[derive(Clone, Copy)]
pub struct Placement<'a> {
    /// The stage.
    pub frame: Frame,
    /// The center and outline of each process.
    pub figures: &'a [(Point, Shape)],
    /// If it is not empty, only annotations within this subject are drawn.
    pub subject: &'a [About],
}

/// A protocol that describes its nodes and messages. The defaulted methods add optional annotations.
pub trait Described: Protocol {
    /// The names of a cluster of this protocol.
    fn names<'a>(setup: &'a Setup, cluster: &'a Cluster<Self>) -> Names<'a, Self> {
        Names::of_protocol(setup, cluster)
    }

    /// Describes a process. On a card, this may depend only on the process, the quorums and the script.
    fn describe_node(moment: &Moment<Self>, id: ProcessId, process: &Process<Self>) -> Node;

    /// The state of a process, a line for each thing that it holds. Crowds and screen readers get these.
    fn lines(moment: &Moment<Self>, id: ProcessId, process: &Process<Self>) -> Vec<Phrase>;

    /// What a message looks like.
    fn style(setup: &Setup, envelope: &Envelope<Self::Message>) -> Style;

    /// The text on a message, in full or in brief.
    fn label(names: &Names<Self>, message: &Self::Message, is_brief: bool) -> Phrase;

    /// Whether a process has left for good, and is no longer drawn.
    fn has_left(_: &Cluster<Self>, _: ProcessId) -> bool {
        false
    }

    /// The lease or other deadline of a process, besides its retry timer.
    fn countdown(_: &Moment<Self>, _: ProcessId) -> Option<Countdown> {
        None
    }

    /// The quorum outlines, and the areas that have text.
    fn floor<'a>(_: &Moment<Self>, placement: Placement<'a>) -> Floor<'a> {
        Floor::without_quorums(placement.frame, placement.figures)
    }

    /// Labeled lines between processes, clear of the `taken` areas.
    fn threads(_: &Moment<Self>, _: Placement, _taken: &[Area]) -> Vec<Thread> {
        Vec::new()
    }

    /// The parts of a panel to the right of an exported stage. The page has an HTML table instead.
    fn panel(_: &Moment<Self>, _: Frame) -> Vec<Element> {
        Vec::new()
    }

    /// What holds for the whole cluster, and whether that is a violation.
    fn outcome(_: &Cluster<Self>) -> Option<(String, bool)> {
        None
    }
}
