//! One process of the first-vote protocol, its observer, and the [`Protocol`] implementation that connects them.
//!
//! In that protocol, which has no ballots, each acceptor votes once, for the first value that it receives. The
//! *observer* sees every step of every process, so it knows which values are chosen and which invariants hold.

use crate::base::{
    Amnesia, Ballot, Durable, Phrase, ProcessId, Quorums, Roles, Token, Value, Vocabulary, Vote,
};
use crate::protocol::audiences::Audiences;
use crate::protocol::single::{Choices, Learner, LearnerStep};
use crate::protocol::{
    Attempt, CannotTry, HasKind, Invariant, InvariantSet, Kind, Mutations, Nodes, Obstacle,
    Parameters, Protocol, ProtocolName, Received, Seen, Sent, StepSummary, Tally, Timing, Tried,
    Unfinished,
};

use super::step::{Message, Step};
use super::{sentences, summary};

/// The first-vote [`Protocol`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Naive;

/// The state of one process, for all of its roles.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    /// Whether the process is a proposer.
    pub proposes: bool,
    /// The latest value that the process was asked to propose. Volatile.
    pub own_value: Option<Value>,
    /// The acceptor's vote: `None` if the process is not an acceptor, and `Some(None)` if it has not voted. Durable.
    pub vote: Option<Option<Value>>,
    /// The learner role, if the process has it. Volatile.
    pub learner: Option<Learner>,
}

/// The settings of a first-vote run. They do not change during the run.
#[derive(Debug, PartialEq, Eq)]
pub struct Config {
    quorums: Quorums,
    audiences: Audiences,
}

/// The global view of a first-vote run: which values are proposed and chosen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Observer {
    choices: Choices,
    proposed: Vec<Value>,
    /// Whether the invariants are checked.
    checks_invariants: bool,
}

impl Protocol for Naive {
    type Config = Config;
    type Node = Node;
    type Message = Message;
    type Step = Step;
    type Observer = Observer;

    fn config(parameters: Parameters) -> Config {
        Config {
            quorums: parameters.quorums,
            audiences: Audiences::new(parameters.roles),
        }
    }

    fn node(_: &Config, _: ProcessId, roles: Roles) -> Node {
        Node {
            proposes: roles.proposer,
            own_value: None,
            vote: roles.acceptor.then_some(None),
            learner: roles.learner.then(Learner::default),
        }
    }

    fn propose(_: &Config, node: &mut Node, value: Value) -> Tried<Step> {
        if !node.proposes {
            return Err(CannotTry::NotAProposer);
        }
        // Proposing again is harmless, because an acceptor that has voted only repeats its vote.
        node.own_value = Some(value);
        Ok(Step::Suggested { value })
    }

    fn retry(_: &Config, _: &mut Node) -> Tried<Step> {
        Err(CannotTry::NothingToTry)
    }

    fn unfinished(_: &Node) -> Option<Unfinished> {
        // A proposer never hears the outcome, so it never retries.
        None
    }

    fn receive(
        config: &Config,
        node: &mut Node,
        from: ProcessId,
        message: &Message,
        turn: usize,
    ) -> Option<Received<Step>> {
        let step = match *message {
            // Each message causes only one step: it concerns only one role, because proposers do not receive votes.
            _ if turn > 0 => return None,
            Message::Suggest { value } => on_suggest(node.vote.as_mut()?, value),
            Message::Voted { value } => node.count(config, from, value)?,
        };
        Some(Received { step, looks: 0 })
    }

    fn hear(node: &mut Node, message: &Message) -> Option<Step> {
        match *message {
            Message::Suggest { value } => {
                node.own_value = Some(value);
                None
            }
            Message::Voted { value } => {
                node.vote = Some(Some(value));
                Some(Step::Voted { value })
            }
        }
    }

    fn crash(_: &Config, node: &mut Node, lost: Amnesia) -> Option<(Durable, Durable)> {
        node.own_value = None;
        if let Some(learner) = &mut node.learner {
            learner.forget();
        }
        let before = node.stored();
        // This protocol has no promises, so only the vote can be lost.
        if let (Some(vote), true) = (&mut node.vote, lost.vote) {
            *vote = None;
        }
        Some((before?, node.stored()?))
    }

