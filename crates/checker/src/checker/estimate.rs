//! How many states there will be in all, as far as the levels tell that are done.

/// With fewer levels the first ones say too little.
const LEAST: usize = 9;

/// How many states the levels have that are still to come, where these are the sizes of those that are
/// known. The sizes rise and fall like a hill whose logarithm is close to a parabola, which is drawn on from
/// the last levels. In the middle of a search this is right within a factor of two, as a rule.
pub(super) fn rest(levels: &[u64]) -> Option<u64> {
    if levels.len() < LEAST {
        return None;
    }
    let logs: Vec<f64> = levels[levels.len() - 6..]
        .iter()
        .map(|&size| (size.max(1) as f64).ln())
        .collect();
    let (first, last) = (logs[1] - logs[0], logs[5] - logs[4]);
    let bend = (last - first) / 4.0;
    // As long as the levels do not begin to grow more slowly, there is no end in sight.
    if bend > -0.02 {
        return None;
    }
    let (mut slope, mut size, mut rest) = (last + bend, logs[5] + last + bend, 0.0);
    while size > 0.0 {
        rest += size.exp();
        slope += bend;
        size += slope;
    }
    let known: u64 = levels.iter().sum();
    // Further ahead than this it is no estimate, but a guess.
    (rest < 20.0 * known as f64).then_some(rest as u64)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The sizes of the levels with three acceptors, two values and three ballots.
    const LEVELS: [u64; 25] = [
        1, 3, 9, 27, 81, 190, 447, 960, 1_845, 3_312, 5_682, 9_075, 13_297, 17_784, 21_726, 24_692,
        26_106, 24_324, 18_512, 10_842, 4_686, 1_436, 294, 36, 2,
    ];

    #[test]
    fn half_way_it_is_right_within_a_factor_of_two() {
        let all: u64 = LEVELS.iter().sum();
        for known in 13..25 {
            let found: u64 = LEVELS[..known].iter().sum();
            let expected = found + rest(&LEVELS[..known]).unwrap();
            assert!(
                expected < 2 * all && all < 2 * expected,
                "{known} {expected}"
            );
        }
        assert_eq!(rest(&LEVELS[..5]), None);
    }
}
