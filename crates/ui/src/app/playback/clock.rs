//! The clock, which advances the displayed time during playback.
//!
//! There is one loop of animation frames, which runs only during playback or a single step. Each frame advances the
//! time, and the `Painter` sets the messages' positions directly in the DOM; Yew renders only when a simulation event
//! occurs. If the user prefers reduced motion, there are no frames: a timer executes one event after another, and
//! messages stand still in between. While playback waits for the user to read a lesson's caption, there is also only a
//! timer.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_timers::callback::Interval;
use wasm_bindgen::prelude::*;
use yew::{hook, use_effect_with, use_mut_ref};

use super::painter::Painter;
use crate::app::state::{Clock, Dispatch, Page};

/// The maximum real time that one frame can count for, in milliseconds, so that playback does not jump after the page
/// was hidden.
const LONGEST_FRAME: f64 = 100.0;

/// Runs the kind of clock that `Page::clock` asks for. `animate` draws an instant between two events. The painter may
/// pause playback while the pointer is on a message.
#[hook]
pub fn use_clock(
    page: Option<&Page>,
    dispatch: &Dispatch,
    painter: Option<Rc<Painter>>,
    animate: Rc<dyn Fn(f64)>,
) {
    let dispatch = dispatch.clone();
    // The shown caption is part of the effect's key, so that the timer restarts and each caption gets its whole reading
    // time.
    let wanted = page.map_or((Clock::Stopped, None), |page| {
        (page.clock(), page.notes.shown)
    });
    let rendered = use_mut_ref(|| None);
    rendered.replace(page.map(|page| (Rc::new(page.clone()), wanted)));
    let tick = move |frame: Option<f64>| {
        let page = rendered.borrow().clone();
        // After an action, this clock keeps running until the rendering and its effects replace it. Ignore any tick in
        // between.
        let page = page
            .filter(|(page, now)| *now == wanted && page.time.latest_mode.get() == page.time.mode);
        let Some((page, _)) = page else {
            return;
        };
        let frame = frame.map(|passed| {
            painter
                .as_ref()
                .map_or(passed, |painter| painter.allowed(passed))
        });
        match page.tick(frame) {
            Some(action) => dispatch.dispatch(action),
            None => animate(page.shown_instant()),
        }
    };
    use_effect_with(wanted, move |&(clock, _)| {
        let running = match clock {
            Clock::Stopped => (None, None),
            Clock::Timer(interval) => {
                let timer = Interval::new(interval, move || {
                    if !is_hidden() {
                        tick(None);
                    }
                });
                (Some(timer), None)
            }
            Clock::Frames => {
                // Firefox still gives a hidden page about one frame a second. Ignore those.
                let frame = move |passed| {
                    if !is_hidden() {
                        tick(Some(passed));
                    }
                };
                (None, Some(Frames::start(frame)))
            }
        };
        move || drop(running)
    });
}

/// Returns whether the page is hidden, for example in a background tab.
fn is_hidden() -> bool {
    let document = window().document();
    document.is_some_and(|document| document.hidden())
}

fn window() -> web_sys::Window {
    web_sys::window().expect("the page runs in a window")
}

/// A running loop of animation frames. Dropping it stops the loop.
pub struct Frames(Rc<Loop>);

type Callback = Closure<dyn FnMut(f64)>;

struct Loop {
    callback: RefCell<Option<Callback>>,
    pending: Cell<i32>,
}

impl Frames {
    /// Calls back in every frame with the real milliseconds since the previous one.
    pub fn start(callback: impl Fn(f64) + 'static) -> Self {
        let this = Rc::new(Loop {
            callback: RefCell::new(None),
            pending: Cell::new(0),
        });
        // A weak reference, so that the loop does not keep itself alive after the handle is dropped.
        let weak = Rc::downgrade(&this);
        let mut before = None;
        let closure = Closure::new(move |now: f64| {
            let Some(this) = weak.upgrade() else { return };
            let passed = before.map_or(0.0, |before| now - before);
            before = Some(now);
            this.request();
            callback(passed.clamp(0.0, LONGEST_FRAME));
        });
        *this.callback.borrow_mut() = Some(closure);
        this.request();
        Self(this)
    }
}

impl Loop {
    fn request(&self) {
        if let Some(callback) = &*self.callback.borrow() {
            let function = callback.as_ref().unchecked_ref();
            if let Ok(id) = window().request_animation_frame(function) {
                self.pending.set(id);
            }
        }
    }
}

impl Drop for Frames {
    fn drop(&mut self) {
        let _ = window().cancel_animation_frame(self.0.pending.get());
    }
}
