//! Finds the *resting positions* of messages: where they are shown while playback is paused.
//!
//! A message never leaves its *link*, the line from its sender to its receiver. It slides along that line just far
//! enough to clear the processes and the other messages. Every message first gets a *marker*: a small symbol without
//! text. Then, as far as there is room, one copy of each broadcast gets a label. The other copies get labels too if
//! there is room where they really are, so that a pause moves little. The `w` and `h` of an [`Area`] are half sizes.

use crate::view::area::Area;
use crate::view::geometry::{Point, Way, length, within};

/// A message that needs a resting position.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Resting {
    /// Its link.
    pub way: Way,
    /// Half the width and half the height of its label, in pixels.
    pub half: (f64, f64),
    /// A number that the copies of a broadcast share, as do identical replies to one process. One label can stand for
    /// all of them.
    pub alike: usize,
    /// Whether the network holds the message. Held messages are placed first, so that they stay put while other
    /// messages come and go.
    pub held: bool,
    /// The fraction of its link that it has traveled, from 0 to 1.
    pub share: f64,
}

impl Resting {
    /// Returns whether the message has a position to stay close to. One that is held or has just been sent has none.
    fn is_moving(&self) -> bool {
        self.share > 0.0 && !self.held
    }
}

/// The resting position of a message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Pose {
    /// Its center.
    pub at: Point,
    /// 0 if it shows its label, 1 if it is only a marker.
    pub below: usize,
}

/// The offset between stacked messages.
#[deprecated(note = "messages stay on their links and are no longer stacked")]
pub const SHIFT: f64 = 4.0;

/// Half the size of a marker, in pixels.
pub const SIGN: f64 = 8.0;
/// The fraction of its link at which a message that has just been sent rests. At that distance, the copies of a
/// broadcast are well apart.
const INITIAL_SHARE: f64 = 0.4;
/// The number of positions tried on a link.
const STEPS: i32 = 32;
/// How many of them a message can slide and still seem to stay in place.
const NUDGE: i32 = 2;
/// How many of them it slides at most, for a label that no other copy shows.
const SLIDE: i32 = STEPS / 4;
/// The preferred position is at least this fraction of the link away from both ends.
const END_MARGIN: f64 = 0.08;
/// The least clearance around a message, in pixels.
const GAP: f64 = 5.0;
/// Half the length of an arrowhead, in pixels.
const ARROWHEAD: f64 = 5.5;
/// The distance from an arrowhead's axis to its corners, in pixels.
pub(crate) const ARROWHEAD_CORNER: f64 = 4.2;

/// With more messages than this, markers are not moved aside for a label.
const MAX_TO_REARRANGE: usize = 20;

struct Layout<'a> {
    messages: &'a [Resting],
    directions: Vec<(f64, f64)>,
    taken: &'a [Area],
    size: (f64, f64),
    /// The area of each placed message, and whether that is its label instead of its marker.
    placed: Vec<Option<(Area, bool)>>,
}

/// Finds a position for each message in a picture of this size, avoiding the `taken` areas where possible.
pub fn poses(messages: &[Resting], taken: &[Area], size: (f64, f64)) -> Vec<Pose> {
    let mut layout = Layout {
        messages,
        directions: messages.iter().map(|it| direction(it.way)).collect(),
        taken,
        size,
        placed: vec![None; messages.len()],
    };
    let with_held = |held| (0..messages.len()).filter(move |&index| messages[index].held == held);
    let mut groups: Vec<Vec<usize>> = Vec::new();
    for index in with_held(true).chain(with_held(false)) {
        // Place its marker, without a label.
        layout.place(index, false, STEPS);
        let is_alike = |group: &&mut Vec<usize>| messages[group[0]].alike == messages[index].alike;
        match groups.iter_mut().find(is_alike) {
            Some(group) => group.push(index),
            None => groups.push(vec![index]),
        }
    }
    // Wide labels carry values, and are the hardest to place.
    while let Some(widest) =
        (0..groups.len()).min_by_key(|&group| -messages[groups[group][0]].half.0 as i32)
    {
        let group = groups.remove(widest);
        if !layout.label_one(&group, NUDGE) {
            layout.label_one(&group, SLIDE);
        }
    }
    for (index, message) in messages.iter().enumerate() {
        if matches!(layout.placed[index], Some((_, true))) {
            continue;
        }
        // Markers make room only for a label that may have been in sight before the pause.
        if message.is_moving() {
            layout.label_one(&[index], NUDGE);
        } else {
            layout.place(index, true, STEPS);
        }
    }
    let pose = |(area, labelled): (Area, bool)| Pose {
        at: area.at,
        below: usize::from(!labelled),
    };
    layout.placed.into_iter().flatten().map(pose).collect()
}

