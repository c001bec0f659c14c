//! Turns a trace (the logged steps of a user's implementation) into a scenario: a script with which a simulated cluster
//! repeats, or *plays*, those steps one line at a time.
//!
//! The network holds all messages, and each line releases the messages that its step needs. If the trace has a
//! violation, the cluster first runs with the likely broken rule (*mutation*), to reproduce the offending step and its
//! consequences. If that does not reproduce the step, the cluster shows what correct Paxos does instead.
//!
//! An *entry* is one step of the trace, often passed by its index. An *instance* is one independent run of the protocol
//! within the trace.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use crate::base::{Amnesia, Ballot, ProcessId, ProcessSet, Value, Vote};
use crate::protocol::{Kind, Mutation, Mutations};
use crate::scenario::{Expected, Note, Scenario, Subject, When};
use crate::simulation::{Cluster, Command, Event, Fact, Millis, Nth, Selector, Setup};

use super::processes::{MESSAGE_DELAY, Processes};
use crate::conform::checking::finding::Finding;
use crate::conform::checking::promises::{Promise, leading_to};
use crate::conform::checking::validator::Validator;
use crate::conform::reading::trace::{Entry, Step};

/// The simulated time per line, which is longer than a message's delay.
const TIME_PER_LINE: Millis = Millis(100);

/// The id of every scenario that plays a trace. If the trace has a violation, the scenario's first *note* (a caption
/// that appears during playback) describes it.
pub const SCENARIO: &str = crate::scenario::TRACE;

/// The part of a trace that is played: one slot of one instance, up to and beyond the violation if there is one.
pub struct Playback<'a> {
    pub validator: &'a Validator<'a>,
    /// The instance of the protocol.
    pub instance: u32,
    /// The slot. Each slot of Multi-Paxos is a run of single-decree Paxos, and is played as one.
    pub slot: u32,
    pub violation: Option<Finding>,
    /// The broken rule that is the likely cause of the violation.
    pub mutation: Option<Mutation>,
    /// The text of the note at the violation.
    pub says: String,
    /// The entries to play, if the trace is too long to play all.
    pub only: Option<HashSet<u32>>,
}

impl<'a> Playback<'a> {
    /// Returns the quorums of the slot that is played.
    fn quorums(&self) -> &'a crate::base::Quorums {
        self.validator
            .trace
            .quorums(self.validator.trace.decision(self.instance, self.slot))
    }

    /// Returns whether the simulator has all safe variants that the trace shows.
    pub fn is_playable(&self) -> bool {
        let mut variants = self.validator.findings.variants.iter();
        variants.all(|(variant, _)| Mutation::variant(variant.name()).is_some())
    }

    /// Returns the scenario, or `None` if the cluster cannot reproduce the trace.
    pub fn scenario(&self) -> Option<Scenario> {
        let broken = self.mutation.map(|mutation| Mutations::of([mutation]));
        let broken = broken.and_then(|mutations| self.played(mutations, true));
        // The implementation may break the rule only on the offending line, whereas the cluster breaks it always. If
        // that run fails, show what correct Paxos does instead.
        broken.or_else(|| self.played(Mutations::NONE, false))
    }

    /// Plays the trace with these broken rules. With `with_violation`, the cluster must reproduce the offending step.
    fn played(&self, mutations: Mutations, with_violation: bool) -> Option<Scenario> {
        let variants = self.validator.trace.header.variants;
        // Switch on the safe variants that the trace shows, but not when reproducing the violation: a step that the
        // broken rule explains can look like a variant too.
        let shown = self
            .validator
            .findings
            .variants
            .iter()
            .filter(|_| !with_violation);
        let shown = shown.filter_map(|(variant, _)| Mutation::variant(variant.name()));
        let variants = variants.iter().chain(shown);
        let mutations = variants.fold(mutations, |all, variant| all.with(variant, true));
        let mut player = Player::new(self, mutations)?;
        let trace = self.validator.trace;
        let before = self.before_violation();
        for &at in &before {
            let entry = trace.entry(at);
            // Skip the promises and votes of a server that is not an acceptor in this slot.
            let is_outsider = trace
                .acceptor(entry.participant)
                .is_none_or(|id| !self.quorums().is_acceptor(id));
            if !(is_outsider && entry.step.needs_acceptor()) {
                // A vote happens before the promise that reports it, so play it first even if it is logged later.
                let late = self.validator.index.late_vote(at, self.slot);
                if let Some(vote) = late.filter(|&vote| self.is_played(vote)) {
                    player.play(trace.entry(vote))?;
                }
                player.play(entry)?;
            }
        }
        // If entries were left out, give up unless the acceptors still end in the state that the trace shows.
        if self.only.is_some() && !player.acceptors_match(&before) {
            return None;
        }
        let end = player.now;
        let Some(violation) = self.violation else {
            return Some(player.scenario(end));
        };
        player.is_at_violation = true;
        if !with_violation {
            player.play(&trace.entries[violation.entry as usize]);
            let mut scenario = player.scenario(end);
            scenario.notes[0].text += " The stage shows what correct Paxos does instead.";
            return Some(scenario);
        }
        // With the rule broken, play as much of the rest of the trace as possible, to show the consequences.
        let mut rest = self.violation_and_rest(&before);
        player.play_and_verify(&trace.entries[rest.next()? as usize])?;
        while rest.next().is_some_and(|index| {
            player
                .play_and_verify(&trace.entries[index as usize])
                .is_some()
        }) {}
        Some(player.scenario(end))
    }
}

