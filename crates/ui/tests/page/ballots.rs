//! Tests when the page shows the ballot table, which lists the promises and votes of each acceptor by ballot.

use paxos_sim::simulation::{Millis, Roles};
use paxos_ui::state::{Action, OpenAction, TimeAction, ViewAction};

use crate::user::User;

#[test]
fn in_the_sandbox_the_table_appears_with_the_second_ballot_and_stays_on_rewinding() {
    let mut user = User::open("");
    user.act(Action::Open(OpenAction::Sandbox));
    user.add(Roles::PROPOSER);
    user.play();
    assert!(user.chosen().is_some() && !user.page.shows_ballots());
    user.propose("Q", "World");
    assert!(user.page.shows_ballots());
    user.act(Action::Time(TimeAction::Seek(Millis(0))));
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
