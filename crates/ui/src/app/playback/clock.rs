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
use yew::{UseReducerHandle, hook, use_effect_with, use_memo, use_mut_ref};

use super::painter::Painter;
use crate::app::browser::dom::is_hidden;
use crate::app::browser::identity::ByAddress;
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
        // Timers keep firing in a hidden page, and Firefox still gives it about one frame a second.
        if is_hidden() {
            return;
        }
        let page = rendered.borrow().clone();
        // After an action, this clock keeps running until the rendering and its effects replace it. Ignore any tick in
        // between.
        let page = page
            .filter(|(page, now)| *now == wanted && page.time.latest_mode.get() == page.time.mode);
        let Some((page, _)) = page else {
            return;
        };
        let allowed = |passed| Some(painter.as_ref()?.allowed(passed));
        let frame = frame.and_then(allowed).or(frame);
        match page.tick(frame) {
            Some(action) => dispatch.dispatch(action),
            None => animate(page.shown_instant()),
        }
    };
    use_effect_with(wanted, move |&(clock, _)| {
        let running = match clock {
            Clock::Stopped => (None, None),
            Clock::Timer(interval) => (Some(Interval::new(interval, move || tick(None))), None),
            Clock::Frames => (None, Some(Frames::start(move |passed| tick(Some(passed))))),
        };
        move || drop(running)
    });
}

/// Returns a painter that the page's clock drives.
#[hook]
pub fn use_painter(page: &UseReducerHandle<Page>) -> ByAddress<Painter> {
    let painter = use_memo((), |()| Painter::default());
    let moved = painter.clone();
    let animate = Rc::new(move |instant| moved.animate(instant));
    use_clock(Some(page), &page.dispatcher(), None, animate);
    ByAddress(painter)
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
