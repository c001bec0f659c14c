//! Tests that a reload shows what the user last saw, although the URL still names what was opened first.

use std::rc::Rc;

use paxos_scenario::history::Session;
use paxos_ui::state::{
    Action, HistoryAction, HistoryEntry, NarrateAction, Offer, OpenAction, Page, Screen, UserInput,
};
use paxos_view::view::address::{self, Wanted};

use crate::user::User;

/// Simulates a reload, in which the page starts from its saved session and the browser's history entry. `wanted` holds
/// the URL's parameters. The function first asserts its precondition: the page must be in a state in which a reload
/// restores the session rather than opening the URL again.
fn reload(user: &mut User, wanted: &Wanted) {
    assert!(
        user.page
            .has_left_url(&wanted.scenario.id, wanted.link.is_some())
    );
    let session = Session::restore(&user.page.session.borrow().save()).unwrap();
    let entry = HistoryEntry {
        screen: user.page.screen,
        run: user.run().id(),
        scenario: user.page.scenario().id.clone(),
        challenge: String::new(),
    };
    // The closure says whether the user prefers reduced motion.
    user.page = Rc::new(Page::reloaded(wanted, session, Some(&entry), || false));
}

#[test]
fn edits_to_a_link_survive_a_reload() {
    let mut user = User::open("scenario=duel");
    user.crash("A");
    let wanted = Wanted {
        link: Some(user.run().to_link()),
        ..Wanted::first()
    };
    user.page = Rc::new(Page::open(&wanted, None, || false));
    user.crash("B");
    let seen = user.events();
    reload(&mut user, &wanted);
    assert_eq!((user.events(), user.runs()), (seen, 1));
}

#[test]
fn the_next_lesson_survives_a_reload() {
    for parameter in [
        ("scenario", "hello"),
        ("goal", paxos_scenario::goals::GOALS[0].id),
    ] {
        let wanted = address::read(vec![(parameter.0.into(), parameter.1.into())]);
        let mut user = User::open(&format!("{}={}", parameter.0, parameter.1));
        user.act(Action::Open(OpenAction::Next("duel")));
        reload(&mut user, &wanted);
        assert_eq!(
            (&*user.page.scenario().id, user.page.screen),
            ("duel", Screen::Lesson)
        );
        assert!(user.page.challenge.is_none());
    }
    assert!(
        !User::open("scenario=hello")
            .page
            .has_left_url("hello", false)
    );
}

#[test]
fn a_file_that_goes_to_the_code_editor_leaves_no_session_to_save() {
    let mut user = User::open("");
    let (edits, program) = (user.page.edits, "function propose() {}".into());
    user.act(Action::Open(OpenAction::Import(UserInput::Text(program))));
    assert_eq!(user.page.edits, edits);
}

#[test]
fn notes_on_a_lesson_join_the_saved_session_and_are_offered_on_the_next_visit() {
    let visit = |saved: &User| {
        let mut user = User::open("scenario=duel");
        let session = Session::restore(&saved.page.session.borrow().save()).unwrap();
        Rc::make_mut(&mut user.page).include_saved(session);
        user
    };
    let mut earlier = User::open("");
    earlier.crash("A");

    let mut user = visit(&earlier);
    assert_eq!((user.runs(), &*user.page.scenario().id), (2, "duel"));
    user.step();
    assert!(!user.page.history.has_work && user.page.feedback.notices.is_empty());
    assert!(!user.page.has_left_url("duel", false));
    user.act(Action::Narrate(NarrateAction::Add));
    user.act(Action::Narrate(NarrateAction::SetText(0, "Mine".into())));
    assert!(user.page.history.has_work);

    let mut user = visit(&user);
    assert!(!user.page.is_narrated());
    let Offer::Notes(run) = user.page.feedback.notices[0].offers else {
        panic!("the notes are offered");
    };
    user.act(Action::History(HistoryAction::ShowRun(run)));
    assert_eq!(user.page.narration().unwrap().notes[0].text, "Mine");
    user.show_run(0);
    assert!(user.sees("A crashes"));
}
