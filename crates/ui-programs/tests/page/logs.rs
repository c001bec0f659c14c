//! Tests programs (users' algorithms in JavaScript) that have a replicated log and clients: the table of the servers'
//! logs, random test runs, the catalog of famous bugs, and the "pair", which plays one scenario in Multi-Paxos and Raft
//! side by side.

use paxos_program::playground::{Clients, log_table};
use paxos_sim::clients::Linearizability;
use paxos_sim::simulation::Millis;
use paxos_ui::Active;
use paxos_ui::state::program::{CodeAction, Document, PairAction, aligned};
use paxos_ui::state::{Action, Build, ClusterAction, CompareAction, Mode, TimeAction};
use paxos_view::view::description::Described as _;
use paxos_view::view::table::{Mark, Tone};

use crate::protocol::{catalog, example, with_document};
use crate::user::User;

/// The body of the Raft example's `status()` function, which tells the page how to draw a server.
const STATUS: &str = "return { role, term: disk.currentTerm, log: disk.log };";

fn run_to(user: &mut User, time: u64) {
    user.act(Action::Time(TimeAction::RunTo(Millis(time))));
}

/// Returns a row of the log table for each server, with each cell as "command term".
fn rows(user: &User) -> Vec<Vec<String>> {
    let table = log_table(user.run().cluster(), 4);
    let cells = table.rows.iter().map(|row| {
        let texts = row
            .cells
            .iter()
            .map(|it| format!("{} {}", it.text, it.detail));
        texts.map(|it| it.trim().to_owned()).collect()
    });
    cells.collect()
}

fn leaders(user: &User) -> usize {
    user.run()
        .cluster()
        .processes()
        .filter(|it| it.1.up && it.1.node.is_leader())
        .count()
}

#[test]
fn a_live_cluster_has_a_leader_a_log_and_answered_clients() {
    for id in ["raft", "multi-paxos"] {
        let mut user = example(id);
        assert_eq!(user.page.time.mode, Mode::Playing);
        user.wait_until("a second has passed", |it| it.time() > 1_000);
        assert_eq!(user.page.marks().handler, None);
        run_to(&mut user, 2_000);
        assert_eq!((leaders(&user), rows(&user).len()), (1, 5), "{id}");
        assert!(
            log_table(user.run().cluster(), 6)
                .rows
                .iter()
                .all(|it| it.cells[0].mark == Mark::Framed)
        );
        let mut clients = Clients::default();
        clients.update(&user.run());
        let answered = |it: &Clients| {
            it.ledger
                .operations
                .iter()
                .filter(|it| it.answer.is_some())
                .count()
        };
        assert!(answered(&clients) >= 6 && clients.ledger.verdict == Linearizability::Holds);
        user.act(Action::Time(TimeAction::Seek(Millis(300))));
        clients.update(&user.run());
        assert_eq!(answered(&clients), 0);
    }
}

#[test]
fn chaos_does_not_break_raft() {
    let mut user = example("raft");
    // At this speed, one frame both injects a fault and has to wait for the web worker that runs the program.
    user.act(Action::Time(TimeAction::SetSpeed(10.0)));
    user.edit(ClusterAction::SetChaos(true));
    user.wait_until("five seconds have passed", |it| it.time() > 5_000);
    assert!(user.run().commands().count() > 2);
    assert_eq!(user.violation(), None);
}

#[test]
fn skipping_ahead_injects_chaos_into_a_program() {
    let mut user = example("raft");
    user.edit(ClusterAction::SetChaos(true));
    run_to(&mut user, 2_000);
    assert_eq!(user.time(), 2_000);
    assert!(user.run().commands().count() > 2);
}

#[test]
fn a_program_without_a_log_has_no_table() {
    assert!(!Active::has_table(example("caspaxos").run().cluster()));
}

