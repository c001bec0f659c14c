//! Decides when the page shows the ballot table.

use crate::view::table::MOST_ROWS;

use super::{Page, Screen};

impl Page {
    /// Returns whether the shown run can have a ballot table. The two stages of a comparison have no room for one.
    pub fn offers_ballots(&self) -> bool {
        !crate::PROGRAMS
            && self.scenario().setup.protocol.has_ballots()
            && !self.profile().has_panel
            && self.screen != Screen::Compare
    }

    /// Returns whether the table is shown: as the user chose, or by default in a run with a second ballot.
    pub fn shows_ballots(&self) -> bool {
        let requested = self
            .panels
            .ballots
            .filter(|(visit, _)| *visit == self.checks.visits);
        self.offers_ballots()
            && requested.map_or_else(|| self.needs_ballots(), |(_, is_shown)| is_shown)
    }

    fn needs_ballots(&self) -> bool {
        let session = self.session.borrow();
        let run = session.run();
        let acceptors = run
            .scenario()
            .setup
            .processes
            .iter()
            .filter(|spec| spec.roles.acceptor);
        // A lesson or an embed shows the table from the start, so that the layout does not shift during reading.
        let is_due = |event: usize| {
            event < run.recorded().len() || !self.is_sandbox() || self.embed.is_some()
        };
        acceptors.count() <= MOST_ROWS && self.forecast().needs_table.is_some_and(is_due)
    }
}
