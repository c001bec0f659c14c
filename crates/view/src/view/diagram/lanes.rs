//! The order of the lanes in the space-time diagram, which is that of the processes on the stage.

use crate::base::ProcessId;
use crate::simulation::{Roles, Setup};

use super::{Stroke, lane};

/// The number of ranks that [`rank`] returns.
const RANKS: u8 = 3;

/// Orders processes as the stage does: proposers, then acceptors, then the others.
pub fn rank(roles: Roles) -> u8 {
    if roles.acceptor {
        1
    } else if roles.proposer {
        0
    } else {
        2
    }
}

/// The lane of each process. Processes of the same rank are neighbors, whenever they were added.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lanes {
    /// The index of each process's lane, as the id that the functions of geometry take.
    rows: Vec<ProcessId>,
}

impl Lanes {
    /// Assigns a lane to each process.
    pub fn of(setup: &Setup) -> Self {
        let of_rank = |it| {
            setup
                .ids()
                .filter(move |&id| rank(setup.spec(id).roles) == it)
        };
        let mut rows = Vec::from_iter(setup.ids());
        for (row, id) in setup.ids().zip((0..RANKS).flat_map(of_rank)) {
            rows[usize::from(id.0)] = row;
        }
        Self { rows }
    }

    /// Puts all processes on one lane.
    pub fn merged(setup: &Setup) -> Self {
        let rows = vec![ProcessId(0); setup.processes.len()];
        Self { rows }
    }

    /// Returns the number of lanes.
    pub fn count(&self) -> usize {
        let below = self.rows.iter().map(|row| usize::from(row.0) + 1);
        below.max().unwrap_or_default()
    }

    /// Returns the index of a process's lane.
    pub fn row(&self, id: ProcessId) -> ProcessId {
        self.rows[usize::from(id.0)]
    }

    /// Returns the y coordinate of a process's lane, in units of lanes.
    pub fn y(&self, id: ProcessId) -> f64 {
        lane(self.row(id))
    }

    /// Returns the index of the process in the lane with this index.
    pub fn process_in(&self, row: usize) -> Option<usize> {
        self.rows.iter().position(|it| usize::from(it.0) == row)
    }

    /// Returns only the geometry of a message: its `from` and `to` are the indices of lanes.
    pub fn place<M>(&self, stroke: &Stroke<M>) -> Stroke<()> {
        Stroke {
            id: stroke.id,
            message: (),
            start: stroke.start,
            end: stroke.end,
            from: self.row(stroke.from),
            to: self.row(stroke.to),
            proposer: stroke.proposer,
            kind: stroke.kind,
            fate: stroke.fate,
            sent: stroke.sent,
            event: stroke.event,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::built_in;

    #[test]
    fn a_process_that_is_added_later_joins_the_lanes_of_its_role() {
        let mut setup = built_in("hello").unwrap().setup;
        for (name, like) in [("D", 1), ("Q", 0)] {
            let mut spec = setup.processes[like].clone();
            spec.name = name.into();
            setup.processes.push(spec);
        }
        let lanes = Lanes::of(&setup);
        let name = |row| &*setup.processes[lanes.process_in(row).unwrap()].name;
        assert_eq!(String::from_iter((0..7).map(name)), "PQABCDL");
    }
}
