//! A run that is written as text must leave every acceptor and proposer in the same state.

use std::collections::BTreeSet;

use paxos_playground::base::{Amnesia, ProcessId};
use paxos_playground::history::Run;
use paxos_playground::scenario::{Authoring, BUILT_IN, Scenario, built_in};
use paxos_playground::simulation::{Command, Fact, Link, Millis, Names};
use rand_core::{Rng, SeedableRng};
use rand_pcg::Pcg32;

use super::SCRIPTS;
use crate::support::seeds::seeds;

/// Returns all messages that were sent, in any order.
fn sent(run: &Run) -> Vec<String> {
    let mut setup = run.scenario().setup.clone();
    setup.extensions.labels = Default::default();
    let names = Names::new(&setup, run.cluster());
    let mut sent = Vec::from_iter(run.events().iter().filter_map(|event| match &event.fact {
        Fact::Sent(envelope) => Some(names.travels(envelope).to_string()),
        _ => None,
    }));
    sent.sort();
    sent
}

fn assert_same_as(text: &str, run: &Run) {
    let scenario = Scenario::parse(text).unwrap_or_else(|why| panic!("{why}\n{text}"));
    assert!(
        sent(&Run::new(scenario.into()).unwrap().completed()) == sent(run),
        "{text}"
    );
}

#[test]
fn built_in_scenarios_are_written_as_text_or_refused() {
    let mut refused = BTreeSet::new();
    for (id, _) in BUILT_IN {
        let run = Run::new(built_in(id).unwrap().into()).unwrap().completed();
        match run.as_text() {
            Ok(text) => assert_same_as(&text, &run),
            Err(what) => drop(refused.insert(what)),
        }
    }
    expect_test::expect![[r#"
        {
            "a protocol other than Paxos and Multi-Paxos",
            "clients",
            "heartbeats",
            "membership changes",
            "the variant “Acceptors answer lower Prepares too”",
            "the variant “Acceptors answer the same Prepare again”",
            "the variant “Acceptors keep their highest vote instead of raising the promise”",
            "the variant “Acceptors vote for one value per ballot”",
            "the variant “Acceptors vote only in the promised ballot”",
        }
    "#]]
    .assert_debug_eq(&refused);
}

/// Applies random commands, with every kind of fault that the sandbox offers.
fn meddle(run: &mut Run, random: &mut Pcg32, steps: usize) {
    let mut below = |count: usize| random.next_u32() as usize % count;
    let everyone = Vec::from_iter(run.scenario().setup.ids());
    for step in 0..steps {
        let (process, possible) = (ProcessId(below(3) as u16), run.cluster().possible());
        let any = (!possible.is_empty()).then(|| possible[below(possible.len())].clone());
        let command = match (below(40), any.as_ref().and_then(Command::message), any) {
            (0, ..) => Command::Crash {
                process,
                amnesia: Amnesia::NONE,
            },
            (1..=4, ..) => Command::Restart { process },
            (5, ..) => {
                let (one, other) = everyone.iter().partition(|_| below(2) == 0);
                Command::Partition {
                    groups: vec![one, other],
                }
            }
            (6, ..) => Command::Cut {
                link: Link::one_way(process, everyone[below(everyone.len())]),
            },
            (7 | 8, ..) => Command::Heal { link: None },
            (9, Some(message), _) => Command::Drop { message },
            (10 | 11, Some(message), _) => Command::Duplicate { message },
            (14.., _, Some(command)) => command,
            _ => Command::Propose {
                process,
                value: format!("v{step}").into(),
            },
        };
        if run.cluster().check(&command).is_ok() {
            run.apply(command);
        }
    }
}

#[test]
fn random_manual_runs_are_written_as_text() {
    let mut refused = Vec::new();
    for seed in seeds(3_000) {
        let mut random = Pcg32::seed_from_u64(seed);
        let cluster = [
            "servers A B C",
            "servers A B C\nbreak forgetful-proposer",
            "proposers P Q\nacceptors A B C\nlearners L",
            "proposers P Q\nacceptors A B C\nbreak amnesia",
            "proposers P Q\nacceptors A B C\nbreak shared-ballots",
            "proposers P Q\nacceptors A B C\nbreak stale-promise",
            "protocol multi-paxos\nservers A B C",
            "protocol multi-paxos\nproposers P Q\nacceptors A B C",
        ][random.next_u32() as usize % 8];
        let mut run = Run::new(Scenario::parse(cluster).unwrap().into())
            .unwrap()
            .in_hand()
            .unwrap();
        meddle(&mut run, &mut random, 60);
        match run.as_text() {
            Ok(text) => assert_same_as(&text, &run),
            Err(what) => refused.push((seed, what)),
        }
    }
    assert!(
        refused.iter().all(|(_, what)| what.contains("overtakes")),
        "{refused:?}"
    );
    assert!(refused.len() * 20 <= seeds(3_000).count(), "{refused:?}");
}

#[test]
fn a_run_that_continues_a_script_keeps_every_typed_line() {
    for seed in seeds(400) {
        let mut random = Pcg32::seed_from_u64(seed);
        let script = SCRIPTS[seed as usize % SCRIPTS.len()];
        let mut run = Run::new(Scenario::parse(script).unwrap().into()).unwrap();
        run.set_authoring(Authoring::parse(script).unwrap());
        let is_whole = seed % 3 == 0;
        run.run_until(Millis(if is_whole {
            10_000
        } else {
            (random.next_u32() % 400).into()
        }));
        let mut run = run.in_hand().unwrap();
        meddle(&mut run, &mut random, 8);
        let text = run.as_text().unwrap();
        assert_same_as(&text, &run);
        assert!(script.lines().all(|line| text.contains(line)), "{text}");
        assert!(!is_whole || text.starts_with(script), "{text}");
    }
}

#[test]
fn a_typed_proposal_is_not_kept_if_the_run_proposes_another_value() {
    for cluster in ["acceptors A", "protocol multi-paxos\nservers P A"] {
        let script = format!("{cluster}\nP proposes x\nP prepare -> all\nP accept -> all");
        let other = Scenario::parse(&script.replace("proposes x", "proposes y")).unwrap();
        let mut run = Run::new(other.into()).unwrap();
        run.set_authoring(Authoring::parse(&script).unwrap());
        let run = run.completed();
        let text = run.as_text().unwrap();
        assert_same_as(&text, &run);
        assert!(text.contains("\n# P proposes x\n"), "{text}");
    }
}

#[test]
fn a_lost_disk_becomes_a_broken_rule() {
    let script = "acceptors A\nP proposes x\nP prepare -> A";
    let mut run = Run::new(Scenario::parse(script).unwrap().into())
        .unwrap()
        .completed();
    run.apply(Command::Crash {
        process: ProcessId(0),
        amnesia: Amnesia::ALL,
    });
    assert!(run.as_text().unwrap().contains("break amnesia\n"));
}

#[test]
fn a_reply_that_a_partition_loses_is_written_as_lost() {
    let mut run = Run::new(built_in("hello").unwrap().into()).unwrap();
    let (a, proposer) = (ProcessId(1), ProcessId(0));
    while !run.cluster().under_way().any(|it| it.from == a) {
        run.step();
    }
    run.apply(Command::Cut {
        link: Link::both_ways(a, proposer),
    });
    let run = run.completed();
    let text = run.as_text().unwrap();
    assert!(text.contains("\nA promise -> P lost\n"), "{text}");
    assert_same_as(&text, &run);
}
