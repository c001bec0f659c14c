//! Challenges about single-decree Paxos in which messages are delivered automatically and the user injects faults.
//!
//! The released API calls a challenge a [`Goal`]. P and Q are proposers, and L is the learner.

use crate::protocol::{Invariant, Milestone};
use crate::simulation::{Command, Event, Fact};

use super::challenge::{Goal, StartingCluster};

/// The single-decree challenges, from easy to hard.
pub(super) const SINGLE_DECREE: [Goal; 7] = [
    Goal {
        id: "overtake",
        explanation: "A value is chosen only when a quorum votes for it in one ballot. P’s ballot never got that far, and no promise to Q reported a vote, so Q was free to propose its own value.",
        title: "The later proposer wins",
        task: "P proposes “Hello” first. Get “World” chosen anyway.",
        hint: "A proposal alone decides nothing. Keep P’s Accepts from reaching a majority, then let Q propose “World”.",
        cluster: StartingCluster::TwoProposers,
        allows_broken_rules: false,
        impossible: false,
        by_hand: false,
        check: |attempt| match attempt.chosen() {
            Some("World") => Ok("“World” is chosen.".into()),
            Some(other) => Err(format!(
                "“{other}” is chosen, and that is final. Go back or retry."
            )),
            None => Err("Nothing is chosen yet.".into()),
        },
    },
    Goal {
        id: "one-crash",
        explanation: "The acceptors survive one crash, but only a proposer starts a ballot. That is why real systems let any server take over as proposer.",
        title: "One crash stops it all",
        task: "Use a single crash, and nothing else, so that no value can ever be chosen.",
        hint: "The cluster survives the loss of any one acceptor. Which process is essential?",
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
                _ if attempt.chosen().is_some() => Err("A value is already chosen.".into()),
                // Allow no other command: by dropping messages, the user could stop the cluster without finding the one
                // process that it depends on.
                _ if attempt.commands.len() > crashes => Err("Only a crash is allowed.".into()),
                Some(why) if crashes == 1 => Ok(format!("Nothing can be chosen: {why}.")),
                Some(_) => Err(format!("{crashes} crashes are too many: one is allowed.")),
                None => Err("A value can still be chosen.".into()),
            }
        },
    },
    Goal {
        id: "unheard",
        explanation: "Being chosen is a fact about the acceptors’ votes. It holds even if no process ever hears of it, and a later ballot would find the value again.",
        title: "Chosen but never learned",
        task: "Get a value chosen that L never learns, and play the run to its end.",
        hint: "The acceptors’ votes choose a value, but L learns of them only through messages.",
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
                None => Err("Nothing is chosen yet.".into()),
                Some(_) if knows => Err("L has learned it.".into()),
                Some(_) if busy => Err("It is chosen. Now keep the news from L.".into()),
                Some(value) => Ok(format!("“{value}” is chosen, and L will never know.")),
            }
        },
    },
    Goal {
        id: "six-messages",
        explanation: "Each phase needs only a quorum. Two Prepares, two Promises and two Accepts suffice, and every other message may be lost.",
        title: "Six messages",
        task: "Get a value chosen after delivering at most six messages.",
        hint: "A quorum of two needs two Prepares, two Promises and two Accepts. How can you stop the other messages?",
        cluster: StartingCluster::OneProposer,
        allows_broken_rules: false,
        impossible: false,
        by_hand: false,
        check: |attempt| {
            let is_choice = |event: &&&Event| matches!(event.fact, Fact::Chosen { .. });
            // Count only the messages that were delivered before the value was chosen.
            let chosen = attempt.events.iter().take_while(|event| !is_choice(event));
            let delivered = chosen
                .filter(|event| matches!(event.fact, Fact::Delivered(_)))
                .count();
            match attempt.chosen() {
                None => Err(format!("{delivered} delivered, and nothing is chosen yet.")),
                Some(_) if delivered > 6 => Err(format!("It took {delivered}.")),
                Some(_) => Ok(format!("It took {delivered} messages.")),
            }
        },
    },
    Goal {
        id: "five-rounds",
        explanation: "Each higher Prepare makes the acceptors reject the rival’s Accepts. Nothing unsafe happens, but nothing is chosen either: real systems back off or elect a leader.",
        title: "Five wasted rounds",
        task: "Let two proposers preempt each other until an acceptor promises a round 5 ballot, with nothing chosen.",
        hint: "Send a higher Prepare before the rival’s Accepts arrive: press Retry now on each proposer in turn.",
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
                Some(value) => Err(format!("“{value}” is chosen.")),
                None if round >= 5 => {
                    Ok(format!("Round {round} is promised, and nothing is chosen."))
                }
                None => Err(format!("The highest promised round is {round}.")),
            }
        },
    },
    Goal {
        id: "two-values",
        explanation: "Paxos is safe because a later ballot always discovers a chosen value and adopts it. The rule that you broke is one link in that chain.",
        title: "Two values",
        task: "Get two different values chosen. Which rule has to go? Break one under Rules.",
        hint: "With own-value-always a proposer ignores earlier votes. Get “Hello” chosen, then \
               let Q propose “World”.",
        cluster: StartingCluster::TwoProposers,
        allows_broken_rules: true,
        impossible: false,
        by_hand: false,
        // `Cluster::chosen` reports only the first value, so detect a second one as a violation of agreement.
        check: |attempt| match attempt.cluster.failure(Invariant::Agreement) {
            Some(failure) => Ok(format!(
                "Agreement was violated at {}.",
                attempt.cluster.moment(failure.at)
            )),
            None => Err("At most one value is chosen.".into()),
        },
    },
    Goal {
        id: "no-way",
        explanation: "Any two quorums share an acceptor. It either reports its vote to the higher ballot, which adopts the value, or has promised first and rejects the lower one.",
        title: "Two values, by the rules",
        task: "Now get two different values chosen without breaking a rule. Try it, then run the model checker.",
        hint: "“Check every schedule” tries them all.",
        cluster: StartingCluster::TwoProposers,
        allows_broken_rules: false,
        impossible: true,
        by_hand: false,
        check: |attempt| match attempt.cluster.failure(Invariant::Agreement) {
            Some(_) => Ok("That should not have been possible.".into()),
            None => Err("At most one value is chosen.".into()),
        },
    },
];
