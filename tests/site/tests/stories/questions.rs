//! Tests custom queries to the model checker (reachability and termination), and checking with several threads.

use std::time::Duration;

use site_tests::{Page, story};

use crate::checking::ends;

/// Opens the model checker's panel and expands the section with this title.
async fn ask(page: &Page, query: &str, question: &str) {
    page.open(query).await;
    page.press("Check every schedule").await;
    let unfold = "const all = [...document.querySelectorAll('.asks > summary')];
        const one = all.find(summary => summary.innerText === arguments[0]);
        one?.click(); return one !== undefined;";
    page.wait_until(question, async |page| {
        page.ask_with::<bool>(unfold, vec![question.into()]).await
    })
    .await;
}

#[test]
fn a_state_is_sketched_and_the_way_there_plays() {
    story(async |page| {
        ask(&page, "?scenario=late-proposer", "Is this state possible?").await;
        assert!(page.choose("A voted for", 2).await.starts_with("1: "));
        assert!(page.choose("B voted for", 5).await.starts_with("2: "));
        assert_eq!(page.choose("C voted for", 1).await, "no vote");
        page.press("Is this possible?").await;
        let words = ends(&page, "reachable").await;
        assert!(
            words.contains("Possible. The shortest run has 10 steps."),
            "{words}"
        );
        page.press("Play it").await;
        page.wait_until("the run plays", async |page| page.time().await > 0.0)
            .await;
    });
}

#[test]
fn a_state_that_no_schedule_leads_to_is_said_to_be_impossible() {
    story(async |page| {
        ask(&page, "?scenario=late-proposer", "Is this state possible?").await;
        page.choose("A voted for", 2).await;
        page.choose("B voted for", 3).await;
        page.press("Is this possible?").await;
        let words = ends(&page, "unreachable").await;
        assert!(words.contains("Not possible: "), "{words}");
    });
}

#[test]
fn a_run_in_which_something_happens_is_found() {
    story(async |page| {
        ask(&page, "?scenario=late-proposer", "Find a run in which …").await;
        page.press("a value is chosen in two ballots").await;
        let words = ends(&page, "reachable").await;
        assert!(
            words.contains("Possible. The shortest run has 12 steps."),
            "{words}"
        );
        page.press("nothing is chosen, and no step is possible")
            .await;
        ends(&page, "unreachable").await;
    });
}

#[test]
fn a_duel_that_never_ends_plays_round_and_round() {
    story(async |page| {
        ask(
            &page,
            "?scenario=late-proposer&speed=50",
            "Does it always terminate?",
        )
        .await;
        page.press("each waits for the other").await;
        let words = ends(&page, "holds").await;
        assert!(words.contains("It always terminates"), "{words}");
        page.press("both retry immediately").await;
        let words = ends(&page, "violated").await;
        assert!(
            words.contains("after 2 steps, the same 6 steps can repeat forever"),
            "{words}"
        );
        page.press("Play the livelock").await;
        let patient = page.with_patience(Duration::from_secs(60));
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

/// Two threads must find the same states as one.
#[test]
fn a_long_check_has_several_threads() {
    story(async |page| {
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
        page.ask::<()>(&script).await;
        let patient = page.with_patience(Duration::from_secs(120));
        patient
            .wait_until("the check is done", async |page| {
                page.ask::<bool>("return window.found !== null").await
            })
            .await;
        let found: serde_json::Value = patient.ask("return window.found").await;
        assert_eq!(found, serde_json::json!(["holds", 8_220_065, 33, 2, 2]));
    });
}
