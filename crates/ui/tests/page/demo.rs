//! Tests the demo cluster on the front page, in which a click crashes or restarts a process.

use std::rc::Rc;

use paxos_ui::state::{Action, Page, StageItem, ViewAction, front_frame};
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
        // A starts out crashed.
        user.page = Rc::new(Page::demo(&["A".into()], reduced_motion));
        user.settle();
        assert_eq!(user.learned().as_deref(), Some("Hello"));
        click(&mut user, "B");
        user.settle();
        assert!(user.chosen().is_none() && user.page.advice().obstacle.is_some());
        click(&mut user, "A");
        user.settle();
        assert_eq!(user.learned().as_deref(), Some("Hello"));
        click(&mut user, "B");
        user.wait(200);
        click(&mut user, "P");
        user.settle();
        assert!(user.sees("P crashes") && user.chosen().is_none());
        assert_eq!((user.runs(), user.page.stage.selected), (1, None));
    }
}

/// `index.html` shows a static picture of the cluster until the live one has loaded, so the two must match.
#[test]
fn the_still_picture_has_every_process_where_the_stage_puts_it() {
    let html = include_str!("../../../../index.html");
    let page = Page::demo(&[], || false);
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
                "{class}: {x} {y} and {at}"
            );
        }
    }
}
