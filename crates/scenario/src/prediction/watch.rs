//! Finds the quiz questions of a single-decree run by observing each step while the scenario is played.

use crate::base::{Ballot, Durable, ProcessId, Vote};
use crate::protocol::{Kind, Milestone};
use crate::scenario::{About, Beat, Scenario};
use crate::simulation::{Cluster, Envelope, Event, Fact, Millis, Names};

use super::question::{Prediction, Subject};
use super::words::{self, Reported};

/// The most acceptors that a question may offer as answers: one for each digit key.
const MOST: usize = 9;

/// The observed history of a ballot's phase 1.
struct Attempt {
    ballot: Ballot,
    /// The number of steps before the ballot's first `Prepare` arrived.
    asked: u64,
    /// Each acceptor's promise and vote at that point.
    held: Vec<(ProcessId, Durable)>,
    /// The number of steps before the first reported vote reached the proposer.
    heard: Option<u64>,
    /// The votes that acceptors report in their promises, each with the step count when it was sent.
    reported: Vec<(Reported, u64)>,
    /// The promise messages that have reached the proposer.
    promises: Vec<About>,
}

/// Collects quiz questions from the steps of a run.
pub struct Watch<'s> {
    scenario: &'s Scenario,
    beats: &'s [Beat],
    /// The time after each number of steps, starting with 0 steps.
    times: Vec<Millis>,
    /// Each acceptor's promise and vote after the previous step, sorted by id.
    held: Vec<(ProcessId, Durable)>,
    attempts: Vec<Attempt>,
    found: Vec<Prediction>,
}

/// Returns each acceptor's promise and vote.
fn held(cluster: &Cluster) -> Vec<(ProcessId, Durable)> {
    let all = cluster.processes();
    all.filter_map(|(id, process)| Some((id, process.node.acceptor()?)))
        .collect()
}

impl<'s> Watch<'s> {
    /// Starts observing a cluster that has taken no step yet.
    pub fn new(scenario: &'s Scenario, beats: &'s [Beat], cluster: &Cluster) -> Self {
        Self {
            scenario,
            beats,
            times: vec![Millis(0)],
            held: held(cluster),
            attempts: Vec::new(),
            found: Vec::new(),
        }
    }

    /// Returns the number of steps observed so far.
    fn steps(&self) -> u64 {
        self.times.len() as u64 - 1
    }

    /// Returns whether the run has reached its last note, after which no question is asked.
    pub fn is_done(&self) -> bool {
        let last = self.beats.last();
        last.is_some_and(|beat| beat.steps <= self.steps())
    }

    /// Observes one step, given the cluster after it and its events.
    pub fn see(&mut self, cluster: &Cluster, events: &[Event]) {
        self.times.push(cluster.now());
        let delivered = events.iter().find_map(|event| match &event.fact {
            Fact::Delivered(envelope) => Some(envelope),
            _ => None,
        });
        if let Some(envelope) = delivered {
            self.arrives(envelope);
        }
        for Event { fact, .. } in events {
            match (fact, delivered) {
                (Fact::Sent(envelope), _) => self.leaves(envelope),
                (Fact::Step { process, .. }, Some(envelope)) => {
                    self.acts(cluster, *process, fact, envelope, events);
                }
                _ => {}
            }
        }
        for Event { fact, .. } in events {
            if let Fact::Step { process, .. }
            | Fact::Crashed { process, .. }
            | Fact::Restarted { process, .. } = fact
            {
                self.look_at(cluster, *process);
            }
        }
    }

    /// Updates the stored state of one acceptor. Rereading all acceptors after each step would be slow in a large
    /// cluster.
    fn look_at(&mut self, cluster: &Cluster, id: ProcessId) {
        let now = cluster.process(id).and_then(|its| its.node.acceptor());
        let known = self.held.binary_search_by_key(&id, |(id, _)| *id);
        if let (Ok(index), Some(now)) = (known, now) {
            self.held[index].1 = now;
        }
    }

    fn attempt(&mut self, ballot: Option<Ballot>) -> Option<&mut Attempt> {
        // Most messages belong to recent ballots, so search backward.
        self.attempts
            .iter_mut()
            .rfind(|attempt| Some(attempt.ballot) == ballot)
    }

    fn arrives(&mut self, envelope: &Envelope) {
        let (before, ballot) = (self.steps() - 1, envelope.message.ballot());
        match (envelope.message.kind(), ballot) {
            (Kind::Prepare, Some(ballot)) if self.attempt(Some(ballot)).is_none() => {
                self.attempts.push(Attempt {
                    ballot,
                    asked: before,
                    held: self.held.clone(),
                    heard: None,
                    reported: Vec::new(),
                    promises: Vec::new(),
                });
            }
            (Kind::Promise, _) => {
                if let Some(attempt) = self.attempt(ballot) {
                    attempt.promises.push(About::Message(envelope.id));
                    if envelope.message.reported().is_some() {
                        attempt.heard.get_or_insert(before);
                    }
                }
            }
            _ => {}
        }
    }

    fn leaves(&mut self, envelope: &Envelope) {
        let steps = self.steps();
        let Some(vote) = envelope.message.reported().filter(|_| !envelope.copy) else {
            return;
        };
        if let Some(attempt) = self.attempt(envelope.message.ballot()) {
            let acceptor = envelope.from;
            attempt.reported.push((Reported { acceptor, vote }, steps));
        }
    }

