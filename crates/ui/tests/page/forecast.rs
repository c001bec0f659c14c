//! Tests the forecast of a run, which the time slider shows before the run has played: the run's end time, and marks at
//! its notes (captions), its faults and the moment a value is chosen.

use paxos_scenario::scenario::BUILT_IN;
use paxos_sim::simulation::{Command, Millis};
use paxos_ui::state::{Action, ClusterAction, Experiment, Mark, OpenAction, TimeAction};

use crate::user::User;

fn times(user: &User, kind: Mark) -> Vec<u64> {
    let marks = user.page.forecast().marks.clone();
    marks
        .iter()
        .filter(|(its, _)| *its == kind)
        .map(|(_, at)| at.0)
        .collect()
}

#[test]
fn the_end_is_known_before_a_run_plays() {
    for (id, _) in BUILT_IN.iter().filter(|(id, _)| *id != "live-cluster") {
        let mut user = User::open(&format!("scenario={id}"));
        let forecast = user.page.forecast();
        assert!(user.run().is_fresh() && forecast.end > Millis(0), "{id}");
        assert_eq!(
            times(&user, Mark::Note).len(),
            user.run().beats().len(),
            "{id}"
        );
        user.act(Action::Time(TimeAction::RunTo(forecast.end)));
        let run = user.run();
        assert!(
            run.next_due().is_none_or(|due| due > run.scenario().until),
            "{id}"
        );
    }
}

#[test]
fn marks_follow_the_users_faults() {
    let mut user = User::open("scenario=hello");
    assert_eq!(
        (
            times(&user, Mark::Fault).len(),
            times(&user, Mark::Choice).len()
        ),
        (0, 1)
    );
    user.act(Action::Time(TimeAction::RunTo(Millis(35))));
    user.crash("A");
    user.crash("B");
    assert_eq!(times(&user, Mark::Fault), [35, 35]);
    assert_eq!(
        (times(&user, Mark::Note), times(&user, Mark::Choice)),
        (vec![0, 30], vec![])
    );
    user.undo();
    assert_eq!(times(&user, Mark::Choice).len(), 1);
    let process = user.id("A");
    user.edit(ClusterAction::Do(Command::Restart { process }));
    assert_eq!(times(&user, Mark::Repair), [35]);
}

#[test]
fn a_stalled_run_does_not_stretch_the_slider() {
    let mut user = User::open("");
    user.act(Action::Open(OpenAction::Sandbox));
    user.step();
    user.crash("A");
    user.crash("B");
    // The run may last a minute or more, but the slider ends about `STALL` (2,000 ms) after the last command.
    assert!(user.run().scenario().until >= Millis(60_000));
    assert!(
        (1_000..=3_000).contains(&user.page.forecast().end.0),
        "{:?}",
        user.page.forecast()
    );
}

#[test]
fn a_stale_read_has_a_mark() {
    let mut user = User::open("scenario=live-cluster");
    user.edit(ClusterAction::Experiment(Experiment::StaleRead));
    let read_at = user.run().scenario().script.last().map(|(at, _)| at.0);
    assert_eq!(times(&user, Mark::Conflict), [read_at.unwrap()]);
}
