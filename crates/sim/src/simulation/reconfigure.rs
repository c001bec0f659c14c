//! Submits a membership change, as an operator would.
//!
//! The protocol is safe with any sequence of changes. The checks here only refuse those that make no sense.
//!
//! A *configuration* is the set of acceptors that decides a range of slots. A change is a command in the replicated
//! log, and takes effect a fixed number of slots after its own.

use crate::base::{ProcessId, Quorums};
use crate::protocol::{Change, Configuration, Membership, Notice, Protocol};

use super::execute::require;
use super::{Cluster, Event, Fact, Refusal};

impl<P: Protocol> Cluster<P> {
    /// Returns the configurations of the log, if its membership can change.
    pub fn membership(&self) -> Option<&Membership> {
        P::membership(&self.observer)
    }

    /// Returns the acceptors and quorums that govern a slot.
    pub fn quorums_in(&self, slot: u32) -> &Quorums {
        self.membership().map_or(&self.setup.quorums, |membership| {
            &membership.at(slot).quorums
        })
    }

    /// Returns whether a process is a former member.
    pub fn is_removed(&self, id: ProcessId) -> bool {
        self.membership()
            .is_some_and(|membership| membership.is_removed(id))
    }

    /// Checks whether a new server could be added now, in place of `replaces` if that is given.
    ///
    /// # Errors
    /// Returns the reason why the change would be refused.
    pub fn check_addition(&self, replaces: Option<ProcessId>) -> Result<(), Refusal> {
        self.check_removal(replaces.as_slice())?;
        self.server_for_change(None).map(drop)
    }

    /// Checks that no other change is in progress, and that these servers are members.
    fn check_removal(&self, servers: &[ProcessId]) -> Result<&Membership, Refusal> {
        let membership = self.membership().ok_or(Refusal::FixedMembership)?;
        // Consider only the running servers that can reach the leader. A change that is stuck behind a partition must
        // not block the rest of the cluster from changing the membership.
        let leader = self.server_for_change(None).ok();
        let mut running = self.processes().filter(|&(id, process)| {
            process.up && leader.is_none_or(|leader| !self.is_cut(id, leader))
        });
        let is_pending = membership.upcoming().is_some()
            || running.any(|(_, process)| P::is_changing_membership(&process.node));
        require(!is_pending, Refusal::ChangePending)?;
        require(
            servers
                .iter()
                .all(|server| self.quorums().is_acceptor(*server)),
            Refusal::NotAMember,
        )?;
        Ok(membership)
    }

    /// Checks a change, and returns the server that will propose it.
    pub(super) fn check_change(
        &self,
        asked: Option<ProcessId>,
        change: &Change,
    ) -> Result<ProcessId, Refusal> {
        let (membership, members) = (self.check_removal(&change.remove)?, self.quorums());
        for &server in &change.add {
            require(
                usize::from(server.0) < self.processes.len(),
                Refusal::UnknownProcess,
            )?;
            require(self.roles(server).acceptor, Refusal::NotAnAcceptor)?;
            require(!membership.is_removed(server), Refusal::ReusedName)?;
            require(!members.is_acceptor(server), Refusal::AlreadyAMember)?;
        }
        let members_after = membership.members_after(change);
        require(!members_after.is_empty(), Refusal::EmptyConfiguration)?;
        require(members_after != *members.acceptors(), Refusal::NoChange)?;
        self.server_for_change(asked)
    }

    /// Returns whether a process may lead in a configuration. A proposer that is not an acceptor always may.
    fn may_lead(&self, id: ProcessId, members: &Quorums) -> bool {
        self.roles(id).proposer && (members.is_acceptor(id) || !self.roles(id).acceptor)
    }

