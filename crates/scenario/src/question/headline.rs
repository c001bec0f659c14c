//! The phrases of a model checker's verdict that the command line and the page share: what was searched, and what went
//! wrong.

use serde::{Serialize, Serializer};

use crate::checker::LeaseProperty;
use crate::protocol::multi::{Mutation, Property, Style};
use crate::protocol::{Invariant, ProtocolName};

use super::about::{About, AboutModel};

fn count(count: u32, what: &str) -> String {
    format!("{count} {what}{}", if count == 1 { "" } else { "s" })
}

impl About {
    /// Describes the model and its bounds, as a phrase that completes "every schedule of".
    #[cold]
    pub fn scope(&self) -> String {
        let (acceptors, ballots) = (
            count(self.acceptors, "acceptor"),
            count(self.ballots, "ballot"),
        );
        let commands = count(self.values, "command");
        let slots = self.slots.unwrap_or_default();
        match &self.model {
            Some(AboutModel::Lease { .. }) => {
                format!("one lease and one write (lease model, {acceptors})")
            }
            Some(AboutModel::Reconfiguration { old, new, alpha }) => format!(
                "up to {ballots} and {} (reconfiguration model, from {{{}}} to {{{}}}, window {alpha})",
                count(slots, "slot"),
                old.join(", "),
                new.join(", ")
            ),
            None if self.slots.is_some() => {
                match self.usable_slots().filter(|usable| *usable < slots) {
                    Some(usable) => format!(
                        "up to {ballots} and {commands}, which fill at most {usable} of the {slots} slots (Multi-Paxos, {acceptors})"
                    ),
                    None => format!(
                        "up to {ballots} and {} (Multi-Paxos, {acceptors}, {commands})",
                        count(slots, "slot")
                    ),
                }
            }
            None if ProtocolName::named(self.protocol).is_some_and(ProtocolName::has_ballots) => {
                format!(
                    "up to {ballots} (Paxos, {acceptors}, {})",
                    count(self.values, "value")
                )
            }
            None => format!(
                "{} ({}, {acceptors})",
                count(self.ballots, "proposal"),
                self.protocol
            ),
        }
    }

    /// Returns how many slots the leaders can fill, or `None` unless they propose each command once and in slot order.
    ///
    /// The first leader fills one slot per command. Each later leader adopts at least the command in the last filled
    /// slot, and appends the other commands.
    fn usable_slots(&self) -> Option<u32> {
        let repeats = [
            Mutation::NoSessions,
            Mutation::TakesOneWholeLog,
            Mutation::NoPhase1,
        ];
        let is_ordered = self.style? != Style::Free.name()
            && !repeats
                .iter()
                .any(|rule| self.broken.contains(&rule.name()));
        is_ordered.then(|| self.ballots * self.values.saturating_sub(1) + 1)
    }

    /// Returns a caveat if a state may be unreachable only because there are too few commands to fill the slots.
    #[cold]
    pub(super) fn lack_of_commands(&self) -> Option<String> {
        let slots = self
            .slots
            .filter(|slots| self.values < *slots && self.usable_slots().is_some())?;
        Some(format!(
            "one leader cannot fill {slots} slots with {}; set values to {slots}",
            count(self.values, "command")
        ))
    }
}

/// Serializes the description with its [scope](About::scope) as one more field.
pub(super) fn with_scope<S: Serializer>(about: &&About, serializer: S) -> Result<S::Ok, S::Error> {
    #[derive(Serialize)]
    struct Scoped<'a> {
        #[serde(flatten)]
        about: &'a About,
        scope: String,
    }
    let scope = about.scope();
    Scoped { about, scope }.serialize(serializer)
}

/// Returns a sentence that says what has happened when the safety property with this name is violated.
#[doc(hidden)]
pub fn violation(property: &str) -> &'static str {
    match Invariant::named(property) {
        Some(invariant) => invariant.violation(),
        None if property == Property::CommandsOnce.name() => "A command is chosen in two slots.",
        None if property == LeaseProperty::LeaseExcludes.name() => {
            "A leader still holds its lease after another leader has acknowledged a write."
        }
        None => "",
    }
}
