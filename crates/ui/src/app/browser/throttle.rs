//! Throttles updates for components that need not render at every simulation event.

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::app::state::{Mode, Playback};

/// The interval between updates of a list or a diagram, in milliseconds. A busy cluster has an event in every frame,
/// which is too fast to read.
pub const READABLE: f64 = 250.0;

/// Returns the latest `Playback` state while paused. During playback, returns a copy that is up to `interval`
/// milliseconds old.
#[hook]
pub fn use_throttled(latest: &Playback, interval: f64) -> Playback {
    let shown = use_mut_ref(|| (latest.clone(), f64::NEG_INFINITY));
    let waiting = use_mut_ref(|| None::<Timeout>);
    let render = use_force_update();
    let now = js_sys::Date::now();
    let mut shown = shown.borrow_mut();
    let left = shown.1 + interval - now;
    if latest.mode != Mode::Playing || left <= 0.0 {
        *shown = (latest.clone(), now);
        waiting.take();
    } else if shown.0 != *latest {
        let again = move || render.force_update();
        let mut waiting = waiting.borrow_mut();
        waiting.get_or_insert_with(|| Timeout::new(left as u32 + 1, again));
    }
    shown.0.clone()
}
