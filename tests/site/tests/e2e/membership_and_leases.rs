//! Tests membership changes and leases in a running Multi-Paxos cluster.

use site_tests::{Page, browser_test};

use crate::embed_element::{open_blog, wait_for_event};
use crate::live_cluster::{wait_for_first_reply, wait_for_js};

/// A script that returns the page's verdict on whether the clients' replies are linearizable.
const VERDICT: &str = "return document.querySelector('.sees').innerText";

/// Returns the servers of the latest configuration, separated by spaces.
async fn voters(page: &Page) -> String {
    page.eval("return [...document.querySelectorAll('.configurations td')].at(-1)?.title ?? ''")
        .await
}

#[test]
fn three_servers_are_replaced_and_the_run_stays_linearizable() {
    browser_test(async |page| {
        page.open("?scenario=live-cluster&speed=8").await;
        wait_for_first_reply(&page).await;
        for (old, after) in [("A", "B C D E F"), ("B", "C D E F G"), ("C", "D E F G H")] {
            page.select_process(old).await;
            page.click_button(&format!("Replace {old}")).await;
            page.wait_until(&format!("{after} vote"), async |page| {
                voters(page).await == after
            })
            .await;
            let is_over = format!(
                "!document.querySelector('[data-process={old}]')
                && document.querySelectorAll('.configurations td').length === 1"
            );
            wait_for_js(&page, "the new configuration has filled the log", &is_over).await;
        }
        assert_eq!(page.run_count().await, 1);
        let verdict: String = page.eval(VERDICT).await;
        assert!(
            verdict.to_lowercase().contains("linearizable")
                && !verdict.to_lowercase().contains("not"),
            "{verdict}"
        );
        page.click_button("Pause").await;
        assert_eq!(page.axe_violations().await, [""; 0]);
    });
}

#[test]
fn the_log_labels_a_removed_server() {
    browser_test(async |page| {
        page.set_viewport(1280, 800).await;
        page.open("?scenario=log-replace&speed=30").await;
        page.play().await;
        let states = "[...document.querySelectorAll('td.numbers')].map(it => it.title).join()";
        let is_labeled = format!("{states} === 'x=2,x=2,removed,x=2'");
        wait_for_js(&page, "only C is labeled as removed", &is_labeled).await;
    });
}

#[test]
fn an_embed_draws_the_lease_and_marks_a_stale_read() {
    browser_test(async |page| {
        let _blog = open_blog(
            &page,
            "<paxos-playground scenario=log-slow-clock></paxos-playground>",
        )
        .await;
        wait_for_event(&page, "ready").await;
        let seek = async |time: u32| {
            page.leave_frame().await;
            let script = format!(
                "return (await document.querySelector('paxos-playground').seek({time})).time"
            );
            assert_eq!(page.eval_async::<u32>(&script).await, time);
            page.enter_embed(0).await;
        };
        seek(700).await;
        let bars = "document.querySelectorAll('.timers .lease').length === 1 && document.querySelectorAll('.timers .grant').length === 2";
        wait_for_js(&page, "A holds the lease that B and C granted", bars).await;
        seek(1_620).await;
        wait_for_js(
            &page,
            "the stale read is marked",
            "document.querySelector('.clients .conflict')",
        )
        .await;
    });
}

#[test]
fn a_minority_that_no_line_separates_is_marked_as_cut_off() {
    browser_test(async |page| {
        page.open("?scenario=live-cluster&speed=8").await;
        page.click_button("Partition").await;
        for name in ["A", "Ann"] {
            page.tap(site_tests::Pointer::Mouse, page.position_of(name).await)
                .await;
        }
        page.click_button("Split").await;
        let is_marked = "[...document.querySelectorAll('.parted text')].map(it => it.textContent).join() === 'cut off,cut off'";
        wait_for_js(&page, "both processes are marked", is_marked).await;
    });
}
