//! Tests the Multi-Paxos scenarios: the table of replicated logs, client commands and model checking.

use serde_json::Value;
use site_tests::{Page, key, story};

use crate::embedding::{read, told};

/// A script that returns each server's log from slot 1. An entry is its state and command, or two empty strings if its
/// slot is not shown.
const ENTRIES: &str = "return [...document.querySelectorAll('.log-stage tbody tr')].map(row => {
    const entries = [];
    for (const entry of row.querySelectorAll('.entry'))
        entries[entry.parentNode.dataset.slot - 1] = [entry.className.split(' ')[1], entry.querySelector('.says').textContent];
    return Array.from(entries, entry => entry ?? ['', '']);
});";

async fn entries(page: &Page) -> Vec<Vec<(String, String)>> {
    page.ask(ENTRIES).await
}

/// Waits until all servers have executed `command` in the slot with this zero-based index.
async fn executed(page: &Page, slot: usize, command: &str) {
    let wanted = ("executed".to_owned(), command.to_owned());
    page.wait_until(&format!("{command} is executed"), async |page| {
        let rows = entries(page).await;
        !rows.is_empty() && rows.iter().all(|row| row.get(slot) == Some(&wanted))
    })
    .await;
}

/// Waits until all four slots of the scenario `log-gap` are chosen.
async fn all_is_chosen(page: &Page) {
    let says = "return document.querySelector('.status').innerText";
    page.wait_until("all slots are chosen", async |page| {
        let said: String = page.ask(says).await;
        said.contains("Slots 1 to 4 are chosen.")
    })
    .await;
}

#[test]
fn a_log_is_a_table_in_which_a_gap_is_seen() {
    story(async |page| {
        page.open("?scenario=log-gap&speed=50").await;
        page.press("Play").await;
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
        all_is_chosen(&page).await;
        assert_eq!(page.accessibility_complaints().await, Vec::<String>::new());
    });
}

#[test]
fn a_command_is_asked_for_and_what_is_none_is_said() {
    story(async |page| {
        page.open("?scenario=log-one-leader&speed=50").await;
        page.press("Play").await;
        executed(&page, 2, "get x").await;
        page.select_process("B").await;
        page.type_into("Command", "put x 1").await;
        let why = "return document.querySelector('#propose-why').innerText";
        let said: String = page.ask(why).await;
        assert!(
            said.contains("expected set, get, add or cas at character 1"),
            "{said}"
        );
        page.empty("Command").await;
        page.type_into("Command", "add x 5").await;
        page.press("Propose").await;
        executed(&page, 3, "add x 5").await;
        let numbers = "return document.querySelector('.log-stage td.numbers').innerText.trim()";
        assert_eq!(page.ask::<String>(numbers).await, "x=7");
    });
}

#[test]
fn a_rule_of_a_log_is_left_out_and_its_harm_is_seen() {
    story(async |page| {
        page.open("?scenario=log-asked-twice&speed=50").await;
        page.press("Rules").await;
        let switch = "document.querySelector('[data-rule=no-sessions] input').click(); return true";
        page.ask::<bool>(switch).await;
        page.press("Play").await;
        page.wait_until("the command is executed twice", async |page| {
            let broken =
                "return document.querySelector('[data-violation]')?.dataset.violation ?? ''";
            page.ask::<String>(broken).await.contains("exactly-once")
        })
        .await;
    });
}

#[test]
fn clients_are_told_what_one_server_would_have_told_them() {
    story(async |page| {
        page.open("?scenario=log-clients&speed=50").await;
        page.press("Play").await;
        let told = "return [...document.querySelectorAll('.clients svg')].map(lane => lane.getAttribute('aria-label'))";
        let has = async |page: &Page, client: usize, says: &str| {
            let clients: Vec<String> = page.ask(told).await;
            clients.get(client).is_some_and(|it| it.contains(says))
        };
        page.wait_until("Ben has read the sum", async |page| has(page, 1, "8").await)
            .await;
        let sound = "return document.querySelector('[data-linearizable]').dataset.linearizable";
        assert_eq!(page.ask::<String>(sound).await, "true");
        let lines = "return [...document.querySelectorAll('.diagram .strokes .beside')]
            .every(line => getComputedStyle(line).visibility === 'visible')";
        assert!(page.ask::<bool>(lines).await, "client messages are drawn");
        page.press("Add client").await;
        page.type_into("Command", "get x").await;
        page.press("Propose").await;
        page.wait_until("a new client reads it too", async |page| {
            has(page, 2, "8").await
        })
        .await;
        assert_eq!(page.accessibility_complaints().await, Vec::<String>::new());
    });
}

