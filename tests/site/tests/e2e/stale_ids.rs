//! Tests that the page does not confuse two messages that have the same number on different branches or in different
//! runs, or a run with the one that it replaced. A card is the popover with the details and actions of a selected
//! process or message.

use site_tests::{Message, Page, browser_test, key};

/// Returns the senders and receivers in the list of messages in flight, sorted and without duplicates.
async fn endpoints(page: &Page) -> Vec<String> {
    let named: Vec<Message> = page.messages().await;
    let names = named
        .into_iter()
        .flat_map(|message| [message.from, message.to]);
    let mut names: Vec<String> = names.collect();
    names.sort();
    names.dedup();
    names
}

async fn rename(page: &Page, old: &str, new: &str) {
    page.select_process(old).await;
    page.click_button("Rename").await;
    page.type_into(&format!("New name for {old}"), new).await;
    page.press_key(key::ENTER).await;
    page.wait_until("the process is renamed", async |page| {
        page.processes().await.contains(&new.to_owned())
    })
    .await;
    page.press_key(key::ESCAPE).await;
}

#[test]
fn message_list_follows_renames_undo_and_redo() {
    browser_test(async |page| {
        page.open("").await;
        page.step().await;
        assert_eq!(endpoints(&page).await, ["A", "B", "C", "P"]);
        rename(&page, "P", "Paula").await;
        assert_eq!(endpoints(&page).await, ["A", "B", "C", "Paula"]);
        page.click_button("Undo").await;
        page.wait_until("the messages name P again", async |page| {
            endpoints(page).await == ["A", "B", "C", "P"]
        })
        .await;
        page.click_button("Redo").await;
        page.wait_until("the messages name Paula again", async |page| {
            endpoints(page).await == ["A", "B", "C", "Paula"]
        })
        .await;
    });
}

#[test]
fn message_list_belongs_to_the_current_run() {
    browser_test(async |page| {
        page.open("").await;
        page.step().await;
        rename(&page, "P", "Paula").await;
        // Start a second run with other quorums. Its messages have the same numbers and times.
        page.show_tab("Settings").await;
        page.click_button("Increase the quorum of promises").await;
        page.wait_until("another run begins", async |page| {
            page.run_count().await == 2
        })
        .await;
        page.show_tab("Events").await;
        page.step().await;
        rename(&page, "Paula", "Pia").await;
        assert_eq!(endpoints(&page).await, ["A", "B", "C", "Pia"]);
        page.show_tab("Diagram").await;
        for (run, name) in [(0, "Paula"), (1, "Pia"), (0, "Paula")] {
            page.select_option("Run", run).await;
            page.wait_until("the messages have this run's names", async |page| {
                endpoints(page).await == ["A", "B", "C", name]
            })
            .await;
        }
    });
}

#[test]
fn message_card_closes_when_another_branch_reuses_its_id() {
    browser_test(async |page| {
        page.open("?scenario=duel").await;
        page.step().await;
        page.show_tab("Messages").await;
        page.click_button("Actions for Prepare(1.P), P → A").await;
        page.button("Duplicate").await;
        page.click_button("Step back").await;
        page.wait_until("the run is back at its start", async |page| {
            page.messages().await.is_empty()
        })
        .await;
        // On this branch, Q sends the first message.
        page.propose("Q", "World").await;
        page.wait_until("Q has sent its Prepare", async |page| {
            page.has_button("Actions for Prepare(1.Q), Q → A").await
        })
        .await;
        assert!(!page.has_button("Duplicate").await, "no card is open");
    });
}

#[test]
fn message_card_says_not_sent_yet_after_stepping_back() {
    browser_test(async |page| {
        page.open("?scenario=duel").await;
        page.step().await;
        let message = page.center_of("[data-flight] .touch").await;
        page.tap(site_tests::Pointer::Mouse, message).await;
        page.button("Duplicate").await;
        page.click_button("Step back").await;
        page.wait_until("the card says that the message is unsent", async |page| {
            let card = "return document.querySelector('.popover')?.textContent ?? ''";
            let text: String = page.eval(card).await;
            text.contains("This message has not been sent yet.")
        })
        .await;
    });
}

#[test]
fn undo_does_not_confuse_a_replaced_run_with_another() {
    browser_test(async |page| {
        page.open("").await;
        page.step().await;
        page.click_button("Add acceptor").await;
        page.wait_until("another run begins", async |page| {
            page.run_count().await == 2
        })
        .await;
        page.show_tab("Diagram").await;
        page.select_option("Run", 0).await;
        page.wait_until("the first run is shown", async |page| {
            page.processes().await.len() == 5
        })
        .await;
        // The first run has no user actions, so the new scenario replaces it.
        page.open_scenario("Hello", "duel").await;
        page.wait_until("the duel is open", async |page| {
            page.processes().await.contains(&"Q".to_owned())
        })
        .await;
        assert_eq!(page.run_count().await, 2);
        page.select_option("Run", 1).await;
        page.wait_until("the second run is shown", async |page| {
            page.with_role("acceptor").await.len() == 4
        })
        .await;
        page.click_button("Undo").await;
        page.wait_until("the duel is back", async |page| {
            page.processes().await.contains(&"Q".to_owned())
        })
        .await;
        page.select_option("Run", 1).await;
        page.wait_until("the second run is unchanged", async |page| {
            page.with_role("acceptor").await.len() == 4
        })
        .await;
    });
}
