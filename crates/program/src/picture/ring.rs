//! Describes the servers and clients of a program that takes commands (it defines `request`), for drawing. They are
//! drawn as cards or small figures in a ring, and labeled with the result of the program's optional `status()`
//! function.

use paxos_sim::base::{Phrase, ProcessId, phrase};
use paxos_sim::simulation::{Cluster, Process};
use paxos_view::view::face::Tint;
use paxos_view::view::node::{Badge, Field, Node};

use super::variables::{BRIEF, used_variables, value, vote};
use crate::protocol::Programmed;
use crate::reply::Variable;
use crate::status::{Status, hue_of};
use crate::words::without_number;

/// Describes one process. Its figure has room for two lines of text below it.
pub fn describe(
    cluster: &Cluster<Programmed>,
    id: ProcessId,
    process: &Process<Programmed>,
) -> Node {
    let status = process.node.status.as_deref();
    let mut node = match status {
        Some(_) if !process.up => with_lines([vec![phrase!["down"]]].into_iter()),
        _ if !process.up => with_lines(
            [vec![phrase!["down"]]]
                .into_iter()
                .chain(variables(cluster, id)),
        ),
        _ if cluster.roles(id).client => {
            let command = process
                .node
                .wanted()
                .map(|it| vec![value(without_number(it))]);
            Node {
                role: Some("client"),
                ..with_lines([vec![phrase!["client"]]].into_iter().chain(command))
            }
        }
        Some(status) if !status.role.is_empty() => with_status(cluster, id, status),
        _ => with_lines(variables(cluster, id)),
    };
    node.emblem.get_or_insert((Tint::Nobody, Tint::Nobody));
    node
}

/// Returns a node that shows the first two of these lines. Each line is a list of alternative texts, longest first.
fn with_lines(mut lines: impl Iterator<Item = Vec<Phrase>>) -> Node {
    let field = |texts| Field::new("status", Some((Tint::Nobody, texts)));
    Node {
        activity: lines.next().unwrap_or_default(),
        fields: Vec::from_iter(lines.next().map(field)),
        ..Node::default()
    }
}

/// Returns the variables that have short values, each with and without its name. Fields of objects come last.
fn variables(cluster: &Cluster<Programmed>, id: ProcessId) -> impl Iterator<Item = Vec<Phrase>> {
    let is_short = |it: &&Variable| {
        *it.text.trim_matches('"') == *it.brief && it.brief.chars().count() <= BRIEF
    };
    let mut variables = used_variables(cluster, id);
    variables.sort_by_key(|it| it.name.trim_start_matches("disk.").contains('.'));
    variables.into_iter().filter(is_short).map(|it| {
        let (name, text) = (it.name.trim_start_matches("disk."), &it.brief);
        vec![value(&format!("{name} {text}")), value(text)]
    })
}

/// Describes a server by its role and term. A leader gets a warning if it cannot reach a majority.
fn with_status(cluster: &Cluster<Programmed>, id: ProcessId, status: &Status) -> Node {
    let (leads, hue) = (status.is_leader(), hue_of(&status.term));
    let is_stale = leads && !reaches_majority(cluster, id);
    let tint = hue.map_or(Tint::Nobody, |it| Tint::Vote(vote(it)));
    let title = format!("{} {}", status.role, status.term);
    let title = vec![
        phrase![title.trim_end().to_owned()],
        phrase![status.role.clone()],
    ];
    let term = (!status.term.is_empty()).then(|| (tint, vec![value(&status.term)]));
    let fault = is_stale.then(|| vec![phrase!["no\u{a0}quorum"]]);
    let badges = [
        leads.then_some(Badge::Leader),
        is_stale.then_some(Badge::Stale),
    ];
    Node {
        role: ["leader", "candidate", "follower"]
            .into_iter()
            .find(|it| *it == status.role),
        // The circle around the name has the term's color. It is filled only for a leader.
        emblem: Some((tint, if leads { tint } else { Tint::Nobody })),
        term: Some(Field::new("term", term)),
        badges: badges.into_iter().flatten().collect(),
        ..with_lines([title].into_iter().chain(fault))
    }
}

/// Returns whether a server can exchange messages with a majority, counting itself.
pub fn reaches_majority(cluster: &Cluster<Programmed>, id: ProcessId) -> bool {
    let servers = || cluster.processes().filter(|it| !cluster.roles(it.0).client);
    let reached = servers().filter(|&(other, it)| it.up && cluster.are_linked(id, other));
    2 * reached.count() > servers().count()
}
