//! Tests `Nemesis`, the seeded fault injector: which faults it produces, that it can heal them, and that the meaning of
//! a seed never changes.

use crate::support::nemesis;

use std::collections::BTreeSet;

use nemesis::Nemesis;
use paxos_playground::simulation::{Chance, Cluster, Command, Event, Millis, Network};

/// The hash of [`sample_text`], which must be the same on every machine.
const DIGEST: u64 = 0x4fb8_bc34_86ee_6bfb;

/// A command's name, and whether it has its optional argument: a link to heal, a message to hold or release, or a
/// link's delay.
type CommandKind = (&'static str, bool);

fn kind_of(command: &Command) -> CommandKind {
    let has_argument = match command {
        Command::Heal { link } => link.is_some(),
        Command::Hold { message } | Command::Release { message } => message.is_some(),
        Command::Link { delay, .. } => delay.is_some(),
        _ => false,
    };
    (command.name(), has_argument)
}

fn kinds_of(commands: &[(Millis, Command)]) -> BTreeSet<CommandKind> {
    commands
        .iter()
        .map(|(_, command)| kind_of(command))
        .collect()
}

/// Injects `commands` commands into a new cluster. Returns the cluster, the commands and the events.
fn run_with_faults(
    nemesis: &mut Nemesis,
    seed: u64,
    commands: u32,
) -> (Cluster, Vec<(Millis, Command)>, Vec<Event>) {
    let mut cluster = Cluster::new(&Nemesis::setup(seed, 2, 3, 1)).unwrap();
    let mut events = Vec::new();
    let commands = (0..commands).map(|_| nemesis.inject(100, &mut cluster, &mut events));
    let commands = commands.collect();
    (cluster, commands, events)
}

/// Compares the two constructors, `Nemesis::with_every_fault` and `Nemesis::new`.
#[test]
fn with_every_fault_uses_all_command_kinds_and_new_uses_a_subset() {
    let all = kinds_of(&run_with_faults(&mut Nemesis::with_every_fault(1), 1, 2_000).1);
    // 19 is the number of different `CommandKind`s that a nemesis can produce.
    assert_eq!(all.len(), 19, "{all:?}");
    let subsets =
        (0..20).map(|seed| kinds_of(&run_with_faults(&mut Nemesis::new(seed), seed, 1_000).1));
    let subsets: BTreeSet<_> = subsets.collect();
    assert!(
        subsets.len() > 10,
        "seeds must omit different faults: {subsets:?}"
    );
    for kinds in subsets {
        assert!(kinds.contains(&("propose", false)));
        assert!(kinds.len() < 19, "{kinds:?}");
    }
}

#[test]
fn many_crashes_are_followed_by_an_immediate_restart() {
    let (_, commands, _) = run_with_faults(&mut Nemesis::with_every_fault(3), 3, 2_000);
    let names: Vec<_> = commands.iter().map(|(_, command)| command.name()).collect();
    let crashes = names.iter().filter(|name| **name == "crash").count();
    let immediate_restarts = names
        .windows(2)
        .filter(|two| *two == ["crash", "restart"])
        .count();
    assert!(
        (crashes / 3..=crashes * 3 / 4).contains(&immediate_restarts),
        "{immediate_restarts} of {crashes}"
    );
}

#[test]
fn at_most_five_commands_wait_for_a_message() {
    let most = (0..20).map(|seed| {
        let mut nemesis = Nemesis::with_every_fault(seed);
        let mut cluster = Cluster::new(&Nemesis::setup(seed, 2, 3, 1)).unwrap();
        let waiting = (0..300).map(|_| {
            nemesis.inject(0, &mut cluster, &mut Vec::new());
            cluster.waiting().len()
        });
        waiting.max().unwrap_or_default()
    });
    assert_eq!(most.max(), Some(5));
}

#[test]
fn heal_removes_all_faults() {
    for seed in 0..50 {
        let (mut cluster, _, mut events) =
            run_with_faults(&mut Nemesis::with_every_fault(seed), seed, 60);
        let done = Nemesis::heal(&mut cluster, &mut events);
        assert!(
            done.iter().all(|command| cluster.check(command).is_err()),
            "{done:?}"
        );
        assert!(cluster.cuts().is_empty());
        assert_eq!(cluster.held().count(), 0);
        assert!(cluster.processes().all(|(_, process)| process.up));
        let Network {
            loss, duplicate, ..
        } = cluster.network();
        assert_eq!((loss, duplicate), (Chance::NEVER, Chance::NEVER));
        assert!(Nemesis::heal(&mut cluster, &mut events).is_empty());
    }
}

#[test]
fn setup_has_the_requested_processes_and_a_lossy_network() {
    let setup = Nemesis::setup(7, 2, 3, 1);
    let names: Vec<_> = setup.processes.iter().map(|spec| &*spec.name).collect();
    assert_eq!(names, ["P1", "P2", "A1", "A2", "A3", "L1"]);
    assert_eq!(setup.seed, 7);
    let five = Chance::per_million_of(50_000).unwrap();
    assert_eq!((setup.network.loss, setup.network.duplicate), (five, five));
    assert_eq!(setup.retry.timeout, Millis(300));
    let cluster = Cluster::new(&setup).unwrap();
    assert_eq!(cluster.network(), setup.network);
}

#[test]
fn run_gives_the_same_counts_with_and_without_the_monitor() {
    // The arguments are the seed, the minimum number of events, and whether to check the invariants during the run. The
    // result is the number of events, and how many times a ballot chose a value.
    let (events, chosen) = Nemesis::run(5, 20_000, true);
    assert!((20_000..20_200).contains(&events), "{events}");
    assert!(chosen > 10, "further ballots choose the same: {chosen}");
    assert_eq!(Nemesis::run(5, 20_000, false), (events, chosen));
    assert_eq!(
        Nemesis::run(5, events, true).0,
        events,
        "no command more than needed"
    );
}

/// Returns the commands and events of forty nemeses as text: twenty with a subset of the faults and twenty with all.
fn sample_text() -> String {
    let all = (0..20).flat_map(|seed| {
        [
            (seed, Nemesis::new(seed)),
            (seed, Nemesis::with_every_fault(seed)),
        ]
    });
    let texts = all.map(|(seed, mut nemesis)| {
        let (mut cluster, commands, mut events) = run_with_faults(&mut nemesis, seed, 100);
        let healed = Nemesis::heal(&mut cluster, &mut events);
        // The `Debug` output has changed since `DIGEST` was recorded. These replacements restore its old form.
        format!("{commands:?} {healed:?} {events:?}")
            .replace(", hand: false", "")
            .replace("slot: None, ", "")
            .replace("left: Ballot(Ballot {", "ballot: Ballot {")
            .replace(" }), by_hand", " }, by_hand")
    });
    texts.collect()
}

#[test]
fn seeds_produce_the_recorded_digest() {
    // The 64-bit FNV-1a hash.
    let digest = sample_text()
        .bytes()
        .fold(0xcbf2_9ce4_8422_2325_u64, |hash, byte| {
            (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
        });
    assert_eq!(
        digest, DIGEST,
        "DIGEST is {digest:#x} now; published seeds would produce different runs"
    );
}
