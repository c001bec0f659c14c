//! Finds the processes and in-flight messages that differ between two runs at one instant.

use crate::base::{Ballot, ProcessId, Value, Vote};
use crate::history::Run;
use crate::scenario::About;
use crate::simulation::{Cluster, Envelope, Process, Setup};

/// Returns, for each run, the processes and messages that have no equal in the other run. Each run is taken at its
/// cursor: the position that the user sees.
///
/// Two messages are equal if they have the same sender, receiver and content and the network holds back both or
/// neither, no matter how far they have traveled.
pub fn differing([one, other]: [&Run; 2]) -> [Vec<About>; 2] {
    [
        Pair::new(one, other).differing(),
        Pair::new(other, one).differing(),
    ]
}

/// One direction of the comparison: looks up each process and message of `here` in `there`.
struct Pair<'a> {
    here: &'a Cluster,
    there: &'a Cluster,
    /// For each process id of `here`, the process with the same name in `there`.
    namesakes: Vec<Option<ProcessId>>,
}

impl<'a> Pair<'a> {
    fn new(here: &'a Run, there: &'a Run) -> Self {
        let (here_setup, there_setup) = (&here.scenario().setup, &there.scenario().setup);
        let namesake = |id: ProcessId| {
            let name = |setup: &Setup| Some(setup.processes.get(usize::from(id.0))?.name.clone());
            // Usually the same id has the same name in both runs, which saves the search by name.
            match name(here_setup) == name(there_setup) {
                true => Some(id),
                false => there_setup.id_of(&here_setup.spec(id).name),
            }
        };
        Self {
            here: here.cluster(),
            there: there.cluster(),
            namesakes: here_setup.ids().map(namesake).collect(),
        }
    }

    /// Returns the processes and messages of `here` that have no equal in `there`.
    fn differing(&self) -> Vec<About> {
        let mut all = Vec::new();
        for (id, process) in self.here.processes() {
            let other = self.namesakes[usize::from(id.0)].and_then(|id| self.there.process(id));
            if other.is_none_or(|other| !self.is_same(process, other)) {
                all.push(About::Process(id));
            }
        }
        let others: Vec<&Envelope> = self.there.under_way().collect();
        for envelope in self.here.under_way() {
            if !others
                .iter()
                .any(|other| self.is_same_message(envelope, other))
            {
                all.push(About::Message(envelope.id));
            }
        }
        all
    }

    /// Returns whether two processes are in the same visible state.
    fn is_same(&self, one: &Process, other: &Process) -> bool {
        let stored = |process: &Process| {
            let its = process.node.acceptor();
            (
                its.and_then(|its| its.promised()),
                its.and_then(|its| its.vote()),
            )
        };
        let learned = |process: &Process| process.node.learner().and_then(|its| its.learned());
        let ((promised, vote), (other_promise, other_vote)) = (stored(one), stored(other));
        one.up == other.up
            && self.same_ballot(promised, other_promise)
            && self.same_vote(vote, other_vote)
            && self.same_vote(learned(one), learned(other))
            && self.has_same_progress(one, other)
            && self.has_same_log(one, other)
    }

    /// Returns whether two Multi-Paxos servers have voted for and executed the same commands.
    fn has_same_log(&self, one: &Process, other: &Process) -> bool {
        fn parts(process: &Process) -> (&[Option<Vote>], &[Value]) {
            let node = process.node.multi();
            let votes = node.and_then(|node| Some(node.acceptor.as_ref()?.votes()));
            let done = node.and_then(|node| Some(node.replica.as_ref()?.done()));
            (votes.unwrap_or_default(), done.unwrap_or_default())
        }
        let ((votes, done), (other_votes, other_done)) = (parts(one), parts(other));
        (votes.len(), done.len()) == (other_votes.len(), other_done.len())
            && votes
                .iter()
                .zip(other_votes)
                .all(|(a, b)| self.same_vote(*a, *b))
            && done
                .iter()
                .zip(other_done)
                .all(|(a, b)| self.same_value(Some(*a), Some(*b)))
    }

    /// Returns whether two proposers have the same phase, ballot, value and number of replies.
    fn has_same_progress(&self, one: &Process, other: &Process) -> bool {
        let (Some(one), Some(other)) = (one.node.attempt(), other.node.attempt()) else {
            return one.node.attempt().is_some() == other.node.attempt().is_some();
        };
        // Count the votes if the proposer is collecting them, and otherwise the promises.
        let answers = [&one, &other].map(|its| its.voted_by.or(its.promised_by).map(|by| by.len()));
        one.phase == other.phase
            && answers[0] == answers[1]
            && self.same_ballot(one.ballot, other.ballot)
            && self.same_value(one.value.or(one.own_value), other.value.or(other.own_value))
    }

    fn is_same_message(&self, one: &Envelope, other: &Envelope) -> bool {
        let (a, b) = (&one.message, &other.message);
        self.is_namesake(one.from, other.from)
            && self.is_namesake(one.to, other.to)
            && one.held == other.held
            && (a.kind(), a.slot()) == (b.kind(), b.slot())
            && self.same_ballot(a.ballot(), b.ballot())
            && self.same_value(a.value(), b.value())
            && self.same_vote(a.reported(), b.reported())
    }

    /// Returns whether process `one` of `here` has the same name as process `other` of `there`.
    fn is_namesake(&self, one: ProcessId, other: ProcessId) -> bool {
        self.namesakes.get(usize::from(one.0)) == Some(&Some(other))
    }

    fn same_ballot(&self, one: Option<Ballot>, other: Option<Ballot>) -> bool {
        match (one, other) {
            // In a protocol without ballots, every ballot is a placeholder (`is_none`), so its proposer is not
            // compared.
            (Some(a), Some(b)) => {
                a.round == b.round && (a.is_none() || self.is_namesake(a.proposer, b.proposer))
            }
            _ => one.is_none() && other.is_none(),
        }
    }

    /// Compares two values by their text, because each run numbers its values separately.
    fn same_value(&self, one: Option<Value>, other: Option<Value>) -> bool {
        one.map(|value| self.here.text(value)) == other.map(|value| self.there.text(value))
    }

    fn same_vote(&self, one: Option<Vote>, other: Option<Vote>) -> bool {
        self.same_ballot(one.map(|vote| vote.ballot), other.map(|vote| vote.ballot))
            && self.same_value(one.map(|vote| vote.value), other.map(|vote| vote.value))
    }
}
