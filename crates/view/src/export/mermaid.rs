//! Mermaid: a sequence diagram, as Markdown pages show it.
//!
//! Time goes downwards and an arrow takes none, so a message stands where it arrives or is lost.

use std::fmt::Write as _;

use crate::base::ProcessId;
use crate::protocol::Milestone;
use crate::simulation::{Envelope, Event, Fact, Millis};

use super::names::{one_line, visible};
use super::transcript::Transcript;
use crate::view::description::Described;

/// How many characters Mermaid reads unless it is told otherwise, as JavaScript counts them.
const LIMIT: usize = 50_000;

impl<P: Described> Transcript<'_, P> {
    /// A Mermaid sequence diagram, and a warning if it is too long for Mermaid.
    pub fn mermaid(&self) -> (String, Option<String>) {
        write(self)
    }
}

/// The diagram, and what there is to know about it.
#[inline(never)]
fn write<P: Described>(played: &Transcript<P>) -> (String, Option<String>) {
    let diagram = diagram(played);
    let long = diagram.encode_utf16().count();
    if long <= LIMIT {
        return (diagram, None);
    }
    let note = format!(
        "this diagram has {long} characters, but Mermaid rejects more than {LIMIT} unless maxTextSize is \
         raised; export an svg instead, or export part of the run with `paxos export --as mermaid`, --from \
         and --to"
    );
    // In the file as well: whoever is given it has not read the note beside it.
    (format!("%% Note: {note}.\n{diagram}"), Some(note))
}

fn diagram<P: Described>(played: &Transcript<P>) -> String {
    let setup = played.setup();
    let mut out = Diagram {
        played,
        text: String::from("sequenceDiagram\n"),
        all: match setup.processes.len() {
            0 | 1 => one(ProcessId(0)),
            count => format!("p0,p{}", count - 1),
        },
    };
    out.heading();
    let (from, to) = (played.part.start(), played.part.end());
    let now = played.cluster.now();
    if *from != Millis(0) || *to < now {
        out.note_over_all(format!(
            "from {} to {} of the run",
            played.moment(from.0),
            played.moment(to.min(&now).0)
        ));
    }
    let seen = |event: &&Event<P>| played.part.contains(&event.at);
    for event in played.events.iter().filter(seen) {
        out.event(event);
    }
    // What is under way is so at the end of the run, which may not be shown.
    let open = played.cluster.under_way();
    for envelope in open.filter(|_| *to >= now) {
        let held = if envelope.held { "held" } else { "in flight" };
        let message = played.message(&envelope.message);
        let to = visible(&setup.spec(envelope.to).name);
        let says = format!("{message} to {to} is {held} at the end");
        out.note(&one(envelope.from), &says);
    }
    out.text
}

/// A process, as the diagram calls it.
fn one(id: ProcessId) -> String {
    format!("p{}", id.0)
}

/// A diagram in the making.
struct Diagram<'a, P: Described> {
    played: &'a Transcript<'a, P>,
    text: String,
    /// What a note stands over that is about everybody.
    all: String,
}

impl<P: Described> Diagram<'_, P> {
    fn heading(&mut self) {
        let title = safe(&visible(self.played.title));
        let _ = writeln!(self.text, "    title {title}");
        let setup = self.played.setup();
        // All of them, and first: else Mermaid puts them in the order in which they speak.
        for id in setup.ids() {
            let spec = setup.spec(id);
            let roles = spec.roles.names().collect::<Vec<_>>().join(", ");
            let label = safe(&format!("{} ({roles})", visible(&spec.name)));
            let _ = writeln!(self.text, "    participant p{} as {label}", id.0);
        }
    }

    fn arrow(&mut self, arrow: &str, at: Millis, envelope: &Envelope<P::Message>, more: &str) {
        let Envelope { from, to, .. } = envelope;
        let message = self.played.message(&envelope.message);
        let label = safe(&format!("{message}{more}, {}", self.played.moment(at.0)));
        let _ = writeln!(self.text, "    p{}{arrow}p{}: {label}", from.0, to.0);
    }

    fn note(&mut self, over: &str, says: &str) {
        let _ = writeln!(self.text, "    Note over {over}: {}", safe(says));
    }

    fn note_over_all(&mut self, says: String) {
        let all = self.all.clone();
        self.note(&all, &says);
    }

    fn event(&mut self, Event { at, fact }: &Event<P>) {
        let says = || {
            format!(
                "{}: {}",
                self.played.moment(at.0),
                self.played.describe(fact)
            )
        };
        match fact {
            Fact::Delivered(envelope) => {
                let line = if P::style_of(self.played.setup(), envelope).is_answer {
                    "--)"
                } else {
                    "-)"
                };
                self.arrow(line, *at, envelope, "");
            }
            Fact::Lost { envelope, .. } => {
                let line = if P::style_of(self.played.setup(), envelope).is_answer {
                    "--x"
                } else {
                    "-x"
                };
                self.arrow(line, *at, envelope, " is lost");
            }
            Fact::Crashed { process, .. }
            | Fact::Restarted { process, .. }
            | Fact::ClockChanged { process, .. }
            | Fact::Joined { process }
            | Fact::TimedOut { process, .. }
            | Fact::BacksOff { process, .. } => self.note(&one(*process), &says()),
            Fact::Step { process, step }
                if matches!(
                    P::summary(step).milestone,
                    Some(Milestone::Learned | Milestone::Contradicted)
                ) =>
            {
                self.note(&one(*process), &says());
            }
            Fact::Chosen { .. }
            | Fact::Violated { .. }
            | Fact::Cut { .. }
            | Fact::Healed { .. }
            | Fact::Partitioned { .. } => self.note_over_all(says()),
            // What only leads on is left out: a note for each step would bury the messages.
            _ => {}
        }
    }
}

/// Text that Mermaid takes for nothing but text: whatever could mean something to it, or to the
/// page that it draws in, is written as the number of its character.
fn safe(text: &str) -> String {
    let mut safe = String::new();
    for c in one_line(text).chars() {
        match c {
            ' ' | '.' | ',' | '(' | ')' | '-' => safe.push(c),
            // With these two Mermaid itself marks the numbers of characters while it reads.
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
