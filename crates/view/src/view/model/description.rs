//! The `Described` trait, through which a protocol describes its processes, messages and steps. Layout and drawing see
//! only these descriptions.
//!
//! The *stage* is the picture of a cluster, and a *card* is a box on it that lists a process's state.

use crate::base::{Amnesia, Ballot, Phrase, ProcessId, Roles, Value, mark, shorten_name, t};
use crate::history::Run;
use crate::protocol::Protocol;
use crate::scenario::{About, View};
use crate::simulation::MessageId;
use crate::simulation::{Cluster, Command, Envelope, Event, Fact, Names, Process, Setup};
use crate::view::area::Area;
use crate::view::cards::ExtraRows;
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape};
use crate::view::gist::{Arrow, Background, Gist};
use crate::view::node::{Countdown, Node};
use crate::view::partial_quorums::PartialQuorum;
use crate::view::profile::Symbol;
use crate::view::style::{Style, Weight};
use crate::view::table::{Table, Tone};
use crate::view::thread::Thread;

/// A cluster at one moment, and the point of view from which it is shown.
pub struct Moment<'a, P: Protocol> {
    /// The processes and their roles.
    pub setup: &'a Setup,
    /// The cluster, or what the process `viewer` knows of it.
    pub cluster: &'a Cluster<P>,
    /// The names of processes, ballots and values.
    pub names: Names<'a, P>,
    /// The process whose point of view is shown, or `None` to show everything.
    pub viewer: Option<ProcessId>,
    /// The ballot of the latest important event, such as a proposal or a chosen value. The acceptors of its quorum are
    /// outlined.
    pub key_ballot: Option<Ballot>,
    /// The number of rows that cards need in addition to the usual ones, for the variables of a user's program.
    pub extra_rows: ExtraRows,
    /// The messages that the user has left behind in manual delivery.
    pub left_behind: Vec<MessageId>,
    /// Whether a pause shows only the messages that the caption cites, with their whole labels.
    pub shows_only_cited: bool,
    /// Whether a new message rests at its sender, as in playback. Otherwise it rests well along its link.
    pub starts_at_sender: bool,
    /// The messages that had labels when playback was interrupted. No other gets one, which would move them.
    pub labeled: Vec<MessageId>,
}

impl<'a, P: Described> Moment<'a, P> {
    /// Creates a view of the whole cluster, with values shortened to fit this stage.
    pub fn new(setup: &'a Setup, cluster: &'a Cluster<P>, frame: Frame) -> Self {
        Self {
            setup,
            cluster,
            names: P::names(setup, cluster).shortened(frame.shown()),
            viewer: None,
            key_ballot: None,
            left_behind: Vec::new(),
            shows_only_cited: false,
            starts_at_sender: false,
            labeled: Vec::new(),
            extra_rows: frame.extra_rows(),
        }
    }

    /// Returns whether a process is shown from another process's point of view.
    pub fn is_remote(&self, id: ProcessId) -> bool {
        self.viewer.is_some_and(|viewer| viewer != id)
    }
}

/// The positions of the processes on the stage, and the subject of the current caption.
#[derive(Clone, Copy)]
pub struct Placement<'a> {
    /// The stage.
    pub frame: Frame,
    /// The center and outline of each process.
    pub figures: &'a [(Point, Shape)],
    /// The processes and messages that the caption is about. If there are any, annotations such as quorum outlines are
    /// drawn only for them.
    pub subject: &'a [About],
}

/// The position of a process that is not on the stage. It is so far away that it obstructs nothing.
pub(crate) const NOWHERE: Point = Point { x: -1e6, y: -1e6 };

impl Placement<'_> {
    /// Returns whether a process has joined and has not left.
    pub fn is_on_stage(&self, id: ProcessId) -> bool {
        self.figures[usize::from(id.0)].0 != NOWHERE
    }
}

/// Returns the label and command of the button that crashes or restarts a process.
pub fn power_switch<P: Protocol>(
    setup: &Setup,
    cluster: &Cluster<P>,
    process: ProcessId,
) -> (String, Command) {
    let (name, amnesia) = (shorten_name(&setup.spec(process).name, 18), Amnesia::NONE);
    match cluster.process(process).is_some_and(|it| it.up) {
        true => (t!("Crash {name}"), Command::Crash { process, amnesia }),
        false => (t!("Restart {name}"), Command::Restart { process }),
    }
}

