//! The palette, which adds a process on a click or a key, or by dragging it onto the *stage*, the picture of the
//! cluster.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use crate::app::browser::dom::contains;
use crate::base::i18n::translate;
use crate::base::t;
use crate::scenario::Place;
use crate::simulation::Roles;

use super::ghost::{Ghost, ghost};
use crate::app::browser::focus::focus_new;
use crate::app::stage::Positions;
use crate::app::stage::drag::screen;
use crate::app::state::{Action, ClusterAction, Dispatch, Editing, Page};
use crate::app::widgets::drawing::shared;
use crate::app::widgets::icon::{Icon, icon};
use crate::view::frame::Frame;
use crate::view::geometry::{Point, length};
use crate::view::scene::Layout;

/// The selector of the proposers' value fields.
pub const VALUE_FIELDS: &str = ".value-fields input";
/// A pointer that moves fewer pixels than this makes a click.
const SLACK: f64 = 6.0;

/// The props of [`Palette`].
#[derive(Clone, Properties, PartialEq)]
pub struct PaletteProps {
    pub page: Page,
    pub dispatch: Dispatch,
    /// The stage's SVG element, onto which processes are dropped.
    pub svg: NodeRef,
}

#[derive(Clone, Copy, PartialEq)]
struct Drag {
    roles: Roles,
    origin: Point,
    now: Point,
}

impl Drag {
    fn is_far(&self) -> bool {
        length(self.now.x - self.origin.x, self.now.y - self.origin.y) >= SLACK
    }
}

/// The state that the handlers of all buttons share, because events may come faster than renderings.
struct Handlers {
    drag: Rc<RefCell<Option<Drag>>>,
    /// Whether a drag has just ended, so that the click which follows it must be ignored.
    dropped: Rc<Cell<bool>>,
    /// The drawing of the dragged process.
    ghost: Rc<RefCell<Option<Ghost>>>,
    /// Whether the latest press came from a finger.
    is_touch: Rc<Cell<bool>>,
    render: UseForceUpdateHandle,
    props: PaletteProps,
}

impl Handlers {
    fn down(&self, roles: Roles, event: &PointerEvent) {
        self.dropped.set(false);
        self.is_touch.set(event.pointer_type() == "touch");
        if event.button() != 0 {
            return;
        }
        if let Some(target) = event.target_dyn_into::<Element>() {
            // Capture the pointer, so that the button keeps getting its events after the pointer has left the button.
            let _ = target.set_pointer_capture(event.pointer_id());
        }
        let origin = screen(event);
        let now = origin;
        *self.drag.borrow_mut() = Some(Drag { roles, origin, now });
        self.ghost.take();
    }

    fn pointer_move(&self, roles: Roles, event: &PointerEvent) {
        if let Some(drag) = &mut *self.drag.borrow_mut() {
            drag.now = screen(event);
            let mut drawn = self.ghost.borrow_mut();
            if drawn.is_none()
                && let Some(svg) = self.props.svg.cast::<Element>()
            {
                let area = svg.get_bounding_client_rect();
                let size = Frame::new(area.width(), area.height());
                *drawn = ghost(&self.props.page, roles, size);
            }
            self.render.force_update();
        }
    }

    fn up(&self, _: Roles, event: &PointerEvent) {
        let Some(drag) = self.drag.take() else { return };
        self.render.force_update();
        let now = screen(event);
        if !(Drag { now, ..drag }).is_far() {
            return;
        }
        self.dropped.set(true);
        let place = self.props.svg.cast::<Element>();
        let place = place.and_then(|svg| landing_place(&svg, &self.props.page, drag.roles, now));
        // A drop outside the stage cancels the drag.
        if place.is_some() {
            self.add(drag.roles, place);
        }
    }

    fn cancel(&self, _: Roles, _: &PointerEvent) {
        self.drag.take();
        self.render.force_update();
    }