#[test]
#[ignore = "slow"]
fn a_faulty_status_function_does_not_affect_the_run() {
    let mut user = example("raft");
    run_to(&mut user, 1_500);
    let (events, mut last) = (user.events(), STATUS);
    assert!(rows(&user)[0][0].ends_with(" 1"));
    for (body, cause) in [
        ("return missing.role;", "it throws ReferenceError"),
        ("return 7;", "its result is 7"),
        ("return { role: 1 };", "`role` is 1"),
        ("return { role, log: 'x' };", "`log` is \"x\""),
        ("return { role, log: [5] };", "`log[0]` is 5"),
        ("for (;;);", "this loop does not end"),
        ("send(servers, 'RequestVote', 99);", "it cannot use `send`"),
        (
            "return { role, term: Math.random() };",
            "it cannot use `Math.random`",
        ),
        ("assert(false);", "assertion failed"),
    ] {
        user.retype(std::mem::replace(&mut last, body), body);
        let status = user
            .run()
            .cluster()
            .processes()
            .next()
            .unwrap()
            .1
            .node
            .status
            .clone();
        let (message, line) = status.unwrap().error.clone().unwrap();
        assert!(
            message.contains(cause) && line > 140,
            "{body}: {message} in line {line}"
        );
        assert_eq!(
            (user.events(), user.page.problem()),
            (events.clone(), None),
            "{body}"
        );
        // The table shows committed entries even without `status()`.
        assert!(rows(&user)[0][0].contains('#'), "{body}: {:?}", rows(&user));
    }
}

#[test]
fn a_long_log_is_abridged_but_its_end_still_changes() {
    let source = "const log = []; function request(command) {
        for (let i = 0; i < 100; i++) log.push({ term: 1, command });
        reply(command);
    }
    const status = () => ({ log });";
    let mut user = crate::protocol::with_code(source);
    run_to(&mut user, 1_000);
    let run = user.run();
    let node = &run.cluster().processes().next().unwrap().1.node;
    let text = &node.variables[0].text;
    assert!(
        text.contains("… 288 more …") && text.ends_with("get x>}]"),
        "{text}"
    );
    let titles = log_table(run.cluster(), 3)
        .columns
        .into_iter()
        .map(|column| column.title.to_string());
    assert_eq!(Vec::from_iter(titles), ["slot 1 …", "slot 299", "slot 300"]);
    let slots = log_table(run.cluster(), 3)
        .columns
        .into_iter()
        .map(|it| it.key);
    assert_eq!(Vec::from_iter(slots), [1, 299, 300]);
}

#[test]
#[ignore = "slow"]
fn a_log_that_never_elects_or_never_answers_does_not_pass() {
    for (old, new) in [
        ("!isMajority(votes.size)", "true"),
        ("waiting.delete(command.id)", "false"),
    ] {
        let mut user = example("raft");
        user.retype(old, new);
        let (kind, verdict_text) = user.check();
        assert!(
            kind == "violated" && verdict_text.contains("gets no reply"),
            "{verdict_text}"
        );
    }
}

#[test]
fn random_runs_continue_in_the_background_and_then_stop() {
    let mut user = example("raft");
    let original = user.page.editor.document.passed.clone();
    user.retype("isFree && isUpToDate", "isFree");
    // Give the first search job the correct code and a small budget, so that only the later background job finds the
    // bug.
    let (number, mut job) = user.job().unwrap();
    job["text"] = job["text"]
        .as_str()
        .unwrap()
        .replace("&& isFree;", "&& isFree && isUpToDate;")
        .into();
    job["options"]["steps"] = 5_000.into();
    user.finish_job(number, &job);
    let verdict = user.page.verdict();
    assert_eq!(verdict.headline, "No random run has broken it so far.");
    assert_eq!(verdict.stages[1].1, "more random runs: 0%…");
    assert_eq!(
        user.job().unwrap().1["text"],
        **user.page.program().source()
    );
    user.test_briefly(50_000);
    let verdict = user.page.verdict();
    assert_eq!(
        (verdict.kind, &*verdict.remark),
        ("violated", "This run has 3 servers.")
    );
    assert_eq!(user.page.editor.before_edit, original);

    user.retype("&& isFree;", "&& isFree && isUpToDate; // Mended.");
    user.test_briefly(5_000);
    user.test_briefly(5_000);
    assert_eq!(user.page.verdict().headline, "No random run breaks it.");
    assert!(user.job().is_none() && user.page.editor.before_edit.is_none());
}

