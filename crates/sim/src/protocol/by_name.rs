//! Maps the name of a protocol to its type, so that other crates can call their own traits' methods for that protocol.

/// Evaluates an expression with a type alias for the named protocol: `with_protocol!(name, P => P::function())`.
#[doc(hidden)]
#[macro_export]
macro_rules! with_protocol {
    ($name:expr, $protocol:ident => $body:expr) => {
        match $name {
            $crate::protocol::ProtocolName::Paxos => {
                type $protocol = $crate::protocol::single::Single;
                $body
            }
            $crate::protocol::ProtocolName::FirstVote => {
                type $protocol = $crate::protocol::naive::Naive;
                $body
            }
            $crate::protocol::ProtocolName::MultiPaxos => {
                type $protocol = $crate::protocol::multi::Multi;
                $body
            }
        }
    };
}
