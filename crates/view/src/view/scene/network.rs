//! Draws the network links between processes, with the partition that cuts them.

use std::rc::Rc;

use crate::base::{ProcessId, Roles, shorten_name, t};
use crate::protocol::Protocol;
use crate::simulation::{Cluster, Setup};
use crate::view::area::Area;
use crate::view::barriers::{barred, talk};
use crate::view::element::{Element, class_if};
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape, Way};
use crate::view::wall::{Split, Wall};

use super::partition::{self, Partition, Sign};

/// With this many links or more, links are no longer clickable. They can then be reached only through the panel of a
/// selected process.
const MAX_CLICKABLE_LINKS: usize = 80;

/// With more links than this, only the cut ones or those of the selected process are drawn. A path of a million lines
/// would keep a browser busy for a minute.
const MAX_LINKS: usize = 5_000;

/// Returns whether a cluster has so many links that only some are drawn.
pub fn has_too_many_links(setup: &Setup) -> bool {
    // Count by combination of roles, of which there are few, instead of by pair of processes.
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
    links > MAX_LINKS
}

/// The drawing of the network.
#[derive(Clone)]
pub struct DrawnNetwork {
    pub links: Rc<Element>,
    /// The line between the sides of a partition, and its straight pieces.
    pub divider: Rc<Element>,
    pub walls: Vec<Wall>,
    /// The signs of a partition, which are painted over the processes.
    pub signs: Rc<Element>,
    pub sign_areas: Vec<Area>,
}

/// Everything that the drawing of the network depends on, besides the scenario, the size of the picture and the cut
/// links.
#[derive(Clone, PartialEq)]
pub struct Network {
    pub figures: Vec<(Point, Shape)>,
    /// The processes that are drawn.
    pub ids: Vec<ProcessId>,
    /// The selected process, whose links are drawn even if other links are hidden.
    pub inspected: Option<ProcessId>,
    /// The selected link.
    pub link: Option<(ProcessId, ProcessId)>,
    /// The pairs of roles that exchange messages. An empty list means those of Paxos.
    pub roles: Vec<[Roles; 2]>,
}

impl Network {
    /// Draws the links and the partition.
    pub fn draw<P: Protocol>(
        &self,
        setup: &Setup,
        cluster: &Cluster<P>,
        frame: Frame,
    ) -> DrawnNetwork {
        let figure = |id: ProcessId| self.figures[usize::from(id.0)];
        let split = Split::among(cluster, &self.ids, figure, frame);
        let links = self.links(setup, &|from, to| cluster.is_cut(from, to), &split);
        let Partition { line, walls, signs } = partition::draw(&split, &self.figures, frame);
        DrawnNetwork {
            links: links.into(),
            divider: line.into(),
            walls,
            signs: Element::default()
                .with_all(signs.iter().map(Sign::draw))
                .into(),
            sign_areas: signs.iter().map(|sign| sign.area).collect(),
        }
    }

    /// Returns the pairs of processes whose links are drawn.
    fn pairs(
        &self,
        setup: &Setup,
        is_cut: &dyn Fn(ProcessId, ProcessId) -> bool,
    ) -> Vec<(ProcessId, ProcessId)> {
        let roles = |id: ProcessId| setup.spec(id).roles;
        let many = has_too_many_links(setup);
        // Every client has a link to every server, and drawing all of those would hide the cluster. Of those, and if
        // there are too many links, draw only the inspected process's, or else the selected and the cut ones.
        let is_drawn = |from, to| match self.inspected {
            _ if !many && !roles(from).client && !roles(to).client => true,
            Some(id) if many || roles(id).client => id == from || id == to,
            _ => self.link == Some((from, to)) || is_cut(from, to) || is_cut(to, from),
        };
        let is_linked = |a, b| match self.roles.is_empty() {
            true => talk(a, b),
            false => self.roles.contains(&[a, b]) || self.roles.contains(&[b, a]),
        };
        let mut pairs = Vec::new();
        for (index, &from) in self.ids.iter().enumerate() {
            let others = self.ids[index + 1..].iter();
            let others =
                others.filter(|&&to| is_linked(roles(from), roles(to)) && is_drawn(from, to));
            // Stop at `MAX_LINKS`, because a partition of a large cluster can cut more links than can be drawn.
            pairs.extend(others.map(|&to| (from, to)).take(MAX_LINKS - pairs.len()));
        }
        pairs
    }

    #[inline(never)]
    fn links(
        &self,
        setup: &Setup,
        is_cut: &dyn Fn(ProcessId, ProcessId) -> bool,
        split: &Split,
    ) -> Element {
        let pairs = self.pairs(setup, is_cut);
        let figure = |id: ProcessId| self.figures[usize::from(id.0)];
        let (mut whole, mut severed, mut bars) = (String::new(), String::new(), String::new());
        let mut targets = Element::default().page_only();
        for &(from, to) in &pairs {
            let Way { start, end } = Way::between(figure(from), figure(to), 0.0);
            let data = format!("M{start}L{end}");
            match (is_cut(from, to), is_cut(to, from)) {
                (false, false) => whole += &data,
                // The partition has a sign of its own, so its links need no bars. Too many of them would hide it.
                _ if split.parts(from, to) => {
                    let has_client = [from, to].iter().any(|&id| setup.spec(id).roles.client);
                    if pairs.len() < MAX_CLICKABLE_LINKS && !has_client {
                        severed += &data;
                    }
                }
                (there, back) => {
                    severed += &data;
                    bars += &barred((start, end, there, back));
                }
            }
            // A line is too thin to click, so add a wide invisible one.
            if pairs.len() < MAX_CLICKABLE_LINKS {
                let [first, second] = [from, to].map(|id| shorten_name(&setup.spec(id).name, 20));
                let title = Element::text(t!("Link between {first} and {second}"));
                let classes = ["touch", class_if(self.link == Some((from, to)), "selected")];
                let target =
                    Element::path(&classes, &data).set("data-link", format!("{} {}", from.0, to.0));
                targets = targets.with(target.with(Element::new("title", &[]).with(title)));
            }
        }
        let paths = [("whole", whole), ("severed", severed), ("bars", bars)];
        let paths = paths.map(|(class, data)| Element::path(&[class], &data));
        Element::default().with_all(paths).with(targets)
    }
}
