//! Tests that the page never confuses messages or runs that have the same number on different branches or in different
//! runs.

use site_tests::{Message, Page, key, story};

/// Returns the senders and receivers in the list of messages in flight, sorted and without duplicates.
async fn ends(page: &Page) -> Vec<String> {
    let named: Vec<Message> = page.messages().await;
    let ends = named
        .into_iter()
        .flat_map(|message| [message.from, message.to]);
    let mut ends: Vec<String> = ends.collect();
    ends.sort();
    ends.dedup();
    ends
}

async fn rename(page: &Page, old: &str, new: &str) {
    page.select_process(old).await;
    page.press("Rename").await;
    page.type_into(&format!("New name for {old}"), new).await;
    page.strike(key::ENTER).await;
    page.wait_until("the process is renamed", async |page| {
        page.processes().await.contains(&new.to_owned())
    })
    .await;
    page.press(&format!("Close the card of {new}")).await;
}

#[test]
fn the_list_of_messages_has_the_names_that_there_are() {
    story(async |page| {
        page.open("").await;
        page.step().await;
        assert_eq!(ends(&page).await, ["A", "B", "C", "P"]);
        rename(&page, "P", "Paula").await;
        assert_eq!(ends(&page).await, ["A", "B", "C", "Paula"]);
        page.press("Undo").await;
        page.wait_until("the messages name P again", async |page| {
            ends(page).await == ["A", "B", "C", "P"]
        })
        .await;
        page.press("Redo").await;
        page.wait_until("the messages name Paula again", async |page| {
            ends(page).await == ["A", "B", "C", "Paula"]
        })
        .await;
    });
}

#[test]
fn the_list_of_messages_is_that_of_the_run_that_is_shown() {
    story(async |page| {
        page.open("").await;
        page.step().await;
        rename(&page, "P", "Paula").await;
        // Start a second run with other quorums. Its messages have the same numbers and times.
        page.press("Settings").await;
        page.press("Increase the quorum of promises").await;
        page.wait_until("another run begins", async |page| page.runs().await == 2)
            .await;
        page.press("Events").await;
        page.step().await;
        rename(&page, "Paula", "Pia").await;
        assert_eq!(ends(&page).await, ["A", "B", "C", "Pia"]);
        for (run, name) in [(0, "Paula"), (1, "Pia"), (0, "Paula")] {
            page.choose("Run", run).await;
            page.wait_until("the messages have this run's names", async |page| {
                ends(page).await == ["A", "B", "C", name]
            })
            .await;
        }
    });
}

#[test]
fn the_card_of_a_message_does_not_become_that_of_another_one() {
    story(async |page| {
        page.open("?scenario=duel").await;
        page.step().await;
        page.press("Messages").await;
        page.press("Actions for Prepare(1.P), P → A").await;
        page.button("Drop").await;
        page.press("Step back").await;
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
        assert!(!page.has_button("Drop").await, "no card is open");
    });
}

#[test]
fn the_card_of_a_message_does_not_say_that_it_is_gone_before_it_is_sent() {
    story(async |page| {
        page.open("?scenario=duel").await;
        page.step().await;
        page.press("Messages").await;
        page.press("Actions for Prepare(1.P), P → A").await;
        page.button("Drop").await;
        page.press("Events").await;
        page.press("Step back").await;
        page.wait_until("the card says that the message is unsent", async |page| {
            let card = "return document.querySelector('.card')?.textContent ?? ''";
            let text: String = page.ask(card).await;
            text.contains("This message has not been sent yet.")
        })
        .await;
    });
}

#[test]
fn undo_does_not_take_another_run_for_the_one_that_is_gone() {
    story(async |page| {
        page.open("").await;
        page.step().await;
        page.press("Add acceptor").await;
        page.wait_until("another run begins", async |page| page.runs().await == 2)
            .await;
        page.choose("Run", 0).await;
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
        assert_eq!(page.runs().await, 2);
        page.choose("Run", 1).await;
        page.wait_until("the second run is shown", async |page| {
            page.with_role("acceptor").await.len() == 4
        })
        .await;
        page.press("Undo").await;
        page.wait_until("the duel is back", async |page| {
            page.processes().await.contains(&"Q".to_owned())
        })
        .await;
        page.choose("Run", 1).await;
        page.wait_until("the second run is unchanged", async |page| {
            page.with_role("acceptor").await.len() == 4
        })
        .await;
    });
}
