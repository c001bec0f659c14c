//! A trace of a log's model as a scenario: a cluster goes the same way, and breaks the same.
//!
//! As with one value the cluster holds every message, and the script lets go those that the trace receives.

use std::sync::Arc;

use crate::base::{ProcessId, Value};
use crate::checker::{LOG_LIMIT, LogAction, Verdict};
use crate::protocol::multi::{Mutation, Mutations, Property, Slot};
use crate::protocol::{Invariant, Kind, ProtocolName};
use crate::scenario::{Expected, Scenario};
use crate::simulation::{
    Cluster, Command, Envelope, Millis, Network, Nth, ProcessSpec, Roles, Selector, Setup, Uneven,
};

use super::counterexample::{drop_the_rest, tell_way};
use super::evidence;
use super::log::PosedLog;
use super::replay::{ReplayError, STEP, WAY, sets};

impl PosedLog {
    /// The trace of a verdict as a scenario, if it has a trace.
    pub fn played(
        &self,
        verdict: &Verdict<LogAction>,
    ) -> Option<Result<Scenario, ReplayError<LogAction>>> {
        Some(match verdict {
            Verdict::Violated { invariant, trace } => self.counterexample(trace, Some(*invariant)),
            Verdict::Found { trace } => {
                self.counterexample(trace, Invariant::named(self.model.property.name()))
            }
            Verdict::Holds | Verdict::Incomplete(_) => return None,
        })
    }

    /// The model's leaders have more freedom than the simulator's, so this tries several ways to brief them.
    fn counterexample(
        &self,
        trace: &[LogAction],
        violated: Option<Invariant>,
    ) -> Result<Scenario, ReplayError<LogAction>> {
        let mut traces = vec![begun_late(trace)];
        // Under this rule the model's leader may send a no-op where its one log is empty. A real one has a command for
        // that slot, which is just as wrong.
        if self.model.mutations.has(Mutation::TakesOneWholeLog) && self.about.reach.is_none() {
            traces.push(without_noops(&traces[0], self.model.commands));
        }
        let prefers_keys = violated == Some(Invariant::Agreement);
        let mut failure = None;
        for (key_per_slot, pads) in [
            (prefers_keys, false),
            (!prefers_keys, false),
            (prefers_keys, true),
            (!prefers_keys, true),
        ] {
            // A command in two slots must keep its name.
            if key_per_slot && self.model.property == Property::CommandsOnce {
                continue;
            }
            for trace in &traces {
                let player = Player {
                    key_per_slot,
                    pads,
                    ..Player::new(self, trace)
                };
                match player.play_all(violated) {
                    Ok(scenario) => return Ok(self.told(scenario, violated, trace.len())),
                    Err(why) => failure = failure.or(Some(why)),
                }
            }
        }
        Err(failure.expect("there was an attempt"))
    }

    /// Adds a title, notes and the expected violation.
    fn told(&self, mut scenario: Scenario, violated: Option<Invariant>, steps: usize) -> Scenario {
        drop_the_rest(&mut scenario);
        if matches!(self.model.property, Property::Reach | Property::Decides) {
            tell_way(
                &mut scenario,
                self.about.reach.as_deref(),
                "an empty log or a gap",
                steps,
            );
            return scenario;
        }
        let name = violated.map_or(self.model.property.name(), Invariant::name);
        scenario.id = format!("{name}-in-{steps}-steps");
        scenario.title = format!("Shortest counterexample to {name}: {steps} steps");
        scenario.summary = format!(
            "Checked with {} acceptors, {} commands, {} slots and {} ballots. Each ballot has its own leader.",
            self.model.acceptors, self.model.commands, self.model.slots, self.model.ballots
        );
        scenario.notes = match violated {
            Some(invariant) => evidence::notes(&scenario, invariant, steps),
            // The simulator does not watch this: correct Multi-Paxos does it with three ballots.
            None => evidence::notes_of_way(&scenario, "a command is chosen in two slots", steps),
        };
        scenario.expect.violation = violated.map_or(scenario.expect.violation, Expected::Just);
        scenario
    }
}

