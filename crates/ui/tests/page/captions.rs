//! Tests the sandbox's caption, the time that playback leaves for it, and the explanation of two chosen values.

use std::collections::BTreeSet;
use std::sync::Arc;

use paxos_scenario::history::Run;
use paxos_scenario::scenario::{About, IDS, LIVE, Scenario, built_in, reading};
use paxos_sim::nemesis::Nemesis;
use paxos_sim::protocol::{AnyMutation, Invariant, Kind};
use paxos_sim::simulation::{Command, Millis, Names, Roles, Selector};
use paxos_ui::state::{Action, ClusterAction, Mode, OpenAction, TimeAction};
use paxos_view::view::conflict::conflict;

use crate::user::{FRAME, User};

fn caption(user: &User) -> String {
    let run = user.run();
    let names = Names::new(&run.scenario().setup, run.cluster());
    let caption = user.page.caption(&run, &names);
    caption.map_or(String::new(), |caption| caption.sentence.to_string())
}

fn in_sandbox(id: &'static str) -> User {
    let mut user = User::open("");
    user.open_scenario(id);
    user
}

/// Plays for at most two real minutes. Returns each caption with the virtual time at which it was last shown, and its
/// real duration.
fn watch(user: &mut User) -> Vec<(String, u64, u32)> {
    let mut seen: Vec<(String, u64, u32)> = Vec::new();
    user.act(Action::Time(TimeAction::PlayThrough));
    for _ in 0..120_000 / FRAME {
        let text = caption(user);
        match seen.last_mut() {
            Some((last, at, duration)) if *last == text => {
                (*at, *duration) = (user.time(), *duration + FRAME)
            }
            _ => seen.push((text, user.time(), FRAME)),
        }
        if user.page.time.mode == Mode::Paused {
            break;
        }
        user.wait(FRAME);
    }
    seen.retain(|(text, ..)| !text.is_empty());
    seen
}

#[test]
fn each_caption_lasts_long_enough_and_returns_after_a_seek() {
    for id in ["hello", "duel", "late-proposer", "log-election", LIVE] {
        let mut user = in_sandbox(id);
        let seen = watch(&mut user);
        assert!(seen.len() > 1, "{id}: {seen:?}");
        for (text, at, duration) in &seen[..seen.len() - 1] {
            println!("{id} {at} {duration} {text}");
            let needed = reading(&[text]).as_millis() as u32;
            assert!(duration + 2 * FRAME >= needed, "{id}: {text}: {duration}");
            user.act(Action::Time(TimeAction::Seek(Millis(*at))));
            assert_eq!(&caption(&user), text, "{id} at {at}");
        }
    }
}

#[test]
fn a_duel_is_explained() {
    let seen = watch(&mut in_sandbox("duel"));
    for words in ["is free to propose", "rejects 1.P, because", "retries with"] {
        let is_said = seen.iter().any(|(text, ..)| text.contains(words));
        assert!(is_said, "{words}: {seen:?}");
    }
}

#[test]
fn the_crash_of_the_last_proposer_is_not_called_harmless() {
    let mut user = in_sandbox("hello");
    user.step();
    user.crash("P");
    assert_eq!(
        caption(&user),
        "P crashes, so no proposer is left to start a ballot."
    );
}

#[test]
fn a_live_leader_that_skips_phase_1_is_announced_once() {
    let mut user = in_sandbox(LIVE);
    let rule = AnyMutation::named("no-phase-1").unwrap();
    user.edit(ClusterAction::SetMutation(rule, true));
    let seen = watch(&mut user);
    let announced = seen
        .iter()
        .filter(|(text, ..)| text.contains("has skipped phase 1"));
    assert_eq!(announced.count(), 1, "{seen:?}");
}

