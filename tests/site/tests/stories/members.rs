//! Tests membership changes and leases in a running Multi-Paxos cluster.

use site_tests::{Page, story};

use crate::embedding::{read, wait_for};
use crate::live::{until, working};

const VERDICT: &str = "return document.querySelector('.sees').innerText";

/// Returns the servers of the latest configuration, separated by spaces.
async fn voters(page: &Page) -> String {
    page.ask("return [...document.querySelectorAll('.configurations td')].at(-1)?.title ?? ''")
        .await
}

#[test]
fn every_original_server_is_replaced_by_mouse() {
    story(async |page| {
        page.open("?scenario=live-cluster&speed=8").await;
        working(&page).await;
        for (old, after) in [("A", "B C D E F"), ("B", "C D E F G"), ("C", "D E F G H")] {
            page.select_process(old).await;
            page.press(&format!("Replace {old}")).await;
            page.wait_until(&format!("{after} vote"), async |page| {
                voters(page).await == after
            })
            .await;
            let is_over = format!(
                "!document.querySelector('[data-process={old}]')
                && document.querySelectorAll('.configurations td').length === 1"
            );
            until(&page, "the new configuration has filled the log", &is_over).await;
        }
        assert_eq!(page.runs().await, 1);
        let verdict: String = page.ask(VERDICT).await;
        assert!(
            verdict.to_lowercase().contains("linearizable")
                && !verdict.to_lowercase().contains("not"),
            "{verdict}"
        );
        page.press("Pause").await;
        assert_eq!(page.accessibility_complaints().await, [""; 0]);
    });
}

#[test]
fn the_log_labels_a_removed_server() {
    story(async |page| {
        page.use_screen(1280, 800).await;
        page.open("?scenario=log-replace&speed=30").await;
        page.play().await;
        let states = "[...document.querySelectorAll('td.numbers')].map(it => it.title).join()";
        let is_labeled = format!("{states} === 'x=2,x=2,removed,x=2'");
        until(&page, "only C is labeled as removed", &is_labeled).await;
    });
}

#[test]
fn an_embed_draws_the_lease_and_marks_a_stale_read() {
    story(async |page| {
        let _blog = read(
            &page,
            "<paxos-playground scenario=log-slow-clock></paxos-playground>",
        )
        .await;
        wait_for(&page, "ready").await;
        let seek = async |time: u32| {
            page.leave().await;
            let script = format!(
                "return (await document.querySelector('paxos-playground').seek({time})).time"
            );
            assert_eq!(page.promised::<u32>(&script).await, time);
            page.enter(0).await;
        };
        seek(700).await;
        let arcs = "document.querySelectorAll('.timers .lease').length === 1 && document.querySelectorAll('.timers .grant').length === 2";
        until(&page, "A holds the lease that B and C granted", arcs).await;
        seek(1_620).await;
        until(
            &page,
            "the stale read is marked",
            "document.querySelector('.clients .conflict')",
        )
        .await;
    });
}

#[test]
fn a_boundary_around_a_server_and_its_client_is_a_line() {
    story(async |page| {
        page.open("?scenario=live-cluster&speed=8").await;
        page.press("Partition").await;
        for name in ["A", "Ann", "Split"] {
            page.press(name).await;
        }
        let is_closed = "document.querySelector('.wall')?.getAttribute('d').endsWith('Z') === true";
        until(&page, "the boundary is closed", is_closed).await;
        let fill = "return getComputedStyle(document.querySelector('.wall')).fill";
        assert_eq!(page.ask::<String>(fill).await, "none");
    });
}
