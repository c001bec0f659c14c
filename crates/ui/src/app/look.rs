//! How things of the protocol look: colours of ballots, words on processes, phrases as markup.

use yew::prelude::*;

use crate::Active;
use crate::base::{Ballot, ProcessId};
use crate::history::Run;
use crate::simulation::{Cluster, Envelope, Names, Phrase, Process, Setup, Token};
use crate::view::description::{Described as _, Moment};
use crate::view::hues::{CLASSES, Hues};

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
        CLASSES[Hues(self.setup).of(proposer)]
    }

    /// The class of a message: that of its ballot, or of its value if the protocol has no ballots.
    pub fn hue_of_message(&self, envelope: &Envelope) -> &'static str {
        CLASSES[Active::style_of(self.setup, envelope).hue]
    }

    /// A phrase, with its ballots and messages coloured.
    pub fn phrase(&self, phrase: &Phrase) -> Html {
        phrase.0.iter().map(|part| self.part(part)).collect()
    }

    fn part(&self, part: &Token) -> Html {
        let (class, text) = match part {
            Token::Words(words) => (Classes::new(), words.to_string()),
            Token::Process(name) => (classes!("name"), name.to_string()),
            Token::Value(text) => (classes!("value"), text.clone()),
            Token::Ballot(ballot, text) | Token::Message(Some(ballot), text) => {
                (classes!("ballot", self.hue(*ballot)), text.clone())
            }
            Token::Message(None, text) => (classes!("ballot"), text.clone()),
        };
        if class.is_empty() {
            html! { { text } }
        } else {
            // Letters that run from right to left must not turn the words around them.
            html! { <bdi {class}>{ text }</bdi> }
        }
    }

    /// What an onlooker sees of a process: a line for each thing that it holds.
    pub fn condition(&self, id: ProcessId, process: &Process) -> Vec<Phrase> {
        let moment = Moment {
            setup: self.setup,
            cluster: self.cluster,
            names: self.names,
            viewer: None,
            key_ballot: None,
            extra_rows: Default::default(),
        };
        Active::lines(&moment, id, process)
    }
}
