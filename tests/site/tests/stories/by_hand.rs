//! Tests manual delivery, in which a message arrives only when the user delivers it.

use site_tests::{Page, Point, Pointer, key, story};

/// Waits for an entry in the list of next actions whose name contains `what`, and clicks it.
async fn act(page: &Page, what: &str) {
    let script = format!(
        "const all = [...document.querySelectorAll('.acts li button')];
         const called = button => button.ariaLabel ?? button.innerText;
         const found = all.find(button => called(button).includes({what:?}));
         found?.click(); return found !== undefined"
    );
    page.wait_until(&format!("{what} is offered"), async |page| {
        page.ask::<bool>(&script).await
    })
    .await;
}

async fn time(page: &Page) -> u32 {
    page.time().await as u32
}

/// Returns the position of the first message whose label starts with `label`.
async fn message(page: &Page, label: &str) -> Point {
    let script = format!(
        "const all = [...document.querySelectorAll('.flights > g')];
         const found = all.find(its => its.textContent.startsWith({label:?}));
         document.querySelectorAll('[data-aim]').forEach(its => its.removeAttribute('data-aim'));
         found?.setAttribute('data-aim', ''); return found !== undefined"
    );
    page.wait_until("there is such a message", async |page| {
        page.ask::<bool>(&script).await
    })
    .await;
    page.settle().await;
    page.centre_of("[data-aim] .touch").await
}

/// Returns the challenge's `data-standing`, which is `fine` once it is solved.
async fn goal_stands(page: &Page) -> String {
    page.ask("return document.querySelector('[data-standing]').dataset.standing")
        .await
}

/// Solves the challenge `outvoted` with the list of next actions. Returns the number of gestures.
async fn solve(page: &Page) -> u32 {
    let acts = [
        "P will propose",
        "Prepare(1.P) from P to A",
        "Prepare(1.P) from P to B",
        "Promise(1.P) from A to P",
        "Promise(1.P) from B to P",
        "Accept(1.P, X) from P to B",
        "Q will propose",
        "Prepare(1.Q) from Q to A",
        "Prepare(1.Q) from Q to C",
        "Promise(1.Q) from A to Q",
        "Promise(1.Q) from C to Q",
        "Accept(1.Q, Y) from Q to A",
        "Accept(1.Q, Y) from Q to C",
    ];
    for what in acts {
        act(page, what).await;
    }
    acts.len() as u32
}

#[test]
fn the_homework_is_solved_in_sixteen_gestures_and_handed_in_as_an_address() {
    story(async |page| {
        page.open("?goal=outvoted").await;
        let gestures = solve(&page).await;
        page.wait_until("the challenge is solved", async |page| {
            goal_stands(page).await == "fine"
        })
        .await;
        assert!(gestures <= 16, "{gestures}");
        assert_eq!(time(&page).await, gestures);
        page.press_in("More", "Share").await;
        page.field("Link").await;
        let address: String = page
            .ask("return document.querySelector('.address input').value")
            .await;
        let (_, asks) = address.split_once('?').expect("the link has a query");
        assert!(asks.starts_with("goal=outvoted#"), "{asks}");
        // Open another URL first, because a browser does not load the current one again.
        page.open("").await;
        page.open(&format!("?{asks}")).await;
        page.wait_until("the link shows the solved challenge", async |page| {
            goal_stands(page).await == "fine"
        })
        .await;
    });
}

#[test]
fn the_homework_is_solved_on_a_phone() {
    story(async |page| {
        page.use_screen(390, 844).await;
        page.open("?goal=outvoted").await;
        solve(&page).await;
        page.wait_until("the challenge is solved", async |page| {
            goal_stands(page).await == "fine"
        })
        .await;
    });
}

#[test]
fn a_click_on_a_message_delivers_it_and_a_flick_drops_it() {
    story(async |page| {
        page.open("?goal=outvoted").await;
        act(&page, "P will propose").await;
        let at = message(&page, "Prepare").await;
        page.tap(Pointer::Mouse, at).await;
        page.wait_until("the message is delivered", async |page| {
            time(page).await == 2
        })
        .await;
        let at = message(&page, "Prepare").await;
        let near = Point {
            x: at.x + 12.0,
            ..at
        };
        page.drag(Pointer::Mouse, at, near).await;
        page.settle().await;
        assert_eq!(time(&page).await, 2, "a short drag does nothing");
        let at = message(&page, "Prepare").await;
        let away = Point {
            y: at.y + 120.0,
            ..at
        };
        page.drag(Pointer::Mouse, at, away).await;
        page.wait_until("the message is dropped", async |page| {
            page.log_says("you dropped it").await
        })
        .await;
    });
}

#[test]
fn everything_is_done_by_keys_and_the_focus_stays() {
    story(async |page| {
        page.open("?goal=outvoted").await;
        page.strike("]").await;
        page.strike(key::ENTER).await;
        page.wait_until("P has proposed", async |page| time(page).await == 1)
            .await;
        page.strike("]").await;
        page.strike("[").await;
        page.strike(key::ENTER).await;
        page.wait_until("a message is delivered", async |page| time(page).await == 2)
            .await;
        page.strike(key::DELETE).await;
        page.wait_until("a message is dropped", async |page| {
            time(page).await == 3 && page.log_says("you dropped it").await
        })
        .await;
        let inside = "return !!document.activeElement.closest('.acts')";
        assert!(page.ask::<bool>(inside).await);
    });
}

#[test]
fn a_run_is_taken_in_hand_where_it_is_and_given_back() {
    story(async |page| {
        page.open("?speed=5").await;
        for _ in 0..4 {
            page.step().await;
        }
        let before = page.messages().await;
        page.press("Manual delivery").await;
        page.wait_until("time counts actions", async |page| time(page).await == 4)
            .await;
        assert_eq!(page.messages().await.len(), before.len());
        page.press("Play").await;
        page.wait_until("a value is learned", async |page| {
            page.state().await.learned.is_some()
        })
        .await;
        page.press("Manual delivery").await;
        page.wait_until("a third run begins", async |page| page.runs().await == 3)
            .await;
        assert!(!page.has_button("Surprise me").await);
    });
}
