//! How things of the protocol look: colours of ballots, words on processes, phrases as markup.

use yew::prelude::*;

use crate::base::{Ballot, ProcessId, Vote};
use crate::history::Run;
use crate::protocol::AnyMessage;
use crate::protocol::single::Phase;
use crate::simulation::{Cluster, Names, Phrase, Process, Setup, Token};
use crate::view::hues::{self, Hues};
use crate::view::partial_quorums::PartialQuorum;

/// The colours, each with a line pattern of its own.
const HUES: [&str; hues::HUES] = ["hue-0", "hue-1", "hue-2", "hue-3", "hue-4", "hue-5"];

/// What the processes of one run are called and which colour is whose.
#[derive(Clone, Copy)]
pub struct Look<'a> {
    /// The names.
    pub names: Names<'a>,
    setup: &'a Setup,
    cluster: &'a Cluster,
}

impl<'a> Look<'a> {
    /// The look of a cluster that was made of this setup.
    pub fn new(setup: &'a Setup, cluster: &'a Cluster) -> Self {
        Self {
            names: Names::new(setup, cluster),
            setup,
            cluster,
        }
    }

    /// The same, with only so many characters of a value.
    pub fn shortened(self, shown: usize) -> Self {
        Self {
            names: self.names.shortened(shown),
            ..self
        }
    }

    /// The same for all that is recorded of a run, also what lies ahead.
    pub fn knowing(self, run: &'a Run) -> Self {
        Self {
            names: self.names.knowing(run.values()),
            ..self
        }
    }

