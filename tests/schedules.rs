//! Runs thousands of random schedules of proposals, crashes and restarts. An independent observer
//! (`support/observer.rs`) checks every step, and every learner must eventually learn the chosen value.
//!
//! `PAXOS_SEED=7 cargo test --test native schedules::` runs one schedule, and `PAXOS_SEEDS=100000` runs more.

use crate::support;

use paxos_playground::protocol::AnyStep;
use paxos_playground::protocol::single::{
    AcceptorStep, Ignored, LearnerStep, ProposerStep, Report, Step, ValueSource,
};
use paxos_playground::simulation::{Cluster, Command, Event, Fact, LossReason, Network};
use support::nemesis::Nemesis;
use support::schedule::{DIGEST, Schedule, digest};
use support::seeds::seeds;

#[test]
fn at_most_one_value_is_chosen_and_every_learner_eventually_learns_it() {
    let seeds = seeds(5_000);
    let complete = seeds.end - seeds.start >= 1_000;
    let mut missing = required_events();
    let mut events = 0;
    for seed in seeds.clone() {
        let happened = Schedule::random(seed).run().unwrap_or_else(|why| {
            panic!("{why}\nagain: PAXOS_SEED={seed} cargo test --test native schedules::")
        });
        events += happened.len();
        missing.retain(|(_, seen)| !happened.iter().any(|event| seen(&event.fact)));
    }
    println!("seeds {seeds:?}: {events} events");
    let missing: Vec<&str> = missing.iter().map(|(name, _)| *name).collect();
    assert!(missing.is_empty() || !complete, "never seen: {missing:?}");
}

