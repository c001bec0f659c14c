//! Tests moving back in time, branches and the space-time diagram.

use site_tests::{Page, browser_test, key};

async fn step_back(page: &Page) {
    let before = page.events().await.len();
    page.click_button("Step back").await;
    page.wait_until("the last event is undone", async |page| {
        page.events().await.len() < before
    })
    .await;
}

#[test]
fn diagram_filter_follows_a_process_until_it_is_removed() {
    browser_test(async |page| {
        page.open("").await;
        page.step().await;
        page.show_timed_diagram().await;
        let shown = async |page: &Page| -> String {
            page.eval("const list = document.querySelector('select[aria-label=Show]'); return list.selectedOptions[0]?.textContent ?? 'nothing'").await
        };
        page.select_option("Show", 4).await;
        assert_eq!(shown(&page).await, "messages of B");
        // Removing A changes the indexes of the later processes, but the filter must stay on B.
        page.select_process("A").await;
        page.click_button("Remove A").await;
        page.wait_until("A is gone", async |page| {
            !page.processes().await.contains(&"A".to_owned())
        })
        .await;
        assert_eq!(shown(&page).await, "messages of B");
        page.select_process("B").await;
        page.click_button("Remove B").await;
        page.wait_until("all messages are shown", async |page| {
            shown(page).await == "all messages"
        })
        .await;
    });
}

#[test]
fn acting_in_the_past_opens_a_branch_and_the_old_future_stays() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.play_until_learned("Hello").await;
        let whole = page.events().await;
        assert!(page.branches().await.is_empty());
        for _ in 0..6 {
            step_back(&page).await;
        }
        page.select_process("A").await;
        page.click_button("Crash A").await;
        page.wait_until("there are two branches", async |page| {
            page.branches().await.len() == 2
        })
        .await;
        assert!(page.has_event("A crashes").await);
        page.click_button("Branch 2").await;
        page.click_button("Branch 1").await;
        page.wait_until("A never crashed", async |page| {
            !page.has_event("A crashes").await
        })
        .await;
        page.play_until_learned("Hello").await;
        page.wait_until(
            "the events are those of the original branch",
            async |page| page.events().await == whole,
        )
        .await;
    });
}

#[test]
fn a_broken_rule_breaks_agreement_and_the_page_says_so() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.open_scenario("Hello", "shared-ballots").await;
        page.wait_until("the other scenario is there", async |page| {
            page.with_role("proposer").await.len() == 2
        })
        .await;
        page.play().await;
        page.wait_until("agreement is broken", async |page| {
            let violation = "return document.documentElement.dataset.violation ?? null";
            page.eval::<Option<String>>(violation).await.as_deref() == Some("agreement")
        })
        .await;
        let shown_text = page.notices().await.join(" ");
        assert!(shown_text.contains("Two values are chosen"), "{shown_text}");
    });
}

#[test]
fn finished_scenarios_can_be_rewound() {
    browser_test(async |page| {
        for id in ["late-proposer", "duel", "own-value-always", "amnesia"] {
            page.open(&format!("?scenario={id}&speed=100&autoplay"))
                .await;
            page.wait_until("playback has stopped", async |page| {
                !page.state().await.playing
            })
            .await;
            let end = page.time().await;
            // The key "," steps back. Press it more often than there are events in one instant, so that the time must
            // change.
            for _ in 0..8 {
                page.press_key(",").await;
            }
            page.wait_until("the time has gone back", async |page| {
                page.time().await < end
            })
            .await;
            page.press_key(key::HOME).await;
            page.wait_until("the run is back at its start", async |page| {
                page.time().await == 0.0
            })
            .await;
        }
    });
}
