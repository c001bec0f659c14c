//! The key under which a compiled catalog stores a message.

/// Returns 28 bits of a message's FNV-1a hash, as `paxos_sim::base::i18n::key` does. Depending on that crate would make
/// the site's build compile the simulator a second time, so a test compares the two instead.
pub fn key(source: &str) -> u32 {
    let add = |hash: u32, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
    source.bytes().fold(0x811c_9dc5, add) >> 4
}
