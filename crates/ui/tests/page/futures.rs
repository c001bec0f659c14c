//! Tests picking a value that can still be chosen.

use paxos_sim::protocol::Mutation;
use paxos_ui::state::{Action, ClusterAction, TimeAction};

use crate::user::User;

/// Opens the lesson at the moment in which tea and coffee are left.
fn with_two_values() -> User {
    let mut user = User::open("scenario=still-possible");
    user.act(Action::Time(TimeAction::Play));
    user.wait_until("C has voted", |user| user.time() >= 380);
    user.act(Action::Time(TimeAction::Pause));
    user
}

fn chosen(user: &User) -> Option<String> {
    let run = user.run();
    let value = run.cluster().chosen()?.value;
    Some(run.cluster().text(value).to_string())
}

#[test]
fn a_picked_value_wins_on_a_branch_and_one_undo_returns() {
    for value in ["tea", "coffee"] {
        let mut user = with_two_values();
        let before = user.run().cursor();
        user.edit(ClusterAction::PlayFuture(value.into()));
        assert_eq!(user.run().cursor(), before);
        user.wait_until("a value is chosen", |user| chosen(user).is_some());
        assert_eq!(chosen(&user).as_deref(), Some(value));
        assert!(user.run().branch().parent().is_some());
        let caption = user.page.future_caption(&user.run()).unwrap();
        assert!(caption.contains(value), "{caption}");
        user.undo();
        assert_eq!(user.run().cursor(), before);
        assert_eq!(user.page.future_caption(&user.run()), None);
    }
}

#[test]
fn undoing_a_future_leaves_no_typed_value() {
    let mut user = User::open("scenario=still-possible");
    user.edit(ClusterAction::PlayFuture("cake".into()));
    user.undo();
    assert_eq!(
        ["P", "Q", "R"].map(|name| user.page.draft(user.id(name))),
        [""; 3]
    );
}

#[test]
fn an_impossible_value_changes_nothing() {
    let mut user = with_two_values();
    user.edit(ClusterAction::PlayFuture("milk".into()));
    assert_eq!(user.run().commands().count(), 0);
    assert!(user.run().branch().parent().is_none());
}

#[test]
fn the_bands_narrow_before_a_value_is_chosen() {
    let user = with_two_values();
    let forecast = user.page.forecast();
    let labels = Vec::from_iter(
        forecast
            .bands
            .iter()
            .map(|band| &*band.label.as_ref().unwrap().sentence),
    );
    assert_eq!(
        labels,
        [
            "possible outcome: any value",
            "possible outcome: coffee or tea",
            "possible outcome: only tea",
            "tea is chosen"
        ]
    );
}

#[test]
fn quiz_mode_hides_the_answer() {
    assert!(User::open("scenario=still-possible").page.tells_possible());
    assert!(
        !User::open("scenario=still-possible&predict")
            .page
            .tells_possible()
    );
}

#[test]
fn with_a_bug_the_band_says_why_it_has_no_values() {
    let mut user = with_two_values();
    user.edit(ClusterAction::SetMutation(Mutation::Amnesia.into(), true));
    let forecast = user.page.forecast();
    let [band] = &forecast.bands[..] else {
        panic!("{:?}", forecast.bands);
    };
    let sentence = &band.label.as_ref().unwrap().sentence;
    assert_eq!(
        sentence,
        "possible outcomes are not tracked with changed rules"
    );
}
