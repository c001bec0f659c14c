//! Throttles updates for components that need not render at every simulation event.

use std::cell::Cell;

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::app::state::{Mode, Playback};

/// The interval between updates of a list or a diagram, in milliseconds. A busy cluster has an event in every frame,
/// which is too fast to read.
pub const READABLE: f64 = 250.0;

/// The least time between the updates of two components, in milliseconds. They take turns, so that no single frame has
/// to render them all.
const TURN: f64 = 12.0;

thread_local! {
    /// When the last component took its turn.
    static LAST_TURN: Cell<f64> = const { Cell::new(f64::NEG_INFINITY) };
}

/// Returns the latest `Playback` state while paused. During playback, returns a copy that is about `interval`
/// milliseconds old at most.
#[hook]
pub fn use_throttled(latest: &Playback, interval: f64) -> Playback {
    let shown = use_mut_ref(|| (latest.clone(), f64::NEG_INFINITY));
    // The timer for the next update, and when it fires.
    let waiting = use_mut_ref(|| None::<(Timeout, f64)>);
    let render = use_force_update();
    let now = js_sys::Date::now();
    let mut shown = shown.borrow_mut();
    let due = (shown.1 + interval).max(LAST_TURN.get() + TURN);
    if latest.mode != Mode::Playing || due <= now {
        *shown = (latest.clone(), now);
        waiting.take();
        LAST_TURN.set(now);
    } else if shown.0 != *latest && waiting.borrow().as_ref().is_none_or(|&(_, at)| at <= now) {
        let timer = Timeout::new((due - now) as u32 + 1, move || render.force_update());
        waiting.replace(Some((timer, due)));
    }
    shown.0.clone()
}
