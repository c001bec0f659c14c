//! Exports a run as a Mermaid sequence diagram, which Markdown pages can show.
//!
//! Time runs downward and arrows are horizontal, so a message is drawn at the time when it arrives or is lost.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use crate::base::i18n::translate;
use crate::base::{ProcessId, t};
use crate::protocol::Milestone;
use crate::simulation::{Envelope, Event, Fact, MessageId, Millis};
use crate::view::letters::columns;

use super::delivery::{Disregard, disregard, repetition};
use super::film::{broken_rules, unusual_quorums};
use super::language::comma_list;
use super::names::{one_line, visible};
use super::transcript::Transcript;
use super::wrap::wrapped;
use crate::view::description::Described;

/// Mermaid's default `maxTextSize`, in UTF-16 code units.
const MAX_TEXT_SIZE: usize = 50_000;
/// The most columns in a line of an author's note.
const NOTE_WIDTH: f64 = 64.0;

impl<P: Described> Transcript<'_, P> {
    /// Returns a Mermaid sequence diagram, and a warning if it is too long for Mermaid. Each of the `notes` has the
    /// number of events before it.
    pub fn mermaid(&self, notes: &[(usize, String)]) -> (String, Option<String>) {
        write(self, notes)
    }
}

#[inline(never)]
fn write<P: Described>(
    played: &Transcript<P>,
    notes: &[(usize, String)],
) -> (String, Option<String>) {
    let diagram = diagram(played, notes);
    let length = diagram.encode_utf16().count();
    if length <= MAX_TEXT_SIZE {
        return (diagram, None);
    }
    let note = format!(
        "this diagram has {length} characters, but Mermaid rejects more than {MAX_TEXT_SIZE} unless maxTextSize is \
         raised; export an svg instead, or export part of the run with `paxos export --as mermaid`, --from \
         and --to"
    );
    // Put the warning in the file too, for a reader who receives only the file.
    (format!("%% Note: {note}.\n{diagram}"), Some(note))
}

fn diagram<P: Described>(played: &Transcript<P>, notes: &[(usize, String)]) -> String {
    let setup = played.setup();
    let mut out = Diagram {
        played,
        text: String::from("sequenceDiagram\n"),
        all: match setup.processes.len() {
            0 | 1 => participant(ProcessId(0)),
            count => format!("p0,p{}", count - 1),
        },
        orphans: orphans(played.events),
        unseen: unseen(played),
        waiting: played.cluster.count_under_way(),
        announced: None,
    };
    out.heading();
    for says in broken_rules(setup)
        .into_iter()
        .chain(unusual_quorums(setup))
    {
        out.long_note(&says);
    }
    let (from, to) = (played.part.start(), played.part.end());
    let now = played.cluster.now();
    if *from != Millis(0) || *to < now {
        out.note_over_all(t!(
            "from {start} to {end} of the run",
            start = played.moment(from.0),
            end = played.moment(to.min(&now).0)
        ));
    }
    let mut notes = notes.iter().peekable();
    for count in 0..=played.events.len() {
        let event = count.checked_sub(1).map(|index| &played.events[index]);
        let is_shown = played
            .part
            .contains(&event.map_or(Millis(0), |event| event.at));
        if let Some(event) = event.filter(|_| is_shown) {
            out.event(event, count - 1);
        }
        if count == played.events.len() && *to >= now {
            out.list_waiting();
        }
        while let Some((_, text)) = notes.next_if(|note| note.0 <= count) {
            if is_shown {
                out.long_note(text);
            }
        }
    }
    out.text
}

/// Returns the id of a process in the diagram.
fn participant(id: ProcessId) -> String {
    format!("p{}", id.0)
}

/// A diagram that is being written.
struct Diagram<'a, P: Described> {
    played: &'a Transcript<'a, P>,
    text: String,
    /// The range of all participants, for notes about the whole cluster.
    all: String,
    /// The messages whose senders crash while they are in flight.
    orphans: BTreeSet<MessageId>,
    /// The first message of each broadcast of a script that never moves, with the size of that broadcast.
    unseen: BTreeMap<MessageId, usize>,
    /// The number of messages in flight at the end that the diagram has not mentioned.
    waiting: usize,
    /// The sender and the message of the latest note on a sending.
    announced: Option<(ProcessId, P::Message)>,
}

