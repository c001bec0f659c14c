//! The status that the picture of a cluster (the *stage*) shows for a Multi-Paxos process: its role, its ballot and
//! what it is waiting for.
//!
//! A *grant* is an acceptor's promise to respect a leader's lease. The *viewer* is the process from whose point of view
//! the cluster is shown, if any.

use crate::base::i18n::translate;
use crate::base::{Ballot, Phrase, ProcessId, ProcessSet, mark, phrase, t, tp};
use crate::protocol::multi::{Node, Phase, Slot};
use crate::simulation::{Cluster, Names, Process};
use crate::view::progress::{out_of_reach, progress};

pub use crate::view::face::round::{CROWN, TIMER_GAP, caption_area, crown_area};

/// What a status says besides the role.
#[derive(Clone, Debug, PartialEq)]
#[doc(hidden)]
pub enum Detail {
    /// Nothing.
    None,
    /// A client waits for the reply to this command.
    Command(String),
    /// A candidate has this many promises, and needs that many.
    Promises((u16, u16)),
    /// A leader has this many votes, and needs that many.
    Votes((u16, u16)),
    /// A candidate or a leader can no longer get the promises or votes that it waits for.
    OutOfReach,
    /// The viewer believes that this server leads.
    Presumed,
    /// A leader cannot reach a quorum.
    NoQuorum,
    /// The clock is slow.
    SlowClock {
        /// Whether the server is also a leader that cannot reach a quorum.
        is_stale: bool,
    },
    /// A crash has erased the disk.
    DiskLost,
    /// A former member's successors still need its log.
    StillNeeded,
    /// A crashed server is no longer a member.
    Removed,
}

impl Detail {
    /// Returns its text, followed by shorter alternatives.
    pub fn texts(&self) -> Vec<String> {
        let counted = |(have, need): (u16, u16), reply| {
            let mut texts = vec![progress((have, need), reply)];
            texts.extend(
                (have < need).then(|| t!("{count} to go" | "{count} to go", count = need - have)),
            );
            texts
        };
        let fixed = |texts: &[&str]| Vec::from_iter(texts.iter().map(|&it| it.into()));
        match self {
            Self::None => Vec::new(),
            // The last word of a command is its number.
            Self::Command(text) => fixed(&[text, text.rsplit_once(' ').map_or(text, |it| it.0)]),
            Self::Promises(count) => counted(*count, "promise"),
            Self::Votes(count) => counted(*count, "vote"),
            Self::OutOfReach => fixed(&out_of_reach()),
            Self::Presumed => fixed(&[t!("a leader" @ "presumably")]),
            Self::NoQuorum => fixed(&[t!("no\u{a0}quorum")]),
            Self::SlowClock { is_stale: true } => {
                fixed(&[t!("slow\u{a0}clock, no\u{a0}quorum"), t!("slow\u{a0}clock")])
            }
            Self::SlowClock { .. } => fixed(&[t!("slow\u{a0}clock")]),
            Self::DiskLost => fixed(&[t!("disk\u{a0}lost")]),
            Self::StillNeeded => fixed(&[t!("a former member" @ "needed")]),
            Self::Removed => fixed(&[t!("removed")]),
        }
    }

    /// Returns its longest text.
    pub fn text(&self) -> String {
        self.texts().into_iter().next().unwrap_or_default()
    }
}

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
    /// Returns its English name, which is also its CSS class.
    pub fn name(self) -> &'static str {
        match self {
            Role::Leader => mark!("leader"),
            Role::Candidate => mark!("candidate"),
            Role::Follower => mark!("follower"),
            Role::Acceptor => mark!("acceptor"),
            Role::Replica => mark!("replica"),
            Role::Client => mark!("client"),
            Role::Joining => mark!("joining"),
            Role::Leaving => mark!("leaving"),
            Role::Removed => mark!("removed"),
            Role::Down => mark!("down"),
            Role::Unknown => mark!("unknown"),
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
    pub(crate) detail: Detail,
}

impl Status {
    fn new(role: Role, ballot: Option<Ballot>, detail: Detail) -> Self {
        Self {
            role,
            ballot,
            waits: detail.text(),
            detail,
        }
    }

    /// Returns the status of a process, as `viewer` knows it if there is one. Returns `None` unless the process runs
    /// Multi-Paxos.
    pub fn of(cluster: &Cluster, id: ProcessId, viewer: Option<ProcessId>) -> Option<Self> {
        let status = Self::by_protocol(cluster, id, viewer)?;
        // No process can tell that a clock is slow, so show that only if there is no viewer.
        if cluster.clock_speed(id) < 100 && viewer.is_none() {
            let is_stale = status.is_stale();
            return Some(Self::new(
                status.role,
                status.ballot,
                Detail::SlowClock { is_stale },
            ));
        }
        Some(status)
    }

