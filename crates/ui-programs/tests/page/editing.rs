//! Tests what code edits and faults do to the run of a program (a user's algorithm in JavaScript), and programs that
//! misbehave.

use paxos_sim::simulation::{Command, Millis, Roles};
use paxos_ui::state::program::{CodeAction, Document, Request, Rewind};
use paxos_ui::state::{
    Action, Build, ClusterAction, DeliveryAction, HistoryAction, NarrateAction, StageItem,
    TimeAction, ViewAction,
};

use crate::protocol::{catalog, example, paxos, with_code, with_document};
use crate::user::User;

fn is_up(user: &User, name: &str) -> bool {
    user.run().cluster().process(user.id(name)).unwrap().up
}

#[test]
fn each_example_plays_its_whole_script_with_its_notes() {
    for entry in catalog().examples {
        let mut user = example(&entry.id);
        // The examples with timers have no notes (captions) to check.
        if user.page.program().uses_timers() {
            assert!(!user.page.is_manual() && user.page.problem().is_none());
            continue;
        }
        assert!(
            user.captions().len() >= 2 && user.run().story().left_out.is_empty(),
            "{}",
            entry.id
        );
        user.finish();
        let is_stuck = ["first-vote", "two-phase-commit"].contains(&&*entry.id);
        assert_eq!(
            (user.violation(), user.learned()),
            (None, (!is_stuck).then(|| "x".into())),
            "{}",
            entry.id
        );
        assert_eq!(user.run().cluster().planned().count(), 0, "{}", entry.id);
    }
}

#[test]
fn a_step_marks_its_handler_its_cause_and_its_calls() {
    let mut user = paxos();
    user.code(CodeAction::Seek(2));
    // The marks are the line numbers that the editor highlights for the current step.
    let marks = user.page.marks();
    assert_eq!(
        (marks.handler, marks.cause, marks.calls),
        (Some(30), Some(14), vec![33])
    );
    assert!(user.sees("A runs receivePrepare(2)"), "{:?}", user.events());
}

#[test]
fn a_fault_keeps_the_later_proposal_and_an_edit_keeps_the_fault() {
    for mut user in [paxos(), example("promises")] {
        user.code(CodeAction::Seek(3));
        user.crash("A");
        user.retype("function propose", "// Edited.\nfunction propose");
        assert!(user.page.is_current());
        user.act(Action::Time(TimeAction::PlayThrough));
        user.settle();
        assert!(
            !is_up(&user, "A") && user.sees("Q runs propose(\"y\")"),
            "{:#?}",
            user.events()
        );
    }
}

#[test]
fn undo_takes_back_what_was_done_last() {
    let mut user = paxos();
    let original = user.source();
    user.retype("let round", "/* mine */ let round");
    user.crash("A");
    user.undo();
    assert!(is_up(&user, "A") && user.page.editor.request.is_none());
    user.undo();
    assert_eq!(user.page.editor.request, Some((0, Request::Undo)));
    user.code(CodeAction::Edited(original.into(), Some(Rewind::Undo)));
    user.redo();
    assert_eq!(user.page.editor.request, Some((1, Request::Redo)));
}

#[test]
fn undo_of_code_does_not_wait_for_the_worker() {
    let user = paxos();
    let edit = CodeAction::Edited((user.source() + "let mine;").into(), None);
    let mut page = user.page.reduce(Action::Code(edit));
    page = page.reduce(Action::Code(CodeAction::Settle));
    assert!(page.is_loading());
    for serial in 0..2 {
        page = page.reduce(Action::History(HistoryAction::Undo));
        assert_eq!(page.editor.request, Some((serial, Request::Undo)));
    }
}

#[test]
fn a_waiting_undo_does_not_remove_what_is_typed_next() {
    let mut user = paxos();
    let open = CodeAction::Open(Document::blank(false).into(), false);
    user.page = user.page.reduce(Action::Code(open));
    user.page = user.page.reduce(Action::History(HistoryAction::Undo));
    assert!(user.page.is_loading());
    user.code(CodeAction::Edited(
        (user.source() + "let mine;").into(),
        None,
    ));
    assert_eq!(user.page.editor.request, None);
}

