//! Quiz questions about a Multi-Paxos run: what a new leader proposes, whether an acceptor votes, and when a slot is
//! chosen.
//!
//! A quiz question is a [`Prediction`]. A [`Beat`], or *stop*, is a position at which playback pauses to show a *note*,
//! one of the scenario's captions. A *gap* is a slot for which no promise reports a vote, although a later slot has
//! one.

use crate::base::i18n::full_stop;
use crate::base::{Ballot, ProcessId, Value, t};
use crate::protocol::AnyStep;
use crate::protocol::multi::{AcceptorStep, LeaderStep, NOOP, Source, Step};
use crate::scenario::{About, Beat, Limit, Meter, Scenario, limits};
use crate::simulation::{Cluster, Event, Fact, Names};

use super::question::{Answer, Prediction, Subject};

/// A question's kind, its text and its answers.
type Question = (Subject, String, Vec<Answer>);

/// Returns every question that can be asked, each about the simulator step that directly follows it. Questions about
/// gaps come first.
pub fn questions(scenario: &Scenario, stops: &[Beat]) -> Vec<Prediction> {
    let Ok(mut cluster) = scenario.cluster() else {
        return Vec::new();
    };
    let mut meter = Meter::new(Limit::of_events(limits::STORY_EVENTS), &cluster);
    let (mut gaps, mut others, mut events) = (Vec::new(), Vec::new(), Vec::new());
    // Ask nothing after the last note, because playback no longer pauses from then on.
    for steps in 0..stops.last().map_or(u64::MAX, |last| last.steps) {
        if cluster.next_due().is_none_or(|due| due > scenario.until)
            || meter.reached(&cluster, scenario.until).is_some()
        {
            break;
        }
        // If a note is due before this step, show the note first and the question after it.
        let note = stops.iter().rfind(|stop| stop.steps == steps);
        let time = note.map_or(cluster.now(), |stop| stop.time.max(cluster.now()));
        events.clear();
        cluster.step(&mut events);
        let Some(Fact::Delivered(envelope)) = events.first().map(|event| &event.fact) else {
            continue;
        };
        let questions = StepQuestions {
            names: Names::new(&scenario.setup, &cluster),
            cluster: &cluster,
            events: &events,
        };
        for (is_gap, (subject, prompt, answers)) in
            events.iter().filter_map(|event| questions.ask(&event.fact))
        {
            let question = Prediction {
                subject,
                asks: prompt,
                answers,
                about: vec![About::Process(envelope.to), About::Message(envelope.id)],
                steps,
                time,
                decided: steps + 1,
            };
            if is_gap { &mut gaps } else { &mut others }.push(question.shuffled());
        }
    }
    gaps.append(&mut others);
    gaps
}

/// Builds questions from the events of one step and the cluster after it.
struct StepQuestions<'a> {
    names: Names<'a>,
    cluster: &'a Cluster,
    events: &'a [Event],
}

impl StepQuestions<'_> {
    /// Builds the question about one event, and returns it with a flag that says whether it is about a gap. Returns
    /// `None` if there is nothing to ask.
    fn ask(&self, fact: &Fact) -> Option<(bool, Question)> {
        let &Fact::Step {
            process,
            step: AnyStep::Multi(ref step),
        } = fact
        else {
            return None;
        };
        // Explain the answer with the event's own description, which is true whichever rules are broken.
        let why = || full_stop(&self.names.fact(fact));
        let question = match *step {
            Step::Leader(LeaderStep::Asked {
                slot,
                value,
                source,
                ..
            }) if source != Source::Own => {
                return Some((
                    source == Source::Gap,
                    self.proposal(process, slot, value, why()),
                ));
            }
            Step::Acceptor(AcceptorStep::AcceptRefused { slot, ballot, .. }) => {
                self.vote(process, slot, ballot, false, why())
            }
            // Ask whether an acceptor votes only if it had promised another ballot `before`. Otherwise it is obvious.
            Step::Acceptor(AcceptorStep::Voted { slot, vote, before })
                if before.is_some_and(|before| before != vote.ballot) =>
            {
                self.vote(process, slot, vote.ballot, true, why())
            }
            Step::Acceptor(AcceptorStep::Voted { slot, vote, .. }) => {
                self.choice(process, slot, vote.value)?
            }
            _ => return None,
        };
        Some((false, question))
    }

    /// Asks what a new leader proposes in a slot. `why` explains the right answer.
    fn proposal(&self, leader: ProcessId, slot: u32, value: Value, why: String) -> Question {
        let name = self.names.name(leader);
        let mut answers = vec![Answer::new(t!("A no-op"), value == NOOP, "")];
        if value != NOOP {
            answers.push(Answer::new(
                format!("“{}”", self.names.value_text(value)),
                true,
                "",
            ));
        }
        answers.push(Answer::new(t!("A new command"), false, ""));
        if value == NOOP {
            answers.push(Answer::new(
                t!("what a proposer proposes" @ "Nothing"),
                false,
                "",
            ));
        }
        answers
            .iter_mut()
            .filter(|answer| answer.right)
            .for_each(|answer| answer.why = why.clone());
        (
            Subject::Value(leader),
            t!("What will {name} propose in slot {slot}?"),
            answers,
        )
    }

    /// Asks whether an acceptor votes. `votes` is the right answer, and `why` explains it.
    fn vote(
        &self,
        acceptor: ProcessId,
        slot: u32,
        ballot: Ballot,
        votes: bool,
        why: String,
    ) -> Question {
        let (name, ballot) = (self.names.name(acceptor), self.names.ballot_text(ballot));
        let prompt = t!("Will {name} vote in slot {slot} of ballot {ballot}?");
        (Subject::Vote(acceptor), prompt, yes_or_no(votes, why))
    }

    /// Asks whether an acceptor's vote makes a slot chosen. Returns `None` if the slot was chosen before.
    fn choice(&self, acceptor: ProcessId, slot: u32, value: Value) -> Option<Question> {
        let choice = self
            .events
            .iter()
            .find(|event| matches!(event.fact, Fact::Chosen { before: None, .. }));
        let why = match choice {
            Some(event) => full_stop(&self.names.fact(&event.fact)),
            None if self.cluster.chosen_in(slot).is_none() => {
                t!("Its ballot does not have a quorum of votes in that slot yet.").into()
            }
            None => return None,
        };
        let (name, value) = (self.names.name(acceptor), self.names.value_text(value));
        let prompt =
            t!("{name} is about to vote for “{value}” in slot {slot}. Is the slot chosen then?");
        Some((
            Subject::Choice(acceptor),
            prompt,
            yes_or_no(choice.is_some(), why),
        ))
    }
}

fn yes_or_no(yes: bool, why: String) -> Vec<Answer> {
    let answer =
        |(text, right): (&str, bool)| Answer::new(text, right, if right { &why } else { "" });
    [(t!("Yes"), yes), (t!("No"), !yes)].map(answer).into()
}
