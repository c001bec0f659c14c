//! A small standalone player, which draws and plays a run of any protocol that implements `Described`, without the rest
//! of the playground.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use paxos_scenario::history::Run;
use paxos_sim::simulation::Fact;
use wasm_bindgen::JsCast;
use yew::prelude::*;

use crate::app::browser::dom::{closest_attribute, document, on_typed, prefers_reduced_motion};
use crate::app::browser::identity::ByAddress;
use crate::app::browser::size::use_size;
use crate::app::playback::clock::Frames;
use crate::app::playback::painter::{Flight, Painter};
use crate::app::widgets::buttons::plain_button;
use crate::app::widgets::drawing::markup;
use crate::base::{ProcessId, t};
use crate::history::Position;
use crate::simulation::{Command, Millis};
use crate::view::description::{Described, Moment};
use crate::view::flights::CROWD;
use crate::view::frame::View;
use crate::view::pace::pace_until;
use crate::view::scene::message::Appearance;
use crate::view::scene::{self, Extent, Focus, Layout};

use crate::app::stage::canvas::{Listeners, Motion, stage_classes, use_layers};
use crate::app::stage::drag::Gestures;
use crate::app::stage::flights::MAX_DRAWN_MESSAGES;

/// Shows a run from its start, with controls to play, step and seek. Selecting a process offers to crash or restart it,
/// and Reset takes such changes back. The player goes into the element with the id `stage`, or else at the end of the
/// body.
///
/// The run may be of an [`Actors`](crate::protocol::actor::Actors) protocol. The document must link the playground's
/// `style.css`.
pub fn play<P: Described + 'static>(mut run: Run<P>) {
    let host = document().and_then(|document| {
        let host = document.create_element("div").ok()?;
        let parent = document
            .get_element_by_id("stage")
            .or_else(|| document.body().map(Into::into))?;
        parent.append_child(&host).ok().and(Some(host))
    });
    run.seek_to(Position::default());
    let shown = ByAddress(Rc::new(Shown {
        original: run.clone(),
        run: RefCell::new(run),
        instant: Rc::default(),
        is_playing: Cell::new(false),
        selected: Cell::new(None),
        painter: Rc::default(),
    }));
    let host = host.expect("`play` needs a document with a body");
    yew::Renderer::<Player<P>>::with_root_and_props(host, Props { shown }).render();
}

/// A run and the state of its playback.
struct Shown<P: Described> {
    run: RefCell<Run<P>>,
    /// The run as its author made it.
    original: Run<P>,
    /// The virtual time on screen, which moves on between events.
    instant: Rc<Cell<f64>>,
    is_playing: Cell<bool>,
    selected: Cell<Option<ProcessId>>,
    painter: Rc<Painter>,
}

impl<P: Described> Shown<P> {
    /// Advances playback by real milliseconds, and returns whether the scene has changed.
    fn advance(&self, passed: f64) -> bool {
        let mut run = self.run.borrow_mut();
        let Some(due) = run.next_due() else {
            // No event is left, so stop. Report a change if playback was running, so that the buttons are redrawn.
            return self.is_playing.replace(false);
        };
        let instant = self.instant.get() + passed * pace_until(&run, &|| Some(due));
        self.instant.set(instant.min(due.0 as f64));
        if instant >= due.0 as f64 {
            run.run_until(due);
        } else if !prefers_reduced_motion() {
            self.painter.animate(instant);
        }
        instant >= due.0 as f64
    }

    /// Pauses, and applies `change` to the run at the instant on screen.
    fn change(&self, change: &dyn Fn(&mut Run<P>)) {
        let mut run = self.run.borrow_mut();
        if self.is_playing.replace(false) {
            run.run_until(Millis(self.instant.get() as u64));
        }
        change(&mut run);
        self.instant.set(run.cluster().now().0 as f64);
    }
}

#[derive(Properties)]
struct Props<P: Described + 'static> {
    shown: ByAddress<Shown<P>>,
}

impl<P: Described> PartialEq for Props<P> {
    fn eq(&self, other: &Self) -> bool {
        self.shown == other.shown
    }
}

