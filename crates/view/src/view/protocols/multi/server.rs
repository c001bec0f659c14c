//! The status that the picture of a cluster (the *stage*) shows for a Multi-Paxos process: its role, its ballot and
//! what it is waiting for.
//!
//! A *grant* is an acceptor's promise to respect a leader's lease. The *viewer* is the process from whose point of view
//! the cluster is shown, if any.

use crate::base::{Ballot, Phrase, ProcessId, ProcessSet, phrase};
use crate::protocol::multi::{Node, Phase, Slot};
use crate::simulation::{Cluster, Names, Process};
use crate::view::progress::progress;

pub use crate::view::face::round::{CROWN, TIMER_GAP, caption_area, crown_area};

/// The caption of a leader that cannot reach a quorum. It has a no-break space, because captions are shortened by
/// cutting at an ordinary space.
const NO_QUORUM: &str = "no\u{a0}quorum";
const SLOW_CLOCK: &str = "slow\u{a0}clock";
const DISK_LOST: &str = "disk\u{a0}lost";
const STILL_NEEDED: &str = "needed";

/// The current role of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Role {
    /// It has a quorum of promises and has heard of no higher ballot.
    Leader,
    /// It is collecting promises.
    Candidate,
    /// It could lead, but does not.
    Follower,
    /// It votes, but cannot lead.
    Acceptor,
    /// It only executes the replicated log.
    Replica,
    /// It sends commands.
    Client,
    /// It runs, but is not a member yet.
    Joining,
    /// It is no longer a member, but its successors still need its log.
    Leaving,
    /// It is no longer a member, and can be switched off.
    Removed,
    /// It has crashed.
    Down,
    /// Its role is unknown to the process whose point of view the stage shows.
    Unknown,
}

impl Role {
    /// Returns its name, which is also its CSS class.
    pub fn name(self) -> &'static str {
        match self {
            Role::Leader => "leader",
            Role::Candidate => "candidate",
            Role::Follower => "follower",
            Role::Acceptor => "acceptor",
            Role::Replica => "replica",
            Role::Client => "client",
            Role::Joining => "joining",
            Role::Leaving => "leaving",
            Role::Removed => "removed",
            Role::Down => "down",
            Role::Unknown => "unknown",
        }
    }
}

/// The state of a process, as far as the stage shows it.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Status {
    /// Its current role.
    pub role: Role,
    /// Its own ballot, or else the highest one that it has heard of.
    pub ballot: Option<Ballot>,
    /// The thing that it is waiting for, such as "1 promise to go", or a fault. Empty if there is neither.
    pub waits: String,
}

impl Status {
    /// Returns the status of a process, as `viewer` knows it if there is one. Returns `None` unless the process runs
    /// Multi-Paxos.
    pub fn of(cluster: &Cluster, id: ProcessId, viewer: Option<ProcessId>) -> Option<Self> {
        let mut status = Self::by_protocol(cluster, id, viewer)?;
        // No process can tell that a clock is slow, so show that only if there is no viewer.
        if cluster.clock_speed(id) < 100 && viewer.is_none() {
            status.waits = match status.is_stale() {
                true => format!("{SLOW_CLOCK}, {NO_QUORUM}"),
                false => SLOW_CLOCK.into(),
            };
        }
        Some(status)
    }

    /// Like [`Status::of`], but does not report a slow clock.
    fn by_protocol(cluster: &Cluster, id: ProcessId, viewer: Option<ProcessId>) -> Option<Self> {
        let process = cluster.process(id)?;
        let node = process.node.multi()?;
        let status = |role, ballot, waits| {
            Some(Self {
                role,
                ballot,
                waits,
            })
        };
        if !process.up {
            return status(Role::Down, None, crash_note(cluster, id, process).into());
        }
        if let Some(client) = &node.client {
            let command = client
                .wanted()
                .next()
                .map(|command| cluster.text(command).to_string());
            return status(Role::Client, None, command.unwrap_or_default());
        }
        if let Some(viewer) = viewer.filter(|viewer| *viewer != id) {
            return match highest_known_ballot(cluster.process(viewer)?.node.multi()?) {
                Some(ballot) if ballot.proposer == id => {
                    status(Role::Leader, Some(ballot), "presumably".into())
                }
                _ => status(Role::Unknown, None, String::new()),
            };
        }
        let quorums = cluster.quorums_in(node.chosen() + 1);
        let leader = node.leader.as_ref().filter(|leader| !leader.is_outdone());
        let role = match leader.map(|leader| leader.phase()) {
            Some(Phase::Preparing {
                ballot,
                promised_by,
                ..
            }) => {
                let promises = progress(quorums.promises().count(promised_by), "promise");
                return status(Role::Candidate, Some(*ballot), promises);
            }
            // A leader cannot tell that it has lost its quorum, so show that only if there is no viewer.
            Some(Phase::Leading { ballot, .. })
                if viewer.is_none() && shortfall(cluster, id, Role::Leader).is_some() =>
            {
                return status(Role::Leader, Some(*ballot), NO_QUORUM.into());
            }
            Some(Phase::Leading { ballot, .. }) => {
                let replica = node.replica.as_ref()?;
                let tallies = match replica.slots().get(replica.chosen() as usize) {
                    Some(Slot::Open(learner)) => learner.tallies(),
                    _ => &[],
                };
                let own = tallies.iter().find(|tally| tally.vote.ballot == *ballot);
                let votes =
                    own.map(|tally| progress(quorums.votes().count(&tally.voted_by), "vote"));
                return status(Role::Leader, Some(*ballot), votes.unwrap_or_default());
            }
            _ if cluster.is_still_needed(id) => {
                return status(Role::Leaving, None, STILL_NEEDED.into());
            }
            _ if cluster.is_removed(id) => return status(Role::Removed, None, String::new()),
            _ if node.acceptor.is_some() && !cluster.quorums().is_acceptor(id) => Role::Joining,
            _ if node.leader.is_some() => Role::Follower,
            _ if node.acceptor.is_some() => Role::Acceptor,
            _ => Role::Replica,
        };
        status(role, highest_known_ballot(node), String::new())
    }

