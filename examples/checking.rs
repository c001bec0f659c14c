//! Benchmarks the model checker, on one thread and on several: `cargo run --release --example checking`.

#[path = "../tests/stateright_comparison/paxos.rs"]
#[allow(dead_code)]
mod paxos;
#[path = "support/plain.rs"]
mod plain;

use std::thread::available_parallelism;
use std::time::Instant;

use paxos_playground::checker::{
    Bounded, LeaseModel, Limits, LogModel, Model, Property, ReconfigurationModel, Verdict, check,
    search_on,
};
use stateright::{Checker as _, Model as _};

fn main() {
    let threads = available_parallelism().map_or(1, usize::from);
    println!(
        "acceptors values ballots property threads |    states depth | seconds  million/s  bytes/state"
    );
    let sizes = [
        // Each size is (acceptors, values, ballots). These two have also been measured with TLC, the TLA+ model
        // checker.
        (3, 2, 3),
        (3, 2, 4),
        // More values, more acceptors, more ballots.
        (3, 3, 3),
        (3, 4, 3),
        (4, 2, 3),
        (5, 2, 2),
        (3, 1, 4),
    ];
    for (acceptors, values, ballots) in sizes {
        measure(&Model::new(acceptors, values, ballots), 1);
    }
    measure(&Model::new(3, 2, 4), threads);
    let mut all = Model::new(3, 2, 3);
    all.property = Property::All;
    measure(&all, 1);
    let mut symmetric = Model::new(3, 2, 4);
    symmetric.symmetry.acceptors = true;
    symmetric.symmetry.values = true;
    measure(&symmetric, 1);
    println!("extensions, one thread:");
    // Five acceptors, a lease of three ticks, and a clock error of one.
    measure_extension("lease", &LeaseModel::new(5, 3, 1));
    // The old and the new acceptors, as bit sets.
    measure_extension("reconfiguration", &ReconfigurationModel::new(0b011, 0b110));
    println!("others, one thread:");
    for ballots in [3, 4] {
        let plain = plain::Plain {
            acceptors: 3,
            values: 2,
            ballots,
        };
        time("a plain search", || plain.count());
    }
    let model = || paxos::Paxos {
        acceptors: 3,
        values: 2,
        ballots: 3,
        quorums1: paxos::quorums(3, 2),
        quorums2: paxos::quorums(3, 2),
        own_values: None,
        broken: Vec::new(),
        agreement: true,
    };
    time("Multi-Paxos", || {
        // Three acceptors, three commands, two slots and two ballots.
        let outcome = check(&LogModel::new(3, 3, 2, 2), Limits::default());
        outcome.expect("a sound model").progress.distinct as usize
    });
    time("stateright", || {
        let checker = model().checker().threads(1).spawn_bfs().join();
        checker.unique_state_count()
    });
}

fn measure_extension(name: &str, model: &impl Bounded) {
    let run = |_| {
        let begun = Instant::now();
        let outcome = check(model, Limits::default()).expect("a sound model");
        assert!(matches!(outcome.verdict, Verdict::Holds));
        (begun.elapsed().as_secs_f64(), outcome.progress)
    };
    let best = (0..3).map(run).min_by(|one, two| one.0.total_cmp(&two.0));
    let (seconds, progress) = best.expect("three runs");
    let states = progress.distinct as f64;
    let (rate, bytes) = (states / seconds / 1e6, progress.bytes as f64 / states);
    println!("{name:>40} | {states:9}       | {seconds:7.3} {rate:10.2} {bytes:12.1}");
}

fn time(name: &str, count: impl Fn() -> usize) {
    let begun = Instant::now();
    let states = count();
    let seconds = begun.elapsed().as_secs_f64();
    let rate = states as f64 / seconds / 1e6;
    println!("{name:>40} | {states:9}       | {seconds:7.3} {rate:10.2}");
}

/// Prints the best of three runs, to reduce the noise of a shared machine.
fn measure(model: &Model, threads: usize) {
    let run = || {
        let begun = Instant::now();
        let mut search = search_on(threads, model, Limits::default()).expect("a sound model");
        let verdict = search.advance(usize::MAX);
        assert_eq!(verdict, Some(Verdict::Holds));
        (begun.elapsed().as_secs_f64(), search.progress())
    };
    let runs = (0..3).map(|_| run());
    let best = runs.min_by(|one, two| one.0.total_cmp(&two.0));
    let (seconds, progress) = best.expect("three runs");
    println!(
        "{:9} {:6} {:7} {:>9} {threads:7} | {:9} {:5} | {seconds:7.3} {:10.2} {:12.1}",
        model.acceptors,
        model.values,
        model.ballots,
        model.property.name(),
        progress.distinct,
        progress.depth,
        progress.distinct as f64 / seconds / 1e6,
        progress.bytes as f64 / progress.distinct as f64,
    );
}
