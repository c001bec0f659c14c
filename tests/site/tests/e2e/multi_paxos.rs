//! Tests the Multi-Paxos scenarios: the table of replicated logs, client commands and model checking.

use serde_json::Value;
use site_tests::{Page, browser_test, key};

use crate::embed_element::{open_blog, recorded_events};

/// A script that returns each server's log from slot 1. An entry is its state and command, or two empty strings if its
/// slot is not shown.
const ENTRIES: &str = "return [...document.querySelectorAll('.log-stage tbody tr')].map(row => {
    const entries = [];
    for (const entry of row.querySelectorAll('.entry'))
        entries[entry.parentNode.dataset.slot - 1] = [entry.className.split(' ')[1], entry.querySelector('.says').textContent];
    return Array.from(entries, entry => entry ?? ['', '']);
});";

async fn entries(page: &Page) -> Vec<Vec<(String, String)>> {
    page.eval(ENTRIES).await
}

/// Waits until all servers have executed `command` in the slot with this zero-based index.
async fn wait_until_executed(page: &Page, slot: usize, command: &str) {
    let wanted = ("executed".to_owned(), command.to_owned());
    page.wait_until(&format!("{command} is executed"), async |page| {
        let rows = entries(page).await;
        !rows.is_empty() && rows.iter().all(|row| row.get(slot) == Some(&wanted))
    })
    .await;
}

/// Waits until all four slots of the scenario `log-gap` are chosen.
async fn wait_until_all_chosen(page: &Page) {
    let says = "return document.querySelector('.status').innerText";
    page.wait_until("all slots are chosen", async |page| {
        let shown_text: String = page.eval(says).await;
        shown_text.contains("Slots 1 to 4 are chosen.")
    })
    .await;
}

#[test]
fn log_table_shows_a_gap_filled_with_a_no_op() {
    browser_test(async |page| {
        page.open("?scenario=log-gap&speed=50").await;
        page.click_button("Play").await;
        page.wait_until("the gap is closed", async |page| {
            let rows = entries(page).await;
            rows.len() == 3 && rows[2].get(1).is_some_and(|entry| entry.1 == "no-op")
        })
        .await;
        let left: Vec<(String, String)> = entries(&page).await.remove(0);
        assert_eq!(
            left[1],
            ("voted".into(), "set x 2".into()),
            "A is down and still has its old vote"
        );
        wait_until_all_chosen(&page).await;
        assert_eq!(page.axe_violations().await, Vec::<String>::new());
    });
}

#[test]
fn valid_command_is_executed_and_an_invalid_one_is_explained() {
    browser_test(async |page| {
        page.open("?scenario=log-one-leader&speed=50").await;
        page.click_button("Play").await;
        wait_until_executed(&page, 2, "get x").await;
        page.select_process("B").await;
        page.type_into("Command", "put x 1").await;
        let why = "return document.querySelector('#propose-why').innerText";
        let shown_text: String = page.eval(why).await;
        assert!(
            shown_text.contains("expected set, get, add or cas at character 1"),
            "{shown_text}"
        );
        page.clear_field("Command").await;
        page.type_into("Command", "add x 5").await;
        page.click_button("Propose").await;
        wait_until_executed(&page, 3, "add x 5").await;
        let numbers = "return document.querySelector('.log-stage td.numbers').innerText.trim()";
        assert_eq!(page.eval::<String>(numbers).await, "x=7");
    });
}

/// Client sessions are how servers recognize a retried command.
#[test]
fn disabling_sessions_violates_exactly_once() {
    browser_test(async |page| {
        page.open("?scenario=log-asked-twice&speed=50").await;
        page.show_tab("Rules").await;
        let switch = "document.querySelector('[data-rule=no-sessions] input').click(); return true";
        page.eval::<bool>(switch).await;
        page.click_button("Play").await;
        page.wait_until("the command is executed twice", async |page| {
            let broken =
                "return document.querySelector('[data-violation]')?.dataset.violation ?? ''";
            page.eval::<String>(broken).await.contains("exactly-once")
        })
        .await;
    });
}

#[test]
fn client_replies_are_linearizable() {
    browser_test(async |page| {
        page.open("?scenario=log-clients&speed=50").await;
        page.click_button("Play").await;
        let labels = "return [...document.querySelectorAll('.clients svg')].map(lane => lane.getAttribute('aria-label'))";
        let has = async |page: &Page, client: usize, says: &str| {
            let clients: Vec<String> = page.eval(labels).await;
            clients.get(client).is_some_and(|it| it.contains(says))
        };
        page.wait_until("Ben has read the sum", async |page| has(page, 1, "8").await)
            .await;
        let sound = "return document.querySelector('[data-linearizable]').dataset.linearizable";
        assert_eq!(page.eval::<String>(sound).await, "true");
        page.show_timed_diagram().await;
        let lines = "return [...document.querySelectorAll('.diagram .strokes .beside')]
            .every(line => getComputedStyle(line).visibility === 'visible')";
        assert!(page.eval::<bool>(lines).await, "client messages are drawn");
        page.click_button("Add client").await;
        page.type_into("Command", "get x").await;
        page.click_button("Propose").await;
        page.wait_until("a new client reads it too", async |page| {
            has(page, 2, "8").await
        })
        .await;
        assert_eq!(page.axe_violations().await, Vec::<String>::new());
    });
}

