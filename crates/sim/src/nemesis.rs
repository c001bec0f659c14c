//! The nemesis: a seeded generator of random proposals and faults, for tests and benchmarks.
//!
//! The randomized tests, the search for the invariants that a deliberately broken rule of Paxos violates, and the
//! benchmarks all use it. It is public only for them, and is not a stable interface.

use std::sync::Arc;

use crate::base::{Amnesia, ProcessId};
use crate::protocol::Kind;
use crate::simulation::{
    Backoff, Chance, Cluster, Command, DelayRange, Event, Fact, Link, Millis, Network,
    NetworkChange, Nth, ProcessSpec, Refusal, Retry, Roles, Selector, Setup,
};
use rand_core::{Rng as _, SeedableRng as _};
use rand_pcg::Pcg32;

/// A source of random commands. The same seed and the same cluster give the same commands.
///
/// [`Nemesis::new`] enables only a random subset of the fault kinds, because one kind of fault often hides the bugs
/// that another would expose: a message that is held (paused in the network) cannot arrive late.
/// [`Nemesis::with_every_fault`] enables all of them.
#[derive(Clone, Debug)]
pub struct Nemesis {
    random: Pcg32,
    values: [Arc<str>; 4],
    /// Bit set of the enabled fault kinds.
    faults: u32,
    /// The process that has just crashed, if the next command is to restart it.
    restart_next: Option<ProcessId>,
}

impl Nemesis {
    /// Creates a nemesis with a random subset of the fault kinds.
    pub fn new(seed: u64) -> Self {
        let mut nemesis = Self::with_every_fault(seed);
        nemesis.faults = nemesis.between(0, u32::MAX);
        nemesis
    }

    /// Creates a nemesis with every kind of fault.
    pub fn with_every_fault(seed: u64) -> Self {
        Self {
            random: Pcg32::seed_from_u64(seed),
            values: ["ash", "elm", "oak", "yew"].map(Arc::from),
            faults: u32::MAX,
            restart_next: None,
        }
    }

    /// Replaces the values that the nemesis proposes.
    #[doc(hidden)]
    pub fn proposing(mut self, values: [&str; 4]) -> Self {
        self.values = values.map(Arc::from);
        self
    }

    /// Returns whether this kind of command is enabled. Proposals and commands that undo a fault always are.
    fn is_enabled(&self, command: &Command) -> bool {
        let kind = match command {
            Command::Crash { .. } => 0,
            Command::Timeout { .. } => 1,
            Command::Cut { .. } => 2,
            Command::Partition { .. } => 3,
            Command::Drop { .. } => 4,
            Command::Duplicate { .. } => 5,
            Command::Hold { message: Some(_) } => 6,
            Command::Hold { message: None } => 7,
            Command::Deliver { .. } => 8,
            Command::Delay { .. } => 9,
            Command::Network { .. } => 10,
            Command::Link { .. } => 11,
            Command::Clock { .. } => 12,
            Command::Propose { .. }
            | Command::Reconfigure { .. }
            | Command::Restart { .. }
            | Command::Join { .. }
            | Command::Cancel { .. }
            | Command::Heal { .. }
            | Command::Release { .. } => return true,
        };
        self.faults >> kind & 1 == 1
    }

    /// Returns a random number in `low..=high`.
    pub fn between(&mut self, low: u32, high: u32) -> u32 {
        let outcomes = u64::from(high - low) + 1;
        // Scale a 32-bit draw to the number of outcomes.
        low + ((u64::from(self.random.next_u32()) * outcomes) >> 32) as u32
    }

