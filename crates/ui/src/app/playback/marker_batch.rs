//! Draws a large number of moving messages as one SVG path per color and fill.
//!
//! With a node per message, the browser spends most of a frame on style and compositing, and a broadcast to 90
//! acceptors creates 90 nodes. Nodes come back when playback pauses, so that each message can be focused.
//!
//! A *marker* is the small shape that stands for a message without a label.

use std::fmt::Write;

use web_sys::Element;

use crate::simulation::MessageId;
use crate::view::element::class_if;
use crate::view::flights::Flight;
use crate::view::geometry::{Point, length};
use crate::view::hues::CLASSES;
use crate::view::marker::{Heading, heading, marker};
use crate::view::style::{Outline, Style};

use crate::app::browser::keyed::svg_element;

/// The markers and their paths.
#[derive(Default)]
pub struct MarkerBatch {
    /// Each message, with its indexes into `paths` and `outlines`.
    markers: Vec<(Flight<Style>, usize, usize)>,
    /// For each path: the style that it draws, its element, and whether it currently draws anything.
    paths: Vec<(Style, Option<Element>, bool)>,
    /// The cached SVG path data of a marker, by shape and direction. There are a few hundred combinations at most.
    outlines: Vec<((Outline, Heading), String)>,
    /// The virtual time at which the markers were last drawn.
    instant: f64,
    /// The number of frames since the markers were drawn.
    age: u8,
    /// Whether this frame has already spent time on a Yew rendering.
    is_busy: bool,
}

impl MarkerBatch {
    /// Replaces the messages. `layer` is the SVG group that holds the paths.
    pub fn set(&mut self, layer: &Element, flights: Vec<Flight<Style>>) {
        // If the group was recreated, the old paths are not in it, so create them again.
        if layer.first_child().is_none() {
            self.paths.clear();
        }
        self.is_busy = true;
        // When these markers replace the messages' own nodes, or the reverse, force the next `draw`, so that both
        // change in the same frame.
        if self.markers.is_empty() || flights.is_empty() {
            self.age = u8::MAX;
        }
        self.markers.clear();
        for flight in flights {
            let style = flight.envelope.message;
            let known = self.paths.iter().position(|path| path.0 == style);
            let path = known.unwrap_or_else(|| {
                self.paths.push((style, path(layer, style), false));
                self.paths.len() - 1
            });
            let look = (style.outline, heading(flight.way));
            let known = self.outlines.iter().position(|outline| outline.0 == look);
            let outline = known.unwrap_or_else(|| {
                self.outlines.push((look, marker(look.0, look.1)));
                self.outlines.len() - 1
            });
            self.markers.push((flight, path, outline));
        }
    }

    /// Draws the markers at this instant, but only in every second frame, because the browser rasterizes the whole
    /// layer each time. If that frame also has a Yew rendering, drawing waits for one more frame.
    pub fn draw(&mut self, instant: f64) {
        if self.age <= u8::from(std::mem::take(&mut self.is_busy)) {
            self.age += 1;
            return;
        }
        self.age = 0;
        self.instant = instant;
        let mut data = vec![String::new(); self.paths.len()];
        for (flight, path, outline) in &self.markers {
            let Point { x, y } = flight.at(instant, None);
            let _ = write!(data[*path], "M{} {}", x as i32, y as i32);
            data[*path].push_str(&self.outlines[*outline].1);
        }
        for ((_, node, has_data), data) in self.paths.iter_mut().zip(data) {
            if let Some(node) = node.as_ref().filter(|_| *has_data || !data.is_empty()) {
                let _ = node.set_attribute("d", &data);
            }
            *has_data = !data.is_empty();
        }
    }

    /// Returns the message whose marker is nearest to a point.
    pub fn nearest(&self, to: Point) -> Option<MessageId> {
        let distance = |flight: &&Flight<Style>| {
            let at = flight.at(self.instant, None);
            length(at.x - to.x, at.y - to.y) as u32
        };
        let flights = self.markers.iter().map(|(flight, ..)| flight);
        Some(flights.min_by_key(distance)?.envelope.id)
    }
}

/// Adds an empty path that looks like the body of a message of this kind.
fn path(layer: &Element, style: Style) -> Option<Element> {
    let document = layer.owner_document()?;
    let fill = class_if(style.is_filled, "filled");
    let quiet = class_if(style.is_quiet, "quiet");
    let class = format!(
        "flight {} {} {fill} {quiet}",
        style.kind, CLASSES[style.hue]
    );
    let group = svg_element(&document, "g", &[("class", &class)])?;
    let path = svg_element(&document, "path", &[("class", "body")])?;
    group.append_child(&path).ok()?;
    layer.append_child(&group).ok()?;
    Some(path)
}
