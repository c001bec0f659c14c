//! Tests the invariant monitor on fixed schedules, and against a direct translation of Lamport's `SafeAt`.
//!
//! A *mutation* is a switch that deliberately breaks one rule of the protocol, or replaces it with a safe variant.
//!
//! A proposal (a ballot with a value) is *open* if it is not chosen but still can be, and *closed* if it can no longer
//! get a quorum. A ballot is *undecided* if an `Accept` for any value may still be sent in it.

use super::*;
use crate::base::Round;
use crate::protocol::single::{Amnesia, Mutation, Mutations, Tally};

const HELLO: Value = Value(0);
const WORLD: Value = Value(1);
const SAFE: InvariantSet = InvariantSet::EMPTY;

/// Returns a ballot of this round.
fn n(round: u32) -> Ballot {
    Ballot {
        round: Round(round),
        proposer: ProcessId(9),
    }
}

/// Returns the set that contains only this invariant.
fn only(invariant: Invariant) -> InvariantSet {
    InvariantSet::unless(false, invariant)
}

/// A set of acceptors, with a monitor and a learner that see all their steps.
#[derive(Clone, Debug)]
struct World {
    monitor: Monitor,
    acceptors: Vec<Acceptor>,
    mutations: Mutations,
    votes: Learner,
    quorums: Quorums,
}

impl World {
    fn new() -> Self {
        Self::of(3, Mutations::NONE)
    }

    fn of(acceptors: u16, mutations: Mutations) -> Self {
        let mut monitor = Monitor::new();
        monitor.saw_proposal(HELLO);
        monitor.saw_proposal(WORLD);
        Self {
            monitor,
            acceptors: vec![Acceptor::default(); usize::from(acceptors)],
            mutations,
            votes: Learner::default(),
            quorums: Quorums::majority((0..acceptors).map(ProcessId).collect()),
        }
    }

    fn check_acceptor(&mut self, who: u16) -> InvariantSet {
        let acceptor = &self.acceptors[usize::from(who)];
        let Self { votes, quorums, .. } = self;
        self.monitor
            .saw_acceptor(ProcessId(who), acceptor, votes, quorums)
    }

    /// Makes the acceptor `who` handle a `Prepare`, and returns the violated invariants.
    fn promise(&mut self, who: u16, round: u32) -> InvariantSet {
        let acceptor = &mut self.acceptors[usize::from(who)];
        acceptor.on_prepare(n(round), Mutations::NONE);
        let vote = acceptor.vote();
        let id = ProcessId(who);
        let violations = self.monitor.saw_promise(id, n(round), vote, &self.votes);
        violations.union(self.check_acceptor(who))
    }

    /// Makes the acceptor `who` handle an `Accept`, counts its vote, and returns the violated invariants.
    fn vote(&mut self, who: u16, round: u32, value: Value) -> InvariantSet {
        let id = ProcessId(who);
        let ballot = n(round);
        let Self { votes, quorums, .. } = self;
        self.acceptors[usize::from(who)].on_accept(ballot, value, self.mutations);
        votes.on_accepted(id, ballot, value, quorums, Mutations::NONE);
        let vote = Vote { ballot, value };
        let cast = self.monitor.saw_vote(id, vote, votes, quorums);
        cast.union(self.check_acceptor(who))
    }

    /// Checks an `Accept` without recording it. Every lower ballot without votes counts as undecided.
    fn accept(&self, round: u32, value: Value) -> InvariantSet {
        let voted = |round: u32| {
            let mut tallies = self.votes.tallies().iter();
            tallies.any(|tally| tally.vote.ballot == n(round))
        };
        let undecided = (1..round).rev().find(|&round| !voted(round));
        let Self { votes, quorums, .. } = self;
        let mut monitor = self.monitor.clone();
        let undecided = Undecided {
            below: undecided.map(n),
            lowest: Some(n(1)),
        };
        monitor.saw_accept(n(round), value, undecided, votes, quorums)
    }

    /// Records and checks an `Accept`. `undecided` is the round of the only lower ballot that may still send an
    /// `Accept`, if any.
    fn send(&mut self, round: u32, value: Value, undecided: Option<u32>) -> InvariantSet {
        let Self { votes, quorums, .. } = self;
        let undecided = Undecided {
            below: undecided.map(n),
            lowest: Some(n(1)),
        };
        let monitor = &mut self.monitor;
        monitor.saw_accept(n(round), value, undecided, votes, quorums)
    }
}

