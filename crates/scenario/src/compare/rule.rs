//! Helpers for comparing a run with and without one protocol rule.
//!
//! A rule is named by its *mutation*: the switch that breaks the rule, or replaces it with a safe variant.

use crate::base::i18n::translate;
use crate::base::{mark, t};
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
        AnyMutation::Single(rule) => (translate(standard(rule)), translate(mutated(rule))),
        _ => (t!("standard Multi-Paxos"), rule.label()),
    }
}

fn standard(rule: Mutation) -> &'static str {
    match rule {
        Mutation::SharedBallots => mark!("no two proposers use the same ballot"),
        Mutation::AcceptIgnoresPromise => mark!("a promise rules out lower ballots"),
        Mutation::AcceptKeepsPromise | Mutation::KeepsHighestVote => {
            mark!("a vote raises the promise")
        }
        Mutation::OwnValueAlways => mark!("proposers adopt reported votes"),
        Mutation::LowestVote | Mutation::AnyVote | Mutation::MostVotes => {
            mark!("the highest reported vote counts")
        }
        Mutation::PromiseHidesVote => mark!("promises report votes"),
        Mutation::Amnesia => mark!("acceptors remember through a crash"),
        Mutation::AmnesiaPromise => mark!("a promise survives a crash"),
        Mutation::AmnesiaVote => mark!("a vote survives a crash"),
        Mutation::LearnerAddsBallots => mark!("learners count each ballot separately"),
        Mutation::StalePromise => mark!("only promises for this ballot count"),
        Mutation::ForgetfulProposer => mark!("proposers remember their ballots"),
        Mutation::CountsMessages => mark!("acceptors are counted"),
        Mutation::PromiseAsVoteBallot => mark!("votes are reported as they were cast"),
        Mutation::OneVoteLearns => mark!("learners wait for a quorum"),
        Mutation::FirstVoteOnly => mark!("acceptors vote in later ballots"),
        Mutation::StrictAccept => mark!("acceptors vote at or above their promise"),
        Mutation::AnswersEqualPrepare => mark!("a promise is given once"),
        Mutation::AnswersAnyPrepare => mark!("lower Prepares are refused"),
        Mutation::OneVotePerBallot => mark!("acceptors assume one value per ballot"),
    }
}

fn mutated(rule: Mutation) -> &'static str {
    match rule {
        Mutation::SharedBallots => mark!("proposers share ballots"),
        Mutation::AcceptIgnoresPromise => mark!("acceptors ignore their promises"),
        Mutation::AcceptKeepsPromise => mark!("the promise stays low"),
        Mutation::OwnValueAlways => mark!("proposers insist on their own value"),
        Mutation::LowestVote => mark!("the lowest one counts"),
        Mutation::AnyVote => mark!("the latest one counts"),
        Mutation::PromiseHidesVote => mark!("votes stay hidden"),
        Mutation::Amnesia => mark!("a crash erases promise and vote"),
        Mutation::AmnesiaPromise => mark!("a crash erases the promise"),
        Mutation::AmnesiaVote => mark!("a crash erases the vote"),
        Mutation::LearnerAddsBallots => mark!("learners add up ballots"),
        Mutation::StalePromise => mark!("older promises count too"),
        Mutation::ForgetfulProposer => mark!("they reuse one after a crash"),
        Mutation::CountsMessages => mark!("messages are counted"),
        Mutation::PromiseAsVoteBallot => mark!("votes are reported as newer than they are"),
        Mutation::MostVotes => mark!("the most frequent one counts"),
        Mutation::OneVoteLearns => mark!("learners believe one vote"),
        Mutation::FirstVoteOnly => mark!("acceptors vote once"),
        Mutation::StrictAccept => mark!("they vote only in the promised ballot"),
        Mutation::KeepsHighestVote => mark!("the highest vote is kept instead"),
        Mutation::AnswersEqualPrepare => mark!("it is repeated on request"),
        Mutation::AnswersAnyPrepare => mark!("lower Prepares are answered"),
        Mutation::OneVotePerBallot => mark!("they enforce one value per ballot"),
    }
}
