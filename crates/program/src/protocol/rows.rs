//! Finds which variables to draw for each process, as the rows of its box, and which network links to draw. All
//! processes run the same code, whatever their roles, so it takes a sample run to tell which variables each role uses,
//! and which roles exchange messages.

use std::rc::Rc;

use paxos_scenario::history::Run;
use paxos_scenario::scenario::Scenario;
use paxos_sim::base::{ProcessId, Roles};
use paxos_sim::simulation::{Command, Millis, ProcessSpec, Setup};

use super::{Cause, Programmed, Step, start_run, step_of};
use crate::file::VALUES;
use crate::program::Program;

/// The maximum number of steps in the sample run.
const MAX_STEPS: usize = 80;

/// A message larger than this ends the sample run. If the engine is on another thread, the run is replayed after each
/// new step, and large messages would make that slow.
const MAX_MESSAGE_BYTES: usize = 20_000;

/// Simulates the sample run and sets the program's `rows` and `links`, unless they are already set. If the engine is on
/// another thread, call this again after each of its replies.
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
    // Propose twice, because only a second attempt reaches the code that handles earlier votes.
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
    let Ok(mut run) = start_run(program, scenario, None) else {
        return;
    };
    let is_light = |run: &Run<Programmed>| {
        run.cluster()
            .under_way()
            .all(|it| it.message.payload.args.len() <= MAX_MESSAGE_BYTES)
    };
    (0..MAX_STEPS)
        .take_while(|_| run.step() && is_light(&run))
        .count();
    if run.is_waiting() {
        return;
    }
    let steps = Vec::from_iter(run.events().iter().filter_map(step_of));
    program.links.get_or_init(|| links(program, &steps));
    let rows = |it: &ProcessSpec| (it.roles, variables(program, &run, &steps, it.roles));
    program
        .rows
        .get_or_init(|| program.processes.iter().map(rows).collect());
}

/// Returns the roles of each sender and recipient. The list is empty if the program runs on identical servers, which
/// are all linked even if the sample ends before they talk.
fn links(program: &Program, steps: &[(ProcessId, &Step)]) -> Vec<[Roles; 2]> {
    let mut links = Vec::new();
    for (from, step) in steps.iter().filter(|_| !program.traits.uses_servers) {
        for (to, _) in &step.messages {
            let link = [*from, *to].map(|it| program.roles(it));
            if !links.contains(&link) {
                links.push(link);
            }
        }
    }
    links
}

/// Returns the variables that processes with these roles have changed, or that their handlers' code assigns to. The
/// second kind is included because a bug can keep a variable from changing.
fn variables(
    program: &Program,
    run: &Run<Programmed>,
    steps: &[(ProcessId, &Step)],
    roles: Roles,
) -> Vec<String> {
    let peers = run
        .cluster()
        .processes()
        .filter(|(id, _)| program.roles(*id) == roles);
    let peers = Vec::from_iter(peers.map(|(_, it)| &it.node));
    let steps_of_role = steps.iter().filter(|(id, _)| program.roles(*id) == roles);
    let handlers = steps_of_role.filter_map(|(_, step)| match &step.cause {
        Cause::Proposal(..) => Some(0),
        Cause::Delivery(_, message) => Some(message.payload.handler),
        _ => None,
    });
    let assigned = handlers.flat_map(|it| &program.handlers[it].assigns);
    let used = Vec::from_iter(assigned.chain(peers.iter().flat_map(|it| &it.changed)));
    let mut names = Vec::new();
    for variable in peers
        .iter()
        .flat_map(|it| &*it.variables)
        .flat_map(|it| it.rows())
    {
        if !names.contains(&variable.name) && used.contains(&&variable.name) {
            names.push(variable.name.clone());
        }
    }
    names
}
