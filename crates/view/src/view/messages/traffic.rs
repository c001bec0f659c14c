//! Chooses which moving messages show their labels in one frame of playback. The others are drawn as small markers
//! without text.

use crate::view::area::Area;
use crate::view::geometry::{Point, within};

/// The distance in pixels from other labels at which a label may appear. It is larger than `CLEARANCE_TO_STAY`, so that
/// two labels that move side by side do not flicker.
const CLEARANCE_TO_APPEAR: f64 = 8.0;
/// The distance in pixels that a label keeps from everything else, so that their borders do not touch.
const CLEARANCE_TO_STAY: f64 = 4.0;
/// Labels whose half widths are within the same multiple of this have the same priority.
const WIDTH_STEP: f64 = 20.0;
/// With more messages than this, one label stands for all copies of a broadcast.
const MAX_WITH_REPEATS: usize = 20;

/// The radius of a marker, in pixels.
const MARKER_RADIUS: f64 = 7.0;
/// The distance in pixels over which a marker that has made way for a label returns to its path.
const RETURN: f64 = 12.0;

/// The label of a message at its current position.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Label {
    /// The area that it would cover.
    pub area: Area,
    /// A number that all copies of a broadcast share.
    pub group: usize,
    /// Input and output of [`choose`]: the caller sets it to whether the label was shown in the previous frame, and
    /// `choose` sets it to whether it is shown in this frame.
    pub shown: bool,
}

/// Decides which labels are shown. At most one per group is, and none that sticks out of a picture of this size, or
/// covers a `taken` area or another label. Labels that are already shown have priority.
pub fn choose(labels: &mut [Label], taken: &[Area], size: (f64, f64)) {
    show(labels, taken, size, &[&[Round::First]], |_| 0);
}

/// Like [`choose`], but then also shows the other labels of each group that have room, unless the stage is busy. A
/// wider label has priority, because it carries a value. Unless the stage is busy, a label hides only its own copies,
/// and only if its group has no better one.
#[doc(hidden)]
pub fn choose_all(labels: &mut [Label], taken: &[Area], size: (f64, f64)) {
    let stages: &[&[Round]] = if labels.len() > MAX_WITH_REPEATS {
        &[&[Round::First]]
    } else {
        &[
            &[Round::FirstInClear, Round::FirstOverCopies],
            &[Round::RepeatInClear],
        ]
    };
    show(labels, taken, size, stages, |label| {
        (label.area.w / WIDTH_STEP) as u32
    });
}

/// Moves a marker above or below a label that would hide it. Markers keep their order, so that they can be counted.
#[doc(hidden)]
pub fn make_way(marker: Point, label: Area) -> Point {
    let (aside, down) = (marker.x - label.at.x, marker.y - label.at.y);
    let share = (label.w + MARKER_RADIUS + RETURN - aside.abs()) / RETURN;
    let least = within(share, 0.0, 1.0) * (label.h + MARKER_RADIUS) + down.abs() / 2.0;
    let y = label.at.y + down.abs().max(least).copysign(down);
    Point { y, ..marker }
}

/// One pass over the labels. A label is *in the clear* if it hides no other message.
#[derive(Clone, Copy, PartialEq)]
enum Round {
    /// Shows one label of each group, if it is in the clear.
    FirstInClear,
    /// Shows one label of each group, if it hides only its own copies.
    FirstOverCopies,
    /// Shows one label of each group.
    First,
    /// Shows any label that is in the clear.
    RepeatInClear,
}