/// The same steps with a command for each no-op: one that is nowhere else in its slot, if there is one.
fn without_noops(trace: &[LogAction], commands: u32) -> Vec<LogAction> {
    let about = |action: &LogAction| match *action {
        LogAction::Phase2a { slot, command, .. } | LogAction::Phase2b { slot, command, .. } => {
            Some((slot, command))
        }
        _ => None,
    };
    let mut steps = trace.to_vec();
    for step in &mut steps {
        let Some((of, None)) = about(step) else {
            continue;
        };
        let is_free = |free: &u32| !trace.iter().any(|it| about(it) == Some((of, Some(*free))));
        let free = (0..commands).find(is_free);
        if let LogAction::Phase2a { command, .. } | LogAction::Phase2b { command, .. } = step {
            *command = free;
        }
    }
    steps
}

/// The same steps, where each leader begins as late as it can. So it knows what clients have wanted since the answers
/// that they got, and a reader sees one leader after the other.
fn begun_late(trace: &[LogAction]) -> Vec<LogAction> {
    let mut steps = trace.to_vec();
    for begin in (0..steps.len()).rev() {
        let mut at = begin;
        while at + 1 < steps.len() && can_wait(steps[at], steps[at + 1]) {
            steps.swap(at, at + 1);
            at += 1;
        }
    }
    steps
}

/// Whether a step of the first phase can come after the one behind it.
fn can_wait(step: LogAction, next: LogAction) -> bool {
    let needs = |ballot: u32| match next {
        LogAction::Phase1b { ballot: of, .. } | LogAction::Phase2a { ballot: of, .. } => {
            of == ballot
        }
        _ => false,
    };
    match (step, next) {
        (LogAction::Phase1a { ballot }, _) => !needs(ballot),
        // What else an acceptor does depends on its promise; of several promises the lower ballot comes first.
        (
            LogAction::Phase1b { acceptor, .. },
            LogAction::Phase2b { acceptor: who, .. } | LogAction::Forget { acceptor: who, .. },
        ) => who != acceptor,
        (
            LogAction::Phase1b { acceptor, ballot },
            LogAction::Phase1b {
                acceptor: who,
                ballot: lower,
            },
        ) => who != acceptor && lower < ballot,
        (LogAction::Phase1b { ballot, .. }, _) => !needs(ballot),
        _ => false,
    }
}

/// What the commands of each slot are about.
const KEYS: [&str; LOG_LIMIT as usize] = ["x", "y", "z", "u", "v", "w"];

/// The trace as it is played.
#[derive(Clone)]
struct Player<'a> {
    posed: &'a PosedLog,
    trace: &'a [LogAction],
    setup: Setup,
    cluster: Cluster,
    script: Vec<(Millis, Command)>,
    now: Millis,
    /// Whether commands in different slots use different keys. A real leader proposes each command only once.
    key_per_slot: bool,
    /// Whether a leader gets filler commands for the slots that the trace skips.
    pads: bool,
}

impl<'a> Player<'a> {
    fn new(posed: &'a PosedLog, trace: &'a [LogAction]) -> Self {
        let setup = setup(posed, trace);
        Self {
            cluster: Cluster::new(&setup).expect("names differ and sizes are the model's"),
            posed,
            trace,
            setup,
            script: Vec::new(),
            now: Millis(0),
            key_per_slot: false,
            pads: false,
        }
    }

    /// Plays the whole trace, and verifies that it violates the invariant.
    fn play_all(mut self, violated: Option<Invariant>) -> Result<Scenario, ReplayError<LogAction>> {
        for (index, &action) in self.trace.iter().enumerate() {
            let failed = ReplayError {
                step: index + 1,
                action,
            };
            let is_played = self.play(index, action).is_some();
            let is_last = index + 1 == self.trace.len();
            if !is_played
                || is_last && violated.is_some_and(|its| self.cluster.failure(its).is_none())
            {
                return Err(failed);
            }
        }
        let mut scenario = Scenario::new(self.setup, self.script);
        scenario.until = self.now.max(STEP);
        Ok(scenario)
    }

