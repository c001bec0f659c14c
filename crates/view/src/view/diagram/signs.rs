//! The legend of the space-time diagram's *marks*, which are the symbols for events such as a crash.

use crate::base::i18n::translate;
use crate::base::{mark, t};
use crate::view::description::Described;
use crate::view::element::Element;
use crate::view::geometry::Point;
use crate::view::hues::CLASSES;

use super::{Diagram, Fate, Sign};

const SIGNS: [(Sign, &str); 5] = [
    (Sign::Chosen, mark!("a value is chosen")),
    (Sign::Learned, mark!("a value is learned")),
    (Sign::Crash, mark!("a crash")),
    (Sign::Restart, mark!("a restart")),
    (Sign::Violated, mark!("an invariant is violated")),
];

/// Returns a sample and the meaning of each sign that a diagram draws. A sample is centered at (24, 0).
pub fn legend<P: Described>(diagram: &Diagram<P>) -> Vec<(Element, &'static str)> {
    let marks = diagram.marks();
    let is_drawn = |(sign, _): &(Sign, &str)| {
        marks
            .iter()
            .any(|it| it.sign == *sign && !it.is_of_network())
    };
    let entry = |(sign, means): (Sign, &'static str)| {
        let y = -sign.depth();
        let (class, data) = sign.drawn();
        let sample = Element::path(&["mark", class], data).placed(Point { x: 24.0, y }, 1.0);
        (sample, translate(means))
    };
    let mut entries = Vec::from_iter(SIGNS.into_iter().filter(is_drawn).map(entry));
    if diagram.strokes().iter().any(|it| it.fate == Fate::Lost) {
        let line = Element::new("g", &["strokes"]).with(Element::path(&[CLASSES[0]], "M15 0H29"));
        let sample =
            Element::default().with_all([line, Element::path(&["crosses"], "M26-3l6 6m0-6l-6 6")]);
        entries.push((sample, t!("a message is lost")));
    }
    entries
}
