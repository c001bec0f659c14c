//! Chooses which moving messages show their labels in one frame of playback. The others are drawn as small markers
//! without text.

use crate::view::area::Area;

/// The clearance in pixels that a label needs to appear. It is larger than `CLEARANCE_TO_STAY`, so that labels do not
/// flicker at the edge of an obstacle.
const CLEARANCE_TO_APPEAR: f64 = 8.0;
/// The clearance in pixels that a label needs to stay visible. It keeps the borders of two labels from touching.
const CLEARANCE_TO_STAY: f64 = 4.0;
/// With more messages than this, one label stands for all copies of a broadcast.
const MAX_WITH_REPEATS: usize = 20;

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
    show(labels, taken, size, &[false]);
}

/// Like [`choose`], but then also shows the other labels of each group that have room, unless the stage is busy.
#[doc(hidden)]
pub fn choose_all(labels: &mut [Label], taken: &[Area], size: (f64, f64)) {
    let rounds: &[bool] = if labels.len() > MAX_WITH_REPEATS {
        &[false]
    } else {
        &[false, true]
    };
    show(labels, taken, size, rounds);
}

/// Each of the `rounds` says whether it may show a second label of a group.
fn show(labels: &mut [Label], taken: &[Area], size: (f64, f64), rounds: &[bool]) {
    let mut chosen: Vec<(usize, Label)> = Vec::new();
    let passes = rounds.iter().flat_map(|&repeats| {
        [
            (repeats, true, CLEARANCE_TO_STAY),
            (repeats, false, CLEARANCE_TO_APPEAR),
        ]
    });
    for (repeats, was_shown, clearance) in passes {
        for (index, label) in labels.iter().enumerate() {
            let area = label.area.grown(clearance);
            let is_clear = |other: &Area| area.covers(other) == 0.0;
            let allows = |(_, other): &(usize, Label)| {
                (repeats || other.group != label.group) && is_clear(&other.area)
            };
            if label.shown == was_shown
                && label.area.is_inside(size)
                && chosen.iter().all(allows)
                && taken.iter().all(is_clear)
            {
                chosen.push((index, *label));
            }
        }
    }
    for (index, label) in labels.iter_mut().enumerate() {
        label.shown = chosen.iter().any(|&(other, _)| other == index);
    }
}
