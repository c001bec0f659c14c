//! The settings and broken rules of the two optional parts of Multi-Paxos: membership changes and leases.
//!
//! A *broken rule* is a deliberate bug that can be switched on, to show why the rule is needed.
//!
//! A *configuration* is the set of acceptors that decides a range of slots. A change that is chosen in one slot takes
//! effect a fixed number of slots later; that number is the *window*. `multi/member.rs` explains how that works.
//!
//! A *lease* lets the leader answer reads from its own state. It needs a quorum of *grants*, in which acceptors pledge
//! to serve no other leader for a fixed time. `multi/lease.rs` explains how that works.
//!
//! "PMS" is Leslie Lamport's paper *Paxos Made Simple* (2001).

use crate::base::i18n::translate;
use crate::base::{ProcessSet, Round, Value, mark, named_enum};

use super::{Change, Labels, Rounds};

/// The terms of a leader's lease, in milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeaseTerms {
    /// How long a grant lasts by the granter's clock.
    pub duration: u32,
    /// The most that the holder's clock may fall behind in that time. The holder subtracts it from its lease.
    pub clock_error: u32,
}

/// The remaining time of a lease or a grant, by the clock of the server that stores it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Countdown {
    /// The leaseholder.
    pub holder: crate::base::ProcessId,
    /// The remaining milliseconds.
    pub left: u64,
}

/// Information that the simulator gives a process outside of protocol messages. Protocols see values only as numbers,
/// so this includes what a command means.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Notice {
    /// The process's own clock shows this many milliseconds.
    Clock(u64),
    /// This command only reads.
    Read(Value),
    /// This command was proposed, and has this text. Only the observer, which checks the invariants, gets this notice.
    Text(Value, std::sync::Arc<str>),
    /// This command changes the membership.
    Change(Value, Change),
    /// These servers are the members from now on. This stands in for a name service, which would tell clients where to
    /// send.
    Members(ProcessSet),
    /// The ballot that the process is about to start has this round.
    #[doc(hidden)]
    Round(Round),
}

struct Row {
    name: &'static str,
    label: &'static str,
    line: &'static str,
    meaning: &'static str,
}

named_enum! {
    /// A broken rule of membership changes or of leases.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    #[non_exhaustive]
    pub enum ExtensionRule: Row {
        /// A change applies to every slot, instead of only to those after the window.
        TakesEffectAtOnce = Row {
            name: "takes-effect-at-once",
            label: mark!("Changes take effect at once"),
            line: "M1",
            meaning: mark!("A leader uses the new configuration for every slot as soon as it hears of the change."),
        },
        /// A leader does not wait for the slots that determine a configuration.
        WindowIgnored = Row {
            name: "window-ignored",
            label: mark!("Leaders ignore the window"),
            line: "M2",
            meaning: mark!("A leader may go on with the old configuration beyond the window."),
        },
        /// An off-by-one error at the boundary between two configurations.
        OldConfigForOneMoreSlot = Row {
            name: "old-config-for-one-more-slot",
            label: mark!("Leaders switch one slot late"),
            line: "M1",
            meaning: mark!("A leader may still use the old configuration for the first slot after the window."),
        },
        /// Only phase 2 uses the new configuration.
        Phase1InOldConfig = Row {
            name: "phase-1-in-old-config",
            label: mark!("Leaders run phase 1 in the old configuration"),
            line: "M3",
            meaning: mark!("A leader relies on the old configuration's promises for the new configuration's slots."),
        },
        /// A leader answers reads locally even without a lease.
        ReadsWithoutLease = Row {
            name: "reads-without-lease",
            label: mark!("Leaders read without a lease"),
            line: "R4",
            meaning: mark!("The leader answers reads from its own state without holding a lease."),
        },
        /// A new leader answers reads although its state may lack acknowledged writes.
        ReadsBeforeRecovery = Row {
            name: "reads-before-recovery",
            label: mark!("New leaders read before they have caught up"),
            line: "R4",
            meaning: mark!("A new leader answers reads before it has executed every slot that its promises reported."),
        },
        /// The holder leaves no margin for clock error.
        NoGuard = Row {
            name: "no-guard",
            label: mark!("Leaders trust their clock"),
            line: "R3",
            meaning: mark!("The holder does not subtract the largest clock error from its lease."),
        },
        /// A grant does not stop its acceptor from serving another leader.
        PromiseIgnoresLease = Row {
            name: "promise-ignores-lease",
            label: mark!("Acceptors ignore their grant"),
            line: "R2",
            meaning: mark!("An acceptor promises and votes for another leader while its grant is running."),
        },
        /// A grant does not survive a crash.
        RestartForgetsGrant = Row {
            name: "restart-forgets-grant",
            label: mark!("Acceptors forget their grant in a crash"),
            line: "R1",
            meaning: mark!("An acceptor that restarts forgets its grant."),
        },
        /// The holder ignores the time that its request and the grants spent in the network.
        CountsFromTheAnswer = Row {
            name: "counts-from-the-answer",
            label: mark!("Leaders count the lease from the answer"),
            line: "R3",
            meaning: mark!("The holder counts its lease from when the grants arrive, not from when it asked."),
        },
    }
}

