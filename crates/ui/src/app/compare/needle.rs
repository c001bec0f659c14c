//! What moves with every frame: the messages of both sides, and the handle that shows the time.

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::Element;
use yew::NodeRef;

use crate::app::playback::painter::Painter;
use crate::view::geometry::px;
use crate::view::rails::Rails;

/// Knows what moves.
#[derive(Default)]
pub struct Needle {
    /// Those of the two stages.
    pub painters: [Rc<Painter>; 2],
    /// What shows the time.
    pub handle: NodeRef,
    /// The part of the track that has passed.
    pub passed: NodeRef,
    /// Where times are.
    pub rails: RefCell<Option<Rails>>,
}

impl Needle {
    /// Draws what belongs to this instant, in virtual milliseconds, while time passes.
    pub fn animate(&self, instant: f64) {
        self.painters
            .iter()
            .for_each(|painter| painter.animate(instant));
        self.point(instant);
    }

    /// Puts the handle where this instant is.
    pub fn point(&self, instant: f64) {
        let rails = self.rails.borrow();
        let Some(rails) = &*rails else { return };
        let x = rails.x(instant);
        let set = |node: &NodeRef, name: &str, value: String| {
            let node = node.cast::<Element>();
            let _ = node.map(|node| node.set_attribute(name, &value));
        };
        set(&self.handle, "transform", format!("translate({})", px(x)));
        set(&self.passed, "x2", px(x).to_string());
    }
}