/// Returns the nearest position at which an area covers none of `taken`, in a picture of this size.
pub(crate) fn nearest_free(area: Area, taken: &[Area], size: (f64, f64)) -> Option<Area> {
    const REACH: i32 = 20;
    let mut best: Option<(i32, Area)> = None;
    for right in -REACH..=REACH {
        for down in -REACH..=REACH {
            let (x, y) = (
                area.at.x + SIGN * f64::from(right),
                area.at.y + SIGN * f64::from(down),
            );
            let (moved, distance) = (
                Area {
                    at: Point { x, y },
                    ..area
                },
                right * right + down * down,
            );
            if best.is_none_or(|it| distance < it.0)
                && moved.is_inside(size)
                && taken.iter().all(|it| moved.grown(GAP).covers(it) == 0.0)
            {
                best = Some((distance, moved));
            }
        }
    }
    best.map(|it| it.1)
}

impl Layout<'_> {
    /// Labels one of these messages within `reach` positions of where it is, and returns whether there is room.
    fn label_one(&mut self, group: &[usize], reach: i32) -> bool {
        let may_rearrange = self.messages.len() <= MAX_TO_REARRANGE;
        group.iter().any(|&index| self.place(index, true, reach))
            || may_rearrange && group.iter().any(|&index| self.make_room(index, reach))
    }

    /// Moves a message to the nearest free position, at most `reach` positions away and with its label if `labelled` is
    /// set, and returns whether there is one. If there is none, a request for a label changes nothing, and a marker
    /// takes the position where it covers the least.
    fn place(&mut self, index: usize, labelled: bool, reach: i32) -> bool {
        let message = &self.messages[index];
        let (w, h) = if labelled { message.half } else { (SIGN, SIGN) };
        let reach = if message.is_moving() { reach } else { STEPS };
        let home = if message.share > 0.0 {
            let moving = label_way(message.way, (w, h)).at(message.share);
            let share = message.way.share_nearest(moving);
            within(share, END_MARGIN, 1.0 - END_MARGIN)
        } else {
            INITIAL_SHARE
        };
        let mut best: Option<(f64, Area)> = None;
        for step in 0..=2 * reach {
            // Search outward from the preferred position: 0, 1, -1, 2, -2, …
            let offset = if step % 2 == 1 { step + 1 } else { -step } / 2;
            let share = home + f64::from(offset) / f64::from(STEPS);
            let at = message.way.at(share);
            let area = Area { at, w, h };
            if !(0.0..=1.0).contains(&share) || labelled && !area.is_inside(self.size) {
                continue;
            }
            let covered = self.covered(index, area);
            if covered == 0.0 {
                self.placed[index] = Some((area, labelled));
                return true;
            }
            if !labelled && best.is_none_or(|(least, _)| covered < least) {
                best = Some((covered, area));
            }
        }
        if let Some((_, area)) = best {
            self.placed[index] = Some((area, false));
        }
        false
    }

    /// Labels a message by placing the markers again around its label, and returns whether they all have room. If not,
    /// nothing changes. The markers may slide three times as far as the label.
    fn make_room(&mut self, index: usize, reach: i32) -> bool {
        let before = self.placed.clone();
        let markers = Vec::from_iter(
            (0..before.len())
                .filter(|&other| other != index && matches!(before[other], Some((_, false)))),
        );
        markers
            .iter()
            .for_each(|&marker| self.placed[marker] = None);
        let fits = self.place(index, true, reach)
            && markers
                .iter()
                .all(|&marker| self.place(marker, false, STEPS.min(3 * reach)));
        if !fits {
            self.placed = before;
        }
        fits
    }

    /// Returns how many square pixels of other things this message would cover. Arrowheads count too, except
    /// among the copies of a broadcast, which point the same way.
    fn covered(&self, index: usize, area: Area) -> f64 {
        let (near, head) = (area.grown(GAP), self.arrowhead(index, area));
        let others = self.placed.iter().enumerate().filter(|it| it.0 != index);
        let others = others.filter_map(|(other, placed)| {
            let its = placed.as_ref()?.0;
            let heads = match self.messages[other].alike == self.messages[index].alike {
                true => 0.0,
                false => head.covers(&its) + self.arrowhead(other, its).covers(&area),
            };
            Some(near.covers(&its) + heads)
        });
        let taken = self.taken.iter().map(|other| near.covers(other));
        taken.chain(others).sum()
    }

    /// Returns the area of the arrowhead of a message in this area.
    fn arrowhead(&self, index: usize, Area { at, w, h }: Area) -> Area {
        let (dx, dy) = self.directions[index];
        let (x, y) = arrowhead_base((w, h), (dx, dy));
        let at = Point {
            x: at.x + x + dx * ARROWHEAD,
            y: at.y + y + dy * ARROWHEAD,
        };
        Area {
            at,
            w: ARROWHEAD,
            h: ARROWHEAD,
        }
    }
}

