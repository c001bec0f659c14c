//! The legend of the exported space-time diagram: a sample and an explanation of each kind of line and mark that it
//! contains.

use crate::base::i18n::translate;
use crate::base::{ProcessId, mark, t};
use crate::simulation::{Setup, shorten, visible};
use crate::view::description::Described;
use crate::view::diagram::{Diagram, Fate, Stroke, strip};
use crate::view::element::Element;
use crate::view::geometry::Point;
use crate::view::hues::{CLASSES, Hues};
use crate::view::letters::characters_in;

use super::axis::Axis;

/// The CSS class and the explanation of each kind of line: phase 1, phase 2 and `Nack`.
const KINDS: [(&str, &str); 3] = [
    ("one", mark!("thin: Prepare and Promise")),
    ("two", mark!("thick: Accept and Accepted")),
    ("nack", mark!("gray: Nack")),
];

fn strokes_group(sample: Element) -> Element {
    Element::new("g", &["strokes"]).with(sample)
}

/// Returns the entries for the messages that are not drawn as arrows.
fn unusual_lines<M>(strokes: &[Stroke<M>]) -> Vec<(Element, &'static str)> {
    let has = |fate| strokes.iter().any(|it| it.fate == fate && it.from != it.to);
    let mut entries = Vec::new();
    if has(Fate::Held) {
        let line = Element::path(&[CLASSES[0], "two", "held"], "M0 0H48");
        entries.push((strokes_group(line), t!("dotted: sent, but not delivered")));
    }
    if strokes.iter().any(|it| it.from == it.to) {
        let circle = Element::circle(&[CLASSES[0]], Point { x: 24.0, y: 0.0 }, 5.0);
        entries.push((strokes_group(circle), t!("a process sends to itself")));
    }
    entries
}

/// Returns the entries of the legend. `unlabeled` is the number of messages that have no room for a label.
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
    let line = |classes: &[&str]| strokes_group(Element::path(classes, "M0 0H48"));
    let has_ballots = strokes().any(|it| P::subject(&it.message).0.is_some());
    let has_values = strokes().any(|it| P::subject(&it.message).1.is_some());
    let owner = |name: String| match (has_ballots, has_values) {
        (true, _) => t!("ballots of {name}"),
        (false, true) => t!("proposals of {name}"),
        (false, false) => t!("messages from {name}"),
    };
    for (hue, class) in CLASSES.into_iter().enumerate() {
        // Colors belong to proposers, or to any sender if messages have neither ballots nor values.
        let has_this_hue = |&id: &ProcessId| {
            let can_have_hue = setup.spec(id).roles.proposer || !has_ballots && !has_values;
            can_have_hue && Hues(setup).of(id) == hue && strokes().any(|it| it.proposer == id)
        };
        let names = setup
            .ids()
            .filter(has_this_hue)
            .map(|id| visible(&setup.spec(id).name));
        let names = Vec::from_iter(names).join(", ");
        if !names.is_empty() {
            add(
                line(&[class]),
                &owner(shorten(&names, characters_in(24, &names))),
            );
        }
    }
    for (kind, says) in KINDS.into_iter().filter(|_| has_ballots) {
        if strokes().any(|it| P::line_class(&it.message) == kind) {
            add(line(&[CLASSES[0], kind]), translate(says));
        }
    }
    for (sample, says) in unusual_lines(diagram.strokes()) {
        add(sample, says);
    }
    for (sample, says) in strip::legend(diagram) {
        add(sample, says);
    }
    if !axis.cuts.is_empty() {
        add(
            Element::path(&["cut"], "M8-9h32v18H8z"),
            t!("idle time is skipped"),
        );
    }
    if !axis.instants().is_empty() {
        let says = t!("one instant: causes come first");
        add(Element::path(&["axis"], "M4-3v6h40v-6"), says);
    }
    if unlabeled > 0 {
        let says = t!(
            "{count} line has no room for a label" | "{count} lines have no room for a label",
            count = unlabeled
        );
        add(Element::default(), &says);
    }
    legend
}
