//! Leader leases, which let a leader answer reads from its own state (*Paxos Made Live*, section 5.2).
//!
//! Each heartbeat asks the acceptors for a grant. While a grant runs, its acceptor neither promises nor votes for another
//! server, so no other leader can choose anything while a phase 2 quorum of grants runs. Only a leader replies to clients,
//! which keeps every acknowledged write in the holder's state.

mod words;

use crate::base::{Ballot, ProcessId, ProcessSet, Quorums, Value};
use crate::protocol::{Countdown, ExtensionRule, LeaseTerms};

use super::{Config, Message};

/// A server's part in leases. All times are by its own clock, in milliseconds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lease {
    pub(super) id: ProcessId,
    terms: LeaseTerms,
    pub(super) clock: u64,
    /// The commands that only read, in ascending order.
    reads: Vec<Value>,
    /// Whom its acceptor has granted a lease, and the grant's last millisecond. Durable.
    granted: Option<(ProcessId, u64)>,
    held: Held,
}

/// The grants that a leader has for its ballot. Volatile.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Held {
    ballot: Option<Ballot>,
    /// The last slot that its promises reported.
    reported: u32,
    /// For each granter, when the leader sent the latest request that it granted.
    grants: Vec<(ProcessId, u64)>,
    /// When it sent the latest request that a quorum has granted.
    since: Option<u64>,
    /// When the lease expires.
    until: u64,
}

/// What a server did about a lease.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum LeaseStep {
    /// The leader sends a heartbeat that asks for a lease.
    Asked {
        /// Its ballot.
        ballot: Ballot,
        /// Up to which slot it knows the log to be chosen.
        chosen: u32,
        /// The time on its clock.
        asked: u64,
    },
    /// An acceptor grants it.
    Granted {
        /// The leader's ballot.
        ballot: Ballot,
        /// When the leader asked.
        asked: u64,
        /// Whether it had no running grant to this leader.
        is_new: bool,
    },
    /// An acceptor does not grant it, because it has promised a higher ballot.
    Withheld {
        /// The leader's ballot.
        ballot: Ballot,
    },
    /// A grant reaches the leader.
    Counted {
        /// The ballot that it is for.
        ballot: Ballot,
        /// If the leader had no lease and now has one: how long it lasts.
        acquired: Option<u64>,
    },
    /// An acceptor ignores a ballot while its grant to another server runs.
    Bound {
        /// The ballot, or `None` if it is its own election that has to wait.
        ballot: Option<Ballot>,
        /// The grant.
        grant: Countdown,
    },
    /// The leader answers a read from its own state.
    Read {
        /// The command.
        command: Value,
        /// The client, if that is a process.
        to: Option<ProcessId>,
        /// How many commands it has carried out.
        after: u32,
        /// How many slots it has executed.
        executed: u32,
        /// How long its lease still lasts; `None` takes a broken rule.
        left: Option<u64>,
    },
}

impl LeaseStep {
    /// The message that the step sends, if any.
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

    /// Whether it only keeps a running lease going.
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
            held: Held::default(),
        }
    }

    /// Its acceptor's grant, if that still runs at this time on its clock.
    pub fn grant(&self, clock: u64) -> Option<Countdown> {
        let (holder, last) = self.granted?;
        Some(Countdown {
            holder,
            left: last.checked_sub(clock)?,
        })
    }

    /// How long its lease for a ballot lasts from this time on its clock.
    pub fn left(&self, ballot: Ballot, clock: u64) -> Option<u64> {
        let left = self.held.until.saturating_sub(clock);
        (self.held.ballot == Some(ballot) && left > 0).then_some(left)
    }

    pub(super) fn define_read(&mut self, command: Value) {
        if let Err(place) = self.reads.binary_search(&command) {
            self.reads.insert(place, command);
        }
    }

    pub(super) fn is_read(&self, command: Value) -> bool {
        self.reads.binary_search(&command).is_ok()
    }

    /// The running grant that keeps its acceptor from serving this proposer.
    pub(super) fn binding(&self, config: &Config, proposer: ProcessId) -> Option<Countdown> {
        let grant = self.grant(self.clock);
        grant.filter(|grant| {
            grant.holder != proposer && !config.breaks(ExtensionRule::PromiseIgnoresLease)
        })
    }

    /// The step of an acceptor that ignores a `Prepare` or an `Accept` of this ballot, if it must.
    pub(super) fn refusal(&self, config: &Config, ballot: Ballot) -> Option<LeaseStep> {
        let grant = self.binding(config, ballot.proposer)?;
        Some(LeaseStep::Bound {
            ballot: Some(ballot),
            grant,
        })
    }

    /// The leader is elected. It has no grants for this ballot yet.
    pub(super) fn on_elected(&mut self, ballot: Ballot, reported: u32) {
        self.held = Held {
            ballot: Some(ballot),
            reported,
            ..Held::default()
        };
    }

    /// An acceptor is asked for a grant.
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

    pub(super) fn on_grant(
        &mut self,
        config: &Config,
        quorums: &Quorums,
        from: ProcessId,
        ballot: Ballot,
        asked: u64,
    ) -> LeaseStep {
        let had_lease = self.left(ballot, self.clock).is_some();
        let held = &mut self.held;
        if held.ballot == Some(ballot) && quorums.is_acceptor(from) {
            held.grants
                .retain(|&(granter, earlier)| granter != from || earlier > asked);
            if held.grants.iter().all(|(granter, _)| *granter != from) {
                held.grants.push((from, asked));
            }
            let granters = held.grants.iter().filter(|(_, its)| *its >= asked);
            let granters: ProcessSet = granters.map(|(granter, _)| *granter).collect();
            if held.since < Some(asked) && quorums.votes().is_filled_by(&granters) {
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
                (held.since, held.until) =
                    (Some(asked), start + u64::from(self.terms.duration - guard));
            }
        }
        LeaseStep::Counted {
            ballot,
            acquired: self.left(ballot, self.clock).filter(|_| !had_lease),
        }
    }

    /// The last slot that its leader's promises reported.
    pub(super) fn reported(&self) -> u32 {
        self.held.reported
    }

    /// A crash ends the lease that it holds. Its grant survives unless the disk is lost.
    pub(super) fn forget(&mut self, config: &Config, loses_disk: bool) {
        self.held = Held::default();
        if loses_disk || config.breaks(ExtensionRule::RestartForgetsGrant) {
            self.granted = None;
        }
    }
}