fn orphans<P: Described>(events: &[Event<P>]) -> BTreeSet<MessageId> {
    let (mut senders, mut orphans) = (BTreeMap::new(), BTreeSet::new());
    for event in events {
        match &event.fact {
            Fact::Sent(envelope) => _ = senders.insert(envelope.id, envelope.from),
            Fact::Duplicated { envelope, of, .. } => {
                senders.insert(envelope.id, envelope.from);
                if orphans.contains(of) {
                    orphans.insert(envelope.id);
                }
            }
            Fact::Delivered(envelope) | Fact::Lost { envelope, .. } => {
                _ = senders.remove(&envelope.id)
            }
            Fact::Crashed { process, .. } => {
                let own = senders.iter().filter(|(_, sender)| *sender == process);
                orphans.extend(own.map(|(id, _)| *id));
            }
            _ => {}
        }
    }
    orphans
}

fn unseen<P: Described>(played: &Transcript<P>) -> BTreeMap<MessageId, usize> {
    if !played.cluster.is_scripted() {
        return BTreeMap::new();
    }
    let sent = played.events.iter().filter_map(|event| match &event.fact {
        Fact::Sent(envelope) => Some(envelope),
        _ => None,
    });
    let waiting = BTreeSet::from_iter(played.cluster.under_way().map(|envelope| envelope.id));
    Vec::from_iter(sent)
        .chunk_by(|one, next| one.from == next.from && one.message == next.message)
        .filter(|broadcast| {
            broadcast
                .iter()
                .all(|envelope| waiting.contains(&envelope.id))
        })
        .map(|broadcast| (broadcast[0].id, broadcast.len()))
        .collect()
}

