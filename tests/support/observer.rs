//! An observer that checks the safety of single-decree Paxos from a run's events. It is independent of the simulator's
//! own invariant checker, the monitor: it simply stores every promise and vote, and counts them.

use std::collections::{BTreeMap, BTreeSet};

use paxos_playground::base::{Ballot, ProcessId, ProcessSet, Value, Vote};
use paxos_playground::protocol::single::{AcceptorStep, LearnerStep, Message, ProposerStep};
use paxos_playground::protocol::{AnyStep, single};
use paxos_playground::simulation::{Cluster, Event, Fact, MessageId, Millis, Setup};

/// Checks the events of one run in order, and returns an error at the first violation.
#[derive(Default)]
pub struct Observer {
    acceptors: BTreeSet<ProcessId>,
    phase1: usize,
    phase2: usize,
    now: Millis,
    /// The time at which each message in flight is due.
    in_flight: BTreeMap<MessageId, Millis>,
    /// The value that each ballot's proposer wanted to propose.
    own_values: BTreeMap<Ballot, Value>,
    /// The vote that each acceptor reported in its promise for each ballot.
    reports: BTreeMap<(Ballot, ProcessId), Option<Vote>>,
    proposals: BTreeMap<Ballot, Value>,
    votes: BTreeMap<(Ballot, Value), BTreeSet<ProcessId>>,
    chosen: BTreeMap<Ballot, Value>,
    /// A vote that has just reached a quorum. The next event must report it as chosen.
    unreported: Option<Vote>,
    /// Each acceptor's promise and vote when it was last checked.
    promises: BTreeMap<ProcessId, (Option<Ballot>, Option<Vote>)>,
}

type Verdict = Result<(), String>;

/// Returns the error from `why` if `broken` is true.
fn fail_if(broken: bool, why: impl FnOnce() -> String) -> Verdict {
    if broken { Err(why()) } else { Ok(()) }
}

impl Observer {
    pub fn new(setup: &Setup) -> Self {
        let acceptors: BTreeSet<ProcessId> = setup
            .ids()
            .filter(|&id| setup.spec(id).roles.acceptor)
            .collect();
        let majority = acceptors.len() / 2 + 1;
        Self {
            phase1: setup.phase1.map_or(majority, usize::from),
            phase2: setup.phase2.map_or(majority, usize::from),
            acceptors,
            ..Self::default()
        }
    }

    /// Returns the chosen value of each ballot.
    pub fn chosen(&self) -> &BTreeMap<Ballot, Value> {
        &self.chosen
    }

    /// Checks the next event.
    pub fn check_event(&mut self, event: &Event) -> Verdict {
        fail_if(event.at < self.now, || "time goes back".into())?;
        self.now = event.at;
        let is_chosen_event = matches!(event.fact, Fact::Chosen { .. });
        fail_if(self.unreported.is_some() && !is_chosen_event, || {
            format!("nobody says that {:?} is chosen", self.unreported)
        })?;
        match &event.fact {
            Fact::Sent(sent) => {
                fail_if(sent.from == sent.to && sent.arrives != sent.sent, || {
                    "a message to oneself takes time".into()
                })?;
                self.in_flight.insert(sent.id, sent.arrives);
            }
            Fact::Delivered(envelope) | Fact::Lost { envelope, .. } => {
                let due = self.in_flight.remove(&envelope.id);
                fail_if(due != Some(self.now), || {
                    format!("{envelope:?} was due at {due:?} and comes at {}", self.now)
                })?;
                if let Some(&Message::Promise { ballot, vote }) = envelope.message.single() {
                    self.reports.insert((ballot, envelope.from), vote);
                }
            }
            Fact::Step {
                process,
                step: AnyStep::Single(single::Step::Proposer(step)),
            } => self.proposer(*process, step)?,
            Fact::Step {
                process,
                step: AnyStep::Single(single::Step::Acceptor(step)),
            } => self.acceptor(*process, step)?,
            Fact::Step {
                process,
                step: AnyStep::Single(single::Step::Learner(step)),
            } => self.learner(*process, step)?,
            Fact::Chosen { vote, voted_by, .. } => {
                fail_if(self.unreported.take() != Some(*vote), || {
                    format!("{vote:?} is not chosen at this instant")
                })?;
                self.check_voters(voted_by, *vote)?;
            }
            // The other events need no check: crashes are the only faults in the schedules that use this observer, and
            // `Schedule::run` checks the monitor's findings at the end.
            _ => {}
        }
        Ok(())
    }

