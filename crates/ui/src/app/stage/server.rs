//! The servers and clients of a Multi-Paxos cluster, drawn as [`server`](crate::view::server) lays them out.

use std::rc::Rc;

use yew::prelude::*;

use crate::app::browser::identity::{ByAddress, ByScenario};
use crate::app::browser::unchanged::Unchanged;
use crate::app::look::Look;
use crate::app::state::{Page, Thing};
use crate::base::ProcessId;
use crate::history::Run;
use crate::scenario::About;
use crate::simulation::{Cluster, ProcessSpec};
use crate::view::cards::{Cards, Form};
use crate::view::geometry::{Point, Shape, px};
use crate::view::server::{CROWN, Role, Status, TIMER_GAP};

use super::card::Drawer;
use super::process::shape;

/// Everything that the drawing of a process depends on, within one scenario.
#[derive(PartialEq)]
struct Server {
    status: Status,
    figure: (Point, Shape),
    selected: bool,
    stranger: bool,
    dim: bool,
}

/// Keeps each drawing until something that it shows changes.
#[derive(Default)]
pub(super) struct Servers {
    scenario: Option<ByScenario>,
    each: Vec<Option<(Server, ByAddress<Html>)>>,
}

impl Servers {
    /// Draws every process of the cluster, which may be what one of them knows of the run's.
    pub(super) fn draw(
        &mut self,
        page: &Page,
        run: &Run,
        cluster: &Cluster,
        figures: &[(Point, Shape)],
        look: &Look,
    ) -> Html {
        let scenario = Some(ByScenario(run.scenario().clone()));
        if self.scenario != scenario {
            let each = figures.iter().map(|_| None).collect();
            *self = Self { scenario, each };
        }
        let (viewer, about) = (page.seen_as(run), page.spotlight(run));
        let draw = |id: ProcessId| {
            let server = Server {
                status: Status::of(cluster, id, viewer)?,
                figure: figures[usize::from(id.0)],
                selected: page.selected == Some(Thing::Process(id)) || page.picked.contains(&id),
                stranger: viewer.is_some_and(|viewer| viewer != id),
                dim: !about.is_empty() && !about.contains(&About::Process(id)),
            };
            let kept = &mut self.each[usize::from(id.0)];
            kept.take_if(|(known, _)| *known != server);
            let (_, shown) = kept.get_or_insert_with(|| {
                let drawn = server.draw(id, run.scenario().setup.spec(id), look);
                (server, ByAddress(Rc::new(drawn)))
            });
            Some(html! { <Unchanged key={id.0} shown={shown.clone()} /> })
        };
        run.scenario().setup.ids().filter_map(draw).collect()
    }
}

impl Server {
    fn draw(&self, id: ProcessId, spec: &ProcessSpec, look: &Look) -> Html {
        let (Server { status, .. }, (at, outline)) = (self, self.figure);
        let face = status.face(&look.names, &spec.name, outline);
        let cards = Cards {
            form: Form::Wide,
            scale: 1.0,
        };
        let drawer = Drawer { look, cards, id };
        let state = if status.role == Role::Down {
            "down"
        } else {
            "up"
        };
        let conditions = classes!(
            "server",
            status.role.name(),
            status.is_stale().then_some("stale"),
            self.selected.then_some("selected"),
            self.stranger.then_some("stranger"),
            self.dim.then_some("dim"),
        );
        let shown = face
            .texts
            .iter()
            .find(|text| text.kind == "who")
            .map(|text| text.says.to_string());
        let mut label = vec![
            spec.shown(),
            status.title(&look.names).to_string(),
            status.waits.clone(),
        ];
        label.splice(..0, shown.filter(|shown| *shown != spec.shown()));
        label.retain(|part| !part.is_empty());
        let halo = match outline {
            Shape::Box(w, h) => Shape::Box(w + 6.0, h + 6.0),
            _ => Shape::Circle(outline.half_width() + TIMER_GAP + 4.0),
        };
        html! {
            <>
                <g class={classes!("process", conditions.clone())} role="button" tabindex="0" aria-label={label.join(", ")}
                    aria-pressed={self.selected.to_string()} data-process={spec.name.to_string()} data-state={state}
                    data-roles={spec.roles.names().collect::<Vec<_>>().join(" ")} data-role={status.role.name()}
                    transform={format!("translate({at})")}>
                    <title>{ spec.shown() }</title>
                    { shape("halo", halo) }
                    { shape("outline", outline) }
                    { drawer.face(&face) }
                    if status.role == Role::Leader {
                        <path class="crown" d={CROWN} transform={format!("translate(0 {})", px(-outline.half_height() - TIMER_GAP))} />
                    }
                </g>
                { drawer.words(&face, at, conditions) }
            </>
        }
    }
}
