//! Computes how much space there is for the captions below a process that is drawn as a small shape. Neighboring
//! processes limit that space.
//!
//! Lengths are pixels. `figures` has the center and the outline of every process.

use crate::view::geometry::{Point, Shape};

/// The height of a caption line.
pub const LINE: f64 = 17.0;
/// The distance from the bottom of a shape to the baseline of its first caption line.
pub const FIRST: f64 = 20.0;
/// The approximate half width of a caption.
pub const CAPTION: f64 = 46.0;
/// The approximate half width of the caption of a process that is in two quorums.
const LONG_CAPTION: f64 = 54.0;

/// Returns how many caption lines fit between a process and the next process below it. `in_both` selects the wider
/// caption of a process that is in two quorums.
pub fn lines(figures: &[(Point, Shape)], (at, shape): (Point, Shape), in_both: bool) -> usize {
    let top = at.y + shape.half_height() + FIRST - LINE;
    let reach = if in_both { LONG_CAPTION } else { CAPTION };
    let below = figures.iter().filter_map(|(other, its)| {
        let half = its.half_height();
        let is_below = other.y > at.y && (other.x - at.x).abs() < reach + half * 0.9;
        is_below.then_some(other.y - half)
    });
    let end = below.fold(f64::INFINITY, f64::min);
    // Text is a few pixels shorter than its line, so allow a fifth of a line more.
    ((end - top) / LINE + 0.2) as usize
}

/// Returns how many caption lines fit between a process and `bottom`, the lower edge of the picture.
pub fn lines_above(bottom: f64, (at, shape): (Point, Shape)) -> usize {
    ((bottom - at.y - shape.half_height() - FIRST + LINE) / LINE) as usize
}

/// The number of caption lines for which [`reach`] computes the room to the sides. No process has more lines.
pub const SIDES: usize = 5;
/// The number of caption lines that a neighbor is assumed to have.
const NEIGHBOR_LINES: usize = 2;

/// Returns how far each caption line may extend to either side: up to a neighbor's shape, or halfway to a neighbor's
/// caption. No line reaches further than the one above it.
pub fn reach(figures: &[(Point, Shape)], (at, shape): (Point, Shape)) -> [f64; SIDES] {
    let mut least = f64::INFINITY;
    std::array::from_fn(|index| {
        let line = at.y + shape.half_height() + FIRST + LINE * index as f64;
        let beside = figures.iter().filter_map(|(other, its)| {
            let apart = (other.x - at.x).abs();
            let bottom = other.y + its.half_height();
            let top = other.y - its.half_height();
            // A process directly above or below does not limit the width.
            if apart <= its.half_width() {
                return None;
            }
            if bottom > line - LINE && top < line {
                return Some(apart - its.half_width());
            }
            // If the neighbor's captions are at the same height, each gets half of the distance.
            let baseline = |index: usize| bottom + FIRST + LINE * index as f64;
            let meets = (0..NEIGHBOR_LINES).any(|index| (baseline(index) - line).abs() < LINE);
            meets.then_some(apart / 2.0)
        });
        least = beside.fold(least, f64::min);
        least
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn circle(x: f64, y: f64) -> (Point, Shape) {
        (Point { x, y }, Shape::Circle(30.0))
    }

    #[test]
    fn process_below_limits_the_number_of_lines() {
        let one = circle(100.0, 100.0);
        assert!(lines(&[one], one, false) > 100);
        assert_eq!(lines(&[one, circle(100.0, 210.0)], one, false), 2);
        assert_eq!(lines(&[one, circle(100.0, 178.0)], one, false), 1);
        assert_eq!(lines(&[one, circle(100.0, 150.0)], one, false), 0);
        let aside = circle(175.0, 210.0);
        assert!(lines(&[one, aside], one, false) > 100);
        assert_eq!(lines(&[one, aside], one, true), 2);
    }

    #[test]
    fn process_beside_limits_the_width_of_a_line() {
        let free = [f64::INFINITY; SIDES];
        let one = circle(100.0, 100.0);
        assert_eq!(reach(&[one], one), free);
        let lower = circle(160.0, 140.0);
        assert_eq!(reach(&[one, lower], one)[..3], [30.0, 30.0, 30.0]);
        assert_eq!(reach(&[one, lower], lower), free);
        let flat = (Point { x: 20.0, y: 150.0 }, Shape::Box(40.0, 10.0));
        assert_eq!(reach(&[one, flat], one)[..2], [40.0, 40.0]);
        let below = circle(110.0, 160.0);
        assert_eq!(reach(&[one, below], one), free, "its lines end");
    }

    #[test]
    fn lines_at_the_same_height_each_get_half_the_distance() {
        let free = f64::INFINITY;
        let (one, other) = (circle(100.0, 100.0), circle(200.0, 100.0));
        assert_eq!(reach(&[one, other], one), [50.0; SIDES]);
        // The first line of the lower process is level with the second line of the upper one.
        let lower = circle(200.0, 117.0);
        assert_eq!(reach(&[one, lower], one)[..3], [70.0, 50.0, 50.0]);
        assert_eq!(reach(&[one, lower], lower)[..2], [50.0, 50.0]);
        let high = circle(180.0, 60.0);
        assert_eq!(reach(&[one, high], one), [free; SIDES]);
    }
}
