//! Tests the exercises of the Paxos course in the web page's code editor, each of which is a file in
//! `examples/programs/course`. The file has the solution, and the `checks` that an answer must pass: exhaustive ones,
//! and random ones, marked `test`.

use std::fs;

use serde_json::{Value, json};

use super::catalog::{Entry, FOLDER, entries};
use super::seeds::is_long_run;
use super::{check, test};

/// Each exercise, the property that its starting code violates, and the maximum length of that counterexample.
const STARTS: [(&str, &str, usize); 13] = [
    ("one-acceptor", "agreement", 6),
    ("majorities", "progress", 0),
    ("ballots", "progress", 2),
    ("ask-first", "agreement", 10),
    ("promises", "agreement", 20),
    ("highest-vote", "agreement", 26),
    ("disk", "agreement", 19),
    ("retry", "progress", 1),
    ("slots", "agreement", 2),
    ("exactly-once", "linearizability", 30),
    ("stable-leader", "progress", 30),
    ("duplicates", "agreement", 18),
    ("blog-post", "termination", 4),
];

fn exercise(id: &str) -> Entry {
    entries("course")
        .into_iter()
        .find(|it| it.id == id)
        .unwrap()
}

/// Returns the exercises that choose one value, rather than replicate a log.
fn single_valued() -> impl Iterator<Item = Entry> {
    let course = entries("course").into_iter();
    course.filter(|it| it.fields["servers"].is_null())
}

fn solution(id: &str) -> String {
    exercise(id).source
}

/// Returns an exercise's own starting code, or else the previous solution with the code that the exercise adds.
fn start(id: &str) -> String {
    fs::read_to_string(format!("{FOLDER}/course/{id}.start.js")).unwrap_or_else(|_| {
        let mut course = entries("course").into_iter();
        let previous = course.find(|it| it.fields["next"] == id).unwrap();
        carried(&previous.source, id)
    })
}

/// Returns an answer to the previous exercise, followed by the code that exercise `id` adds.
fn carried(answer: &str, id: &str) -> String {
    format!(
        "{answer}\n{}",
        exercise(id).fields["adds"].as_str().unwrap_or_default()
    )
}

fn checks_of(exercise: &Entry) -> &[Value] {
    exercise.fields["checks"].as_array().unwrap()
}

/// Returns a list whose only item is the exercise's last random test.
fn last_test(id: &str) -> Vec<Value> {
    let exercise = exercise(id);
    let last = checks_of(&exercise).iter().rfind(|it| it["test"] == true);
    vec![last.unwrap().clone()]
}

/// Returns an exercise's checks. Unless `PAXOS_FULL` asks for a long run, exhaustive checks of three proposals are
/// left out, and random tests are shortened.
fn quick(exercise: &Entry) -> Vec<Value> {
    let mut checks = checks_of(exercise).to_vec();
    if !is_long_run() {
        checks.retain(|it| it["test"] == true || it["proposals"] != 3);
        for bounds in checks.iter_mut().filter(|it| it["test"] == true) {
            bounds["steps"] = json!(12_000);
        }
    }
    checks
}

/// Runs one of an exercise's checks as the editor does.
fn report(source: &str, bounds: &Value) -> Value {
    let mut bounds = bounds.clone();
    let options = bounds.as_object_mut().unwrap();
    options.remove("label");
    if let Some(property) = options.get_mut("property") {
        *property = json!("all");
    }
    if options.remove("test").is_some() {
        options.entry("steps").or_insert(json!(60_000));
        return json!(test(source, &bounds).unwrap());
    }
    let is_small = bounds["proposals"] != 3;
    bounds["steps"] = json!(if is_small { 12_000 } else { 60_000 });
    bounds["shortest"] = json!(is_small);
    // The exhaustive search cannot handle `await` or timers. Only for such a program does an incomplete check pass on
    // its random runs alone.
    let is_live = source.contains("await") || source.contains("setTimeout");
    let mut report = json!(check(source, &bounds).unwrap());
    if is_live && report["verdict"] == "incomplete" && report["tests"]["passed"] == true {
        report["verdict"] = json!("passed");
    }
    report
}