    fn message(_: &Config, step: &Step) -> Option<Message> {
        match *step {
            Step::Suggested { value } => Some(Message::Suggest { value }),
            // An acceptor repeats its vote, because its first `Voted` may have been lost.
            Step::Voted { value } | Step::VotedBefore { value, .. } => {
                Some(Message::Voted { value })
            }
            _ => None,
        }
    }

    fn recipient(config: &Config, message: &Message, index: usize) -> Option<ProcessId> {
        let all = match message {
            Message::Suggest { .. } => &config.audiences.acceptors,
            Message::Voted { .. } => &config.audiences.learners,
        };
        all.get(index).copied()
    }

    fn timer(_: &Step) -> Timing {
        Timing::Unchanged
    }

    fn observer(_: &Config) -> Observer {
        Observer {
            choices: Choices::default(),
            proposed: Vec::new(),
            checks_invariants: true,
        }
    }

    fn saw_proposal(observer: &mut Observer, value: Value) {
        if !observer.proposed.contains(&value) {
            observer.proposed.push(value);
        }
    }

    fn saw_step(
        observer: &mut Observer,
        config: &Config,
        _: &dyn Nodes<Node>,
        process: ProcessId,
        step: &Step,
    ) -> Seen {
        match *step {
            // `VotedBefore` is not counted, because it repeats a vote that was counted when it was cast.
            Step::Voted { value } => observer.saw_vote(config, process, value),
            Step::Learned { value, .. } | Step::Contradicted { value, .. } => {
                observer.saw_learned(config, value)
            }
            _ => Seen::default(),
        }
    }

    fn saw_loss(_: &mut Observer, _: &Config, _: ProcessId, _: &Node) -> Seen {
        // A lost vote violates no invariant by itself. Only a later vote can.
        Seen::default()
    }

    fn invariants(_: &Config) -> InvariantSet {
        ProtocolName::FirstVote.invariants()
    }

    fn unwatch(observer: &mut Observer) {
        observer.checks_invariants = false;
    }

    fn remembered(_: &Observer) -> usize {
        0
    }

    fn chosen(observer: &Observer) -> Option<Vote> {
        observer.choices.votes().learned()
    }

    fn votes_cast(observer: &Observer) -> &[Tally] {
        observer.choices.votes().tallies()
    }

    fn attempt(node: &Node) -> Option<Attempt<'_>> {
        // A proposer never hears the outcome, so it stays in the phase "accepting".
        node.proposes.then_some(Attempt {
            phase: if node.own_value.is_some() {
                "accepting"
            } else {
                "idle"
            },
            ballot: None,
            own_value: node.own_value,
            value: node.own_value,
            promised_by: None,
            voted_by: None,
        })
    }

    fn learner(node: &Node) -> Option<&Learner> {
        node.learner.as_ref()
    }

    fn summary(step: &Step) -> StepSummary<'_> {
        summary::step(step)
    }

    fn obstacle(
        observer: &Observer,
        config: &Config,
        nodes: &dyn Nodes<Node>,
        under_way: &[Sent<Message>],
    ) -> Option<Obstacle> {
        let quorums = &config.quorums;
        let (need, total) = (quorums.phase2(), quorums.acceptors().len());
        if total == 0 {
            return Some(Obstacle::NoAcceptor);
        }
        if Self::chosen(observer).is_some() {
            // A value is chosen, so nothing is blocked.
            return None;
        }
        let most = Self::votes_cast(observer).iter();
        let most = most.map(|tally| tally.voted_by.len()).max().unwrap_or(0);
        // Count the acceptors that have not voted, because only they can still add votes.
        let acceptors = nodes.all().filter(|(_, one)| one.node.vote == Some(None));
        let (mut free, mut free_and_up) = (0, 0);
        for (_, one) in acceptors {
            free += 1;
            free_and_up += u16::from(one.up);
        }
        // The vote is split if the leading value misses a quorum even with all remaining votes.
        let most_in_the_end = most + free;
        if most_in_the_end < need {
            let most = most_in_the_end;
            return Some(Obstacle::SplitVote { most, need });
        }
        // The remaining votes would be enough, but too many of those acceptors are down.
        if most + free_and_up < need {
            let up = quorums.acceptors().iter().filter(|&id| nodes.is_up(id));
            let up = up.count() as u16;
            return Some(Obstacle::TooFewAcceptors {
                up,
                need,
                of: total,
            });
        }
        // A `Suggest` in flight can still cause a vote, even if every proposer is down.
        let suggestions = under_way.iter();
        let mut suggestions =
            suggestions.filter(|sent| matches!(sent.message, Message::Suggest { .. }));
        match suggestions.next() {
            Some(_) => None,
            None => Obstacle::of_proposers(nodes, |node| node.proposes),
        }
    }

    fn describe(
        names: &dyn Vocabulary,
        config: &Config,
        process: ProcessId,
        step: &Step,
    ) -> Phrase {
        sentences::step(names, config.audiences.acceptors.len(), process, step)
    }

    fn describe_message(names: &dyn Vocabulary, message: &Message) -> Token {
        sentences::message(names, message)
    }
}

