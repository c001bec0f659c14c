//! Runs every built-in scenario, compares its events with the golden transcript in `tests/library`, and checks its
//! expectations and notes.
//!
//! After an intended change, `UPDATE_EXPECT=1 cargo test --test native library::` rewrites the transcripts; review them
//! like code.

use crate::support;

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use expect_test::expect_file;
use paxos_playground::base::{Amnesia, ProcessId};
use paxos_playground::scenario::{BUILT_IN, Expected, Occasion, Scenario, When, built_in};
use paxos_playground::simulation::Command;
use support::library::{TRANSCRIPTS, run_scenario};

#[test]
fn every_scenario_matches_its_golden_transcript() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/library");
    let ids = |list: &[(&'static str, &str)]| list.iter().map(|(id, _)| *id).collect::<Vec<_>>();
    assert_eq!(ids(TRANSCRIPTS), ids(BUILT_IN));
    for (id, _) in TRANSCRIPTS {
        let (happened, _) = run_scenario(&built_in(id).unwrap());
        expect_file![folder.join(id).with_extension("txt")].assert_eq(&happened);
    }
    let files = fs::read_dir(folder).unwrap();
    assert_eq!(
        files.count(),
        TRANSCRIPTS.len(),
        "a transcript has no scenario"
    );
}

#[test]
fn every_scenario_meets_its_expectations_and_names_only_messages_that_are_sent() {
    for (id, text) in BUILT_IN {
        let scenario = Scenario::parse(text).unwrap_or_else(|why| panic!("{id}: {why}"));
        let (transcript, cluster) = run_scenario(&scenario);
        assert_eq!(scenario.expect.missed(&cluster), [], "{id}");
        assert!(cluster.waiting().is_empty(), "{id}");
        assert!(
            !transcript.contains(" cannot "),
            "{id}: a command is refused"
        );
        assert_ne!(scenario.expect.violation, Expected::Anything, "{id}");
        let broken = scenario.title.starts_with("Broken");
        let expected = matches!(scenario.expect.violation, Expected::Just(_));
        assert_eq!(
            broken, expected,
            "{id}: a title starts with Broken exactly if a violation is expected"
        );
    }
}

#[test]
fn every_note_is_shown_at_its_own_moment_and_is_short() {
    for (id, _) in BUILT_IN {
        let scenario = built_in(id).unwrap();
        assert!(
            !scenario.title.is_empty() && !scenario.summary.is_empty(),
            "{id}"
        );
        // A scenario with a workload runs continuously, and a note would pause it.
        if scenario.setup.workload.is_some() {
            assert_eq!(scenario.notes, []);
            continue;
        }
        assert!(scenario.notes.len() >= 3, "{id}");
        let last = scenario.notes.last().map(|note| &*note.title);
        assert!(matches!(last, Some("Your turn")), "{id}");
        let mut facts = Vec::new();
        let cluster = scenario
            .play(|_, events| facts.extend_from_slice(events))
            .unwrap();
        for note in &scenario.notes {
            let is_shown = match note.when {
                When::At(at) => at <= cluster.now(),
                When::On(occasion) => facts.iter().any(|event| occasion.is(&event.fact)),
            };
            assert!(is_shown, "{id}: “{}” is never shown", note.title);
            let text = scenario.filled_in(&note.text);
            assert!(text.chars().count() <= 160, "{id}: {text}");
            // The title must fit under a segment of the timeline.
            let title = scenario.filled_in(&note.title);
            assert!(title.chars().count() <= 20, "{id}: {title}");
        }
        let moments: BTreeSet<String> = scenario
            .notes
            .iter()
            .map(|its| format!("{:?}", its.when))
            .collect();
        assert_eq!(
            moments.len(),
            scenario.notes.len(),
            "{id}: two notes at one moment"
        );
    }
    assert_eq!(Occasion::Chosen.name(), "chosen");
}

#[test]
fn every_scenario_round_trips_through_json() {
    for (id, _) in BUILT_IN {
        let scenario = built_in(id).unwrap();
        let written = scenario.to_json();
        assert_eq!(Scenario::parse(&written), Ok(scenario), "{id}\n{written}");
    }
}

/// For each scenario, the sentences that show its point. Its transcript must contain them in this order.
const KEY_SENTENCES: &[(&str, &[&str])] = &[
    ("hello", &["“Hello” is chosen", "L learns “Hello”"]),
    (
        "chosen-is-not-learned",
        &[
            "150  “Hello” is chosen",
            "is held",
            "900  All messages are released",
            "L learns “Hello”",
        ],
    ),
    (
        "late-proposer",
        &[
            "“Hello” is chosen: ",
            "so it must send Accept(1.Q, Hello) instead of “World”",
            "“Hello” is chosen again",
        ],
    ),
    (
        "highest-ballot-wins",
        &[
            "A votes for “Monday” in ballot 1.P",
            "B votes for “Tuesday” in ballot 1.Q",
            "The highest vote reported is for “Tuesday” in ballot 1.Q, so it must send \
             Accept(1.R, Tuesday) instead of “Friday”",
            "“Tuesday” is chosen",
        ],
    ),
    (
        "duel",
        &[
            "refuses to vote in ballot 1.P",
            "refuses to vote in ballot 1.Q",
            "refuses to vote in ballot 4.P",
            "refuses to vote in ballot 4.Q",
        ],
    ),
    (
        "duel-ends",
        &[
            "refuses to vote in ballot 1.P",
            "refuses to vote in ballot 1.Q",
            "refuses to vote in ballot 2.P",
            "is chosen: ",
        ],
    ),
    (
        "delayed-accept",
        &[
            "“World” is chosen",
            "A refuses to vote in ballot 1.P: it has promised 1.Q",
            "C refuses to vote in ballot 1.P",
        ],
    ),
    (
        "late-and-double-promise",
        &[
            "A’s promise reaches P: 1 of 2 needed for 1.P",
            "P ignores a promise for 1.P: it has already counted that acceptor",
            "promises from A and B",
            "P ignores a promise for 1.P: it already had a quorum",
        ],
    ),
    (
        "proposer-dies",
        &[
            "P crashes",
            "A votes for “Hello” in ballot 1.P",
            "so it must send Accept(1.Q, Hello) instead of “World”",
            "“Hello” is chosen: ",
        ],
    ),
    (
        "minority-down",
        &["C crashes", "A and B, 2 of 3, voted", "C restarts"],
    ),
    (
        "majority-down",
        &[
            "Ballot 1.P times out: P tries a higher one",
            "B restarts",
            "A and B, 2 of 3, voted in ballot 4.P",
        ],
    ),
    (
        "crash-with-storage",
        &[
            "A and B, 2 of 3, voted in ballot 1.P",
            "B crashes: only its stored state survives",
            "so it must send Accept(1.Q, Hello) instead of “World”",
        ],
    ),
    (
        "rough-network",
        &[
            "is duplicated by the network",
            "is lost by the network",
            "“Hello” is chosen: ",
            "it must send Accept",
        ],
    ),
    (
        "minority-partition",
        &[
            "promise reaches P: 2 of 3",
            "C, D and E, 3 of 5, voted in ballot 1.Q",
            "All links are healed",
            "so it must send Accept(3.P, World) instead of “Hello”",
            "M learns “World”",
        ],
    ),
    (
        "one-way-link",
        &[
            "is lost: the link is cut",
            "A and B, 2 of 3, voted",
            "L learns “Hello”",
        ],
    ),
    (
        "quorum-loss",
        &[
            "promise reaches B: 2 of 3",
            "C, D and E, 3 of 5, voted in ballot 1.A",
            "A learns “World”",
        ],
    ),
    (
        "chained",
        &[
            "A and B, 2 of 3, voted in ballot 1.A",
            "so it must send Accept(1.C, Hello) instead of “World”",
            "C learns “Hello”",
        ],
    ),
    (
        "flexible-quorums",
        &[
            "promises from A, B and C",
            "A and B, 2 of 4, voted",
            "promise reaches Q: 2 of 3",
            "C restarts",
            "instead of “World”",
        ],
    ),
    (
        "accept-ignores-promise",
        &[
            "“World” is chosen: ",
            "A votes for “Hello” in ballot 1.P",
            "Two values are chosen!",
        ],
    ),
    (
        "why-promise",
        &[
            "A votes for “Hello” in ballot 1.P",
            "No vote was reported, so it is free to send Accept(1.Q, World)",
            "“World” is chosen: B and C",
            "B votes for “Hello” in ballot 1.P",
            "Two values are chosen!",
        ],
    ),
    (
        "own-value-always",
        &[
            "but it sends Accept(1.Q, World) (broken rule)",
            "Two values are chosen!",
        ],
    ),
    (
        "shared-ballots",
        &[
            "“Hello” is chosen: ",
            "B votes for “World” in ballot 1.P",
            "one-value-per-ballot",
            "Two values are chosen!",
        ],
    ),
    (
        "accept-keeps-promise",
        &[
            "B and C, 2 of 3, voted in ballot 1.Q",
            "B votes for “Hello” in ballot 1.P",
            "so it must send Accept(1.R, Hello)",
            "Two values are chosen!",
        ],
    ),
    (
        "amnesia",
        &[
            "A crashes and loses its promise for 1.P and its vote for “Hello” in ballot 1.P",
            "No vote was reported, so it is free to send Accept(1.Q, World)",
            "Two values are chosen!",
        ],
    ),
    (
        "quorums-that-do-not-meet",
        &[
            "“Hello” is chosen: A and B",
            "accept-is-safe",
            "and now “World”: C and D",
            "M learns “World”",
        ],
    ),
    (
        "learner-adds-ballots",
        &[
            "L learns “Hello”: A voted in 1.P, B in 2.P, which are different ballots",
            "learned-implies-chosen",
            "“World” is chosen: ",
            "But it had already learned “Hello”",
        ],
    ),
    (
        "stale-promise",
        &[
            "“World” is chosen: ",
            "a quorum for 2.P, although B promised 1.P (broken rule)",
            "Two values are chosen! “World” earlier, and now “Hello”:",
        ],
    ),
    (
        "forgetful-proposer",
        &[
            "P crashes",
            "P starts ballot 1.P to propose “World”",
            "No vote was reported, so it is free to send Accept(1.P, World)",
            "Two values are chosen!",
        ],
    ),
    (
        "counts-messages",
        &[
            "Promise(1.Q) from C to Q is duplicated",
            "although one was counted more than once (broken rule)",
            "Two values are chosen!",
        ],
    ),
    (
        "promise-as-vote-ballot",
        &[
            "“World” is chosen: ",
            "It reports a vote for “Hello” in ballot 1.R, which it cast in 1.P (broken rule)",
            "Two values are chosen!",
        ],
    ),
    (
        "most-votes",
        &[
            "C, D and E, 3 of 5, voted in ballot 1.Q",
            "accept-is-safe",
            "Two values are chosen! “World” earlier, and now “Hello”:",
        ],
    ),
    (
        "one-vote-learns",
        &[
            "L learns “Hello”: A voted in ballot 1.P",
            "learned-implies-chosen",
            "“World” is chosen: ",
        ],
    ),
    (
        "first-vote-only",
        &[
            "A does not vote in ballot 1.Q: it has voted for “Hello” in ballot 1.P",
            "so it must send Accept(2.P, World) instead of “Hello”",
            "C does not vote in ballot 3.P: it has voted for “World” in ballot 2.P",
        ],
    ),
    (
        "strict-accept",
        &[
            "C does not vote in ballot 1.P, which it has not promised",
            "A and B, 2 of 3, voted in ballot 2.P",
        ],
    ),
    (
        "keeps-highest-vote",
        &[
            "B and C, 2 of 3, voted in ballot 1.Q",
            "It keeps its vote for “World” in ballot 1.Q",
            "so it must send Accept(1.R, World) instead of “again”",
        ],
    ),
    (
        "answers-equal-prepare",
        &[
            "B answers the Prepare for 1.P, which it has already promised",
            "A and B, 2 of 3, voted in ballot 1.P",
        ],
    ),
    (
        "answers-any-prepare",
        &[
            "A answers the Prepare for 1.P, and keeps its promise for 1.Q",
            "A refuses to vote in ballot 1.P: it has promised 1.Q",
            "B and C, 2 of 3, voted in ballot 1.P",
        ],
    ),
    (
        "one-vote-per-ballot",
        &[
            "Q starts ballot 1.P",
            "“Hello” is chosen: ",
            "B does not vote in ballot 1.P: it has voted for “Hello” in ballot 1.P",
        ],
    ),
    (
        "so-29880949",
        &[
            "C votes for “b” in ballot 1.P2: it has no promise",
            "C refuses to vote in ballot 1.P1: it has promised 1.P2",
            "so it must send Accept(1.P3, b) instead of “c”",
        ],
    ),
    (
        "so-29880949-broken",
        &[
            "C votes for “b” in ballot 1.P2",
            "C votes for “a” in ballot 1.P1: it has no promise",
            "Two values are chosen! “b” earlier, and now “a”:",
        ],
    ),
    (
        "ps-five-acceptors",
        &[
            "A3 votes for “y” in ballot 1.Q",
            "A4 votes for “x” in ballot 1.R",
            "so it must send Accept(1.S, y) instead of “s”",
        ],
    ),
    (
        "mypaxos-18",
        &[
            "B and C, 2 of 3, voted in ballot 1.Q",
            "P ignores a promise for 1.P: it has moved on to 2.P",
            "so it must send Accept(3.P, b) instead of “a”",
        ],
    ),
    (
        "cs-104890",
        &[
            "A1 votes for “A” in ballot 1.P",
            "A4 votes for “A” in ballot 1.S",
            "A5 votes for “A” in ballot 1.T",
        ],
    ),
    (
        "cs-104890-adding",
        &[
            "L learns “A”: A1 voted in 1.P, A4 in 1.S, A5 in 1.T, which are different ballots",
            "“C” is chosen: ",
            "But it had already learned “A”",
        ],
    ),
    (
        "ongaro-chosen",
        &[
            "“X” is chosen: S1, S2 and S3, 3 of 5",
            "so it must send Accept(1.Q, X) instead of “Y”",
        ],
    ),
    (
        "ongaro-seen",
        &[
            "S3 votes for “X” in ballot 1.P",
            "so it must send Accept(1.Q, X) instead of “Y”",
            "“X” is chosen: S3, S4 and S5, 3 of 5",
        ],
    ),
    (
        "ongaro-unseen",
        &[
            "S1 votes for “X” in ballot 1.P",
            "No vote was reported, so it is free to send Accept(1.Q, Y)",
            "“Y” is chosen: ",
        ],
    ),
    (
        "mit-homework",
        &[
            "P crashes",
            "“foo” is chosen: A and C, 2 of 3",
            "so it must send Accept(1.Q, foo) instead of “bar”",
        ],
    ),
    (
        "mit-same-value",
        &[
            "A votes for “v10” in ballot 1.P",
            "B votes for “v11” in ballot 1.Q",
            "C votes for “v10” in ballot 1.R",
        ],
    ),
    (
        "scylla-6299-ab",
        &[
            "P crashes",
            "so it must send Accept(1.Q, V) instead of “nothing”",
            "“V” is chosen again",
        ],
    ),
    (
        "scylla-6299-bc",
        &[
            "P crashes",
            "“nothing” is chosen: B and C, 2 of 3",
            "so it must send Accept(1.R, nothing)",
        ],
    ),
    (
        "four-2-3",
        &[
            "A, B and C, 3 of 4, voted in ballot 1.P",
            "Q has promises from C and D",
            "so it must send Accept(1.Q, x) instead of “y”",
        ],
    ),
    (
        "four-2-2",
        &[
            "A and B, 2 of 4, voted in ballot 1.P",
            "Q has promises from C and D",
            "Two values are chosen!",
        ],
    ),
    (
        "four-3-2",
        &[
            "A and B, 2 of 4, voted in ballot 1.P",
            "Q has promises from B, C and D",
            "so it must send Accept(1.Q, x) instead of “y”",
        ],
    ),
    (
        "live-cluster",
        &[
            "A becomes leader in 1.A",
            "A sends a heartbeat as leader of 1.A",
            "E executes “add x 1 #3” from slot 3",
        ],
    ),
    (
        "log-one-leader",
        &[
            "A becomes leader in 1.A",
            "150  “set x 1” is chosen for slot 1",
            "400  A proposes “add x 1” in slot 2",
            "500  A tells the client that “add x 1” is done",
        ],
    ),
    (
        "log-pipelining",
        &[
            "“add x 2” is chosen for slot 3",
            "“add x 1” is chosen for slot 2",
            "A executes “add x 1” from slot 2",
            "A executes “add x 2” from slot 3",
        ],
    ),
    (
        "log-gap",
        &[
            "A crashes",
            "C proposes “no-op” in slot 2, ballot 2.C: votes were reported only in later slots",
            "“no-op” is chosen for slot 2",
        ],
    ),
    (
        "log-two-leaders",
        &[
            "B becomes leader in 2.B",
            "B does not vote in 1.A, slot 2: it has promised 2.B",
        ],
    ),
    (
        "log-catch-up",
        &[
            "C is missing slot 2 and asks A",
            "C executes “add x 3” from slot 4",
        ],
    ),
    (
        "log-asked-twice",
        &[
            "A crashes",
            "400  B tells the client that “add x 5” is done",
        ],
    ),
    (
        "log-in-two-slots",
        &[
            "“add x 1” is chosen for slot 2",
            "“add x 1” is chosen for slot 3",
            "skips “add x 1” in slot 3: already executed",
        ],
    ),
    (
        "log-duel",
        &[
            "B tries to become leader to put “set x 2” in the log: it asks for promises in 4.B",
            "“set x 2” is chosen for slot 1",
        ],
    ),
    (
        "log-minority",
        &[
            "“add x 10” is chosen for slot 2",
            "“add x 1” is chosen for slot 3",
        ],
    ),
    (
        "log-election",
        &[
            "A sends a heartbeat as leader of 1.A",
            "A crashes",
            "B times out waiting for a leader",
            "B becomes leader in 2.B",
            "1100  B proposes “add x 1” in slot 2",
            "A tries to become leader: it asks for promises in 3.A",
            "C tries to become leader: it asks for promises in 3.C",
            "A hears that C refuses 3.A: it has promised 3.C",
            "A follows C, the leader of 3.C",
        ],
    ),
    (
        "log-clients",
        &[
            "A tells Ann that “add x 1” is done",
            "“add x 5” is chosen for slot 2",
            "A crashes",
            "Ann asks B to execute “add x 5” (retry)",
            "B tells Ann that “add x 5” is done",
            "B forwards “add x 2” to A, the leader",
            "Ben hears from A that “get x” is done",
        ],
    ),
    ("log-no-sessions", &["exactly-once"]),
    (
        "log-whole-log",
        &[
            "although a vote for “set z 1” in ballot 1.A was reported",
            "Two values are chosen for slot 3!",
        ],
    ),
    (
        "log-early-answer",
        &[
            "A tells the client that “set x 1” is done",
            "B executes “set x 2” from slot 2",
            "B executes “set x 1” from slot 3",
        ],
    ),
    (
        "log-replace",
        &["“replace C with D”", "from slot 4", "D votes"],
    ),
    ("log-window", &["Two values are chosen for slot 2!"]),
    ("log-old-promises", &["Two values are chosen for slot 2!"]),
    ("log-lease", &["from its own state", "B executes “set x 2”"]),
    (
        "log-slow-clock",
        &["clock", "B executes “set x 2”", "violated: fresh-reads"],
    ),
    (
        "log-forgotten-grant",
        &[
            "B restarts",
            "B executes “set x 2”",
            "violated: fresh-reads",
        ],
    ),
    (
        "log-early-read",
        &["B executes “set x 1”", "violated: fresh-reads"],
    ),
    (
        "one-boss",
        &[
            "Boss crashes",
            "Suggest(Hello) from P to Boss is lost: the receiver is down",
            "Suggest(World) from Q to Boss is lost: the receiver is down",
            "Boss restarts",
            "“Hello” is chosen: Boss, 1 of 1, voted for it",
            "Boss does not vote for “World”: it has voted for “Hello” and votes only once",
        ],
    ),
    (
        "first-vote-wins",
        &[
            "B votes for “Tuesday”: the first value it received",
            "A votes for “Monday”: the first value it received",
            "C votes for “Friday”: the first value it received",
            "C does not vote for “Monday”: it has voted for “Friday” and votes only once",
        ],
    ),
];

#[test]
fn every_transcript_has_its_key_sentences_in_order() {
    assert_eq!(KEY_SENTENCES.len(), BUILT_IN.len());
    for (id, sentences) in KEY_SENTENCES {
        let (transcript, _) = run_scenario(&built_in(id).unwrap());
        let mut rest = transcript.as_str();
        for sentence in *sentences {
            let Some(at) = rest.find(sentence) else {
                panic!("{id}: “{sentence}” is missing or out of order");
            };
            rest = &rest[at..];
        }
    }
    let (duel, _) = run_scenario(&built_in("duel").unwrap());
    assert!(!duel.contains("votes for"), "no acceptor ever votes");
    let (stuck, cluster) = run_scenario(&built_in("first-vote-wins").unwrap());
    assert!(!stuck.contains("is chosen"), "no value ever has two votes");
    let why = cluster.obstacle().unwrap().to_string();
    assert_eq!(
        why,
        "the vote is split: no value can get more than 1 of the 2 votes needed"
    );
    let (_, mut decided) = run_scenario(&built_in("one-boss").unwrap());
    for process in [ProcessId(0), ProcessId(1)] {
        let amnesia = Amnesia::NONE;
        decided.apply(Command::Crash { process, amnesia }, &mut Vec::new());
    }
    assert_eq!(decided.obstacle(), None, "there is nothing more to choose");
    let (one_way, _) = run_scenario(&built_in("one-way-link").unwrap());
    assert!(
        !one_way.contains("P knows that"),
        "P never hears that its value is chosen"
    );
}
