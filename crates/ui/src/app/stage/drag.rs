//! Dragging a process on the *stage*, the picture of the cluster. The stage shows the process under the pointer at
//! once, but the page's state changes only when it is dropped.
//!
//! A `Place` is a position that is independent of the stage's size, and a `Frame` maps places to pixels. A *figure* is
//! the center and shape of a drawn process.

use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::sync::Arc;

use web_sys::Element;
use yew::prelude::*;

use crate::Active;
use crate::app::browser::dom::{closest, find, listen};
use crate::app::browser::focus::{VALUE_FIELD, after_rendering, focus_stage, start_typing};
use crate::app::sandbox::inspector::start_renaming;
use crate::app::state::{Action, ClusterAction, Dispatch, Page, StageItem, ViewAction};
use crate::base::ProcessId;
use crate::history::{RunId, Session};
use crate::scenario::Place;
use crate::simulation::Process;
use crate::view::description::Described as _;
use crate::view::frame::Frame;
use crate::view::free_place::landing;
use crate::view::geometry::{Point, Shape, length};

/// A pointer that moves fewer pixels than this makes a click.
const SLACK: f64 = 5.0;

#[derive(Clone, Debug)]
struct Drag {
    id: ProcessId,
    /// The run that the process belongs to.
    run: RunId,
    /// The process's name, to detect that another process has taken its id.
    name: Arc<str>,
    /// The id of the pointer that drags.
    pointer: i32,
    /// Where the pointer went down, on the screen.
    origin: Point,
    /// The vector from the pointer to the center of the process.
    offset: Point,
    /// Where the process is now, once the pointer has moved.
    place: Option<Place>,
    /// Whether the drag began on the value field, where a click is for typing.
    on_field: bool,
}

impl Drag {
    fn is_by(&self, event: &PointerEvent) -> bool {
        self.pointer == event.pointer_id()
    }
}

/// The pointer handlers for the group that contains all processes.
#[derive(Clone, Default)]
pub struct Gestures {
    pub down: Callback<PointerEvent>,
    pub pointer_move: Callback<PointerEvent>,
    pub up: Callback<PointerEvent>,
    pub cancel: Callback<PointerEvent>,
    pub click: Callback<MouseEvent>,
}

#[derive(Clone)]
pub(super) struct Dragging {
    /// The current drag. The handlers share it, because events may come faster than renderings.
    drag: Rc<RefCell<Option<Drag>>>,
    /// Whether the latest press was on the selected process.
    was_selected: Rc<Cell<bool>>,
    render: UseForceUpdateHandle,
    svg: NodeRef,
    frame: Frame,
    dispatch: Dispatch,
}

/// Lets processes be dragged and clicked.
#[hook]
pub(super) fn use_drag(svg: &NodeRef, frame: Frame, dispatch: &Dispatch) -> Dragging {
    let drag = use_mut_ref(|| None::<Drag>);
    use_scroll_lock(svg, &drag);
    Dragging {
        drag,
        was_selected: use_memo((), |()| Cell::new(false)),
        render: use_force_update(),
        svg: svg.clone(),
        frame,
        dispatch: dispatch.clone(),
    }
}

/// Keeps a finger that drags a process or a message from scrolling the page. The style sheet forbids that too, but
/// Chromium ignores the rule for SVG elements that have moved. An embed (`.figure`) is exempt, so that a finger on it
/// scrolls the host page. A swipe that partitions or pans is claimed too, or Chromium drops the next tap.
#[hook]
fn use_scroll_lock(svg: &NodeRef, drag: &Rc<RefCell<Option<Drag>>>) {
    let (svg, drag) = (svg.clone(), drag.clone());
    use_effect_with((), move |()| {
        let stage = svg.cast::<Element>();
        let own = stage.filter(|stage| !matches!(stage.closest(".figure"), Ok(Some(_))));
        let listener = own.map(|stage| {
            listen(&stage.clone(), "touchmove", move |event| {
                let is_on_message = closest(event, ".by-hand [data-flight]").is_some();
                if drag.borrow().is_some()
                    || is_on_message
                    || stage.matches(".parts, .close") == Ok(true)
                {
                    event.prevent_default();
                }
            })
        });
        move || drop(listener)
    });
}

impl Dragging {
    /// Returns the process of this run that is being dragged, and its current place.
    pub(super) fn dragged(&self, run: RunId) -> Option<(ProcessId, Place)> {
        let drag = self.drag.borrow();
        let drag = drag.as_ref().filter(|drag| drag.run == run)?;
        Some((drag.id, drag.place?))
    }

