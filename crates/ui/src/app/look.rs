//! Turns protocol data into markup: the color classes of ballots and messages, text with colored names and ballots (a
//! `Phrase`), and the state of processes.

use yew::prelude::*;

use crate::Active;
use crate::base::{Ballot, ProcessId};
use crate::history::Run;
use crate::simulation::{Cluster, Envelope, Names, Phrase, Process, Setup, Token};
use crate::state::{Build, Page};
use crate::view::description::{Described as _, Moment};
use crate::view::hues::{CLASSES, Hues};
use crate::view::verbatim;

/// The names and colors of one run's processes, ballots and values.
#[derive(Clone, Copy)]
pub struct Look<'a> {
    /// The names of processes, ballots and values.
    pub names: Names<'a>,
    setup: &'a Setup,
    cluster: &'a Cluster,
}

impl<'a> Look<'a> {
    /// Creates the look of a cluster that was built from this setup.
    pub fn new(setup: &'a Setup, cluster: &'a Cluster) -> Self {
        Self {
            names: Names::new(setup, cluster),
            setup,
            cluster,
        }
    }

    /// Creates the look of a run at its shown moment.
    pub fn of(run: &'a Run) -> Self {
        Self::new(&run.scenario().setup, run.cluster())
    }

    /// Truncates values to `shown` characters.
    pub fn shortened(self, shown: usize) -> Self {
        Self {
            names: self.names.shortened(shown),
            ..self
        }
    }

    /// Lets the look name every value that is recorded in the run, even those proposed after the displayed moment.
    pub fn knowing(self, run: &'a Run) -> Self {
        Self {
            names: run.foreseeing(self.names),
            ..self
        }
    }

    /// Returns the CSS class that gives a ballot the color and pattern of its proposer.
    pub fn hue(&self, ballot: Ballot) -> &'static str {
        CLASSES[Hues(self.setup).of(ballot.proposer)]
    }

    /// Returns the color class of a message: that of its ballot, or of its value if the protocol has no ballots.
    pub fn hue_of_message(&self, envelope: &Envelope) -> &'static str {
        CLASSES[Active::style_of(self.setup, envelope).hue]
    }

    /// Draws a phrase, with its ballots and messages colored.
    pub fn phrase(&self, phrase: &Phrase) -> Html {
        phrase.0.iter().map(|part| self.part(part)).collect()
    }

    /// Draws plain text, and keeps a translator from changing the names, ballots and values in it.
    pub fn prose(&self, text: &str) -> Html {
        protected(verbatim::split_for(text, self.setup, self.cluster))
    }

    fn part(&self, part: &Token) -> Html {
        let (class, text) = match part {
            Token::Words(words) if Page::HAS_NAMES_IN_WORDS => return self.prose(words),
            Token::Words(words) => return words.to_string().into(),
            Token::Process(name) => (classes!("name"), name.to_string()),
            Token::Value(text) => (classes!("value"), text.clone()),
            Token::Ballot(ballot, text) | Token::Message(Some(ballot), text) => {
                (classes!("ballot", self.hue(*ballot)), text.clone())
            }
            Token::Message(None, text) => (classes!("ballot"), text.clone()),
        };
        // The style sheet isolates a `var`, so that right-to-left letters do not reorder the words around it.
        html! { <var {class} dir="auto" translate="no">{ text }</var> }
    }

    /// Describes the state of a process, with one phrase per variable.
    pub fn condition(&self, id: ProcessId, process: &Process) -> Vec<Phrase> {
        let moment = Moment {
            setup: self.setup,
            cluster: self.cluster,
            names: self.names,
            viewer: None,
            key_ballot: None,
            left_behind: Vec::new(),
            shows_only_cited: false,
            starts_at_sender: false,
            labeled: Vec::new(),
            extra_rows: Default::default(),
        };
        Active::lines(&moment, id, process)
    }
}

/// Draws the parts of a text, and keeps a translator from changing those that are flagged.
///
/// Firefox ignores `translate="no"` inside a paragraph, but skips `var`. SVG and `option` cannot contain the result.
pub fn protected(parts: Vec<(&str, bool)>) -> Html {
    let draw = |(part, is_verbatim): (&str, bool)| {
        if is_verbatim {
            html! { <var translate="no">{ part }</var> }
        } else {
            part.into()
        }
    };
    parts.into_iter().map(draw).collect()
}
