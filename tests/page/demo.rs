//! The cluster on the front page.

use std::rc::Rc;

use paxos_ui::state::{Action, Page, Thing, ViewAction};

use crate::user::User;

fn click(user: &mut User, name: &str) {
    user.act(Action::View(ViewAction::Select(Some(Thing::Process(
        user.id(name),
    )))));
}

#[test]
fn clicks_crash_and_restart_processes_and_a_majority_still_chooses() {
    for reduced_motion in [|| false, || true] {
        let mut user = User::open("");
        user.page = Rc::new(Page::demo(&["A".into()], reduced_motion));
        user.settle();
        assert_eq!(user.learned().as_deref(), Some("Hello"));
        click(&mut user, "B");
        user.settle();
        assert!(user.chosen().is_none() && user.page.advice().obstacle.is_some());
        click(&mut user, "A");
        user.settle();
        assert_eq!(user.learned().as_deref(), Some("Hello"));
        click(&mut user, "B");
        user.wait(200);
        click(&mut user, "P");
        user.settle();
        assert!(user.sees("P crashes") && user.chosen().is_none());
        assert_eq!((user.runs(), user.page.stage.selected), (1, None));
    }
}
