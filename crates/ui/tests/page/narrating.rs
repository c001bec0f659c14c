//! Tests writing notes (captions that are attached to events) on a run, and that share links, files and embeds preserve
//! them.
//!
//! A run's narration is its notes and title, and the events at which it is trimmed to start and end. `Run::beats` lists
//! the notes whose events happen, in order. Commentary is the automatic caption that is shown between notes.

use paxos_scenario::history::{Run, Session};
use paxos_scenario::scenario::{Subject, limits};
use paxos_sim::simulation::Millis;
use paxos_ui::state::{Action, LessonAction, NarrateAction, OpenAction, TeachAction, TimeAction};
use paxos_view::export::{Figure, Format, export, figure};

use crate::user::User;

fn narrate(user: &mut User, action: NarrateAction) {
    user.act(Action::Narrate(action));
}

fn seek(user: &mut User, time: u64) {
    user.act(Action::Time(TimeAction::RunTo(Millis(time))));
}

/// Goes to the step at which a value is first chosen.
fn seek_to_choice(user: &mut User) {
    seek(user, 0);
    while user.run().cluster().chosen().is_none() {
        user.step();
    }
}

/// Adds a note with this text at the current moment.
fn add(user: &mut User, text: &str) {
    narrate(user, NarrateAction::Add);
    let index = user.page.notes.selected.unwrap();
    narrate(user, NarrateAction::SetText(index, text.into()));
}

/// Returns the text of each note, without its heading, in the order in which they are shown.
fn captions(run: &Run) -> Vec<String> {
    let timed_notes = run.beats().iter();
    timed_notes
        .map(|timed_note| run.stops().captions[timed_note.note][1].clone())
        .collect()
}

/// Plays a run in which the user crashes C, and "Hello" is still chosen.
fn own_run() -> User {
    let mut user = User::open("scenario=hello");
    seek(&mut user, 10);
    user.crash("C");
    user.play();
    user
}

fn narrated_run() -> User {
    let mut user = own_run();
    seek_to_choice(&mut user);
    add(&mut user, "Two of three suffice.");
    seek(&mut user, 10);
    add(&mut user, "C is gone.");
    narrate(&mut user, NarrateAction::SetTitle("One crash".into()));
    user
}

const NOTES: [&str; 2] = ["C is gone.", "Two of three suffice."];

#[test]
fn a_note_starts_with_the_sentence_of_its_event() {
    let mut user = own_run();
    seek_to_choice(&mut user);
    narrate(&mut user, NarrateAction::Add);
    let captions = captions(&user.run());
    assert!(captions[0].contains("“Hello” is chosen"), "{captions:?}");
    assert_eq!(user.run().beats()[0].steps, user.run().cursor().steps);
}

#[test]
fn every_edit_is_undone_and_redone() {
    let mut user = narrated_run();
    seek(&mut user, 100);
    for action in [
        NarrateAction::Add,
        NarrateAction::SetText(0, "Other words".into()),
        NarrateAction::SetHeading(0, "Heading".into()),
        NarrateAction::Point(0, Some(Subject::Process("A".into()))),
        NarrateAction::Move(1),
        NarrateAction::TrimStart(true),
        NarrateAction::TrimStart(false),
        NarrateAction::TrimEnd(true),
        NarrateAction::SetTitle("Another title".into()),
        NarrateAction::Delete(0),
    ] {
        let before = user.page.narration();
        narrate(&mut user, action.clone());
        let after = user.page.narration();
        assert_ne!(before, after, "{action:?}");
        user.undo();
        assert_eq!(user.page.narration(), before, "{action:?}");
        user.redo();
        assert_eq!(user.page.narration(), after, "{action:?}");
    }
}

#[test]
fn typing_in_one_field_is_one_edit() {
    let mut user = narrated_run();
    for text in ["a", "ab", "abc"] {
        narrate(&mut user, NarrateAction::SetText(1, text.into()));
    }
    user.undo();
    assert_eq!(captions(&user.run()), NOTES);
}

#[test]
fn a_text_beyond_the_limit_is_refused() {
    let mut user = narrated_run();
    let long = "x".repeat(limits::TEXT + 1);
    narrate(&mut user, NarrateAction::SetText(0, long));
    assert_eq!(captions(&user.run()), NOTES);
    assert!(user.page.feedback.notices[0].text.contains("limit is 2000"));
}

#[test]
fn a_note_whose_event_no_longer_happens_is_flagged_and_returns() {
    let mut user = narrated_run();
    seek(&mut user, 20);
    user.crash("B");
    assert_eq!(captions(&user.run()), NOTES[..1]);
    assert_eq!(user.run().story().left_out.len(), 1);
    assert_eq!(user.page.narration().unwrap().notes.len(), 2);
    user.undo();
    assert_eq!(captions(&user.run()), NOTES);
}

