//! Where processes are shown. Who was never moved stands where cards and messages have most room; a file
//! and a link keep the places that they have always had.

use crate::scenario::{FIRST, PLANE_HEIGHT, PLANE_WIDTH, Place, Scenario, tidy};
use crate::simulation::{ProcessSpec, Roles};

use crate::view::profile::Arrangement;
use crate::view::registry::profile;

/// More acceptors than this do not stand above each other.
const MOST: usize = 9;
/// How far to the right the acceptors stand, as a share of the plane: usually, without learners, and without proposers.
pub(crate) const BOW: [f64; 3] = [0.55, 0.83, 0.23];
/// Where the acceptors of the first scenario stand: its file says so, and links count on it.
const FIRST_PLACES: [(f64, f64); 3] = [(420.0, 90.0), (600.0, 300.0), (420.0, 510.0)];

/// The places at which the processes of a scenario are shown.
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

/// Whether nobody was ever moved.
pub fn is_tidy(scenario: &Scenario) -> bool {
    let usual = tidy(&scenario.setup.processes);
    let mut places = scenario.places.iter().zip(usual);
    places.all(|(&place, usual)| is_unmoved(scenario, place, usual))
}

fn is_unmoved(scenario: &Scenario, place: Place, usual: Place) -> bool {
    place == usual || scenario.id == FIRST && FIRST_PLACES.contains(&(place.x, place.y))
}

/// A few acceptors evenly above each other, on an arc that bulges to the right like a bow drawn by the
/// proposers; everybody else in their tidy place. The acceptors take the side of a role that is absent.
pub fn in_bow(processes: &[ProcessSpec]) -> Vec<Place> {
    let mut places = tidy(processes);
    let is_acceptor = |spec: &&ProcessSpec| spec.roles.acceptor;
    let count = processes.iter().filter(is_acceptor).count();
    // Where there are only acceptors, and clients aside, they stand around.
    let alone = |spec: &ProcessSpec| spec.roles.acceptor || spec.roles.client;
    if processes.iter().all(alone) || count > MOST {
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
        (true, true) => BOW[0],
        (true, false) => BOW[1],
        (false, _) => BOW[2],
    };
    let acceptors = processes.iter().zip(&mut places);
    let acceptors = acceptors.filter(|(spec, _)| spec.roles.acceptor);
    for (index, (_, place)) in acceptors.enumerate() {
        // From -1 at the top to 1 at the bottom: its square is how far the arc bends back.
        let share = match count {
            1 => 0.0,
            _ => 2.0 * index as f64 / (count - 1) as f64 - 1.0,
        };
        *place = Place {
            x: PLANE_WIDTH * x - 60.0 * share * share,
            y: PLANE_HEIGHT / 2.0 + 230.0 * share,
        };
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
    fn only_who_was_moved_stays_where_it_is() {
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
