//! Builds the *scene*, the drawing of the cluster at one moment, and reuses the parts that have not changed since the
//! previous scene.
//!
//! The *stage* is the area in which the scene is drawn. A *card* is a box that lists a process's state, and Multi-Paxos
//! servers stand in a *ring*.

use std::rc::Rc;
use std::sync::Arc;

use crate::base::{ProcessId, ProcessSet, Value};
use crate::protocol::Invariant;
use crate::scenario::About;
use crate::simulation::Process;
use crate::view::area::Area;
use crate::view::captions;
use crate::view::description::{Described, Moment, Placement};
use crate::view::element::Element;
use crate::view::flights::layout::{Flight, lay_out};
use crate::view::floor::{Floor, taken};
use crate::view::frame::Frame;
use crate::view::geometry::Point;
use crate::view::hues::Hues;
use crate::view::node::{Countdown, Node};
use crate::view::style::Style;
use crate::view::wall::Wall;

use super::annotations::{self, Timer};
use super::crowd::{DrawOptions, Figure};
use super::network::{DrawnNetwork, Network, has_too_many_links};
use super::process;

/// The layers of a scene, from the bottom up. Timers and messages are painted between `Processes` and `Tags`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Layer {
    /// The divider of a partition.
    Boundary,
    /// The network links.
    Links,
    /// The rings around the members of quorums.
    Quorums,
    /// The lines from a vote to the proposer that adopts it (*threads*), which pass behind cards.
    Threads,
    /// The processes.
    Processes,
    /// The labels and signs of quorums, and the signs of a partition.
    Tags,
    /// The labels of threads, and the captions of processes that have no card.
    Words,
}

impl Layer {
    /// Returns the CSS class of the group that holds its items.
    pub fn class(self) -> &'static str {
        match self {
            Layer::Quorums => "quorum",
            Layer::Boundary => "islands",
            Layer::Links => "links",
            Layer::Processes => "processes",
            Layer::Tags => "tags",
            Layer::Threads => "threads",
            Layer::Words => "top-words",
        }
    }
}

/// One thing in a scene. Its layer and index identify it in every scene of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Item {
    /// Its layer.
    pub layer: Layer,
    /// The id of a process, or another number that is unique in its layer.
    pub index: u16,
    /// Its drawing. For a process or the network, this is the same `Rc` for as long as the drawing does not change.
    pub drawing: Rc<Element>,
}

/// The stage at one moment.
pub struct Scene {
    /// Everything that does not move between events, in painting order.
    pub items: Vec<Item>,
    /// The bars of timers and leases.
    pub timers: Vec<Timer>,
    /// The areas that have text, which messages keep clear of.
    pub written: Vec<Area>,
    /// Those of them that are labels in the open, which messages have to pass.
    pub labels: Vec<Area>,
    /// Whether two different values are chosen, which violates agreement.
    pub is_split: bool,
    /// The members of the quorum that is outlined.
    pub outlined: Vec<ProcessId>,
    pub(super) walls: Vec<Wall>,
}

impl Scene {
    /// Returns the areas of the processes and of all text, which labels must not cover.
    pub fn taken(&self, placement: Placement) -> Vec<Area> {
        taken(placement.figures, &self.written)
    }

    /// Lays out the first `most` messages. If playback is paused (`is_still`), each gets a resting position at which
    /// its label can be read. Otherwise only held ones do.
    pub fn flights<P: Described>(
        &self,
        moment: &Moment<P>,
        placement: Placement,
        most: usize,
        is_still: bool,
    ) -> Vec<Flight<Style>> {
        lay_out(
            moment,
            most,
            placement,
            &self.written,
            &self.walls,
            is_still,
        )
    }
}

/// The user's selection, and what the current caption is about.
#[derive(Clone, Copy, Default)]
pub struct Focus<'a> {
    /// The process whose details panel the user has opened.
    pub inspected: Option<ProcessId>,
    /// Further selected processes.
    pub picked: &'a [ProcessId],
    /// The selected network link.
    pub link: Option<(ProcessId, ProcessId)>,
    /// The processes and messages to highlight. If there are any, all other processes are dimmed.
    pub spotlight: &'a [About],
}

/// The input from which a process was drawn, which is the key of its cached drawing.
enum Source<P: Described> {
    /// Its state, the value that the script will have it propose, and whether it is stuck. In a large cluster,
    /// comparing these is faster than describing each process.
    State(Process<P>, Option<Arc<str>>, bool),
    /// Its description. Multi-Paxos servers need this key, because their description also depends on the other servers.
    Description(Node),
}

/// The cached drawing of a process, with its key.
type CachedProcess<P> = ((Source<P>, DrawOptions), [Rc<Element>; 2]);
/// The cached drawings of the boundary and the links, with their key.
type CachedNetwork = ((Network, Vec<Arc<ProcessSet>>), DrawnNetwork);

