//! Leader leases, which let a leader answer reads from its own state (*Paxos Made Live*, section 5.2).
//!
//! # The problem
//!
//! A read that goes through the log costs a slot and a round trip to a quorum. The leader cannot simply answer from its
//! own state instead: another server may have become leader without its knowledge and acknowledged newer writes, so the
//! answer could be stale. A lease is a period during which no other server can become leader in a higher ballot.
//!
//! # The rules
//!
//! The labels are those of the pseudocode on the playground's web page. Most rules can be *broken* on purpose, to show
//! why they are needed.
//!
//! - **R1.** Each heartbeat asks the acceptors for a *grant*, and carries the time on the leader's clock. An acceptor
//!   that has promised no higher ballot stores the grant durably and answers with `Grant`.
//! - **R2.** While its grant runs, an acceptor neither promises, votes nor grants for another server, and does not
//!   start an election.
//! - **R3.** With grants from a phase-2 quorum, the leader holds a lease. It counts the lease from when it sent the
//!   request, not from when the grants arrived, and subtracts the largest possible clock error.
//! - **R4.** The leader answers a read locally if it holds a lease, has executed every slot that its promises reported,
//!   and expects no membership change.
//! - **R5.** Any other read goes through the log. Only a leader replies to clients, which keeps every acknowledged
//!   write in the holder's state.
//!
//! # Why it is safe
//!
//! A grant starts after the request was sent, so within the allowed clock error the lease ends before any of its grants
//! does. Each phase-1 quorum includes a granter, which had promised no higher ballot when it granted, and promises none
//! for another server while its grant runs. So no other server leads in a higher ballot during the lease.
//!
//! Whatever a lower ballot chooses is in a slot that the holder already knew or that its promises reported, and the
//! holder has executed those slots. It acknowledges its own writes only after executing them. Its state therefore
//! contains every acknowledged write.
//!
//! # Limits
//!
//! Unlike the rest of Paxos, this depends on clocks. If the holder's clock falls behind by more than
//! [`LeaseTerms::clock_error`] during a lease, it can serve a stale read. The log itself stays safe. After a leader
//! fails, no successor can be elected until enough grants have expired. Followers never answer reads.

mod sentences;

use crate::base::{Ballot, ProcessId, ProcessSet, Quorums, Value};
use crate::protocol::{Countdown, ExtensionRule, LeaseTerms};

use super::{Config, Message};

/// One server's lease state, both as a granter and as a holder. All times are by its own clock, in milliseconds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lease {
    pub(super) id: ProcessId,
    terms: LeaseTerms,
    /// The time on this server's clock when its current handler was called.
    pub(super) clock: u64,
    /// The commands that only read, in ascending order.
    reads: Vec<Value>,
    /// The holder of the latest grant by this server's acceptor, and the grant's last millisecond. Durable.
    granted: Option<(ProcessId, u64)>,
    received: ReceivedGrants,
}

/// The grants that a leader has received for its ballot. Volatile.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct ReceivedGrants {
    ballot: Option<Ballot>,
    /// The last slot that the leader's promises reported.
    reported: u32,
    /// For each granter, the time at which the leader sent the latest request that this granter has granted.
    grants: Vec<(ProcessId, u64)>,
    /// The time at which the leader sent the latest request that a quorum has granted.
    since: Option<u64>,
    /// The time at which the lease expires.
    until: u64,
}

/// What a server did as a leaseholder or granter, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum LeaseStep {
    /// The leader sent a heartbeat that asks for a lease.
    Asked {
        /// The leader's ballot.
        ballot: Ballot,
        /// The last slot up to which the leader knows the log to be chosen.
        chosen: u32,
        /// The time on the leader's clock.
        asked: u64,
    },
    /// An acceptor granted or renewed the lease.
    Granted {
        /// The leader's ballot.
        ballot: Ballot,
        /// The time of the request, by the leader's clock.
        asked: u64,
        /// Whether the acceptor had no running grant to this leader.
        is_new: bool,
    },
    /// An acceptor did not grant the lease, because it has promised a higher ballot.
    Withheld {
        /// The leader's ballot.
        ballot: Ballot,
    },
    /// The leader received a grant.
    Counted {
        /// The ballot that the grant is for.
        ballot: Ballot,
        /// The remaining milliseconds of the lease, if the leader had none before this grant and has one now.
        acquired: Option<u64>,
    },
    /// An acceptor ignored a ballot or postponed its own election, because its grant to another server is running.
    Bound {
        /// The ignored ballot, or `None` for a postponed election.
        ballot: Option<Ballot>,
        /// The running grant.
        grant: Countdown,
    },
    /// The leader answered a read from its own state.
    Read {
        /// The command.
        command: Value,
        /// The client, or `None` if the read was proposed directly to the server.
        to: Option<ProcessId>,
        /// The number of commands that the leader has executed.
        after: u32,
        /// The number of slots that the leader has executed, including no-ops and duplicates.
        executed: u32,
        /// The remaining milliseconds of the lease. `None` means no lease, which only a broken rule allows.
        left: Option<u64>,
    },
}

impl LeaseStep {
    /// Returns the message that the step sends, if any.
    pub fn message(&self) -> Option<Message> {
        match *self {
            LeaseStep::Asked {
                ballot,
                chosen,
                asked,
            } => Some(Message::Renewal {
                ballot,
                chosen,
                asked,
            }),
            LeaseStep::Granted { ballot, asked, .. } => Some(Message::Grant { ballot, asked }),
            LeaseStep::Read {
                command,
                to: Some(to),
                after,
                ..
            } => Some(Message::Reply { to, command, after }),
            _ => None,
        }
    }

