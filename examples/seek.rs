//! Benchmarks seeking in a run, and the memory of its history: `cargo run --release --example seek`.

use std::hint::black_box;
use std::sync::Arc;
use std::time::{Duration, Instant};

use paxos_playground::base::ProcessId;
use paxos_playground::history::Run;
use paxos_playground::protocol::ProtocolName;
use paxos_playground::protocol::single::Amnesia;
use paxos_playground::simulation::{Command, Millis, Roles};

#[path = "support/session.rs"]
mod support;
use support::{Dice, cluster, session};

fn time(what: impl FnOnce()) -> Duration {
    let start = Instant::now();
    what();
    start.elapsed()
}

/// Prints the median, the 95th percentile and the maximum of these times.
fn print_percentiles(name: &str, mut times: Vec<Duration>) {
    times.sort_unstable();
    let at = |percent: usize| times[(times.len() - 1) * percent / 100].as_secs_f64() * 1e3;
    println!(
        "  {name:<22} p50 {:7.3} ms   p95 {:7.3} ms   max {:7.3} ms",
        at(50),
        at(95),
        at(100)
    );
}

/// Returns this process's resident memory in MiB, on Linux only.
fn resident() -> Option<f64> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let line = status.lines().find(|line| line.starts_with("VmRSS:"))?;
    let kib: f64 = line.split_whitespace().nth(1)?.parse().ok()?;
    Some(kib / 1024.0)
}

/// Measures a run of this many events. `sizes` has the numbers of proposers, acceptors and learners.
fn measure(name: &str, sizes: (usize, usize, usize), events: usize) {
    let (proposers, acceptors, learners) = sizes;
    let before = resident();
    let mut run = None;
    let took = time(|| {
        let scenario = cluster(proposers, acceptors, learners);
        run = Some(session(scenario, proposers as u64, events));
    });
    let mut run = run.expect("it was just made");
    println!("{name}: {proposers}+{acceptors}+{learners} processes");
    report(&mut run, took, before);
    // Measure the worst case for switching branches: two that have only the start in common.
    let first = run.branch().id();
    run.seek(Millis(0));
    let process = ProcessId(0);
    run.apply(Command::Crash {
        process,
        amnesia: Amnesia::NONE,
    });
    let second = run.branch().id();
    let switch = (0..10).map(|turn| {
        let to = if turn % 2 == 0 { first } else { second };
        time(|| run.switch(to).expect("both are there"))
    });
    // The switches alternate between the two branches. Keep only the times of those that go to the long one.
    let switch: Vec<_> = switch.step_by(2).collect();
    print_percentiles("switch, all played", switch);
}

/// Measures a replicated log of this many slots, with one leader and three servers.
fn measure_log(slots: u32) {
    let before = resident();
    let mut scenario = cluster(3, 0, 0);
    for process in &mut scenario.setup.processes {
        process.roles = Roles::PROPOSER.and(Roles::ACCEPTOR).and(Roles::LEARNER);
    }
    scenario.setup.protocol = ProtocolName::MultiPaxos;
    let mut run = Run::new(Arc::new(scenario)).expect("the cluster is sound");
    let took = time(|| {
        for slot in 0..slots {
            let (process, value) = (ProcessId(0), format!("add x {slot}").into());
            run.apply(Command::Propose { process, value });
            run.run_until(run.cursor().time.after(Millis(20)));
        }
        run.run_until(run.cursor().time.after(Millis(1_000)));
    });
    let chosen = (1..=slots).filter(|slot| run.cluster().chosen_in(*slot).is_some());
    println!("log: 3 servers, {} slots", chosen.count());
    report(&mut run, took, before);
}

/// Prints how long the run took to record, its memory, and the times of several kinds of seek.
fn report(run: &mut Run, took: Duration, before: Option<f64>) {
    let events = run.events().len();
    println!(
        "  {events} events, {} steps, made at {:.2} M events/s",
        run.end().steps,
        events as f64 / took.as_secs_f64() / 1e6
    );
    let mib = run.memory() as f64 / f64::from(1 << 20);
    let grown = resident().zip(before).map(|(now, before)| now - before);
    println!(
        "  memory {mib:.1} MiB by estimate, {:.1} MiB resident, {} keyframes",
        grown.unwrap_or(f64::NAN),
        run.keyframes()
    );
    let dice = &mut Dice(2);
    let end = run.end();
    let count = 500;
    let random = (0..count).map(|_| {
        let to = Millis(dice.below(end.time.0));
        time(|| run.seek(to))
    });
    print_percentiles("seek to a time", random.collect());
    let random = (0..count).map(|_| {
        let to = dice.below(events as u64) as usize;
        time(|| run.seek_event(to))
    });
    print_percentiles("seek to an event", random.collect());
    run.seek(end.time);
    let back = (0..count).map(|_| time(|| _ = run.step_back()));
    print_percentiles("step back", back.collect());
    let forth = (0..count).map(|_| time(|| _ = run.step()));
    print_percentiles("step again", forth.collect());
    let copy = (0..count).map(|_| time(|| _ = black_box(run.clone())));
    print_percentiles("copy the run", copy.collect());
}

fn main() {
    for events in [10_000, 100_000] {
        measure("small", (2, 5, 1), events);
        measure("large", (5, 15, 5), events);
    }
    measure("huge", (20, 61, 20), 100_000);
    measure("endless", (2, 5, 1), 1_000_000);
    for slots in [1_000, 10_000] {
        measure_log(slots);
    }
}
