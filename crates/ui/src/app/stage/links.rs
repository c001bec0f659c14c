//! The links between processes: whole, cut one way, or cut; and the sides of a split network.

use yew::prelude::*;

use crate::app::state::Thing;
use crate::base::ProcessId;
use crate::simulation::{Cluster, Roles, Setup, shorten_name};
use crate::view::barriers::barred;
pub(crate) use crate::view::barriers::talk;
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape, Way, px};
use crate::view::wall::Split;

/// From so many links on they are drawn as one, and are reached through the cards alone.
const MANY: usize = 80;

/// With more links than this, only those are drawn that are cut or of the selected process: a path
/// of a million lines keeps a browser busy for a minute.
const MOST: usize = 5_000;

/// The most clients whose links are drawn during a partition.
const LINKED_CLIENTS: usize = 4;

/// Whether only some links are drawn.
pub(super) fn are_many(setup: &Setup) -> bool {
    // There are few kinds of processes, however many processes there are.
    let mut kinds: Vec<(Roles, usize)> = Vec::new();
    let mut links = 0;
    for spec in &setup.processes {
        let others = kinds.iter().filter(|(roles, _)| talk(spec.roles, *roles));
        links += others.map(|(_, count)| count).sum::<usize>();
        match kinds.iter_mut().find(|(roles, _)| *roles == spec.roles) {
            Some((_, count)) => *count += 1,
            None => kinds.push((spec.roles, 1)),
        }
    }
    links > MOST
}

/// A line wherever messages can go: between proposers and acceptors, acceptors and learners.
pub(super) fn links(
    selected: Option<Thing>,
    setup: &Setup,
    cluster: &Cluster,
    split: &Split,
    figure: impl Fn(ProcessId) -> (Point, Shape),
) -> Html {
    let roles = |id: ProcessId| setup.spec(id).roles;
    let ids: Vec<ProcessId> = cluster
        .processes()
        .map(|(id, _)| id)
        .filter(|id| !cluster.is_retired(*id))
        .collect();
    let is_cut = |from, to| cluster.is_cut(from, to) || cluster.is_cut(to, from);
    let many = are_many(setup);
    // Every client has a link to every server, and those would hide the cluster. In a partition they show its side.
    let clients = ids.iter().filter(|&&id| roles(id).client).count();
    let shows_clients = split.sides.len() > 1 && clients <= LINKED_CLIENTS;
    let is_drawn = |from, to| match selected {
        _ if !many && (shows_clients || !roles(from).client && !roles(to).client) => true,
        Some(Thing::Process(id)) if many || roles(id).client => id == from || id == to,
        Some(Thing::Link(one, other)) if (one, other) == (from, to) => true,
        _ => is_cut(from, to),
    };
    let mut pairs = Vec::new();
    for (index, &from) in ids.iter().enumerate() {
        let others = ids[index + 1..].iter();
        let others = others.filter(|&&to| talk(roles(from), roles(to)) && is_drawn(from, to));
        // A partition of a crowd cuts more links than can be drawn.
        pairs.extend(
            others
                .map(|&to| (from, to))
                .take(MOST - pairs.len().min(MOST)),
        );
    }
    let way = |from, to| Way::between(figure(from), figure(to), 0.0);
    let mut whole = String::new();
    let mut cut = Vec::new();
    for &(from, to) in &pairs {
        let Way { start, end } = way(from, to);
        match (cluster.is_cut(from, to), cluster.is_cut(to, from)) {
            (false, false) => whole += &format!("M{start}L{end}"),
            // The wall says so.
            _ if split.parts(from, to) => {}
            (there, back) => cut.push((start, end, there, back)),
        }
    }
    let lost: String = cut
        .iter()
        .map(|(start, end, ..)| format!("M{start}L{end}"))
        .collect();
    let bars: String = cut.into_iter().map(barred).collect();
    // A line is too thin to be hit: a broad one, which is not seen, takes the pointer.
    let touch = |&(from, to): &(ProcessId, ProcessId)| {
        let Way { start, end } = way(from, to);
        let picked = selected == Some(Thing::Link(from, to));
        let name = |id| shorten_name(&setup.spec(id).name, 20);
        html! {
            <path key={format!("{}-{}", from.0, to.0)} class={classes!("touch", picked.then_some("selected"))}
                data-link={format!("{} {}", from.0, to.0)} d={format!("M{start}L{end}")}>
                <title>{ format!("Link between {} and {}", name(from), name(to)) }</title>
            </path>
        }
    };
    html! {
        <>
            <path class="whole" d={whole} />
            <path class="severed" d={lost} />
            <path class="bars" d={bars} />
            if pairs.len() < MANY {
                { for pairs.iter().map(touch) }
            }
        </>
    }
}

/// The wall between the sides of a split network.
pub(super) fn draw_split(
    split: &Split,
    figure: &dyn Fn(ProcessId) -> (Point, Shape),
    frame: Frame,
) -> Html {
    let Some((d, thick)) = split.path(figure, frame) else {
        return Html::default();
    };
    html! {
        <>
            <path class="wall" d={d.clone()} stroke-width={px(thick)} />
            <path class="wall stones" {d} stroke-width={px(thick - 2.0)} />
        </>
    }
}
