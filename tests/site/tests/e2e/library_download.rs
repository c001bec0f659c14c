//! Tests the download of the built-in scenarios that a page does not contain.

use site_tests::{Host, browser_test};

use crate::code_editor;
use crate::lazy_loading::fetched;

#[test]
fn only_a_scenario_that_is_not_a_lesson_downloads_the_library() {
    browser_test(async |page| {
        for (id, is_needed) in [
            ("log-gap", false),
            ("live-cluster", false),
            ("amnesia", true),
        ] {
            page.open(&format!("?embed&scenario={id}")).await;
            let files = fetched(&page).await;
            assert_eq!(files.contains(&"library.json".into()), is_needed, "{id}");
        }
        assert!(page.title().await.contains("an acceptor that forgets"));
    });
}

#[test]
fn a_failed_download_is_reported_and_can_be_retried() {
    browser_test(async |page| {
        let host = Host::serve().await;
        let page = page.on_host(&host);
        let library = host.read("library.json");
        host.write("library.json", "<html>A login page</html>");
        page.open("?scenario=hello").await;
        page.click_button("Scenarios: Hello").await;
        page.wait_until("the error is shown", async |page| {
            page.eval("return document.body.textContent.includes('could not be downloaded')")
                .await
        })
        .await;
        // With the same date, the host would report the login page as unmodified.
        host.advance_clock();
        host.write("library.json", &library);
        page.click_button("Close scenarios").await;
        page.open_scenario("Hello", "amnesia").await;
    });
}

/// The lesson `duel` at its start. The link has only what differs from the lesson.
const DUEL: &str = "1BGR1ZWwAAAAAAAYBCQIKCgQDAVABQQFMAAAAADIyAAAAAKABAQIFSGVsbG8FV29ybGQCAAAAAKABAAEBAQAAAAAAAAAAAAAAAAAAAABbhA";

#[test]
fn the_editor_downloads_the_lessons_only_for_a_link_that_is_based_on_one() {
    browser_test(async |page| {
        let page = code_editor::open(page, "paxos&scenario=duel").await;
        let text = "return document.body.textContent";
        assert!(!page.eval::<String>(text).await.contains("Unknown scenario"));
        assert!(!fetched(&page).await.contains(&"lessons.json".into()));
        page.open(&format!("?code=paxos&speed=1#{DUEL}")).await;
        code_editor::wait_for_text(&page, "#playground", "“World” at 80 ms").await;
        assert!(fetched(&page).await.contains(&"lessons.json".into()));
    });
}
