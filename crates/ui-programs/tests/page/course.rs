//! Tests the course of exercises, which carries the user's code from one exercise to the next.

use paxos_ui::state::program::{CodeAction, Document};

use crate::protocol::{catalog, example, with_document};

/// Opens an exercise as if the browser's storage held the documents in `saved`.
fn open(id: &str, saved: &[&Document]) -> Document {
    let find = |id: &str| Document::parse(id, &saved.iter().find(|it| it.id == id)?.to_json());
    catalog().open(id, find, false).unwrap()
}

#[test]
fn an_exercise_starts_from_the_users_answer_and_plays_the_run_that_breaks_it() {
    let mut user = example("one-acceptor");
    user.retype("vote = value;", "vote ??= value; // Mine.");
    assert_eq!(user.check().0, "passed");
    let (answer, unchanged) = (user.page.document(), open("majorities", &[]));
    assert_eq!(*unchanged.source, catalog().course[0].solution);
    // In the second case, the user has opened "majorities" before, so its saved code is the built-in solution of
    // "one-acceptor". The user's own answer to "one-acceptor" must still take precedence.
    for saved in [&[&answer][..], &[&answer, &unchanged]] {
        let mut user = with_document(open("majorities", saved));
        assert_eq!(user.source(), *answer.source);
        assert_eq!(user.check().0, "violated");
        assert!(user.captions()[0].contains("It can get stuck"));
    }
}

#[test]
fn a_failing_answer_is_not_carried_over_and_a_started_one_is_restored() {
    let mut first = example("one-acceptor");
    first.retype("vote = value;", "vote = value; // Wrong.");
    first.check();
    assert!(first.captions().is_empty(), "an edit ends the opening");
    let mut second = with_document(open("majorities", &[&first.page.document()]));
    assert!(!second.source().contains("Wrong"));
    second.retype("function", "// Begun.\nfunction");
    assert!(
        open("majorities", &[&second.page.document()])
            .source
            .contains("Begun")
    );
}

#[test]
fn the_first_log_is_added_to_the_users_paxos_and_cannot_be_left_out() {
    let mut previous = open("retry", &[]);
    let solution = &catalog().get("retry").unwrap().solution.clone();
    // `passed` is the latest code that passed the checks.
    previous.passed = Some(format!("// Mine.\n{solution}").into());
    let mut user = with_document(open("slots", &[&previous]));
    assert!(user.source().starts_with("// Mine.") && user.source().contains("function request"));
    assert!(user.check().1.contains("for slot 1"));
    assert_eq!(user.violation(), None, "the run is at its start");
    user.finish();
    assert_eq!(user.violation(), Some("agreement"));
    user.code(CodeAction::Edited(solution.as_str().into(), None));
    user.code(CodeAction::Settle);
    assert_eq!(user.page.verdict().headline, "No client is served:");
}

#[test]
fn a_slow_log_is_not_said_to_be_stuck() {
    let mut user = example("stable-leader");
    assert!(
        user.check()
            .1
            .starts_with("A command needs more than one round trip.")
    );
    let captions = user.captions().join("\n");
    assert!(
        captions.contains("Too many round trips") && !captions.contains("stuck"),
        "{captions}"
    );
}

#[test]
fn the_puzzles_are_not_part_of_the_course() {
    let catalog = catalog();
    assert_eq!(
        Vec::from_iter(catalog.puzzles.iter().map(|it| &*it.id)),
        ["duplicates", "blog-post"]
    );
    assert_eq!(
        catalog.after(catalog.course.last().unwrap()).unwrap().id,
        "multi-paxos"
    );
    assert!(
        catalog
            .course
            .iter()
            .chain(&catalog.puzzles)
            .all(|it| it.source != it.solution)
    );
}

#[test]
#[ignore = "slow"]
fn an_exercise_that_leaves_agreement_for_later_says_so_when_the_stage_violates_it() {
    let solution = catalog().get("ballots").unwrap().solution.clone();
    let mut user = example("ballots");
    user.code(CodeAction::Edited(solution.into(), None));
    user.code(CodeAction::Settle);
    user.finish();
    assert_eq!(user.violation(), Some("agreement"));
    let (kind, verdict_text) = user.check();
    assert!(
        kind == "passed" && verdict_text.contains("a later exercise"),
        "{verdict_text}"
    );
}

#[test]
fn the_opening_run_names_the_step_that_causes_its_violation() {
    let captions = |id| {
        let mut user = example(id);
        user.check();
        assert!(user.page.editor.is_shown, "a phone shows the task");
        user.captions().join("\n")
    };
    assert!(!captions("ballots").contains("A duplicate"));
    assert_eq!(
        captions("highest-vote")
            .matches("The other value is proposed")
            .count(),
        1
    );
}

#[test]
fn an_answer_to_an_earlier_attempt_is_pointed_out() {
    let mut user = example("paxos");
    user.retype("n !== ballot || ", "");
    user.retype(
        "send(sender, \"Promise\", n, accepted)",
        "send(sender, \"Promise\", null, accepted)",
    );
    user.open_counterexample();
    let captions = user.captions().join("\n");
    assert!(
        captions.contains("sent before its latest attempt"),
        "{captions}"
    );
}

#[test]
fn run_shows_an_answer_with_timers_at_work_once_it_has_passed() {
    let mut user = example("retry");
    assert_eq!(user.check().0, "violated");
    let solution = catalog().get("retry").unwrap().solution.clone();
    user.code(CodeAction::Edited(solution.into(), None));
    user.code(CodeAction::Settle);
    assert!(user.check().0 == "passed" && user.page.is_manual());
    user.code(CodeAction::Run);
    user.wait_until("a value is learned", |it| it.learned().is_some());
}

/// Checks an answer to the second exercise, and returns the verdict's kind and text.
fn check_majorities(source: &str) -> (&'static str, String) {
    let mut user = example("majorities");
    user.code(CodeAction::Edited(source.into(), None));
    user.code(CodeAction::Settle);
    user.check()
}

#[test]
fn an_acceptor_that_does_not_repeat_its_vote_is_named_and_the_task_asks_for_that() {
    let (kind, text) = check_majorities(include_str!(
        "../../../../tests/programs/debugging/ex2-ok.js"
    ));
    assert_eq!(kind, "violated");
    assert!(
        text.contains("`receiveAsk` (line 11)") && text.contains("returns at line 12"),
        "{text}"
    );
    assert!(
        catalog()
            .get("majorities")
            .unwrap()
            .summary
            .contains("must repeat its vote")
    );
}

#[test]
fn the_verdict_without_faults_is_not_replaced_by_one_with_a_crash() {
    let (_, text) = check_majorities(include_str!(
        "../../../../tests/programs/debugging/ex2-length-resend.js"
    ));
    assert!(
        text.contains("`voters[value].length`") && text.contains("`receiveVote` (line 18)"),
        "{text}"
    );
}
