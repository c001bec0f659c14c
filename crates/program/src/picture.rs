//! How a program's processes and messages are drawn.

use paxos_sim::base::{Phrase, ProcessId, Token, phrase, shorten};
use paxos_sim::simulation::{Names, Process, Setup};
use paxos_view::view::description::{Described, Moment};
use paxos_view::view::face::Tint;
use paxos_view::view::node::{Badge, Field, Node};
use paxos_view::view::style::Style;
use paxos_view::view::table::Tone;

use crate::protocol::{Message, Programmed};

/// The most characters of a value, in full and in brief.
const LONG: usize = 40;
const BRIEF: usize = 10;

fn field(name: &str, text: &str) -> Field {
    let texts = vec![phrase![Token::Value(shorten(text, LONG))]];
    Field {
        name: shorten(name.rsplit('.').next().unwrap_or(name), LONG).into(),
        ..Field::new("", Some((Tint::Own, texts)))
    }
}

impl Described for Programmed {
    /// Every process has all of the file's variables, so a card shows those that its own handlers have changed last.
    fn describe_node(moment: &Moment<Self>, id: ProcessId, process: &Process<Self>) -> Node {
        let (node, roles) = (&process.node, moment.cluster.roles(id));
        let learned = node.learned.as_ref().map(|text| field("learned", text));
        let room = usize::from(roles.proposer) + 2 * usize::from(roles.acceptor);
        let latest = &node.changed[node.changed.len().saturating_sub(room)..];
        let survives = |name: &str| process.up || name.starts_with("disk.");
        let shown = node.variables.iter();
        let shown = shown.filter(|it| latest.contains(&it.name) && survives(&it.name));
        Node {
            badges: Vec::from_iter(learned.as_ref().map(|_| Badge::Learned)),
            fields: learned
                .into_iter()
                .chain(shown.map(|it| field(&it.name, &it.brief)))
                .collect(),
            ..Node::default()
        }
    }

    fn lines(moment: &Moment<Self>, id: ProcessId, process: &Process<Self>) -> Vec<Phrase> {
        Self::describe_node(moment, id, process).lines(process.up)
    }

    fn style(setup: &Setup, _: &Message, from: ProcessId, _: ProcessId) -> Style {
        Style::of_sender(setup, from)
    }

    fn label(_: &Names<Self>, message: &Message, is_brief: bool) -> Phrase {
        let args = shorten(&message.brief, if is_brief { BRIEF } else { LONG });
        phrase![
            format!("{} {args}", shorten(&message.name, LONG))
                .trim_end()
                .to_owned()
        ]
    }

    fn status(moment: &Moment<Self>) -> Option<(String, Tone)> {
        let monitor = moment.cluster.observer();
        let violation = monitor.violations.first();
        let violation =
            violation.map(|it| (format!("Violated: {}", it.property.name()), Tone::Violation));
        let learned = monitor.first.as_ref();
        let learned = learned.map(|(_, it)| format!("Learned: {}", shorten(&it.text, 24)));
        let answered = monitor
            .commands
            .values()
            .filter(|it| it.answered.is_some())
            .count();
        let answered = (answered > 0).then(|| {
            format!(
                "Answered: {answered} of {} commands",
                monitor.commands.len()
            )
        });
        violation.or(learned.or(answered).map(|text| (text, Tone::Chosen)))
    }
}
