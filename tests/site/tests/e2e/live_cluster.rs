//! Tests the live cluster, a built-in Multi-Paxos cluster whose client sends commands continuously: leader crashes,
//! partitions, chaos mode (random faults), many clients and embedding.

use site_tests::{Page, Pointer, browser_test};

use crate::embed_element::{open_blog, wait_for_event};

/// Returns the names of the servers that consider themselves leader.
async fn leaders(page: &Page) -> Vec<String> {
    page.eval(
        "return [...document.querySelectorAll('[data-role=leader]')].map(it => it.dataset.process)",
    )
    .await
}

/// Waits until a JavaScript expression is truthy.
pub async fn wait_for_js(page: &Page, what: &str, condition: &str) {
    let script = format!("return Boolean({condition})");
    page.wait_until(what, async |page| page.eval(&script).await)
        .await;
}

/// Waits for the first reply to a client, and returns the leader.
pub async fn wait_for_first_reply(page: &Page) -> String {
    wait_for_js(
        page,
        "a client has a reply",
        "document.querySelector('.clients .answered')",
    )
    .await;
    leaders(page).await.remove(0)
}

#[test]
fn leader_is_crashed_from_the_front_page_and_another_takes_over() {
    browser_test(async |page| {
        page.open_front_page().await;
        page.click_button("Run a live Multi-Paxos cluster").await;
        wait_for_js(&page, "a server leads", "document.querySelector('.crown')").await;
        let old = leaders(&page).await.remove(0);
        assert_eq!(page.processes().await, ["A", "Ann", "B", "C", "D", "E"]);
        page.select_process(&old).await;
        page.click_button(&format!("Crash {old}")).await;
        page.wait_until("the process is down", async |page| !page.is_up(&old).await)
            .await;
        let timers = "return document.querySelectorAll('.timers .countdown').length";
        assert_eq!(page.eval::<usize>(timers).await, 4);
        // The key ">" speeds playback up.
        for _ in 0..3 {
            page.press_key(">").await;
        }
        page.wait_until("another server leads", async |page| {
            leaders(page).await.iter().any(|new| *new != old)
        })
        .await;
    });
}

#[test]
fn a_leader_in_a_minority_is_shown_to_lack_votes() {
    browser_test(async |page| {
        page.open("?scenario=live-cluster&speed=8").await;
        let old = wait_for_first_reply(&page).await;
        page.click_button("Partition").await;
        page.tap(Pointer::Mouse, page.position_of(&old).await).await;
        page.click_button("Split").await;
        let says = format!(
            "/[^{old}] is the leader. {old} can get only 1 of the 3/.test(document.querySelector('.status').innerText)"
        );
        wait_for_js(&page, "the majority has elected another leader", &says).await;
        page.click_button("Heal").await;
        page.wait_until("one leader is left", async |page| {
            leaders(page).await.len() == 1
        })
        .await;
    });
}

#[test]
fn chaos_injects_faults_after_a_switch_of_protocol() {
    browser_test(async |page| {
        page.open("?speed=16").await;
        page.click_in_scenarios("Multi-Paxos").await;
        wait_for_first_reply(&page).await;
        page.click_button("Chaos").await;
        wait_for_js(
            &page,
            "a server is down",
            "document.querySelector('[data-role=down]')",
        )
        .await;
        page.click_in_scenarios("Paxos").await;
        wait_for_js(
            &page,
            "the log is gone",
            "!document.querySelector('.log-stage')",
        )
        .await;
        let is_on = async |page: &Page| {
            let pressed = page.button("Chaos").await.attr("aria-pressed").await;
            pressed.unwrap().as_deref() == Some("true")
        };
        assert!(!is_on(&page).await);
        page.click_button("Chaos").await;
        page.wait_until("chaos is on", is_on).await;
    });
}

