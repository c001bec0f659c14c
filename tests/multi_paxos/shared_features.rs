//! Checks that features shared with single-decree Paxos are correct for Multi-Paxos too: comparisons, quizzes,
//! challenges, export formats, expectations and trace validation.
//!
//! The API calls a challenge a goal. `Side::standing(usize::MAX)` is the outcome of a compared run after all its
//! events, and its field `wrong` says whether an invariant is violated.

use paxos_playground::base::ProcessId;
use paxos_playground::compare::{Comparison, Side};
use paxos_playground::conform::{Answer, Judging, Reader, Verdict};
use paxos_playground::export::{Format, export};
use paxos_playground::goals::{Attempt, GOALS, Standing, StartedGoal};
use paxos_playground::history::Run;
use paxos_playground::prediction::predictions;
use paxos_playground::protocol::multi::Mutation;
use paxos_playground::protocol::{Invariant, Kind};
use paxos_playground::scenario::{BUILT_IN, Played, Scenario, built_in};
use paxos_playground::simulation::{Command, Millis, Nth, Selector};

use super::live_cluster::{A, ANN, crash, live, until};

/// Returns a built-in scenario's run at time 0.
fn fresh(id: &str) -> Run {
    until(built_in(id).unwrap(), 0)
}

#[test]
fn a_comparison_counts_slots_and_names_the_one_in_dispute() {
    let healthy =
        Side::new(fresh("log-pipelining"), String::new(), String::new()).standing(usize::MAX);
    assert_eq!(
        (&*healthy.says, healthy.wrong),
        ("4 slots are chosen, each with one command.", false)
    );
    let both = Comparison::of_any_rule(&fresh("log-whole-log"), Mutation::TakesOneWholeLog.into())
        .unwrap();
    let [correct, broken] = both.sides.map(|side| side.standing(usize::MAX));
    assert!(!correct.wrong && broken.wrong);
    assert!(
        broken.says.starts_with("Slot ") && broken.says.contains(": Two values chosen: "),
        "{}",
        broken.says
    );
    let both = Comparison::of_any_rule(&fresh("log-gap"), Mutation::GapLeftOpen.into()).unwrap();
    let has_gap = both.sides.map(|side| {
        side.standing(usize::MAX)
            .says
            .ends_with(" Slot 2 is a gap.")
    });
    assert_eq!(has_gap, [false, true]);
    let refused = Comparison::of_any_rule(&fresh("hello"), Mutation::NoSessions.into());
    assert_eq!(
        refused.unwrap_err().to_string(),
        "the rule no-sessions requires multi-paxos"
    );
}

#[test]
fn the_quiz_covers_the_gap_and_has_questions_for_every_scenario() {
    let scenario = built_in("log-gap").unwrap();
    let questions = predictions(&scenario, &scenario.story().beats);
    let gap = questions
        .iter()
        .find(|its| its.asks == "What will C propose in slot 2?")
        .unwrap();
    assert_eq!(gap.verdict(None).answer, "A no-op");
    for scenario in BUILT_IN
        .iter()
        .filter_map(|(id, _)| built_in(id))
        .filter(|its| its.setup.protocol.has_log())
    {
        assert!(
            !predictions(&scenario, &scenario.story().beats).is_empty(),
            "{}",
            scenario.id
        );
    }
}

/// Returns whether the challenge `id`, with `rule` broken, is solved with `commands` and not solved without them. Each
/// command comes with its time in milliseconds.
fn solves(id: &str, rule: Option<Mutation>, commands: Vec<(u64, Command)>) -> bool {
    let (started, mut scenario) =
        StartedGoal::begin(GOALS.iter().find(|challenge| challenge.id == id).unwrap());
    rule.into_iter()
        .for_each(|rule| scenario.setup.set_rule(rule.into(), true));
    let is_reached = |commands: &[(u64, Command)]| {
        let mut run = until(scenario.clone(), 0);
        for (at, command) in commands {
            run.run_until(Millis(*at));
            run.apply(command.clone());
        }
        run.run_until(Millis(3_000));
        let attempt = Attempt {
            setup: &scenario.setup,
            cluster: run.cluster(),
            events: &run.events().iter().collect::<Vec<_>>(),
            commands: &commands
                .iter()
                .map(|(_, command)| command)
                .collect::<Vec<_>>(),
        };
        matches!(started.standing(&attempt), Standing::Reached(_))
    };
    !is_reached(&[]) && is_reached(&commands)
}

#[test]
fn three_challenges_are_solved_by_their_intended_faults() {
    // Drops the nth message of this kind from A to `to`, once it is sent.
    let drop = |kind, to, nth| {
        (
            0,
            Command::Drop {
                message: Selector::Nth(Nth {
                    kind,
                    from: A,
                    to,
                    nth,
                }),
            },
        )
    };
    let [b, c] = [1, 2].map(ProcessId);
    assert!(solves(
        "two-leaders",
        None,
        vec![(
            400,
            Command::Partition {
                groups: vec![vec![A], vec![b, c]]
            }
        )]
    ));
    assert!(!solves("two-leaders", None, vec![(400, crash(A))]));
    assert!(solves(
        "no-op",
        None,
        vec![
            drop(Kind::Accept, b, 1),
            drop(Kind::Accept, c, 1),
            (200, crash(A))
        ]
    ));
    assert!(solves(
        "run-twice",
        Some(Mutation::NoSessions),
        vec![drop(Kind::Reply, ANN, 1)]
    ));
    assert!(!solves("run-twice", None, vec![drop(Kind::Reply, ANN, 1)]));
}

