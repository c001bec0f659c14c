//! Tests custom queries to the model checker (whether a state is reachable, and whether Paxos terminates), and checking
//! with several threads.

use std::time::Duration;

use site_tests::{Page, browser_test};

use crate::model_checker::wait_for_check;

/// Opens the page with the URL parameters `query`, opens the model checker's panel, and expands the section with the
/// title `question`.
async fn open_query(page: &Page, query: &str, question: &str) {
    page.open(query).await;
    page.show_tab("Check").await;
    let unfold = "const all = [...document.querySelectorAll('.asks > summary')];
        const one = all.find(summary => summary.innerText === arguments[0]);
        one?.click(); return one !== undefined;";
    page.wait_until(question, async |page| {
        page.eval_with::<bool>(unfold, vec![question.into()]).await
    })
    .await;
}

#[test]
fn reachable_state_is_found_and_its_run_plays() {
    browser_test(async |page| {
        open_query(&page, "?scenario=late-proposer", "Is this state possible?").await;
        assert!(
            page.select_option("A voted for", 2)
                .await
                .starts_with("1: ")
        );
        assert!(
            page.select_option("B voted for", 5)
                .await
                .starts_with("2: ")
        );
        assert_eq!(page.select_option("C voted for", 1).await, "no vote");
        page.click_button("Is this possible?").await;
        let verdict = wait_for_check(&page, "reachable").await;
        assert!(
            verdict.contains("Possible. The shortest run has 10 steps."),
            "{verdict}"
        );
        page.click_button("Play it").await;
        page.wait_until("the run plays", async |page| page.time().await > 0.0)
            .await;
    });
}

#[test]
fn unreachable_state_is_reported_as_impossible() {
    browser_test(async |page| {
        open_query(&page, "?scenario=late-proposer", "Is this state possible?").await;
        page.select_option("A voted for", 2).await;
        page.select_option("B voted for", 3).await;
        page.click_button("Is this possible?").await;
        let verdict = wait_for_check(&page, "unreachable").await;
        assert!(verdict.contains("Not possible: "), "{verdict}");
    });
}

#[test]
fn find_a_run_reports_possible_and_impossible_outcomes() {
    browser_test(async |page| {
        open_query(&page, "?scenario=late-proposer", "Find a run in which …").await;
        page.click_button("a value is chosen in two ballots").await;
        let verdict = wait_for_check(&page, "reachable").await;
        assert!(
            verdict.contains("Possible. The shortest run has 12 steps."),
            "{verdict}"
        );
        page.click_button("nothing is chosen, and no step is possible")
            .await;
        wait_for_check(&page, "unreachable").await;
    });
}

#[test]
fn livelock_is_found_and_plays_in_a_loop() {
    browser_test(async |page| {
        open_query(
            &page,
            "?scenario=late-proposer&speed=50",
            "Does it always terminate?",
        )
        .await;
        page.click_button("each waits for the other").await;
        let verdict = wait_for_check(&page, "holds").await;
        assert!(verdict.contains("It always terminates"), "{verdict}");
        page.click_button("both retry immediately").await;
        let verdict = wait_for_check(&page, "violated").await;
        assert!(
            verdict.contains("after 2 steps, the same 6 steps can repeat forever"),
            "{verdict}"
        );
        page.click_button("Play the livelock").await;
        let patient = page.with_timeout(Duration::from_secs(60));
        let mut latest = 0.0;
        patient
            .wait_until("playback loops", async |page| {
                let now = page.time().await;
                let again = now < latest;
                latest = now;
                again
            })
            .await;
    });
}

/// The expected count of 8,220,065 states is the one that a single thread finds.
#[test]
fn check_with_two_threads_finds_the_same_states() {
    browser_test(async |page| {
        page.open("").await;
        let script = r#"
            const { check } = await import(new URL("paxos_playground.js", document.baseURI));
            let threads = 0;
            const found = await check(null, { ballots: 4, property: "all", threads: 2 }, news => {
                threads = Math.max(threads, news.threads);
            });
            return [found.verdict, found.distinct, found.depth, found.threads, threads];
        "#;
        let script = format!(
            "window.found = null; (async () => {{ {script} }})().then(
                found => {{ window.found = found; }}, why => {{ window.found = [String(why)]; }}); return null;"
        );
        page.eval::<()>(&script).await;
        let patient = page.with_timeout(Duration::from_secs(120));
        patient
            .wait_until("the check is done", async |page| {
                page.eval::<bool>("return window.found !== null").await
            })
            .await;
        let found: serde_json::Value = patient.eval("return window.found").await;
        assert_eq!(found, serde_json::json!(["holds", 8_220_065, 33, 2, 2]));
    });
}
