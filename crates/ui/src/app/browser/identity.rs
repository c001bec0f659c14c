//! Wrappers that make Yew compare a prop by pointer instead of by content. That avoids comparing large values, and
//! keeps a change inside a shared value from causing a rendering.

use std::rc::Rc;
use std::sync::Arc;

use crate::scenario::Scenario;

/// An `Rc` that compares by pointer.
pub struct ByAddress<T>(pub Rc<T>);

impl<T> Clone for ByAddress<T> {
    fn clone(&self) -> Self {
        Self(self.0.clone())
    }
}

impl<T> PartialEq for ByAddress<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// A scenario that compares by pointer. This is enough, because every change makes a new `Arc`.
#[derive(Clone)]
pub struct ByScenario(pub Arc<Scenario>);

impl PartialEq for ByScenario {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}