#[test]
fn exports_draw_servers_slots_and_requests() {
    let text = |format| {
        export(format, &Played::of(live()).unwrap())
            .unwrap()
            .remove(0)
            .text
    };
    let animation = text(Format::SvgAnimated);
    assert!(
        [">leader<", ">follower<", ">slot 3<"]
            .iter()
            .all(|part| animation.contains(part))
            && !animation.contains(">promised<")
    );
    let diagram = text(Format::Mermaid);
    for (kind, is_reply) in [("Request", false), ("Heartbeat", false), ("Reply", true)] {
        let line = diagram
            .lines()
            .find(|line| line.contains(&format!(": {kind}")))
            .unwrap();
        // `--)` is Mermaid's dashed arrow, which only replies should have.
        assert_eq!(line.contains("--)"), is_reply, "{line}");
    }
}

#[test]
fn expectations_see_the_whole_log_and_its_clients() {
    let with = |id: &str, expect: &str| {
        let mut scenario = built_in(id).unwrap();
        scenario.expect = Default::default();
        Scenario::parse(
            &scenario
                .to_json()
                .replacen('{', &format!(r#"{{"expect": {expect},"#), 1),
        )
    };
    let missed = |id: &str, expect: &str| {
        let scenario = with(id, expect).unwrap();
        assert_eq!(Scenario::parse(&scenario.to_json()).as_ref(), Ok(&scenario));
        let run = until(scenario.clone(), scenario.until.0);
        assert_eq!(
            Run::from_link(&run.to_link()).unwrap().scenario().expect,
            scenario.expect
        );
        scenario
            .expect
            .missed(run.cluster())
            .iter()
            .map(ToString::to_string)
            .collect::<String>()
    };
    assert_eq!(
        missed(
            "log-gap",
            r#"{"log": ["set x 1", "no-op", "set y 9", "set z 1"]}"#
        ),
        ""
    );
    assert_eq!(
        missed("log-gap", r#"{"log": ["set x 1", null]}"#),
        "expect.log has nothing in slot 2, but “no-op” was chosen"
    );
    assert_eq!(missed("log-clients", r#"{"answered": true}"#), "");
    assert_eq!(
        missed("live-cluster", r#"{"answered": true}"#),
        "expect.answered is true, but 1 command has no reply"
    );
    assert_eq!(
        missed("log-gap", r#"{"answered": true}"#),
        "expect.answered is true, but no client sent a command"
    );
    assert!(
        with("hello", r#"{"log": []}"#)
            .unwrap_err()
            .0
            .starts_with("expect.log requires multi-paxos")
    );
}

/// Validates a trace in which A and B each vote in slots 10 and 11, and then each write the lines in `more`.
fn validated(more: &[&str]) -> Answer {
    let mut reader = Reader::default();
    reader
        .line(br#"{"paxos": 1, "acceptors": ["A", "B", "C"], "protocol": "multi-paxos"}"#)
        .unwrap();
    let start = [
        r#""step": "promise", "ballot": 1, "votes": []"#,
        r#""step": "accept", "ballot": 1, "slot": 10, "value": "x""#,
        r#""step": "accept", "ballot": 1, "slot": 11, "value": "y""#,
    ];
    for (line, node) in start
        .iter()
        .chain(more)
        .flat_map(|line| [(line, "A"), (line, "B")])
    {
        reader
            .line(format!(r#"{{"node": "{node}", {line}}}"#).as_bytes())
            .unwrap();
    }
    Answer::of(
        &reader.finish().unwrap(),
        Judging {
            is_played: true,
            ..Judging::default()
        },
    )
}

#[test]
fn a_validated_trace_replays_the_slot_with_the_violation() {
    let [x, y] = [
        r#"{"slot": 10, "ballot": 1, "value": "x"}"#,
        r#"{"slot": 11, "ballot": 1, "value": "y"}"#,
    ];
    let promise = |votes: &str| format!(r#""step": "promise", "ballot": 2, "votes": [{votes}]"#);
    let overwrite = r#""step": "accept", "ballot": 2, "slot": 11, "value": "z""#;
    // The cases are a correct trace, one that overwrites slot 11, and two whose promise hides the vote in slot 10 or
    // 11.
    for (lines, verdict, slot, chosen) in [
        (vec![], Verdict::Conforms, 10, "x"),
        (
            vec![&*promise(&format!("{x}, {y}")), overwrite],
            Verdict::Violated,
            11,
            "y",
        ),
        (vec![&*promise(y)], Verdict::Violated, 10, "x"),
        (vec![&*promise(x)], Verdict::Violated, 11, "y"),
    ] {
        let answer = validated(&lines);
        let scenario = Scenario::parse(&answer.scenario.unwrap().to_json()).unwrap();
        assert_eq!(
            (answer.verdict, &scenario.title),
            (verdict, &format!("A trace, slot {slot}"))
        );
        let cluster = scenario.play(|_, _| ()).unwrap();
        assert_eq!(&**cluster.text(cluster.chosen().unwrap().value), chosen);
        // Only the case with two lines, the overwrite, goes on to choose a second value.
        assert_eq!(
            cluster.failure(Invariant::Agreement).is_some(),
            lines.len() == 2
        );
    }
}
