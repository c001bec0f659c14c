//! A question about what comes next, with its answers.

use crate::base::ProcessId;
use crate::scenario::About;
use crate::simulation::Millis;

/// A question to the reader about something that is going to happen in a run, asked before it does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Prediction {
    /// What it is about.
    pub subject: Subject,
    /// The question.
    pub asks: String,
    /// At least two, of which at least one is right and one is not.
    pub answers: Vec<Answer>,
    /// What the question speaks of.
    pub about: Vec<About>,
    /// How many steps the cluster has made when it is asked.
    pub steps: u64,
    /// The time at which it is asked.
    pub time: Millis,
    /// How many steps the cluster has made once it is seen what is right.
    pub decided: u64,
}

/// What a question is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// For which value a proposer asks.
    Value(ProcessId),
    /// Whose promise reports the vote that a proposer adopts. The acceptors are the answers, and can be pointed at.
    Memory(ProcessId),
    /// Whether an acceptor that has promised something else promises.
    Promise(ProcessId),
    /// Whether an acceptor that has promised or voted something else votes.
    Vote(ProcessId),
    /// Whether a vote makes its value chosen.
    Choice(ProcessId),
}

/// An answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    /// A few words.
    pub text: String,
    /// Whether it is what the run brings.
    pub right: bool,
    /// Why, or why not: one sentence, to be read after answering.
    pub why: String,
    /// The acceptor that it stands for, if acceptors are the answers.
    pub acceptor: Option<ProcessId>,
}

/// What is said once it is seen what is right.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// Whether the reader was right; nothing if no answer was given.
    pub right: Option<bool>,
    /// The right answer, if it was not the reader's.
    pub answer: String,
    /// Why it is so.
    pub why: String,
}

impl Answer {
    pub(super) fn new(text: impl Into<String>, right: bool, why: impl Into<String>) -> Self {
        Self {
            text: text.into(),
            right,
            why: why.into(),
            acceptor: None,
        }
    }
}

impl Prediction {
    /// What there is to say about an answer, or if none was given.
    pub fn verdict(&self, said: Option<usize>) -> Verdict {
        let said = said.and_then(|index| self.answers.get(index));
        let right = || self.answers.iter().filter(|answer| answer.right);
        let texts: Vec<&str> = right().map(|answer| &*answer.text).collect();
        let first = right().next().map_or("", |answer| &answer.why);
        match said {
            Some(said) if said.right => Verdict {
                right: Some(true),
                answer: said.text.clone(),
                why: said.why.clone(),
            },
            Some(said) => Verdict {
                right: Some(false),
                answer: texts.join(" or "),
                why: format!("{} {first}", said.why).trim().to_owned(),
            },
            None => Verdict {
                right: None,
                answer: texts.join(" or "),
                why: first.to_owned(),
            },
        }
    }

    /// The answer that an acceptor stands for, if acceptors are the answers.
    pub fn answer_of(&self, acceptor: ProcessId) -> Option<usize> {
        let mut answers = self.answers.iter();
        answers.position(|answer| answer.acceptor == Some(acceptor))
    }

    /// Puts the answers into an order that follows from their words and from the moment alone, so that it
    /// says nothing about which one is right.
    pub(super) fn shuffled(mut self) -> Self {
        if self.answers.iter().all(|answer| answer.acceptor.is_none()) {
            let key = |answer: &Answer| mixed(self.steps, &answer.text);
            let mut answers: Vec<Answer> = Vec::new();
            for answer in std::mem::take(&mut self.answers) {
                let place = answers.partition_point(|other| key(other) < key(&answer));
                answers.insert(place, answer);
            }
            self.answers = answers;
        }
        self
    }

    /// Whether there is something to choose from.
    pub(super) fn is_open(&self) -> bool {
        let is = |right: bool| self.answers.iter().any(|answer| answer.right == right);
        is(true) && is(false)
    }
}

/// FNV-1a of both: the same everywhere, unlike the hashes of the standard library.
fn mixed(steps: u64, answer: &str) -> u64 {
    let bytes = steps.to_le_bytes().into_iter().chain(answer.bytes());
    bytes.fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    })
}