#[test]
fn each_famous_bug_shows_its_violation_and_its_switch_fixes_it() {
    let catalog = catalog();
    assert!(catalog.bugs.len() >= 6);
    for bug in &catalog.bugs {
        let mut user = example(&bug.id);
        let captions = user.captions();
        assert!((6..=11).contains(&captions.len()), "{captions:?}");
        assert_eq!(user.page.editor.changed_lines().len(), 1, "{}", bug.id);
        user.finish();
        assert!(user.violation().is_some(), "{}", bug.id);
        for has_bug in [true, false] {
            // `switched` returns whether the code has the bug, and the code with the bug toggled.
            let (is_on, flipped) = bug.switched(&user.source()).unwrap();
            assert_eq!(is_on, has_bug);
            user.code(CodeAction::Edited(flipped.into(), None));
            user.code(CodeAction::Settle);
            user.finish();
            assert_eq!(user.violation().is_some(), !has_bug, "{}", bug.id);
        }
        assert_eq!(user.captions(), captions, "{}", bug.id);
        assert!(!user.page.editor.is_written);
    }
}

#[test]
fn a_conflict_and_a_wrong_reply_are_marked_also_in_a_figure() {
    let mut user = example("figure-8");
    user.finish();
    assert_eq!(
        log_table(user.run().cluster(), 4).columns[1].tone,
        Tone::Violation
    );
    assert_eq!(
        [&rows(&user)[0][1], &rows(&user)[4][1]],
        ["set x 2 2", "set x 3 3"]
    );
    assert!(
        user.page
            .export("html", None, None)
            .unwrap()
            .text
            .contains("slot 2")
    );
    let mut user = example("local-read");
    user.finish();
    let mut clients = Clients::default();
    clients.update(&user.run());
    let wrong = clients.ledger.operations[clients.ledger.conflict[0]].command;
    assert!(
        user.run().cluster().text(wrong).starts_with("get") && clients.ledger.conflict.len() > 1
    );
}

#[test]
fn a_counterexample_names_its_leaders_and_its_first_commit() {
    let mut user = example("raft");
    user.retype("isFree && isUpToDate", "isFree");
    user.open_counterexample();
    let captions = user.captions().join("\n");
    assert_eq!(captions.matches("becomes leader").count(), 2, "{captions}");
    assert!(captions.contains("A value is committed"), "{captions}");
}

/// Returns the time that the side-by-side view shows, in milliseconds.
fn instant(user: &User) -> u64 {
    user.page.side_by_side().unwrap().instant.get() as u64
}

#[test]
fn the_pair_pauses_at_each_caption_and_takes_the_users_faults() {
    let mut user = example("paxos-and-raft");
    let times = Vec::from_iter(user.page.captions_of("Raft").iter().map(|it| it.at));
    assert_eq!((instant(&user), times.len()), (0, 6));
    for &time in &times[..3] {
        user.play();
        assert_eq!(instant(&user), time);
    }
    let process = user.id("D");
    user.code(CodeAction::Pair(PairAction::Crash(process)));
    let has_crashed = |user: &User| {
        let sides = &user.page.side_by_side().unwrap().comparison.sides;
        sides
            .each_ref()
            .map(|it| !it.run.cluster().process(process).unwrap().up)
    };
    assert_eq!(has_crashed(&user), [true; 2]);
    assert_eq!(user.page.captions_of("Multi-Paxos").len(), 2);

    let link = user.page.document_with(&user.run()).to_link().unwrap();
    let reader = with_document(Document::from_link(&link, false).unwrap());
    assert_eq!(has_crashed(&reader), [true; 2]);
    assert_eq!(reader.page.captions_of("Raft").len(), 2);

    let reloaded = Document::parse("paxos-and-raft", &user.page.document().to_json());
    assert_eq!(has_crashed(&with_document(reloaded.unwrap())), [true; 2]);

    user.code(CodeAction::Pair(PairAction::Reset));
    assert_eq!(has_crashed(&user), [false; 2]);
    // The captions describe the example's original code, so Raft's side has none once its code is edited.
    user.act(Action::Compare(CompareAction::Close));
    user.retype("isFree && isUpToDate", "isFree");
    user.code(CodeAction::Pair(PairAction::Show));
    let names = user
        .page
        .side_by_side()
        .unwrap()
        .comparison
        .sides
        .each_ref()
        .map(|it| it.name.clone());
    assert_eq!(names.map(|it| user.page.captions_of(&it).len()), [6, 0]);
}

