//! What an author adds to a scenario for its readers: notes, a view, a language, and whether the ballot table is on.

use std::sync::Arc;

use crate::simulation::Command;

use super::fields::Field;
use super::text::{is_script, language_in, view_in};
use super::{Narration, Scenario, ScenarioError, View, json, limits};

/// With more acceptors than this, the ballot table is off by default.
const MAX_TABLE_ROWS: usize = 14;

/// The fields `narration`, `table`, `view` and `lang` of a scenario file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Authoring {
    /// The author's notes.
    pub narration: Option<Narration>,
    /// Whether the ballot table is on, or `None` for the scenario's default.
    pub table: Option<bool>,
    /// The view, which overrides that of `source`.
    pub view: Option<View>,
    /// The language tag of a scenario file. A text script has its own, in `source`.
    pub lang: Option<String>,
    /// The text script that the scenario is compiled from, as last typed. Links keep it, and JSON files do not.
    pub source: Option<Arc<str>>,
}

impl Authoring {
    /// Reads these fields of a scenario file.
    ///
    /// # Errors
    /// Fails if the text is not JSON, or one of the fields is invalid.
    pub fn parse(file: &str) -> Result<Self, ScenarioError> {
        if is_script(file) {
            return Ok(Self::of_script(file));
        }
        Self::parse_json(file)
    }

    /// Returns what a text script adds to its scenario.
    pub fn of_script(text: &str) -> Self {
        Self {
            source: Some(text.into()),
            ..Self::default()
        }
    }

    pub(super) fn parse_json(file: &str) -> Result<Self, ScenarioError> {
        let invalid = |why| ScenarioError(format!("the scenario is not valid JSON: {why}"));
        let tree = json::parse(file).map_err(|problem| invalid(problem.why))?;
        let root = Field::root(file, &tree);
        Ok(Self {
            lang: root
                .peek("lang")
                .ok()
                .map(|field| field.text(limits::LANGUAGE).map(String::from))
                .transpose()?,
            source: None,
            narration: root
                .peek("narration")
                .ok()
                .map(|field| Narration::read(&field))
                .transpose()?,
            table: root
                .peek("table")
                .ok()
                .map(|field| field.bool())
                .transpose()?,
            view: root
                .peek("view")
                .ok()
                .map(|field| field.word(&View::ALL.map(|view| (view.name(), view))))
                .transpose()?,
        })
    }

    /// Returns the scenario file with these fields.
    pub fn to_json(&self, scenario: &Scenario) -> String {
        scenario.to_json_with(&|out| {
            if let Some(is_on) = self.changed_table(scenario) {
                out.line_flag("table", is_on);
            }
            if let Some(view) = self.chosen_view() {
                out.line_text("view", view.name());
            }
            if let Some(tag) = self.language() {
                out.line_text("lang", &tag);
            }
            if let Some(narration) = &self.narration {
                out.line("narration");
                out.object(|out| narration.write(out));
            }
        })
    }

    /// Returns the view that the author has chosen, here or in the text script.
    pub fn chosen_view(&self) -> Option<View> {
        self.view.or_else(|| view_in(self.source.as_deref()?))
    }

    /// Returns the language tag that the author has chosen, here or in the text script.
    pub fn language(&self) -> Option<String> {
        let typed = self.source.as_deref().and_then(language_in);
        typed.map(|(_, tag)| tag).or(self.lang.clone())
    }

    /// Returns the language tag in a text script or a scenario file. Its catalog must be set before the file is read.
    pub fn language_of(file: &str) -> Option<String> {
        if is_script(file) {
            return language_in(file).map(|(_, tag)| tag);
        }
        let tree = json::parse(file).ok()?;
        let root = Field::root(file, &tree);
        root.peek("lang").ok()?.as_text().map(String::from)
    }

    /// Returns whether the ballot table is on.
    pub fn shows_table(&self, scenario: &Scenario) -> bool {
        self.table.unwrap_or_else(|| scenario.starts_with_table())
    }

    /// Returns whether the scenario alone gives readers the same.
    pub fn adds_nothing_to(&self, scenario: &Scenario) -> bool {
        self.narration.is_none()
            && self.changed_table(scenario).is_none()
            && self.chosen_view().is_none()
    }

    /// Returns whether the table is on, if that differs from the scenario's default.
    pub fn changed_table(&self, scenario: &Scenario) -> Option<bool> {
        self.table
            .filter(|&is_on| scenario.offers_table() && is_on != scenario.starts_with_table())
    }
}

impl Scenario {
    /// Returns whether the protocol has a ballot table. A replicated log always shows its slots instead.
    #[doc(hidden)]
    pub fn offers_table(&self) -> bool {
        self.setup.protocol.has_ballots() && !self.setup.protocol.has_log()
    }

    /// Returns whether the ballot table is on by default, because the scenario asks for a second ballot. This is known
    /// before the run starts, so the table never appears by itself.
    pub(crate) fn starts_with_table(&self) -> bool {
        let ballots = self.commands().filter(|(_, command)| {
            matches!(command, Command::Propose { .. } | Command::Timeout { .. })
        });
        let acceptors = self
            .setup
            .processes
            .iter()
            .filter(|spec| spec.roles.acceptor);
        self.offers_table() && ballots.count() > 1 && acceptors.count() <= MAX_TABLE_ROWS
    }
}
