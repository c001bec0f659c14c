//! Which links there are, and what shows that nothing gets through one of them.

use crate::simulation::Roles;

use crate::view::geometry::{Point, Way, length};

/// Half the length of the bar across a link that is cut.
const BAR: f64 = 9.0;

/// Whether messages of Paxos go between two processes with these roles.
pub fn talk(a: Roles, b: Roles) -> bool {
    let asks =
        |a: Roles, b: Roles| a.acceptor && (b.proposer || b.learner) || a.client && b.proposer;
    asks(a, b) || asks(b, a)
}

/// How it is shown that a link is cut there, back, or both.
pub fn barred((start, end, there, back): (Point, Point, bool, bool)) -> String {
    match (there, back) {
        (true, true) => bar(start, end, 0.5),
        // Cut one way: the bar is before the one that does not hear.
        (true, false) => bar(start, end, 0.82) + &arrow(end, start, 0.6),
        _ => bar(start, end, 0.18) + &arrow(start, end, 0.6),
    }
}

/// A bar across a way, at this share of it.
fn bar(start: Point, end: Point, share: f64) -> String {
    let (ux, uy) = direction(start, end);
    let at = Way { start, end }.at(share);
    let tip = |sign: f64| Point {
        x: at.x - uy * BAR * sign,
        y: at.y + ux * BAR * sign,
    };
    format!("M{}L{}", tip(1.0), tip(-1.0))
}

/// The head of an arrow along a way, at this share of it: messages still go there.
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