#[test]
fn a_fault_says_what_it_means_for_quorums() {
    let mut user = in_sandbox("hello");
    user.step();
    user.crash("A");
    assert_eq!(
        caption(&user),
        "A crashes, but a quorum is still up: B and C."
    );
    let groups = [["P", "B"], ["C", "L"]].map(|side| side.map(|name| user.id(name)).to_vec());
    let groups = groups.to_vec();
    user.edit(ClusterAction::Do(Command::Partition { groups }));
    assert_eq!(
        caption(&user),
        "The network splits, and no proposer can reach a quorum."
    );
    user.edit(ClusterAction::Do(Command::Restart {
        process: user.id("A"),
    }));
    user.edit(ClusterAction::Do(Command::Partition {
        groups: vec![
            vec![user.id("A"), user.id("P")],
            vec![user.id("B"), user.id("C")],
        ],
    }));
    user.crash("A");
    assert_eq!(
        caption(&user),
        "A crashes, and no proposer can reach a quorum."
    );
    user.edit(ClusterAction::Do(Command::Heal { link: None }));
    assert_eq!(
        caption(&user),
        "The network heals, and every running proposer can reach a quorum."
    );
    user.crash("B");
    assert_eq!(
        caption(&user),
        "B crashes, and too few acceptors remain for a quorum."
    );
}

#[test]
fn a_dropped_message_is_harmless_only_if_a_quorum_is_in_reach() {
    for (crashed, is_harmless) in [(&[][..], true), (&["B", "C"], false)] {
        let mut user = in_sandbox("hello");
        user.step();
        crashed.iter().for_each(|name| user.crash(name));
        let message = Selector::Id(user.run().cluster().under_way().next().unwrap().id);
        user.edit(ClusterAction::Do(Command::Drop { message }));
        let text = caption(&user);
        assert_eq!(text.contains("does not need every"), is_harmless, "{text}");
    }
}

#[test]
fn playback_stops_when_a_second_value_is_chosen() {
    let mut user = in_sandbox("own-value-always");
    user.play();
    let failure = user.run().cluster().failure(Invariant::Agreement).unwrap();
    assert_eq!(user.time(), failure.at.0);
    let cause = {
        let run = user.run();
        let names = Names::new(&run.scenario().setup, run.cluster());
        conflict(&run, &names).unwrap().cause.unwrap()
    };
    user.act(Action::Time(TimeAction::SeekEvent(cause.event)));
    assert!(caption(&user).ends_with("anyway."), "{}", caption(&user));
    let (run, mut lit) = (user.run().clone(), Vec::new());
    for envelope in run.cluster().under_way() {
        if user
            .page
            .spotlight(&run)
            .contains(&About::Message(envelope.id))
        {
            lit.push(envelope.message.kind());
        }
    }
    assert_eq!(lit, [Kind::Accept; 3]);
    user.play();
    assert_eq!(user.page.spotlight(&run), []);
    assert_eq!(user.time(), failure.at.0);
    user.play();
    assert!(user.time() > failure.at.0);
}

/// Returns the cause of the run's conflict, if it has one.
fn cause(run: &Run) -> Option<String> {
    let names = Names::new(&run.scenario().setup, run.cluster());
    let cause = conflict(run, &names)?.cause;
    let rules = run.scenario().setup.rules();
    let cause = cause.unwrap_or_else(|| panic!("no cause was found under {rules:?}"));
    Some(cause.sentence.to_string())
}

/// Returns words that a cause must contain if this is the only broken rule.
fn symptoms(rule: AnyMutation) -> &'static [&'static str] {
    match rule.name() {
        "shared-ballots" | "forgetful-proposer" => &["had already been used"],
        "accept-ignores-promise" | "promise-for-first-slot-only" => &["although it had promised"],
        "accept-keeps-promise" => &["replaced its vote"],
        "promise-hides-vote" | "promise-reports-last-slot" => &["without reporting"],
        "amnesia" | "amnesia-promise" | "amnesia-vote" => &["crashed and forgot"],
        "stale-promise" => &["old promise"],
        "counts-messages" => &["counted a promise twice"],
        "promise-as-vote-ballot" => &["had not cast"],
        "one-vote-ballot-for-all" => &["had not cast", "without reporting"],
        "prepare-lowers-promise" => &["lowered its promise", "replaced its vote"],
        "no-phase-1" => &["without waiting"],
        _ if matches!(rule, AnyMutation::Extension(_)) => &["heard only from"],
        _ => &["anyway"],
    }
}