    /// Like [`Status::of`], but does not report a slow clock.
    fn by_protocol(cluster: &Cluster, id: ProcessId, viewer: Option<ProcessId>) -> Option<Self> {
        let process = cluster.process(id)?;
        let node = process.node.multi()?;
        let status = |role, ballot, detail| Some(Self::new(role, ballot, detail));
        if !process.up {
            return status(Role::Down, None, crash_note(cluster, id, process));
        }
        if let Some(client) = &node.client {
            let command = client
                .wanted()
                .next()
                .map(|command| Detail::Command(cluster.text(command).to_string()));
            return status(Role::Client, None, command.unwrap_or(Detail::None));
        }
        if let Some(viewer) = viewer.filter(|viewer| *viewer != id) {
            return match highest_known_ballot(cluster.process(viewer)?.node.multi()?) {
                Some(ballot) if ballot.proposer == id => {
                    status(Role::Leader, Some(ballot), Detail::Presumed)
                }
                _ => status(Role::Unknown, None, Detail::None),
            };
        }
        let quorums = cluster.quorums_in(node.chosen() + 1);
        let leader = node.leader.as_ref().filter(|leader| !leader.is_outdone());
        let counted = |detail| {
            // A server cannot tell what the acceptors have promised to others.
            let is_stuck =
                viewer.is_none() && cluster.is_proposer_stuck(id, Some(node.chosen() + 1));
            if is_stuck { Detail::OutOfReach } else { detail }
        };
        let role = match leader.map(|leader| leader.phase()) {
            Some(Phase::Preparing {
                ballot,
                promised_by,
                ..
            }) => {
                let promises = Detail::Promises(quorums.promises().count(promised_by));
                return status(Role::Candidate, Some(*ballot), counted(promises));
            }
            // A leader cannot tell that it has lost its quorum, so show that only if there is no viewer.
            Some(Phase::Leading { ballot, .. })
                if viewer.is_none() && shortfall(cluster, id, Role::Leader).is_some() =>
            {
                return status(Role::Leader, Some(*ballot), Detail::NoQuorum);
            }
            Some(Phase::Leading { ballot, .. }) => {
                let replica = node.replica.as_ref()?;
                let tallies = match replica.slots().get(replica.chosen() as usize) {
                    Some(Slot::Open(learner)) => learner.tallies(),
                    _ => &[],
                };
                let own = tallies.iter().find(|tally| tally.vote.ballot == *ballot);
                let votes = own.map(|tally| Detail::Votes(quorums.votes().count(&tally.voted_by)));
                return status(
                    Role::Leader,
                    Some(*ballot),
                    votes.map_or(Detail::None, counted),
                );
            }
            _ if cluster.is_still_needed(id) => {
                return status(Role::Leaving, None, Detail::StillNeeded);
            }
            _ if cluster.is_removed(id) => return status(Role::Removed, None, Detail::None),
            _ if node.acceptor.is_some() && !cluster.quorums().is_acceptor(id) => Role::Joining,
            _ if node.leader.is_some() => Role::Follower,
            _ if node.acceptor.is_some() => Role::Acceptor,
            _ => Role::Replica,
        };
        status(role, highest_known_ballot(node), Detail::None)
    }

    /// Returns whether it believes that it leads, but cannot reach a quorum.
    pub fn is_stale(&self) -> bool {
        matches!(
            self.detail,
            Detail::NoQuorum | Detail::SlowClock { is_stale: true }
        )
    }

    /// Returns its role and ballot, such as "leader 2.C".
    pub fn title(&self, names: &Names) -> Phrase {
        let role = translate(self.role.name());
        match self.ballot {
            Some(ballot) => phrase![role, " ", names.ballot(ballot)],
            None => phrase![role],
        }
    }

    /// Returns whether it has a fault that its role does not show.
    pub(crate) fn has_fault(&self) -> bool {
        matches!(self.detail, Detail::DiskLost | Detail::SlowClock { .. })
    }
}

/// Returns the highest ballot that a server has promised or heard of.
fn highest_known_ballot(node: &Node) -> Option<Ballot> {
    let promised = node.acceptor.as_ref().and_then(|its| its.promised());
    promised.max(node.leader.as_ref().and_then(|its| its.heard_of()))
}

/// Returns the caption below a crashed process, which is usually empty.
fn crash_note(cluster: &Cluster, id: ProcessId, process: &Process) -> Detail {
    match () {
        _ if cluster.is_still_needed(id) => Detail::StillNeeded,
        _ if cluster.is_removed(id) => Detail::Removed,
        _ if process.has_lost_state() && cluster.membership().is_some() => Detail::DiskLost,
        _ => Detail::None,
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

/// The remaining time of a lease or a grant, which is drawn as a bar.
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
        .map(|left| tp!("holds the lease for {left} ms more"));
    let grant = cluster.grant_of(id).filter(|grant| grant.holder != id);
    let grant = grant.map(|grant| {
        tp!(
            "grants {leader} the lease for {left} ms more",
            leader = names.process(grant.holder),
            left = grant.left
        )
    });
    let speed = cluster.clock_speed(id);
    let clock = (speed < 100).then(|| tp!("its clock runs at {speed}% speed"));
    [held, grant, clock].into_iter().flatten().collect()
}
