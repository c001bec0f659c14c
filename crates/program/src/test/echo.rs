//! An *echo*: when a process has sent a request, the replies to its earlier requests of that kind arrive again.
//!
//! A reply must be matched to its request by a term, a ballot or an id. If that check is missing, an old reply counts
//! toward the new quorum. Random delays almost never produce this, because the reply has to outlast several elections
//! and then arrive within one round trip.

use paxos_sim::base::ProcessId;

use super::world::World;

const MAX_REPLIES: usize = 8;

/// Returns distinct replies to a process from before the message `turn`, newest first. They answer the kinds of
/// request that it has sent from the message `asked` on.
pub fn echoes(world: &World, process: ProcessId, turn: usize, asked: usize) -> Vec<usize> {
    let messages = &world.messages;
    let is_asked = |kind| {
        messages[asked..]
            .iter()
            .any(|request| request.name.route.0 == process && request.kind == kind)
    };
    let mut replies: Vec<usize> = Vec::new();
    for (index, reply) in messages[..turn].iter().enumerate().rev() {
        // Only the first result of a `call` has any effect.
        let is_spent = reply.deliveries > 0 && world.program.handlers[reply.name.route.2].is_result;
        if replies.len() < MAX_REPLIES
            && reply.name.route.1 == process
            && reply.answers.is_some_and(is_asked)
            && !is_spent
            && !replies.iter().any(|&other| messages[other].is_like(reply))
        {
            replies.push(index);
        }
    }
    replies
}
