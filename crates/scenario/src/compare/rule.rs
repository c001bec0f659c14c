//! Helpers for comparing a run with and without one protocol rule.
//!
//! A rule is named by its *mutation*: the switch that breaks the rule, or replaces it with a safe variant.

use crate::history::Run;
use crate::protocol::{AnyMutation, Mutation};
use crate::simulation::SetupError;

/// Returns the same run with `rule` toggled: broken if the run obeys it, and restored if the run breaks it.
pub fn toggled(run: &Run, rule: AnyMutation) -> Result<Run, SetupError> {
    let mut setup = run.scenario().setup.clone();
    setup.set_rule(rule, !setup.has_rule(rule));
    run.with_setup(setup)
}

/// Returns two short titles: one for the run that obeys the rule, and one for the run in which the mutation `rule` is
/// switched on.
pub fn titles(rule: AnyMutation) -> (&'static str, &'static str) {
    match rule {
        AnyMutation::Single(rule) => single_decree(rule),
        _ => ("standard Multi-Paxos", rule.label()),
    }
}

fn single_decree(rule: Mutation) -> (&'static str, &'static str) {
    match rule {
        Mutation::SharedBallots => (
            "no two proposers use the same ballot",
            "proposers share ballots",
        ),
        Mutation::AcceptIgnoresPromise => (
            "a promise rules out lower ballots",
            "acceptors ignore their promises",
        ),
        Mutation::AcceptKeepsPromise => ("a vote raises the promise", "the promise stays low"),
        Mutation::OwnValueAlways => (
            "proposers adopt reported votes",
            "proposers insist on their own value",
        ),
        Mutation::LowestVote => ("the highest reported vote counts", "the lowest one counts"),
        Mutation::AnyVote => ("the highest reported vote counts", "the latest one counts"),
        Mutation::PromiseHidesVote => ("promises report votes", "votes stay hidden"),
        Mutation::Amnesia => (
            "acceptors remember through a crash",
            "a crash erases promise and vote",
        ),
        Mutation::AmnesiaPromise => ("a promise survives a crash", "a crash erases the promise"),
        Mutation::AmnesiaVote => ("a vote survives a crash", "a crash erases the vote"),
        Mutation::LearnerAddsBallots => (
            "learners count each ballot separately",
            "learners add up ballots",
        ),
        Mutation::StalePromise => (
            "only promises for this ballot count",
            "older promises count too",
        ),
        Mutation::ForgetfulProposer => (
            "proposers remember their ballots",
            "they reuse one after a crash",
        ),
        Mutation::CountsMessages => ("acceptors are counted", "messages are counted"),
        Mutation::PromiseAsVoteBallot => (
            "votes are reported as they were cast",
            "votes are reported as newer than they are",
        ),
        Mutation::MostVotes => (
            "the highest reported vote counts",
            "the most frequent one counts",
        ),
        Mutation::OneVoteLearns => ("learners wait for a quorum", "learners believe one vote"),
        Mutation::FirstVoteOnly => ("acceptors vote in later ballots", "acceptors vote once"),
        Mutation::StrictAccept => (
            "acceptors vote at or above their promise",
            "they vote only in the promised ballot",
        ),
        Mutation::KeepsHighestVote => (
            "a vote raises the promise",
            "the highest vote is kept instead",
        ),
        Mutation::AnswersEqualPrepare => ("a promise is given once", "it is repeated on request"),
        Mutation::AnswersAnyPrepare => {
            ("lower Prepares are refused", "lower Prepares are answered")
        }
        Mutation::OneVotePerBallot => (
            "acceptors assume one value per ballot",
            "they enforce one value per ballot",
        ),
    }
}
