//! Finds out whether a restarted server counts as failed until the others have helped it to recover, as in Viewstamped
//! Replication. Such a program is not wrong for stalling while a majority is down or recovering.

use paxos_sim::base::ProcessId;

use super::calm::{Calm, Ending};
use super::tempo::Tempo;
use super::world::{Action, World};
use crate::bounds::AgreementIn;
use crate::error::ProgramError;
use crate::program::Program;
use crate::property::Property;

/// What a report says about such a program.
pub const LEFT_OUT: &str = "A restarted server needs the others to recover, so progress was tested only with a \
                            minority of the servers restarted or down.";

/// Returns whether a bare majority with a restarted server decides only if all servers were up for a while in between.
pub fn needs_peers(program: &Program, tempo: Tempo) -> bool {
    let all = program.processes.len();
    let after_restart = |has_time: bool| -> Result<Ending, ProgramError> {
        let mut world = World::start(program, 0, AgreementIn::Always)?;
        world.take(Action::Restart(ProcessId(all as u16 / 2)))?;
        if has_time {
            Calm::among(program, all, tempo).idle(&mut world)?;
        }
        Calm::among(program, all / 2 + 1, tempo).play(&mut world, Property::ALL)
    };
    after_restart(false) == Ok(Ending::Stalls) && after_restart(true) == Ok(Ending::Succeeds)
}

/// Returns the calm without the crashes that a run's restarts leave no room for, or `None` if those are too many.
pub fn within_minority(mut calm: Calm, world: &World) -> Option<Calm> {
    let has_restarted = |id: &ProcessId| {
        world
            .steps
            .iter()
            .any(|(_, action)| *action == Action::Restart(*id))
    };
    let restarted = Vec::from_iter(world.program.ids().filter(has_restarted));
    if !restarted.is_empty() {
        calm.asked
            .extend(calm.down.extract_if(.., |id| !restarted.contains(id)));
    }
    (2 * restarted.len() < world.processes.len()).then_some(calm)
}
