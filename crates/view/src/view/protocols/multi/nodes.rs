//! Describes Multi-Paxos servers and clients as `Node`s, the form in which the drawing code sees a process.

use crate::base::i18n::translate;
use crate::base::{Ballot, Phrase, ProcessId, Token, phrase, t, tp};
use crate::protocol::multi::{self, Phase};
use crate::simulation::{Cluster, Names};
use crate::view::face::parts::Tint;
use crate::view::node::{Badge, Countdown, Field, Node};
use crate::view::protocols::single::ballot_texts;
use crate::view::server::{Role, Status, lease_ring};

/// Describes a process, as the process `viewer` knows it if one is given. Returns `None` unless the process runs
/// Multi-Paxos.
pub fn node(
    names: &Names,
    cluster: &Cluster,
    id: ProcessId,
    viewer: Option<ProcessId>,
) -> Option<Node> {
    let status = Status::of(cluster, id, viewer)?;
    let mut node = of_status(names, &status);
    let state = cluster.process(id)?.node.multi()?;
    // A promise survives a crash, so it can still be read.
    if status.role == Role::Down && viewer.is_none() {
        node.term = state
            .acceptor
            .as_ref()
            .map(|acceptor| term(names, acceptor.promised()));
    }
    let leader = state.leader.as_ref();
    // For a candidate, list the acceptors that have promised. The mere count remains as a shorter alternative.
    if let Some(Phase::Preparing { promised_by, .. }) = leader.map(|its| its.phase())
        && status.role == Role::Candidate
        && !status.has_fault()
        && let Some(field) = node.fields.first_mut()
    {
        let mut promisers = Vec::new();
        for id in promised_by.iter() {
            promisers.extend([Token::from(" "), names.process(id)]);
        }
        if !promisers.is_empty() {
            let who = Phrase(promisers.split_off(1));
            field
                .texts
                .splice(..0, [tp!("promised: {who}"), phrase!["✓ "].and(who)]);
        }
    }
    Some(node)
}

fn term(names: &Names, ballot: Option<Ballot>) -> Field {
    let content = ballot.map(|ballot| (Tint::Ballot(ballot), ballot_texts(names, ballot)));
    Field::new(t!("on a server’s card" @ "ballot"), content)
}

pub fn of_status(names: &Names, status: &Status) -> Node {
    let leads = status.role == Role::Leader;
    let tint = status.ballot.map_or(Tint::Nobody, Tint::Ballot);
    let badges = [
        leads.then_some(Badge::Leader),
        status.is_stale().then_some(Badge::Stale),
        status.has_fault().then_some(Badge::Fault),
    ];
    let mut node = Node {
        role: Some(status.role.name()),
        activity: vec![status.title(names), phrase![translate(status.role.name())]],
        emblem: Some((tint, if leads { tint } else { Tint::Nobody })),
        term: (status.role != Role::Down).then(|| term(names, status.ballot)),
        badges: badges.into_iter().flatten().collect(),
        ..Node::default()
    };
    let texts = Vec::from_iter(status.detail.texts().into_iter().map(|text| phrase![text]));
    if !texts.is_empty() {
        node.fields
            .push(Field::new("status", Some((Tint::Nobody, texts))));
    }
    node
}

/// Returns a line for each command that a client waits for, and one for the slots that a replica has executed.
pub fn lines(names: &Names, node: &multi::Node) -> Vec<Phrase> {
    let waits = node.client.iter().flat_map(|client| client.wanted());
    let mut lines: Vec<_> = waits
        .map(|it| tp!("waiting for {command}", command = names.value(it)))
        .collect();
    let executed = node.replica.as_ref().map_or(0, |its| its.executed());
    if executed > 0 {
        lines.push(tp!("has executed slots up to {slot}", slot = executed));
    }
    lines
}

/// Returns the countdown of a server's own lease, or else of the lease that it has granted to another server.
pub fn countdown(cluster: &Cluster, id: ProcessId) -> Option<Countdown> {
    let ring = lease_ring(cluster, id)?;
    Some(Countdown {
        kind: if ring.is_held { "lease" } else { "grant" },
        due: ring.due,
        full: ring.full,
    })
}

/// Returns whether a former member no longer takes part, so that it need not be drawn. It may still take part if a rule
/// about membership changes or leases is broken, or while it believes that it leads.
pub fn has_left(cluster: &Cluster, id: ProcessId) -> bool {
    let is_idle = |status: Status| matches!(status.role, Role::Removed | Role::Down);
    cluster.is_retired(id)
        && cluster.extensions().broken == Default::default()
        && Status::of(cluster, id, None).is_some_and(is_idle)
}

/// Returns the label of the button that fires a server's timer, if leaders send heartbeats.
pub fn timeout_label(node: &multi::Node) -> Option<&'static str> {
    let leader = node.leader.as_ref().filter(|it| it.has_heartbeats())?;
    Some(match leader.leads() {
        true => t!("Send heartbeat"),
        false => t!("Start election"),
    })
}
