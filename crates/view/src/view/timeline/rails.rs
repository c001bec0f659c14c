//! Lays out the space-time diagram that compares two runs. It has a horizontal *lane* for each process.
//!
//! The runs are identical until they diverge. That shared part is the *trunk*, on the left. It forks into two
//! *futures*, one above the other. Lengths are pixels.

use crate::base::ProcessId;
use crate::simulation::Millis;

use crate::view::diagram::{Fate, Stroke, end_of, lane};
use crate::view::geometry::{Point, within};
use crate::view::time_scale::TimeScale;

/// The space above a future's lanes for its name.
const NAME_HEIGHT: f64 = 24.0;
/// The gap between the two futures.
const FUTURE_GAP: f64 = 12.0;
/// The minimum and maximum height of a lane.
const LANE_HEIGHTS: (f64, f64) = (7.0, 44.0);
/// The trunk's minimum and maximum fraction of the width: enough to be readable, and no more than the futures.
const TRUNK_SHARES: (f64, f64) = (0.25, 0.5);
/// The trunk's fraction of the width if the runs diverge at time 0, so that its lanes are still visible.
const EMPTY_TRUNK_SHARE: f64 = 0.06;

/// The time scales of two compared runs.
#[derive(Clone, Debug, PartialEq)]
pub struct Rails {
    /// The scale of the part that both runs share.
    pub trunk: TimeScale,
    /// The scale of each run after they diverge, or `None` if they never do.
    pub futures: Option<[TimeScale; 2]>,
    /// The total height, in pixels.
    pub height: f64,
    /// The time of the last event, in milliseconds.
    pub end: f64,
}

/// The area that is available for the diagram, in pixels.
#[derive(Clone, Copy, Debug)]
pub struct Room {
    /// The x coordinates of the start and the end of the time axis.
    pub sides: (f64, f64),
    /// The y coordinate of the top.
    pub top: f64,
    /// The preferred y coordinate of the bottom. The diagram extends below it if its lanes would otherwise be too
    /// narrow.
    pub bottom: f64,
}

impl Rails {
    /// Lays out two runs with these numbers of processes. `parting` is the time at which they diverge, if they do.
    pub fn new(room: Room, lanes: [usize; 2], parting: Option<Millis>, end: Millis) -> Self {
        let (left, right) = room.sides;
        let end = (end.0 as f64).max(1.0);
        let whole = |count: usize, high: f64| count.max(1) as f64 * high;
        let scale = |left, right, start: f64, until: f64, top, down| TimeScale {
            left,
            right,
            start,
            across: (right - left).max(1.0) / (until - start).max(1.0),
            top,
            down,
        };
        let high = |free: f64, count: usize| {
            within(free / count.max(1) as f64, LANE_HEIGHTS.0, LANE_HEIGHTS.1)
        };
        let Some(parting) = parting.map(|at| at.0 as f64) else {
            let down = high(room.bottom - room.top, lanes[0]);
            return Self {
                trunk: scale(left, right, 0.0, end, room.top, down),
                futures: None,
                height: room.top + whole(lanes[0], down),
                end,
            };
        };
        let free = room.bottom - room.top - 2.0 * NAME_HEIGHT - FUTURE_GAP;
        let down = high(free, lanes[0] + lanes[1]);
        // The width of the curves that join the trunk's lanes to the futures'.
        let fork = within((right - left) * 0.07, 24.0, 90.0);
        let share = match parting > 0.0 {
            true => within(parting / end, TRUNK_SHARES.0, TRUNK_SHARES.1),
            false => EMPTY_TRUNK_SHARE,
        };
        let fork_x = left + (right - left - fork) * share;
        let first = room.top + NAME_HEIGHT;
        let second = first + whole(lanes[0], down) + FUTURE_GAP + NAME_HEIGHT;
        let height = second + whole(lanes[1], down);
        let trunk = (room.top + height - whole(lanes[0], down)) / 2.0;
        let future = |top| scale(fork_x + fork, right, parting, end, top, down);
        Self {
            trunk: scale(left, fork_x, 0.0, parting, trunk, down),
            futures: Some([future(first), future(second)]),
            height,
            end,
        }
    }

    /// Returns the x coordinate of the end of the time axis.
    pub fn right(&self) -> f64 {
        self.futures
            .as_ref()
            .map_or(self.trunk.right, |[future, _]| future.right)
    }

    /// Returns the x coordinate of a time. The time at which the runs diverge belongs to the futures.
    pub fn x(&self, time: f64) -> f64 {
        match &self.futures {
            Some([future, _]) if time >= future.start => future.x(time).min(future.right),
            _ => self.trunk.x(time).min(self.trunk.right),
        }
    }

    /// Returns the time at an x coordinate.
    pub fn time(&self, x: f64) -> f64 {
        let time = match &self.futures {
            Some([future, _]) if x > self.trunk.right => future.time(x).max(future.start),
            _ => self.trunk.time(x),
        };
        time.min(self.end)
    }

