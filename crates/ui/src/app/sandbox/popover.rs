//! Positions the bar of the selected process, network link or message next to that item.

use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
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
/// The area in square pixels that a row of actions may hide before a column is preferred.
const COLUMN_COST: u32 = 1_500;
/// How many times worse it is to hide the selected item than anything else.
const ITEM_WEIGHT: f64 = 1_000.0;

/// The areas of the selected item and of all processes and resting messages, on the stage.
#[derive(Clone, PartialEq)]
pub struct Anchor {
    pub item: Area,
    pub taken: Vec<Area>,
}

/// Draws the bar, if something is selected. `has_fields` says that values are typed on the stage.
pub fn popover(page: &Page, dispatch: &Dispatch, anchor: Option<Anchor>, has_fields: bool) -> Html {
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
    anchor: Option<Anchor>,
    card: Html,
    dispatch: Dispatch,
}

/// Wraps a card, keeps it in position, and restores the focus when it closes.
#[component]
fn Popover(props: &PopoverProps) -> Html {
    let node = use_node_ref();
    let anchor = props.anchor.clone();
    let previous = use_mut_ref(|| None);
    let bar = node.clone();
    let position = Rc::new(move || place(&bar.cast::<HtmlElement>()?, anchor.as_ref()));
    {
        let (position, node) = (position.clone(), node.clone());
        let has_moved = previous.replace(props.anchor.clone()) != props.anchor;
        use_effect(move || {
            // The hint below a field changes the card's height, which must not move the field while it is in use.
            if has_moved || find::<Element>(".popover .propose:focus-within").is_none() {
                position();
            }
            // The event of a section that opens does not bubble.
            let capture = EventListenerOptions::run_in_capture_phase();
            let listener = node.get().map(|bar| {
                EventListener::new_with_options(&bar, "toggle", capture, move |_| _ = position())
            });
            move || drop(listener)
        });
    }
    // Runs after a key or a click that may close the card. If the card closes, the focus goes to the stage or, for a
    // keyboard user, back to the selected item.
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
    html! { <div ref={node} class="popover" {onkeydown} {onclick}>{ props.card.clone() }</div> }
}

/// Puts the bar next to the selected item, where it hides the least. Without an anchor, it stays where it is.
fn place(bar: &HtmlElement, anchor: Option<&Anchor>) -> Option<()> {
    let stage = find::<Element>("svg.stage")?.get_bounding_client_rect();
    let Some(anchor) = anchor else {
        return Some(());
    };
    let size_of = |it: &HtmlElement| (f64::from(it.offset_width()), f64::from(it.offset_height()));
    let lay_out = |is_column| {
        let _ = bar.toggle_attribute_with_force("data-column", is_column);
        let (wide, high) = size_of(bar);
        anchor.least_covering((wide / 2.0, high / 2.0), (stage.width(), stage.height()))
    };
    // The actions stand in a row, unless a column hides much less.
    let (column, mut area) = (lay_out(true), lay_out(false));
    if anchor.cost(&column) + COLUMN_COST < anchor.cost(&area) {
        area = lay_out(true);
    }
    let (at, wide, high) = (area.at, 2.0 * area.w, 2.0 * area.h);
    let (width, height) = window_size();
    let left = within(stage.left() + at.x - wide / 2.0, GAP, width - wide - GAP);
    let top = within(stage.top() + at.y - high / 2.0, GAP, height - high - GAP);
    set_lengths(bar, &[("left", left), ("top", top)]);
    // The rest opens on the side of the bar that has more room, and scrolls if that is too little.
    if let Some(rest) = find::<HtmlElement>(".popover .rest[open] > div") {
        let (over, under) = (top - GAP, height - top - high - GAP);
        set_lengths(&rest, &[("max-height", over.max(under) - GAP)]);
        let (rest_wide, rest_high) = size_of(&rest);
        let top = if under >= over {
            top + high + 4.0
        } else {
            top - rest_high - 4.0
        };
        let left = (left + wide - rest_wide).max(GAP);
        set_lengths(&rest, &[("left", left), ("top", top)]);
    }
    Some(())
}

impl Anchor {
    /// Returns how much a bar in this area hides, in square pixels.
    fn cost(&self, area: &Area) -> u32 {
        let covered = self.taken.iter().map(|other| area.covers(other));
        (ITEM_WEIGHT * area.covers(&self.item) + covered.sum::<f64>()) as u32
    }

    /// Places a box with this half width and half height above, below or beside the item, wherever it hides the least
    /// and stays on the stage.
    fn least_covering(&self, (w, h): (f64, f64), (width, height): (f64, f64)) -> Area {
        let item = self.item;
        let (across, down) = (item.w + GAP + w, item.h + GAP + h);
        let beside = [0.0, item.h, -item.h].map(|dy| [(across, dy), (-across, dy)]);
        let sides = [&[(0.0, -down), (0.0, down)], beside.as_flattened()].concat();
        let areas = sides.into_iter().map(|(dx, dy)| Area {
            at: Point {
                x: within(item.at.x + dx, w + GAP, width - w - GAP),
                y: within(item.at.y + dy, h, height - h),
            },
            w,
            h,
        });
        areas.min_by_key(|area| self.cost(area)).unwrap_or(item)
    }
}