    /// Adds the questions about a process's reaction (`fact`) to a delivered message.
    fn acts(
        &mut self,
        cluster: &Cluster,
        process: ProcessId,
        fact: &Fact,
        envelope: &Envelope,
        events: &[Event],
    ) {
        let Fact::Step { step, .. } = fact else {
            return;
        };
        let summary = step.summary();
        let names = Names::new(&self.scenario.setup, cluster);
        let why = || format!("{}.", names.fact(fact));
        let about = vec![About::Process(process), About::Message(envelope.id)];
        let (decided, before) = (self.steps(), self.steps() - 1);
        let held = self.held.iter().find(|(id, _)| *id == process);
        let held = held.map(|(_, held)| *held).unwrap_or_default();
        let question = match (summary.name, summary.ballot, summary.value) {
            ("promise-quorum", Some(ballot), Some(value)) => {
                let attempt = self.attempts.iter().find(|its| its.ballot == ballot);
                let Some(attempt) = attempt else { return };
                let quorum = summary.quorum;
                let reported = attempt.reported.iter().map(|(reported, _)| *reported);
                let counts = |its: &Reported| quorum.is_some_and(|all| all.contains(its.acceptor));
                let counted: Vec<Reported> = reported.filter(counts).collect();
                let binding = counted.iter().copied().max_by_key(|its| its.vote.ballot);
                // With a broken rule, the highest vote may not be what decides.
                let adopted = binding.filter(|_| cluster.mutations().iter().next().is_none());
                let memory =
                    adopted.and_then(|its| self.memory(&names, attempt, &counted, its.vote));
                let asked = attempt.heard.unwrap_or(before).min(before);
                let mut about = vec![About::Process(process)];
                about.extend(&attempt.promises);
                let (asks, answers) = words::value(&names, cluster, process, value, binding, why());
                self.found.extend(memory);
                self.question(
                    Subject::Value(process),
                    asks,
                    answers,
                    about,
                    (asked, decided),
                )
            }
            ("promised" | "prepare-refused", Some(ballot), _)
                if held.promised().is_some_and(|promised| promised != ballot) =>
            {
                let promises = summary.name == "promised";
                let (asks, answers) =
                    words::promise(&names, process, ballot, held, promises, why());
                self.question(
                    Subject::Promise(process),
                    asks,
                    answers,
                    about,
                    (before, decided),
                )
            }
            ("voted" | "accept-refused", Some(ballot), _) if is_bound(held, ballot) => {
                let Some(value) = envelope.message.value() else {
                    return;
                };
                let votes = summary.name == "voted";
                let asked = Vote { ballot, value };
                let (asks, answers) = words::vote(&names, process, asked, held, votes, why());
                self.question(
                    Subject::Vote(process),
                    asks,
                    answers,
                    about,
                    (before, decided),
                )
            }
            (_, Some(ballot), Some(value)) if summary.milestone == Some(Milestone::Voted) => {
                let chosen = events.iter().find_map(|event| match &event.fact {
                    fact @ Fact::Chosen { before: None, .. } => {
                        Some(format!("{}.", names.fact(fact)))
                    }
                    _ => None,
                });
                // Once a value is chosen, further votes are not worth a question.
                if chosen.is_none() && cluster.chosen().is_some() {
                    return;
                }
                let vote = Vote { ballot, value };
                let (asks, answers) = words::choice(&names, cluster, process, vote, chosen);
                self.question(
                    Subject::Choice(process),
                    asks,
                    answers,
                    about,
                    (before, decided),
                )
            }
            _ => return,
        };
        self.found.extend(question);
    }

    /// Builds a question that is asked after `before` steps and revealed after `decided` steps. Returns `None` if it is
    /// trivial or comes after the last note.
    fn question(
        &self,
        subject: Subject,
        asks: String,
        answers: Vec<super::Answer>,
        about: Vec<About>,
        (before, decided): (u64, u64),
    ) -> Option<Prediction> {
        let time = self.times[before as usize];
        // If a note is due before the answer, show the note first and the question after it.
        let read = self.beats.iter().rfind(|beat| beat.steps < decided);
        let read = read.map(|beat| (beat.steps, beat.time));
        let (steps, time) = read.map_or((before, time), |read| read.max((before, time)));
        // The page no longer pauses after the last note.
        let told = self.beats.last().is_none_or(|last| decided <= last.steps);
        let question = Prediction {
            subject,
            asks,
            answers,
            about,
            steps,
            time,
            decided,
        };
        Some(question.shuffled()).filter(|its| told && its.is_open())
    }

    /// Builds the question of whose promise decides a ballot's value. The answer is revealed when that promise is sent.
    fn memory(
        &self,
        names: &Names,
        attempt: &Attempt,
        counted: &[Reported],
        adopted: Vote,
    ) -> Option<Prediction> {
        if attempt.held.len() > MOST {
            return None;
        }
        let decides = |its: &Reported| its.vote == adopted && counted.contains(its);
        let &(_, decided) = attempt.reported.iter().find(|(its, _)| decides(its))?;
        let proposer = attempt.ballot.proposer;
        let (asks, answers) = words::memory(names, proposer, &attempt.held, counted, adopted);
        // Highlight nothing, because a highlighted process would look like the answer.
        let about = Vec::new();
        let when = (attempt.asked, decided);
        self.question(Subject::Memory(proposer), asks, answers, about, when)
    }

    /// Returns all questions that were found.
    pub fn end(self) -> Vec<Prediction> {
        self.found
    }
}

/// Returns whether an acceptor has promised or voted in a ballot other than `ballot`.
fn is_bound(held: Durable, ballot: Ballot) -> bool {
    let promised = held.promised().is_some_and(|promised| promised != ballot);
    promised || held.vote().is_some_and(|vote| vote.ballot != ballot)
}
