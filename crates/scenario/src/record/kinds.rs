//! The names of event kinds and loss reasons. Users' programs and the web page's style sheets depend on these names, so
//! they must not change.

use crate::protocol::Protocol;
use crate::simulation::{Fact, LossReason};

/// Returns the name of an event's kind, as in [`Record::event`](super::Record::event).
pub fn event_kind(fact: &Fact) -> &'static str {
    event_name(fact)
}

/// Like [`event_kind`], for any protocol.
pub fn event_name<P: Protocol>(fact: &Fact<P>) -> &'static str {
    match fact {
        Fact::Sent(_) => "sent",
        Fact::Delivered(_) => "delivered",
        Fact::Lost { .. } => "lost",
        Fact::Duplicated { .. } => "duplicated",
        Fact::Held { .. } => "held",
        Fact::Released { .. } => "released",
        Fact::Delayed { .. } => "delayed",
        // Use the step's own name, such as `promised`, which says more than "step".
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

/// Returns the name of the reason why a message was lost.
pub fn loss(why: LossReason) -> &'static str {
    match why {
        LossReason::ReceiverDown => "receiver-down",
        LossReason::CutWhenSent => "cut-when-sent",
        LossReason::CutOnTheWay => "cut-on-the-way",
        LossReason::Chance => "chance",
        LossReason::ByHand => "by-hand",
    }
}
