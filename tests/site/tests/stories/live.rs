//! Tests the live Multi-Paxos cluster: leader crashes, partitions, chaos, many clients and embedding.

use site_tests::{Page, Pointer, story};

use crate::embedding::{read, wait_for};

/// Returns the names of the servers that consider themselves leader.
async fn leaders(page: &Page) -> Vec<String> {
    page.ask(
        "return [...document.querySelectorAll('[data-role=leader]')].map(it => it.dataset.process)",
    )
    .await
}

/// Waits until a JavaScript expression is truthy.
pub async fn until(page: &Page, what: &str, condition: &str) {
    let script = format!("return Boolean({condition})");
    page.wait_until(what, async |page| page.ask(&script).await)
        .await;
}

/// Waits for the first reply to a client, and returns the leader.
pub async fn working(page: &Page) -> String {
    until(
        page,
        "a client has a reply",
        "document.querySelector('.clients .answered')",
    )
    .await;
    leaders(page).await.remove(0)
}

#[test]
fn the_leader_is_crashed_in_three_clicks_from_the_front_page() {
    story(async |page| {
        page.arrive().await;
        page.press("Run a live Multi-Paxos cluster").await;
        until(&page, "a server leads", "document.querySelector('.crown')").await;
        let old = leaders(&page).await.remove(0);
        assert_eq!(page.processes().await, ["A", "Ann", "B", "C", "D", "E"]);
        page.select_process(&old).await;
        page.press(&format!("Crash {old}")).await;
        page.wait_until("the process is down", async |page| !page.is_up(&old).await)
            .await;
        let timers = "return document.querySelectorAll('.timers circle').length";
        assert_eq!(page.ask::<usize>(timers).await, 4);
        for _ in 0..3 {
            page.strike(">").await;
        }
        page.wait_until("another server leads", async |page| {
            leaders(page).await.iter().any(|new| *new != old)
        })
        .await;
    });
}

#[test]
fn a_leader_in_a_minority_is_shown_to_lack_votes() {
    story(async |page| {
        page.open("?scenario=live-cluster&speed=8").await;
        let old = working(&page).await;
        page.press("Partition").await;
        page.tap(Pointer::Mouse, page.place_of(&old).await).await;
        page.press("Split").await;
        let says = format!(
            "/[^{old}] is the leader. {old} can get only 1 of the 3/.test(document.querySelector('.status').innerText)"
        );
        until(&page, "the majority has elected another leader", &says).await;
        page.press("Heal").await;
        page.wait_until("one leader is left", async |page| {
            leaders(page).await.len() == 1
        })
        .await;
    });
}

#[test]
fn chaos_injects_faults_after_a_switch_of_protocol() {
    story(async |page| {
        page.open("?speed=16").await;
        page.press_in("More", "Multi-Paxos").await;
        working(&page).await;
        page.press("Chaos").await;
        until(
            &page,
            "a server is down",
            "document.querySelector('[data-role=down]')",
        )
        .await;
        page.press_in("More", "Single-decree").await;
        until(
            &page,
            "the log is gone",
            "!document.querySelector('.log-stage')",
        )
        .await;
        assert!(!page.has_button("Stop chaos").await);
        page.press_in("More", "Chaos").await;
        page.button("Stop chaos").await;
    });
}

#[test]
fn a_slot_is_highlighted_together_with_its_messages() {
    story(async |page| {
        page.open("?scenario=log-one-leader").await;
        while !page
            .messages()
            .await
            .iter()
            .any(|message| message.kind == "accept")
        {
            page.step().await;
        }
        let slot = page.centre_of("th[data-slot='1']").await;
        page.tap(Pointer::Mouse, slot).await;
        let lit = "document.querySelector('col[data-lit]')?.dataset.slot === '1'
            && document.querySelector('.flight.accept[data-lit]')
            && !document.querySelector('.flight.promise[data-lit]')";
        until(&page, "the column and its Accept are highlighted", lit).await;
    });
}

/// A script that returns whether the verdict and every server are inside the window and uncovered.
const ALL_IN_VIEW: &str = "return [...document.querySelectorAll('.sees, .process.server:not(.client) .outline')].every(it => {
    const box = it.getBoundingClientRect(), top = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
    return box.top >= 0 && box.bottom <= innerHeight && box.right <= innerWidth && box.width >= 16
        && Boolean(top?.closest('.sees, svg.stage'));
})";

#[test]
fn sixteen_clients_hide_neither_the_servers_nor_the_verdict() {
    story(async |page| {
        page.open("?scenario=live-cluster&speed=8").await;
        working(&page).await;
        page.press("Pause").await;
        for _ in 1..16 {
            page.press("Add client").await;
        }
        assert_eq!(page.with_role("client").await.len(), 16);
        for (width, height) in [(1280, 800), (1366, 650), (390, 844)] {
            page.use_screen(width, height).await;
            page.wait_until(&format!("everything is in view at {width}"), async |page| {
                page.ask(ALL_IN_VIEW).await
            })
            .await;
        }
    });
}

#[test]
fn an_embed_shows_the_leader_the_log_and_the_verdict() {
    story(async |page| {
        let tag = "<paxos-playground scenario=live-cluster speed=8 autoplay></paxos-playground>";
        let _blog = read(&page, tag).await;
        wait_for(&page, "ready").await;
        page.enter(0).await;
        working(&page).await;
        assert!(page.ask::<bool>(ALL_IN_VIEW).await);
        until(
            &page,
            "a slot is executed",
            "document.querySelector('.entry.executed')",
        )
        .await;
    });
}

#[test]
fn an_embedded_comparison_gets_the_height_that_it_needs() {
    story(async |page| {
        let _blog = read(
            &page,
            "<paxos-playground scenario=log-gap compare=gap-left-open></paxos-playground>",
        )
        .await;
        wait_for(&page, "ready").await;
        page.enter(0).await;
        until(
            &page,
            "nothing is clipped",
            "document.querySelector('.figure').scrollHeight <= innerHeight",
        )
        .await;
    });
}

#[test]
fn axe_has_no_complaint_about_the_live_cluster() {
    story(async |page| {
        page.open("?scenario=live-cluster&speed=8").await;
        working(&page).await;
        page.press("Pause").await;
        assert_eq!(page.accessibility_complaints().await, [""; 0]);
        page.prefer("prefers-color-scheme", "dark").await;
        assert_eq!(page.colour_complaints().await, [""; 0]);
    });
}
