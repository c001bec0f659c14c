//! Tests that changing a rule or running the model checker keeps the user's processes and values, even those added in
//! the middle of a run.

use paxos_scenario::question::Question;
use paxos_sim::protocol::AnyMutation;
use paxos_sim::simulation::{Millis, Roles};
use paxos_ui::state::{Action, ClusterAction, DeliveryAction, OpenAction, TimeAction, ViewAction};

use crate::user::User;

type Step = fn(&mut User);

fn type_value(user: &mut User, name: &str, value: &str) {
    user.act(Action::View(ViewAction::Draft(user.id(name), value.into())));
}

/// Builds five acceptors and P, which proposes "pizza". Q joins afterward, with "sushi" typed.
fn built() -> User {
    let mut user = User::open("");
    user.act(Action::Open(OpenAction::Blank));
    for roles in [Roles::ACCEPTOR; 5].into_iter().chain([Roles::PROPOSER]) {
        user.add(roles);
    }
    type_value(&mut user, "P", "pizza");
    user.play();
    user.add(Roles::PROPOSER);
    type_value(&mut user, "Q", "sushi");
    user
}

fn rewind(user: &mut User) {
    user.act(Action::Time(TimeAction::Seek(Millis(0))));
}

fn break_rule(user: &mut User) {
    let rule = AnyMutation::named("own-value-always").unwrap();
    user.edit(ClusterAction::SetMutation(rule, true));
}

/// What the user may have done before the action under test.
const BEFORE: [Step; 5] = [
    |_| {},
    User::play,
    rewind,
    |user| user.crash("Q"),
    |user| {
        user.play();
        rewind(user);
    },
];

/// Asserts that the model checker would get the proposer Q and both values. `case` only labels a failure.
#[track_caller]
fn assert_checks_both_values(user: &User, case: (usize, usize)) {
    let scenario = user.page.as_played();
    let posed = Question::default().pose(Some(&scenario)).unwrap();
    let mut values = posed.names.values.clone();
    values.sort();
    assert_eq!(values, ["pizza".into(), "sushi".into()], "{case:?}");
    assert!(scenario.setup.id_of("Q").is_some(), "{case:?}");
}

#[test]
fn a_check_has_a_proposer_that_was_added_late() {
    for (index, before) in BEFORE.iter().enumerate() {
        let mut user = built();
        before(&mut user);
        assert_checks_both_values(&user, (index, 0));
    }
}

#[test]
fn a_new_run_has_a_proposer_that_was_added_late_from_its_start() {
    let changes: [Step; 4] = [
        |user| user.edit(ClusterAction::SetQuorums(4, 2)),
        |user| user.add(Roles::ACCEPTOR),
        |user| user.remove("A"),
        |user| user.act(Action::Time(TimeAction::Restart)),
    ];
    for (first, before) in BEFORE.iter().enumerate() {
        for (second, change) in changes.iter().enumerate() {
            let mut user = built();
            before(&mut user);
            change(&mut user);
            assert!(user.processes().contains(&"Q".into()), "{first} {second}");
            assert_checks_both_values(&user, (first, second));
        }
    }
}

#[test]
fn a_rule_change_keeps_a_proposer_that_was_added_late() {
    for (index, before) in BEFORE.iter().enumerate() {
        let mut user = built();
        before(&mut user);
        break_rule(&mut user);
        assert_checks_both_values(&user, (index, 0));
        user.play();
        assert!(user.processes().contains(&"Q".into()), "{index}");
    }
}

#[test]
fn a_rule_change_in_manual_delivery_keeps_both_proposers() {
    let mut user = built();
    user.play();
    user.act(Action::Delivery(DeliveryAction::Manual));
    break_rule(&mut user);
    assert_checks_both_values(&user, (0, 0));
    user.act(Action::Delivery(DeliveryAction::Timed));
    assert_checks_both_values(&user, (0, 1));
}
