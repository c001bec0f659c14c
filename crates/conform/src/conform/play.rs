//! Turns a trace into a scenario, in which a simulated cluster repeats the trace's steps one line at a time.
//!
//! The network holds all messages, and each line releases the messages that its step needs. If the trace has a
//! violation, the cluster first runs with the likely broken rule, to reproduce the offending step and its consequences.
//! If that fails, it shows what correct Paxos does instead.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use crate::base::{Amnesia, Ballot, ProcessId, ProcessSet, Value, Vote};
use crate::protocol::{Kind, Mutation, Mutations};
use crate::scenario::{Expected, Note, Scenario, Subject, When};
use crate::simulation::{Cluster, Command, Event, Fact, Millis, Nth, Selector, Setup};

use super::cast::{Cast, WAY};
use super::finding::Finding;
use super::judge::Judge;
use super::log::{Entry, Step};
use super::promises::{Promise, leading_to};

/// The simulated time per line, which is longer than a message's delay.
const STEP: Millis = Millis(100);

/// The id of every scenario that plays a trace. If the trace has a violation, the scenario's first note is about it.
pub const SCENARIO: &str = crate::scenario::TRACE;

/// The part of a trace that is played: one slot of one instance, up to and beyond the violation if there is one.
pub struct Picture<'a> {
    pub judge: &'a Judge<'a>,
    /// The instance of the protocol.
    pub about: u32,
    /// The slot. Each slot of Multi-Paxos is a run of single-decree Paxos, and is played as one.
    pub slot: u32,
    pub trouble: Option<Finding>,
    /// The broken rule that is the likely cause of the violation.
    pub mutation: Option<Mutation>,
    /// The text of the note at the violation.
    pub says: String,
    /// The entries to play, if the trace is too long to play all.
    pub only: Option<HashSet<u32>>,
}

impl<'a> Picture<'a> {
    /// Returns the quorums of the slot that is played.
    fn quorums(&self) -> &'a crate::base::Quorums {
        self.judge
            .log
            .quorums(self.judge.log.decision(self.about, self.slot))
    }

    /// Returns whether the simulator has all safe variants that the trace shows.
    pub fn is_playable(&self) -> bool {
        let mut variants = self.judge.findings.variants.iter();
        variants.all(|(variant, _)| Mutation::variant(variant.name()).is_some())
    }

    /// Returns the scenario, or `None` if the cluster cannot reproduce the trace.
    pub fn scenario(&self) -> Option<Scenario> {
        let broken = self.mutation.map(|mutation| Mutations::of([mutation]));
        let broken = broken.and_then(|mutations| self.played(mutations, true));
        // The implementation may break the rule only on that one line. The cluster then shows what correct Paxos does.
        broken.or_else(|| self.played(Mutations::NONE, false))
    }

    fn played(&self, mutations: Mutations, with_trouble: bool) -> Option<Scenario> {
        let variants = self.judge.log.header.variants;
        // A step that the broken rule explains can look like a variant too.
        let shown = self
            .judge
            .findings
            .variants
            .iter()
            .filter(|_| !with_trouble);
        let shown = shown.filter_map(|(variant, _)| Mutation::variant(variant.name()));
        let mutations = Mutations::of(variants.iter().chain(shown).chain(mutations.iter()));
        let mut player = Player::new(self, mutations)?;
        let log = self.judge.log;
        let before = self.until_trouble();
        for &at in &before {
            let entry = log.entry(at);
            // A standby, or an acceptor of another configuration, does not count in this slot.
            let is_outsider = log
                .acceptor(entry.strand)
                .is_none_or(|id| !self.quorums().is_acceptor(id));
            if !(is_outsider && entry.step.needs_acceptor()) {
                // A vote happens before the promise that reports it, even if it is logged later.
                let late = self.judge.index.late_vote(at, self.slot);
                if let Some(vote) = late.filter(|&vote| self.is_played(vote)) {
                    player.play(log.entry(vote))?;
                }
                player.play(entry)?;
            }
        }
        // If entries were left out, the acceptors must still end in the state that the trace shows.
        if self.only.is_some() && !player.stands_as_after(&before) {
            return None;
        }
        let end = player.now;
        let Some(trouble) = self.trouble else {
            return Some(player.scenario(end));
        };
        player.is_at_trouble = true;
        if !with_trouble {
            player.play(&log.entries[trouble.entry as usize]);
            let mut scenario = player.scenario(end);
            scenario.notes[0].text += " The stage shows what correct Paxos does instead.";
            return Some(scenario);
        }
        // With the rule broken, play as much of the rest of the trace as possible, to show the consequences.
        let mut rest = self.behind(&before);
        player.try_to(&log.entries[rest.next()? as usize])?;
        while rest
            .next()
            .is_some_and(|index| player.try_to(&log.entries[index as usize]).is_some())
        {}
        Some(player.scenario(end))
    }
}

