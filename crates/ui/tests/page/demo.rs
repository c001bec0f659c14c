//! Tests the demo cluster on the front page, in which a click crashes or restarts a process.

use std::rc::Rc;

use paxos_ui::state::{
    Action, OpenAction, Page, Screen, ScreenAction, StageItem, ViewAction, front_frame,
};
use paxos_view::view::frame::Frame;

use crate::user::User;

fn click(user: &mut User, name: &str) {
    user.act(Action::View(ViewAction::Select(Some(StageItem::Process(
        user.id(name),
    )))));
}

#[test]
fn clicks_crash_and_restart_processes_and_a_majority_still_chooses() {
    for reduced_motion in [|| false, || true] {
        let mut user = User::open("");
        user.page = Rc::new(Page::demo(&["A".into(), "B".into()], 0, reduced_motion));
        user.settle();
        assert!(
            user.page
                .demo_caption()
                .starts_with("B crashed. Nothing can be chosen")
        );
        click(&mut user, "P");
        click(&mut user, "A");
        user.settle();
        assert!(
            user.page
                .demo_caption()
                .ends_with("bring the proposer back.")
        );
        click(&mut user, "P");
        user.settle();
        assert_eq!(user.learned().as_deref(), Some("Hello"));
        click(&mut user, "C");
        user.settle();
        assert!(
            user.page
                .demo_caption()
                .starts_with("C crashed. “Hello” stays chosen")
        );
        assert_eq!((user.runs(), user.page.stage.selected), (1, None));
    }
}

#[test]
fn the_first_crash_happens_in_the_state_that_the_animation_shows() {
    // The animation takes 10 seconds, so a percent is 100 ms.
    let [promised, voted] = ["promised", "voted"].map(|name| {
        let (before, _) = include_str!("../../../../www/styles/front.css")
            .split_once(&format!("%, to {{ --{name}: 1;"))
            .unwrap();
        100 * before.rsplit_once(' ').unwrap().1.parse::<u32>().unwrap()
    });
    for elapsed in [0, promised - 1, promised, voted - 1, voted, 9_999] {
        let mut user = User::open("");
        user.page = Rc::new(Page::demo(&["A".into()], elapsed, || false));
        for acceptor in user
            .run()
            .cluster()
            .processes()
            .filter_map(|(_, process)| process.node.acceptor())
        {
            assert_eq!(
                (acceptor.promised().is_some(), acceptor.vote().is_some()),
                (elapsed >= promised, elapsed >= voted)
            );
        }
        user.settle();
        assert_eq!(user.learned().as_deref(), Some("Hello"));
    }
}

/// `index.html` shows a static picture of the cluster until the live one has loaded, so the two must match.
#[test]
fn the_still_picture_has_every_process_where_the_stage_puts_it() {
    let html = include_str!("../../../../index.html");
    let page = Page::demo(&[], 0, || false);
    for (class, width) in [("idle wide", 1240.0), ("idle narrow", 358.0)] {
        let frame = front_frame(Frame::new(width, 400.0));
        let start = format!(
            "<svg class=\"{class}\" viewBox=\"0 0 {} {}\"",
            frame.width, frame.height
        );
        let picture = html
            .split_once(&start)
            .unwrap()
            .1
            .split_once("</svg>")
            .unwrap()
            .0;
        let boxes = Vec::from_iter(picture.split("<foreignObject ").skip(1));
        let layout = page.layout(frame);
        let figures = layout.placement(&[]).figures;
        assert_eq!(boxes.len(), figures.len());
        for (checkbox, (at, _)) in boxes.into_iter().zip(figures) {
            // The first four numeric attributes are x, y, width and height.
            let values =
                Vec::from_iter(checkbox.split('"').filter_map(|it| it.parse::<f64>().ok()));
            let (x, y) = (values[0] + values[2] / 2.0, values[1] + values[3] / 2.0);
            assert!(
                (x - at.x).abs() < 1.0 && (y - at.y).abs() < 1.0,
                "{class}: {x} {y} and {figures:?}"
            );
        }
    }
}

#[test]
fn a_click_crashes_a_process_of_a_scenario_without_a_script() {
    let mut user = User::open("embed&controls=full");
    user.act(Action::Open(OpenAction::Servers));
    user.act(Action::Screen(ScreenAction::Enter(Screen::Front)));
    assert!(user.page.is_demo() && user.page.scenario().script.is_empty());
    click(&mut user, "S1");
    assert!(!user.run().cluster().process(user.id("S1")).unwrap().up);
}