impl ExtensionRule {
    /// Returns a description in a few words.
    pub fn label(self) -> &'static str {
        translate(self.row().label)
    }

    /// Returns the label, such as `R3`, of the line that this rule changes in the playground's pseudocode.
    pub fn line(self) -> &'static str {
        self.row().line
    }

    /// Returns an explanation in one sentence.
    pub fn meaning(self) -> &'static str {
        translate(self.row().meaning)
    }

    /// Returns whether it is a rule of leases rather than of membership changes.
    pub fn is_of_lease(self) -> bool {
        // The rules of leases are declared last.
        self as u8 >= Self::ReadsWithoutLease as u8
    }

    /// Returns where the literature states the rule.
    pub fn source(self) -> &'static str {
        match self.is_of_lease() {
            true => "Paxos Made Live, §5.2",
            false => "PMS §3: the configuration of instance i + α",
        }
    }

    /// Returns `false`, because each of these is a broken rule, and none is a safe alternative to a rule.
    pub(super) fn is_variant(self) -> bool {
        false
    }
}

/// A set of [`ExtensionRule`]s, empty by default.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ExtensionRules(u16);

impl ExtensionRules {
    /// Returns whether this rule is in the set.
    pub fn has(self, rule: ExtensionRule) -> bool {
        self.0 >> rule as u16 & 1 == 1
    }

    /// Returns the set with `rule` added if `on` is true, and removed otherwise.
    pub fn with(self, rule: ExtensionRule, on: bool) -> Self {
        Self(self.0 & !(1 << rule as u16) | u16::from(on) << rule as u16)
    }

    /// Iterates over the rules, in the order of [`ExtensionRule::ALL`].
    pub fn iter(self) -> impl Iterator<Item = ExtensionRule> {
        ExtensionRule::ALL
            .into_iter()
            .filter(move |rule| self.has(*rule))
    }
}

/// The optional parts of its protocol that a run uses. By default it uses none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Extensions {
    /// The number of slots after which a chosen membership change takes effect. `None` means that the membership is
    /// fixed.
    pub window: Option<u32>,
    /// The terms of the leader's lease, which lets it answer reads from its own state. `None` turns leases off.
    pub lease: Option<LeaseTerms>,
    /// The broken rules of membership changes and leases.
    pub broken: ExtensionRules,
    /// Whether a single-decree proposer that is also an acceptor starts its ballots above its own promise.
    #[doc(hidden)]
    pub starts_above_promise: bool,
    /// Whether a process's message to itself goes through the network, where it can be held like any other.
    #[doc(hidden)]
    pub is_loopback_off: bool,
    /// Whether the run is compiled from a text script, so that holding and releasing messages is not news.
    #[doc(hidden)]
    pub is_scripted: bool,
    /// Whether the run follows the conventions of a walk-through. A held message is lost only if its link is cut when
    /// it arrives, any text is a command, and a leader's rounds can be picked.
    #[doc(hidden)]
    pub is_textbook: bool,
    /// The rounds of particular ballots.
    #[doc(hidden)]
    pub rounds: Rounds,
    /// How particular ballots are shown.
    #[doc(hidden)]
    pub labels: Labels,
}

impl Extensions {
    /// Returns the fields that matter to the model checker. It cannot destructure this type exhaustively, so it uses
    /// this tuple instead. Adding a field to it then forces the checker to handle that field.
    #[doc(hidden)]
    pub fn fields(self) -> (Option<u32>, Option<LeaseTerms>, ExtensionRules) {
        let Self {
            window,
            lease,
            broken,
            // A model's ballots start in any order, and all of its messages go through the network.
            starts_above_promise: _,
            is_loopback_off: _,
            is_scripted: _,
            is_textbook: _,
            rounds: _,
            labels: _,
        } = self;
        (window, lease, broken)
    }

    /// Returns whether the extension that a rule belongs to is turned on.
    pub fn allows(self, rule: ExtensionRule) -> bool {
        match rule.is_of_lease() {
            true => self.lease.is_some(),
            false => self.window.is_some(),
        }
    }

    /// Removes the broken rules of the extensions that are turned off.
    pub fn drop_unused_rules(&mut self) {
        for rule in ExtensionRule::ALL {
            self.broken = self
                .broken
                .with(rule, self.broken.has(rule) && self.allows(rule));
        }
    }
}