#[test]
fn a_syntax_error_leaves_the_last_run() {
    let mut user = paxos();
    user.finish();
    let events = user.events();
    user.retype("let round =", "let round = =");
    assert!(user.page.problem().unwrap().line.is_some() && !user.page.is_current());
    assert_eq!(
        (user.page.verdict().kind, user.events()),
        ("error", events.clone())
    );
    assert!(user.page.export("html", None, None).is_err());
    user.retype("= =", "= 0 +");
    assert_eq!((user.page.problem(), user.events()), (None, events));
}

#[test]
fn a_note_follows_its_event_through_an_edit() {
    let mut user = example("promises");
    user.code(CodeAction::Seek(3));
    user.act(Action::Narrate(NarrateAction::Add));
    user.act(Action::Narrate(NarrateAction::SetText(
        0,
        "Look here.".into(),
    )));
    assert!(user.page.editor.is_written);
    user.retype(
        "function propose",
        "function receiveFirst() {}\nfunction propose",
    );
    assert_eq!(user.captions(), [": Look here."]);
    assert_eq!(user.run().beats()[0].steps, 3);
}

#[test]
fn a_program_that_never_ends_is_stopped() {
    let echo = |body| {
        with_code(&format!(
            "function propose() {{ send('A', 'Go'); }}\nfunction receiveGo() {{ {body} }}"
        ))
    };
    let mut user = echo("for (;;);");
    user.play();
    assert_eq!(user.page.stopped().unwrap().line, Some(2));
    let mut user = echo("send(acceptors, 'Go');");
    // Each message causes three more, so the run stops just past the limit of 1,000 messages in flight.
    user.act(Action::Time(TimeAction::RunTo(Millis(100_000))));
    assert!((1_001..1_010).contains(&user.run().cluster().count_under_way()));
    assert!(
        user.page.feedback.notices[0]
            .text
            .contains("messages in flight")
    );
}

#[test]
fn a_crash_keeps_only_the_disk() {
    let mut user = with_code("let a = 0; function propose() { a = 1; disk.b = 2; }");
    user.code(CodeAction::Seek(1));
    user.crash("P");
    let process = user.id("P");
    user.edit(ClusterAction::Do(Command::Restart { process }));
    let run = user.run();
    let variables = run
        .cluster()
        .process(process)
        .unwrap()
        .node
        .variables
        .iter();
    assert_eq!(
        Vec::from_iter(variables.map(|it| format!("{} = {}", it.name, it.text))),
        ["a = 0", "disk.b = 2"]
    );
}

#[test]
fn a_branch_draws_the_same_random_numbers() {
    let source = "const draw = (all => () => (all.push(Math.random()), all.join()))([]); let drawn;
        function propose() { drawn = draw(); setTimeout(() => { drawn = `${draw()} at ${Date.now()}`; }, 70); }";
    let (mut straight, mut branching) = (with_code(source), with_code(source));
    branching.code(CodeAction::Seek(1));
    branching.propose("P", "z");
    branching.play();
    branching.undo();
    for user in [&mut straight, &mut branching] {
        user.act(Action::Time(TimeAction::RunTo(Millis(100))));
    }
    assert!(straight.sees(" at 70"));
    assert_eq!(branching.events(), straight.events());
}

#[test]
fn code_for_servers_gets_a_cluster_of_its_own() {
    let mut user = paxos();
    user.retype(&user.source(), "function propose(value) { send(servers, 'Go', value); } function receiveGo(value) { learn(value); }");
    assert_eq!(user.processes(), ["A", "B", "C"]);
    user.play();
    assert!(user.learned().is_some());
}

/// Presses Undo or Redo, asserts that the page passes the request on to the code editor, and answers as the editor
/// would, with `source` as the resulting code.
#[track_caller]
fn rewind_code(user: &mut User, step: Rewind, source: &str) {
    let before = user.page.editor.request.clone();
    match step {
        Rewind::Undo => user.undo(),
        Rewind::Redo => user.redo(),
    }
    assert_ne!(user.page.editor.request, before);
    user.code(CodeAction::Edited(source.into(), Some(step)));
    user.code(CodeAction::Settle);
}

