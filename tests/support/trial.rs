//! Trials: runs of a cluster under random commands from a `Nemesis`, the seeded fault injector. A trial records its
//! commands, so that a failure can be printed as a scenario file.

use paxos_playground::protocol::single::{Invariant, Mutation, Mutations};
use paxos_playground::scenario::{Expected, Scenario};
use paxos_playground::simulation::{
    Cluster, Command, Event, Failure, Millis, Network, PrepareTo, Roles, Setup,
};

use super::nemesis::Nemesis;
use super::shrink::shrink;

/// Returns whether random schedules expose this broken rule. `ForgetfulProposer` needs the proposer to crash after its
/// `Accept` has won votes and then to propose again, which only the model checker finds reliably.
pub fn is_found_by_random_runs(mutation: &Mutation) -> bool {
    *mutation != Mutation::ForgetfulProposer
}

/// A cluster with all the commands applied to it and all its events.
pub struct Trial {
    pub setup: Setup,
    pub cluster: Cluster,
    pub script: Vec<(Millis, Command)>,
    pub events: Vec<Event>,
}

impl Trial {
    pub fn new(setup: Setup) -> Self {
        Self {
            cluster: Cluster::new(&setup).expect("the setup is valid"),
            setup,
            script: Vec::new(),
            events: Vec::new(),
        }
    }

    /// Injects `commands` random commands, at most `longest` milliseconds apart.
    pub fn run(&mut self, nemesis: &mut Nemesis, commands: u32, longest: u32) {
        for _ in 0..commands {
            let done = nemesis.inject(longest, &mut self.cluster, &mut self.events);
            self.script.push(done);
        }
    }

    /// Runs a short trial on a [`fragile`] cluster. The trial is short because nothing more can go wrong once every
    /// acceptor has voted for the same value.
    pub fn of_fragile(seed: u64, mutations: Mutations) -> Self {
        let mut trial = Self::new(fragile(seed, mutations));
        // Inverting the seed keeps the commands independent of the network's delays, which use the seed itself.
        trial.run(&mut Nemesis::new(!seed), 40, 150);
        trial
    }

    /// Heals all faults.
    pub fn heal(&mut self) {
        let now = self.cluster.now();
        let done = Nemesis::heal(&mut self.cluster, &mut self.events);
        self.script
            .extend(done.into_iter().map(|command| (now, command)));
    }

    /// Applies `command` and runs for a simulated minute.
    pub fn apply_and_run_a_minute(&mut self, command: Command) {
        let now = self.cluster.now();
        self.script.push((now, command.clone()));
        self.cluster.apply(command, &mut self.events);
        self.cluster
            .run_before(Millis(now.0 + 60_000), &mut self.events);
    }

    /// Returns the invariant that failed first.
    pub fn first_failure(&self) -> Option<(Invariant, Failure)> {
        let failed = self.cluster.invariants();
        failed
            .filter_map(|(invariant, failure)| Some((invariant, failure?)))
            .min_by_key(|(_, failure)| failure.event)
    }

    /// Returns a scenario that replays the whole trial.
    pub fn scenario(&self) -> Scenario {
        let mut scenario = Scenario::new(self.setup.clone(), self.script.clone());
        scenario.until = self.cluster.now();
        scenario
    }

    /// Returns a scenario that replays the trial up to `failure`, and expects that violation.
    pub fn scenario_of(&self, invariant: Invariant, failure: Failure) -> Scenario {
        let mut scenario = self.scenario();
        scenario.script.retain(|(at, _)| *at <= failure.at);
        scenario.until = failure.at;
        let broken = self.setup.mutations.iter().map(|mutation| mutation.name());
        let words: Vec<&str> = broken.chain([invariant.name()]).collect();
        scenario.id = words.join("-");
        scenario.title = format!("How {} fails", invariant.name());
        let Failure { at, event } = failure;
        let seed = self.setup.seed;
        scenario.summary = format!("Seed {seed}, event {event}, at {at} ms.");
        scenario.expect.violation = Expected::Just(invariant);
        scenario
    }

    /// Asserts that no invariant has failed.
    ///
    /// # Panics
    /// Panics if one has. The message has the seed and a minimal failing scenario file, which `paxos run` and the web
    /// page can open.
    pub fn assert_safe(&self) {
        if let Some((invariant, failure)) = self.first_failure() {
            let (seed, name) = (self.setup.seed, invariant.name());
            let file = shrink(&self.scenario_of(invariant, failure), invariant).to_json();
            panic!("PAXOS_SEED={seed} breaks {name}; the smallest scenario that does:\n{file}");
        }
    }

    /// Asserts that replaying `file` gives the same events up to the violation of `invariant`, and the same violation.
    pub fn assert_reproduced_by(&self, file: &str, invariant: Invariant) {
        let failure = self.cluster.failure(invariant);
        let until = failure.expect("the invariant has failed").event as usize;
        let (cluster, events) = replay(file);
        assert_eq!(cluster.failure(invariant), failure, "{file}");
        assert!(events[..=until] == self.events[..=until], "{file}");
        let expect = Scenario::parse(file).unwrap().expect;
        assert_eq!(expect.missed(&cluster), [], "{file}");
    }
}

/// Returns a setup with random sizes, roles, options and intersecting quorums.
pub fn random_setup(seed: u64, mutations: Mutations) -> Setup {
    let mut random = Nemesis::new(seed);
    let mut up_to = |most: u32| random.between(1, most) as u16;
    let mut setup = Nemesis::setup(
        seed,
        1 + up_to(2),
        [3, 3, 4, 5][usize::from(up_to(4)) - 1],
        up_to(2),
    );
    setup.mutations = mutations;
    setup.nack = up_to(3) > 1;
    if up_to(3) == 1 {
        setup.prepare_to = PrepareTo::Majority;
    }
    if up_to(4) == 1 {
        // Every process has all roles.
        let all = Roles {
            proposer: true,
            acceptor: true,
            learner: true,
            client: false,
        };
        setup.processes.truncate(5);
        setup.processes.iter_mut().for_each(|spec| spec.roles = all);
    }
    let acceptors = setup.processes.iter().filter(|spec| spec.roles.acceptor);
    let acceptors = acceptors.count() as u16;
    if up_to(4) == 1 {
        // Flexible quorums: random sizes that always intersect.
        let phase1 = up_to(u32::from(acceptors));
        setup.phase1 = Some(phase1);
        setup.phase2 = Some(acceptors + 1 - phase1);
    }
    setup
}

/// Returns a setup that exposes broken rules quickly: few acceptors, many proposers, long message delays, and acceptors
/// that get `Accept` without having seen `Prepare`.
pub fn fragile(seed: u64, mutations: Mutations) -> Setup {
    let mut setup = Nemesis::setup(seed, 3, 3, 1);
    setup.network = Network::with_delay(1, 300).expect("the delay range is ordered");
    setup.prepare_to = PrepareTo::Majority;
    setup.mutations = mutations;
    setup
}

/// Parses a scenario file and runs it to its end.
pub fn replay(file: &str) -> (Cluster, Vec<Event>) {
    let scenario = Scenario::parse(file).unwrap_or_else(|why| panic!("{why}\n{file}"));
    let mut events = Vec::new();
    let cluster = scenario.play(|_, more| events.extend_from_slice(more));
    (cluster.expect("a parsed scenario is valid"), events)
}