#[test]
fn the_lowest_ballot_is_free_and_a_higher_one_needs_promises() {
    let mut world = World::new();
    assert_eq!(world.accept(1, HELLO), SAFE);
    assert_eq!(world.accept(2, HELLO), only(Invariant::AcceptIsSafe));
    assert_eq!(world.promise(0, 2), SAFE);
    assert_eq!(world.accept(2, HELLO), only(Invariant::AcceptIsSafe));
    assert_eq!(world.promise(1, 3), SAFE);
    assert_eq!(world.accept(2, HELLO), SAFE);
}

#[test]
fn other_value_is_unsafe_only_while_a_lower_ballot_can_still_choose() {
    let mut world = World::new();
    world.vote(0, 1, HELLO);
    world.promise(1, 2);
    world.promise(0, 2);
    // Acceptor 0 has voted and acceptor 2 still could, so ballot 1 may yet choose HELLO.
    assert_eq!(world.accept(2, WORLD), only(Invariant::AcceptIsSafe));
    assert_eq!(world.accept(2, HELLO), SAFE);
    world.promise(2, 2);
    assert_eq!(world.accept(2, WORLD), SAFE, "too few are left for HELLO");
}

#[test]
fn decided_or_abandoned_lower_ballots_need_no_promises() {
    let mut world = World::new();
    assert_eq!(world.send(1, HELLO, None), SAFE);
    let unsafe_ = only(Invariant::AcceptIsSafe);
    let mut again = world.clone();
    assert_eq!(again.send(3, WORLD, None), unsafe_, "1 may choose HELLO");
    assert_eq!(world.send(3, HELLO, Some(2)), unsafe_, "2 may choose WORLD");
    assert_eq!(world.send(4, HELLO, None), SAFE, "2 was abandoned");
    for who in [0, 1] {
        world.promise(who, 5);
    }
    assert_eq!(world.send(5, WORLD, Some(4)), SAFE, "too few are left");
}

#[test]
fn every_accept_is_safe_while_only_one_value_is_proposed() {
    let mut world = World::new();
    world.monitor = Monitor::new();
    world.monitor.saw_proposal(HELLO);
    assert_eq!(world.send(5, HELLO, Some(4)), SAFE);
    world.monitor.saw_proposal(HELLO);
    assert_eq!(world.send(6, HELLO, Some(4)), SAFE);
    world.monitor.saw_proposal(WORLD);
    assert_eq!(world.send(7, HELLO, Some(4)), only(Invariant::AcceptIsSafe));
}

#[test]
fn a_value_that_comes_later_is_not_safe_below_a_higher_accept() {
    let mut world = World::new();
    world.monitor = Monitor::new();
    world.monitor.saw_proposal(HELLO);
    assert_eq!(world.send(5, HELLO, Some(4)), SAFE, "there is no other");
    assert_eq!(world.send(6, HELLO, None), SAFE);
    world.monitor.saw_proposal(WORLD);
    let unsafe_ = only(Invariant::AcceptIsSafe);
    assert_eq!(world.clone().send(4, WORLD, None), unsafe_);
    assert_eq!(world.clone().send(4, HELLO, None), SAFE);
    // Unlike `SafeAt`, the monitor also compares an `Accept` with those already sent in higher ballots. So the one for
    // WORLD in ballot 2 makes HELLO unsafe in ballot 1, although the highest `Accept` is for HELLO.
    let mut both = world.clone();
    assert_eq!(both.send(2, WORLD, None), unsafe_);
    assert_eq!(both.clone().send(1, HELLO, None), unsafe_, "below WORLD");
    for who in [0, 1] {
        world.promise(who, 5);
    }
    assert_eq!(world.send(4, WORLD, None), SAFE, "it cannot be chosen");
}

#[test]
fn accept_against_a_chosen_value_is_unsafe_and_can_violate_agreement() {
    let mut world = World::new();
    assert_eq!(
        world.monitor.saw_learned(HELLO),
        only(Invariant::LearnedImpliesChosen)
    );
    world.vote(0, 1, HELLO);
    assert_eq!(world.vote(1, 1, HELLO), SAFE);
    for who in 0..3 {
        world.promise(who, 5);
    }
    assert_eq!(world.accept(5, WORLD), only(Invariant::AcceptIsSafe));
    assert_eq!(world.accept(5, HELLO), SAFE);
    assert_eq!(world.monitor.saw_learned(HELLO), SAFE);
    world.vote(0, 5, WORLD);
    assert_eq!(world.vote(1, 5, WORLD), only(Invariant::Agreement));
}

#[test]
fn two_values_in_one_ballot_are_detected_at_the_second_vote() {
    let mut world = World::new();
    assert_eq!(world.vote(0, 1, WORLD), SAFE);
    assert_eq!(world.vote(1, 1, HELLO), only(Invariant::OneValuePerBallot));
}