/// Returns the path of a label of this half size, which is a part of its link. In the link's main direction, its tail
/// starts where the marker starts, and its head ends where the marker ends, so that it covers neither process.
pub(crate) fn label_way(way: Way, (w, h): (f64, f64)) -> Way {
    let (across, down) = (
        (way.end.x - way.start.x).abs(),
        (way.end.y - way.start.y).abs(),
    );
    let (half, distance) = if across > down {
        (w, across)
    } else {
        (h, down)
    };
    let inset = within((half - SIGN) / distance.max(1e-9), 0.0, 0.42);
    Way {
        start: way.at(inset),
        end: way.at(1.0 - inset),
    }
}

/// Returns a link's direction as a unit vector.
pub(crate) fn direction(Way { start, end }: Way) -> (f64, f64) {
    let (dx, dy) = (end.x - start.x, end.y - start.y);
    let long = length(dx, dy).max(1e-9);
    (dx / long, dy / long)
}

/// Returns where the arrowhead starts, from the center of a message with these half sizes and this direction.
pub(crate) fn arrowhead_base((w, h): (f64, f64), (dx, dy): (f64, f64)) -> (f64, f64) {
    // It starts where both of its corners have left the label. A marker is round.
    let reach = if w > h {
        (w / dx.abs()).min((h + 1.0 + ARROWHEAD_CORNER * dx.abs()) / dy.abs())
    } else {
        (h + 1.0) / dx.abs().max(dy.abs()).max(0.8)
    };
    (dx * reach, dy * reach)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_label_and_its_arrowhead_stay_on_their_link() {
        for (x, y) in [(150.0, 220.0), (-300.0, 200.0), (400.0, 0.0), (0.0, -200.0)] {
            let way = Way {
                start: Point { x: 0.0, y: 0.0 },
                end: Point { x, y },
            };
            let half = (70.0, 13.0);
            let (dx, dy) = arrowhead_base(half, direction(way));
            for share in [0.0, 0.3, 1.0] {
                let at = label_way(way, half).at(share);
                for point in [
                    at,
                    Point {
                        x: at.x + dx,
                        y: at.y + dy,
                    },
                ] {
                    let aside = (point.x * y - point.y * x).abs() / length(x, y);
                    assert!(aside < 0.01, "{point:?} is {aside} px beside {way:?}");
                }
            }
        }
    }

    #[test]
    fn a_copy_does_not_slide_far_for_a_repeated_label() {
        let message = |x| Resting {
            way: Way {
                start: Point { x, y: 0.0 },
                end: Point { x, y: 160.0 },
            },
            half: (50.0, 13.0),
            alike: 0,
            held: false,
            share: 0.8,
        };
        let poses = poses(
            &[100.0, 130.0, 160.0, 190.0].map(message),
            &[],
            (400.0, 400.0),
        );
        assert!(poses.iter().any(|pose| pose.below == 0));
        assert!(
            poses.iter().all(|pose| (pose.at.y - 128.0).abs() <= 40.0),
            "{poses:?}"
        );
    }

    #[test]
    fn a_pause_leaves_a_label_where_it_was_and_moves_the_marker_under_it() {
        let way = Way {
            start: Point { x: 0.0, y: 50.0 },
            end: Point { x: 600.0, y: 50.0 },
        };
        let message = |alike, half, share| Resting {
            way,
            half,
            alike,
            held: false,
            share,
        };
        let messages = [
            message(0, (50.0, 13.0), 0.8),
            message(1, (30.0, 13.0), 0.758),
        ];
        let poses = poses(&messages, &[], (600.0, 100.0));
        let moving = label_way(way, (50.0, 13.0)).at(0.8);
        assert_eq!(poses[0].below, 0);
        assert!((poses[0].at.x - moving.x).abs() < 1.0, "{poses:?}");
    }

    #[test]
    fn labels_leave_room_for_an_arrowhead_between_them() {
        let message = |alike, y| Resting {
            way: Way {
                start: Point { x: 100.0, y },
                end: Point {
                    x: 100.0,
                    y: y + 64.0,
                },
            },
            half: (50.0, 13.0),
            alike,
            held: false,
            share: 0.5,
        };
        let poses = poses(&[message(0, 50.0), message(1, 82.0)], &[], (400.0, 400.0));
        assert!(poses.iter().all(|pose| pose.below == 0));
        // An arrowhead is 11 pixels long.
        assert!(poses[1].at.y - poses[0].at.y > 26.0 + 11.0, "{poses:?}");
    }
}
