//! Draws a message, centered on the origin. The web page or the exported animation then moves it.
//!
//! A message shows either its *label* or only a small *marker*, whose half size is [`SIGN`]. `w` and `h` are always
//! half sizes.

use std::rc::Rc;

use crate::base::Phrase;
use crate::simulation::Envelope;
use crate::view::area::Area;
use crate::view::description::{Described, Moment, Placement};
use crate::view::element::{Element, ORIGIN, class_if};
use crate::view::flights::layout::{CROWD, Flight, HALF_HEIGHT, half};
use crate::view::geometry::{Point, Shape, Way, length, px};
use crate::view::hues::CLASSES;
use crate::view::pose::{ARROWHEAD_CORNER, SIGN, arrowhead_base, direction};
use crate::view::style::{Outline, Style};

use super::text::spans;

/// Everything that the drawing of a message shows, except its direction.
#[derive(Clone, Debug, PartialEq)]
pub struct Appearance {
    /// The look that its protocol gives it.
    pub style: Style,
    /// Whether it is a duplicate.
    pub is_copy: bool,
    /// Whether it is held in the network.
    pub is_held: bool,
    /// Whether the user has selected it.
    pub is_selected: bool,
    /// Its label, with half of its width and height.
    pub label: Option<(Rc<Phrase>, (f64, f64))>,
}

impl Appearance {
    /// Returns the appearance of a message that is not selected.
    pub fn of(flight: &Flight<Style>, has_label: bool) -> Self {
        Self {
            style: flight.envelope.message,
            is_copy: flight.envelope.copy,
            is_held: flight.envelope.held && !flight.envelope.message.recedes,
            is_selected: false,
            label: has_label.then(|| (flight.label.clone(), flight.half)),
        }
    }

    /// Returns an empty group with the message's CSS classes, to hold its parts.
    pub fn group(&self) -> Element {
        let classes = [
            "flight",
            self.style.kind,
            CLASSES[self.style.hue],
            class_if(self.style.is_filled, "filled"),
            class_if(self.style.is_quiet, "quiet"),
            class_if(self.style.is_aside, "aside"),
            class_if(self.is_held, "held"),
            class_if(self.is_copy, "copy"),
            class_if(self.is_selected, "selected"),
        ];
        Element::new("g", &classes)
    }

    /// Draws the message for an exported picture: with its label if it has one, and otherwise as a marker.
    pub fn draw(&self, way: Way) -> Element {
        let (mut parts, mut headings) = (self.parts(), self.headings(way));
        let part = parts.pop().zip(headings.pop()).map(|(mut part, heading)| {
            part.children[0].attributes.push(("transform", heading));
            part
        });
        let scale = if self.style.is_quiet { 0.5 } else { 1.0 };
        self.group().placed(ORIGIN, scale).with_all(part)
    }

    /// Draws the marker, and the label if there is one. The first child of each is an arrowhead that points right.
    #[inline(never)]
    pub fn parts(&self) -> Vec<Element> {
        let mut parts = vec![self.part("sign", SIGN, SIGN)];
        if let Some((label, (w, h))) = &self.label {
            let scale = h / HALF_HEIGHT;
            let (w, h) = (w / scale, HALF_HEIGHT);
            let words = Element::new("text", &[])
                .set("y", "4.5")
                .with(spans(None, label));
            parts.push(self.part("label", w, h).placed(ORIGIN, scale).with(words));
        }
        parts
    }

    /// Returns the transform for each part's arrowhead, which moves it to where the message's path leaves that part.
    pub fn headings(&self, way: Way) -> Vec<String> {
        let (dx, dy) = direction(way);
        let label = self
            .label
            .iter()
            .map(|(_, (w, h))| (w * HALF_HEIGHT / h, HALF_HEIGHT));
        let heading = |half| {
            let (x, y) = arrowhead_base(half, (dx, dy));
            let [x, y, dx, dy, back] = [x, y, dx, dy, -dy].map(px);
            format!("matrix({dx} {dy} {back} {dx} {x} {y})")
        };
        [(SIGN, SIGN)]
            .into_iter()
            .chain(label)
            .map(heading)
            .collect()
    }

    fn part(&self, class: &str, w: f64, h: f64) -> Element {
        // A duplicate is drawn as two stacked shapes, and a held message has a pause symbol.
        let behind = self.is_copy.then(|| {
            let group = Element::new("g", &[]).set("transform", "translate(4 -4)");
            group.with(self.body(w, h))
        });
        let bars = self.is_held.then(|| {
            let (x, y) = (px(w - 9.0), px(-h));
            let data = format!("M{x} {y}a8 8 0 1 0 16 0a8 8 0 1 0-16 0m6.2-3.2v6.4m3.6 0v-6.4");
            Element::path(&["stopped"], &data)
        });
        // A delayed message has an hourglass above it.
        let hourglass = self.style.is_delayed.then(|| {
            Element::path(
                &["heading", "delayed"],
                &format!("M-5 {}h10l-10 -12h10z", px(-h - 3.0)),
            )
        });
        let arrowhead = format!("M0 -{0}L11 0L0 {0}Z", px(ARROWHEAD_CORNER));
        Element::new("g", &[class])
            .with(Element::path(&["heading"], &arrowhead))
            .with_all(behind)
            .with_all(hourglass)
            .with(self.body(w, h))
            .with_all(bars)
    }

