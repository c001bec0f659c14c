//! What stands in the way of a choice.

use crate::base::{Ballot, ProcessSet, Quorums, Vote};
use crate::protocol::{Nodes, Obstacle, Sent};

use super::{Config, Message, Mutation, Node, Observer, Phase, Proposer};

/// Why nothing can be chosen with the processes that are up now, if so: no ballot can succeed, not even
/// one that is on its way, with the votes that crashed acceptors cast.
pub(super) fn obstacle(
    observer: &Observer,
    config: &Config,
    nodes: &dyn Nodes<Node>,
    under_way: &[Sent<Message>],
) -> Option<Obstacle> {
    let quorums = &config.quorums;
    let of = quorums.acceptors().len();
    if of == 0 {
        return Some(Obstacle::NoAcceptor);
    }
    // A new ballot needs both phases.
    let up = quorums.acceptors().iter().filter(|&id| nodes.is_up(id));
    let up: ProcessSet = up.collect();
    // Where old promises count, or the same one twice, nobody has to be up to give one.
    let lenient = [Mutation::StalePromise, Mutation::CountsMessages];
    let lenient = lenient.iter().any(|rule| config.mutations.has(*rule));
    let may_prepare = lenient || quorums.promises().is_filled_by(&up);
    let obstacle = if !may_prepare || !quorums.votes().is_filled_by(&up) {
        // The larger quorum decides.
        let need = quorums.phase1().max(quorums.phase2());
        let up = up.len();
        Some(Obstacle::TooFewAcceptors { up, need, of })
    } else {
        Obstacle::of_proposers(nodes, |node| node.proposer.is_some())
    }?;
    // Too few are up to begin anew. Whether that is the end depends on what was sent before they went
    // down.
    let view = View {
        observer,
        quorums,
        nodes,
        under_way,
    };
    (!view.may_still_be_chosen(&up)).then_some(obstacle)
}

/// What decides whether something can still be chosen.
struct View<'a> {
    observer: &'a Observer,
    quorums: &'a Quorums,
    nodes: &'a dyn Nodes<Node>,
    under_way: &'a [Sent<Message>],
}

impl View<'_> {
    /// Whether what is on its way, or held, could complete a ballot.
    fn may_still_be_chosen(&self, up: &ProcessSet) -> bool {
        self.under_way.iter().any(|sent| match sent.message {
            Message::Accept { ballot, value } => {
                let vote = Vote { ballot, value };
                // Whoever is up and still gets this Accept may vote; whoever has voted, up or not,
                // has voted for good.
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
                // Promises alone choose nothing: the `Accept` that follows needs a phase-2 quorum
                // that is up.
                self.quorums.votes().is_filled_by(up) && self.may_get_promises(ballot)
            }
            // Votes count from when they are cast, so an `Accepted` on its way adds none, and a
            // `Nack` never does.
            _ => false,
        })
    }

    /// Whether what is on its way, or held, could complete phase 1 of a ballot.
    fn may_get_promises(&self, of: Ballot) -> bool {
        let sent = || self.under_way.iter();
        let asked = sent().filter(|sent| sent.message == Message::Prepare { ballot: of });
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
            // Three kinds of promises count: those that have arrived, those under way, and those that
            // may yet be given.
            let promised = sent().filter(|sent| {
                sent.to == id
                    && matches!(sent.message, Message::Promise { ballot, .. } if ballot == of)
            });
            let promised = promised.map(|sent| sent.from).chain(asked.iter());
            let all: ProcessSet = promised.chain(promised_by.iter()).collect();
            *ballot == of && self.quorums.promises().is_filled_by(&all)
        })
    }
}
