//! Deprecated names of methods from release `1fe3534`. `docs/upgrading.md` lists their replacements.

use crate::checker::{Action, ModelNames};

#[doc(hidden)]
impl ModelNames {
    #[deprecated(note = "use `describe`")]
    pub fn says(&self, action: &Action) -> String {
        self.describe(action)
    }
}