    /// One step of the trace; `None` if the cluster cannot take it.
    fn play(&mut self, index: usize, action: LogAction) -> Option<()> {
        match action {
            LogAction::Phase1a { ballot } => self.begin(ballot),
            LogAction::Phase1b { acceptor, ballot } => {
                let to = self.acceptor(acceptor);
                let asks = |envelope: &Envelope| {
                    (envelope.from, envelope.to) == (leader(ballot), to)
                        && envelope.message.kind() == Kind::Prepare
                };
                // Who asks for no promises gets none, and goes on all the same.
                let skipped = self.breaks(Mutation::NoPhase1);
                let again = self.trace[index + 1..].contains(&action);
                self.receive(again, asks).or(skipped.then_some(()))?;
            }
            LogAction::Phase2a {
                ballot,
                slot,
                command,
            } => {
                if !self.has_sent(ballot, slot, command) {
                    // A leader sends all that it can once it has its promises, unless others still change its mind.
                    let sends = match self.breaks(Mutation::LeaderMixesViews) {
                        true => vec![(slot, command)],
                        false => self.sends(ballot),
                    };
                    *self = self.elected(ballot, &sends)?;
                }
            }
            LogAction::Phase2b {
                acceptor,
                ballot,
                slot,
                command,
            } => {
                let (to, value) = (self.acceptor(acceptor), self.value(slot, command)?);
                let again = self.trace[index + 1..].contains(&action);
                self.receive(again, |envelope| {
                    (envelope.from, envelope.to) == (leader(ballot), to)
                        && is_about(envelope, Kind::Accept, slot, value)
                })?;
            }
            LogAction::Execute {
                replica,
                slot,
                command,
            } => self.learn(leader(replica), slot, command, |player| {
                let replica = player.cluster.process(leader(replica))?.node.multi()?;
                let known = replica.replica.as_ref()?.slots().get(slot as usize)?;
                matches!(known, Slot::Chosen(_, true)).then_some(())
            })?,
            LogAction::Answer {
                ballot,
                slot,
                command,
            } => self.learn(leader(ballot), slot, Some(command), |player| {
                let value = player.value(slot, Some(command))?;
                let node = player.cluster.process(leader(ballot))?.node.multi()?;
                let waits = node.leader.as_ref()?.waiting().contains(&value);
                (!waits).then_some(())
            })?,
            // `lease_replay` plays those traces.
            LogAction::Read { .. } => return None,
            LogAction::Forget { acceptor, lost } => {
                let process = self.acceptor(acceptor);
                self.command(Command::Crash {
                    process,
                    amnesia: lost,
                });
                self.now = self.now.after(WAY);
                self.cluster.run_before(self.now, &mut Vec::new());
                self.command(Command::Restart { process });
            }
        }
        self.settle();
        Some(())
    }

    /// The leader of a ballot is asked for every command that it will send: those that votes bind it to are no harm.
    fn begin(&mut self, ballot: u32) {
        let mut wanted = self.sends(ballot);
        wanted.retain(|(_, command)| command.is_some());
        if wanted.is_empty() {
            wanted.push((0, Some(0)));
        }
        let mut next = 0;
        for (slot, command) in wanted {
            for skipped in (next..slot).filter(|_| self.pads).collect::<Vec<_>>() {
                let value = format!("get {}", KEYS[skipped as usize]).into();
                self.command(Command::Propose {
                    process: leader(ballot),
                    value,
                });
            }
            next = slot + 1;
            self.propose(ballot, slot, command);
        }
    }

    /// What the leader of a ballot sends in the trace, slot by slot.
    fn sends(&self, ballot: u32) -> Vec<(u32, Option<u32>)> {
        let sent = self.trace.iter().filter_map(|action| match *action {
            LogAction::Phase2a {
                ballot: of,
                slot,
                command,
            } if of == ballot => Some((slot, command)),
            _ => None,
        });
        let mut sent: Vec<_> = sent.collect();
        sent.sort_by_cached_key(|&(slot, command)| {
            (u64::from(slot), command.map_or(0, |its| u64::from(its) + 1))
        });
        sent.dedup();
        sent
    }

    /// The same once the leader has its promises: those by which it sends this. The model does not say which that are,
    /// and there are few.
    fn elected(&self, ballot: u32, sends: &[(u32, Option<u32>)]) -> Option<Self> {
        let promises = self.cluster.held().filter(|envelope| {
            envelope.to == leader(ballot) && envelope.message.kind() == Kind::Promise
        });
        let promises: Vec<Nth> = promises.map(Nth::of).collect();
        let mut all = vec![Vec::new()];
        let largest = self
            .posed
            .model
            .electorates()
            .into_iter()
            .map(u32::count_ones)
            .max();
        for _ in 0..largest? {
            let longer = all.iter().flat_map(|order: &Vec<Nth>| {
                let others = promises.iter().filter(|nth| !order.contains(nth));
                others.map(|nth| [order.as_slice(), &[*nth]].concat())
            });
            all = longer.collect();
            // Fewer are enough for one that leads already, if it still listens.
            let led = all.iter().find_map(|order| self.led(ballot, order, sends));
            if led.is_some() {
                return led;
            }
        }
        None
    }