#[test]
fn a_note_follows_its_event_through_a_rename_and_another_cluster() {
    let mut user = narrated_run();
    let before = user.run().beats()[1].steps;
    user.rename("C", "third");
    assert_eq!(captions(&user.run()), NOTES);
    user.add(paxos_sim::simulation::Roles::ACCEPTOR);
    user.play();
    let run = user.run();
    let choice = run
        .beats()
        .iter()
        .find(|timed_note| timed_note.note == 0)
        .unwrap();
    assert!(choice.steps > before, "a larger quorum takes more steps");
}

#[test]
fn notes_travel_in_links_sessions_and_files() {
    let mut user = narrated_run();
    narrate(&mut user, NarrateAction::TrimStart(true));
    let run = user.run().clone();
    let linked = Run::from_link(&run.to_link()).unwrap();
    let saved = Session::restore(&user.page.session.borrow().save()).unwrap();
    let file = export(Format::Scenario, &run.played().unwrap()).unwrap();
    let mut other = User::open("");
    let files = vec![("run.json".into(), Ok(file[0].text.clone()))];
    other.act(Action::Open(OpenAction::Files { files, left: 0 }));
    for copy in [&linked, saved.run(), &other.run()] {
        assert_eq!(captions(copy), NOTES);
        assert_eq!(
            (copy.title(), copy.stops().start),
            ("One crash", run.stops().start)
        );
    }
}

#[test]
fn opening_something_else_keeps_the_notes() {
    let mut user = User::open("scenario=hello");
    add(&mut user, "Mine");
    user.open_scenario("duel");
    assert_eq!(user.page.narration(), None);
    user.undo();
    assert!(captions(&user.run()).contains(&"Mine".into()));
}

#[test]
fn the_notes_of_every_lesson_become_editable() {
    for (id, _) in paxos_scenario::scenario::BUILT_IN {
        let mut user = User::open(&format!("scenario={id}"));
        let steps =
            |run: &Run| Vec::from_iter(run.beats().iter().map(|timed_note| timed_note.steps));
        let mut before = (captions(&user.run()), steps(&user.run()));
        // A lesson's closing suggestion of what to try does not become an editable note.
        if user.run().ends_with_suggestion() {
            before.0.pop();
            before.1.pop();
        }
        narrate(&mut user, NarrateAction::SetTitle("Mine".into()));
        if !before.0.is_empty() {
            assert_eq!((captions(&user.run()), steps(&user.run())), before, "{id}");
        }
    }
}

/// Pages through the run in presentation mode, and returns the note that is shown after each key press.
fn present(user: &mut User) -> Vec<String> {
    user.act(Action::Teach(TeachAction::SetQuiz(false)));
    user.act(Action::Teach(TeachAction::Present(true)));
    let mut read = Vec::new();
    while let Some(action) = user.page.presentation_key("PageDown") {
        user.act(action);
        user.settle();
        let run = user.run();
        read.push(captions(&run)[user.page.shown_note(&run).unwrap()].clone());
    }
    read
}

#[test]
fn the_next_key_presents_the_users_own_run() {
    assert_eq!(present(&mut narrated_run()), NOTES);
    let mut user = own_run();
    let read = present(&mut user).join(" ");
    assert!(
        read.contains("C crashes") && read.contains("is chosen"),
        "{read}"
    );
    user.act(Action::Teach(TeachAction::Present(false)));
    assert_eq!(user.page.narration(), None);
}

#[test]
fn a_quiz_has_questions_about_the_users_own_run() {
    let mut user = User::open("scenario=late-proposer");
    seek(&mut user, 400);
    user.crash("L");
    user.play();
    user.act(Action::Teach(TeachAction::Present(true)));
    while user.page.teaching.asked.is_none() {
        user.act(
            user.page
                .presentation_key("PageDown")
                .expect("a question comes before the end"),
        );
        user.settle();
    }
    assert!(user.page.is_narrated());
}

#[test]
fn an_embed_plays_the_trimmed_run_and_replays_it() {
    let mut author = narrated_run();
    narrate(&mut author, NarrateAction::TrimStart(true));
    seek_to_choice(&mut author);
    narrate(&mut author, NarrateAction::TrimEnd(true));
    let (start, end) = (author.run().stops().start, author.run().stops().end);
    let mut reader = User::open("embed");
    reader.act(Action::Open(OpenAction::Link(author.run().to_link())));
    for _ in 0..2 {
        assert_eq!(Some(reader.run().cursor()), start);
        assert_eq!(captions(&reader.run()), NOTES);
        reader.act(Action::Lesson(LessonAction::Begin));
        reader.settle();
        assert_eq!(Some(reader.run().cursor()), end);
        reader.act(Action::Time(TimeAction::Restart));
    }
}

#[test]
fn an_embed_of_a_shared_run_starts_over_with_the_commands_of_its_author() {
    let (author, mut reader) = (own_run(), User::open("embed"));
    reader.act(Action::Open(OpenAction::Link(author.run().to_link())));
    assert_eq!(reader.run().cursor(), author.run().cursor());
    assert!(!reader.page.is_changed_by_reader(&reader.run()));
    reader.crash("A");
    assert!(reader.page.is_changed_by_reader(&reader.run()));
    reader.act(Action::Time(TimeAction::Restart));
    assert!(!reader.page.is_changed_by_reader(&reader.run()));
    assert_eq!(reader.run().cursor().steps, 0);
    assert!(reader.run().commands().eq(author.run().commands()));
}