#[test]
fn a_slot_is_highlighted_together_with_its_messages() {
    browser_test(async |page| {
        page.open("?scenario=log-one-leader").await;
        while !page
            .messages()
            .await
            .iter()
            .any(|message| message.kind == "accept")
        {
            page.step().await;
        }
        let slot = page.center_of("th[data-slot='1']").await;
        page.tap(Pointer::Mouse, slot).await;
        let lit = "document.querySelector('col[data-lit]')?.dataset.slot === '1'
            && document.querySelector('.flight.accept[data-lit]')
            && !document.querySelector('.flight.promise[data-lit]')";
        wait_for_js(&page, "the column and its Accept are highlighted", lit).await;
    });
}

/// A script that returns whether the verdict on linearizability and every server are inside the window and uncovered.
const ALL_IN_VIEW: &str = "return [...document.querySelectorAll('.sees, .process.server:not(.client) .outline')].every(it => {
    const box = it.getBoundingClientRect(), top = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
    return box.top >= 0 && box.bottom <= innerHeight && box.right <= innerWidth && box.width >= 16
        && Boolean(top?.closest('.sees, svg.stage'));
})";

#[test]
fn sixteen_clients_hide_neither_the_servers_nor_the_verdict() {
    browser_test(async |page| {
        page.open("?scenario=live-cluster&speed=8").await;
        wait_for_first_reply(&page).await;
        page.click_button("Pause").await;
        for _ in 1..16 {
            page.click_button("Add client").await;
        }
        assert_eq!(page.with_role("client").await.len(), 16);
        for (width, height) in [(1280, 800), (1366, 650), (390, 844)] {
            if width < 860 {
                page.close_panel().await;
            }
            page.set_viewport(width, height).await;
            page.wait_until(&format!("everything is in view at {width}"), async |page| {
                page.eval(ALL_IN_VIEW).await
            })
            .await;
        }
    });
}

#[test]
fn a_command_field_stays_in_place_while_its_hint_changes() {
    browser_test(async |page| {
        page.set_viewport(390, 844).await;
        page.open("?scenario=live-cluster&autoplay=false").await;
        let client = page.position_of("Ann").await;
        page.tap(Pointer::Mouse, client).await;
        let has_focus = "document.activeElement.matches('.popover input')";
        wait_for_js(&page, "the field has the focus", has_focus).await;
        page.wait_for_animations().await;
        let top = "return document.activeElement.getBoundingClientRect().top";
        let before: f64 = page.eval(top).await;
        for key in ["g", "e", "t", " ", "x"] {
            page.press_key(key).await;
        }
        let is_valid = "document.querySelector('.popover .why:empty')";
        wait_for_js(&page, "the hint is gone", is_valid).await;
        assert!((page.eval::<f64>(top).await - before).abs() < 1.0);
    });
}

#[test]
fn an_embed_shows_the_leader_the_log_and_the_verdict() {
    browser_test(async |page| {
        let tag = "<paxos-playground scenario=live-cluster speed=8 autoplay></paxos-playground>";
        let _blog = open_blog(&page, tag).await;
        wait_for_event(&page, "ready").await;
        page.enter_embed(0).await;
        wait_for_first_reply(&page).await;
        assert!(page.eval::<bool>(ALL_IN_VIEW).await);
        wait_for_js(
            &page,
            "a slot is executed",
            "document.querySelector('.entry.executed')",
        )
        .await;
    });
}

#[test]
fn an_embedded_comparison_gets_the_height_that_it_needs() {
    browser_test(async |page| {
        let _blog = open_blog(
            &page,
            "<paxos-playground scenario=log-gap compare=gap-left-open></paxos-playground>",
        )
        .await;
        wait_for_event(&page, "ready").await;
        page.enter_embed(0).await;
        wait_for_js(
            &page,
            "nothing is clipped",
            "document.querySelector('.figure').scrollHeight <= innerHeight",
        )
        .await;
    });
}

#[test]
fn axe_passes_on_the_live_cluster() {
    browser_test(async |page| {
        page.open("?scenario=live-cluster&speed=8").await;
        wait_for_first_reply(&page).await;
        page.click_button("Pause").await;
        assert_eq!(page.axe_violations().await, [""; 0]);
        page.emulate_media("prefers-color-scheme", "dark").await;
        assert_eq!(page.axe_color_violations().await, [""; 0]);
    });
}
