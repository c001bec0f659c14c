//! Tests the experiments: buttons that stage a fault, such as crashing the leader, in the live cluster (a built-in
//! Multi-Paxos cluster that runs continuously). Each must have the effect that its caption describes, whenever it is
//! clicked.

use paxos_sim::protocol::Invariant;
use paxos_sim::simulation::{Command, Millis};
use paxos_ui::state::{Action, ClusterAction, Experiment, Mode, TimeAction, Timing};
use paxos_view::view::log_status::leader;

use crate::user::{FRAME, User};

/// Opens the live cluster and runs it to `time`, in milliseconds.
fn live_at(time: u64) -> User {
    let mut user = User::open("scenario=live-cluster");
    user.act(Action::Time(TimeAction::RunTo(Millis(time))));
    user
}

fn play_for(user: &mut User, millis: u64) {
    user.act(Action::Time(TimeAction::RunTo(Millis(
        user.time() + millis,
    ))));
}

/// Asserts that the caption of a finished experiment matches the cluster's state.
fn assert_result_is_true(user: &User, experiment: Experiment, context: &str) {
    let (result, run) = (user.page.experiment_caption().expect(context), user.run());
    let name = |id| run.scenario().setup.spec(id).shown();
    let leader = leader(run.cluster()).map(name).unwrap_or_default();
    let expected = match experiment {
        Experiment::CrashLeader => format!(", {leader} became the leader"),
        Experiment::IsolateLeader => format!("elected {leader} and chose slot"),
        Experiment::LeaveGap => "with “no-op”, so “set z 2".into(),
        Experiment::ReplaceServer => format!(
            "{} caught up",
            name(run.cluster().processes().last().unwrap().0)
        ),
        Experiment::StaleRead => "answered a read with an old value".into(),
    };
    assert!(result.contains(&expected), "{context}: {result}");
}

/// Clicks the experiment's button, and checks that the result comes within ten seconds and that only a stale read stops
/// playback.
fn try_out(user: &mut User, experiment: Experiment, context: &str) {
    user.edit(ClusterAction::Experiment(experiment));
    let context = format!("{experiment:?} {context}: {:?}", user.page.feedback.notices);
    let first_caption = user.page.experiment_caption().expect(&context).to_owned();
    assert_eq!(user.page.time.mode, Mode::Playing, "{context}");
    let before = user.events().len();
    for _ in 0..10_000 / FRAME {
        if user.page.experiment_caption() == Some(&first_caption) {
            user.wait(FRAME);
        }
    }
    assert_result_is_true(user, experiment, &context);
    let is_stale = experiment == Experiment::StaleRead;
    assert_eq!(user.page.time.mode == Mode::Paused, is_stale, "{context}");
    play_for(user, 4_000);
    let events = user.events().split_off(before);
    let sees = |words: &str| events.iter().any(|row| row.contains(words));
    let run = user.run();
    let violated = run
        .cluster()
        .invariants()
        .find_map(|(its, failure)| failure.map(|_| its));
    assert_eq!(
        violated,
        is_stale.then_some(Invariant::FreshReads),
        "{context}"
    );
    let new_leader = run
        .scenario()
        .setup
        .spec(leader(run.cluster()).expect(&context))
        .shown();
    let is_shown = match experiment {
        Experiment::CrashLeader | Experiment::IsolateLeader => {
            !first_caption.starts_with(&new_leader) && sees("becomes leader")
        }
        Experiment::LeaveGap => {
            sees("no-op") && sees("executes “set z 2") && !sees("executes “set y 1")
        }
        Experiment::ReplaceServer => sees("executes “replace"),
        Experiment::StaleRead => sees("becomes leader"),
    };
    assert!(is_shown, "{context}");
}

#[test]
fn every_experiment_works_at_any_moment() {
    for time in (0..2_000).step_by(97) {
        for (experiment, _) in Experiment::ALL {
            try_out(&mut live_at(time), experiment, &format!("at {time} ms"));
        }
    }
}

