//! What is shared, compared by identity: its content may be large, or change while it stays the same.

use std::rc::Rc;
use std::sync::Arc;

use crate::scenario::Scenario;

/// Something shared.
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

/// A scenario: a change of it makes another one.
#[derive(Clone)]
pub struct ByScenario(pub Arc<Scenario>);

impl PartialEq for ByScenario {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}
