//! A log as a scenario: a cluster does what its processes did, one line after the other.
//!
//! As in the replay of a counterexample all messages are held, and each line lets go those that it needs. A line that
//! is no step of Paxos is played too, if a broken rule has the cluster do all that stands before it and then that.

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

/// How long a line takes: longer than a message.
const STEP: Millis = Millis(100);

/// The id of the scenarios that play logs. The first note of such a one is about the line that is no step.
pub const SCENARIO: &str = crate::scenario::TRACE;

/// What is played of a log: one decision, up to a line that is none of Paxos, if there is one.
pub struct Picture<'a> {
    pub judge: &'a Judge<'a>,
    /// Which decision.
    pub about: u32,
    /// Which of its slots. Each slot of Multi-Paxos is a run of single-decree Paxos, and is played as one.
    pub slot: u32,
    pub trouble: Option<Finding>,
    /// What would explain that line.
    pub mutation: Option<Mutation>,
    /// What the note at that line says.
    pub says: String,
    /// The lines that are played, if there are too many for all.
    pub only: Option<HashSet<u32>>,
}

impl<'a> Picture<'a> {
    /// The configuration of the slot that is played.
    fn quorums(&self) -> &'a crate::base::Quorums {
        self.judge
            .log
            .quorums(self.judge.log.decision(self.about, self.slot))
    }

    /// Whether the simulator has the trace's variants.
    pub fn is_playable(&self) -> bool {
        let mut variants = self.judge.findings.variants.iter();
        variants.all(|(variant, _)| Mutation::variant(variant.name()).is_some())
    }

    /// The scenario; nothing if the cluster cannot do what the log says.
    pub fn scenario(&self) -> Option<Scenario> {
        let broken = self.mutation.map(|mutation| Mutations::of([mutation]));
        let broken = broken.and_then(|mutations| self.played(mutations, true));
        // If the rule was broken only there, the cluster shows what Paxos does instead.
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
            // A standby, or an acceptor of another configuration, has no say in this slot.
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
        // What was left out must have changed nothing.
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
        // With the rule broken the rest of the log may be a run, too: it shows what harm came of it.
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
    /// The steps that come before the line in question, with all that they need.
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

    /// The line in question, and those of the same decision that are left.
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

/// A message by its kind, its sender, its receiver and its ballot, of which there is one.
type Key = (Kind, ProcessId, ProcessId, Option<Ballot>);

struct Player<'a> {
    picture: &'a Picture<'a>,
    cast: Cast<'a>,
    setup: Setup,
    cluster: Cluster,
    script: Vec<(Millis, Command)>,
    now: Millis,
    /// The messages that were not received yet, in the order of their keys, with the time at which they were sent.
    held: Vec<(Key, Nth, Millis)>,
    promises: HashMap<Ballot, Vec<Promise>>,
    /// What was asked for in each ballot of the cluster.
    asked: HashMap<Ballot, Value>,
    /// Whether the line in question comes now.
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

    /// What was let go arrives.
    fn settle(&mut self) {
        self.now = self.now.after(STEP);
        let mut events = Vec::new();
        self.cluster.run_until(self.now, &mut events);
        self.see(&events);
    }

    /// A message arrives, if it was not received before.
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
        // What the line in question receives once more has to be there once more.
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

    /// A ballot of the log as the cluster numbers it.
    fn shown(&self, ballot: Ballot) -> Ballot {
        let (proposer, round) = self.cast.ballots[&ballot];
        let round = crate::base::Round(round);
        Ballot { round, proposer }
    }

    fn acceptor(&self, strand: u32) -> Option<ProcessId> {
        let id = self.picture.judge.log.acceptor(strand)?;
        Some(ProcessId(self.cast.first + id.0))
    }

    /// Who does in the cluster what the line says: a server that does several things is several processes there.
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
                // The same promise once more is no step of a cluster.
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

    /// The proposer of a ballot asks for promises, if it has not.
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
        // Others have had the rounds between.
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

    /// Once a quorum has promised, the proposer hears of it, and asks for votes.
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

    /// The votes reach the learner by which it knows.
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
        // A ballot that has chosen it, or else whatever there is.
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

    /// The same, if the cluster does what the line says.
    fn try_to(&mut self, entry: &Entry) -> Option<()> {
        self.play(entry)?;
        self.has_done(entry).then_some(())
    }

    /// Whether each acceptor has done the last of these that is its own.
    fn stands_as_after(&self, entries: &[u32]) -> bool {
        let mut seen = HashSet::new();
        let all = entries.iter().rev();
        let mut all = all.map(|index| &self.picture.judge.log.entries[*index as usize]);
        all.all(|entry| {
            let is_one = matches!(entry.step, Step::Promise { .. } | Step::Accept { .. });
            !is_one || !seen.insert(entry.strand) || self.has_done(entry)
        })
    }

    /// Whether the cluster has done this.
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

    /// All of it as a scenario; the line in question was played at `end`.
    fn scenario(mut self, end: Millis) -> Scenario {
        // What is never received would lie between the processes and hide what matters.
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
                // Once the cluster has done what the line says.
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

/// A value as it is shown: a text without its quotation marks.
fn plain(json: &str) -> Arc<str> {
    match crate::scenario::json::parse(json) {
        Ok(crate::scenario::json::Node {
            json: crate::scenario::json::Json::Text(text),
            ..
        }) if !text.is_empty() => text.as_ref().into(),
        _ => json.into(),
    }
}
