//! Tests the model checker's options on Multi-Paxos. With one slot in the `free` style, in which slots are independent,
//! the results must equal those of single-decree Paxos. Every counterexample must replay in the simulator.

use paxos_playground::checker::{Limits, Symmetry};
use paxos_playground::protocol::multi::{self, Style};
use paxos_playground::protocol::{Invariant, ProtocolName};
use paxos_playground::question::Query;
use paxos_playground::scenario::{Expected, Scenario};

use crate::support::nemesis::Nemesis;

/// Parses a query from options in the form `name=value; name=value`.
fn query(options: &str) -> Query {
    let mut query = Query::default();
    for (name, text) in options
        .split("; ")
        .filter_map(|option| option.split_once('='))
    {
        let pair = || {
            text.split_once(':')
                .map(|(who, n)| (who.to_owned(), n.parse().unwrap()))
                .unwrap()
        };
        match name {
            "acceptors" => query.acceptors = text.parse().ok(),
            "values" => query.values = text.parse().ok(),
            "ballots" => query.ballots = text.parse().ok(),
            "slots" => query.slots = text.parse().ok(),
            "style" => query.style = Style::named(text),
            "phase1" => query.phase1 = text.parse().ok(),
            "sets1" => query.quorums.phase1 = Some(text.into()),
            "sets2" => query.quorums.phase2 = Some(text.into()),
            "quorums" => query.quorums.shape = Some(text.into()),
            "weight" => query.quorums.weights.push(pair()),
            "forgets" => query.forgets.push(pair()),
            "break" => query.broken.push(text.into()),
            "variant" => query.variants.push(text.into()),
            "property" => query.property = Some(text.into()),
            "reach" => query.reach = Some(text.into()),
            "fair" => query.fair.push(text.into()),
            "symmetry" => query.symmetry = Symmetry::named(text),
            _ => panic!("{name}"),
        }
    }
    query
}

#[derive(Debug)]
struct Answer {
    verdict: &'static str,
    property: &'static str,
    steps: Option<usize>,
    /// Distinct states, generated states and depth.
    counts: (u64, u64, u32),
    vacuous: Option<String>,
    counterexample: Option<Result<Scenario, String>>,
}

/// Runs a check with `options` on at most `states` states, or returns why the query was refused.
fn answer(protocol: ProtocolName, options: &str, states: u64) -> Result<Answer, String> {
    let mut query = query(options);
    query.protocol = Some(protocol);
    let limits = Limits {
        states,
        ..Limits::default()
    };
    let mut check = query
        .start(None, limits, 1)
        .map_err(|why| why.to_string())?;
    while !check.advance(usize::MAX) {}
    let report = check.report(0.0).unwrap();
    Ok(Answer {
        verdict: report.verdict,
        property: report.property,
        steps: report.steps,
        counts: (report.distinct, report.generated, report.depth),
        vacuous: report.vacuous,
        counterexample: check.counterexample(),
    })
}

fn check_multi_paxos(options: &str) -> Answer {
    answer(ProtocolName::MultiPaxos, options, 10_000_000)
        .unwrap_or_else(|why| panic!("{options}: {why}"))
}

/// Replays the counterexample, if there is one, and asserts that it violates the reported invariant.
fn assert_replays(answer: &Answer, options: &str) {
    let Some(played) = &answer.counterexample else {
        return;
    };
    let scenario = played
        .as_ref()
        .unwrap_or_else(|why| panic!("{options}: {why}"));
    let scenario =
        Scenario::parse(&scenario.to_json()).unwrap_or_else(|why| panic!("{options}: {why}"));
    let cluster = scenario.play(|_, _| ()).unwrap();
    if let Some(invariant) = Invariant::named(answer.property) {
        assert!(cluster.failure(invariant).is_some(), "{options}");
        assert_eq!(scenario.expect.violation, Expected::Just(invariant));
    }
}

