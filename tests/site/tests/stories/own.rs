//! Tests viewing and removing a scenario's scripted actions, and that an edited cluster runs without them.

use site_tests::{Page, story};

/// Returns the labels of the scripted actions that are still pending.
async fn plans(page: &Page) -> Vec<String> {
    page.ask("return [...document.querySelectorAll('[data-plan]')].map(e => e.getAttribute('aria-label'))")
        .await
}

const HELLO: &str = "Remove from the script: P will propose “Hello” at 0 ms";

async fn is_planned(page: &Page, wanted: &[&str]) {
    let what = format!("the pending scripted actions are {wanted:?}");
    page.wait_until(&what, async |page| plans(page).await == wanted)
        .await;
}

#[test]
fn what_the_script_will_do_is_seen_at_its_process_and_can_be_dropped() {
    story(async |page| {
        page.open("").await;
        page.press("Messages").await;
        is_planned(&page, &[HELLO]).await;
        assert_eq!(page.accessibility_complaints().await, [""; 0]);
        let at = page.centre_of("[data-plan=P]").await;
        page.tap(site_tests::Pointer::Mouse, at).await;
        is_planned(&page, &[]).await;
        let play = page.button("Play").await;
        assert_eq!(
            play.attr("aria-disabled").await.unwrap().as_deref(),
            Some("true")
        );
        page.press("Undo").await;
        is_planned(&page, &[HELLO]).await;
        // Remove the action with Enter, then with Space, and then from the list.
        page.tab_to(HELLO).await;
        page.strike(site_tests::key::ENTER).await;
        is_planned(&page, &[]).await;
        page.press("Undo").await;
        is_planned(&page, &[HELLO]).await;
        page.tab_to(HELLO).await;
        page.strike(" ").await;
        is_planned(&page, &[]).await;
        page.press("Undo").await;
        is_planned(&page, &[HELLO]).await;
        page.press("Remove all scripted actions").await;
        is_planned(&page, &[]).await;
    });
}

#[test]
fn what_is_dropped_while_it_runs_does_not_happen_and_is_taken_back() {
    story(async |page| {
        page.open("?scenario=duel").await;
        page.step().await;
        page.press("Messages").await;
        let drop = page.wait_for("a scripted action is pending", async |page| {
            Ok(plans(page).await.into_iter().next())
        });
        let name = drop.await;
        assert!(name.contains("Q will propose"), "{name}");
        page.press(&name).await;
        page.wait_until("the action is removed", async |page| {
            !plans(page).await.contains(&name)
        })
        .await;
        page.press("Events").await;
        assert!(page.log_says("removed from the script").await);
        page.press("Undo").await;
        page.wait_until("the action is back", async |page| {
            plans(page).await.contains(&name)
        })
        .await;
    });
}

#[test]
fn in_a_cluster_of_ones_own_nobody_asks_but_the_reader() {
    story(async |page| {
        page.open("").await;
        page.press("Add acceptor").await;
        page.wait_until("the acceptor is added", async |page| {
            page.processes().await.len() == 6
        })
        .await;
        // The scripted value moves to the proposer's field and waits for the user.
        let said = page.notices().await.join(" ");
        assert!(said.contains("Press Play to propose “Hello”"), "{said}");
        is_planned(&page, &[]).await;
        assert_eq!(
            page.ask::<String>("return document.querySelector('.log .nothing').textContent")
                .await,
            "Nothing has happened yet. Propose a value to begin."
        );
        page.press("Undo").await;
        is_planned(&page, &[HELLO]).await;
    });
}
