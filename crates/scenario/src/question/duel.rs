//! Reports the result of the livelock search, and turns a livelock into a scenario.
//!
//! The code calls this livelock a *duel*: two proposers keep preempting each other's ballots, so that nothing is
//! chosen.

use std::sync::Arc;

use serde::Serialize;

use crate::base::{ProcessId, Roles};
use crate::checker::{Duel, DuelStep, Patience};
use crate::protocol::Kind;
use crate::scenario::{Note, Scenario, When};
use crate::simulation::{
    Cluster, Command, Envelope, Millis, Network, Nth, ProcessSpec, Selector, Setup,
};

use super::counterexample::drop_undelivered;

/// The number of times that the scenario repeats the cycle.
const CYCLE_REPEATS: usize = 4;
/// The delay of each message.
const DELAY: Millis = Millis(50);
/// The time of one step, which is enough for a request and its reply.
const STEP: Millis = Millis(120);

/// The result of the livelock search, as one JSON object.
#[derive(Clone, Debug, Serialize)]
pub struct DuelReport {
    /// `holds` if a value is always eventually chosen, or else `violated`.
    pub verdict: &'static str,
    /// The name of the property, which is always `decides`.
    pub property: &'static str,
    /// The name of the model.
    pub model: &'static str,
    /// The number of acceptors.
    pub acceptors: u32,
    /// The number of distinct states.
    pub distinct: usize,
    /// The number of levels of the breadth-first search, counting the initial state as the first.
    pub depth: usize,
    /// The number of steps that lead to the cycle, if there is one.
    pub steps: Option<usize>,
    /// The number of steps in the cycle.
    pub cycle: Option<usize>,
    /// The duration of the search.
    pub seconds: f64,
    /// The steps as sentences: those that lead to the cycle, and then one pass through it.
    pub trace: Vec<String>,
}

impl DuelReport {
    /// Builds the report for a search with this many acceptors.
    pub fn of(found: &Duel, acceptors: u32, patience: Patience, seconds: f64) -> Self {
        // A lasso is a livelock: the steps that lead to a cycle (the stem), and the cycle.
        let lasso = found.lasso.as_ref();
        let models = Patience::MODELS.iter();
        let mut named = models.filter(|(_, its)| *its == patience);
        let steps = lasso
            .into_iter()
            .flat_map(|(stem, cycle)| stem.iter().chain(cycle));
        Self {
            verdict: if lasso.is_some() { "violated" } else { "holds" },
            property: "decides",
            model: named.next().map_or("", |(name, _)| name),
            acceptors,
            distinct: found.distinct,
            depth: found.depth,
            steps: lasso.map(|(stem, _)| stem.len()),
            cycle: lasso.map(|(_, cycle)| cycle.len()),
            seconds,
            trace: steps.map(|step| describe_step(*step)).collect(),
        }
    }
}

fn proposer(place: usize) -> &'static str {
    ["P", "Q"][place]
}

fn acceptor(place: usize) -> &'static str {
    ["A", "B", "C", "D"][place]
}

/// Describes a step as a sentence without its period.
fn describe_step(step: DuelStep) -> String {
    let who = proposer(step.proposer());
    match step {
        DuelStep::Starts { .. } => format!("{who} starts a new highest ballot"),
        DuelStep::Promised { acceptor: it, .. } => {
            format!("{} promises {who}’s ballot", acceptor(it))
        }
        DuelStep::Voted { acceptor: it, .. } => format!("{} votes in {who}’s ballot", acceptor(it)),
        DuelStep::Refused { acceptor: it, .. } => format!(
            "{} has promised a higher ballot and rejects {who}, so {who} abandons its ballot",
            acceptor(it)
        ),
    }
}

/// If the search found a livelock, returns it as a scenario, with the start and end time of each pass through the
/// cycle.
pub fn play(found: &Duel, acceptors: u32) -> Option<(Scenario, Vec<(Millis, Millis)>)> {
    let (stem, cycle) = found.lasso.as_ref()?;
    let mut player = Player::new(acceptors as usize);
    stem.iter().for_each(|step| player.step(*step));
    let mut rounds = Vec::new();
    for _ in 0..CYCLE_REPEATS {
        let begin = player.now;
        cycle.iter().for_each(|step| player.step(*step));
        rounds.push((begin, player.now));
    }
    let mut scenario = Scenario::new(player.setup, player.script);
    scenario.until = player.now;
    drop_undelivered(&mut scenario);
    scenario.id = "endless-duel".into();
    scenario.title = "An endless duel".into();
    scenario.summary = format!(
        "Livelock: after {} steps, a cycle of {} steps repeats forever. Each proposer preempts the other \
         before it gets a quorum of votes.",
        stem.len(),
        cycle.len()
    );
    let note = |when: Millis, title: &str, text: &str| Note {
        when: When::At(when),
        title: title.into(),
        text: text.into(),
        about: Vec::new(),
    };
    scenario.notes = vec![
        note(
            Millis(0),
            "Will it ever end?",
            "Both proposers keep running, all messages arrive, and nothing crashes.",
        ),
        note(
            rounds[0].0,
            "The cycle begins",
            "From here the same steps repeat, with ever higher ballots.",
        ),
        note(
            rounds[1].0,
            "Back where it started",
            "Each new promise makes an acceptor reject the earlier ballot. A random backoff would give one \
             proposer time to collect its votes.",
        ),
    ];
    Some((scenario, rounds))
}

