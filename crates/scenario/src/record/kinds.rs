//! The names of what can happen: for programs, which rely on them, so they stay; and for the looks of
//! the page's log.

use crate::protocol::Protocol;
use crate::simulation::{Fact, LossReason};

/// Returns what kind of event it is, as [`Record::event`](super::Record::event) has it.
pub fn event_kind(fact: &Fact) -> &'static str {
    event_name(fact)
}

/// The same for any protocol.
pub fn event_name<P: Protocol>(fact: &Fact<P>) -> &'static str {
    match fact {
        Fact::Sent(_) => "sent",
        Fact::Delivered(_) => "delivered",
        Fact::Lost { .. } => "lost",
        Fact::Duplicated { .. } => "duplicated",
        Fact::Held { .. } => "held",
        Fact::Released { .. } => "released",
        Fact::Delayed { .. } => "delayed",
        // Programs want to know what a process did, not only that it did something.
        Fact::Step { step, .. } => P::summary(step).name,
        Fact::Chosen { .. } => "chosen",
        Fact::TimedOut { .. } => "timed-out",
        Fact::BacksOff { .. } => "backs-off",
        Fact::Crashed { .. } => "crashed",
        Fact::Restarted { .. } => "restarted",
        Fact::Joined { .. } => "joined",
        Fact::Reconfigured { .. } => "reconfigured",
        Fact::ClockChanged { .. } => "clock-changed",
        Fact::Cancelled { .. } => "cancelled",
        Fact::Cut { .. } => "cut",
        Fact::Healed { .. } => "healed",
        Fact::Partitioned { .. } => "partitioned",
        Fact::AllHeld => "all-held",
        Fact::AllReleased => "all-released",
        Fact::NetworkChanged { .. } => "network-changed",
        Fact::LinkChanged { .. } => "link-changed",
        Fact::Waits { .. } => "waits",
        Fact::Refused { .. } => "refused",
        Fact::Violated { .. } => "violated",
    }
}

/// Why a message was lost.
pub fn loss(why: LossReason) -> &'static str {
    match why {
        LossReason::ReceiverDown => "receiver-down",
        LossReason::CutWhenSent => "cut-when-sent",
        LossReason::CutOnTheWay => "cut-on-the-way",
        LossReason::Chance => "chance",
        LossReason::ByHand => "by-hand",
    }
}
