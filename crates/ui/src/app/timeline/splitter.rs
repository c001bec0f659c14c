//! The splitter between the cluster and the space-time diagram, which resizes the diagram by dragging or with the arrow
//! keys.

use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::base::t;
use crate::view::geometry::{px, within};

/// The minimum and maximum height of the diagram, in pixels.
const HEIGHTS: (f64, f64) = (120.0, 520.0);
/// The change per key press, in pixels.
const STEP: f64 = 24.0;

/// Sets the diagram's height, or with `None` leaves it to the style sheet. `least` is the height at which all lanes
/// fit.
#[hook]
pub fn use_height(section: &NodeRef, height: Option<f64>, least: f64) {
    let section = section.clone();
    use_effect_with((height, least), move |(height, least)| {
        let Some(section) = section.cast::<HtmlElement>() else {
            return;
        };
        // Set the style through the DOM, because the content security policy forbids a `style` attribute in the markup.
        let height = height.map(|height| px(height) + "px").unwrap_or_default();
        let style = section.style();
        let _ = style.set_property("height", &height);
        let _ = style.set_property("--least", &(px(*least) + "px"));
    });
}

/// The props of [`Splitter`].
#[derive(Properties, PartialEq)]
pub struct SplitterProps {
    /// The section whose height it changes.
    pub section: NodeRef,
    /// Receives the new height.
    pub onheight: Callback<f64>,
}

/// The splitter.
#[component]
pub fn Splitter(props: &SplitterProps) -> Html {
    // Where the pointer went down, and how high the diagram was then.
    let dragged = use_mut_ref(|| None::<(f64, f64)>);
    let height = {
        let section = props.section.clone();
        move || {
            let section = section.cast::<Element>();
            section.map_or(0.0, |section| section.get_bounding_client_rect().height())
        }
    };
    let set = {
        let onheight = props.onheight.clone();
        move |height: f64| onheight.emit(within(height, HEIGHTS.0, HEIGHTS.1))
    };
    let onpointerdown = {
        let (dragged, height) = (dragged.clone(), height.clone());
        Callback::from(move |event: PointerEvent| {
            if let Some(edge) = event.target_dyn_into::<Element>() {
                let _ = edge.set_pointer_capture(event.pointer_id());
            }
            dragged.replace(Some((f64::from(event.client_y()), height())));
        })
    };
    let onpointermove = {
        let (dragged, set) = (dragged.clone(), set.clone());
        Callback::from(move |event: PointerEvent| {
            if let Some((from, height)) = *dragged.borrow() {
                set(height + from - f64::from(event.client_y()));
            }
        })
    };
    let ends = Callback::from(move |_: PointerEvent| {
        dragged.take();
    });
    let now = height();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let by = match event.key().as_str() {
            "ArrowUp" => STEP,
            "ArrowDown" => -STEP,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        set(height() + by);
    });
    html! {
        <div class="edge" role="separator" aria-orientation="horizontal" tabindex="0" aria-label={t!("Height of the diagram")}
            title={t!("Drag to resize the diagram")}
            aria-valuemin={px(HEIGHTS.0)} aria-valuemax={px(HEIGHTS.1)}
            aria-valuenow={px(within(now, HEIGHTS.0, HEIGHTS.1).round())}
            {onpointerdown} {onpointermove} onpointerup={ends.clone()} onpointercancel={ends} {onkeydown}></div>
    }
}