#[test]
fn one_free_slot_has_the_counts_and_lengths_of_single_decree_paxos() {
    let cases = [
        "",
        "property=all",
        "property=decides",
        "property=decides; fair=A; fair=2",
        "property=decides; phase1=3",
        "break=amnesia",
        "break=amnesia-promise",
        "break=amnesia; forgets=A:1; property=decides; acceptors=2",
        "property=decides; fair=A; fair=B; fair=Q",
        "break=amnesia-vote",
        "break=amnesia-promise; break=amnesia-vote",
        "break=amnesia; forgets=B:1",
        "break=amnesia; forgets=B:1; phase1=3",
        "break=amnesia-vote; forgets=A:2; phase1=3",
        "break=amnesia; forgets=A:1; phase1=3; symmetry=both",
        "break=amnesia-promise; values=1; acceptors=2",
        "variant=strict-accept",
        "variant=keeps-highest-vote",
        "variant=answers-equal-prepare",
        "variant=answers-any-prepare",
        "variant=one-vote-per-ballot",
        "variant=answers-any-prepare; variant=keeps-highest-vote; symmetry=both",
        "variant=keeps-highest-vote; ballots=3; acceptors=2",
        "variant=strict-accept; break=own-value-always",
        "weight=A:2",
        "weight=A:3",
        "weight=A:2; phase1=2",
        "sets1=A,B|B,C; sets2=A,C|B",
        "sets1=A|B,C; sets2=B,C",
        "acceptors=4; quorums=grid: A,B|C,D",
        "sets1=A|B,C; sets2=A,C; property=decides",
        "reach=A=1:x, B=2:y",
        "reach=A=1:x, B=1:y",
        "reach=A^2, B=-, chosen=x",
        "reach=chosen-twice",
        "reach=gives-way",
        "reach=split",
        "reach=stuck",
        "reach=stuck; variant=strict-accept",
        "reach=chosen=x, chosen=y; break=amnesia",
        "reach=A=-, chosen=x, B=-; break=amnesia-vote",
    ];
    for options in cases {
        let single = answer(ProtocolName::Paxos, options, 10_000_000).unwrap();
        let log = check_multi_paxos(&format!("{options}; slots=1; style=free"));
        let summary = |its: &Answer| (its.verdict, its.steps, its.counts, its.vacuous.is_some());
        assert_eq!(summary(&log), summary(&single), "{options}");
        assert_replays(&log, options);
    }
}

#[test]
fn property_all_reports_the_first_violated_invariant() {
    let cases = [
        ("break=no-phase-1", "agreement", 10),
        ("break=amnesia", "agreement", 13),
        (
            "break=executes-out-of-order; ballots=1",
            "prefix-consistency",
            11,
        ),
        ("break=no-sessions; ballots=1", "exactly-once", 11),
        ("break=ack-at-first-vote; slots=1", "acked-is-chosen", 6),
        (
            "break=gap-gets-command; break=ack-when-chosen",
            "real-time-order",
            14,
        ),
    ];
    for (options, property, steps) in cases {
        let found = check_multi_paxos(&format!("{options}; property=all; symmetry=both"));
        assert_eq!(
            (found.property, found.steps),
            (property, Some(steps)),
            "{options}"
        );
        assert_replays(&found, options);
    }
    let safe = check_multi_paxos("property=all; acceptors=2");
    assert_eq!((safe.verdict, safe.vacuous), ("holds", None));
    // TLC, the TLA+ model checker, counts this many states for `MultiPaxosExec.tla`.
    assert_eq!(
        check_multi_paxos("property=all; values=2; ballots=1")
            .counts
            .0,
        5_913
    );
    let other = check_multi_paxos("property=all; acceptors=2; break=leader-mixes-views");
    assert!(other.vacuous.unwrap().contains("threatens commands-once"));
}

