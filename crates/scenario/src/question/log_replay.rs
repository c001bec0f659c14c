//! A trace of a log's model as a scenario: a cluster goes the same way, and breaks the same.
//!
//! As with one value the cluster holds every message, and the script lets go those that the trace receives.

use std::sync::Arc;

use crate::base::{ProcessId, Value};
use crate::checker::{LOG_LIMIT, LogAction, Verdict};
use crate::protocol::multi::{Mutation, Property, Slot};
use crate::protocol::{Kind, ProtocolName};
use crate::scenario::{Expected, Scenario};
use crate::simulation::{
    Cluster, Command, Envelope, Millis, Network, Nth, ProcessSpec, Roles, Selector, Setup,
};

use super::counterexample::drop_the_rest;
use super::evidence;
use super::log::PosedLog;
use super::replay::{ReplayError, STEP, WAY};

impl PosedLog {
    /// What was found as a scenario; nothing if that is a rest, which breaks nothing at any moment.
    pub fn played(
        &self,
        verdict: &Verdict<LogAction>,
    ) -> Option<Result<Scenario, ReplayError<LogAction>>> {
        let (Verdict::Found { trace } | Verdict::Violated { trace, .. }) = verdict else {
            return None;
        };
        (self.model.property != Property::Decides).then(|| self.counterexample(trace))
    }

    fn counterexample(&self, trace: &[LogAction]) -> Result<Scenario, ReplayError<LogAction>> {
        let played = self.play(trace);
        // By this rule the model lets a leader send a no-op wherever its one log has nothing. A cluster has a command
        // for that slot, which is as wrong.
        match self.model.mutations.has(Mutation::TakesOneWholeLog) {
            true => played.or_else(|_| self.play(&without_noops(trace, self.model.commands))),
            false => played,
        }
    }

    fn play(&self, trace: &[LogAction]) -> Result<Scenario, ReplayError<LogAction>> {
        let trace = &begun_late(trace);
        let mut player = Player::new(self, trace);
        for (index, &action) in trace.iter().enumerate() {
            let failed = ReplayError {
                step: index + 1,
                action,
            };
            player.play(index, action).ok_or(failed)?;
        }
        let steps = trace.len();
        let mut scenario = Scenario::new(player.setup, player.script);
        drop_the_rest(&mut scenario);
        let name = self.model.property.name();
        scenario.id = format!("{name}-in-{steps}-steps");
        scenario.title = format!("Shortest counterexample to {name}: {steps} steps");
        scenario.summary = format!(
            "Checked with {} acceptors, {} commands, {} slots and {} ballots. Each ballot has its own leader.",
            self.model.acceptors, self.model.commands, self.model.slots, self.model.ballots
        );
        let mut watched = ProtocolName::MultiPaxos.invariants().iter();
        match watched.find(|invariant| invariant.name() == name) {
            Some(invariant) => {
                scenario.notes = evidence::notes(&scenario, invariant, steps);
                scenario.expect.violation = Expected::Just(invariant);
            }
            // That a command stands in the log once is no invariant: with three ballots it may be there twice.
            None => {
                let there = "a command is chosen in two slots";
                scenario.notes = evidence::notes_of_way(&scenario, there, steps);
            }
        }
        scenario.until = player.now;
        Ok(scenario)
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
        (LogAction::Phase1b { acceptor, .. }, LogAction::Phase2b { acceptor: who, .. }) => {
            who != acceptor
        }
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
        }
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
                self.receive(false, asks).or(skipped.then_some(()))?;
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
        for (slot, command) in wanted {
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
        sent.sort_unstable();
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
        for _ in 0..self.posed.model.phase1 {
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
        match self.posed.model.property {
            Property::Agreement if slot > 0 => text.replacen('x', KEYS[slot as usize], 1).into(),
            _ => text.clone(),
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
        network: Network {
            hold: true,
            ..Network::with_delay(WAY.0 as u32, WAY.0 as u32).expect("a range of one number")
        },
        log_mutations: model.mutations,
        // The specification has no refusals.
        nack: false,
        ..Setup::default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::{Limits, check, search_on};
    use crate::protocol::Invariant;
    use crate::protocol::multi::Mutations;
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
            let Some(scenario) = posed.played(&outcome.verdict) else {
                assert_eq!(property, Property::Decides, "{}", mutation.name());
                continue;
            };
            let scenario = scenario.unwrap_or_else(|why| panic!("{}: {why}", mutation.name()));
            let cluster = scenario.play(|_, _| ()).unwrap();
            let is_broken = match watched.iter().find(|it| it.name() == property.name()) {
                Some(invariant) => cluster.failure(invariant).is_some(),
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