impl<'a> Playback<'a> {
    /// Returns the entries to play before the violation, in causal order. Without a violation, that is all of them.
    pub fn before_violation(&self) -> Vec<u32> {
        let mut done = self.validator.order.done.as_slice();
        if let Some(violation) = self.violation {
            // Play up to the last causally ordered step that precedes the violation in the file. With one file per
            // node, earlier steps can also be on later lines. So also count the steps of nodes whose lines begin after
            // the violation, unless their ballot is higher than the violation's.
            let (index, trace) = (&self.validator.index, self.validator.trace);
            let ballot = trace.entry(violation.entry).step.ballot();
            let last = done.iter().rposition(|&at| {
                let entry = trace.entry(at);
                at < violation.entry
                    || index.entries_of(entry.participant)[0] > violation.entry
                        && ballot.is_none_or(|ballot| {
                            entry.step.ballot().is_some_and(|its| its <= ballot)
                        })
            });
            done = &done[..last.map_or(0, |last| last + 1)];
        }
        let mut done = done.to_vec();
        done.retain(|index| self.is_in_played_instance(*index));
        done
    }

    /// Returns the violating entry, followed by the played entries that are not in `before`.
    pub fn violation_and_rest(&self, before: &[u32]) -> impl Iterator<Item = u32> + use<'_, 'a> {
        let violation = self.violation.map(|violation| violation.entry);
        let before: HashSet<u32> = before.iter().copied().chain(violation).collect();
        let all = 0..self.validator.trace.entries.len() as u32;
        let left =
            all.filter(move |index| self.is_in_played_instance(*index) && !before.contains(index));
        violation.into_iter().chain(left)
    }

    fn is_in_played_instance(&self, index: u32) -> bool {
        let trace = self.validator.trace;
        let participant = trace.entries[index as usize].participant;
        trace.participants[participant as usize].instance == self.instance && self.is_played(index)
    }

    /// Returns whether an entry is played: `only` does not exclude it, and it concerns the played slot or all slots.
    fn is_played(&self, index: u32) -> bool {
        let only = self.only.as_ref();
        let entry = self.validator.trace.entry(index);
        (entry.slot == self.slot || !entry.step.is_in_slot())
            && only.is_none_or(|only| only.contains(&index))
    }
}

