//! Tests the export to ITF, the Informal Trace Format: numbers are `#bigint`, functions are `#map` and sets are `#set`,
//! and the last state must match the simulated cluster.
//!
//! The variables are those of Lamport's TLA+ specification: `maxBal` is an acceptor's promise, and `maxVBal` and
//! `maxVal` are the ballot and value of its latest vote. The message types 1a, 1b, 2a and 2b are `Prepare`, `Promise`,
//! `Accept` and `Accepted`.

use std::collections::BTreeSet;

use paxos_playground::base::Ballot;
use paxos_playground::export::Format;
use paxos_playground::protocol::ProtocolName;
use paxos_playground::scenario::Played;
use serde_json::{Map, Value};

use super::{all_runs, export_text, play, runs_exportable_as};

/// The state variables of single-decree Paxos.
const PAXOS_VARS: [&str; 4] = ["maxBal", "maxVBal", "maxVal", "msgs"];
/// The state variables of Multi-Paxos. `view` holds the quorum of promises that each ballot's leader relies on.
const MULTI_PAXOS_VARS: [&str; 4] = ["maxBal", "vote", "view", "msgs"];

fn vars(played: &Played) -> [&'static str; 4] {
    match played.scenario().setup.protocol {
        ProtocolName::MultiPaxos => MULTI_PAXOS_VARS,
        _ => PAXOS_VARS,
    }
}

fn states(id: &str, played: &Played) -> Vec<Map<String, Value>> {
    let text = &export_text(played, Format::Itf);
    let trace: Value = serde_json::from_str(text).unwrap_or_else(|why| panic!("{id}: {why}"));
    assert_eq!(trace["#meta"]["format"], "ITF");
    assert_eq!(trace["vars"], serde_json::json!(vars(played)));
    let states = trace["states"].as_array().unwrap();
    states
        .iter()
        .map(|state| state.as_object().unwrap().clone())
        .collect()
}

fn number(value: &Value) -> i64 {
    value["#bigint"].as_str().unwrap().parse().unwrap()
}

fn set(value: &Value) -> BTreeSet<String> {
    let items = value["#set"].as_array().unwrap();
    let set: BTreeSet<String> = items.iter().map(Value::to_string).collect();
    assert_eq!(set.len(), items.len(), "a set must have no duplicates");
    set
}

fn map(value: &Value) -> Vec<(&str, &Value)> {
    let pairs = value["#map"].as_array().unwrap().iter();
    pairs
        .map(|pair| (pair[0].as_str().unwrap(), &pair[1]))
        .collect()
}

#[test]
fn every_state_is_complete_and_differs_from_the_previous_one() {
    for (id, played) in runs_exportable_as(Format::Itf) {
        let states = states(id, &played);
        let vars = vars(&played);
        for (index, state) in states.iter().enumerate() {
            assert_eq!(state["#meta"]["index"], index);
            assert_eq!(state.len(), 1 + vars.len());
            let specs = played.scenario().setup.processes.iter();
            let acceptors = specs.filter(|spec| spec.roles.acceptor).count();
            for var in vars.iter().filter(|var| !["view", "msgs"].contains(var)) {
                assert_eq!(map(&state[*var]).len(), acceptors, "{id}");
            }
            for message in state["msgs"]["#set"].as_array().unwrap() {
                let fields: &[&str] = match message["type"].as_str().unwrap() {
                    "1b" if vars == MULTI_PAXOS_VARS => &["type", "acc", "bal", "votes"],
                    "2a" if vars == MULTI_PAXOS_VARS => &["type", "bal", "slot", "val"],
                    "2b" if vars == MULTI_PAXOS_VARS => &["type", "acc", "bal", "slot", "val"],
                    "1a" => &["type", "bal"],
                    "1b" => &["type", "acc", "bal", "mbal", "mval"],
                    "2a" => &["type", "bal", "val"],
                    _ => &["type", "acc", "bal", "val"],
                };
                let message = message.as_object().unwrap();
                assert!(message.keys().eq(fields.iter().collect::<BTreeSet<_>>()));
                assert!(number(&message["bal"]) >= 0);
            }
        }
        for pair in states.windows(2) {
            assert!(
                vars.iter().any(|var| pair[0][*var] != pair[1][*var]),
                "{id}"
            );
            assert!(set(&pair[0]["msgs"]).is_subset(&set(&pair[1]["msgs"])));
        }
    }
}