/// In each of the `stages`, the labels of one `rank` go through all of its rounds before those of a lower rank.
fn show(
    labels: &mut [Label],
    taken: &[Area],
    size: (f64, f64),
    stages: &[&[Round]],
    rank: fn(&Label) -> u32,
) {
    let mut chosen: Vec<(usize, Label)> = Vec::new();
    let mut order = Vec::from_iter(labels.iter().enumerate());
    order.sort_by_cached_key(|(_, label)| {
        u64::MAX - 2 * u64::from(rank(label)) - u64::from(label.shown)
    });
    let mut passes = Vec::new();
    for &rounds in stages {
        for peers in order.chunk_by(|(_, one), (_, other)| rank(one) == rank(other)) {
            passes.extend(rounds.iter().map(|&round| (round, peers)));
        }
    }
    for (round, peers) in passes {
        let repeats = round == Round::RepeatInClear;
        for &(index, label) in peers {
            let clearance = if label.shown {
                CLEARANCE_TO_STAY
            } else {
                CLEARANCE_TO_APPEAR
            };
            let [near, wide] = [CLEARANCE_TO_STAY, clearance].map(|by| label.area.grown(by));
            let is_clear = |other: &Area| near.covers(other) == 0.0;
            let allows = |(_, other): &(usize, Label)| {
                (repeats || other.group != label.group) && wide.covers(&other.area) == 0.0
            };
            let hides = |&(other, Label { area, group, .. }): &(usize, &Label)| {
                let marker = Area {
                    w: clearance,
                    h: clearance,
                    ..*area
                };
                let stands_for_it =
                    other == index || round == Round::FirstOverCopies && *group == label.group;
                !stands_for_it && label.area.covers(&marker) > 0.0
            };
            if label.area.is_inside(size)
                && chosen.iter().all(allows)
                && taken.iter().all(is_clear)
                && (round == Round::First || !order.iter().any(hides))
            {
                chosen.push((index, *label));
            }
        }
    }
    for (index, label) in labels.iter_mut().enumerate() {
        label.shown = chosen.iter().any(|&(other, _)| other == index);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns which labels are shown. Each is given by its group, its x coordinate and half its width.
    fn shown(messages: &[(usize, f64, f64)]) -> Vec<bool> {
        let label = |&(group, x, w): &(usize, f64, f64)| Label {
            area: Area {
                at: Point { x, y: 50.0 },
                w,
                h: 13.0,
            },
            group,
            shown: false,
        };
        let mut labels = Vec::from_iter(messages.iter().map(label));
        choose_all(&mut labels, &[], (600.0, 100.0));
        Vec::from_iter(labels.iter().map(|label| label.shown))
    }

    #[test]
    fn a_label_hides_other_messages_only_if_its_group_has_no_other() {
        let copy = |x| (0, x, 50.0);
        assert_eq!(shown(&[100.0, 120.0].map(copy)), [true, false]);
        assert_eq!(
            shown(&[100.0, 120.0, 300.0, 500.0].map(copy)),
            [false, false, true, true]
        );
    }

    #[test]
    fn markers_make_way_for_a_label_and_keep_their_order() {
        let at = Point { x: 0.0, y: 0.0 };
        let label = Area {
            at,
            w: 50.0,
            h: 13.0,
        };
        let moved = |x, y| make_way(Point { x, y }, label).y;
        let column = [-40.0, -8.0, 0.0, 8.0, 40.0].map(|y| moved(30.0, y));
        assert_eq!(column, [-40.0, -24.0, 20.0, 24.0, 40.0]);
        let row = [57.0, 63.0, 69.0].map(|x| moved(x, 0.0));
        assert_eq!(row, [20.0, 10.0, 0.0]);
    }

    #[test]
    fn a_label_hides_no_message_of_another_group() {
        assert_eq!(shown(&[(0, 200.0, 70.0), (1, 260.0, 40.0)]), [false, true]);
        let messages = [(0, 200.0, 50.0), (0, 160.0, 50.0), (1, 235.0, 30.0)];
        assert_eq!(shown(&messages), [false, true, false]);
    }

    #[test]
    fn a_label_with_a_value_wins_over_a_narrow_one_in_the_clear() {
        assert_eq!(shown(&[(1, 300.0, 40.0), (0, 200.0, 70.0)]), [false, true]);
    }
}
