//! Keyframes: periodic copies of the whole cluster, from which any other state of a run is replayed.

use std::sync::Arc;

use crate::protocol::{Any, Protocol};
use crate::simulation::Cluster;

/// Controls how many keyframes a run stores, which trades memory for the speed of seeking.
///
/// A keyframe is a copy of the whole cluster. Seeking copies one and replays from there, so the distance between
/// keyframes bounds the time of a seek. Keyframes start `every` events apart. When their total size exceeds `bytes`,
/// every second one is dropped and the distance doubles. They thus stay evenly spread over the run, and seeking in a
/// run of twice the length takes at most twice as long.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeyframePolicy {
    /// The initial distance between keyframes, in events.
    pub every: u32,
    /// The memory budget for all keyframes together.
    pub bytes: usize,
}

/// A keyframe every 1,024 events, in at most 16 MiB. `script/bench seek` measures the result.
impl Default for KeyframePolicy {
    fn default() -> Self {
        Self {
            every: 1_024,
            bytes: 16 << 20,
        }
    }
}

/// A copy of the cluster directly after `steps` steps, which produced `events` events.
#[derive(Debug)]
pub(super) struct Keyframe<P: Protocol> {
    pub(super) steps: u64,
    pub(super) events: usize,
    pub(super) cluster: Cluster<P>,
    /// The estimated size of `cluster`.
    bytes: usize,
}

/// The keyframes of a branch, oldest first. The first is the start of the run and is never dropped.
#[derive(Clone, Debug)]
pub(super) struct Keyframes<P: Protocol = Any> {
    frames: Vec<Arc<Keyframe<P>>>,
    policy: KeyframePolicy,
    /// The current distance between keyframes, in events.
    distance: usize,
    /// The estimated size of all keyframes together.
    bytes: usize,
}

impl<P: Protocol> Keyframes<P> {
    pub(super) fn new(start: Cluster<P>, bytes: usize, policy: KeyframePolicy) -> Self {
        let start = Keyframe {
            steps: 0,
            events: 0,
            cluster: start,
            bytes,
        };
        Self {
            frames: vec![Arc::new(start)],
            policy,
            // Use at least 1. A distance of 0 would stay 0 when doubled, so `add` would loop forever.
            distance: policy.every.max(1) as usize,
            bytes,
        }
    }

    /// Returns the last keyframe at or before `steps` steps.
    pub(super) fn before(&self, steps: u64) -> &Keyframe<P> {
        // The first keyframe is at step 0, so one always qualifies.
        let after = self.frames.partition_point(|frame| frame.steps <= steps);
        &self.frames[after.max(1) - 1]
    }

    /// Returns whether a branch with this many events needs a new keyframe.
    pub(super) fn is_due(&self, events: usize) -> bool {
        let last = self.frames.last().map_or(0, |frame| frame.events);
        events >= last + self.distance
    }

    /// Adds a keyframe, and thins out the list while it exceeds the memory budget.
    pub(super) fn add(&mut self, cluster: &Cluster<P>, steps: u64, events: usize, bytes: usize) {
        self.bytes += bytes;
        self.frames.push(Arc::new(Keyframe {
            steps,
            events,
            cluster: cluster.clone(),
            bytes,
        }));
        // Thin out evenly. Dropping the oldest keyframes instead would make seeking slow near the start of a long run.
        while self.bytes > self.policy.bytes && self.frames.len() > 1 {
            self.distance = self.distance.saturating_mul(2);
            self.thin_out();
        }
    }

    fn thin_out(&mut self) {
        let mut next = 0;
        let distance = self.distance;
        self.frames.retain(|frame| {
            // Keep each keyframe that is far enough from the previously retained one. The first always stays.
            let keep = frame.events >= next;
            if keep {
                next = frame.events + distance;
            }
            keep
        });
        self.count_bytes();
    }

    /// Drops the keyframes after `steps` steps.
    pub(super) fn truncate(&mut self, steps: u64) {
        self.frames.retain(|frame| frame.steps <= steps);
        self.count_bytes();
    }

    fn count_bytes(&mut self) {
        self.bytes = self.frames.iter().map(|frame| frame.bytes).sum();
    }

    /// Returns the estimated size of all keyframes.
    pub(super) fn bytes(&self) -> usize {
        self.bytes
    }

    pub(super) fn len(&self) -> usize {
        self.frames.len()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::built_in;

    /// Returns the keyframes of a run of `events` events, where each keyframe counts as one byte of the budget.
    fn frames(every: u32, budget: usize, events: usize) -> Keyframes {
        let cluster = Cluster::new(&built_in("hello").unwrap().setup).unwrap();
        let policy = KeyframePolicy {
            every,
            bytes: budget,
        };
        let mut frames = Keyframes::new(cluster.clone(), 1, policy);
        for count in 1..=events {
            if frames.is_due(count) {
                frames.add(&cluster, count as u64, count, 1);
            }
        }
        frames
    }

    fn gaps(frames: &Keyframes) -> Vec<usize> {
        let pairs = frames.frames.windows(2);
        pairs.map(|pair| pair[1].events - pair[0].events).collect()
    }

    #[test]
    fn keyframes_within_the_budget_are_evenly_spaced() {
        assert_eq!(gaps(&frames(10, 100, 55)), [10; 5]);
    }

    #[test]
    fn beyond_the_limit_the_distance_doubles_and_the_start_stays() {
        let frames = frames(10, 8, 1_000);
        assert!(frames.len() <= 8 && frames.bytes() <= 8);
        assert_eq!(gaps(&frames), [160; 6]);
        assert_eq!(frames.before(0).steps, 0);
        assert_eq!(frames.before(159).steps, 0);
        assert_eq!(frames.before(160).steps, 160);
        assert_eq!(frames.before(u64::MAX).steps, 960);
    }

    #[test]
    fn a_tiny_budget_leaves_only_the_first_keyframe() {
        assert_eq!(frames(10, 1, 1_000).len(), 1);
        assert_eq!(frames(10, 0, 1_000).len(), 1);
    }

    #[test]
    fn truncating_drops_later_keyframes() {
        let mut frames = frames(10, 100, 100);
        frames.truncate(45);
        assert_eq!(gaps(&frames), [10; 4]);
        assert_eq!(frames.bytes(), 5);
    }
}