/// The name of a kind of event, and a predicate that recognizes it.
type RequiredEvent = (&'static str, fn(&Fact) -> bool);

/// Returns the kinds of events that the schedules must produce, as a check of their coverage.
#[expect(clippy::too_many_lines, reason = "one row per kind of event")]
fn required_events() -> Vec<RequiredEvent> {
    use AcceptorStep::{AcceptRefused, PrepareRefused, Promised, Voted};
    use LearnerStep::{Confirmed, Learned};
    use ProposerStep::{
        NackNoted, PromiseIgnored, PromiseQuorum, Started, VoteIgnored, VoteQuorum,
    };
    macro_rules! step_event {
        ($role:ident, $step:pat) => {{
            let seen: fn(&Fact) -> bool = |fact| {
                matches!(
                    fact,
                    Fact::Step {
                        step: AnyStep::Single(Step::$role($step)),
                        ..
                    }
                )
            };
            (stringify!($step), seen)
        }};
    }
    vec![
        step_event!(
            Proposer,
            Started {
                abandoned: Some(_),
                ..
            }
        ),
        step_event!(
            Proposer,
            PromiseQuorum {
                source: ValueSource::Adopted { .. },
                ..
            }
        ),
        step_event!(
            Proposer,
            PromiseIgnored {
                why: Ignored::PhaseOver,
                ..
            }
        ),
        step_event!(
            Proposer,
            PromiseIgnored {
                why: Ignored::OtherBallot { current: None },
                ..
            }
        ),
        step_event!(
            Proposer,
            PromiseIgnored {
                why: Ignored::OtherBallot { current: Some(_) },
                ..
            }
        ),
        step_event!(
            Proposer,
            VoteIgnored {
                why: Ignored::OtherBallot { .. },
                ..
            }
        ),
        step_event!(Proposer, VoteQuorum { .. }),
        step_event!(
            Proposer,
            NackNoted {
                hopeless: false,
                ..
            }
        ),
        step_event!(Proposer, NackNoted { hopeless: true, .. }),
        step_event!(
            Acceptor,
            Promised {
                report: Report { vote: Some(_), .. },
                ..
            }
        ),
        step_event!(Acceptor, PrepareRefused { .. }),
        step_event!(Acceptor, AcceptRefused { .. }),
        step_event!(Acceptor, Voted { before: None, .. }),
        step_event!(Learner, Learned { .. }),
        step_event!(Learner, Confirmed { .. }),
        ("Lost", |fact| {
            matches!(
                fact,
                Fact::Lost {
                    why: LossReason::ReceiverDown,
                    ..
                }
            )
        }),
        ("Chosen again", |fact| {
            matches!(
                fact,
                Fact::Chosen {
                    before: Some(_),
                    ..
                }
            )
        }),
        ("Refused", |fact| matches!(fact, Fact::Refused { .. })),
    ]
}

#[test]
fn the_same_schedule_gives_the_same_events() {
    for seed in 0..50 {
        let events = || Schedule::random(seed).run().unwrap();
        assert_eq!(events(), events(), "seed {seed}");
    }
}

#[test]
fn the_events_match_the_recorded_digest() {
    let now = digest();
    assert_eq!(
        now, DIGEST,
        "DIGEST is {now:#x} now; update it if the change is intended"
    );
}

#[test]
fn the_observer_catches_non_intersecting_quorums() {
    let violations: Vec<String> = (0..1_000)
        .filter_map(|seed| {
            let mut schedule = Schedule::random(seed);
            schedule.setup.phase1 = Some(1);
            schedule.setup.phase2 = Some(1);
            schedule.run().err()
        })
        .collect();
    let two_values = violations
        .iter()
        .filter(|why| why.contains("two values are chosen"));
    // Most violations are caught before two values are chosen, at an `Accept` that is not safe at its ballot, so only a
    // few reports mention two values.
    let two_values = two_values.count();
    assert!(
        violations.len() > 450 && two_values > 20,
        "{} violations, {two_values} of them with two values",
        violations.len()
    );
}

/// Delivers all messages, in the order in which they were sent.
fn deliver_all(cluster: &mut Cluster, events: &mut Vec<Event>) {
    let arrives = |command: &Command| matches!(command, Command::Deliver { .. });
    while let Some(next) = cluster.possible().into_iter().find(arrives) {
        cluster.apply(next, events);
    }
}

#[test]
fn any_manual_delivery_order_is_safe_and_can_be_completed() {
    let mut chosen_early = 0;
    for seed in seeds(1_000) {
        let mut schedule = Schedule::random(seed);
        // Manual delivery: nothing happens until one of the `possible` actions is applied.
        schedule.setup.network = Network::in_hand();
        let mut cluster = Cluster::new(&schedule.setup).unwrap();
        let script = schedule.script.into_iter();
        cluster.schedule_all(script.filter(|its| matches!(its.1, Command::Propose { .. })));
        let (mut chance, mut events) = (Nemesis::with_every_fault(seed), Vec::new());
        for _ in 0..100 {
            let possible = cluster.possible();
            let Some(last) = possible.len().checked_sub(1) else {
                break;
            };
            let choice = chance.between(0, last as u32) as usize;
            cluster.apply(possible[choice].clone(), &mut events);
        }
        chosen_early += u32::from(cluster.chosen().is_some());
        deliver_all(&mut cluster, &mut events);
        // Without interference, a single proposer that keeps retrying succeeds.
        for _ in 0..200 {
            let tries = |command: &Command| matches!(command, Command::Timeout { .. });
            let next = cluster.possible().into_iter().find(tries);
            let Some(next) = next.filter(|_| cluster.chosen().is_none()) else {
                break;
            };
            cluster.apply(next, &mut events);
            deliver_all(&mut cluster, &mut events);
        }
        let chosen = cluster.chosen().map(|vote| vote.value);
        assert!(chosen.is_some(), "seed {seed}: nothing is chosen");
        for (id, process) in cluster.processes() {
            let learned = process.node.learner().map(|its| its.learned());
            let learned = learned.map(|its| its.map(|vote| vote.value));
            assert!(
                learned.is_none_or(|its| its == chosen),
                "seed {seed}: {id:?}"
            );
        }
        let mut invariants = cluster.invariants();
        let broken = invariants.find(|(_, failure)| failure.is_some());
        assert!(broken.is_none(), "seed {seed}: {broken:?}");
    }
    // The random phase must produce a mix of decided and undecided runs.
    let runs = seeds(1_000).count() as u32;
    assert!(
        runs < 100 || (runs / 10..runs).contains(&chosen_early),
        "{chosen_early}"
    );
}
