//! Positions the Multi-Paxos servers, which are drawn in a ring, when servers are added or removed.
//!
//! A *seat* is a position in the ring. A server that replaces another takes its predecessor's seat, so the other
//! servers do not move.

use crate::base::ProcessId;
use crate::scenario::{Place, Scenario, tidy};
use crate::simulation::{Cluster, ProcessSpec};

use crate::view::arrange::arranged;
use crate::view::description::Described;
use crate::view::frame::Frame;
use crate::view::ring::in_ring;

/// A replacement waits between the seat and the ring's center until its predecessor has left. This is its fraction of
/// the way to the center.
const WAITING_SHARE: f64 = 0.58;

/// Returns the original owner of the seat that this process has or waits for.
fn first_holder<P: Described>(cluster: &Cluster<P>, id: ProcessId) -> ProcessId {
    let replacements = Vec::from_iter(
        cluster
            .membership()
            .into_iter()
            .flat_map(|all| all.replacements()),
    );
    // Follow the chain of replacements backward.
    let back = |holder, &(new, old)| if new == holder { old } else { holder };
    replacements.iter().rev().fold(id, back)
}

/// Returns the ids and specifications of the seats' original owners.
fn seats<P: Described>(
    scenario: &Scenario,
    cluster: &Cluster<P>,
) -> (Vec<ProcessId>, Vec<ProcessSpec>) {
    let ids = cluster.processes().map(|(id, _)| id);
    let holders = ids.filter(|&id| first_holder(cluster, id) == id);
    holders
        .map(|id| (id, scenario.setup.spec(id).clone()))
        .unzip()
}

/// Returns the position of each process of a cluster. A process that the user has moved stays where it is.
pub fn places<P: Described>(scenario: &Scenario, cluster: &Cluster<P>) -> Vec<Place> {
    let mut places = arranged(scenario);
    if cluster.membership().is_none() {
        return places;
    }
    let (holders, specs) = seats(scenario, cluster);
    let ring = in_ring(&specs);
    let servers = || {
        ring.iter()
            .zip(&specs)
            .filter(|(_, spec)| !spec.roles.client)
    };
    let middle = |of: fn(&Place) -> f64| {
        servers().map(|(place, _)| of(place)).sum::<f64>() / servers().count().max(1) as f64
    };
    let middle = Place {
        x: middle(|it| it.x),
        y: middle(|it| it.y),
    };
    let usual = tidy(&scenario.setup.processes);
    let mut occupants = vec![0.0; holders.len()];
    for (id, _) in cluster
        .processes()
        .filter(|(id, _)| !P::has_left(cluster, *id))
    {
        let (index, holder) = (usize::from(id.0), first_holder(cluster, id));
        let Some(seat) = holders.iter().position(|it| *it == holder) else {
            continue;
        };
        // The first occupant of a seat sits on it, and each later one waits closer to the center.
        let (Place { x, y }, share) = (ring[seat], WAITING_SHARE * occupants[seat]);
        if scenario.places[index] == usual[index] {
            occupants[seat] += 1.0;
            places[index] = Place {
                x: x + (middle.x - x) * share.min(1.0),
                y: y + (middle.y - y) * share.min(1.0),
            };
        }
    }
    places
}

/// Returns the frame `size` with the margins and the server size for a ring. The more seats the ring has, the smaller
/// each server is drawn. `places` has the position of each process.
pub fn ring_frame<P: Described>(
    size: Frame,
    scenario: &Scenario,
    cluster: &Cluster<P>,
    places: &[Place],
) -> Frame {
    let setup = &scenario.setup;
    let seats = match cluster.membership() {
        Some(_) => &seats(scenario, cluster).1,
        None => &setup.processes,
    };
    let waiting = waiting(scenario, cluster);
    let ids = cluster.processes().map(|(id, _)| id);
    let seated = ids.filter(|id| !waiting.contains(id) && !P::has_left(cluster, *id));
    let actual = Vec::from_iter(seated.map(|id| (cluster.roles(id), places[usize::from(id.0)])));
    size.for_log(seats)
        .with_server_cards(seats, &actual, setup.extensions.lease.is_some())
}

/// Returns the replacements whose seat is still taken, except those that the user has moved.
pub fn waiting<P: Described>(scenario: &Scenario, cluster: &Cluster<P>) -> Vec<ProcessId> {
    let Some(membership) = cluster.membership() else {
        return Vec::new();
    };
    let is_there = |id: &ProcessId| cluster.process(*id).is_some() && !P::has_left(cluster, *id);
    let waits = |id: &ProcessId| {
        let (index, holder) = (usize::from(id.0), first_holder(cluster, *id));
        let mut earlier = (holder.0..id.0).map(ProcessId).filter(is_there);
        earlier.any(|other| first_holder(cluster, other) == holder)
            && scenario.places[index] == tidy(&scenario.setup.processes)[index]
    };
    let newcomers = membership.replacements().map(|(new, _)| new);
    newcomers.filter(is_there).filter(waits).collect()
}
