//! The static description of a protocol for the web page: its roles, settings, pseudocode and legend.
//!
//! The *sandbox* is the page's mode for editing a cluster freely, and the *stage* is the picture of that cluster.
//! All texts are English, and are translated where they are shown.

use crate::base::mark;
use crate::protocol::Extensions;
use crate::simulation::{Backoff, Millis, Roles, Setup};
use crate::view::element::Element;
use crate::view::geometry::Point;
use crate::view::style::Outline;

/// A line of pseudocode: its id, its indentation and its text.
pub type CodeLine = (&'static str, u8, &'static str);

/// The profile of a built-in protocol.
#[derive(Clone, Copy)]
pub struct Profile {
    /// The protocol's label on the switch between sandboxes. Protocols with the same label share a sandbox.
    pub sandbox: &'static str,
    /// The id of the built-in scenario that the protocol's sandbox starts with. `None` means the first lesson's
    /// cluster.
    pub starter: Option<&'static str>,
    /// The id of a lesson in which breaking a rule changes the outcome.
    pub example: &'static str,
    /// The arrangement of processes until the user moves them.
    pub arrangement: Arrangement,
    /// Whether the page shows the replicated log and its clients beside the stage.
    pub has_panel: bool,
    /// The kinds of process that the user can add.
    pub palette: &'static [(Roles, &'static str)],
    /// The input field in which the user types a proposal.
    pub input: Input,
    /// The settings of a cluster, besides its quorums and its network.
    pub settings: fn(&Setup) -> Vec<Setting>,
    /// The symbols on its stage, with their meanings.
    pub legend: fn(&Setup) -> Vec<(Symbol, &'static str)>,
    /// The pseudocode of each role. A rule that the user can break refers to the line that it changes by that line's
    /// id.
    pub code: &'static [(&'static str, &'static [CodeLine])],
    /// The pseudocode of membership changes and of leases.
    pub extensions: [&'static [CodeLine]; 2],
    /// The bounds that the model checker takes.
    pub bounds: &'static [Bound],
    /// The description of its liveness property.
    pub liveness: &'static str,
    /// The retry policy that a lesson's cluster gets when the user edits its members, if it had none.
    pub backoff: Backoff,
    /// The explanation shown when a change of the acceptors starts a new run.
    pub why_fixed: &'static str,
}

impl Profile {
    /// Returns whether the user can add a process with exactly these roles.
    pub fn offers(&self, roles: Roles) -> bool {
        self.palette.iter().any(|(offered, _)| *offered == roles)
    }
}

/// The default arrangement of processes on the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrangement {
    /// A column for each role.
    Columns,
    /// Servers in a ring, with clients beside it.
    Ring,
}

/// The input field in which the user types a value or command to propose.
#[derive(Clone, Copy)]
pub struct Input {
    /// The field's accessible name.
    pub label: &'static str,
    /// Its placeholder.
    pub placeholder: &'static str,
    /// The text of the status line before the first proposal.
    pub prompt: &'static str,
    /// The error for an empty field.
    pub missing: &'static str,
    /// Checks the syntax of a text. The error is a sentence.
    pub check: fn(&str) -> Result<(), String>,
    /// Whether a process accepts one input after another, as a server of a replicated log does. Otherwise it has a
    /// single value, which it keeps when the cluster is edited.
    pub is_sequence: bool,
}

/// A bound of the model checker that the user can choose.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bound {
    /// The number of ballots.
    Ballots,
    /// The number of slots.
    Slots,
}

