//! Tests editing a cluster in the sandbox: adding, moving and removing processes. The stage is the area in which the
//! cluster is drawn, and the palette holds the buttons that add a process.

use std::time::Duration;

use site_tests::{Page, Point, Pointer, browser_test, key};

/// The tolerance for the position of a dragged process, in pixels.
const TOLERANCE: f64 = 30.0;

/// Waits for a process that is not in `before`, and returns its name.
async fn wait_for_new_process(page: &Page, before: &[String]) -> String {
    page.wait_for("a process was added", async |page| {
        let now = page.processes().await;
        Ok(now.into_iter().find(|process| !before.contains(process)))
    })
    .await
}

async fn wait_until_removed(page: &Page, process: &str) {
    page.wait_until(&format!("{process} is gone"), async |page| {
        !page.processes().await.iter().any(|name| name == process)
    })
    .await;
}

#[test]
fn adding_an_acceptor_starts_a_new_run_with_a_larger_quorum() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.play_until_learned("Hello").await;
        assert!(
            page.has_event("promise reaches P: 1 of 2").await,
            "the quorum of three acceptors is two"
        );

        let before = page.processes().await;
        page.click_button("Add acceptor").await;
        let fourth = wait_for_new_process(&page, &before).await;
        assert_eq!(page.with_role("acceptor").await.len(), 4);
        let state = page.state().await;
        assert_eq!((state.time, state.chosen, state.learned), (0.0, None, None));
        page.wait_until("a notice explains the new run", async |page| {
            let notices = page.notices().await.join(" ");
            notices.contains("Acceptors are fixed within a run, so this is a new run.")
        })
        .await;
        assert!(
            !page.has_event("Hello").await,
            "the new run has no proposal"
        );
        page.click_button("Replay my actions").await;
        page.wait_until("the proposal is replayed", async |page| {
            page.has_event("P starts ballot 1.P to propose “Hello”")
                .await
        })
        .await;
        page.play_until_learned("Hello").await;
        assert!(
            page.has_event("promise reaches P: 1 of 3").await,
            "the quorum of four acceptors is three"
        );
        assert!(page.has_event("vote reaches P: 1 of 3").await);
        assert!(page.has_event(&format!("{fourth} promises 1.P")).await);
    });
}

#[test]
fn each_role_can_be_added() {
    browser_test(async |page| {
        page.open("").await;
        for role in ["proposer", "acceptor", "learner"] {
            let before = page.processes().await;
            page.click_button(&format!("Add {role}")).await;
            let process = wait_for_new_process(&page, &before).await;
            assert!(
                page.with_role(role).await.contains(&process),
                "{process} is a {role}"
            );
            assert!(page.is_up(&process).await);
        }
        assert_eq!(page.processes().await.len(), 8);
        for (index, process) in page.processes().await.iter().enumerate() {
            for other in &page.processes().await[..index] {
                let distance = page
                    .position_of(process)
                    .await
                    .distance(page.position_of(other).await);
                assert!(
                    distance > 40.0,
                    "{process} and {other} are {distance:.0} pixels apart"
                );
            }
        }
    });
}

/// Stores the center and the width of the dragged card just before it is dropped.
const RECORD_GHOST: &str = "window.ghost = null;
    new MutationObserver(() => {
        const box = document.querySelector('.ghost .outline')?.getBoundingClientRect();
        if (box) window.ghost = [box.x + box.width / 2, box.y + box.height / 2, box.width];
    }).observe(document.querySelector('.palette'), { subtree: true, childList: true, attributes: true });
    return null";