/// Identifies a message by its kind, sender, receiver and ballot.
type Key = (Kind, ProcessId, ProcessId, Option<Ballot>);

/// Drives a simulated cluster through a trace's entries, and records its commands as a script.
struct Player<'a> {
    playback: &'a Playback<'a>,
    processes: Processes<'a>,
    setup: Setup,
    cluster: Cluster,
    script: Vec<(Millis, Command)>,
    now: Millis,
    /// The undelivered messages, sorted by key, each with the selector that names it in a script and the time at which
    /// it was sent.
    held: Vec<(Key, Nth, Millis)>,
    /// The promises played so far for each of the trace's ballots.
    promises: HashMap<Ballot, Vec<Promise>>,
    /// The value of the `Accept` that the cluster has sent in each of its ballots.
    proposed: HashMap<Ballot, Value>,
    /// Whether playback has reached the violating entry.
    is_at_violation: bool,
}

impl<'a> Player<'a> {
    fn new(playback: &'a Playback, mutations: Mutations) -> Option<Self> {
        let processes = Processes::new(playback.validator, playback.instance, &|index| {
            playback.is_played(index)
        })?;
        let setup = processes.setup(mutations, playback.quorums());
        Some(Self {
            cluster: Cluster::new(&setup).ok()?,
            playback,
            processes,
            setup,
            script: Vec::new(),
            now: Millis(0),
            held: Vec::new(),
            promises: HashMap::new(),
            proposed: HashMap::new(),
            is_at_violation: false,
        })
    }

    fn command(&mut self, command: Command) {
        let mut events = Vec::new();
        self.cluster.apply(command.clone(), &mut events);
        self.script.push((self.now, command));
        self.record_sent(&events);
    }

    fn record_sent(&mut self, events: &[Event]) {
        for event in events {
            if let Fact::Sent(envelope) = &event.fact {
                let message = &envelope.message;
                if let (Kind::Accept, Some(ballot), Some(value)) =
                    (message.kind(), message.ballot(), message.value())
                {
                    self.proposed.insert(ballot, value);
                }
                let key = (message.kind(), envelope.from, envelope.to, message.ballot());
                let held = (key, Nth::of(envelope), event.at);
                match self.place_of(key) {
                    Ok(place) => self.held[place] = held,
                    Err(place) => self.held.insert(place, held),
                }
            }
        }
    }

    fn place_of(&self, key: Key) -> Result<usize, usize> {
        self.held.binary_search_by_key(&key, |(key, ..)| *key)
    }

    /// Advances the time by one line, so that the released messages arrive.
    fn settle(&mut self) {
        self.now = self.now.after(TIME_PER_LINE);
        let mut events = Vec::new();
        self.cluster.run_until(self.now, &mut events);
        self.record_sent(&events);
    }

    /// Releases a held message. Returns `None` if there is no such message.
    fn receive(
        &mut self,
        kind: Kind,
        from: ProcessId,
        to: ProcessId,
        ballot: Ballot,
    ) -> Option<()> {
        let key = (kind, from, to, Some(self.simulated(ballot)));
        let (_, nth, sent) = self.held.remove(self.place_of(key).ok()?);
        let message = Selector::Nth(nth);
        // If the violating step receives this message again, keep a duplicate for it.
        if self.is_needed_again(kind, to, ballot) {
            self.command(Command::Duplicate { message });
            let (Ok(place) | Err(place)) = self.place_of(key);
            self.held.insert(place, (key, nth, sent));
        }
        let message = Some(message);
        self.command(Command::Release { message });
        Some(())
    }

    /// Returns whether the violating entry is still to come and answers this same message.
    fn is_needed_again(&self, kind: Kind, to: ProcessId, ballot: Ballot) -> bool {
        let Some(violation) = self.playback.violation else {
            return false;
        };
        let entry = &self.playback.validator.trace.entries[violation.entry as usize];
        let again = match entry.step {
            Step::Promise { ballot: its, .. } => kind == Kind::Prepare && its == ballot,
            Step::Accept { vote } => kind == Kind::Accept && vote.ballot == ballot,
            _ => false,
        };
        again && !self.is_at_violation && self.acceptor(entry.participant) == Some(to)
    }