    /// Returns the start and end of a message's line in the run `side`, which is 0 or 1. `same` is the number of events
    /// that the runs share, and `known` is the sender's y coordinate in the trunk, measured in lanes.
    pub fn ends<M>(
        &self,
        side: usize,
        stroke: &Stroke<M>,
        same: usize,
        known: f64,
    ) -> (Point, Point) {
        let (time, down) = end_of(stroke);
        let Some(futures) = &self.futures else {
            return (
                at(&self.trunk, stroke.start as f64, lane(stroke.from)),
                at(&self.trunk, time, down),
            );
        };
        let start = match stroke.sent < same {
            true => at(&self.trunk, stroke.start as f64, known),
            false => at(&futures[side], stroke.start as f64, lane(stroke.from)),
        };
        let end = match ends_in_trunk(stroke, same) {
            true => at(&self.trunk, time, down),
            false => at(&futures[side], time, down),
        };
        (start, end)
    }

    /// Returns the SVG path data of the curve that joins a process's lane in the trunk to its lane in the future
    /// `side`, which is 0 or 1. `known` is the process's y coordinate in the trunk, measured in lanes.
    pub fn branching(&self, side: usize, known: f64, id: ProcessId) -> String {
        let Some(futures) = &self.futures else {
            return String::new();
        };
        let from = Point {
            x: self.trunk.right,
            y: self.trunk.y(known),
        };
        let to = Point {
            x: futures[side].left,
            y: futures[side].y(lane(id)),
        };
        let middle = (from.x + to.x) / 2.0;
        let (out, into) = (Point { x: middle, ..from }, Point { x: middle, ..to });
        format!("M{from}C{out} {into} {to}")
    }
}

/// Returns whether a message ended before the runs diverge, or was held then and stays held. `same` is the number of
/// events that they share.
pub fn ends_in_trunk<M>(stroke: &Stroke<M>, same: usize) -> bool {
    stroke.fate != Fate::Open && stroke.event < same
}

/// Converts a time and a lane to pixels. The point is clamped to the right edge, since a lost message's line may end
/// later.
fn at(scale: &TimeScale, time: f64, lane: f64) -> Point {
    Point {
        x: scale.x(time).min(scale.right),
        y: scale.y(lane),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::Run;
    use crate::protocol::Mutation;
    use crate::scenario::built_in;
    use crate::view::diagram::Diagram;
    use paxos_scenario::compare::Comparison;

    const ROOM: Room = Room {
        sides: (60.0, 1_000.0),
        top: 40.0,
        bottom: 300.0,
    };

    #[test]
    fn x_increases_with_time_and_time_is_its_inverse() {
        for parting in [None, Some(0), Some(10), Some(300), Some(990), Some(1_000)] {
            let rails = Rails::new(ROOM, [7, 7], parting.map(Millis), Millis(1_000));
            let mut before = 0.0;
            for time in 0..=1_000 {
                let x = rails.x(f64::from(time));
                assert!(
                    x >= before && (60.0..=1_000.0).contains(&x),
                    "{parting:?}, {time}"
                );
                assert!(
                    (rails.time(x) - f64::from(time)).abs() < 0.01,
                    "{parting:?}, {time}"
                );
                before = x;
            }
            assert!(rails.height <= 301.0, "{}", rails.height);
            assert_eq!(rails.time(2_000.0), 1_000.0, "not after the end");
        }
    }

    #[test]
    fn futures_never_share_a_lane_and_many_lanes_make_it_higher() {
        let rails = Rails::new(ROOM, [25, 26], Some(Millis(500)), Millis(1_000));
        let [first, second] = rails.futures.unwrap();
        assert!(first.y(25.0) < second.y(0.0));
        assert!(rails.height > 300.0 && second.y(26.0) <= rails.height);
        assert!(rails.trunk.right < first.left);
    }

    #[test]
    fn messages_of_the_trunk_are_the_same_and_others_end_in_their_future() {
        let scenario = built_in("own-value-always").unwrap();
        let run = Run::new(scenario.into()).unwrap();
        let both = Comparison::of_rule(&run, Mutation::OwnValueAlways).unwrap();
        let parting = both.parting.as_ref().unwrap();
        let size = run.scenario().setup.processes.len();
        let rails = Rails::new(ROOM, [size; 2], Some(parting.at), both.end);
        let diagrams = both.sides.each_ref().map(|side| {
            let mut diagram = Diagram::default();
            side.run
                .recorded()
                .iter()
                .for_each(|event| diagram.push(event));
            diagram
        });
        let mut crossing = 0;
        for (one, other) in diagrams[0].strokes().iter().zip(diagrams[1].strokes()) {
            let [a, b] = [(0, one), (1, other)]
                .map(|(side, stroke)| rails.ends(side, stroke, parting.event, lane(stroke.from)));
            match (one.sent < parting.event, ends_in_trunk(one, parting.event)) {
                (true, true) => assert_eq!(a, b),
                (true, false) => {
                    crossing += 1;
                    assert!(a.0 == b.0 && a.1.y < b.1.y, "{one:?}");
                }
                _ => assert!(a.0.y < b.0.y),
            }
        }
        assert!(crossing > 0, "a message is in flight when the runs diverge");
    }
}