    /// The class that gives a ballot the colour and the pattern of its proposer.
    pub fn hue(&self, ballot: Ballot) -> &'static str {
        self.hue_of(ballot.proposer)
    }

    /// The class of a proposer.
    pub fn hue_of(&self, proposer: ProcessId) -> &'static str {
        HUES[Hues(self.setup).of(proposer)]
    }

    /// The class of a vote: that of its ballot, or of its value if the protocol has no ballots.
    pub fn hue_of_vote(&self, vote: Vote) -> &'static str {
        HUES[Hues(self.setup).of_vote(vote)]
    }

    /// The class of a message: that of its ballot, or of its value if the protocol has no ballots.
    pub fn hue_of_message(&self, message: &AnyMessage) -> &'static str {
        HUES[Hues(self.setup).of_message(message)]
    }

    /// The class of a quorum, and what tells it from others: its ballot, or its value if there are none.
    pub fn quorum(&self, quorum: &PartialQuorum) -> (&'static str, String) {
        let says = match quorum.value.filter(|_| quorum.ballot.is_none()) {
            Some(value) => self.names.value_text(value),
            None => self.names.ballot_text(quorum.ballot),
        };
        (HUES[Hues(self.setup).of_quorum(quorum)], says)
    }

    /// A phrase, with its ballots and messages coloured.
    pub fn phrase(&self, phrase: &Phrase) -> Html {
        phrase.0.iter().map(|part| self.part(part, false)).collect()
    }

    /// The same inside a drawing.
    pub fn spans(&self, phrase: &Phrase) -> Html {
        phrase.0.iter().map(|part| self.part(part, true)).collect()
    }

    fn part(&self, part: &Token, drawn: bool) -> Html {
        let (class, text) = match part {
            Token::Words(words) => (Classes::new(), words.to_string()),
            Token::Process(name) => (classes!("name"), name.to_string()),
            Token::Value(text) => (classes!("value"), text.clone()),
            Token::Ballot(ballot, text) | Token::Message(Some(ballot), text) => {
                (classes!("ballot", self.hue(*ballot)), text.clone())
            }
            Token::Message(None, text) => (classes!("ballot"), text.clone()),
        };
        if drawn {
            html! { <tspan {class}>{ text }</tspan> }
        } else if class.is_empty() {
            html! { { text } }
        } else {
            // Letters that run from right to left must not turn the words around them.
            html! { <bdi {class}>{ text }</bdi> }
        }
    }

    /// What an onlooker sees of a process: a line for each thing that it holds.
    pub fn condition(&self, process: &Process) -> Vec<Phrase> {
        let phase = process.node.proposer().map(|proposer| proposer.phase());
        let count = phase.and_then(|phase| self.count(phase));
        let mut lines = self.heard_condition(process);
        lines.splice(usize::from(!process.up)..usize::from(!process.up), count);
        lines
    }

    /// What one process can know of another: the same but for how many have answered it.
    pub fn heard_condition(&self, process: &Process) -> Vec<Phrase> {
        let mut lines = Vec::new();
        if !process.up {
            lines.push(words("down"));
        }
        if let Some(proposer) = process.node.proposer() {
            lines.extend(self.attempt(proposer.phase()));
            // In phase 2 it is said what it sends, which may be something else.
            if let (Some(own_value), Phase::Preparing { .. }) =
                (proposer.own_value(), proposer.phase())
            {
                lines.push(Phrase(vec!["wants ".into(), self.names.value(own_value)]));
            }
        }
        if let Some(value) = process.node.naive().and_then(|node| node.own_value) {
            lines.push(Phrase(vec!["proposes ".into(), self.names.value(value)]));
        }
        if let Some(acceptor) = process.node.acceptor() {
            if let Some(ballot) = acceptor.promised() {
                lines.push(Phrase(vec!["promised ".into(), self.names.ballot(ballot)]));
            }
            if let Some(vote) = acceptor.vote() {
                let mut line = vec!["voted ".into(), self.names.value(vote.value)];
                // Mostly it is the ballot that was promised, which the line before has said.
                if !vote.ballot.is_none() && acceptor.promised() != Some(vote.ballot) {
                    line.extend([" in ".into(), self.names.ballot(vote.ballot)]);
                }
                lines.push(Phrase(line));
            }
        }
        if let Some(node) = process.node.multi() {
            let waits = node.client.iter().flat_map(|client| client.wanted());
            lines.extend(waits.map(|it| Phrase(vec!["waiting for ".into(), self.names.value(it)])));
            let executed = node
                .replica
                .as_ref()
                .map_or(0, |replica| replica.executed());
            if executed > 0 {
                lines.push(words(format!("has executed slots up to {executed}")));
            }
        }
        if let Some(learner) = process.node.learner() {
            if let Some(vote) = learner.learned() {
                lines.push(Phrase(vec![
                    "learned ".into(),
                    self.names.value(vote.value),
                ]));
            } else if let Some(tally) = learner.tallies().iter().max_by_key(|t| t.vote.ballot) {
                let (have, need) = self.cluster.quorums().votes().count(&tally.voted_by);
                let mut line = vec![format!("{have} of {need} votes").into()];
                match tally.elsewhere.is_empty() && !tally.vote.ballot.is_none() {
                    true => line.extend([" in ".into(), self.names.ballot(tally.vote.ballot)]),
                    false => line.extend([" for ".into(), self.names.value(tally.vote.value)]),
                }
                lines.push(Phrase(line));
            }
        }
        lines
    }

    fn attempt(&self, phase: &Phase) -> Option<Phrase> {
        let (verb, value) = match phase {
            Phase::Idle | Phase::Preparing { .. } => return None,
            Phase::Accepting { value, .. } => ("sends ", *value),
            Phase::Done { value, .. } => ("knows ", *value),
        };
        Some(Phrase(vec![verb.into(), self.names.value(value)]))
    }

    /// How many have answered a proposer.
    fn count(&self, phase: &Phase) -> Option<Phrase> {
        let quorums = self.cluster.quorums();
        let ((have, need), what) = match phase {
            Phase::Idle | Phase::Done { .. } => return None,
            Phase::Preparing { promised_by, .. } => {
                (quorums.promises().count(promised_by), "promises")
            }
            Phase::Accepting { voted_by, .. } => (quorums.votes().count(voted_by), "votes"),
        };
        Some(words(format!("{have} of {need} {what}")))
    }
}

fn words(text: impl Into<std::borrow::Cow<'static, str>>) -> Phrase {
    Phrase(vec![Token::Words(text.into())])
}
