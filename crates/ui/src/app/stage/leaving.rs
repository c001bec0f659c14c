//! Messages that the reader lets arrive: time stands still, and yet they are seen to fly.

use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{Element, SvgGraphicsElement};

use crate::app::browser::dom::prefers_reduced_motion;
use crate::app::playback::painter::Painter;
use crate::simulation::MessageId;

/// How long the way takes, in milliseconds: as `style.css` says.
const FLIGHT: u32 = 350;

/// Shows those of the messages that are drawn, and have arrived by now, on the rest of their way.
pub fn fly(painter: &Painter, arrived: &[MessageId]) {
    let Some(layer) = painter.leaving.cast::<Element>() else {
        return;
    };
    if arrived.is_empty() || prefers_reduced_motion() {
        return;
    }
    let flights = painter.flights.borrow();
    painter.nodes.each(|index, child| {
        let Some(flight) = flights.get(index) else {
            return;
        };
        if !arrived.contains(&flight.flies.envelope.id) {
            return;
        }
        let copy = child.node.clone_node_with_deep(true).ok();
        let Some(copy) = copy.and_then(|copy| copy.dyn_into::<SvgGraphicsElement>().ok()) else {
            return;
        };
        // It is no message on the stage any more.
        let _ = copy.remove_attribute("data-flight");
        let _ = copy.remove_attribute("tabindex");
        let _ = layer.append_child(&copy);
        // Asked for its size, the browser takes note of where it is now, and so of the way from there.
        let _ = copy.get_bounding_client_rect();
        if let Ok(slide) = copy.transform().base_val().get_item(0) {
            let end = flight.flies.way.end;
            let _ = slide.set_translate(end.x as f32, end.y as f32);
        }
        Timeout::new(FLIGHT, move || copy.remove()).forget();
    });
}
