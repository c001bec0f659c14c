//! Tests that the wording of notes, comments and ids changes nothing else.

use paxos_program::playground::violated_by;
use paxos_ui::state::program::{CodeAction, Document};
use paxos_ui::state::{Action, Lessons, NarrateAction};

use crate::counterexamples::suggested_bug;
use crate::protocol::{catalog, example, paxos, with_document};
use crate::user::User;

fn add_comment(user: &mut User) {
    let comment = "// TODO: use servers.length, disk.x, setTimeout(f), learn(v) and function request(c) { reply(c) }";
    user.code(CodeAction::Edited(
        format!("{}\n{comment}\n", user.source()).into(),
        None,
    ));
    user.code(CodeAction::Settle);
}

/// Returns the user's program as it opens from storage and from a link.
fn reopened(user: &User) -> [User; 2] {
    let link = user.page.document_with(&user.run()).to_link().unwrap();
    [
        Document::parse("my-1", &user.page.document().to_json()).unwrap(),
        Document::from_link(&link, false).unwrap(),
    ]
    .map(with_document)
}

#[test]
fn a_rewritten_note_survives_edits_of_the_code() {
    let mut user = suggested_bug();
    let last = user.page.narration().unwrap().notes.len() - 1;
    user.act(Action::Narrate(NarrateAction::Select(last)));
    user.act(Action::Narrate(NarrateAction::SetText(
        last,
        "My own words.".into(),
    )));
    let captions = user.captions();
    assert_eq!(captions[last], "The violation: My own words.");
    for mut user in reopened(&user).into_iter().chain([user]) {
        add_comment(&mut user);
        assert_eq!(user.captions(), captions);
        let open = user
            .page
            .notes
            .selected
            .map(|index| user.page.narration().unwrap().notes[index].text.clone());
        assert!(open.is_none_or(|text| text == "My own words."));
        user.retype("accepted = {", "promised = n;\n    accepted = {");
        let own = user.page.own_narration().unwrap().notes;
        assert_eq!(
            Vec::from_iter(own.iter().map(|note| &note.text)),
            ["My own words."]
        );
    }
}

#[test]
fn of_notes_without_an_origin_only_exact_copies_count_as_generated() {
    let user = suggested_bug();
    let mut narration = user.page.narration().unwrap();
    narration
        .notes
        .iter_mut()
        .for_each(|note| (note.origin, note.history) = Default::default());
    narration.notes[0].text = "My own words.".into();
    user.page
        .session
        .borrow_mut()
        .run_mut()
        .set_narration(Some(narration.clone()));
    for user in reopened(&user) {
        assert_eq!(
            user.page.own_narration().unwrap().notes,
            narration.notes[..1]
        );
    }
}

#[test]
fn a_comment_changes_no_examples_run_notes_or_checks() {
    let catalog = catalog();
    for entry in catalog.examples.iter().chain(&catalog.bugs) {
        let mut user = example(&entry.id);
        let observe = |user: &User| {
            (
                user.processes(),
                user.captions(),
                user.job().unwrap().1["options"].clone(),
            )
        };
        let before = observe(&user);
        add_comment(&mut user);
        assert_eq!(observe(&user), before, "{}", entry.id);
    }
}

#[test]
fn a_comment_does_not_shrink_the_tested_cluster() {
    let mut user = example("raft");
    user.retype("count > servers.length / 2", "count >= 3");
    add_comment(&mut user);
    user.test_briefly(3_000);
    let (_, background) = user.job().unwrap();
    assert_eq!(background["options"]["steps"], 500_000);
    assert!(background["options"]["servers"].is_null());
}

#[test]
fn an_id_does_not_make_a_run_a_counterexample() {
    let mut file: serde_json::Value =
        serde_json::from_str(&paxos().page.export("scenario", None, None).unwrap().text).unwrap();
    file["id"] = "violates-agreement".into();
    let user = with_document(Document::of_file("mine.json", &file.to_string(), false).unwrap());
    for user in reopened(&user).into_iter().chain([user]) {
        assert_eq!(violated_by(&user.run()), None);
    }
}

#[test]
fn playing_a_counterexample_says_where_the_users_notes_are() {
    let mut user = paxos();
    user.code(CodeAction::Seek(9));
    user.act(Action::Narrate(NarrateAction::Add));
    user.retype("promised = n;\n    accepted", "accepted");
    user.open_counterexample();
    assert!(user.has_notice("Your notes are saved"));
    let [mut saved, _] = reopened(&user);
    saved.show_run(1);
    assert_eq!(saved.page.own_narration().unwrap().notes.len(), 1);
}

#[test]
fn generated_notes_are_flagged_on_another_branch() {
    let mut user = suggested_bug();
    assert!(user.run().stops().from_other_branch.is_empty());
    user.code(CodeAction::Seek(3));
    user.crash("Q");
    user.finish();
    assert!(!user.run().stops().from_other_branch.is_empty());
}
