//! Tests the notes (captions shown during playback) that explain a program's counterexample, and that share links and
//! exported figures preserve them.
//!
//! A program is a user's algorithm in JavaScript. A card is the box that shows one process and its variables.

use paxos_sim::simulation::Roles;
use paxos_ui::Active;
use paxos_ui::state::program::{CodeAction, Document};
use paxos_ui::state::{Action, CompareAction, ManualDelivery, NarrateAction};
use paxos_view::view::description::Described as _;
use paxos_view::view::diagram::{Diagram, Fate};
use paxos_view::view::rails::ends_in_trunk;

use crate::protocol::{example, paxos, with_code, with_document};
use crate::user::User;

/// Plants the bug that the Paxos example invites the user to try (an acceptor votes without raising its promise), and
/// shows the counterexample.
pub fn suggested_bug() -> User {
    let mut user = paxos();
    user.retype("promised = n;\n    accepted", "accepted");
    user.open_counterexample();
    user
}

/// Returns the first note that starts with `heading`, and panics if there is none.
#[track_caller]
fn caption(user: &User, heading: &str) -> String {
    let found = user
        .captions()
        .into_iter()
        .find(|it| it.starts_with(heading));
    found.unwrap_or_else(|| panic!("no {heading} in {:#?}", user.captions()))
}

#[test]
fn the_suggested_edit_is_traced_to_the_promise_that_is_not_raised() {
    let mut user = suggested_bug();
    let difference = caption(&user, "The first effect of the edit");
    assert!(
        difference.contains("promised = n") && difference.contains("has promised = 3"),
        "{difference}"
    );
    let spread = caption(&user, "The difference spreads");
    assert!(
        spread.ends_with("Without the edit, it receives Promise(4, {n: 3, value: \"y\"})."),
        "{spread}"
    );
    assert!(caption(&user, "The violation").contains('x'));
    user.finish();
    assert_eq!(user.violation(), Some("agreement"));
    let decisions = user.run().cluster().observer().support.decisions.clone();
    assert_eq!(
        Vec::from_iter(decisions.iter().map(|it| it.supporters.len())),
        [2, 2]
    );
    let run = user.run();
    assert!(
        run.cluster()
            .under_way()
            .all(|it| !Active::is_drawn(run.cluster(), it))
    );
}

#[test]
fn compare_shows_the_code_that_passed_beside_the_edit() {
    let mut user = suggested_bug();
    user.act(Action::Compare(CompareAction::AnyRule));
    let comparison = user.page.side_by_side().unwrap().comparison.clone();
    // By the end of both runs, only the edited code has violated an invariant.
    assert_eq!(
        comparison
            .sides
            .each_ref()
            .map(|it| it.standing(usize::MAX).wrong),
        [false, true]
    );
    // `parting` is the event at which the runs diverge, with a sentence about it for each run.
    let says = comparison
        .parting
        .as_ref()
        .unwrap()
        .says
        .clone()
        .map(Option::unwrap);
    assert_eq!(says.map(|it| it.contains("promised")), [true, false]);
}

#[test]
fn a_link_opens_at_the_first_note_with_the_changed_line() {
    let author = suggested_bug();
    let link = author.page.document_with(&author.run()).to_link().unwrap();
    let mut reader = with_document(Document::from_link(&link, false).unwrap());
    assert_eq!(
        (reader.note(), reader.page.editor.is_shown),
        (Some(0), false)
    );
    assert_eq!(reader.captions(), author.captions());
    assert_eq!(reader.page.editor.changed_lines(), [39]);
    // The first element is the kind of the verdict.
    assert_eq!(reader.check().0, "violated");
}

#[test]
fn a_figure_and_a_video_end_by_naming_the_violation() {
    let user = suggested_bug();
    let film = user.page.film(true).unwrap();
    let figure = user
        .page
        .export("html", Some("https://example.org/?code=my-1"), None)
        .unwrap();
    for text in [&film.still(film.duration()), &figure.text] {
        assert!(
            text.contains("Agreement is violated") && text.contains("promised"),
            "{text}"
        );
    }
    assert!(
        figure
            .text
            .contains("<del>    promised = n;</del></mark>&#10;<span> 39 ")
    );
    assert!(figure.text.contains("https://example.org/?code=link#js.2"));
}

#[test]
fn the_fix_survives_the_same_schedule() {
    let mut user = suggested_bug();
    user.finish();
    user.retype("accepted = {", "promised = n;\n    accepted = {");
    user.finish();
    assert_eq!(user.violation(), None);
    caption(&user, "A former counterexample: With this code");
    caption(&user, "A former counterexample: The schedule ends here");
    assert_eq!(user.run().title(), "Paxos");
}

