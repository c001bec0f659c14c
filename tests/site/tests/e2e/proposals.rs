//! Tests proposing values, including empty, very long and HTML values.

use site_tests::{Page, Pointer, browser_test};

/// The length of a very long value, in characters.
const LONG: usize = 10_000;
const MARKUP: &str = "<img src=x onerror=alert(1)>";

/// Replaces P, whose script proposes Hello, with a proposer that has no script. Returns the new proposer's name.
async fn replace_the_proposer(page: &Page) -> String {
    let before = page.processes().await;
    page.click_button("Add proposer").await;
    page.wait_until("there are two proposers", async |page| {
        page.with_role("proposer").await.len() == 2
    })
    .await;
    let now = page.processes().await;
    let added = now.into_iter().find(|process| !before.contains(process));
    page.select_process("P").await;
    page.click_button("Remove P").await;
    page.wait_until("P is gone", async |page| {
        page.with_role("proposer").await.len() == 1
    })
    .await;
    added.expect("the new proposer has a name of its own")
}

async fn wait_until_chosen(page: &Page, value: &str) {
    page.wait_until(&format!("{} is chosen", shortened(value)), async |page| {
        page.state().await.chosen.as_deref() == Some(value)
    })
    .await;
}

fn shortened(value: &str) -> String {
    value.chars().take(40).collect()
}

#[test]
fn a_new_proposer_waits_for_its_value() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.click_button("Add proposer").await;
        page.wait_until("its field has the focus", async |page| {
            page.focused_name().await == "Value for Q"
        })
        .await;
        for key in ["W", "o", "r", "l", "d", site_tests::key::ENTER] {
            page.press_key(key).await;
        }
        page.wait_until("Q has begun", async |page| {
            page.has_event("Q starts ballot 1.Q to propose “World”")
                .await
        })
        .await;
    });
}

#[test]
fn enter_in_the_field_proposes() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        let proposer = replace_the_proposer(&page).await;
        page.type_into(&format!("Value for {proposer}"), "World")
            .await;
        page.press_key(site_tests::key::ENTER).await;
        page.play_until_learned("World").await;
    });
}

#[test]
fn each_proposer_has_its_own_field_and_button() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.click_button("Add proposer").await;
        // Enter would propose the value that is suggested for Q too.
        page.clear_field("Value for Q").await;
        page.propose("P", "Hello").await;
        page.play_until_learned("Hello").await;

        page.type_into("Value for Q", "World").await;
        page.click_button("Propose for Q").await;
        page.wait_until("Q has begun", async |page| {
            page.has_event("Q starts ballot").await
        })
        .await;
    });
}

#[test]
fn the_button_on_a_proposers_bar_starts_only_that_proposer() {
    browser_test(async |page| {
        crate::canvas::open_sandbox(&page, (390, 844), "Let me build").await;
        page.click_button("Add proposer").await;
        // So many acceptors leave no room for fields on the stage.
        for _ in 0..6 {
            page.click_button("Add acceptor").await;
        }
        page.wait_for_animations().await;
        page.tap(Pointer::Mouse, page.position_of("P").await).await;
        page.click_button("Propose").await;
        page.wait_until("P has begun", async |page| {
            page.has_event("P starts ballot").await
        })
        .await;
        assert!(!page.has_event("Q starts ballot").await);
    });
}

#[test]
fn an_empty_value_cannot_be_proposed_and_the_page_says_why() {
    browser_test(async |page| {
        page.open("").await;
        page.type_into("Value for P", "").await;
        page.click_button("Propose for P").await;
        assert_eq!(
            page.focused_name().await,
            "Value for P",
            "the button leads to the empty field"
        );
        for nothing in ["", "   "] {
            page.type_into("Value for P", nothing).await;
            page.press_key(site_tests::key::ENTER).await;
            page.wait_until("the reason is shown", async |page| {
                page.notices().await.join(" ").contains("Type a value")
            })
            .await;
            assert_eq!(page.events().await, [], "nothing was proposed");
        }

        page.type_into("Value for P", "x").await;
        page.click_button("Propose for P").await;
        page.wait_until("P has begun", async |page| {
            page.has_event("to propose “x”").await
        })
        .await;
    });
}

#[test]
fn a_proposer_that_is_down_cannot_propose_and_the_page_says_why() {
    browser_test(async |page| {
        page.open("").await;
        page.select_process("P").await;
        page.click_button("Crash P").await;
        page.wait_until("P has no button to propose", async |page| {
            !page.has_button("Propose for P").await
        })
        .await;
        let why = page.obstacle().await.unwrap_or_default();
        assert!(why.contains("down"), "the reason is visible: {why:?}");
    });
}

#[test]
fn a_very_long_value_is_shown_shortened() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        let value = "long".repeat(LONG / 4);
        page.propose("P", &value).await;
        page.play().await;
        wait_until_chosen(&page, &value).await;
        page.wait_until("the long value is learned", async |page| {
            page.state().await.learned.as_deref() == Some(&value)
        })
        .await;
        assert!(page.has_event("longlong").await);
        let shown: usize = page.eval("return document.body.innerText.length").await;
        assert!(shown < LONG, "{shown} characters are shown");
        for row in page.events().await {
            assert!(row.text.len() < 300, "a row of {} bytes", row.text.len());
        }
        let widest: Vec<f64> = page
            .eval("return [document.documentElement.scrollWidth, innerWidth]")
            .await;
        assert!(widest[0] <= widest[1], "nothing sticks out: {widest:?}");
    });
}

#[test]
fn markup_in_a_value_stays_text() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.propose("P", MARKUP).await;
        page.play().await;
        wait_until_chosen(&page, MARKUP).await;
        page.wait_until("the markup is learned", async |page| {
            page.state().await.learned.is_some()
        })
        .await;
        assert!(
            page.has_event("<img src=x onerror=aler").await,
            "as it was typed"
        );
        let made: u32 = page
            .eval("return document.querySelectorAll('img, [onerror]').length")
            .await;
        assert_eq!(made, 0, "the value creates no element");
    });
}