/// Builds the scenes of one scenario.
pub struct Stage<P: Described> {
    /// The frame and the texts of the proposed values for which all cached drawings were made.
    shared: Option<(Frame, Vec<Arc<str>>)>,
    processes: Vec<Option<CachedProcess<P>>>,
    network: Option<CachedNetwork>,
}

impl<P: Described> Default for Stage<P> {
    fn default() -> Self {
        Self {
            shared: None,
            processes: Vec::new(),
            network: None,
        }
    }
}

impl<P: Described> Stage<P> {
    /// Builds the scene of a moment.
    pub fn scene(&mut self, moment: &Moment<P>, placement: Placement, focus: Focus) -> Scene {
        let Placement { frame, figures, .. } = placement;
        self.prepare_cache(moment, placement);
        let ids = moment.cluster.processes().map(|(id, _)| id);
        let ids: Vec<_> = ids.filter(|id| placement.is_on_stage(*id)).collect();

        let network = self.network(moment, placement, focus, &ids);
        let mut floor = Floor::without_quorums(moment.cluster, frame, figures);
        floor.written.extend(&network.sign_areas);
        let marking = floor.mark(frame, P::marked_quorums(moment, placement));
        let taken = floor.taken();
        let threads = P::threads(moment, placement, &taken);
        // If a thread's label has no room, leave the label out, since the table of ballots shows the same information.
        let mut labeled = threads.clone();
        labeled.retain(|thread| taken.iter().all(|it| thread.area.covers(it) == 0.0));
        let hues = Hues(moment.setup);
        let item = |layer, drawing| Item {
            layer,
            index: 0,
            drawing,
        };
        let mut items = vec![
            item(Layer::Boundary, network.divider),
            item(Layer::Links, network.links),
            item(
                Layer::Quorums,
                annotations::outlines(hues, &floor, marking).into(),
            ),
            item(Layer::Threads, annotations::threads(&threads).into()),
        ];
        let mut words = Vec::new();
        for &id in &ids {
            let options = options(moment, id, frame, &floor, focus);
            if let Some([figure, above]) = self.process(moment, frame, id, options) {
                let item = |layer, drawing| Item {
                    index: id.0,
                    ..item(layer, drawing)
                };
                items.push(item(Layer::Processes, figure));
                words.extend((!above.children.is_empty()).then(|| item(Layer::Words, above)));
            }
        }
        items.push(item(
            Layer::Tags,
            annotations::tags(hues, &floor, frame, marking).into(),
        ));
        items.push(Item {
            index: 1,
            ..item(Layer::Tags, network.signs)
        });
        items.append(&mut words);
        items.extend((!labeled.is_empty()).then(|| Item {
            index: u16::MAX,
            ..item(
                Layer::Words,
                annotations::thread_labels(hues, &labeled).into(),
            )
        }));
        let mut labels = Vec::from_iter(labeled.iter().map(|thread| thread.area));
        let mut written = floor.written;
        written.extend(&labels);
        labels.extend(floor.tags.iter().map(|tag| tag.area));
        Scene {
            items,
            timers: timers(moment, placement, &ids),
            written,
            labels,
            is_split: moment.cluster.failure(Invariant::Agreement).is_some(),
            outlined: Vec::from_iter(floor.partial_quorums.into_iter().flat_map(|it| it.members)),
            walls: network.walls,
        }
    }

    /// Drops the cached drawings if the frame or the values have changed.
    fn prepare_cache(&mut self, moment: &Moment<P>, Placement { frame, figures, .. }: Placement) {
        // In a ring, a process's cache key is its description, which already has the values as text. So skip the list
        // of values, which for a replicated log is too long to compare.
        let values = if frame.has_ring() {
            &[]
        } else {
            moment.cluster.values()
        };
        // Adding a value changes no existing drawing, unless another value is now shortened otherwise.
        match &mut self.shared {
            Some((known, texts)) if *known == frame && values.starts_with(texts) => {
                let (names, earlier) = (moment.names, moment.names.knowing(texts));
                let differs = |value| names.value_text(value) != earlier.value_text(value);
                if values.len() > texts.len() && (0..texts.len() as u32).map(Value).any(differs) {
                    self.processes.clear();
                }
                texts.extend_from_slice(&values[texts.len()..]);
            }
            _ => {
                *self = Self::default();
                self.shared = Some((frame, values.to_vec()));
            }
        }
        self.processes.resize_with(figures.len(), || None);
    }

    fn network(
        &mut self,
        Moment { setup, cluster, .. }: &Moment<P>,
        Placement { frame, figures, .. }: Placement,
        focus: Focus,
        ids: &[ProcessId],
    ) -> DrawnNetwork {
        let network = Network {
            figures: figures.to_vec(),
            ids: ids.to_vec(),
            roles: P::links(cluster).to_vec(),
            // Ignore the selection unless it changes which links are drawn. Otherwise every click would redraw all
            // links.
            inspected: focus
                .inspected
                .filter(|&id| setup.spec(id).roles.client || has_too_many_links(setup)),
            link: focus.link,
        };
        let key = (network, cluster.cuts().to_vec());
        self.network.take_if(|(known, _)| *known != key);
        let (_, drawings) = self.network.get_or_insert_with(|| {
            let drawn = key.0.draw(setup, cluster, frame);
            (key, drawn)
        });
        drawings.clone()
    }