    /// Returns the pointer handlers for all processes.
    pub(super) fn gestures(&self, positions: &Positions) -> Gestures {
        let shared = Rc::new((self.clone(), positions.clone()));
        let handler = |what: fn(&Dragging, &Positions, &PointerEvent)| {
            let shared = shared.clone();
            Callback::from(move |event: PointerEvent| what(&shared.0, &shared.1, &event))
        };
        // Also handle clicks, because screen readers and voice control send a click without pointer events.
        let click = {
            let shared = shared.clone();
            Callback::from(move |event: MouseEvent| {
                // The first click may have applied a tool instead of selecting the process.
                let renames = event.detail() == 2
                    && shared.0.was_selected.get()
                    && find::<Element>(".rename").is_some();
                if renames {
                    after_rendering(Box::new(start_renaming));
                }
                // `up` has already handled a pointer's single click, whose `detail` is 1.
                if (event.detail() == 0 || renames)
                    && let Some((id, ..)) = shared.1.target_of(&event)
                {
                    shared.0.select(id);
                }
            })
        };
        Gestures {
            down: handler(Self::down),
            pointer_move: handler(Self::pointer_move),
            up: handler(Self::up),
            cancel: handler(Self::cancel),
            click,
        }
    }

    fn down(&self, positions: &Positions, event: &PointerEvent) {
        // A second finger does not take over the drag.
        let hit = positions.target_of(event);
        let hit = hit.filter(|_| event.button() == 0 && event.is_primary());
        let Some((id, place, group)) = hit else {
            return;
        };
        // In a field that is being edited, dragging selects text, so do not drag the process.
        if group.matches("input:focus").unwrap_or_default() {
            return;
        }
        self.was_selected
            .set(group.matches(".selected") == Ok(true));
        // Capture on the group, because its children may be replaced during the drag.
        let _ = group.set_pointer_capture(event.pointer_id());
        let pointer = on_stage(&self.svg, event);
        let (center, _) = positions.figure(self.frame, id, place);
        *self.drag.borrow_mut() = Some(Drag {
            id,
            run: positions.run(),
            name: positions.name(id),
            pointer: event.pointer_id(),
            origin: screen(event),
            // Keep the grab offset, so that the process's center does not jump to the pointer.
            offset: Point {
                x: center.x - pointer.x,
                y: center.y - pointer.y,
            },
            place: None,
            on_field: group.has_attribute("data-owner"),
        });
    }

    fn pointer_move(&self, positions: &Positions, event: &PointerEvent) {
        let mut drag = self.drag.borrow_mut();
        // End a drag whose `pointerup` event was lost, as happens if the process's node is removed.
        let is_over =
            |drag: &mut Drag| drag.is_by(event) && (event.buttons() == 0 || !positions.has(drag));
        if drag.take_if(is_over).is_some() {
            return self.render.force_update();
        }
        let Some(drag) = drag.as_mut().filter(|drag| drag.is_by(event)) else {
            return;
        };
        let now = screen(event);
        let moved = length(now.x - drag.origin.x, now.y - drag.origin.y);
        if drag.place.is_none() && moved < SLACK {
            return;
        }
        let pointer = on_stage(&self.svg, event);
        drag.place = Some(self.frame.place(Point {
            x: pointer.x + drag.offset.x,
            y: pointer.y + drag.offset.y,
        }));
        self.render.force_update();
    }

    fn up(&self, positions: &Positions, event: &PointerEvent) {
        let drag = self.drag.borrow_mut().take_if(|drag| drag.is_by(event));
        let Some(drag) = drag.filter(|drag| positions.has(drag)) else {
            return;
        };
        match drag.place {
            Some(place) => {
                // The press has focused the card or its field, where the next key would act without any sign of it.
                focus_stage();
                let figure = positions.figure(self.frame, drag.id, place);
                let place = positions.landing(self.frame, figure, Some(drag.id));
                self.dispatch
                    .dispatch(Action::Cluster(ClusterAction::Move(drag.id, place)));
            }
            None if drag.on_field => {}
            None => {
                // On a phone, the keyboard would cover a run in progress.
                let has_begun = !positions.session.borrow().run().is_fresh();
                if !(has_begun && event.pointer_type() == "touch") {
                    after_rendering(Box::new(|| _ = start_typing(VALUE_FIELD)));
                }
                self.select(drag.id)
            }
        }
    }

    fn cancel(&self, _: &Positions, event: &PointerEvent) {
        // The browser has taken over the pointer, for example to scroll, so the process returns to its place.
        self.drag.borrow_mut().take_if(|drag| drag.is_by(event));
        self.render.force_update();
    }