    /// Returns a setup with the given number of processes in each role, a lossy network, and random backoff.
    pub fn setup(seed: u64, proposers: u16, acceptors: u16, learners: u16) -> Setup {
        let named = |letter: &'static str, count: u16, roles| {
            (1..=count).map(move |number| ProcessSpec {
                name: format!("{letter}{number}").into(),
                roles,
            })
        };
        let percent = |parts: u32| Chance::per_million_of(parts * 10_000).unwrap_or_default();
        Setup {
            seed,
            processes: named("P", proposers, Roles::PROPOSER)
                .chain(named("A", acceptors, Roles::ACCEPTOR))
                .chain(named("L", learners, Roles::LEARNER))
                .collect(),
            network: Network {
                loss: percent(5),
                duplicate: percent(5),
                ..Network::default()
            },
            retry: Retry {
                timeout: Millis(300),
                backoff: Backoff::Random,
            },
            ..Setup::default()
        }
    }

    /// Advances the cluster by up to `longest` milliseconds, applies a random command, and returns the time and the
    /// command.
    ///
    /// The command comes before everything else at that instant, so a script with the same commands gives the same
    /// events.
    pub fn inject(
        &mut self,
        longest: u32,
        cluster: &mut Cluster,
        events: &mut Vec<Event>,
    ) -> (Millis, Command) {
        let pause = Millis(u64::from(self.between(0, longest)));
        cluster.run_before(cluster.now().after(pause), events);
        let command = self.command(cluster);
        cluster.apply(command.clone(), events);
        (cluster.now(), command)
    }

    /// Returns a random command that the cluster can execute now, or that waits for its message to be sent. No crash
    /// loses durable state, unless the cluster has a broken rule.
    pub fn command(&mut self, cluster: &Cluster) -> Command {
        if let Some(process) = self.restart_next.take() {
            let command = Command::Restart { process };
            if cluster.check(&command).is_ok() {
                return command;
            }
        }
        loop {
            let command = self.any_command(cluster);
            if !self.is_enabled(&command) {
                continue;
            }
            match cluster.check(&command) {
                Ok(()) => return command,
                // A command for an unsent message may wait forever, so allow only a few at a time.
                Err(Refusal::MessageNotSent) if cluster.waiting().len() < 5 => return command,
                Err(_) => {}
            }
        }
    }

    /// Draws a command, which the cluster may refuse. The width of each range below is its probability in percent.
    fn any_command(&mut self, cluster: &Cluster) -> Command {
        let process = self.process(cluster);
        match self.between(0, 99) {
            0..35 => self.proposal(cluster),
            35..47 => {
                // Half of all crashes are followed by an immediate restart.
                let restarts_at_once = self.between(0, 1) == 0;
                self.restart_next = restarts_at_once.then_some(process);
                let amnesia = Amnesia::NONE;
                Command::Crash { process, amnesia }
            }
            47..60 => Command::Restart { process },
            60..64 => Command::Timeout { process },
            64..69 => Command::Cut {
                link: self.link(cluster),
            },
            69..73 => Command::Heal {
                link: Some(self.link(cluster)),
            },
            73..76 => Command::Heal { link: None },
            76 => self.partition(cluster),
            77..80 => Command::Drop {
                message: self.message(cluster),
            },
            80..84 => Command::Duplicate {
                message: self.message(cluster),
            },
            84..87 => Command::Hold {
                message: Some(self.message(cluster)),
            },
            87..90 => Command::Release {
                message: Some(self.message(cluster)),
            },
            90 => Command::Hold { message: None },
            91..93 => Command::Release { message: None },
            93..96 => Command::Deliver {
                message: self.message(cluster),
            },
            96 => Command::Delay {
                message: self.message(cluster),
                by: self.between(1, 500),
            },
            97 => Command::Network {
                change: NetworkChange {
                    delay: Some(self.delay()),
                    loss: Chance::per_million_of(self.between(0, 100_000)),
                    duplicate: Chance::per_million_of(self.between(0, 100_000)),
                },
            },
            98 => Command::Link {
                link: self.link(cluster),
                delay: Some(self.delay()),
            },
            _ => Command::Link {
                link: self.link(cluster),
                delay: None,
            },
        }
    }

    /// Undoes all faults: restarts every process, restores every link, releases all messages, and turns off loss and
    /// duplication. Returns the commands that it applied, all at the current instant.
    pub fn heal(cluster: &mut Cluster, events: &mut Vec<Event>) -> Vec<Command> {
        let never = Some(Chance::NEVER);
        let change = NetworkChange {
            delay: None,
            loss: never,
            duplicate: never,
        };
        let mut commands = vec![
            Command::Network { change },
            Command::Heal { link: None },
            Command::Release { message: None },
        ];
        let ids: Vec<ProcessId> = cluster.processes().map(|(id, _)| id).collect();
        for &process in &ids {
            commands.push(Command::Restart { process });
            let others = ids.iter().filter(|&&other| other != process);
            commands.extend(others.map(|&other| Command::Link {
                link: Link::one_way(process, other),
                delay: None,
            }));
        }
        commands.retain(|command| {
            let needed = cluster.check(command).is_ok();
            if needed {
                cluster.apply(command.clone(), events);
            }
            needed
        });
        commands
    }

    /// Runs the simulator's benchmark: 5 acceptors, 2 proposers and 1 learner under every fault, for `at_least` events.
    /// The invariants are checked only if `watched` is true. Returns the number of events, and how many times a ballot
    /// chose a value.
    pub fn run(seed: u64, at_least: u64, watched: bool) -> (u64, u64) {
        let setup = Self::setup(seed, 2, 5, 1);
        let cluster = Cluster::new(&setup).expect("the benchmark setup is valid");
        let mut cluster = if watched {
            cluster
        } else {
            cluster.unwatched()
        };
        let mut nemesis = Self::with_every_fault(seed);
        let mut events = Vec::new();
        let mut chosen = 0;
        while cluster.recorded() < at_least {
            events.clear();
            nemesis.inject(200, &mut cluster, &mut events);
            let is_chosen = |event: &&Event| matches!(event.fact, Fact::Chosen { .. });
            chosen += events.iter().filter(is_chosen).count() as u64;
        }
        (cluster.recorded(), chosen)
    }

    fn process(&mut self, cluster: &Cluster) -> ProcessId {
        let count = cluster.processes().count() as u32;
        ProcessId(self.between(0, count.saturating_sub(1)) as u16)
    }

    /// Returns a random link. If both ends are the same process, the cluster refuses the command.
    fn link(&mut self, cluster: &Cluster) -> Link {
        Link {
            from: self.process(cluster),
            to: self.process(cluster),
            one_way: self.between(0, 1) == 0,
        }
    }

    fn delay(&mut self) -> DelayRange {
        let shortest = self.between(0, 100);
        let longest = self.between(shortest, 200);
        DelayRange::new(shortest, longest).unwrap_or_default()
    }

    fn proposal(&mut self, cluster: &Cluster) -> Command {
        let value = self.between(0, self.values.len() as u32 - 1);
        Command::Propose {
            process: self.process(cluster),
            value: self.values[value as usize].clone(),
        }
    }

    /// Draws a partition into two groups. A process is in the first with probability 1/2, in the second with 1/3, and
    /// otherwise isolated.
    fn partition(&mut self, cluster: &Cluster) -> Command {
        let mut groups = vec![Vec::new(), Vec::new(), Vec::new()];
        for (id, _) in cluster.processes() {
            let group = self.between(0, 5) as usize;
            groups[[0, 0, 0, 1, 1, 2][group]].push(id);
        }
        groups.pop();
        Command::Partition { groups }
    }

    /// Selects a random message that is in flight or held, or occasionally one that may not have been sent yet.
    fn message(&mut self, cluster: &Cluster) -> Selector {
        let count = cluster.under_way().count();
        if count == 0 || self.between(0, 9) == 0 {
            // The first five kinds are the messages of single-decree Paxos.
            let kind = self.between(0, 4) as usize;
            return Selector::Nth(Nth {
                kind: Kind::ALL[kind],
                from: self.process(cluster),
                to: self.process(cluster),
                nth: self.between(1, 30),
            });
        }
        let index = self.between(0, count as u32 - 1) as usize;
        let mut all = cluster.under_way();
        let picked = all.nth(index).expect("the index is below the count");
        Selector::Id(picked.id)
    }
}
