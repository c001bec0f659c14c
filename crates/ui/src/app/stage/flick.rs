//! Dragging a message in manual delivery. Releasing it on its receiver delivers it, and away from its link drops it.

use wasm_bindgen::JsCast;
use web_sys::{Element, SvgGraphicsElement, SvgTransform};

use crate::app::browser::dom::set_attribute;
use crate::simulation::{Command, MessageId, Selector};
use crate::view::area::Area;
use crate::view::geometry::{Point, Way, length};

/// How far a message must be from its link and from where it rested to be dropped, in pixels.
const AWAY: f64 = 44.0;

/// A message that the user holds.
pub(super) struct Flick {
    id: MessageId,
    node: Element,
    slide: SvgTransform,
    /// Where the message rested.
    home: Point,
    /// Where the pointer went down.
    origin: Point,
    link: Way,
    receiver: Area,
}

impl Flick {
    pub(super) fn new(
        id: MessageId,
        node: Element,
        origin: Point,
        link: Way,
        receiver: Area,
    ) -> Option<Self> {
        let drawn = node.dyn_ref::<SvgGraphicsElement>()?;
        let slide = drawn.transform().base_val().get_item(0).ok()?;
        let matrix = slide.matrix();
        let home = Point {
            x: f64::from(matrix.e()),
            y: f64::from(matrix.f()),
        };
        Some(Self {
            id,
            node,
            slide,
            home,
            origin,
            link,
            receiver,
        })
    }

    /// Moves the message with the pointer, and shows what releasing it would do.
    pub(super) fn follow(&self, at: Point) {
        let x = self.home.x + at.x - self.origin.x;
        let y = self.home.y + at.y - self.origin.y;
        let _ = self.slide.set_translate(x as f32, y as f32);
        let fate = self.command(at).map(|command| match command {
            Command::Drop { .. } => "dropped",
            _ => "delivered",
        });
        set_attribute(&self.node, "data-fate", fate);
    }

    pub(super) fn put_back(&self) {
        let Point { x, y } = self.home;
        let _ = self.slide.set_translate(x as f32, y as f32);
        set_attribute(&self.node, "data-fate", None);
    }

    /// Returns what a click does: it delivers the message, or with Alt duplicates it.
    pub(super) fn clicked(&self, has_alt: bool) -> Command {
        let message = Selector::Id(self.id);
        if has_alt {
            Command::Duplicate { message }
        } else {
            Command::Deliver { message }
        }
    }

    /// Returns what releasing the message here does, if anything.
    pub(super) fn command(&self, at: Point) -> Option<Command> {
        let message = Selector::Id(self.id);
        let distance = |to: Point| length(at.x - to.x, at.y - to.y);
        if self.receiver.covers(&Area { at, w: 8.0, h: 8.0 }) > 0.0 {
            return Some(Command::Deliver { message });
        }
        let is_away = distance(self.origin) > AWAY && distance(self.link.nearest_to(at)) > AWAY;
        is_away.then_some(Command::Drop { message })
    }
}