#[test]
fn a_fixed_error_is_described_in_plain_words() {
    for (error, outcome) in [
        ("null.x;", "no longer makes a handler throw."),
        ("assert(false);", "no longer fails an assertion."),
    ] {
        let mut user = with_code(&format!("function propose(v) {{ {error} learn(v); }}"));
        user.open_counterexample();
        user.finish();
        user.retype(error, "");
        user.finish();
        let text = caption(&user, "A former counterexample: With this code");
        assert!(text.ends_with(outcome), "{text}");
    }
}

#[test]
#[ignore = "slow"]
fn a_counterexample_names_its_crash_and_its_duplicate() {
    for (id, heading) in [("disk", "A crash"), ("duplicates", "A duplicate")] {
        let mut user = example(id);
        user.open_counterexample();
        caption(&user, heading);
    }
}

#[test]
#[ignore = "slow"]
fn a_counterexample_names_the_restart_that_overwrites_the_disk() {
    for (edit, result) in [
        ("disk.accepted = null", "it has disk.accepted = null."),
        ("delete disk.accepted", "that is gone."),
    ] {
        let source = include_str!("../../../../examples/programs/paxos-on-disk.js");
        let mut user = with_code(source);
        user.retype("disk.accepted ??= null", edit);
        user.open_counterexample();
        let note = caption(&user, "A restart changes the disk");
        assert!(
            note.contains("It had disk.accepted = {n: ")
                && note.ends_with(&format!("After the file has run again, {result}")),
            "{note}"
        );
    }
}

#[test]
fn an_edit_that_stops_using_a_variable_shows_its_value_in_both_versions() {
    let mut user = paxos();
    user.retype("promised = n;\n    accepted = { n, value };", "");
    user.open_counterexample();
    let note = caption(&user, "The first effect of the edit");
    assert!(
        note.contains(" has accepted = {n: ") && note.contains(" has accepted = null."),
        "{note}"
    );
}

#[test]
fn a_variable_that_only_one_version_has_is_not_compared_with_a_message() {
    let mut user = paxos();
    user.retype(
        "function receivePrepare(n) {\n  if (n > promised) {\n    promised = n;\n    send(sender, \"Promise\", n, accepted);",
        "let last;\nfunction receivePrepare(n) {\n  if (n > promised) {\n    last = promised = n;\n    send(sender, \"Promise\", n, null);",
    );
    user.open_counterexample();
    let note = caption(&user, "The first effect of the edit");
    assert!(note.contains("With the edit, A has last = "), "{note}");
}

#[test]
fn a_refused_export_blames_an_error_only_if_there_is_one() {
    let mut user = paxos();
    let refusal = |user: &User| user.page.export("html", None, None).err().unwrap();
    user.code(CodeAction::Edited((user.source() + "(").into(), None));
    assert_eq!(
        refusal(&user),
        "the code has not run yet, so try again in a moment"
    );
    user.code(CodeAction::Settle);
    assert_eq!(refusal(&user), "fix the error in the code first");
}

#[test]
fn a_program_with_promises_and_timers_has_a_counterexample_that_plays() {
    let source = include_str!("../../../../tests/programs/samples/await-paxos.js");
    let mut user = with_code(&source.replace("b.n - a.n", "a.n - b.n"));
    user.open_counterexample();
    user.finish();
    assert_eq!(user.violation(), Some("agreement"));
}

#[test]
#[ignore = "slow"]
fn no_check_is_shown_as_passed_while_the_run_violates_a_property() {
    let mut user = paxos();
    user.finish();
    ["A", "B", "C"]
        .into_iter()
        .for_each(|name| user.crash(name));
    for process in ["A", "B", "C"].map(|name| user.id(name)) {
        user.edit(paxos_ui::state::ClusterAction::Do(
            paxos_sim::simulation::Command::Restart { process },
        ));
    }
    user.propose("Q", "z");
    user.play();
    assert_eq!(user.check().0, "contradicted");
    // The check has several stages, each listed with its CSS class first.
    assert!(
        user.page
            .verdict()
            .stages
            .iter()
            .all(|it| it.0 != "passed ok")
    );
}

#[test]
fn a_verdict_names_what_the_cluster_lacks() {
    let mut user = example("one-acceptor");
    user.retype("learn(value)", "learn(disk.first ??= value)");
    let (_, text) = user.check();
    assert!(text.contains("added a second learner, M"), "{text}");
    let mut user = example("first-vote");
    user.remove("L");
    let (_, text) = user.check();
    assert!(text.contains("The cluster has no learners"), "{text}");
}