    /// Checks the stored state of all acceptors after a step.
    pub fn check_acceptors(&mut self, cluster: &Cluster) -> Verdict {
        fail_if(self.unreported.is_some(), || {
            format!("nobody says that {:?} is chosen", self.unreported)
        })?;
        for (id, process) in cluster.processes() {
            if let Some(acceptor) = &process.node.acceptor() {
                self.promise(id, acceptor.promised(), acceptor.vote())?;
            }
        }
        Ok(())
    }

    /// Checks that an acceptor's promise is at least the ballot of its vote, and that neither has decreased.
    pub fn promise(
        &mut self,
        id: ProcessId,
        promised: Option<Ballot>,
        vote: Option<Vote>,
    ) -> Verdict {
        let ballot = vote.map(|vote| vote.ballot);
        fail_if(promised < ballot, || {
            format!("{id:?} voted in {ballot:?} and has promised only {promised:?}")
        })?;
        let before = self.promises.insert(id, (promised, vote));
        let (promised_before, vote_before) = before.unwrap_or_default();
        fail_if(promised < promised_before, || {
            format!("the promise of {id:?} falls from {promised_before:?} to {promised:?}")
        })?;
        fail_if(ballot < vote_before.map(|vote| vote.ballot), || {
            format!("the vote of {id:?} falls from {vote_before:?} to {vote:?}")
        })
    }

    fn proposer(&mut self, process: ProcessId, step: &ProposerStep) -> Verdict {
        match *step {
            ProposerStep::Started {
                ballot, own_value, ..
            } => {
                fail_if(ballot.proposer != process, || {
                    format!("{process:?} uses {ballot:?}")
                })?;
                let before = self.own_values.insert(ballot, own_value);
                fail_if(before.is_some(), || format!("{ballot:?} is started twice"))
            }
            ProposerStep::PromiseQuorum {
                ballot,
                value,
                ref promised_by,
                ..
            } => {
                self.check_p2c(ballot, value, promised_by)?;
                let before = self.proposals.insert(ballot, value);
                fail_if(before.is_some(), || {
                    format!("{ballot:?} has two proposals, {before:?} and {value:?}")
                })?;
                self.check_p2b(ballot, value)
            }
            ProposerStep::VoteQuorum {
                ballot,
                value,
                ref voted_by,
            } => self.check_is_chosen(process, Vote { ballot, value }, voted_by),
            _ => Ok(()),
        }
    }

    /// Checks P2c of Lamport's *Paxos Made Simple*: a proposal has the value of the highest vote that a quorum reports,
    /// or else the proposer's own.
    fn check_p2c(&self, ballot: Ballot, value: Value, promised_by: &ProcessSet) -> Verdict {
        fail_if(usize::from(promised_by.len()) < self.phase1, || {
            format!("{promised_by:?} are no quorum to promise {ballot:?}")
        })?;
        let mut highest: Option<Vote> = None;
        for id in promised_by.iter() {
            let report = self.reports.get(&(ballot, id));
            let vote = *report.ok_or_else(|| format!("{id:?} did not promise {ballot:?}"))?;
            if vote.map(|vote| vote.ballot) > highest.map(|vote| vote.ballot) {
                highest = vote;
            }
        }
        let own_value = self.own_values.get(&ballot).copied();
        let expected = highest.map(|vote| vote.value).or(own_value);
        fail_if(expected != Some(value), || {
            format!("{value:?} is proposed in {ballot:?}, where {expected:?} has to be")
        })
    }