#[test]
fn every_conflict_in_the_library_has_its_cause() {
    let mut count = 0;
    for id in IDS {
        let scenario = built_in(id).unwrap();
        let mut run = Run::new(Arc::new(scenario.clone())).unwrap();
        run.run_until(scenario.until);
        let Some(cause) = cause(&run) else { continue };
        println!("{id}: {cause}");
        let expected = match scenario.setup.rules()[..] {
            [rule] => symptoms(rule),
            _ => &["heard only from", "crashed and forgot"],
        };
        let is_expected = expected.iter().any(|words| cause.contains(words));
        assert!(is_expected, "{id}: {cause}");
        count += 1;
    }
    assert!(count >= 10, "{count}");
}

#[test]
fn every_conflict_in_a_random_run_is_traced_to_the_broken_rule() {
    let mut explained = BTreeSet::new();
    for id in ["duel", "log-election"] {
        let original = built_in(id).unwrap();
        for rule in original.setup.protocol.all_rules() {
            if rule.is_variant() || matches!(rule, AnyMutation::Extension(_)) {
                continue;
            }
            let mut scenario = Scenario {
                script: Vec::new(),
                notes: Vec::new(),
                ..original.clone()
            };
            scenario.setup.set_rule(rule, true);
            let scenario = Arc::new(scenario);
            for seed in 0..40 {
                let mut run = Run::new(scenario.clone()).unwrap();
                let mut nemesis = Nemesis::new(seed);
                for _ in 0..100 {
                    run.apply(nemesis.command(run.cluster()));
                    run.run_until(run.cursor().time.after(Millis(20)));
                }
                let Some(cause) = cause(&run) else { continue };
                let is_expected = symptoms(rule).iter().any(|words| cause.contains(words));
                assert!(is_expected, "{id}, {}, seed {seed}: {cause}", rule.name());
                explained.insert((id, rule.name()));
            }
        }
    }
    println!("{explained:?}");
    assert!(explained.len() >= 10, "{explained:?}");
}

#[test]
fn a_caption_says_when_it_is_older_than_the_note() {
    let is_before_note = |user: &User| {
        let run = user.run();
        let names = Names::new(&run.scenario().setup, run.cluster());
        user.page.caption(&run, &names).unwrap().is_before_note
    };
    let mut user = in_sandbox("hello");
    user.play();
    // The ballot starts at 0 ms, and its first promises have a note but no caption.
    user.act(Action::Time(TimeAction::Seek(Millis(0))));
    user.step();
    assert!(!is_before_note(&user));
    user.act(Action::Time(TimeAction::Seek(Millis(116))));
    assert!(is_before_note(&user));
}

#[test]
fn captions_explain_a_tie_and_a_proposer_without_a_value() {
    let mut user = User::open("speed=1");
    user.act(Action::Open(OpenAction::Sandbox));
    user.add(Roles::PROPOSER);
    user.act(Action::Time(TimeAction::Play));
    let seen = watch(&mut user);
    assert_eq!(
        seen[0].0,
        "P and Q compete in the same round, so the name breaks the tie: 1.Q is the highest ballot."
    );
    let tie = "rejects 1.P, because it has promised 1.Q: in a tie, Q outranks P.";
    assert!(
        seen.iter().any(|(text, ..)| text.ends_with(tie)),
        "{seen:?}"
    );
    let retry = "P has received too few votes in 1.P, so it retries with 2.P.";
    assert!(seen.iter().any(|(text, ..)| text == retry), "{seen:?}");
    user.add(Roles::PROPOSER);
    assert_eq!(caption(&user), "R joins, and waits for a value to propose.");
}

#[test]
fn no_ballot_is_called_the_highest_if_proposers_share_it() {
    let mut user = User::open("speed=1");
    user.act(Action::Open(OpenAction::Sandbox));
    user.add(Roles::PROPOSER);
    let shared = user
        .page
        .scenario()
        .setup
        .protocol
        .rule_named("shared-ballots");
    user.edit(ClusterAction::SetMutation(shared.unwrap(), true));
    user.act(Action::Time(TimeAction::Play));
    assert!(caption(&user).contains("share ballot numbers"));
}
