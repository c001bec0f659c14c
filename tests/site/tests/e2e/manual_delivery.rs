//! Tests manual delivery, in which a message arrives only when the user delivers it. In this mode, virtual time is the
//! number of the user's actions. `?goal=outvoted` opens a challenge that uses this mode.

use site_tests::{Page, Point, Pointer, browser_test, key};

use crate::code_editor::stop_timers;

/// Waits for an entry in the list of next actions whose name contains `what`, and clicks it.
async fn click_action(page: &Page, what: &str) {
    let script = format!(
        "const all = [...document.querySelectorAll('.acts li button')];
         const called = button => button.ariaLabel ?? button.textContent;
         const found = all.find(button => called(button).includes({what:?}));
         found?.click(); return found !== undefined"
    );
    page.wait_until(&format!("{what} is offered"), async |page| {
        page.eval::<bool>(&script).await
    })
    .await;
}

async fn time(page: &Page) -> u32 {
    page.time().await as u32
}

/// Returns the position of the first message whose label starts with `label`.
async fn message_position(page: &Page, label: &str) -> Point {
    let script = format!(
        "const all = [...document.querySelectorAll('.flights > g')];
         const found = all.find(its => its.textContent.startsWith({label:?}));
         document.querySelectorAll('[data-aim]').forEach(its => its.removeAttribute('data-aim'));
         found?.setAttribute('data-aim', ''); return found !== undefined"
    );
    page.wait_until("there is such a message", async |page| {
        page.eval::<bool>(&script).await
    })
    .await;
    page.wait_for_animations().await;
    page.center_of("[data-aim] .touch").await
}

/// Returns the challenge's `data-standing`, which is `fine` once it is solved.
async fn challenge_status(page: &Page) -> String {
    page.eval("return document.querySelector('[data-standing]').dataset.standing")
        .await
}

/// Solves the challenge `outvoted` with the list of next actions. Returns the number of gestures.
async fn solve(page: &Page) -> u32 {
    let acts = [
        "P proposes",
        "to all: P’s Prepare",
        "P’s Accept to B",
        "Q proposes",
        "Q’s Prepare to A",
        "Q’s Prepare to C",
        "Q’s Accept to A",
        "Q’s Accept to C",
    ];
    for what in acts {
        click_action(page, what).await;
    }
    acts.len() as u32
}

#[test]
fn challenge_is_solved_in_eight_gestures_and_shared_as_a_link() {
    browser_test(async |page| {
        page.open("?goal=outvoted").await;
        let gestures = solve(&page).await;
        page.wait_until("the challenge is solved", async |page| {
            challenge_status(page).await == "fine"
        })
        .await;
        assert_eq!((gestures, time(&page).await), (8, 21));
        page.click_in_menu("More", "Share").await;
        page.field("Link").await;
        let address: String = page
            .eval("return document.querySelector('.address input').value")
            .await;
        let (_, query) = address.split_once('?').expect("the link has a query");
        assert!(query.starts_with("goal=outvoted#"), "{query}");
        // Open another URL first, because a browser does not reload the page if only the URL's fragment changes.
        page.open("").await;
        page.open(&format!("?{query}")).await;
        page.wait_until("the link shows the solved challenge", async |page| {
            challenge_status(page).await == "fine"
        })
        .await;
    });
}

#[test]
fn challenge_is_solved_on_a_phone() {
    browser_test(async |page| {
        page.set_viewport(390, 844).await;
        page.open("?goal=outvoted").await;
        solve(&page).await;
        page.wait_until("the challenge is solved", async |page| {
            challenge_status(page).await == "fine"
        })
        .await;
    });
}

#[test]
fn a_click_on_a_message_delivers_it_and_a_flick_drops_it() {
    browser_test(async |page| {
        page.open("?goal=outvoted").await;
        // On a busy machine, the driver can hold the button long enough for a long press.
        stop_timers(&page, 550).await;
        click_action(&page, "P proposes").await;
        let at = message_position(&page, "Prepare").await;
        page.tap(Pointer::Mouse, at).await;
        page.wait_until("the message is delivered", async |page| {
            time(page).await == 2
        })
        .await;
        let at = message_position(&page, "Prepare").await;
        let near = Point {
            x: at.x + 12.0,
            ..at
        };
        page.drag(Pointer::Mouse, at, near).await;
        page.wait_for_animations().await;
        assert_eq!(time(&page).await, 2, "a short drag does nothing");
        let at = message_position(&page, "Prepare").await;
        let away = Point {
            y: at.y + 120.0,
            ..at
        };
        page.drag(Pointer::Mouse, at, away).await;
        page.wait_until("the message is dropped", async |page| {
            page.has_event("it was dropped on purpose").await
        })
        .await;
    });
}

#[test]
fn dragging_a_message_to_its_receiver_delivers_it() {
    browser_test(async |page| {
        page.set_viewport(390, 844).await;
        page.open("?goal=outvoted").await;
        stop_timers(&page, 550).await;
        click_action(&page, "P proposes").await;
        let (from, to) = (
            message_position(&page, "Prepare").await,
            page.position_of("A").await,
        );
        page.drag(Pointer::Touch, from, to).await;
        page.wait_until("A has promised", async |page| {
            page.eval("return document.querySelector('.acts li button:disabled:not(.lost)')?.textContent === 'A'").await
        })
        .await;
    });
}

#[test]
fn keys_deliver_and_drop_messages_without_losing_the_focus() {
    browser_test(async |page| {
        page.open("?goal=outvoted").await;
        // "]" and "[" move the focus to the next and the previous action in the list.
        page.press_key("]").await;
        page.press_key(key::ENTER).await;
        page.wait_until("P has proposed", async |page| time(page).await == 1)
            .await;
        for key in ["[", "]", "[", key::ENTER] {
            page.press_key(key).await;
        }
        page.wait_until("a message and its reply are delivered", async |page| {
            time(page).await == 3
        })
        .await;
        page.press_key(key::DELETE).await;
        page.wait_until("a message is dropped", async |page| {
            time(page).await == 4 && page.has_event("it was dropped on purpose").await
        })
        .await;
        let inside = "return !!document.activeElement.closest('.acts')";
        assert!(page.eval::<bool>(inside).await);
    });
}

#[test]
fn manual_delivery_is_turned_on_mid_run_and_off_again() {
    browser_test(async |page| {
        page.open("?speed=5").await;
        for _ in 0..4 {
            page.step().await;
        }
        let before = page.messages().await;
        page.click_button("Manual delivery").await;
        page.wait_until("time counts actions", async |page| time(page).await == 4)
            .await;
        assert_eq!(page.messages().await.len(), before.len());
        page.click_button("Play").await;
        page.wait_until("a value is learned", async |page| {
            page.state().await.learned.is_some()
        })
        .await;
        page.click_button("Manual delivery").await;
        page.wait_until("the list of actions is gone", async |page| {
            !page.has_button("Surprise me").await
        })
        .await;
        assert_eq!(page.run_count().await, 2);
        assert!(page.state().await.learned.is_some());
    });
}
