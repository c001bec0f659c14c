//! Looks on while a scenario is played, for what can be asked about it.

use crate::base::{Ballot, Durable, ProcessId, Vote};
use crate::protocol::{Kind, Milestone};
use crate::scenario::{About, Beat, Scenario};
use crate::simulation::{Cluster, Envelope, Event, Fact, Millis, Names};

use super::question::{Prediction, Subject};
use super::words::{self, Reported};

/// With more acceptors than there are keys for, they are no answers.
const MOST: usize = 9;

/// A ballot whose proposer asks for promises.
struct Attempt {
    ballot: Ballot,
    /// How many steps there were before its first question arrived.
    asked: u64,
    /// What the acceptors held then.
    held: Vec<(ProcessId, Durable)>,
    /// How many steps there were before a vote was first reported to the proposer.
    heard: Option<u64>,
    /// The votes that acceptors report in it, with how many steps there were then.
    reported: Vec<(Reported, u64)>,
    /// The answers that have reached the proposer.
    promises: Vec<About>,
}

/// Looks on.
pub struct Watch<'s> {
    scenario: &'s Scenario,
    beats: &'s [Beat],
    /// The time after each step, and before the first.
    times: Vec<Millis>,
    /// What acceptors held after the last step.
    held: Vec<(ProcessId, Durable)>,
    attempts: Vec<Attempt>,
    found: Vec<Prediction>,
}

/// What each acceptor has on its disk.
fn held(cluster: &Cluster) -> Vec<(ProcessId, Durable)> {
    let all = cluster.processes();
    all.filter_map(|(id, process)| Some((id, process.node.acceptor()?)))
        .collect()
}

impl<'s> Watch<'s> {
    /// Looks on from the start.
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

    /// How many steps there were.
    fn steps(&self) -> u64 {
        self.times.len() as u64 - 1
    }

    /// Whether the last note was read, after which nothing is asked.
    pub fn is_done(&self) -> bool {
        let last = self.beats.last();
        last.is_some_and(|beat| beat.steps <= self.steps())
    }

    /// Sees what one step has brought.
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

    /// Nobody else holds anything new: in a crowd it would take long to ask everybody.
    fn look_at(&mut self, cluster: &Cluster, id: ProcessId) {
        let now = cluster.process(id).and_then(|its| its.node.acceptor());
        let known = self.held.binary_search_by_key(&id, |(id, _)| *id);
        if let (Ok(index), Some(now)) = (known, now) {
            self.held[index].1 = now;
        }
    }

    fn attempt(&mut self, ballot: Option<Ballot>) -> Option<&mut Attempt> {
        // What arrives is mostly of the latest ones.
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

    /// A process has made something of a message.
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
                // What is chosen stays chosen, and there is nothing more to ask.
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

    /// A question that is asked before one step and decided by another, if it can be asked.
    fn question(
        &self,
        subject: Subject,
        asks: String,
        answers: Vec<super::Answer>,
        about: Vec<About>,
        (before, decided): (u64, u64),
    ) -> Option<Prediction> {
        let time = self.times[before as usize];
        // A note that comes before the answer is read before the question.
        let read = self.beats.iter().rfind(|beat| beat.steps < decided);
        let read = read.map(|beat| (beat.steps, beat.time));
        let (steps, time) = read.map_or((before, time), |read| read.max((before, time)));
        // After the last note the page does not stop any more.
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

    /// The question whose promise decides an attempt's value. The answer shows when that promise is sent.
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
        // A highlighted process would be taken for the answer.
        let about = Vec::new();
        let when = (attempt.asked, decided);
        self.question(Subject::Memory(proposer), asks, answers, about, when)
    }

    /// All that can be asked, now that no more of the run is to come.
    pub fn end(self) -> Vec<Prediction> {
        self.found
    }
}

/// Whether an acceptor has promised another ballot than this, or voted in another.
fn is_bound(held: Durable, ballot: Ballot) -> bool {
    let promised = held.promised().is_some_and(|promised| promised != ballot);
    promised || held.vote().is_some_and(|vote| vote.ballot != ballot)
}