#[test]
fn process_dragged_from_the_palette_lands_at_the_pointer() {
    browser_test(async |page| {
        page.open("").await;
        for (pointer, role) in [
            (Pointer::Mouse, "acceptor"),
            (Pointer::Mouse, "proposer"),
            (Pointer::Mouse, "learner"),
            (Pointer::Touch, "proposer"),
        ] {
            let before = page.processes().await;
            let spot = page.free_spot().await;
            let palette = page.position_of_button(&format!("Add {role}")).await;
            page.eval::<()>(RECORD_GHOST).await;
            page.drag(pointer, palette, spot).await;
            let process = wait_for_new_process(&page, &before).await;
            let [x, y, width] = page.eval::<[f64; 3]>("return window.ghost").await;
            assert!(
                Point { x, y }.distance(spot) < TOLERANCE && width >= 24.0,
                "the dragged card is {width} px wide at {x}, {y}, and the pointer at {spot:?}"
            );
            assert!(
                page.with_role(role).await.contains(&process),
                "{process} is a {role}"
            );
            let place = page.position_of(&process).await;
            assert!(
                place.distance(spot) < TOLERANCE,
                "{process} is at {place:?}, not at {spot:?}"
            );
            assert_eq!(
                page.processes().await.len(),
                before.len() + 1,
                "one drop, one process"
            );
        }
    });
}

#[test]
fn a_drag_that_ends_outside_the_stage_adds_nothing() {
    browser_test(async |page| {
        page.open("").await;
        let before = page.processes().await;
        let palette = page.position_of_button("Add acceptor").await;
        let outside = page.position_of_button("Play").await;
        page.drag(Pointer::Mouse, palette, outside).await;
        // Once the next gesture has taken effect, the page has finished handling the drag.
        page.select_process("A").await;
        assert_eq!(page.processes().await, before);
    });
}

#[test]
fn dragging_a_process_leaves_the_run_unchanged() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.step().await;
        page.step().await;
        let (time, events) = (page.time().await, page.events().await);
        for pointer in [Pointer::Mouse, Pointer::Touch] {
            let spot = page.free_spot().await;
            let from = page.position_of("B").await;
            page.drag(pointer, from, spot).await;
            wait_for_position(&page, "B", spot).await;
        }
        assert_eq!(page.time().await, time, "the time is unchanged");
        assert_eq!(page.events().await, events, "the events are unchanged");
        assert_eq!(page.run_count().await, 1, "it is the same run");
        page.play_until_learned("Hello").await;
    });
}

#[test]
fn removing_a_process_ends_its_drag() {
    browser_test(async |page| {
        page.open("").await;
        let from = page.position_of("C").await;
        // A script that sends a synthetic pointer event to B, or to C once B is gone. Unlike the driver's gesture, this
        // can leave a drag unfinished.
        let send = "const [name, x, y] = arguments;
            document.querySelector('[data-process=B], [data-process=C]').dispatchEvent(new PointerEvent(name,
                { bubbles: true, isPrimary: true, pointerId: 1, button: 0, buttons: 1, clientX: x, clientY: y }));
            return null";
        let start = page.position_of("B").await;
        for (name, x, y) in [
            ("pointerdown", start.x, start.y),
            ("pointermove", start.x + 40.0, start.y),
        ] {
            page.eval_with::<()>(send, vec![name.into(), x.into(), y.into()])
                .await;
        }
        wait_for_position(
            &page,
            "B",
            Point {
                x: start.x + 40.0,
                ..start
            },
        )
        .await;
        page.tab_until("B has the focus", focused_process_is_b)
            .await;
        page.press_key(key::DELETE).await;
        wait_until_removed(&page, "B").await;
        page.eval_with::<()>(send, vec!["pointermove".into(), 300.0.into(), 300.0.into()])
            .await;
        let here = async |page: &Page| page.position_of("C").await.distance(from) < TOLERANCE;
        page.assert_stable(
            "whether C is at its old position",
            Duration::from_millis(300),
            here,
        )
        .await;
        assert!(here(&page).await);
    });
}

async fn wait_for_position(page: &Page, process: &str, spot: Point) {
    page.wait_until(&format!("{process} is at {spot:?}"), async |page| {
        page.position_of(process).await.distance(spot) < TOLERANCE
    })
    .await;
}

