//! The challenges about Multi-Paxos. A challenge is a task for the user, which the released API calls a [`Goal`].

use crate::base::{mark, t};
use crate::protocol::multi::{LeaderStep, NOOP, Step};
use crate::protocol::{AnyStep, Invariant};
use crate::simulation::Fact;

use super::challenge::{Attempt, Goal, StartingCluster};

pub(super) const MULTI_PAXOS: [Goal; 3] = [
    Goal {
        id: "two-leaders",
        explanation: mark!(
            "A leader cannot know that it was replaced until a message tells it. That is safe: a quorum has promised the higher ballot, so the old leader gets nothing more chosen."
        ),
        title: mark!("Two leaders"),
        task: mark!("Multi-Paxos: get two running servers to act as leader at the same time."),
        hint: mark!(
            "A leader steps down only when it hears of a higher ballot. Partition it from the majority once it is idle, and wait."
        ),
        cluster: StartingCluster::Pipeline,
        allows_broken_rules: false,
        impossible: false,
        by_hand: false,
        check: two_leaders,
    },
    Goal {
        id: "no-op",
        explanation: mark!(
            "Replicas execute the log in order, so an empty slot blocks all later ones. No promise reported a vote there, so the new leader was free to fill it with a no-op."
        ),
        title: mark!("Fill a gap"),
        task: mark!("Multi-Paxos: A receives two commands. Get a no-op chosen."),
        hint: mark!(
            "Pause when A sends its Accepts, and drop both for slot 1. Crash A once slot 2 is chosen."
        ),
        cluster: StartingCluster::Pipeline,
        allows_broken_rules: false,
        impossible: false,
        by_hand: false,
        check: |attempt| {
            let filled = attempt.events.iter().find_map(|event| match event.fact {
                Fact::Chosen { vote, slot, .. } if vote.value == NOOP => slot,
                _ => None,
            });
            let says = filled.map(|slot| t!("A new leader filled slot {slot} with a no-op."));
            says.ok_or(t!("No slot holds a no-op yet.").into())
        },
    },
    Goal {
        id: "run-twice",
        explanation: mark!(
            "A client that gets no reply must retry, so one command can be chosen in two slots. Only the servers’ record of executed commands keeps it from running twice."
        ),
        title: mark!("Run it twice"),
        task: mark!(
            "Multi-Paxos: get one command executed twice. Which rule has to go? Break one under Rules."
        ),
        hint: mark!(
            "With no-sessions a server cannot tell a retry from a new command. Drop a Reply, so that Ann retries."
        ),
        cluster: StartingCluster::Live,
        allows_broken_rules: true,
        impossible: false,
        by_hand: false,
        check: |attempt| match attempt.cluster.failure(Invariant::ExactlyOnce) {
            Some(failure) => Ok(t!(
                "A command ran twice at {moment}.",
                moment = attempt.cluster.moment(failure.at)
            )),
            None => Err(t!("No command has run twice.").into()),
        },
    },
];

/// Checks for two leaders at once. Every election briefly has two, so this requires more: an old leader must send a
/// heartbeat (`Beat`) after a leader with a higher ballot has sent one.
fn two_leaders(attempt: &Attempt) -> Result<String, String> {
    let mut newest = None;
    for event in attempt.events {
        if let Fact::Step {
            step: AnyStep::Multi(Step::Leader(LeaderStep::Beat { ballot, .. })),
            ..
        } = event.fact
        {
            match newest.filter(|newest| *newest > ballot) {
                Some(_) => {
                    return Ok(t!(
                        "Two servers send heartbeats, but only one can get a quorum of votes."
                    )
                    .into());
                }
                None => newest = Some(ballot),
            }
        }
    }
    Err(t!("At most one server is sending heartbeats.").into())
}
