//! Tests when the page shows the ballot table, which lists the promises and votes of each acceptor by ballot.

use paxos_scenario::history::{Run, Session};
use paxos_scenario::scenario::Authoring;
use paxos_sim::simulation::Roles;
use paxos_ui::state::{Action, LessonAction, NarrateAction, OpenAction, TimeAction, ViewAction};
use paxos_view::export::{Figure, Film, Format, export};

use crate::user::User;

#[test]
fn in_the_sandbox_the_table_never_appears_by_itself() {
    let mut user = User::open("");
    user.act(Action::Open(OpenAction::Sandbox));
    user.add(Roles::PROPOSER);
    user.play();
    assert!(user.chosen().is_some() && !user.page.shows_ballots());
    user.propose("Q", "World");
    assert!(!user.page.shows_ballots());
    user.act(Action::Time(TimeAction::Restart));
    assert!(!user.page.shows_ballots());
    user.act(Action::View(ViewAction::ShowBallots(true)));
    user.add(Roles::ACCEPTOR);
    assert!(user.page.shows_ballots());
}

#[test]
fn a_lesson_or_an_embed_with_two_ballots_has_the_table_from_its_start() {
    for (id, is_shown) in [
        ("first-vote-wins", false),
        ("hello", false),
        ("late-proposer", true),
        ("log-gap", false),
    ] {
        let mut user = User::open("");
        user.act(Action::Open(OpenAction::BuiltIn(id)));
        assert_eq!(user.page.shows_ballots(), is_shown, "{id}");
        assert_eq!(
            User::open(&format!("embed&scenario={id}"))
                .page
                .shows_ballots(),
            is_shown,
            "{id}"
        );
    }
}

#[test]
fn the_users_choice_lasts_until_another_scenario_opens() {
    let mut user = User::open("scenario=hello");
    for is_shown in [true, false] {
        user.act(Action::View(ViewAction::ShowBallots(is_shown)));
        user.step();
        assert_eq!(user.page.shows_ballots(), is_shown);
    }
    user.act(Action::Open(OpenAction::BuiltIn("why-promise")));
    assert!(user.page.shows_ballots());
}

#[test]
fn links_sessions_files_and_pictures_keep_the_authors_choice() {
    for (id, is_on) in [
        ("hello", true),
        ("hello", false),
        ("late-proposer", true),
        ("late-proposer", false),
    ] {
        let mut user = User::open(&format!("scenario={id}"));
        user.act(Action::View(ViewAction::ShowBallots(is_on)));
        user.play();
        let session = user.page.session.borrow();
        let linked = Run::from_link(&session.run().to_link()).unwrap();
        assert!(linked.is_lesson() && linked.shows_table() == is_on, "{id}");
        assert_eq!(
            Session::restore(&session.save())
                .unwrap()
                .run()
                .shows_table(),
            is_on
        );
        let played = linked.played().unwrap();
        let file = export(Format::Scenario, &played).unwrap().remove(0).text;
        assert_eq!(
            Authoring::parse(&file).unwrap().table,
            (is_on == (id == "hello")).then_some(is_on)
        );
        let pictures = [
            Figure::of(&played, None, false)
                .unwrap()
                .drawing()
                .replace("\\u003c", "<"),
            Film::of("gif", &played, usize::MAX).unwrap().animated(),
            export(Format::Svg, &played).unwrap().remove(0).text,
        ];
        assert_eq!(
            pictures.map(|picture| picture.contains(">◆ chosen<")),
            [is_on; 3],
            "{id}"
        );
    }
}

#[test]
fn a_caption_about_the_table_brings_it_forward_until_the_reader_turns_away() {
    let mut user = User::open("embed&scenario=late-proposer");
    let mut in_front = Vec::new();
    for note in [4, 5, 6, 5] {
        user.act(Action::Lesson(LessonAction::GoTo(note)));
        user.settle();
        in_front.push(user.page.are_ballots_in_front());
    }
    assert_eq!(in_front, [false, true, false, true]);
    user.act(Action::View(ViewAction::TurnToBallots(false)));
    assert!(!user.page.are_ballots_in_front());
}

#[test]
fn a_note_that_points_at_the_table_does_so_in_a_link_a_file_and_a_figure() {
    let mut user = User::open("scenario=late-proposer");
    user.act(Action::Narrate(NarrateAction::Edit(true)));
    user.act(Action::Narrate(NarrateAction::PointAtTable(1)));
    user.play();
    let run = Run::from_link(&user.page.session.borrow().run().to_link()).unwrap();
    assert_eq!(
        Vec::from_iter((0..6).filter(|&note| run.is_about_table(note))),
        [1, 5]
    );
    assert_eq!(
        Authoring::parse(&run.authoring().to_json(run.scenario()))
            .unwrap()
            .narration
            .as_ref(),
        run.narration()
    );
    assert_eq!(
        Figure::of(&run.played().unwrap(), None, false)
            .unwrap()
            .drawing()
            .matches("\"table\":true")
            .count(),
        2
    );
}