    fn select(&self, id: ProcessId) {
        let item = Some(StageItem::Process(id));
        self.dispatch
            .dispatch(Action::View(ViewAction::Select(item)));
    }
}

/// The places of the processes as last drawn, for hit testing. The session may have changed since.
#[derive(Clone)]
pub struct Positions {
    session: Rc<RefCell<Session>>,
    places: Rc<Vec<Place>>,
}

impl Positions {
    /// Pairs the page's processes with these places.
    pub fn of(page: &Page, places: Rc<Vec<Place>>) -> Self {
        let session = page.session.clone();
        Self { session, places }
    }

    /// Returns the process that an event targets, with its place and its node.
    pub(super) fn target_of(&self, event: &Event) -> Option<(ProcessId, Place, Element)> {
        let group = closest(event, "[data-process], [data-owner]")?;
        let name = group
            .get_attribute("data-process")
            .or_else(|| group.get_attribute("data-owner"))?;
        let session = self.session.borrow();
        let id = session.run().scenario().setup.id_of(&name)?;
        let place = *self.places.get(usize::from(id.0))?;
        Some((id, place, group))
    }

    /// Returns the center and shape with which a process is drawn at this place.
    fn figure(&self, frame: Frame, id: ProcessId, place: Place) -> (Point, Shape) {
        let shape = frame.shape(self.session.borrow().run().scenario().setup.spec(id).roles);
        (frame.kept_inside(frame.point(place), shape), shape)
    }

    /// Returns the place where a dropped figure lands, clear of all other figures. `moved` is the figure's process, or
    /// `None` for a new process.
    pub fn landing(&self, frame: Frame, figure: (Point, Shape), moved: Option<ProcessId>) -> Place {
        let all = self.figures(frame).into_iter();
        let others = all.filter(|&(id, _)| Some(id) != moved).map(|(_, it)| it);
        landing(frame, figure, &Vec::from_iter(others))
    }

    /// Returns the center and shape of each process on the stage.
    pub(super) fn figures(&self, frame: Frame) -> Vec<(ProcessId, (Point, Shape))> {
        let all = (0..).map(ProcessId).zip(self.places.iter());
        let there = all.filter(|&(id, _)| self.is(id, |_| true));
        there
            .map(|(id, &place)| (id, self.figure(frame, id, place)))
            .collect()
    }

    /// Returns the id of the shown run.
    fn run(&self) -> RunId {
        self.session.borrow().run().id()
    }

    /// Returns whether the dragged process still exists.
    fn has(&self, drag: &Drag) -> bool {
        self.run() == drag.run && self.name(drag.id) == drag.name
    }

    /// Returns the name of a process, or an empty string if it does not exist.
    fn name(&self, id: ProcessId) -> Arc<str> {
        let session = self.session.borrow();
        let processes = &session.run().scenario().setup.processes;
        let spec = processes.get(usize::from(id.0));
        spec.map_or_else(|| "".into(), |spec| spec.name.clone())
    }

    /// Returns whether the process is on the stage and satisfies the predicate.
    pub(super) fn is(&self, id: ProcessId, so: fn(&Process) -> bool) -> bool {
        let session = self.session.borrow();
        let cluster = session.run().cluster();
        cluster.process(id).is_some_and(so) && !Active::has_left(cluster, id)
    }
}

/// Returns the pointer's position in the window.
pub fn screen(event: &web_sys::MouseEvent) -> Point {
    Point {
        x: f64::from(event.client_x()),
        y: f64::from(event.client_y()),
    }
}

/// Converts the pointer's position to the coordinates of an SVG element.
pub fn on_stage(svg: &NodeRef, event: &web_sys::MouseEvent) -> Point {
    let Point { x, y } = screen(event);
    let Some(svg) = svg.cast::<Element>() else {
        return Point { x, y };
    };
    let area = svg.get_bounding_client_rect();
    // With a `viewBox`, the drawing is scaled to fit, and centered.
    let view_box = svg.get_attribute("viewBox").unwrap_or_default();
    let mut size = view_box.split(' ').skip(2).filter_map(crate::base::decimal);
    let (width, height) = size
        .next()
        .zip(size.next())
        .unwrap_or((area.width(), area.height()));
    let by = (area.width() / width).min(area.height() / height);
    Point {
        x: (x - area.left() - area.width() / 2.0) / by + width / 2.0,
        y: (y - area.top() - area.height() / 2.0) / by + height / 2.0,
    }
}
