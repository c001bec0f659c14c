//! Tests that the model's steps in each state are exactly those of the simulator's acceptor and proposer.
//!
//! Each acceptor receives each message that was sent. For `Phase2a`, a [`Proposer`] that has started the ballot
//! receives the promises of each set of acceptors in each order.
//!
//! Under a *mutation* (a deliberately broken rule or safe variant), an acceptor can send several promises in one
//! ballot, and then the model and the simulator differ. Lamport's `Phase2a` considers all promises of a quorum's
//! members, but a proposer counts only the first from each. In that case, every value that the model allows is one that
//! a proposer may send, but a proposer may send others too.
//!
//! The *message encoding* of a state stores only which messages were sent, and the *full encoding* also stores each
//! acceptor's variables. A *report* is the number of the vote that a promise carries.

use std::collections::{HashMap, HashSet};
use std::hash::Hash;

use super::unpacked::{Set, Unpack, Unpacked, ballot, each, report, reported};
use super::{MESSAGE_ENCODING_MUTATIONS, breaking, up_to_two};
use crate::base::{Amnesia, ProcessId, Quorums, Value};
use crate::checker::action::Action;
use crate::checker::full::Full;
use crate::checker::key::Wide;
use crate::checker::messages::Messages;
use crate::checker::model::Model;
use crate::protocol::rule::Rule;
use crate::protocol::single::{AcceptorStep, Message, Proposer, ProposerStep};

/// Computes what the simulator's handlers do in the states of a model.
struct Handlers<'a> {
    model: &'a Model,
    quorums: Quorums,
    /// A cache of the values that proposers send, by ballot and promises.
    sent: HashMap<(u32, Vec<Set>), Set>,
    /// The number of cases in which a proposer can send a value that the model does not allow.
    beyond: usize,
}

impl<'a> Handlers<'a> {
    fn new(model: &'a Model) -> Self {
        let acceptors = (0..model.acceptors as u16).map(ProcessId).collect();
        let (phase1, phase2) = (model.phase1 as u16, model.phase2 as u16);
        Self {
            model,
            quorums: Quorums::sized(acceptors, phase1, phase2).unwrap(),
            sent: HashMap::new(),
            beyond: 0,
        }
    }

    /// Returns every step except `Phase2a`, with its successor.
    fn steps(&self, unpacked: &Unpacked) -> HashMap<Action, Unpacked> {
        let mut steps = HashMap::new();
        for number in 0..self.model.ballots {
            // A single proposer that owns all ballots never returns to a lower one.
            let is_abandoned = self.model.has_one_proposer() && unpacked.prepared >> number != 0;
            if unpacked.prepared >> number & 1 == 0 && !is_abandoned {
                let mut next = unpacked.clone();
                next.prepared |= 1 << number;
                steps.insert(Action::Phase1a { ballot: number }, next);
            }
        }
        for acceptor in 0..self.model.acceptors {
            self.acceptor_steps(unpacked, acceptor, &mut steps);
        }
        steps
    }

    fn acceptor_steps(
        &self,
        unpacked: &Unpacked,
        acceptor: u32,
        steps: &mut HashMap<Action, Unpacked>,
    ) {
        let mutations = self.model.mutations;
        let who = acceptor as usize;
        for number in 0..self.model.ballots {
            let index = number as usize;
            if unpacked.prepared >> number & 1 == 1 {
                let mut next = unpacked.clone();
                let step = next.acceptors[who].on_prepare(ballot(number), mutations);
                if let AcceptorStep::Promised { .. } | AcceptorStep::PromisedAgain { .. } = step {
                    let Some(Message::Promise { vote, .. }) = step.message() else {
                        panic!("{step:?} sends no promise");
                    };
                    next.promises[index][who] |= 1 << report(vote, self.model);
                    let ballot = number;
                    // Repeating an identical promise is not a step.
                    if next != *unpacked {
                        steps.insert(Action::Phase1b { acceptor, ballot }, next);
                    }
                } else {
                    assert_eq!(next, *unpacked, "{step:?}");
                }
            }
            for value in each(unpacked.proposed[index]) {
                let mut next = unpacked.clone();
                let step = next.acceptors[who].on_accept(ballot(number), Value(value), mutations);
                if let AcceptorStep::Voted { .. } = step {
                    next.votes[index][who] |= 1 << value;
                    let ballot = number;
                    let action = Action::Phase2b {
                        acceptor,
                        ballot,
                        value,
                    };
                    // Repeating an identical vote is not a step.
                    if next != *unpacked {
                        steps.insert(action, next);
                    }
                } else {
                    assert_eq!(next, *unpacked, "{step:?}");
                }
            }
        }
        let crashes = [
            (Rule::Amnesia, Amnesia::ALL),
            (Rule::AmnesiaPromise, Amnesia::PROMISE),
            (Rule::AmnesiaVote, Amnesia::VOTE),
        ];
        for (_, lost) in crashes
            .iter()
            .filter(|(mutation, _)| mutations.has_rule(*mutation))
        {
            let mut next = unpacked.clone();
            next.acceptors[who].forget(*lost);
            if next != *unpacked {
                let lost = *lost;
                steps.insert(Action::Forget { acceptor, lost }, next);
            }
        }
    }