/// Crashes A, edits the code, and crashes B. Returns the code before and after the edit.
fn edit_between_crashes(user: &mut User) -> [String; 2] {
    let original = user.source();
    user.code(CodeAction::Seek(3));
    user.crash("A");
    user.retype("let round", "let mine; let round");
    user.crash("B");
    [original, user.source()]
}

/// Counts the user's commands on the shown branch of the run. In these tests the commands are all crashes.
fn faults(user: &User) -> usize {
    user.run().commands().count()
}

#[test]
fn redo_restores_the_faults_around_an_edit() {
    for (id, opens_branch) in [
        ("paxos", false),
        ("paxos", true),
        ("promises", false),
        ("promises", true),
    ] {
        let mut user = example(id);
        if opens_branch {
            user.finish();
        }
        let [original, edited] = edit_between_crashes(&mut user);
        let events = user.events();
        user.undo();
        rewind_code(&mut user, Rewind::Undo, &original);
        assert_eq!(faults(&user), 1);
        user.undo();
        assert_eq!(faults(&user), 0);
        user.redo();
        rewind_code(&mut user, Rewind::Redo, &edited);
        user.redo();
        assert_eq!((faults(&user), user.events()), (2, events));
    }
}

#[test]
fn undo_keeps_its_order_after_a_reload() {
    let mut author = paxos();
    let [original, _] = edit_between_crashes(&mut author);
    let saved = Document::parse("my-1", &author.page.document().to_json()).unwrap();
    // `can_undo: false` simulates opening the document in another tab, whose code editor has no undo history.
    for can_undo in [true, false] {
        let mut user = with_document(saved.clone());
        user.code(CodeAction::History {
            can_undo,
            can_redo: false,
        });
        user.undo();
        if can_undo {
            rewind_code(&mut user, Rewind::Undo, &original);
        }
        assert_eq!(faults(&user), 1);
        user.undo();
        assert_eq!(faults(&user), 0);
    }
}

#[test]
fn an_unfinished_edit_loses_no_part_of_the_script() {
    let mut user = paxos();
    user.finish();
    let (events, source) = (user.events(), user.source());
    user.retype(&source, "function propose() {}");
    assert!(user.page.is_current() && user.learned().is_none());
    user.retype("{}", "{ }");
    user.retype(&user.source(), &source);
    assert_eq!(user.events(), events);
}

#[test]
fn code_that_stops_using_servers_returns_to_its_run() {
    let mut user = paxos();
    user.crash("A");
    let processes = user.processes();
    for _ in 0..2 {
        user.retype("send(acceptors", "send(servers");
        assert_eq!(user.processes(), ["A", "B", "C"]);
        user.retype("send(servers", "send(acceptors");
        assert_eq!(
            (&user.processes(), faults(&user), user.runs()),
            (&processes, 1, 2)
        );
    }
}

#[test]
fn another_program_is_not_marked_as_an_edit() {
    let mut user = paxos();
    user.retype(&user.source(), &example("two-phase-commit").source());
    assert!(user.page.editor.is_rewritten && user.page.editor.changed_lines().is_empty());
}

#[test]
fn only_a_program_with_a_disk_restarts_from_stored_state() {
    for (id, expected) in [
        ("paxos", "its initial state"),
        ("paxos-on-disk", "its stored state"),
    ] {
        let mut user = example(id);
        user.crash("A");
        user.edit(ClusterAction::Do(Command::Restart {
            process: user.id("A"),
        }));
        assert!(user.sees(&format!("A restarts from {expected}")));
    }
}

#[test]
fn an_edit_that_floods_the_network_ends_the_replay() {
    let mut user = with_code(
        "function propose() { send('A', 'Go'); } function receiveGo() { send(sender, 'Go'); }",
    );
    user.act(Action::Time(TimeAction::RunTo(Millis(3_000))));
    user.crash("L");
    user.retype("sender", "acceptors");
    assert!((1_001..1_010).contains(&user.run().cluster().count_under_way()));
    user.retype("acceptors", "sender");
    assert_eq!(faults(&user), 1);
}

#[test]
fn play_does_not_wait_for_the_pause_in_typing() {
    let mut user = example("promises");
    user.code(CodeAction::Edited(
        (user.source() + "let mine;").into(),
        None,
    ));
    user.act(Action::Time(TimeAction::Play));
    assert!(user.page.is_current() && user.page.time.mode.is_playing());
}