impl<P: Described> Diagram<'_, P> {
    fn heading(&mut self) {
        let title = safe(&visible(&self.played.title));
        let _ = writeln!(self.text, "    title {title}");
        let setup = self.played.setup();
        // Declare all participants first. Otherwise Mermaid orders them by their first message.
        for id in setup.ids() {
            let spec = setup.spec(id);
            let roles = comma_list(spec.roles.names().map(translate));
            let label = safe(&format!("{} ({roles})", visible(&spec.name)));
            let _ = writeln!(self.text, "    participant p{} as {label}", id.0);
        }
    }

    /// Draws a message with this Mermaid arrow. `--` makes it dashed, `)` gives it an open head, and `x` a cross.
    fn arrow(&mut self, arrow: &str, at: Millis, envelope: &Envelope<P::Message>, says: String) {
        let Envelope { from, to, .. } = envelope;
        let label = safe(&match self.time(at) {
            Some(time) => t!("{event}, {time}", event = says),
            None => says,
        });
        let _ = writeln!(self.text, "    p{}{arrow}p{}: {label}", from.0, to.0);
    }

    /// Formats a time, if the run is timed.
    fn time(&self, at: Millis) -> Option<String> {
        self.played
            .cluster
            .is_timed()
            .then(|| self.played.moment(at.0))
    }

    /// Adds a note over all participants, and wraps it, which Mermaid does not.
    fn long_note(&mut self, text: &str) {
        let lines = wrapped(text, NOTE_WIDTH, &|text| columns(text) as f64);
        let lines = Vec::from_iter(lines.iter().map(|line| safe(line)));
        let _ = writeln!(
            self.text,
            "    Note over {}: {}",
            self.all,
            lines.join("<br>")
        );
    }

    fn note(&mut self, over: &str, says: &str) {
        let _ = writeln!(self.text, "    Note over {over}: {}", safe(says));
    }

    fn note_over_all(&mut self, says: String) {
        let all = self.all.clone();
        self.note(&all, &says);
    }

    /// Lists the messages that are in flight at the end of the run. Those of a script are only counted.
    fn list_waiting(&mut self) {
        let (played, count) = (self.played, self.waiting);
        if played.cluster.is_scripted() {
            if count > 0 {
                self.note_over_all(t!("{count} more message has not arrived."
                    | "{count} more messages have not arrived."));
            }
            return;
        }
        for envelope in played.cluster.under_way() {
            let message = played.message(&envelope.message);
            let to = visible(&played.setup().spec(envelope.to).name);
            let says = if envelope.held {
                t!("{message} to {to} is held at the end")
            } else {
                t!("{message} to {to} is in flight at the end")
            };
            self.note(&participant(envelope.from), &says);
        }
    }

    /// Adds to a label that the sender has crashed since it sent the message, because its arrow suggests otherwise.
    fn with_origin(&self, envelope: &Envelope<P::Message>, message: String) -> String {
        if self.orphans.contains(&envelope.id) {
            return t!("{message}, sent before the crash");
        }
        message
    }

    /// Says where a message is sent, if its sender crashes before it arrives, or if no line of a script moves it.
    fn departure(&mut self, envelope: &Envelope<P::Message>) {
        if let Some(count) = self.unseen.remove(&envelope.id) {
            let message = self.played.message(&envelope.message);
            let says = format!("{message} ({})", t!("not yet arrived"));
            self.note(&participant(envelope.from), &says);
            self.waiting -= count;
            self.announced = Some((envelope.from, envelope.message.clone()));
            return;
        }
        let broadcast = (envelope.from, envelope.message.clone());
        if self.orphans.contains(&envelope.id) && self.announced.as_ref() != Some(&broadcast) {
            let name = visible(&self.played.setup().spec(envelope.from).name);
            let says = t!(
                "{name} sends {value}",
                value = self.played.message(&envelope.message)
            );
            self.note(&participant(envelope.from), &says);
            self.announced = Some(broadcast);
        }
    }

    fn event(&mut self, Event { at, fact }: &Event<P>, index: usize) {
        let (played, time) = (self.played, self.time(*at));
        let says = || match &time {
            Some(label) => t!("{label}: {text}", text = played.describe(fact)),
            None => played.describe(fact),
        };
        match fact {
            Fact::Delivered(envelope) => {
                let line = if P::style_of(self.played.setup(), envelope).is_answer {
                    "--)"
                } else {
                    "-)"
                };
                let has_report = P::arrow(&played.names, played.cluster, envelope)
                    .is_some_and(|arrow| !arrow.reports.is_empty());
                let mut message = played.message(&envelope.message);
                if let Some(repetition) =
                    repetition(&played.names, &played.events[..index], envelope)
                {
                    message = format!("{message} ({})", repetition.remark());
                }
                let message = self.with_origin(envelope, message);
                let says = match disregard(&played.names, played.events, index) {
                    Some(Disregard::Ignored) => t!("{message}, ignored"),
                    // The report would otherwise seem to contradict the proposal.
                    Some(Disregard::Surplus) if has_report => t!("{message}, not counted"),
                    _ => message,
                };
                self.arrow(line, *at, envelope, says);
            }
            Fact::Lost { envelope, .. } => {
                let line = if P::style_of(self.played.setup(), envelope).is_answer {
                    "--x"
                } else {
                    "-x"
                };
                let message = played.message(&envelope.message);
                let says = self.with_origin(envelope, t!("{message} is lost"));
                self.arrow(line, *at, envelope, says);
            }
            Fact::Sent(envelope) => self.departure(envelope),
            Fact::Crashed { process, .. }
            | Fact::Restarted { process, .. }
            | Fact::ClockChanged { process, .. }
            | Fact::Joined { process }
            | Fact::TimedOut { process, .. }
            | Fact::BacksOff { process, .. } => self.note(&participant(*process), &says()),
            Fact::Step { process, step }
                if matches!(
                    P::summary(step).milestone,
                    Some(Milestone::Learned | Milestone::Contradicted)
                ) =>
            {
                self.note(&participant(*process), &says());
            }
            Fact::Chosen { .. }
            | Fact::Violated { .. }
            | Fact::Cut { .. }
            | Fact::Healed { .. }
            | Fact::Partitioned { .. } => self.note_over_all(says()),
            // Other events are left out, because a Mermaid note for each step would hide the messages.
            _ => {}
        }
    }
}

/// Escapes text for Mermaid. A character that could be syntax to Mermaid or to HTML is written as a numeric entity.
fn safe(text: &str) -> String {
    let mut safe = String::new();
    for c in one_line(text).chars() {
        match c {
            ' ' | '.' | ',' | '(' | ')' | '-' => safe.push(c),
            // Escape these two characters too, because Mermaid uses them internally to mark entities while it parses.
            'ﬂ' | '¶' => {
                let _ = write!(safe, "#{};", u32::from(c));
            }
            _ if c.is_alphanumeric() => safe.push(c),
            _ if c.is_ascii() => {
                let _ = write!(safe, "#{};", u32::from(c));
            }
            _ => safe.push(c),
        }
    }
    safe
}
