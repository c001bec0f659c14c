//! Tests the code editor with replicated logs: Raft, a well-known bug, and Paxos beside Raft. The logic is tested
//! natively, in `crates/ui-programs`.

use site_tests::story;

use crate::code_editor::{click, edit, open, seek, shows, text};

#[test]
fn raft_plays_with_its_log_and_survives_a_bad_status() {
    story(async |page| {
        let page = open(page, "raft&speed=10").await;
        shows(&page, "[data-linearizable=true]", "linearizable").await;
        shows(&page, ".ledger .leads", " x").await;
        page.press("Pause").await;
        assert_eq!(text(&page, "[data-role=leader] title").await.len(), 1);
        assert_eq!(page.accessibility_complaints().await, [""; 0]);
        edit(&page, Some("log: disk.log"), "log: '<b>7</b>'").await;
        shows(&page, ".ledger", "log is \"<b>7</b>\"").await;
        shows(&page, ".entry.chosen", " x").await;
    });
}

#[test]
fn a_famous_bug_is_switched_off_without_making_a_copy() {
    story(async |page| {
        let page = open(page, "figure-8").await;
        shows(&page, ".cm-line.changed", "isMajority(replicas)").await;
        seek(&page, 1.0).await;
        shows(&page, ".ledger thead", "2: conflict").await;
        assert_eq!(page.accessibility_complaints().await, [""; 0]);
        page.press("Apply the fix").await;
        shows(&page, ".story", "no longer violates agreement").await;
        shows(&page, ".brief", "Put the bug back").await;
        assert_eq!(
            page.ask::<String>("return location.search").await,
            "?code=figure-8"
        );
    });
}

#[test]
fn paxos_and_raft_get_the_same_fault() {
    story(async |page| {
        let page = open(page, "paxos-and-raft").await;
        shows(&page, ".listings", "receiveAppendEntries").await;
        page.press("Who may become leader").await;
        shows(&page, ".half:first-child .ending", "Any server may").await;
        shows(&page, ".half:last-child .ending", "refuses to vote").await;
        assert_eq!(page.accessibility_complaints().await, [""; 0]);
        click(&page, "[aria-label='Crash B']").await;
        shows(&page, ".pair-tools", "Undo my faults").await;
        shows(
            &page,
            ".half [data-process=B][data-state=down] title",
            "B\nB",
        )
        .await;
        page.press("Close").await;
        shows(&page, ".cm-content", "currentTerm").await;
    });
}