    /// Returns the values that a ballot's proposer may send. Tries every choice of one promise per acceptor, in every
    /// order of arrival.
    fn sent(&mut self, number: u32, promises: &[Set]) -> Set {
        let key = (number, promises.to_vec());
        if let Some(&known) = self.sent.get(&key) {
            return known;
        }
        let mut sent = 0;
        for own_value in each(self.model.free_values(number)) {
            let mut proposer = Proposer::new(ProcessId(0));
            for _ in 0..=number {
                proposer.propose(Value(own_value));
            }
            assert_eq!(proposer.ballot(), Some(ballot(number)));
            self.deliver_promises(&proposer, promises, (0, 0), &mut sent);
        }
        self.sent.insert(key, sent);
        sent
    }

    /// Tries each promise as the next to arrive, recursively, and adds the values that are sent to `all`. `heard` is a
    /// pair: the bit set of the senders so far, and the number of promises so far.
    fn deliver_promises(
        &self,
        proposer: &Proposer,
        promises: &[Set],
        heard: (u32, u32),
        all: &mut Set,
    ) {
        let (quorums, mutations) = (&self.quorums, self.model.mutations);
        let current = proposer.ballot().unwrap();
        let again = mutations.has_rule(Rule::CountsMessages) && heard.1 < self.model.phase1;
        let left = (0..self.model.acceptors).filter(|who| again || heard.0 >> who & 1 == 0);
        for acceptor in left {
            for number in each(promises[acceptor as usize]) {
                let mut proposer = proposer.clone();
                let (from, vote) = (ProcessId(acceptor as u16), reported(number, self.model));
                let step = proposer.on_promise(from, current, vote, quorums, mutations);
                let heard = (heard.0 | 1 << acceptor, heard.1 + 1);
                match step.message() {
                    Some(Message::Accept { ballot, value }) => {
                        assert_eq!((ballot, heard.1), (current, self.model.phase1));
                        *all |= 1 << value.0;
                    }
                    Some(other) => panic!("{other:?}"),
                    None => assert!(heard.1 != self.model.phase1, "{step:?}"),
                }
                // A duplicate of the promise must change nothing, unless the proposer counts messages instead of
                // senders.
                let mut after_duplicate = proposer.clone();
                let twice = after_duplicate.on_promise(from, current, vote, quorums, mutations);
                let ignored = matches!(twice, ProposerStep::PromiseIgnored { .. });
                assert!(
                    ignored && after_duplicate == proposer
                        || mutations.has_rule(Rule::CountsMessages)
                );
                self.deliver_promises(&proposer, promises, heard, all);
            }
        }
    }

    /// Returns the reports that count toward a ballot, by acceptor.
    fn counted(&self, unpacked: &Unpacked, number: u32) -> Vec<Set> {
        let own = unpacked.promises[number as usize].clone();
        if !self.model.has_one_proposer() {
            return own;
        }
        let lower = unpacked.promises[..number as usize].iter();
        lower.fold(own, |all, lower| {
            let both = all.iter().zip(lower);
            both.map(|(one, other)| one | other).collect()
        })
    }

    /// Compares the values that the model allows with those that proposers send.
    fn compare(&mut self, unpacked: &Unpacked, number: u32, allowed: Set) {
        let proposed = unpacked.proposed[number as usize];
        let promises = &self.counted(unpacked, number);
        let once_each = promises.iter().all(|given| given.count_ones() <= 1);
        let shared = self.model.mutations.reuses_ballots();
        // A single proposer that owns all ballots sends an `Accept` only in the highest ballot that it has started.
        let is_abandoned = self.model.has_one_proposer() && unpacked.prepared >> number != 1;
        // A ballot gets only one `Accept`, unless it is reused.
        let sent = match proposed {
            _ if is_abandoned => 0,
            0 => self.sent(number, promises),
            _ if shared => self.sent(number, promises) & !proposed,
            _ => 0,
        };
        assert!(
            allowed & !sent == 0 && (allowed == sent || !once_each),
            "the model allows {allowed:b} in ballot {number}, proposers send {sent:b}: {unpacked:?}"
        );
        self.beyond += usize::from(allowed != sent);
    }
}