#[test]
fn only_the_users_own_notes_follow_to_another_cluster() {
    let mut user = paxos();
    let captions = user.captions();
    user.add(Roles::ACCEPTOR);
    assert_eq!(user.page.narration(), None);
    user.undo();
    assert_eq!(user.captions(), captions);
    user.act(Action::Narrate(NarrateAction::SetText(0, "Mine.".into())));
    user.act(Action::Delivery(DeliveryAction::Timed));
    let notes = user.page.narration().unwrap().notes;
    assert_eq!(Vec::from_iter(notes.iter().map(|it| &it.text)), ["Mine."]);
}

#[test]
#[ignore = "slow"]
fn long_messages_stop_the_run_at_the_limit() {
    let mut user = with_code(
        "function propose() { send('A', 'Go'); }
        function receiveGo() { send(acceptors, 'Go', 'x'.repeat(300000)); }",
    );
    user.play();
    let why = user.page.stopped().unwrap().message;
    assert!(why.contains("more than 64 MiB"), "{why}");
}

#[test]
fn a_change_in_the_middle_of_a_long_value_is_reported() {
    let mut user = with_code(
        "let text = 'x'.repeat(9000) + 'a' + 'x'.repeat(9000);
        function propose() { text = text.replace('a', 'b'); }",
    );
    user.code(CodeAction::Seek(1));
    assert!(user.sees(": text = "), "{:?}", user.events());
    let run = user.run();
    let variables = &run.cluster().process(user.id("P")).unwrap().node.variables;
    assert_eq!(variables[0].text.chars().count(), 5_000);
}

#[test]
fn code_that_is_undone_can_be_redone_after_a_fault() {
    let mut user = paxos();
    let original = user.source();
    user.retype("let round", "let mine; let round");
    let edited = user.source();
    rewind_code(&mut user, Rewind::Undo, &original);
    user.crash("A");
    rewind_code(&mut user, Rewind::Redo, &edited);
    assert_eq!(faults(&user), 1);
}

#[test]
fn an_examples_notes_end_where_an_edit_changes_its_messages() {
    let mut user = paxos();
    let (captions, original) = (user.captions(), user.source());
    user.retype("n >= promised", "promised <= n");
    assert_eq!(user.captions(), captions);
    user.retype("highest ? highest.value : myValue", "myValue");
    assert_eq!(user.captions(), captions[..5]);
    user.retype(&user.source(), &original);
    assert_eq!(user.captions(), captions);
}

#[test]
fn a_document_that_is_left_has_its_last_edit_and_its_faults() {
    let mut author = paxos();
    author.crash("A");
    let edited = author.source() + "let mine;";
    author.code(CodeAction::Edited(edited.as_str().into(), None));
    author.code(CodeAction::Open(Document::blank(false).into(), false));
    let user = with_document(Document::clone(author.page.editor.left.as_ref().unwrap()));
    assert_eq!((user.source(), faults(&user)), (edited, 1));
}

#[test]
fn an_open_card_stays_open_through_an_edit() {
    let mut user = paxos();
    // Selecting a process opens a card with its details.
    let card = Some(StageItem::Process(user.id("A")));
    user.act(Action::View(ViewAction::Select(card)));
    user.retype("let round", "let mine; let round");
    assert_eq!(user.page.stage.selected, card);
}

#[test]
fn typed_values_survive_a_reload() {
    let mut author = paxos();
    author.add(Roles::ACCEPTOR);
    let saved = Document::parse("my-1", &author.page.document().to_json()).unwrap();
    let user = with_document(saved);
    assert_eq!(
        ["P", "Q"].map(|it| user.page.draft(user.id(it))),
        ["x", "y"]
    );
}

#[test]
fn the_slider_covers_a_finite_run_with_timers() {
    let user = with_code("function propose(value) { setTimeout(() => learn(1), 700); }");
    assert_eq!(user.page.forecast().end, Millis(1_100));
}

#[test]
fn a_new_process_does_not_turn_on_manual_delivery() {
    let mut user = paxos();
    user.add(Roles::ACCEPTOR);
    assert!(!user.page.is_manual());
}
