//! Estimates how many states a running search has yet to find, from the sizes of its complete levels. A level is the
//! set of states at one depth of the breadth-first search.

/// The fewest levels that give a useful estimate.
const MIN_LEVELS: usize = 9;

/// Estimates the number of states in all future levels, given the sizes of the known levels.
///
/// Level sizes rise and then fall, and their logarithms are close to a parabola. This extrapolates the parabola from
/// the last six levels. It is only a heuristic: in the test below, the total is right within a factor of two from
/// halfway on.
pub(super) fn remaining_states(levels: &[u64]) -> Option<u64> {
    if levels.len() < MIN_LEVELS {
        return None;
    }
    let logs: Vec<f64> = levels[levels.len() - 6..]
        .iter()
        .map(|&size| (size.max(1) as f64).ln())
        .collect();
    let (first, last) = (logs[1] - logs[0], logs[5] - logs[4]);
    // The change of the slope per level. `first` and `last` are slopes, four levels apart.
    let bend = (last - first) / 4.0;
    // There is nothing to extrapolate until the growth starts to slow down.
    if bend > -0.02 {
        return None;
    }
    let (mut slope, mut size, mut rest) = (last + bend, logs[5] + last + bend, 0.0);
    // `size` is a logarithm, so this adds levels until one would have at most one state.
    while size > 0.0 {
        rest += size.exp();
        slope += bend;
        size += slope;
    }
    let known: u64 = levels.iter().sum();
    // An extrapolation to 20 times the known states or more is unreliable, so return no estimate then.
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
    fn estimate_is_within_a_factor_of_two_from_halfway_on() {
        let all: u64 = LEVELS.iter().sum();
        for known in 13..25 {
            let found: u64 = LEVELS[..known].iter().sum();
            let expected = found + remaining_states(&LEVELS[..known]).unwrap();
            assert!(
                expected < 2 * all && all < 2 * expected,
                "{known} {expected}"
            );
        }
        assert_eq!(remaining_states(&LEVELS[..5]), None);
    }
}