    /// Converts a ballot of the trace to the cluster's ballot.
    fn simulated(&self, ballot: Ballot) -> Ballot {
        let (proposer, round) = self.processes.ballots[&ballot];
        let round = crate::base::Round(round);
        Ballot { round, proposer }
    }

    fn acceptor(&self, participant: u32) -> Option<ProcessId> {
        let id = self.playback.validator.trace.acceptor(participant)?;
        Some(ProcessId(self.processes.first_acceptor + id.0))
    }

    /// Returns the simulated process that takes an entry's step. A server with several roles is several processes.
    fn process_of(&self, entry: &Entry) -> Option<ProcessId> {
        let node = self.playback.validator.trace.participants[entry.participant as usize].node;
        match entry.step {
            Step::Prepare { ballot }
            | Step::Propose {
                vote: Vote { ballot, .. },
            } => self
                .processes
                .ballots
                .get(&ballot)
                .map(|(process, _)| *process),
            Step::Learn { .. } => self.processes.learner_ids.get(&node).copied(),
            _ => self.acceptor(entry.participant),
        }
    }

    /// Makes the cluster take an entry's step. Returns `None` if its ballot cannot be started, or its process is not an
    /// acceptor.
    fn play(&mut self, entry: &Entry) -> Option<()> {
        match entry.step {
            Step::Prepare { ballot } => self.begin(ballot)?,
            Step::Promise { ballot, .. } => {
                self.begin(ballot)?;
                let to = self.acceptor(entry.participant)?;
                // A repeated promise has no `Prepare` left to release, so ignore a failure here.
                self.receive(Kind::Prepare, self.processes.ballots[&ballot].0, to, ballot);
                self.settle();
                self.promised(entry, ballot);
                return Some(());
            }
            Step::Accept { vote } => {
                self.begin(vote.ballot)?;
                let to = self.acceptor(entry.participant)?;
                self.receive(
                    Kind::Accept,
                    self.processes.ballots[&vote.ballot].0,
                    to,
                    vote.ballot,
                );
            }
            // There is nothing to do: the proposer sent its `Accept` when `promised` delivered its quorum of promises.
            Step::Propose { .. } => return Some(()),
            Step::Learn { value } => self.learn(entry, value),
            Step::Crash | Step::Restart => self.crash(entry),
        }
        self.settle();
        Some(())
    }

    /// Makes a ballot's proposer start that ballot, unless it already has.
    fn begin(&mut self, ballot: Ballot) -> Option<()> {
        let (process, round) = self.processes.ballots[&ballot];
        let begun = |player: &Self| {
            let node = &player.cluster.process(process)?.node;
            Some(node.proposer()?.last_round().map_or(0, |round| round.0))
        };
        if begun(self)? >= round {
            return Some(());
        }
        // The value that the ballot carries in the trace, or `?` if it never gets one.
        let value = self
            .processes
            .values
            .get(&ballot)
            .map(|value| self.text(*value));
        let value = value.unwrap_or_else(|| "?".into());
        // Each `Propose` command raises the round by one, so repeat it to skip the rounds that other proposers used.
        while begun(self)? < round {
            let value = value.clone();
            let propose = Command::Propose { process, value };
            self.cluster.check(&propose).ok()?;
            let before = begun(self)?;
            self.command(propose);
            // A proposer that knows the outcome starts no further ballot, so give up if the round has not risen.
            (begun(self)? > before).then_some(())?;
        }
        Some(())
    }

