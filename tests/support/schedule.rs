//! Generates a random cluster and a script of proposals, crashes and restarts from one seed, and runs them under an
//! independent observer.

use std::collections::BTreeSet;
use std::sync::Arc;

use paxos_playground::base::ProcessId;
use paxos_playground::protocol::single::{Amnesia, Phase};
use paxos_playground::simulation::{
    Cluster, Command, Event, Millis, Network, PROCESS_LIMIT, ProcessSpec, Roles, Setup,
};
use rand_core::{Rng as _, SeedableRng as _};
use rand_pcg::Pcg32;

use super::observer::Observer;

/// The hash of the events of the schedules with seeds 0 to 99, including the healing phase, in which all processes
/// restart and one proposer finishes. The hash must be the same on every machine and in every browser.
pub const DIGEST: u64 = 0x5094_e2b6_0ed7_3d44;

/// Computes the hash that must equal [`DIGEST`].
pub fn digest() -> u64 {
    let mut hash = 0xcbf2_9ce4_8422_2325;
    for seed in 0..100 {
        let run = Schedule::random(seed).run();
        let events = run.unwrap_or_else(|why| panic!("seed {seed}: {why}"));
        // Omit the field that only Multi-Paxos uses, so that the text is as it was when `DIGEST` was recorded.
        for byte in format!("{events:?}").replace("slot: None, ", "").bytes() {
            // The 64-bit FNV-1a hash.
            hash = (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
        }
    }
    hash
}

/// A cluster's setup and the timed commands to run on it.
pub struct Schedule {
    pub setup: Setup,
    pub script: Vec<(Millis, Command)>,
}

struct Dice(Pcg32);

impl Dice {
    fn below(&mut self, limit: u32) -> u32 {
        self.0.next_u32() % limit
    }

    fn between(&mut self, low: u32, high: u32) -> u32 {
        low + self.below(high - low + 1)
    }

    fn one_in(&mut self, chances: u32) -> bool {
        self.below(chances) == 0
    }
}

impl Schedule {
    /// Generates the schedule of a seed: 1 to 4 proposers, 1 to 7 acceptors and up to 2 learners, some of them sharing
    /// a process, with proposals, crashes and restarts at random times.
    pub fn random(seed: u64) -> Self {
        let mut dice = Dice(Pcg32::seed_from_u64(seed));
        let setup = random_setup(&mut dice);
        let count = setup.processes.len() as u32;
        let proposers: Vec<ProcessId> = setup
            .ids()
            .filter(|&id| setup.spec(id).roles.proposer)
            .collect();
        // Keep the schedule short, so that ballots overlap.
        let (_, longest) = setup.network.delay();
        let length = dice.between(1, 1 + 8 * longest);
        let mut script = Vec::new();
        for _ in 0..dice.between(1, 12) {
            let at = Millis(u64::from(dice.below(length)));
            let process = proposers[dice.below(proposers.len() as u32) as usize];
            let value = VALUES[dice.below(VALUES.len() as u32) as usize].into();
            script.push((at, Command::Propose { process, value }));
        }
        for _ in 0..dice.below(count) {
            let at = dice.below(length);
            let process = ProcessId(dice.below(count) as u16);
            let amnesia = Amnesia::NONE;
            script.push((Millis(at.into()), Command::Crash { process, amnesia }));
            // Most processes are down briefly, some for long, and some never restart.
            let away = match dice.below(8) {
                0 => continue,
                1 => length,
                _ => 1 + 4 * longest,
            };
            let later = at + dice.below(away);
            script.push((Millis(later.into()), Command::Restart { process }));
        }
        Self { setup, script }
    }

    /// Runs the schedule, then restarts all processes and lets one proposer finish alone. Returns the events, or a
    /// description of the first violation.
    pub fn run(&self) -> Result<Vec<Event>, String> {
        let mut observed = ObservedCluster::new(&self.setup);
        for (at, command) in &self.script {
            observed.cluster.schedule(*at, command.clone());
        }
        observed.play()?;
        observed.heal(&self.setup)?;
        if let Some((broken, _)) = observed
            .cluster
            .invariants()
            .find(|(_, failed)| failed.is_some())
        {
            return Err(format!(
                "only the monitor says that {} fails",
                broken.name()
            ));
        }
        let proposed: BTreeSet<&str> = self
            .script
            .iter()
            .filter_map(|(_, command)| match command {
                Command::Propose { value, .. } => Some(&**value),
                _ => None,
            })
            .chain([HEALING_VALUE])
            .collect();
        for &value in observed.observer.chosen().values() {
            let text = observed.cluster.text(value);
            if !proposed.contains(&**text) {
                return Err(format!("{text} is chosen, but no command proposed it"));
            }
        }
        Ok(observed.events)
    }
}

const VALUES: [&str; 4] = ["ash", "elm", "oak", "yew"];
/// The value proposed in the healing phase.
const HEALING_VALUE: &str = "last";

fn random_setup(dice: &mut Dice) -> Setup {
    let acceptors = if dice.one_in(2) {
        3
    } else {
        dice.between(1, 7)
    };
    let mut roles = vec![Roles::ACCEPTOR; acceptors as usize];
    assert!(roles.len() < PROCESS_LIMIT);
    for _ in 0..dice.between(1, 4) {
        add_role(dice, &mut roles, Roles::PROPOSER, |at| &mut at.proposer);
    }
    for _ in 0..dice.below(3) {
        add_role(dice, &mut roles, Roles::LEARNER, |at| &mut at.learner);
    }
    // Shuffle the processes, because their order breaks ties between ballots.
    for last in (1..roles.len()).rev() {
        roles.swap(last, dice.below(last as u32 + 1) as usize);
    }
    let specs = roles.into_iter().enumerate();
    let shortest = dice.below(60);
    let longest = shortest + dice.below(200);
    let mut setup = Setup {
        seed: u64::from(dice.below(u32::MAX)),
        processes: specs
            .map(|(index, roles)| ProcessSpec {
                name: format!("N{index}").into(),
                roles,
            })
            .collect(),
        network: Network::with_delay(shortest, longest).expect("the delay range is ordered"),
        ..Setup::default()
    };
    if dice.one_in(4) {
        let phase1 = dice.between(1, acceptors);
        // Phase 1 and phase 2 quorums must intersect.
        let phase2 = dice.between(acceptors - phase1 + 1, acceptors);
        setup.phase1 = Some(phase1 as u16);
        setup.phase2 = Some(phase2 as u16);
    }
    setup
}

/// Adds a role either to an existing process that lacks it, or as a new process with the roles `alone`. `role` selects
/// the role's flag.
fn add_role(
    dice: &mut Dice,
    machines: &mut Vec<Roles>,
    alone: Roles,
    role: fn(&mut Roles) -> &mut bool,
) {
    let shared = dice.one_in(3);
    let index = dice.below(machines.len() as u32) as usize;
    let has = role(&mut machines[index]);
    if shared && !*has {
        *has = true;
    } else {
        machines.push(alone);
    }
}

/// A cluster whose every event is checked by an [`Observer`].
struct ObservedCluster {
    cluster: Cluster,
    observer: Observer,
    events: Vec<Event>,
}

impl ObservedCluster {
    fn new(setup: &Setup) -> Self {
        Self {
            cluster: Cluster::new(setup).expect("generated setups are valid"),
            observer: Observer::new(setup),
            events: Vec::new(),
        }
    }

    /// Runs until no event is pending, checking each step.
    fn play(&mut self) -> Result<(), String> {
        loop {
            let seen = self.events.len();
            if !self.cluster.step(&mut self.events) {
                return Ok(());
            }
            for event in &self.events[seen..] {
                self.observer.check_event(event)?;
            }
            self.observer.check_acceptors(&self.cluster)?;
        }
    }

    /// Restarts all processes, lets one proposer propose alone, and checks that every learner learns.
    fn heal(&mut self, setup: &Setup) -> Result<(), String> {
        let now = self.cluster.now();
        let proposes = |&id: &ProcessId| setup.spec(id).roles.proposer;
        let alone = setup
            .ids()
            .find(proposes)
            .expect("every setup has a proposer");
        for process in setup.ids() {
            if !self.cluster.process(process).is_some_and(|p| p.up) {
                self.cluster.schedule(now, Command::Restart { process });
            }
        }
        // Allow two ballots. The first may be too low, but its refusals tell the proposer how high the second must be.
        for _ in 0..2 {
            let value: Arc<str> = HEALING_VALUE.into();
            let process = alone;
            let now = self.cluster.now();
            self.cluster
                .schedule(now, Command::Propose { process, value });
            self.play()?;
            if self.is_done(alone) {
                return self.all_learned();
            }
        }
        Err("the only proposer failed twice, although no fault remained".into())
    }

    fn is_done(&self, id: ProcessId) -> bool {
        let process = self.cluster.process(id);
        let proposer = process.and_then(|process| process.node.proposer());
        matches!(proposer.map(|p| p.phase()), Some(Phase::Done { .. }))
    }

    fn all_learned(&self) -> Result<(), String> {
        let chosen = self.observer.chosen().values().next();
        for (id, process) in self.cluster.processes() {
            let Some(learner) = &process.node.learner() else {
                continue;
            };
            let learned = learner.learned().map(|vote| vote.value);
            if learned.as_ref() != chosen {
                return Err(format!("{id:?} has learned {learned:?}, not {chosen:?}"));
            }
        }
        Ok(())
    }
}
