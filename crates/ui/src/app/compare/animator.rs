//! Animates the screen that compares two runs: moves the messages of both sides, and the handle of the time slider, in
//! each frame.

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::Element;
use yew::NodeRef;

use crate::app::playback::painter::Painter;
use crate::view::geometry::px;
use crate::view::rails::Rails;

/// The DOM nodes of that screen that move in each frame.
#[derive(Default)]
pub struct Animator {
    /// The painters, which move the messages of the two sides.
    pub painters: [Rc<Painter>; 2],
    /// The slider's handle.
    pub handle: NodeRef,
    /// The line that marks the elapsed part of the slider's track.
    pub passed: NodeRef,
    /// The mapping between times and x coordinates.
    pub rails: RefCell<Option<Rails>>,
}

impl Animator {
    /// Draws one frame of playback at this instant, in virtual milliseconds.
    pub fn animate(&self, instant: f64) {
        self.painters
            .iter()
            .for_each(|painter| painter.animate(instant));
        self.point(instant);
    }

    /// Moves the handle to this instant.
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
