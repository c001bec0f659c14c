//! Challenges about single-decree Paxos in which messages are delivered automatically and the user injects faults.
//!
//! The released API calls a challenge a [`Goal`]. P and Q are proposers, and L is the learner.

use crate::base::{mark, t};
use crate::protocol::{Invariant, Milestone};
use crate::simulation::{Command, Event, Fact};

use super::challenge::{Goal, StartingCluster};

/// The single-decree challenges, from easy to hard.
pub(super) const SINGLE_DECREE: [Goal; 7] = [
    Goal {
        id: "overtake",
        explanation: mark!(
            "A value is chosen only when a quorum votes for it in one ballot. P’s ballot never got that far, and no promise to Q reported a vote, so Q was free to propose its own value."
        ),
        title: mark!("The later proposer wins"),
        task: mark!("P proposes “Hello” first. Get “World” chosen anyway."),
        hint: mark!(
            "A proposal alone decides nothing. Keep P’s Accepts from reaching a majority, then let Q propose “World”."
        ),
        cluster: StartingCluster::TwoProposers,
        allows_broken_rules: false,
        impossible: false,
        by_hand: false,
        check: |attempt| match attempt.chosen() {
            Some("World") => Ok(t!("“World” is chosen.").into()),
            Some(value) => Err(t!(
                "“{value}” is chosen, and that is final. Go back or retry."
            )),
            None => Err(t!("Nothing is chosen yet.").into()),
        },
    },
    Goal {
        id: "one-crash",
        explanation: mark!(
            "The acceptors survive one crash, but only a proposer starts a ballot. That is why real systems let any server take over as proposer."
        ),
        title: mark!("One crash stops it all"),
        task: mark!("Use a single crash, and nothing else, so that no value can ever be chosen."),
        hint: mark!(
            "The cluster survives the loss of any one acceptor. Which process is essential?"
        ),
        cluster: StartingCluster::OneProposer,
        allows_broken_rules: false,
        impossible: false,
        by_hand: false,
        check: |attempt| {
            let crashes = attempt.commands.iter();
            let crashes = crashes
                .filter(|c| matches!(c, Command::Crash { .. }))
                .count();
            match attempt.cluster.obstacle() {
                _ if attempt.chosen().is_some() => Err(t!("A value is already chosen.").into()),
                // Allow no other command: by dropping messages, the user could stop the cluster without finding the one
                // process that it depends on.
                _ if attempt.commands.len() > crashes => Err(t!("Only a crash is allowed.").into()),
                Some(reason) if crashes == 1 => Ok(t!("Nothing can be chosen: {reason}.")),
                Some(_) => Err(t!(
                    "{count} crash is too many: one is allowed."
                        | "{count} crashes are too many: one is allowed.",
                    count = crashes
                )),
                None => Err(t!("A value can still be chosen.").into()),
            }
        },
    },
    Goal {
        id: "unheard",
        explanation: mark!(
            "Being chosen is a fact about the acceptors’ votes. It holds even if no process ever hears of it, and a later ballot would find the value again."
        ),
        title: mark!("Chosen but never learned"),
        task: mark!("Get a value chosen that L never learns, and play the run to its end."),
        hint: mark!(
            "The acceptors’ votes choose a value, but L learns of them only through messages."
        ),
        cluster: StartingCluster::OneProposer,
        allows_broken_rules: false,
        impossible: false,
        by_hand: false,
        check: |attempt| {
            let cluster = attempt.cluster;
            // Search the events instead of the learner's state, because it may have crashed since and forgotten the
            // value.
            let knows = attempt.events.iter().any(|event| {
                matches!(&event.fact, Fact::Step { step, .. } if step.milestone() == Some(Milestone::Learned))
            });
            // While a message is in flight or held, the learner may still learn the value.
            let busy = cluster.next_due().is_some() || cluster.held().next().is_some();
            match attempt.chosen() {
                None => Err(t!("Nothing is chosen yet.").into()),
                Some(_) if knows => Err(t!("L has learned it.").into()),
                Some(_) if busy => Err(t!("It is chosen. Now keep the news from L.").into()),
                Some(value) => Ok(t!("“{value}” is chosen, and L will never know.")),
            }
        },
    },
    Goal {
        id: "six-messages",
        explanation: mark!(
            "Each phase needs only a quorum. Two Prepares, two Promises and two Accepts suffice, and every other message may be lost."
        ),
        title: mark!("Six messages"),
        task: mark!("Get a value chosen after delivering at most six messages."),
        hint: mark!(
            "A quorum of two needs two Prepares, two Promises and two Accepts. How can you stop the other messages?"
        ),
        cluster: StartingCluster::OneProposer,
        allows_broken_rules: false,
        impossible: false,
        by_hand: false,
        check: |attempt| {
            let is_choice = |event: &&&Event| matches!(event.fact, Fact::Chosen { .. });
            // Count only the messages that were delivered before the value was chosen.
            let chosen = attempt.events.iter().take_while(|event| !is_choice(event));
            let count = chosen
                .filter(|event| matches!(event.fact, Fact::Delivered(_)))
                .count();
            match attempt.chosen() {
                None => Err(t!("messages" @ "{count} delivered, and nothing is chosen yet.")),
                Some(_) if count > 6 => Err(t!("messages" @ "It took {count}.")),
                Some(_) => Ok(t!("It took {count} message." | "It took {count} messages.")),
            }
        },
    },
    Goal {
        id: "five-rounds",
        explanation: mark!(
            "Each higher Prepare makes the acceptors reject the rival’s Accepts. Nothing unsafe happens, but nothing is chosen either: real systems back off or elect a leader."
        ),
        title: mark!("Five wasted rounds"),
        task: mark!(
            "Let two proposers preempt each other until an acceptor promises a round 5 ballot, with nothing chosen."
        ),
        hint: mark!(
            "Send a higher Prepare before the rival’s Accepts arrive: press Retry now on each proposer in turn."
        ),
        cluster: StartingCluster::TwoProposers,
        allows_broken_rules: false,
        impossible: false,
        by_hand: false,
        check: |attempt| {
            let processes = attempt.cluster.processes();
            let acceptors = processes.filter_map(|(_, process)| process.node.acceptor());
            let promised = acceptors.filter_map(|acceptor| acceptor.promised());
            let round = promised
                .map(|ballot| ballot.round.0)
                .max()
                .unwrap_or_default();
            match attempt.chosen() {
                Some(value) => Err(t!("“{value}” is chosen.")),
                None if round >= 5 => Ok(t!("Round {round} is promised, and nothing is chosen.")),
                None => Err(t!("The highest promised round is {round}.")),
            }
        },
    },
    Goal {
        id: "two-values",
        explanation: mark!(
            "Paxos is safe because a later ballot always discovers a chosen value and adopts it. The rule that you broke is one link in that chain."
        ),
        title: mark!("Two values"),
        task: mark!(
            "Get two different values chosen. Which rule has to go? Break one under Rules."
        ),
        hint: mark!(
            "With own-value-always a proposer ignores earlier votes. Get “Hello” chosen, then let Q propose “World”."
        ),
        cluster: StartingCluster::TwoProposers,
        allows_broken_rules: true,
        impossible: false,
        by_hand: false,
        // `Cluster::chosen` reports only the first value, so detect a second one as a violation of agreement.
        check: |attempt| match attempt.cluster.failure(Invariant::Agreement) {
            Some(failure) => Ok(t!(
                "Agreement was violated at {moment}.",
                moment = attempt.cluster.moment(failure.at)
            )),
            None => Err(t!("At most one value is chosen.").into()),
        },
    },
    Goal {
        id: "no-way",
        explanation: mark!(
            "Any two quorums share an acceptor. It either reports its vote to the higher ballot, which adopts the value, or has promised first and rejects the lower one."
        ),
        title: mark!("Two values, by the rules"),
        task: mark!(
            "Now get two different values chosen without breaking a rule. Try it, then run the model checker."
        ),
        hint: mark!("“Check every schedule” tries them all."),
        cluster: StartingCluster::TwoProposers,
        allows_broken_rules: false,
        impossible: true,
        by_hand: false,
        check: |attempt| match attempt.cluster.failure(Invariant::Agreement) {
            Some(_) => Ok(t!("That should not have been possible.").into()),
            None => Err(t!("At most one value is chosen.").into()),
        },
    },
];
