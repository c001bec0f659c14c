//! Decides which processes have a network link, and draws the bar across a link that is cut.

use crate::simulation::Roles;

use crate::view::geometry::{Point, Way, length};

/// Half the length of the bar across a cut link, in pixels.
const BAR: f64 = 9.0;

/// Returns whether processes with these roles exchange Paxos messages.
pub fn talk(a: Roles, b: Roles) -> bool {
    let is_linked =
        |a: Roles, b: Roles| a.acceptor && (b.proposer || b.learner) || a.client && b.proposer;
    is_linked(a, b) || is_linked(b, a)
}

/// Returns the SVG path data that marks a cut link. `there` says whether it is cut from `start` to `end`, and `back`
/// whether it is cut in the other direction.
pub fn barred((start, end, there, back): (Point, Point, bool, bool)) -> String {
    match (there, back) {
        (true, true) => bar(start, end, 0.5),
        // If only one direction is cut, the bar is in front of the process that cannot receive.
        (true, false) => bar(start, end, 0.82) + &arrow(end, start, 0.6),
        _ => bar(start, end, 0.18) + &arrow(start, end, 0.6),
    }
}

/// Returns a bar across a link, at this fraction of its length.
fn bar(start: Point, end: Point, share: f64) -> String {
    let (ux, uy) = direction(start, end);
    let at = Way { start, end }.at(share);
    let tip = |sign: f64| Point {
        x: at.x - uy * BAR * sign,
        y: at.y + ux * BAR * sign,
    };
    format!("M{}L{}", tip(1.0), tip(-1.0))
}

/// Returns an arrowhead at this fraction of a link, which shows the direction that still works.
fn arrow(start: Point, end: Point, share: f64) -> String {
    let (ux, uy) = direction(start, end);
    let tip = Way { start, end }.at(share);
    let wing = |sign: f64| Point {
        x: tip.x - ux * BAR - uy * BAR * 0.6 * sign,
        y: tip.y - uy * BAR + ux * BAR * 0.6 * sign,
    };
    format!("M{}L{tip}L{}", wing(1.0), wing(-1.0))
}

fn direction(start: Point, end: Point) -> (f64, f64) {
    let (dx, dy) = (end.x - start.x, end.y - start.y);
    let long = length(dx, dy).max(1e-9);
    (dx / long, dy / long)
}
