//! Positions the bar of the selected process, network link or message next to that item.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::view::address::Controls;
use crate::view::area::Area;
use crate::view::geometry::{Point, within};

use super::cards::{link_bar, message_bar};
use super::inspector::process_bar;
use crate::app::browser::dom::{closest, find, set_lengths, window_size};
use crate::app::browser::focus::{after_rendering, focus_stage};
use crate::app::state::{Action, Dispatch, Page, StageItem, ViewAction};

/// The gap between the card and the selected item, and between the card and the edge of the window, in pixels.
const GAP: f64 = 10.0;

/// Draws the card, if something is selected. `anchor` is the selection's area on the stage, and `has_fields`
/// says that values are typed on the stage.
pub fn popover(page: &Page, dispatch: &Dispatch, anchor: Option<Area>, has_fields: bool) -> Html {
    let is_shown = page.has_card() && !page.teaching.presents && page.embed != Some(Controls::None);
    let Some(item) = page.stage.selected.filter(|_| is_shown) else {
        return Html::default();
    };
    let bar = match item {
        StageItem::Process(id) => process_bar(page, dispatch, id, has_fields),
        StageItem::Message(id) => message_bar(page, dispatch, id),
        StageItem::Link(one, other) => link_bar(page, dispatch, one, other),
    };
    // The key closes ⋯ for each new selection.
    html! { <Popover key={format!("{item:?}")} {anchor} card={bar.draw(page)} dispatch={dispatch.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct PopoverProps {
    anchor: Option<Area>,
    card: Html,
    dispatch: Dispatch,
}

/// Wraps a card, keeps it in position, and restores the focus when it closes.
#[component]
fn Popover(props: &PopoverProps) -> Html {
    let node = use_node_ref();
    let anchor = props.anchor;
    let position = {
        let node = node.clone();
        Rc::new(move || {
            node.cast::<HtmlElement>()
                .and_then(|card| place(&card, anchor))
        })
    };
    {
        let position = position.clone();
        use_effect(move || {
            position();
        });
    }
    // Runs after a key or a click that may close the card. If the card closes, the focus goes to the stage or, for a
    // keyboard user, back to the selected item.
    let ontoggle = {
        let position = position.clone();
        Callback::from(move |_: Event| _ = position())
    };
    let after = Rc::new(move |by_keys: bool| {
        let subject = find::<Element>(".stage .selected[tabindex]").filter(|_| by_keys);
        // The node of a message is replaced when it loses the selection, so remember its id.
        let flight = subject
            .as_ref()
            .and_then(|subject| subject.get_attribute("data-flight"));
        let position = position.clone();
        let settle = move || {
            let is_elsewhere = find::<Element>("input:focus, dialog[open]").is_some();
            // `position` returns `None` once the card is gone.
            if position().is_none() && !is_elsewhere {
                let again = flight.and_then(|id| find(&format!("[data-flight='{id}'][tabindex]")));
                match again.or(subject).filter(|subject| subject.is_connected()) {
                    Some(subject) => drop(subject.unchecked_ref::<HtmlElement>().focus()),
                    None => focus_stage(),
                }
            }
        };
        after_rendering(Box::new(settle));
    });
    let onkeydown = {
        let (after, dispatch) = (after.clone(), props.dispatch.clone());
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                event.stop_propagation();
                after(true);
                dispatch.dispatch(Action::View(ViewAction::Select(None)));
            }
        })
    };
    let onclick = Callback::from(move |event: MouseEvent| {
        // A click with `detail` 0 comes from a key.
        if closest(&event, "button").is_some() {
            after(event.detail() == 0);
        }
    });
    html! { <div ref={node} class="popover" {onkeydown} {onclick} {ontoggle}>{ props.card.clone() }</div> }
}

/// Puts the bar above the selected item, or below it if there is no room. An `Area` is a center with half a width and
/// half a height.
fn place(bar: &HtmlElement, anchor: Option<Area>) -> Option<()> {
    let stage = find::<Element>("svg.stage")?.get_bounding_client_rect();
    let middle = Area {
        at: Point {
            x: stage.width() / 2.0,
            y: stage.height() / 2.0,
        },
        w: 0.0,
        h: 0.0,
    };
    let Area { at, h, .. } = anchor.unwrap_or(middle);
    let (x, y) = (stage.left() + at.x, stage.top() + at.y);
    let (width, height) = window_size();
    let (wide, high) = (
        f64::from(bar.offset_width()),
        f64::from(bar.offset_height()),
    );
    let left = within(
        x - wide / 2.0,
        GAP,
        stage.right().max(wide + 2.0 * GAP).min(width) - wide - GAP,
    );
    let above = y - h - GAP - high;
    let top = if above >= stage.top().max(0.0) {
        above
    } else {
        y + h + GAP
    };
    let top = within(top, GAP, height - high - GAP);
    set_lengths(bar, &[("left", left), ("top", top)]);
    // The rest opens on the side of the bar that has more room, and scrolls if that is too little.
    if let Some(rest) = find::<HtmlElement>(".popover .rest[open] > div") {
        let (over, under) = (top - GAP, height - top - high - GAP);
        set_lengths(&rest, &[("max-height", over.max(under) - GAP)]);
        let (rest_wide, rest_high) = (
            f64::from(rest.offset_width()),
            f64::from(rest.offset_height()),
        );
        let top = if under >= over {
            top + high + 4.0
        } else {
            top - rest_high - 4.0
        };
        set_lengths(
            &rest,
            &[("left", (left + wide - rest_wide).max(GAP)), ("top", top)],
        );
    }
    Some(())
}
