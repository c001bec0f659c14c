//! The status line of a Multi-Paxos run: who leads, how far the log is chosen, and what prevents progress.

use crate::base::{ProcessId, ProcessSet};
use crate::simulation::{Cluster, Names};

use super::log_table::{progress, slots_in_use};
use super::server::{Role, Status};

/// The most servers whose trouble is explained at once.
const EXPLAINED: usize = 2;

/// Returns how far the log is chosen.
pub fn chosen_slots(cluster: &Cluster) -> String {
    progress((1..=slots_in_use(cluster)).map(|slot| (slot, cluster.chosen_in(slot).is_some())))
}

/// Returns who leads. This changes less often than the log, so it suits a cluster that never stops.
pub fn leadership(cluster: &Cluster, names: &Names) -> String {
    let connected = |&(id, _): &(ProcessId, Status)| shortfall(cluster, id, Role::Leader).is_none();
    let leader = contenders(cluster)
        .filter(|(_, status)| status.role == Role::Leader)
        .filter(connected);
    if let Some((id, _)) = leader.max_by_key(|(_, status)| status.ballot) {
        return format!("{} is the leader.", names.name(id));
    }
    let mut roles = contenders(cluster).map(|(_, status)| status.role);
    match roles.find(|role| *role == Role::Candidate) {
        Some(_) => "An election is under way.".into(),
        None => "Waiting for an election timer to run out.".into(),
    }
}

/// Explains why a leader or candidate that cannot reach a quorum makes no progress. Empty if there is none.
pub fn minorities(cluster: &Cluster, names: &Names) -> String {
    let explain = |(id, status): (ProcessId, Status)| {
        let (have, need) = shortfall(cluster, id, status.role)?;
        let (name, what) = (
            names.name(id),
            if status.role == Role::Leader {
                "votes"
            } else {
                "promises"
            },
        );
        Some(format!(
            "{name} can get only {have} of the {need} {what} it needs."
        ))
    };
    let all: Vec<String> = contenders(cluster)
        .filter_map(explain)
        .take(EXPLAINED)
        .collect();
    all.join(" ")
}

fn contenders(cluster: &Cluster) -> impl Iterator<Item = (ProcessId, Status)> {
    let all = cluster
        .processes()
        .filter_map(|(id, _)| Some((id, Status::of(cluster, id, None)?)));
    all.filter(|(_, status)| matches!(status.role, Role::Leader | Role::Candidate))
}

/// Returns how much of its quorum a server can reach and how much it needs, if that is too little.
fn shortfall(cluster: &Cluster, id: ProcessId, role: Role) -> Option<(u16, u16)> {
    let is_linked = |other| !cluster.is_cut(id, other) && !cluster.is_cut(other, id);
    let reached = cluster
        .processes()
        .filter(|&(other, its)| its.up && cluster.roles(other).acceptor && is_linked(other));
    let reached: ProcessSet = reached.map(|(other, _)| other).collect();
    let quorum = match role {
        Role::Leader => cluster.quorums().votes(),
        _ => cluster.quorums().promises(),
    };
    (!quorum.is_filled_by(&reached)).then(|| quorum.count(&reached))
}
