//! Turns a violation that the search has found into a schedule for the simulator.

use paxos_sim::base::ProcessId;

use super::machine::{CRASH, Halt, Machine, PROPOSE};
use super::task::Violation;
use crate::counterexample::{Act, Move, Schedule, stall_words};

/// The moves of a trace from these states, which it updates. A process that is not up takes no step.
fn follow(
    machine: &mut Machine,
    states: &mut [u32],
    trace: &[(ProcessId, u32)],
    is_up: &dyn Fn(ProcessId) -> bool,
) -> Result<Vec<Move>, Halt> {
    let mut moves = Vec::new();
    for &(process, input) in trace {
        let mut next = Move::from(match input {
            PROPOSE => Act::Propose(process, machine.proposals[machine.rank(process)].clone()),
            CRASH => Act::Restart(process),
            _ => Act::Deliver(input),
        });
        if is_up(process) {
            let state = &mut states[usize::from(process.0)];
            let effect = machine.step(*state, input)?;
            *state = effect.state;
            next.sends.extend(effect.sends.iter().map(|&id| {
                let message = &machine.messages[id as usize];
                (id, (message.from, message.to, message.payload.handler))
            }));
        }
        moves.push(next);
    }
    Ok(moves)
}

pub fn schedule(machine: &mut Machine, found: &Violation) -> Result<Schedule, Halt> {
    machine.fuel = usize::MAX;
    let program = machine.program.clone();
    let mut states = Vec::from_iter(0..program.processes.len() as u32);
    let mut moves = follow(machine, &mut states, &found.trace, &|_| true)?;
    let mut cause = None;
    if let Some(stall) = &found.stall {
        let crashes = program
            .ids()
            .filter(|id| !stall.is_active(*id))
            .map(Act::Crash);
        moves.extend([Act::DropAll].into_iter().chain(crashes).map(Move::from));
        let (retries, _) = stall.attempt(machine, &states)?;
        moves.extend(follow(machine, &mut states, &retries, &|id| {
            stall.is_active(id)
        })?);
        cause = Some(format!(
            "{} Then {} cannot get a value learned alone, in any order of {} retries.",
            stall_words(&program, &stall.down),
            program.name(stall.proposer),
            stall.retries
        ));
    }
    Ok(Schedule {
        property: found.property,
        seed: 0,
        moves,
        length: found.trace.len(),
        cause,
    })
}
