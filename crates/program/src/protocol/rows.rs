//! Which variables a card shows, and which links the stage draws. Every process has all of the file's code, so a sample
//! run tells which variables each role uses, and which roles exchange messages.

use std::rc::Rc;

use paxos_scenario::history::Run;
use paxos_scenario::scenario::Scenario;
use paxos_sim::base::Roles;
use paxos_sim::simulation::{Command, Fact, Millis, Setup};

use super::{Cause, Programmed, start_run};
use crate::file::VALUES;
use crate::program::Program;

/// The most steps of the sample.
const STEPS: usize = 80;

/// A longer message ends the sample, which a remote program replays after each of its steps.
const BYTES: usize = 20_000;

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
    let is_light = |run: &Run<Programmed>| {
        run.cluster()
            .under_way()
            .all(|it| it.message.payload.args.len() <= BYTES)
    };
    (0..STEPS)
        .take_while(|_| run.step() && is_light(&run))
        .count();
    if run.is_waiting() {
        return;
    }
    let events = run.events();
    let steps = Vec::from_iter(events.iter().filter_map(|it| match &it.fact {
        Fact::Step { process, step } => Some((*process, step)),
        _ => None,
    }));
    let mut links = Vec::new();
    for (from, step) in &steps {
        for (to, _) in &step.messages {
            let link = [*from, *to].map(|it| program.roles(it));
            if !links.contains(&link) {
                links.push(link);
            }
        }
    }
    program.links.get_or_init(|| links);
    let rows_of = |roles: Roles| {
        let peers = run
            .cluster()
            .processes()
            .filter(|(id, _)| program.roles(*id) == roles);
        let peers = Vec::from_iter(peers.map(|(_, it)| &it.node));
        // A bug can keep a variable from changing, and the card should show it all the more.
        let own = steps.iter().filter(|(id, _)| program.roles(*id) == roles);
        let handlers = own.filter_map(|(_, step)| match &step.cause {
            Cause::Proposal(..) => Some(0),
            Cause::Delivery(_, message) => Some(message.payload.handler),
            _ => None,
        });
        let assigned = Vec::from_iter(handlers.flat_map(|it| &program.handlers[it].assigns));
        let mut names = Vec::new();
        for variable in peers.iter().flat_map(|it| &*it.variables) {
            let is_changed = peers.iter().any(|it| it.changed.contains(&variable.name));
            if !names.contains(&variable.name) && (is_changed || assigned.contains(&&variable.name))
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