#[test]
fn a_server_and_a_message_have_cards_by_keyboard() {
    story(async |page| {
        page.open("?scenario=log-one-leader").await;
        page.press("Step").await;
        page.ask::<bool>("document.querySelector('.log-stage .server').focus(); return true")
            .await;
        page.strike(key::ENTER).await;
        page.wait_until("the server's card is open", async |page| {
            page.has_button("Crash A").await
        })
        .await;
        page.ask::<bool>(
            "document.querySelector('.flight[tabindex]:last-child').focus(); return true",
        )
        .await;
        page.strike(key::ENTER).await;
        page.wait_until("the message can be dropped", async |page| {
            page.has_button("Drop").await
        })
        .await;
    });
}

#[test]
fn a_log_plays_in_a_page_on_another_origin() {
    story(async |page| {
        let inside =
            "<paxos-playground scenario=log-pipelining speed=50 autoplay></paxos-playground>";
        let _blog = read(&page, inside).await;
        page.wait_until("slot 4 is executed", async |page| {
            let chosen = told(page, "event").await;
            let slot = |event: &Value| event["event"] == "executed" && event["slot"] == 4;
            chosen.iter().any(slot)
        })
        .await;
    });
}

#[test]
fn a_log_fits_a_phone() {
    story(async |page| {
        page.use_screen(390, 844).await;
        page.open("?scenario=log-gap&speed=50").await;
        page.press("Play").await;
        all_is_chosen(&page).await;
        // The last slots are visible and labeled with their numbers.
        let slots = "return [...document.querySelectorAll('.log-stage th[data-slot]')].map(head => head.dataset.slot)";
        assert_eq!(page.ask::<Vec<String>>(slots).await, ["1", "2", "3", "4"]);
        let wide = "const stage = document.querySelector('.log-stage');
            return stage.scrollWidth - stage.clientWidth";
        assert_eq!(page.ask::<f64>(wide).await, 0.0);
    });
}

#[test]
fn every_schedule_of_a_log_is_tried_and_what_is_found_plays() {
    story(async |page| {
        page.open("?scenario=log-whole-log&speed=50").await;
        page.press("Check every schedule").await;
        page.press("Check").await;
        let panel = "return document.querySelector('.checker').innerText";
        page.wait_until("the shortest counterexample is found", async |page| {
            let says = "Violated in 14 steps: agreement";
            page.ask::<String>(panel).await.contains(says)
        })
        .await;
        page.press("Play it").await;
        page.wait_until("the run violates agreement too", async |page| {
            let broken =
                "return document.querySelector('[data-violation]')?.dataset.violation ?? ''";
            page.ask::<String>(broken).await.contains("agreement")
        })
        .await;
    });
}

#[test]
fn a_log_that_keeps_its_rules_is_safe_within_the_bounds_that_are_chosen() {
    story(async |page| {
        page.open("?scenario=log-gap").await;
        page.press("Check every schedule").await;
        page.choose("Slots", 1).await;
        page.choose("Property", 2).await;
        page.press("Check").await;
        let panel = "return document.querySelector('.checker').innerText";
        page.wait_until("all schedules are tried", async |page| {
            let says: String = page.ask(panel).await;
            says.contains("✓ prefix-consistency holds")
                && says.contains("up to 2 ballots and 1 slot.")
        })
        .await;
    });
}

#[test]
fn a_state_of_a_later_slot_is_found_and_played() {
    story(async |page| {
        page.open("?scenario=log-one-leader&speed=50").await;
        page.press("Check every schedule").await;
        page.ask::<()>("document.querySelector('.checker .asks').open = true; return null")
            .await;
        page.choose("Slot 1: Chosen value", 4).await;
        page.choose("Slot 2: Chosen value", 3).await;
        page.press("Is this possible?").await;
        let panel = "return document.querySelector('.checker').innerText";
        page.wait_until("the state is found", async |page| {
            let says: String = page.ask(panel).await;
            says.contains("chosen[1]=no-op, chosen[2]=y") && says.contains("✓ Possible")
        })
        .await;
        page.press("Play it").await;
        page.wait_until("the gap is filled", async |page| {
            page.ask::<bool>("return document.documentElement.dataset.chosen === 'no-op'")
                .await
        })
        .await;
    });
}