/// A symbol in the legend.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Symbol {
    /// The bar of a countdown, with its CSS class.
    Countdown(&'static str),
    /// A circle, with its CSS class and radius.
    Circle(&'static str, u8),
    /// A message's outline, and whether it is filled with its color, as replies are.
    Message(Outline, bool),
    /// The small marker of a message that waits at its sender.
    Waiting,
    /// The hourglass above a message that a command has delayed.
    Delayed,
}

impl Symbol {
    /// Draws the symbol in a box of 18 by 14 pixels. The class `asks` is hollow, and `answers` is filled.
    pub fn draw(self) -> Element {
        match self {
            Self::Countdown(class) => Element::path(&[class], "M2 7h14"),
            Self::Circle(class, radius) => {
                Element::circle(&[class], Point { x: 12.0, y: 7.0 }, radius.into())
            }
            Self::Waiting => Element::path(&["asks"], "M4 7a3 3 0 1 1 0 .1zm7-1l4 1l-4 1z"),
            Self::Delayed => Element::path(&["answers"], "M6 13h10l-10-12h10z"),
            Self::Message(outline, is_filled) => Element::path(
                &[if is_filled { "answers" } else { "asks" }],
                match outline {
                    Outline::Round => "M5 7a5.5 5.5 0 1 1 0 .1z",
                    Outline::Square => "M5 1.5h11v11h-11z",
                    Outline::Pointed => "M3 7l3.5-6h7l3.5 6-3.5 6h-7zm4.5-2.5l5 5m0-5l-5 5",
                },
            ),
        }
    }
}

/// The timers of a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timing {
    /// The interval between a leader's heartbeats, if it sends any.
    pub heartbeat: Option<Millis>,
    /// The election or retry timeout.
    pub timeout: Millis,
    /// The time that clients wait between commands, unless they are paused.
    pub workload: Option<Millis>,
}

impl Timing {
    /// Returns the timers of a setup.
    pub fn of(setup: &Setup) -> Self {
        Self {
            heartbeat: setup.heartbeat,
            timeout: setup.retry.timeout,
            workload: setup.workload,
        }
    }
}

/// A numeric setting with a fixed list of choices.
#[derive(Clone, Copy)]
pub struct Setting {
    /// Its label.
    pub label: &'static str,
    /// Its current value, unless it is off.
    pub value: Option<u32>,
    /// The values to choose from.
    pub offered: &'static [u32],
    /// The unit that is shown after each number.
    pub unit: &'static str,
    /// The text of the option that switches it off, if there is one.
    pub off: Option<&'static str>,
    /// The part of the setup that it changes.
    pub target: Target,
}

/// The part of the setup that a setting changes, with a function that writes the chosen value.
#[derive(Clone, Copy)]
pub enum Target {
    /// One of the timers.
    Timing(fn(&mut Timing, Option<Millis>)),
    /// One of the extensions: membership changes or leases.
    Extensions(fn(&mut Extensions, Option<u32>)),
}

impl Setting {
    /// Creates a setting for a duration that cannot be switched off.
    pub(crate) fn millis(
        label: &'static str,
        value: Option<Millis>,
        offered: &'static [u32],
        target: Target,
    ) -> Self {
        Self {
            label,
            value: value.map(|value| value.0 as u32),
            offered,
            unit: " ms",
            off: None,
            target,
        }
    }

    /// Returns the setting for the time that clients wait between commands, if there are clients.
    pub fn workload(setup: &Setup) -> Option<Self> {
        let target = Target::Timing(|it, chosen| it.workload = chosen);
        let has_clients = setup.processes.iter().any(|spec| spec.roles.client);
        has_clients.then(|| Self {
            off: Some(mark!("paused")),
            ..Self::millis(
                mark!("Client sends after"),
                setup.workload,
                &[40, 200, 800],
                target,
            )
        })
    }

    /// Returns the setting for the election or retry timeout, if the cluster has one.
    pub(crate) fn timeout(setup: &Setup) -> Option<Self> {
        let label = match (setup.heartbeat, setup.retry.backoff) {
            (Some(_), _) => mark!("Election timeout"),
            (None, Backoff::None) => return None,
            (None, Backoff::Fixed) => mark!("Retry timeout"),
            (None, Backoff::Random) => mark!("Base retry timeout"),
        };
        let target = Target::Timing(|it, chosen| it.timeout = chosen.unwrap_or(it.timeout));
        let offered = &[150, 300, 600, 1_200];
        Some(Self::millis(
            label,
            Some(setup.retry.timeout),
            offered,
            target,
        ))
    }
}
