//! The most instructive bugs of each protocol, which the page lists first.

use crate::base::mark;
use crate::protocol::AnyMutation::{Multi, Single};
use crate::protocol::{AnyMutation, Mutation, multi};

/// The bugs by role, in English. Each label continues its group's title.
#[rustfmt::skip]
pub const FEATURED: [(&str, &[(AnyMutation, &str)]); 4] = [
    (mark!("Proposers"), &[
        (Single(Mutation::OwnValueAlways), mark!("Insist on their own value")),
        (Single(Mutation::LowestVote), mark!("Adopt the lowest reported vote")),
        (Single(Mutation::SharedBallots), mark!("Share ballot numbers")),
        (Single(Mutation::CountsMessages), mark!("Count messages, not acceptors")),
    ]),
    (mark!("Leaders"), &[
        (Multi(multi::Mutation::NoPhase1), mark!("Skip phase 1")),
        (Multi(multi::Mutation::OwnValueAlways), mark!("Ignore reported votes")),
        (Multi(multi::Mutation::GapLeftOpen), mark!("Leave gaps open")),
        (Multi(multi::Mutation::AckAtFirstVote), mark!("Reply after one vote")),
    ]),
    (mark!("Acceptors"), &[
        (Single(Mutation::Amnesia), mark!("Forget everything in a crash")),
        (Single(Mutation::AcceptIgnoresPromise), mark!("Ignore their promises")),
        (Single(Mutation::PromiseHidesVote), mark!("Hide their votes")),
        (Multi(multi::Mutation::Amnesia), mark!("Forget everything in a crash")),
        (Multi(multi::Mutation::AcceptIgnoresPromise), mark!("Vote below their promise")),
    ]),
    (mark!("Replicas"), &[
        (Multi(multi::Mutation::ExecutesOutOfOrder), mark!("Execute slots out of order")),
    ]),
];

/// Returns whether a rule is in [`FEATURED`].
pub fn is_featured(rule: AnyMutation) -> bool {
    let mut all = FEATURED.iter().flat_map(|(_, rules)| *rules);
    all.any(|(featured, _)| *featured == rule)
}
