//! Decides whether a single-decree cluster is blocked, taking the messages in flight into account.
//!
//! A *held* message is paused in the network until a command releases or delivers it. It is treated like a message in
//! flight.

use crate::base::{Ballot, ProcessSet, Quorums, Vote};
use crate::protocol::{Nodes, Obstacle, Sent};

use super::{Config, Message, Mutation, Node, Observer, Phase, Proposer};

/// Returns the reason why the processes that are up cannot choose a value, if there is one. There is none while a
/// ballot in progress can still succeed, counting the votes of acceptors that have since crashed.
pub(super) fn obstacle(
    observer: &Observer,
    config: &Config,
    nodes: &dyn Nodes<Node>,
    under_way: &[Sent<Message>],
) -> Option<Obstacle> {
    let quorums = &config.quorums;
    let total = quorums.acceptors().len();
    if total == 0 {
        return Some(Obstacle::NoAcceptor);
    }
    // A new ballot needs a quorum that is up for each of its phases.
    let up = quorums.acceptors().iter().filter(|&id| nodes.is_up(id));
    let up: ProcessSet = up.collect();
    // Under these deliberately broken rules, old or duplicated promises can complete phase 1 without a quorum being up.
    let lenient = [Mutation::StalePromise, Mutation::CountsMessages];
    let lenient = lenient.iter().any(|rule| config.mutations.has(*rule));
    let may_prepare = lenient || quorums.promises().is_filled_by(&up);
    let obstacle = if !may_prepare || !quorums.votes().is_filled_by(&up) {
        // Report the larger quorum.
        let need = quorums.phase1().max(quorums.phase2());
        let up = up.len();
        Some(Obstacle::TooFewAcceptors {
            up,
            need,
            of: total,
        })
    } else {
        Obstacle::of_proposers(nodes, |node| node.proposer.is_some())
    }?;
    // No new ballot can succeed, but one that is already in progress still might.
    let ballots = BallotsInProgress {
        observer,
        quorums,
        nodes,
        under_way,
    };
    (!ballots.may_still_be_chosen(&up)).then_some(obstacle)
}

/// The parts of the cluster's state that determine whether a ballot in progress can still succeed.
struct BallotsInProgress<'a> {
    observer: &'a Observer,
    quorums: &'a Quorums,
    nodes: &'a dyn Nodes<Node>,
    under_way: &'a [Sent<Message>],
}

impl BallotsInProgress<'_> {
    /// Returns whether the messages that are in flight or held could complete a ballot.
    fn may_still_be_chosen(&self, up: &ProcessSet) -> bool {
        self.under_way.iter().any(|sent| match sent.message {
            Message::Accept { ballot, value } => {
                let vote = Vote { ballot, value };
                // Count the running acceptors that will receive this `Accept`, plus every acceptor that has already
                // voted, even if it is down.
                let voters = self.under_way.iter();
                let voters = voters
                    .filter(|other| other.message == sent.message && self.nodes.is_up(other.to))
                    .map(|other| other.to);
                let tallies = self.observer.votes().tallies().iter();
                let cast = tallies.filter(|tally| tally.vote == vote);
                let voters: ProcessSet = cast
                    .flat_map(|tally| tally.voted_by.iter())
                    .chain(voters)
                    .collect();
                self.quorums.votes().is_filled_by(&voters)
            }
            Message::Prepare { ballot } | Message::Promise { ballot, .. } => {
                // The `Accept` that follows phase 1 needs a phase-2 quorum that is up.
                self.quorums.votes().is_filled_by(up) && self.may_get_promises(ballot)
            }
            // A vote counts from when it is cast, so an `Accepted` in flight adds nothing. Neither does a `Nack`.
            _ => false,
        })
    }

    /// Returns whether the messages that are in flight or held could complete phase 1 of a ballot.
    fn may_get_promises(&self, target: Ballot) -> bool {
        let sent = || self.under_way.iter();
        let asked = sent().filter(|sent| sent.message == Message::Prepare { ballot: target });
        let asked = asked.map(|sent| sent.to);
        let asked: ProcessSet = asked.filter(|&id| self.nodes.is_up(id)).collect();
        let mut up = self.nodes.all().filter(|(_, one)| one.joined && one.up);
        up.any(|(id, one)| {
            let phase = one.node.proposer.as_ref().map(Proposer::phase);
            let Some(Phase::Preparing {
                ballot,
                promised_by,
                ..
            }) = phase
            else {
                return false;
            };
            // Count the promises that have arrived, those in flight, and those that a `Prepare` in flight may still
            // cause.
            let promised = sent().filter(|sent| {
                sent.to == id
                    && matches!(sent.message, Message::Promise { ballot, .. } if ballot == target)
            });
            let promised = promised.map(|sent| sent.from).chain(asked.iter());
            let all: ProcessSet = promised.chain(promised_by.iter()).collect();
            *ballot == target && self.quorums.promises().is_filled_by(&all)
        })
    }
}
