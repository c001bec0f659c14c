//! What a protocol tells the picture about itself. Layout and drawing see only this data.

use crate::base::{Amnesia, Ballot, Phrase, ProcessId, Roles, Value, shorten_name};
use crate::protocol::Protocol;
use crate::scenario::About;
use crate::simulation::{Cluster, Command, Envelope, Event, Fact, Names, Process, Setup};

use crate::view::area::Area;
use crate::view::cards::ExtraRows;
use crate::view::floor::Floor;
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape};
use crate::view::node::{Countdown, Node};
use crate::view::profile::Symbol;
use crate::view::style::{Style, Weight};
use crate::view::table::{Table, Tone};
use crate::view::thread::Thread;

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
    /// The ballot of the latest key event, whose quorum is outlined.
    pub key_ballot: Option<Ballot>,
    /// How many more fields than in Paxos the cards have room for.
    pub extra_rows: ExtraRows,
}

impl<'a, P: Described> Moment<'a, P> {
    /// The whole cluster, with values cut to what a stage has room for.
    pub fn new(setup: &'a Setup, cluster: &'a Cluster<P>, frame: Frame) -> Self {
        Self {
            setup,
            cluster,
            names: P::names(setup, cluster).shortened(frame.shown()),
            viewer: None,
            key_ballot: None,
            extra_rows: frame.extra_rows(),
        }
    }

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

/// Where a process stands that is not on the stage, so that it is in nothing's way.
pub(crate) const NOWHERE: Point = Point { x: -1e6, y: -1e6 };

impl Placement<'_> {
    /// Whether a process has joined and has not left.
    pub fn is_on_stage(&self, id: ProcessId) -> bool {
        self.figures[usize::from(id.0)].0 != NOWHERE
    }
}

/// The button that crashes a process or restarts it.
pub fn power_switch<P: Protocol>(
    setup: &Setup,
    cluster: &Cluster<P>,
    process: ProcessId,
) -> (String, Command) {
    let (name, amnesia) = (shorten_name(&setup.spec(process).name, 18), Amnesia::NONE);
    match cluster.process(process).is_some_and(|it| it.up) {
        true => (format!("Crash {name}"), Command::Crash { process, amnesia }),
        false => (format!("Restart {name}"), Command::Restart { process }),
    }
}

/// Follows the events of a run, and builds a table of it.
pub trait Tabulator<P: Protocol> {
    /// Takes the next event.
    fn record(&mut self, _: &Event<P>) {}

    /// Whether the events so far need a table, because cards cannot show them.
    fn is_needed(&self) -> bool;

    /// The least width of a column, and how many columns a wide picture has.
    fn columns(&self) -> (f64, usize);

    /// The table after the recorded events, with at most this many columns.
    fn table(&self, moment: &Moment<P>, most: usize) -> Table;
}

/// A protocol that describes its nodes, messages and steps. The defaulted methods add optional annotations.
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
    fn style(setup: &Setup, message: &Self::Message, from: ProcessId, to: ProcessId) -> Style;

    /// The same for a message in flight.
    fn style_of(setup: &Setup, envelope: &Envelope<Self::Message>) -> Style {
        Self::style(setup, &envelope.message, envelope.from, envelope.to)
    }

    /// The CSS class of a message's line in the space-time diagram: `one`, `two`, `nack` or `beside`.
    fn line_class(_: &Self::Message) -> &'static str {
        "one"
    }

    /// The ballot and the value that a message is about.
    fn subject(_: &Self::Message) -> (Option<Ballot>, Option<Value>) {
        (None, None)
    }

    /// The text on a message, in full or in brief.
    fn label(names: &Names<Self>, message: &Self::Message, is_brief: bool) -> Phrase;

    /// The text on a message if even the brief one has no room. By default, that is the kind of its style.
    fn message_name(_: &Self::Message) -> Option<String> {
        None
    }

    /// How prominent a step is in the event list.
    fn weight(_: &Self::Step) -> Weight {
        Weight::Notable
    }

    /// The process that ran pseudocode in an event, and the ids of those lines.
    fn lines_run(_: &Fact<Self>) -> Option<(ProcessId, &'static [&'static str])> {
        None
    }

    /// What the user can do to a process, each with its label.
    fn actions(setup: &Setup, cluster: &Cluster<Self>, id: ProcessId) -> Vec<(String, Command)> {
        vec![power_switch(setup, cluster, id)]
    }

    /// How many more fields than in Paxos its cards have, if there is room.
    fn extra_rows(_: &Cluster<Self>) -> ExtraRows {
        ExtraRows::NONE
    }

    /// The pairs of roles that exchange messages. Without any, they are those of Paxos.
    #[doc(hidden)]
    fn links(_: &Cluster<Self>) -> &[[Roles; 2]] {
        &[]
    }

    /// Whether a message in flight is drawn.
    fn is_drawn(_: &Cluster<Self>, _: &Envelope<Self::Message>) -> bool {
        true
    }

    /// Whether a process has left for good, and is no longer drawn.
    fn has_left(_: &Cluster<Self>, _: ProcessId) -> bool {
        false
    }

    /// The lease or other deadline of a process, besides its retry timer.
    fn countdown(_: &Moment<Self>, _: ProcessId) -> Option<Countdown> {
        None
    }

    /// The outline of a quorum, and the areas that have text.
    fn floor<'a>(moment: &Moment<Self>, placement: Placement<'a>) -> Floor<'a> {
        Floor::without_quorums(moment.cluster, placement.frame, placement.figures)
    }

    /// Labeled lines between processes, clear of the `taken` areas.
    fn threads(_: &Moment<Self>, _: Placement, _taken: &[Area]) -> Vec<Thread> {
        Vec::new()
    }

    /// Builds the table of ballots or slots that goes with the stage.
    fn tabulator(_: &Setup) -> Option<Box<dyn Tabulator<Self>>> {
        None
    }

    /// Whether that table can ever have content in this cluster.
    #[doc(hidden)]
    fn has_table(_: &Cluster<Self>) -> bool {
        true
    }

    /// The symbols on the stage, with their meanings.
    fn legend(_: &Setup) -> Vec<(Symbol, &'static str)> {
        Vec::new()
    }

    /// What holds for the whole cluster, in a few words.
    fn status(_: &Moment<Self>) -> Option<(String, Tone)> {
        None
    }
}
