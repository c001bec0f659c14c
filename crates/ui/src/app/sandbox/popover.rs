//! Positions the *card*, which is the popover of the selected process, network link or message, beside that item. The
//! *stage* is the picture of the cluster.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::view::address::Controls;
use crate::view::area::Area;
use crate::view::geometry::{Point, within};

use super::cards::{link_card, message_card};
use super::inspector::inspector;
use crate::app::browser::dom::{closest, find, set_lengths, window_size};
use crate::app::browser::focus::{after_rendering, focus_stage};
use crate::app::state::{Action, Dispatch, Page, StageItem, ViewAction};

/// The gap between the card and the selected item, and between the card and the edge of the window, in pixels.
const GAP: f64 = 10.0;

/// Draws the card, if something is selected. `anchor` is the selection's area on the stage.
pub fn popover(page: &Page, dispatch: &Dispatch, anchor: Option<Area>) -> Html {
    let is_shown = page.has_card() && !page.teaching.presents && page.embed != Some(Controls::None);
    let Some(item) = page.stage.selected.filter(|_| is_shown) else {
        return Html::default();
    };
    let card = match item {
        StageItem::Process(id) => inspector(page, dispatch, id),
        StageItem::Message(id) => message_card(page, dispatch, id),
        StageItem::Link(one, other) => link_card(page, dispatch, one, other),
    };
    html! { <Popover {item} {anchor} {card} dispatch={dispatch.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct PopoverProps {
    item: StageItem,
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
        use_effect_with((props.item, anchor), move |_| {
            position();
        });
    }
    // Runs after a key or a click that may close the card. If the card closes, the focus goes to the stage or, for a
    // keyboard user, back to the selected item.
    let resize = position.clone();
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
        } else if closest(&event, "summary").is_some() {
            // A section is about to expand or collapse, so position the card again afterward.
            let position = resize.clone();
            Timeout::new(0, move || {
                position();
            })
            .forget();
        }
    });
    html! { <div ref={node} class="popover" {onkeydown} {onclick}>{ props.card.clone() }</div> }
}

/// Puts the card beside the selected item, or below or above it in a narrow window. An `Area` is a center with half a
/// width and half a height.
fn place(card: &HtmlElement, anchor: Option<Area>) -> Option<()> {
    let on_screen = |element: &Element| {
        let rect = element.get_bounding_client_rect();
        let (w, h) = (rect.width() / 2.0, rect.height() / 2.0);
        let at = Point {
            x: rect.left() + w,
            y: rect.top() + h,
        };
        Area { at, w, h }
    };
    let stage = on_screen(&find("svg.stage")?);
    let Area { at, w, h } = match anchor {
        Some(area) => Area {
            at: Point {
                x: area.at.x + stage.at.x - stage.w,
                y: area.at.y + stage.at.y - stage.h,
            },
            ..area
        },
        None => Area {
            w: 0.0,
            h: 0.0,
            ..stage
        },
    };
    let (width, height) = window_size();
    // Keep the card off a lesson's caption beside the stage.
    let caption = find::<Element>(".side .story")
        .map(|card_element| card_element.get_bounding_client_rect().left());
    let width = caption.filter(|left| *left > stage.at.x).unwrap_or(width);
    // Keep the card below the toolbar.
    let ceiling = find::<Element>(".toolbar")
        .map_or(0.0, |bar| bar.get_bounding_client_rect().bottom())
        + GAP;
    set_lengths(card, &[("max-height", height - ceiling - GAP)]);
    let card_area = on_screen(card);
    let (wide, high) = (2.0 * card_area.w, 2.0 * card_area.h);
    let (right, left) = (at.x + w + GAP, at.x - w - GAP - wide);
    let (below, above) = (at.y + h + GAP, at.y - h - GAP - high);
    // Keep the card above the playback controls below the stage, if it fits there.
    let floor = (stage.at.y + stage.h + 60.0).min(height - GAP);
    // Try the right side, then the left, then below, and then above.
    let (x, y) = match () {
        () if right + wide < width => (right, at.y - 40.0),
        () if left > 0.0 => (left, at.y - 40.0),
        () if below + high < floor || above < ceiling => (at.x - card_area.w, below),
        () => (at.x - card_area.w, above),
    };
    let lengths = [
        ("left", within(x, GAP, width - wide - GAP)),
        (
            "top",
            within(
                y,
                ceiling,
                if y == below { height - GAP } else { floor } - high,
            ),
        ),
    ];
    set_lengths(card, &lengths);
    Some(())
}
