//! Benchmarks the simulator: events per second on one thread, with all faults.
//!
//! ```text
//! cargo run --release --example throughput [EVENTS]
//! ```

use std::time::Instant;

use paxos_playground::nemesis::Nemesis;

fn main() {
    let events = std::env::args().nth(1).and_then(|text| text.parse().ok());
    let events: u64 = events.unwrap_or(3_000_000);
    println!("5 acceptors, 2 proposers, 1 learner, all faults; one thread");
    println!(
        "{:>12}  {:>9}  {:>14}  {:>10}",
        "events", "monitor", "events/s", "chosen"
    );
    // The number of events in each run, and whether the safety monitor is on.
    for (length, watched) in [
        (events / 100, true),
        (events / 10, true),
        (events, true),
        (events, false),
    ] {
        let mut best: Option<(f64, u64)> = None;
        for seed in 0..3 {
            let (happened, seconds, chosen) = measure_runs(seed, length, events, watched);
            let rate = happened as f64 / seconds;
            if best.is_none_or(|(known, _)| rate > known) {
                best = Some((rate, chosen));
            }
        }
        let (rate, chosen) = best.unwrap_or_default();
        let monitor = if watched { "on" } else { "off" };
        println!("{length:>12}  {monitor:>9}  {rate:>14.0}  {chosen:>10}");
    }
}

/// Simulates runs of `length` events until there are `events` in total. Returns the number of events, the seconds, and
/// the number of ballots that chose a value.
fn measure_runs(seed: u64, length: u64, events: u64, watched: bool) -> (u64, f64, u64) {
    let begin = Instant::now();
    let (mut happened, mut chosen) = (0, 0);
    let mut run = seed * 1_000;
    while happened < events {
        let (more, votes) = Nemesis::run(run, length, watched);
        happened += more;
        chosen += votes;
        run += 1;
    }
    (happened, begin.elapsed().as_secs_f64(), chosen)
}
