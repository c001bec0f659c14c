//! Keeps the markup of each process until something that it shows changes: an event changes one process of many.

use std::rc::Rc;
use std::sync::Arc;

use yew::prelude::*;

use crate::app::browser::identity::{ByAddress, ByScenario};
use crate::app::browser::unchanged::Unchanged;
use crate::app::look::Look;
use crate::history::Run;
use crate::simulation::Process;
use crate::view::captions::SIDES;
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape};

use super::process::Figure;

/// Everything in a [`Figure`] that differs between processes, except the process's state.
type Inputs = (
    Point,
    Shape,
    Option<Arc<str>>,
    [bool; 5],
    usize,
    [f64; SIDES],
);

/// The drawings, by process ID.
#[derive(Default)]
pub(super) struct Drawings {
    /// What all of them depend on.
    shared: Option<(ByScenario, Frame, Vec<Arc<str>>)>,
    each: Vec<Option<(Process, Inputs, ByAddress<Html>)>>,
}

impl Drawings {
    /// Forgets the drawings unless they were made for the same scenario, values and layout.
    pub(super) fn keep_for(&mut self, run: &Run, frame: Frame) {
        let values = run.cluster().values().to_vec();
        let shared = Some((ByScenario(run.scenario().clone()), frame, values));
        if self.shared != shared {
            let each = vec![None; run.scenario().setup.processes.len()];
            *self = Self { shared, each };
        }
    }

    /// Returns the markup of a process.
    pub(super) fn draw(&mut self, figure: &Figure, look: &Look) -> Html {
        let Figure {
            id,
            process,
            point,
            shape,
            selected,
            ref planned,
            chooser,
            in_both,
            stranger,
            dim,
            room,
            reach,
            spec: _,
            quorums: _,
            frame: _,
        } = *figure;
        let marks = [selected, chooser, in_both, stranger, dim];
        let inputs = (point, shape, planned.clone(), marks, room, reach);
        let kept = &mut self.each[usize::from(id.0)];
        kept.take_if(|(state, known, _)| state != process || *known != inputs);
        let draw = || {
            (
                process.clone(),
                inputs,
                ByAddress(Rc::new(figure.draw(look))),
            )
        };
        let shown = kept.get_or_insert_with(draw).2.clone();
        html! { <Unchanged key={id.0} {shown} /> }
    }
}