#[test]
fn unproposed_value_violates_validity() {
    let world = World::new();
    assert_eq!(world.accept(1, Value(5)), only(Invariant::Validity));
}

#[test]
fn promise_that_hides_or_invents_a_vote_is_detected() {
    let mut world = World::new();
    world.vote(0, 1, HELLO);
    world.vote(0, 2, HELLO);
    let vote = |round, value| {
        let ballot = n(round);
        Some(Vote { ballot, value })
    };
    let mut check_report = |report| {
        let World { monitor, votes, .. } = &mut world;
        monitor.saw_promise(ProcessId(0), n(3), report, votes)
    };
    assert_eq!(check_report(vote(2, HELLO)), SAFE);
    let lie = only(Invariant::ReportedVotesWereCast);
    assert_eq!(check_report(None), lie, "it hides its vote");
    assert_eq!(check_report(vote(1, HELLO)), lie, "it hides the later one");
    assert_eq!(check_report(vote(2, WORLD)), lie, "it never cast that vote");
}

#[test]
fn promise_must_report_its_last_lower_vote_even_after_a_higher_one() {
    let mut world = World::new();
    world.vote(0, 1, HELLO);
    world.vote(0, 3, HELLO);
    world.acceptors[0].forget(Amnesia::ALL);
    world.check_acceptor(0);
    let lie = only(Invariant::ReportedVotesWereCast);
    let reported = Some(Vote {
        ballot: n(1),
        value: HELLO,
    });
    let check_report = |report| {
        let World { monitor, votes, .. } = &world;
        monitor
            .clone()
            .saw_promise(ProcessId(0), n(2), report, votes)
    };
    assert_eq!(
        check_report(reported),
        SAFE,
        "below ballot 2 it is the last one"
    );
    assert_eq!(world.promise(0, 2), lie, "it forgot its vote in ballot 1");
    assert_eq!(world.promise(1, 2), SAFE);
}

#[test]
fn lost_promise_is_detected_and_reopens_a_closed_ballot() {
    let mut world = World::new();
    world.vote(0, 1, HELLO);
    for who in 0..3 {
        world.promise(who, 2);
    }
    assert_eq!(world.accept(2, WORLD), SAFE);
    world.acceptors[1].forget(Amnesia::PROMISE);
    assert_eq!(world.check_acceptor(1), only(Invariant::PromiseNeverFalls));
    assert_eq!(world.accept(2, WORLD), only(Invariant::AcceptIsSafe));
}

/// Evaluates `SafeAt` from Lamport's module `Voting` on the whole history: in every lower ballot, enough acceptors have
/// voted for this value or will never vote.
fn safe_at(world: &World, round: u32, value: Value) -> bool {
    let all = world.quorums.acceptors();
    // This many acceptors intersect every phase-2 quorum.
    let enough = all.len() - world.quorums.phase2() + 1;
    (1..round).all(|lower| {
        let voted = |who: ProcessId, vote: &Tally| {
            vote.vote.ballot == n(lower) && vote.voted_by.contains(who)
        };
        let harmless = all.iter().filter(|&who| {
            let mut votes = world.votes.tallies().iter();
            match votes.find(|tally| voted(who, tally)) {
                Some(tally) => tally.vote.value == value,
                None => world.acceptors[usize::from(who.0)].promised() > Some(n(lower)),
            }
        });
        harmless.count() as u16 >= enough
    })
}

/// The open proposals, and their number for each value.
type OpenProposals = (Vec<OpenProposal>, Vec<(Value, u32)>);

/// Returns the open proposals twice: as the monitor maintained them, and recomputed from scratch.
fn maintained_and_recomputed(world: &World) -> [OpenProposals; 2] {
    let mut again = world.monitor.clone();
    again.recompute_open(None, Some(n(u32::MAX)), &world.votes, &world.quorums);
    [world.monitor.clone(), again].map(|mut monitor| {
        monitor.open_values.sort();
        (monitor.open, monitor.open_values)
    })
}