    /// Returns the server that proposes a change: `asked` if it is given, or else the leader, or else any member that
    /// is up.
    fn server_for_change(&self, asked: Option<ProcessId>) -> Result<ProcessId, Refusal> {
        let may_lead = |id| self.may_lead(id, self.quorums());
        if let Some(asked) = asked {
            self.proposer_up(asked)?;
            return may_lead(asked).then_some(asked).ok_or(Refusal::NotAMember);
        }
        // The leader is the server with the highest ballot in phase 2.
        let ballot = |id: ProcessId| {
            let attempt = P::attempt(&self.processes[usize::from(id.0)].node)?;
            attempt.ballot.filter(|_| attempt.phase == "accepting")
        };
        let servers = self
            .processes()
            .filter(|&(id, process)| process.up && may_lead(id));
        let server = servers
            .map(|(id, _)| id)
            .reduce(|best, id| if ballot(id) > ballot(best) { id } else { best });
        server.ok_or(Refusal::NoServer)
    }

    /// Starts the new servers, and proposes the change.
    pub(super) fn reconfigure(
        &mut self,
        asked: Option<ProcessId>,
        change: &Change,
        events: &mut Vec<Event<P>>,
    ) -> Result<(), Refusal> {
        let server = self.check_change(asked, change)?;
        for &newcomer in &change.add {
            if self.process(newcomer).is_none() {
                self.join(newcomer, events);
            }
        }
        let text = self.numbered(
            &change_text(change, &|id| {
                self.setup.names[usize::from(id.0)].to_string()
            })
            .into(),
        );
        let command = self.intern(&text);
        self.notify_all(&Notice::Change(command, change.clone()));
        self.propose(server, &text, events)
    }

    /// Announces a new configuration to all processes, once its change and every earlier slot are chosen.
    pub(super) fn announce(&mut self, configuration: Configuration, events: &mut Vec<Event<P>>) {
        let (from, members) = (
            configuration.from,
            configuration.quorums.acceptors().clone(),
        );
        self.notify_all(&Notice::Members(members.clone()));
        self.record(events, Fact::Reconfigured { from, members });
    }

    /// Gives a notice to the observer and to every process, including those that have not joined yet.
    pub(super) fn notify_all(&mut self, notice: &Notice) {
        // Add this loop to the estimate of how long the run takes to replay. The 16 is a rough weight per process.
        self.charge(16 * self.processes.len());
        P::saw_notice(&mut self.observer, notice);
        for process in &mut self.processes {
            P::notify(&self.setup.protocol, &mut process.node, notice);
        }
    }
}

impl Cluster {
    /// Returns whether a former member must keep running. It may have the only copy of its configuration's last slots,
    /// so it is needed until a majority of the servers in a later configuration have learned those slots.
    pub fn is_still_needed(&self, id: ProcessId) -> bool {
        let Some(membership) = self
            .membership()
            .filter(|membership| membership.is_removed(id))
        else {
            return false;
        };
        let in_force = membership
            .configurations()
            .iter()
            .filter(|its| its.from <= membership.current().from);
        let mut successors = in_force
            .filter(|its| membership.has_left(id, its.from))
            .peekable();
        // The last slot of the last configuration that had this server.
        let end = successors.peek().map_or(0, |its| its.from - 1);
        !successors.any(|successor| {
            let (mut servers, mut informed) = (0, 0);
            for (server, process) in self.processes() {
                if self.may_lead(server, &successor.quorums) {
                    servers += 1;
                    informed += u32::from(
                        process
                            .node
                            .multi()
                            .is_some_and(|node| node.chosen() >= end),
                    );
                }
            }
            2 * informed > servers
        })
    }
}

impl<P: Protocol + 'static> Cluster<P> {
    /// Returns whether a process is a former member that can be switched off.
    pub fn is_retired(&self, id: ProcessId) -> bool {
        self.built_in()
            .is_some_and(|it| it.is_removed(id) && !it.is_still_needed(id))
    }
}

/// Returns the text of the log command for a change, such as "replace A with D".
pub(super) fn change_text(change: &Change, name: &dyn Fn(ProcessId) -> String) -> String {
    let [add, remove] = [&change.add, &change.remove].map(|ids| {
        ids.iter()
            .map(|id| name(*id))
            .collect::<Vec<_>>()
            .join(", ")
    });
    match (&*add, &*remove) {
        (_, "") => format!("add server {add}"),
        ("", _) => format!("remove server {remove}"),
        _ => format!("replace {remove} with {add}"),
    }
}