    fn acceptor(&mut self, process: ProcessId, step: &AcceptorStep) -> Verdict {
        let AcceptorStep::Voted { vote, .. } = *step else {
            return Ok(());
        };
        fail_if(!self.acceptors.contains(&process), || {
            format!("{process:?} votes and is no acceptor")
        })?;
        let Vote { ballot, value } = vote;
        fail_if(self.proposals.get(&ballot) != Some(&value), || {
            format!("{process:?} votes for {vote:?}, which nobody proposed")
        })?;
        let voters = self.votes.entry((ballot, value)).or_default();
        if voters.insert(process) && voters.len() == self.phase2 {
            self.unreported = Some(vote);
            return self.choose(vote);
        }
        Ok(())
    }

    fn learner(&mut self, process: ProcessId, step: &LearnerStep) -> Verdict {
        match step {
            LearnerStep::Learned { vote, voted_by, .. } => {
                self.check_is_chosen(process, *vote, voted_by)
            }
            LearnerStep::Contradicted { vote, learned, .. } => Err(format!(
                "{process:?} has learned {learned:?} and is told {vote:?}"
            )),
            _ => Ok(()),
        }
    }

    /// Records a chosen vote. Checks that no other value is chosen, that some proposer wanted this value, and that
    /// every proposal in a higher ballot has this value too.
    fn choose(&mut self, vote: Vote) -> Verdict {
        let other = self.chosen.iter().find(|&(_, &value)| value != vote.value);
        fail_if(other.is_some(), || {
            format!("two values are chosen: {other:?} and {vote:?}")
        })?;
        let wanted = self
            .own_values
            .values()
            .any(|&own_value| own_value == vote.value);
        fail_if(!wanted, || {
            format!("{vote:?} is chosen, and nobody wanted it")
        })?;
        self.chosen.insert(vote.ballot, vote.value);
        let higher = self.proposals.range(vote.ballot..);
        let unbound = higher.clone().find(|&(_, &value)| value != vote.value);
        fail_if(unbound.is_some(), || {
            format!("{vote:?} is chosen under a higher proposal {unbound:?}")
        })
    }

    /// Checks P2b of *Paxos Made Simple*: every proposal above a chosen ballot has the chosen value.
    fn check_p2b(&self, ballot: Ballot, value: Value) -> Verdict {
        let mut lower = self.chosen.range(..ballot);
        let broken = lower.find(|&(_, &chosen)| chosen != value);
        fail_if(broken.is_some(), || {
            format!("{value:?} is proposed in {ballot:?} above the chosen {broken:?}")
        })
    }

    /// Checks that `vote`, which `process` believes to be chosen, really is chosen.
    fn check_is_chosen(&self, process: ProcessId, vote: Vote, voted_by: &ProcessSet) -> Verdict {
        fail_if(self.chosen.get(&vote.ballot) != Some(&vote.value), || {
            format!("{process:?} believes that {vote:?} is chosen, and it is not")
        })?;
        self.check_voters(voted_by, vote)
    }

    /// Checks that `voted_by` is a quorum whose members have all cast `vote`.
    fn check_voters(&self, voted_by: &ProcessSet, vote: Vote) -> Verdict {
        let voters = self.votes.get(&(vote.ballot, vote.value));
        let non_voter = voted_by
            .iter()
            .find(|id| voters.is_none_or(|voters| !voters.contains(id)));
        fail_if(non_voter.is_some(), || {
            format!("{non_voter:?} did not vote for {vote:?}")
        })?;
        fail_if(usize::from(voted_by.len()) < self.phase2, || {
            format!("{voted_by:?} are no quorum for {vote:?}")
        })
    }
}