/// Handles a `Suggest` at an acceptor whose stored vote is `vote`. This is the whole protocol: an acceptor votes once,
/// for the first value that it receives.
pub fn on_suggest(vote: &mut Option<Value>, suggested: Value) -> Step {
    match *vote {
        None => {
            *vote = Some(suggested);
            Step::Voted { value: suggested }
        }
        // Keep the first vote, because a second could give two different values a quorum.
        Some(value) => Step::VotedBefore { value, suggested },
    }
}

impl Node {
    /// Returns the acceptor's stored state, which never has a promise, or `None` if the process is not an acceptor.
    pub fn stored(&self) -> Option<Durable> {
        let vote = self.vote?.map(|value| Vote {
            ballot: Ballot::NONE,
            value,
        });
        Some(Durable::new(None, vote))
    }

    /// Counts a vote with the Paxos learner, as if all votes were in one ballot.
    fn count(&mut self, config: &Config, from: ProcessId, value: Value) -> Option<Step> {
        let learner = self.learner.as_mut()?;
        let (ballot, quorums) = (Ballot::NONE, &config.quorums);
        Some(
            // This protocol has none of the deliberately broken rules that change a learner.
            match learner.on_accepted(from, ballot, value, quorums, Mutations::NONE) {
                LearnerStep::Counted { have, need, .. } => Step::Counted {
                    value,
                    from,
                    have,
                    need,
                },
                LearnerStep::Learned { voted_by, .. } => Step::Learned { value, voted_by },
                LearnerStep::Contradicted {
                    voted_by, learned, ..
                } => Step::Contradicted {
                    value,
                    voted_by,
                    learned: learned.value,
                },
                // `Confirmed` needs a second ballot, so it cannot occur here.
                LearnerStep::Confirmed { .. }
                | LearnerStep::Unneeded { .. }
                | LearnerStep::NotAnAcceptor { .. } => Step::Unneeded { value, from },
            },
        )
    }
}

impl Observer {
    fn saw_vote(&mut self, config: &Config, process: ProcessId, value: Value) -> Seen {
        let vote = Vote {
            ballot: Ballot::NONE,
            value,
        };
        let (chosen, moved) = self.choices.saw_vote(process, vote, &config.quorums);
        // A second value can be chosen if quorums do not intersect or a vote was lost.
        let before = chosen.as_ref().and_then(|choice| choice.before);
        let agrees = before.is_none_or(|before| before.value == value);
        let is_proposed = self.proposed.contains(&value);
        let broken = InvariantSet::unless(agrees, Invariant::Agreement)
            .union(InvariantSet::unless(is_proposed, Invariant::Validity));
        Seen {
            chosen,
            broken: self.watched(broken),
            configurations: Vec::new(),
            looks: [moved, 0],
        }
    }

    fn saw_learned(&self, config: &Config, value: Value) -> Seen {
        let quorum = config.quorums.votes();
        // Search all tallies, because `learned` holds only the first of several chosen values.
        let mut tallies = self.choices.votes().tallies().iter();
        let chosen =
            tallies.any(|tally| tally.vote.value == value && quorum.is_filled_by(&tally.voted_by));
        let broken = InvariantSet::unless(chosen, Invariant::LearnedImpliesChosen);
        Seen {
            broken: self.watched(broken),
            ..Seen::default()
        }
    }

    /// Returns these violations, or none if the invariants are not checked.
    fn watched(&self, broken: InvariantSet) -> InvariantSet {
        match self.checks_invariants {
            true => broken,
            false => InvariantSet::EMPTY,
        }
    }
}