#[test]
fn experiments_work_one_after_another() {
    // All experiments but the stale read, which violates an invariant.
    let safe = &Experiment::ALL[..4];
    for (first, _) in safe {
        for (second, _) in Experiment::ALL {
            let mut user = live_at(700);
            for _ in 0..3 {
                try_out(&mut user, *first, "repeated");
            }
            try_out(&mut user, second, &format!("after {first:?}"));
        }
    }
}

#[test]
fn a_crashed_server_stays_down_while_it_is_replaced() {
    let mut user = live_at(700);
    let crashed = leader(user.run().cluster()).unwrap();
    try_out(&mut user, Experiment::CrashLeader, "first");
    try_out(&mut user, Experiment::ReplaceServer, "after a crash");
    let run = user.run();
    assert!(run.cluster().is_removed(crashed));
    assert!(
        !run.commands()
            .any(|(_, it)| matches!(it, Command::Restart { .. }))
    );
}

#[test]
fn an_experiment_says_when_it_repairs_earlier_faults() {
    let mut user = live_at(700);
    try_out(&mut user, Experiment::CrashLeader, "first");
    assert!(user.page.feedback.notices.is_empty());
    user.edit(ClusterAction::Experiment(Experiment::CrashLeader));
    let notices = format!("{:?}", user.page.feedback.notices);
    assert!(
        notices.contains("Earlier faults were repaired"),
        "{notices}"
    );
}

#[test]
fn fast_clicks_leave_a_working_cluster() {
    let mut user = live_at(0);
    for (experiment, _) in Experiment::ALL.iter().cycle().take(14) {
        user.edit(ClusterAction::Experiment(*experiment));
        assert!(
            user.page.experiment_caption().is_some(),
            "{experiment:?}: {:?}",
            user.page.feedback.notices
        );
    }
}

#[test]
fn undo_takes_back_a_whole_experiment() {
    let mut user = live_at(700);
    user.edit(ClusterAction::Experiment(Experiment::LeaveGap));
    user.undo();
    assert_eq!(
        (
            user.run().commands().count(),
            user.page.experiment_caption()
        ),
        (0, None)
    );
}

#[test]
fn a_paused_client_sends_nothing_and_the_cluster_keeps_running() {
    let mut user = live_at(700);
    user.act(Action::Time(TimeAction::Play));
    let timing = Timing {
        heartbeat: Some(Millis(50)),
        timeout: Millis(600),
        workload: None,
    };
    user.edit(ClusterAction::SetTiming(timing));
    user.wait_until("it has run past the scenario's end", |user| {
        user.time() > 2_000
    });
    assert!(user.sees("becomes leader") && !user.sees("add x"));
    try_out(&mut user, Experiment::LeaveGap, "with a paused client");
}

#[test]
fn with_reduced_motion_an_experiment_takes_no_longer() {
    for (experiment, _) in Experiment::ALL {
        // The closure says that the user prefers reduced motion.
        let mut user = User::open_with("scenario=live-cluster", || true);
        try_out(&mut user, experiment, "with reduced motion");
    }
}

#[test]
fn an_experiment_without_a_result_says_so() {
    let mut user = User::open("scenario=live-cluster");
    ["C", "D", "E"]
        .into_iter()
        .for_each(|name| user.remove(name));
    user.edit(ClusterAction::Experiment(Experiment::CrashLeader));
    user.wait(10_000);
    assert_eq!(user.page.time.mode, Mode::Playing);
    assert!(
        user.page
            .experiment_caption()
            .unwrap()
            .ends_with("no new leader had been elected.")
    );
}

#[test]
fn the_cluster_keeps_running_when_the_crashed_leader_is_brought_back() {
    let mut user = live_at(700);
    user.edit(ClusterAction::Experiment(Experiment::CrashLeader));
    user.wait(10_000);
    let (label, action) = user.page.advice().moves.remove(0);
    assert_eq!(label, "Bring A back");
    user.act(action);
    let back = user.time();
    user.wait(5_000);
    assert!(user.page.time.mode == Mode::Playing && user.time() > back);
}