/// Turns the steps of a duel into commands for a cluster that holds every message.
struct Player {
    setup: Setup,
    cluster: Cluster,
    script: Vec<(Millis, Command)>,
    now: Millis,
}

impl Player {
    fn new(acceptors: usize) -> Self {
        let spec = |name: &str, roles| ProcessSpec {
            name: name.into(),
            roles,
        };
        let proposers = (0..2).map(|it| spec(proposer(it), Roles::PROPOSER));
        let acceptors = (0..acceptors).map(|it| spec(acceptor(it), Roles::ACCEPTOR));
        let setup = Setup {
            processes: proposers
                .chain(acceptors)
                .chain([spec("L", Roles::LEARNER)])
                .collect(),
            network: Network {
                hold: true,
                ..Network::with_delay(DELAY.0 as u32, DELAY.0 as u32)
                    .expect("equal bounds are a valid range")
            },
            ..Setup::default()
        };
        Self {
            cluster: Cluster::new(&setup).expect("names differ and quorums are majorities"),
            setup,
            script: Vec::new(),
            now: Millis(0),
        }
    }

    fn command(&mut self, after: Millis, command: Command) {
        let at = self.now.after(after);
        self.cluster.run_until(at, &mut Vec::new());
        self.cluster.apply(command.clone(), &mut Vec::new());
        self.script.push((at, command));
    }

    /// Releases the latest held message that has one of these kinds. `after` is the time since the start of the current
    /// step.
    fn deliver(&mut self, after: Millis, from: ProcessId, to: ProcessId, kinds: &[Kind]) {
        self.cluster
            .run_until(self.now.after(after), &mut Vec::new());
        let held = self.cluster.held();
        let meant = |envelope: &&Envelope| {
            (envelope.from, envelope.to) == (from, to) && kinds.contains(&envelope.message.kind())
        };
        if let Some(envelope) = held.filter(meant).last() {
            let message = Some(Selector::Nth(Nth::of(envelope)));
            self.command(after, Command::Release { message });
        }
    }

    fn step(&mut self, step: DuelStep) {
        let me = ProcessId(step.proposer() as u16);
        match step {
            DuelStep::Starts { proposer } => {
                let has_tried = self.cluster.process(me);
                let has_tried = has_tried.and_then(|its| its.node.attempt()?.ballot);
                let value: Arc<str> = ["Hello", "World"][proposer].into();
                self.command(
                    Millis(0),
                    match has_tried {
                        None => Command::Propose { process: me, value },
                        Some(_) => Command::Timeout { process: me },
                    },
                );
            }
            DuelStep::Promised { acceptor, .. }
            | DuelStep::Voted { acceptor, .. }
            | DuelStep::Refused { acceptor, .. } => {
                // In the step of acceptor 0, all acceptors act together, and the steps of the others are skipped. That
                // way no message is lost, and both proposers reach phase 2.
                let acceptors = self.setup.processes.iter();
                let acceptors = acceptors.filter(|spec| spec.roles.acceptor).count() as u16;
                // Ids 0 and 1 are the proposers.
                let all = (0..acceptors).map(|its| ProcessId(its + 2));
                if acceptor > 0 {
                    return;
                }
                for its in all.clone() {
                    self.deliver(Millis(0), me, its, &[Kind::Prepare, Kind::Accept]);
                }
                let answers = [Kind::Promise, Kind::Accepted, Kind::Nack];
                for its in all {
                    self.deliver(DELAY.after(Millis(1)), its, me, &answers);
                }
            }
        }
        self.now = self.now.after(STEP);
        self.cluster.run_until(self.now, &mut Vec::new());
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::duel;

    #[test]
    fn livelock_scenario_raises_ballots_and_chooses_nothing() {
        for acceptors in [1, 3] {
            let found = duel(acceptors, Patience::None);
            let (scenario, rounds) = play(&found, acceptors).unwrap();
            let scenario = Scenario::parse(&scenario.to_json()).unwrap();
            let mut ballots = Vec::new();
            let played = scenario.play(|cluster, _| {
                let highest = cluster.processes();
                let highest = highest.filter_map(|(_, its)| its.node.attempt()?.ballot);
                ballots.push((cluster.now(), highest.max()));
            });
            let played = played.unwrap();
            assert_eq!(played.chosen(), None);
            // Each pass through the cycle ends with a higher ballot than it started with.
            let at = |when: Millis| {
                let before = ballots.iter().take_while(|(at, _)| *at < when);
                before.last().and_then(|(_, ballot)| *ballot)
            };
            for (begin, end) in rounds {
                assert!(at(end) > at(begin), "{acceptors} {begin:?} {end:?}");
            }
        }
    }
}