#[test]
fn reachability_terms_can_name_a_slot() {
    // "A[2]=1:x" means that A's latest vote in slot 2 is for x in ballot 1, and "-" means none. A term without a slot
    // is about slot 1. The number is the length of the shortest trace to such a state.
    let cases = [
        ("A=1:x", Some(5)),
        ("A[1]=1:x", Some(5)),
        ("A[2]=1:x, A=-", Some(6)),
        ("chosen[2]=y, chosen=-", Some(7)),
        ("chosen=no-op", Some(12)),
        ("A[3]=1:x; values=3; ballots=1", Some(7)),
        ("chosen-twice[2]", Some(13)),
        ("gives-way[2]", Some(10)),
        ("A=1:x, B[2]=1:x", None),
        ("chosen[2]=no-op; acceptors=2", None),
    ];
    for (terms, steps) in cases {
        let found = check_multi_paxos(&format!("reach={terms}"));
        assert_eq!(found.steps, steps, "{terms}");
        assert_replays(&found, terms);
    }
    let played = check_multi_paxos("reach=chosen=no-op, chosen[2]=y")
        .counterexample
        .unwrap()
        .unwrap();
    let cluster = played.play(|_, _| ()).unwrap();
    let log = [1, 2].map(|slot| {
        cluster
            .text(cluster.chosen_in(slot).unwrap().value)
            .to_string()
    });
    assert_eq!(log, ["no-op", "set x 2"]);
}

#[test]
fn bad_options_are_refused_with_a_reason() {
    for (options, says) in [
        (
            "reach=A[3]=1:x; slots=2",
            "names slot 3, but this model has slots 1 to 2",
        ),
        ("reach=A[2]=9:x", "\"A[2]=9:x\" names ballot \"9\""),
        ("reach=A[0]=-", "names slot 0"),
        ("reach=A[x]=-", "names none of the acceptors"),
        ("reach=stuck, A[2]=-", "cannot be combined"),
        ("reach=chosen[2]=x, chosen[2]=-", "contradicts"),
        ("forgets=A:1", "forgets requires a broken storage rule"),
        ("break=amnesia; forgets=Z:1", "which is not an acceptor"),
        ("break=amnesia; property=decides", "a run can loop forever"),
        ("break=strict-accept", "but must be one of no-phase-1"),
        ("property=validity", "belongs to another protocol"),
        ("property=reach", "must be one of agreement"),
        ("acceptors=4000000000; weight=A:2", "must be from 1 to 6"),
        ("values=4000000000", "must be from 1 to 6"),
        (
            "break=amnesia; slots=6; ballots=6",
            "bits, which is too many",
        ),
    ] {
        let why = answer(ProtocolName::MultiPaxos, options, 1).unwrap_err();
        assert!(why.contains(says), "{options}: {why}");
    }
}

#[test]
fn random_counterexamples_replay_in_the_simulator() {
    let mut played = 0;
    for seed in 0..120 {
        let mut dice = Nemesis::new(seed);
        let mut pick = |options: &[&str]| {
            options[dice.between(0, options.len() as u32 - 1) as usize].to_owned()
        };
        let rules = multi::Mutation::ALL.map(|rule| {
            format!(
                "{}={}",
                if rule.is_variant() {
                    "variant"
                } else {
                    "break"
                },
                rule.name()
            )
        });
        let rules = rules.each_ref().map(String::as_str);
        // Pick any rule; one of the amnesia rules and safe variants, which start at index 18; the quorums; and a
        // property.
        let options = [
            pick(&rules),
            pick(&rules[18..]),
            pick(&[
                "",
                "weight=A:2",
                "phase1=1",
                "sets1=A|B; sets2=A,B",
                "sets1=A; sets2=B",
            ]),
            pick(&[
                "",
                "property=all",
                "property=agreement",
                "reach=chosen[2]=x, A=2:y",
            ]),
            "acceptors=2".into(),
        ];
        let options = options.join("; ");
        if let Ok(found) = answer(ProtocolName::MultiPaxos, &options, 60_000) {
            assert_replays(&found, &options);
            played += usize::from(found.counterexample.is_some());
        }
    }
    assert!(played > 60, "{played}");
}
