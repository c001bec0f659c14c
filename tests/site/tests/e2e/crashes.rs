//! Tests crashing and restarting processes.

use site_tests::{Page, browser_test};

async fn crash(page: &Page, process: &str) {
    page.select_process(process).await;
    page.click_button(&format!("Crash {process}")).await;
    page.wait_until(&format!("{process} is shown as down"), async |page| {
        !page.is_up(process).await
    })
    .await;
}

async fn restart(page: &Page, process: &str) {
    page.select_process(process).await;
    page.click_button(&format!("Restart {process}")).await;
    page.wait_until(&format!("{process} is shown as up"), async |page| {
        page.is_up(process).await
    })
    .await;
}

#[test]
fn a_process_crashes_and_restarts() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        crash(&page, "A").await;
        page.select_process("A").await;
        assert!(page.has_button("Restart A").await);
        assert!(!page.has_button("Crash A").await, "A is already down");
        assert!(page.has_event("A crashes").await);
        assert_eq!(page.obstacle().await, None, "two of three are enough");

        restart(&page, "A").await;
        page.select_process("A").await;
        assert!(page.has_button("Crash A").await);
        assert!(page.has_event("A restarts").await);
    });
}

#[test]
fn with_one_acceptor_down_the_others_choose() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        crash(&page, "C").await;
        page.play_until_learned("Hello").await;
        page.wait_until("the lost Prepare is listed", async |page| {
            page.has_event("to C is lost: the receiver is down").await
        })
        .await;
        assert_eq!(page.obstacle().await, None);
    });
}

#[test]
fn with_two_of_three_acceptors_down_nothing_can_be_chosen() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        crash(&page, "A").await;
        crash(&page, "B").await;
        let obstacle = page.obstacle().await.expect("the page shows an obstacle");
        assert!(
            obstacle.starts_with("Nothing can be chosen"),
            "{obstacle:?}"
        );
        assert!(obstacle.contains("1 of 3"), "{obstacle:?}");

        page.play().await;
        page.wait_until("nothing is left to happen", async |page| {
            !page.state().await.playing
        })
        .await;
        let state = page.state().await;
        assert_eq!((state.chosen, state.learned), (None, None));

        restart(&page, "A").await;
        page.wait_until("the obstacle is gone", async |page| {
            page.obstacle().await.is_none()
        })
        .await;
        page.propose("P", "Again").await;
        page.play_until_learned("Again").await;
    });
}

#[test]
fn with_the_only_proposer_down_nothing_can_be_proposed() {
    browser_test(async |page| {
        page.open("").await;
        crash(&page, "P").await;
        let obstacle = page.obstacle().await.expect("the page shows an obstacle");
        assert!(obstacle.contains("every proposer is down"), "{obstacle:?}");
    });
}

#[test]
fn a_crash_continues_the_current_run() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        for _ in 0..3 {
            page.step().await;
        }
        let before = page.events().await;
        crash(&page, "C").await;
        let after = page.events().await;
        assert_eq!(after[..before.len()], before[..], "the run goes on");
        assert_eq!(page.run_count().await, 1);
        page.play_until_learned("Hello").await;
    });
}

#[test]
fn amnesia_restart_reports_the_lost_promise_and_vote() {
    browser_test(async |page| {
        page.open("?scenario=amnesia&speed=50").await;
        page.play_until_learned("Hello").await;
        page.wait_until("A is back", async |page| {
            page.has_event("A restarts without its promise for 1.P and its vote for “Hello”")
                .await
        })
        .await;
        assert!(!page.has_event("from its stored state").await);
    });
}

#[test]
fn learner_that_mixes_ballots_names_them_in_its_event() {
    browser_test(async |page| {
        page.open("?scenario=learner-adds-ballots&speed=50").await;
        page.play_until_learned("Hello").await;
        page.wait_until("L has learned", async |page| {
            page.has_event("L learns “Hello”: A voted in 1.P, B in 2.P")
                .await
        })
        .await;
    });
}