    /// Returns whether the step is part of an ordinary renewal, which starts no new lease or grant.
    pub fn is_routine(&self) -> bool {
        matches!(
            self,
            LeaseStep::Asked { .. }
                | LeaseStep::Granted { is_new: false, .. }
                | LeaseStep::Counted { acquired: None, .. }
        )
    }
}

impl Lease {
    pub(super) fn new(id: ProcessId, terms: LeaseTerms) -> Self {
        Self {
            id,
            terms,
            clock: 0,
            reads: Vec::new(),
            granted: None,
            received: ReceivedGrants::default(),
        }
    }

    /// Returns the grant of this server's acceptor, if it is still running at the time `clock`.
    pub fn grant(&self, clock: u64) -> Option<Countdown> {
        let (holder, last) = self.granted?;
        Some(Countdown {
            holder,
            left: last.checked_sub(clock)?,
        })
    }

    /// Returns the remaining milliseconds of this server's lease for `ballot` at the time `clock`, if it holds one.
    pub fn left(&self, ballot: Ballot, clock: u64) -> Option<u64> {
        let left = self.received.until.saturating_sub(clock);
        (self.received.ballot == Some(ballot) && left > 0).then_some(left)
    }

    /// Records that a command only reads. Protocols see commands as numbers, so the simulator has to say so.
    pub(super) fn define_read(&mut self, command: Value) {
        if let Err(place) = self.reads.binary_search(&command) {
            self.reads.insert(place, command);
        }
    }

    pub(super) fn is_read(&self, command: Value) -> bool {
        self.reads.binary_search(&command).is_ok()
    }

    /// Returns the running grant that forbids this server's acceptor to serve `proposer`, if any.
    pub(super) fn blocking_grant(&self, config: &Config, proposer: ProcessId) -> Option<Countdown> {
        let grant = self.grant(self.clock);
        grant.filter(|grant| {
            grant.holder != proposer && !config.breaks(ExtensionRule::PromiseIgnoresLease)
        })
    }

    /// Returns the step that ignores a message of this ballot, if a running grant requires that.
    pub(super) fn refusal(&self, config: &Config, ballot: Ballot) -> Option<LeaseStep> {
        let grant = self.blocking_grant(config, ballot.proposer)?;
        Some(LeaseStep::Bound {
            ballot: Some(ballot),
            grant,
        })
    }

    /// Resets the lease when this server becomes leader. It has no grants for the new ballot yet.
    pub(super) fn on_elected(&mut self, ballot: Ballot, reported: u32) {
        self.received = ReceivedGrants {
            ballot: Some(ballot),
            reported,
            ..ReceivedGrants::default()
        };
    }

    /// Handles a leader's request for a grant. `promised` is the promise of this server's acceptor.
    pub(super) fn on_renewal(
        &mut self,
        config: &Config,
        ballot: Ballot,
        asked: u64,
        promised: Option<Ballot>,
    ) -> LeaseStep {
        if promised > Some(ballot) {
            return LeaseStep::Withheld { ballot };
        }
        if let Some(bound) = self.refusal(config, ballot) {
            return bound;
        }
        let is_new = self
            .grant(self.clock)
            .is_none_or(|grant| grant.holder != ballot.proposer);
        self.granted = Some((ballot.proposer, self.clock + u64::from(self.terms.duration)));
        LeaseStep::Granted {
            ballot,
            asked,
            is_new,
        }
    }

    /// Counts a grant for the request that was sent at the time `asked`. Once a quorum has granted that request or a
    /// later one, the lease runs from that time.
    pub(super) fn on_grant(
        &mut self,
        config: &Config,
        quorums: &Quorums,
        from: ProcessId,
        ballot: Ballot,
        asked: u64,
    ) -> LeaseStep {
        let had_lease = self.left(ballot, self.clock).is_some();
        let received = &mut self.received;
        if received.ballot == Some(ballot) && quorums.is_acceptor(from) {
            // Keep one entry per granter, for the latest request that it has granted.
            received
                .grants
                .retain(|&(granter, earlier)| granter != from || earlier > asked);
            if received.grants.iter().all(|(granter, _)| *granter != from) {
                received.grants.push((from, asked));
            }
            let granters = received.grants.iter().filter(|(_, its)| *its >= asked);
            let granters: ProcessSet = granters.map(|(granter, _)| *granter).collect();
            if received.since < Some(asked) && quorums.votes().is_filled_by(&granters) {
                let start = if config.breaks(ExtensionRule::CountsFromTheAnswer) {
                    self.clock
                } else {
                    asked
                };
                let guard = if config.breaks(ExtensionRule::NoGuard) {
                    0
                } else {
                    self.terms.clock_error
                };
                (received.since, received.until) =
                    (Some(asked), start + u64::from(self.terms.duration - guard));
            }
        }
        LeaseStep::Counted {
            ballot,
            acquired: self.left(ballot, self.clock).filter(|_| !had_lease),
        }
    }

    /// Returns the last slot that this leader's promises reported.
    pub(super) fn reported(&self) -> u32 {
        self.received.reported
    }

    /// Handles a crash, which ends the lease that this server holds. The grant that its acceptor has given survives,
    /// unless the disk is lost or a rule is broken.
    pub(super) fn forget(&mut self, config: &Config, loses_disk: bool) {
        self.received = ReceivedGrants::default();
        if loses_disk || config.breaks(ExtensionRule::RestartForgetsGrant) {
            self.granted = None;
        }
    }
}
