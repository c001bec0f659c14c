//! Selects the seeds of randomized tests from the environment: `PAXOS_SEEDS=100000` runs more of them, and
//! `PAXOS_SEED=17` just one.

/// Returns the number in an environment variable, if it is set.
pub fn number(name: &str) -> Option<u64> {
    let text = std::env::var(name).ok()?;
    let number = text.parse();
    Some(number.unwrap_or_else(|_| panic!("{name} is {text}, and must be a number")))
}

/// Returns the seeds to try: only `PAXOS_SEED` if it is set, or else the first `PAXOS_SEEDS` or `default` seeds.
pub fn seeds(default: u64) -> std::ops::Range<u64> {
    match number("PAXOS_SEED") {
        Some(seed) => seed..seed + 1,
        None => 0..number("PAXOS_SEEDS").unwrap_or(default),
    }
}

/// Like [`seeds`], but never returns more than `default`. For tests that gain nothing from more seeds.
pub fn some_seeds(default: u64) -> std::ops::Range<u64> {
    let seeds = seeds(default);
    seeds.start..seeds.end.min(seeds.start + default)
}

/// Returns every `nth` case of an exhaustive test, or all cases if `is_long_run()`.
pub fn sample<T>(cases: impl IntoIterator<Item = T>, nth: usize) -> impl Iterator<Item = T> {
    cases
        .into_iter()
        .step_by(if is_long_run() { 1 } else { nth })
}

/// Returns whether `PAXOS_SEEDS` is set, in which case exhaustive tests try every case.
pub fn is_long_run() -> bool {
    number("PAXOS_SEEDS").is_some()
}
