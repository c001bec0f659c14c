//! The `protocol` module that the shared `user` and `flows` modules expect, here for the built-in protocols.
//! `crates/ui-programs/tests/page` has its counterpart for users' programs.

use std::rc::Rc;

use paxos_ui::state::{Action, Build, OpenAction, Page};
use paxos_view::view::address::Wanted;

use crate::user::User;

pub fn open(wanted: &Wanted, reduced_motion: fn() -> bool) -> Page {
    Page::open(wanted, None, reduced_motion)
}

pub fn reduce(page: Rc<Page>, action: Action) -> Rc<Page> {
    page.reduce(action)
}

/// Opens a sandbox for Paxos with no script and no processes.
pub fn unscripted_paxos() -> User {
    let mut user = User::open("");
    user.act(Action::Open(OpenAction::Sandbox));
    user.act(Action::Open(OpenAction::Blank));
    user
}
