//! Mouse, touch and keyboard input, sent as W3C WebDriver actions.

use serde_json::{Value, json};

use crate::engine::Engine;
use crate::page::Page;
use crate::stage::Point;

/// The WebDriver codes of special keys.
pub mod key {
    pub const BACKSPACE: &str = "\u{e003}";
    pub const TAB: &str = "\u{e004}";
    pub const ENTER: &str = "\u{e007}";
    pub const CONTROL: &str = "\u{e009}";
    pub const ESCAPE: &str = "\u{e00c}";
    pub const PAGE_UP: &str = "\u{e00e}";
    pub const PAGE_DOWN: &str = "\u{e00f}";
    pub const END: &str = "\u{e010}";
    pub const HOME: &str = "\u{e011}";
    pub const LEFT: &str = "\u{e012}";
    pub const UP: &str = "\u{e013}";
    pub const RIGHT: &str = "\u{e014}";
    pub const DOWN: &str = "\u{e015}";
    pub const DELETE: &str = "\u{e017}";
    pub const SPACE: &str = " ";
}

/// A pointing device.
#[derive(Clone, Copy, Debug)]
pub enum Pointer {
    /// A mouse, with its primary button.
    Mouse,
    /// A finger on a touch screen.
    Touch,
}

/// The duration of each move of a drag, in milliseconds. It is long enough for the gesture to count as a drag.
const DRAG_MOVE_MILLIS: u32 = 60;

impl Page {
    /// Presses and releases a key.
    pub async fn press_key(&self, key: &str) {
        self.record_action(format!("presses the key {key:?}"));
        self.send_keyboard(vec![down(key), up(key)]).await;
    }

    /// Presses and releases `key` while a modifier key is down.
    pub async fn press_with_modifier(&self, modifier: &str, key: &str) {
        self.send_keyboard(vec![down(modifier), down(key), up(key), up(modifier)])
            .await;
    }

    /// Presses Tab until `reached` returns true, at most 100 times.
    pub async fn tab_until(&self, what: &str, mut reached: impl AsyncFnMut(&Page) -> bool) {
        self.record_action(format!("presses Tab until {what}"));
        for _ in 0..100 {
            self.send_keyboard(vec![down(key::TAB), up(key::TAB)]).await;
            let back = self.engine.refocus_page().await;
            back.expect("the browser gives the page the focus");
            if reached(self).await {
                return;
            }
        }
        panic!("pressed Tab 100 times without reaching: {what}");
    }

    /// Presses Tab until the control with this name has the focus. Opens the "More" menu first if the control is in
    /// that menu.
    pub async fn tab_to(&self, name: &str) {
        if self.is_in_menu(name).await {
            Box::pin(self.tab_to("More")).await;
            self.press_key(key::ENTER).await;
        }
        let what = format!("{name:?} has the focus");
        self.tab_until(&what, async |page| {
            let focused = page.focused_name().await;
            let reached = focused == name;
            page.record_action(format!("focuses {focused:?}"));
            reached
        })
        .await;
    }

    /// Like [`Page::tab_to`], for an action on a selected message. The dock may have a tool with the same name.
    pub async fn tab_to_action(&self, name: &str) {
        let is_action = "return document.activeElement.closest('.dock') === null";
        self.tab_until(
            &format!("the action {name:?} has the focus"),
            async |page| page.eval(is_action).await && page.focused_name().await == name,
        )
        .await;
    }

    /// Opens a tab of the panel with Tab and the arrow keys, and leaves the focus on it.
    pub async fn show_tab_by_key(&self, name: &str) {
        let on_tab = "return document.activeElement.matches('[role=tab]')";
        self.tab_until("a tab has the focus", async |page| page.eval(on_tab).await)
            .await;
        let is_open =
            "return document.activeElement.matches(`#tab-${arguments[0]}[aria-selected=true]`)";
        self.wait_until(&format!("the tab {name} is open"), async |page| {
            let is_reached: bool = page.eval_with(is_open, vec![name.into()]).await;
            if !is_reached {
                page.press_key(key::RIGHT).await;
            }
            is_reached
        })
        .await;
    }