    fn process(
        &mut self,
        moment: &Moment<P>,
        frame: Frame,
        id: ProcessId,
        options: DrawOptions,
    ) -> Option<[Rc<Element>; 2]> {
        let process = moment.cluster.process(id)?;
        let described = frame
            .has_ring()
            .then(|| P::describe_node(moment, id, process));
        let planned = frame.cards().and_then(|_| moment.cluster.planned_value(id));
        let is_stuck = described.is_none() && P::is_stuck(moment, id);
        let cached = &mut self.processes[usize::from(id.0)];
        cached.take_if(|((source, known), _)| {
            *known != options
                || match source {
                    Source::State(state, value, was_stuck) => {
                        state != process || value.as_ref() != planned || *was_stuck != is_stuck
                    }
                    Source::Description(node) => Some(&*node) != described.as_ref(),
                }
        });
        let (_, drawing) = cached.get_or_insert_with(|| {
            let (source, node, lines) = match described {
                Some(node) => (Source::Description(node.clone()), node, Vec::new()),
                None => (
                    Source::State(process.clone(), planned.cloned(), is_stuck),
                    P::describe_node(moment, id, process),
                    P::lines(moment, id, process),
                ),
            };
            let figure = Figure {
                id,
                spec: moment.setup.spec(id),
                hues: Hues(moment.setup),
                frame,
                is_up: process.up,
                node,
                lines,
                options,
            };
            ((source, options), process::draw(&figure).map(Rc::new))
        });
        Some(drawing.clone())
    }
}

fn options<P: Described>(
    moment: &Moment<P>,
    id: ProcessId,
    frame: Frame,
    floor: &Floor,
    focus: Focus,
) -> DrawOptions {
    let figure = floor.figures[usize::from(id.0)];
    // Finding the room for captions compares each process with all others, so do it only for the small shapes that need
    // it: not for cards or a ring.
    let (room, reach) = match frame.has_captions() && frame.cards().is_none() && !frame.has_ring() {
        true => (
            captions::lines(floor.figures, figure, false)
                .min(captions::lines_above(frame.height, figure)),
            captions::reach(floor.figures, figure),
        ),
        false => Default::default(),
    };
    let lease = frame.server_card().and_then(|_| P::countdown(moment, id));
    DrawOptions {
        at: figure.0,
        shape: figure.1,
        is_selected: focus.inspected == Some(id) || focus.picked.contains(&id),
        is_remote: moment.is_remote(id),
        lease: lease
            .filter(|countdown| countdown.is_lease())
            .map(|countdown| countdown.kind),
        is_dim: !focus.spotlight.is_empty() && !focus.spotlight.contains(&About::Process(id)),
        room,
        reach,
    }
}

/// Returns the bars of each Multi-Paxos server: for its timeout, and for any other countdown.
fn timers<P: Described>(moment: &Moment<P>, placement: Placement, ids: &[ProcessId]) -> Vec<Timer> {
    let mut timers = Vec::new();
    if !placement.frame.has_ring() {
        return timers;
    }
    for &id in ids.iter().filter(|&&id| !moment.cluster.roles(id).client) {
        let around = Area::around(placement.figures[usize::from(id.0)]);
        let due = moment.cluster.process(id).and_then(Process::retries_at);
        let timeout = due.map(|due| Countdown {
            kind: "timeout",
            due: due.0 as f64,
            // A full bar stands for twice `retry.timeout`, which is the longest that a first timeout can be.
            full: 2.0 * moment.setup.retry.timeout.0 as f64,
        });
        for countdown in timeout.into_iter().chain(P::countdown(moment, id)) {
            let area = bar_area(placement.frame, around, countdown);
            timers.push(Timer { area, countdown });
        }
    }
    timers
}

/// Returns the bar of a countdown. Without a card, a timeout is below the server's circle, and a lease is inside it.
fn bar_area(frame: Frame, server: Area, countdown: Countdown) -> Area {
    let Area { at, w, h } = server;
    let (bar, scale) = match frame.server_card() {
        Some(card) => (card.bar(countdown.is_lease()), card.scale),
        None => {
            let (y, w) = if countdown.is_lease() {
                (0.58 * h, 0.5 * w)
            } else {
                (h + 5.0, 0.8 * w)
            };
            (
                Area {
                    at: Point { x: 0.0, y },
                    w,
                    h: 1.75,
                },
                1.0,
            )
        }
    };
    Area {
        at: Point {
            x: at.x + bar.at.x * scale,
            y: at.y + bar.at.y * scale,
        },
        w: bar.w * scale,
        h: bar.h * scale,
    }
}