#[test]
fn keyboard_opens_the_cards_of_a_server_and_a_message() {
    browser_test(async |page| {
        page.open("?scenario=log-one-leader").await;
        page.click_button("Step").await;
        page.eval::<bool>("document.querySelector('.log-stage .server').focus(); return true")
            .await;
        page.press_key(key::ENTER).await;
        page.wait_until("the server's card is open", async |page| {
            page.has_button("Crash A").await
        })
        .await;
        page.eval::<bool>(
            "document.querySelector('.flight[tabindex]:last-child').focus(); return true",
        )
        .await;
        page.press_key(key::ENTER).await;
        page.wait_until("the message can be dropped", async |page| {
            page.eval("return document.querySelector('.popover [aria-label=Drop]') !== null")
                .await
        })
        .await;
    });
}

#[test]
fn multi_paxos_plays_in_an_embed() {
    browser_test(async |page| {
        let inside =
            "<paxos-playground scenario=log-pipelining speed=50 autoplay></paxos-playground>";
        let _blog = open_blog(&page, inside).await;
        page.wait_until("slot 4 is executed", async |page| {
            let chosen = recorded_events(page, "event").await;
            let slot = |event: &Value| event["event"] == "executed" && event["slot"] == 4;
            chosen.iter().any(slot)
        })
        .await;
    });
}

#[test]
fn log_table_fits_a_phone() {
    browser_test(async |page| {
        page.set_viewport(390, 844).await;
        page.open("?scenario=log-gap&speed=50").await;
        page.click_button("Play").await;
        wait_until_all_chosen(&page).await;
        // The last slots are visible and labeled with their numbers.
        let slots = "return [...document.querySelectorAll('.log-stage th[data-slot]')].map(head => head.dataset.slot)";
        assert_eq!(page.eval::<Vec<String>>(slots).await, ["1", "2", "3", "4"]);
        let wide = "const stage = document.querySelector('.log-stage');
            return stage.scrollWidth - stage.clientWidth";
        assert_eq!(page.eval::<f64>(wide).await, 0.0);
    });
}

#[test]
fn model_checker_finds_and_plays_a_multi_paxos_counterexample() {
    browser_test(async |page| {
        page.open("?scenario=log-whole-log&speed=50").await;
        page.show_tab("Check").await;
        page.click_button("Check").await;
        let panel = "return document.querySelector('.checker').innerText";
        page.wait_until("the shortest counterexample is found", async |page| {
            let says = "A run of 14 steps violates agreement";
            page.eval::<String>(panel).await.contains(says)
        })
        .await;
        page.click_button("Play it").await;
        page.wait_until("the run violates agreement too", async |page| {
            let broken =
                "return document.querySelector('[data-violation]')?.dataset.violation ?? ''";
            page.eval::<String>(broken).await.contains("agreement")
        })
        .await;
    });
}

#[test]
fn correct_multi_paxos_is_safe_within_the_chosen_bounds() {
    browser_test(async |page| {
        page.open("?scenario=log-gap").await;
        page.show_tab("Check").await;
        page.select_option("Slots", 1).await;
        page.select_option("Property", 2).await;
        page.click_button("Check").await;
        let panel = "return document.querySelector('.checker').innerText";
        page.wait_until("all schedules are tried", async |page| {
            let says: String = page.eval(panel).await;
            says.contains("✓ prefix-consistency holds")
                && says.contains("up to 2 ballots and 1 slot.")
        })
        .await;
    });
}

#[test]
fn reachable_state_of_two_slots_is_found_and_played() {
    browser_test(async |page| {
        page.open("?scenario=log-one-leader&speed=50").await;
        page.show_tab("Check").await;
        page.eval::<()>("document.querySelector('.checker .asks').open = true; return null")
            .await;
        page.select_option("Slot 1: Chosen value", 4).await;
        page.select_option("Slot 2: Chosen value", 3).await;
        page.click_button("Is this possible?").await;
        let panel = "return document.querySelector('.checker').innerText";
        page.wait_until("the state is found", async |page| {
            let says: String = page.eval(panel).await;
            says.contains("chosen[1]=no-op, chosen[2]=y") && says.contains("✓ Possible")
        })
        .await;
        page.click_button("Play it").await;
        page.wait_until("the gap is filled", async |page| {
            page.eval::<bool>("return document.documentElement.dataset.chosen === 'no-op'")
                .await
        })
        .await;
    });
}
