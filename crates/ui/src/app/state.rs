//! Connects the [reducer](crate::state) to Yew.

use std::rc::Rc;

use yew::{Reducible, UseReducerDispatcher};

pub use crate::state::*;

/// The handle with which components send actions to the page.
pub type Dispatch = UseReducerDispatcher<Page>;

impl Reducible for Page {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let page = Build::reduce(self, action);
        (super::PARTS.after_action)(&page);
        page
    }
}
