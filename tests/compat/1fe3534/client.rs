//! A Rust client written against release `1fe3534`. It must keep passing without edits.

#![allow(deprecated)]

mod paths;

// The release's examples, unchanged. They are benchmarks, so they are compiled but not run.
#[allow(dead_code)]
#[path = "examples/checking.rs"]
mod checking;
#[allow(dead_code)]
#[path = "examples/seek.rs"]
mod seek;
#[allow(dead_code)]
#[path = "examples/throughput.rs"]
mod throughput;

use paxos_playground::app::frame::Frame;
use paxos_playground::checker::{Limits, Model, Verdict, check};
use paxos_playground::cluster::{Cluster, Millis, Storm};
use paxos_playground::history::Session;
use paxos_playground::protocol::{Broken, Rule, Rules};
use paxos_playground::scenario::export::{Format, Played, export};
use paxos_playground::scenario::{Place, Question, Scenario};

fn hello() -> Scenario {
    Scenario::parse(include_str!("scenarios/hello.json")).unwrap()
}

#[test]
fn plays_a_session() {
    let mut session = Session::new(hello().into()).unwrap();
    session.run_mut().run_until(Millis(1_000));
    let cluster: &Cluster = session.run().cluster();
    assert_eq!(&**cluster.text(cluster.chosen().unwrap().value), "Hello");
    assert_eq!(cluster.rules(), Rules::KEPT);
    assert_eq!(session.current(), 0);
}

#[test]
fn checks_a_model() {
    let outcome = check(&Model::new(3, 2, 2), Limits::default()).unwrap();
    assert_eq!(outcome.verdict, Verdict::Holds);
    assert_eq!(outcome.progress.distinct, 3921);
}

#[test]
fn builds_sets_of_rules() {
    let rules = Rules::breaking([Rule::PromiseHidesVote]);
    assert!(rules.breaks(Rule::PromiseHidesVote) && !rules.breaks(Rule::OwnValueAlways));
    assert!(rules.broken().eq([Rule::PromiseHidesVote]));
    assert!(Broken::NOTHING.and(Broken::NOTHING).is_nothing());
}

#[test]
fn exports_with_a_question() {
    let played = Played::of(hello()).unwrap().expected();
    let files = |format, ballots| {
        let question = Question {
            ballots: Some(ballots),
            ..Question::default()
        };
        export(format, &played, &question).unwrap()
    };
    assert_eq!(files(Format::Mermaid, 2)[0].name, "hello.mmd");
    assert_ne!(files(Format::Tla, 2), files(Format::Tla, 3));
}

#[test]
fn fits_a_frame() {
    let corners = [Place { x: 50.0, y: 50.0 }, Place { x: 950.0, y: 550.0 }];
    let frame = Frame::new(800.0, 600.0);
    assert!(!frame.is_fitted() && frame.fitted(&corners).is_fitted());
    assert_eq!(frame.fitted(&corners).area, corners.into());
}

#[test]
fn a_seed_produces_the_same_storm() {
    let mut cluster = Cluster::new(&Storm::setup(1, 2, 3, 1)).unwrap();
    let (mut storm, mut events) = (Storm::new(1), Vec::new());
    for _ in 0..50 {
        storm.blow(100, &mut cluster, &mut events);
    }
    Storm::calm(&mut cluster, &mut events);
    cluster.run_until(Millis(60_000), &mut events);
    let chosen = &**cluster.text(cluster.chosen().unwrap().value);
    assert_eq!(
        (chosen, events.len(), Storm::sail(1, 500, true)),
        ("grey", 752, (543, 1))
    );
}
