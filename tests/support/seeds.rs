//! Selects how much the randomized and exhaustive tests try.
//!
//! By default they try a tenth of their seeds, or a sample of their cases. `PAXOS_FULL=1` tries them all.
//! `PAXOS_SEEDS=100000` sets the number of seeds, and `PAXOS_SEED=17` tries just that one.

/// Returns the number in an environment variable, if it is set.
pub fn number(name: &str) -> Option<u64> {
    let text = std::env::var(name).ok()?;
    let number = text.parse();
    Some(number.unwrap_or_else(|_| panic!("{name} is {text}, and must be a number")))
}

/// Returns whether `PAXOS_FULL` asks for every seed and every case.
pub fn is_long_run() -> bool {
    number("PAXOS_FULL").is_some_and(|flag| flag != 0)
}

/// Returns `full` in a long run, and otherwise a tenth of it.
pub fn scaled(full: u64) -> u64 {
    if is_long_run() {
        full
    } else {
        full.div_ceil(10)
    }
}

/// Returns the seeds of a test that tries `full` of them in a long run.
pub fn seeds(full: u64) -> std::ops::Range<u64> {
    match number("PAXOS_SEED") {
        Some(seed) => seed..seed + 1,
        None => 0..number("PAXOS_SEEDS").unwrap_or(scaled(full)),
    }
}

/// Like [`seeds`], but never returns more than `full`. For tests that gain nothing from more seeds.
pub fn some_seeds(full: u64) -> std::ops::Range<u64> {
    let seeds = seeds(full);
    seeds.start..seeds.end.min(seeds.start + full)
}

/// Returns whether [`seeds`] yields at least `full` seeds. Only then can a test require that rare cases occurred.
pub fn tries_all(full: u64) -> bool {
    let seeds = seeds(full);
    seeds.end - seeds.start >= full
}

/// Returns every `nth` case of an exhaustive test, or all cases if `is_long_run()`.
pub fn sample<T>(cases: impl IntoIterator<Item = T>, nth: usize) -> impl Iterator<Item = T> {
    cases
        .into_iter()
        .step_by(if is_long_run() { 1 } else { nth })
}