impl<'a> Picture<'a> {
    /// Returns the entries to play before the violation, in causal order. Without a violation, that is all of them.
    pub fn until_trouble(&self) -> Vec<u32> {
        let mut done = self.judge.order.done.as_slice();
        if let Some(trouble) = self.trouble {
            // With one file per node, earlier steps of other nodes can be on later lines.
            let (index, log) = (&self.judge.index, self.judge.log);
            let ballot = log.entry(trouble.entry).step.ballot();
            let last = done.iter().rposition(|&at| {
                let entry = log.entry(at);
                at < trouble.entry
                    || index.of_strand(entry.strand)[0] > trouble.entry
                        && ballot.is_none_or(|ballot| {
                            entry.step.ballot().is_some_and(|its| its <= ballot)
                        })
            });
            done = &done[..last.map_or(0, |last| last + 1)];
        }
        let mut done = done.to_vec();
        done.retain(|index| self.is_about_it(*index));
        done
    }

    /// Returns the violating entry, followed by the played entries that are not in `before`.
    pub fn behind(&self, before: &[u32]) -> impl Iterator<Item = u32> + use<'_, 'a> {
        let trouble = self.trouble.map(|trouble| trouble.entry);
        let before: HashSet<u32> = before.iter().copied().chain(trouble).collect();
        let all = 0..self.judge.log.entries.len() as u32;
        let left = all.filter(move |index| self.is_about_it(*index) && !before.contains(index));
        trouble.into_iter().chain(left)
    }

    fn is_about_it(&self, index: u32) -> bool {
        let log = self.judge.log;
        let strand = log.entries[index as usize].strand;
        log.strands[strand as usize].about == self.about && self.is_played(index)
    }

    fn is_played(&self, index: u32) -> bool {
        let only = self.only.as_ref();
        let entry = self.judge.log.entry(index);
        (entry.slot == self.slot || !entry.step.is_in_slot())
            && only.is_none_or(|only| only.contains(&index))
    }
}

/// Identifies a message by its kind, sender, receiver and ballot.
type Key = (Kind, ProcessId, ProcessId, Option<Ballot>);

struct Player<'a> {
    picture: &'a Picture<'a>,
    cast: Cast<'a>,
    setup: Setup,
    cluster: Cluster,
    script: Vec<(Millis, Command)>,
    now: Millis,
    /// The undelivered messages, sorted by key, each with its selector and the time at which it was sent.
    held: Vec<(Key, Nth, Millis)>,
    promises: HashMap<Ballot, Vec<Promise>>,
    /// The value of the `Accept` that the cluster has sent in each of its ballots.
    asked: HashMap<Ballot, Value>,
    /// Whether playing has reached the violating entry.
    is_at_trouble: bool,
}