#[test]
fn arrow_keys_move_a_process_and_leave_the_run_unchanged() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.step().await;
        let (time, events) = (page.time().await, page.events().await);
        page.tab_until("B has the focus", focused_process_is_b)
            .await;
        for (arrow, x, y) in [
            (key::RIGHT, 1.0, 0.0),
            (key::DOWN, 0.0, 1.0),
            (key::LEFT, -1.0, 0.0),
            (key::UP, 0.0, -1.0),
        ] {
            let before = page.position_of("B").await;
            page.press_key(arrow).await;
            let what = format!("B has moved by ({x}, {y})");
            page.wait_until(&what, async |page| {
                let now = page.position_of("B").await;
                let (dx, dy) = (now.x - before.x, now.y - before.y);
                // B has moved along the arrow's direction, and not across it.
                dx * x + dy * y > 2.0 && (dx * y).abs() + (dy * x).abs() < 1.0
            })
            .await;
            assert!(focused_process_is_b(&page).await, "the focus stays");
        }
        assert_eq!(page.time().await, time, "the time is unchanged");
        assert_eq!(page.events().await, events, "the events are unchanged");
        assert_eq!(page.run_count().await, 1, "it is the same run");
    });
}

async fn focused_process_is_b(page: &Page) -> bool {
    page.eval("return document.activeElement?.dataset?.process === 'B'")
        .await
}

#[test]
fn delete_removes_the_focused_process() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.tab_until("B has the focus", focused_process_is_b)
            .await;
        page.press_key(key::DELETE).await;
        wait_until_removed(&page, "B").await;
        page.propose("P", "Hello").await;
        page.play_until_learned("Hello").await;
        assert!(
            page.has_event("promise reaches P: 1 of 2").await,
            "the quorum of two acceptors is two"
        );
    });
}

#[test]
fn delete_in_the_value_field_removes_no_process() {
    browser_test(async |page| {
        page.open("").await;
        page.type_into("Value for P", "ab").await;
        page.press_key(key::LEFT).await;
        page.press_key(key::DELETE).await;
        let field = page.field("Value for P").await;
        page.wait_until("a character is deleted", async |_| {
            field.value().await.unwrap().as_deref() == Some("a")
        })
        .await;
        assert_eq!(page.processes().await, ["A", "B", "C", "L", "P"]);
    });
}

#[test]
fn without_any_acceptor_nothing_can_be_chosen() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        for acceptor in ["A", "B", "C"] {
            page.select_process(acceptor).await;
            page.click_button(&format!("Remove {acceptor}")).await;
            wait_until_removed(&page, acceptor).await;
        }
        let obstacle = page.obstacle().await.expect("the page shows an obstacle");
        assert!(
            obstacle.starts_with("A cluster needs acceptors"),
            "{obstacle:?}"
        );
    });
}

#[test]
fn an_empty_stage_can_be_filled_again() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        for process in page.processes().await {
            page.select_process(&process).await;
            page.click_button(&format!("Remove {process}")).await;
            wait_until_removed(&page, &process).await;
        }
        assert!(page.obstacle().await.is_some());
        for (role, count) in [("proposer", 1), ("acceptor", 3), ("learner", 1)] {
            for _ in 0..count {
                let before = page.processes().await;
                page.click_button(&format!("Add {role}")).await;
                wait_for_new_process(&page, &before).await;
            }
        }
        page.propose("P", "Anew").await;
        page.play_until_learned("Anew").await;
        assert_eq!(page.obstacle().await, None);
    });
}

#[test]
fn selecting_moving_and_changing_speed_cause_no_events() {
    browser_test(async |page| {
        page.open("").await;
        page.select_process("A").await;
        assert_eq!(page.events().await, [], "selecting is not an event");
        let spot = page.free_spot().await;
        let from = page.position_of("A").await;
        page.drag(Pointer::Mouse, from, spot).await;
        wait_for_position(&page, "A", spot).await;
        assert_eq!(page.events().await, [], "moving is not an event");
        page.select_option("Speed", 0).await;
        assert_eq!(
            page.events().await,
            [],
            "changing the speed is not an event"
        );
        assert_eq!(page.time().await, 0.0);
        assert_eq!(page.messages().await, []);
    });
}
