//! Samples of the lines and marks that a diagram has, and what they stand for.

use crate::simulation::{Setup, visible};
use crate::view::description::Described;
use crate::view::diagram::{Diagram, Fate, Sign};
use crate::view::element::Element;
use crate::view::geometry::Point;
use crate::view::hues::{CLASSES, Hues};

use super::axis::Axis;

const KINDS: [(&str, &str); 3] = [
    ("one", "thin: Prepare and Promise"),
    ("two", "thick: Accept and Accepted"),
    ("nack", "gray: Nack"),
];
const SIGNS: [(Sign, &str); 5] = [
    (Sign::Chosen, "a value is chosen"),
    (Sign::Learned, "a value is learned"),
    (Sign::Crash, "a crash"),
    (Sign::Restart, "a restart"),
    (Sign::Violated, "an invariant is violated"),
];

/// The entries of the legend. `unlabeled` is the number of messages that have no room for a label.
#[inline(never)]
pub fn legend<P: Described>(
    setup: &Setup,
    diagram: &Diagram<P>,
    axis: &Axis,
    unlabeled: usize,
) -> Vec<(Element, String)> {
    let strokes = || diagram.strokes().iter();
    let mut legend = Vec::new();
    let mut add = |sample, says: &str| legend.push((sample, says.to_owned()));
    let line =
        |classes: &[&str]| Element::new("g", &["strokes"]).with(Element::path(classes, "M0 0H48"));
    let has_ballots = strokes().any(|it| P::subject(&it.message).0.is_some());
    let what = if has_ballots { "ballots" } else { "proposals" };
    for id in setup.ids().filter(|&id| setup.spec(id).roles.proposer) {
        if strokes().any(|it| it.proposer == id) {
            let name = visible(&setup.spec(id).name);
            add(
                line(&[CLASSES[Hues(setup).of(id)]]),
                &format!("{what} of {name}"),
            );
        }
    }
    for (kind, says) in KINDS.into_iter().filter(|_| has_ballots) {
        if strokes().any(|it| P::line_class(&it.message) == kind) {
            add(line(&[CLASSES[0], kind]), says);
        }
    }
    if strokes().any(|it| it.fate == Fate::Lost) {
        add(
            Element::path(&["crosses"], "M21-3l6 6m0-6l-6 6"),
            "a message is lost",
        );
    }
    for (sign, says) in SIGNS {
        if diagram.marks().iter().any(|mark| mark.sign == sign) {
            let ((class, data), at) = (sign.drawn(), Point { x: 24.0, y: 0.0 });
            add(Element::path(&["mark", class], data).placed(at, 1.0), says);
        }
    }
    if !axis.cuts.is_empty() {
        add(
            Element::path(&["cut"], "M8-9h32v18H8z"),
            "idle time is skipped",
        );
    }
    if !axis.instants().is_empty() {
        let says = "one instant: effects are drawn to the right of their causes";
        add(Element::path(&["axis"], "M4-3v6h40v-6"), says);
    }
    let says = match unlabeled {
        0 => return legend,
        1 => "line has no room for its label: hover over it to read it",
        _ => "lines have no room for their labels: hover over one to read it",
    };
    add(Element::default(), &format!("{unlabeled} {says}"));
    legend
}
