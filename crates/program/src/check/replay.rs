//! Turns a violation that the exhaustive search has found into a schedule for the simulator. The violation's *trace*
//! lists its steps, each as a process and the id of its input.

use hashbrown::HashSet;
use paxos_sim::base::ProcessId;

use super::machine::{CRASH, Halt, Machine, PROPOSE};
use super::task::Violation;
use crate::counterexample::{Act, Move, Schedule, describe_stall};
use crate::property::Property;

/// Converts a trace to moves, and updates `states` along the way. A message to a process that is down has no effect.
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

/// Returns the values that a trace learns and the failures that it causes, or `None` if it delivers a message that has
/// not been sent.
fn results(
    machine: &mut Machine,
    trace: &[(ProcessId, u32)],
) -> Option<(HashSet<u32>, Vec<Property>)> {
    let mut states = Vec::from_iter(0..machine.program.processes.len() as u32);
    // The inputs that a step may have: these two, and the messages sent so far.
    let mut possible = HashSet::<_>::from([PROPOSE, CRASH]);
    let (mut learned, mut failures) = (HashSet::new(), Vec::new());
    for &(process, input) in trace {
        let state = &mut states[usize::from(process.0)];
        let effect = machine.step(*state, *possible.get(&input)?).ok()?;
        *state = effect.state;
        possible.extend(&effect.sends);
        learned.extend(&effect.learns);
        failures.extend(effect.failure);
    }
    Some((learned, failures))
}

/// Removes the steps that a violation does not need. The greedy search (see [`super::dominance`]) adds many, because it
/// makes every delivery that sends a message.
pub fn prune(machine: &mut Machine, found: &mut Violation) {
    // `results` ignores when a value is learned, so it cannot tell whether a shorter trace still violates any other
    // property.
    if !matches!(
        found.property,
        Property::Agreement | Property::Exception | Property::Assertion
    ) {
        return;
    }
    machine.fuel = usize::MAX;
    let expected = results(machine, &found.trace);
    for index in (0..found.trace.len()).rev() {
        let step = found.trace.remove(index);
        if expected.is_none() || results(machine, &found.trace) != expected {
            found.trace.insert(index, step);
        }
    }
}

/// Returns the violation's schedule. For a violation of progress, the schedule continues with the faults and the
/// retries that fail.
pub fn schedule(machine: &mut Machine, found: &Violation) -> Result<Schedule, Halt> {
    machine.fuel = usize::MAX;
    let program = machine.program.clone();
    let mut states = Vec::from_iter(0..program.processes.len() as u32);
    let mut moves = follow(machine, &mut states, &found.trace, &|_| true)?;
    let mut cause = None;
    if let Some(stall) = &found.stall {
        // Lose every message in flight, and crash the processes that take no part in the retries.
        let down = Vec::from_iter(program.ids().filter(|id| !stall.is_active(*id)));
        let crashes = down.iter().copied().map(Act::Crash);
        moves.extend([Act::DropAll].into_iter().chain(crashes).map(Move::from));
        let (retries, _) = stall.attempt(machine, &states)?;
        moves.extend(follow(machine, &mut states, &retries, &|id| {
            stall.is_active(id)
        })?);
        cause = Some(format!(
            "{} Then {} cannot get a value learned alone, in any order of {} retries.",
            describe_stall(&program, &down),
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
        is_endless: false,
    })
}
