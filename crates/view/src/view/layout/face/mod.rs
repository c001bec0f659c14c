//! Lays out the content (the *face*) of a process's card, the box that shows the process in the picture of the cluster.
//! The content is its name, its fields and its progress toward a quorum. Text that does not fit is shortened.
//!
//! Lengths are pixels from the card's center, before the card is magnified as a whole.
//!
//! | file | purpose |
//! |---|---|
//! | `parts` | the result of the layout: a [`Face`], with its texts, boxes and progress bar |
//! | `card` | lays out the cards of acceptors and proposers, and the diamonds of learners |
//! | `label` | measures and shortens the names of fields |
//! | `round` | lays out the clients of Multi-Paxos, and its servers as circles if cards do not fit |
//! | `server` | lays out the card of a Multi-Paxos server |

pub(crate) mod card;
mod label;
pub(crate) mod parts;
pub(crate) mod round;
pub(crate) mod server;
mod shortening;

#[doc(hidden)]
pub use self::{card::card, label::label_width};
#[allow(deprecated)]
pub use crate::compat::{below, face};
pub use parts::{Anchor, Badge, Face, Meter, Slot, Text, Tint};

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{Ballot, Token, phrase};
    use crate::simulation::{ProcessSpec, Roles};
    use crate::view::cards::{Cards, ExtraRows, Form};
    use crate::view::node::{Field, Node};

    /// Returns the texts on the card of an acceptor that has voted.
    fn texts_of_vote(form: Form, value: &str, ballot: &str) -> Vec<String> {
        let spec = ProcessSpec {
            name: "A".into(),
            roles: Roles::ACCEPTOR,
        };
        let ballot = Token::Ballot(Ballot::NONE, ballot.into());
        let vote = phrase![Token::Value(value.into()), " ", ballot];
        let node = Node {
            fields: vec![Field::new("voted", Some((Tint::Nobody, vec![vote])))],
            ..Node::default()
        };
        let face = card(&Cards { form, scale: 1.0 }, ExtraRows::NONE, &spec, &node);
        Vec::from_iter(face.texts.iter().map(|text| text.says.to_string()))
    }

    #[test]
    fn a_vote_for_a_default_value_takes_one_line_of_a_compact_or_small_card() {
        for form in [Form::Compact, Form::Small] {
            for value in ["Hello", "World"] {
                let texts = texts_of_vote(form, value, "1.Q");
                assert_eq!(texts, ["A", "voted", &format!("{value} 1.Q")]);
            }
        }
    }

    #[test]
    fn a_vote_in_the_ballot_of_a_server_keeps_its_label_on_a_tall_card() {
        let texts = texts_of_vote(Form::Tall, "X", "1.S1");
        assert_eq!(texts, ["A", "voted 1.S1", "X"]);
        let texts = texts_of_vote(Form::Tall, "X", "10.S1");
        assert_eq!(texts, ["A", "voted", "X 10.S1"]);
    }
}
