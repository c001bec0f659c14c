//! Questions to the reader about what a run brings next: "What will Q ask for?"
//!
//! They are found by playing the scenario, as its notes are: each is about something that happens, its
//! right answers are what happens, and the wrong ones are values and processes of the same run. So any
//! scenario can be asked about. A [`Prediction`] is asked before anything shows the answer, and never
//! about something that has only one.

mod log;
mod question;
mod watch;
mod words;

use paxos_sim::with_protocol;

use crate::protocol::multi::Multi;
use crate::protocol::naive::Naive;
use crate::protocol::single::Single;
use crate::scenario::{Beat, Limit, Meter, Scenario, limits};

pub use question::{Answer, Prediction, Subject, Verdict};

use watch::Watch;

/// One question for so many notes, and so many where there are none.
const NOTES: usize = 3;
const WITHOUT_NOTES: usize = 3;

/// Finds the questions about the run of a scenario with these beats, in the order in which they are asked.
///
/// This plays the scenario as far as its last note, or for as long as its notes are looked for.
pub fn predictions(scenario: &Scenario, beats: &[Beat]) -> Vec<Prediction> {
    let most = match beats.len() {
        0 => WITHOUT_NOTES,
        notes => (notes / NOTES).max(1),
    };
    let find = with_protocol!(scenario.setup.protocol, P => P::QUESTIONS);
    chosen(&find(scenario, beats), most)
}

/// What each protocol supplies to quiz mode.
trait Quiz {
    /// Finds every question that can be asked about a run.
    const QUESTIONS: fn(&Scenario, &[Beat]) -> Vec<Prediction>;
}

impl Quiz for Single {
    const QUESTIONS: fn(&Scenario, &[Beat]) -> Vec<Prediction> = about_one_value;
}

impl Quiz for Naive {
    const QUESTIONS: fn(&Scenario, &[Beat]) -> Vec<Prediction> = about_one_value;
}

impl Quiz for Multi {
    const QUESTIONS: fn(&Scenario, &[Beat]) -> Vec<Prediction> = log::questions;
}

fn about_one_value(scenario: &Scenario, beats: &[Beat]) -> Vec<Prediction> {
    let Ok(mut cluster) = scenario.cluster() else {
        return Vec::new();
    };
    let mut watch = Watch::new(scenario, beats, &cluster);
    let mut meter = Meter::new(Limit::of_events(limits::STORY_EVENTS), &cluster);
    let mut events = Vec::new();
    while cluster.next_due().is_some_and(|due| due <= scenario.until)
        && meter.reached(&cluster, scenario.until).is_none()
        && !watch.is_done()
    {
        cluster.step(&mut events);
        watch.see(&cluster, &events);
        events.clear();
    }
    watch.end()
}

/// The best of these, each about something else, and none while another one is open; in the order in which they
/// are asked.
fn chosen(found: &[Prediction], most: usize) -> Vec<Prediction> {
    let mut kept: Vec<Prediction> = Vec::new();
    for rank in RANKS {
        let apart = |question: &&Prediction| {
            let mut kept = kept.iter();
            kept.all(|other| question.steps >= other.decided || question.decided <= other.steps)
        };
        let mut found = found.iter().filter(|question| rank(question.subject));
        if let Some(question) = found.find(apart).filter(|_| kept.len() < most) {
            let place = kept.partition_point(|other| other.steps < question.steps);
            kept.insert(place, question.clone());
        }
    }
    kept
}

/// What is asked about first if not all can be: the nearer to why Paxos works, the sooner.
const RANKS: [fn(Subject) -> bool; 5] = [
    |subject| matches!(subject, Subject::Value(_)),
    |subject| matches!(subject, Subject::Memory(_)),
    |subject| matches!(subject, Subject::Vote(_)),
    |subject| matches!(subject, Subject::Promise(_)),
    |subject| matches!(subject, Subject::Choice(_)),
];