    fn body(&self, w: f64, h: f64) -> Element {
        let rectangle = |radius| Element::rectangle(&["body"], Area { at: ORIGIN, w, h }, radius);
        match self.style.outline {
            Outline::Round => rectangle(h),
            Outline::Square => rectangle(2.0),
            Outline::Pointed => {
                // Without its label, a small hexagon would look like a circle.
                let cross = class_if(w == h, "M-3 -3l6 6m0 -6l-6 6");
                let [w, h, inner] = [w, h, w - h * 0.6].map(px);
                let data =
                    format!("M-{w} 0L-{inner} {h}H{inner}L{w} 0L{inner}-{h}H-{inner}Z{cross}");
                Element::path(&["body"], &data)
            }
        }
    }
}

/// Draws a message that is no longer in flight, halfway along its highlighted path.
pub fn recalled<P: Described>(
    moment: &Moment<P>,
    placement: Placement,
    envelope: &Envelope<P::Message>,
) -> Element {
    let [from, to] = [envelope.from, envelope.to].map(|id| placement.figures[usize::from(id.0)]);
    let way = Way::between(from, to, 0.0);
    let label = P::label(&moment.names, &envelope.message, false);
    let (w, h) = half(&label, placement.frame);
    let appearance = Appearance {
        style: P::style_of(moment.setup, envelope),
        is_copy: false,
        is_held: false,
        is_selected: false,
        label: Some((label.into(), (w, h))),
    };
    let at = placement.frame.kept_inside(way.at(0.5), Shape::Box(w, h));
    Element::new("g", &["recalled"])
        .with(Element::path(&[], &format!("M{}L{}", way.start, way.end)))
        .with(
            Element::new("g", &[])
                .placed(at, 1.0)
                .with(appearance.draw(way)),
        )
}

/// Returns the path of a loop from a process's edge through the point `through`, and back.
fn self_loop((center, shape): (Point, Shape), through: Point) -> String {
    let (dx, dy) = (through.x - center.x, through.y - center.y);
    let far = length(dx, dy);
    let (ux, uy) = (dx / far, dy / far);
    let at = |out: f64, aside: f64| Point {
        x: center.x + ux * out - uy * aside,
        y: center.y + uy * out + ux * aside,
    };
    // A cubic curve gets three quarters of the way to its control points.
    let edge = shape.reach(ux, uy);
    let control = edge + (far - edge) / 0.75;
    let [start, end] = [-10.0, 10.0].map(|aside| at(edge, aside));
    let [one, other] = [-40.0, 40.0].map(|aside| at(control, aside));
    format!("M{start}C{one} {other} {end}")
}

/// Draws the links on which these messages travel, in their colors. A link is drawn once, and only if it works. A crowd
/// would color every link, so it gets none.
#[doc(hidden)]
pub fn routes<P: Described>(
    moment: &Moment<P>,
    placement: Placement,
    flights: &[Flight<Style>],
) -> Element {
    let flights = if flights.len() > CROWD { &[] } else { flights };
    let (mut paths, mut drawn) = (Vec::<([&str; 2], String)>::new(), Vec::new());
    for Flight { envelope, way, .. } in flights {
        let (from, to, style) = (envelope.from, envelope.to, envelope.message);
        let link = [from.min(to), from.max(to)];
        if style.is_quiet || moment.cluster.is_cut(from, to) || drawn.contains(&link) {
            continue;
        }
        drawn.push(link);
        let [from, to] = link.map(|id| placement.figures[usize::from(id.0)]);
        let line = if envelope.is_own() {
            self_loop(from, way.start)
        } else {
            let Way { start, end } = Way::between(from, to, 0.0);
            format!("M{start}L{end}")
        };
        let classes = [CLASSES[style.hue], style.kind];
        // In a fixed order, a path keeps its DOM node while messages come and go.
        let at = paths.partition_point(|(known, _)| *known < classes);
        match paths.get_mut(at) {
            Some((known, data)) if *known == classes => *data += &line,
            _ => paths.insert(at, (classes, line)),
        }
    }
    let paths = paths
        .iter()
        .map(|(classes, data)| Element::path(classes, data));
    Element::new("g", &["routes"]).with_all(paths)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_loop_leaves_the_edge_that_faces_its_message() {
        let card = (Point { x: 100.0, y: 100.0 }, Shape::Box(50.0, 20.0));
        let above = self_loop(card, Point { x: 100.0, y: 59.0 });
        assert_eq!(above, "M90 80C60 52 140 52 110 80");
        let beside = self_loop(card, Point { x: 171.0, y: 100.0 });
        assert_eq!(beside, "M150 90C178 60 178 140 150 110");
    }
}