    /// Clicks or taps at a point.
    pub async fn tap(&self, pointer: Pointer, at: Point) {
        self.record_action(format!("taps at {at:?} ({pointer:?})"));
        let actions = vec![
            move_to(at, 0),
            json!({ "type": "pointerDown", "button": 0 }),
            release(),
        ];
        self.send_pointer(pointer, actions).await;
    }

    /// Double-clicks at a point, slowly enough for the page to react to the first click.
    pub async fn double_click(&self, at: Point) {
        self.record_action(format!("double-clicks at {at:?}"));
        if let Engine::Chromium(chromium) = &*self.engine {
            return chromium
                .double_click(at.x, at.y)
                .await
                .expect("the browser takes the clicks");
        }
        let down = json!({ "type": "pointerDown", "button": 0 });
        let pause = json!({ "type": "pause", "duration": 150 });
        let actions = vec![
            move_to(at, 0),
            down.clone(),
            release(),
            pause,
            down,
            release(),
        ];
        self.send_pointer(Pointer::Mouse, actions).await;
    }

    /// Right-clicks at a point.
    pub async fn right_click(&self, at: Point) {
        self.record_action(format!("right-clicks at {at:?}"));
        // After a real right click, WebKit's driver delivers no more pointer clicks, even to later tests. So dispatch a
        // synthetic event there.
        if self.browser() == "webkit" {
            let script = "const [clientX, clientY] = arguments;
                const event = new MouseEvent('contextmenu', { bubbles: true, cancelable: true, button: 2, clientX, clientY });
                document.elementFromPoint(clientX, clientY).dispatchEvent(event);
                return null";
            return self.eval_with(script, vec![at.x.into(), at.y.into()]).await;
        }
        let [down, up] =
            ["pointerDown", "pointerUp"].map(|kind| json!({ "type": kind, "button": 2 }));
        self.send_pointer(Pointer::Mouse, vec![move_to(at, 0), down, up])
            .await;
    }

    /// Drags from one point to another.
    pub async fn drag(&self, pointer: Pointer, from: Point, to: Point) {
        self.record_action(format!("drags from {from:?} to {to:?} ({pointer:?})"));
        let part = |share: f64| Point {
            x: from.x + (to.x - from.x) * share,
            y: from.y + (to.y - from.y) * share,
        };
        let actions = vec![
            move_to(from, 0),
            json!({ "type": "pointerDown", "button": 0 }),
            move_to(part(0.1), DRAG_MOVE_MILLIS),
            move_to(part(0.5), DRAG_MOVE_MILLIS),
            move_to(to, DRAG_MOVE_MILLIS),
            release(),
        ];
        self.send_pointer(pointer, actions).await;
    }

    async fn send_pointer(&self, pointer: Pointer, actions: Vec<Value>) {
        let kind = match pointer {
            Pointer::Mouse => "mouse",
            Pointer::Touch => "touch",
        };
        let parameters = json!({ "pointerType": kind });
        self.perform_actions(json!([
            { "type": "pointer", "id": kind, "parameters": parameters, "actions": actions }
        ]))
        .await;
    }

    async fn send_keyboard(&self, actions: Vec<Value>) {
        self.perform_actions(json!([{ "type": "key", "id": "keyboard", "actions": actions }]))
            .await;
    }
}

fn down(key: &str) -> Value {
    json!({ "type": "keyDown", "value": key })
}

fn up(key: &str) -> Value {
    json!({ "type": "keyUp", "value": key })
}

fn move_to(to: Point, duration: u32) -> Value {
    let (x, y) = (to.x.round(), to.y.round());
    json!({ "type": "pointerMove", "origin": "viewport", "duration": duration, "x": x as i64, "y": y as i64 })
}

fn release() -> Value {
    json!({ "type": "pointerUp", "button": 0 })
}
