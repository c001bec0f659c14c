//! Effects that run before the browser handles the next input.
//!
//! After a rendering that takes longer than a frame, Yew yields to the browser before it runs ordinary effects. A key
//! pressed in that gap would reach the page behind a dialog that is about to open, or go to a dialog that is about to
//! close. The hook here closes the gap.

use std::cell::Cell;
use std::rc::Rc;

use yew::prelude::*;

type Pending = Cell<Option<Box<dyn FnOnce()>>>;

/// Runs the effect after the first rendering, and after each one that changes `key`.
#[hook]
pub fn use_layout_effect<K: PartialEq + 'static>(key: K, effect: Box<dyn FnOnce()>) {
    let pending = use_memo(key, |_| {
        let pending = Rc::new(Pending::new(Some(effect)));
        // Also run the effect from a microtask, which runs as soon as Yew yields. The reference is weak, because a
        // later rendering may have replaced the effect by then.
        let weak = Rc::downgrade(&pending);
        yew::platform::spawn_local(async move {
            if let Some(pending) = weak.upgrade() {
                run(&pending);
            }
        });
        pending
    });
    use_effect(move || run(&pending));
}

fn run(pending: &Pending) {
    if let Some(effect) = pending.take() {
        effect();
    }
}