#[test]
fn the_last_paxos_state_matches_the_cluster() {
    for (id, played) in
        runs_exportable_as(Format::Itf).filter(|(_, played)| vars(played) == PAXOS_VARS)
    {
        let states = states(id, &played);
        let last = states.last().unwrap();
        let (setup, cluster) = (&played.scenario().setup, played.cluster());
        let text = export_text(&played, Format::Itf);
        let trace: Value = serde_json::from_str(&text).unwrap();
        // A legend such as "0 is 1.P, 1 is 1.Q", or empty.
        let ballots = trace["#meta"]["ballots"].as_str().unwrap_or_default();
        let ballot_name = |bal: i64| -> Option<&str> {
            let mut named = ballots.split(", ").filter_map(|one| one.split_once(" is "));
            named.find_map(|(number, name)| (number == bal.to_string()).then_some(name))
        };
        let ballot =
            |ballot: Ballot| format!("{}.{}", ballot.round.0, setup.spec(ballot.proposer).name);
        let bal = map(&last["maxBal"]).into_iter();
        let vbal = map(&last["maxVBal"]).into_iter();
        let val = map(&last["maxVal"]).into_iter();
        for (((name, bal), (_, vbal)), (_, val)) in bal.zip(vbal).zip(val) {
            let process = cluster.process(setup.id_of(name).unwrap()).unwrap();
            let acceptor = process.node.acceptor().unwrap();
            assert_eq!(
                ballot_name(number(bal)).map(str::to_owned),
                acceptor.promised().map(ballot),
                "{id}"
            );
            match acceptor.vote() {
                None => assert_eq!((number(vbal), val), (-1, &"(none)".into())),
                Some(vote) => {
                    let text = match &**cluster.text(vote.value) {
                        "(none)" => "“(none)”",
                        text => text,
                    };
                    assert_eq!(val, &text);
                    assert_eq!(
                        ballot_name(number(vbal)),
                        Some(&*ballot(vote.ballot)),
                        "{id}"
                    );
                }
            }
        }
    }
}

/// Compares only the last state. `script/validate-exports` checks every step with TLC, the TLA+ model checker.
#[test]
fn the_last_multi_paxos_state_matches_the_cluster() {
    let mut voted = 0;
    for (id, played) in
        runs_exportable_as(Format::Itf).filter(|(_, played)| vars(played) == MULTI_PAXOS_VARS)
    {
        let states = states(id, &played);
        let last = states.last().unwrap();
        let cluster = played.cluster();
        for ((name, promise), (_, votes)) in
            map(&last["maxBal"]).into_iter().zip(map(&last["vote"]))
        {
            let process = played.scenario().setup.id_of(name).unwrap();
            let acceptor = cluster.process(process).unwrap().node.multi().unwrap();
            let acceptor = acceptor.acceptor.as_ref().unwrap();
            assert_eq!(number(promise) >= 0, acceptor.promised().is_some(), "{id}");
            let votes: Vec<&Value> = votes["#map"].as_array().unwrap().iter().collect();
            for (slot, pair) in (1..).zip(&votes) {
                let value = acceptor.vote(slot).map(|vote| &**cluster.text(vote.value));
                assert_eq!(pair[1]["val"], value.unwrap_or("(none)"), "{id}");
                assert_eq!(number(&pair[0]), i64::from(slot));
                voted += u32::from(value.is_some());
            }
            assert!(acceptor.votes().len() <= votes.len(), "{id}");
        }
    }
    assert!(voted > 50, "{voted}");
}

/// A user may propose the text "(none)", which the export uses for the absence of a value. The user's value is
/// therefore exported in curly quotes.
#[test]
fn a_value_named_none_is_distinguished_from_no_value() {
    let (_, awkward) = all_runs().last().unwrap();
    let text = export_text(&awkward, Format::Itf);
    let sent = text
        .lines()
        .filter(|line| line.contains("\"type\": \"2a\""));
    let values: BTreeSet<&str> = sent
        .filter_map(|line| line.split("\"val\": ").nth(1))
        .collect();
    assert!(values.iter().any(|value| value.starts_with("\"“(none)”\"")));
    assert!(!values.iter().any(|value| value.starts_with("\"(none)\"")));
}

/// The export numbers ballots with integers, which must preserve the simulator's order: by round, then by proposer.
#[test]
fn ballots_are_numbered_in_their_order() {
    let text = export_text(&play("duel"), Format::Itf);
    let trace: Value = serde_json::from_str(&text).unwrap();
    let ballots = trace["#meta"]["ballots"].as_str().unwrap();
    assert!(
        ballots.starts_with("0 is 1.P, 1 is 1.Q, 2 is 2.P, 3 is 2.Q"),
        "{ballots}"
    );
}