#[test]
fn playing_a_counterexample_again_keeps_the_authors_note() {
    let mut user = example("one-acceptor");
    user.open_counterexample();
    user.code(CodeAction::Seek(2));
    user.act(Action::Narrate(NarrateAction::Add));
    let mut notes = user.run().narration().unwrap().notes.clone().into_iter();
    let index = notes.position(|it| it.title.is_empty()).unwrap();
    user.act(Action::Narrate(NarrateAction::SetText(
        index,
        "Look here.".into(),
    )));
    user.open_counterexample();
    caption(&user, ": Look here.");
}

#[test]
fn another_cluster_is_not_called_a_counterexample() {
    let mut user = example("one-acceptor");
    user.open_counterexample();
    user.add(Roles::ACCEPTOR);
    assert_eq!(user.captions(), [""; 0]);
}

#[test]
#[ignore = "slow"]
fn a_counterexample_with_five_acceptors_has_no_needless_duplicates() {
    let mut user = paxos();
    user.retype("n >= promised", "true");
    for _ in 0..2 {
        user.add(Roles::ACCEPTOR);
    }
    user.open_counterexample();
    // Each value needs a proposal, and four messages for each of three acceptors.
    assert_eq!(user.run().scenario().script.len(), 2 * (1 + 4 * 3));
}

#[test]
fn the_servers_of_a_log_without_a_status_show_their_variables() {
    let mut user = with_code(
        "let slot = 0; function request(command) { commit(++slot, command); reply(command); }",
    );
    user.open_counterexample();
    let film = user.page.film(true).unwrap();
    assert_eq!(film.still(film.duration()).matches(">slot 1<").count(), 2);
}

#[test]
fn sharing_offers_a_counterexample_until_it_is_shown() {
    let mut user = paxos();
    user.retype("promised = n;\n    accepted", "accepted");
    user.check();
    // The index of the stage of the check that found the counterexample.
    let stage = user.page.unshown_counterexample().unwrap();
    user.code(CodeAction::Play(stage));
    assert_eq!(user.page.unshown_counterexample(), None);
}

#[test]
fn a_card_counts_the_variables_that_have_no_room() {
    let user = with_code(
        "let a, b, c, d, e, f, g, h, i, j, k, l, m;
        function propose() { a = b = c = d = e = f = g = 1; send(acceptors, 'Go'); }
        function receiveGo() { h = i = j = k = l = m = 1; }",
    );
    let film = user.page.film(true).unwrap();
    let still = film.still(film.duration());
    // A card in a video has room for four variables. The fourth is the variable that changed last.
    let expected = [">g<", ">+3 more<", ">m<", ">+2<"];
    assert!(expected.iter().all(|it| still.contains(it)), "{still}");
    assert!(!still.contains(">d<") && !still.contains(">k<"), "{still}");
}

#[test]
fn a_card_has_a_variable_that_the_bug_keeps_from_changing() {
    let user = with_code(
        "let highest = null; const state = { acceptedValue: 0 };
        function propose() { if (false) highest = 1; send(acceptors, 'Go'); }
        function receiveGo() { state.acceptedValue = 1; }",
    );
    let still = user.page.film(true).unwrap().still(0);
    assert_eq!(still.matches(">highest<").count(), 2, "{still}");
    assert!(!still.contains(">s…"), "{still}");
}

#[test]
fn links_follow_the_messages_of_the_program() {
    let user = with_code(
        "function propose(value) { send(learners, 'Go', value); } function receiveGo() {}",
    );
    assert_eq!(
        Active::links(user.run().cluster()),
        [[Roles::PROPOSER, Roles::LEARNER]]
    );
}

#[test]
fn a_fixed_counterexample_can_be_continued() {
    let mut user = suggested_bug();
    user.finish();
    assert!(!user.page.lists_next_actions());
    user.retype("accepted = {", "promised = n;\n    accepted = {");
    let run = user.run();
    let cluster = run.cluster();
    assert!(user.page.lists_next_actions() && cluster.count_under_way() > 0);
    assert!(cluster.under_way().all(|it| Active::is_drawn(cluster, it)));
}

#[test]
fn an_authors_title_follows_to_the_next_counterexample_and_into_its_link() {
    let mut user = suggested_bug();
    user.act(Action::Narrate(NarrateAction::SetTitle("Mine".into())));
    user.retype("n >= promised", "true");
    user.open_counterexample();
    caption(&user, "The violation");
    assert_eq!(user.page.document_with(&user.run()).title, "Mine");
}

