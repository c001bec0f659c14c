//! Tests what the editor shows about the ordinary mistakes of a first program.

use paxos_program::playground::{console, default_file, outcome, used_variables};
use paxos_program::{ProgramFile, QuickJs};
use paxos_sim::base::ProcessId;
use paxos_sim::simulation::Names;
use paxos_ui::state::program::{CodeAction, Document};
use paxos_view::view::events::{has_row, sentence};
use paxos_view::view::table::Tone;
use serde_json::{Value, json};

use crate::protocol::{FOLDER, catalog, example, unscripted_paxos, with_code, with_document};
use crate::user::User;

fn case(name: &str) -> String {
    std::fs::read_to_string(format!("{FOLDER}/../../tests/programs/debugging/{name}.js")).unwrap()
}

fn answer(exercise: &str, source: &str) -> User {
    let mut user = example(exercise);
    user.code(CodeAction::Edited(source.into(), None));
    user.code(CodeAction::Settle);
    user
}

#[test]
fn the_template_prints_with_its_step() {
    let mut user = with_document(Document::blank(false));
    user.finish();
    let run = user.run();
    assert!(
        console(&run)
            .iter()
            .any(|(line, _)| line.ends_with(": Q proposes y"))
    );
    let names = Names::new(&run.scenario().setup, run.cluster());
    let rows = run.events().iter().filter(|event| has_row(&event.fact));
    let rows =
        Vec::from_iter(rows.map(|event| sentence(&names, &run, event).to_string())).join("\n");
    assert!(
        rows.contains(r#"sends Hello("x") to A, B and C"#)
            && rows.contains(r#"A runs receiveHello("x") from P"#),
        "{rows}"
    );
}

#[test]
fn a_failure_without_faults_can_be_played_while_the_search_goes_on() {
    let source = case("my-raft-typo");
    let mut user = with_code(&source);
    let file = paxos_program::ProgramFile::parse("program", &source).unwrap();
    let mut test =
        paxos_program::Test::start(file, &Default::default(), paxos_program::QuickJs::start())
            .unwrap();
    test.advance(0).unwrap();
    let stall = test.take_early_stall().unwrap();
    let scenario: Value = serde_json::from_str(&stall.scenario).unwrap();
    let early = json!({"verdict": "violated", "property": stall.property, "cause": stall.cause, "counterexample": scenario});
    let (job, _) = user.job().unwrap();
    user.code(CodeAction::Progress(
        job,
        json!({"withoutFaults": early}).to_string(),
    ));
    user.code(CodeAction::Progress(
        job,
        json!({"withoutFaults": null, "found": "progress"}).to_string(),
    ));
    let verdict = user.page.verdict();
    assert_eq!(
        verdict.headline,
        "Even without faults, a command gets no reply."
    );
    user.code(CodeAction::Play(verdict.counterexample.unwrap()));
    user.finish();
    assert_eq!(user.page.marks().handler, Some(54));
}

#[test]
fn a_diagnosis_of_an_exercise_has_evidence() {
    let (_, text) = answer("promises", &case("course5-le")).check();
    assert!(
        text.starts_with("Even without faults") && text.contains("`receiveAsk` (line 23)"),
        "{text}"
    );
    let (_, text) = answer("ballots", &case("course3-same-ballot")).check();
    assert!(text.contains("let no two calls share a ballot"), "{text}");
    let only_first = catalog()
        .get("one-acceptor")
        .unwrap()
        .solution
        .replace("send(learners,", "send(learners[0],");
    let (kind, text) = answer("one-acceptor", &only_first).check();
    assert!(
        kind == "violated" && text.contains("M has not learned"),
        "{text}"
    );
}

#[test]
fn pseudocode_leads_to_the_nearest_example() {
    let mut user = with_code(
        "function propose(value) { currentTerm++; broadcast(RequestVote, lastLogIndex, votedFor, commitIndex); }",
    );
    user.check();
    assert_eq!(user.page.verdict().example.unwrap().0, "raft");
}

#[test]
fn moving_on_before_the_verdict_keeps_the_code() {
    let mut user = example("one-acceptor");
    user.retype("vote = value;", "vote ??= value; // Mine.");
    let saved = user.page.document().to_json();
    let find = |id: &str| Document::parse(id, &saved).filter(|_| id == "one-acceptor");
    assert!(
        catalog()
            .open("majorities", find, false)
            .unwrap()
            .source
            .contains("// Mine.")
    );
}

#[test]
fn a_famous_bug_opens_on_its_run_marks_its_line_and_is_not_called_an_edit() {
    for bug in &catalog().bugs {
        let user = example(&bug.id);
        let (_, fixed) = bug.switched(&bug.source).unwrap();
        let first = bug
            .source
            .lines()
            .zip(fixed.lines())
            .position(|(wrong, right)| wrong != right);
        assert_eq!(
            user.page.editor.changed_lines().first().copied(),
            first.map(|index| index + 1),
            "{}",
            bug.id
        );
        let captions = user.captions().join("\n");
        assert!(
            !user.page.editor.is_shown && !captions.contains(" edit"),
            "{captions}"
        );
    }
}

/// Returns the code once for each place at which one token can be replaced.
fn mutants(source: &str) -> Vec<String> {
    let swaps = [
        (" < ", " <= "),
        (" <= ", " < "),
        (" > ", " < "),
        (" === ", " !== "),
        (" !== ", " === "),
        (" || ", " && "),
        ("send(learners", "send(learners[0]"),
        ("send(sender", "send(me"),
    ];
    let places = swaps.iter().flat_map(|&(old, new)| {
        source
            .match_indices(old)
            .map(move |(at, _)| [&source[..at], new, &source[at + old.len()..]].concat())
    });
    places.collect()
}

#[test]
#[ignore = "slow"]
fn a_mutant_that_fails_without_faults_is_never_blamed_on_a_learners_crash() {
    let mut stalls = 0;
    for exercise in catalog().course.iter().chain(&catalog().puzzles) {
        for source in mutants(&exercise.solution) {
            let file = paxos_program::ProgramFile::parse("program", &source).unwrap();
            let mut test = paxos_program::Test::start(
                file,
                &Default::default(),
                paxos_program::QuickJs::start(),
            )
            .unwrap();
            if test.advance(0).is_err() || test.take_early_stall().is_none() {
                continue;
            }
            let mut user = answer(&exercise.id, &source);
            user.test_briefly(2_000);
            let (kind, text) = user.check();
            assert!(
                kind == "violated" && !text.contains("One learner decides"),
                "{}: {text}\n{source}",
                exercise.id
            );
            stalls += 1;
        }
    }
    assert!(stalls >= 30, "{stalls}");
}

#[test]
fn a_likely_typo_leads_the_verdict() {
    let (_, text) = with_code(&case("my-raft-typo")).check();
    let hint = text.find("`.matchIndex` (line 58) is read").expect(&text);
    assert!(hint < text.find("This kind of exchange").expect(&text));
}

#[test]
fn playing_a_counterexample_on_five_servers_keeps_its_verdict() {
    let source = example("raft").page.program().source().replace(
        "count > servers.length / 2",
        "count > (servers.length + 1) / 4",
    );
    let mut user = with_code(&source);
    user.check();
    let (number, background) = user.job().unwrap();
    user.finish_job(number, &background);
    let before = user.page.verdict();
    user.code(CodeAction::Play(before.counterexample.unwrap()));
    assert_eq!(
        user.run()
            .scenario()
            .setup
            .processes
            .iter()
            .filter(|process| process.roles.acceptor)
            .count(),
        5
    );
    assert!(user.job().is_none());
    assert_eq!(user.page.verdict().text, before.text);
}

#[test]
fn the_run_without_faults_stays_the_counterexample_to_termination() {
    let mut user = with_code(&case("does-not-wait"));
    let early =
        json!({"verdict": "violated", "property": "termination", "cause": "It stops early."});
    let (job, _) = user.job().unwrap();
    user.code(CodeAction::Progress(
        job,
        json!({"withoutFaults": early}).to_string(),
    ));
    let (_, text) = user.check();
    assert!(
        text.contains("It stops early.") && !text.contains("goes on"),
        "{text}"
    );
}

fn clients(user: &User) -> Vec<String> {
    let processes = user.run().scenario().setup.processes.clone();
    let clients = processes.iter().filter(|process| process.roles.client);
    clients.map(|client| client.name.to_string()).collect()
}

#[test]
fn a_default_client_does_not_take_the_name_of_a_server() {
    let roles = ["proposer", "acceptor", "learner"];
    let servers = ["Ann", "B", "C"].map(|id| json!({"id": id, "roles": roles}));
    let file = json!({"version": 1, "processes": servers, "script": [], "program": "function request(command) { reply(command, 0); }"});
    let file = ProgramFile::parse("mine.json", &file.to_string()).unwrap();
    let program = file.load(QuickJs::start()).unwrap();
    let default = default_file(&program, Vec::new()).unwrap();
    let processes = &default.written_scenario().unwrap().setup.processes;
    let names = Vec::from_iter(processes.iter().map(|process| &*process.name));
    assert_eq!(names, ["Ann", "B", "C", "Ben"]);
}

#[test]
fn after_a_stall_is_fixed_run_shows_the_code_working() {
    for (id, right, wrong) in [
        ("paxos", "n >= promised", "n >= promised + 1"),
        ("raft", "[server] >= index", "[server] > index"),
    ] {
        let mut user = example(id);
        let own_clients = clients(&user);
        user.retype(right, wrong);
        user.open_counterexample();
        assert!(!user.page.replays_earlier_stall(), "{id}");
        user.retype(wrong, right);
        assert!(user.page.replays_earlier_stall(), "{id}");
        let cluster = user.run().scenario().setup.processes.clone();
        user.code(CodeAction::Run);
        assert!(
            user.run().scenario().setup.processes.starts_with(&cluster),
            "{id}"
        );
        assert_eq!(clients(&user), own_clients, "{id}");
        assert!(!user.page.is_manual(), "{id}");
        user.wait_until("the run succeeds", |user| {
            matches!(outcome(user.run().cluster()), Some((_, Tone::Chosen)))
        });
        assert!(!user.page.replays_earlier_stall(), "{id}");
    }
}

#[test]
fn run_replays_a_violation_with_timers_only_until_it_is_fixed() {
    let (right, wrong) = ("  disk.votedFor = null;", "  disk.votedFor = nobody;");
    let mut user = example("raft");
    user.retype(right, wrong);
    user.open_counterexample();
    user.code(CodeAction::Run);
    assert!(user.page.is_manual());
    user.retype(wrong, right);
    user.code(CodeAction::Run);
    assert!(!user.page.is_manual());
    assert_eq!(clients(&user), ["Ann", "Bob"]);
}

#[test]
fn five_servers_and_a_proposer_can_be_checked() {
    let roles = ["proposer", "acceptor", "learner"];
    let mut processes =
        Vec::from(["A", "B", "C", "D", "E"].map(|id| json!({"id": id, "roles": roles})));
    processes.push(json!({"id": "P", "roles": ["proposer"]}));
    let program = "function propose(value) { learn(value); }";
    let file = json!({"version": 1, "processes": processes, "program": program});
    let document = Document::of_file("mine.json", &file.to_string(), false).unwrap();
    let mut user = with_document(document);
    assert_eq!(user.run().scenario().setup.processes.len(), 6);
    let (kind, text) = user.check();
    assert_eq!(kind, "violated", "{text}");
}

#[test]
fn pasted_code_is_not_named_after_the_example_that_it_replaces() {
    let title = |source: &str| catalog().title_of_copy(&answer("paxos", source).page.document());
    assert_eq!(title(&case("my-raft-typo")), "My program");
    let edited = example("paxos")
        .source()
        .replace("n >= promised", "n > promised");
    assert_eq!(title(&edited), "Paxos, edited");
}

#[test]
fn a_stall_plays_without_reading_out_its_diagnosis_first() {
    let mut user = with_code(&case("my-raft-typo"));
    user.open_counterexample();
    let opening_notes = user
        .run()
        .beats()
        .iter()
        .filter(|beat| beat.steps == 0)
        .count();
    assert_eq!(opening_notes, 1, "{:?}", user.captions());

    let mut user = example("majorities");
    user.open_counterexample();
    let captions = user.captions().join("\n");
    assert!(
        captions.contains("The retries start") && !captions.contains("(line "),
        "{captions}"
    );
}

#[test]
fn an_object_with_one_field_keeps_its_name_on_a_card() {
    for (object, brief) in [
        ("{ sender: null }", "sender: null"),
        ("{ A: 1 }", "A: 1"),
        ("[{ sender: null }, [2]]", "(sender: null) (2)"),
        ("{ n: 1, value }", "1 x"),
    ] {
        let mut user = with_code(&format!(
            "let replies; function propose(value) {{ replies = {object}; }}"
        ));
        user.finish();
        assert_eq!(
            &*used_variables(user.run().cluster(), ProcessId(0))[0].brief,
            brief
        );
    }
}

#[test]
fn a_cluster_that_lacks_a_role_asks_for_it() {
    for (names, advice) in [
        (&["A", "B", "C"][..], "Add an acceptor"),
        (&["P", "Q"], "Add a proposer"),
    ] {
        let mut user = unscripted_paxos();
        for name in names {
            user.remove(name);
        }
        let (kind, text) = user.check();
        assert!(kind == "none" && text.contains(advice), "{text}");
        assert_eq!(user.page.advice().why, format!("{advice}."));
    }
}
