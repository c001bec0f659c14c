//! Tests playing, stepping and seeking. Without URL parameters, the page opens the scenario `hello`.

use paxos_sim::simulation::Millis;
use paxos_ui::state::{Action, Clock, DeliveryAction, Mode, TimeAction};

use crate::user::User;

#[test]
fn a_value_is_chosen_before_any_learner_knows() {
    let mut user = User::open("");
    for _ in 0..40 {
        if user.chosen().is_none() {
            user.step();
        }
    }
    assert_eq!(
        (user.chosen(), user.learned()),
        (Some("Hello".into()), None)
    );
    assert!(user.sees("“Hello” is chosen") && !user.sees("L learns"));
}

#[test]
fn the_speed_in_the_url_sets_the_pace() {
    for speed in [1, 10] {
        let mut user = User::open(&format!("speed={speed}"));
        user.step();
        user.act(Action::Time(TimeAction::Play));
        user.wait(1000 / speed);
        // At speed 1, a real second shows 40 ms of the run.
        assert_eq!(user.page.shown_instant().round(), 40.0);
    }
}

#[test]
fn step_goes_to_the_next_event_and_stays_there() {
    let mut user = User::open("");
    for _ in 0..6 {
        let (time, events) = (user.time(), user.events().len());
        user.step();
        assert!(user.time() >= time && user.events().len() > events);
    }
    let time = user.time();
    assert!(time >= 40, "the first Prepare takes at least 40 ms");
    user.wait(1000);
    assert_eq!(user.time(), time);
}

#[test]
fn a_double_click_on_the_last_step_ends_paused() {
    let mut user = User::open("");
    user.play();
    user.step_back();
    user.act(Action::Time(TimeAction::Step));
    user.act(Action::Time(TimeAction::Step));
    user.wait(1000);
    assert_eq!(user.page.time.mode, Mode::Paused);
}

#[test]
fn a_run_is_the_same_every_time_and_at_every_speed() {
    let [first, second, slow] = ["speed=50", "speed=50", "speed=1"].map(|query| {
        let mut user = User::open(query);
        user.play();
        assert!(user.learned().is_some());
        (user.time(), user.events())
    });
    assert_eq!((&second, &slow), (&first, &first));
}

#[test]
fn stepping_back_and_forth_repeats_the_events() {
    let mut user = User::open("");
    (0..5).for_each(|_| user.step());
    let (time, events) = (user.time(), user.events());
    (0..3).for_each(|_| user.step_back());
    assert!(user.time() < time && user.events().len() <= events.len() - 3);
    (0..3).for_each(|_| user.step());
    assert_eq!((user.time(), user.events()), (time, events));
}

#[test]
fn the_url_opens_and_plays_a_scenario() {
    let mut user = User::open("scenario=late-proposer&autoplay");
    user.settle();
    assert_eq!(user.learned().unwrap(), "Hello");
    assert_eq!(user.processes(), ["A", "B", "C", "L", "P", "Q"]);
    assert!(user.sees("instead of “World”"));
}

#[test]
fn scenarios_can_be_rewound() {
    for id in [
        "late-proposer",
        "duel",
        "own-value-always",
        "amnesia",
        "log-election",
    ] {
        let mut user = User::open(&format!("scenario={id}&speed=100&autoplay"));
        user.settle();
        let end = user.time();
        (0..8).for_each(|_| user.step_back());
        assert!(user.time() < end, "{id}");
        user.act(Action::Time(TimeAction::Seek(Millis(0))));
        assert_eq!(user.time(), 0);
    }
}

#[test]
fn leaving_manual_delivery_continues_the_run_with_animation() {
    let mut user = User::open("");
    (0..4).for_each(|_| user.step());
    user.act(Action::Delivery(DeliveryAction::Manual));
    user.act(Action::Time(TimeAction::Play));
    user.wait_until("a value is learned", |user| user.learned().is_some());
    let actions = user.time();
    user.act(Action::Delivery(DeliveryAction::Timed));
    assert_eq!(
        (user.time(), user.page.clock()),
        (actions + 1, Clock::Frames)
    );
}