/// Follows the events of a run, and builds the table of its ballots or slots.
pub trait Tabulator<P: Protocol> {
    /// Records the next event.
    fn record(&mut self, _: &Event<P>) {}

    /// Returns whether the stage tells the story without this table, so that an author can switch it off.
    fn is_optional(&self) -> bool {
        false
    }

    /// Returns the minimum width of a column in pixels, and the number of columns in a wide picture.
    fn columns(&self) -> (f64, usize);

    /// Returns the table after the recorded events, with at most `most` columns.
    fn table(&self, moment: &Moment<P>, most: usize) -> Table;
}

/// A protocol that describes its nodes, messages and steps for drawing. The methods with a default implementation are
/// optional extras.
pub trait Described: Protocol {
    /// Whether [`Described::view_of_votes`] can be the lanes. Otherwise their code is not linked.
    const HAS_LANES: bool = false;

    /// Returns the names of a cluster's processes, ballots and values.
    fn names<'a>(setup: &'a Setup, cluster: &'a Cluster<Self>) -> Names<'a, Self> {
        Names::of_protocol(setup, cluster)
    }

    /// Describes a process. If it is drawn as a card, the result must depend only on the process, the quorums, the
    /// script and [`Described::is_stuck`], because cards are cached.
    fn describe_node(moment: &Moment<Self>, id: ProcessId, process: &Process<Self>) -> Node;

    /// Returns the state of a process as lines of text, for screen readers and for processes without a card.
    fn lines(moment: &Moment<Self>, id: ProcessId, process: &Process<Self>) -> Vec<Phrase>;

    /// Returns whether a process counts replies that can no longer form a quorum.
    fn is_stuck(_: &Moment<Self>, _: ProcessId) -> bool {
        false
    }

    /// Returns the look of a message.
    fn style(setup: &Setup, message: &Self::Message, from: ProcessId, to: ProcessId) -> Style;

    /// Returns the look of a message in flight.
    fn style_of(setup: &Setup, envelope: &Envelope<Self::Message>) -> Style {
        Self::style(setup, &envelope.message, envelope.from, envelope.to)
    }

