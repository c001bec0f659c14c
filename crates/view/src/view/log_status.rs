//! The status line of a Multi-Paxos run: who leads, how far the log is chosen, and what prevents progress.

use crate::base::ProcessId;
use crate::simulation::{Cluster, Names};

use super::log_table::{progress, slots_in_use};
use super::server::{Role, Status, shortfall};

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

/// Explains why the first leader or candidate that cannot reach a quorum makes no progress. Empty if there is none.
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
    contenders(cluster).find_map(explain).unwrap_or_default()
}

fn contenders(cluster: &Cluster) -> impl Iterator<Item = (ProcessId, Status)> {
    let all = cluster
        .processes()
        .filter_map(|(id, _)| Some((id, Status::of(cluster, id, None)?)));
    all.filter(|(_, status)| matches!(status.role, Role::Leader | Role::Candidate))
}

/// Says which membership change is chosen but not in force. Empty if there is none.
pub fn upcoming_change(cluster: &Cluster, names: &Names) -> String {
    let upcoming = cluster.membership().and_then(|all| all.upcoming());
    upcoming.map_or(String::new(), |next| {
        format!(
            "{} will vote from slot {} on. ",
            names.list(next.quorums.acceptors()),
            next.from
        )
    })
}