#[component]
fn Player<P: Described + 'static>(props: &Props<P>) -> Html {
    let (shown, svg, render) = (&props.shown.0, use_node_ref(), use_force_update());
    let (size, stage) = (use_size(&svg), use_mut_ref(scene::Stage::<P>::default));
    let (clocked, redraw) = (shown.clone(), render.clone());
    use_effect_with(shown.is_playing.get(), move |&is_playing| {
        let frame = move |passed| {
            if clocked.is_playing.get() && clocked.advance(passed) {
                redraw.force_update();
            }
        };
        let frames = is_playing.then(|| Frames::start(frame));
        move || drop(frames)
    });
    let run = shown.run.borrow();
    let (scenario, cluster) = (run.scenario(), run.cluster());
    let layout = Layout::of(scenario, cluster, size, Extent::Processes, View::default());
    let moment = Moment::new(&scenario.setup, cluster, layout.frame);
    let placement = layout.placement(&[]);
    let focus = Focus {
        inspected: shown.selected.get(),
        ..Focus::default()
    };
    let mut scene = stage.borrow_mut().scene(&moment, placement, focus);
    let is_still = !shown.is_playing.get() || prefers_reduced_motion();
    let flights = scene.flights(&moment, placement, MAX_DRAWN_MESSAGES, is_still);
    let routes = scene::message::routes(&moment, placement, &flights);
    let is_crowded = flights.len() > CROWD;
    let flights = flights.into_iter().map(|trajectory| Flight {
        appearance: Appearance::of(&trajectory, trajectory.labelled || !is_crowded),
        says: None,
        dim: false,
        trajectory,
    });
    let motion = Motion {
        flights: flights.collect(),
        routes,
        instant: shown.instant.clone(),
        is_still,
        ..Motion::default()
    };
    let crosses = scene.crosses(placement, &run, &|_, _| None);
    let listeners = selection(shown, &render);
    let layers = use_layers(&scene, placement, &shown.painter, motion, listeners);
    let mut events = run.events().iter().rev();
    let latest = events.find(|it| !matches!(it.fact, Fact::Sent(_) | Fact::Delivered(_)));
    let caption = latest.map_or(scenario.shown_title(), |it| {
        moment.names.fact(&it.fact).to_string()
    });
    html! {
        <div class="player">
            <svg ref={svg} class={classes!(stage_classes(layout.frame, &scene), is_still.then_some("still"))} role="group" aria-label={t!("Cluster")}>
                { layers }
                <g class="ghosts" aria-hidden="true">{ markup(&crosses) }</g>
            </svg>
            <p role="status">{ caption }</p>
            { controls(shown, &render) }
        </div>
    }
}

/// Returns the handlers with which a click, Enter or Space selects a process, and Escape deselects it.
fn selection<P: Described + 'static>(
    shown: &Rc<Shown<P>>,
    render: &UseForceUpdateHandle,
) -> Listeners {
    let (shown, render) = (shown.clone(), render.clone());
    let select = Callback::from(move |event: Event| {
        let name = closest_attribute(&event, "data-process");
        let id = name.and_then(|name| shown.run.borrow().scenario().setup.id_of(&name));
        let key = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key);
        event.prevent_default();
        let deselects = key.is_some_and(|key| key == "Escape");
        shown.selected.set(if deselects { None } else { id });
        render.force_update();
    });
    let pressed = select.clone();
    Listeners {
        process_keys: Callback::from(move |event: KeyboardEvent| {
            if matches!(event.key().as_str(), "Enter" | " " | "Escape") {
                pressed.emit(event.into());
            }
        }),
        processes: Gestures {
            click: select.reform(Event::from),
            ..Gestures::default()
        },
        ..Listeners::default()
    }
}

/// What a button does.
type Press<P> = Box<dyn Fn(&Shown<P>)>;

fn controls<P: Described + 'static>(shown: &Rc<Shown<P>>, render: &UseForceUpdateHandle) -> Html {
    let button = |label: String, act: Press<P>| {
        let (shown, render) = (shown.clone(), render.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            act(&shown);
            render.force_update();
        });
        plain_button(label.into(), onclick)
    };
    let toggle = |shown: &Shown<P>| {
        let was_playing = shown.is_playing.get();
        // Pressing Play at the end of the run starts it over.
        shown.change(&|run| {
            if !was_playing && run.next_due().is_none() {
                run.seek_to(Position::default());
            }
        });
        shown.is_playing.set(!was_playing);
    };
    let (seeking, redraw) = (shown.clone(), render.clone());
    let oninput = on_typed(move |time| {
        if let Ok(time) = time.parse() {
            seeking.change(&|run| match time {
                0 => run.seek_to(Position::default()),
                time => run.seek(Millis(time)),
            });
            redraw.force_update();
        }
    });
    let run = shown.run.borrow();
    let selected = shown.selected.get();
    let actions = selected.map(|id| P::actions(&run.scenario().setup, run.cluster(), id));
    let action = |(label, command): (String, Command)| {
        let apply = move |shown: &Shown<P>| {
            let was_playing = shown.is_playing.get();
            shown.change(&|run| run.apply(command.clone()));
            shown.is_playing.set(was_playing);
        };
        button(label, Box::new(apply))
    };
    let end = run.end().time.max(run.next_due().unwrap_or_default());
    html! {
        <div class="controls" role="group" aria-label={t!("Time")}>
            { button(t!("Step back").into(), Box::new(|shown| shown.change(&|run| _ = run.step_back()))) }
            { button(if shown.is_playing.get() { t!("Pause") } else { t!("Play") }.into(), Box::new(toggle)) }
            { button(t!("Step").into(), Box::new(|shown| shown.change(&|run| _ = run.step()))) }
            <input ref={shown.painter.scrubber.clone()} type="range" aria-label={t!("Position")} aria-valuetext={run.cluster().moment(run.cluster().now())} min="0" max={end.0.to_string()} {oninput} />
            <output class="time" ref={shown.painter.readout.clone()} aria-label={t!("Virtual time")} aria-live="off"></output>
            { button(t!("Reset").into(), Box::new(|shown| shown.change(&|run| *run = shown.original.clone()))) }
            { for actions.into_iter().flatten().map(action) }
        </div>
    }
}