#[test]
fn the_pair_is_aligned_at_the_comments_that_both_have() {
    let catalog = catalog();
    let sources = ["multi-paxos", "raft"].map(|id| &*catalog.get(id).unwrap().source);
    let sections = aligned(sources);
    assert!(sections.len() > 6 && sections[1..].iter().all(|[a, b]| a[0] == b[0]));
    for (side, source) in sources.iter().enumerate() {
        assert!(
            sections
                .iter()
                .flat_map(|it| it[side].clone())
                .eq(source.lines())
        );
    }
    assert_eq!(aligned(["", "a"]), [[vec![], vec!["a"]]]);
}

#[test]
fn a_status_with_parameters_or_a_promise_does_not_disturb_the_run() {
    for (declaration, error) in [
        ("function status(next)", None),
        ("async function status()", Some("it cannot be `async`")),
    ] {
        let source = format!(
            "const store = {{}}, request = it => reply(it, apply(store, it)); {declaration} {{ throw 1; }}"
        );
        let mut user = crate::protocol::with_code(&source);
        run_to(&mut user, 1_000);
        assert_eq!(user.violation(), None);
        let run = user.run();
        let status = &run.cluster().processes().next().unwrap().1.node.status;
        assert_eq!(
            status.as_ref().and_then(|it| Some(&*it.error.as_ref()?.0)),
            error
        );
    }
}

#[test]
fn quick_faults_in_the_pair_all_apply_and_its_script_does_not_undo_them() {
    let mut user = example("paxos-and-raft");
    user.play();
    let [a, b, c] = ["A", "B", "C"].map(|it| user.id(it));
    for action in [
        PairAction::Isolate(a),
        PairAction::Isolate(b),
        PairAction::Crash(c),
        PairAction::Isolate(b),
    ] {
        // Bypass `act`, which waits for the web worker that runs the programs, so that each action comes before the
        // worker has answered the previous one.
        user.page = user
            .page
            .clone()
            .reduce(Action::Code(CodeAction::Pair(action)));
    }
    user.code(CodeAction::Show(true));
    for side in &user.page.side_by_side().unwrap().comparison.sides {
        let cluster = side.run.cluster();
        assert_eq!(
            Vec::from_iter(cluster.processes().filter(|it| !it.1.up).map(|it| it.0)),
            [c]
        );
        assert!(cluster.is_cut(a, b) && !cluster.is_cut(b, c));
    }
}

#[test]
fn a_placeholder_is_not_a_slot_and_a_status_with_a_side_effect_is_reported() {
    let mut user = example("raft");
    run_to(&mut user, 1_500);
    let table = rows(&user);
    user.retype("log: disk.log }", "log: [{ term: 0 }, ...disk.log] }");
    assert_eq!(rows(&user), table);
    user.retype(
        "term: disk.currentTerm, log:",
        "term: disk.currentTerm++, log:",
    );
    let status = user
        .run()
        .cluster()
        .processes()
        .next()
        .unwrap()
        .1
        .node
        .status
        .clone();
    assert!(
        status
            .unwrap()
            .error
            .as_ref()
            .unwrap()
            .0
            .starts_with("it changes `disk.currentTerm`")
    );
}

#[test]
fn only_the_servers_that_have_committed_are_in_conflict() {
    let mut user = example("figure-8");
    user.finish();
    let marks = log_table(user.run().cluster(), 4)
        .rows
        .into_iter()
        .map(|it| it.cells[1].mark);
    assert_eq!(
        Vec::from_iter(marks),
        [
            Mark::Wrong,
            Mark::Pale,
            Mark::Pale,
            Mark::Empty,
            Mark::Wrong
        ]
    );
    user.check();
    assert!(user.page.verdict().is_aside);
}

#[test]
fn the_legend_offers_stored_entries_only_if_status_reports_them() {
    let mut user = example("raft");
    run_to(&mut user, 100);
    assert_eq!(log_table(user.run().cluster(), 3).legend.len(), 2);
    user.retype("function status()", "function unused()");
    assert_eq!(log_table(user.run().cluster(), 3).legend.len(), 1);
}