    /// The same once these promises have reached the leader, if it sends this then.
    fn led(&self, ballot: u32, promises: &[Nth], sends: &[(u32, Option<u32>)]) -> Option<Self> {
        let mut next = self.clone();
        for nth in promises {
            let message = Some(Selector::Nth(*nth));
            next.command(Command::Release { message });
        }
        next.settle();
        for &(slot, command) in sends {
            if !next.has_sent(ballot, slot, command) {
                // A client repeats itself, and nobody remembers.
                next.propose(ballot, slot, command);
                next.settle();
            }
            next.has_sent(ballot, slot, command).then_some(())?;
        }
        Some(next)
    }

    /// Votes reach somebody until this is so.
    fn learn(
        &mut self,
        who: ProcessId,
        slot: u32,
        command: Option<u32>,
        is_so: impl Fn(&Self) -> Option<()>,
    ) -> Option<()> {
        let value = self.value(slot, command)?;
        while is_so(self).is_none() {
            self.receive(false, |envelope| {
                envelope.to == who && is_about(envelope, Kind::Accepted, slot, value)
            })?;
            self.settle();
        }
        Some(())
    }

    /// Lets a held message go, and keeps a copy if it is received again later.
    fn receive(&mut self, again: bool, wanted: impl Fn(&Envelope) -> bool) -> Option<()> {
        let message = self.cluster.held().find(|envelope| wanted(envelope))?;
        let message = Selector::Nth(Nth::of(message));
        if again {
            self.command(Command::Duplicate { message });
        }
        let message = Some(message);
        self.command(Command::Release { message });
        Some(())
    }

    fn propose(&mut self, ballot: u32, slot: u32, command: Option<u32>) {
        let value = self.text(slot, command);
        let process = leader(ballot);
        self.command(Command::Propose { process, value });
    }

    fn command(&mut self, command: Command) {
        self.cluster.apply(command.clone(), &mut Vec::new());
        self.script.push((self.now, command));
    }

    /// What was let go arrives.
    fn settle(&mut self) {
        self.now = self.now.after(STEP);
        self.cluster.run_until(self.now, &mut Vec::new());
    }

    fn has_sent(&self, ballot: u32, slot: u32, command: Option<u32>) -> bool {
        let value = self.value(slot, command);
        let is_it = |envelope: &Envelope| {
            envelope.from == leader(ballot)
                && value.is_some_and(|value| is_about(envelope, Kind::Accept, slot, value))
        };
        self.cluster.held().any(is_it)
    }

    fn breaks(&self, mutation: Mutation) -> bool {
        self.posed.model.mutations.has(mutation)
    }

    fn acceptor(&self, acceptor: u32) -> ProcessId {
        let leaders = self.setup.processes.len() as u32 - self.posed.model.acceptors;
        leader(leaders + acceptor)
    }

    /// What a command of the model is called in this slot. A leader of the model may put one into several, where that
    /// does not matter; here it has another one for each.
    fn text(&self, slot: u32, command: Option<u32>) -> Arc<str> {
        let Some(command) = command else {
            return "no-op".into();
        };
        let text = &self.posed.names.values[command as usize];
        match self.key_per_slot {
            true => text.replacen('x', KEYS[slot as usize], 1).into(),
            false => text.clone(),
        }
    }

    fn value(&self, slot: u32, command: Option<u32>) -> Option<Value> {
        let text = self.text(slot, command);
        let mut known = self.cluster.values().iter();
        let place = known.position(|known| *known == text)?;
        Some(Value(place as u32))
    }
}

/// Who leads in a ballot of the model: leaders are the first in the list.
fn leader(ballot: u32) -> ProcessId {
    ProcessId(ballot as u16)
}

/// Whether a message of this kind is about this slot, counted from 0, and this command.
fn is_about(envelope: &Envelope, kind: Kind, slot: u32, value: Value) -> bool {
    let message = &envelope.message;
    (message.kind(), message.slot(), message.value()) == (kind, Some(slot + 1), Some(value))
}