#[test]
fn a_link_to_an_answer_keeps_its_exercise_and_replaces_no_saved_answer() {
    let author = example("one-acceptor");
    let link = author.page.document_with(&author.run()).to_link().unwrap();
    let reader = with_document(Document::from_link(&link, false).unwrap());
    let editor = &reader.page.editor;
    assert_eq!(editor.exercise().unwrap().id, "one-acceptor");
    assert_eq!(editor.document.id, "link");
}

#[test]
fn a_stall_is_shown_as_a_violation_until_the_code_changes() {
    for (old, new, headline) in [
        ("n >= promised", "n > promised", "Termination is violated"),
        (
            "round += 1;",
            "if (round) return; round += 1;",
            "Progress is violated",
        ),
    ] {
        let mut user = paxos();
        let original = user.source();
        user.retype(old, new);
        user.open_counterexample();
        caption(&user, "The first effect of the edit");
        let film = user.page.film(true).unwrap();
        assert!(film.still(film.duration()).contains(headline));
        let (broken, captions) = (user.source(), user.captions());
        user.retype(&broken, &original);
        assert_eq!(user.page.forecast().violation, None);
        assert_eq!(user.captions(), [""; 0]);
        user.retype(&original, &broken);
        assert!(user.page.forecast().violation.is_some());
        assert_eq!(user.captions(), captions);
    }
}

#[test]
fn compare_opens_a_counterexample_that_is_not_shown_yet() {
    let mut user = paxos();
    user.retype("promised = n;\n    accepted", "accepted");
    user.check();
    user.act(Action::Compare(CompareAction::AnyRule));
    let comparison = &user.page.side_by_side().unwrap().comparison;
    assert!(comparison.sides[1].standing(usize::MAX).wrong);
}

#[test]
fn compare_names_the_messages_if_only_they_differ() {
    let mut user = paxos();
    user.retype("highest.value :", "highest.n :");
    user.open_counterexample();
    user.act(Action::Compare(CompareAction::AnyRule));
    let comparison = user.page.side_by_side().unwrap().comparison.clone();
    let [before, after] = comparison.parting.clone().unwrap().says.map(Option::unwrap);
    assert!(
        before.contains("Accept(3, \"x\")") && after.contains("Accept(3, 2)"),
        "{before}\n{after}"
    );
    // In the space-time diagram, a message that was held before the runs diverge, and never arrives, ends in the part
    // that both runs share (the trunk).
    let shared_events = comparison.parting.as_ref().unwrap().event;
    let diagram = Diagram::of_events(comparison.sides[1].run.recorded());
    let mut held = diagram
        .strokes()
        .iter()
        .filter(|it| it.fate == Fate::Held && it.sent < shared_events)
        .peekable();
    assert!(held.peek().is_some() && held.all(|it| ends_in_trunk(it, shared_events)));
}

#[test]
fn a_learner_that_counts_by_ballot_has_a_majority_behind_each_value() {
    let mut user = paxos();
    user.retype("round += 1", "round = 1");
    user.open_counterexample();
    user.finish();
    let decisions = user.run().cluster().observer().support.decisions.clone();
    assert_eq!(
        Vec::from_iter(decisions.iter().map(|it| it.supporters.len())),
        [2, 2]
    );
}

#[test]
#[ignore = "slow"]
fn an_edit_that_changes_only_what_is_learned_says_so() {
    let mut user = paxos();
    user.retype(
        "size > acceptors.length / 2) learn",
        "size === acceptors.length) learn",
    );
    user.open_counterexample();
    let note = caption(&user, "The first effect of the edit");
    assert!(
        note.contains("L learns \"x\"; with it, L sends and learns nothing"),
        "{note}"
    );
}

#[test]
fn the_note_of_an_exception_is_one_sentence() {
    let mut user = with_code("function propose() { throw new Error('no'); }");
    user.open_counterexample();
    let note = caption(&user, "The violation");
    assert!(note.ends_with("Error: no."), "{note}");
}

#[test]
fn playback_stops_at_a_violation_and_the_caption_names_it() {
    let mut user = with_code(
        "function propose(value) { send(learners, 'Learn', value); send(acceptors, 'Echo', 9); }
         function receiveLearn(value) { learn(value); }
         function receiveEcho(left) { if (left > 0) send(sender, 'Echo', left - 1); }",
    );
    user.play();
    assert_eq!(user.violation(), Some("agreement"));
    let stopped = user.time();
    let caption = {
        let run = user.run();
        run.milestone_caption(&Active::names(&run.scenario().setup, run.cluster()))
    };
    assert!(
        caption.as_ref().unwrap().contains("receiveLearn"),
        "{caption:?}"
    );
    user.play();
    assert!(user.time() > stopped);
}
