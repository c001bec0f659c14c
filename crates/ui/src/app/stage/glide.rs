//! Lets processes glide to their new positions when the layout changes. The whole scene is drawn for each frame of the
//! glide, so links, quorums and value fields move with the cards.

use std::sync::Arc;

use wasm_bindgen::prelude::*;
use yew::prelude::*;

use crate::app::browser::dom::prefers_reduced_motion;
use crate::simulation::Setup;
use crate::view::geometry::{Point, Way};
use crate::view::scene::Layout;

/// The duration of a glide, in milliseconds.
const DURATION: f64 = 220.0;
/// A larger cluster takes too long to draw for each frame.
const MAX_PROCESSES: usize = 24;

/// The current glide. Processes are known by name, because an edit may start a new run with other ids.
#[derive(Default)]
struct Glide {
    ways: Vec<(Arc<str>, Way)>,
    started: f64,
    /// The zoom and pan, which follow the pointer and must not lag.
    view: crate::view::frame::View,
}

impl Glide {
    /// Returns the share of the way that is behind, which slows toward the end.
    fn progress(&self, now: f64) -> f64 {
        let left = 1.0 - ((now - self.started) / DURATION).clamp(0.0, 1.0);
        1.0 - left * left * left
    }

    /// Heads for new positions, from wherever each process is now.
    fn aim(&mut self, targets: Vec<(Arc<str>, Point)>, now: f64, is_smooth: bool) {
        let progress = self.progress(now);
        let way = |(name, end): (Arc<str>, Point)| {
            let old = self.ways.iter().find(|(known, _)| *known == name);
            let start = match old {
                Some((_, old)) if is_smooth => old.at(progress),
                _ => end,
            };
            (name, Way { start, end })
        };
        self.ways = targets.into_iter().map(way).collect();
        self.started = now;
    }
}

/// Moves the processes of `layout` to where they are in this frame, and returns whether they are still moving. Unless
/// `is_wanted`, they jump.
#[hook]
pub(super) fn use_glide(layout: &mut Layout, setup: &Setup, is_wanted: bool) -> bool {
    let (glide, render) = (use_mut_ref(Glide::default), use_force_update());
    let was_wanted = use_mut_ref(|| false);
    let mut glide = glide.borrow_mut();
    let placement = layout.placement(&[]);
    let count = setup.processes.len();
    let targets = || {
        let ids = setup
            .ids()
            .filter(|&id| count <= MAX_PROCESSES && placement.is_on_stage(id));
        ids.map(|id| (&setup.spec(id).name, placement.figures[usize::from(id.0)].0))
    };
    let now = js_sys::Date::now();
    let keeps_view = std::mem::replace(&mut glide.view, layout.frame.view) == layout.frame.view;
    let is_smooth = was_wanted.replace(is_wanted) && is_wanted && keeps_view;
    if !targets().eq(glide.ways.iter().map(|(name, way)| (name, way.end))) {
        let targets = targets().map(|(name, at)| (name.clone(), at)).collect();
        glide.aim(targets, now, is_smooth && !prefers_reduced_motion());
    }
    let (progress, mut is_moving) = (glide.progress(now), false);
    for (name, way) in &glide.ways {
        if progress < 1.0
            && way.start != way.end
            && let Some(id) = setup.id_of(name)
        {
            layout.drag(id, layout.frame.place(way.at(progress)));
            is_moving = true;
        }
    }
    use_effect(move || {
        if is_moving && let Some(window) = web_sys::window() {
            let next = Closure::once_into_js(move || render.force_update());
            let _ = window.request_animation_frame(next.unchecked_ref());
        }
    });
    is_moving
}