    /// Records a promise. Once there is a quorum, delivers the promises that make the proposer send the trace's value.
    fn promised(&mut self, entry: &Entry, ballot: Ballot) {
        let validator = self.playback.validator;
        let Some(by) = validator.trace.acceptor(entry.participant) else {
            return;
        };
        let given =
            validator
                .index
                .promises(self.playback.instance, ballot, self.playback.slot, |at| {
                    validator.trace.entry(at).line <= entry.line
                });
        let Some(given) = given.into_iter().rfind(|promise| promise.by == by) else {
            return;
        };
        let promises = self.promises.entry(ballot).or_default();
        promises.push(given);
        let Some(value) = self.processes.values.get(&ballot) else {
            return;
        };
        let quorum = self.playback.quorums().promises();
        let mut heard = false;
        for by in leading_to(promises, *value, quorum) {
            let from = ProcessId(self.processes.first_acceptor + by.0);
            let received = self.receive(
                Kind::Promise,
                from,
                self.processes.ballots[&ballot].0,
                ballot,
            );
            heard |= received.is_some();
        }
        if heard {
            self.settle();
        }
    }

    /// Delivers to a learner the votes from which it learns `value`.
    fn learn(&mut self, entry: &Entry, value: Value) {
        let validator = self.playback.validator;
        let node = validator.trace.participants[entry.participant as usize].node;
        let Some(to) = self.processes.learner_ids.get(&node).copied() else {
            return;
        };
        let index = &validator.index;
        let decision = validator
            .trace
            .decision(self.playback.instance, self.playback.slot);
        let played = self.processes.ballots.keys().filter_map(|&ballot| {
            let proposal = index
                .proposals_of(&[
                    decision,
                    crate::conform::reading::trace::rank(ballot),
                    value.0,
                ])
                .next()?;
            Some((ballot, index.voters(proposal)))
        });
        let mut votes: Vec<(Ballot, ProcessSet)> = played.collect();
        let quorum = validator.trace.quorums(decision).votes();
        // Prefer a ballot that has chosen the value.
        votes.sort_by_key(|(_, by)| !quorum.is_filled_by(by));
        for (ballot, by) in votes {
            let received = by.iter().filter(|id| {
                let from = ProcessId(self.processes.first_acceptor + id.0);
                self.receive(Kind::Accepted, from, to, ballot).is_some()
            });
            if received.count() > 0 {
                return;
            }
        }
    }

    /// Crashes an entry's process unless it is down, and starts it again if the entry is a restart.
    fn crash(&mut self, entry: &Entry) {
        let node = self.playback.validator.trace.participants[entry.participant as usize].node;
        let other = self.processes.learner_ids.get(&node).copied();
        let Some(process) = self.acceptor(entry.participant).or(other) else {
            return;
        };
        let is_up = self.cluster.process(process).is_some_and(|its| its.up);
        let amnesia = Amnesia::NONE;
        if is_up {
            self.command(Command::Crash { process, amnesia });
        }
        if entry.step == Step::Restart {
            self.command(Command::Restart { process });
        }
    }

    fn text(&self, value: Value) -> Arc<str> {
        plain(self.playback.validator.trace.value(value))
    }

    /// Plays an entry, and returns `None` unless the cluster has really taken its step.
    fn play_and_verify(&mut self, entry: &Entry) -> Option<()> {
        self.play(entry)?;
        self.has_done(entry).then_some(())
    }

    /// Returns whether each simulated acceptor's state shows its last promise or vote among these entries.
    fn acceptors_match(&self, entries: &[u32]) -> bool {
        let mut seen = HashSet::new();
        let all = entries.iter().rev();
        let mut all = all.map(|index| &self.playback.validator.trace.entries[*index as usize]);
        all.all(|entry| {
            let is_promise_or_vote =
                matches!(entry.step, Step::Promise { .. } | Step::Accept { .. });
            !is_promise_or_vote || !seen.insert(entry.participant) || self.has_done(entry)
        })
    }