impl<'a> Player<'a> {
    fn new(picture: &'a Picture, mutations: Mutations) -> Option<Self> {
        let cast = Cast::new(picture.judge, picture.about, &|index| {
            picture.is_played(index)
        })?;
        let setup = cast.setup(mutations, picture.quorums());
        Some(Self {
            cluster: Cluster::new(&setup).ok()?,
            picture,
            cast,
            setup,
            script: Vec::new(),
            now: Millis(0),
            held: Vec::new(),
            promises: HashMap::new(),
            asked: HashMap::new(),
            is_at_trouble: false,
        })
    }

    fn command(&mut self, command: Command) {
        let mut events = Vec::new();
        self.cluster.apply(command.clone(), &mut events);
        self.script.push((self.now, command));
        self.see(&events);
    }

    fn see(&mut self, events: &[Event]) {
        for event in events {
            if let Fact::Sent(envelope) = &event.fact {
                let message = &envelope.message;
                if let (Kind::Accept, Some(ballot), Some(value)) =
                    (message.kind(), message.ballot(), message.value())
                {
                    self.asked.insert(ballot, value);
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
        self.now = self.now.after(STEP);
        let mut events = Vec::new();
        self.cluster.run_until(self.now, &mut events);
        self.see(&events);
    }

    /// Releases a held message. Returns `None` if there is no such message.
    fn receive(
        &mut self,
        kind: Kind,
        from: ProcessId,
        to: ProcessId,
        ballot: Ballot,
    ) -> Option<()> {
        let key = (kind, from, to, Some(self.shown(ballot)));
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

    fn is_needed_again(&self, kind: Kind, to: ProcessId, ballot: Ballot) -> bool {
        let Some(trouble) = self.picture.trouble else {
            return false;
        };
        let entry = &self.picture.judge.log.entries[trouble.entry as usize];
        let again = match entry.step {
            Step::Promise { ballot: its, .. } => kind == Kind::Prepare && its == ballot,
            Step::Accept { vote } => kind == Kind::Accept && vote.ballot == ballot,
            _ => false,
        };
        again && !self.is_at_trouble && self.acceptor(entry.strand) == Some(to)
    }

    /// Converts a ballot of the trace to the cluster's ballot.
    fn shown(&self, ballot: Ballot) -> Ballot {
        let (proposer, round) = self.cast.ballots[&ballot];
        let round = crate::base::Round(round);
        Ballot { round, proposer }
    }

    fn acceptor(&self, strand: u32) -> Option<ProcessId> {
        let id = self.picture.judge.log.acceptor(strand)?;
        Some(ProcessId(self.cast.first + id.0))
    }

    /// Returns the simulated process that takes an entry's step. A server with several roles is several processes.
    fn doer(&self, entry: &Entry) -> Option<ProcessId> {
        let node = self.picture.judge.log.strands[entry.strand as usize].node;
        match entry.step {
            Step::Prepare { ballot }
            | Step::Propose {
                vote: Vote { ballot, .. },
            } => self.cast.ballots.get(&ballot).map(|(process, _)| *process),
            Step::Learn { .. } => self.cast.others.get(&node).copied(),
            _ => self.acceptor(entry.strand),
        }
    }

    fn play(&mut self, entry: &Entry) -> Option<()> {
        match entry.step {
            Step::Prepare { ballot } => self.begin(ballot)?,
            Step::Promise { ballot, .. } => {
                self.begin(ballot)?;
                let to = self.acceptor(entry.strand)?;
                // A repeated promise has no message left to release, so it is skipped.
                self.receive(Kind::Prepare, self.cast.ballots[&ballot].0, to, ballot);
                self.settle();
                self.promised(entry, ballot);
                return Some(());
            }
            Step::Accept { vote } => {
                self.begin(vote.ballot)?;
                let to = self.acceptor(entry.strand)?;
                self.receive(
                    Kind::Accept,
                    self.cast.ballots[&vote.ballot].0,
                    to,
                    vote.ballot,
                );
            }
            Step::Propose { .. } => return Some(()),
            Step::Learn { value } => self.learn(entry, value),
            Step::Crash | Step::Restart => self.crash(entry),
        }
        self.settle();
        Some(())
    }

    /// Makes a ballot's proposer start that ballot, unless it already has.
    fn begin(&mut self, ballot: Ballot) -> Option<()> {
        let (process, round) = self.cast.ballots[&ballot];
        let begun = |player: &Self| {
            let node = &player.cluster.process(process)?.node;
            Some(node.proposer()?.last_round().map_or(0, |round| round.0))
        };
        if begun(self)? >= round {
            return Some(());
        }
        let value = self.cast.wanted.get(&ballot).map(|value| self.text(*value));
        let value = value.unwrap_or_else(|| "?".into());
        // Each proposal raises the round by one, so go through the rounds that other proposers used.
        while begun(self)? < round {
            let value = value.clone();
            let propose = Command::Propose { process, value };
            self.cluster.check(&propose).ok()?;
            let before = begun(self)?;
            self.command(propose);
            // A proposer that knows the outcome starts no further ballot.
            (begun(self)? > before).then_some(())?;
        }
        Some(())
    }

    /// Records a promise. Once there is a quorum, delivers the promises that make the proposer send the trace's value.
    fn promised(&mut self, entry: &Entry, ballot: Ballot) {
        let judge = self.picture.judge;
        let Some(by) = judge.log.acceptor(entry.strand) else {
            return;
        };
        let given = judge
            .index
            .promises(self.picture.about, ballot, self.picture.slot, |at| {
                judge.log.entry(at).line <= entry.line
            });
        let Some(given) = given.into_iter().rfind(|promise| promise.by == by) else {
            return;
        };
        let promises = self.promises.entry(ballot).or_default();
        promises.push(given);
        let Some(value) = self.cast.wanted.get(&ballot) else {
            return;
        };
        let quorum = self.picture.quorums().promises();
        let mut heard = false;
        for by in leading_to(promises, *value, quorum) {
            let from = ProcessId(self.cast.first + by.0);
            let received = self.receive(Kind::Promise, from, self.cast.ballots[&ballot].0, ballot);
            heard |= received.is_some();
        }
        if heard {
            self.settle();
        }
    }

    /// Delivers to a learner the votes from which it learns `value`.
    fn learn(&mut self, entry: &Entry, value: Value) {
        let judge = self.picture.judge;
        let node = judge.log.strands[entry.strand as usize].node;
        let Some(to) = self.cast.others.get(&node).copied() else {
            return;
        };
        let index = &judge.index;
        let decision = judge.log.decision(self.picture.about, self.picture.slot);
        let played = self.cast.ballots.keys().filter_map(|&ballot| {
            let proposal = index
                .proposals_of(&[decision, super::log::rank(ballot), value.0])
                .next()?;
            Some((ballot, index.voters(proposal)))
        });
        let mut votes: Vec<(Ballot, ProcessSet)> = played.collect();
        let quorum = judge.log.quorums(decision).votes();
        // Prefer a ballot that has chosen the value.
        votes.sort_by_cached_key(|(_, by)| u64::from(!quorum.is_filled_by(by)));
        for (ballot, by) in votes {
            let received = by.iter().filter(|id| {
                let from = ProcessId(self.cast.first + id.0);
                self.receive(Kind::Accepted, from, to, ballot).is_some()
            });
            if received.count() > 0 {
                return;
            }
        }
    }

    fn crash(&mut self, entry: &Entry) {
        let node = self.picture.judge.log.strands[entry.strand as usize].node;
        let other = self.cast.others.get(&node).copied();
        let Some(process) = self.acceptor(entry.strand).or(other) else {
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
        plain(self.picture.judge.log.value(value))
    }

    /// Plays an entry, and returns `None` unless the cluster has really taken its step.
    fn try_to(&mut self, entry: &Entry) -> Option<()> {
        self.play(entry)?;
        self.has_done(entry).then_some(())
    }

    /// Returns whether each simulated acceptor's state shows its last promise or vote among these entries.
    fn stands_as_after(&self, entries: &[u32]) -> bool {
        let mut seen = HashSet::new();
        let all = entries.iter().rev();
        let mut all = all.map(|index| &self.picture.judge.log.entries[*index as usize]);
        all.all(|entry| {
            let is_one = matches!(entry.step, Step::Promise { .. } | Step::Accept { .. });
            !is_one || !seen.insert(entry.strand) || self.has_done(entry)
        })
    }

    /// Returns whether the cluster's state shows that it has taken an entry's step.
    fn has_done(&self, entry: &Entry) -> bool {
        let acceptor = self
            .acceptor(entry.strand)
            .and_then(|id| self.cluster.process(id));
        let acceptor = acceptor.and_then(|process| process.node.acceptor());
        let is_it = |shown: Option<Value>, value: Value| {
            shown.is_some_and(|shown| *self.cluster.text(shown) == self.text(value))
        };
        match (entry.step, acceptor) {
            (Step::Promise { ballot, .. }, Some(acceptor)) => {
                acceptor.promised() == Some(self.shown(ballot))
            }
            (Step::Accept { vote }, Some(acceptor)) => {
                let cast = acceptor.vote();
                let cast = cast.filter(|cast| cast.ballot == self.shown(vote.ballot));
                is_it(cast.map(|cast| cast.value), vote.value)
            }
            (Step::Propose { vote }, _) => {
                let asked = self.asked.get(&self.shown(vote.ballot));
                is_it(asked.copied(), vote.value)
            }
            _ => true,
        }
    }

    /// Returns the played commands as a scenario. The violating entry, if any, was played at time `end`.
    fn scenario(mut self, end: Millis) -> Scenario {
        // Drop the undelivered messages, which would otherwise clutter the stage.
        let left = std::mem::take(&mut self.held);
        let drops = left.into_iter().map(|(_, nth, sent)| {
            let message = Selector::Nth(nth);
            (sent.after(Millis(1)), Command::Drop { message })
        });
        self.script.extend(drops);
        self.script.sort_by_cached_key(|(at, _)| at.0);
        let log = self.picture.judge.log;
        let trouble = self.picture.trouble;
        let trouble = trouble.map(|trouble| &log.entries[trouble.entry as usize]);
        let doer = trouble.and_then(|entry| self.doer(entry));
        let mut scenario = Scenario::new(self.setup, self.script);
        scenario.id = SCENARIO.into();
        scenario.title = match log.about(self.picture.about) {
            Some(about) => format!("A trace: {}", crate::base::shorten(&about, 60)),
            None => "A trace".into(),
        };
        scenario.summary =
            "The trace, played line by line. Ballots are renumbered in the same order.".into();
        if let Some(slot) = log
            .slot(self.picture.about, self.picture.slot)
            .filter(|_| log.is_multi())
        {
            scenario.title += &format!(", slot {slot}");
            scenario.summary +=
                &format!(" Only slot {slot} is shown, as a run of single-decree Paxos.");
        }
        if self.picture.only.is_some() {
            scenario.summary += " Earlier lines that do not affect these are left out.";
        }
        scenario.until = self.now.after(WAY);
        let failed = self.cluster.invariants();
        let failed = failed.filter_map(|(invariant, failure)| Some((failure?.event, invariant)));
        if let Some((_, first)) = failed.min_by_key(|(event, _)| *event) {
            scenario.expect.violation = Expected::Just(first);
        }
        if let Some(entry) = trouble {
            let about = doer.map(|id| Subject::Process(scenario.setup.spec(id).name.clone()));
            scenario.notes.push(Note {
                // Show the note once the message has arrived and the step is taken.
                when: When::At(end.after(WAY)),
                title: format!(
                    "Violation at {}",
                    crate::base::shorten(&log.source.cite(entry.line), 60)
                ),
                text: self.picture.says.clone(),
                about: about.into_iter().collect(),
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
