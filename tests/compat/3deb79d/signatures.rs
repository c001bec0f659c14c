//! Pins the non-generic functions and the field and variant names of release `3deb79d`, as listed by rustdoc.
//! The test is that this file compiles.

#![allow(dead_code, clippy::all)]

use std::sync::Arc;

use paxos_playground::*;

fn any<T>() -> T {
    unreachable!("this file is never run")
}

macro_rules! signature {
    ($function:expr, ($($input:ty),*) $(-> $output:ty)?) => {
        let _ $(: $output)? = $function($(any::<$input>()),*);
    };
}

#[rustfmt::skip]
fn released() {
    {
        use base::Amnesia as T;
        let _ = |it: T| matches!(it, T { promise: _, vote: _, .. });
        let _ = <T>::NONE;
        let _ = <T>::ALL;
        let _ = <T>::PROMISE;
        let _ = <T>::VOTE;
        signature!(<T>::or, (T, base::Amnesia) -> base::Amnesia);
        signature!(<T>::is_none, (T) -> bool);
    }
    {
        use base::Ballot as T;
        let _ = |it: T| matches!(it, T { round: _, proposer: _, .. });
        let _ = <T>::NONE;
        signature!(<T>::is_none, (T) -> bool);
        signature!(<T>::below_of, (T, base::ProcessId) -> Option<base::Ballot>);
    }
    {
        use base::Durable as T;
        signature!(<T>::new, (Option<base::Ballot>, Option<base::Vote>) -> T);
        signature!(<T>::promised, (&T) -> Option<base::Ballot>);
        signature!(<T>::vote, (&T) -> Option<base::Vote>);
    }
    {
        use base::Phrase as T;
        let _ = |it: T| matches!(it, T { 0: _, .. });
        signature!(<T>::and, (T, base::Phrase) -> T);
    }
    {
        use base::ProcessId as T;
        let _ = |it: T| matches!(it, T { 0: _, .. });
    }
    {
        use base::ProcessSet as T;
        signature!(<T>::new, () -> T);
        signature!(<T>::insert, (&mut T, base::ProcessId) -> bool);
        signature!(<T>::remove, (&mut T, base::ProcessId) -> bool);
        signature!(<T>::contains, (&T, base::ProcessId) -> bool);
        signature!(<T>::len, (&T) -> u16);
        signature!(<T>::is_empty, (&T) -> bool);
        signature!(<T>::remove_all, (&mut T, &base::ProcessSet));
        signature!(<T>::is_empty_but_for, (&T, base::ProcessId) -> bool);
        signature!(<T>::is_equal_but_for, (&T, &base::ProcessSet, base::ProcessId) -> bool);
        signature!(<T>::clear, (&mut T));
        signature!(<T>::iter, (&T) -> _);
    }
    {
        use base::Quorum as T;
        let _ = |it: T| matches!(it, T::Size { 0: _, .. } | T::Weight { need: _, weights: _, .. } | T::Sets { 0: _, .. });
        signature!(<T>::count, (&T, &base::ProcessSet) -> (u16, u16));
        signature!(<T>::is_filled_by, (&T, &base::ProcessSet) -> bool);
        signature!(<T>::fewest, (&T, &base::ProcessSet) -> u16);
    }
    {
        use base::QuorumError as T;
        let _ = |it: T| matches!(it, T::Size { phase: _, size: _, most: _, weighed: _, .. } | T::Empty { phase: _, .. } | T::TooMany { phase: _, sets: _, .. } | T::Weight { process: _, .. } | T::Stranger { phase: _, process: _, .. });
    }
    {
        use base::Quorums as T;
        signature!(<T>::majority, (base::ProcessSet) -> T);
        signature!(<T>::sized, (base::ProcessSet, u16, u16) -> Result<T, base::QuorumError>);
        signature!(<T>::new, (base::ProcessSet, base::Quorum, base::Quorum) -> Result<T, base::QuorumError>);
        signature!(<T>::acceptors, (&T) -> &base::ProcessSet);
        signature!(<T>::promises, (&T) -> &base::Quorum);
        signature!(<T>::votes, (&T) -> &base::Quorum);
        signature!(<T>::phase1, (&T) -> u16);
        signature!(<T>::phase2, (&T) -> u16);
        signature!(<T>::is_acceptor, (&T, base::ProcessId) -> bool);
        signature!(<T>::intersect, (&T) -> bool);
        signature!(<T>::apart, (&T) -> Option<(base::ProcessSet, base::ProcessSet)>);
    }
    {
        use base::Roles as T;
        let _ = |it: T| matches!(it, T { proposer: _, acceptor: _, learner: _, client: _, .. });
        let _ = <T>::PROPOSER;
        let _ = <T>::ACCEPTOR;
        let _ = <T>::LEARNER;
        let _ = <T>::CLIENT;
        signature!(<T>::and, (T, base::Roles) -> base::Roles);
        signature!(<T>::is_empty, (T) -> bool);
        signature!(<T>::can_be_asked, (T) -> bool);
        signature!(<T>::names, (T) -> _);
    }
    {
        use base::Round as T;
        let _ = |it: T| matches!(it, T { 0: _, .. });
        signature!(<T>::next, (T) -> Option<base::Round>);
    }
    {
        use base::Token as T;
        let _ = |it: T| matches!(it, T::Words { 0: _, .. } | T::Process { 0: _, .. } | T::Ballot { 0: _, 1: _, .. } | T::Value { 0: _, .. } | T::Message { 0: _, 1: _, .. });
    }
    {
        use base::Value as T;
        let _ = |it: T| matches!(it, T { 0: _, .. });
    }
    {
        use base::Vote as T;
        let _ = |it: T| matches!(it, T { ballot: _, value: _, .. });
    }
    signature!(base::shorten, (&str, usize) -> String);
    signature!(base::shorten_name, (&str, usize) -> String);
    signature!(base::visible, (&str) -> String);
    {
        use checker::Action as T;
        let _ = |it: T| matches!(it, T::Phase1a { ballot: _, .. } | T::Phase1b { acceptor: _, ballot: _, .. } | T::Phase2a { ballot: _, value: _, .. } | T::Phase2b { acceptor: _, ballot: _, value: _, .. } | T::Suggest { proposal: _, value: _, .. } | T::Vote { acceptor: _, proposal: _, value: _, .. } | T::Forget { acceptor: _, lost: _, .. });
        signature!(<T>::name, (&T) -> &str);
        signature!(<T>::numbers, (&T) -> (Option<u32>, Option<u32>, Option<u32>));
    }
    {
        use checker::Duel as T;
        let _ = |it: T| matches!(it, T { lasso: _, distinct: _, depth: _, .. });
    }
    {
        use checker::DuelStep as T;
        let _ = |it: T| matches!(it, T::Starts { proposer: _, .. } | T::Promised { proposer: _, acceptor: _, .. } | T::Voted { proposer: _, acceptor: _, .. } | T::Refused { proposer: _, acceptor: _, .. });
        signature!(<T>::proposer, (T) -> usize);
    }
    {
        use checker::Fair as T;
        let _ = |it: T| matches!(it, T { acceptors: _, starts: _, proposes: _, .. });
        let _ = <T>::ALL;
    }
    {
        use checker::Limits as T;
        let _ = |it: T| matches!(it, T { states: _, bytes: _, .. });
    }
    {
        use checker::LogAction as T;
        let _ = |it: T| matches!(it, T::Phase1a { ballot: _, .. } | T::Phase1b { acceptor: _, ballot: _, .. } | T::Phase2a { ballot: _, slot: _, command: _, .. } | T::Phase2b { acceptor: _, ballot: _, slot: _, command: _, .. } | T::Execute { replica: _, slot: _, command: _, .. } | T::Answer { ballot: _, slot: _, command: _, .. });
    }
    {
        use checker::LogModel as T;
        let _ = |it: T| matches!(it, T { acceptors: _, commands: _, slots: _, ballots: _, phase1: _, phase2: _, style: _, mutations: _, property: _, fair: _, symmetry: _, .. });
        signature!(<T>::new, (u32, u32, u32, u32) -> T);
        signature!(<T>::validate, (&T) -> Result<(), checker::ModelError>);
        signature!(<T>::vacuous, (&T) -> Option<String>);
        signature!(<T>::takes_more, (&T) -> Option<(protocol::multi::Mutation, u32, u32)>);
        signature!(<T>::has_views, (&T) -> bool);
        signature!(<T>::is_sequential, (&T) -> bool);
    }
    {
        use checker::Model as T;
        let _ = |it: T| matches!(it, T { protocol: _, acceptors: _, values: _, ballots: _, phase1: _, phase2: _, promise_sets: _, vote_sets: _, mutations: _, own_values: _, property: _, symmetry: _, forgets: _, wanted: _, .. });
        signature!(<T>::new, (u32, u32, u32) -> T);
        signature!(<T>::validate, (&T) -> Result<(), checker::ModelError>);
        signature!(<T>::binds_values, (&T) -> bool);
        signature!(<T>::vacuous, (&T) -> Option<checker::Vacuous>);
        signature!(<T>::takes_more_ballots, (&T) -> Option<(protocol::Mutation, u32)>);
    }
    {
        use checker::ModelError as T;
        let _ = |it: T| matches!(it, T::OutOfRange { field: _, value: _, most: _, .. } | T::TooWide { bits: _, .. } | T::Given { field: _, .. } | T::Acceptors { acceptors: _, .. } | T::NoBallots { field: _, protocol: _, .. } | T::NoSuchRule { 0: _, .. } | T::NobodyForgets | T::Quorums { field: _, why: _, .. } | T::Reach { why: _, .. } | T::Fair { name: _, .. } | T::NeverRests { mutation: _, .. } | T::OfALog | T::NoSuchAcceptor { name: _, .. });
        signature!(<T>::names_an_option, (&T) -> bool);
    }
    {
        use checker::ModelNames as T;
        let _ = |it: T| matches!(it, T { acceptors: _, proposers: _, learners: _, values: _, .. });
        signature!(<T>::usual, (&checker::Model) -> T);
        signature!(<T>::fill, (&mut T, &checker::Model));
        signature!(<T>::ballot, (&T, u32) -> String);
        signature!(<T>::describe, (&T, &checker::Action) -> String);
    }
    {
        use checker::Outcome as T;
        let _ = |it: T| matches!(it, T { verdict: _, progress: _, stuck: _, .. });
    }
    {
        use checker::Patience as T;
        let _ = |it: T| matches!(it, T::None | T::OneLeader | T::WaitsForTheOther);
        let _ = <T>::MODELS;
        signature!(<T>::of_model, (&str) -> Option<T>);
    }
    {
        use checker::Progress as T;
        let _ = |it: T| matches!(it, T { distinct: _, generated: _, depth: _, frontier: _, bytes: _, expected: _, .. });
    }
    {
        use checker::Property as T;
        let _ = |it: T| matches!(it, T::One { 0: _, .. } | T::All | T::Decides | T::Reach);
        signature!(<T>::named, (&str) -> Option<T>);
        signature!(<T>::name, (T) -> &str);
        signature!(<T>::asks, (T, protocol::Invariant) -> bool);
    }
    {
        use checker::Sets as T;
        let _ = |it: T| matches!(it, T { 0: _, .. });
        signature!(<T>::is_empty, (&T) -> bool);
        signature!(<T>::weighing, (u32, &[u32]) -> T);
    }
    {
        use checker::Stop as T;
        let _ = |it: T| matches!(it, T::States | T::Memory | T::Asked);
        signature!(<T>::name, (T) -> &str);
    }
    {
        use checker::Symmetry as T;
        let _ = |it: T| matches!(it, T { acceptors: _, values: _, .. });
        let _ = <T>::NONE;
        signature!(<T>::within, (T, &checker::Model) -> T);
        signature!(<T>::usual, (&checker::Model) -> T);
        signature!(<T>::named, (&str) -> Option<T>);
        signature!(<T>::name, (T) -> &str);
    }
    {
        use checker::Term as T;
        let _ = |it: T| matches!(it, T::Vote { acceptor: _, vote: _, .. } | T::Promise { acceptor: _, ballot: _, .. } | T::HasVoted { acceptor: _, .. } | T::Chosen { 0: _, .. } | T::ChosenTwice | T::GaveWay);
    }
    {
        use checker::Vacuous as T;
        let _ = |it: T| matches!(it, T::OneValue | T::OneBallot | T::OneAcceptor | T::Validity | T::Learners | T::Replaced { 0: _, .. } | T::NoBallots { 0: _, .. } | T::Untouched { 0: _, 1: _, .. } | T::Quorums { 0: _, .. } | T::Ballots { 0: _, 1: _, .. });
    }
    {
        use checker::Verdict as T;
        let _ = |it: T| matches!(it, T::Holds | T::Violated { invariant: _, trace: _, .. } | T::Found { trace: _, .. } | T::Incomplete { 0: _, .. });
    }
    {
        use checker::Wanted as T;
        let _ = |it: T| matches!(it, T::State { 0: _, .. } | T::Rest { 0: _, .. });
    }
    signature!(checker::duel, (u32, checker::Patience) -> checker::Duel);
    {
        use clients::Answer as T;
        let _ = |it: T| matches!(it, T::Number { 0: _, .. } | T::Done);
    }
    {
        use clients::Asked as T;
        let _ = |it: T| matches!(it, T { client: _, command: _, answer: _, .. });
    }
    {
        use clients::History as T;
        let _ = |it: T| matches!(it, T { commands: _, wrong: _, .. });
        signature!(<T>::of, (&simulation::Cluster) -> T);
    }
    {
        use compare::Comparison as T;
        let _ = |it: T| matches!(it, T { sides: _, rule: _, parting: _, end: _, .. });
        signature!(<T>::new, (_) -> T);
        signature!(<T>::of_rule, (&history::Run, protocol::Mutation) -> Result<T, simulation::SetupError>);
        signature!(<T>::telling_rule, (&history::Run) -> protocol::Mutation);
        signature!(<T>::moment, (&T, simulation::Millis) -> String);
        signature!(<T>::moment_before, (&T, simulation::Millis) -> simulation::Millis);
        signature!(<T>::swapped, (T) -> T);
    }
    {
        use compare::Parting as T;
        let _ = |it: T| matches!(it, T { at: _, event: _, says: _, process: _, .. });
        signature!(<T>::of, (&history::Run, &history::Run) -> Option<T>);
    }
    {
        use compare::Side as T;
        let _ = |it: T| matches!(it, T { run: _, name: _, title: _, .. });
        signature!(<T>::new, (history::Run, String, String) -> T);
        signature!(<T>::standing, (&T, usize) -> compare::Standing);
    }
    {
        use compare::Standing as T;
        let _ = |it: T| matches!(it, T { wrong: _, chosen: _, says: _, .. });
    }
    signature!(compare::differing, (_) -> _);
    {
        use conform::Answer as T;
        let _ = |it: T| matches!(it, T { verdict: _, unit: _, line: _, node: _, says: _, rule: _, mutation: _, mutations: _, steps: _, processes: _, chosen: _, supposed: _, left_out: _, unseen: _, disagreement: _, harm: _, explained: _, scenario: _, .. });
        signature!(<T>::of, (&conform::Log, conform::Judging) -> T);
        signature!(<T>::find_harm, (&mut T, protocol::ProtocolName));
    }
    {
        use conform::Choice as T;
        let _ = |it: T| matches!(it, T { about: _, slot: _, value: _, .. });
    }
    {
        use conform::HarmShape as T;
        let _ = |it: T| matches!(it, T { steps: _, link: _, .. });
    }
    {
        use conform::Judging as T;
        let _ = |it: T| matches!(it, T { is_partial: _, is_played: _, .. });
    }
    {
        use conform::Log as T;
        signature!(<T>::protocol, (&T) -> protocol::ProtocolName);
    }
    {
        use conform::ReadError as T;
        let _ = |it: T| matches!(it, T { line: _, why: _, .. });
    }
    {
        use conform::Reader as T;
        signature!(<T>::new, (&[String]) -> Result<T, String>);
        signature!(<T>::lines, (&T) -> u32);
        signature!(<T>::line, (&mut T, &[u8]) -> Result<(), conform::ReadError>);
        signature!(<T>::finish, (T) -> Result<conform::Log, conform::ReadError>);
    }
    {
        use conform::Verdict as T;
        let _ = |it: T| matches!(it, T::Conforms | T::Violated | T::Undecided);
    }
    signature!(conform::is_log, (&str) -> bool);
    {
        use export::ExportError as T;
        let _ = |it: T| matches!(it, T::Format { 0: _, .. } | T::Scenario { 0: _, .. } | T::Protocol { format: _, protocol: _, .. } | T::Model { 0: _, .. } | T::TooLong { format: _, limit: _, unit: _, .. });
    }
    {
        use export::ExportFile as T;
        let _ = |it: T| matches!(it, T { name: _, media_type: _, text: _, note: _, .. });
    }
    {
        use export::Film as T;
        signature!(<T>::of, (&str, &scenario::Played, usize) -> Result<T, export::ExportError>);
        signature!(<T>::duration, (&T) -> u32);
        signature!(<T>::animated, (&T) -> String);
        signature!(<T>::still, (&T, u32) -> String);
    }
    {
        use export::Format as T;
        let _ = |it: T| matches!(it, T::Mermaid | T::Svg | T::SvgAnimated | T::Itf | T::ShiViz | T::Tla | T::Scenario);
        let _ = <T>::ALL;
        signature!(<T>::name, (T) -> &str);
        signature!(<T>::named, (&str) -> Option<T>);
        signature!(<T>::speaks_of, (T, protocol::ProtocolName) -> bool);
        signature!(<T>::meaning, (T) -> &str);
        signature!(<T>::parse, (&str) -> Result<T, export::ExportError>);
    }
    signature!(export::export, (export::Format, &scenario::Played) -> Result<Vec<export::ExportFile>, export::ExportError>);
    {
        use export::lamport::Acceptor as T;
        let _ = |it: T| matches!(it, T { max_bal: _, vote: _, .. });
    }
    {
        use export::lamport::Message as T;
        let _ = |it: T| matches!(it, T::P1a { 0: _, .. } | T::P1b { 0: _, 1: _, 2: _, .. } | T::P2a { 0: _, 1: _, .. } | T::P2b { 0: _, 1: _, 2: _, .. });
        signature!(<T>::of, (base::ProcessId, protocol::single::Message) -> Option<T>);
    }
    {
        use export::lamport::State as T;
        let _ = |it: T| matches!(it, T { acceptors: _, msgs: _, .. });
        signature!(<T>::at_start, (&simulation::Cluster) -> T);
        signature!(<T>::acceptors_of, (&simulation::Cluster) -> _);
        signature!(<T>::apply, (&mut T, &[simulation::Event], protocol::Mutations) -> bool);
    }
    signature!(export::lamport::pair, (base::Vote) -> export::lamport::Vote);
    signature!(export::log_model, (&scenario::Played, &question::LogQuestion) -> Result<Vec<export::ExportFile>, export::ExportError>);
    signature!(export::model, (&scenario::Played, &question::Question) -> Result<Vec<export::ExportFile>, export::ExportError>);
    signature!(export::stem, (&str) -> String);
    {
        use goals::Attempt as T;
        let _ = |it: T| matches!(it, T { setup: _, cluster: _, events: _, commands: _, .. });
    }
    {
        use goals::Goal as T;
        let _ = |it: T| matches!(it, T { id: _, title: _, task: _, hint: _, impossible: _, by_hand: _, .. });
    }
    {
        use goals::Standing as T;
        let _ = |it: T| matches!(it, T::Open { 0: _, .. } | T::Reached { 0: _, .. } | T::Void { 0: _, .. });
    }
    {
        use goals::StartedGoal as T;
        let _ = |it: T| matches!(it, T { goal: _, .. });
        signature!(<T>::begin, (&goals::Goal) -> (T, scenario::Scenario));
        signature!(<T>::prove, (&mut T, &simulation::Setup, String));
        signature!(<T>::is_attempted, (&T, &simulation::Cluster, &simulation::Setup) -> bool);
        signature!(<T>::standing, (&T, &goals::Attempt) -> goals::Standing);
    }
    {
        use history::Branch as T;
        signature!(<T>::id, (&T) -> history::BranchId);
        signature!(<T>::name, (&T) -> Option<&str>);
        signature!(<T>::parent, (&T) -> Option<history::BranchId>);
        signature!(<T>::fork, (&T) -> history::Position);
        signature!(<T>::end, (&T) -> history::Position);
    }
    {
        use history::BranchError as T;
        let _ = |it: T| matches!(it, T::Unknown { 0: _, .. } | T::Only { 0: _, .. });
    }
    {
        use history::BranchId as T;
        let _ = |it: T| matches!(it, T { 0: _, .. });
    }
    {
        use history::Events as T;
        signature!(<T>::len, (&T) -> usize);
        signature!(<T>::is_empty, (&T) -> bool);
        signature!(<T>::get, (&T, usize) -> Option<&simulation::Event>);
        signature!(<T>::last, (&T) -> Option<&simulation::Event>);
        signature!(<T>::range, (&T, std::ops::Range<usize>) -> history::Events);
        signature!(<T>::iter, (&T) -> history::EventsIter);
        signature!(<T>::to_vec, (&T) -> Vec<simulation::Event>);
    }
    {
        use history::GivenCommand as T;
        let _ = |it: T| matches!(it, T { at: _, command: _, .. });
    }
    {
        use history::JoinError as T;
        let _ = |it: T| matches!(it, T::Acceptor | T::Setup { 0: _, .. } | T::TooLong);
    }
    {
        use history::KeyframePolicy as T;
        let _ = |it: T| matches!(it, T { every: _, bytes: _, .. });
    }
    {
        use history::Position as T;
        let _ = |it: T| matches!(it, T { steps: _, time: _, .. });
    }
    {
        use history::Run as T;
        signature!(<T>::alone, (&T) -> Option<scenario::Scenario>);
        signature!(<T>::played, (&T) -> Result<scenario::Played, scenario::PlayError>);
        signature!(<T>::to_link, (&T) -> String);
        signature!(<T>::from_link, (&str) -> Result<T, scenario::ScenarioError>);
        signature!(<T>::undoable, (&T) -> Option<&simulation::Command>);
        signature!(<T>::undo, (&mut T) -> bool);
        signature!(<T>::redoable, (&T) -> Option<&simulation::Command>);
        signature!(<T>::redo, (&mut T) -> bool);
        signature!(<T>::branches, (&T) -> &[history::Branch]);
        signature!(<T>::branch, (&T) -> &history::Branch);
        signature!(<T>::switch, (&mut T, history::BranchId) -> Result<(), history::BranchError>);
        signature!(<T>::rename_branch, (&mut T, history::BranchId, &str) -> Result<(), history::BranchError>);
        signature!(<T>::delete, (&mut T, history::BranchId) -> Result<(), history::BranchError>);
        signature!(<T>::id, (&T) -> history::RunId);
        signature!(<T>::line_id, (&T) -> history::LineId);
        signature!(<T>::sent, (&T, simulation::MessageId) -> Option<history::Sent>);
        signature!(<T>::in_hand, (&T) -> Result<history::Run, simulation::SetupError>);
        signature!(<T>::join, (&mut T, base::Roles, scenario::Place) -> Result<base::ProcessId, history::JoinError>);
        signature!(<T>::has, (&T, &str) -> bool);
        signature!(<T>::given_commands, (&T) -> Vec<history::GivenCommand>);
        signature!(<T>::repeat, (&mut T, &history::Run) -> Vec<(history::GivenCommand, Option<simulation::Refusal>)>);
        signature!(<T>::is_same_choice, (&T, &history::Run) -> bool);
        signature!(<T>::story, (&T) -> &Arc<scenario::Story>);
        signature!(<T>::beats, (&T) -> &[scenario::Beat]);
        signature!(<T>::events_before, (&T, &scenario::Beat) -> Option<usize>);
        signature!(<T>::beat, (&T) -> Option<usize>);
        signature!(<T>::beat_before_change, (&T) -> Option<usize>);
        signature!(<T>::has_come, (&T, usize) -> bool);
        signature!(<T>::is_changed, (&T) -> bool);
        signature!(<T>::next_beat, (&T) -> Option<simulation::Millis>);
        signature!(<T>::play_to_beat, (&mut T, usize, simulation::Millis, u64) -> bool);
        signature!(<T>::go_to_beat, (&mut T, usize, u64) -> bool);
        signature!(<T>::under, (&T, protocol::Mutations) -> Result<history::Run, simulation::SetupError>);
        signature!(<T>::new, (Arc<scenario::Scenario>) -> Result<T, simulation::SetupError>);
        signature!(<T>::with_keyframes, (Arc<scenario::Scenario>, history::KeyframePolicy) -> Result<T, simulation::SetupError>);
        signature!(<T>::scenario, (&T) -> &Arc<scenario::Scenario>);
        signature!(<T>::move_process, (&mut T, base::ProcessId, scenario::Place));
        signature!(<T>::tidy, (&mut T));
        signature!(<T>::rename, (&mut T, base::ProcessId, &str) -> Result<(), simulation::SetupError>);
        signature!(<T>::cluster, (&T) -> &simulation::Cluster);
        signature!(<T>::known_by, (&T, base::ProcessId) -> simulation::Cluster);
        signature!(<T>::events, (&T) -> history::Events);
        signature!(<T>::recorded, (&T) -> history::Events);
        signature!(<T>::values, (&T) -> &[Arc<str>]);
        signature!(<T>::last_step, (&T) -> usize);
        signature!(<T>::before_last_step, (&T) -> Option<simulation::Cluster>);
        signature!(<T>::cursor, (&T) -> history::Position);
        signature!(<T>::end, (&T) -> history::Position);
        signature!(<T>::is_fresh, (&T) -> bool);
        signature!(<T>::is_touched, (&T) -> bool);
        signature!(<T>::commands, (&T) -> _);
        signature!(<T>::next_due, (&T) -> Option<simulation::Millis>);
        signature!(<T>::apply, (&mut T, simulation::Command));
        signature!(<T>::step, (&mut T) -> bool);
        signature!(<T>::step_back, (&mut T) -> bool);
        signature!(<T>::run_until, (&mut T, simulation::Millis));
        signature!(<T>::seek, (&mut T, simulation::Millis));
        signature!(<T>::seek_event, (&mut T, usize));
        signature!(<T>::seek_to, (&mut T, history::Position));
        signature!(<T>::memory, (&T) -> usize);
        signature!(<T>::work, (&T) -> u64);
        signature!(<T>::keyframes, (&T) -> usize);
    }
    {
        use history::RunId as T;
        let _ = |it: T| matches!(it, T { 0: _, .. });
    }
    {
        use history::Sent as T;
        signature!(<T>::envelope, (&T) -> &simulation::Envelope);
    }
    {
        use history::Session as T;
        signature!(<T>::new, (Arc<scenario::Scenario>) -> Result<T, simulation::SetupError>);
        signature!(<T>::from_run, (history::Run) -> T);
        signature!(<T>::run, (&T) -> &history::Run);
        signature!(<T>::run_mut, (&mut T) -> &mut history::Run);
        signature!(<T>::runs, (&T) -> &[history::Run]);
        signature!(<T>::work, (&T) -> u64);
        signature!(<T>::number, (&T) -> usize);
        signature!(<T>::number_of, (&T, history::RunId) -> Option<usize>);
        signature!(<T>::get, (&T, history::RunId) -> Option<&history::Run>);
        signature!(<T>::show, (&mut T, history::RunId) -> bool);
        signature!(<T>::begin, (&mut T, Arc<scenario::Scenario>, bool) -> Result<(), simulation::SetupError>);
        signature!(<T>::add, (&mut T, history::Run));
        signature!(<T>::save, (&T) -> String);
        signature!(<T>::restore, (&str) -> Result<T, scenario::ScenarioError>);
        signature!(<T>::restore_within, (u64, &str) -> Result<T, scenario::ScenarioError>);
    }
    {
        use prediction::Answer as T;
        let _ = |it: T| matches!(it, T { text: _, right: _, why: _, acceptor: _, .. });
    }
    {
        use prediction::Prediction as T;
        let _ = |it: T| matches!(it, T { subject: _, asks: _, answers: _, about: _, steps: _, time: _, decided: _, .. });
        signature!(<T>::verdict, (&T, Option<usize>) -> prediction::Verdict);
        signature!(<T>::answer_of, (&T, base::ProcessId) -> Option<usize>);
    }
    {
        use prediction::Subject as T;
        let _ = |it: T| matches!(it, T::Value { 0: _, .. } | T::Memory { 0: _, .. } | T::Promise { 0: _, .. } | T::Vote { 0: _, .. } | T::Choice { 0: _, .. });
    }
    {
        use prediction::Verdict as T;
        let _ = |it: T| matches!(it, T { right: _, answer: _, why: _, .. });
    }
    signature!(prediction::predictions, (&scenario::Scenario, &[scenario::Beat]) -> Vec<prediction::Prediction>);
    {
        use protocol::AnyConfig as T;
        let _ = |it: T| matches!(it, T::Single { 0: _, .. } | T::Naive { 0: _, .. } | T::Multi { 0: _, .. });
    }
    {
        use protocol::AnyMessage as T;
        let _ = |it: T| matches!(it, T::Single { 0: _, .. } | T::Naive { 0: _, .. } | T::Multi { 0: _, .. });
        signature!(<T>::single, (&T) -> Option<&protocol::single::Message>);
        signature!(<T>::kind, (&T) -> protocol::Kind);
        signature!(<T>::ballot, (&T) -> Option<base::Ballot>);
        signature!(<T>::slot, (&T) -> Option<u32>);
        signature!(<T>::value, (&T) -> Option<base::Value>);
        signature!(<T>::reported, (&T) -> Option<base::Vote>);
        signature!(<T>::promised, (&T) -> Option<base::Ballot>);
    }
    {
        use protocol::AnyNode as T;
        let _ = |it: T| matches!(it, T::Single { 0: _, .. } | T::Naive { 0: _, .. } | T::Multi { 0: _, .. });
        signature!(<T>::single, (&T) -> Option<&protocol::single::Node>);
        signature!(<T>::proposer, (&T) -> Option<&protocol::single::Proposer>);
        signature!(<T>::acceptor, (&T) -> Option<base::Durable>);
        signature!(<T>::learner, (&T) -> Option<&protocol::single::Learner>);
        signature!(<T>::attempt, (&T) -> Option<protocol::Attempt>);
        signature!(<T>::naive, (&T) -> Option<&protocol::naive::Node>);
        signature!(<T>::multi, (&T) -> Option<&protocol::multi::Node>);
    }
    {
        use protocol::AnyObserver as T;
        let _ = |it: T| matches!(it, T::Single { 0: _, .. } | T::Naive { 0: _, .. } | T::Multi { 0: _, .. });
    }
    {
        use protocol::AnyStep as T;
        let _ = |it: T| matches!(it, T::Single { 0: _, .. } | T::Naive { 0: _, .. } | T::Multi { 0: _, .. });
        signature!(<T>::summary, (&T) -> protocol::StepSummary);
        signature!(<T>::milestone, (&T) -> Option<protocol::Milestone>);
        signature!(<T>::role, (&T) -> &str);
    }
    {
        use protocol::Attempt as T;
        let _ = |it: T| matches!(it, T { phase: _, ballot: _, own_value: _, value: _, promised_by: _, voted_by: _, .. });
    }
    {
        use protocol::CannotTry as T;
        let _ = |it: T| matches!(it, T::NotAProposer | T::NoServer | T::NothingToTry | T::OutOfRounds);
    }
    {
        use protocol::Choice as T;
        let _ = |it: T| matches!(it, T { slot: _, vote: _, voted_by: _, before: _, .. });
    }
    {
        use protocol::Invariant as T;
        let _ = |it: T| matches!(it, T::Agreement | T::Validity | T::OneValuePerBallot | T::PromiseNeverFalls | T::PromiseAtLeastVote | T::ReportedVotesWereCast | T::AcceptIsSafe | T::LearnedImpliesChosen | T::PrefixConsistency | T::ExactlyOnce | T::AckedIsChosen | T::RealTimeOrder);
        let _ = <T>::ALL;
        signature!(<T>::name, (T) -> &str);
        signature!(<T>::named, (&str) -> Option<T>);
        signature!(<T>::meaning, (T) -> &str);
        signature!(<T>::source, (T) -> &str);
    }
    {
        use protocol::InvariantSet as T;
        let _ = <T>::EMPTY;
        let _ = <T>::ALL;
        signature!(<T>::unless, (bool, protocol::Invariant) -> T);
        signature!(<T>::union, (T, protocol::InvariantSet) -> T);
        signature!(<T>::without, (T, protocol::InvariantSet) -> T);
        signature!(<T>::is_empty, (T) -> bool);
        signature!(<T>::contains, (T, protocol::Invariant) -> bool);
        signature!(<T>::iter, (T) -> _);
    }
    {
        use protocol::Kind as T;
        let _ = |it: T| matches!(it, T::Prepare | T::Promise | T::Accept | T::Accepted | T::Nack | T::Suggest | T::Voted | T::Ask | T::Tell | T::Request | T::Reply | T::Heartbeat);
        let _ = <T>::ALL;
        signature!(<T>::name, (T) -> &str);
        signature!(<T>::named, (&str) -> Option<T>);
        signature!(<T>::title, (T) -> String);
        signature!(<T>::is_first_phase, (T) -> bool);
        signature!(<T>::is_answer, (T) -> bool);
    }
    {
        use protocol::Milestone as T;
        let _ = |it: T| matches!(it, T::Adopted | T::Voted | T::Learned | T::Contradicted);
    }
    {
        use protocol::Mutation as T;
        let _ = |it: T| matches!(it, T::SharedBallots | T::AcceptIgnoresPromise | T::AcceptKeepsPromise | T::OwnValueAlways | T::LowestVote | T::AnyVote | T::PromiseHidesVote | T::Amnesia | T::AmnesiaPromise | T::AmnesiaVote | T::LearnerAddsBallots | T::StalePromise | T::ForgetfulProposer | T::CountsMessages | T::PromiseAsVoteBallot | T::MostVotes | T::OneVoteLearns | T::FirstVoteOnly | T::StrictAccept | T::KeepsHighestVote | T::AnswersEqualPrepare | T::AnswersAnyPrepare | T::OneVotePerBallot);
        let _ = <T>::ALL;
        signature!(<T>::name, (T) -> &str);
        signature!(<T>::named, (&str) -> Option<T>);
        signature!(<T>::is_variant, (T) -> bool);
        signature!(<T>::broken_rules, () -> _);
        signature!(<T>::broken_rule, (&str) -> Option<protocol::Mutation>);
        signature!(<T>::variant, (&str) -> Option<protocol::Mutation>);
        signature!(<T>::variants, () -> _);
        signature!(<T>::label, (T) -> &str);
        signature!(<T>::meaning, (T) -> &str);
        signature!(<T>::line, (T) -> &str);
        signature!(<T>::source, (T) -> &str);
    }
    {
        use protocol::Mutations as T;
        let _ = <T>::NONE;
        signature!(<T>::with, (T, protocol::Mutation, bool) -> T);
        signature!(<T>::has, (T, protocol::Mutation) -> bool);
        signature!(<T>::iter, (T) -> _);
        signature!(<T>::replaced, (T) -> protocol::InvariantSet);
        signature!(<T>::reuses_ballots, (T) -> bool);
        signature!(<T>::amnesia, (T) -> base::Amnesia);
    }
    {
        use protocol::NoSuchRule as T;
        let _ = |it: T| matches!(it, T { mutation: _, protocol: _, .. });
    }
    {
        use protocol::Obstacle as T;
        let _ = |it: T| matches!(it, T::NoAcceptor | T::NoProposer | T::NoProposerUp | T::TooFewAcceptors { up: _, need: _, of: _, .. } | T::SplitVote { most: _, need: _, .. });
    }
    {
        use protocol::Parameters as T;
        let _ = |it: T| matches!(it, T { protocol: _, roles: _, quorums: _, mutations: _, log_mutations: _, nack: _, prepare_to: _, patience: _, .. });
    }
    {
        use protocol::PrepareTo as T;
        let _ = |it: T| matches!(it, T::All | T::Majority);
    }
    {
        use protocol::ProtocolName as T;
        let _ = |it: T| matches!(it, T::Paxos | T::FirstVote | T::MultiPaxos);
        let _ = <T>::ALL;
        signature!(<T>::name, (T) -> &str);
        signature!(<T>::meaning, (T) -> &str);
        signature!(<T>::has_rule_of, (T, protocol::Mutation) -> bool);
        signature!(<T>::check, (T, protocol::Mutations) -> Result<(), protocol::NoSuchRule>);
        signature!(<T>::invariants, (T) -> protocol::InvariantSet);
        signature!(<T>::has_ballots, (T) -> bool);
        signature!(<T>::kinds, (T) -> &[protocol::Kind]);
    }
    {
        use protocol::Pulse as T;
        let _ = |it: T| matches!(it, T::Leads | T::Hears | T::Begins | T::Waits);
    }
    {
        use protocol::Seen as T;
        let _ = |it: T| matches!(it, T { chosen: _, broken: _, looks: _, .. });
    }
    {
        use protocol::StepSummary as T;
        let _ = |it: T| matches!(it, T { name: _, role: _, milestone: _, ballot: _, slot: _, value: _, quorum: _, elsewhere: _, counted: _, .. });
    }
    {
        use protocol::Tally as T;
        let _ = |it: T| matches!(it, T { vote: _, voted_by: _, elsewhere: _, .. });
        signature!(<T>::ballot_of, (&T, base::ProcessId) -> base::Ballot);
    }
    {
        use protocol::Timing as T;
        let _ = |it: T| matches!(it, T::Unchanged | T::Begins | T::Ends | T::Hopeless { 0: _, .. });
    }
    {
        use protocol::Unfinished as T;
        let _ = |it: T| matches!(it, T::Ballot { 0: _, .. } | T::Command { 0: _, .. } | T::Leader | T::Heartbeat);
    }
    signature!(protocol::ballot_of, (base::ProcessId, base::Ballot, &[(base::ProcessId, base::Ballot)]) -> base::Ballot);
    {
        use protocol::multi::Acceptor as T;
        signature!(<T>::promised, (&T) -> Option<base::Ballot>);
        signature!(<T>::vote, (&T, u32) -> Option<base::Vote>);
        signature!(<T>::votes, (&T) -> &[Option<base::Vote>]);
        signature!(<T>::on_prepare, (&mut T, base::Ballot, u32, protocol::multi::Mutations) -> protocol::multi::AcceptorStep);
        signature!(<T>::on_accept, (&mut T, u32, base::Ballot, base::Value, protocol::multi::Mutations) -> protocol::multi::AcceptorStep);
        signature!(<T>::forget, (&mut T, base::Amnesia));
    }
    {
        use protocol::multi::AcceptorStep as T;
        let _ = |it: T| matches!(it, T::Promised { ballot: _, before: _, votes: _, .. } | T::AlreadyPromised { ballot: _, .. } | T::PrepareRefused { ballot: _, promised: _, .. } | T::Voted { slot: _, vote: _, before: _, .. } | T::VotedAgain { slot: _, vote: _, .. } | T::AcceptRefused { slot: _, ballot: _, promised: _, .. });
        signature!(<T>::message, (&T) -> Option<protocol::multi::Message>);
    }
    {
        use protocol::multi::Client as T;
        signature!(<T>::new, (base::ProcessId) -> T);
        signature!(<T>::wanted, (&T) -> _);
        signature!(<T>::want, (&mut T, base::Value, &[base::ProcessId]) -> Option<protocol::multi::ClientStep>);
        signature!(<T>::next, (&mut T, &[base::ProcessId]) -> Option<protocol::multi::ClientStep>);
        signature!(<T>::retry, (&mut T, &[base::ProcessId]) -> Option<protocol::multi::ClientStep>);
        signature!(<T>::on_reply, (&mut T, base::ProcessId, base::Value, u32, &[base::ProcessId]) -> protocol::multi::ClientStep);
        signature!(<T>::forget, (&mut T));
    }
    {
        use protocol::multi::ClientStep as T;
        let _ = |it: T| matches!(it, T::Asked { client: _, command: _, of: _, again: _, .. } | T::Queued { command: _, .. } | T::Told { command: _, by: _, after: _, .. } | T::Ignored { command: _, .. });
        signature!(<T>::message, (&T) -> Option<protocol::multi::Message>);
    }
    {
        use protocol::multi::Leader as T;
        signature!(<T>::has_heartbeats, (&T) -> bool);
        signature!(<T>::leads, (&T) -> bool);
        signature!(<T>::new, (base::ProcessId, Option<u32>) -> T);
        signature!(<T>::owes, (&mut T, base::Value, base::ProcessId));
        signature!(<T>::other_leader, (&T) -> Option<base::ProcessId>);
        signature!(<T>::phase, (&T) -> &protocol::multi::Phase);
        signature!(<T>::ballot, (&T) -> Option<base::Ballot>);
        signature!(<T>::waiting, (&T) -> &[base::Value]);
        signature!(<T>::on_request, (&mut T, base::Value, u32, protocol::multi::Mutations) -> Option<protocol::multi::LeaderStep>);
        signature!(<T>::hears_of, (&mut T, Option<base::Ballot>));
        signature!(<T>::is_outdone, (&T) -> bool);
        signature!(<T>::retry, (&mut T, u32, protocol::multi::Mutations) -> Option<protocol::multi::LeaderStep>);
        signature!(<T>::unfinished, (&T) -> Option<base::Ballot>);
        signature!(<T>::on_promise, (&mut T, base::ProcessId, base::Ballot, &Arc<[protocol::multi::SlotVote]>, &base::Quorums, protocol::multi::Mutations) -> protocol::multi::LeaderStep);
        signature!(<T>::next, (&mut T, u32) -> Option<protocol::multi::LeaderStep>);
        signature!(<T>::on_nack, (&mut T, base::ProcessId, base::Ballot, base::Ballot, &base::Quorums) -> protocol::multi::LeaderStep);
        signature!(<T>::answered, (&mut T, base::Value, u32) -> protocol::multi::LeaderStep);
        signature!(<T>::forget, (&mut T));
    }
    {
        use protocol::multi::LeaderStep as T;
        let _ = |it: T| matches!(it, T::Began { ballot: _, command: _, from: _, abandoned: _, .. } | T::Queued { ballot: _, command: _, .. } | T::PromiseCounted { ballot: _, from: _, votes: _, counted: _, .. } | T::Elected { ballot: _, promised_by: _, reported: _, from: _, .. } | T::Ignored { ballot: _, .. } | T::Asked { ballot: _, slot: _, value: _, source: _, chosen: _, .. } | T::Refused { ballot: _, from: _, promised: _, hopeless: _, .. } | T::PassedOn { command: _, client: _, to: _, .. } | T::Answered { command: _, to: _, after: _, left: _, .. } | T::Beat { ballot: _, chosen: _, .. } | T::Heard { ballot: _, is_new: _, .. } | T::Unheeded { ballot: _, higher: _, .. });
        signature!(<T>::message, (&T) -> Option<protocol::multi::Message>);
    }
    {
        use protocol::multi::Message as T;
        let _ = |it: T| matches!(it, T::Prepare { ballot: _, from: _, .. } | T::Promise { ballot: _, votes: _, .. } | T::Accept { ballot: _, slot: _, value: _, chosen: _, .. } | T::Accepted { ballot: _, slot: _, value: _, .. } | T::Nack { ballot: _, promised: _, .. } | T::Ask { of: _, from: _, .. } | T::Tell { to: _, slot: _, vote: _, .. } | T::Request { to: _, client: _, command: _, again: _, .. } | T::Reply { to: _, command: _, after: _, .. } | T::Heartbeat { ballot: _, chosen: _, .. });
        signature!(<T>::ballot, (&T) -> Option<base::Ballot>);
        signature!(<T>::slot, (&T) -> Option<u32>);
        signature!(<T>::value, (&T) -> Option<base::Value>);
    }
    {
        use protocol::multi::Mutation as T;
        let _ = |it: T| matches!(it, T::NoPhase1 | T::OwnValueAlways | T::LeaderReadsOneSlot | T::PromiseReportsLastSlot | T::TakesOneWholeLog | T::LeaderMixesViews | T::LowestVote | T::AnyVote | T::PromiseAsVoteBallot | T::OneVoteBallotForAll | T::AcceptIgnoresPromise | T::PromiseForFirstSlotOnly | T::ExecutesOutOfOrder | T::NoSessions | T::AckAtFirstVote | T::GapLeftOpen | T::GapGetsCommand | T::AckWhenChosen);
        let _ = <T>::ALL;
        signature!(<T>::name, (T) -> &str);
        signature!(<T>::named, (&str) -> Option<T>);
        signature!(<T>::meaning, (T) -> &str);
        signature!(<T>::source, (T) -> &str);
        signature!(<T>::breaks, (T) -> Option<(protocol::multi::Property, u32, u32)>);
    }
    {
        use protocol::multi::Mutations as T;
        signature!(<T>::has, (T, protocol::multi::Mutation) -> bool);
        signature!(<T>::iter, (T) -> _);
        signature!(<T>::with, (T, protocol::multi::Mutation) -> T);
    }
    {
        use protocol::multi::NoCommand as T;
        let _ = |it: T| matches!(it, T { column: _, wanted: _, .. });
    }
    {
        use protocol::multi::Node as T;
        let _ = |it: T| matches!(it, T { leader: _, acceptor: _, replica: _, client: _, .. });
        signature!(<T>::chosen, (&T) -> u32);
        signature!(<T>::bytes, (&T) -> usize);
        signature!(<T>::stored, (&T) -> Option<base::Durable>);
    }
    {
        use protocol::multi::Observer as T;
        signature!(<T>::chosen, (&T, u32) -> Option<base::Vote>);
        signature!(<T>::slots, (&T) -> u32);
        signature!(<T>::operations, (&T) -> &[protocol::multi::Operation]);
    }
    {
        use protocol::multi::Operation as T;
        let _ = |it: T| matches!(it, T { client: _, command: _, asked: _, told: _, .. });
    }
    {
        use protocol::multi::Phase as T;
        let _ = |it: T| matches!(it, T::Idle | T::Preparing { ballot: _, from: _, promises: _, promised_by: _, refused_by: _, .. } | T::Leading { ballot: _, promised_by: _, promises: _, first: _, log: _, sent: _, refused_by: _, .. });
    }
    {
        use protocol::multi::Property as T;
        let _ = |it: T| matches!(it, T::Agreement | T::PrefixConsistency | T::ExactlyOnce | T::AckedIsChosen | T::RealTimeOrder | T::CommandsOnce | T::Decides);
        let _ = <T>::ALL;
        signature!(<T>::name, (T) -> &str);
        signature!(<T>::named, (&str) -> Option<T>);
        signature!(<T>::meaning, (T) -> &str);
        signature!(<T>::is_about_execution, (T) -> bool);
    }
    {
        use protocol::multi::Replica as T;
        signature!(<T>::chosen, (&T) -> u32);
        signature!(<T>::executed, (&T) -> u32);
        signature!(<T>::done, (&T) -> &[base::Value]);
        signature!(<T>::slots, (&T) -> &[protocol::multi::Slot]);
        signature!(<T>::on_accepted, (&mut T, base::ProcessId, u32, base::Vote, &base::Quorums) -> protocol::multi::ReplicaStep);
        signature!(<T>::on_tell, (&mut T, u32, base::Vote) -> protocol::multi::ReplicaStep);
        signature!(<T>::on_chosen, (&mut T, base::ProcessId, u32) -> Option<protocol::multi::ReplicaStep>);
        signature!(<T>::on_heartbeat, (&mut T, base::ProcessId, u32) -> Option<protocol::multi::ReplicaStep>);
        signature!(<T>::tell, (&T, base::ProcessId, u32) -> Option<protocol::multi::ReplicaStep>);
        signature!(<T>::execute, (&mut T, protocol::multi::Mutations) -> Option<protocol::multi::ReplicaStep>);
        signature!(<T>::has_executed, (&T, base::Value) -> bool);
        signature!(<T>::overlook, (&mut T, base::Value));
        signature!(<T>::may_answer, (&T, base::Value, protocol::multi::Mutations) -> bool);
        signature!(<T>::forget, (&mut T));
    }
    {
        use protocol::multi::ReplicaStep as T;
        let _ = |it: T| matches!(it, T::Counted { slot: _, vote: _, from: _, counted: _, .. } | T::Learned { slot: _, vote: _, voted_by: _, .. } | T::Unneeded { slot: _, vote: _, .. } | T::Executed { slot: _, command: _, .. } | T::Skipped { slot: _, command: _, .. } | T::Passed { slot: _, .. } | T::Asked { of: _, from: _, .. } | T::Told { to: _, slot: _, vote: _, .. } | T::Heard { slot: _, vote: _, .. });
        signature!(<T>::message, (&T) -> Option<protocol::multi::Message>);
    }
    {
        use protocol::multi::Request as T;
        let _ = |it: T| matches!(it, T::Set { 0: _, 1: _, .. } | T::Get { 0: _, .. } | T::Add { 0: _, 1: _, .. } | T::Cas { 0: _, 1: _, 2: _, .. });
        signature!(<T>::key, (&T) -> &str);
        signature!(<T>::after, (&T, Option<i64>) -> Option<i64>);
        signature!(<T>::parse, (&str) -> Result<T, protocol::multi::NoCommand>);
    }
    {
        use protocol::multi::Slot as T;
        let _ = |it: T| matches!(it, T::Open { 0: _, .. } | T::Chosen { 0: _, 1: _, .. });
    }
    {
        use protocol::multi::SlotVote as T;
        let _ = |it: T| matches!(it, T { slot: _, vote: _, .. });
    }
    {
        use protocol::multi::Source as T;
        let _ = |it: T| matches!(it, T::Own | T::Reported { 0: _, .. } | T::Gap | T::InsteadOf { 0: _, .. });
    }
    {
        use protocol::multi::Step as T;
        let _ = |it: T| matches!(it, T::Leader { 0: _, .. } | T::Acceptor { 0: _, .. } | T::Replica { 0: _, .. } | T::Client { 0: _, .. });
        signature!(<T>::message, (&T) -> Option<protocol::multi::Message>);
        signature!(<T>::slot, (&T) -> Option<u32>);
    }
    {
        use protocol::multi::Store as T;
        signature!(<T>::apply, (&mut T, &protocol::multi::Request) -> Option<i64>);
        signature!(<T>::all, (&T) -> _);
    }
    {
        use protocol::multi::Style as T;
        let _ = |it: T| matches!(it, T::Free | T::Log | T::View);
        let _ = <T>::ALL;
        signature!(<T>::name, (T) -> &str);
        signature!(<T>::named, (&str) -> Option<T>);
        signature!(<T>::meaning, (T) -> &str);
    }
    {
        use protocol::multi::Told as T;
        let _ = |it: T| matches!(it, T { at: _, by: _, after: _, .. });
    }
    {
        use protocol::naive::Message as T;
        let _ = |it: T| matches!(it, T::Suggest { value: _, .. } | T::Voted { value: _, .. });
    }
    {
        use protocol::naive::Node as T;
        let _ = |it: T| matches!(it, T { proposes: _, own_value: _, vote: _, learner: _, .. });
        signature!(<T>::stored, (&T) -> Option<base::Durable>);
    }
    {
        use protocol::naive::Step as T;
        let _ = |it: T| matches!(it, T::Suggested { value: _, .. } | T::Voted { value: _, .. } | T::VotedBefore { value: _, suggested: _, .. } | T::Counted { value: _, from: _, have: _, need: _, .. } | T::Learned { value: _, voted_by: _, .. } | T::Contradicted { value: _, voted_by: _, learned: _, .. } | T::Unneeded { value: _, from: _, .. });
    }
    signature!(protocol::naive::on_suggest, (&mut Option<base::Value>, base::Value) -> protocol::naive::Step);
    {
        use protocol::single::Acceptor as T;
        signature!(<T>::stored, (Option<base::Ballot>, Option<base::Vote>) -> T);
        signature!(<T>::durable, (&T) -> base::Durable);
        signature!(<T>::promised, (&T) -> Option<base::Ballot>);
        signature!(<T>::vote, (&T) -> Option<base::Vote>);
        signature!(<T>::on_prepare, (&mut T, base::Ballot, protocol::Mutations) -> protocol::single::AcceptorStep);
        signature!(<T>::on_accept, (&mut T, base::Ballot, base::Value, protocol::Mutations) -> protocol::single::AcceptorStep);
        signature!(<T>::forget, (&mut T, base::Amnesia));
    }
    {
        use protocol::single::AcceptorStep as T;
        let _ = |it: T| matches!(it, T::Promised { ballot: _, before: _, report: _, .. } | T::PromisedAgain { ballot: _, promised: _, report: _, .. } | T::AlreadyPromised { ballot: _, .. } | T::PrepareRefused { ballot: _, promised: _, .. } | T::Voted { vote: _, before: _, promised: _, kept: _, .. } | T::VotedAgain { vote: _, .. } | T::AcceptRefused { ballot: _, promised: _, .. } | T::NotPromised { ballot: _, promised: _, .. } | T::HasVoted { ballot: _, vote: _, .. });
        signature!(<T>::message, (&T) -> Option<protocol::single::Message>);
    }
    {
        use protocol::single::Audience as T;
        let _ = |it: T| matches!(it, T::Acceptors | T::Proposer { 0: _, .. } | T::ProposerAndLearners { 0: _, .. });
    }
    {
        use protocol::single::Ignored as T;
        let _ = |it: T| matches!(it, T::OtherBallot { current: _, .. } | T::Repeated | T::PhaseToCome | T::PhaseOver | T::NotAnAcceptor | T::OtherValue);
    }
    {
        use protocol::single::Learner as T;
        signature!(<T>::learned, (&T) -> Option<base::Vote>);
        signature!(<T>::tallies, (&T) -> &[protocol::Tally]);
        signature!(<T>::tally, (&T, base::Vote) -> Option<&protocol::Tally>);
        signature!(<T>::has_rival, (&T, base::Vote) -> bool);
        signature!(<T>::on_accepted, (&mut T, base::ProcessId, base::Ballot, base::Value, &base::Quorums, protocol::Mutations) -> protocol::single::LearnerStep);
        signature!(<T>::moved, (&T, usize, base::Vote, protocol::Mutations) -> usize);
        signature!(<T>::forget, (&mut T));
    }
    {
        use protocol::single::LearnerStep as T;
        let _ = |it: T| matches!(it, T::Counted { vote: _, from: _, have: _, need: _, .. } | T::Learned { vote: _, voted_by: _, elsewhere: _, .. } | T::Confirmed { vote: _, .. } | T::Contradicted { vote: _, voted_by: _, elsewhere: _, learned: _, .. } | T::Unneeded { vote: _, repeated: _, counted_in: _, .. } | T::NotAnAcceptor { vote: _, .. });
    }
    {
        use protocol::single::Message as T;
        let _ = |it: T| matches!(it, T::Prepare { ballot: _, .. } | T::Promise { ballot: _, vote: _, .. } | T::Accept { ballot: _, value: _, .. } | T::Accepted { ballot: _, value: _, .. } | T::Nack { ballot: _, promised: _, .. });
        signature!(<T>::ballot, (&T) -> base::Ballot);
        signature!(<T>::kind, (&T) -> protocol::Kind);
        signature!(<T>::value, (&T) -> Option<base::Value>);
        signature!(<T>::audience, (&T) -> protocol::single::Audience);
    }
    {
        use protocol::single::Monitor as T;
        signature!(<T>::new, () -> T);
        signature!(<T>::remembered, (&T) -> usize);
        signature!(<T>::take_looks, (&mut T) -> usize);
        signature!(<T>::saw_proposal, (&mut T, base::Value));
        signature!(<T>::saw_promise, (&mut T, base::ProcessId, base::Ballot, Option<base::Vote>, &protocol::single::Learner) -> protocol::InvariantSet);
        signature!(<T>::saw_accept, (&mut T, base::Ballot, base::Value, protocol::single::Undecided, &protocol::single::Learner, &base::Quorums) -> protocol::InvariantSet);
        signature!(<T>::saw_vote, (&mut T, base::ProcessId, base::Vote, &protocol::single::Learner, &base::Quorums) -> protocol::InvariantSet);
        signature!(<T>::saw_acceptor, (&mut T, base::ProcessId, &protocol::single::Acceptor, &protocol::single::Learner, &base::Quorums) -> protocol::InvariantSet);
        signature!(<T>::saw_learned, (&T, base::Value) -> protocol::InvariantSet);
    }
    {
        use protocol::single::Node as T;
        let _ = |it: T| matches!(it, T { proposer: _, acceptor: _, learner: _, .. });
    }
    {
        use protocol::single::Phase as T;
        let _ = |it: T| matches!(it, T::Idle | T::Preparing { ballot: _, promised_by: _, promises: _, .. } | T::Accepting { ballot: _, value: _, voted_by: _, .. } | T::Done { ballot: _, value: _, voted_by: _, .. });
    }
    {
        use protocol::single::Promised as T;
        let _ = |it: T| matches!(it, T { from: _, ballot: _, vote: _, .. });
    }
    {
        use protocol::single::Proposer as T;
        signature!(<T>::new, (base::ProcessId) -> T);
        signature!(<T>::id, (&T) -> base::ProcessId);
        signature!(<T>::phase, (&T) -> &protocol::single::Phase);
        signature!(<T>::own_value, (&T) -> Option<base::Value>);
        signature!(<T>::last_round, (&T) -> Option<base::Round>);
        signature!(<T>::refused_by, (&T) -> &base::ProcessSet);
        signature!(<T>::ballot, (&T) -> Option<base::Ballot>);
        signature!(<T>::unfinished, (&T) -> Option<base::Ballot>);
        signature!(<T>::propose, (&mut T, base::Value) -> Option<protocol::single::ProposerStep>);
        signature!(<T>::on_promise, (&mut T, base::ProcessId, base::Ballot, Option<base::Vote>, &base::Quorums, protocol::Mutations) -> protocol::single::ProposerStep);
        signature!(<T>::on_accepted, (&mut T, base::ProcessId, base::Ballot, base::Value, &base::Quorums) -> protocol::single::ProposerStep);
        signature!(<T>::on_nack, (&mut T, base::ProcessId, base::Ballot, base::Ballot, &base::Quorums, &base::ProcessSet) -> protocol::single::ProposerStep);
        signature!(<T>::forget, (&mut T, protocol::Mutations));
    }
    {
        use protocol::single::ProposerStep as T;
        let _ = |it: T| matches!(it, T::Started { ballot: _, own_value: _, abandoned: _, .. } | T::PromiseCounted { ballot: _, promise: _, have: _, need: _, .. } | T::PromiseQuorum { ballot: _, promised_by: _, older: _, value: _, source: _, .. } | T::PromiseIgnored { ballot: _, why: _, .. } | T::VoteCounted { ballot: _, from: _, have: _, need: _, .. } | T::VoteQuorum { ballot: _, value: _, voted_by: _, .. } | T::VoteIgnored { ballot: _, why: _, .. } | T::NackNoted { ballot: _, from: _, promised: _, hopeless: _, .. } | T::NackIgnored { ballot: _, why: _, .. });
        signature!(<T>::message, (&T) -> Option<protocol::single::Message>);
    }
    {
        use protocol::single::Report as T;
        let _ = |it: T| matches!(it, T { vote: _, instead_of: _, .. });
    }
    {
        use protocol::single::Step as T;
        let _ = |it: T| matches!(it, T::Proposer { 0: _, .. } | T::Acceptor { 0: _, .. } | T::Learner { 0: _, .. });
    }
    {
        use protocol::single::Undecided as T;
        let _ = |it: T| matches!(it, T { below: _, lowest: _, .. });
    }
    {
        use protocol::single::ValueSource as T;
        let _ = |it: T| matches!(it, T::Own | T::Adopted { vote: _, instead_of: _, .. } | T::Insisted { highest: _, .. } | T::Misled { vote: _, highest: _, .. });
    }
    {
        use question::About as T;
        let _ = |it: T| matches!(it, T { scenario: _, protocol: _, acceptors: _, values: _, ballots: _, slots: _, style: _, phase1: _, phase2: _, quorums: _, broken: _, variants: _, property: _, reach: _, property_because: _, not_asked: _, symmetry: _, proposers: _, proposals: _, value_names: _, acceptor_names: _, added: _, left_out: _, forgets: _, takes_more_ballots: _, max_states: _, max_memory: _, says: _, .. });
        signature!(<T>::read_from, (&mut T, Option<&_>));
        signature!(<T>::within, (&mut T, &checker::Limits));
    }
    {
        use question::AboutBallot as T;
        let _ = |it: T| matches!(it, T { ballot: _, proposer: _, stands_for: _, proposes: _, .. });
    }
    {
        use question::AboutProposal as T;
        let _ = |it: T| matches!(it, T { proposer: _, value: _, .. });
    }
    {
        use question::AboutScenario as T;
        let _ = |it: T| matches!(it, T { id: _, title: _, file: _, .. });
    }
    {
        use question::DuelReport as T;
        let _ = |it: T| matches!(it, T { verdict: _, property: _, model: _, acceptors: _, distinct: _, depth: _, steps: _, cycle: _, seconds: _, trace: _, .. });
        signature!(<T>::of, (&checker::Duel, u32, checker::Patience, f64) -> T);
    }
    {
        use question::Forgets as T;
        let _ = |it: T| matches!(it, T::Any | T::Times { 0: _, .. });
    }
    {
        use question::LogQuestion as T;
        let _ = |it: T| matches!(it, T { acceptors: _, values: _, slots: _, ballots: _, phase1: _, phase2: _, style: _, mutations: _, property: _, symmetry: _, .. });
        signature!(<T>::pose, (&T, Option<&scenario::Scenario>) -> Result<question::PosedLog, checker::ModelError>);
    }
    {
        use question::Posed as T;
        let _ = |it: T| matches!(it, T { model: _, names: _, about: _, .. });
        signature!(<T>::played, (&T, &checker::Verdict, Option<&scenario::Scenario>) -> Option<Result<scenario::Scenario, question::ReplayError>>);
    }
    {
        use question::PosedLog as T;
        let _ = |it: T| matches!(it, T { model: _, names: _, about: _, .. });
        signature!(<T>::played, (&T, &checker::Verdict<checker::LogAction>) -> Option<Result<scenario::Scenario, question::ReplayError<checker::LogAction>>>);
    }
    {
        use question::Question as T;
        let _ = |it: T| matches!(it, T { acceptors: _, values: _, ballots: _, phase1: _, phase2: _, quorums: _, mutations: _, property: _, symmetry: _, forgets: _, reach: _, fair: _, .. });
        signature!(<T>::pose, (&T, Option<&scenario::Scenario>) -> Result<question::Posed, checker::ModelError>);
        signature!(<T>::model, (&T, Option<&scenario::Scenario>) -> Result<(checker::Model, checker::ModelNames), checker::ModelError>);
    }
    {
        use question::QuorumSets as T;
        let _ = |it: T| matches!(it, T { phase1: _, phase2: _, shape: _, weights: _, .. });
    }
    {
        use question::Replay as T;
        let _ = |it: T| matches!(it, T { setup: _, script: _, end: _, .. });
    }
    {
        use question::ReplayError as T;
        let _ = |it: T| matches!(it, T { step: _, action: _, .. });
    }
    {
        use question::Report as T;
        let _ = |it: T| matches!(it, T { verdict: _, property: _, distinct: _, generated: _, depth: _, frontier: _, steps: _, seconds: _, bytes: _, trace: _, stuck: _, limit: _, symmetry: _, vacuous: _, advice: _, about: _, .. });
        signature!(<T>::of_log, (&question::PosedLog, &checker::Outcome<checker::LogAction>, f64) -> T);
        signature!(<T>::of, (&question::Posed, &checker::Outcome, f64) -> T);
    }
    {
        use question::Step as T;
        let _ = |it: T| matches!(it, T { action: _, acceptor: _, replica: _, ballot: _, slot: _, value: _, says: _, .. });
    }
    signature!(question::counterexample, (&checker::Model, &[checker::Action], protocol::Invariant, &checker::ModelNames) -> Result<scenario::Scenario, question::ReplayError>);
    signature!(question::most_ballots, (usize) -> u32);
    signature!(question::play_duel, (&checker::Duel, u32) -> Option<(scenario::Scenario, Vec<(simulation::Millis, simulation::Millis)>)>);
    signature!(question::replay, (&checker::Model, &[checker::Action], protocol::Invariant, &checker::ModelNames) -> Result<question::Replay, question::ReplayError>);
    {
        use record::AcceptorState as T;
        let _ = |it: T| matches!(it, T { promised: _, vote: _, .. });
    }
    {
        use record::Choice as T;
        let _ = |it: T| matches!(it, T { value: _, ballot: _, at: _, .. });
    }
    {
        use record::Configuration as T;
        let _ = |it: T| matches!(it, T { paxos: _, protocol: _, acceptors: _, proposers: _, phase1: _, phase2: _, weights: _, variants: _, complete: _, .. });
        signature!(<T>::of, (&simulation::Setup) -> Option<T>);
    }
    {
        use record::Count as T;
        let _ = |it: T| matches!(it, T { ballot: _, value: _, votes: _, ballots: _, .. });
    }
    {
        use record::Flight as T;
        let _ = |it: T| matches!(it, T { id: _, kind: _, from: _, to: _, nth: _, ballot: _, slot: _, value: _, vote: _, votes: _, promised: _, sent: _, arrives: _, held: _, copy: _, progress: _, .. });
    }
    {
        use record::LearnerState as T;
        let _ = |it: T| matches!(it, T { counts: _, earlier: _, learned: _, .. });
    }
    {
        use record::LinkShape as T;
        let _ = |it: T| matches!(it, T { from: _, to: _, one_way: _, .. });
    }
    {
        use record::ProcessState as T;
        let _ = |it: T| matches!(it, T { name: _, roles: _, up: _, x: _, y: _, acceptor: _, proposer: _, learner: _, .. });
    }
    {
        use record::ProposerState as T;
        let _ = |it: T| matches!(it, T { phase: _, ballot: _, wish: _, value: _, promises: _, votes: _, retries_at: _, .. });
    }
    {
        use record::QuorumShape as T;
        let _ = |it: T| matches!(it, T::Size { 0: _, .. } | T::Sets { 0: _, .. });
    }
    {
        use record::Record as T;
        let _ = |it: T| matches!(it, T { at: _, event: _, text: _, process: _, ballot: _, value: _, message: _, why: _, by: _, ballots: _, lost: _, have: _, slot: _, need: _, link: _, groups: _, invariant: _, command: _, .. });
        signature!(<T>::of, (&simulation::Setup, &simulation::Cluster, &simulation::Event) -> T);
    }
    {
        use record::Settings as T;
        let _ = |it: T| matches!(it, T { delay: _, loss: _, duplicate: _, hold: _, hand: _, .. });
    }
    {
        use record::SlotVoteShape as T;
        let _ = |it: T| matches!(it, T { slot: _, vote: _, .. });
    }
    {
        use record::Snapshot as T;
        let _ = |it: T| matches!(it, T { time: _, processes: _, in_flight: _, chosen: _, violations: _, network: _, next_due: _, .. });
    }
    {
        use record::Violation as T;
        let _ = |it: T| matches!(it, T { invariant: _, at: _, .. });
        signature!(<T>::all, (&simulation::Cluster) -> Vec<T>);
    }
    {
        use record::VoteShape as T;
        let _ = |it: T| matches!(it, T { ballot: _, value: _, .. });
    }
    signature!(record::counts, (&simulation::Setup, &simulation::Cluster, &[protocol::Tally]) -> Vec<record::Count>);
    signature!(record::event_kind, (&simulation::Fact) -> &str);
    {
        use scenario::About as T;
        let _ = |it: T| matches!(it, T::Process { 0: _, .. } | T::Message { 0: _, .. });
    }
    {
        use scenario::Asked as T;
        let _ = |it: T| matches!(it, T { at: _, after: _, command: _, .. });
    }
    {
        use scenario::Beat as T;
        let _ = |it: T| matches!(it, T { note: _, steps: _, time: _, about: _, reading: _, .. });
    }
    {
        use scenario::Expect as T;
        let _ = |it: T| matches!(it, T { chosen: _, learned: _, violation: _, .. });
        signature!(<T>::missed, (&T, &simulation::Cluster) -> Vec<scenario::Missed>);
    }
    {
        use scenario::LeftOut as T;
        let _ = |it: T| matches!(it, T { note: _, why: _, .. });
    }
    {
        use scenario::Lesson as T;
        let _ = |it: T| matches!(it, T { id: _, question: _, seen: _, .. });
    }
    {
        use scenario::Limit as T;
        let _ = |it: T| matches!(it, T { events: _, kept: _, .. });
        signature!(<T>::of_events, (u64) -> T);
    }
    {
        use scenario::Meter as T;
        signature!(<T>::new, (scenario::Limit, &simulation::Cluster) -> T);
        signature!(<T>::reached, (&mut T, &simulation::Cluster, simulation::Millis) -> Option<scenario::Reached>);
    }
    {
        use scenario::Missed as T;
        let _ = |it: T| matches!(it, T { 0: _, .. });
    }
    {
        use scenario::Note as T;
        let _ = |it: T| matches!(it, T { when: _, title: _, text: _, about: _, .. });
    }
    {
        use scenario::Occasion as T;
        let _ = |it: T| matches!(it, T::Chosen | T::Adopted | T::Learned | T::Violation);
        let _ = <T>::NAMES;
        signature!(<T>::name, (T) -> &str);
        signature!(<T>::is, (T, &simulation::Fact) -> bool);
    }
    {
        use scenario::Place as T;
        let _ = |it: T| matches!(it, T { x: _, y: _, .. });
    }
    {
        use scenario::PlayError as T;
        let _ = |it: T| matches!(it, T::Setup { 0: _, .. } | T::Limit { 0: _, .. });
    }
    {
        use scenario::Played as T;
        signature!(<T>::of, (scenario::Scenario) -> Result<T, scenario::PlayError>);
        signature!(<T>::within, (scenario::Limit, scenario::Scenario) -> Result<T, scenario::PlayError>);
        signature!(<T>::with, (scenario::Limit, scenario::Scenario, Vec<scenario::Asked>, simulation::Millis) -> Result<T, scenario::PlayError>);
        signature!(<T>::part, (T, std::ops::RangeInclusive<simulation::Millis>) -> T);
        signature!(<T>::scenario, (&T) -> &scenario::Scenario);
        signature!(<T>::cluster, (&T) -> &simulation::Cluster);
        signature!(<T>::events, (&T) -> &[simulation::Event]);
    }
    {
        use scenario::Reached as T;
        let _ = |it: T| matches!(it, T { limit: _, events: _, work: _, kept: _, at: _, next: _, .. });
    }
    {
        use scenario::Scenario as T;
        let _ = |it: T| matches!(it, T { id: _, title: _, summary: _, setup: _, places: _, script: _, asked: _, notes: _, expect: _, until: _, .. });
        signature!(<T>::counterexample, (&T, &checker::Model, &[checker::Action], protocol::Invariant, &checker::ModelNames) -> Result<scenario::Scenario, question::ReplayError>);
        signature!(<T>::model, (&T, Option<u32>) -> (checker::Model, checker::ModelNames));
        signature!(<T>::expected_violation, (&T) -> Option<protocol::Invariant>);
        signature!(<T>::broken_rules, (&T) -> protocol::Mutations);
        signature!(<T>::story, (&T) -> scenario::Story);
        signature!(<T>::add, (&mut T, base::Roles, scenario::Place) -> base::ProcessId);
        signature!(<T>::remove, (&mut T, base::ProcessId));
        signature!(<T>::add_late, (&mut T, base::Roles, scenario::Place) -> base::ProcessId);
        signature!(<T>::settle, (&mut T, &_));
        signature!(<T>::settle_unscripted, (&mut T, &_));
        signature!(<T>::keep_entries, (&mut T, &mut _));
        signature!(<T>::insert_entry, (&mut T, usize, simulation::Millis, simulation::Command));
        signature!(<T>::set_roles, (&mut T, base::ProcessId, base::Roles));
        signature!(<T>::new, (simulation::Setup, Vec<(simulation::Millis, simulation::Command)>) -> T);
        signature!(<T>::parse, (&str) -> Result<T, scenario::ScenarioError>);
        signature!(<T>::from_bytes, (&[u8]) -> Result<T, scenario::ScenarioError>);
        signature!(<T>::filled_in, (&T, &str) -> String);
        signature!(<T>::proposes, (&T, base::ProcessId) -> Option<&Arc<str>>);
        signature!(<T>::rename, (&mut T, base::ProcessId, &str) -> Result<(), simulation::SetupError>);
        signature!(<T>::propose_instead, (&mut T, base::ProcessId, &Arc<str>) -> bool);
        signature!(<T>::command, (&T, &str, &str) -> Result<simulation::Command, scenario::ScenarioError>);
        signature!(<T>::to_json, (&T) -> String);
        signature!(<T>::forget_story, (&mut T));
        signature!(<T>::cluster, (&T) -> Result<simulation::Cluster, simulation::SetupError>);
        signature!(<T>::commands, (&T) -> _);
    }
    {
        use scenario::ScenarioError as T;
        let _ = |it: T| matches!(it, T { 0: _, .. });
    }
    {
        use scenario::Story as T;
        let _ = |it: T| matches!(it, T { beats: _, left_out: _, .. });
    }
    {
        use scenario::Subject as T;
        let _ = |it: T| matches!(it, T::Process { 0: _, .. } | T::Message { kind: _, from: _, to: _, nth: _, .. });
    }
    {
        use scenario::Watch as T;
        signature!(<T>::new, (&scenario::Scenario) -> T);
        signature!(<T>::see, (&mut T, &simulation::Cluster, &[simulation::Event]));
        signature!(<T>::end, (T, bool) -> scenario::Story);
    }
    {
        use scenario::When as T;
        let _ = |it: T| matches!(it, T::At { 0: _, .. } | T::On { 0: _, .. });
    }
    signature!(scenario::built_in, (&str) -> Option<scenario::Scenario>);
    signature!(scenario::first, () -> scenario::Scenario);
    signature!(scenario::tidy, (&[simulation::ProcessSpec]) -> Vec<scenario::Place>);
    {
        use simulation::Backoff as T;
        let _ = |it: T| matches!(it, T::None | T::Fixed | T::Random);
    }
    {
        use simulation::Chance as T;
        let _ = <T>::NEVER;
        let _ = <T>::CERTAIN;
        signature!(<T>::per_million_of, (u32) -> Option<T>);
        signature!(<T>::per_million, (T) -> u32);
    }
    {
        use simulation::Cluster as T;
        signature!(<T>::is_in_hand, (&T) -> bool);
        signature!(<T>::moment, (&T, simulation::Millis) -> String);
        signature!(<T>::possible, (&T) -> Vec<simulation::Command>);
        signature!(<T>::foresee, (&T, simulation::Command) -> (T, Vec<simulation::Event<_>>));
        signature!(<T>::check, (&T, &simulation::Command) -> Result<(), simulation::Refusal>);
        signature!(<T>::unwatched, (T) -> T);
        signature!(<T>::watched, (&T) -> usize);
        signature!(<T>::failure, (&T, protocol::Invariant) -> Option<simulation::Failure>);
        signature!(<T>::invariants, (&T) -> _);
        signature!(<T>::schedule, (&mut T, simulation::Millis, simulation::Command));
        signature!(<T>::schedule_after, (&mut T, scenario::Asked));
        signature!(<T>::new, (&simulation::Setup) -> Result<T, simulation::SetupError>);
        signature!(<T>::asked_anew, (&T, base::ProcessId, &Arc<str>) -> Arc<str>);
        signature!(<T>::operations, (&T) -> &[protocol::multi::Operation]);
        signature!(<T>::of_protocol, (&simulation::Setup) -> Result<T, simulation::SetupError>);
        signature!(<T>::under_rules_of, (&T, &T) -> T);
        signature!(<T>::now, (&T) -> simulation::Millis);
        signature!(<T>::quorums, (&T) -> &base::Quorums);
        signature!(<T>::mutations, (&T) -> protocol::Mutations);
        signature!(<T>::network, (&T) -> simulation::Network);
        signature!(<T>::is_cut, (&T, base::ProcessId, base::ProcessId) -> bool);
        signature!(<T>::cuts, (&T) -> &[Arc<base::ProcessSet>]);
        signature!(<T>::link_delay, (&T, base::ProcessId, base::ProcessId) -> Option<simulation::DelayRange>);
        signature!(<T>::process, (&T, base::ProcessId) -> Option<&simulation::Process<_>>);
        signature!(<T>::roles, (&T, base::ProcessId) -> base::Roles);
        signature!(<T>::processes, (&T) -> _);
        signature!(<T>::text, (&T, base::Value) -> &Arc<str>);
        signature!(<T>::values, (&T) -> &[Arc<str>]);
        signature!(<T>::chosen, (&T) -> Option<base::Vote>);
        signature!(<T>::chosen_in, (&T, u32) -> Option<base::Vote>);
        signature!(<T>::votes_cast, (&T) -> &[protocol::Tally]);
        signature!(<T>::in_flight, (&T) -> _);
        signature!(<T>::held, (&T) -> _);
        signature!(<T>::under_way, (&T) -> _);
        signature!(<T>::by_number, (&T, usize) -> Vec<&simulation::Envelope<_>>);
        signature!(<T>::count_under_way, (&T) -> usize);
        signature!(<T>::waiting, (&T) -> Vec<&simulation::Command>);
        signature!(<T>::planned, (&T) -> _);
        signature!(<T>::recorded, (&T) -> u64);
        signature!(<T>::work, (&T) -> u64);
        signature!(<T>::kept, (&T) -> usize);
        signature!(<T>::next_due, (&T) -> Option<simulation::Millis>);
        signature!(<T>::apply, (&mut T, simulation::Command, &mut Vec<simulation::Event<_>>));
        signature!(<T>::step, (&mut T, &mut Vec<simulation::Event<_>>) -> bool);
        signature!(<T>::run_until, (&mut T, simulation::Millis, &mut Vec<simulation::Event<_>>));
        signature!(<T>::run_before, (&mut T, simulation::Millis, &mut Vec<simulation::Event<_>>));
        signature!(<T>::obstacle, (&T) -> Option<protocol::Obstacle>);
    }
    {
        use simulation::Command as T;
        let _ = |it: T| matches!(it, T::Propose { process: _, value: _, .. } | T::Crash { process: _, amnesia: _, .. } | T::Restart { process: _, .. } | T::Timeout { process: _, .. } | T::Join { process: _, .. } | T::Cancel { entry: _, .. } | T::Cut { link: _, .. } | T::Heal { link: _, .. } | T::Partition { groups: _, .. } | T::Drop { message: _, .. } | T::Duplicate { message: _, .. } | T::Hold { message: _, .. } | T::Release { message: _, .. } | T::Deliver { message: _, .. } | T::Delay { message: _, by: _, .. } | T::Network { change: _, .. } | T::Link { link: _, delay: _, .. });
        signature!(<T>::name, (&T) -> &str);
        signature!(<T>::process, (&T) -> Option<base::ProcessId>);
        signature!(<T>::message, (&T) -> Option<simulation::Selector>);
        signature!(<T>::set_message, (&mut T, simulation::Selector));
        signature!(<T>::link, (&T) -> Option<simulation::Link>);
        signature!(<T>::processes, (&T) -> Vec<base::ProcessId>);
        signature!(<T>::without, (T, base::ProcessId) -> Option<T>);
        signature!(<T>::map_ids, (&mut T, &_) -> bool);
    }
    {
        use simulation::DelayRange as T;
        signature!(<T>::new, (u32, u32) -> Result<T, simulation::SetupError>);
        signature!(<T>::shortest, (T) -> u32);
        signature!(<T>::longest, (T) -> u32);
    }
    {
        use simulation::Envelope as T;
        let _ = |it: T| matches!(it, T { id: _, from: _, to: _, nth: _, message: _, sent: _, arrives: _, since: _, moved: _, held: _, copy: _, .. });
        signature!(<T>::is_own, (&T) -> bool);
        signature!(<T>::progress, (&T, simulation::Millis) -> u32);
    }
    {
        use simulation::Event as T;
        let _ = |it: T| matches!(it, T { at: _, fact: _, .. });
    }
    {
        use simulation::Fact as T;
        let _ = |it: T| matches!(it, T::Sent { 0: _, .. } | T::Delivered { 0: _, .. } | T::Lost { envelope: _, why: _, .. } | T::Duplicated { envelope: _, of: _, by_hand: _, .. } | T::Held { envelope: _, .. } | T::Released { envelope: _, .. } | T::Delayed { envelope: _, by: _, .. } | T::Step { process: _, step: _, .. } | T::Chosen { slot: _, vote: _, voted_by: _, before: _, .. } | T::TimedOut { process: _, left: _, by_hand: _, .. } | T::BacksOff { process: _, ballot: _, until: _, .. } | T::Crashed { process: _, lost: _, stored: _, .. } | T::Restarted { process: _, stored: _, .. } | T::Joined { process: _, .. } | T::Cancelled { command: _, entry: _, .. } | T::Cut { link: _, .. } | T::Healed { link: _, .. } | T::Partitioned { groups: _, .. } | T::AllHeld | T::AllReleased | T::NetworkChanged { network: _, .. } | T::LinkChanged { link: _, delay: _, .. } | T::Waits { command: _, .. } | T::Refused { command: _, why: _, .. } | T::Violated { invariant: _, .. });
        signature!(<T>::actor, (&T) -> Option<base::ProcessId>);
    }
    {
        use simulation::Failure as T;
        let _ = |it: T| matches!(it, T { at: _, event: _, .. });
    }
    {
        use simulation::Link as T;
        let _ = |it: T| matches!(it, T { from: _, to: _, one_way: _, .. });
        signature!(<T>::both_ways, (base::ProcessId, base::ProcessId) -> T);
        signature!(<T>::one_way, (base::ProcessId, base::ProcessId) -> T);
        signature!(<T>::directions, (T) -> _);
    }
    {
        use simulation::LossReason as T;
        let _ = |it: T| matches!(it, T::ReceiverDown | T::CutWhenSent | T::CutOnTheWay | T::Chance | T::ByHand);
    }
    {
        use simulation::MessageId as T;
        let _ = |it: T| matches!(it, T { 0: _, .. });
    }
    {
        use simulation::Millis as T;
        let _ = |it: T| matches!(it, T { 0: _, .. });
        signature!(<T>::after, (T, simulation::Millis) -> simulation::Millis);
        signature!(<T>::since, (T, simulation::Millis) -> simulation::Millis);
    }
    {
        use simulation::Names as T;
        signature!(<T>::command, (&T, &simulation::Command) -> base::Phrase);
        signature!(<T>::plan, (&T, &simulation::Command) -> base::Phrase);
        signature!(<T>::doing, (&T, &simulation::Command) -> base::Phrase);
        signature!(<T>::new, (&simulation::Setup, &simulation::Cluster) -> T);
        signature!(<T>::knowing, (T, &[Arc<str>]) -> T);
        signature!(<T>::shortened, (T, usize) -> T);
        signature!(<T>::process, (&T, base::ProcessId) -> base::Token);
        signature!(<T>::name, (&T, base::ProcessId) -> Arc<str>);
        signature!(<T>::ballot, (&T, base::Ballot) -> base::Token);
        signature!(<T>::ballot_text, (&T, base::Ballot) -> String);
        signature!(<T>::value, (&T, base::Value) -> base::Token);
        signature!(<T>::value_text, (&T, base::Value) -> String);
        signature!(<T>::list, (&T, &base::ProcessSet) -> base::Phrase);
        signature!(<T>::whole_ballot, (&T, base::Ballot) -> String);
        signature!(<T>::message, (&T, &protocol::AnyMessage) -> base::Token);
        signature!(<T>::moment, (&T, simulation::Millis) -> String);
        signature!(<T>::travels, (&T, &simulation::Envelope) -> base::Phrase);
        signature!(<T>::fact, (&T, &simulation::Fact) -> base::Phrase);
    }
    {
        use simulation::Network as T;
        let _ = |it: T| matches!(it, T { delay: _, loss: _, duplicate: _, hold: _, hand: _, .. });
        signature!(<T>::with_delay, (u32, u32) -> Result<T, simulation::SetupError>);
        signature!(<T>::in_hand, () -> T);
        signature!(<T>::moment, (&T, simulation::Millis) -> String);
        signature!(<T>::delay, (&T) -> (u32, u32));
        signature!(<T>::changed, (T, &simulation::NetworkChange) -> T);
    }
    {
        use simulation::NetworkChange as T;
        let _ = |it: T| matches!(it, T { delay: _, loss: _, duplicate: _, .. });
    }
    {
        use simulation::Nth as T;
        let _ = |it: T| matches!(it, T { kind: _, from: _, to: _, nth: _, .. });
        signature!(<T>::of, (&simulation::Envelope) -> T);
    }
    {
        use simulation::Process as T;
        let _ = |it: T| matches!(it, T { up: _, node: _, .. });
        signature!(<T>::retries_at, (&T) -> Option<simulation::Millis>);
    }
    {
        use simulation::ProcessSpec as T;
        let _ = |it: T| matches!(it, T { name: _, roles: _, .. });
        signature!(<T>::shown, (&T) -> String);
    }
    {
        use simulation::Refusal as T;
        let _ = |it: T| matches!(it, T::UnknownProcess | T::NotJoined | T::NotAProposer | T::NoServer | T::Down | T::Up | T::EmptyValue | T::OutOfRounds | T::NothingToRetry | T::SameProcess | T::AlreadyCut | T::NotCut | T::MessageGone | T::NoSuchMessage | T::MessageNotSent | T::OwnMessage | T::AlreadyHeld | T::NotHeld | T::NoChange | T::AlreadyThere | T::NotPlanned | T::InHand);
    }
    {
        use simulation::Retry as T;
        let _ = |it: T| matches!(it, T { timeout: _, backoff: _, .. });
    }
    {
        use simulation::Selector as T;
        let _ = |it: T| matches!(it, T::Id { 0: _, .. } | T::Nth { 0: _, .. });
    }
    {
        use simulation::Setup as T;
        let _ = |it: T| matches!(it, T { protocol: _, seed: _, processes: _, late: _, phase1: _, phase2: _, uneven: _, network: _, mutations: _, log_mutations: _, nack: _, prepare_to: _, retry: _, heartbeat: _, .. });
        signature!(<T>::is_like, (&T, &T) -> bool);
        signature!(<T>::quorums, (&T) -> Result<base::Quorums, simulation::SetupError>);
        signature!(<T>::ids, (&T) -> _);
        signature!(<T>::spec, (&T, base::ProcessId) -> &simulation::ProcessSpec);
        signature!(<T>::id_of, (&T, &str) -> Option<base::ProcessId>);
        signature!(<T>::validate, (&T) -> Result<(), simulation::SetupError>);
    }
    {
        use simulation::SetupError as T;
        let _ = |it: T| matches!(it, T::TooManyProcesses { count: _, .. } | T::Name { index: _, .. } | T::DoubleName { index: _, name: _, .. } | T::NoRole { index: _, .. } | T::NoClients { index: _, .. } | T::ClientAndServer { index: _, .. } | T::LateAcceptor { index: _, .. } | T::NoSuchRule { 0: _, .. } | T::Quorum { 0: _, .. } | T::RetryTimeout | T::NoLeaders | T::Heartbeat { every: _, timeout: _, .. } | T::DelayRange { shortest: _, longest: _, .. });
    }
    {
        use simulation::Stored as T;
        let _ = |it: T| matches!(it, T { before: _, after: _, .. });
        signature!(<T>::lost_promise, (&T) -> Option<base::Ballot>);
        signature!(<T>::lost_vote, (&T) -> Option<base::Vote>);
        signature!(<T>::is_unharmed, (&T) -> bool);
    }
    {
        use simulation::Uneven as T;
        let _ = |it: T| matches!(it, T { weights: _, promises: _, votes: _, .. });
        signature!(<T>::is_none, (&T) -> bool);
        signature!(<T>::map_ids, (&mut T, &_));
    }
    signature!(simulation::as_read, (&str) -> String);
    signature!(simulation::is_name, (&str) -> bool);
    signature!(simulation::read_quorums, (&str, &_) -> Result<Vec<base::ProcessSet>, String>);
    signature!(simulation::read_shape, (&str, &_) -> Result<_, String>);
    signature!(simulation::refusal, (simulation::Refusal) -> &str);
    signature!(simulation::shorten_value, (&str) -> String);
    signature!(simulation::write_quorums, (&[base::ProcessSet], &_) -> String);
    {
        use view::acts::Act as T;
        let _ = |it: T| matches!(it, T { command: _, envelope: _, says: _, chooses: _, .. });
    }
    {
        use view::acts::HeldBack as T;
        let _ = |it: T| matches!(it, T { from: _, kind: _, to: _, .. });
        signature!(<T>::holds, (&T, &simulation::Envelope) -> bool);
        signature!(<T>::says, (&T, &simulation::Names) -> base::Phrase);
    }
    signature!(view::acts::acts, (&history::Run) -> Vec<view::acts::Act>);
    signature!(view::acts::foreseen, (&history::Run, &simulation::Command) -> String);
    signature!(view::acts::is_at_rest, (&history::Run, Option<view::acts::HeldBack>) -> bool);
    signature!(view::acts::just_done, (&history::Run) -> String);
    signature!(view::acts::next_act, (&simulation::Cluster, Option<view::acts::HeldBack>) -> Option<simulation::Command>);
    {
        use view::address::Controls as T;
        let _ = |it: T| matches!(it, T::Full | T::Minimal | T::None);
        let _ = <T>::ALL;
    }
    {
        use view::address::Wanted as T;
        let _ = |it: T| matches!(it, T { scenario: _, autoplay: _, asks: _, presents: _, speed: _, theme: _, goal: _, link: _, compare: _, keeps: _, embed: _, awaited: _, missing: _, framed: _, complaints: _, .. });
        signature!(<T>::first, () -> T);
        signature!(<T>::in_frame, (T) -> T);
    }
    signature!(view::address::link, (&str) -> Option<String>);
    signature!(view::address::read, (Vec<(String, String)>) -> view::address::Wanted);
    {
        use view::area::Area as T;
        let _ = |it: T| matches!(it, T { at: _, w: _, h: _, .. });
        signature!(<T>::around, ((view::geometry::Point, view::geometry::Shape)) -> T);
        signature!(<T>::grown, (T, f64) -> T);
        signature!(<T>::with, (&T, &view::area::Area) -> T);
        signature!(<T>::covers, (&T, &view::area::Area) -> f64);
    }
    signature!(view::arrange::arranged, (&scenario::Scenario) -> Vec<scenario::Place>);
    signature!(view::arrange::in_bow, (&[simulation::ProcessSpec]) -> Vec<scenario::Place>);
    signature!(view::arrange::is_tidy, (&scenario::Scenario) -> bool);
    signature!(view::barriers::barred, ((view::geometry::Point, view::geometry::Point, bool, bool)) -> String);
    signature!(view::barriers::talk, (base::Roles, base::Roles) -> bool);
    signature!(view::captions::lines, (&[(view::geometry::Point, view::geometry::Shape)], (view::geometry::Point, view::geometry::Shape), bool) -> usize);
    signature!(view::captions::reach, (&[(view::geometry::Point, view::geometry::Shape)], (view::geometry::Point, view::geometry::Shape)) -> _);
    {
        use view::cards::Cards as T;
        let _ = |it: T| matches!(it, T { form: _, scale: _, .. });
        signature!(<T>::natural, (&T, base::Roles) -> (f64, f64));
        signature!(<T>::shape, (&T, base::Roles) -> view::geometry::Shape);
        signature!(<T>::caption, (&T, (view::geometry::Point, view::geometry::Shape)) -> Option<view::area::Area>);
    }
    {
        use view::cards::Form as T;
        let _ = |it: T| matches!(it, T::Wide | T::Compact | T::Small | T::Flat | T::Tall);
    }
    signature!(view::cards::cards, ((f64, f64), &[(base::Roles, view::geometry::Point)]) -> Option<(view::cards::Cards, view::cards::Edge)>);
    signature!(view::cards::inside, (view::cards::Edge, (f64, f64), view::geometry::Point) -> view::geometry::Point);
    signature!(view::cards::is_upright, ((f64, f64)) -> bool);
    signature!(view::cards::parts, (scenario::Place, (scenario::Place, scenario::Place), bool) -> view::geometry::Point);
    {
        use view::counts::Counts as T;
        let _ = |it: T| matches!(it, T { sent: _, delivered: _, lost: _, doubled: _, bytes: _, to_choice: _, to_knowledge: _, .. });
    }
    {
        use view::diagram::Band as T;
        let _ = |it: T| matches!(it, T { ballot: _, votes: _, start: _, end: _, .. });
    }
    {
        use view::diagram::Diagram as T;
        signature!(<T>::events, (&T) -> usize);
        signature!(<T>::strokes, (&T) -> &[view::diagram::Stroke]);
        signature!(<T>::marks, (&T) -> &[view::diagram::Mark]);
        signature!(<T>::push, (&mut T, &simulation::Event));
        signature!(<T>::chunks, (&T) -> usize);
        signature!(<T>::chunk, (&T, usize, view::diagram::Filter) -> _);
        signature!(<T>::is_settled, (&T, usize) -> bool);
        signature!(<T>::near, (&T, f64, usize, f64, view::diagram::Filter) -> Option<usize>);
    }
    {
        use view::diagram::Fate as T;
        let _ = |it: T| matches!(it, T::Open | T::Held | T::Arrived | T::Lost);
    }
    {
        use view::diagram::Filter as T;
        let _ = |it: T| matches!(it, T::All | T::Ballots { 0: _, .. } | T::Process { 0: _, .. } | T::Slot { 0: _, .. });
        signature!(<T>::shows, (T, &view::diagram::Stroke) -> bool);
    }
    {
        use view::diagram::Line as T;
        let _ = |it: T| matches!(it, T { at: _, turn: _, text: _, stroke: _, .. });
    }
    {
        use view::diagram::Mark as T;
        let _ = |it: T| matches!(it, T { at: _, process: _, sign: _, event: _, .. });
    }
    {
        use view::diagram::Sign as T;
        let _ = |it: T| matches!(it, T::Crash | T::Restart | T::Chosen | T::Learned | T::Violated);
        signature!(<T>::drawn, (T) -> (&str, &str));
    }
    {
        use view::diagram::Stroke as T;
        let _ = |it: T| matches!(it, T { id: _, message: _, start: _, end: _, from: _, to: _, proposer: _, kind: _, fate: _, sent: _, event: _, .. });
    }
    signature!(view::diagram::brief, (&simulation::Names, &protocol::AnyMessage) -> String);
    signature!(view::diagram::class, (protocol::Kind) -> &str);
    signature!(view::diagram::end_of, (&view::diagram::Stroke) -> (f64, f64));
    signature!(view::diagram::lane, (base::ProcessId) -> f64);
    signature!(view::diagram::past, (&[view::diagram::Stroke], base::ProcessId, usize) -> Vec<&view::diagram::Stroke>);
    signature!(view::diagram::tick, (f64) -> u64);
    signature!(view::events::changed_nothing, (&simulation::Fact) -> bool);
    signature!(view::events::has_row, (&simulation::Fact) -> bool);
    signature!(view::events::sentence, (&simulation::Names, &history::Run, &simulation::Event) -> base::Phrase);
    {
        use view::face::Anchor as T;
        let _ = |it: T| matches!(it, T::Start | T::Middle | T::End);
    }
    {
        use view::face::Badge as T;
        let _ = |it: T| matches!(it, T { at: _, radius: _, promise: _, vote: _, .. });
    }
    {
        use view::face::Face as T;
        let _ = |it: T| matches!(it, T { badge: _, slots: _, meter: _, texts: _, .. });
    }
    {
        use view::face::Meter as T;
        let _ = |it: T| matches!(it, T { area: _, have: _, need: _, .. });
    }
    {
        use view::face::Slot as T;
        let _ = |it: T| matches!(it, T { area: _, tint: _, .. });
    }
    {
        use view::face::Text as T;
        let _ = |it: T| matches!(it, T { at: _, anchor: _, size: _, kind: _, says: _, .. });
        signature!(<T>::area, (&T) -> view::area::Area);
    }
    {
        use view::face::Tint as T;
        let _ = |it: T| matches!(it, T::Nobody | T::Ballot { 0: _, .. } | T::Vote { 0: _, .. } | T::Own | T::Learned | T::GivesWay);
    }
    signature!(view::face::below, (&view::cards::Cards, &simulation::Names, &base::Quorums, &simulation::ProcessSpec, &simulation::Process, f64) -> view::face::Face);
    signature!(view::face::face, (&view::cards::Cards, &simulation::Names, &base::Quorums, &simulation::ProcessSpec, &simulation::Process, Option<&str>) -> view::face::Face);
    {
        use view::flights::Flight as T;
        let _ = |it: T| matches!(it, T { envelope: _, way: _, label: _, labelled: _, half: _, pose: _, .. });
        signature!(<T>::label_area, (&T, view::geometry::Point) -> view::area::Area);
        signature!(<T>::at, (&T, f64, Option<(f64, view::geometry::Point)>) -> view::geometry::Point);
    }
    signature!(view::flights::flights, (&simulation::Names, &simulation::Cluster, usize, view::frame::Frame, &[(view::geometry::Point, view::geometry::Shape)], &[view::area::Area], bool) -> Vec<view::flights::Flight>);
    {
        use view::floor::Floor as T;
        let _ = |it: T| matches!(it, T { figures: _, partial_quorums: _, in_both: _, written: _, crack: _, outlines: _, tags: _, .. });
        signature!(<T>::new, (&simulation::Cluster, &simulation::Names, view::frame::Frame, &[(view::geometry::Point, view::geometry::Shape)]) -> T);
    }
    {
        use view::frame::Frame as T;
        let _ = |it: T| matches!(it, T { width: _, height: _, view: _, processes: _, apart: _, area: _, .. });
        let _ = <T>::UNMEASURED;
        signature!(<T>::new, (f64, f64) -> T);
        signature!(<T>::of, (T, &[simulation::ProcessSpec], &[scenario::Place]) -> T);
        signature!(<T>::showing, (T, view::frame::View, &[scenario::Place]) -> T);
        signature!(<T>::compact, (&T) -> bool);
        signature!(<T>::upright, (&T) -> bool);
        signature!(<T>::size, (&T) -> f64);
        signature!(<T>::cards, (&T) -> Option<view::cards::Cards>);
        signature!(<T>::letters, (&T) -> f64);
        signature!(<T>::caption, (&T, (view::geometry::Point, view::geometry::Shape)) -> Option<view::area::Area>);
        signature!(<T>::has_captions, (&T) -> bool);
        signature!(<T>::has_names, (&T) -> bool);
        signature!(<T>::is_small, (&T) -> bool);
        signature!(<T>::shown, (&T) -> usize);
        signature!(<T>::point, (&T, scenario::Place) -> view::geometry::Point);
        signature!(<T>::kept_inside, (&T, view::geometry::Point, view::geometry::Shape) -> view::geometry::Point);
        signature!(<T>::place, (&T, view::geometry::Point) -> scenario::Place);
        signature!(<T>::parts, (&T, view::geometry::Point) -> view::geometry::Point);
        signature!(<T>::shape, (&T, base::Roles) -> view::geometry::Shape);
    }
    {
        use view::frame::View as T;
        let _ = |it: T| matches!(it, T { scale: _, centre: _, .. });
        signature!(<T>::zoomed, (T, f64, view::geometry::Point) -> T);
        signature!(<T>::panned, (T, view::geometry::Point) -> T);
    }
    signature!(view::free_place::free_place, (view::frame::Frame, base::Roles, &[scenario::Place]) -> scenario::Place);
    {
        use view::geometry::Point as T;
        let _ = |it: T| matches!(it, T { x: _, y: _, .. });
    }
    {
        use view::geometry::Shape as T;
        let _ = |it: T| matches!(it, T::Circle { 0: _, .. } | T::Box { 0: _, 1: _, .. } | T::Diamond { 0: _, .. });
        signature!(<T>::half_height, (&T) -> f64);
        signature!(<T>::half_width, (&T) -> f64);
    }
    {
        use view::geometry::Way as T;
        let _ = |it: T| matches!(it, T { start: _, end: _, .. });
        signature!(<T>::between, ((view::geometry::Point, view::geometry::Shape), (view::geometry::Point, view::geometry::Shape), f64) -> view::geometry::Way);
        signature!(<T>::at, (&T, f64) -> view::geometry::Point);
    }
    signature!(view::geometry::hull_path, (&[view::geometry::Point], f64) -> String);
    signature!(view::geometry::length, (f64, f64) -> f64);
    signature!(view::geometry::px, (f64) -> String);
    signature!(view::geometry::share, (&simulation::Envelope, f64) -> f64);
    signature!(view::geometry::within, (f64, f64, f64) -> f64);
    {
        use view::hues::Hues as T;
        let _ = |it: T| matches!(it, T { 0: _, .. });
        signature!(<T>::of, (T, base::ProcessId) -> usize);
        signature!(<T>::of_vote, (T, base::Vote) -> usize);
        signature!(<T>::of_message, (T, &protocol::AnyMessage) -> usize);
        signature!(<T>::of_quorum, (T, &view::partial_quorums::PartialQuorum) -> usize);
    }
    {
        use view::lecture::Phase as T;
        let _ = |it: T| matches!(it, T { ballot: _, votes: _, start: _, end: _, .. });
    }
    signature!(view::lecture::magnification, ((f64, f64)) -> f64);
    signature!(view::lecture::strip, (&view::diagram::Diagram, f64, f64) -> (Vec<view::lecture::Phase>, Option<f64>));
    signature!(view::letters::bold_width, (&str, f64) -> f64);
    signature!(view::letters::phrase_width, (&base::Phrase, f64) -> f64);
    signature!(view::letters::width, (&str, f64) -> f64);
    {
        use view::log_table::Cell as T;
        let _ = |it: T| matches!(it, T { state: _, vote: _, messages: _, .. });
    }
    {
        use view::log_table::Chip as T;
        let _ = |it: T| matches!(it, T { id: _, kind: _, ballot: _, from: _, to: _, .. });
    }
    {
        use view::log_table::Client as T;
        let _ = |it: T| matches!(it, T { id: _, up: _, messages: _, .. });
    }
    {
        use view::log_table::Column as T;
        let _ = |it: T| matches!(it, T { slot: _, chosen: _, is_gap: _, .. });
    }
    {
        use view::log_table::LogTable as T;
        let _ = |it: T| matches!(it, T { slots: _, rows: _, clients: _, .. });
        signature!(<T>::of, (&simulation::Cluster, usize) -> Option<T>);
        signature!(<T>::says, (&T) -> String);
    }
    {
        use view::log_table::Row as T;
        let _ = |it: T| matches!(it, T { id: _, up: _, leads: _, promised: _, cells: _, numbers: _, executed: _, waits_for: _, messages: _, .. });
    }
    {
        use view::log_table::State as T;
        let _ = |it: T| matches!(it, T::Empty | T::Voted | T::Chosen | T::Executed);
        signature!(<T>::name, (T) -> &str);
    }
    {
        use view::note_place::NotePlace as T;
        let _ = |it: T| matches!(it, T { area: _, line: _, .. });
    }
    {
        use view::note_place::NoteText as T;
        let _ = |it: T| matches!(it, T { title: _, text: _, more: _, .. });
        signature!(<T>::of, (&scenario::Scenario, usize, &[scenario::Beat]) -> T);
    }
    signature!(view::note_place::spans, (&simulation::Cluster, view::frame::Frame, &[(view::geometry::Point, view::geometry::Shape)]) -> Vec<view::area::Area>);
    {
        use view::outlines::Outline as T;
        let _ = |it: T| matches!(it, T { path: _, quorum: _, kind: _, .. });
    }
    {
        use view::outlines::OutlineKind as T;
        let _ = |it: T| matches!(it, T::Forming | T::Chosen | T::Rival);
    }
    {
        use view::outlines::Tag as T;
        let _ = |it: T| matches!(it, T { area: _, text: _, quorum: _, .. });
    }
    signature!(view::outlines::crack, (&[view::partial_quorums::PartialQuorum], &[(view::geometry::Point, view::geometry::Shape)]) -> Option<String>);
    signature!(view::outlines::outlines, (&simulation::Names, &[view::partial_quorums::PartialQuorum], &[(view::geometry::Point, view::geometry::Shape)], view::frame::Frame, &[view::area::Area]) -> (Vec<view::outlines::Outline>, Vec<view::outlines::Tag>));
    signature!(view::pace::pace, (&history::Run) -> f64);
    {
        use view::partial_quorums::PartialQuorum as T;
        let _ = |it: T| matches!(it, T { ballot: _, value: _, kind: _, members: _, have: _, need: _, chosen: _, .. });
        signature!(<T>::missing, (&T) -> usize);
    }
    {
        use view::partial_quorums::QuorumKind as T;
        let _ = |it: T| matches!(it, T::Promise | T::Vote);
    }
    signature!(view::partial_quorums::in_both, (&simulation::Cluster, &[view::partial_quorums::PartialQuorum]) -> Vec<base::ProcessId>);
    signature!(view::partial_quorums::partial_quorums, (&simulation::Cluster) -> Vec<view::partial_quorums::PartialQuorum>);
    {
        use view::pose::Pose as T;
        let _ = |it: T| matches!(it, T { at: _, below: _, .. });
    }
    {
        use view::pose::Resting as T;
        let _ = |it: T| matches!(it, T { way: _, half: _, alike: _, held: _, share: _, .. });
    }
    signature!(view::pose::poses, (&[view::pose::Resting], &[view::area::Area], (f64, f64)) -> Vec<view::pose::Pose>);
    {
        use view::pseudocode::Line as T;
        let _ = |it: T| matches!(it, T { id: _, indent: _, text: _, mutations: _, .. });
    }
    signature!(view::pseudocode::of, (protocol::ProtocolName) -> Vec<(&str, Vec<view::pseudocode::Line>)>);
    signature!(view::pseudocode::ran, (&simulation::Fact) -> Option<(base::ProcessId, &[&str])>);
    {
        use view::rails::Rails as T;
        let _ = |it: T| matches!(it, T { trunk: _, futures: _, height: _, end: _, .. });
        signature!(<T>::new, (view::rails::Room, _, Option<simulation::Millis>, simulation::Millis) -> T);
        signature!(<T>::right, (&T) -> f64);
        signature!(<T>::x, (&T, f64) -> f64);
        signature!(<T>::time, (&T, f64) -> f64);
        signature!(<T>::ends, (&T, usize, &view::diagram::Stroke, usize, f64) -> (view::geometry::Point, view::geometry::Point));
        signature!(<T>::branching, (&T, usize, f64, base::ProcessId) -> String);
    }
    {
        use view::rails::Room as T;
        let _ = |it: T| matches!(it, T { sides: _, top: _, bottom: _, .. });
    }
    signature!(view::rails::ends_in_trunk, (&view::diagram::Stroke, usize) -> bool);
    signature!(view::terms::of_check, (&str) -> String);
    {
        use view::thread::GivesWay as T;
        let _ = |it: T| matches!(it, T { proposer: _, acceptor: _, vote: _, .. });
    }
    {
        use view::thread::Thread as T;
        let _ = |it: T| matches!(it, T { path: _, start: _, area: _, says: _, .. });
    }
    signature!(view::thread::gives_way, (&simulation::Cluster) -> Vec<view::thread::GivesWay>);
    signature!(view::thread::threads, (&simulation::Names, &simulation::Cluster, view::frame::Frame, &[(view::geometry::Point, view::geometry::Shape)], &[view::area::Area]) -> Vec<view::thread::Thread>);
    {
        use view::time_scale::TimeScale as T;
        let _ = |it: T| matches!(it, T { left: _, right: _, start: _, across: _, top: _, down: _, .. });
        signature!(<T>::x, (&T, f64) -> f64);
        signature!(<T>::y, (&T, f64) -> f64);
        signature!(<T>::lanes, (&T) -> _);
        signature!(<T>::time, (&T, f64) -> f64);
        signature!(<T>::shows, (&T, f64) -> bool);
    }
    signature!(view::title::of_branch, (&history::Branch) -> String);
    signature!(view::title::title, (&history::Session) -> String);
    {
        use view::wall::Split as T;
        let _ = |it: T| matches!(it, T { sides: _, wall: _, .. });
        signature!(<T>::parts, (&T, base::ProcessId, base::ProcessId) -> bool);
        signature!(<T>::crosses, (&T, &view::geometry::Way) -> Option<f64>);
    }
    {
        use view::wall::Wall as T;
        let _ = |it: T| matches!(it, T { start: _, end: _, thick: _, .. });
        signature!(<T>::crosses, (&T, &view::geometry::Way) -> Option<f64>);
        signature!(<T>::areas, (&T) -> _);
    }
    {
        use view::wrong_line::WrongLine as T;
        let _ = |it: T| matches!(it, T { mark: _, title: _, .. });
    }
    signature!(view::wrong_line::wrong_line, (&history::Run) -> Option<view::wrong_line::WrongLine>);
}