impl HasKind for Message {
    fn kind(&self) -> Kind {
        match self {
            Message::Suggest { .. } => Kind::Suggest,
            Message::Voted { .. } => Kind::Voted,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::ProcessSet;

    const HELLO: Value = Value(0);
    const WORLD: Value = Value(1);

    /// Returns the settings for five processes: one proposer, three acceptors and one learner.
    fn config() -> Config {
        let acceptors: ProcessSet = (1..4).map(ProcessId).collect();
        let mut roles = vec![Roles::ACCEPTOR; 5];
        (roles[0], roles[4]) = (Roles::PROPOSER, Roles::LEARNER);
        Config {
            quorums: Quorums::majority(acceptors),
            audiences: Audiences::new(roles),
        }
    }

    fn node(config: &Config, roles: Roles) -> Node {
        Naive::node(config, ProcessId(1), roles)
    }

    fn receive(config: &Config, node: &mut Node, from: u16, message: Message) -> Option<Step> {
        let received = Naive::receive(config, node, ProcessId(from), &message, 0);
        received.map(|received| received.step)
    }

    #[test]
    fn an_acceptor_votes_for_the_first_value_that_it_gets_and_never_again() {
        let config = config();
        let mut acceptor = node(&config, Roles::ACCEPTOR);
        let ask = |value| Message::Suggest { value };
        let voted = receive(&config, &mut acceptor, 0, ask(HELLO));
        assert_eq!(voted, Some(Step::Voted { value: HELLO }));
        for suggested in [WORLD, HELLO] {
            let again = receive(&config, &mut acceptor, 0, ask(suggested)).unwrap();
            let value = HELLO;
            assert_eq!(again, Step::VotedBefore { value, suggested });
            // The acceptor repeats its first vote, for any learner that missed it.
            assert_eq!(
                Naive::message(&config, &again),
                Some(Message::Voted { value })
            );
        }
    }

    #[test]
    fn vote_survives_a_crash_unless_the_disk_is_lost() {
        let config = config();
        let mut acceptor = node(&config, Roles::ACCEPTOR);
        receive(&config, &mut acceptor, 0, Message::Suggest { value: HELLO });
        for (lost, left) in [
            (Amnesia::NONE, Some(HELLO)),
            (Amnesia::PROMISE, Some(HELLO)),
            (Amnesia::VOTE, None),
        ] {
            Naive::crash(&config, &mut acceptor, lost);
            assert_eq!(acceptor.vote, Some(left), "{lost:?}");
        }
    }

    #[test]
    fn learner_learns_once_a_quorum_has_voted_for_one_value() {
        let config = config();
        let mut learner = node(&config, Roles::LEARNER);
        let mut hear = |from, value| receive(&config, &mut learner, from, Message::Voted { value });
        assert!(matches!(
            hear(1, HELLO),
            Some(Step::Counted {
                have: 1,
                need: 2,
                ..
            })
        ));
        assert!(
            matches!(hear(1, HELLO), Some(Step::Unneeded { .. })),
            "it counts once"
        );
        assert!(matches!(
            hear(2, WORLD),
            Some(Step::Counted {
                have: 1,
                need: 2,
                ..
            })
        ));
        assert!(matches!(
            hear(3, HELLO),
            Some(Step::Learned { value: HELLO, .. })
        ));
    }

    #[test]
    fn process_ignores_input_for_roles_that_it_lacks() {
        let config = config();
        let mut learner = node(&config, Roles::LEARNER);
        assert_eq!(
            receive(&config, &mut learner, 0, Message::Suggest { value: HELLO }),
            None
        );
        assert_eq!(
            Naive::propose(&config, &mut learner, HELLO),
            Err(CannotTry::NotAProposer)
        );
        let mut proposer = node(&config, Roles::PROPOSER);
        assert_eq!(
            receive(&config, &mut proposer, 1, Message::Voted { value: HELLO }),
            None
        );
        let step = Naive::propose(&config, &mut proposer, HELLO);
        assert_eq!(step, Ok(Step::Suggested { value: HELLO }));
        assert_eq!(
            Naive::retry(&config, &mut proposer),
            Err(CannotTry::NothingToTry)
        );
    }
}