fn setup(posed: &PosedLog, trace: &[LogAction]) -> Setup {
    let PosedLog { model, names, .. } = posed;
    let leads = |action: &LogAction| match *action {
        LogAction::Phase1a { ballot } => ballot,
        LogAction::Execute { replica, .. } => replica,
        _ => 0,
    };
    // Those that do nothing are left out.
    let leaders = trace.iter().map(leads).max().unwrap_or(0) as usize + 1;
    let role = |names: &[Arc<str>], roles: Roles| -> Vec<ProcessSpec> {
        let specs = names.iter().cloned();
        specs.map(|name| ProcessSpec { name, roles }).collect()
    };
    let mut processes = role(&names.proposers[..leaders], Roles::PROPOSER);
    processes.extend(role(&names.acceptors, Roles::ACCEPTOR));
    Setup {
        protocol: ProtocolName::MultiPaxos,
        processes,
        phase1: Some(model.phase1 as u16),
        phase2: Some(model.phase2 as u16),
        uneven: Uneven {
            weights: Vec::new(),
            promises: sets(&model.promise_sets, leaders as u16),
            votes: sets(&model.vote_sets, leaders as u16),
        },
        network: Network {
            hold: true,
            ..Network::with_delay(WAY.0 as u32, WAY.0 as u32).expect("a range of one number")
        },
        // Each crash in the script says what it loses.
        log_mutations: Mutations::of(
            model
                .mutations
                .iter()
                .filter(|rule| Mutations::of([*rule]).amnesia().is_none()),
        ),
        // The specification has no refusals.
        nack: false,
        ..Setup::default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::{Limits, check, search_on};
    use crate::question::LogQuestion;

    /// Which of the shortest ways is found depends on who searches.
    #[test]
    fn whatever_way_is_found_is_played() {
        let question = LogQuestion {
            mutations: Mutations::of([Mutation::TakesOneWholeLog]),
            ..LogQuestion::default()
        };
        let posed = question.pose(None).unwrap();
        for threads in 1..=6 {
            let mut search = search_on(threads, &posed.model, Limits::default()).unwrap();
            let verdict = std::iter::from_fn(|| Some(search.advance(usize::MAX)))
                .flatten()
                .next();
            let scenario = posed.played(&verdict.unwrap()).unwrap().unwrap();
            let cluster = scenario.play(|_, _| {}).unwrap();
            assert!(cluster.failure(Invariant::Agreement).is_some(), "{threads}");
        }
    }

    #[test]
    fn two_rules_that_are_harmless_alone_turn_commands_round_in_a_cluster_too() {
        let both = [Mutation::GapGetsCommand, Mutation::AckWhenChosen];
        let question = LogQuestion {
            mutations: Mutations::of(both),
            property: Some(Property::RealTimeOrder),
            ..LogQuestion::default()
        };
        let posed = question.pose(None).unwrap();
        let outcome = check(&posed.model, Limits::default()).unwrap();
        let scenario = posed.played(&outcome.verdict).unwrap().unwrap();
        let cluster = scenario.play(|_, _| {}).unwrap();
        assert!(cluster.failure(Invariant::RealTimeOrder).is_some());
    }

    /// Whether slots 1 and 2 have the same command.
    fn is_chosen_twice(cluster: &Cluster) -> bool {
        let [first, second] = [1, 2].map(|slot| cluster.chosen_in(slot).map(|vote| vote.value));
        first.is_some() && first == second
    }

    #[test]
    fn a_cluster_goes_the_way_of_each_broken_rule() {
        let watched = ProtocolName::MultiPaxos.invariants();
        let mut played = 0;
        for mutation in Mutation::ALL {
            let Some((property, ballots, slots)) = mutation.breaks() else {
                continue;
            };
            let question = LogQuestion {
                ballots: Some(ballots),
                slots: Some(slots),
                mutations: Mutations::of([mutation]),
                property: Some(property),
                ..LogQuestion::default()
            };
            let posed = question.pose(None).unwrap();
            let outcome = check(&posed.model, Limits::default()).unwrap();
            let scenario = posed.played(&outcome.verdict).unwrap();
            let scenario = scenario.unwrap_or_else(|why| panic!("{}: {why}", mutation.name()));
            let cluster = scenario.play(|_, _| ()).unwrap();
            let is_broken = match watched.iter().find(|it| it.name() == property.name()) {
                Some(invariant) => cluster.failure(invariant).is_some(),
                None if property == Property::Decides => {
                    cluster.chosen_in(1).is_none() && cluster.chosen_in(2).is_some()
                }
                None => is_chosen_twice(&cluster),
            };
            assert!(is_broken, "{}", mutation.name());
            assert_eq!(
                Scenario::parse(&scenario.to_json()).unwrap().notes,
                scenario.notes
            );
            played += 1;
        }
        assert!(played >= 15, "{played}");
    }
}
