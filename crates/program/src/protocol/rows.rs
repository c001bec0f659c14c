//! Which variables a card shows. Every process has all of the file's variables, so a sample run tells which ones each
//! role uses.

use std::rc::Rc;

use paxos_scenario::scenario::Scenario;
use paxos_sim::base::Roles;
use paxos_sim::simulation::{Command, Millis, Setup};

use super::start_run;
use crate::file::VALUES;
use crate::program::Program;

/// The most steps of the sample.
const STEPS: usize = 80;

/// Plays the sample, unless that is done. A remote program needs further calls for as long as it waits.
pub fn find_rows(program: &Rc<Program>) {
    if program.rows.get().is_some() {
        return;
    }
    let setup = Setup {
        processes: program.processes.clone(),
        ..Setup::default()
    };
    let mut scenario = Scenario::new(setup, Vec::new());
    let proposer = program.having(|it| it.proposer).first().copied();
    let value = if program.traits.takes_requests {
        "set x 1"
    } else {
        VALUES[0]
    };
    // A second attempt reaches the code that handles earlier votes.
    for (at, process) in [0, 1_000]
        .into_iter()
        .filter_map(|at| Some((at, proposer?)))
    {
        scenario.script.push((
            Millis(at),
            Command::Propose {
                process,
                value: value.into(),
            },
        ));
    }
    let Ok(mut run) = start_run(program, scenario) else {
        return;
    };
    (0..STEPS).take_while(|_| run.step()).count();
    if run.is_waiting() {
        return;
    }
    let rows_of = |roles: Roles| {
        let peers = run
            .cluster()
            .processes()
            .filter(|(id, _)| program.roles(*id) == roles);
        let peers = Vec::from_iter(peers.map(|(_, it)| &it.node));
        let mut names = Vec::new();
        for variable in peers.iter().flat_map(|it| &*it.variables) {
            if !names.contains(&variable.name)
                && peers.iter().any(|it| it.changed.contains(&variable.name))
            {
                names.push(variable.name.clone());
            }
        }
        (roles, names)
    };
    program.rows.get_or_init(|| {
        program
            .processes
            .iter()
            .map(|it| rows_of(it.roles))
            .collect()
    });
}
