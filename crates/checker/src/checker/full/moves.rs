//! Tabulates how the simulator's real acceptor answers each message in each of its states. The full state encoding,
//! which stores each acceptor's variables, builds this table once, before the search starts.

use crate::base::{Value, Vote};
use crate::checker::model::Model;
use crate::protocol::single::{Acceptor, AcceptorStep};

use super::numbers::{ballot, vote};

/// An acceptor's answer to one message, with its state before and after.
pub(super) struct Move {
    pub(super) ballot: u32,
    pub(super) answer: Answer,
    pub(super) before: Acceptor,
    pub(super) after: Acceptor,
}

/// The message that an acceptor sends in reply.
#[derive(Clone, Copy)]
pub(super) enum Answer {
    /// A promise that reports this vote.
    Promise(Option<Vote>),
    /// A vote for this value.
    Vote(u32),
}

/// Returns the moves of an acceptor, ordered by ballot. `promised` is its promised ballot plus one, and `voted` is its
/// last vote as `numbers::report` encodes it. Both are 0 for none.
#[cold]
pub(super) fn moves(model: &Model, promised: u32, voted: u32) -> Vec<Move> {
    let before = Acceptor::stored(
        promised.checked_sub(1).map(ballot),
        vote(voted, model.values),
    );
    let mut moves = Vec::new();
    for number in 0..model.ballots {
        let mut add = |answer, after| {
            moves.push(Move {
                ballot: number,
                answer,
                before,
                after,
            })
        };
        let mut after = before;
        if let AcceptorStep::Promised { report, .. } | AcceptorStep::PromisedAgain { report, .. } =
            after.on_prepare(ballot(number), model.mutations)
        {
            add(Answer::Promise(report.vote), after);
        }
        for value in 0..model.values {
            let mut after = before;
            if let AcceptorStep::Voted { .. } =
                after.on_accept(ballot(number), Value(value), model.mutations)
            {
                add(Answer::Vote(value), after);
            }
        }
    }
    moves
}