    /// Returns the CSS class of a message's line in the space-time diagram: `one` or `two` for its phase, `nack`, or
    /// `beside` for any other message.
    fn line_class(_: &Self::Message) -> &'static str {
        "one"
    }

    /// Returns the ballot and the value that a message is about.
    fn subject(_: &Self::Message) -> (Option<Ballot>, Option<Value>) {
        (None, None)
    }

    /// Returns the label of a message, in full or in brief.
    fn label(names: &Names<Self>, message: &Self::Message, is_brief: bool) -> Phrase;

    /// Returns the text of a message in a sequence diagram, or `None` if it is background traffic.
    fn arrow(
        names: &Names<Self>,
        _: &Cluster<Self>,
        envelope: &Envelope<Self::Message>,
    ) -> Option<Arrow> {
        Some(Arrow {
            label: Self::label(names, &envelope.message, false).to_string(),
            ..Arrow::default()
        })
    }

    /// Returns the kind of a message that has no [`Described::arrow`].
    fn background(_: &Self::Message) -> Background {
        Background::Heartbeat
    }

    /// Returns what a process's step amounts to, if a diagram should show it.
    fn gist(_: &Names<Self>, _: ProcessId, _: &Self::Step) -> Option<Gist> {
        None
    }

    /// Returns the view that shows this cluster's votes, if it has one besides the sequence diagram.
    fn view_of_votes(setup: &Setup, cluster: &Cluster<Self>) -> Option<View> {
        (Self::tabulator(setup).is_some() && Self::has_table(cluster)).then_some(View::Log)
    }

    /// Returns the label to use if even the brief label does not fit. With `None`, the `kind` of the message's style is
    /// used.
    fn message_name(_: &Self::Message) -> Option<String> {
        None
    }

    /// Returns what follows the process's name in the event list, if that says more than the step's own description.
    #[doc(hidden)]
    fn step_row(_: &Cluster<Self>, _: &Self::Step) -> Option<String> {
        None
    }

    /// Returns the lines that a step has printed.
    #[doc(hidden)]
    fn output(_: &Self::Step) -> &[String] {
        &[]
    }

    /// Returns whether a step is a *tick*: a timer that does nothing outside its process.
    #[doc(hidden)]
    fn is_tick(_: &Self::Step) -> bool {
        false
    }

    /// Describes consecutive ticks in one sentence.
    #[doc(hidden)]
    fn describe_ticks(_: &Cluster<Self>, _: &[(ProcessId, &Self::Step)]) -> String {
        String::new()
    }

    /// Returns the prominence of a step in the event list.
    fn weight(_: &Self::Step) -> Weight {
        Weight::Notable
    }

    /// Returns the process that acted in an event, and the ids of the pseudocode lines that it executed.
    fn lines_run(_: &Fact<Self>) -> Option<(ProcessId, &'static [&'static str])> {
        None
    }

    /// Returns the actions that the user can take on a process, each with its label.
    fn actions(setup: &Setup, cluster: &Cluster<Self>, id: ProcessId) -> Vec<(String, Command)> {
        vec![power_switch(setup, cluster, id)]
    }

    /// Returns the number of rows that the protocol's cards need in addition to those of Paxos. They are added if there
    /// is room.
    fn extra_rows(_: &Cluster<Self>) -> ExtraRows {
        ExtraRows::NONE
    }

    /// Returns the pairs of roles that exchange messages. An empty list means those of Paxos.
    #[doc(hidden)]
    fn links(_: &Cluster<Self>) -> &[[Roles; 2]] {
        &[]
    }

    /// Returns whether a message in flight is drawn.
    fn is_drawn(_: &Cluster<Self>, _: &Envelope<Self::Message>) -> bool {
        true
    }

    /// Returns whether a process has left for good, and is no longer drawn.
    fn has_left(_: &Cluster<Self>, _: ProcessId) -> bool {
        false
    }

    /// Returns the lease or other deadline of a process, besides its retry timer.
    fn countdown(_: &Moment<Self>, _: ProcessId) -> Option<Countdown> {
        None
    }

    /// Returns the quorums to mark, each with its label.
    fn marked_quorums(_: &Moment<Self>, _: Placement) -> Vec<(PartialQuorum, String)> {
        Vec::new()
    }

    /// Returns labeled lines between processes, such as from a vote to the proposer that adopts it. Their labels avoid
    /// the `taken` areas.
    fn threads(_: &Moment<Self>, _: Placement, _taken: &[Area]) -> Vec<Thread> {
        Vec::new()
    }

    /// Returns the builder of the table of ballots or slots that is shown with the stage.
    fn tabulator(_: &Setup) -> Option<Box<dyn Tabulator<Self>>> {
        None
    }

    /// Returns whether the table of [`Described::tabulator`] can ever have content in this cluster.
    #[doc(hidden)]
    fn has_table(_: &Cluster<Self>) -> bool {
        true
    }

    /// Returns the symbols on the stage, with their meanings in English.
    fn legend(_: &Setup) -> Vec<(Symbol, &'static str)> {
        Vec::new()
    }

    /// Returns the status line: a few words about the whole cluster.
    fn status(_: &Moment<Self>) -> Option<(String, Tone)> {
        None
    }
}

/// Returns a protocol's legend without the messages that this run does not send, and with the symbols for waiting and
/// delayed messages if it has any.
pub fn legend_of<P: Described>(run: &Run<P>) -> Vec<(Symbol, &'static str)> {
    let setup = &run.scenario().setup;
    let is_sent = |symbol: Symbol| {
        run.recorded().iter().any(|event| {
            let Fact::Sent(envelope) = &event.fact else {
                return false;
            };
            let style = P::style_of(setup, envelope);
            symbol == Symbol::Message(style.outline, style.is_filled)
        })
    };
    let mut legend = P::legend(setup);
    legend.retain(|&(symbol, _)| !matches!(symbol, Symbol::Message(..)) || is_sent(symbol));
    let (mut waits, mut is_delayed) = (false, false);
    for event in run.recorded().iter() {
        match &event.fact {
            Fact::Sent(envelope) => waits |= envelope.held && setup.extensions.is_scripted,
            Fact::Delayed { .. } => is_delayed = true,
            _ => {}
        }
    }
    if waits {
        legend.push((Symbol::Waiting, mark!("waiting message")));
    }
    if is_delayed {
        legend.push((Symbol::Delayed, mark!("delayed")));
    }
    legend
}
