//! The status line of a Multi-Paxos run: who leads, how far the replicated log is chosen, and what prevents progress.

use crate::base::{ProcessId, ProcessSet, t};
use crate::simulation::{Cluster, Names, Refusal};

use super::log_table::{progress, slots_in_use};
use super::server::{Role, Status, shortfall};

/// Returns a sentence that says which slots are chosen.
pub fn chosen_slots(cluster: &Cluster) -> String {
    progress((1..=slots_in_use(cluster)).map(|slot| (slot, cluster.chosen_in(slot).is_some())))
}

/// Returns a sentence that names both commands of the first slot in which two are chosen. The servers may no longer
/// show both, because later votes overwrite earlier ones.
#[doc(hidden)]
pub fn conflicting_commands(cluster: &Cluster, names: &Names) -> Option<String> {
    // Without a violation there is no need to look at every slot.
    cluster.invariants().find_map(|(_, failure)| failure)?;
    let conflict = |slot| Some((slot, cluster.conflict_in(slot)?));
    let (slot, votes) = (1..=slots_in_use(cluster)).find_map(conflict)?;
    let [first, second] = votes.map(|vote| {
        let (value, ballot) = (names.value_text(vote.value), names.ballot_text(vote.ballot));
        t!("“{value}” in {ballot}")
    });
    Some(t!("Slot {slot} has chosen {first} and {second}."))
}

/// Returns the leader with the highest ballot among those that can reach a quorum.
#[doc(hidden)]
pub fn leader(cluster: &Cluster) -> Option<ProcessId> {
    let connected = |&(id, _): &(ProcessId, Status)| shortfall(cluster, id, Role::Leader).is_none();
    let leaders = contenders(cluster)
        .filter(|(_, status)| status.role == Role::Leader)
        .filter(connected);
    Some(leaders.max_by_key(|(_, status)| status.ballot)?.0)
}

/// Returns a sentence that says which server leads. It changes less often than the list of chosen slots, so it suits a
/// cluster that never stops.
pub fn leadership(cluster: &Cluster, names: &Names) -> String {
    if let Some(id) = leader(cluster) {
        return t!("{name} is the leader.", name = names.name(id));
    }
    let mut roles = contenders(cluster).map(|(_, status)| status.role);
    match roles.find(|role| *role == Role::Candidate) {
        Some(_) => t!("An election is under way.").into(),
        None => t!("Waiting for an election timer to run out.").into(),
    }
}

/// Returns a sentence about the first leader or candidate that cannot reach a quorum, or an empty string if there is
/// none.
pub fn minorities(cluster: &Cluster, names: &Names) -> String {
    let explain = |(id, status): (ProcessId, Status)| {
        let (have, need) = shortfall(cluster, id, status.role)?;
        let name = names.name(id);
        Some(match status.role {
            Role::Leader => t!("{name} can get only {have} of the {need} votes it needs."),
            _ => t!("{name} can get only {have} of the {need} promises it needs."),
        })
    };
    contenders(cluster).find_map(explain).unwrap_or_default()
}

fn contenders(cluster: &Cluster) -> impl Iterator<Item = (ProcessId, Status)> {
    let all = cluster
        .processes()
        .filter_map(|(id, _)| Some((id, Status::of(cluster, id, None)?)));
    all.filter(|(_, status)| matches!(status.role, Role::Leader | Role::Candidate))
}

/// Describes the progress of a membership change, or a new server that has not become a member. Empty if neither
/// applies. A sentence ends with a space.
pub fn upcoming_change(cluster: &Cluster, names: &Names) -> String {
    change_in_progress(cluster, names).map_or(String::new(), |sentence| sentence + " ")
}

fn change_in_progress(cluster: &Cluster, names: &Names) -> Option<String> {
    if let Some(next) = cluster.membership()?.upcoming() {
        let who = names.list(next.quorums.acceptors());
        return Some(t!("{who} will vote from slot {slot} on.", slot = next.from));
    }
    if cluster.check_addition(None) == Err(Refusal::ChangePending) {
        return Some(t!("A membership change is in progress.").into());
    }
    let servers = cluster.processes().map(|(id, _)| id);
    let needed: ProcessSet = servers.filter(|id| cluster.is_still_needed(*id)).collect();
    if !needed.is_empty() {
        let who = names.list(&needed);
        return Some(t!("The new members still need the log of {who}."));
    }
    let name = names.name(stranded(cluster)?);
    Some(t!(
        "{name} is not a member, but a change in flight may still add it."
    ))
}

/// Returns a running server that has never been a member.
pub fn stranded(cluster: &Cluster) -> Option<ProcessId> {
    let all = cluster.membership()?;
    let is_outside = |id| {
        cluster.roles(id).acceptor && !cluster.quorums().is_acceptor(id) && !all.is_removed(id)
    };
    let mut running = cluster
        .processes()
        .filter(|(_, process)| process.up)
        .map(|(id, _)| id);
    running.find(|&id| is_outside(id))
}