/// Compares all steps of all states, and returns how often a proposer can send more than the model allows.
fn compare<S: Unpack>(space: &S, model: &Model) -> usize
where
    S::Key: Hash,
{
    let mut handlers = Handlers::new(model);
    let mut known = HashSet::from([S::Key::default()]);
    let mut left = vec![S::Key::default()];
    while let Some(state) = left.pop() {
        let unpacked = space.unpack(state, model);
        let mut expected = handlers.steps(&unpacked);
        let mut allowed = vec![0; model.ballots as usize];
        space.steps(state, |action, next, _| {
            if known.insert(next) {
                left.push(next);
            }
            let next = space.unpack(next, model);
            if let Action::Phase2a { ballot, value } = action {
                let mut proposing = unpacked.clone();
                proposing.proposed[ballot as usize] |= 1 << value;
                assert_eq!(next, proposing, "{action:?} in {unpacked:?}");
                assert!(
                    allowed[ballot as usize] >> value & 1 == 0,
                    "{action:?} twice"
                );
                allowed[ballot as usize] |= 1 << value;
            } else {
                let done = expected.remove(&action);
                assert_eq!(Some(next), done, "{action:?} in {unpacked:?} of {model:?}");
            }
        });
        assert!(expected.is_empty(), "{expected:?} in {unpacked:?}");
        for (number, &allowed) in (0..).zip(&allowed) {
            handlers.compare(&unpacked, number, allowed);
        }
    }
    handlers.beyond
}

fn compare_full(model: &Model) -> usize {
    compare(&Full::<Wide>::new(model).unwrap(), model)
}

#[test]
fn message_encoding_matches_the_handlers() {
    for mutations in up_to_two(&MESSAGE_ENCODING_MUTATIONS) {
        for (acceptors, values, ballots) in [(3, 2, 2), (2, 2, 3), (1, 2, 4)] {
            let model = breaking(&mutations, acceptors, values, ballots);
            let beyond = compare(&Messages::<u64>::new(&model).unwrap(), &model);
            assert_eq!(beyond, 0);
        }
    }
}

#[test]
#[ignore = "slow"]
fn message_encoding_matches_with_other_quorums_and_own_values() {
    for mutation in MESSAGE_ENCODING_MUTATIONS {
        let mut model = breaking(&[mutation], 4, 1, 2);
        (model.phase1, model.phase2) = (3, 2);
        compare(&Messages::<u64>::new(&model).unwrap(), &model);
        // Three ballots give a proposer two reported votes to choose from.
        let mut model = breaking(&[mutation], 3, 2, 3);
        (model.phase1, model.phase2) = (2, 3);
        model.own_values = Some(vec![0, 1, 0]);
        compare(&Messages::<u64>::new(&model).unwrap(), &model);
    }
}

#[test]
fn full_encoding_matches_under_any_two_mutations() {
    for mutations in up_to_two(&Rule::ALL) {
        let mut beyond = 0;
        for (acceptors, values, ballots) in [(2, 2, 1), (1, 2, 2), (2, 1, 2)] {
            beyond += compare_full(&breaking(&mutations, acceptors, values, ballots));
        }
        let several = [
            Rule::AcceptIgnoresPromise,
            Rule::Amnesia,
            Rule::AmnesiaPromise,
            Rule::StalePromise,
            Rule::AnswersEqualPrepare,
            Rule::AnswersAnyPrepare,
        ];
        let once = mutations
            .iter()
            .all(|rule| rule.released().is_some() && !several.contains(rule));
        assert!(
            !once || beyond == 0,
            "{mutations:?}: a promise is given once"
        );
    }
}

#[test]
fn full_encoding_matches_with_three_acceptors() {
    let two = [
        Rule::SharedBallots,
        Rule::AcceptKeepsPromise,
        Rule::OwnValueAlways,
        Rule::LowestVote,
        Rule::AnyVote,
        Rule::PromiseHidesVote,
        Rule::AmnesiaVote,
    ];
    for mutation in two {
        let mut model = breaking(&[mutation], 3, 2, 2);
        model.own_values = Some(vec![0, 1]);
        assert_eq!(compare_full(&model), 0, "{mutation:?}");
    }
}

#[test]
fn a_proposer_that_hears_the_older_of_two_promises_can_send_more_than_the_model() {
    for mutation in [Rule::AcceptIgnoresPromise, Rule::Amnesia] {
        let mut model = breaking(&[mutation], 2, 2, 2);
        (model.phase1, model.phase2) = (1, 2);
        assert!(compare_full(&model) > 0, "{mutation:?}");
    }
}