    /// Returns whether it believes that it leads, but cannot reach a quorum.
    pub fn is_stale(&self) -> bool {
        self.waits.ends_with(NO_QUORUM)
    }

    /// Returns its role and ballot, such as "leader 2.C".
    pub fn title(&self, names: &Names) -> Phrase {
        match self.ballot {
            Some(ballot) => phrase![self.role.name(), " ", names.ballot(ballot)],
            None => phrase![self.role.name()],
        }
    }

    /// Returns whether it has a fault that its role does not show.
    pub(crate) fn has_fault(&self) -> bool {
        self.waits == DISK_LOST || self.waits.starts_with(SLOW_CLOCK)
    }
}

/// Returns the highest ballot that a server has promised or heard of.
fn highest_known_ballot(node: &Node) -> Option<Ballot> {
    let promised = node.acceptor.as_ref().and_then(|its| its.promised());
    promised.max(node.leader.as_ref().and_then(|its| its.heard_of()))
}

/// Returns the caption below a crashed process, which is usually empty.
fn crash_note(cluster: &Cluster, id: ProcessId, process: &Process) -> &'static str {
    match () {
        _ if cluster.is_still_needed(id) => STILL_NEEDED,
        _ if cluster.is_removed(id) => "removed",
        _ if process.has_lost_state() && cluster.membership().is_some() => DISK_LOST,
        _ => "",
    }
}

/// If a server cannot reach a quorum, returns the number of acceptors that it can reach and the number that it needs.
pub fn shortfall(cluster: &Cluster, id: ProcessId, role: Role) -> Option<(u16, u16)> {
    let reached = cluster.processes().filter(|&(other, its)| {
        its.up && cluster.quorums().is_acceptor(other) && cluster.are_linked(id, other)
    });
    let reached: ProcessSet = reached.map(|(other, _)| other).collect();
    let quorum = match role {
        Role::Leader => cluster.quorums().votes(),
        _ => cluster.quorums().promises(),
    };
    (!quorum.is_filled_by(&reached)).then(|| quorum.count(&reached))
}

/// The remaining time of a lease or a grant, which is drawn as a ring.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct LeaseRing {
    /// Whether it is the server's own lease rather than its grant.
    pub is_held: bool,
    /// The time at which it expires, in virtual milliseconds.
    pub due: f64,
    /// The duration of a full lease on this server's clock, in virtual milliseconds.
    pub full: f64,
}

/// Returns a server's lease, or else its grant.
pub fn lease_ring(cluster: &Cluster, id: ProcessId) -> Option<LeaseRing> {
    let (terms, held) = (cluster.extensions().lease?, cluster.lease_of(id));
    let left = held.or(cluster
        .grant_of(id)
        .filter(|grant| grant.holder != id)
        .map(|grant| grant.left))?;
    // Convert from the server's clock to virtual time. Avoid dividing by zero for a stopped clock, whose ring then
    // moves too slowly to see.
    let stretch = 100.0 / f64::from(cluster.clock_speed(id)).max(0.001);
    let (due, full) = (
        cluster.now().0 as f64 + left as f64 * stretch,
        f64::from(terms.duration) * stretch,
    );
    Some(LeaseRing {
        is_held: held.is_some(),
        due,
        full,
    })
}

/// Describes a server's lease, grant and clock, a line each.
pub fn lease_lines(cluster: &Cluster, names: &Names, id: ProcessId) -> Vec<Phrase> {
    let held = cluster
        .lease_of(id)
        .map(|left| phrase![format!("holds the lease for {left} ms more")]);
    let grant = cluster.grant_of(id).filter(|grant| grant.holder != id);
    let grant = grant.map(|grant| {
        phrase![
            "grants ",
            names.process(grant.holder),
            format!(" the lease for {} ms more", grant.left)
        ]
    });
    let speed = cluster.clock_speed(id);
    let clock = (speed < 100).then(|| phrase![format!("its clock runs at {speed}% speed")]);
    [held, grant, clock].into_iter().flatten().collect()
}
