//! Finds the profile of a built-in protocol: the roles, settings, pseudocode and legend that the page offers for it.

use crate::protocol::ProtocolName;
use crate::view::profile::Profile;

use super::{multi, single};

/// The protocols between which the user can switch in the *sandbox*, the page's mode for editing a cluster freely.
pub const SANDBOXES: [ProtocolName; 2] = [ProtocolName::Paxos, ProtocolName::MultiPaxos];

/// Returns the profile of a protocol.
pub fn profile(protocol: ProtocolName) -> &'static Profile {
    match protocol {
        ProtocolName::Paxos => &single::PAXOS,
        ProtocolName::FirstVote => &single::FIRST_VOTE,
        ProtocolName::MultiPaxos => &multi::MULTI_PAXOS,
    }
}