/// Returns the report of the first check that does not pass.
fn failure(source: &str, checks: &[Value]) -> Option<Value> {
    checks.iter().find_map(|bounds| {
        let report = report(source, bounds);
        assert!(
            report["verdict"] != "incomplete" && report["vacuous"].is_null(),
            "{bounds}: {report}"
        );
        (report["verdict"] == "violated").then_some(report)
    })
}

fn violated(source: &str, checks: &[Value]) -> Option<&'static str> {
    let report = failure(source, checks)?;
    let mut names = paxos_program::Property::ALL.iter().map(|it| it.name());
    Some(names.find(|it| report["property"] == *it).unwrap())
}

/// Asserts that each edited solution violates a property. A case lists the exercise, a text in its solution, the
/// replacement for that text, and the property.
fn assert_rejected(cases: &[(&str, &str, &str, &str)]) {
    for (id, old, new, property) in cases {
        assert!(solution(id).contains(old), "{id}: {old}");
        let source = solution(id).replace(old, new);
        assert_eq!(
            violated(&source, checks_of(&exercise(id))),
            Some(*property),
            "{id}: {old}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn each_exercise_starts_with_a_short_run_that_breaks_the_previous_answer() {
    let course = entries("course");
    assert_eq!(course.len(), STARTS.len());
    for (exercise, (id, property, most)) in course.iter().zip(STARTS) {
        assert_eq!(exercise.id, id);
        let report = failure(&start(id), &checks_of(exercise)[..1]).expect(id);
        assert_eq!(report["property"], property, "{id}");
        let steps = report["trace"].as_array().unwrap().len();
        assert!(steps <= most, "{id} has {steps} steps");
    }
}

#[test]
#[ignore = "slow"]
fn each_solution_passes() {
    for exercise in entries("course") {
        let failure = failure(&exercise.source, &quick(&exercise));
        assert_eq!(failure, None, "{}", exercise.id);
    }
}

/// The sample answers differ from the solutions: they use classes and `call`, and their proposers count the votes. Only
/// three of them are tried unless `PAXOS_FULL` is set.
#[test]
#[ignore = "slow"]
fn answers_in_another_style_pass_until_the_next_exercise() {
    let folder = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../../tests/programs/samples/answers"
    );
    for file in fs::read_dir(folder).unwrap() {
        let path = file.unwrap().path();
        let answered = exercise(path.file_stem().unwrap().to_str().unwrap());
        if !is_long_run() && !["majorities", "retry", "exactly-once"].contains(&&*answered.id) {
            continue;
        }
        let answer = fs::read_to_string(&path).unwrap();
        assert_eq!(failure(&answer, &quick(&answered)), None, "{}", answered.id);
        if let Some((next, property, _)) = STARTS.iter().find(|it| answered.fields["next"] == it.0)
        {
            let found = violated(&carried(&answer, next), checks_of(&exercise(next)));
            assert_eq!(found, Some(*property), "{next}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_reader_who_jumps_ahead_passes() {
    for (answer, ids) in [
        (
            "retry",
            &["majorities", "ballots", "ask-first", "promises"][..],
        ),
        ("stable-leader", &["slots"]),
    ] {
        for id in ids {
            assert_eq!(
                failure(&solution(answer), &quick(&exercise(id))),
                None,
                "{id}"
            );
        }
    }
}

#[test]
#[ignore = "slow"]
fn no_exercise_is_passed_by_never_learning_or_by_learning_a_constant() {
    for exercise in single_valued() {
        for (cheat, property) in [
            ("if (!me) learn(me)", "termination"),
            ("learn('x')", "validity"),
            ("learn('y')", "validity"),
        ] {
            let source = format!(
                "function propose() {{ send(learners, 'Go'); }} function receiveGo() {{ {cheat} }}"
            );
            // Leave out the exhaustive checks of progress, which would report their own violation first.
            let mut checks = checks_of(&exercise).to_vec();
            checks.retain(|it| it["test"] == true || it["property"].is_null());
            assert_eq!(
                violated(&source, &checks),
                Some(property),
                "{}",
                exercise.id
            );
        }
    }
}

#[test]
fn no_log_is_passed_without_replication() {
    let central = "send(servers[0], 'Run', command);";
    for id in ["slots", "exactly-once", "stable-leader"] {
        for (cheat, properties) in [
            ("", &["progress"][..]),
            ("receiveRun(command);", &["linearizability"]),
            ("send(servers, 'Run', command);", &["linearizability"]),
            (central, &["progress", "linearizability"]),
        ] {
            let source = format!(
                "disk.store ??= {{}}; disk.results ??= {{}};
                function request(command) {{ {cheat} }}
                function receiveRun(it) {{ reply(it, disk.results[it.id] ??= apply(disk.store, it)); }}"
            );
            let found = violated(&source, checks_of(&exercise(id)));
            assert!(
                found.is_some_and(|it| properties.contains(&it)),
                "{id}: {cheat}"
            );
        }
    }
}

#[test]
fn a_log_that_still_calls_learn_is_told_that_it_does_not_reply() {
    let source = start("slots").replace("fillSlot(nextSlot, command);", "propose(command);");
    let bounds = json!({"test": true, "proposals": 1, "steps": 5_000});
    assert_eq!(violated(&source, &[bounds]), Some("progress"));
}

#[test]
fn the_run_for_a_stable_leader_shows_phase_1_again() {
    let checks = quick(&exercise("stable-leader"));
    let report = failure(&start("stable-leader"), &checks).unwrap();
    assert!(report["cause"].as_str().unwrap().contains("round trip"));
    let steps = report["trace"].as_array().unwrap().iter().rev();
    let mut latest = steps.take_while(|it| it["action"] != "Request");
    assert!(latest.any(|it| it["handler"] == "receivePrepare"));
}

#[test]
#[ignore = "slow"]
fn the_random_runs_reject_answers_that_small_bounds_let_pass() {
    for (old, new) in [
        ("lastVote.n > reported.n", "lastVote.value > reported.value"),
        ("lastVote.n > reported.n", "lastVote.value < reported.value"),
        ("if (!votes.has(n))", "n = value; if (!votes.has(n))"),
    ] {
        let source = solution("highest-vote");
        assert!(source.contains(old), "{old}");
        assert_eq!(
            violated(&source.replace(old, new), &last_test("highest-vote")),
            Some("agreement"),
            "{new}"
        );
    }
    // This edit counts a promise whenever its sender differs from the previous one. Promises from A, B and A again then
    // look like three, which is a majority of five.
    let only_the_latest = solution("duplicates")
        .replace("promises.add(sender)", "promises.add(promises.last === sender ? promises.size - 1 : promises.size); promises.last = sender");
    let five = checks_of(&exercise("duplicates"))
        .iter()
        .find(|it| it["acceptors"] == 5)
        .cloned();
    assert_eq!(
        violated(&only_the_latest, &[five.unwrap()]),
        Some("agreement")
    );
    let lone_learner = "disk.first ??= null;
        function propose(value) { send(learners[0], 'Ask', value); }
        function receiveAsk(value) { send(learners, 'Tell', disk.first ??= value); }
        function receiveTell(value) { learn(value); }";
    for Entry { id, .. } in single_valued() {
        let found = violated(lone_learner, &last_test(&id));
        assert_eq!(found, Some("termination"), "{id}");
    }
}

#[test]
#[ignore = "slow"]
fn a_learner_that_keeps_its_first_value_does_not_hide_a_disagreement() {
    let no_acceptors = "let first = null;
        function propose(value) { send(learners, 'Go', value); }
        function receiveGo(value) { first ??= value; learn(first); }";
    let once = |source: &str| {
        assert!(source.contains("learn(value);"));
        source.replace("learn(value);", "learn(disk.first ??= value);")
    };
    for source in [no_acceptors.into(), once(&start("promises"))] {
        let alone = check(&source, &json!({"proposals": 2})).unwrap();
        assert_eq!(json!(alone)["needsSecondLearner"], true);
        assert!(alone.vacuous.unwrap().contains("a second learner"));
        assert!(alone.advice[0].contains("--learners 2"));
        let pair = json!({"proposals": 2, "learners": 2});
        assert_eq!(violated(&source, &[pair]), Some("agreement"));
    }
    let silent = check(
        "const propose = () => me || learn(me);",
        &json!({"property": "agreement"}),
    )
    .unwrap();
    assert_eq!(json!(silent)["needsSecondLearner"], false);
    assert!(silent.vacuous.unwrap().contains("never learns"));
    let correct = once(&solution("promises"));
    assert_eq!(violated(&correct, &[json!({"proposals": 2})]), None);
}

#[test]
#[ignore = "slow"]
fn an_answer_without_the_exercises_idea_does_not_pass() {
    let majority = "votes.get(n).size > acceptors.length / 2";
    let timer = "setTimeout(() => propose(value),";
    let resend = "setInterval(() => send(acceptors, 'Prepare', ballot),";
    assert_rejected(&[
        ("ballots", majority, "true", "agreement"),
        (
            "ballots",
            "if (!votes.has(n))",
            "n = value; if (!votes.has(n))",
            "agreement",
        ),
        ("ballots", " + proposers.indexOf(me)", "", "agreement"),
        (
            "ask-first",
            "reported ? reported.value : myValue",
            "myValue",
            "agreement",
        ),
        (
            "ask-first",
            "answers.size > acceptors.length / 2",
            "answers.size > 0",
            "agreement",
        ),
        (
            "ask-first",
            "answers.size > acceptors.length / 2",
            "answers.size > 2",
            "progress",
        ),
        (
            "retry",
            timer,
            "setTimeout(() => disk.round < 2 && propose(value),",
            "progress",
        ),
        ("retry", timer, resend, "progress"),
        ("slots", "n, disk.votes[slot])", "n, null)", "agreement"),
        (
            "exactly-once",
            "!results.has(next.id)",
            "next.id !== commandLog[nextSlot - 2]?.id",
            "linearizability",
        ),
        (
            "stable-leader",
            "reported[mySlot] ??=",
            "reported[mySlot] =",
            "agreement",
        ),
    ]);
}

#[test]
#[ignore = "slow"]
fn a_partial_solution_does_not_pass() {
    let remembers = "reported[mySlot] ??= { n: ballot, value: myValue };\n  send(acceptors, \"Accept\", ballot, mySlot, reported[mySlot].value);";
    let forgets = "send(acceptors, 'Accept', ballot, mySlot, reported[mySlot]?.value ?? myValue);";
    assert_rejected(&[
        (
            "blog-post",
            "promisedNumber = n; // The post leaves this out.",
            "",
            "agreement",
        ),
        ("duplicates", "n !== ballot || ", "", "agreement"),
        (
            "promises",
            "value) {\n  if (n < promised) return;",
            "value) {",
            "agreement",
        ),
        ("disk", "disk.round ??= 0", "disk.round = 0", "agreement"),
        (
            "disk",
            "disk.promised ??= 0",
            "disk.promised = 0",
            "agreement",
        ),
        ("slots", "disk.votes ??= {}", "disk.votes = {}", "agreement"),
        (
            "slots",
            "disk.promised ??= {}",
            "disk.promised = {}",
            "agreement",
        ),
        ("stable-leader", remembers, forgets, "agreement"),
        (
            "stable-leader",
            " || vote.n > reported[slot].n",
            "",
            "agreement",
        ),
        (
            "stable-leader",
            "timer ??= setTimeout",
            "clearTimeout(timer); timer = setTimeout",
            "progress",
        ),
    ]);
}