    fn add(&self, roles: Roles, place: Option<Place>) {
        // A new proposer needs a value next, so focus its field. If the focus stayed on the button, typing would
        // trigger shortcuts. A phone's keyboard would cover the cluster, though.
        if roles == Roles::PROPOSER && !self.is_touch.take() {
            focus_new(VALUE_FIELDS);
        }
        let add = Action::Cluster(ClusterAction::Add(roles, place));
        self.props.dispatch.dispatch(add);
    }
}

/// A button for each kind of process that can be added.
#[component]
pub fn Palette(props: &PaletteProps) -> Html {
    let handlers = Rc::new(Handlers {
        drag: use_mut_ref(|| None::<Drag>),
        dropped: use_memo((), |()| Cell::new(false)),
        ghost: use_mut_ref(|| None),
        is_touch: use_memo((), |()| Cell::new(false)),
        render: use_force_update(),
        props: props.clone(),
    });
    let button = |roles: Roles, name: &'static str| {
        let handler = |what: fn(&Handlers, Roles, &PointerEvent)| {
            let handlers = handlers.clone();
            Callback::from(move |event: PointerEvent| what(&handlers, roles, &event))
        };
        let onclick = {
            let handlers = handlers.clone();
            Callback::from(move |event: MouseEvent| {
                // A click with `detail` 0 comes from a key, so it cannot be the end of a drag.
                if !handlers.dropped.replace(false) || event.detail() == 0 {
                    handlers.add(roles, None);
                }
            })
        };
        html! {
            <button key={name} type="button" class="place" aria-label={t!("Add {role}", role = name)} title={t!("Add {role}: press, or drag it onto the stage", role = name)}
                onpointerdown={handler(Handlers::down)} onpointermove={handler(Handlers::pointer_move)} onpointerup={handler(Handlers::up)} onpointercancel={handler(Handlers::cancel)} {onclick}>
                { icon(role_icon(roles)) }
                <span>{ name }</span>
            </button>
        }
    };
    let drag = handlers.drag.borrow().filter(Drag::is_far);
    let ghost = drag.zip(handlers.ghost.borrow().as_ref()).map(|(drag, ghost)| {
        let Point { x, y } = drag.now;
        let offset = Point {
            x: x - ghost.center.x,
            y: y - ghost.center.y,
        };
        html! {
            <svg class="ghost">
                <g class="stage" transform={format!("translate({offset})")}>
                    <g class="processes">{ for ghost.parts.iter().enumerate().map(|(key, part)| shared(key, part)) }</g>
                </g>
            </svg>
        }
    });
    let offered = props.page.profile().palette;
    html! {
        <div class="palette" role="group" aria-label={t!("Add a process")}>
            <b key="verb" aria-hidden="true">{ t!("dock" @ "Add") }</b>
            { for offered.iter().map(|&(roles, name)| button(roles, translate(name))) }
            // Always rendered, so that the buttons keep their nodes during a drag.
            <div key="ghost" aria-hidden="true">{ for ghost }</div>
        </div>
    }
}

/// Returns the icon that adds a process. It has the shape of the role on a crowded stage.
fn role_icon(roles: Roles) -> Icon {
    match roles {
        Roles::LEARNER => icondata_lu::LuDiamondPlus,
        _ if roles.acceptor => icondata_lu::LuCirclePlus,
        _ => icondata_lu::LuSquarePlus,
    }
}

/// Returns the place where a process dropped at this screen position lands, if that is on the stage.
fn landing_place(svg: &Element, page: &Page, roles: Roles, at: Point) -> Option<Place> {
    let area = svg.get_bounding_client_rect();
    contains(&area, at.x, at.y).then(|| {
        let Layout { frame, places, .. } = page.layout(Frame::new(area.width(), area.height()));
        let at = Point {
            x: at.x - area.left(),
            y: at.y - area.top(),
        };
        let positions = Positions::of(page, places.into());
        positions.landing(frame, (at, frame.shape(roles)), None)
    })
}
