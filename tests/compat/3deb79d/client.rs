//! A Rust client written against release `3deb79d`. It must keep passing without edits.

#![allow(deprecated)]

mod paths;
mod signatures;

use paxos_playground::base::{Amnesia, ProcessId};
use paxos_playground::checker::{Limits, Model, Verdict, check};
use paxos_playground::export::{Format, export};
use paxos_playground::history::{Run, Session};
use paxos_playground::protocol::{Invariant, Mutation, Mutations};
use paxos_playground::scenario::Scenario;
use paxos_playground::simulation::{Command, Millis};

#[test]
fn plays_shares_and_exports_a_run() {
    let hello = Scenario::parse(include_str!("scenarios/hello.json")).unwrap();
    let mut run = Run::new(hello.into()).unwrap();
    run.apply(Command::Crash {
        process: ProcessId(1),
        amnesia: Amnesia::NONE,
    });
    run.run_until(Millis(1_000));
    let shared = Session::from_run(Run::from_link(&run.to_link()).unwrap());
    let session = Session::restore(&shared.save()).unwrap();
    let cluster = session.run().cluster();
    assert_eq!(&**cluster.text(cluster.chosen().unwrap().value), "Hello");
    let files = export(Format::Mermaid, &run.played().unwrap()).unwrap();
    assert_eq!(files[0].name, "hello.mmd");
}

#[test]
fn finds_a_counterexample() {
    let model = Model {
        mutations: Mutations::of([Mutation::PromiseHidesVote]),
        ..Model::new(3, 2, 2)
    };
    let verdict = check(&model, Limits::default()).unwrap().verdict;
    let Verdict::Violated { invariant, trace } = verdict else {
        panic!("expected a violation, got {verdict:?}");
    };
    assert_eq!((invariant, trace.len()), (Invariant::Agreement, 12));
}

#[test]
fn reads_a_replicated_log() {
    let scenario = Scenario::parse(include_str!("scenarios/log-clients.json")).unwrap();
    let cluster = scenario.play(|_, _| {}).unwrap();
    assert_eq!(
        &**cluster.text(cluster.chosen_in(1).unwrap().value),
        "add x 1"
    );
}
