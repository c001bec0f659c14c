//! The positions at which processes are shown, on the *plane*: the 1000 × 600 coordinate system of a scenario.
//!
//! Files and share links store a default position for each process ([`tidy`]), which must not change between releases.
//! A process that is still at that position counts as never moved, and is instead shown where its state and its
//! messages have the most room.

use crate::scenario::{FIRST, PLANE_HEIGHT, PLANE_WIDTH, Place, Scenario, tidy};
use crate::simulation::{ProcessSpec, Roles};
use crate::view::cards::are_servers;
use crate::view::profile::Arrangement;
use crate::view::registry::profile;

/// The most acceptors that are arranged in one column.
const MAX_IN_COLUMN: usize = 9;
/// The x coordinate of the acceptors, as a fraction of the plane's width: normally, without learners, and without
/// proposers. Most messages travel between proposers and acceptors, so that gap is the wider one.
pub(crate) const ACCEPTOR_X: [f64; 3] = [0.66, 0.83, 0.2];
/// More acceptors than this get one-line cards in a blog's column. Those are wider, so they stand at `MANY_X`.
const MANY: usize = 5;
const MANY_X: f64 = 0.61;
/// How far the ends of a column of more than `MANY` acceptors bend toward the proposers, which staggers their captions.
const BEND: f64 = 28.0;
/// The factor by which a ring of servers is widened, to leave room for labels between their cards.
const RING_STRETCH: f64 = 1.55;
/// The acceptors' positions in the files of the first lessons. They differ from the default, but cannot change because
/// share links rely on them, so they count as not moved too.
const LESSON_PLACES: [(&str, &[(f64, f64)]); 3] = [
    (FIRST, &[(420.0, 90.0), (600.0, 300.0), (420.0, 510.0)]),
    ("one-boss", &[(500.0, 300.0)]),
    (
        "first-vote-wins",
        &[(500.0, 90.0), (500.0, 300.0), (500.0, 510.0)],
    ),
];

/// Returns the position on the plane at which each process of a scenario is shown.
pub fn arranged(scenario: &Scenario) -> Vec<Place> {
    let processes = &scenario.setup.processes;
    let shown = match profile(scenario.setup.protocol).arrangement {
        Arrangement::Ring => crate::view::ring::in_ring(processes),
        Arrangement::Columns => in_bow(processes),
    };
    let usual = tidy(processes).into_iter().zip(shown);
    let places = scenario.places.iter().zip(usual);
    places
        .map(
            |(&place, (usual, bow))| match is_unmoved(scenario, place, usual) {
                true => bow,
                false => place,
            },
        )
        .collect()
}

/// Returns whether no process has been moved.
pub fn is_tidy(scenario: &Scenario) -> bool {
    let usual = tidy(&scenario.setup.processes);
    let mut places = scenario.places.iter().zip(usual);
    places.all(|(&place, usual)| is_unmoved(scenario, place, usual))
}

fn is_unmoved(scenario: &Scenario, place: Place, usual: Place) -> bool {
    place == usual
        || LESSON_PLACES
            .iter()
            .any(|(id, places)| scenario.id == *id && places.contains(&(place.x, place.y)))
}

/// Returns where unmoved processes are shown: up to nine acceptors evenly spaced in a column, which bends if there are
/// many, and all other processes where [`tidy`] puts them. If there are no proposers or no learners, the acceptors move
/// toward the empty side. Servers that propose among themselves stand in a ring instead.
pub fn in_bow(processes: &[ProcessSpec]) -> Vec<Place> {
    if are_servers(processes.iter().map(|spec| spec.roles)) {
        return among_servers(processes);
    }
    let mut places = tidy(processes);
    let count = processes.iter().filter(|spec| spec.roles.acceptor).count();
    // If all processes are acceptors or clients, or there are too many acceptors, keep the stored default layout.
    let is_server_or_client = |spec: &ProcessSpec| spec.roles.acceptor || spec.roles.client;
    if processes.iter().all(is_server_or_client) || count > MAX_IN_COLUMN {
        return places;
    }
    let others = || {
        processes
            .iter()
            .map(|spec| spec.roles)
            .filter(|roles| !roles.acceptor)
    };
    let x = match (
        others().any(Roles::can_be_asked),
        others().any(|roles| !roles.can_be_asked()),
    ) {
        (true, true) if count > MANY => MANY_X,
        (true, true) => ACCEPTOR_X[0],
        (true, false) => ACCEPTOR_X[1],
        (false, _) => ACCEPTOR_X[2],
    };
    let bend = if count > MANY { BEND } else { 0.0 };
    let acceptors = processes.iter().zip(&mut places);
    let acceptors = acceptors.filter(|(spec, _)| spec.roles.acceptor);
    for (index, (_, place)) in acceptors.enumerate() {
        // `share` runs from -1 at the top to 1 at the bottom.
        let share = match count {
            1 => 0.0,
            _ => 2.0 * index as f64 / (count - 1) as f64 - 1.0,
        };
        *place = Place {
            x: PLANE_WIDTH * x - bend * share * share,
            y: PLANE_HEIGHT / 2.0 + 230.0 * share,
        };
    }
    places
}

/// Returns a ring in which every process has a seat, whatever its roles.
fn among_servers(processes: &[ProcessSpec]) -> Vec<Place> {
    let mut seated = processes.to_vec();
    for spec in &mut seated {
        spec.roles.acceptor = true;
    }
    let mut places = tidy(&seated);
    if places.len() <= MAX_IN_COLUMN {
        let lowest = places.iter().fold(0.0, |lowest, place| place.y.max(lowest));
        let middle = (places[0].y + lowest) / 2.0;
        for place in &mut places {
            place.x += (place.x - PLANE_WIDTH / 2.0) * (RING_STRETCH - 1.0);
            place.y += PLANE_HEIGHT / 2.0 - middle;
        }
    }
    places
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::built_in;

    #[test]
    fn acceptors_take_the_side_of_an_absent_role() {
        let all = built_in("hello").unwrap().setup.processes;
        for processes in [&all[..], &all[..4], &all[1..]] {
            let across = || in_bow(processes).into_iter().map(|place| place.x);
            let span = across().fold(0.0, f64::max) - across().fold(f64::MAX, f64::min);
            assert!(span > 0.7 * PLANE_WIDTH, "{processes:?}: {span}");
        }
    }

    #[test]
    fn any_process_that_joins_servers_takes_a_seat_in_their_ring() {
        let mut processes = built_in("hello").unwrap().setup.processes;
        for spec in &mut processes {
            (spec.roles.proposer, spec.roles.acceptor) = (true, true);
        }
        let ring = in_bow(&processes);
        for roles in [Roles::PROPOSER, Roles::ACCEPTOR, Roles::LEARNER] {
            processes[4].roles = roles;
            assert_eq!(in_bow(&processes), ring, "{roles:?}");
        }
    }

    #[test]
    fn only_moved_processes_keep_their_stored_position() {
        for id in ["hello", "late-proposer"] {
            let mut scenario = built_in(id).expect("it is in the library");
            assert!(is_tidy(&scenario));
            assert_eq!(arranged(&scenario), in_bow(&scenario.setup.processes));
            let moved = Place { x: 333.0, y: 44.0 };
            scenario.places[1] = moved;
            assert!(!is_tidy(&scenario));
            let arranged = arranged(&scenario);
            assert_eq!(arranged[1], moved);
            assert_eq!(arranged[2], in_bow(&scenario.setup.processes)[2]);
        }
    }
}