#[test]
fn monitor_agrees_with_safe_at_on_random_schedules() {
    // A linear congruential generator draws each schedule: promises and votes in any ballot, and an occasional lost
    // promise. Only even rounds are used, and each round has one value.
    let mut state = 1_u64;
    let mut draw = |sides: u64| {
        state = state
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1);
        (state >> 33) % sides
    };
    let broken = [
        Mutations::NONE,
        Mutations::of([Mutation::AcceptIgnoresPromise]),
        Mutations::of([Mutation::AcceptKeepsPromise]),
        // Only this combination allows a vote below a promise that stays unchanged.
        Mutations::of([Mutation::AcceptIgnoresPromise, Mutation::AcceptKeepsPromise]),
    ];
    let (mut safe, mut unsafe_) = (0, 0);
    for (acceptors, mutations) in [3, 4, 5].into_iter().flat_map(|n| broken.map(|r| (n, r))) {
        for _ in 0..100 {
            let mut world = World::of(acceptors, mutations);
            for _ in 0..20 {
                let who = draw(acceptors.into()) as u16;
                let round = 2 * (1 + draw(5) as u32);
                match draw(10) {
                    0..4 => drop(world.promise(who, round)),
                    4..9 => {
                        let value = Value(round / 2 % 2);
                        let acceptor = &world.acceptors[usize::from(who)];
                        if acceptor.promised() <= Some(n(round))
                            || mutations.has(Mutation::AcceptIgnoresPromise)
                        {
                            world.vote(who, round, value);
                        }
                    }
                    _ => {
                        world.acceptors[usize::from(who)].forget(Amnesia::PROMISE);
                        world.check_acceptor(who);
                    }
                }
                let [maintained, recomputed] = maintained_and_recomputed(&world);
                assert_eq!(maintained, recomputed, "{world:?}");
                for round in [2, 4, 6, 8, 10, 12] {
                    for value in [HELLO, WORLD] {
                        let monitor = world.accept(round, value) == SAFE;
                        assert_eq!(monitor, safe_at(&world, round, value), "{world:?}");
                        *(if monitor { &mut safe } else { &mut unsafe_ }) += 1;
                    }
                }
            }
        }
    }
    assert!(safe > 10_000 && unsafe_ > 10_000, "{safe} {unsafe_}");
}

/// `World::send` always reports round 1 as the lowest undecided ballot, as if a proposer had not started yet. The
/// monitor therefore cannot discard any `Accept` as obsolete, and only `MAX_UNVOTED` limits their number.
#[test]
fn number_of_retained_accepts_without_votes_is_limited() {
    let mut world = World::new();
    for round in 1..=2 * MAX_UNVOTED as u32 {
        for who in 0..3 {
            world.promise(who, round + 1);
        }
        world.send(round, Value(round % 2), None);
    }
    assert_eq!(world.monitor.remembered(), MAX_UNVOTED);
}

/// Only the highest `Accept` without votes is retained for each value, and it becomes open again if a promise
/// decreases.
#[test]
fn only_the_highest_unvoted_accept_per_value_is_retained() {
    let mut world = World::new();
    for round in 1..1_000 {
        for who in 0..3 {
            world.promise(who, round + 1);
        }
        let World {
            monitor,
            votes,
            quorums,
            ..
        } = &mut world;
        let undecided = Undecided {
            below: None,
            lowest: Some(n(round + 1)),
        };
        let value = Value(round % 2);
        monitor.saw_accept(n(round), value, undecided, votes, quorums);
        assert!(monitor.remembered() <= 2, "one for each value");
    }
    for who in [0, 1] {
        world.acceptors[who].forget(Amnesia::ALL);
        world.check_acceptor(who as u16);
    }
    let unsafe_ = only(Invariant::AcceptIsSafe);
    assert_eq!(world.send(1_000, WORLD, None), unsafe_, "998 is for HELLO");
}

#[test]
fn cost_of_a_decreased_promise_depends_on_the_ballots_it_reopens() {
    for rounds in [100, 1_000] {
        let mutations = Mutations::of([Mutation::AcceptIgnoresPromise]);
        let mut world = World::of(3, mutations);
        for round in 1..=rounds {
            world.vote(0, round, HELLO);
        }
        world.promise(0, rounds + 1);
        assert_eq!(world.monitor.take_looks(), 0);
        assert_eq!(
            world.vote(0, rounds - 1, HELLO),
            only(Invariant::PromiseNeverFalls)
        );
        let looks = world.monitor.take_looks();
        assert_eq!(looks, 2 * 3, "the two ballots above, for each acceptor");
        world.acceptors[0].forget(Amnesia::ALL);
        world.check_acceptor(0);
        let all = 3 * (rounds as usize - 2);
        assert_eq!(
            world.monitor.take_looks(),
            all,
            "a larger decrease reports its full cost"
        );
    }
}

#[test]
fn closed_proposals_are_dropped() {
    let mut world = World::new();
    for round in 1..1_000 {
        world.vote(0, round, Value(round % 2));
        assert!(world.monitor.open.len() <= 1_000);
    }
    assert_eq!(
        world.monitor.open.len(),
        999,
        "acceptors 1 and 2 could still vote in all"
    );
    world.promise(1, 1_000);
    world.promise(2, 1_000);
    assert_eq!(world.monitor.open.len(), 0);
    assert_eq!(world.monitor.open_values, []);
}
