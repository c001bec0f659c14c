//! Decides whether a random run of a user's program must satisfy agreement. Early exercises of the Paxos course demand
//! it only of some runs, as [`AgreementIn`] says. The answer depends only on the run's steps, so it also applies after
//! steps have been removed to shorten a counterexample.
//!
//! Each step has a *label*, a number that increases along the run. A message's `origin` is the label of the step that
//! sent it, and its `route` is its sender, its receiver and its handler.

use hashbrown::{HashMap, HashSet};

use super::world::{Action, World};
use crate::bounds::AgreementIn;

impl AgreementIn {
    pub(super) fn covers(self, world: &World) -> bool {
        match self {
            Self::Always => true,
            Self::Never => false,
            Self::OneMajority => majorities(world) <= 1,
            Self::NoOverlap => !has_overlap(world),
        }
    }
}

/// Returns how many proposals have reached a majority of the acceptors. A message belongs to the last proposal that its
/// sender made before sending it.
fn majorities(world: &World) -> usize {
    let acceptors = world.program.having(|roles| roles.acceptor);
    let (mut proposals, mut reached) = (Vec::new(), HashMap::<_, HashSet<_>>::new());
    for (label, action) in &world.steps {
        match action {
            Action::Propose(process, _) => proposals.push((*process, *label)),
            Action::Deliver(name) if acceptors.contains(&name.route.1) => {
                let mut earlier = proposals.iter().filter(|it| it.1 <= name.origin);
                if let Some(proposal) = earlier.rfind(|it| it.0 == name.route.0) {
                    reached.entry(*proposal).or_default().insert(name.route.1);
                }
            }
            _ => {}
        }
    }
    let sizes = reached.values().map(HashSet::len);
    sizes.filter(|size| 2 * size > acceptors.len()).count()
}

/// Returns whether any proposal was made between the sending and the delivery of a message.
fn has_overlap(world: &World) -> bool {
    let mut latest = 0;
    for (label, action) in &world.steps {
        match action {
            Action::Propose(..) => latest = *label,
            Action::Deliver(name) if name.origin < latest => return true,
            _ => {}
        }
    }
    false
}
