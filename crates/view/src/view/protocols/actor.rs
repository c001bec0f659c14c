//! Describes the processes and messages of any protocol that is written as an [`Actor`], for the drawing code.

use crate::base::{Phrase, ProcessId, Token, phrase, shorten};
use crate::protocol::actor::{Actor, Actors};
use crate::simulation::{Names, Process, Setup};
use crate::view::description::{Described, Moment};
use crate::view::face::parts::Tint;
use crate::view::node::{Field, Node};
use crate::view::style::Style;

/// The most characters of a field or a full label.
const MAX_LENGTH: usize = 40;
/// The most characters of a brief label.
const MAX_BRIEF_LENGTH: usize = 12;

impl<A: Actor> Described for Actors<A> {
    fn describe_node(moment: &Moment<Self>, _: ProcessId, process: &Process<Self>) -> Node {
        let field = |(name, text): (_, Option<String>)| {
            let texts = text.map(|text| vec![phrase![Token::Value(shorten(&text, MAX_LENGTH))]]);
            Field::new(name, texts.map(|texts| (Tint::Own, texts)))
        };
        // A node is a pair of the process's id and its actor.
        let fields = process.node.1.fields(&moment.names);
        Node {
            fields: fields.into_iter().map(field).collect(),
            ..Node::default()
        }
    }

    fn lines(moment: &Moment<Self>, id: ProcessId, process: &Process<Self>) -> Vec<Phrase> {
        Self::describe_node(moment, id, process).lines(process.up)
    }

    fn style(setup: &Setup, _: &Self::Message, from: ProcessId, _: ProcessId) -> Style {
        Style::of_sender(setup, from)
    }

    fn label(names: &Names<Self>, message: &Self::Message, is_brief: bool) -> Phrase {
        phrase![shorten(
            &A::label(&message.0, names),
            if is_brief {
                MAX_BRIEF_LENGTH
            } else {
                MAX_LENGTH
            }
        )]
    }
}
