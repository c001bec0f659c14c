//! Tests that a run's text and its notes are one document: no word that is typed into either gets lost.

use paxos_scenario::scenario::text::{EMPTY_NOTE, EXAMPLE};
use paxos_sim::protocol::Mutation;
use paxos_sim::simulation::Millis;
use paxos_ui::state::{
    Action, ClusterAction, DeliveryAction, NarrateAction, OpenAction, Tab, TimeAction, ViewAction,
};

use crate::dice::Dice;
use crate::seeds::seeds;
use crate::user::User;

const LOG: &str = "protocol multi-paxos\nservers S1 S2 S3\nS1 proposes a\nS1 prepare -> all\nS1 accept -> S1 S2\n";

fn open(script: &str) -> User {
    let mut user = User::open("");
    user.act(Action::Open(OpenAction::Script(script.into())));
    user
}

/// Returns what the Text panel shows.
fn text(user: &User) -> String {
    user.page
        .source()
        .map_or_else(|| user.page.as_text().unwrap(), |typed| typed.to_string())
}

fn type_text(user: &mut User, text: String, line: usize) {
    user.act(Action::View(ViewAction::ShowTab(Tab::Text)));
    user.act(Action::Open(OpenAction::Edited(text, line)));
}

/// Presses Add note, and types at the end of the field that gets the focus.
fn add_note(user: &mut User, words: &str) {
    if user.page.takes_notes_as_text() {
        user.act(Action::Open(OpenAction::Annotated));
        let (empty, typed) = (format!("{EMPTY_NOTE}\n"), format!("{EMPTY_NOTE}{words}\n"));
        return type_text(user, text(user).replace(&empty, &typed), 1);
    }
    user.act(Action::Narrate(NarrateAction::Add));
    let index = user.page.notes.selected.unwrap();
    let old = user.page.narration().unwrap().notes[index].text.clone();
    for typed in [&words[..1], words] {
        user.act(Action::Narrate(NarrateAction::SetText(
            index,
            format!("{old} {typed}"),
        )));
    }
}

fn text_panel(is_open: bool) -> ViewAction {
    if is_open {
        ViewAction::ShowTab(Tab::Text)
    } else {
        ViewAction::ClosePanel
    }
}

#[test]
fn a_note_is_one_more_line_whether_text_is_open_or_closed() {
    for is_open in [true, false] {
        let mut user = open(EXAMPLE);
        user.act(Action::Lesson(user.page.jump_to_line(4).unwrap()));
        user.act(Action::View(text_panel(is_open)));
        add_note(&mut user, "Three promises.");
        let text = text(&user);
        let mut lines = Vec::from_iter(text.lines());
        assert!(lines.remove(4).ends_with(" Three promises."), "{text}");
        assert_eq!(lines, Vec::from_iter(EXAMPLE.lines()));
    }
}

#[test]
fn a_script_that_is_continued_by_hand_keeps_its_notes_and_comments() {
    let script = format!("# A comment.\n{EXAMPLE}");
    let mut user = open(&script);
    user.act(Action::Time(TimeAction::RunTo(Millis(1_000))));
    user.act(Action::Delivery(DeliveryAction::Manual));
    user.crash("S2");
    assert_eq!(text(&user), script + "crash S2\n");
    let notes = user.run().notes_of_text().unwrap().notes;
    assert!(
        notes[3].text.starts_with("Only S3") && notes[7].text.starts_with("S2 crashes"),
        "{notes:?}"
    );
}

#[test]
fn notes_stay_with_their_actions_after_an_earlier_crash_or_another_rule() {
    let changes: [fn(&mut User); 2] = [
        |user| user.crash("S2"),
        |user| user.edit(ClusterAction::SetMutation(Mutation::Amnesia.into(), true)),
    ];
    for change in changes {
        let mut user = open(EXAMPLE);
        user.act(Action::Lesson(user.page.jump_to_line(4).unwrap()));
        assert!(!user.run().has_left_its_script());
        change(&mut user);
        assert!(user.run().has_left_its_script());
        let text = text(&user);
        assert!(text.starts_with("title: Not chosen, but seen\n"), "{text}");
        assert!(
            text.contains("\nS1 accept -> S3\nnote: Only S3 has voted"),
            "{text}"
        );
        let narration = user.run().notes_of_text().unwrap();
        assert!(
            narration
                .notes
                .iter()
                .any(|note| note.text.starts_with("Only S3"))
        );
    }
}

#[test]
fn what_happens_after_the_last_note_is_published_with_captions() {
    let mut user = open(EXAMPLE);
    user.act(Action::View(ViewAction::ClosePanel));
    user.act(Action::Time(TimeAction::RunTo(Millis(1_000))));
    add_note(&mut user, "The end.");
    user.crash("S2");
    let notes = user.run().notes_of_text().unwrap().notes;
    assert!(
        notes[6].text.ends_with("The end.") && notes[7].text.starts_with("S2 crashes"),
        "{notes:?}"
    );
}

#[test]
fn a_new_note_does_not_replace_a_typed_one() {
    let mut user = open(EXAMPLE);
    user.act(Action::Lesson(user.page.jump_to_line(5).unwrap()));
    user.act(Action::View(ViewAction::ClosePanel));
    user.act(Action::Narrate(NarrateAction::Add));
    user.act(Action::Narrate(NarrateAction::SetText(
        user.page.notes.selected.unwrap(),
        "More.".into(),
    )));
    assert_eq!(
        text(&user),
        EXAMPLE.replace("yet.\n", "yet.\nnote: More.\n")
    );
}

#[test]
fn no_sequence_of_edits_loses_a_word() {
    for seed in seeds(300) {
        let mut dice = Dice(seed);
        let mut user = open([EXAMPLE, LOG][seed as usize % 2]);
        let mut words = Vec::new();
        for step in 0..14 {
            let word = format!("word{step}!");
            match dice.below(10) {
                0..=2 => {
                    let mut lines = Vec::from_iter(text(&user).lines().map(String::from));
                    let place = dice.below(lines.len() as u64 + 1) as usize;
                    lines.insert(
                        place,
                        format!(
                            "{} {word}",
                            ["note:", "note:", "#", "oops"][dice.below(4) as usize]
                        ),
                    );
                    type_text(&mut user, lines.join("\n"), place + 1);
                    words.push(word);
                }
                3 | 4 => {
                    add_note(&mut user, &word);
                    words.push(word);
                }
                5 => user.act(Action::View(text_panel(dice.below(2) == 0))),
                6 => user.act(Action::Time(TimeAction::RunTo(Millis(dice.below(500))))),
                7 => user.act(Action::Delivery(DeliveryAction::Manual)),
                8 => user.crash(["S1", "S2"][dice.below(2) as usize]),
                _ => {
                    let possible = user.run().cluster().possible();
                    if let Some(command) = possible.get(dice.below(4) as usize) {
                        user.edit(ClusterAction::Do(command.clone()));
                    }
                }
            }
            let text = text(&user);
            assert!(
                words.iter().all(|word| text.contains(word)),
                "seed {seed}, step {step}: {words:?}\n{text}"
            );
        }
    }
}