    /// Returns whether the cluster's state shows that it has taken an entry's step.
    fn has_done(&self, entry: &Entry) -> bool {
        let acceptor = self
            .acceptor(entry.participant)
            .and_then(|id| self.cluster.process(id));
        let acceptor = acceptor.and_then(|process| process.node.acceptor());
        let is_shown = |shown: Option<Value>, value: Value| {
            shown.is_some_and(|shown| *self.cluster.text(shown) == self.text(value))
        };
        match (entry.step, acceptor) {
            (Step::Promise { ballot, .. }, Some(acceptor)) => {
                acceptor.promised() == Some(self.simulated(ballot))
            }
            (Step::Accept { vote }, Some(acceptor)) => {
                let cast = acceptor.vote();
                let cast = cast.filter(|cast| cast.ballot == self.simulated(vote.ballot));
                is_shown(cast.map(|cast| cast.value), vote.value)
            }
            (Step::Propose { vote }, _) => {
                let proposed = self.proposed.get(&self.simulated(vote.ballot));
                is_shown(proposed.copied(), vote.value)
            }
            _ => true,
        }
    }

    /// Returns the played commands as a scenario. The violating entry, if any, was played at time `end`.
    fn scenario(mut self, end: Millis) -> Scenario {
        // Drop each undelivered message just after it was sent, or it would stay on screen for the rest of the run.
        let left = std::mem::take(&mut self.held);
        let drops = left.into_iter().map(|(_, nth, sent)| {
            let message = Selector::Nth(nth);
            (sent.after(Millis(1)), Command::Drop { message })
        });
        self.script.extend(drops);
        self.script.sort_by_cached_key(|(at, _)| at.0);
        let trace = self.playback.validator.trace;
        let violation = self.playback.violation;
        let violation = violation.map(|violation| &trace.entries[violation.entry as usize]);
        let process_of = violation.and_then(|entry| self.process_of(entry));
        let mut scenario = Scenario::new(self.setup, self.script);
        scenario.id = SCENARIO.into();
        scenario.title = match trace.instance_name(self.playback.instance) {
            Some(instance) => format!("A trace: {}", crate::base::shorten(&instance, 60)),
            None => "A trace".into(),
        };
        scenario.summary =
            "The trace, played line by line. Ballots are renumbered in the same order.".into();
        if let Some(slot) = trace
            .slot(self.playback.instance, self.playback.slot)
            .filter(|_| trace.is_multi())
        {
            scenario.title += &format!(", slot {slot}");
            scenario.summary +=
                &format!(" Only slot {slot} is shown, as a run of single-decree Paxos.");
        }
        if self.playback.only.is_some() {
            scenario.summary += " Earlier lines that do not affect these are left out.";
        }
        scenario.until = self.now.after(MESSAGE_DELAY);
        let failed = self.cluster.invariants();
        let failed = failed.filter_map(|(invariant, failure)| Some((failure?.event, invariant)));
        if let Some((_, first)) = failed.min_by_key(|(event, _)| *event) {
            scenario.expect.violation = Expected::Just(first);
        }
        if let Some(entry) = violation {
            let subject =
                process_of.map(|id| Subject::Process(scenario.setup.spec(id).name.clone()));
            scenario.notes.push(Note {
                // Show the note once the message has arrived and the step is taken.
                when: When::At(end.after(MESSAGE_DELAY)),
                title: format!(
                    "Violation at {}",
                    crate::base::shorten(&trace.source.cite(entry.line), 60)
                ),
                text: self.playback.says.clone(),
                about: subject.into_iter().collect(),
            });
        }
        scenario
    }
}

/// Returns a JSON value for display, without quotation marks if it is a nonempty string.
fn plain(json: &str) -> Arc<str> {
    match crate::scenario::json::parse(json) {
        Ok(crate::scenario::json::Node {
            json: crate::scenario::json::Json::Text(text),
            ..
        }) if !text.is_empty() => text.as_ref().into(),
        _ => json.into(),
    }
}