#[test]
fn a_live_cluster_is_too_long_for_a_figure_until_it_is_trimmed() {
    let mut user = User::open("scenario=live-cluster");
    seek(&mut user, 30_000);
    let export = |user: &User| figure(&user.run().completed().played().unwrap(), None);
    assert!(export(&user).unwrap_err().to_string().contains("too long"));
    add(&mut user, "The end");
    seek(&mut user, 29_500);
    narrate(&mut user, NarrateAction::TrimStart(true));
    assert!(export(&user).unwrap().text.contains("The end</li>"));
}

#[test]
fn in_the_editor_a_pointer_applies_only_at_its_own_moment() {
    let mut user = narrated_run();
    narrate(
        &mut user,
        NarrateAction::Point(1, Some(Subject::Process("C".into()))),
    );
    assert_eq!(user.page.subject_of_caption(&user.run()).len(), 1);
    user.step();
    assert_eq!(user.page.subject_of_caption(&user.run()), []);
}

/// Returns the time and the HTML of each caption between the stops of the run's figure.
fn remarks(user: &User) -> Vec<(u64, String)> {
    let figure = Figure::of(&user.run().played().unwrap(), None, false).unwrap();
    let drawing: serde_json::Value = serde_json::from_str(figure.drawing()).unwrap();
    let remarks = drawing["remarks"].as_array().unwrap().iter();
    Vec::from_iter(remarks.map(|remark| {
        (
            remark["from"].as_u64().unwrap(),
            remark["html"].as_str().unwrap().to_owned(),
        )
    }))
}

#[test]
fn a_figure_with_a_late_note_narrates_the_run_from_its_start() {
    let mut user = User::open("scenario=duel");
    seek(&mut user, 10);
    user.crash("C");
    seek(&mut user, 1_500);
    add(&mut user, "Late.");
    assert_eq!(
        figure(&user.run().played().unwrap(), None).unwrap().note,
        None
    );
    let remarks = remarks(&user);
    assert_eq!(remarks[0].0, 0);
    assert!(
        remarks
            .iter()
            .any(|(_, html)| html.contains("C</bdi> crashes"))
    );
}

#[test]
fn add_note_selects_a_lessons_own_note_for_the_moment() {
    let mut user = User::open("scenario=hello");
    let first = captions(&user.run())[0].clone();
    narrate(&mut user, NarrateAction::Add);
    let narration = user.page.narration().unwrap();
    assert_eq!(
        narration.notes[user.page.notes.selected.unwrap()].text,
        first
    );
}

#[test]
fn the_run_narrates_itself_before_and_between_notes_unless_the_author_declines() {
    let mut user = own_run();
    seek(&mut user, 60);
    add(&mut user, "Nothing is chosen.");
    let commentary = |user: &mut User, time| {
        seek(user, time);
        user.page.commentary(&user.run())
    };
    assert!(commentary(&mut user, 20).unwrap().contains("C crashes"));
    assert_eq!(commentary(&mut user, 60), None);
    seek_to_choice(&mut user);
    assert!(
        user.page
            .commentary(&user.run())
            .unwrap()
            .contains("is chosen")
    );
    narrate(&mut user, NarrateAction::SetCommentary(false));
    assert_eq!(user.page.commentary(&user.run()), None);
}

#[test]
fn playback_continues_after_an_authors_last_note() {
    let mut user = own_run();
    seek(&mut user, 60);
    add(&mut user, "Nothing is chosen.");
    seek(&mut user, 0);
    user.act(Action::Screen(paxos_ui::state::ScreenAction::Enter(
        paxos_ui::state::Screen::Lesson,
    )));
    user.play();
    assert_eq!(user.learned().as_deref(), Some("Hello"));
}

#[test]
fn a_figure_leaves_time_to_read_long_commentary() {
    let mut user = own_run();
    seek(&mut user, 20);
    add(&mut user, "C is down.");
    let remarks = remarks(&user);
    let long = remarks
        .iter()
        .position(|(_, text)| text.starts_with("<bdi translate='no'>P</bdi> has promises"))
        .unwrap();
    assert!(remarks[long + 1].0 - remarks[long].0 > 3_000);
}

#[test]
fn a_note_from_another_branch_is_flagged_until_its_author_confirms_it() {
    let mut user = own_run();
    seek_to_choice(&mut user);
    add(&mut user, "Nothing has failed.");
    seek(&mut user, 20);
    user.crash("L");
    user.play();
    let linked = Run::from_link(&user.run().to_link()).unwrap();
    for run in [&linked, &*user.run()] {
        assert_eq!(run.stops().from_other_branch, [0]);
        assert!(captions(run)[0].starts_with("Nothing has failed. (⚠"));
    }
    narrate(&mut user, NarrateAction::Select(0));
    narrate(&mut user, NarrateAction::Move(0));
    assert_eq!(captions(&user.run()), ["Nothing has failed."]);
}
